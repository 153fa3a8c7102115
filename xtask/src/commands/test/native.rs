//! The steps of `cargo xtask test` that need no browser. The table in `steps.rs` describes each.

use super::Context;
use crate::child::{run, run_counting};
use crate::commands::programs;
use crate::error::{Result, TaskError};
use std::env;
use std::process::Command;
use std::time::{SystemTime, UNIX_EPOCH};

/// Parts of the names of the tests that run `raftbank test`. Its limits are in real time, so these
/// do not run beside the tests that keep every core busy.
const TESTER_TESTS: [&str; 5] = [
    "the_testers_commands_print",
    "raftbank_test::",
    "command_line::go_lab::",
    "the_testers_plan_fails_the_same_node_again",
    "a_go_lab_fails_with_the_same_report",
];

/// The ignored tests that only `--explore` runs.
const LONG_TESTS: [&str; 4] = [
    "most_planted_bugs",
    "an_oversized_snapshot_is_refused",
    "many_trials_confirm_the_weak_attackers_rate",
    "unchanged_raft_passes_ten_million_steps",
];

/// The end of the names of the tests that enumerate their cases, and take only a sample at the small size.
const EXHAUSTIVE: &str = "_exhaustively";

const FULL_SIZE: (&str, &str) = ("RAFTBANK_EFFORT", "full");

pub(super) fn tests(context: &mut Context) -> Result<()> {
    run_counting(&mut native_tests(context), &mut context.test_counts)
}

pub(super) fn merging(context: &mut Context) -> Result<()> {
    run(context.build_env.command("node").args(["--test", "tests/scripts/*.test.mjs"]))
}

/// Runs the ignored tests, which are slow or need other programs.
pub(super) fn slow_tests(context: &mut Context) -> Result<()> {
    run_counting(native_tests(context).arg("--ignored"), &mut context.test_counts)
}

pub(super) fn enumerations(context: &mut Context) -> Result<()> {
    let mut cargo = native_tests(context);
    run_counting(cargo.arg(EXHAUSTIVE).envs([FULL_SIZE]), &mut context.test_counts)?;
    if context.test_counts.passed == 0 {
        return Err(TaskError::NotReported(format!("a test with {EXHAUSTIVE} in its name")));
    }
    Ok(())
}

pub(super) fn full_size(context: &mut Context) -> Result<()> {
    let mut cargo = native_tests(context);
    run_counting(cargo.args(["--skip", EXHAUSTIVE]).envs([FULL_SIZE]), &mut context.test_counts)
}

pub(super) fn tester(context: &mut Context) -> Result<()> {
    run_counting(&mut tester_tests(context), &mut context.test_counts)
}

pub(super) fn tester_with_nodes(context: &mut Context) -> Result<()> {
    run_counting(tester_tests(context).arg("--ignored"), &mut context.test_counts)
}

pub(super) fn doctests(context: &mut Context) -> Result<()> {
    run_counting(&mut cargo_test(context, &["--doc"]), &mut context.test_counts)
}

pub(super) fn long_tests(context: &mut Context) -> Result<()> {
    let mut cargo = cargo_test(context, &["--tests"]);
    run_counting(cargo.arg("--ignored").args(LONG_TESTS), &mut context.test_counts)
}

/// Runs the native tests with other cases for their properties.
pub(super) fn new_cases(context: &mut Context) -> Result<()> {
    let seed = env::var("RAFTBANK_CASES_SEED").unwrap_or_else(|_| new_seed().to_string());
    println!("To repeat these cases: RAFTBANK_CASES_SEED={seed} cargo xtask test --only new-cases");
    run_counting(native_tests(context).env("PROPTEST_RNG_SEED", seed), &mut context.test_counts)
}

/// Returns `cargo test` for these targets of the workspace, ready for the test programs' arguments.
fn cargo_test(context: &Context, targets: &[&str]) -> Command {
    let mut cargo = context.build_env.cargo();
    cargo.args(["test", "--no-fail-fast", "--workspace"]).args(targets).args(["--", "--quiet"]);
    cargo
}

fn native_tests(context: &Context) -> Command {
    let mut cargo = cargo_test(context, &["--tests"]);
    cargo.args(skipping(&TESTER_TESTS)).args(skipping(&LONG_TESTS));
    cargo
}

fn tester_tests(context: &Context) -> Command {
    let mut cargo = cargo_test(context, &["--test", "integration", "--test", "real_time"]);
    cargo.args(TESTER_TESTS).args(skipping(&LONG_TESTS));
    cargo
}

fn skipping<'a>(names: &'a [&str]) -> impl Iterator<Item = &'a str> {
    names.iter().flat_map(|name| ["--skip", name])
}

pub(super) fn swarm(context: &mut Context) -> Result<()> {
    run_swarm(context, "0..200")
}

pub(super) fn more_seeds(context: &mut Context) -> Result<()> {
    run_swarm(context, "200..500")
}

pub(super) fn new_seeds(context: &mut Context) -> Result<()> {
    let first = new_seed();
    run_swarm(context, &format!("{first}..{}", first + 10_000))
}

/// Runs the swarm. Its runs are not added to the test counts.
fn run_swarm(context: &Context, default_seeds: &str) -> Result<()> {
    let seeds = env::var("RAFTBANK_SEEDS").unwrap_or_else(|_| default_seeds.to_owned());
    println!("To repeat these runs: RAFTBANK_SEEDS={seeds} cargo xtask test --only swarm");
    run_with_each_set_of_rules(context, &["swarm", "--seeds", &seeds])
}

pub(super) fn deep(context: &mut Context) -> Result<()> {
    run_with_each_set_of_rules(context, &["swarm", "--deep", "400000", "--seeds", "0..2"])
}

pub(super) fn new_deep(context: &mut Context) -> Result<()> {
    let first = new_seed();
    let seeds = format!("{first}..{}", first + 2);
    run_with_each_set_of_rules(context, &["swarm", "--deep", "15000000", "--seeds", &seeds])
}

/// Runs the program with the default rules and with those of the page's first bank, each with and
/// without signatures.
fn run_with_each_set_of_rules(context: &Context, arguments: &[&str]) -> Result<()> {
    const AS_IN_PAPER: &[&str] = &["--rule-off", "pre-vote", "--rule-off", "check-quorum"];
    for rules in [&[], AS_IN_PAPER] {
        for signatures in [None, Some("--signatures")] {
            let mut raftbank = programs::command(&context.build_env, "--bin", "raftbank")?;
            run(raftbank.args(arguments).args(rules).args(signatures))?;
        }
    }
    Ok(())
}

/// Returns a seed that earlier runs are unlikely to have used.
fn new_seed() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs()
}

pub(super) fn planted(Context { build_env, .. }: &mut Context) -> Result<()> {
    run(build_env.cargo().args(["xtask", "planted"]))
}

#[cfg(unix)]
pub(super) fn reference(Context { build_env, .. }: &mut Context) -> Result<()> {
    let node = programs::command(build_env, "--example", "reference")?;
    for mode in [["--lockstep", "--seeds=0..100"], ["--time-limit=3", "--rate=20"]] {
        let mut raftbank = programs::command(build_env, "--bin", "raftbank")?;
        raftbank.arg("test").args(mode).arg("--out").arg(&build_env.target);
        run(raftbank.arg("--").arg(node.get_program()))?;
    }
    Ok(())
}

/// Grades the recorded incidents, and stages one, to show that staging still works.
#[cfg(target_os = "linux")]
pub(super) fn incidents(Context { build_env, .. }: &mut Context) -> Result<()> {
    let mut recorded = programs::command(build_env, "--bin", "incidents")?;
    recorded.args(["--recorded", "--archive", "tests/incidents/etcd.tar.gz", "--min-right", "40"]);
    run(&mut recorded)?;
    run(staging(build_env)?.args(["etcd", "--only", "kill-follower"]))
}

#[cfg(target_os = "linux")]
pub(super) fn clusters(context: &mut Context) -> Result<()> {
    run(&mut staging(&context.build_env)?)
}

/// Returns the command that stages incidents on live clusters.
#[cfg(target_os = "linux")]
fn staging(build_env: &crate::build_env::BuildEnv) -> Result<Command> {
    let mut incidents = programs::command(build_env, "--bin", "incidents")?;
    incidents.arg("--out").arg(build_env.target.join("incidents"));
    Ok(incidents)
}
