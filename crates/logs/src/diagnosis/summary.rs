//! Determines a run's [`Health`] and writes the headline of its diagnosis.

use super::case::{Case, times};
use super::causes::{Explanation, LeaderLoss, attempts};
use super::{CauseKind, Health};
use crate::read::time::SECOND_US;
use crate::{Server, Servers};

/// A run is unstable after this many unplanned leader changes, each after a short tenure.
const UNSTABLE_CHANGES: usize = 3;
const SHORT_TENURE_US: u64 = 600 * SECOND_US;

/// A leader that has lasted this many times the median tenure counts as stable.
const SETTLED_FACTOR: u64 = 5;

const NO_REASON: &str = "The log does not tell why.";
const NO_VICTORY: &str = "No line was read as a victory; a LEAD pattern can name one.";

pub(super) fn summarize(
    case: &Case,
    downfalls: &[Option<LeaderLoss>],
    causes: &[Explanation],
) -> (Health, String) {
    let health = health(case, downfalls, causes);
    let is_relevant = |it: &&Explanation| it.is_current || health != Health::Stuck;
    let cause = causes.iter().find(is_relevant).map(|it| it.summary.as_str());
    let (state, reason) = match health {
        Health::Stuck => (stuck(case), cause.or(Some(NO_REASON))),
        Health::Unstable => (unstable(case), cause.or(Some(NO_REASON))),
        Health::Recovered => {
            let why = "The log does not tell why the leader changed.";
            (
                ending(case),
                cause
                    .or(Some(why)
                        .filter(|_| case.leaderships().count() > 1 && rival(case).is_none())),
            )
        }
        Health::Unknown if case.may_miss_victories => (ending(case), Some(NO_VICTORY)),
        Health::Steady | Health::Unknown => (ending(case), cause),
    };
    let Some(reason) = reason else { return (health, state) };
    let mut names = case.run.servers.iter().map(|server| format!("{} ", case.name(server)));
    let subject = names.find(|name| state.starts_with(name) && !state.contains(" and "));
    match subject.and_then(|name| reason.strip_prefix(&name)).filter(|it| !it.starts_with("and ")) {
        Some(rest) => (health, format!("{state} It {rest}")),
        None => (health, format!("{state} {reason}")),
    }
}

fn health(case: &Case, downfalls: &[Option<LeaderLoss>], causes: &[Explanation]) -> Health {
    let is_cleared = case.is_free_text() && case.has_passed() == Some(true);
    if !is_cleared && is_stuck(case, causes) {
        return Health::Stuck;
    }
    if !is_cleared && is_unstable(case, downfalls) {
        return Health::Unstable;
    }
    let has_led_to_the_end = case.has_shut_down() && case.last_era().leadership.is_some();
    if case.incumbent().is_none() && !has_led_to_the_end {
        return Health::Unknown;
    }
    let is_planned = downfalls.iter().flatten().all(|it| *it == LeaderLoss::Transfer)
        && causes.iter().all(|it| it.cause.kind == CauseKind::PlannedTransfer);
    if is_planned { Health::Steady } else { Health::Recovered }
}

fn is_stuck(case: &Case, causes: &[Explanation]) -> bool {
    if case.may_miss_victories && case.incumbent().is_none() {
        return false;
    }
    let has = |kind| causes.iter().any(|it| it.is_current && it.cause.kind == kind);
    if has(CauseKind::MajorityLost) || has(CauseKind::CommitStalled) {
        return true;
    }
    let era = case.last_era();
    if era.vacant_from.is_none() || case.has_shut_down() {
        return false;
    }
    // A commit implies a leader, even if no line names it.
    let commit = case.history.commit.map(|(_, event)| event);
    let rounds = era.failed.iter().copied().filter(|round| Some(round.begin) > commit);
    let rounds = rounds.filter(|round| round.is_own || round.term > 0);
    let needed = if case.history.format.is_production() { 2 } else { 3 };
    attempts(rounds) >= needed || has(CauseKind::Unanswered)
}

fn is_unstable(case: &Case, downfalls: &[Option<LeaderLoss>]) -> bool {
    // Free text seldom shows that the test stopped or disconnected a leader.
    let may_be_tested = case.is_free_text() && case.has_passed() != Some(false);
    let tenures = case.eras.iter().zip(downfalls).filter_map(|(era, downfall)| {
        let is_intended = matches!(downfall, Some(LeaderLoss::Transfer | LeaderLoss::Stopped))
            || may_be_tested && *downfall == Some(LeaderLoss::Unexplained);
        Some(case.elapsed_us(era.leadership?.begin, era.next?.begin)).filter(|_| !is_intended)
    });
    let mut tenures: Vec<_> = tenures.filter(|us| *us < SHORT_TENURE_US).collect();
    tenures.sort_unstable();
    let Some(last) = case.last_era().leadership.filter(|_| tenures.len() >= UNSTABLE_CHANGES)
    else {
        return false;
    };
    let usual_us = tenures[tenures.len() / 2];
    case.elapsed_us(last.begin, case.last_event()) <= usual_us * SETTLED_FACTOR
}

fn stuck(case: &Case) -> String {
    let era = case.last_era();
    let Some(from) = era.vacant_from else {
        return match era.leadership {
            Some(it) => {
                format!("{} leads{}, but cannot commit.", case.name(it.leader), case.term(it.term))
            }
            None => "No leader can be elected at the end.".to_owned(),
        };
    };
    let span = case.span(from, case.last_event());
    let since = span.map_or("at the end".to_owned(), |span| format!("for the last {span}"));
    // Servers that the log does not show may have elected a leader among themselves.
    let mut known: Servers = case.stopped();
    known.extend(era.challengers.iter());
    known.extend(era.leadership.filter(|it| it.end.is_some()).map(|it| it.leader));
    let is_whole = case.run.speakers.len() > 1
        && (case.is_blocking(known) || case.run.servers.is_subset(case.run.speakers));
    match era.challengers.len() {
        1 if !is_whole => format!("{} had no leader {since}.", case.names(era.challengers)),
        _ => format!("No leader {since}."),
    }
}

fn unstable(case: &Case) -> String {
    let span = case.lasting("in", case.run.events.start, case.last_event());
    format!("{} leaderships{span}.", case.leaderships().count())
}

/// Returns the previous leader, if the log gives it the same term as the last one.
fn rival(case: &Case) -> Option<Server> {
    let mut latest = case.leaderships().rev();
    let (last, before) = (latest.next()?, latest.next()?);
    (last.term > 0 && last.term == before.term && last.leader != before.leader)
        .then_some(before.leader)
}

/// Describes the end of a run that is neither stuck nor unstable.
fn ending(case: &Case) -> String {
    let era = case.last_era();
    let Some(last) = era.leadership else {
        return match era.failed.last().filter(|_| era.vacant_from.is_some()) {
            Some(round) => format!(
                "{} stood for election{}{}.",
                case.names(era.challengers),
                case.in_terms(era.failed.iter().filter(|_| !round.is_pre_vote).map(|it| it.term)),
                if case.may_miss_victories { "" } else { "; the log shows no winner" }
            ),
            None => "The log does not show who led.".to_owned(),
        };
    };
    let (name, term) = (case.name(last.leader), case.term(last.term));
    if let Some(rival) = rival(case) {
        return format!(
            "{} and then {name} became leader; the log gives{term} for both.",
            case.name(rival)
        );
    }
    match (case.incumbent(), case.leaderships().count() - 1) {
        (Some(_), 0) if last.term == 0 => format!("{name} is the leader."),
        (Some(_), 0) => format!("{name} leads{term}."),
        (Some(_), changes) => {
            format!("The leader changed {}, and {name} leads{term} at the end.", times(changes))
        }
        (None, _) if case.has_shut_down() => format!("{name} led{term} until the servers stopped."),
        (None, _) if case.may_miss_victories => format!("{name} led{term}."),
        (None, _) => format!("{name} led{term}; the log ends before it shows a successor."),
    }
}
