//! Build and test commands for Raftbank. `cargo xtask help` lists them.
//!
//! They install missing tools at pinned versions, outside the clone. This package must build
//! quickly with cargo alone, so it only runs other programs and reads their output.

// The clock only times the steps. No simulation depends on it.
#![allow(clippy::disallowed_types)]
#![cfg_attr(not(feature = "serve"), allow(dead_code, reason = "only `serve` uses some helpers"))]

mod ahead;
mod args;
mod browser;
mod build_env;
mod build_times;
mod child;
mod dist;
mod error;
mod harness;
mod incidents;
mod measure;
mod page;
mod pictures;
mod planted;
mod quick;
mod semver;
#[cfg(feature = "serve")]
mod serve;
mod steps;
mod system_packages;
mod test;
mod test_counts;
mod tools;

use crate::error::{Result, TaskError};
use args::Task;
use build_env::BuildEnv;
use clap::Parser;
use page::Extent;
use page::link_preview::SiteUrl;
use std::error::Error;
use std::path::PathBuf;
use std::process::ExitCode;

/// `cargo xtask build`: builds the page for publishing.
fn build(
    mut build_env: BuildEnv,
    dist: Option<PathBuf>,
    profile: &str,
    site_url: Option<SiteUrl>,
) -> Result<()> {
    let dist = dist.unwrap_or_else(|| build_env.root.join("dist"));
    let is_in_use = dist.read_dir().is_ok_and(|mut files| files.next().is_some());
    if is_in_use && !["index.html", "worker.js"].iter().all(|file| dist.join(file).is_file()) {
        return Err(TaskError::FolderInUse(dist));
    }
    page::build_first(&mut build_env, profile, Extent::Whole, &dist)?;
    if let Some(url) = site_url {
        url.write_into(&dist)?;
    }
    println!("The page is in {}: any web server can publish that folder.", dist.display());
    Ok(())
}

fn run(task: Task) -> Result<(), Box<dyn Error>> {
    let build_env = BuildEnv::open();
    match task {
        Task::Build { folder, debug, local, site_url } => {
            let optimised = if local { page::LOCAL } else { page::PUBLISHED };
            build(build_env, folder, if debug { "dev" } else { optimised }, site_url)?;
        }
        Task::BuildTimes(options) => build_times::measure(&build_env, &options)?,
        Task::Dist => dist::dist(build_env)?,
        Task::Incidents { arguments } => incidents::incidents(build_env, &arguments)?,
        Task::Lessons => page::lessons::for_trunk(&build_env)?,
        Task::SideTools => page::side_tools::for_trunk(build_env)?,
        #[cfg(feature = "serve")]
        Task::Serve(options) => serve::serve(build_env, &options)?,
        Task::Measure(options) => measure::measure(build_env, &options)?,
        Task::Pictures { yes } => pictures::take(build_env, yes)?,
        Task::Planted(options) => planted::planted(&build_env, &options)?,
        Task::Semver { only } => semver::check(build_env, &only)?,
        Task::Test(options) => test::test(build_env, &options)?,
    }
    Ok(())
}

fn main() -> ExitCode {
    let task = match Task::try_parse() {
        Ok(task) => task,
        Err(usage) => {
            let failed =
                usage.print().is_err() || (usage.use_stderr() && std::env::args_os().len() > 1);
            return ExitCode::from(u8::from(failed));
        }
    };
    match run(task) {
        Ok(()) => ExitCode::SUCCESS,
        Err(reason) => {
            eprintln!("cargo xtask: {reason}");
            ExitCode::FAILURE
        }
    }
}
