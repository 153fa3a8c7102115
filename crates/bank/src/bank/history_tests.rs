//! Tests of parsing and replaying history files, and of their error messages.

use super::*;
use std::assert_matches;

fn account(number: u8) -> AccountId {
    AccountId::new(number).expect("an account's number")
}

fn bank_of(balances: &[u64]) -> Ledger {
    let accounts = AccountId::first(u8::MAX);
    Ledger::open(&accounts.zip(balances.iter().copied()).collect()).expect("a bank")
}

#[test]
fn blanks_and_comments_are_ignored() {
    let payment = |line, from, to, amount| {
        let (from, to) = (account(from), account(to));
        Payment { line, from, to, amount }
    };
    let text = "\u{feff}# The past\r\n\r\nAlice Bob 10\r\n  2\t3  5 # rent\r\n#\ncarol ALICE 007";
    let expected = [payment(3, 1, 2, 10), payment(4, 2, 3, 5), payment(6, 3, 1, 7)];
    assert_eq!(parse(text).expect("a history"), expected);
    for nothing in ["", "\n\n", "# nothing", "\u{feff}", "\r\n"] {
        assert_eq!(parse(nothing), Ok(Vec::new()), "{nothing:?}");
    }
}

#[test]
fn errors_in_a_history_name_the_line() {
    use AmountError::*;
    use Problem::*;
    let unknown = |word: &str| NoAccount(word.to_owned());
    for (line, problem) in [
        ("Alice", MissingWords),
        ("Alice Bob", MissingWords),
        ("Alice Bob # 3", MissingWords),
        ("Alice Bob 3 4", ExtraWords),
        ("Alice pays Bob 3", ExtraWords),
        ("Mallory Bob 3", unknown("Mallory")),
        ("Alice Mallory 3", unknown("Mallory")),
        ("0 8 3", unknown("8")),
        ("A I 3", unknown("I")),
        ("1 9 3", unknown("9")),
        ("Alice,Bob,1,000", ExtraWords),
        ("(A, B, 3), [S1, S2]", ExtraWords),
        ("from to amount", unknown("from")),
        ("Alice alice 3", ToOneself),
        ("1 Alice 3", ToOneself),
        ("Alice Bob x", Amount(NotANumber)),
        ("Alice Bob 0", Amount(Zero)),
        ("Alice Bob -3", Amount(Negative)),
        ("Alice Bob 1.5", Amount(Fractional)),
        ("Alice Bob 18446744073709551616", Amount(TooLarge)),
    ] {
        let text = format!("# A good line comes first.\r\nBob Carol 1\r\n{line}\r\nrubbish too");
        let expected = HistoryError::Line { number: 3, text: line.to_owned(), problem };
        assert_eq!(parse(&text), Err(expected), "{line}");
    }
}

#[test]
fn messages_give_the_line_the_problem_and_a_fix() {
    let message = |text| parse(text).expect_err("a bad history").to_string();
    assert_eq!(
        message("\nAlice Bob 1.5"),
        "line 2, 'Alice Bob 1.5': enter a whole number using digits only, such as 1000"
    );
    assert_eq!(
        message("Mallory Bob 1"),
        "line 1, 'Mallory Bob 1': 'Mallory' is not an account: a bank has at most 8 accounts. Write \
         Alice, Bob, Carol, Dave, Erin, Frank, Grace or Heidi, or that name's first letter. \
         Numbers go from 1 to 8, or from 0 to 7 in a list with an account 0"
    );
}

#[test]
fn a_long_bad_line_is_shortened() {
    let line = "é".repeat(1000);
    let Err(HistoryError::Line { text, .. }) = parse(&line) else {
        panic!("the line is bad");
    };
    assert!(text.starts_with('é') && text.chars().count() < 100, "{text}");
}

#[test]
fn length_is_bounded() {
    let lines = |count: usize| "1 2 1\n".repeat(count);
    assert_eq!(parse(&lines(MAX_LINES)).map(|payments| payments.len()), Ok(MAX_LINES));
    assert_eq!(parse(&lines(MAX_LINES + 1)), Err(HistoryError::TooManyLines));
    assert_eq!(parse(&" ".repeat(MAX_BYTES)), Ok(Vec::new()));
    assert_eq!(parse(&" ".repeat(MAX_BYTES + 1)), Err(HistoryError::TooLong));
}

#[test]
fn payments_are_made_in_order() {
    let payments = parse("Alice Bob 10\nBob Carol 15").expect("a history");
    let ledger = replay(&bank_of(&[10, 5, 0]), &payments).expect("enough money");
    assert_eq!(ledger, bank_of(&[0, 0, 15]));
}

#[test]
fn an_overdraft_in_a_history_names_its_line() {
    let opening = bank_of(&[10, 5, 0]);
    let payments = parse("# first\nAlice Bob 10\nBob Carol 16").expect("a history");
    let error = replay(&opening, &payments).expect_err("an overdraft");
    assert_eq!(
        error.to_string(),
        "line 3, 'Bob Carol 16': Bob has only 15 at that point: \
         lower the amount or raise the opening balance"
    );
}

#[test]
fn payments_need_existing_accounts() {
    for text in ["Alice Heidi 1", "Heidi Alice 1"] {
        let payments = parse(text).expect("a history");
        let problem = Problem::NotOpened(account(8));
        let line = HistoryError::Line { number: 1, text: text.to_owned(), problem };
        assert_eq!(replay(&bank_of(&[10, 10]), &payments), Err(line));
    }
}

fn written(text: &str) -> Vec<String> {
    parse(text).expect(text).iter().map(Payment::to_string).collect()
}

#[test]
fn numbers_count_from_zero_only_if_an_account_is_zero() {
    assert_eq!(written("1 2 10\n2 3 100 # 0"), ["Alice Bob 10", "Bob Carol 100"]);
    assert_eq!(written("1 2 10\n7 0 5"), ["Bob Carol 10", "Heidi Alice 5"]);
}

#[test]
fn a_header_is_skipped_and_orders_the_columns() {
    for text in [
        "from,to,amount\n1,2,3",
        "(S, R, amt)\n1,2,3",
        "von;an;Betrag\n1;2;3",
        "Exported on 2 May\n\nSender,Receiver,Amount ($)\n1,2,3",
        "To account,From account,Amount\n2,1,3",
        "To account,From account,Dollars\n2,1,3",
        "coins,from_id,to_id\n3,1,2",
    ] {
        assert_eq!(written(text), ["Alice Bob 3"], "{text}");
    }
}

#[test]
fn stored_text_keeps_its_reading_even_if_that_was_a_mistake() {
    assert_eq!(written("Payments to replay from the handout\nAlice Bob 10"), ["Bob Alice 10"]);
    assert_eq!(written("Source account,Target account,Amount\n1,2,5"), ["Alice Erin 2"]);
}

#[test]
fn written_payments_are_read_back() {
    let text = "Alice Heidi 10\nCarol Bob 18446744073709551615";
    assert_eq!(write(&parse(text).expect("a history")), text);
}

#[test]
fn a_wrong_first_line_is_not_taken_for_a_header() {
    for first in ["Alice Bob ten", "A B", "A", "X Y ten", "Alcie Bob ten", "Ann Ben 5", "1 2 x"] {
        let error = parse(&format!("{first}\nA B 1")).expect_err(first);
        assert_matches!(error, HistoryError::Line { number: 1, .. }, "{first}: {error}");
    }
    for alone in ["rubbish", "from:A to:B amount:5"] {
        assert!(parse(alone).is_err(), "{alone}");
    }
}

#[cfg(not(target_arch = "wasm32"))]
proptest::proptest! {
    #[test]
    fn spelling_and_punctuation_make_no_difference(
        rows in proptest::collection::vec((0..8_u8, 1..8_u8, 1..=u64::MAX, 0..4), 1..12),
        header in "(|from,to,amount\n|\"Sender\";\"Receiver\";\"Coins\"\n|# a list\n\n)",
        before in "[ (\\[{\"']{0,2}",
        between in "[\"']?[ \t,;]{1,3}[\"']?",
        after in "[ )\\]}\"',;]{0,2}(\n|\r\n|\n\n)",
    ) {
        let mut text = header;
        let mut expected = Vec::new();
        for (payer, offset, amount, spelling) in rows {
            let (from, to) = (account(payer + 1), account((payer + offset) % 8 + 1));
            let spell = |account: AccountId| match spelling {
                0 => account.to_string(),
                1 => account.name().to_uppercase(),
                2 => account.name()[..1].to_lowercase(),
                _ => account.number().to_string(),
            };
            text += &format!("{before}{}{between}{}{between}{amount}{after}", spell(from), spell(to));
            expected.push(format!("{from} {to} {amount}"));
        }
        proptest::prop_assert_eq!(written(&text), expected);
    }

    #[test]
    fn a_line_below_a_payment_is_read_or_reported(line in "[a-c0-9é]{1,2}([ ,;(]+[a-c0-9é.-]{1,2}){0,3}") {
        match parse(&format!("A B 1\n{line}")) {
            Ok(payments) => proptest::prop_assert_eq!(payments.len(), 2),
            Err(error) => proptest::prop_assert!(error.to_string().starts_with("line 2,")),
        }
    }
}
