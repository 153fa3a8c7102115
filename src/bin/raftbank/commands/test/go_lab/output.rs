//! Formats the result of `raftbank test --go-test` as text or JSON.
//!
//! That command runs the tests of a student's Raft lab, and checks the recorded RPCs. A failure may
//! have a *complaint* (the course's reason for failing the test), a *violation* of an invariant in
//! the RPCs, and *observations* on what the RPCs show, the first of which only describes the
//! network.

use super::Files;
use super::summary::{Failure, Summary};
use crate::commands::test::output::quote;
use raftbank::logs::Outcome;
use raftbank_tester::go_lab::Statement;
use raftbank_text::{count, count_irregular};
use serde_json::{Value, json};
use std::collections::BTreeSet;

const MAX_OTHERS_SHOWN: usize = 5;

pub(super) fn text(summary: &Summary, files: Option<&Files>) -> String {
    let mut paragraphs = match (summary.main_failure(), summary.doubt()) {
        (Some(main), _) => {
            // The test that Ctrl-C ended is shown too, since it may be the one that hung.
            let last = summary.failures.last();
            let interrupted = last.filter(|last| last.is_interrupted && !main.is_interrupted);
            let others = interrupted.map_or_default(failure);
            [failure(main), others, vec![totals(summary, main)]].concat()
        }
        (None, Some(doubt)) => vec![format!("Cannot tell: {doubt}.\n")],
        (None, None) => {
            let runs = count(summary.runs(), "test run");
            vec![format!("{runs} passed, and the RPCs prove no violation.\n")]
        }
    };
    paragraphs.push(coverage(summary));
    if let Some(Files { log, output }) = files {
        let mut text = format!("The test's output is in {}.", quote(output));
        if let Some(log) = log {
            text += &format!(" See the run in the page:\n  raftbank check --open {}", quote(log));
        }
        paragraphs.push(text + "\n");
    }
    paragraphs.retain(|paragraph| !paragraph.is_empty());
    paragraphs.join("\n")
}

/// Returns three paragraphs: the course's verdict, ours on safety, and what the RPCs show.
fn failure(failure: &Failure) -> Vec<String> {
    // The general advice on a complaint is left out if the RPCs lead to a more specific one.
    let is_explained = failure.violation.is_some() || failure.observations.len() > 1;
    let verdict = match &failure.complaint {
        Some(complaint) if is_explained => format!("{}\n", complaint.text),
        Some(complaint) => format!("{}\n{}", complaint.text, advice(complaint.next.as_deref())),
        None => format!("{} passed, but its RPCs violate an invariant.\n", failure.test),
    };
    let safety = match &failure.violation {
        Some(violation) => {
            format!("First violation ({}): {}", violation.name, statement(violation))
        }
        None if failure.is_checked => {
            "Its RPCs prove no violation. Start, applyCh and the persister are not recorded.\n"
                .to_owned()
        }
        None => {
            "Cannot tell whether the invariants held: the run has no RPC that could be checked.\n"
                .to_owned()
        }
    };
    vec![verdict, safety, failure.observations.iter().map(statement).collect()]
}

fn statement(Statement { text, evidence, next, .. }: &Statement) -> String {
    let lines: String =
        evidence.iter().map(|(at_ms, line)| format!("  {at_ms:>6} ms  {line}\n")).collect();
    format!("{text}\n{lines}{}", advice(*next))
}

fn advice(next: Option<&str>) -> String {
    next.map_or_default(|next| format!("Look next: {next}\n"))
}

/// Counts the failures, and quotes one of each other kind.
fn totals(summary: &Summary, main: &Failure) -> String {
    let failures = || summary.failures.iter();
    let violations = failures().filter(|failure| failure.violation.is_some()).count();
    let runs = count(summary.runs(), "test run");
    let failed = summary.failed_runs();

    // Failures are of one kind if their headlines have the same name, and the course failed the
    // same test in both, or none.
    let kind = |run: &Failure| (run.complaint.as_ref().map(|_| run.test.clone()), headline(run).0);
    let mut shown = BTreeSet::from([kind(main)]);
    let others = failures().filter(|other| !other.is_interrupted && shown.insert(kind(other)));
    let line = |other: &Failure| format!("  {}: {}\n", other.test, headline(other).1);
    let others: String = others.take(MAX_OTHERS_SHOWN).map(line).collect();
    let more = if others.is_empty() { "" } else { " Among the others:" };
    format!("Of {runs}, {failed} failed and {violations} violated an invariant.{more}\n{others}")
}

fn coverage(Summary { activity, checked, notices, .. }: &Summary) -> String {
    let mut text: String = notices.iter().map(|notice| format!("{notice}\n")).collect();
    if activity.rpcs > 0 {
        text += &format!(
            "Recorded: {} ({} lost), {} with a leader, {}.\n",
            count(activity.rpcs, "RPC"),
            activity.lost_rpcs,
            count(activity.leaders, "term"),
            count_irregular(activity.crashes, "crash", "crashes"),
        );
    }
    if !checked.is_empty() {
        text += &format!("Checked: {}.\n", Vec::from_iter(checked.iter().copied()).join(", "));
    }
    text
}

/// Returns the name and the text of the most specific statement about a failure.
fn headline(failure: &Failure) -> (&'static str, &str) {
    match (main_statement(failure), &failure.complaint) {
        (Some(statement), _) => (statement.name, &*statement.text),
        (None, Some(complaint)) => (complaint.kind.name(), &*complaint.text),
        (None, None) => ("", ""),
    }
}

fn main_statement(failure: &Failure) -> Option<&Statement> {
    // The first observation only describes the network.
    failure.violation.as_ref().or(failure.observations.get(1))
}

pub(super) fn json(summary: &Summary, files: Option<&Files>) -> String {
    let main = summary.main_failure().map(|failure| {
        let mut object = failure_json(failure);
        let log = files.and_then(|files| files.log.as_ref());
        object["log"] = json!(log.map(|log| log.to_string_lossy()));
        object["output"] = json!(files.map(|files| files.output.to_string_lossy()));
        object
    });
    let result = json!({
        "verdict": summary.outcome().name(),
        "ok": summary.outcome() == Outcome::Holds,
        "reason": summary.doubt(),
        "failure": main,
        "failures": summary.failures.iter().map(failure_json).collect::<Vec<_>>(),
        "runs": summary.runs(),
        "failed_runs": summary.failed_runs(),
        "promises": summary.checked,
        "recorded": summary.activity,
        "largest_recording_bytes": summary.largest_recording_bytes,
        "notices": summary.notices,
    });
    format!("{result}\n")
}

fn failure_json(failure: &Failure) -> Value {
    let (property, text) = headline(failure);
    let observations = failure.observations.iter().map(|seen| {
        json!({ "name": seen.name, "text": seen.text, "evidence": evidence_json(seen), "next": seen.next })
    });
    json!({
        "test": failure.test,
        "run": failure.run,
        "interrupted": failure.is_interrupted,
        "passed": failure.complaint.is_none(),
        "tester": failure.complaint.as_ref().map(|complaint| &complaint.text),
        "is_violation": failure.violation.is_some(),
        "property": property,
        "text": text,
        "evidence": main_statement(failure).map_or_default(evidence_json),
        "next": main_statement(failure).and_then(|statement| statement.next),
        "observations": observations.collect::<Vec<_>>(),
    })
}

fn evidence_json(statement: &Statement) -> Vec<Value> {
    statement.evidence.iter().map(|(at_ms, text)| json!({ "at_ms": at_ms, "text": text })).collect()
}
