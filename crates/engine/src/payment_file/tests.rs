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

/// Reads a file that must be right, and returns its payments as `Alice Bob 10; Bob Carol 5`.
#[track_caller]
fn played(text: &str) -> String {
    assert!(is_payment_file(text), "{text}");
    let reading = read(text).unwrap_or_else(|error| panic!("{text}\n{error}"));
    history::write(&reading.payments).replace('\n', "; ")
}

#[track_caller]
fn assert_refused(text: &str, line: usize, cause: &str) {
    assert!(is_payment_file(text), "{text}");
    let error = read(text).expect_err(text).to_string();
    assert!(
        error.starts_with(&format!("line {line}, ")) && error.contains(cause),
        "{text}\n{error}"
    );
}

#[test]
fn a_header_orders_the_columns() {
    for text in [
        "Source account,Target account,Amount\n1,2,5",
        "Source,Target,Amount (USD)\n1,2,5",
        "Sender,Receiving account,Amount\n1,2,5",
        "Paid by,Paid to,Amount\n1,2,5",
        "Payer,Payee,To pay\n1,2,5",
        "Account to debit,Account to credit,Amount\n1,2,5",
        "Account to charge,Beneficiary,Amount\n1,2,5",
        "Payee,Payer,Amount to pay\n2,1,5",
        "Received by,Received from,Sum\n2,1,5",
        "Who gets paid,Who pays,Amount\n2,1,5",
        "ToAccount,FromAccount,Amount\n2,1,5",
        "receiverId,senderId,amount\n2,1,5",
        "To account #,From account #,Amount\n2,1,5",
        "\"To\naccount\",\"From\naccount\",Amount\n2,1,5",
        "To account,From account,Dollars\n2,1,5",
        "To account From account Amount\n2 1 5",
        "Received by   Sent by   Amount\n2 1 5",
        "To,From,Amount,Note\n2,1,5,",
        ",To,,From,Amount\n,2,,1,5",
        "coins,from_id,to_id\n5,1,2",
        "Empfänger;Absender;Betrag\n2;1;5,00 €",
        "sep=;\nPrzelewy;;\nOd;Do;Kwota\n1;2;5",
        "From,To,Amount\n1.00,2.00,5.00",
        "(S, R, amt)\n1,2,5",
        "| to | from | amount |\n|---|---|---|\n| 2 | 1 | 5 |",
        "\"to,from,amount\"\n\"2,1,5\"",
    ] {
        assert_eq!(played(text), "Alice Bob 5", "{text}");
    }
    for header in [
        "Amount,First,Second",
        "Payee,Other,Number",
        "Sender name,Sender id,Amount",
        "Date,Payee,Amount",
        "To,From,",
        "Payments to replay, from the handout, again",
    ] {
        assert_refused(&format!("{header}\n1,2,5"), 1, "which column is which");
    }
}

#[test]
fn a_title_is_skipped_and_orders_nothing() {
    for title in [
        "Payments to replay from the handout",
        "Transfers to test from the lab,,",
        "\"Transfers to Bob, from Alice\",,",
        "To and from",
        "Payments from lab",
        "Payee and payer list",
        "A list of payments",
        "Alice's payments",
        "Run of the bank",
        "Test case 1",
        "Exercise set 3,,",
        "CS 271, Spring 2026",
        "Week 3\nExported on 2026-05-01",
    ] {
        for rows in ["Alice Bob 10\nBob Carol 5", "1,2,10\n2,3,5", "Ann,Ben,10\nBen,Cy,5"] {
            let text = format!("{title}\n{rows}");
            assert_eq!(played(&text), "Alice Bob 10; Bob Carol 5", "{text}");
            assert!(read(&text).unwrap().notes.concat().contains("Line 1 is skipped"), "{text}");
        }
    }
}

#[test]
fn a_line_that_may_be_a_payment_is_never_skipped() {
    for first in [
        "Alice Bob ten",
        "A B",
        "X Y ten",
        "Alcie Bob ten",
        "1 2 x",
        "Alice pays Bob 3",
        "transfer Alice Bob 3",
        "from:A to:B amount:5",
        "Ann pays Ben 3",
        "Ann,Ben,",
        "Ann,Ben,1O",
        "Alice Bob10",
        "Alice-Bob-10",
        "Ann,Ben,#REF!",
    ] {
        for rows in ["A B 1", "Ann,Ben,1", "Cy Di 1\nDi Cy 2"] {
            assert_refused(&format!("{first}\n{rows}"), 1, "");
        }
    }
    assert_refused("Ann,Ben,5\nFrom,To,Amount\nCy,Di,3", 2, "looks like a header");
    assert_refused("Lab,Ann,\nAnn,Ben,5", 1, "amount is empty");
    assert_eq!(played("Lab Ann 5\nAnn,Ben,5"), "Alice Bob 5; Bob Carol 5");
    assert_refused("0,1,2\nAnn,Ben,5", 1, "looks like a header");
    assert_refused("Ann Ben10\nAnn,Ben,5", 1, "something is missing");
}

#[test]
fn a_title_or_a_total_never_pays() {
    assert_refused("Test case 1\nAnn Ben 5\nBen Ann 2", 1, "may not be a payment");
    assert_refused("Aufgabe 3 2026\nAnn Ben 5\nBen Ann 2", 1, "may not be a payment");
    assert_refused("Ann Ben 5\nBen Ann 2\nTotal paid 7", 3, "may not be a payment");
    assert_refused("Ann,Ben,5\nBen,Ann,2\nGrand total 7", 3, "may not be a payment");
    assert_refused("Ann,Ben,5\nGrand total,,5", 2, "looks like a total");
}

#[test]
fn a_statement_is_an_error_on_any_line() {
    for statement in [
        "balance=10",
        "servers = 3",
        "balance 10",
        "crash S1",
        "Crash leader",
        "crash S1,,",
        "kill S2",
        "partition S1 | S2 | S3",
        "heal",
        "Cluster servers=3",
        "Alice: transfer Bob 10",
        "Expect Alice 90",
    ] {
        assert_refused(&format!("{statement}\nAnn Ben 1"), 1, "scenario");
        assert_refused(&format!("{statement}\nfrom,to,amount\nA,B,1"), 1, "scenario");
        assert_refused(&format!("Ann Ben 1\n{statement}"), 2, "scenario");
    }
}

#[test]
fn a_formatted_amount_is_read_if_it_is_whole() {
    for (cell, amount) in [
        ("10.00", 10),
        ("10,00", 10),
        ("$10", 10),
        ("US$ 10.0", 10),
        ("10,00\u{a0}€", 10),
        ("CHF 1'000.00", 1000),
        ("$1,000.00", 1000),
        ("1.000,00 €", 1000),
        ("1\u{202f}000", 1000),
        ("1,000,000", 1_000_000),
        ("1000.000", 1000),
        ("007", 7),
    ] {
        for text in [format!("A,B,\"{cell}\""), format!("A;B;{cell}"), format!("A, B, \"{cell}\"")]
        {
            assert_eq!(played(&text), format!("Alice Bob {amount}"), "{text}");
        }
    }
    assert_eq!(played("A B 10 €\nA B $5.00"), "Alice Bob 10; Alice Bob 5");
    for (cell, cause) in [
        ("10,50", "fraction"),
        ("$.50", "amount"),
        ("0.001", "fraction"),
        ("1,000.50", "fraction"),
        ("1,000", "thousands"),
        ("$10.000", "thousands"),
        ("-10", "negative"),
        ("(10)", "negative"),
        ("($10.00)", "negative"),
        ("$-10", "negative"),
        ("-10,00 €", "negative"),
        ("10-", "negative"),
        ("0.00", "zero"),
        ("10%", "not a number"),
        ("1.00E+03", "not a number"),
        ("1,2,3", "not a number"),
        ("10k", "not a number"),
        ("18446744073709551616", "too large"),
        ("#DIV/0!", "error value"),
        ("#N/A", "error value"),
        ("Err:502", "error value"),
        ("", "amount is empty"),
    ] {
        assert_refused(&format!("A,B,1\nA,B,\"{cell}\""), 2, cause);
        assert_refused(&format!("From;To;Amount\nA;B;{cell}"), 2, cause);
    }
}

#[test]
fn a_wrong_row_gets_its_line_and_its_cause() {
    for (text, line, cause) in [
        ("From,To,Amount\nAlice,Bob,10\n,Carol,\"1,050\"", 3, "payer is empty"),
        ("From,To,Amount\n,Carol,1,050", 2, "payer is empty"),
        ("To,From,Amount\n,Carol,5", 2, "receiver is empty"),
        ("Alice,,\"2,50\"", 1, "receiver is empty"),
        ("Alice,,2,50", 1, "receiver is empty"),
        ("Alice;;2,50", 1, "receiver is empty"),
        ("Ann Lee\t\t10\nAnn Lee\tBo\t1", 1, "receiver is empty"),
        ("No,From,To,Amount\n1,2,3,", 2, "amount is empty"),
        ("A,B,1\n#REF!,B,5", 2, "error value"),
        ("A;B;1\n#NV;B;5", 2, "error value"),
        ("A B 1\n#N/A B 5", 2, "error value"),
        ("Alice Bob 1,000", 1, "digits"),
        ("Alice,Bob,10,50", 1, "whole number"),
        ("Alice Bob (10)", 1, "negative"),
        ("Alice -> Bob 10", 1, "4 columns"),
        ("1 Mina Omar 12\n2 Omar Priya 30", 1, "4 columns"),
        ("# Set 1\nA B ten", 2, "not a number"),
        ("{A, B}", 1, "something is missing"),
        ("Alice,alice,3", 1, "the same"),
        ("1.23E+11,300,5", 1, "not an account's name"),
        ("300,1700,4\nn/a,300,5", 2, "not an account's name"),
        ("Ann,Ben,4\nBen,0,5", 2, "may be a missing value"),
        ("300,1700,", 1, "amount is empty"),
        ("2026-05-01,Ann,5", 1, "not an account's name"),
        ("Alice Bob 1\nAlcie Carol 2", 2, "'Alcie' is not an account"),
        ("A B 1\nA J 2", 2, "'J' is not an account"),
        ("11 12 1\n13 14 1\n15 16 1\n17 18 1\n11 19 1", 5, "at most 8 accounts"),
    ] {
        assert_refused(text, line, cause);
    }
}

#[test]
fn a_file_with_accounts_of_its_own_says_who_is_who() {
    for (text, payments, note) in [
        (
            "2900,300,4\n1700,2900,6",
            "Carol Alice 4; Bob Carol 6",
            "300 is Alice, 1700 is Bob and 2900 is Carol",
        ),
        ("Ann Ben 1\nben ANN 2", "Alice Bob 1; Bob Alice 2", "Ann is Alice and Ben is Bob"),
        ("Ann,Alice,1\nCy,Ann,2", "Bob Alice 1; Carol Bob 2", "Ann is Bob and Cy is Carol"),
        ("\"Lee, Ann\",Bo Ray,1", "Alice Bob 1", "Lee, Ann is Alice and Bo Ray is Bob"),
        ("\"Ann\nLee\",Bo,1", "Alice Bob 1", "Ann Lee is Alice and Bo is Bob"),
        ("S1 S2 1", "Alice Bob 1", "S1 is Alice and S2 is Bob"),
    ] {
        assert_eq!(played(text), payments, "{text}");
        assert_eq!(read(text).unwrap().notes, [format!("In this bank, {note}.")]);
    }
}

#[test]
fn a_plain_file_gets_no_notes_and_its_comments_are_ignored() {
    let text = "# to, from, amount\nfrom,to,amount # the header\nAlice,Bob,10\n(B, C, 5)\n,,\n\
                3 1 2  # one, two, three\n#NOTE! Bob pays later\n#A,B,9\nalice;dave;500\n\"Dave\"\t\"Carol\"\t30";
    assert_eq!(
        played(text),
        "Alice Bob 10; Bob Carol 5; Carol Alice 2; Alice Dave 500; Dave Carol 30"
    );
    let reading = read(text).unwrap();
    assert_eq!((reading.lines(), reading.notes), (vec![3, 4, 6, 9, 10], vec![]));
}

#[test]
fn a_very_long_line_is_refused_unless_it_is_a_comment() {
    let gap = " ".repeat(100_000);
    assert_refused(&format!("A B 1\nA B 1{gap}0"), 2, "columns");
    assert_eq!(played(&format!("A B 1 #{gap}0")), "Alice Bob 1");
}

#[test]
fn the_number_of_payments_is_bounded() {
    let lines = |count| format!("from to amount\n{}", "A B 1\n".repeat(count));
    assert_eq!(read(&lines(0)), Err(PaymentFileError::Empty));
    assert_eq!(read_opening(&lines(0)).unwrap().payments, []);
    assert_eq!(read(&lines(MAX_PAYMENTS)).unwrap().payments.len(), MAX_PAYMENTS);
    assert_eq!(read(&lines(2 * MAX_PAYMENTS)), Err(PaymentFileError::TooMany { line: 10_002 }));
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
