//! Checks each row of *Your attacks* against the record of the trace.
//!
//! This is test code. The [`Record`] is kept from the run's events alone, so it is independent of
//! the page. Each result is recognized by its words, and one that no pattern knows counts as false.

use super::record::{Record, Reign};
use super::visit;
use crate::features::attacks::{Attacker, Campaign, Outcome, Row, Score};
use crate::model::queries::faults;
use raftbank_bank::base::{Hash, Index, ServerId, Term, Time};
use raftbank_sim::sim::Simulation;
use raftbank_sim::sim::history::Branches;

pub(crate) fn score(bank: &Branches) -> Score {
    let mut campaign = Campaign::default();
    campaign.update(bank, Attacker::Visitor, None);
    campaign.panel(Attacker::Visitor).expect("an own bank has the region").score
}

pub(crate) fn check(simulation: &Simulation, record: &Record, score: &Score) -> Result<(), String> {
    let world = simulation.world();
    let may_lose = !simulation.checkers().is_clean() || faults::edits_a_disk(world.actions());
    if (score.has_lost && !may_lose) || !score.rows.is_sorted_by_key(|row| row.id) {
        return Err(format!("attacks: {score:?}"));
    }
    match score
        .rows
        .iter()
        .find(|row| is_true(simulation, record, row, score.has_lost) != Some(true))
    {
        Some(row) => Err(format!("attacks: {row:?}")),
        None => Ok(()),
    }
}

/// Judges one row. Returns `None` if it names an action, a leader or a server that there is not.
fn is_true(simulation: &Simulation, record: &Record, row: &Row, has_lost: bool) -> Option<bool> {
    let world = simulation.world();
    // A loss is worded by the queries that their own tests check.
    if row.outcome == Outcome::Lost || (has_lost && row.outcome == Outcome::Open) {
        return Some(true);
    }

    // A row's id is the turn of its action: the number of steps and actions up to and including it.
    let mut actions = world.actions().iter().zip(1_u64..);
    let (action, _) = actions.find(|(action, count)| Some(action.after_steps + count) == row.id)?;
    let at = action.at;
    let old = match row.description.split_once(", the leader") {
        Some((start, _)) => Some(reign_at(record, server(start.rsplit(' ').next()?)?, at)?),
        None => None,
    };
    let result = row.result.replace('\u{a0}', " ");
    let is_elected = |name: &str, delay: &dyn Fn(u64) -> bool| {
        let mut later = record.reigns.iter().filter(|reign| reign.from >= at);
        later.any(|reign| Some(reign.leader) == server(name) && delay(reign.from.since(at).0))
    };
    Some(match result.split(' ').collect::<Vec<_>>()[..] {
        // This score was made at this moment, so a survival needs a leader now.
        _ if row.outcome == Outcome::Survived && record.running.values().all(Option::is_none) => {
            false
        }
        [name, "was", "elected", seconds, "s", "later.", ref payment @ ..] => {
            let micros = (seconds.parse::<f64>().ok()? * 1e6).round() as u64;
            let mut requests = world.clients().flat_map(|client| client.requests());
            let is_paid = requests.any(|state| {
                state.submitted_at == at && record.committed.contains(&state.request.id)
            });
            is_elected(name, &|delay| micros.abs_diff(delay) <= 50_000)
                && (payment.is_empty() || is_paid)
        }
        [payments, _, "was" | "were", "recovered", ..] => {
            record.reigns.iter().any(|reign| reign.from > at)
                && payments.parse::<usize>().ok()? <= record.committed.len()
        }
        ["The", "chain", "forked.", ..] => {
            let term = old?.term;
            blocks_of(record, term).any(|(index, hash)| {
                !record.applied.contains(&hash) && rivals(record, term, index).next().is_some()
            })
        }
        ["The", "leader", "replaced", "block", index, ..] => {
            let index = Index(index.parse().ok()?);
            record.logged.iter().any(|(_, at, hash)| *at == index && !record.applied.contains(hash))
        }
        [name, "checked", "its", "disk,", ..] => {
            let forged = server(name)?;
            record.refusals.iter().any(|(id, when)| *id == forged && *when >= at)
        }
        [name, "own", "signatures", ..] => {
            let liar = server(name.strip_suffix("’s")?)?;
            simulation.checkers().accountability()?.lies().any(|(_, lie)| lie.liar == liar)
        }
        ["No", "money", "was", "lost."] => true,
        ["No", "result", "yet."] => row.outcome == Outcome::Open,
        ["An", "invariant", ..] => !simulation.checkers().is_clean(),
        _ => false,
    })
}

fn server(name: &str) -> Option<ServerId> {
    name.parse().ok()
}

fn reign_at(record: &Record, leader: ServerId, at: Time) -> Option<&Reign> {
    record.reigns.iter().rfind(|reign| {
        reign.leader == leader && reign.from <= at && reign.until.is_none_or(|until| until >= at)
    })
}

fn blocks_of(record: &Record, term: Term) -> impl Iterator<Item = (Index, Hash)> {
    let of_term = record.logged.iter().filter(move |(of, ..)| *of == term);
    of_term.map(|(_, index, hash)| (*index, *hash))
}

/// Lists the blocks of later terms at an index.
fn rivals(record: &Record, term: Term, index: Index) -> impl Iterator<Item = Hash> {
    let later = record.logged.iter().filter(move |(of, at, _)| *of > term && *at == index);
    later.map(|(.., hash)| *hash)
}

#[test]
fn a_false_result_is_found() {
    let mut rows = 0;
    for seed in 100..110 {
        visit(seed, |bank, record, page| {
            let Some(row) = page.attacks.rows.last() else { return true };
            for result in [
                "S1 was elected 999.0 s later.",
                "The leader replaced block 99999 on S1.",
                "S1 did something that no check knows.",
            ] {
                let row = Row { result: result.into(), outcome: Outcome::Survived, ..row.clone() };
                let mut score = page.attacks.clone();
                score.rows = vec![row];
                assert!(check(bank.shown(), record, &score).is_err(), "{result}");
            }
            rows += 1;
            false
        });
    }
    assert!(rows > 0);
}
