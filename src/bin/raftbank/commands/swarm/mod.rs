//! `raftbank swarm`: runs many random simulations with faults, on all processors.
//!
//! Each seed determines one run of the bank: its cluster, its requests and its faults. The module
//! [`swarm`] makes and checks that run. This one spreads the seeds over threads, and [`findings`]
//! reports their outcomes. A *situation* is a rare state that the swarm aims to reach, and a
//! *revision* is a version of the simulator's behaviour.

#![expect(clippy::disallowed_types, reason = "time limits and progress use real time")]

mod prove;

use crate::support::findings::{self, Outcome, SituationCounts};
use crate::support::interrupt::{Interrupt, PARTIAL};
use crate::support::names;
use crate::support::seed_thread::{report_panics, with_seed};
use crate::support::terminal::{errln, outln};
use clap::Args;
use raftbank::base::{Revision, Rule, Rules, Span};
use raftbank::sim::shrink;
use raftbank::sim::swarm::{self, Failure, Options, Report, Situation};
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc::{Sender, channel};
use std::thread;
use std::time::{Duration, Instant};

/// Time between progress lines.
const PROGRESS_EVERY: Duration = Duration::from_secs(10);

#[derive(Args)]
pub struct Arguments {
    /// The seeds to run, the second one not included, as in 0..200.
    #[arg(long, value_parser = parse_seeds, default_value = "0..1000")]
    seeds: Seeds,
    /// Starts no further seed after this many minutes, or after a duration such as 30s.
    #[arg(long, value_parser = |text: &str| Span::parse_in(text, Span::secs(60)))]
    minutes: Option<Span>,
    /// The number of parallel runs [default: one for each processor].
    #[arg(long)]
    jobs: Option<u16>,
    /// Prints one line of JSON for each seed, and one for all of them at the end.
    #[arg(long)]
    json: bool,
    /// Adds the hash of all events to each line, which takes as long as the run itself.
    #[arg(long)]
    digest: bool,
    /// Prints how many seeds reached each of the rare situations that the swarm aims at.
    #[arg(long, conflicts_with = "prove")]
    situations: bool,
    /// The folder for failing runs.
    #[arg(long, value_name = "FOLDER", default_value = "target/swarm")]
    out: PathBuf,
    /// Switches a rule off. May be given several times.
    #[arg(long, value_name = "RULE", value_parser = names::rule_parser())]
    rule_off: Vec<Rule>,
    /// Makes servers and clients sign their messages.
    #[arg(long)]
    signatures: bool,
    /// Runs an earlier engine revision, including its bugs.
    #[arg(long, value_name = "NUMBER", value_parser = parse_revision, conflicts_with = "prove")]
    revision: Option<Revision>,
    /// Stops at the first seed that fails.
    #[arg(long)]
    first: bool,
    /// The most executions to spend on shrinking a failing run; 0 switches shrinking off.
    #[arg(long, default_value_t = shrink::EXECUTIONS)]
    shrink: u32,
    /// Switches off each safety rule in turn, and reports how many seeds it takes to find a
    /// violation.
    #[arg(long, conflicts_with_all = ["rule_off", "json", "first"])]
    prove: bool,
}

/// A half-open range of seeds.
#[derive(Clone, Copy)]
pub struct Seeds {
    pub first: u64,
    pub end: u64,
}

#[derive(Debug, thiserror::Error)]
pub enum ArgumentError {
    #[error("write a number from 0 to {}", Revision::CURRENT)]
    Revision,
    #[error("write two numbers, as in 0..200")]
    NotARange,
    #[error("'{0}' is not a seed: write a number from 0 to 2^64 - 1")]
    Seed(String),
    #[error("the second number must be above the first")]
    EmptyRange,
}

fn parse_revision(text: &str) -> Result<Revision, ArgumentError> {
    let revision = text.parse().ok().and_then(|number| Revision(number).check().ok());
    revision.ok_or(ArgumentError::Revision)
}

pub fn parse_seeds(text: &str) -> Result<Seeds, ArgumentError> {
    let (first, end) = text.split_once("..").ok_or(ArgumentError::NotARange)?;
    let number = |text: &str| text.parse().map_err(|_| ArgumentError::Seed(text.to_owned()));
    let seeds = Seeds { first: number(first)?, end: number(end)? };
    if seeds.first >= seeds.end {
        return Err(ArgumentError::EmptyRange);
    }
    Ok(seeds)
}

/// Runs the seeds. The exit code is 1 if one failed or, with `--prove`, if switching a rule off
/// caused no violation.
pub fn main(arguments: &Arguments) -> ExitCode {
    report_panics(arguments.json);
    let interrupt = Interrupt::catch();
    let passed = if arguments.prove {
        prove::prove(arguments, &interrupt)
    } else {
        run_seeds(arguments, &interrupt)
    };
    interrupt.finish();
    if passed { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Runs the seeds under the chosen rules, and prints the results. Returns true if all passed.
fn run_seeds(arguments: &Arguments, interrupt: &Interrupt) -> bool {
    let mut rules = Rules::ALL_ON;
    rules.revision = arguments.revision.unwrap_or_default();
    if arguments.signatures {
        rules = rules.with(Rule::Signatures);
    }
    let rules = arguments.rule_off.iter().fold(rules, |rules, rule| rules.without(*rule));
    let mut totals = findings::Totals::default();
    let options = Options { rules, digest: arguments.digest, sought: None };
    let mut situations = SituationCounts::default();
    search(arguments, &options, arguments.first, interrupt, |outcome, reached| {
        totals.add(outcome);
        situations.add(reached);
        findings::print(outcome, arguments.json, &arguments.out, arguments.shrink, interrupt);
    });
    if arguments.situations {
        situations.print(arguments.json);
    }
    let is_interrupted = interrupt.has_come();
    totals.print(arguments.json, is_interrupted);

    // Seeds are taken in order and always finished, so those that ran have no gaps.
    if is_interrupted && !arguments.json {
        let Seeds { first, end } = arguments.seeds;
        let reached = first + totals.passed + totals.failed;
        outln!("{PARTIAL} It covers the seeds {first}..{reached} of {first}..{end}.");
    }
    totals.failed == 0
}

/// Runs seeds in parallel, and passes each outcome to `each` as it arrives, with its situations if
/// they were requested. With `until_failure`, every seed below the first failing one is still run.
/// After Ctrl-C, the seeds that have begun are finished.
fn search(
    arguments: &Arguments,
    options: &Options,
    until_failure: bool,
    interrupt: &Interrupt,
    mut each: impl FnMut(&Outcome, &[Situation]),
) {
    let jobs = arguments.jobs.map_or_else(processors, usize::from).max(1);
    let Seeds { first, end } = arguments.seeds;
    let next = AtomicU64::new(first);
    let stop = AtomicBool::new(false);
    let (sender, outcomes) = channel();
    let began = Instant::now();
    let limit = arguments.minutes.map(|limit| Duration::from_micros(limit.0));
    let mut progress_at = began;
    let mut events = 0_u64;
    let run = |seed| {
        if arguments.situations {
            swarm::run_with_situations(seed, options)
        } else {
            (swarm::run_with(seed, options), Vec::new())
        }
    };
    thread::scope(|scope| {
        for _ in 0..jobs {
            let sender = sender.clone();
            let next = &next;
            let must_stop = || stop.load(Ordering::Relaxed) || interrupt.has_come();
            scope.spawn(move || work(next, end, must_stop, run, &sender));
        }

        // The loop below ends when the last sender is gone, so only the workers may hold one.
        drop(sender);
        for (done, (outcome, situations)) in (1..).zip(outcomes) {
            events += outcome.events();
            let late = limit.is_some_and(|limit| began.elapsed() >= limit);
            if late || (until_failure && outcome.failed()) {
                stop.store(true, Ordering::Relaxed);
            }
            each(&outcome, &situations);
            if progress_at.elapsed() >= PROGRESS_EVERY {
                progress_at = Instant::now();
                progress(done, end - first, events, began.elapsed());
            }
        }
    });
}

fn progress(done: u64, of: u64, events: u64, elapsed: Duration) {
    let seconds = elapsed.as_secs_f64();
    let seeds = done as f64 / seconds;
    let events = events as f64 / seconds;
    errln!("{done} of {of} seeds in {seconds:.0} s: {seeds:.1} seeds/s, {events:.0} events/s");
}

fn processors() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

/// Worker thread: takes seeds until there are none left.
fn work(
    next: &AtomicU64,
    end: u64,
    must_stop: impl Fn() -> bool,
    run: impl Fn(u64) -> (Result<Report, Failure>, Vec<Situation>) + Sync,
    outcomes: &Sender<(Outcome, Vec<Situation>)>,
) {
    while !must_stop() {
        // The counter stops at the end, which may be the largest number.
        let advance = |seed: u64| (seed < end).then(|| seed + 1);
        let Ok(seed) = next.try_update(Ordering::Relaxed, Ordering::Relaxed, advance) else {
            return;
        };
        let (result, situations) = with_seed(seed, || run(seed));
        let outcome = result.map_or_else(Outcome::Failed, Outcome::Passed);
        if outcomes.send((outcome, situations)).is_err() {
            return;
        }
    }
}
