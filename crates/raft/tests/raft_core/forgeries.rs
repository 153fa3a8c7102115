//! Proptest strategies for forged messages of every kind, with plausible and extreme values in
//! every field.

use crate::disk::Proposal;
use crate::run::Step;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use raftbank_raft::base::{Index, Membership, ServerId, Set, Term};
use raftbank_raft::{
    AppendEntries, AppendEntriesReply, AppendOutcome, Incarnation, InstallSnapshot,
    InstallSnapshotReply, Message, Position, ReadId, ReadIndex, ReadIndexReply, RequestVote,
    RequestVoteReply, Round, TimeoutNow,
};
use serde_json::Value;

/// Generates mostly small numbers, and some extreme ones.
fn number() -> impl Strategy<Value = u64> {
    // Boxed, because a message's strategy holds dozens of these, which would overflow the stack.
    prop_oneof![8 => 0..8_u64, 1 => Just(u64::MAX), 1 => Just(u64::MAX / 2), 1 => any::<u64>()]
        .boxed()
}

fn position() -> impl Strategy<Value = Position> {
    (number(), number())
        .prop_map(|(term, index)| Position { term: Term(term), index: Index(index) })
}

/// Generates a simple or joint membership, which may exclude every running server.
fn membership() -> impl Strategy<Value = Membership> {
    let simple = || {
        let some = || prop::collection::btree_set(any_server(), 0..4);
        (any_server(), some(), some()).prop_map(|(one, mut voters, learners)| {
            voters.insert(one);
            let learners = learners.difference(&voters).copied().collect();
            Membership::new(voters.into_iter().collect(), learners)
                .expect("there is a voter, and no voter is a learner")
        })
    };
    prop_oneof![
        2 => simple(),
        1 => (simple(), simple()).prop_map(|(old, new)| old.joint_with(&new)),
    ]
}

fn entry() -> impl Strategy<Value = Proposal> {
    let change = prop_oneof![4 => Just(None), 1 => membership().prop_map(Some)];
    (number(), 0..40_usize, change).prop_map(|(term, size, membership)| {
        let term = Term(term);
        let name = "x".repeat(size);
        Proposal { term, name, membership }
    })
}

fn append_entries() -> impl Strategy<Value = AppendEntries<Proposal>> {
    let entries = prop::collection::vec(entry(), 0..4);
    (number(), position(), entries, number(), number()).prop_map(
        |(term, prev_log, entries, commit, round)| AppendEntries {
            term: Term(term),
            prev_log,
            entries,
            leader_commit: Index(commit),
            round: Round(round),
        },
    )
}

/// Generates snapshot chunks, most of which fit together.
fn install_snapshot() -> impl Strategy<Value = InstallSnapshot> {
    let range = prop_oneof![3 => Just((8, 0, 8)), 1 => Just((8, 0, 4)), 1 => Just((8, 4, 4))];
    let nonsense = (number(), number(), 0..9_usize);
    let range = prop_oneof![3 => range, 1 => nonsense];
    (number(), position(), membership(), range, number()).prop_map(
        |(term, last, membership, (total, offset, length), round)| InstallSnapshot {
            term: Term(term),
            last,
            membership,
            total,
            offset,
            data: vec![0; length].into(),
            round: Round(round),
        },
    )
}

fn append_outcome() -> impl Strategy<Value = AppendOutcome> {
    prop_oneof![
        number().prop_map(|index| AppendOutcome::Accepted { match_index: Index(index) }),
        (number(), position()).prop_map(|(prev, last_match)| {
            AppendOutcome::Rejected { prev_index: Index(prev), last_match }
        }),
        Just(AppendOutcome::Stale),
    ]
}

fn any_message() -> impl Strategy<Value = Message<Proposal>> {
    let reply = |(term, outcome, round)| AppendEntriesReply {
        term: Term(term),
        outcome,
        round: Round(round),
    };
    prop_oneof![
        (number(), position(), any::<bool>(), any::<bool>()).prop_map(
            |(term, last_log, pre_vote, transfer)| {
                let term = Term(term);
                Message::RequestVote(RequestVote { term, last_log, pre_vote, transfer })
            }
        ),
        (number(), any::<bool>(), any::<bool>()).prop_map(|(term, granted, pre_vote)| {
            Message::RequestVoteReply(RequestVoteReply { term: Term(term), granted, pre_vote })
        }),
        append_entries().prop_map(Message::AppendEntries),
        (number(), append_outcome(), number())
            .prop_map(move |parts| Message::AppendEntriesReply(reply(parts))),
        install_snapshot().prop_map(Message::InstallSnapshot),
        (number(), position(), number(), number()).prop_map(|(term, last, received, round)| {
            let (term, round) = (Term(term), Round(round));
            Message::InstallSnapshotReply(InstallSnapshotReply { term, last, received, round })
        }),
        number().prop_map(|term| Message::TimeoutNow(TimeoutNow { term: Term(term) })),
        (number(), number(), number()).prop_map(|(term, id, incarnation)| {
            let term = Term(term);
            let id = ReadId(id);
            let incarnation = Incarnation(incarnation);
            Message::ReadIndex(ReadIndex { term, id, incarnation })
        }),
        (number(), number(), number(), number()).prop_map(|(term, id, incarnation, index)| {
            let (term, index) = (Term(term), Index(index));
            let (id, incarnation) = (ReadId(id), Incarnation(incarnation));
            Message::ReadIndexReply(ReadIndexReply { term, id, incarnation, index })
        }),
    ]
}

fn any_server() -> impl Strategy<Value = ServerId> {
    (1..=9_u8).prop_map(|number| ServerId::new(number).expect("a number of a server"))
}

/// Generates a step that injects a made-up message.
pub(crate) fn forged_step() -> impl Strategy<Value = Step> {
    (any::<u8>(), any_server(), any_message()).prop_map(|(to, from, message)| Step::Inject {
        to,
        from,
        message,
    })
}

/// Generates a step that injects a made-up message, or an altered copy of one in flight.
pub(crate) fn hostile_step() -> impl Strategy<Value = Step> {
    let altered = (any::<u16>(), any::<u16>(), number())
        .prop_map(|(message, field, value)| Step::Alter { message, field, value });
    let readdressed = (any::<u16>(), any_server(), any::<u8>())
        .prop_map(|(message, from, to)| Step::Readdress { message, from, to });
    prop_oneof![3 => forged_step(), 2 => altered, 1 => readdressed]
}

/// Returns the message with one field, at any depth, changed or one list shortened. Returns `None`
/// if the result is not a message.
pub(crate) fn altered(
    message: &Message<Proposal>,
    field: u16,
    value: u64,
) -> Option<Message<Proposal>> {
    let mut written = serde_json::to_value(message).expect("messages can be written");
    let mut fields = Vec::new();
    list_fields(&written, String::new(), &mut fields);
    let field = &fields[usize::from(field) % fields.len()];
    let position = written.pointer_mut(field).expect("it was there when it was listed");
    match position {
        Value::Bool(truth) => *truth = !*truth,
        Value::Array(list) => list.truncate(list.len() / 2),
        _ => *position = value.into(),
    }
    serde_json::from_value(written).ok()
}

/// Collects the JSON pointers of all leaf fields and lists.
fn list_fields(written: &Value, path: String, fields: &mut Vec<String>) {
    match written {
        Value::Object(group) => {
            for (name, field) in group {
                list_fields(field, format!("{path}/{name}"), fields);
            }
        }
        Value::Array(list) => {
            fields.push(path.clone());
            // Snapshot bytes are opaque to Raft, so they are not listed individually.
            let groups = list.iter().enumerate().filter(|(_, field)| field.is_object());
            for (position, field) in groups {
                list_fields(field, format!("{path}/{position}"), fields);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => fields.push(path),
    }
}

/// Weakens a forged message so that it must be harmless to a receiver in `term`. It removes the
/// claims that Raft has to trust: a vote, a log, an acknowledgement or a round.
pub(crate) fn without_plausible_lies(
    message: Message<Proposal>,
    term: Term,
) -> Option<Message<Proposal>> {
    Some(match message {
        Message::RequestVote(request) => {
            Message::RequestVote(RequestVote { last_log: Position::default(), ..request })
        }
        Message::RequestVoteReply(reply) => {
            Message::RequestVoteReply(RequestVoteReply { granted: false, ..reply })
        }
        Message::AppendEntries(append) if append.term < term => Message::AppendEntries(append),
        Message::InstallSnapshot(chunk) if chunk.term < term => Message::InstallSnapshot(chunk),
        Message::AppendEntries(_) | Message::InstallSnapshot(_) | Message::ReadIndexReply(_) => {
            return None;
        }
        Message::InstallSnapshotReply(reply) => {
            Message::InstallSnapshotReply(InstallSnapshotReply { received: 0, ..reply })
        }
        Message::TimeoutNow(_) | Message::ReadIndex(_) => message,
        Message::AppendEntriesReply(reply) => {
            if let AppendOutcome::Accepted { .. } = reply.outcome {
                return None;
            }
            Message::AppendEntriesReply(AppendEntriesReply { round: Round(0), ..reply })
        }
    })
}

/// Every kind of message is forged, and every number in it takes small, huge and maximal values. A
/// new kind or field does not compile until `numbers` lists it.
#[test]
fn forgeries_cover_every_kind_and_field() {
    let mut runner = TestRunner::deterministic();
    let strategy = any_message();
    let mut seen = Set::new();
    for _ in 0..4000 {
        let message = strategy.new_tree(&mut runner).expect("no filters").current();
        for (field, value) in numbers(&message) {
            let size = match value {
                0..8 => "small",
                u64::MAX => "largest",
                8.. => "huge",
            };
            seen.insert((field, size));
        }
    }
    let fields: Set<_> = seen.iter().map(|(field, _)| *field).collect();
    assert_eq!(fields.len(), 35, "{fields:?}");
    for field in fields {
        for size in ["small", "huge", "largest"] {
            assert!(seen.contains(&(field, size)), "{field} is never {size}");
        }
    }
}

/// Lists the numbers in a message, by name.
fn numbers(message: &Message<Proposal>) -> Vec<(&'static str, u64)> {
    match message {
        Message::RequestVote(RequestVote { term, last_log, pre_vote: _, transfer: _ }) => vec![
            ("request vote: term", term.0),
            ("request vote: last term", last_log.term.0),
            ("request vote: last index", last_log.index.0),
        ],
        Message::RequestVoteReply(RequestVoteReply { term, granted: _, pre_vote: _ }) => {
            vec![("vote: term", term.0)]
        }
        Message::AppendEntries(append) => {
            let AppendEntries { term, prev_log, entries, leader_commit, round } = append;
            let mut numbers = vec![
                ("append: term", term.0),
                ("append: previous term", prev_log.term.0),
                ("append: previous index", prev_log.index.0),
                ("append: commit", leader_commit.0),
                ("append: round", round.0),
            ];
            numbers.extend(entries.iter().map(|entry| ("append: entry's term", entry.term.0)));
            numbers
        }
        Message::AppendEntriesReply(AppendEntriesReply { term, outcome, round }) => {
            let mut numbers = vec![("appended: term", term.0), ("appended: round", round.0)];
            match outcome {
                AppendOutcome::Accepted { match_index } => {
                    numbers.push(("appended: match", match_index.0));
                }
                AppendOutcome::Rejected { prev_index, last_match } => {
                    numbers.push(("appended: previous index", prev_index.0));
                    numbers.push(("appended: last match's index", last_match.index.0));
                    numbers.push(("appended: last match's term", last_match.term.0));
                }
                AppendOutcome::Stale => {}
            }
            numbers
        }
        Message::InstallSnapshot(chunk) => {
            let InstallSnapshot { term, last, membership: _, total, offset, data: _, round } =
                chunk;
            vec![
                ("snapshot: term", term.0),
                ("snapshot: last term", last.term.0),
                ("snapshot: last index", last.index.0),
                ("snapshot: total", *total),
                ("snapshot: offset", *offset),
                ("snapshot: round", round.0),
            ]
        }
        Message::InstallSnapshotReply(reply) => {
            let InstallSnapshotReply { term, last, received, round } = reply;
            vec![
                ("received: term", term.0),
                ("received: last term", last.term.0),
                ("received: last index", last.index.0),
                ("received: bytes", *received),
                ("received: round", round.0),
            ]
        }
        Message::TimeoutNow(TimeoutNow { term }) => vec![("timeout now: term", term.0)],
        Message::ReadIndex(ReadIndex { term, id, incarnation }) => vec![
            ("read index: term", term.0),
            ("read index: read", id.0),
            ("read index: incarnation", incarnation.0),
        ],
        Message::ReadIndexReply(ReadIndexReply { term, id, incarnation, index }) => vec![
            ("read confirmed: term", term.0),
            ("read confirmed: read", id.0),
            ("read confirmed: incarnation", incarnation.0),
            ("read confirmed: index", index.0),
        ],
    }
}
