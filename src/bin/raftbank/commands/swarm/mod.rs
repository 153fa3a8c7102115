//! `raftbank swarm`: runs many random simulations with faults, on all processors.
//!
//! Each seed determines one run of the bank: its cluster, its requests and its faults. The module
//! [`swarm`] makes and checks that run. [`workers`] spreads the seeds over threads, and
//! [`findings`] reports their outcomes.

#![expect(clippy::disallowed_types, reason = "time limits and progress use real time")]

mod deep;
mod prove;
mod workers;

use crate::support::findings::{self, Found, Outcome, SituationCounts};
use crate::support::interrupt::{Interrupt, PARTIAL};
use crate::support::names;
use crate::support::seed_thread::report_panics;
use crate::support::terminal::{errln, outln};
use clap::Args;
use raftbank::base::{Revision, Rule, Rules, Span};
use raftbank::sim::shrink;
use raftbank::sim::swarm::{self, Options, Situation};
use std::num::NonZeroU64;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};
use workers::Workers;

/// Time between progress lines.
const PROGRESS_EVERY: Duration = Duration::from_secs(10);

#[derive(Args)]
pub(super) struct Arguments {
    /// The seeds to run: 0..200 means 0 to 199.
    #[arg(long, value_parser = parse_seeds, default_value = "0..1000")]
    seeds: Seeds,
    /// Starts no further seed after this many minutes, or after a duration such as 30s. A
    /// deep search ends then.
    #[arg(long, value_parser = |text: &str| Span::parse_in(text, Span::secs(60)))]
    minutes: Option<Span>,
    /// Makes a deep search of this many steps from each seed, such as 1000000. It continues from
    /// rare states, and reports each kind of failure once.
    #[arg(long, value_name = "STEPS", conflicts_with_all = ["digest", "situations", "prove"])]
    deep: Option<NonZeroU64>,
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

impl Arguments {
    fn rules(&self) -> Rules {
        let mut rules = Rules::ALL_ON;
        rules.revision = self.revision.unwrap_or_default();
        if self.signatures {
            rules = rules.with(Rule::Signatures);
        }
        self.rule_off.iter().fold(rules, |rules, rule| rules.without(*rule))
    }

    fn print(&self, found: &Found, interrupt: &Interrupt) {
        found.print(self.json, &self.out, self.shrink, interrupt);
    }
}

/// A half-open range of seeds.
#[derive(Clone, Copy)]
pub(super) struct Seeds {
    pub first: u64,
    pub end: u64,
}

#[derive(Debug, thiserror::Error)]
pub(super) enum ArgumentError {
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

pub(super) fn parse_seeds(text: &str) -> Result<Seeds, ArgumentError> {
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
pub(super) fn main(arguments: &Arguments) -> ExitCode {
    report_panics(arguments.json);
    let interrupt = Interrupt::catch();
    let passed = if arguments.prove {
        prove::prove(arguments, &interrupt)
    } else if let Some(steps) = arguments.deep {
        deep::search(arguments, steps.get(), &interrupt)
    } else {
        run_seeds(arguments, &interrupt)
    };
    interrupt.finish();
    if passed { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Runs the seeds under the chosen rules, and prints the results. Returns true if all passed.
fn run_seeds(arguments: &Arguments, interrupt: &Interrupt) -> bool {
    let mut totals = findings::Totals::default();
    let options = Options { rules: arguments.rules(), digest: arguments.digest, sought: None };
    let mut situations = SituationCounts::default();
    search(arguments, &options, arguments.first, interrupt, |outcome, reached| {
        totals.add(outcome);
        situations.add(reached);
        match outcome {
            Outcome::Passed(report) if arguments.json => outln!("{}", findings::passed(report)),
            Outcome::Passed(_) => {}
            Outcome::Failed(failure) => arguments.print(&Found::Swarm(failure.clone()), interrupt),
        }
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
    let Seeds { first, end } = arguments.seeds;
    let workers = Workers::new(arguments, interrupt);
    let began = Instant::now();
    let mut progress_at = began;
    let mut done = 0;
    let mut events = 0;
    let run_seed = |seed, report: &dyn Fn(_)| {
        let (result, situations) = if arguments.situations {
            swarm::run_with_situations(seed, options)
        } else {
            (swarm::run_with(seed, options), Vec::new())
        };
        report((result.map_or_else(Outcome::Failed, Outcome::Passed), situations));
    };
    workers.run(run_seed, |(outcome, situations)| {
        done += 1;
        events += outcome.events();
        if until_failure && outcome.failed() {
            workers.stop();
        }
        each(&outcome, &situations);
        if progress_at.elapsed() >= PROGRESS_EVERY {
            progress_at = Instant::now();
            progress(done, end - first, events, began.elapsed());
        }
    });
}

fn progress(done: u64, of: u64, events: u64, elapsed: Duration) {
    let seconds = elapsed.as_secs_f64();
    let seeds = done as f64 / seconds;
    let events = events as f64 / seconds;
    errln!("{done} of {of} seeds in {seconds:.0} s: {seeds:.1} seeds/s, {events:.0} events/s");
}
