//! What is on the disks.

use crate::base::{Index, Membership, ServerId, Term};
use crate::chain::Block;
use crate::check::Property::*;
use crate::check::testing::{OPENING, Story, block, changing, checkpoint, paid, server};
use crate::server::{Checkpoint, Fact};
use crate::trace::DiskRecord;
use std::sync::Arc;

#[test]
fn a_commit_that_is_not_on_a_quorum_of_disks_breaks_durability() {
    for (holders, why) in [
        (&[1][..], "which is on the disks of S1: no quorum of S1-S2-S3"),
        (&[2, 3], "which is not on its own disk"),
        (&[], "which is not on its own disk"),
    ] {
        let mut story = Story::new();
        let first = block(&story.genesis, 1, &[]);
        story.recovers(1, 0, &[]).recovers(2, 0, &[]).recovers(3, 0, &[]).leads(1, 1);
        story.appends(1, &[&first]);
        for holder in holders {
            story.persists(*holder, &[&first]);
        }
        let what = story.commits(1, 1).breaks(&[Durability]);
        assert!(what.ends_with(why), "{what}");
    }
}

#[test]
fn half_of_the_servers_are_no_quorum() {
    let four = Membership::of(ServerId::first(4));
    Story::of_members(&four, &[1, 2]).breaks(&[Durability]);
    Story::of_members(&four, &[1, 2, 4]).is_clean();
}

#[test]
fn a_joint_membership_needs_both_quorums() {
    let founders = Membership::of(ServerId::first(3));
    let joint = founders.joint_with(&Membership::of([1, 4, 5].map(server)));
    Story::of_members(&joint, &[1, 2, 4]).is_clean();
    Story::of_members(&joint, &[1, 2]).breaks(&[Durability]);
    Story::of_members(&joint, &[1, 4, 5]).breaks(&[Durability]);
}

/// The members that a snapshot stands for decide on what comes after it.
#[test]
fn a_change_of_the_members_outlives_its_block() {
    for (holders, expected) in [(&[1][..], &[][..]), (&[2, 3], &[Durability])] {
        let mut story = Story::new();
        let alone = Membership::of([server(1)]);
        let first = changing(&story.genesis, 1, &[], Some(alone.clone()));
        let second = block(&first, 1, &[]);
        let whole = Checkpoint::clone(&checkpoint(&first, &[]));
        let taken = Arc::new(Checkpoint { membership: alone, ..whole });
        for id in 1..=3 {
            story.recovers(id, 0, &[]);
        }
        story.leads(1, 1).appends(1, &[&first]).persists(1, &[&first]).commits(1, 1);
        story.applies(1, &first, OPENING).fact(1, Fact::SnapshotTaken(taken));
        story.appends(1, &[&second]).is_clean();
        for holder in holders {
            if *holder != 1 {
                story.persists(*holder, &[&first]);
            }
            story.persists(*holder, &[&second]);
        }
        story.commits(1, 2).breaks(expected);
    }
}

#[test]
fn a_quorum_without_what_is_committed_breaks_durability() {
    let (mut story, first) = Story::told(&[], OPENING);
    story.writes(2, &[DiskRecord::Removed(Index(1))]);
    let what = story.breaks(&[Durability]);
    assert_eq!(
        what,
        "height 1 is committed, but not on the disks of S2, S3: they are a quorum of S1-S2-S3"
    );
    // With a third disk one may be lost.
    let (mut story, _) = Story::told(&[], OPENING);
    story.persists(3, &[&first]).crashes(2).recovers(2, 1, &[]).is_clean();
    story.crashes(3).recovers(3, 1, &[]).breaks(&[Durability]);
}

#[test]
fn a_committed_block_that_is_overwritten_on_the_disks_is_missed() {
    let (mut story, first) = Story::told(&[], OPENING);
    let other = block(&story.genesis, 2, &[]);
    // Written again as it is, it stays.
    story.persists(2, &[&first]).is_clean();
    story.persists(2, &[&other]).breaks(&[Durability]);
}

/// What a snapshot stands for is on the disk as well as the blocks were.
#[test]
fn a_snapshot_keeps_what_is_committed() {
    let (mut story, first) = Story::told(&[], OPENING);
    let (height, term, hash) = (first.height(), first.term(), first.hash());
    let taken = [DiskRecord::Snapshot { height, term, hash }, DiskRecord::Removed(height)];
    story
        .writes(2, &taken)
        .writes(3, &taken[..1])
        .writes(1, &[DiskRecord::Removed(height)])
        .is_clean();
}

#[test]
fn a_snapshot_of_another_block_keeps_nothing() {
    let (mut story, first) = Story::told(&[], OPENING);
    let other = block(&story.genesis, 2, &[]);
    let (height, term) = (first.height(), first.term());
    let taken = DiskRecord::Snapshot { height, term, hash: first.hash() };
    story.writes(2, &[taken, DiskRecord::Removed(height)]).is_clean();
    story.writes(2, &[DiskRecord::Snapshot { height, term, hash: other.hash() }]);
    story.breaks(&[Durability]);
}

/// Its next life would believe it.
#[test]
fn a_disk_that_says_that_more_is_committed_breaks_durability() {
    let (_, first) = Story::told(&[], OPENING);
    let (second, other) = (block(&first, 1, &[]), block(&first, 2, &[]));
    for (last, expected) in
        [((&first, 1), &[][..]), ((&second, 2), &[Durability]), ((&other, 1), &[Durability])]
    {
        let (mut story, _) = Story::told(&[], OPENING);
        let committed = Some((Index(last.1), last.0.hash()));
        story
            .writes(1, &[DiskRecord::State { term: Term(1), vote: None, committed }])
            .breaks(expected);
    }
}

#[test]
fn a_commit_record_must_not_reach_the_disk_before_its_block() {
    for is_first in [true, false] {
        let (mut story, first) = Story::told(&[], OPENING);
        let (height, term, hash) = (first.height(), first.term(), first.hash());
        let state = |committed| DiskRecord::State { term, vote: None, committed };
        let mut writes = [DiskRecord::Block { height, term, hash }, state(Some((height, hash)))];
        if is_first {
            writes.reverse();
        }
        story.writes(3, &[state(None)]).appends(3, &[&first]).commits(3, 1).writes(3, &writes);
        story.breaks(if is_first { &[Durability] } else { &[] });
    }
}

#[test]
fn a_snapshot_may_be_lost_until_it_is_on_the_disk() {
    for durable in [false, true] {
        let mut story = Story::new();
        let first = block(&story.genesis, 1, &[]);
        let of_first = checkpoint(&first, &[]);
        story.recovers(1, 0, &[]).recovers(2, 0, &[]).leads(1, 1).appends(1, &[&first]);
        story.persists(1, &[&first]).persists(2, &[&first]).commits(1, 1);
        story.applies(1, &first, OPENING).fact(1, Fact::SnapshotTaken(of_first.clone()));
        if durable {
            let (height, hash) = (first.height(), first.hash());
            story.writes(1, &[DiskRecord::Snapshot { height, term: Term(1), hash }]);
        }
        story.crashes(1).recovers(1, 1, &[&first]);
        story.breaks(if durable { &[NothingGoesBack] } else { &[] });
    }
}

/// A crash may come after any write, so each must leave a chain.
#[test]
fn a_disk_that_a_crash_would_leave_without_a_chain_is_not_sound() {
    let genesis = Story::new().genesis;
    let first = block(&genesis, 1, &[]);
    let second = block(&first, 1, &[]);
    let third = block(&second, 1, &[]);
    let other = block(&genesis, 1, &[paid(1, 1, 2, 10)]);
    let removed = |heights: [u64; 2]| heights.map(|height| DiskRecord::Removed(Index(height)));
    let kept = |block: &Block, term| {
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
        (&[kept(&third, 1)], None),
        (&[kept(&third, 2)], Some("S1 writes block 3 of term 2 while its disk is in term 1")),
        (&[kept(&other, 1)], Some("S1 writes block 1 where its blocks end with 2")),
        (&[DiskRecord::Removed(Index(2)), kept(&third, 1)], Some("where its blocks end with 1")),
        (&[snapshot(&first), DiskRecord::Removed(Index(1))], None),
        (&[snapshot(&other)], Some("behind a snapshot of height 1 that they do not follow")),
    ] {
        let mut story = Story::new();
        story.recovers(1, 0, &[]).persists(1, &[&first, &second]).writes(1, writes);
        let what = story.breaks(if why.is_some() { &[SoundDisk] } else { &[] });
        assert!(what.ends_with(why.unwrap_or_default()), "{what}");
    }
}

/// A full disk may stop a server between a snapshot and the removal of what it replaced. One that
/// goes on has removed it.
#[test]
fn a_block_that_outlives_its_snapshot_is_noticed() {
    let mut story = Story::new();
    let first = block(&story.genesis, 1, &[]);
    let second = block(&first, 1, &[]);
    let third = block(&second, 1, &[]);
    let (height, term, hash) = (second.height(), second.term(), second.hash());
    let taken = [DiskRecord::Snapshot { height, term, hash }, DiskRecord::Removed(Index(1))];
    story.recovers(1, 0, &[]).persists(1, &[&first, &second]).writes(1, &taken).is_clean();
    let what = story.persists(1, &[&third]).breaks(&[SoundDisk]);
    assert_eq!(what, "S1 keeps its block 2, which its snapshot of height 2 replaced");
}
