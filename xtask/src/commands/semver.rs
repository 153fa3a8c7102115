//! `cargo xtask semver`: compares the public API of each library crate with the last release's.

use crate::build_env::BuildEnv;
use crate::child::{output_of, run};
use crate::error::TaskError;
use crate::tools::{self, Need};

/// The commit of the last release, 0.5.0.
pub const BASELINE: &str = "3065275c2e25f67870592350bb3604cbca6c64b9";

/// The library crates of that release. `raftbank-ui` and `raftbank-tools` are the page's own code.
pub const CRATES: [&str; 17] = [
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

#[derive(Debug, thiserror::Error)]
pub enum SemverError {
    #[error(transparent)]
    Task(#[from] TaskError),
    #[error("the API check failed for {}; the reasons are above", .0.join(", "))]
    Failed(Vec<&'static str>),
}

/// Checks the crates in `only`, or all of them. One crate's failure does not stop the others.
pub fn check(mut build_env: BuildEnv, only: &[String]) -> Result<(), SemverError> {
    require_commit(&build_env, BASELINE)?;
    tools::provide(&mut build_env, Need::SemverChecks)?;
    let mut failed = Vec::new();
    let is_chosen = |name: &&str| only.is_empty() || only.iter().any(|chosen| chosen == name);
    for name in CRATES.into_iter().filter(is_chosen) {
        // Called directly, because cargo would prefer another version in its own bin folder.
        let mut command = build_env.command("cargo-semver-checks");
        command.args(["semver-checks", "--package", name]);
        // The features add no documented item, and `page` would build the whole page.
        command.args(["--baseline-rev", BASELINE, "--default-features"]);
        // Otherwise a step from 0.5 to 0.6 would allow every break.
        command.args(["--release-type", "minor"]);
        if let Err(reason) = run(&mut command) {
            eprintln!("{reason}");
            failed.push(name);
        }
    }
    if failed.is_empty() { Ok(()) } else { Err(SemverError::Failed(failed)) }
}

/// Fails unless the clone has a release's commit.
pub fn require_commit(build_env: &BuildEnv, commit: &'static str) -> Result<(), TaskError> {
    let found = output_of(build_env.command("git").args(["cat-file", "-e", commit]));
    found.map(drop).ok_or(TaskError::MissingRelease(commit))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_baseline_says_how_to_fetch_it() {
        let missing = "0123456789012345678901234567890123456789";
        let error = require_commit(&BuildEnv::open().unwrap(), missing).unwrap_err().to_string();
        assert!(error.contains(missing) && error.contains("--unshallow"), "{error}");
    }
}
