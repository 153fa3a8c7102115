//! Builds the workspace's programs for the tests and the measurements.

use crate::build_env::BuildEnv;
use crate::child::output;
use crate::error::{Result, TaskError};
use serde_json::Value;
use std::path::PathBuf;
use std::process::Command;

/// Builds a program, and returns a command that runs it. `kind` is `--bin`, `--example` or `--test`.
///
/// With the whole workspace and a test, the features are those of `cargo test --workspace`.
/// `cargo run` would choose others, and compile every library again.
pub(super) fn command(build_env: &BuildEnv, kind: &str, name: &str) -> Result<Command> {
    let mut cargo = build_env.cargo();
    cargo.args(["build", "--workspace", "--test", "e2e", kind, name]);
    Ok(build_env.command(executable(&mut cargo, name)?))
}

/// Runs a `cargo build`, and returns the path of the program with this name.
pub(super) fn executable(cargo: &mut Command, name: &str) -> Result<PathBuf> {
    let messages = output(cargo.arg("--message-format=json-render-diagnostics"))?;
    let messages = messages.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    messages
        .filter(|message| message["target"]["name"] == name)
        .find_map(|message| message["executable"].as_str().map(PathBuf::from))
        .ok_or_else(|| TaskError::NotReported(format!("the program {name}")))
}
