//! Translates a file of payments into a scenario that sends each one and waits for its answer.

use crate::scenario::{Block, Condition, Opening, PATIENCE, Scenario, Statement};
use raftbank_bank::bank::Operation;
use raftbank_bank::bank::history::{self, HistoryError, Payment, PaymentList};
use raftbank_bank::base::{ClientId, ServerId};
use raftbank_input::{self as input, Kind};
use raftbank_sim::sim::{Action, Config};
use raftbank_text::{plural, thousands};

/// The maximum number of payments in a file.
pub const MAX_PAYMENTS: usize = 10_000;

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
}

/// Whether a text is meant as a list of payments, and not as another of Raftbank's files.
pub fn is_payment_file(text: &str) -> bool {
    // A scenario's `expect Alice 100` has the shape of a payment.
    let is_statement =
        |line: &str| matches!(line.split_whitespace().next(), Some("cluster" | "expect" | "run"));
    // A list may begin with a comment, as a scenario does, or with a brace, as JSON does.
    history::is_list(text)
        && match Kind::of(text) {
            Kind::Unknown | Kind::Scenario => !text.lines().any(is_statement),
            Kind::Run => !text.contains(':'),
            _ => false,
        }
}

/// Returns the scenario that plays a file in a bank with these settings. The file sets the number of
/// clients, and the scenario's claim says how the file was read.
pub fn translate(text: &str, config: Config) -> Result<Scenario, PaymentFileError> {
    let list = history::read(&input::normalize(text), MAX_PAYMENTS + 1)?;
    if let Some(extra) = list.payments.get(MAX_PAYMENTS) {
        return Err(PaymentFileError::TooMany { line: extra.line });
    }
    let accounts = list.payments.iter().flat_map(|payment| [payment.from, payment.to]);
    let clients = accounts.max().ok_or(PaymentFileError::Empty)?.number();
    let config = Config { clients, ..config };
    let claim = describe(&list, &config);

    // Each statement has its payment's line, so that an error points into the file.
    let wait_for = |condition| Statement::RunUntil { condition, within: PATIENCE };
    let opening = Opening { config, seed: 1, leader: ServerId::new(1) };
    let mut statements = vec![(1, Statement::Cluster(Box::new(opening)))];
    for payment in &list.payments {
        statements.push((payment.line, Statement::Act(submit(payment))));
        statements.push((payment.line, wait_for(Condition::AllAnswered)));
    }
    let last_line = list.payments.last().map_or(1, |payment| payment.line);
    statements.extend([(last_line, wait_for(Condition::Quiet)), (last_line, Statement::Check)]);
    Ok(Scenario { claim, blocks: vec![Block { source: Vec::new(), statements, expected: None }] })
}

fn submit(payment: &Payment) -> Action {
    let client = ClientId::new(payment.from.number()).expect("every account has a client");
    let operation = Operation::Transfer { to: payment.to, amount: payment.amount };
    Action::Submit { client, operation, via: None }
}

fn describe(list: &PaymentList, config: &Config) -> String {
    let count = list.payments.len();
    let mut text = format!(
        "{} {}. Each account opens with {}.",
        thousands(count as u64),
        plural(count, "payment", "payments"),
        config.opening_balance
    );
    if list.counts_from_zero {
        text += " The numbers count from 0, so 0 is Alice.";
    }
    text
}

#[cfg(test)]
#[path = "payment_file_tests.rs"]
mod tests;
