//! Builds the inspector for a client: its balance and its recent requests.

use super::actions::is_possible;
use super::fact;
use crate::bank::{Operation, Refusal, Verdict};
use crate::base::ClientId;
use crate::client::{RequestState, Status};
use crate::sim::{Action, World};
use crate::ui::features::inspector::{ActionButton, Inspector, Item};
use crate::ui::model::command::Command;
use crate::ui::model::queries::{most_advanced, pending_balance};
use crate::ui::text::prose::number;
use raftbank_text::capitalize;

const REQUESTS_MAX: usize = 12;

pub fn of(world: &World, id: ClientId) -> Inspector {
    let Some(client) = world.client(id) else {
        let explanation = format!("There is no client {id} in this bank.");
        return Inspector::only("Client", id.to_string(), explanation);
    };
    let account = id.account();
    let committed_balance =
        most_advanced(world).and_then(|server| server.committed_ledger().balance(account));
    let soon = pending_balance(world, id);
    let requests = client.requests();
    let open = requests.iter().filter(|state| state.status == Status::Pending).count();
    let mut facts = Vec::new();
    if let Some(balance) = committed_balance {
        facts.push(fact("Balance", balance.to_string()));
        let coming = soon.filter(|soon| *soon != balance);
        facts.extend(coming.map(|soon| fact("Pending balance", soon.to_string())));
    }
    let check = Action::Submit { client: id, operation: Operation::Balance, via: None };
    let mut buttons = vec![
        ActionButton::show("Pay", vec![Command::Pay(Some(id))]).with_key("P"),
        ActionButton::act("Check balance", vec![check]),
    ];
    buttons.retain(|button| is_possible(world, button));
    let explanation = explain(id, committed_balance, soon, open);
    Inspector {
        facts,
        deeds: buttons,
        requests: requests.iter().rev().take(REQUESTS_MAX).map(|state| item(state)).collect(),
        ..Inspector::only("Client", id.to_string(), explanation)
    }
}

fn explain(id: ClientId, balance: Option<u64>, soon: Option<u64>, open: usize) -> String {
    let Some(balance) = balance else {
        return format!("No server is up that could tell what {id} has.");
    };
    let waits = match open {
        0 => String::new(),
        1 => " One request has no answer yet.".to_owned(),
        more => format!(" {} requests have no answer yet.", capitalize(&number(more))),
    };
    match soon.filter(|soon| *soon != balance) {
        Some(soon) => {
            format!("{id} has {balance}, and {soon} once the newest payments are committed.{waits}")
        }
        None => format!("{id} has {balance}.{waits}"),
    }
}

fn item(state: &RequestState) -> Item {
    let (status_text, state_now) = match &state.status {
        Status::Pending => ("pending".to_owned(), "pending"),
        Status::Done { verdict, .. } => answered(verdict),
    };
    let retries = match state.attempts {
        0 | 1 => String::new(),
        2 => ", asked twice".to_owned(),
        more => format!(", asked {} times", number(more as usize)),
    };
    Item {
        id: state.request.id,
        what: match state.request.operation {
            Operation::Transfer { to, amount } => format!("Pay {to} {amount}"),
            Operation::Balance => "Check balance".to_owned(),
        },
        stands: status_text + &retries,
        state: state_now,
    }
}

fn answered(verdict: &Verdict) -> (String, &'static str) {
    let refused = |why: String| (format!("refused: {why}"), "refused");
    match verdict {
        Verdict::Committed { height: index } => (format!("committed in block {index}"), "done"),
        Verdict::Refused { refusal: Refusal::InsufficientFunds { balance }, .. } => {
            refused(format!("insufficient funds ({balance})"))
        }
        Verdict::Balance { committed, .. } => (committed.to_string(), "done"),
        Verdict::Invalid { reason } => refused(reason.to_string()),
        Verdict::Stale { .. } => refused("this was answered before".to_owned()),
        Verdict::Busy => ("pending".to_owned(), "pending"),
    }
}
