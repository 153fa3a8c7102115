//! The report's paragraphs on what happened in a run, and why.
//!
//! A log can hold several runs of a cluster, each with its own [`Diagnosis`]. One run is described
//! in full, and the others get a line each.

use super::quote::{self, place};
use super::{FULL, Limits};
use raftbank::logs::{Analysis, Diagnosis, Log, Statement};
use raftbank_text::{count, list};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// Describes one run: its headline, the account of its steps, and its causes with their evidence.
pub(super) fn paragraphs(analysis: &Analysis, run: usize, limits: Limits) -> Vec<String> {
    let log = &analysis.report.log;
    let Diagnosis { headline, account, causes, .. } = &analysis.diagnoses[run];
    let title =
        if analysis.diagnoses.len() > 1 { run_name(log, run) + ": " } else { String::new() };
    let mut paragraphs = vec![format!("{title}{headline}\n"), steps(log, account, limits.steps)];
    // The advice on a violation or a failed test comes first.
    let has_advice = !analysis.report.findings.is_empty()
        || analysis.tester_findings.iter().any(|finding| finding.next_step.is_some());
    let label = if has_advice { "Also look at" } else { "Look next" };
    for cause in causes.iter().take(limits.causes) {
        let mut quoted = BTreeSet::new();
        let mut text: String =
            cause.shown.iter().map(|shown| evidence(log, shown, limits, &mut quoted)).collect();
        text.extend(cause.suggests.iter().map(|guess| format!("This suggests: {guess}\n")));
        paragraphs.push(format!("The log shows:\n{text}{label}: {}\n", cause.next_step));
    }

    // A cause beyond the limit gets only its first statement.
    let others = causes.iter().skip(limits.causes).filter_map(|cause| cause.shown.first());
    paragraphs.push(others.map(|statement| format!("Also: {}\n", cited(log, statement))).collect());
    paragraphs.push(other_runs(analysis, run, limits));
    paragraphs
}

/// Lists the account's steps. Of too many, it keeps the first and the last ones.
fn steps(log: &Log, account: &[Statement], most: usize) -> String {
    if account.is_empty() || most == 0 {
        return String::new();
    }
    let line = |step: &Statement| {
        let time = step.events.first().and_then(|event| log.contexts()[*event].time);
        let time = time.map_or_default(|time| format!("{time}  "));
        format!("  {time}{}\n", cited(log, step))
    };
    let mut lines: Vec<_> = account.iter().map(line).collect();
    if lines.len() > most {
        let omitted = lines.len() - most + 1;
        lines.splice(most / 2..most / 2 + omitted, [format!("  … {omitted} more steps\n")]);
    }
    format!("What happened\n{}", lines.concat())
}

/// Formats a statement with the place of its first line.
fn cited(log: &Log, statement: &Statement) -> String {
    match statement.events.first() {
        Some(event) => format!("{} ({})", statement.text, place(log, log.events[*event].line)),
        None => statement.text.clone(),
    }
}

/// Formats a statement with its lines, except for those that are already `quoted`.
fn evidence(
    log: &Log,
    statement: &Statement,
    limits: Limits,
    quoted: &mut BTreeSet<u32>,
) -> String {
    if limits.quotes == 0 {
        return format!("  {}\n", cited(log, statement));
    }
    let mut text = format!("  {}\n", statement.text);
    let events = statement.events.iter().copied().take(limits.quotes);
    for event in events.filter(|event| quoted.insert(log.events[*event].line)) {
        text += &quote::event(log, ' ', event, limits);
        // The default report does not say how the lines of a production system, such as etcd, were
        // read.
        if limits == FULL || !log.contexts()[event].format.is_production() {
            text.extend(quote::reading(log, event));
        }
    }
    text
}

fn run_name(log: &Log, run: usize) -> String {
    log.runs()[run].name.clone().unwrap_or_else(|| format!("Run {}", run + 1))
}

/// Lists the other runs, least healthy first.
fn other_runs(analysis: &Analysis, main: usize, limits: Limits) -> String {
    let mut runs: Vec<_> = (0..analysis.diagnoses.len()).filter(|run| *run != main).collect();
    runs.sort_by_key(|run| Reverse(analysis.diagnoses[*run].health));
    let line = |run: &usize| {
        format!("{}: {}\n", run_name(&analysis.report.log, *run), analysis.diagnoses[*run].headline)
    };
    let mut text: String = runs.iter().take(limits.items).map(line).collect();
    if runs.len() > limits.items {
        text += &totals(&analysis.diagnoses);
    }
    text
}

/// Counts the runs by their health, and names the most common main cause.
fn totals(diagnoses: &[Diagnosis]) -> String {
    let healths = frequencies(diagnoses.iter().map(|run| run.health));
    let healths =
        healths.into_iter().rev().map(|(health, runs)| format!("{runs} {}", health.name()));
    let mut text = format!("{} in all: {}.", count(diagnoses.len(), "run"), list(healths));
    let causes = frequencies(diagnoses.iter().filter_map(|run| Some(run.causes.first()?.kind)));
    if let Some((cause, runs @ 2..)) = causes.into_iter().max_by_key(|(_, runs)| *runs) {
        text += &format!(" The main cause in {runs} of them is '{}'.", cause.name());
    }
    text + " --json lists them all.\n"
}

fn frequencies<T: Ord>(keys: impl Iterator<Item = T>) -> BTreeMap<T, usize> {
    let mut counts = BTreeMap::new();
    keys.for_each(|key| *counts.entry(key).or_default() += 1);
    counts
}
