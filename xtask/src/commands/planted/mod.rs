//! `cargo xtask planted`: measures the swarm and the deep search by the bugs that they find.
//!
//! The engine is copied to `target/planted`, with all [`BUGS`] in it, each behind a switch that an
//! environment variable sets. So one build serves them all. For each bug, a small driver then runs
//! seeds until one fails. Control runs without a bug come first: they must pass.
//!
//! A bug that the swarm misses has one of the [`DIRECTED_TESTS`], which is run in the same copy.
//! The deep search is given those bugs, and the [`PROGRESS_BUGS`].
//! The longest-chain protocol's bugs are found by its crate's random test, which also runs there.

mod bugs;
mod copy;
mod directed;
mod longest_chain;
mod progress_bugs;
mod single_test;

use crate::build_env::BuildEnv;
use crate::child::{cannot_start, lines_of, run_with_progress};
use crate::commands::args::PlantedOptions;
use crate::error::TaskError;
use crate::process_tree::ProcessTree;
use bugs::{BUGS, Bug, Mode};
use directed::DIRECTED_TESTS;
use progress_bugs::PROGRESS_BUGS;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::mpsc::RecvTimeoutError;
use std::time::Duration;
use std::{env, fmt};

/// The environment variable that names the active bug.
const SWITCH: &str = "RAFTBANK_PLANTED";

/// The name under which `--only` selects the control runs.
const CONTROL: &str = "none";

/// Most seeds take milliseconds, and the slowest ten seconds. After this long, one counts as hanging.
const SEED_TIMEOUT: Duration = Duration::from_secs(60);

#[derive(Debug, thiserror::Error)]
pub(super) enum PlantedError {
    #[error("the text that '{bug}' replaces occurs {count} times in {file}, and must occur once")]
    Stale { bug: &'static str, file: &'static str, count: usize },
    #[error(transparent)]
    Task(#[from] TaskError),
    #[error("the search fails without a bug")]
    Control,
    #[error("the test {test} is missing, or fails without a bug")]
    BrokenTest { test: &'static str },
    #[error("the test {test} does not catch '{bug}'")]
    NotCaught { bug: &'static str, test: &'static str },
}

/// A search, with the work that it may spend on each bug.
#[derive(Clone, Copy)]
enum Search {
    Swarm { seeds: u64 },
    Deep { steps: u64 },
}

impl Search {
    fn is_given(self, bug: &Bug) -> bool {
        match self {
            Self::Swarm { .. } => !matches!(bug.mode, Mode::LongestChain { .. }),
            Self::Deep { .. } => {
                DIRECTED_TESTS.iter().any(|test| test.bug == bug.name)
                    || PROGRESS_BUGS.iter().any(|other| other.name == bug.name)
            }
        }
    }

    fn heading(self) -> String {
        match self {
            Self::Swarm { seeds } => format!("first seed of {seeds}"),
            Self::Deep { steps } => format!("steps of the deep search, of {steps}"),
        }
    }

    /// Returns the driver's last arguments.
    fn arguments(self) -> [String; 2] {
        match self {
            Self::Swarm { seeds } => ["seeds".to_owned(), seeds.to_string()],
            Self::Deep { steps } => ["steps".to_owned(), steps.to_string()],
        }
    }
}

/// The result of searching for one bug. `at` is the seed of the swarm, or the deep search's steps.
#[derive(Debug)]
enum Outcome {
    Missed,
    Found { at: String, failure: String },
    Crashed { at: String },
    Hung { at: String },
}

/// The values of `--only`.
pub(super) fn names() -> impl Iterator<Item = &'static str> {
    std::iter::once(CONTROL).chain(all_bugs().map(|bug| bug.name))
}

fn all_bugs() -> impl Iterator<Item = &'static Bug> {
    BUGS.iter().chain(PROGRESS_BUGS)
}

/// Prints a table of each search's results, and one of the directed tests.
pub(super) fn planted(build_env: &BuildEnv, options: &PlantedOptions) -> Result<(), PlantedError> {
    let folder = build_env.target.join("planted");
    copy::plant(options.sources.as_ref().unwrap_or(&build_env.root), &folder)?;
    if !options.directed {
        measure(Search::Swarm { seeds: options.seeds }, build_env, &folder, options)?;
        measure(Search::Deep { steps: options.steps }, build_env, &folder, options)?;
        longest_chain::measure(build_env, &folder, options)?;
    }
    let tests = DIRECTED_TESTS.iter().filter(|test| is_chosen(options, test.bug));
    for (index, test) in tests.enumerate() {
        test.verify(build_env, &folder)?;
        if index == 0 {
            println!("\n| bug | caught by the test |\n|---|---|");
        }
        println!("| {} | {} |", test.bug, test.name);
    }
    Ok(())
}

fn is_chosen(options: &PlantedOptions, bug: &str) -> bool {
    options.only.is_empty() || options.only.iter().any(|chosen| chosen == bug)
}

/// Prints a row for each bug. A bug that the search misses is a measurement, and no error.
fn measure(
    search: Search,
    build_env: &BuildEnv,
    folder: &Path,
    options: &PlantedOptions,
) -> Result<(), PlantedError> {
    let controls = [(CONTROL, Mode::Plain), (CONTROL, Mode::Signed)];
    let bugs = all_bugs().filter(|bug| search.is_given(bug)).map(|bug| (bug.name, bug.mode));
    let all = controls.into_iter().chain(bugs);
    let chosen: Vec<_> = all.filter(|(name, _)| is_chosen(options, name)).collect();
    if chosen.is_empty() {
        return Ok(());
    }
    let mut build = build_env.cargo();
    build.args(["build", "--release", "--bin", "driver", "--target-dir", "target"]);
    run_with_progress(build.current_dir(folder), "the engine with its bugs")?;
    let driver = folder.join(format!("target/release/driver{}", env::consts::EXE_SUFFIX));

    println!("\n| bug | mode | {} | failure |\n|---|---|---|---|", search.heading());
    for (name, mode) in chosen {
        let outcome = run_driver(&driver, name, mode, search)?;
        println!("| {name} | {} | {outcome} |", mode.name());
        if name == CONTROL && !matches!(outcome, Outcome::Missed) {
            return Err(PlantedError::Control);
        }
    }
    Ok(())
}

/// Runs the driver, which prints a number before each run, and then the failure if there is one.
fn run_driver(driver: &Path, bug: &str, mode: Mode, search: Search) -> Result<Outcome, TaskError> {
    let mut command = Command::new(driver);
    command.arg(mode.name()).args(search.arguments()).env(SWITCH, bug);
    let mut process = ProcessTree::start(command.stdout(Stdio::piped()).stderr(Stdio::null()))?;
    let lines = lines_of(process.root.stdout.take().expect("its output is piped"), |_| {});
    let mut at = String::new();
    let mut failure = None;
    loop {
        match lines.recv_timeout(SEED_TIMEOUT) {
            Ok(line) if line.parse::<u64>().is_ok() => at = line,
            Ok(line) => _ = failure.get_or_insert(line),
            Err(RecvTimeoutError::Disconnected) => break,
            Err(RecvTimeoutError::Timeout) => return Ok(Outcome::Hung { at }),
        }
    }
    let status = process.root.wait().map_err(|error| cannot_start(&command, error))?;
    Ok(match (status.success(), failure) {
        (_, Some(failure)) => Outcome::Found { at, failure },
        (true, None) => Outcome::Missed,
        (false, None) => Outcome::Crashed { at },
    })
}

/// The last two cells of a row.
impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Missed => write!(f, "none |"),
            Self::Found { at, failure } => write!(f, "{at} | {failure}"),
            Self::Crashed { at } => write!(f, "{at} | unreported: the process crashed"),
            Self::Hung { at } => write!(f, "{at} | unreported: the process hung"),
        }
    }
}
