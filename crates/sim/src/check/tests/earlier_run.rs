//! Tests of runs that start from the disks of an earlier run, each in a different state.

use crate::check::Property::*;
use crate::check::testing::{OPENING, TestTrace, block, checkpoint, paid, refused, request};
use raftbank_bank::bank::{Ledger, Refusal, Reply, Verdict};
use raftbank_bank::base::{AccountId, Index, Rules};
use raftbank_bank::server::{Checkpoint, Fact};
use std::sync::Arc;

/// After a reload the disks may hold different snapshots of one chain.
#[test]
fn snapshots_of_an_earlier_run_are_trusted() {
    let receipts = [paid(1, 1, 2, 10)];
    let genesis = TestTrace::new().genesis;
    let first = block(&genesis, 1, &receipts);
    let second = block(&first, 1, &[paid(2, 1, 3, 1)]);
    let third = block(&second, 2, &[paid(1, 2, 2, 5)]);
    let early = checkpoint(&first, &receipts);
    let late = checkpoint(&second, &[receipts[0], paid(2, 1, 3, 1)]);
    for early_first in [true, false] {
        let mut trace = TestTrace::new();
        if early_first {
            trace.recovers_from(1, 2, &early, &[&second, &third]);
        }
        trace.recovers_from(2, 2, &late, &[&third]);
        if !early_first {
            trace.recovers_from(1, 2, &early, &[&second, &third]);
        }
        trace.leads(1, 3).commits(1, 3).commits(2, 3).applies(2, &third, [85, 114, 101]);
        trace.answered(1, 1, Verdict::Committed { height: Index(1) });
        trace.answered(1, 2, Verdict::Committed { height: Index(3) }).assert_clean();
    }
}

/// S2 has a snapshot, S3 has the same blocks in full, and S1 has a different first block. By the
/// time that S1 catches up, no server has a snapshot at that index any more.
#[test]
fn a_log_that_catches_up_past_a_former_snapshot_matches_the_others() {
    let mut trace = TestTrace::new();
    let stale = block(&trace.genesis, 1, &[paid(1, 1, 2, 3)]);
    let first = block(&trace.genesis, 2, &[]);
    let second = block(&first, 2, &[]);
    let third = block(&second, 3, &[]);
    trace.recovers(1, 1, &[&stale]);
    trace.recovers_from(2, 2, &checkpoint(&first, &[]), &[&second]);
    trace.recovers(3, 2, &[&first, &second]).leads(2, 3);
    for id in [2, 3] {
        trace.appends(id, &[&third]).persists(id, &[&third]);
    }
    trace.commits(2, 3).applies(2, &second, OPENING).applies(2, &third, OPENING);
    trace.fact(2, Fact::SnapshotTaken(checkpoint(&third, &[])));
    trace.truncates(1, 1).appends(1, &[&first, &second, &third]);
    trace.persists(1, &[&first, &second, &third]).commits(1, 3).assert_clean();
}

/// A snapshot's sessions still give the indexes of the requests before it.
#[test]
fn a_reply_about_a_compacted_block_must_name_its_index() {
    let receipts = [paid(1, 1, 2, 10)];
    let first = block(&TestTrace::new().genesis, 1, &receipts);
    let second = block(&first, 1, &[paid(2, 1, 3, 1)]);
    let late = checkpoint(&second, &[receipts[0], paid(2, 1, 3, 1)]);
    for (client, height, expected) in
        [(1, 1, &[][..]), (2, 2, &[]), (1, 2, &[NoPhantoms]), (3, 1, &[NoPhantoms])]
    {
        let mut trace = TestTrace::new();
        trace.recovers_from(1, 2, &late, &[]);
        let verdict = Verdict::Committed { height: Index(height) };
        trace
            .fact(1, Fact::Replied(Reply { id: request(client, 1), verdict }))
            .assert_violates(expected);
    }
}

/// A snapshot's last block is the oldest one for which acknowledgements are tracked.
#[test]
fn an_acknowledgement_in_a_snapshots_block_survives_the_next_commit() {
    let first = block(&TestTrace::new().genesis, 1, &[paid(3, 1, 1, 1)]);
    let second = block(&first, 1, &[paid(1, 1, 2, 10)]);
    let snapshot = checkpoint(&second, &[paid(3, 1, 1, 1), paid(1, 1, 2, 10)]);
    let third = block(&second, 2, &[]);
    let mut trace = TestTrace::new();
    trace.recovers_from(1, 2, &snapshot, &[]);
    trace.answered(1, 1, Verdict::Committed { height: Index(2) });
    trace.leads(1, 2).appends(1, &[&third]).persists(1, &[&third]).commits(1, 3).assert_clean();
    let other = block(&first, 1, &[]);
    trace.appends(2, &[&first, &other]).applies(2, &other, OPENING);
    trace.assert_violates(&[StateMachineSafety, DurableReplies]);
}

/// A snapshot from an earlier run is trusted, except for its total of money.
#[test]
fn a_snapshot_with_money_from_nowhere_violates_conservation() {
    let genesis = TestTrace::new().genesis;
    let first = block(&genesis, 1, &[]);
    let second = block(&first, 1, &[]);
    let richer = AccountId::first(3).zip([100, 100, 101]).collect();
    let ledger = Ledger::open(&richer).expect("a bank");
    let honest = Checkpoint::clone(&checkpoint(&first, &[]));
    let forged = Arc::new(Checkpoint { ledger, ..honest });
    let mut trace = TestTrace::new();
    trace.recovers_from(1, 1, &forged, &[&second]).commits(1, 2);
    // The block's state root is that of the original ledger, so that mismatch is detected too.
    trace.assert_violates(&[ValidChain, Conservation, TrueSnapshot]);
    let found = trace.checkers.violations().find(|found| found.property == Conservation);
    let message = found.map(|found| found.text.as_str());
    assert_eq!(message, Some("the balances total 301 at block 2, not 300"));
}

/// A truncated figure 8 of the paper: index 1 was committed only together with index 2, and S2
/// knows only of the first. S1's log of a later term could have won before that commit, but no
/// longer can.
#[test]
fn a_partly_known_commit_of_an_earlier_run_causes_no_violation() {
    let genesis = TestTrace::new().genesis;
    let (old, rival) = (block(&genesis, 1, &[]), block(&genesis, 2, &[]));
    let new = block(&old, 3, &[]);
    for rival_first in [true, false] {
        let mut trace = TestTrace::new();
        if rival_first {
            trace.recovers(1, 2, &[&rival]);
        }
        trace.recovers(2, 3, &[&old, &new]).commits(2, 1).applies(2, &old, OPENING);
        if !rival_first {
            trace.recovers(1, 2, &[&rival]);
        }
        trace.recovers(3, 3, &[&old, &new]).assert_clean();
    }
}

/// S1 is behind the snapshot that the run started from. Its second snapshot is lost in a crash, so
/// it restarts from its first, whose block is no longer in any log.
#[test]
fn a_server_that_falls_back_to_an_early_snapshot_still_matches_the_others() {
    let mut trace = TestTrace::new();
    let first = block(&trace.genesis, 1, &[]);
    let second = block(&first, 1, &[]);
    let third = block(&second, 1, &[]);
    trace.recovers(1, 1, &[&first, &second, &third]);
    trace.recovers_from(2, 1, &checkpoint(&second, &[]), &[&third]);
    for (height, block) in [(1, &first), (2, &second)] {
        trace.commits(1, height).applies(1, block, OPENING);
        trace.fact(1, Fact::SnapshotTaken(checkpoint(block, &[])));
    }
    trace.recovers_from(1, 1, &checkpoint(&first, &[]), &[&second, &third]).assert_clean();
}

/// Alice's record is older than the latest snapshot, which has forgotten her refused request. S2
/// still has its block, or an older snapshot.
#[test]
fn an_outcome_that_the_latest_snapshot_forgot_is_checked_against_other_disks() {
    let forgotten = refused(1, 1, 2, 150, 100);
    let mut acknowledging = paid(1, 2, 2, 10);
    acknowledging.0.lowest_unanswered = 2;
    let first = block(&TestTrace::new().genesis, 1, &[forgotten]);
    let second = block(&first, 1, &[acknowledging]);
    let refusal = |height, balance| Verdict::Refused {
        height: Index(height),
        refusal: Refusal::InsufficientFunds { balance },
    };
    for (verdict, is_right) in [
        (refusal(1, 100), true),
        (refusal(1, 90), false),
        (refusal(2, 100), false),
        (Verdict::Committed { height: Index(1) }, false),
    ] {
        for has_block in [true, false] {
            let mut trace = TestTrace::new();
            trace.checkers.take_up([forgotten.0.to_request()].into_iter(), Rules::ALL_ON);
            trace.recovers_from(1, 1, &checkpoint(&second, &[forgotten, acknowledging]), &[]);
            if has_block {
                trace.recovers(2, 1, &[&first]).commits(2, 1).applies(2, &first, OPENING);
            } else {
                trace.recovers_from(2, 1, &checkpoint(&first, &[forgotten]), &[]);
            }
            let checkers = &trace.answered(1, 1, verdict).checkers;
            let passes = checkers.is_clean() && checkers.commit_order_objection().is_none();
            assert_eq!(passes, is_right, "{verdict}, {has_block}");
        }
    }
}
