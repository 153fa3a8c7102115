//! Tests of recognising and playing files of payments.

use super::*;
use crate::scenario::library::LIBRARY;
use crate::scenario::play_exactly;

#[test]
fn each_payment_is_mined_in_order_and_the_run_ends_with_the_balances() {
    for (text, payments, balances) in [
        ("0 2 30\n2 1 12\n1 0 7", 3, "Alice 77, Bob 105, Carol 118, total"),
        ("from,to,amount\nAlice,Bob,10\n", 1, "Alice 90, Bob 110, total"),
        ("A B 70\nA C 70\nB A 10", 3, "Alice 40, Bob 160, Carol 100, total"),
        ("A B 100\nB D 200", 2, "Alice 0, Bob 0, Carol 100, Dave 300, total"),
    ] {
        let scenario = translate(text, Config::default()).unwrap();
        assert_eq!(scenario.claim.contains("count from 0"), text.starts_with('0'));
        let (transcripts, end) = play_exactly(&scenario).unwrap();
        let last = transcripts[0].last().unwrap();
        assert!(last.contains(balances), "{text}: {last}");
        for (_, node) in end.world().nodes() {
            assert_eq!(node.server().unwrap().applied().0, 1 + payments, "{text}");
        }
    }
}

#[test]
fn a_wrong_file_is_recognised_and_its_error_names_the_cause() {
    let too_long = format!("from to amount\n{}", "A B 1\n".repeat(2 * MAX_PAYMENTS));
    for (text, start) in [
        ("A B 1\nI J 2", "line 2, 'I J 2': 'I' is not an account: a bank has at most 8"),
        ("101 302 5", "line 1, '101 302 5': '101' is not an account"),
        ("# Set 1\nA B ten", "line 2, 'A B ten': the amount is not a number"),
        ("{A, B}", "line 1, '{A, B}': something is missing"),
        ("Set,Transactions,Live\n1,(A,C,5),[S1]", "line 2, '1,(A,C,5),[S1]': there are too many"),
        ("from,to,amount", "it has no payments"),
        (&too_long, "line 10002: a file has at most 10,000 payments"),
    ] {
        assert!(is_payment_file(text), "{start}");
        let error = translate(text, Config::default()).unwrap_err().to_string();
        assert!(error.starts_with(start), "{error}");
    }
    assert!(translate(&"A B 1\n".repeat(MAX_PAYMENTS), Config::default()).is_ok());
}

#[test]
fn other_files_are_not_taken_for_payments() {
    let others = [
        "cluster\nexpect Alice 100",
        "# No cluster.\nAlice: transfer Bob 10\nexpect Bob 110",
        "{\n\"terms\": [\n1, 2, 3\n]}",
        "1 became follower at term 0",
        "Dear class,\nsee you on Monday.",
    ];
    for text in others.into_iter().chain(LIBRARY.iter().map(|entry| entry.text())) {
        assert!(!is_payment_file(text), "{text}");
    }
}
