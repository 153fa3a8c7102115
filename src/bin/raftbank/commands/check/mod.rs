//! `raftbank check`: runs the log reader, which diagnoses a Raft cluster and checks its safety.
//!
//! The logs come from other Raft implementations, such as etcd or a student's. [`Examination`] does
//! the analysis. Here, [`input`] reads the files, and [`text`] or [`json`] formats the result.

mod input;
mod json;
mod text;

use crate::commands::port::Port;
use crate::commands::serve;
use crate::support::terminal::{self, errln};
use clap::Args;
use input::{Error, Inputs};
use raftbank::logs::{Examination, KINDS, Options, Outcome, Pattern};
use std::path::PathBuf;
use std::process::ExitCode;

const CANNOT_TELL: u8 = 2;

#[derive(Args)]
pub(super) struct Arguments {
    /// Logs or folders of logs, plain or in gzip; '-' reads standard input.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Maps a word in the log to a kind of line. May be given several times.
    #[arg(long, value_name = "WORD=KIND", value_parser = parse_word)]
    word: Vec<(String, String)>,
    /// A kind and the wording of its lines: "LEAD=node {server} won term {term}". May be given
    /// several times.
    #[arg(long, value_name = "KIND=PATTERN")]
    line: Vec<Pattern>,
    /// A file with such a pattern on each line; '-' reads standard input.
    #[arg(long, value_name = "FILE")]
    patterns: Option<PathBuf>,
    /// Prints the full report: all evidence, the invariants that could not be checked, and the lines
    /// that were not understood.
    #[arg(short, long)]
    verbose: bool,
    /// Prints the result as one line of JSON.
    #[arg(long)]
    json: bool,
    /// Opens the logs in the page, which is served on this machine only.
    #[arg(long, conflicts_with = "json")]
    open: bool,
    #[command(flatten)]
    port: Port,
}

/// The exit code is 0 if all checkable invariants held, 1 if one was violated, and 2 if the log
/// cannot tell.
pub(super) fn main(arguments: &Arguments) -> ExitCode {
    run(arguments).unwrap_or_else(|error| {
        errln!("{error}");
        ExitCode::from(CANNOT_TELL)
    })
}

fn run(arguments: &Arguments) -> Result<ExitCode, Error> {
    let inputs = Inputs::find(&arguments.files)?;
    let options = options(arguments)?;
    if arguments.open {
        return Ok(serve::open_logs(arguments.port, inputs.for_page(&options)?));
    }
    let analysis = Examination::new(inputs.read(&options)?).analyze();
    // A log without usable events is no mistake if it holds the findings of a course's tester.
    if let Some(why) = analysis.report.log.unusable()
        && analysis.tester_findings.is_empty()
    {
        errln!("{}", Error::unusable(&arguments.files, why));
    }
    let output = if arguments.json {
        json::render(&analysis)
    } else if arguments.verbose {
        text::full(&analysis)
    } else {
        text::brief(&analysis)
    };
    terminal::try_print(&output);
    Ok(exit_code(analysis.outcome))
}

/// Returns the exit code for a verdict. `raftbank test` uses the same codes.
pub(super) fn exit_code(outcome: Outcome) -> ExitCode {
    ExitCode::from(match outcome {
        Outcome::Holds => 0,
        Outcome::Broken => 1,
        Outcome::CannotTell => CANNOT_TELL,
    })
}

fn options(arguments: &Arguments) -> Result<Options, Error> {
    let mut options = Options::default();
    options.words.clone_from(&arguments.word);
    options.patterns.clone_from(&arguments.line);
    if let Some(path) = &arguments.patterns {
        options.patterns.extend(input::patterns(path)?);
    }
    Ok(options)
}

#[derive(Debug, thiserror::Error)]
#[error("write a word and what it stands for, one of {}", KINDS.map(|(kind, _)| kind).join(", "))]
struct BadWord;

/// Parses `Elected=LEAD`.
fn parse_word(text: &str) -> Result<(String, String), BadWord> {
    let kinds = KINDS.map(|(kind, _)| kind);
    match text.split_once('=') {
        Some((word, kind)) if kinds.contains(&kind) => Ok((word.to_owned(), kind.to_owned())),
        _ => Err(BadWord),
    }
}
