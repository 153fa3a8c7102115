//! Builds the inspector for a client: its balance, and the same activity as its card and statement.

use super::actions::is_possible;
use super::fact;
use super::payment::receipt;
use crate::features::clients::{Account, Activity};
use crate::features::inspector::{ActionButton, Inspector, Item, Subject};
use crate::model::command::Command;
use crate::model::queries::pending_balance;
use crate::model::workspace::requests::OUTCOME_UNKNOWN;
use crate::text::prose::number;
use raftbank_bank::bank::{Operation, RequestId};
use raftbank_bank::base::ClientId;
use raftbank_bank::client::RequestState;
use raftbank_sim::sim::{Action, Simulation};
use raftbank_text::capitalize;

const REQUESTS_MAX: usize = 12;

/// Builds a client's inspector. Its pending requests are listed before the completed ones.
pub(crate) fn of(simulation: &Simulation, id: ClientId) -> Inspector {
    let (world, account) = (simulation.world(), Account::of(simulation, id));
    let (Some(client), Some(balance)) = (world.client(id), account.balance) else {
        let explanation = format!("There is no client {id} in this bank.");
        return Inspector::only(Subject::Client, id.to_string(), explanation);
    };
    // The pending balance includes uncommitted payments. It is left out if it is no different, or
    // if the servers have diverged from the committed chain (`was` is then set).
    let soon = pending_balance(world, id).filter(|soon| *soon != balance && account.was.is_none());
    let mut facts = vec![fact("Balance", balance.to_string())];
    facts.extend(soon.map(|soon| fact("Pending balance", soon.to_string())));
    let check = Action::Submit { client: id, operation: Operation::Balance, via: None };
    let mut buttons = vec![
        ActionButton {
            key: Some("P"),
            ..ActionButton::show("Pay", vec![Command::ShowPaymentForm(Some(id))])
        },
        ActionButton::act("Check balance", vec![check]),
    ];
    buttons.retain(|button| is_possible(world, button));
    let (pending, requests) = (account.pending(), client.requests());
    let explanation = explain(id, balance, soon, pending.len());
    let pending = pending.iter().rev().map(|state| with_retries(pending_item(state), &requests));
    let completed = account.activity(REQUESTS_MAX).into_iter().map(|activity| {
        let row = completed_item(id, activity);
        match activity {
            Activity::Payment(payment) if account.is_number_reused(&payment) => row,
            _ => with_retries(row, &requests),
        }
    });
    let items = pending.chain(completed).take(REQUESTS_MAX);
    Inspector {
        facts,
        actions: buttons,
        requests: items.collect(),
        ..Inspector::only(Subject::Client, id.to_string(), explanation)
    }
}

/// Builds the inspector for a payment that its client has forgotten, if the chain still has it.
pub(crate) fn committed_payment(simulation: &Simulation, id: RequestId) -> Option<Inspector> {
    let payment = Account::of(simulation, id.client).payments().find(|payment| payment.id == id)?;
    let (from, to) = (id.client, payment.to);
    let amount = payment.amount;
    let index = payment.index;
    let explanation = match payment.refusal {
        Some(reason) => format!("{from}'s payment was refused in block {index}: {reason}."),
        None => format!("{from} paid {to} {amount}. The payment is committed in block {index}."),
    };
    Some(Inspector {
        actions: receipt(simulation.world(), id).into_iter().collect(),
        ..Inspector::only(Subject::Payment, format!("{from} to {to}, {amount}"), explanation)
    })
}

/// Words a client's balance. `soon` is its pending balance, and `open` counts unanswered requests.
fn explain(id: ClientId, balance: u64, soon: Option<u64>, open: usize) -> String {
    let waits = match open {
        0 => String::new(),
        1 => " One request has no answer yet.".to_owned(),
        more => format!(" {} requests have no answer yet.", capitalize(&number(more))),
    };
    match soon {
        Some(soon) => {
            format!("{id} has {balance}, and {soon} once the newest payments are committed.{waits}")
        }
        None => format!("{id} has {balance}.{waits}"),
    }
}

fn label(operation: Operation) -> String {
    match operation {
        Operation::Transfer { to, amount } => format!("Pay {to} {amount}"),
        Operation::Balance => "Check balance".to_owned(),
    }
}

fn pending_item(state: &RequestState) -> Item {
    let (id, text) = (state.request.id, label(state.request.operation));
    Item { id, text, status: "pending".to_owned(), state: "pending" }
}

fn completed_item(client: ClientId, activity: Activity) -> Item {
    let id = activity.id();
    let done = |text, status| Item { id, text, status, state: "done" };
    let refused =
        |text, why: &str| Item { state: "refused", ..done(text, format!("refused: {why}")) };
    match activity {
        Activity::Payment(payment) => {
            let text = if payment.id.client == client {
                label(Operation::Transfer { to: payment.to, amount: payment.amount })
            } else {
                format!("Received {} from {}", payment.amount, payment.id.client)
            };
            match payment.refusal {
                Some(reason) => refused(text, reason),
                None => done(text, format!("committed in block {}", payment.index)),
            }
        }
        Activity::Balance { balance, index, .. } => {
            done(label(Operation::Balance), format!("{balance} at block {index}"))
        }
        Activity::Unknown(request) => {
            Item { state: "unknown", ..done(label(request.operation), OUTCOME_UNKNOWN.to_owned()) }
        }
        Activity::Rejected { request, reason } => refused(label(request.operation), reason),
    }
}

/// Adds the number of attempts to an item, if it is among `requests` and needed more than one.
fn with_retries(mut row: Item, requests: &[&RequestState]) -> Item {
    let state = requests.iter().find(|state| state.request.id == row.id);
    match state.map_or(0, |state| state.attempts) {
        0 | 1 => {}
        2 => row.status += ", asked twice",
        more => row.status += &format!(", asked {} times", number(more as usize)),
    }
    row
}
