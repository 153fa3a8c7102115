//! `cargo xtask measure`: measures the page's download size, the README's steps, speed and memory.

use super::args::MeasureOptions;
use super::prerequisites::provide_all;
use super::test::weigh;
use super::{history, programs};
use crate::browser::Browser;
use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::Result;
use crate::page::{self, Extent};
use crate::tools::Need;
use std::path::PathBuf;

/// Builds the page, and measures it beside the last release's. Exceeding a limit is reported but is
/// not an error, because a busy machine could cause it.
pub(super) fn measure(mut build_env: BuildEnv, options: &MeasureOptions) -> Result<()> {
    provide_all(&mut build_env, &[Need::Chromium, Need::Node], options.yes)?;
    let mut command = programs::command(&build_env, "--bin", "measure")?;
    if !options.built {
        let dist = build_env.dist();
        page::build(&mut build_env, page::PUBLISHED, Extent::WithTools, &dist)?;
    }
    if let Err(reason) = weigh(&build_env, &build_env.dist()) {
        println!("{reason}");
    }
    command.arg(build_env.dist()).arg(options.hours.to_string());
    match options.peer.clone().map_or_else(|| released_page(&build_env), Ok) {
        Ok(peer) => _ = command.arg("--peer").arg(peer),
        Err(reason) => eprintln!("cargo xtask: the times have no peer: {reason}"),
    }
    for part in &options.only {
        command.args(["--only", part]);
    }
    if options.only.is_empty() || options.only.iter().any(|part| part == "tasks") {
        let mut cargo = build_env.cargo();
        cargo.args(["build", "--release", "--package", "raftbank", "--bin", "raftbank"]);
        command.arg("--native").arg(programs::executable(&mut cargo, "raftbank")?);
    }
    Browser::Chromium.pass_to(&mut command)?;
    run(&mut command)
}

/// Returns the last release's published page, which its own command builds once for each user.
fn released_page(build_env: &BuildEnv) -> Result<PathBuf> {
    let folder = history::cache_of(history::LAST_RELEASE)?.join("published");
    if !page::is_page(&folder) {
        let sources = history::export(build_env, history::LAST_RELEASE)?;
        println!("Building the last release's page into {} (once).", folder.display());
        let mut cargo = build_env.cargo();
        cargo.current_dir(&sources).env("CARGO_TARGET_DIR", "target");
        run(cargo.args(["xtask", "build"]).arg(&folder))?;
    }
    Ok(folder)
}
