//! The commands of `cargo xtask`.

mod archive;
mod args;
mod build_times;
mod chrome_download;
mod dist;
mod history;
mod incidents;
mod measure;
mod notices;
mod pictures;
mod planted;
mod prerequisites;
mod programs;
mod serve;
mod server;
mod test;
mod wasm_runner;

use crate::build_env::BuildEnv;
use crate::files::absolute;
use crate::page::{self, Extent};
use args::Task;
use clap::Parser;
use std::error::Error;
use std::process::ExitCode;

/// Runs the command that the command line names.
pub(crate) fn run() -> Result<ExitCode, Box<dyn Error>> {
    match Task::try_parse() {
        Ok(task) => run_task(task).map(|()| ExitCode::SUCCESS),
        Err(usage) => {
            usage.print()?;
            // Without any argument, the list of commands is no failure.
            Ok(ExitCode::from(u8::from(usage.use_stderr() && std::env::args_os().len() > 1)))
        }
    }
}

fn run_task(task: Task) -> Result<(), Box<dyn Error>> {
    let mut build_env = BuildEnv::open()?;
    match task {
        Task::Build { folder, debug, local, site_url, built } => {
            let (profile, extent) = match (debug, local) {
                (true, _) => ("dev", Extent::WithTools),
                (_, true) => (page::LOCAL, Extent::WithTools),
                _ => (page::PUBLISHED, Extent::Site),
            };
            let dist = absolute(&folder.unwrap_or_else(|| build_env.root.join("dist")))?;
            if !built {
                page::build(&mut build_env, profile, extent, &dist)?;
            }
            if let Some(url) = site_url {
                url.write_into(&dist)?;
            }
            println!("The page is in {}: any web server can publish that folder.", dist.display());
        }
        Task::BuildTimes(options) => build_times::measure(build_env, &options)?,
        Task::Dist(options) => dist::dist(build_env, &options)?,
        Task::Incidents { arguments } => incidents::incidents(build_env, &arguments)?,
        Task::Lessons => page::lessons::for_trunk(&build_env)?,
        Task::SideTools { after_trunk: false } => page::side_tools::for_trunk(&build_env)?,
        Task::SideTools { after_trunk: true } => page::side_tools::after_trunk(&build_env)?,
        Task::Serve(options) => serve::serve(build_env, &options)?,
        Task::Measure(options) => measure::measure(build_env, &options)?,
        Task::Notices => notices::generate(build_env)?,
        Task::Pictures { yes } => pictures::take(build_env, yes)?,
        Task::Planted(options) => planted::planted(&build_env, &options)?,
        Task::Test(options) => test::test(build_env, &options)?,
        Task::WasmRunner { arguments } => wasm_runner::run_in_browser(build_env, &arguments)?,
    }
    Ok(())
}
