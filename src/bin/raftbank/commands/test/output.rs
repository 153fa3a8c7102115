//! Formats the result of `raftbank test` as text or JSON.
//!
//! A failure is shown with its evidence, its plan and the command that repeats it. A pass is shown
//! with what was tested and what was not. *Notes* are the lines of a node's standard error.

use super::summary::{Found, Limit, Summary};
use super::{Error, Files};
use raftbank::logs::{self, Outcome};
use raftbank_tester::{FaultKind, Property};
use raftbank_text::{count, count_irregular};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::path::Path;

/// A longer plan is left to its file.
const MAX_ITEMS_SHOWN: usize = 20;

pub(super) fn text(summary: &Summary, files: Option<&Files>, command: &[OsString]) -> String {
    let mut paragraphs = match (&summary.found, &summary.doubt) {
        (Some(found), _) => vec![failure(found), plan(found)],
        (None, Some(doubt)) if summary.runs == 0 => vec![format!("Cannot tell: {doubt}.\n")],
        (None, doubt) => vec![
            doubt.as_ref().map_or_default(|doubt| format!("Cannot tell: {doubt}.\n")),
            limits(summary),
            passed(summary) + &faults(summary) + &leaders(summary) + &coverage(summary),
        ],
    };
    paragraphs.retain(|paragraph| !paragraph.is_empty());
    paragraphs.extend(summary.notices.iter().map(|notice| format!("{notice}\n")));
    if let Some((found, files)) = summary.found.as_ref().zip(files) {
        let repeat = if found.repeats { "Repeat it" } else { "Try the same plan again" };
        paragraphs.push(format!(
            "{repeat}:\n  {}\nSee it in the page:\n  raftbank check --open {}\n",
            repeat_command(found, files, command),
            quote(&files.log),
        ));
    }
    paragraphs.join("\n")
}

fn failure(Found { failure, .. }: &Found) -> String {
    let mut text = format!("{}\n\n", failure.text);
    for (number, line) in &failure.evidence {
        text += &format!("  line {number:<5} {line}\n");
    }
    if let Some(input) = &failure.last_input {
        text += &format!("\nIts last input:\n  {input}\n");
    }
    if !failure.notes.is_empty() {
        let title =
            if failure.last_input.is_some() { "Its last notes" } else { "\nA node had printed" };
        text += &format!("{title}:\n  {}\n", failure.notes.join("\n  "));
    }
    text
}

/// Says how far the plan shrank, and lists its items if they are few.
fn plan(Found { plan, items_before, .. }: &Found) -> String {
    let name = plan.name();
    let nodes = count(plan.node_count().into(), "node");
    let items = plan.items();
    let size = match items.len() {
        0 => "no fault is needed".to_owned(),
        length if length == *items_before => {
            format!("the plan has {}", count(length, "item"))
        }
        length => format!("the plan shrank from {items_before} items to {length}"),
    };
    let start = format!("This was {name}, with {nodes}; {size}");
    if !(1..=MAX_ITEMS_SHOWN).contains(&items.len()) {
        return start + ".\n";
    }
    items.fold(start + ":\n", |text, line| text + &line + "\n")
}

/// Says what was not checked, and why.
fn limits(summary: &Summary) -> String {
    let limits = [
        (&summary.answers_only, "Raft's invariants were not checked"),
        (&summary.elections_only, "Only elections, not logs, were checked from messages"),
        (&summary.unknown_messages, "Some votes and acknowledgements may have gone unchecked"),
    ];
    let describe = |(limit, start): (&Limit, &str)| {
        let (runs, reason) = limit.get()?;
        let scope = (runs < summary.runs).then(|| format!(" in {}", count(runs, "run")));
        Some(format!("{start}{}, because {reason}.\n", scope.unwrap_or_default()))
    };
    limits.into_iter().filter_map(describe).collect()
}

fn passed(summary: &Summary) -> String {
    let runs = count(summary.runs, "run");
    let start = match (&summary.doubt, &summary.seeds) {
        (Some(_), _) => runs,
        (None, Some(_)) => format!("No failure in {runs}"),
        (None, None) => "The plan passed".to_owned(),
    };
    let mode = if summary.is_lockstep { "lockstep" } else { "real time" };
    let requests = count(summary.requests, "request");
    format!("{start} in {mode}: {} of {requests} succeeded.\n", summary.successes)
}

fn faults(Summary { faults, effects, .. }: &Summary) -> String {
    let describe = |(kind, number): (&FaultKind, &usize)| match kind {
        FaultKind::Crash => count_irregular(*number, "crash", "crashes"),
        _ => format!("{} ({})", kind.name(), count(*number, "message")),
    };
    let none = effects.is_empty().then(|| "none".to_owned());
    let idle = faults.iter().filter(|kind| !effects.is_empty() && !effects.contains_key(kind));
    line("Faults that took effect", effects.iter().map(describe).chain(none))
        + &line("Faults without effect", idle.map(|kind| kind.name()))
}

fn leaders(summary: &Summary) -> String {
    let changes = match summary.leader_changes {
        None => "No leader was seen in the messages".to_owned(),
        Some(0) => "The leader never changed, so failover was not tested".to_owned(),
        Some(changes) => format!("The leader changed {}", count(changes, "time")),
    };
    let timeout = match (summary.election_timeout_ms, summary.is_timeout_assumed) {
        (ms, true) => format!("not measured; {ms} ms is assumed (--election-timeout sets it)"),
        (ms, false) => format!("about {ms} ms"),
    };
    format!("{changes}. Election timeout: {timeout}.\n")
}

/// Lists the invariants by the source of their evidence, and those that had none.
fn coverage(Summary { checked, inferred, doubt, .. }: &Summary) -> String {
    if doubt.is_some() {
        return String::new();
    }
    let names =
        |label, set: &BTreeSet<Property>| line(label, set.iter().map(|property| property.name()));
    // Messages can never show a term or a commit index that goes back, so that invariant is not
    // listed as lacking evidence.
    let raft = logs::Property::ALL.into_iter();
    let raft = raft.filter(|property| *property != logs::Property::MonotonicTermsAndIndexes);
    let all = raft.map(Property::Raft).chain([Property::MajorityElects, Property::PreviousEntry]);
    let unchecked =
        all.filter(|property| !checked.is_empty() && !checked.contains(property)).collect();
    "Checked: linearizable answers, progress after healing, no dead node.\n".to_owned()
        + &names("Checked from messages", inferred)
        + &names("Checked from the lines that the nodes print", &(checked - inferred))
        + &names("No evidence for", &unchecked)
}

/// Lists items after a label, or returns nothing if there are none.
fn line(label: &str, items: impl Iterator<Item = impl Into<String>>) -> String {
    let items: Vec<String> = items.map(Into::into).collect();
    if items.is_empty() { String::new() } else { format!("{label}: {}.\n", items.join(", ")) }
}

pub(super) fn json(summary: &Summary, files: Option<&Files>, command: &[OsString]) -> String {
    let outcome = summary.outcome();
    let limit =
        |limit: &Limit| limit.get().map(|(runs, why)| json!({ "runs": runs, "reason": why }));
    let effects: BTreeMap<_, _> =
        summary.effects.iter().map(|(kind, number)| (kind.name(), number)).collect();
    let result = json!({
        "verdict": outcome.name(),
        "ok": outcome == Outcome::Holds,
        "reason": summary.doubt.as_ref().filter(|_| outcome == Outcome::CannotTell),
        "failure": summary.found.as_ref().map(|found| failure_json(found, files, command)),
        "lockstep": summary.is_lockstep,
        "seeds": summary.seeds.as_ref().map(|seeds| [seeds.start, seeds.end]),
        "faults": summary.faults.iter().map(|kind| kind.name()).collect::<Vec<_>>(),
        "election_timeout_ms": summary.election_timeout_ms,
        "election_timeout_assumed": summary.is_timeout_assumed,
        "promises": summary.checked.iter().map(|property| property.name()).collect::<Vec<_>>(),
        "answers_only": limit(&summary.answers_only),
        "elections_only": limit(&summary.elections_only),
        "unknown_messages": limit(&summary.unknown_messages),
        "effects": effects,
        "leader_changes": summary.leader_changes,
        "runs": summary.runs,
        "steps": summary.steps,
        "requests": summary.requests,
        "successes": summary.successes,
        "seconds": summary.elapsed.as_secs_f64(),
        "notices": summary.notices,
    });
    format!("{result}\n")
}

fn failure_json(found: &Found, files: Option<&Files>, command: &[OsString]) -> Value {
    let failure = &found.failure;
    let evidence =
        failure.evidence.iter().map(|(line, text)| json!({ "line": line, "text": text }));
    json!({
        "property": failure.property.name(),
        "text": failure.text,
        "at_ms": failure.at_ms,
        "evidence": evidence.collect::<Vec<_>>(),
        "last_input": failure.last_input,
        "notes": failure.notes,
        "seed": found.seed,
        "items": found.plan.items().map(|line| line.trim_start().to_owned()).collect::<Vec<_>>(),
        "items_before": found.items_before,
        "repeats": found.repeats,
        "command": files.map(|files| repeat_command(found, files, command)),
        "log": files.map(|files| files.log.to_string_lossy()),
        "plan": files.map(|files| files.plan.to_string_lossy()),
    })
}

pub(super) fn error_json(error: &Error) -> String {
    let verdict = Outcome::CannotTell.name();
    format!("{}\n", json!({ "verdict": verdict, "ok": false, "reason": error.to_string() }))
}

fn repeat_command(found: &Found, files: &Files, command: &[OsString]) -> String {
    let mode = if found.plan.is_lockstep() { " --lockstep" } else { "" };
    let command: Vec<_> = command.iter().map(quote).collect();
    format!("raftbank test{mode} --replay {} -- {}", quote(&files.plan), command.join(" "))
}

/// Quotes a word for a shell.
pub(super) fn quote(word: impl AsRef<Path>) -> String {
    let word = word.as_ref().to_string_lossy();
    shlex::try_quote(&word).expect("an argument has no zero byte").into_owned()
}
