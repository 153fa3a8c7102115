//! Formats the result of `raftbank test` as text or JSON.

use super::search::{Found, Summary};
use super::{Error, Files};
use raftbank::logs::Outcome;
use raftbank_text::count;
use serde_json::{Value, json};
use std::ffi::OsString;
use std::path::Path;

/// A longer plan is left to its file.
const MAX_ITEMS_SHOWN: usize = 20;

pub fn text(summary: &Summary, files: Option<&Files>, command: &[OsString]) -> String {
    let mut paragraphs = match (&summary.found, &summary.doubt) {
        (Some(found), _) => vec![failure(found), plan(found)],
        (None, Some(doubt)) => vec![format!("Cannot tell: {doubt}.\n")],
        (None, None) => vec![format!("{}\n{}", passed(summary), coverage(summary))],
    };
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
        text += &format!("Its last notes:\n  {}\n", failure.notes.join("\n  "));
    }
    text
}

fn plan(Found { plan, items_before, .. }: &Found) -> String {
    let (name, nodes, items) = (plan.name(), count(plan.node_count().into(), "node"), plan.items());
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
    items.fold(start + ":\n", |text, item| text + &item + "\n")
}

fn passed(summary: &Summary) -> String {
    let Summary { requests, successes, election_timeout_ms, .. } = summary;
    let mode = if summary.is_lockstep { "lockstep" } else { "real time" };
    let requests = format!("{successes} of {} succeeded", count(*requests, "request"));
    if summary.seeds.is_none() {
        return format!("The plan passed in {mode}: {requests}.");
    }
    let faults: Vec<_> = summary.faults.iter().map(|kind| kind.name()).collect();
    let faults = if faults.is_empty() { "none".to_owned() } else { faults.join(", ") };
    format!(
        "No failure in {} in {mode}: {requests}.\nFaults: {faults}. Election timeout: about {election_timeout_ms} ms.",
        count(summary.runs, "run"),
    )
}

fn coverage(summary: &Summary) -> String {
    let mut text =
        "Checked: linearizable answers, progress after healing, no dead node.\n".to_owned();
    if !summary.checked.is_empty() {
        let source =
            if summary.printed > 0 { "the lines that the nodes print" } else { "messages" };
        let names: Vec<_> = summary.checked.iter().map(|it| it.name()).collect();
        text += &format!("Checked from {source}: {}.\n", names.join(", "));
    }
    if let Some((runs, reason)) = summary.answers_only.as_ref().filter(|(runs, _)| *runs > 0) {
        let scope = if *runs < summary.runs {
            format!(" in {}", count(*runs, "run"))
        } else {
            String::new()
        };
        text += &format!("Raft's invariants were not checked{scope}, because {reason}.\n");
    }
    text
}

pub fn json(summary: &Summary, files: Option<&Files>, command: &[OsString]) -> String {
    let outcome = match (&summary.found, &summary.doubt) {
        (Some(_), _) => Outcome::Broken,
        (None, Some(_)) => Outcome::CannotTell,
        (None, None) => Outcome::Holds,
    };
    let answers_only = summary.answers_only.as_ref().filter(|(runs, _)| *runs > 0);
    let result = json!({
        "verdict": outcome.name(),
        "ok": outcome == Outcome::Holds,
        "reason": summary.doubt.as_ref().filter(|_| outcome == Outcome::CannotTell),
        "failure": summary.found.as_ref().map(|found| failure_json(found, files, command)),
        "lockstep": summary.is_lockstep,
        "seeds": summary.seeds.as_ref().map(|seeds| [seeds.start, seeds.end]),
        "faults": summary.faults.iter().map(|kind| kind.name()).collect::<Vec<_>>(),
        "election_timeout_ms": summary.election_timeout_ms,
        "promises": summary.checked.iter().map(|it| it.name()).collect::<Vec<_>>(),
        "answers_only": answers_only.map(|(runs, reason)| json!({ "runs": runs, "reason": reason })),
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
        "items": found.plan.items().map(|item| item.trim_start().to_owned()).collect::<Vec<_>>(),
        "items_before": found.items_before,
        "repeats": found.repeats,
        "command": files.map(|files| repeat_command(found, files, command)),
        "log": files.map(|files| files.log.to_string_lossy()),
        "plan": files.map(|files| files.plan.to_string_lossy()),
    })
}

pub fn error_json(error: &Error) -> String {
    let verdict = Outcome::CannotTell.name();
    format!("{}\n", json!({ "verdict": verdict, "ok": false, "reason": error.to_string() }))
}

fn repeat_command(found: &Found, files: &Files, command: &[OsString]) -> String {
    let mode = if found.plan.is_lockstep() { " --lockstep" } else { "" };
    let command: Vec<_> = command.iter().map(quote).collect();
    format!("raftbank test{mode} --replay {} -- {}", quote(&files.plan), command.join(" "))
}

/// Quotes a word for a shell.
fn quote(word: impl AsRef<Path>) -> String {
    let word = word.as_ref().to_string_lossy();
    shlex::try_quote(&word).expect("an argument has no zero byte").into_owned()
}
