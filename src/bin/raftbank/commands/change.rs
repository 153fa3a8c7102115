//! `raftbank change`: searches for a run that breaks a changed Raft.
//!
//! The user edits a script of the paper's Figure 2, and [`search`] runs it. This module reads the
//! script from a file or a link, and prints the failing run step by step.

use crate::support::interrupt::{self, Interrupt, PARTIAL};
use crate::support::names;
use crate::support::open_run::display_name;
use crate::support::playable::{self, PlayableError};
use crate::support::source::{self, SourceError};
use crate::support::terminal::{self, Progress, errln};
use clap::Args;
use raftbank::input::{Fragment, repair_fragment};
use raftbank_change::{
    FIGURE_2, Failure, LIMITS, LinkError, Mistake, Moment, Report, script_of_link, search,
};
use raftbank_text::{list_with, thousands};
use serde_json::json;
use std::process::ExitCode;

const NO_FAILURE: u8 = 0;
const FAILURE: u8 = 1;
const UNREADABLE: u8 = 2;

#[derive(Args)]
pub(super) struct Arguments {
    #[arg(required_unless_present = "print", help = file_help())]
    file: Option<String>,
    /// Prints the unchanged script, to start from.
    #[arg(long, conflicts_with_all = ["file", "json", "seed"])]
    print: bool,
    /// Determines the random runs: the same script and seed give the same result. The page uses 0.
    #[arg(long, value_name = "NUMBER", default_value_t = 0)]
    seed: u64,
    /// Prints the result as one line of JSON.
    #[arg(long)]
    json: bool,
}

fn file_help() -> String {
    let names = list_with(names::changes(), "or");
    format!("A script ('-' reads standard input), a link, or a prepared change: {names}")
}

#[derive(Debug, thiserror::Error)]
enum ChangeError {
    #[error("cannot read it: {0}")]
    Source(#[from] SourceError),
    #[error(transparent)]
    OtherLink(#[from] PlayableError),
    #[error("cannot open the link: {0}")]
    Link(#[from] LinkError),
    #[error("there is no prepared change of that name. Did you mean '{0}'?")]
    Misspelt(&'static str),
    #[error(transparent)]
    Mistake(#[from] Mistake),
}

/// Searches, and prints the result. Without a file, `--print` was given: it prints the script.
pub(super) fn main(arguments: &Arguments) -> ExitCode {
    let Some(file) = &arguments.file else {
        terminal::print(FIGURE_2);
        return ExitCode::SUCCESS;
    };
    let script = read(file);
    let interrupt = Interrupt::catch();
    let report = script.and_then(|script| Ok(search_or_exit(&script, arguments, &interrupt)?));
    let (output, code) = match report {
        Ok(report) => {
            let code = if report.failure.is_some() { FAILURE } else { NO_FAILURE };
            (if arguments.json { as_json(&report) } else { as_text(&report) }, code)
        }
        Err(error) => {
            let name =
                link_code(file).map_or_else(|| display_name(file), |_| "the link".to_owned());
            errln!("{name}: {error}");
            let line = if let ChangeError::Mistake(mistake) = &error { mistake.line } else { None };
            let json = json!({ "error": error.to_string(), "line": line });
            (if arguments.json { format!("{json}\n") } else { String::new() }, UNREADABLE)
        }
    };
    // The exit code is the verdict, even if nobody reads the run to its end.
    terminal::try_print(&output);
    interrupt.finish();
    ExitCode::from(code)
}

/// Searches. At Ctrl-C, it prints the result so far and ends the program.
fn search_or_exit(
    script: &str,
    arguments: &Arguments,
    interrupt: &Interrupt,
) -> Result<Report, Mistake> {
    let mut progress = Progress::start("searching");
    let mut passed = 0;
    search(script, arguments.seed, |now| {
        progress.update(now.done);
        // The count includes the run that is under way, and later those that shorten a failure.
        if !now.has_failure {
            passed = now.runs.saturating_sub(1);
        }
        if interrupt.has_come() {
            terminal::try_print(&so_far(arguments, passed, now.has_failure));
            interrupt::exit();
        }
    })
}

/// Formats a partial result.
fn so_far(arguments: &Arguments, passed: u64, has_failure: bool) -> String {
    let headline = if has_failure {
        format!("{PARTIAL} A run has failed, but is not yet shortened or explained.")
    } else {
        format!("{PARTIAL} Runs without a failure so far: {}.", thousands(passed))
    };
    let json = json!({
        "interrupted": true, "seed": arguments.seed, "headline": headline,
        "searched": { "runs": passed }, "has_failure": has_failure,
    });
    if arguments.json { format!("{json}\n") } else { headline + "\n" }
}

/// Returns the script that an argument holds as a link, or names as a file or a suggested change.
fn read(argument: &str) -> Result<String, ChangeError> {
    if let Some(code) = link_code(argument) {
        return follow(&code);
    }
    playable::refuse_homework(argument)?;
    let resembles_name =
        || !argument.contains(['.', '/']) && names::closest(argument, names::changes()).is_some();
    let text = match source::read_file(argument) {
        Err(SourceError::NotFound | SourceError::Folder) if resembles_name() => {
            return follow(argument);
        }
        read => read?,
    };
    // A script may have a link in a comment, but isn't one word.
    match link_code(&text) {
        Some(code) if text.split_whitespace().count() == 1 => follow(&code),
        _ => Ok(text),
    }
}

/// Returns the script that a link's code holds or names.
fn follow(code: &str) -> Result<String, ChangeError> {
    script_of_link(code).map_err(|error| match (error, names::closest(code, names::changes())) {
        (LinkError::UnknownName, Some(name)) => ChangeError::Misspelt(name),
        (error, _) => error.into(),
    })
}

/// Returns the encoded script in an address with `#change=…`, even if the address was wrapped.
fn link_code(address: &str) -> Option<String> {
    let fragment = repair_fragment(address.split_once('#')?.1);
    Fragment::new(&fragment).get("change").map(str::to_owned)
}

fn as_json(report: &Report) -> String {
    let mut json = json!(report);
    json["headline"] = report.headline().into();
    format!("{json}\n")
}

fn as_text(report: &Report) -> String {
    let mut paragraphs = vec![report.headline()];
    match &report.failure {
        Some(failure) => paragraphs.extend(failure_paragraphs(failure)),
        None => paragraphs.push(report.searched.description()),
    }
    paragraphs.push(LIMITS.to_owned());
    paragraphs.join("\n\n") + "\n"
}

/// Describes a failure: the property, each step with the servers' states, and the evidence.
fn failure_paragraphs(failure: &Failure) -> Vec<String> {
    let property = failure.property;
    let mut paragraphs =
        vec![format!("{}: {}.\n{}", property.verdict(), property.rule(), failure.introduction())];
    for (number, moment) in (1..).zip(&failure.steps) {
        let marks: String = failure.marks(number).iter().map(|mark| format!(" [{mark}]")).collect();
        paragraphs.push(format!("{number}. {}{marks}\n{}", moment.sentence, servers(moment)));
    }
    paragraphs.push(format!("Step {}: {}", failure.failing_step, failure.evidence));
    let last_step = failure.steps.len();
    paragraphs.extend(failure.loss.iter().map(|loss| format!("Step {last_step}: {loss}")));

    // The last paragraph says what the unchanged script does at the first step that differs.
    let step = failure.deciding_step;
    let heading =
        format!("Unchanged Raft at step {step}: {}", failure.unchanged[step - 1].sentence);
    paragraphs.push([&[heading][..], &failure.differences].concat().join("\n"));
    paragraphs
}

/// Writes two lines for each server: its log, and its variables.
fn servers(moment: &Moment) -> String {
    let lines = moment.servers.iter().map(|server| {
        let entries = server.log.iter().map(|entry| {
            let committed = if entry.is_committed { ", committed" } else { "" };
            format!("[term {}: {}{committed}]", entry.term, entry.command)
        });
        let entries: Vec<_> = entries.collect();
        let log = if entries.is_empty() { "empty log".to_owned() } else { entries.join(" ") };
        let variables =
            server.variables.iter().map(|variable| format!("{} {}", variable.name, variable.value));
        let variables = variables.collect::<Vec<_>>().join(", ");
        let role = if server.is_down { "down" } else { &server.role };
        format!("   {} {role}, term {}: {log}\n      {variables}", server.name, server.term)
    });
    lines.collect::<Vec<_>>().join("\n")
}
