//! Tests of the checks on money: Conservation, No Overdraft, Exactly Once and Replica Agreement.

use crate::check::Property::*;
use crate::check::testing::{OPENING, TestTrace, block, paid, refused};

#[test]
fn money_from_nowhere_violates_conservation() {
    let (mut trace, _) = TestTrace::after_first_block(&[], [100, 100, 101]);
    let message = trace.assert_violates(&[Conservation, ReplicaAgreement]);
    assert_eq!(message, "S1 has 301 in all accounts at block 1, not 300");
}

#[test]
fn wrong_outcomes_violate_no_overdraft() {
    for (receipt, right) in [
        (paid(1, 1, 2, 101), "refused: insufficient funds (the balance was 100)"),
        (refused(1, 1, 2, 101, 99), "refused: insufficient funds (the balance was 100)"),
        (paid(1, 1, 1, 5), "a payment to oneself"),
        (paid(1, 1, 2, 0), "a payment of zero"),
        (paid(1, 1, 4, 5), "to an unknown account"),
        (paid(4, 1, 1, 5), "from an unknown account"),
    ] {
        let message =
            TestTrace::after_first_block(&[receipt], OPENING).0.assert_violates(&[NoOverdraft]);
        assert!(message.ends_with(&format!("on re-execution it is {right}")), "{message}");
    }
    let refused_for_nothing = refused(1, 1, 2, 100, 100);
    let message = TestTrace::after_first_block(&[refused_for_nothing], [0, 200, 100])
        .0
        .assert_violates(&[NoOverdraft]);
    assert!(message.ends_with("is applied"), "{message}");
}

#[test]
fn a_request_executed_twice_violates_exactly_once() {
    let (mut trace, first) = TestTrace::after_first_block(&[paid(1, 1, 2, 10)], [90, 110, 100]);
    let again = block(&first, 1, &[paid(1, 1, 2, 10)]);
    trace.appends(1, &[&again]).persists(1, &[&again]).persists(2, &[&again]).commits(1, 2);
    let message = trace.assert_violates(&[ExactlyOnce]);
    assert_eq!(message, "Alice #1 takes effect in block 1, and again in block 2");
}

#[test]
fn wrong_balances_violate_replica_agreement() {
    let (mut trace, _) = TestTrace::after_first_block(&[paid(1, 1, 2, 10)], OPENING);
    let message = trace.assert_violates(&[ReplicaAgreement]);
    assert_eq!(
        message,
        "S1 has Alice 100, Bob 100, Carol 100 at block 1, but the chain leads to Alice 90, \
         Bob 110, Carol 100"
    );
}
