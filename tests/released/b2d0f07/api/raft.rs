//! A caller of `raftbank-raft`.

use raftbank_raft::base::random::stream;
use raftbank_raft::base::{Index, Membership, Revision, Rule, Rules, ServerId, Span, Term, Time};
use raftbank_raft::{
    AppendEntries, AppendEntriesReply, AppendOutcome, ChangeRefused, Config, Entry, Flow,
    HardState, InstallSnapshot, InstallSnapshotReply, Message, NotLeader, Outbox, Position,
    ProposeError, Raft, ReadId, ReadIndex, ReadIndexReply, RequestVote, RequestVoteReply, Role,
    Snapshot, Stored, TimeoutNow, TransferRefused, Writes,
};
use std::collections::VecDeque;

#[derive(Clone, Debug, PartialEq)]
struct Command(Term, &'static str);

impl Entry for Command {
    fn term(&self) -> Term {
        self.0
    }

    fn size(&self) -> usize {
        self.1.len()
    }

    fn membership(&self) -> Option<&Membership> {
        None
    }
}

struct Node {
    raft: Raft<Command>,
    disk: Stored<Command>,
    applied: Vec<&'static str>,
    reads: Vec<(ReadId, Index)>,
}

fn start(id: ServerId) -> Node {
    let config = Config {
        id,
        membership: Membership::of(ServerId::first(3)),
        rules: Rules::ALL_ON,
        election_timeout_min: Span::ms(300),
        election_timeout_max: Span::ms(600),
        heartbeat_interval: Span::ms(50),
        max_append_entries: 16,
        max_append_bytes: 4096,
        max_inflight_appends: 4,
        snapshot_chunk_bytes: 1024,
    };
    let hard_state = HardState { term: Term(0), vote: None, commit: Index::ZERO };
    let rng = stream(id.number().into(), "caller");
    let raft = Raft::new(config, hard_state, None, Vec::new(), rng, Time::ZERO);
    let disk = Stored { hard_state, snapshot: None, log: Vec::new() };
    Node { raft, disk, applied: Vec::new(), reads: Vec::new() }
}

/// Persists, sends and applies until no message is left.
fn deliver(nodes: &mut [Node], now: Time) {
    let mut queue = VecDeque::new();
    loop {
        for node in nodes.iter_mut() {
            while let Some(ready) = node.raft.take_ready() {
                let (writes, held) = ready.into_parts();
                let Writes { hard_state, truncate_from, snapshot, append, must_sync } = writes;
                node.disk.apply(Writes { hard_state, truncate_from, snapshot, append, must_sync });
                let Outbox { messages, snapshot: _, committed, reads, aborted_reads: _ } =
                    node.raft.persisted(held, now);
                queue.extend(messages.into_iter().map(|(to, sent)| (node.raft.id(), to, sent)));
                node.applied.extend(committed.into_iter().map(|(_, command)| command.1));
                node.reads.extend(reads);
            }
        }
        let Some((from, to, message)) = queue.pop_front() else { return };
        assert_eq!(term_of(&message), message.term());
        nodes[usize::from(to.number()) - 1].raft.step(from, message, now);
    }
}

fn term_of(message: &Message<Command>) -> Term {
    use AppendOutcome::*;
    match message {
        Message::RequestVote(RequestVote { term, last_log: _, pre_vote: _, transfer: _ })
        | Message::RequestVoteReply(RequestVoteReply { term, granted: _, pre_vote: _ })
        | Message::AppendEntries(AppendEntries {
            term,
            prev_log: _,
            entries: _,
            leader_commit: _,
            round: _,
        })
        | Message::AppendEntriesReply(AppendEntriesReply {
            term,
            outcome: Accepted { match_index: _ } | Rejected { prev_index: _, last_match: _ } | Stale,
            round: _,
        })
        | Message::InstallSnapshot(InstallSnapshot {
            term,
            last: _,
            membership: _,
            total: _,
            offset: _,
            data: _,
            round: _,
        })
        | Message::InstallSnapshotReply(InstallSnapshotReply {
            term,
            last: _,
            received: _,
            round: _,
        })
        | Message::TimeoutNow(TimeoutNow { term })
        | Message::ReadIndex(ReadIndex { term, id: _, incarnation: _ })
        | Message::ReadIndexReply(ReadIndexReply { term, id: _, incarnation: _, index: _ }) => {
            *term
        }
    }
}

#[test]
fn three_servers_elect_commit_read_and_compact() {
    let mut nodes: Vec<Node> = ServerId::first(3).map(start).collect();
    let now = nodes[0].raft.next_wake().unwrap();
    nodes[0].raft.wake(now);
    deliver(&mut nodes, now);
    match nodes[0].raft.role() {
        Role::Leader => nodes[0].raft.propose(Command(Term(1), "first")).unwrap(),
        Role::Follower | Role::PreCandidate | Role::Candidate => panic!("S1 was not elected"),
    };
    nodes[0].raft.read(ReadId(7)).unwrap();
    deliver(&mut nodes, now);
    assert_eq!(nodes[0].applied, ["first"]);
    assert_eq!(nodes[0].reads, [(ReadId(7), Index(1))]);
    assert!(nodes.iter().all(|node| node.disk.log == [Command(Term(1), "first")]));

    let follower = nodes[1].raft.id();
    match nodes[0].raft.progress(follower).unwrap().flow() {
        Flow::Replicate { in_flight } => assert!(in_flight.is_empty()),
        Flow::Probe { sent_in: _ }
        | Flow::Snapshot { snapshot: _, offset: _, moved_in: _, sent_in: _ } => {
            panic!("S2 has not caught up")
        }
    }

    nodes[0].raft.compact(Index(1), [42].into());
    deliver(&mut nodes, now);
    let last = Position { term: Term(1), index: Index(1) };
    let membership = Membership::of(ServerId::first(3));
    assert_eq!(nodes[0].disk.snapshot, Some(Snapshot { last, membership, data: [42].into() }));
}

#[test]
fn a_follower_refuses_the_work_of_a_leader() {
    let id = ServerId::member(1).unwrap();
    let mut raft = start(id).raft;
    match raft.propose(Command(Term(1), "early")).unwrap_err() {
        ProposeError::NotLeader(refusal) => assert_eq!(refusal, NotLeader { leader: None }),
        ProposeError::Transferring(_) | ProposeError::Change(_) => panic!("it does not lead"),
    }
    use ChangeRefused::{Joint, NotTheNextStep, TooEarly, Unchanged, UnderWay};
    match raft.plan_change(&Membership::of([id])).unwrap_err() {
        ChangeRefused::NotLeader(refusal) => assert_eq!(refusal.leader, None),
        Joint | UnderWay(_) | TooEarly | Unchanged | NotTheNextStep => panic!("it does not lead"),
    }
    match raft.transfer_leadership(ServerId::member(2).unwrap(), Time::ZERO).unwrap_err() {
        TransferRefused::NotLeader(refusal) => assert_eq!(refusal.leader, None),
        TransferRefused::ToItself | TransferRefused::NotVoter(_) => panic!("it does not lead"),
    }
}

#[test]
fn rules_and_revisions_keep_their_meaning() {
    use Rule::*;
    let rules: [Rule; 16] = Rule::ALL;
    for rule in rules {
        let is_on = match rule {
            ElectionRestriction | CommitCurrentTerm | AppendConsistency | PersistentVote
            | PersistentLog | StepDown | TermIncrease | ReadConfirmation | ExactlyOnce
            | ReceiptsInLog | Verification | JointConsensus | PreVote | CheckQuorum
            | OpeningBlock => true,
            Signatures => false,
        };
        assert_eq!(Rules::ALL_ON.is_on(rule), is_on);
        assert_eq!(rule.name().parse().ok(), Some(rule));
    }
    assert!(Revision(2).check().is_ok());
}
