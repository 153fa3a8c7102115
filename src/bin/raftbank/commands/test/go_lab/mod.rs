//! `raftbank test --go-test`: runs a Go lab's own tests with their RPCs recorded, and checks those.
//!
//! The lab is a student's Raft for MIT's course 6.5840. [`layout`] finds its packages,
//! [`toolchain`] runs `go test` with a recorder in the lab's network, [`transcript`] splits the
//! output into tests, [`summary`] checks each recording, and [`output`] formats the result.

mod flags;
mod layout;
mod output;
mod summary;
mod toolchain;
mod transcript;

use super::{Arguments, Error, LOG_FILE};
use crate::commands::check::exit_code;
use crate::support::interrupt::Interrupt;
use crate::support::terminal::{self, errln};
use flags::Flags;
use layout::Layout;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::{env, fs, io};
use summary::Summary;
use toolchain::Toolchain;

/// The exit code that a shell reports after Ctrl-C.
const INTERRUPTED: u8 = 130;

const OUTPUT_FILE: &str = "failure.txt";
const OUTPUT_TITLE: &str = "Output of go test, saved by Raftbank\n";

#[derive(Debug, thiserror::Error)]
pub(super) enum LabError {
    #[error("Go is not installed: there is no 'go' on the PATH. Get it from https://go.dev/dl/")]
    NoGo,
    #[error("recording needs Go 1.16 or later, and this is {0}")]
    OldGo(String),
    #[error(
        "there is no Raft lab in {}. Run this in the folder with raft.go and its tests (src/raft or \
         src/raft1), in src, or in the folder that contains src", .0.display()
    )]
    NoLab(PathBuf),
    #[error("{} is missing. The RPCs are recorded in the course's labrpc package", .0.display())]
    NoLabrpc(PathBuf),
    #[error("{} is not recognised: {}. Restore the course's version of that file", .0.display(), .1)]
    UnknownLabrpc(PathBuf, String),
    #[error(
        "'{0}' cannot be passed to go test here. After '--', write flags such as -run 3B -count 20"
    )]
    NotAFlag(String),
    #[error(
        "'{0}' cannot be passed to go test here, because the RPCs could then not be recorded or \
         matched to their tests"
    )]
    Flag(String),
    #[error("go {0} failed:\n{1}")]
    Go(&'static str, String),
    #[error("cannot record the tests: {0}")]
    Io(#[from] io::Error),
}

/// The saved files of a failure: its log, if it was recorded, and the output of its test.
struct Files {
    log: Option<PathBuf>,
    output: PathBuf,
}

pub(super) fn test(arguments: &Arguments) -> Result<ExitCode, Error> {
    let mut summary = record(arguments)?;
    let log = summary.log();
    let files = write_files(&summary, log.as_deref(), arguments).unwrap_or_else(|error| {
        summary.notices.insert(super::not_saved(&error));
        None
    });
    let render = if arguments.json { output::json } else { output::text };
    terminal::try_print(&render(&summary, files.as_ref()));
    if arguments.open
        && let Some(log) = log
    {
        super::open(arguments, log);
    }
    Ok(if summary.is_interrupted { INTERRUPTED.into() } else { exit_code(summary.outcome()) })
}

/// Runs the tests, and checks each one as it ends.
fn record(arguments: &Arguments) -> Result<Summary, LabError> {
    let flags = Flags::new(arguments.command())?;
    let toolchain = Toolchain::prepare(Layout::find(&env::current_dir()?)?)?;
    let mut summary = Summary::default();
    let interrupt = Arc::new(Interrupt::catch());
    let unexplained = toolchain.test(&flags, interrupt.clone(), |test| {
        summary.is_interrupted = interrupt.has_come();
        let progress = summary.add(test)?;
        errln!("{progress}");
        Ok(())
    })?;
    summary.is_interrupted = interrupt.has_come();
    // If Go has failed although no test has, the tests could not run, as after a compile error.
    match unexplained {
        Some(output) if summary.failures.is_empty() && !summary.is_interrupted => {
            Err(LabError::Go("test", output))
        }
        _ => Ok(summary),
    }
}

fn write_files(
    summary: &Summary,
    log: Option<&str>,
    arguments: &Arguments,
) -> Result<Option<Files>, Error> {
    let Some(kept) = &summary.kept else { return Ok(None) };
    let folder = arguments.out.clone().unwrap_or_default();
    fs::create_dir_all(&folder).map_err(|error| Error::File(folder.clone(), error))?;
    let files = Files { log: log.map(|_| folder.join(LOG_FILE)), output: folder.join(OUTPUT_FILE) };
    if let Some((path, log)) = files.log.as_ref().zip(log) {
        super::replace(path, log, super::LOG_MARKER)?;
    }
    super::replace(&files.output, &format!("{OUTPUT_TITLE}{}", kept.output), OUTPUT_TITLE)?;
    Ok(Some(files))
}
