//! `cargo xtask measure`: measures the page's download size, the README's steps, speed and memory.

use crate::args::MeasureOptions;
use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::Result;
use crate::page::{self, Extent};
use crate::steps::{check_weight, chromium, test_program};
use crate::test_counts::TestCounts;
use crate::tools::{Need, provide_all};

/// Builds the page and measures it. Exceeding a limit is reported but is not an error, because a
/// busy machine could cause it.
pub fn measure(mut build_env: BuildEnv, options: &MeasureOptions) -> Result<()> {
    provide_all(&mut build_env, &[Need::Browser, Need::Npm], options.yes)?;
    if !options.built {
        let dist = build_env.dist();
        page::build_first(&mut build_env, page::PUBLISHED, Extent::Whole, &dist)?;
    }
    if let Err(reason) = check_weight(&build_env, &mut TestCounts::default()) {
        println!("{reason}");
    }
    let mut command = test_program(&build_env, "measure")?;
    command.arg(build_env.dist()).arg(options.hours.to_string());
    if let Some(peer) = &options.peer {
        command.arg("--peer").arg(peer);
    }
    for part in &options.only {
        command.args(["--only", part]);
    }
    if options.only.is_empty() || options.only.iter().any(|part| part == "search") {
        run(build_env.cargo().args(["build", "--release", "--bin", "raftbank"]))?;
        command.arg("--native").arg(build_env.target.join("release").join("raftbank"));
    }
    chromium(&build_env).pass_to(&mut command);
    run(&mut command)
}
