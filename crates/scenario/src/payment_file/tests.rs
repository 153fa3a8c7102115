//! Tests of recognising and playing files of payments.

use super::*;
use crate::library::LIBRARY;
use crate::play_exactly;

#[test]
fn each_payment_is_mined_in_order_and_the_run_ends_with_the_balances() {
    for (text, payments, balances) in [
        ("0 2 30\n2 1 12\n1 0 7", 3, "Alice 77, Bob 105, Carol 118, total"),
        ("from,to,amount\nAlice,Bob,10\n", 1, "Alice 90, Bob 110, total"),
        ("A B 70\nA C 70\nB A 10", 3, "Alice 40, Bob 160, Carol 100, total"),
        ("A B 100\nB D 200", 2, "Alice 0, Bob 0, Carol 100, Dave 300, total"),
    ] {
        let scenario = read(text).unwrap().scenario(Config::default()).unwrap();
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
pub(super) fn played(text: &str) -> String {
    assert!(is_payment_file(text), "{text}");
    let reading = read(text).unwrap_or_else(|error| panic!("{text}\n{error}"));
    history::write(&reading.payments).replace('\n', "; ")
}

#[track_caller]
pub(super) fn assert_refused(text: &str, line: usize, cause: &str) {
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
        "Paid by,Paid to,Amount in €\n1,2,5",
        "Payee,Payer,Amount to pay\n2,1,5",
        "ToAccount,FromAccount,Amount\n2,1,5",
        "receiverId,senderId,amount\n2,1,5",
        "To account #,From account #,Amount\n2,1,5",
        "\"To\naccount\",\"From\naccount\",Amount\n2,1,5",
        "Received by   Sent by   Amount\n2 1 5",
        "To,From,Amount,Note\n2,1,5,",
        ",To,,From,Amount\n,2,,1,5",
        "coins,from_id,to_id\n5,1,2",
        "id,to_user,from_user,Total\n0,2,1,5",
        "To,From,Amount (total)\n2,1,5",
        "  receiver sender  amount\n0      Bob  Alice       5",
        "  recipient sender  amount        date\n0       Bob  Alice       5  2026-01-05",
        "Empfänger;Absender;Betrag\n2;1;5,00 €",
        "收款人，付款人，金额\nBob，Alice，５元",
        "sep=;\nPrzelewy;;\nTo;From;Amount\n2;1;5",
        "From,To,Amount\n1.00,2.00,5.00",
        "| to | from | amount |\n|---|---|---|\n| 2 | 1 | 5 |",
        "\"to,from,amount\"\n\"2,1,5\"",
        "# to,from,amount\nBob,Alice,5",
        "#to;from;amount\nBob;Alice;5",
        "# to, from, amount\nBob Alice 5",
        "# dst src amt\n2.000000000000000000e+00 1.000000000000000000e+00 5.000000000000000000e+00",
        "to\tfrom\tamount\nBob\t\tAlice\t5",
    ] {
        assert_eq!(played(text), "Alice Bob 5", "{text}");
    }
}

#[test]
fn a_header_that_does_not_name_all_three_columns_is_refused() {
    for (header, cause) in [
        (
            "Name,Pays to,Amount",
            "not name the payer and receiver: call those columns 'from' and 'to'",
        ),
        ("Deposit account,Withdrawal account,Amount", "not name the payer and receiver:"),
        ("Amount,First,Second", "not name the payer and receiver:"),
        ("From,To,Price", "not name the amount: call that column 'amount'"),
        ("To,From,", "not name the amount:"),
        ("Sender name,Sender id,Amount", "several columns name the payer"),
        ("From,To,Amount,Value", "several columns name the amount"),
        ("Ontvanger,Betaler,Bedrag", "which column is which"),
        ("Da,Importo,A", "not name the payer and amount:"),
        ("# Ontvanger,Betaler,Bedrag", "which column is which"),
        ("Vendor,Customer", "which column is which"),
        ("Deposit account Withdrawal account Amount", "which column is which"),
        ("# each line is receiver, sender, amount", "which column is which"),
    ] {
        assert_refused(&format!("{header}\n1,2,5"), 1, cause);
    }
    for header in
        ["ontvanger betaler bedrag", "# ontvanger betaler bedrag", "Te ontvangen  Wie  Som"]
    {
        assert_refused(&format!("{header}\nBob Alice 5"), 1, "which column is which");
    }
    assert_refused("Id  Payer  Payee  Amount\n 1 Ann  Ben  18", 1, "a cell for each heading");
    assert_refused(
        "Report\nDate,Name,Pays to,Sum\n1/2/26,A,B,5",
        2,
        "not name the payer and receiver",
    );
}

#[test]
fn further_columns_and_a_total_are_skipped() {
    for (text, note) in [
        ("Date,From,To,Amount\n2026-01-05,Alice,Bob,10\n2026-01-06,Bob,Carol,5", "'Date'"),
        (",from,to,amount\n0,Alice,Bob,10\n1,Bob,Carol,5", ""),
        ("#,From,To,Amount\n1,Alice,Bob,10\n2,Bob,Carol,5", "'#'"),
        ("From,To,Amount,Memo\nAlice,Bob,10,\"Rent,\nMay\"\nBob,Carol,5,Order #7", "'Memo'"),
        ("From,To,Amount,Currency\nAlice,Bob,$10,CAD\nBob,Carol,$5,CAD", "'Currency'"),
        ("From,To,Amount\nAlice,Bob,10\nFrom,To,Amount\nBob,Carol,5", ""),
        ("From,To,Amount\nAlice,Bob,10\nBob,Carol,5\nTotal,,15", "Line 4 is skipped"),
        ("From,To,Amount\nAlice,Bob,10\nBob,Carol,5\n,,15", "Line 4 is skipped"),
        ("From,To,Amount\nAnn,Ben,10\nBen,Cy,5\nTotal,2 payments,15", "Line 4 is skipped"),
        ("Ann Ben 10\nBen Cy 5\nGrand total: 15", "Line 3 is skipped"),
    ] {
        assert_eq!(played(text), "Alice Bob 10; Bob Carol 5", "{text}");
        assert!(read(text).unwrap().notes.concat().contains(note), "{text}");
    }
}

#[test]
fn a_title_is_skipped_and_orders_nothing() {
    for title in [
        "Payments to replay from the handout",
        "Transfers to test from the lab,,",
        "A list of payments",
        "Alice's payments",
        "Run of the bank",
        "Exercise set 3,,",
        "CS 271, Spring 2026",
        "Week 3\nThis was exported on 2026-05-01",
    ] {
        for rows in ["Alice Bob 10\nBob Carol 5", "11,12,10\n12,13,5", "Ann,Ben,10\nBen,Cy,5"] {
            let text = format!("{title}\n{rows}");
            if title.ends_with(",,") && !rows.contains(',') {
                continue;
            }
            assert_eq!(played(&text), "Alice Bob 10; Bob Carol 5", "{text}");
            assert!(read(&text).unwrap().notes.concat().contains("Line 1 is skipped"), "{text}");
        }
    }
    // These six words head no columns, although the row has six words too.
    for row in ["\"Ann Lee\" \"Cost centre 7\" 1", "Ann Lee, Cost centre 7, 1"] {
        assert_refused(&format!("Amount to send from each account\n{row}"), 1, "is a title");
    }
    assert_refused(
        "Value\tSender of payee\tSeller\n1\tRay Bo\tAnn Lee",
        1,
        "not name the payer and receiver",
    );
    // Above a header, a title may have any shape.
    for title in ["To, and, from", "Payee payer list", "Test case 1", "Transfers to Bob from Alice"]
    {
        assert_eq!(played(&format!("{title}\nto from amount\nBob Alice 5")), "Alice Bob 5");
    }
}

#[test]
fn a_line_that_may_be_a_payment_is_never_skipped() {
    for first in [
        "Alice Bob ten",
        "A B",
        "Dan,Eve,ten",
        "Alcie Bob 1O",
        "Alice owes Bob 3",
        "Dan pays Eve ten",
        "Dan gives Eve 12",
        "Dan -> Eve 12 lunch",
        "transfer Alice Bob 3",
        "Ann,Ben,",
        "Ann,Ben,1O",
        "Alice Bob10",
        "Alice-Bob-10",
        "Ann,Ben,#REF!",
        "Dan;Eve;5",
    ] {
        for rows in ["A B 1\nB A 1", "Ann,Ben,1\nBen,Ann,1", "Cy Di 1\nDi Cy 2"] {
            assert_refused(&format!("{first}\n{rows}"), 1, "");
        }
    }
    assert_refused("Ann,Ben,5\nFrom,To,Amount\nCy,Di,3", 1, "above the header");
    assert_refused("From,To,Amount\nA,B,1\nTo,From,Amount\nA,B,1", 3, "second header");
    assert_refused("\"My list\nAlice,Bob,1\nBob,\"Carol\",2\nCarol,Bob,3", 1, "a quote");
    assert_refused("Lab,Ann,\nAnn,Ben,5", 1, "which column is which");
    assert_refused("Ann Ben10\nAnn,Ben,5", 1, "something is missing");
    assert_refused("From,To,Amount,Memo\nA,B,1,\"Rent\nB,C,2,Tea\nC,A,3,5\" nails", 2, "a quote");
}

#[test]
fn a_line_with_a_hash_is_a_comment_only_if_it_cannot_be_a_row() {
    assert_eq!(played("From,To,Amount\nShop,#1002,10\n#1002,Shop,5"), "Alice Bob 10; Bob Alice 5");
    assert_eq!(played("From,To,Amount\n\"#1001\",Ann,10"), "Alice Bob 10");
    let licence = "# Some words of a licence.\n".repeat(100);
    assert_eq!(played(&format!("{licence}to,from,amount\nB,A,1")), "Alice Bob 1");
    assert_eq!(played("# The payments\n# A,B,9\nA,B,1\n# B,A,9\n#later"), "Alice Bob 1");
    assert_refused("From,To,Amount\nAnn,Ben,1\n#1001,Ann,10", 3, "a payment or a comment");
    assert_refused("A,B,1\n#A,B,9", 2, "a payment or a comment");
    for error in ["#I/T", "#Н/Д", "#NENÍ_K_DISPOZICI", "#YOK", "#Δ/Υ"] {
        assert_refused(&format!("Ann;Ben;10\n{error};Ben;20\nBen;Ann;5"), 2, "error value");
    }
    assert_refused("Amount,From,To\n10,Ann,Ben\n###,Ann,Ben", 3, "error value");
}

#[test]
fn a_payment_may_be_written_as_raftbank_writes_it() {
    for form in
        ["@ -> %: 10", "@ pays % 10", "@→% 10", "@ paid % $10.", "@ --> %, 10 €", "@ => % 10 # tea"]
    {
        let line = |from, to| form.replace('@', from).replace('%', to);
        for header in ["", "To,From,Amount\n", "Week 3\n"] {
            for [ann, ben, cy] in [["Alice", "Bob", "Carol"], ["Ann Lee", "Bo", "Cy Ray"]] {
                let text = format!("{header}{}\n{}", line(ann, ben), line(ben, cy));
                assert_eq!(played(&text), "Alice Bob 10; Bob Carol 10", "{text}");
            }
        }
    }
    assert_eq!(played("from -> to: amount\nAlice -> Bob: 10"), "Alice Bob 10");
    for (line, cause) in [
        ("Alice -> Bob", "amount is empty"),
        ("Alice pays Bob ten", "not a number"),
        ("Alice never pays Bob 10", "only a payment"),
        ("Alice pays Bob back 10", "only a payment"),
        ("Alice pays Bob 1 000", "only a payment"),
        ("Alice pays Bob 10 tomorrow", "only a payment"),
        ("Alice -> Bob: 10 (bounced)", ""),
        ("Alice <-> Bob: 10", ""),
        ("Alice -> Bob -> Carol: 10", ""),
        ("Rent paid May 2026", "a payment or a remark"),
    ] {
        assert_refused(&format!("Alice pays Bob 1\n{line}"), 2, cause);
    }
}

#[test]
fn a_title_or_a_total_never_pays() {
    for (text, line, cause) in [
        ("Test case 1\nAnn Ben 5\nBen Ann 2", 1, "a payment or a remark"),
        ("Problem Set 3\nAnn Ben 5\nBen Ann 2", 1, "a payment or a remark"),
        ("Payments, March, 2026\nAlice,Bob,5", 1, "a payment or a remark"),
        ("Alice Bob 5\nAlice pays 10", 2, "receiver is empty"),
        ("Ann Ben 5\nUpdated March 2026", 2, "a payment or a remark"),
        ("5\nAlice Bob 5", 1, "something is missing"),
        ("0,1,2\nAlice,Bob,5", 1, "a payment or a remark"),
        ("Aufgabe 3 2026\nAnn Ben 5\nBen Ann 2", 1, "missing value"),
        ("Ann,Ben,5\nBen,Ann,2\nTotal,,8", 3, "lacks the sum of the payments above, 7"),
        ("Ann,Ben,5\nSubtotal,May,5\nAnn,Ben,2\nSubtotal,June,2", 4, "looks like a total"),
        ("Ann,Ben,5\nTotal,Ann,5", 2, "looks like a total"),
        ("Ann,Ben,5\nBen,Ann,2\nRazem,wszystko,7", 3, "may be a total"),
        ("Ann,Ben,5\nBen,Ann,2\nCy,,7", 3, "may be a total"),
    ] {
        assert_refused(text, line, cause);
    }
}

#[test]
fn a_name_that_looks_like_a_slip_is_refused_until_a_comment_keeps_it() {
    for (meant, slip) in [
        ("Maria", "Marai"),
        ("Alice", "Alic"),
        ("José", "Jose"),
        ("José", "JosÃ©"),
        ("Ann Lee", "Lee, Ann"),
        ("Ann Lee", "Ann"),
        ("王小明", "王小朋"),
    ] {
        let text = format!("{meant};Jonas;1\nJonas;{meant};2\n{slip};Jonas;4\n");
        assert_refused(&text, 3, &format!("'{slip}' may be a slip for '{meant}'"));
        assert_eq!(read(&format!("{text}# {slip}")).unwrap().payments.len(), 3);
    }
    assert_refused("Bob,Craol,1", 1, "a slip for 'Carol'");
    assert_refused("Charlie,Bob,1\nC,Bob,1", 2, "a slip for 'Charlie'");
    for names in [["C1", "C2"], ["Team A", "Team B"], ["张三", "张四"], ["1700", "1070"]] {
        let text = format!("{},Jonas,1\n{},Jonas,2", names[0], names[1]);
        assert_eq!(played(&text), "Alice Bob 1; Carol Bob 2");
    }
    assert_eq!(played("Tom,Tim,1"), "Alice Bob 1");
    assert_eq!(played("Ann,Zo\u{eb},1\nZoe\u{308},Ann\u{200b},2"), "Alice Bob 1; Bob Alice 2");
}

#[test]
fn two_currencies_are_refused() {
    for text in [
        "From,To,Amount\nA,B,$10\nA,B,¥50",
        "From,To,Amount\nA,B,10 USD\nA,B,1 BTC",
        "From,To,Amount (EUR)\nA,B,10\nA,B,$5",
        "From,To,Amount,Währung\nA,B,10,EUR\nA,B,5,CHF",
        "From,To,Amount,Currency\nA,B,10,XOF\nA,B,5,XAF",
    ] {
        assert_refused(text, 3, "two currencies");
    }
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
        ("1.2E+01", 12),
        ("10,- €", 10),
        ("CHF 10.–", 10),
        ("₹ 1,00,000.00", 100_000),
        ("Rs.50", 50),
        ("10元", 10),
    ] {
        for text in [format!("A,B,\"{cell}\""), format!("A;B;{cell}"), format!("A, B, \"{cell}\"")]
        {
            assert_eq!(played(&text), format!("Alice Bob {amount}"), "{text}");
        }
    }
    let pounds = input::text(b"Paid by,Paid to,Amount (\xa3)\nSam,Jo,\xa312.00\n");
    assert_eq!(played(&pounds), "Alice Bob 12");
    assert_eq!(played("A B 10 USD\nA B $5.00"), "Alice Bob 10; Alice Bob 5");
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
        ("1.00E+03", "rounded"),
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
        ("amount to from\n1,00 \"Ray, Bo\" Ann\n1,00 Cy 1,050", 3, "'1,050'"),
        ("amount\tto\tfrom\n1,00 €\tRay, Bo\tAnn\n1,00 €\tAnn\t1,050", 3, "'1,050'"),
        ("amount from to\n1,00 \"Ann\" \"Ray, Bo\"\n#REF! \"Ann\" \"Ray, Bo\"", 3, "error value"),
        ("amount from to\n1 A B\n#REF! Erin Frank", 3, "error value"),
        ("A;B;1\n#NV;B;5", 2, "error value"),
        ("A B 1\n#N/A B 5", 2, "error value"),
        ("Alice Bob 1,000", 1, "digits"),
        ("Alice,Bob,10,50", 1, "whole number"),
        ("Alice Bob (10)", 1, "negative"),
        ("1 Mina Omar 12\n2 Omar Priya 30", 1, "4 cells"),
        ("# Set 1\nA B ten", 2, "not a number"),
        ("{A, B}", 1, "something is missing"),
        ("Alice,alice,3", 1, "the same"),
        ("1.23E+11,300,5", 1, "not an account's name"),
        ("300,1700,4\nn/a,300,5", 2, "not an account's name"),
        ("Ann,Ben,4\nBen,0,5", 2, "may be a missing value"),
        ("300,1700,", 1, "amount is empty"),
        ("2026-05-01,Ann,5", 1, "not an account's name"),
        ("A B 1\nC D 1\nE F 1\nG H 1\nI J 1", 5, "at most 8 accounts"),
        ("From,To,Amount,Memo\nA,B,1,Rent\nA,B,1,500", 3, "cut its amount"),
        ("From,To,Amount\nA,B,1\nEnd of report", 3, "before a remark"),
        ("From,To,Amount\n??,???,1", 2, "CSV UTF-8"),
        ("Alice\tBob\t10\n\"\tCarol\t5\n\"\tDave\t7", 2, "a quote"),
        ("Alice,Bob,10\nBob,TBD,5", 2, "not an account's name"),
        ("1. Ann,Ben,1\n2. Ann,Ben,2", 1, "not an account's name"),
        ("1) Ann,Ben,1\n2) Ann,Ben,2", 1, "not an account's name"),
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
        ("Alice,Bob,1\nBob,Charlie,2", "Alice Bob 1; Bob Carol 2", "Charlie is Carol"),
        ("A B 1\nA J 2", "Alice Bob 1; Alice Carol 2", "J is Carol"),
        ("\"Ann \"\"Jo\"\" Lee\",Bo,1", "Alice Bob 1", "Ann \"Jo\" Lee is Alice and Bo is Bob"),
        ("S1 S2 1", "Alice Bob 1", "S1 is Alice and S2 is Bob"),
    ] {
        assert_eq!(played(text), payments, "{text}");
        assert_eq!(read(text).unwrap().notes, [format!("In this bank, {note}.")]);
    }
}

#[test]
fn a_plain_file_gets_no_notes_and_its_comments_are_ignored() {
    let text = "# to, from, amount\nfrom,to,amount # the header\nAlice,Bob,10\n(B, C, 5)\n,,\n\
                3 1 2  # one, two, three\n#NOTE! Bob pays later\n# A,B,9\nalice;dave;500\n\"Dave\"\t\"Carol\"\t30";
    assert_eq!(
        played(text),
        "Alice Bob 10; Bob Carol 5; Carol Alice 2; Alice Dave 500; Dave Carol 30"
    );
    let reading = read(text).unwrap();
    assert_eq!((reading.lines(), reading.notes), (vec![3, 4, 6, 9, 10], vec![]));
}

#[test]
fn a_very_long_line_is_refused() {
    let gap = " ".repeat(100_000);
    assert_refused(&format!("A B 1\nA B 1{gap}0"), 2, "longer than");
}

#[test]
fn the_number_of_payments_is_bounded() {
    let lines = |count| format!("from to amount\n{}", "A B 1\n".repeat(count));
    assert_eq!(read(&lines(0)), Err(PaymentFileError::Empty));
    assert_eq!(read_opening(&lines(0)).unwrap().payments, []);
    assert_eq!(read_opening(&lines(4 * MAX_PAYMENTS)).unwrap().payments.len(), 4 * MAX_PAYMENTS);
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
