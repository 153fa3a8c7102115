//! Tests that a follower refuses each kind of invalid block and snapshot.

use super::testing::{TestServer, id, opening, setup};
use super::*;
use crate::base::{AccountId, Rule, Rules};
use crate::chain::Candidate;
use crate::chain::testing::mine;
use raftbank_raft::{AppendEntries, Message, Round, Snapshot};

/// Returns S1, in a cluster that has no S4.
fn follower(rules: Rules) -> TestServer {
    TestServer::with_setup(Setup { servers: 3, ..Setup::clone(&setup(3, rules)) }.into())
}

/// Builds an empty block at index 1.
fn first(term: u64, difficulty: u8, ledger: &Ledger) -> Candidate {
    Candidate::build(&setup(3, Rules::ALL_ON).genesis, Term(term), difficulty, ledger, [])
}

fn voters(count: u8) -> Membership {
    Membership::of(ServerId::first(count))
}

/// Builds a checkpoint whose block matches its ledger.
fn checkpoint(term: u64, difficulty: u8, ledger: Ledger) -> Checkpoint {
    let block = mine(first(term, difficulty, &ledger));
    Checkpoint { block, ledger, membership: voters(3), proof: None }
}

#[test]
fn a_committed_block_is_not_replaced() {
    for (term, why) in
        [(1, "another block of the same term stands here"), (2, "a committed block stands here")]
    {
        let mut follower = follower(Rules::ALL_ON);
        let committed = mine(first(1, 4, &opening(100)));
        follower.receive_block(&committed);
        let other = first(term, 4, &opening(100)).with_membership(Some(voters(3)));
        let append = AppendEntries {
            term: Term(term),
            prev_log: Position::default(),
            entries: vec![mine(other)],
            leader_commit: Index(1),
            round: Round(1),
        };
        follower.receive(2, Message::AppendEntries(append));
        assert_eq!(follower.refusal().as_deref(), Some(why));
        assert_eq!(follower.server.tip(), &committed);
    }
}

#[test]
fn a_block_that_names_an_unknown_server_is_refused() {
    let mut follower = follower(Rules::ALL_ON);
    follower.receive_block(&mine(first(1, 4, &opening(100)).with_membership(Some(voters(4)))));
    assert_eq!(follower.refusal().unwrap(), "it names S4 as a member, and there are but 3 servers");
    assert_eq!(follower.server.raft().membership(), &voters(3));
}

/// Raft must see the append, so that its reply deposes the sender.
#[test]
fn a_stale_append_is_answered_without_being_verified() {
    let mut follower = follower(Rules::ALL_ON.without(Rule::PreVote));
    follower.server.nudge(follower.now);
    follower.server.nudge(follower.now);
    follower.receive_block(&mine(first(1, 0, &opening(100))));
    assert_eq!(follower.refusal(), None);
    assert_eq!(follower.sends.last().unwrap().1.kind(), PacketKind::AppendReply);
}

#[test]
fn a_block_at_the_wrong_index_is_refused_even_without_verification() {
    let mut follower = follower(Rules::ALL_ON.without(Rule::Verification));
    let parent = mine(first(1, 4, &opening(100)));
    follower.receive_block(&mine(Candidate::build(&parent, Term(1), 4, &opening(100), [])));
    assert_eq!(follower.refusal().unwrap(), "it says that its height is 2");
    assert_eq!(follower.server.raft().last_index(), Index::ZERO);
}

#[test]
fn an_invalid_snapshot_is_refused() {
    let valid = checkpoint(1, 4, opening(100));
    let sent = valid.to_snapshot();
    let last = Position { index: Index(2), ..sent.last };
    let with_carol = Ledger::open(&AccountId::first(3).zip([100, 50, 50]).collect()).unwrap();
    for (snapshot, expected) in [
        (Snapshot { data: [0xff].into(), ..sent.clone() }, "invalid utf-8"),
        (Snapshot { data: (*b"{}").into(), ..sent.clone() }, "missing field `block`"),
        (Snapshot { last, ..sent.clone() }, "it is of height 1"),
        (Snapshot { membership: Membership::of([id(2)]), ..sent }, "its members are S1-S2-S3"),
        (Checkpoint { membership: voters(4), ..valid.clone() }.to_snapshot(), "it names S4"),
        (Checkpoint { ledger: opening(99), ..valid }.to_snapshot(), "its ledger is"),
        (checkpoint(1, 0, opening(100)).to_snapshot(), "its difficulty is 0 bits"),
        (checkpoint(1, 4, with_carol).to_snapshot(), "its accounts are not those of this bank"),
        (checkpoint(1, 4, opening(101)).to_snapshot(), "it holds 202 in all"),
    ] {
        let mut follower = follower(Rules::ALL_ON);
        follower.receive_snapshot(snapshot);
        let why = follower.refusal().expect(expected);
        assert!(why.starts_with(expected), "{why}");
        assert_eq!(follower.server.raft().commit(), Index::ZERO);
    }
}

/// The leader of term 1 cannot have a block of term 2.
#[test]
fn a_valid_snapshot_changes_the_ledger_only_if_raft_installs_it() {
    for (term, applied) in [(1, 1), (2, 0)] {
        let mut follower = follower(Rules::ALL_ON);
        follower.receive_snapshot(checkpoint(term, 4, opening(100)).to_snapshot());
        assert_eq!((follower.refusal(), follower.server.applied()), (None, Index(applied)));
    }
}
