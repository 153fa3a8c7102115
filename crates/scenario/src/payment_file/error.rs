//! The reasons why a list of payments cannot be read.

use super::MAX_PAYMENTS;
use super::cells::{LINE_BYTES_MAX, Line};
use super::header::Column;
use raftbank_bank::bank::AmountError;
use raftbank_bank::bank::history::HistoryError;
use raftbank_bank::base::{MAX_CLIENTS, quote};
use raftbank_text::{list, plural, thousands};

pub(super) type Result<T, E = Problem> = std::result::Result<T, E>;

/// The reason why a file of payments cannot be played.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PaymentFileError {
    #[error(transparent)]
    List(#[from] HistoryError),
    #[error("it has no payments: write one on each line, like 'Alice Bob 10'")]
    Empty,
    #[error("line {line}: a file has at most {} payments", thousands(MAX_PAYMENTS as u64))]
    TooMany { line: usize },
    #[error(
        "line {line}: the dates in the column {column} may run backwards, and the order decides whether \
         this payment is covered. Sort the rows, oldest first. To play them as they stand, call the \
         column 'note'"
    )]
    Order { line: usize, column: String },
    #[error("line {line}, '{text}': {problem}")]
    Line { line: usize, text: String, problem: Problem },
}

/// The reason why a line cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Problem {
    #[error("it is longer than {} bytes", thousands(LINE_BYTES_MAX as u64))]
    LongLine,
    #[error("a quote opens here, and takes in the lines below: close it or remove it")]
    OpenQuote,
    #[error(
        "this is no payment. Settings and faults go into a scenario, which begins with a line such \
         as 'cluster servers=3 balance=10', in lower case"
    )]
    Statement,
    #[error(
        "this is no payment, and as a header it does not say which column is which. Name one column \
         'from', one 'to' and one 'amount'. If this line is a title, add such a header below it"
    )]
    UnclearHeader,
    #[error(
        "as a header, this does not name the {}: call {} {}",
        list(.0),
        plural(.0.len(), "that column", "those columns"),
        list(.0.iter().map(|column| format!("'{}'", column.heading())))
    )]
    NotNamed(Vec<Column>),
    #[error(
        "the rows below this header lack a cell for each heading: separate the cells with commas"
    )]
    Misaligned,
    #[error("write only a payment here, like 'Alice pays Bob 10'. Put '# ' before a remark")]
    Sentence,
    #[error("several columns name the {0}: keep one, and delete the others or call them 'note'")]
    NamedTwice(Column),
    #[error("this payment stands above the header: move the header up")]
    AboveHeader,
    #[error("this is a second header, unlike the first: keep one, above all payments")]
    SecondHeader,
    #[error(
        "this may be a payment or a remark. Write a payment with commas, like 'Alice,Bob,10', below \
         the header 'from,to,amount'. Put '# ' before a remark"
    )]
    Doubtful,
    #[error(
        "this may be a payment or a comment. Put the first cell of a payment in quotes, and a space \
         after the # of a comment"
    )]
    CommentOrRow,
    #[error(
        "this may be a total, since it has the sum of the payments above. Begin a total with 'Total'. \
         Give a payment both names, and move it up"
    )]
    MayBeTotal,
    #[error(
        "this looks like a total, but it has an account's name or lacks the sum of the payments \
         above, {0}: correct it or remove it"
    )]
    WrongTotal(u64),
    #[error(
        "something is missing: a payment has a payer, a receiver and an amount, like 'Alice,Bob,10'. \
         Put '# ' before a remark"
    )]
    TooFewCells,
    #[error(
        "it has {cells} cells, and the table has {width}. Put a cell with a separator in quotes. \
         Further columns need a header that names one 'from', one 'to' and one 'amount'"
    )]
    TooManyCells { cells: usize, width: usize },
    #[error(
        "a comma may have cut its amount in two: enter a whole number using digits only, such as 1000"
    )]
    SplitAmount,
    #[error(
        "the column {column} {} here, and may change what a row means. Remove any rows that are not \
         payments, and then delete the column or call it 'note'",
        if cell.is_empty() { "is empty".to_owned() } else { format!("has '{cell}'") }
    )]
    UnknownColumn { column: String, cell: String },
    #[error("the cell of the {0} is empty")]
    EmptyCell(Column),
    #[error("'{0}' is a spreadsheet's error value: correct the formula, and save the file again")]
    ErrorValue(String),
    #[error("'{0}' stands among names, so it may be a missing value: write the account's name")]
    NumberAmongNames(String),
    #[error("'{0}' is not an account's name or number")]
    NoName(String),
    #[error("'{0}' has lost a letter when the file was saved: save it as CSV UTF-8")]
    LostLetters(String),
    #[error(
        "'{name}' may be a slip for '{meant}'. Correct it, or keep it by adding the line '# {name}'"
    )]
    Slip { name: String, meant: String },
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
    #[error("the amount '{0}' may be rounded: write all its digits")]
    Rounded(String),
    #[error("the file has two currencies, {0} and {1}, and the bank has one: convert the amounts")]
    TwoCurrencies(String, String),
}

impl Problem {
    pub(super) fn at(self, line: &Line) -> PaymentFileError {
        let text = quote(line.written.trim());
        PaymentFileError::Line { line: line.number, text, problem: self }
    }
}
