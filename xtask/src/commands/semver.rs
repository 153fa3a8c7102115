//! `cargo xtask semver`: compares the public API of each library crate with the last release's.

use super::history::require_commit;
use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::{Result, TaskError};
use crate::tools::{self, Need};

/// The commit of the last release, 0.7.0.
pub(super) const BASELINE: &str = "21ce56d3822104dcd1798b031a5d42c3863d0703";

/// The library crates of that release. `raftbank-ui` and `raftbank-tools` are the page's own code.
pub(super) const CRATES: [&str; 17] = [
    "raftbank-raft",
    "raftbank-text",
    "raftbank-view",
    "raftbank-input",
    "raftbank-logs",
    "raftbank-log-worker",
    "raftbank-lab",
    "raftbank-change",
    "raftbank-bank",
    "raftbank-sim",
    "raftbank-why",
    "raftbank-engine",
    "raftbank-grade",
    "raftbank-nakamoto",
    "raftbank-tester",
    "raftbank-host",
    "raftbank",
];

/// Checks the crates in `only`, or all of them. One crate's failure does not stop the others.
pub(super) fn check(build_env: &mut BuildEnv, only: &[String]) -> Result<()> {
    require_commit(build_env, BASELINE)?;
    tools::provide(build_env, Need::SemverChecks)?;
    let mut failed = Vec::new();
    let is_chosen = |name: &&str| only.is_empty() || only.iter().any(|chosen| chosen == name);
    for name in CRATES.into_iter().filter(is_chosen) {
        // Called directly, because cargo would prefer another version in its own bin folder.
        let mut command = build_env.command("cargo-semver-checks");
        command.args(["semver-checks", "--package", name]);
        // The features add no documented item, and `page` would build the whole page.
        command.args(["--baseline-rev", BASELINE, "--default-features"]);
        // Otherwise a step from 0.7 to 0.8 would allow every break.
        command.args(["--release-type", "minor"]);
        // The tool has a target folder for each crate and version, and would compile the same
        // dependencies in each.
        command.env("CARGO_BUILD_BUILD_DIR", build_env.work("semver"));
        if let Err(reason) = run(&mut command) {
            eprintln!("{reason}");
            failed.push(name);
        }
    }
    if failed.is_empty() { Ok(()) } else { Err(TaskError::ApiChanged(failed)) }
}
