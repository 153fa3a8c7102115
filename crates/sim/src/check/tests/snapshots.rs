//! Tests of the checks on snapshots.

use crate::check::Property::*;
use crate::check::testing::{ALICE, BOB, OPENING, TestTrace, block, checkpoint, paid, server};
use raftbank_bank::base::Membership;
use raftbank_bank::server::{Checkpoint, Fact};
use std::sync::Arc;

#[test]
fn a_snapshot_can_replace_the_chain_before_it() {
    let receipts = [paid(ALICE, 1, BOB, 10)];
    let (mut trace, first) = TestTrace::after_first_block(&receipts, [90, 110, 100]);
    let second = block(&first, 1, &[]);
    let of_first = checkpoint(&first, &receipts);
    trace.appends(1, &[&second]).persists(1, &[&second]).persists(2, &[&second]);
    trace.fact(1, Fact::SnapshotTaken(of_first.clone()));
    let installed = Fact::SnapshotInstalled { from: server(1), checkpoint: of_first.clone() };
    trace.commits(1, 2).applies(1, &second, [90, 110, 100]).fact(2, installed);
    trace.appends(2, &[&second]).commits(2, 2).applies(2, &second, [90, 110, 100]);
    trace.crashes(2).recovers_from(2, 1, &of_first, &[&second]);
    trace.commits(2, 2).applies(2, &second, [90, 110, 100]).leads(2, 2).assert_clean();
    // Without its snapshot, the server would start from an empty log.
    trace.crashes(2).recovers(2, 2, &[]).assert_violates(&[MonotonicTermsAndIndexes, Durability]);
}

#[test]
fn a_snapshot_must_match_the_committed_chain() {
    let receipts = [paid(ALICE, 1, BOB, 10)];
    let start = || TestTrace::after_first_block(&receipts, [90, 110, 100]);
    let (TestTrace { genesis, .. }, first) = start();
    let correct = Checkpoint::clone(&checkpoint(&first, &receipts));
    let wrong_ledger = checkpoint(&first, &[]);
    let wrong_block = checkpoint(&block(&genesis, 1, &[]), &receipts);
    let wrong_members = Arc::new(Checkpoint { membership: Membership::of([server(4)]), ..correct });
    let uncommitted = checkpoint(&block(&first, 1, &[]), &receipts);
    for snapshot in [wrong_ledger, wrong_block, wrong_members, uncommitted] {
        let (mut trace, _) = start();
        trace.follows(1, 2).fact(1, Fact::SnapshotTaken(snapshot)).assert_violates(&[TrueSnapshot]);
    }
}

/// Alice paid Bob and Bob paid her back, so the balances are unchanged but the sessions are not.
#[test]
fn a_snapshot_must_include_the_sessions() {
    let receipts = [paid(ALICE, 1, BOB, 10), paid(BOB, 1, ALICE, 10)];
    let mut trace = TestTrace::new();
    let first = block(&trace.genesis, 1, &receipts[..1]);
    let second = block(&first, 1, &receipts[1..]);
    trace.asked(&receipts).leads(1, 1).appends(1, &[&first, &second]).commits(1, 2);
    trace.applies(1, &first, [90, 110, 100]).applies(1, &second, OPENING);
    trace.fact(1, Fact::SnapshotTaken(checkpoint(&second, &receipts))).assert_clean();
    trace.fact(1, Fact::SnapshotTaken(checkpoint(&second, &[])));
    let message = trace.assert_violates(&[TrueSnapshot]);
    assert!(message.ends_with("but its ledger does not match its block's state root"), "{message}");
}

#[test]
fn a_decreasing_snapshot_index_is_a_violation() {
    let mut trace = TestTrace::new();
    let first = block(&trace.genesis, 1, &[]);
    let second = block(&first, 1, &[]);
    trace.leads(1, 1).appends(1, &[&first, &second]).commits(1, 2);
    trace.applies(1, &first, OPENING).applies(1, &second, OPENING);
    for last in [&first, &second, &second] {
        trace.fact(1, Fact::SnapshotTaken(checkpoint(last, &[])));
    }
    trace.assert_clean();
    trace.follows(1, 2).fact(1, Fact::SnapshotTaken(checkpoint(&first, &[])));
    let message = trace.assert_violates(&[MonotonicTermsAndIndexes, OrderedHeights]);
    assert_eq!(message, "the snapshot of S1 goes back from index 2 to 1");
}

#[test]
fn a_leader_that_installs_a_snapshot_violates_leader_append_only() {
    let (mut trace, first) = TestTrace::after_first_block(&[], OPENING);
    let second = block(&first, 1, &[]);
    trace.appends(1, &[&second]).persists(1, &[&second]).persists(2, &[&second]).commits(1, 2);
    trace.applies(1, &second, OPENING);
    let from = server(1);
    let installed = |of| Fact::SnapshotInstalled { from, checkpoint: checkpoint(of, &[]) };
    trace.fact(1, installed(&first)).fact(3, installed(&second)).assert_clean();
    trace.leads(3, 2).follows(1, 2).fact(1, installed(&second)).assert_clean();
    let third = block(&second, 2, &[]);
    trace.appends(3, &[&third]).persists(3, &[&first, &second, &third]);
    trace.persists(2, &[&third]);
    trace.commits(3, 3).applies(3, &third, OPENING);
    // S1 already has the first snapshot's block, but lacks that of this one.
    trace.leads(1, 4).fact(1, installed(&third));
    let message = trace.assert_violates(&[LeaderAppendOnly, LeaderCompleteness]);
    assert_eq!(message, "S1 leads term 4, and replaced its log with a snapshot");
}
