//! Tests of the checks on replies: Acknowledged Stays, No Phantom Replies and Linearizability.

use crate::check::Property::*;
use crate::check::testing::{OPENING, TestTrace, block, paid, refused, request};
use raftbank_bank::bank::{Invalid, MAX_OUTSTANDING, Refusal, Reply, Transaction, Verdict};
use raftbank_bank::base::Index;
use raftbank_bank::server::Fact;

#[test]
fn a_reply_that_contradicts_the_chain_violates_acknowledged_stays() {
    let height = Index(1);
    let refusal = Refusal::InsufficientFunds { balance: 0 };
    let chain = [paid(1, 1, 2, 10)];
    for (seq, verdict, expected) in [
        (1, Verdict::Committed { height: Index(2) }, &[ExactlyOnce, DurableReplies][..]),
        (2, Verdict::Committed { height }, &[ExactlyOnce, DurableReplies]),
        (1, Verdict::Refused { height, refusal }, &[DurableReplies, Linearizability]),
        (3, Verdict::Balance { committed: 91, pending: 90, height }, &[DurableReplies]),
        (3, Verdict::Balance { committed: 90, pending: 90, height: Index(2) }, &[DurableReplies]),
    ] {
        let (mut trace, _) = TestTrace::after_first_block(&chain, [90, 110, 100]);
        trace.answered(1, seq, verdict).assert_violates(expected);
    }
}

#[test]
fn a_reply_must_answer_what_was_asked() {
    let height = Index(1);
    let committed = Verdict::Committed { height };
    let balance = Verdict::Balance { committed: 90, pending: 90, height };
    let message = |asked: Option<_>, verdict| {
        let (mut trace, _) = TestTrace::after_first_block(&[paid(1, 1, 2, 10)], [90, 110, 100]);
        trace.answered(1, 1, committed).assert_clean();
        match asked {
            Some(transfer) => trace.asked(&[transfer]),
            None => trace.asks_balance(1, 1),
        };
        trace.answered(1, 1, verdict);
        let mut violations = trace.checkers.violations();
        violations.find(|found| found.property == DurableReplies).map(|found| found.text.clone())
    };
    for (asked, verdict, expected) in [
        (
            Some(paid(1, 1, 3, 50)),
            committed,
            "to pay Carol 50, but got the outcome of a request to pay Bob 10, in block 1",
        ),
        (
            Some(paid(1, 1, 2, 10)),
            committed,
            "to pay Bob 10, but got the outcome of an earlier request with that number, in block 1",
        ),
        (Some(paid(1, 1, 2, 10)), balance, "to pay Bob 10, but got a balance"),
        (
            None,
            committed,
            "for its balance, but got the outcome of a request to pay Bob 10, in block 1",
        ),
    ] {
        assert_eq!(message(asked, verdict), Some(format!("Alice #1 asked {expected}")));
    }
    assert_eq!(message(None, balance), None);
}

#[test]
fn a_balance_at_genesis_is_checked() {
    for (balance, expected) in [(100, &[][..]), (99, &[DurableReplies, Linearizability])] {
        let mut trace = TestTrace::new();
        let verdict = Verdict::Balance { committed: balance, pending: balance, height: Index(0) };
        trace.asks_balance(1, 1).answered(1, 1, verdict).assert_violates(expected);
    }
}

#[test]
fn replacing_an_acknowledged_block_violates_acknowledged_stays() {
    let (mut trace, _) = TestTrace::after_first_block(&[paid(1, 1, 2, 10)], [90, 110, 100]);
    let other = block(&trace.genesis, 0, &[]);
    trace.appends(2, &[&other]).applies(2, &other, OPENING).assert_violates(&[StateMachineSafety]);
    trace.answered(1, 1, Verdict::Committed { height: Index(1) });
    trace.assert_violates(&[StateMachineSafety]);
    trace.appends(3, &[&other]).applies(3, &other, OPENING);
    trace.assert_violates(&[StateMachineSafety, DurableReplies]);
}

/// A reply about a kept block is checked even if the client has acknowledged the request.
#[test]
fn a_reply_to_an_acknowledged_request_is_still_checked() {
    let (transaction, outcome) = paid(1, 2, 2, 10);
    let later = [(Transaction { lowest_unanswered: 2, ..transaction }, outcome)];
    let (mut trace, _) = TestTrace::after_first_block(&later, [90, 110, 100]);
    trace.answered(1, 1, Verdict::Committed { height: Index(1) });
    trace.assert_violates(&[ExactlyOnce, DurableReplies]);
}

#[test]
fn a_reply_without_a_receipt_is_a_phantom() {
    let refusal = Refusal::InsufficientFunds { balance: 9 };
    let height = Index(1);
    for (seq, verdict, expected) in [
        (1, Verdict::Committed { height }, &[][..]),
        (1, Verdict::Committed { height: Index(2) }, &[NoPhantoms]),
        (1, Verdict::Refused { height, refusal }, &[NoPhantoms]),
        (2, Verdict::Committed { height }, &[NoPhantoms]),
        (2, Verdict::Busy, &[]),
    ] {
        let (mut trace, _) = TestTrace::after_first_block(&[paid(1, 1, 2, 10)], [90, 110, 100]);
        trace
            .fact(1, Fact::Replied(Reply { id: request(1, seq), verdict }))
            .assert_violates(expected);
    }
}

/// Alice's payment is committed, but she has no reply, so it overlaps Bob's balance checks.
#[test]
fn an_old_balance_is_linearizable_until_a_client_has_seen_the_new_one() {
    let (mut trace, _) = TestTrace::after_first_block(&[paid(1, 1, 2, 10)], [90, 110, 100]);
    let read = |held, at| Verdict::Balance { committed: held, pending: held, height: Index(at) };
    trace.asks_balance(2, 1).answered(2, 1, read(100, 0)).assert_clean();
    assert_eq!(
        trace.checkers.commit_order_objection(),
        Some("Bob #1 was read at block 0, but was requested when block 1 was already committed")
    );
    trace.asks_balance(2, 2).answered(2, 2, read(110, 1)).assert_clean();
    trace.asks_balance(2, 3).answered(2, 3, read(100, 0)).assert_violates(&[Linearizability]);
}

/// The payment is long out of the window when a balance check shows that it is gone.
#[test]
fn a_lost_payment_violates_linearizability_once_a_client_misses_it() {
    let mut trace = TestTrace::new();
    let read = Verdict::Balance { committed: 100, pending: 100, height: Index(0) };
    trace.asked(&[paid(1, 1, 2, 10)]).answered(1, 1, Verdict::Committed { height: Index(1) });
    for _ in 0..300 {
        trace.asks_balance(3, 1).answered(3, 1, read);
    }
    trace.assert_violates(&[ExactlyOnce, DurableReplies]);
    assert!(!trace.checkers.is_undecided(Linearizability));
    trace.asks_balance(2, 1).answered(2, 1, read);
    trace.assert_violates(&[ExactlyOnce, DurableReplies, Linearizability]);
}

/// No subset of even payments explains an odd balance, but there are too many subsets to try.
#[test]
fn a_search_that_reaches_its_limit_accuses_nobody() {
    let mut trace = TestTrace::new();
    let payments: Vec<_> = (1..=40).map(|seq| paid(1, seq, 2, 2)).collect();
    let read = Verdict::Balance { committed: 101, pending: 101, height: Index(0) };
    trace.asked(&payments).asks_balance(2, 1).answered(2, 1, read);
    trace.assert_violates(&[DurableReplies]);
    assert!(trace.checkers.is_undecided(Linearizability));
}

#[test]
fn a_stale_balance_violates_linearizability() {
    let (mut trace, _) = TestTrace::after_first_block(&[paid(1, 1, 2, 10)], [90, 110, 100]);
    trace.answered(1, 1, Verdict::Committed { height: Index(1) }).asks_balance(2, 2);
    let stale = Verdict::Balance { committed: 100, pending: 100, height: Index(1) };
    let message = trace.answered(2, 2, stale).assert_violates(&[DurableReplies, Linearizability]);
    assert!(message.ends_with("where Bob held 110"), "{message}");
}

#[test]
fn an_unrequested_transfer_violates_valid_chain() {
    let mut trace = TestTrace::new();
    let first = block(&trace.genesis, 1, &[paid(1, 1, 2, 10)]);
    trace.appends(1, &[&first]).commits(1, 1);
    let message = trace.assert_violates(&[ValidChain]);
    assert!(message.ends_with("was never requested"), "{message}");
    // A block recovered from a disk was requested in an earlier run.
    let mut trace = TestTrace::new();
    trace.recovers(1, 0, &[&first]).commits(1, 1);
    trace.answered(1, 1, Verdict::Committed { height: Index(1) }).assert_clean();
}

#[test]
fn a_commit_order_against_real_time_is_invisible_to_clients() {
    let mut trace = TestTrace::new();
    let (one, other) = (paid(1, 1, 2, 10), paid(2, 1, 3, 10));
    let first = block(&trace.genesis, 1, &[one]);
    trace.asked(&[one]).recovers(1, 0, &[]).recovers(2, 0, &[]);
    trace.appends(1, &[&first]).persists(1, &[&first]).persists(2, &[&first]).commits(1, 1);
    trace.answered(1, 1, Verdict::Committed { height: Index(1) }).asked(&[other]).assert_clean();
    // Another server commits the later transfer first, and Alice's after it.
    let mut trace = TestTrace::new();
    let first = block(&trace.genesis, 1, &[other]);
    let second = block(&first, 1, &[one]);
    trace.asked(&[one]).appends(1, &[&first, &second]);
    trace.answered(1, 1, Verdict::Committed { height: Index(2) }).asked(&[other]);
    trace.commits(1, 2);
    trace.assert_violates(&[ExactlyOnce, DurableReplies]);
}

#[test]
fn an_executed_transfer_must_not_be_rejected_as_invalid() {
    let (mut trace, _) = TestTrace::after_first_block(&[paid(1, 1, 2, 10)], [90, 110, 100]);
    let verdict = Verdict::Invalid { reason: Invalid::ZeroAmount };
    let message = trace.answered(1, 1, verdict).assert_violates(&[Linearizability]);
    assert!(message.ends_with("but took effect"), "{message}");
    // An earlier run's request is unknown, but its outcome is known.
    let mut trace = TestTrace::new();
    let first = block(&trace.genesis, 1, &[paid(1, 1, 2, 10)]);
    trace.recovers(1, 0, &[&first]).commits(1, 1);
    trace.answered(1, 1, verdict).assert_violates(&[Linearizability]);
}

/// A request that could be executed, or refused for insufficient funds, must not be called invalid.
#[test]
fn only_invalid_requests_may_be_rejected_as_invalid() {
    let verdict = Verdict::Invalid { reason: Invalid::ZeroAmount };
    for (receipt, expected) in [
        (paid(1, 1, 2, 0), &[][..]),
        (paid(1, 1, 1, 5), &[]),
        (paid(1, 1, 4, 5), &[]),
        (paid(4, 1, 1, 5), &[]),
        (paid(1, 1, 2, 301), &[]),
        (paid(1, 1, 2, 300), &[Linearizability]),
        (paid(1, 1, 2, 1), &[Linearizability]),
        (paid(1, MAX_OUTSTANDING, 2, 1), &[Linearizability]),
        (paid(1, MAX_OUTSTANDING + 1, 2, 1), &[]),
    ] {
        let (mut trace, id) = (TestTrace::new(), receipt.0.id);
        trace
            .asked(&[receipt])
            .answered(id.client.number(), id.seq, verdict)
            .assert_violates(expected);
    }
    let mut trace = TestTrace::new();
    let message =
        trace.asks_balance(1, 1).answered(1, 1, verdict).assert_violates(&[Linearizability]);
    assert!(message.ends_with("but it is valid"), "{message}");
}

#[test]
fn only_used_sequence_numbers_may_be_rejected_as_stale() {
    let verdict = Verdict::Stale { lowest_accepted: 2 };
    let (transaction, outcome) = paid(1, 2, 2, 10);
    for (lowest_unanswered, expected) in [(2, &[][..]), (1, &[DurableReplies])] {
        let receipts = [(Transaction { lowest_unanswered, ..transaction }, outcome)];
        let (mut trace, _) = TestTrace::after_first_block(&receipts, [90, 110, 100]);
        trace.answered(1, 1, verdict).assert_violates(expected);
    }
    // The sequence number is in the chain, for a different transfer or for this one.
    for (amount, expected) in [(7, &[][..]), (10, &[DurableReplies])] {
        let (mut trace, _) = TestTrace::after_first_block(&[paid(1, 1, 2, 10)], [90, 110, 100]);
        trace.answered(1, 1, Verdict::Committed { height: Index(1) });
        trace.asked(&[paid(1, 1, 2, amount)]).answered(1, 1, verdict).assert_violates(expected);
    }
}

/// A client got a reply from an uncommitted index. A transfer requested after that must not take
/// effect at that index.
#[test]
fn a_transfer_below_an_earlier_reply_contradicts_the_commit_order() {
    for (height, expected) in [(1, &[][..]), (2, &[DurableReplies])] {
        let (mut trace, first) = TestTrace::after_first_block(&[], OPENING);
        let later = [paid(1, 1, 2, 10)];
        let second = block(&first, 1, &later);
        let verdict = Verdict::Balance { committed: 100, pending: 100, height: Index(height) };
        trace.asks_balance(3, 1).answered(3, 1, verdict).asked(&later);
        trace.appends(1, &[&second]).persists(1, &[&second]).persists(2, &[&second]);
        trace.commits(1, 2).assert_violates(expected);
        let too_early = "Alice #1 takes effect in block 2, but was requested when block 2 was already committed";
        assert_eq!(trace.checkers.commit_order_objection(), (height == 2).then_some(too_early));
    }
}

/// S1 has one uncommitted block, in which Alice pays Bob.
#[test]
fn a_pending_balance_must_follow_from_the_servers_log() {
    for (client, committed, pending, expected) in [
        (1, 100, 70, &[][..]),
        (2, 100, 130, &[]),
        (3, 100, 100, &[]),
        (1, 100, 100, &[NoPhantoms]),
        (2, 100, 100, &[NoPhantoms]),
    ] {
        let (mut trace, first) = TestTrace::after_first_block(&[], OPENING);
        let paid = [paid(1, 1, 2, 30), refused(1, 2, 2, 71, 70)];
        let second = block(&first, 1, &paid);
        trace.asked(&paid).appends(1, &[&second]);
        let verdict = Verdict::Balance { committed, pending, height: Index(1) };
        trace
            .fact(1, Fact::Replied(Reply { id: request(client, 3), verdict }))
            .assert_violates(expected);
    }
}
