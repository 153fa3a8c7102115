//! Tells the lines above the payments from payments.
//!
//! A mistyped payment must not be skipped as a title, and `Exercise set 3` must not pay anybody.
//! Where a line may be either, it stays among the payments, and gets an error there.

use super::accounts::{self, is_name, is_number, key};
use super::amount::is_numeric;
use super::cells::Row;
use super::header::{self, Header, is_among};
use crate::scenario::statement::statements;
use raftbank_bank::base::{MAX_CLIENTS, Map, ServerId};

/// The number of rows that a header and the titles above it may take.
pub(super) const LEADING_ROWS_MAX: usize = 30;

/// Words that titles and totals have, and the names of people do not.
const TITLE_WORDS: &str = "payment payments transfer transfers transaction transactions ledger list \
    table sheet file input data test tests case set example exercise homework assignment project lab \
    part week term quarter semester spring fall winter class course cs export exported created date \
    version total sum january february march july september october november december";

/// The names of a file's payers and receivers.
pub(super) struct Names {
    /// The number of rows that have each name, by its [`key`].
    rows: Map<String, usize>,
}

/// The rows above the payments.
pub(super) struct Leading {
    pub count: usize,
    /// The last of them, if it names a column.
    pub header: Option<Header>,
}

impl Names {
    pub(super) fn of(rows: &[Row]) -> Self {
        let mut counts = Map::new();
        for name in rows.iter().filter_map(parties).flatten() {
            *counts.entry(key(name)).or_default() += 1;
        }
        Self { rows: counts }
    }

    /// Finds the header and the titles.
    pub(super) fn leading(&self, rows: &[Row]) -> Leading {
        let candidates = rows.iter().take(LEADING_ROWS_MAX);

        // Whatever stands above a header is a title, unless it is plainly a payment. Of two headers
        // the second counts, since the first may be a title with commas.
        let headers =
            (1..).zip(candidates.clone()).map_while(|(count, row)| match Header::of(row) {
                None if self.is_plainly_payment(row) => None,
                header => Some((count, header)),
            });
        if let Some((count, header)) = headers.filter(|(_, header)| header.is_some()).last() {
            return Leading { count, header };
        }

        // Without one, only the payments below it tell a title from a wrong line.
        let count = candidates.take_while(|row| !self.may_be_payment(row)).count();
        Leading { count: if count == rows.len() { 0 } else { count }, header: None }
    }

    /// Whether a row is the header that pandas gives to unnamed columns, and not a payment of 2.
    pub(super) fn numbers_columns(&self, row: &Row) -> bool {
        let has_small_numbers =
            || (0..=MAX_CLIENTS).any(|number| self.is_in_other_row(row, &number.to_string()));
        row.filled() == ["0", "1", "2"] && self.rows.len() > 2 && !has_small_numbers()
    }

    /// Whether a row has the shape of a payment between the file's own accounts, but may be a title
    /// or a total. No other row has its names, and they are unlike the others.
    pub(super) fn is_doubtful(&self, row: &Row) -> bool {
        let Some(names) = parties(row).filter(|_| self.is_isolated(row)) else { return false };
        let others = || self.rows.keys().filter(|other| !names.map(key).contains(other));
        let title_words = names.into_iter().filter(|name| has_title_word(name)).count();
        let is_odd = |name| others().all(|other| is_number(other) != is_number(name));
        let is_unusual = if row.is_delimited() {
            title_words == 2 && names.iter().all(|name| !name.contains(char::is_numeric))
        } else {
            let is_sentence = names[0].starts_with(char::is_uppercase)
                && names[1].starts_with(char::is_lowercase);
            title_words > 0 || is_sentence || names.into_iter().any(is_odd)
        };
        others().next().is_some() && (row.is_irregular || is_unusual)
    }

    pub(super) fn is_plainly_payment(&self, row: &Row) -> bool {
        let is_row_of_table = row.is_delimited() && !row.is_irregular && parties(row).is_some();
        let begins_with_accounts = match row.words()[..] {
            [first, second, ..] => {
                self.may_be_account(row, first) && self.may_be_account(row, second)
            }
            [first] => self.may_be_account(row, first),
            [] => false,
        };
        let begins_with_name =
            row.filled().first().is_some_and(|cell| self.is_known_name(row, cell));
        (is_row_of_table && !self.is_doubtful(row)) || begins_with_accounts || begins_with_name
    }

    /// Whether a row may be meant as a payment, even a mistyped one.
    fn may_be_payment(&self, row: &Row) -> bool {
        let (cells, words) = (row.filled(), row.words());
        let is_padded = row.is_delimited() && row.cells.len() >= 3;
        let lacks_a_cell = is_padded && cells.len() == 2;

        // The file's accounts give a payment away, even if a slip has joined its cells: `Alice Bob10`.
        let names = header::words(&row.content).into_iter();
        let names = names.filter(|word| self.is_known_name(row, word)).count();
        let has_digit = row.content.contains(|letter: char| letter.is_ascii_digit());
        let ends_with_payment = matches!(words[..], [.., from, to, amount]
            if self.may_be_account(row, from) && self.may_be_account(row, to) && is_numeric(amount));
        if self.is_plainly_payment(row)
            || ends_with_payment
            || (has_digit && names >= 2)
            || (lacks_a_cell && names > 0)
        {
            return true;
        }

        // `Test case 1` could only be a payment among accounts of the file's own, written alike.
        if has_title_word(&row.content) {
            return parties(row).is_some_and(|parties| {
                let mut others = self.rows.keys().filter(|other| !parties.map(key).contains(other));
                let stands_out =
                    row.is_irregular || others.all(|other| accounts::is_of_bank(other));
                !(self.is_isolated(row) && stands_out)
            });
        }

        // Any other row with a number, or with a payment's cells, may name accounts of its own.
        let is_one_cell = is_padded && cells.len() == 1;
        let has_number = words.iter().any(|word| is_numeric(word));
        match cells[..] {
            [_, _, third] => has_number || names > 0 || third.starts_with(char::is_numeric),
            _ => lacks_a_cell || (has_number && !is_one_cell),
        }
    }

    /// Whether a row names no account of the bank, and none that another row has.
    fn is_isolated(&self, row: &Row) -> bool {
        let is_known = |name| {
            self.is_in_other_row(row, name) || accounts::is_of_bank(name) && !is_number(name)
        };
        parties(row).is_some_and(|names| {
            !names.into_iter().any(is_known) && !names.into_iter().all(accounts::is_of_bank)
        })
    }

    fn may_be_account(&self, row: &Row, word: &str) -> bool {
        let is_single = word.chars().count() == 1 && word.starts_with(char::is_alphanumeric);
        is_single || accounts::named(word).is_some() || self.is_in_other_row(row, word)
    }

    /// Whether a word is a person's name. A letter or a number is also an ordinary word of a title.
    fn is_known_name(&self, row: &Row, word: &str) -> bool {
        word.chars().count() > 1 && !is_number(word) && self.may_be_account(row, word)
    }

    fn is_in_other_row(&self, row: &Row, name: &str) -> bool {
        let name = key(name);
        let own = parties(row).into_iter().flatten().filter(|own| key(own) == name).count();
        self.rows.get(&name).is_some_and(|rows| *rows > own)
    }
}

/// Returns a row's payer and receiver, in any order, if it has three cells and one is a number.
pub(super) fn parties(row: &Row) -> Option<[&str; 2]> {
    let [first, second, third] = row.filled()[..] else { return None };
    let readings = [([first, second], third), ([second, third], first), ([first, third], second)];
    let possible = readings.into_iter().filter(|(_, amount)| is_numeric(amount));
    possible.map(|(parties, _)| parties).min_by_key(|parties| parties.map(is_name) != [true; 2])
}

/// Whether a row is a statement of a scenario or a setting, such as `crash S1` or `balance=10`.
pub(super) fn is_statement(row: &Row) -> bool {
    let content = row.content.trim().trim_end_matches([',', ';', '\t']);
    let (first, rest) = content.split_once(' ').unwrap_or((content, ""));
    let first = first.to_lowercase();
    let is_setting =
        |word: &str| is_among("balance servers clients seed leader", word.trim_end_matches(':'));
    let is_command = match row.words()[..] {
        [_, server] => {
            if is_number(server) {
                is_setting(&first)
            } else {
                ServerId::of_bank(server).is_ok()
            }
        }
        _ => false,
    };
    let assigns = |word: &str| {
        word.split_once('=').is_some_and(|(name, _)| name.chars().all(char::is_alphabetic))
    };
    let is_request = first.ends_with(':') && (rest.starts_with("transfer ") || rest == "balance");
    let may_be_payment = row.filled().len() == 3 && row.is_delimited();
    is_request
        || statements(0, &format!("{first} {rest}")).is_ok()
        || (!may_be_payment
            && (is_command || assigns(&first) || (is_setting(&first) && rest.starts_with('='))))
}

pub(super) fn is_total(row: &Row) -> bool {
    header::words(&row.content).iter().any(|word| is_among("total totals sum summe", word))
}

fn has_title_word(text: &str) -> bool {
    header::words(text).iter().any(|word| is_among(TITLE_WORDS, word))
}
