//! Build and test commands for Raftbank. `cargo xtask help` lists them.
//!
//! They install missing tools at pinned versions, outside the clone. This package must build
//! quickly with cargo alone, so it only runs other programs and reads their output.

// The clock only times the steps. No simulation depends on it.
#![allow(clippy::disallowed_types)]
#![cfg_attr(not(feature = "commands"), allow(dead_code, reason = "only commands use some helpers"))]

// Other systems have browsers outside PATH.
#[cfg(all(test, target_os = "linux"))]
mod bare_machine;
mod browser;
mod build_env;
mod child;
#[cfg(feature = "commands")]
mod commands;
mod consent;
mod error;
mod files;
mod page;
mod process_tree;
mod system_packages;
mod test_counts;
mod tools;

#[cfg(feature = "commands")]
use commands::run;
use std::process::ExitCode;

/// Builds the local page into the folder that the only argument names, for the program's `build.rs`.
#[cfg(not(feature = "commands"))]
fn run() -> error::Result<ExitCode> {
    let folder = std::env::args_os().nth(1).expect("the argument is the page's folder");
    let mut build_env = build_env::BuildEnv::open()?;
    page::build(&mut build_env, page::LOCAL, page::Extent::WithTools, folder.as_ref())?;
    Ok(ExitCode::SUCCESS)
}

fn main() -> ExitCode {
    run().unwrap_or_else(|reason| {
        eprintln!("cargo xtask: {reason}");
        ExitCode::FAILURE
    })
}
