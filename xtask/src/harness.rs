//! Builds the programs that drive browsers and etcd. The steps then run them without cargo, which
//! would wait for the builds in the background.

use crate::build_env::BuildEnv;
use crate::child::{output_of, run};
use crate::error::{Result, TaskError};
use std::path::{Path, PathBuf};
use std::process::Command;

/// Adds the arguments that build both programs to a cargo command.
pub fn compilation(mut cargo: Command) -> Command {
    // With the whole workspace and a test, features are those of the other steps, so that no library
    // is built twice.
    cargo.args(["build", "--quiet", "--workspace", "--bin", "incidents", "--test", "e2e"]);
    cargo
}

/// Builds the programs, once, and returns the one with the end-to-end tests.
pub fn build(build_env: &BuildEnv) -> Result<&Path> {
    if let Some(program) = build_env.e2e.get() {
        return Ok(program);
    }
    run(&mut compilation(build_env.cargo()))?;
    let messages = output_of(compilation(build_env.cargo()).arg("--message-format=json"));
    let program = messages.as_deref().and_then(e2e_program).ok_or(TaskError::NoHarness)?;
    Ok(build_env.e2e.get_or_init(|| program))
}

fn e2e_program(messages: &str) -> Option<PathBuf> {
    let messages = messages.lines().filter_map(|line| serde_json::from_str(line).ok());
    messages
        .filter(|message: &serde_json::Value| message["target"]["name"] == "e2e")
        .find_map(|message| message["executable"].as_str().map(PathBuf::from))
}
