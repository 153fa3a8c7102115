//! `cargo xtask measure`: measures the page's download size, the README's steps, speed and memory.

use super::args::MeasureOptions;
use super::prerequisites::provide_all;
use super::programs;
use super::test::weigh;
use crate::browser::Browser;
use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::Result;
use crate::page::{self, Extent};
use crate::tools::Need;

/// Builds the page and measures it. Exceeding a limit is reported but is not an error, because a
/// busy machine could cause it.
pub fn measure(mut build_env: BuildEnv, options: &MeasureOptions) -> Result<()> {
    provide_all(&mut build_env, &[Need::Chromium, Need::Node], options.yes)?;
    let mut command = programs::command(&build_env, "--bin", "measure")?;
    if !options.built {
        let dist = build_env.dist();
        page::build(&mut build_env, page::PUBLISHED, Extent::WithTools, &dist)?;
    }
    if let Err(reason) = weigh(&build_env) {
        println!("{reason}");
    }
    command.arg(build_env.dist()).arg(options.hours.to_string());
    if let Some(peer) = &options.peer {
        command.arg("--peer").arg(peer);
    }
    for part in &options.only {
        command.args(["--only", part]);
    }
    if options.only.is_empty() || options.only.iter().any(|part| part == "search") {
        let mut cargo = build_env.cargo();
        cargo.args(["build", "--release", "--bin", "raftbank"]);
        command.arg("--native").arg(programs::executable(&mut cargo, "raftbank")?);
    }
    Browser::Chromium.pass_to(&mut command)?;
    run(&mut command)
}
