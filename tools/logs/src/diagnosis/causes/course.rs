//! Limits the diagnosis of students' logs to what they can show.
//!
//! A Go test disconnects and restarts servers without logging it. Lost majorities, failed elections
//! and leader changes are then the test's doing, and no evidence of a bug.
//!
//! Such a test comes from MIT's Raft course, and the *tester* is its harness.

use super::Explanation;
use crate::course::TestFacts;
use crate::course::messages::{NO_AGREEMENT, NO_LEADER};
use crate::diagnosis::run_context::{RunContext, statement};
use crate::event::{Content, EventKind, Message};
use crate::{CauseKind, Format, Health, Server, Servers};

/// The number of majorities without a win that chance cannot explain.
const UNCOUNTED_ROUNDS: usize = 3;

/// Returns the facts about the Go test that the run belongs to, if any.
pub(super) fn go_test<'a>(cx: &RunContext<'a>) -> Option<&'a TestFacts> {
    let facts = &cx.log.tests()[cx.run.test?].facts;
    let is_production = cx.log.contexts()[cx.run.events.start].format.is_production();
    (facts.is_go && !is_production).then_some(facts)
}

/// Whether `raftbank test` recorded the run with its own explanation of the failure. It also made
/// or recorded the run's crashes and cuts, so those are no causes.
pub(in crate::diagnosis) fn is_explained(cx: &RunContext) -> bool {
    let test = cx.run.test.map(|test| &cx.log.tests()[test]);
    test.is_some_and(|test| !test.facts.is_go && test.passed == Some(false))
}

/// Removes the causes that cite a guessed interpretation, or that the test may have provoked.
pub(super) fn keep_supported(cx: &RunContext, found: &mut Vec<Explanation>) {
    use CauseKind::*;
    found.retain(|explanation| {
        let mut cited = explanation.cause.shown.iter().flat_map(|statement| &statement.events);
        !cited.any(|event| is_guess(cx, *event))
    });
    if is_explained(cx) {
        found.iter_mut().for_each(|explanation| explanation.is_symptom = true);
    }
    let Some(test) = go_test(cx) else { return };
    // Before the tester gives up, it leaves a majority connected for some seconds.
    let has_waited = cx.has_passed() == Some(false) && !test.is_aborted && !test.is_unreliable;
    if cx.is_free_text() {
        *found = Vec::from_iter(if has_waited { uncounted_votes(cx) } else { None });
        return;
    }
    // An exact log keeps the causes that no test provokes, and those that outlasted that wait.
    found.retain(|explanation| match explanation.cause.kind {
        EmptyDisk => true,
        VotesUncounted | VotesRefused | SplitVotes | CommitStalled => {
            has_waited && explanation.is_current
        }
        _ => false,
    });
}

fn is_guess(cx: &RunContext, event: usize) -> bool {
    let context = &cx.log.contexts()[event];
    context.is_guess && context.format == Format::Prose
}

/// Returns the health and the headline of a Go test in free text. The headline names the last
/// leader, but not its fate: candidates after it may merely be disconnected.
pub(in crate::diagnosis) fn summarize(
    cx: &RunContext,
    causes: &[Explanation],
) -> Option<(Health, String)> {
    if go_test(cx).is_none() || !cx.is_free_text() {
        return None;
    }
    if let Some(cause) = causes.first() {
        return Some((Health::Stuck, cause.summary.text(cx)));
    }
    let health = match (cx.has_passed(), cx.leaderships().count()) {
        (Some(true), 1) => Health::Steady,
        (Some(true), 2..) => Health::Recovered,
        _ if tester_says(cx, NO_LEADER) || tester_says(cx, NO_AGREEMENT) => Health::Stuck,
        _ => Health::Unknown,
    };
    let Some(last) = cx.leaderships().next_back() else {
        return Some((health, "No line was recognised as an election win.".to_owned()));
    };
    let verb = if is_guess(cx, last.begin) { "seems to be" } else { "is" };
    let (name, in_term) = (cx.name(last.leader), cx.in_terms([last.term]));
    Some((health, format!("The last recognised leader {verb} {name}{in_term}.")))
}

/// Consecutive votes for one candidate.
struct Ballot {
    candidate: Server,
    voters: Servers,
    events: Vec<usize>,
}

/// Explains a run that ends with one majority after another, and no win. It relies on unambiguous
/// votes and on the order of the lines, but not on terms, which voters often print too early.
fn uncounted_votes(cx: &RunContext) -> Option<Explanation> {
    let events = &cx.log.events;
    let is_win = |position: &usize| matches!(events[*position].kind, EventKind::Lead { .. });
    // An earlier win shows that wins are printed, and recognised.
    let win = cx.run.events.clone().rev().find(is_win).filter(|win| !is_guess(cx, *win));
    let after = win.or_else(|| tester_says(cx, NO_LEADER).then_some(cx.run.events.start))?;

    // Group the votes since the last sign of a leader. Another candidate, or a voter's second vote,
    // begins a new election.
    let mut ballots: Vec<Ballot> = Vec::new();
    for (position, event) in (after..).zip(&events[after..cx.run.events.end]) {
        let candidate = match event.kind {
            EventKind::Sent(Message { peer, content: Content::Grant { .. }, .. }) => peer,
            // A win or a commit implies a leader, so the votes before it were counted.
            EventKind::Lead { .. } | EventKind::Commit { .. } => {
                ballots.clear();
                continue;
            }
            _ => continue,
        };
        // Late votes for the winner decide nothing.
        let is_late = ballots.is_empty() && win.is_some_and(|win| events[win].server == candidate);
        if is_guess(cx, position) || is_late && event.kind.term() <= events[after].kind.term() {
            continue;
        }
        let open = ballots.last().filter(|ballot| ballot.candidate == candidate);
        if open.is_none_or(|ballot| ballot.voters.contains(event.server)) {
            let voters = [candidate].into_iter().collect();
            ballots.push(Ballot { candidate, voters, events: Vec::new() });
        }
        let ballot = ballots.last_mut()?;
        ballot.voters.insert(event.server);
        ballot.events.push(position);
    }

    // Only the elections with a majority count.
    ballots.retain(|ballot| ballot.voters.len() > cx.run.servers.len() / 2);
    // A vote that is printed twice is still one vote.
    let term = |ballot: &Ballot| events[ballot.events[0]].kind.term();
    ballots.dedup_by(|later, earlier| {
        later.candidate == earlier.candidate && term(later) == term(earlier)
    });
    if ballots.len() < UNCOUNTED_ROUNDS {
        return None;
    }
    let names = cx.names(ballots.iter().map(|ballot| ballot.candidate).collect());
    let campaigns = ballots.len();
    let text = format!(
        "{names} had the votes of a majority in {campaigns} elections; no win was recognised."
    );
    let summary =
        format!("A majority voted for a candidate {campaigns} times, but no win was recognised.");
    let shown = vec![statement(text, ballots[0].events.iter().copied())];
    let explanation = Explanation::new(cx, CauseKind::VotesUncounted, summary, shown);
    Some(explanation.suggesting("The votes may not be counted, or not before the next timeout."))
}

fn tester_says(cx: &RunContext, message: &str) -> bool {
    let reports = go_test(cx).into_iter().flat_map(|test| &test.reports);
    let mut lines = reports.filter_map(|lines| cx.log.line(lines.start));
    lines.any(|line| line.contains(message))
}
