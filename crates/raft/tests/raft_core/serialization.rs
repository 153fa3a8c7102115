//! Messages and stored state survive a round trip through postcard and through JSON.

use crate::disk::Proposal;
use raftbank_raft::base::{Index, Membership, ServerId, Term};
use raftbank_raft::{
    AppendEntries, AppendEntriesReply, AppendOutcome, HardState, Incarnation, InstallSnapshot,
    InstallSnapshotReply, Message, Position, ReadId, ReadIndex, ReadIndexReply, RequestVote,
    RequestVoteReply, Round, Snapshot, Stored, TimeoutNow,
};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt::Debug;

fn assert_round_trips<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: &T) {
    let bytes = postcard::to_vec(value).expect("the value serializes");
    assert_eq!(&postcard::from_bytes::<T>(&bytes).expect("the value deserializes"), value);
    let text = serde_json::to_string(value).expect("the value serializes");
    assert_eq!(&serde_json::from_str::<T>(&text).expect("the value deserializes"), value, "{text}");
}

/// Returns a joint and a simple membership, with learners and ids above 9.
fn memberships() -> [Membership; 2] {
    let servers =
        |numbers: &[u8]| numbers.iter().filter_map(|number| ServerId::member(*number)).collect();
    let old = Membership::new(servers(&[1, 2, 3]), servers(&[])).expect("the membership is valid");
    let new =
        Membership::new(servers(&[2, 12, 25]), servers(&[4])).expect("the membership is valid");
    [old.joint_with(&new), old]
}

#[test]
fn messages_and_stored_state_round_trip() {
    let (term, round) = (Term(3), Round(9));
    let last = Position { term: Term(2), index: Index(5) };
    for membership in memberships() {
        assert_round_trips(&membership);
        let entry = Proposal::change(term, membership.clone());
        let data = [1, 2, 3].into();
        let snapshot = Snapshot { last, membership: membership.clone(), data };
        let hard_state = HardState { term, vote: ServerId::member(25), commit: Index(5) };
        let log = vec![entry.clone(), Proposal::new(term, "x")];
        assert_round_trips(&Stored { hard_state, snapshot: Some(snapshot.clone()), log });
        let Snapshot { data, .. } = snapshot;
        let outcome = AppendOutcome::Rejected { prev_index: Index(4), last_match: last };
        let id = ReadId(7);
        let incarnation = Incarnation(u64::MAX);
        let messages: [Message<Proposal>; 9] = [
            Message::RequestVote(RequestVote {
                term,
                last_log: last,
                pre_vote: true,
                transfer: false,
            }),
            Message::RequestVoteReply(RequestVoteReply { term, granted: true, pre_vote: false }),
            Message::AppendEntries(AppendEntries {
                term,
                prev_log: last,
                entries: vec![entry],
                leader_commit: Index(5),
                round,
            }),
            Message::AppendEntriesReply(AppendEntriesReply { term, outcome, round }),
            Message::InstallSnapshot(InstallSnapshot {
                term,
                last,
                membership,
                total: 3,
                offset: 0,
                data,
                round,
            }),
            Message::InstallSnapshotReply(InstallSnapshotReply { term, last, received: 3, round }),
            Message::TimeoutNow(TimeoutNow { term }),
            Message::ReadIndex(ReadIndex { term, id, incarnation }),
            Message::ReadIndexReply(ReadIndexReply { term, id, incarnation, index: Index(5) }),
        ];
        messages.iter().for_each(assert_round_trips);
    }
}

#[test]
fn a_number_beyond_the_last_server_is_refused() {
    assert!(postcard::from_bytes::<ServerId>(&[26]).is_err());
    assert!(postcard::from_bytes::<ServerId>(&[0]).is_err());
}
