//! Splits opening payments into rows and words, for [`payment_list`](super::payment_list).
//!
//! This reading is frozen too. It sees no cells, and may take a title for a header.

use crate::base::AccountId;

/// The characters that separate words, besides white space.
const SEPARATORS: &str = ",;|()[]{}<>\"'`“”„‘’«»";

/// The number of rows in which a header or a first payment is looked for.
const FIRST_ROWS: usize = 10;

/// The number of words that are read in a row. A longer row is wrong anyway.
const WORDS_MAX: usize = 16;

/// A line that has words before any `#` comment.
pub(super) struct Row<'a> {
    /// The line's number, starting at 1.
    pub line: usize,
    pub text: &'a str,
    pub words: Vec<&'a str>,
}

pub(super) struct Table<'a> {
    text: &'a str,
    /// The number of rows that the header and any title above it take.
    header_rows: usize,
    /// The order of the columns, if the header names them.
    order: Option<[Column; 3]>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Column {
    From,
    To,
    Amount,
}

impl<'a> Table<'a> {
    /// Finds a text's header. A row that may be a mistyped payment is never skipped.
    pub(super) fn of(text: &'a str) -> Self {
        let above_payments = rows(text).take(FIRST_ROWS).take_while(|row| !row.resembles_payment());
        let named =
            (1..).zip(above_payments).filter_map(|(count, row)| Some((count, row.order()?)));
        if let Some((header_rows, order)) = named.last() {
            return Self { text, header_rows, order: Some(order) };
        }

        // A header with unknown names is told from a wrong line only by the payment below it.
        let mut rows = rows(text);
        let has_header = rows.next().is_some_and(|row| row.may_be_header())
            && rows.next().is_some_and(|row| row.resembles_payment());
        Self { text, header_rows: has_header.into(), order: None }
    }

    /// Iterates over the rows below the header.
    pub(super) fn rows(&self) -> impl Iterator<Item = Row<'a>> + use<'a> {
        rows(self.text).skip(self.header_rows)
    }

    /// Returns a row's payer, receiver and amount, if it has exactly three words.
    pub(super) fn columns(&self, row: &Row<'a>) -> Option<[&'a str; 3]> {
        let words: [&str; 3] = row.words[..].try_into().ok()?;
        let mut sorted = words;
        for (column, word) in self.order.into_iter().flatten().zip(words) {
            sorted[column as usize] = word;
        }
        Some(sorted)
    }
}

impl Row<'_> {
    /// Whether the row has the shape of a payment, even one that no bank could make.
    fn resembles_payment(&self) -> bool {
        let is_label = |word: &str| word.chars().all(char::is_alphanumeric);
        let is_account = |word: &str| is_name(word) || (word.len() == 1 && is_label(word));
        match self.words[..] {
            [from, to, amount] if is_label(from) && is_label(to) && is_number(amount) => true,
            [from, to, ..] if is_account(from) && is_account(to) => true,
            _ => is_name(self.words[0]),
        }
    }

    fn may_be_header(&self) -> bool {
        // A single letter is an account, except in a header such as `S, R, amt`.
        let ends_with_name = self.words.last().is_some_and(|word| Column::named(word).is_some());
        (self.words[0].len() > 1 || ends_with_name)
            && !self.words.iter().any(|word| is_name(word) || is_number(word))
    }

    /// Returns the order of the columns, if the row is a header that names at least two of them.
    fn order(&self) -> Option<[Column; 3]> {
        // A row such as `from:A to:B amount:5` has the names, but is meant as a payment.
        if !self.may_be_header() || self.words.last()?.ends_with(char::is_numeric) {
            return None;
        }
        // Further words belong to a column's name, as in "From account".
        let mut named: Vec<_> = self.words.iter().map(|word| Column::named(word)).collect();
        if named.len() > 3 {
            named.retain(Option::is_some);
            named.resize(named.len().max(3), None);
        }
        let named: [Option<Column>; 3] = named.try_into().ok()?;

        // A column with an unknown name is the one that is left.
        let mut unnamed = Column::ALL.into_iter().filter(|column| !named.contains(&Some(*column)));
        let left = unnamed.next().unwrap_or(Column::Amount);
        let order = named.map(|column| column.unwrap_or(left));
        Column::ALL.iter().all(|column| order.contains(column)).then_some(order)
    }
}

impl Column {
    const ALL: [Self; 3] = [Self::From, Self::To, Self::Amount];

    /// Recognises a word of a header, such as `Sender` or `from_id`.
    fn named(word: &str) -> Option<Self> {
        let word = word.to_lowercase();
        word.split(['_', '-', '.', ':']).find_map(|part| match part {
            "from" | "sender" | "payer" | "source" | "src" => Some(Self::From),
            "to" | "receiver" | "recipient" | "payee" | "destination" | "dest" | "dst" => {
                Some(Self::To)
            }
            "amount" | "amt" | "value" => Some(Self::Amount),
            _ => None,
        })
    }
}

fn rows(text: &str) -> impl Iterator<Item = Row<'_>> {
    (1..).zip(text.lines()).filter_map(|(line, text)| {
        let content = text.split('#').next().unwrap_or_default();
        let words =
            content.split(|letter: char| letter.is_whitespace() || SEPARATORS.contains(letter));
        let words: Vec<_> = words.filter(|word| !word.is_empty()).take(WORDS_MAX).collect();
        (!words.is_empty()).then_some(Row { line, text, words })
    })
}

fn is_name(word: &str) -> bool {
    AccountId::first(u8::MAX).any(|account| word.eq_ignore_ascii_case(account.name()))
}

/// Whether a word has digits and no letters, as `10`, `-3` and `$2.50` do.
fn is_number(word: &str) -> bool {
    word.contains(char::is_numeric) && !word.contains(char::is_alphabetic)
}
