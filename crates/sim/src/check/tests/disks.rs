//! Tests of the Durability and Sound Disks checks.

use crate::check::Property::*;
use crate::check::testing::{
    OPENING, TestTrace, block, block_with_members, checkpoint, paid, server,
};
use crate::trace::DiskRecord;
use raftbank_bank::base::{Index, Membership, ServerId, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::server::{Checkpoint, Fact};
use std::sync::Arc;

#[test]
fn a_commit_that_is_not_on_a_quorum_of_disks_violates_durability() {
    for (holders, why) in [
        (&[1][..], "which is on the disks of S1: not a quorum of S1-S2-S3"),
        (&[2, 3], "which is not on its own disk"),
        (&[], "which is not on its own disk"),
    ] {
        let mut trace = TestTrace::new();
        let first = block(&trace.genesis, 1, &[]);
        trace.recovers(1, 0, &[]).recovers(2, 0, &[]).recovers(3, 0, &[]).leads(1, 1);
        trace.appends(1, &[&first]);
        for holder in holders {
            trace.persists(*holder, &[&first]);
        }
        let message = trace.commits(1, 1).assert_violates(&[Durability]);
        assert!(message.ends_with(why), "{message}");
    }
}

#[test]
fn half_of_the_servers_are_no_quorum() {
    let four = Membership::of(ServerId::first(4));
    TestTrace::with_members(&four, &[1, 2]).assert_violates(&[Durability]);
    TestTrace::with_members(&four, &[1, 2, 4]).assert_clean();
}

#[test]
fn a_joint_membership_needs_both_quorums() {
    let initial_members = Membership::of(ServerId::first(3));
    let joint = initial_members.joint_with(&Membership::of([1, 4, 5].map(server)));
    TestTrace::with_members(&joint, &[1, 2, 4]).assert_clean();
    TestTrace::with_members(&joint, &[1, 2]).assert_violates(&[Durability]);
    TestTrace::with_members(&joint, &[1, 4, 5]).assert_violates(&[Durability]);
}

/// The membership in a snapshot defines the quorum for later blocks.
#[test]
fn a_membership_change_survives_compaction() {
    for (holders, expected) in [(&[1][..], &[][..]), (&[2, 3], &[Durability])] {
        let mut trace = TestTrace::new();
        let alone = Membership::of([server(1)]);
        let first = block_with_members(&trace.genesis, 1, &[], Some(alone.clone()));
        let second = block(&first, 1, &[]);
        let whole = Checkpoint::clone(&checkpoint(&first, &[]));
        let taken = Arc::new(Checkpoint { membership: alone, ..whole });
        for id in 1..=3 {
            trace.recovers(id, 0, &[]);
        }
        trace.leads(1, 1).appends(1, &[&first]).persists(1, &[&first]).commits(1, 1);
        trace.applies(1, &first, OPENING).fact(1, Fact::SnapshotTaken(taken));
        trace.appends(1, &[&second]).assert_clean();
        for holder in holders {
            if *holder != 1 {
                trace.persists(*holder, &[&first]);
            }
            trace.persists(*holder, &[&second]);
        }
        trace.commits(1, 2).assert_violates(expected);
    }
}

#[test]
fn a_quorum_without_a_committed_block_violates_durability() {
    let (mut trace, first) = TestTrace::after_first_block(&[], OPENING);
    trace.writes(2, &[DiskRecord::Removed(Index(1))]);
    let message = trace.assert_violates(&[Durability]);
    assert_eq!(
        message,
        "block 1 is committed, but not on the disks of S2 and S3: they are a quorum of S1-S2-S3"
    );
    // With a copy on a third disk, one copy may be lost.
    let (mut trace, _) = TestTrace::after_first_block(&[], OPENING);
    trace.persists(3, &[&first]).crashes(2).recovers(2, 1, &[]).assert_clean();
    trace.crashes(3).recovers(3, 1, &[]).assert_violates(&[Durability]);
}

#[test]
fn overwriting_a_committed_block_violates_durability() {
    let (mut trace, first) = TestTrace::after_first_block(&[], OPENING);
    let other = block(&trace.genesis, 2, &[]);
    // Rewriting the same block does not lose it.
    trace.persists(2, &[&first]).assert_clean();
    trace.persists(2, &[&other]).assert_violates(&[Durability]);
}

/// A snapshot counts as a copy of the blocks that it covers.
#[test]
fn a_snapshot_counts_as_a_copy_of_its_blocks() {
    let (mut trace, first) = TestTrace::after_first_block(&[], OPENING);
    let (height, term, hash) = (first.height(), first.term(), first.hash());
    let taken = [DiskRecord::Snapshot { height, term, hash }, DiskRecord::Removed(height)];
    trace
        .writes(2, &taken)
        .writes(3, &taken[..1])
        .writes(1, &[DiskRecord::Removed(height)])
        .assert_clean();
}

#[test]
fn a_snapshot_of_another_block_is_no_copy() {
    let (mut trace, first) = TestTrace::after_first_block(&[], OPENING);
    let other = block(&trace.genesis, 2, &[]);
    let (height, term) = (first.height(), first.term());
    let taken = DiskRecord::Snapshot { height, term, hash: first.hash() };
    trace.writes(2, &[taken, DiskRecord::Removed(height)]).assert_clean();
    trace.writes(2, &[DiskRecord::Snapshot { height, term, hash: other.hash() }]);
    trace.assert_violates(&[Durability]);
}

/// The server would trust that record after a restart.
#[test]
fn a_commit_record_ahead_of_the_server_violates_durability() {
    let (_, first) = TestTrace::after_first_block(&[], OPENING);
    let (second, other) = (block(&first, 1, &[]), block(&first, 2, &[]));
    for (last, expected) in
        [((&first, 1), &[][..]), ((&second, 2), &[Durability]), ((&other, 1), &[Durability])]
    {
        let (mut trace, _) = TestTrace::after_first_block(&[], OPENING);
        let committed = Some((Index(last.1), last.0.hash()));
        trace
            .writes(1, &[DiskRecord::State { term: Term(1), vote: None, committed }])
            .assert_violates(expected);
    }
}

#[test]
fn a_commit_record_must_not_reach_the_disk_before_its_block() {
    for is_first in [true, false] {
        let (mut trace, first) = TestTrace::after_first_block(&[], OPENING);
        let (height, term, hash) = (first.height(), first.term(), first.hash());
        let state = |committed| DiskRecord::State { term, vote: None, committed };
        let mut writes = [DiskRecord::Block { height, term, hash }, state(Some((height, hash)))];
        if is_first {
            writes.reverse();
        }
        trace.writes(3, &[state(None)]).appends(3, &[&first]).commits(3, 1).writes(3, &writes);
        trace.assert_violates(if is_first { &[Durability] } else { &[] });
    }
}

#[test]
fn a_snapshot_may_be_lost_until_it_is_on_the_disk() {
    for durable in [false, true] {
        let mut trace = TestTrace::new();
        let first = block(&trace.genesis, 1, &[]);
        let of_first = checkpoint(&first, &[]);
        trace.recovers(1, 0, &[]).recovers(2, 0, &[]).leads(1, 1).appends(1, &[&first]);
        trace.persists(1, &[&first]).persists(2, &[&first]).commits(1, 1);
        trace.applies(1, &first, OPENING).fact(1, Fact::SnapshotTaken(of_first.clone()));
        if durable {
            let (height, hash) = (first.height(), first.hash());
            trace.writes(1, &[DiskRecord::Snapshot { height, term: Term(1), hash }]);
        }
        trace.crashes(1).recovers(1, 1, &[&first]);
        trace.assert_violates(if durable { &[MonotonicTermsAndIndexes] } else { &[] });
    }
}

/// A crash may follow any write, so each must leave a valid chain.
#[test]
fn a_write_that_leaves_no_valid_chain_violates_sound_disks() {
    let genesis = TestTrace::new().genesis;
    let first = block(&genesis, 1, &[]);
    let second = block(&first, 1, &[]);
    let third = block(&second, 1, &[]);
    let other = block(&genesis, 1, &[paid(1, 1, 2, 10)]);
    let removed = |heights: [u64; 2]| heights.map(|height| DiskRecord::Removed(Index(height)));
    let block_record = |block: &Block, term| {
        let (height, hash) = (block.height(), block.hash());
        DiskRecord::Block { height, term: Term(term), hash }
    };
    let snapshot = |block: &Block| {
        let (height, term, hash) = (block.height(), block.term(), block.hash());
        DiskRecord::Snapshot { height, term, hash }
    };
    for (writes, why) in [
        (&removed([2, 1])[..], None),
        (&removed([1, 2]), Some("S1 removes its block 1 while it keeps block 2")),
        (&[block_record(&third, 1)], None),
        (
            &[block_record(&third, 2)],
            Some("S1 writes block 3 of term 2 while its disk is in term 1"),
        ),
        (&[block_record(&other, 1)], Some("S1 writes block 1 while its log ends at 2")),
        (
            &[DiskRecord::Removed(Index(2)), block_record(&third, 1)],
            Some("while its log ends at 1"),
        ),
        (&[snapshot(&first), DiskRecord::Removed(Index(1))], None),
        (&[snapshot(&other)], Some("after a snapshot at index 1 that they do not follow")),
    ] {
        let mut trace = TestTrace::new();
        trace.recovers(1, 0, &[]).persists(1, &[&first, &second]).writes(1, writes);
        let message = trace.assert_violates(if why.is_some() { &[SoundDisk] } else { &[] });
        assert!(message.ends_with(why.unwrap_or_default()), "{message}");
    }
}

/// A full disk may stop a server between writing a snapshot and removing the blocks that it
/// replaces. A server that keeps running must remove them.
#[test]
fn a_compacted_block_left_on_disk_violates_sound_disks() {
    let mut trace = TestTrace::new();
    let first = block(&trace.genesis, 1, &[]);
    let second = block(&first, 1, &[]);
    let third = block(&second, 1, &[]);
    let (height, term, hash) = (second.height(), second.term(), second.hash());
    let taken = [DiskRecord::Snapshot { height, term, hash }, DiskRecord::Removed(Index(1))];
    trace.recovers(1, 0, &[]).persists(1, &[&first, &second]).writes(1, &taken).assert_clean();
    let message = trace.persists(1, &[&third]).assert_violates(&[SoundDisk]);
    assert_eq!(message, "S1 keeps its block 2, which its snapshot at index 2 replaced");
}
