//! The flags of `raftbank test`: our own, and those of Maelstrom that `lin-kv` uses.
//!
//! Maelstrom is a test bench for distributed systems, whose protocol the tested nodes speak, and
//! `lin-kv` is its key-value workload.

use super::Error;
use super::search::Scope;
use crate::commands::port::Port;
use crate::commands::swarm::{Seeds, parse_seeds};
use crate::support::duration;
use clap::{Args, value_parser};
use raftbank::base::Span;
use raftbank_tester::{FaultKind, STARTERS, Settings, Starter};
use std::ffi::OsString;
use std::path::PathBuf;
use std::thread;
use std::time::Duration;

const DEFAULT_LOCKSTEP_SEEDS: u64 = 200;
const DEFAULT_REAL_TIME: Span = Span::secs(10);

const MILLISECOND: Span = Span::ms(1);
const SECOND: Span = Span::secs(1);
const HOUR: Span = Span::secs(3600);

const MAELSTROM: &str = "Maelstrom's flags";

#[derive(Args)]
pub(crate) struct Arguments {
    /// The command that starts one node, after '--'. With --go-test, flags for 'go test'.
    #[arg(required_unless_present_any = ["bin", "init", "go_test"])]
    command: Vec<OsString>,
    /// Writes a skeleton of a node into this folder: python, javascript or go.
    #[arg(long, value_name = "LANGUAGE", value_parser = parse_language, exclusive = true)]
    pub init: Option<Starter>,
    /// Runs the tests of the MIT 6.5840 or 6.824 lab in this folder, and checks their RPCs.
    #[arg(long, conflicts_with_all = [
        "lockstep", "seeds", "replay", "node_count", "time_limit", "faults", "election_timeout",
        "answers_only", "jobs", "workload", "bin", "rate", "concurrency", "latency", "nemesis",
        "nemesis_interval", "test_count", "log_stderr",
    ])]
    pub go_test: bool,
    /// Supplies time, randomness and a disk, so that runs are fast, repeat and shrink.
    #[arg(long)]
    lockstep: bool,
    /// The seeds to run: 0..200 means 0 to 199 [default: 0..200 in lockstep, else 0..1].
    #[arg(long, value_parser = parse_seeds)]
    seeds: Option<Seeds>,
    /// Runs the plan of an earlier failure; '-' reads standard input.
    #[arg(long, value_name = "FILE", conflicts_with_all = [
        "seeds", "node_count", "time_limit", "faults", "election_timeout", "answers_only", "rate",
        "concurrency", "latency", "nemesis", "nemesis_interval", "test_count",
    ])]
    pub replay: Option<PathBuf>,
    /// The number of nodes [default: 3 or 5, by seed].
    #[arg(long, value_name = "N", value_parser = value_parser!(u8).range(1..=9))]
    node_count: Option<u8>,
    /// The length of a run in real time [default: 10], or of the whole search in lockstep.
    #[arg(long, value_name = "SECONDS", value_parser = duration::parser(SECOND, Span::ms(100)..=HOUR))]
    time_limit: Option<Span>,
    /// Some of partition, cut, loss, delay, duplicate and crash, with commas; or none [default: all,
    /// but crash only for nodes that save].
    #[arg(long, value_name = "LIST", value_parser = parse_faults)]
    faults: Option<Faults>,
    /// The unit of time for faults [default: measured in a forced election].
    #[arg(long, value_name = "MS", value_parser = duration::parser(MILLISECOND, MILLISECOND..=Span::secs(60)))]
    election_timeout: Option<Span>,
    /// Checks only the clients' answers, and does not infer Raft's invariants from the messages.
    #[arg(long)]
    answers_only: bool,
    /// The number of parallel runs [default: one for each processor in lockstep, else 1].
    #[arg(long, value_name = "N", value_parser = value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
    /// The folder for failure.log and failure.json [default: this one].
    #[arg(long, value_name = "FOLDER")]
    pub out: Option<PathBuf>,
    /// Prints the result as one line of JSON.
    #[arg(long)]
    pub json: bool,
    /// Opens a failure in the page, which is served on this machine only.
    #[arg(long, conflicts_with = "json")]
    pub open: bool,
    #[command(flatten)]
    pub port: Port,

    /// The workload: a linearizable key-value store.
    #[arg(short, long, value_parser = ["lin-kv"], help_heading = MAELSTROM)]
    workload: Option<String>,
    /// The node's program. COMMAND then holds its arguments.
    #[arg(long, value_name = "FILE", help_heading = MAELSTROM)]
    bin: Option<PathBuf>,
    /// Requests a second, over all clients [default: 5; in lockstep, by seed].
    #[arg(long, value_parser = parse_rate, help_heading = MAELSTROM)]
    rate: Option<f64>,
    /// The number of clients, or with an 'n' their number for each node [default: 2n].
    #[arg(long, value_name = "N", value_parser = parse_concurrency, help_heading = MAELSTROM)]
    concurrency: Option<(u16, bool)>,
    /// The mean delay between nodes [default: 0; in lockstep, 2% of the election timeout].
    #[arg(long, value_name = "MS", value_parser = duration::parser(MILLISECOND, Span::ZERO..=Span::secs(30)), help_heading = MAELSTROM)]
    latency: Option<Span>,
    /// The same as --faults partition.
    #[arg(long, value_parser = ["partition"], conflicts_with = "faults", help_heading = MAELSTROM)]
    nemesis: Option<String>,
    /// The mean length of a fault, and of the pause after it [default: by the election timeout].
    #[arg(long, value_name = "SECONDS", value_parser = duration::parser(SECOND, Span::ms(100)..=HOUR), help_heading = MAELSTROM)]
    nemesis_interval: Option<Span>,
    /// The same as --seeds 0..N.
    #[arg(long, value_name = "N", value_parser = value_parser!(u64).range(1..), conflicts_with = "seeds", help_heading = MAELSTROM)]
    test_count: Option<u64>,
    /// Shows what the nodes print on their standard error.
    #[arg(long, help_heading = MAELSTROM)]
    pub log_stderr: bool,
}

#[derive(Clone)]
struct Faults(Vec<FaultKind>);

#[derive(Debug, thiserror::Error)]
enum Invalid {
    #[error("write one of {}", .0.join(", "))]
    Choice(Vec<&'static str>),
    #[error("write a number from 0 to 1000")]
    Rate,
    #[error("write a number from 1 to 100, as in 6 or 2n")]
    Concurrency,
}

impl Arguments {
    /// Returns the program that starts a node, and its arguments.
    pub(super) fn command(&self) -> Vec<OsString> {
        // Maelstrom takes `--bin node.py` for a file in this folder.
        let locate = |bin: &PathBuf| {
            let is_here = bin.components().count() == 1 && bin.is_file();
            if is_here { PathBuf::from(".").join(bin).into_os_string() } else { bin.into() }
        };
        self.bin.iter().map(locate).chain(self.command.iter().cloned()).collect()
    }

    /// Returns the settings from which each seed makes its plan.
    pub(super) fn settings(&self) -> Result<Settings, Error> {
        let faults = match (&self.faults, &self.nemesis) {
            (Some(Faults(faults)), _) => faults.clone(),
            (None, Some(_)) => vec![FaultKind::Partition],
            // Crashes are added later, if the node turns out to save its state.
            (None, None) => {
                FaultKind::ALL.iter().copied().filter(|kind| *kind != FaultKind::Crash).collect()
            }
        };
        let mut settings = Settings { faults, ..Settings::default() };
        if !self.lockstep && settings.faults.contains(&FaultKind::Crash) {
            return Err(Error::CrashInRealTime);
        }
        let length = self.time_limit.unwrap_or(DEFAULT_REAL_TIME);
        settings.duration_ms = (!self.lockstep).then_some(whole_ms(length));
        settings.lockstep = self.lockstep;
        settings.node_count = self.node_count;
        settings.election_timeout_ms = self.election_timeout.map(whole_ms);
        settings.latency_ms = self.latency.map(whole_ms);
        settings.fault_interval_ms = self.nemesis_interval.map(whole_ms);
        settings.rate = self.rate;
        settings.concurrency = self.concurrency;
        settings.answers_only = self.answers_only;
        Ok(settings)
    }

    /// Returns the extent of the search: its seeds, its time and its threads.
    pub(super) fn scope(&self) -> Scope {
        // In real time, `--time-limit` is the length of one run, and does not limit the search.
        let time_limit = if self.lockstep { self.time_limit } else { None };
        let time_limit = time_limit.map(|limit| Duration::from_micros(limit.0));
        let end = match (self.lockstep, time_limit) {
            (false, _) => 1,
            (true, None) => DEFAULT_LOCKSTEP_SEEDS,
            (true, Some(_)) => u64::MAX,
        };
        let processors = thread::available_parallelism().map_or(1, usize::from);
        let default_seeds = 0..self.test_count.unwrap_or(end);
        Scope {
            seeds: self.seeds.map_or(default_seeds, |seeds| seeds.first..seeds.end),
            time_limit,
            jobs: self.jobs.map_or(if self.lockstep { processors } else { 1 }, usize::from),
            has_default_faults: self.faults.is_none() && self.nemesis.is_none(),
        }
    }
}

fn parse_language(text: &str) -> Result<Starter, Invalid> {
    let starter = STARTERS.iter().find(|starter| starter.language == text).copied();
    starter
        .ok_or_else(|| Invalid::Choice(STARTERS.iter().map(|starter| starter.language).collect()))
}

fn parse_faults(text: &str) -> Result<Faults, Invalid> {
    let names: Vec<&str> = text.split(',').map(str::trim).filter(|name| *name != "none").collect();
    let known: Vec<_> = FaultKind::ALL.iter().map(|kind| kind.name()).collect();
    if names.iter().any(|name| !known.contains(name)) {
        return Err(Invalid::Choice([&known[..], &["none"]].concat()));
    }
    Ok(Faults(FaultKind::ALL.iter().copied().filter(|kind| names.contains(&kind.name())).collect()))
}

fn parse_rate(text: &str) -> Result<f64, Invalid> {
    text.parse().ok().filter(|rate| (0.0..=1000.0).contains(rate)).ok_or(Invalid::Rate)
}

/// Rounds to the tester's unit of time.
fn whole_ms(duration: Span) -> u64 {
    (duration.0 + 500) / 1000
}

/// Parses `6` or `2n`. The flag in the result is true if the number is for each node.
fn parse_concurrency(text: &str) -> Result<(u16, bool), Invalid> {
    let per_node = text.strip_suffix('n');
    let number = per_node.unwrap_or(text).parse().ok().filter(|count| (1..=100).contains(count));
    Ok((number.ok_or(Invalid::Concurrency)?, per_node.is_some()))
}
