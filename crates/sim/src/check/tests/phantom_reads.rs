//! Tests of the balance checks that nobody makes.

use crate::check::Property::*;
use crate::check::testing::{OPENING, Receipt, TestTrace, block, paid, refused};
use raftbank_bank::chain::Block;

/// Returns a trace in which S1 leads and has committed block 1. All servers have stored block 2,
/// which holds these receipts.
fn with_second_block(receipts: &[Receipt]) -> (TestTrace, [Block; 2]) {
    let (mut trace, first) = TestTrace::after_first_block(&[], OPENING);
    let second = block(&first, 1, receipts);
    trace.asked(receipts).appends(1, &[&second]).persists(1, &[&second]);
    trace.follows(2, 1).appends(2, &[&first, &second]).persists(2, &[&second]);
    trace.follows(3, 1).appends(3, &[&first, &second]).persists(3, &[&first, &second]);
    (trace, [first, second])
}

#[test]
fn a_follower_that_commits_before_its_leader_makes_a_balance_stale() {
    let (mut trace, _) = with_second_block(&[paid(1, 1, 2, 10)]);
    assert_eq!(
        trace.commits(2, 2).assert_violates(&[NoPhantoms]),
        "a balance check at S1 would return 100 for Alice, as of block 1; but block 2 is \
         committed, and leaves Alice with 90"
    );
    let (mut trace, _) = with_second_block(&[paid(1, 1, 2, 10)]);
    trace.commits(1, 2).commits(2, 2).assert_clean();
}

#[test]
fn a_block_that_moves_no_money_makes_no_balance_stale() {
    let (mut trace, _) = with_second_block(&[refused(1, 1, 2, 101, 100)]);
    trace.commits(2, 2).assert_clean();
}

#[test]
fn a_replaced_leader_could_answer_only_if_a_quorum_is_still_in_its_term() {
    let (mut trace, [first, second]) = with_second_block(&[paid(1, 1, 2, 10)]);
    let third = block(&second, 2, &[]);
    trace.follows(3, 2).leads(2, 2).commits(2, 1);
    trace.appends(2, &[&third]).persists(2, &[&third]).appends(3, &[&third]).persists(3, &[&third]);
    trace.commits(2, 3).crashes(3).assert_clean();
    trace.recovers(3, 1, &[&first, &second, &third]);
    trace.assert_violates(&[MonotonicTermsAndIndexes, NoPhantoms]);
}

#[test]
fn a_new_leader_could_not_answer_before_its_first_commit() {
    let (mut trace, _) = with_second_block(&[paid(1, 1, 2, 10)]);
    trace.commits(1, 2).commits(2, 1).follows(3, 2).leads(2, 2).assert_clean();
}
