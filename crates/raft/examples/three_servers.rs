//! Three servers that keep one log with Raft, over a queue instead of a network.
//!
//! `cargo run -p raftbank-raft --example three_servers` elects a leader, replicates and takes snapshots.
//! The leader crashes and restarts from its disk. Then a new server joins and catches up from a
//! snapshot. The output is a log that `raftbank check` reads.

use raftbank_raft::base::random::stream;
use raftbank_raft::base::{Membership, ServerId, Span, Term, Time};
use raftbank_raft::{Config, Entry, Message, Raft, Role, Snapshot, Stored};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, VecDeque};

/// How many applied entries a log may hold before it is compacted.
const SNAPSHOT_INTERVAL: u64 = 2;

/// What is replicated: a command, or a change of the members.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct Command {
    term: Term,
    text: String,
    membership: Option<Membership>,
}

impl Entry for Command {
    fn term(&self) -> Term {
        self.term
    }

    fn size(&self) -> usize {
        self.text.len()
    }

    fn membership(&self) -> Option<&Membership> {
        self.membership.as_ref()
    }
}

/// A server: its Raft while it runs, its disk, and what it has applied.
#[derive(Default)]
struct Server {
    raft: Option<Raft<Command>>,
    /// What was written, one Ready behind the other.
    journal: Vec<Vec<u8>>,
    /// How much of the journal survives a crash.
    synced: usize,
    state: Vec<String>,
}

/// A message on its way, as bytes: when it arrives, from whom, to whom.
type Letter = (Time, ServerId, ServerId, Vec<u8>);

struct Cluster {
    founders: Membership,
    servers: BTreeMap<ServerId, Server>,
    queue: VecDeque<Letter>,
    now: Time,
    starts: u64,
}

impl Cluster {
    /// Starts a server, for the first time or after a crash, from its disk.
    fn start(&mut self, id: ServerId) {
        self.starts += 1;
        let server = self.servers.entry(id).or_default();
        let mut stored = Stored::default();
        for writes in &server.journal {
            stored.apply(postcard::from_bytes(writes).expect("it was written here"));
        }
        let Stored { hard_state, snapshot, log } = stored;
        let config = Config::new(id, self.founders.clone());
        let random = stream(self.starts, "a life of its own");
        server.state = snapshot.as_ref().map(restore).unwrap_or_default();
        server.raft = Some(Raft::new(config, hard_state, snapshot, log, random, self.now));
        say(self.now, format!("START {id} term={}", hard_state.term));
    }

    fn crash(&mut self, id: ServerId) {
        let server = self.servers.get_mut(&id).expect("it is there");
        server.raft = None;
        server.journal.truncate(server.synced);
        say(self.now, format!("CRASH {id}"));
    }

    /// Lets messages arrive and time pass until something is so.
    fn run_until(&mut self, holds: impl Fn(&Self) -> bool) {
        while !holds(self) {
            let wake = |(id, server): (&ServerId, &Server)| {
                server.raft.as_ref()?.next_wake().map(|at| (at, *id))
            };
            let (wake_at, sleeper) = self.servers.iter().filter_map(wake).min().expect("one runs");
            match self.queue.pop_front_if(|(at, ..)| *at <= wake_at) {
                Some((at, from, to, bytes)) => {
                    self.now = at;
                    let message: Message<Command> =
                        postcard::from_bytes(&bytes).expect("a message");
                    self.input(to, |raft, now| raft.step(from, message, now));
                }
                None => {
                    self.now = wake_at.max(self.now);
                    self.input(sleeper, |raft, now| raft.wake(now));
                }
            }
        }
    }

    /// Gives a server something to do, and does what it wants done: persist, then send, then apply.
    fn input(&mut self, id: ServerId, act: impl FnOnce(&mut Raft<Command>, Time)) {
        let Self { servers, queue, now, .. } = self;
        let Some(Server { raft: Some(raft), journal, synced, state }) = servers.get_mut(&id) else {
            return;
        };
        let led = raft.role() == Role::Leader;
        act(raft, *now);
        if !led && raft.role() == Role::Leader {
            say(*now, format!("LEAD {id} term={}", raft.term()));
        }
        loop {
            if let Some(command) = duty(raft) {
                raft.propose(command).expect("a leader may do its duty");
            }
            let Some(ready) = raft.take_ready() else { return };
            let (writes, held) = ready.into_parts();
            journal.push(postcard::to_stdvec(&writes).expect("it can be written"));
            // A real disk calls fsync here. Otherwise only the commit index changed, which may be lost.
            if writes.must_sync {
                *synced = journal.len();
            }
            let outbox = raft.persisted(held, *now);
            for (to, message) in outbox.messages {
                let bytes = postcard::to_stdvec(&message).expect("it can be written");
                queue.push_back((*now + Span::ms(10), id, to, bytes));
            }
            if let Some(snapshot) = outbox.snapshot {
                say(
                    *now,
                    format!(
                        "SNAPSHOT {id} index={} term={}",
                        snapshot.last.index, snapshot.last.term
                    ),
                );
                *state = restore(&snapshot);
            }
            for (index, command) in outbox.committed {
                say(*now, format!("APPLY {id} index={index} value={}", command.text));
                state.push(command.text);
            }
            if raft.applied().0 >= raft.log().base().index.0 + SNAPSHOT_INTERVAL {
                let data = postcard::to_stdvec(state).expect("it can be written");
                raft.compact(raft.applied(), data.into());
            }
        }
    }

    /// Proposes a command to the leader.
    fn propose(&mut self, text: &str, membership: Option<Membership>) {
        let leader = self.leader().expect("somebody leads");
        self.input(leader, |raft, _| {
            let membership =
                membership.map(|it| raft.plan_change(&it).expect("it is possible now"));
            let command = Command { term: raft.term(), text: text.to_owned(), membership };
            raft.propose(command).expect("it leads");
        });
    }

    /// The leader of the latest term.
    fn leader(&self) -> Option<ServerId> {
        let rafts = self.servers.values().filter_map(|server| server.raft.as_ref());
        let leaders = rafts.filter(|raft| raft.role() == Role::Leader);
        leaders.max_by_key(|raft| raft.term()).map(Raft::id)
    }

    fn has_applied(&self, id: ServerId, text: &str) -> bool {
        self.servers[&id].state.iter().any(|applied| applied == text)
    }
}

/// What a leader must propose by itself: an entry that opens its term, and the second half of a
/// change of members.
fn duty(raft: &Raft<Command>) -> Option<Command> {
    let term = raft.term();
    if raft.role() == Role::Leader && raft.last_term() < term {
        return Some(Command { term, text: format!("opening-{term}"), membership: None });
    }
    let membership = raft.due_membership()?;
    Some(Command { term, text: "settled".to_owned(), membership: Some(membership) })
}

fn restore(snapshot: &Snapshot) -> Vec<String> {
    postcard::from_bytes(&snapshot.data).expect("a server of this cluster wrote it")
}

fn say(now: Time, event: String) {
    println!("{:06} {event}", now.0 / 1000);
}

fn main() {
    // Numbers above nine are for clusters that are no bank's.
    let [one, two, three, newcomer] =
        [1, 2, 3, 12].map(|number| ServerId::member(number).expect("a number up to 25"));
    let founders = Membership::of([one, two, three]);
    let (servers, queue) = (BTreeMap::new(), VecDeque::new());
    let mut cluster = Cluster { founders, servers, queue, now: Time::ZERO, starts: 0 };
    [one, two, three, newcomer].into_iter().for_each(|id| cluster.start(id));

    cluster.run_until(|it| it.leader().is_some());
    cluster.propose("first", None);
    cluster.run_until(|it| [one, two, three].iter().all(|id| it.has_applied(*id, "first")));

    let former = cluster.leader().expect("somebody leads");
    cluster.crash(former);
    cluster.run_until(|it| it.leader().is_some());
    cluster.propose("second", None);
    cluster.start(former);
    assert!(cluster.has_applied(former, "first"), "its own snapshot holds that");
    cluster.run_until(|it| it.has_applied(former, "second"));

    cluster.propose("replace", Some(Membership::of([one, two, newcomer])));
    cluster.run_until(|it| [one, newcomer].iter().all(|id| it.has_applied(*id, "settled")));
    assert_eq!(cluster.servers[&newcomer].state, cluster.servers[&one].state);
}

#[test]
fn it_runs() {
    main();
}
