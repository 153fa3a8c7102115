//! The reasons why a list of payments cannot be read.

use super::MAX_PAYMENTS;
use super::cells::Row;
use super::header::Column;
use raftbank_bank::bank::AmountError;
use raftbank_bank::bank::history::HistoryError;
use raftbank_bank::base::{AccountId, MAX_CLIENTS, quote};
use raftbank_text::{list_with, thousands};

/// The reason why a file of payments cannot be played.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum PaymentFileError {
    #[error(transparent)]
    List(#[from] HistoryError),
    #[error("it has no payments: write one on each line, like 'Alice Bob 10'")]
    Empty,
    #[error("line {line}: a file has at most {} payments", thousands(MAX_PAYMENTS as u64))]
    TooMany { line: usize },
    #[error(transparent)]
    Line(LineError),
}

/// The first line that cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}, '{text}': {problem}{}", if *.may_be_title { TITLE_ADVICE } else { "" })]
pub struct LineError {
    line: usize,
    text: String,
    problem: Problem,
    may_be_title: bool,
}

const TITLE_ADVICE: &str = ". If this line is a title, put # before it";

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum Problem {
    #[error(
        "this is no payment. Settings and faults go into a scenario, which begins with a line such \
         as 'cluster servers=3 balance=10', in lower case"
    )]
    Statement,
    #[error(
        "this header does not say which column is which: write 'from', 'to' and 'amount' in it"
    )]
    UnclearHeader,
    #[error("something is missing: write 'from to amount', like 'Alice Bob 10'")]
    TooFewCells,
    #[error(
        "it has {0} columns, and a payment has three: write only 'from to amount', like \
         'Alice Bob 10', without a row number or a note"
    )]
    TooManyCells(usize),
    #[error(
        "it has 4 columns. If the last two are one amount, enter a whole number using digits only, \
         such as 1000"
    )]
    SplitAmount,
    #[error("the cell of the {0} is empty")]
    EmptyCell(Column),
    #[error("'{0}' is a spreadsheet's error value: correct the formula, and save the file again")]
    ErrorValue(String),
    #[error(
        "it is unlike the other lines, and may not be a payment. Write all payments alike, with \
         commas, or put # before it"
    )]
    Doubtful,
    #[error(
        "this looks like a header: keep one, above all payments, with 'from', 'to' and 'amount'"
    )]
    MisplacedHeader,
    #[error("this looks like a total, and is no payment: remove it")]
    Total,
    #[error("'{0}' stands among names, so it may be a missing value: write the account's name")]
    DigitAmongNames(String),
    #[error("'{0}' is not an account's name or number")]
    NoName(String),
    #[error(
        "'{0}' is not an account, and may be a typing error, because the file uses the bank's own: \
         {names}, or their first letters",
        names = list_with(AccountId::first(MAX_CLIENTS), "and")
    )]
    Stranger(String),
    #[error("no account is left for '{0}': a bank has at most {MAX_CLIENTS} accounts")]
    TooManyAccounts(String),
    #[error("payer and receiver are the same: name two different accounts")]
    ToOneself,
    #[error(transparent)]
    Amount(AmountError),
    #[error("the amount '{0}' has a fraction: enter a whole number, using digits only")]
    Fraction(String),
    #[error(
        "in '{0}', the mark may be for thousands or for a fraction: enter a whole number using \
         digits only, such as 1000"
    )]
    AmbiguousAmount(String),
}

impl Problem {
    /// Attaches the row. `is_first` says whether it stands above every payment.
    pub(super) fn at(self, row: &Row, is_first: bool) -> PaymentFileError {
        let is_of_prose = matches!(
            self,
            Self::TooFewCells | Self::TooManyCells(_) | Self::Amount(AmountError::NotANumber)
        );
        let (line, text) = (row.line, quote(row.text.trim()));
        let may_be_title =
            is_first && is_of_prose && !(row.is_delimited() && row.filled().len() > 2);
        PaymentFileError::Line(LineError { line, text, problem: self, may_be_title })
    }
}
