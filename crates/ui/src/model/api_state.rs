//! Builds the JSON object that `window.raftbank.state()` returns to scripts.

use crate::model::queries::{Condition, term_and_commit};
use raftbank_bank::bank::{Operation, Verdict};
use raftbank_bank::base::{Map, Rule, ServerId, exact};
use raftbank_bank::client::{Client, Status};
use raftbank_raft::Role;
use raftbank_sim::sim::Node;
use raftbank_sim::sim::history::Branches;
use serde_json::{Value, json};

/// Returns the state of the moment that is shown. `is_saved` tells whether the browser saves the viewed
/// branch.
pub(crate) fn state(branches: &Branches, is_saved: bool) -> Value {
    // `viewed` is the branch of the run that the user looks at, and `simulation` its state at the
    // shown moment, which may be in its past.
    let (viewed, simulation) = (branches.viewed(), branches.shown());
    let world = simulation.world();
    let now_ms = world.now().as_ms();
    let counters = world.channel().counters();
    let violations = simulation.checkers().violations();
    let violations = violations.map(|found| format!("{}: {}", found.property, found.text));
    json!({
        "now_ms": now_ms,
        "looking_at_ms": viewed.looks_back().then_some(now_ms),
        "branch": viewed.name(),
        "live": is_saved,
        "seed": exact::value(world.seed()),
        "servers": world.nodes().map(server).collect::<Vec<_>>(),
        "clients": world.clients().map(client).collect::<Vec<_>>(),
        "channel": {
            "groups": world.channel().groups().map(ToString::to_string),
            "in_flight": world.in_flight().count(),
            "sent": counters.sent,
            "delivered": counters.delivered,
            "dropped": counters.dropped(),
        },
        "load": f64::from(world.load().0) / 1000.0,
        "chaos": world.chaos().word(),
        "safety": {
            "checked": simulation.trace().last_id().0,
            "violations": violations.collect::<Vec<_>>(),
            "rules_off": world.config().rules.off().map(Rule::name).collect::<Vec<_>>(),
        },
    })
}

fn server((id, node): (ServerId, &Node)) -> Value {
    let server = node.server();
    let raft = server.map(|server| server.raft());
    let (term, commit) = term_and_commit(node);
    let balances = server.into_iter().flat_map(|server| server.committed_ledger().balances());
    let balances = balances.map(|(account, held)| (account.to_string(), *held));
    json!({
        "id": id.to_string(),
        "up": server.is_some(),
        "role": match raft.map(|raft| raft.role()) {
            Some(Role::Leader) => "leader",
            Some(Role::PreCandidate) => "pre-candidate",
            Some(Role::Candidate) => "candidate",
            Some(Role::Follower) => "follower",
            None => Condition::stopped(node).word(),
        },
        "term": term,
        "commit": commit,
        "last": raft.map_or(0, |raft| raft.last_index().0),
        "balances": balances.collect::<Map<String, u64>>(),
        "tip_hash": server.map(|server| server.tip().hash().to_string()),
    })
}

fn client(client: &Client) -> Value {
    let requests = client.requests().into_iter().map(|state| {
        let (status, height) = match &state.status {
            Status::Pending | Status::Done { verdict: Verdict::Busy, .. } => ("pending", None),
            Status::Done { verdict, .. } => match verdict {
                Verdict::Committed { height } => ("committed", Some(height.0)),
                Verdict::Refused { height, .. } => ("refused", Some(height.0)),
                Verdict::Balance { height, .. } => ("answered", Some(height.0)),
                Verdict::Stale { .. } => ("unknown", None),
                _ => ("refused", None),
            },
        };
        let kind = match state.request.operation {
            Operation::Transfer { .. } => "transfer",
            Operation::Balance => "balance",
        };
        json!({ "seq": state.request.id.seq, "kind": kind, "status": status, "height": height })
    });
    json!({ "name": client.id().to_string(), "requests": requests.collect::<Vec<_>>() })
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::testing::new_simulation;
    use raftbank_sim::sim::Config;
    use raftbank_sim::sim::history::History;

    #[test]
    fn scripts_see_every_seed_exactly() {
        let branches = Branches::new(History::new(new_simulation(Config::default(), u64::MAX)));
        assert_eq!(state(&branches, true)["seed"], "18446744073709551615");
    }

    #[test]
    fn an_unsaved_bank_is_not_live() {
        let branches = Branches::new(History::new(new_simulation(Config::default(), 1)));
        for is_saved in [false, true] {
            assert_eq!(state(&branches, is_saved)["live"], is_saved);
        }
    }
}
