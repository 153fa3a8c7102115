//! Tests of the checkers. Each invariant has traces that violate it and similar ones that do not,
//! including the cases on either side of each boundary.

mod accountability;
mod answers;
mod chain;
mod consensus;
mod disks;
mod earlier_run;
mod lies;
mod money;
mod phantom_reads;
mod progress;
mod snapshots;

use super::Property::*;
use super::testing::{ALICE, BOB, TestTrace, paid, refused};
use raftbank_bank::bank::{Refusal, Verdict};
use raftbank_bank::base::{AccountId, Index, Term};
use raftbank_bank::server::Fact;

#[test]
fn a_correct_trace_is_checked_without_violations() {
    let balance = 70;
    let payment = paid(ALICE, 1, BOB, 100 - balance);
    let overdraft = refused(ALICE, 2, BOB, balance + 1, balance);
    let (mut trace, first) = TestTrace::after_first_block(&[payment, overdraft], [70, 130, 100]);
    trace.answered(ALICE, 1, Verdict::Committed { height: Index(1) });
    let refusal = Refusal::InsufficientFunds { balance };
    trace.answered(ALICE, 2, Verdict::Refused { height: Index(1), refusal });
    trace.commits(2, 1).appends(2, &[&first]).applies(2, &first, [70, 130, 100]);
    trace.crashes(2).recovers(2, 1, &[&first]).commits(2, 1).applies(2, &first, [70, 130, 100]);
    trace.assert_clean();
    let unexercised = [OneVote, TrueSnapshot, NoPhantoms];
    for ruling in trace.checkers.verdicts().filter(|ruling| !unexercised.contains(&ruling.property))
    {
        assert!(ruling.checked > 0, "{}", ruling.property);
        assert_eq!((ruling.violations, ruling.violation), (0, None));
    }
    let committed = trace.checkers.committed();
    assert_eq!(committed.height(), Index(1));
    assert_eq!(committed.block(Index(1)), Some(&first));
    assert_eq!(committed.block(Index(0)), Some(&trace.genesis));
    assert_eq!(committed.block(Index(2)), None);
    assert_eq!(committed.balances()[0].1, 70);
    assert_eq!(committed.balances_at(Index(0)).unwrap()[0].1, 100);
    assert_eq!(committed.balance_at(AccountId::new(2).unwrap(), Index(1)), Some(130));
}

#[test]
fn the_first_violation_is_kept_and_the_rest_counted() {
    let mut trace = TestTrace::new();
    trace.leads(1, 1).leads(2, 1).leads(3, 1);
    trace.assert_violates(&[ElectionSafety]);
    let ruling = trace.checkers.verdicts().next().expect("the first property");
    assert_eq!((ruling.checked, ruling.violations), (3, 2));
    assert_eq!(ruling.violation.map(|violation| violation.event.0), Some(12));
    assert!(!trace.checkers.is_clean());
    trace.fact(1, Fact::EnteredTerm(Term(9)));
    let shown = trace.checkers.violations().next().expect("it stays").to_string();
    assert!(shown.starts_with("Election Safety, at 12.000ms (event 12): S2 was"), "{shown}");
}
