//! Runs one test of the planted copy, with one bug switched on.

use super::{CONTROL, PlantedError, SWITCH};
use crate::build_env::BuildEnv;
use crate::child::cannot_start;
use std::path::Path;
use std::process::{Command, Stdio};

/// Builds the command for a test. `target` makes cargo select the test program.
pub(super) fn command(
    build_env: &BuildEnv,
    copy: &Path,
    target: &[&str],
    test: &str,
    bug: &str,
) -> Command {
    let mut command = build_env.cargo();
    command.current_dir(copy).args(["test", "--quiet", "--target-dir", "target"]);
    command.args(target).args(["--", "--exact", test]).env(SWITCH, bug);
    // With these set, a golden test would accept the bug's output.
    command.env_remove("UPDATE_GOLDENFILES").env_remove("UPDATE_EXPECT");
    // Cargo's complaint about a failure that we expect would only mislead.
    command.stderr(if bug == CONTROL { Stdio::inherit() } else { Stdio::null() });
    command
}

/// Runs the command, and returns what the test printed.
pub(super) fn output(command: &mut Command) -> Result<String, PlantedError> {
    let output = command.output().map_err(|error| cannot_start(command, error))?;
    Ok(String::from_utf8_lossy_owned(output.stdout))
}
