//! Tests the reader from the other end: payments are generated, written in some dialect, and read back.

use super::*;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

const PEOPLE: [[&str; 8]; 6] = [
    ["Alice", "Bob", "Carol", "Dave", "Erin", "Frank", "Grace", "Heidi"],
    ["A", "B", "C", "D", "E", "F", "G", "H"],
    ["1", "2", "3", "4", "5", "6", "7", "8"],
    ["Ann", "Ben", "Cy", "Mina", "Omar", "Priya", "Zoë", "李"],
    ["300", "1700", "2900", "41", "55012", "600", "70", "8000"],
    ["Ann Lee", "Ray, Bo", "O'Neil", "Cost centre 7", "Di-Di", "ACC-001", "Shop (north)", "May"],
];

const TITLES: [&str; 7] = [
    "Payments to replay from the handout",
    "Transfers to test",
    "Amount to send from each account",
    "Lab 3",
    "Exercise set 2",
    "Rent, food and fees",
    "Überweisungen",
];

/// The names of the payer's, the receiver's and the amount's column that the reader must know.
const KNOWN_HEADINGS: [&[&str]; 3] = [
    &["from", "Sender", "Source account", "Paid by", "FromAccount", "payer_id", "From account #"],
    &["to", "Payee", "Target account", "Sent to", "receiverId", "Received by", "To account #"],
    &["amount", "Amount to pay", "Value", "amt", "Sum", "Betrag"],
];

/// Names that people give to the same columns, and that the reader need not know. Some have a word
/// of another column.
const OTHER_HEADINGS: [&[&str]; 3] = [
    &[
        "Name",
        "Customer",
        "Withdrawal account",
        "Account to charge",
        "Who owes",
        "Betaler",
        "Da",
        "Плательщик",
        "送金元",
        "Debit",
        "Sender of payee",
    ],
    &[
        "Pays to",
        "Vendor",
        "Deposit account",
        "Gets money from",
        "Seller",
        "Ontvanger",
        "Komu",
        "Получатель",
        "送金先",
        "Credit",
        "Owed by payer",
    ],
    &["How much", "Price", "Bedrag", "Importo", "Kwota", "Сумма", "Due to", "Taken from"],
];

/// Words that are in none of the reader's lists.
const UNKNOWN_WORD: &str = "[A-Z][a-z]{1,6}qq[a-zéж]{0,3}";

#[derive(Clone, Debug)]
struct Dialect {
    separator: &'static str,
    quotes_all: bool,
    /// The empty columns before and after the table.
    margins: (usize, usize),
    /// The text before and after an amount's digits.
    format: (&'static str, &'static str),
    ending: &'static str,
}

impl Dialect {
    fn line(&self, cells: &[String]) -> String {
        let needs_quotes = |cell: &str| {
            self.quotes_all
                || cell.contains(self.separator.trim_end_matches(' '))
                    && !self.separator.trim().is_empty()
                || self.separator == " " && cell.contains(' ')
        };
        let quoted = cells.iter().map(|cell| match cell.as_str() {
            cell if !cell.is_empty() && needs_quotes(cell) => format!("\"{cell}\""),
            cell => cell.to_owned(),
        });
        let (before, after) =
            (self.separator.repeat(self.margins.0), self.separator.repeat(self.margins.1));
        format!("{before}{}{after}{}", quoted.collect::<Vec<_>>().join(self.separator), self.ending)
    }
}

fn dialect() -> impl Strategy<Value = Dialect> {
    let separators = select(vec![",", ", ", ";", "\t", "|", " "]);
    let formats = select(vec![("", ""), ("", ".00"), ("$", ""), ("$", ".00"), ("", ",00\u{a0}€")]);
    (separators, any::<bool>(), (0..2_usize, 0..2_usize), formats, select(vec!["\n", "\r\n"]))
        .prop_map(|(separator, quotes_all, margins, format, ending)| Dialect {
            separator,
            quotes_all,
            margins,
            format,
            ending,
        })
}

/// A table as its author means it.
#[derive(Clone, Debug)]
struct Table {
    title: Option<&'static str>,
    /// The headings, and the order of the columns. A table without them has the usual order.
    header: Option<([&'static str; 3], Vec<usize>)>,
    people: [&'static str; 8],
    /// The payer's and the receiver's positions in `people`, and the amount.
    payments: Vec<(usize, usize, u64)>,
}

fn table(has_other_headings: bool) -> impl Strategy<Value = Table> {
    let heading = |column: usize| {
        let others = if has_other_headings { OTHER_HEADINGS[column] } else { &[] };
        select([KNOWN_HEADINGS[column], others].concat())
    };
    let header = ([0, 1, 2].map(heading), Just(vec![0, 1, 2]).prop_shuffle());
    let payment = (0..8_usize, 1..8_usize, prop_oneof![1..9_u64, 1..5000_u64])
        .prop_map(|(payer, offset, amount)| (payer, (payer + offset) % 8, amount));
    let title = proptest::option::of(select(&TITLES[..]));
    (title, proptest::option::of(header), select(&PEOPLE[..]), vec(payment, 1..10))
        .prop_map(|(title, header, people, payments)| Table { title, header, people, payments })
}

impl Table {
    /// Writes the table, with `spoil` applied to the cells of its last row.
    fn write(&self, dialect: &Dialect, spoil: impl Fn(&mut [String; 3])) -> String {
        let order = self.header.as_ref().map_or(vec![0, 1, 2], |(_, order)| order.clone());
        let line = |cells: [String; 3]| {
            dialect.line(&order.iter().map(|column| cells[*column].clone()).collect::<Vec<_>>())
        };
        let mut text = match self.title {
            Some(title) if dialect.separator == " " => format!("{title}{}", dialect.ending),
            Some(title) => dialect.line(&[title, "", ""].map(str::to_owned)),
            None => String::new(),
        };
        text.extend(self.header.iter().map(|(headings, _)| line(headings.map(str::to_owned))));
        for (count, (from, to, amount)) in (1..).zip(&self.payments) {
            let amount = format!("{}{amount}{}", dialect.format.0, dialect.format.1);
            let mut cells = [self.people[*from].to_owned(), self.people[*to].to_owned(), amount];
            if count == self.payments.len() {
                spoil(&mut cells);
            }
            text += &line(cells);
        }
        text
    }

    /// Returns the payments between the accounts that the reading's notes give to the people.
    fn meant(&self, reading: &Reading) -> Vec<String> {
        let notes = reading.notes.concat();
        let account = |person: usize| {
            let name = self.people[person];
            let is_said = |own: &&str| {
                [", ", " and "].iter().any(|gap| notes.contains(&format!("{gap}{name} is {own}")))
            };
            let has_own_names = PEOPLE[3..].contains(&self.people);
            if has_own_names {
                PEOPLE[0].into_iter().find(is_said).unwrap_or(name)
            } else {
                PEOPLE[0][person]
            }
        };
        let payments = self.payments.iter();
        payments
            .map(|(from, to, amount)| format!("{} {} {amount}", account(*from), account(*to)))
            .collect()
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(test_effort::effort(300, 6_000)))]

    #[test]
    fn the_payments_that_are_read_are_those_that_were_meant(table in table(false), dialect in dialect()) {
        let text = table.write(&dialect, |_| {});
        prop_assert!(is_payment_file(&text), "{text}");
        match read(&text) {
            Ok(reading) => {
                let payments: Vec<_> = reading.payments.iter().map(Payment::to_string).collect();
                prop_assert_eq!(payments, table.meant(&reading), "{}", text);
            }
            // Without a header, a title and a first payment may be in doubt.
            Err(error) => {
                let error = error.to_string();
                let is_of_title = error.starts_with("line 1,") || error.contains("payment or a remark");
                // So may two strangers, beside the sum of the other amounts or beside a year.
                let is_of_strangers = error.contains("may be a total") || (dialect.separator == " " && error.contains("payment or a remark"));
                prop_assert!((table.header.is_none() && is_of_title) || is_of_strangers, "{text}\n{error}");
            }
        }
    }

    #[test]
    fn headings_in_other_words_never_change_a_payment(table in table(true), dialect in dialect()) {
        let text = table.write(&dialect, |_| {});
        if let Ok(reading) = read(&text) {
            let payments: Vec<_> = reading.payments.iter().map(Payment::to_string).collect();
            prop_assert_eq!(payments, table.meant(&reading), "{}", text);
        }
    }

    #[test]
    fn a_row_that_is_marked_in_unknown_words_is_never_paid(
        table in table(false),
        dialect in dialect(),
        heading in prop_oneof![select(vec!["Status", "Paid?", "Type"]).prop_map(String::from), UNKNOWN_WORD],
        usual in prop_oneof![select(vec!["Completed", "TRUE", "0", "2026-01-05"]).prop_map(String::from), UNKNOWN_WORD],
        mark in UNKNOWN_WORD,
        (row, column) in (any::<prop::sample::Index>(), 0..4_usize),
    ) {
        prop_assume!(mark != usual);
        let write = |heading: &str| {
            let line = |mut cells: Vec<String>, further: &str| {
                cells.insert(column, further.to_owned());
                dialect.line(&cells)
            };
            let mut text = line(["From", "To", "Amount"].map(String::from).into(), heading);
            let payments = [&[(0, 1, 1)], &table.payments[..]].concat();
            for (position, (from, to, amount)) in payments.iter().enumerate() {
                let cells = [PEOPLE[0][*from].into(), PEOPLE[0][*to].into(), amount.to_string()];
                text += &line(cells.into(), if position == row.index(payments.len()) { &mark } else { &usual });
            }
            text
        };
        let error = read(&write(&heading)).map(|_| ()).map_err(|error| error.to_string());
        prop_assert!(error.is_err_and(|error| error.contains(&format!("column '{heading}'"))), "{}", write(&heading));
        // The error's advice works.
        prop_assert_eq!(read(&write("note")).map(|reading| reading.payments.len()), Ok(table.payments.len() + 1));
    }

    #[test]
    fn a_spoiled_cell_is_an_error(
        mut table in table(false),
        dialect in dialect(),
        column in 0..3_usize,
        spoiled in select(vec!["", "#REF!", "#N/A", "-5", "2,50", "2.5", "1,050"]),
    ) {
        // A sound row comes first, since nothing else may tell a header from a payment.
        table.payments.insert(0, (0, 1, 1));
        let text = table.write(&dialect, |cells| cells[column] = spoiled.to_owned());
        prop_assert!(read(&text).is_err(), "{text}");
    }

    #[test]
    fn what_the_reader_of_stored_text_accepts_in_lines_of_words_keeps_its_meaning(
        rows in vec((0..8_usize, 1..8_usize, 1..=u64::MAX, 0..3_usize, "[ \t]{1,3}|[,;|] ?"), 1..8),
        header in "(|from,to,amount\n|\"Sender\";\"Receiver\";\"Coins\"\n|to from amount\n|# a list\n\n)",
        (before, after) in select(vec![("", ""), ("(", ")"), ("[", "],"), (" {", "}"), ("\"", "\"")]),
        ending in "(| # paid)(\n|\r\n|\n\n)",
    ) {
        let mut text = header;
        for (payer, offset, amount, spelling, between) in rows {
            let (from, to) = (PEOPLE[spelling][payer], PEOPLE[spelling][(payer + offset) % 8]);
            text += &format!("{before}{from}{between}{to}{between}{amount}{after}{ending}");
        }
        let payments = read(&text).map(|reading| reading.payments).map_err(|error| error.to_string());
        prop_assert_eq!(payments, Ok(history::parse(&text).unwrap()), "{}", text);
    }

    #[test]
    fn any_text_is_read_or_refused_without_a_panic(text in "([A-Ca0-3é€$#(), ;|\t\"'.:=!-]{0,14}\n){0,4}") {
        is_payment_file(&text);
        for payment in read(&text).iter().flat_map(|reading| &reading.payments) {
            prop_assert!(payment.from != payment.to && payment.amount > 0);
        }
    }
}
