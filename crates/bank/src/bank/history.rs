//! Reads a list of payments, with one `from to amount` per line.
//!
//! ```text
//! from,to,amount
//! Alice,Bob,10
//! (B, C, 5)      # accounts may be letters
//! 3 1 2          # or numbers
//! ```
//!
//! Numbers count from 0 if an account in the list is 0, and otherwise from 1.
//!
//! A *history* is such a list that is applied to the opening balances before the chain starts, so
//! its payments do not appear in any session. Genesis commits to the result.

use super::payment_table::{Row, Table};
use super::{AmountError, Ledger, Refusal, parse_amount};
use crate::base::{AccountId, MAX_CLIENTS, quote};
use raftbank_input as input;
use std::fmt;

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

/// The payments of a list.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PaymentList {
    pub payments: Vec<Payment>,
    /// Whether the list numbers its first account 0.
    pub counts_from_zero: bool,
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
    read(&text, MAX_LINES).map(|list| list.payments)
}

/// Reads the first `count` payments of a text whose line endings are normalized.
#[doc(hidden)]
pub fn read(text: &str, count: usize) -> Result<PaymentList, HistoryError> {
    let table = Table::of(text);
    let counts_from_zero = table.rows().take(count).any(|row| {
        table
            .columns(&row)
            .is_some_and(|[from, to, _]| [from, to].map(str::parse).contains(&Ok(0_u8)))
    });
    let payments = table.rows().take(count).map(|row| {
        payment(&table, &row, counts_from_zero).map_err(|problem| HistoryError::Line {
            number: row.line,
            text: quote(row.text.trim()),
            problem,
        })
    });
    Ok(PaymentList { payments: payments.collect::<Result<_, _>>()?, counts_from_zero })
}

/// Whether a text appears to be a list of payments. It may still have wrong lines.
#[doc(hidden)]
pub fn is_list(text: &str) -> bool {
    Table::of(text).resembles_payments()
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

fn payment(table: &Table, row: &Row, counts_from_zero: bool) -> Result<Payment, Problem> {
    let [from, to, amount] = table.columns(row).ok_or(match row.words.len() {
        ..3 => Problem::MissingWords,
        _ => Problem::ExtraWords,
    })?;
    let from = account(from, counts_from_zero)?;
    let to = account(to, counts_from_zero)?;
    if from == to {
        return Err(Problem::ToOneself);
    }
    let amount = parse_amount(amount).map_err(Problem::Amount)?;
    Ok(Payment { line: row.line, from, to, amount })
}

fn account_choices() -> String {
    let names = raftbank_text::list_with(AccountId::first(MAX_CLIENTS), "or");
    format!(
        "a bank has at most {MAX_CLIENTS} accounts. Write {names}, or that name's first letter. \
         Numbers go from 1 to {MAX_CLIENTS}, or from 0 to {} in a list with an account 0",
        MAX_CLIENTS - 1
    )
}

fn account(word: &str, counts_from_zero: bool) -> Result<AccountId, Problem> {
    let is_meant = |account: &AccountId| match word.parse::<u8>() {
        Ok(number) => number == account.number() - u8::from(counts_from_zero),
        Err(_) => {
            let name = account.name();
            word.eq_ignore_ascii_case(name) || word.eq_ignore_ascii_case(&name[..1])
        }
    };
    AccountId::first(MAX_CLIENTS).find(is_meant).ok_or_else(|| Problem::NoAccount(quote(word)))
}

impl fmt::Display for Payment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} {}", self.from, self.to, self.amount)
    }
}

#[cfg(test)]
#[path = "history_tests.rs"]
mod tests;
