//! The result of `raftbank compare` as JSON: the same actions under Raft and under another
//! protocol. `docs/json.md` defines the fields.

use raftbank::base::{Span, Time};
use raftbank::nakamoto::{Balances, Comparison, Record};
use serde_json::{Map, Value, json};

pub(super) fn report(comparison: &Comparison) -> Value {
    let settings = comparison.settings();
    let end = comparison.now();
    let skipped = (comparison.skipped().iter())
        .map(|skip| json!({ "at_ms": skip.at.as_ms(), "action": skip.action.to_string() }));
    json!({
        "until_ms": end.as_ms(),
        "interval_ms": settings.interval().as_ms(),
        "confirmations": settings.confirmations(),
        "raft": side(comparison.raft(), end),
        settings.protocol().name().replace('-', "_"): side(comparison.other(), end),
        "held_back": comparison.held_back(end),
        "skipped": skipped.collect::<Vec<_>>(),
    })
}

/// Sums up what happened under one of the two protocols until `at`.
fn side(record: &Record, at: Time) -> Value {
    let summary = record.summary(at);
    let servers = record.servers(at).map(|(id, state)| (id.to_string(), balances(&state.balances)));
    json!({
        "payments": summary.payments,
        "confirmed": summary.confirmed,
        "reversed": summary.reversed,
        "paid_again": summary.paid_again,
        "at_risk": summary.at_risk,
        "refused": summary.refused,
        "pending": summary.pending,
        "median_wait_ms": summary.median_wait.map(Span::as_ms),
        "blocks": summary.blocks,
        "stale_blocks": summary.stale_blocks,
        "hashes": summary.hashes,
        "balances": balances(&summary.balances),
        "server_balances": servers.collect::<Map<_, _>>(),
    })
}

fn balances(balances: &Balances) -> Value {
    balances.iter().map(|(account, amount)| (account.to_string(), *amount)).collect()
}
