//! `raftbank test`: runs the user's own Raft implementation as a cluster under faults.
//!
//! Each node is a process that reads and writes JSON messages. A seed gives a [`Plan`] of requests
//! and faults, which runs either in [`real_time`] or in [`lockstep`], where the tester supplies
//! time and randomness so that runs repeat. [`search`] tries seeds until one fails, and this module
//! saves and prints the result. [`go_lab`] is a separate mode, for a course's Go lab.

mod arguments;
mod go_lab;
mod lockstep;
mod open_files;
mod output;
mod process;
mod program;
mod real_time;
mod search;
mod shrink_limit;
mod summary;

pub(super) use arguments::Arguments;

use crate::commands::check::exit_code;
use crate::commands::serve;
use crate::support::interrupt::Interrupt;
use crate::support::source::{self, SourceError};
use crate::support::terminal::{self, errln, outln};
use raftbank::logs::Outcome;
use raftbank_tester::{Plan, PlanError, RunError, Starter};
use search::Tester;
use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use summary::Summary;

const LOG_FILE: &str = "failure.log";
const LOG_MARKER: &str = "RAFTBANK TEST ";
const PLAN_FILE: &str = "failure.json";

/// The largest cluster that a seed chooses, if the user names no size.
const DEFAULT_NODES_MAX: u8 = 5;

#[derive(Debug, thiserror::Error)]
enum Error {
    #[error("{cause}\nThis happened in {run}.")]
    Run { run: String, cause: RunError },
    #[error("{}: {}", .0.display(), .1)]
    File(PathBuf, io::Error),
    #[error("{}: {}", source::name(.0), .1)]
    Read(PathBuf, SourceError),
    #[error("{}: {}", source::name(.0), .1)]
    Plan(PathBuf, PlanError),
    #[error("{} exists already, and was left as it is", .0.display())]
    Exists(PathBuf),
    #[error("the fault 'crash' needs --lockstep, because a node has no disk in real time")]
    CrashInRealTime,
    #[error(transparent)]
    OpenFiles(#[from] open_files::TooFewFiles),
    #[error(transparent)]
    GoLab(#[from] go_lab::LabError),
}

/// The exit code is 0 if all runs passed, 1 if one failed, and 2 if there is no verdict.
pub(super) fn main(arguments: &Arguments) -> ExitCode {
    let result = match arguments.init {
        Some(starter) => init(starter),
        None if arguments.go_test => go_lab::test(arguments),
        None => test(arguments),
    };
    result.unwrap_or_else(|error| {
        if arguments.json {
            terminal::try_print(&output::error_json(&error));
        }
        errln!("{error}");
        exit_code(Outcome::CannotTell)
    })
}

/// Writes the skeleton of a node, and prints the command that tests it.
fn init(starter: Starter) -> Result<ExitCode, Error> {
    let Starter { file, source, build, command, .. } = starter;
    // A script is executable, so that `--bin` can name it. The user's umask still applies.
    let mode = if source.starts_with("#!") { 0o777 } else { 0o666 };
    let created = File::options().write(true).create_new(true).mode(mode).open(file);
    let written = created.and_then(|mut new| new.write_all(source.as_bytes()));
    written.map_err(|error| match error.kind() {
        io::ErrorKind::AlreadyExists => Error::Exists(file.into()),
        _ => Error::File(file.into(), error),
    })?;
    let build = build.map_or_default(|build| format!("{build} && "));
    outln!("Wrote {file}. It has no Raft yet, so this finds a failure:\n");
    outln!("  {build}raftbank test --lockstep -- {command}");
    Ok(ExitCode::SUCCESS)
}

/// Searches or replays, saves a failure, and prints the result.
fn test(arguments: &Arguments) -> Result<ExitCode, Error> {
    let command = arguments.command();
    let plan = arguments.replay.as_deref().map(read_plan).transpose()?;
    let interrupt = Interrupt::catch();
    let tester = Tester::new(&command, arguments.log_stderr, &interrupt);
    let mut summary = match &plan {
        Some(plan) => {
            open_files::make_room(1, plan.node_count())?;
            tester.replay(plan)?
        }
        None => {
            let settings = arguments.settings()?;
            let node_count = settings.node_count.unwrap_or(DEFAULT_NODES_MAX);
            let mut scope = arguments.scope();
            scope.jobs = open_files::make_room(scope.jobs, node_count)?;
            tester.search(settings, &scope)?
        }
    };
    // A failure that cannot be saved is still reported.
    let files = write_files(&summary, arguments).unwrap_or_else(|error| {
        summary.notices.push(not_saved(&error));
        None
    });
    let render = if arguments.json { output::json } else { output::text };
    terminal::try_print(&render(&summary, files.as_ref(), &command));
    // From here on, the first Ctrl-C ends the program, and with it the page's server.
    interrupt.finish();
    if arguments.open
        && let Some(found) = &summary.found
    {
        open(arguments, found.failure.log.clone());
    }
    Ok(exit_code(summary.outcome()))
}

/// Serves the page with the log of a failure.
fn open(arguments: &Arguments, log: String) {
    let index = serde_json::json!({ "files": [LOG_FILE], "words": [], "patterns": [] });
    let index = ("index.json".to_owned(), index.to_string().into_bytes());
    // This returns only if the page cannot be served, after printing the reason. The exit code stays
    // that of the failure.
    let _ = serve::open_logs(arguments.port, vec![index, ("0".to_owned(), log.into_bytes())]);
}

fn not_saved(error: &Error) -> String {
    format!("The failure was not saved: {error}. Choose a folder with --out.")
}

fn read_plan(path: &Path) -> Result<Plan, Error> {
    let text = source::read_file(path).map_err(|error| Error::Read(path.to_owned(), error))?;
    Plan::from_json(&text).map_err(|error| Error::Plan(path.to_owned(), error))
}

/// The saved files of a failure.
struct Files {
    log: PathBuf,
    plan: PathBuf,
}

fn write_files(summary: &Summary, arguments: &Arguments) -> Result<Option<Files>, Error> {
    let Some(found) = &summary.found else { return Ok(None) };
    let folder = arguments.out.clone().unwrap_or_default();
    fs::create_dir_all(&folder).map_err(|error| Error::File(folder.clone(), error))?;
    let log = folder.join(LOG_FILE);
    replace(&log, &found.failure.log, LOG_MARKER)?;
    // A plan from standard input is saved, so that the printed command can repeat it.
    if let Some(plan) = arguments.replay.clone().filter(|path| !source::is_stdin(path)) {
        return Ok(Some(Files { log, plan }));
    }
    let plan = folder.join(PLAN_FILE);
    replace(&plan, &found.plan.to_json(), "raftbank-test-")?;
    Ok(Some(Files { log, plan }))
}

/// Replaces only a file of an earlier failure, which has `marker` near its start.
fn replace(path: &Path, content: &str, marker: &str) -> Result<(), Error> {
    let mut start = Vec::new();
    let exists = File::open(path).and_then(|file| file.take(64).read_to_end(&mut start)).is_ok();
    if exists && !start.is_empty() && !String::from_utf8_lossy(&start).contains(marker) {
        return Err(Error::Exists(path.to_owned()));
    }
    fs::write(path, content).map_err(|error| Error::File(path.to_owned(), error))
}
