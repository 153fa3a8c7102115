//! Stores a bank's opening payments as text, with one `from to amount` per line.
//!
//! ```text
//! Alice Bob 10
//! Bob Carol 5
//! ```
//!
//! A *history* is such a list. It is applied to the opening balances before the chain starts, so
//! its payments do not appear in any session. Genesis commits to the result.
//!
//! A saved bank reads its history again at each start, so the meaning of a text must never change.
//! Earlier releases stored whatever was typed, and [`parse`] still reads that as they did. What people
//! write today is read by `payment_file` in `raftbank-scenario`, and stored by [`write()`].

use super::{AmountError, Ledger, Refusal};
use crate::base::{AccountId, MAX_CLIENTS};
use raftbank_input as input;
use std::fmt;

use crate::legacy::payment_list::read;

/// Maximum number of lines in a history file.
pub const MAX_LINES: usize = 100_000;

/// Maximum size of a history file: 4 MiB, ample for [`MAX_LINES`].
pub const MAX_BYTES: usize = 4 << 20;

/// One payment in a history file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Payment {
    /// Line number, starting at 1.
    pub line: usize,
    /// The payer.
    pub from: AccountId,
    /// The receiver.
    pub to: AccountId,
    /// The amount, at least 1.
    pub amount: u64,
}

/// An error from parsing or replaying a history file.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HistoryError {
    /// The file has more than [`MAX_BYTES`] bytes.
    #[error("the history is too long: at most {} MiB", MAX_BYTES >> 20)]
    TooLong,
    /// The file has more than [`MAX_LINES`] lines.
    #[error("the history has too many lines: at most {MAX_LINES}")]
    TooManyLines,
    /// A line is invalid. Only the first such line is reported.
    #[error("line {number}, '{text}': {problem}")]
    Line {
        /// Line number, starting at 1.
        number: usize,
        /// The line's text, truncated if it is long.
        text: String,
        /// The reason that the line is invalid.
        problem: Problem,
    },
}

/// The reason that a line is invalid. If several apply, the first in this order is reported.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Problem {
    /// The line has fewer than three words.
    #[error("something is missing: write 'from to amount', like 'Alice Bob 10'")]
    MissingWords,
    /// The line has more than three words.
    #[error(
        "there are too many words: write 'from to amount', one payment a line. Other columns, such \
         as a list of live servers, are not supported"
    )]
    ExtraWords,
    /// A word is not an account's name, letter or number.
    #[error("'{0}' is not an account: {choices}", choices = account_choices())]
    NoAccount(String),
    /// The payer is also the receiver.
    #[error("payer and receiver are the same: name two different accounts")]
    ToOneself,
    /// The third word is not a valid amount.
    #[error(transparent)]
    Amount(AmountError),
    /// The bank has no such account.
    #[error("this bank has no account for {0}: add a client or drop the line")]
    NotOpened(AccountId),
    /// The payer has insufficient funds at that point.
    #[error(
        "{from} has only {balance} at that point: lower the amount or raise the opening balance"
    )]
    Overdraft {
        /// The payer.
        from: AccountId,
        /// The payer's balance before this line.
        balance: u64,
    },
}

/// Parses a history file.
pub fn parse(text: &str) -> Result<Vec<Payment>, HistoryError> {
    if text.len() > MAX_BYTES {
        return Err(HistoryError::TooLong);
    }
    let text = input::normalize(text);
    if text.lines().nth(MAX_LINES).is_some() {
        return Err(HistoryError::TooManyLines);
    }
    read(&text, MAX_LINES)
}

/// Formats payments as the plain lines that a bank stores.
pub fn write(payments: &[Payment]) -> String {
    payments.iter().map(Payment::to_string).collect::<Vec<_>>().join("\n")
}

/// Applies the payments in order to a copy of `opening`. Fails at the first one that cannot be
/// made.
pub fn replay(opening: &Ledger, payments: &[Payment]) -> Result<Ledger, HistoryError> {
    let mut ledger = opening.clone();
    for payment in payments {
        pay(&mut ledger, payment).map_err(|problem| HistoryError::Line {
            number: payment.line,
            text: payment.to_string(),
            problem,
        })?;
    }
    assert_eq!(ledger.total(), opening.total(), "payments only move money");
    Ok(ledger)
}

fn pay(ledger: &mut Ledger, payment: &Payment) -> Result<(), Problem> {
    let Payment { line: _, from, to, amount } = *payment;
    if let Some(unknown) = [from, to].into_iter().find(|id| ledger.balance(*id).is_none()) {
        return Err(Problem::NotOpened(unknown));
    }
    ledger
        .pay(from, to, amount)
        .map_err(|Refusal::InsufficientFunds { balance }| Problem::Overdraft { from, balance })
}

fn account_choices() -> String {
    let names = raftbank_text::list_with(AccountId::first(MAX_CLIENTS), "or");
    format!(
        "a bank has at most {MAX_CLIENTS} accounts. Write {names}, or that name's first letter. \
         Numbers go from 1 to {MAX_CLIENTS}, or from 0 to {} in a list with an account 0",
        MAX_CLIENTS - 1
    )
}

impl fmt::Display for Payment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} {}", self.from, self.to, self.amount)
    }
}

#[cfg(test)]
#[path = "history_tests.rs"]
mod tests;
