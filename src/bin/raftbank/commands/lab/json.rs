//! The answers of `raftbank lab` as JSON.
//!
//! Servers are named by position, S1 for the first log, whatever their typed names. Indexes are in
//! the exercise's own numbering.

use super::Exercise;
use raftbank::base::{Index, ServerId};
use raftbank::raft::Position;
use raftbank_lab::{
    Backup, Commit, Delivery, Election, Layout, Logs, Occurrence, Repair, Reply, Round, Safety,
    SafetyVerdict, Violation, words,
};
use serde_json::{Map, Value, json};

pub(super) fn answers(exercise: &Exercise) -> Value {
    let Exercise { logs, givens, .. } = exercise;
    let layout = logs.layout();
    let election = Election::new(logs, &givens.down);
    let safety = Safety::of(logs).ok();
    let occurrence = Occurrence::of(logs);
    let all = ServerId::first(logs.cluster_size() as u8);
    let votes = logs.servers().map(|server| (server.to_string(), json!(election.voters(server))));
    let entries = |verdict| safety.as_ref().map(|safety| entries(logs, safety, verdict));
    let violation = |violation: &Violation| {
        let reason = words::violation(layout, violation);
        json!({ "property": violation.property(), "reason": reason })
    };
    json!({
        "logs": logs.iter().map(|(_, log)| log).collect::<Vec<_>>(),
        "names": all.map(|server| (server.to_string(), json!(logs.name(server)))).collect::<Map<_, _>>(),
        "notation": exercise.reading.as_ref().map(|(notation, _)| notation.key()),
        "first_index": layout.first_index(),
        "servers": logs.cluster_size(),
        "servers_assumed": layout.cluster_size().is_none(),
        "term": logs.highest_term(),
        "down": givens.down,
        "electable": election.winners(),
        "maybe_electable": election.undecided(),
        "votes": votes.collect::<Map<_, _>>(),
        "safe_index": safety.as_ref().map(|safety| layout.index(safety.index())),
        "overwritable": entries(SafetyVerdict::Overwritable),
        "maybe_safe": entries(SafetyVerdict::Unknown),
        "can_occur": match occurrence {
            Occurrence::Possible(_) => "yes",
            Occurrence::OnlyLater(..) => "only in a later term",
            Occurrence::Impossible(_) => "no",
            Occurrence::Unknown => "cannot tell",
        },
        "can_occur_with_servers": occurrence.larger_cluster(logs),
        "violation": occurrence.violation().map(violation),
        "violations": occurrence.violations(logs).iter().map(violation).collect::<Value>(),
        "history": occurrence.history().map(|history| rounds_json(layout, history)),
        "commit": exercise.commit.and_then(|(_, result)| result.ok()).map(|commit| commit_json(layout, &commit)),
        "append": exercise.deliveries.iter().map(delivery_json).collect::<Value>(),
        "repairs": exercise.repairs.iter().map(|repair| repair_json(layout, repair)).collect::<Value>(),
        "fast_backup": givens.backup == Backup::Fast,
    })
}

/// Lists the entries on which [`Safety::verdict`] gives this answer.
fn entries(logs: &Logs, safety: &Safety, verdict: SafetyVerdict) -> Value {
    let describe = |entry: Position| {
        json!({
            "index": logs.layout().index(entry.index),
            "term": entry.term,
            "future": safety.overwrite(entry).map(|future| rounds_json(logs.layout(), &future)),
            "can_be_committed": safety.can_be_committed(entry),
        })
    };
    let entries = logs.distinct_entries().into_iter();
    entries.filter(|entry| safety.verdict(*entry) == verdict).map(describe).collect()
}

/// Formats a history or a future: for each term, who leads, and what it appends and replicates.
fn rounds_json(layout: &Layout, rounds: &[Round]) -> Value {
    let copy =
        |(to, end): &(ServerId, usize)| (to.to_string(), json!(layout.index(Index(*end as u64))));
    let round = |Round { term, leader, voters, appended, copies, .. }: &Round| {
        let copies: Map<_, _> = copies.iter().map(copy).collect();
        json!({ "term": term, "leader": leader, "voters": voters, "appended": appended, "copies": copies })
    };
    rounds.iter().map(round).collect()
}

fn commit_json(layout: &Layout, commit: &Commit) -> Value {
    let [index, at_most] =
        [commit.certain, commit.possible].map(|bound| bound.map(|index| layout.index(index)));
    json!({ "leader": commit.leader, "term": commit.term, "index": index, "at_most": at_most })
}

fn delivery_json(delivery: &Delivery) -> Value {
    json!({
        "follower": delivery.follower,
        "success": delivery.is_accepted(),
        "log": delivery.after[delivery.follower],
        "commit_index": delivery.commit_index,
    })
}

fn repair_json(layout: &Layout, repair: &Repair) -> Value {
    let messages = repair.exchanges.iter().map(|exchange| {
        let is_shown = exchange.previous.index > Index(0) || !layout.has_earlier_entries();
        json!({
            "prev_log_index": layout.index(exchange.previous.index),
            "prev_log_term": is_shown.then_some(exchange.previous.term),
            "entries": exchange.entries,
            "success": matches!(exchange.reply, Reply::Accepted { .. }),
        })
    });
    json!({ "leader": repair.leader, "follower": repair.follower, "messages": messages.collect::<Value>() })
}
