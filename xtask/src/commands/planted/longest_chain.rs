//! Runs the longest-chain protocol's random test against each of that protocol's bugs.

use super::bugs::{BUGS, Mode};
use super::{CONTROL, PlantedError, is_chosen, single_test};
use crate::build_env::BuildEnv;
use crate::commands::args::PlantedOptions;
use crate::test_counts::TestCounts;
use std::path::Path;

const TARGET: &[&str] = &["--package", "raftbank-nakamoto", "--lib"];
const TEST: &str =
    "tests::swarm::the_invariants_hold_under_faults_and_everything_settles_after_healing";

/// Prints the first failing seed of each bug. Each must violate the invariant that it names.
pub(super) fn measure(
    build_env: &BuildEnv,
    copy: &Path,
    options: &PlantedOptions,
) -> Result<(), PlantedError> {
    let bugs = BUGS.iter().filter(|bug| is_chosen(options, bug.name));
    let bugs = bugs.filter_map(|bug| match bug.mode {
        Mode::LongestChain { failure } => Some((bug.name, failure)),
        _ => None,
    });
    for (index, (bug, failure)) in bugs.enumerate() {
        // The test must first pass without a bug. Otherwise its failures would prove nothing.
        if index == 0 {
            let control = run(build_env, copy, CONTROL, options.seeds)?;
            if control.lines().find_map(TestCounts::of_line).is_none_or(|counts| counts.passed != 1)
            {
                return Err(PlantedError::BrokenTest { test: TEST });
            }
            println!("\n| bug of the longest chain | first seed | failure |\n|---|---|---|");
        }
        let output = run(build_env, copy, bug, options.seeds)?;
        // The last seed that the test printed is the one that failed.
        match output.lines().filter_map(|line| line.strip_prefix("seed ")).next_back() {
            Some(seed) if output.contains(failure) => println!("| {bug} | {seed} | {failure} |"),
            _ => return Err(PlantedError::NotCaught { bug, test: TEST }),
        }
    }
    Ok(())
}

/// Returns the test's output. Only a failed test prints its seeds and its message.
fn run(build_env: &BuildEnv, copy: &Path, bug: &str, seeds: u64) -> Result<String, PlantedError> {
    let mut command = single_test::command(build_env, copy, TARGET, TEST, bug);
    single_test::output(command.env("RAFTBANK_SEEDS", format!("0..{seeds}")))
}
