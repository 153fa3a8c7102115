//! Three Raft servers in one process, with a queue for a network.
//!
//! `cargo run -p raftbank-raft --example three_servers` elects a leader, replicates and takes
//! snapshots. The leader crashes and restarts from its disk. A lagging follower serves a
//! read. Then a new server joins as a learner, catches up from a snapshot, and replaces a voter.
//! The output is a log that `raftbank check` reads.

use raftbank_raft::{
    Config, Entry, Membership, Message, Raft, ReadId, Rng, Role, ServerId, Snapshot, Span, Stored,
    Term, Time,
};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, VecDeque};

/// The number of applied entries at which a log is compacted.
const SNAPSHOT_INTERVAL: u64 = 2;

/// A log entry: a command, or a membership change.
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

/// A server: its Raft instance while it runs, its disk, and its state machine.
#[derive(Default)]
struct Server {
    raft: Option<Raft<Command>>,
    /// The serialized writes of each `Ready`, in order.
    journal: Vec<Vec<u8>>,
    /// The number of journal records that survive a crash.
    synced: usize,
    state: Vec<String>,
    /// The reads that have ended, until their client collects them.
    answers: BTreeMap<ReadId, Result<Vec<String>, Aborted>>,
}

/// The end of a read whose leader changed. Its client should try again.
#[derive(Debug)]
struct Aborted;

/// A message in flight: arrival time, sender, receiver and bytes.
type Envelope = (Time, ServerId, ServerId, Vec<u8>);

struct Cluster {
    initial_membership: Membership,
    servers: BTreeMap<ServerId, Server>,
    queue: VecDeque<Envelope>,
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
            let writes = postcard::from_bytes(writes).expect("the journal is intact");
            stored.try_apply(writes).expect("the journal is in order");
        }
        let term = stored.hard_state.term;
        let config = Config::new(id, self.initial_membership.clone());
        // Each start needs a different seed.
        let rng = Rng::new(self.starts);
        server.state = stored.snapshot.as_ref().map(restore).unwrap_or_default();
        server.raft =
            Some(Raft::try_new(config, stored, rng, self.now).expect("the state is valid"));
        log_event(self.now, format!("START {id} term={term}"));
    }

    fn crash(&mut self, id: ServerId) {
        let server = self.servers.get_mut(&id).expect("the server exists");
        server.raft = None;
        server.journal.truncate(server.synced);
        log_event(self.now, format!("CRASH {id}"));
    }

    /// Delivers messages and fires timers until the condition holds.
    fn run_until(&mut self, holds: impl Fn(&Self) -> bool) {
        while !holds(self) {
            let wake = |(id, server): (&ServerId, &Server)| {
                server.raft.as_ref()?.next_wake().map(|at| (at, *id))
            };
            let (wake_at, timer_owner) =
                self.servers.iter().filter_map(wake).min().expect("a timer is running");

            // Time jumps to whichever comes first: the next message or the next timer.
            match self.queue.pop_front_if(|(at, ..)| *at <= wake_at) {
                Some((at, from, to, bytes)) => {
                    self.now = at;
                    let message: Message<Command> =
                        postcard::from_bytes(&bytes).expect("a message");
                    self.input(to, |raft, now| raft.step(from, message, now));
                }
                None => {
                    self.now = wake_at.max(self.now);
                    self.input(timer_owner, |raft, now| raft.wake(now));
                }
            }
        }
    }

    /// Gives a server an input, and processes its output: persist, then send, then apply.
    fn input(&mut self, id: ServerId, act: impl FnOnce(&mut Raft<Command>, Time)) {
        let Self { servers, queue, now, .. } = self;
        let Some(Server { raft: Some(raft), journal, synced, state, answers }) =
            servers.get_mut(&id)
        else {
            return;
        };
        let was_leader = raft.role() == Role::Leader;
        act(raft, *now);
        if !was_leader && raft.role() == Role::Leader {
            log_event(*now, format!("LEAD {id} term={}", raft.term()));
        }
        loop {
            if let Some(command) = required_entry(raft) {
                raft.try_propose(command).expect("required entries are accepted");
            }

            // Persist. The messages stay in `held` until the core is told that this is done.
            let Some(ready) = raft.take_ready() else { return };
            let (writes, held) = ready.into_parts();
            journal.push(postcard::to_vec(&writes).expect("the value serializes"));
            // A real disk calls fsync here. Otherwise only the commit index changed, which may be lost.
            if writes.must_sync {
                *synced = journal.len();
            }

            // Send.
            let outbox = raft.persisted(held, *now);
            for (to, message) in outbox.messages {
                let bytes = postcard::to_vec(&message).expect("the value serializes");
                queue.push_back((*now + Span::ms(10), id, to, bytes));
            }

            // Apply. A snapshot from the leader comes first, since the entries continue from it.
            if let Some(snapshot) = outbox.snapshot {
                log_event(
                    *now,
                    format!(
                        "SNAPSHOT {id} index={} term={}",
                        snapshot.last.index, snapshot.last.term
                    ),
                );
                *state = restore(&snapshot);
            }
            for (index, command) in outbox.committed {
                log_event(*now, format!("APPLY {id} index={index} value={}", command.text));
                state.push(command.text);
            }

            // Answer reads last, because they must see those entries.
            answers.extend(outbox.reads.into_iter().map(|(read, _)| (read, Ok(state.clone()))));
            answers.extend(outbox.aborted_reads.into_iter().map(|read| (read, Err(Aborted))));

            // The caller decides when to compact, because only it can serialize its state.
            if raft.applied().0 >= raft.log().base().index.0 + SNAPSHOT_INTERVAL {
                let data = postcard::to_vec(state).expect("the value serializes");
                raft.try_compact(raft.applied(), data.into()).expect("the index is applied");
            }
        }
    }

    /// Proposes a command to the leader.
    fn propose(&mut self, text: &str) {
        let leader = self.leader().expect("there is a leader");
        self.input(leader, |raft, _| {
            let command = Command { term: raft.term(), text: text.to_owned(), membership: None };
            raft.try_propose(command).expect("the leader accepts it");
        });
    }

    /// Proposes the first step towards `target`. If the voters change, `required_entry` supplies
    /// the second.
    fn change_members(&mut self, text: &str, target: &Membership) {
        let leader = self.leader().expect("there is a leader");
        self.input(leader, |raft, _| {
            let membership = Some(raft.plan_change(target).expect("no change is in progress"));
            let command = Command { term: raft.term(), text: text.to_owned(), membership };
            raft.try_propose(command).expect("the leader accepts it");
        });
    }

    /// Reads a server's state, with every write that was committed before the call. A real client
    /// needs a timeout too, after which the server calls `forget_read`.
    fn read(&mut self, id: ServerId, read: ReadId) -> Result<Vec<String>, Aborted> {
        self.input(id, |raft, _| raft.read(read).expect("the server knows a leader"));
        self.run_until(|cluster| cluster.servers[&id].answers.contains_key(&read));
        let server = self.servers.get_mut(&id).expect("the server exists");
        server.answers.remove(&read).expect("the read has ended")
    }

    /// Returns the leader with the highest term.
    fn leader(&self) -> Option<ServerId> {
        let rafts = self.servers.values().filter_map(|server| server.raft.as_ref());
        let leaders = rafts.filter(|raft| raft.role() == Role::Leader);
        leaders.max_by_key(|raft| raft.term()).map(Raft::id)
    }

    fn has_applied(&self, id: ServerId, text: &str) -> bool {
        self.servers[&id].state.iter().any(|applied| applied == text)
    }
}

/// Returns the entry that a leader is required to propose now: the first of its term, or the last
/// step of a membership change.
fn required_entry(raft: &Raft<Command>) -> Option<Command> {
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

fn log_event(now: Time, event: String) {
    println!("{:06} {event}", now.0 / 1000);
}

fn main() {
    // Ids need not be consecutive.
    let [one, two, three, newcomer] =
        [1, 2, 3, 12].map(|number| ServerId::try_new(number).expect("a number up to 25"));
    let initial_membership = Membership::of([one, two, three]);
    let mut cluster = Cluster {
        initial_membership,
        servers: BTreeMap::new(),
        queue: VecDeque::new(),
        now: Time::ZERO,
        starts: 0,
    };
    [one, two, three, newcomer].into_iter().for_each(|id| cluster.start(id));

    cluster.run_until(|cluster| cluster.leader().is_some());
    cluster.propose("first");
    cluster
        .run_until(|cluster| [one, two, three].iter().all(|id| cluster.has_applied(*id, "first")));

    let old_leader = cluster.leader().expect("there is a leader");
    cluster.crash(old_leader);
    cluster.run_until(|cluster| cluster.leader().is_some());
    cluster.propose("second");
    let new_leader = cluster.leader().expect("there is a leader");
    cluster.run_until(|cluster| cluster.has_applied(new_leader, "second"));
    cluster.start(old_leader);
    assert!(cluster.has_applied(old_leader, "first"), "its snapshot has the entry");

    // The third server has not heard of that commit yet, but a read there must include it.
    let follower = [one, two, three].into_iter().find(|id| ![old_leader, new_leader].contains(id));
    let follower = follower.expect("one server has not led");
    assert!(!cluster.has_applied(follower, "second"));
    let state = cluster.read(follower, ReadId(1)).expect("the leader stays");
    assert_eq!(state.last().map(String::as_str), Some("second"));
    cluster.run_until(|cluster| cluster.has_applied(old_leader, "second"));

    // The newcomer catches up as a learner, so that no quorum has to wait for it.
    let with_learner = Membership::new([one, two, three].into(), [newcomer].into())
        .expect("the members are valid");
    cluster.change_members("learner", &with_learner);
    cluster.run_until(|cluster| cluster.has_applied(newcomer, "learner"));
    cluster.change_members("replace", &Membership::of([one, two, newcomer]));
    cluster
        .run_until(|cluster| [one, newcomer].iter().all(|id| cluster.has_applied(*id, "settled")));
    assert_eq!(cluster.servers[&newcomer].state, cluster.servers[&one].state);
}

#[test]
fn it_runs() {
    main();
}
