//! Reads payments as people and spreadsheets write them, and translates them into a scenario.
//!
//! **The payments that are read are those that the author meant, or there is an error.** A table has
//! two forms. With a header, one whole cell names each of payer, receiver and amount; lines above it
//! are its title. Without one, rows are payer, receiver and amount.
//!
//! | module | decides |
//! |---|---|
//! | `cells`, `unicode` | the lines, the cells of each, and one spelling for each letter |
//! | `header`, `layout` | the header, the separator, and the three cells of a row |
//! | `sentence` | the parts of `Alice pays Bob 10` |
//! | `columns`, `dates` | whether a further column can be skipped, and the order that its dates mean |
//! | `other_lines` | which lines are titles, comments and totals |
//! | `accounts`, `slips`, `amount`, `currency` | what a cell means |
//! | `table` | the payments, from all of these |
//!
//! This reader may change. A bank therefore stores its opening payments as plain lines, which
//! [`history`] reads.

mod accounts;
mod amount;
mod cells;
#[cfg(test)]
mod column_tests;
mod columns;
mod currency;
mod dates;
mod error;
mod header;
mod layout;
mod other_lines;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod property_tests;
mod sentence;
mod slips;
mod table;
#[cfg(test)]
mod tests;
mod unicode;

pub use error::{PaymentFileError, Problem};
pub use header::Column;

use crate::{Block, Condition, Opening, PATIENCE, Scenario, Statement};
use dates::DateOrder;
use raftbank_bank::bank::Operation;
use raftbank_bank::bank::history::{self, HistoryError, Payment};
use raftbank_bank::base::{ClientId, MAX_CLIENTS, ServerId};
use raftbank_input::{self as input, Kind};
use raftbank_sim::sim::{Action, Config};
use raftbank_text::{plural, thousands};

/// The maximum number of payments in a file.
pub const MAX_PAYMENTS: usize = 10_000;

/// The payments of a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    pub payments: Vec<Payment>,
    /// Sentences that say who is who, which column is which, and what was skipped.
    pub notes: Vec<String>,
    date_orders: Vec<DateOrder>,
}

/// Whether a text is meant as a list of payments, and not as another of Raftbank's files.
pub fn is_payment_file(text: &str) -> bool {
    // A scenario's `expect Alice 100` has the shape of a payment.
    let is_statement =
        |line: &str| matches!(line.split_whitespace().next(), Some("cluster" | "expect" | "run"));
    // A list may begin with a comment, as a scenario does, or with a brace, as JSON does.
    let is_no_other_file = match Kind::of(text) {
        Kind::Unknown | Kind::Scenario => !text.lines().any(is_statement),
        Kind::Run => !text.contains(':'),
        _ => false,
    };
    is_no_other_file && table::resembles_payments(&input::normalize(text))
}

/// Reads a file of payments.
pub fn read(text: &str) -> Result<Reading, PaymentFileError> {
    let reading = table::read(&input::normalize(text))?;
    match reading.payments.get(MAX_PAYMENTS) {
        Some(extra) => Err(PaymentFileError::TooMany { line: extra.line }),
        None if reading.payments.is_empty() => Err(PaymentFileError::Empty),
        None => Ok(reading),
    }
}

/// Reads the opening payments that somebody has typed or pasted. There may be none.
pub fn read_opening(text: &str) -> Result<Reading, PaymentFileError> {
    if text.len() > history::MAX_BYTES {
        return Err(HistoryError::TooLong.into());
    }
    let text = input::normalize(text);
    if text.lines().nth(history::MAX_LINES).is_some() {
        return Err(HistoryError::TooManyLines.into());
    }
    table::read(&text)
}

impl Reading {
    /// Returns the line of each payment.
    pub fn lines(&self) -> Vec<usize> {
        self.payments.iter().map(|payment| payment.line).collect()
    }

    /// Returns the scenario that sends each payment and waits for its answer, in a bank with these
    /// settings. The payments set the number of clients, and the claim says how they were read.
    pub fn scenario(&self, config: Config) -> Result<Scenario, PaymentFileError> {
        let accounts = self.payments.iter().flat_map(|payment| [payment.from, payment.to]);
        let clients = accounts.max().ok_or(PaymentFileError::Empty)?.number();
        let config = Config { clients, ..config };
        self.check_order(config.opening_balance)?;
        let count = self.payments.len();
        let size = format!(
            "{} {}. Each account opens with {}.",
            thousands(count as u64),
            plural(count, "payment", "payments"),
            config.opening_balance
        );
        let claim = [&[size][..], &self.notes].concat().join(" ");

        // Each statement has its payment's line, so that an error points into the file.
        let wait_for = |condition| Statement::RunUntil { condition, within: PATIENCE };
        let opening = Opening { config, seed: 1, leader: ServerId::new(1) };
        let mut statements = vec![(1, Statement::Cluster(Box::new(opening)))];
        for payment in &self.payments {
            statements.push((payment.line, Statement::Act(submit(payment))));
            statements.push((payment.line, wait_for(Condition::AllAnswered)));
        }
        let last_line = self.payments.last().map_or(1, |payment| payment.line);
        statements.extend([(last_line, wait_for(Condition::Quiet)), (last_line, Statement::Check)]);
        Ok(Scenario {
            claim,
            blocks: vec![Block { source: Vec::new(), statements, expected: None }],
        })
    }

    /// Fails if a payment would have another outcome in the order of its date.
    fn check_order(&self, opening_balance: u64) -> Result<(), PaymentFileError> {
        let covered = |order: &[usize]| {
            let mut balances = [u128::from(opening_balance); MAX_CLIENTS as usize + 1];
            let mut covered = vec![false; order.len()];
            for &position in order {
                let Payment { from, to, amount, .. } = self.payments[position];
                if let Some(rest) = balances[usize::from(from.number())].checked_sub(amount.into())
                {
                    balances[usize::from(from.number())] = rest;
                    balances[usize::from(to.number())] += u128::from(amount);
                    covered[position] = true;
                }
            }
            covered
        };
        let as_written = covered(&Vec::from_iter(0..self.payments.len()));
        for DateOrder { column, positions } in &self.date_orders {
            let mut outcomes = covered(positions).into_iter().zip(&as_written);
            if let Some(position) = outcomes.position(|(by_date, written)| by_date != *written) {
                let line = self.payments[position].line;
                return Err(PaymentFileError::Order { line, column: column.clone() });
            }
        }
        Ok(())
    }
}

fn submit(payment: &Payment) -> Action {
    let client = ClientId::new(payment.from.number()).expect("every account has a client");
    let operation = Operation::Transfer { to: payment.to, amount: payment.amount };
    Action::Submit { client, operation, via: None }
}
