//! `cargo xtask measure`: what the page weighs and costs, beside what it should.

use crate::args::MeasureOptions;
use crate::build_env::BuildEnv;
use crate::child::run;
use crate::page;
use crate::steps::{test_program, the_browser, weigh};
use crate::test_counts::TestCounts;
use crate::tools::{Need, provide};

/// Builds the page and measures it. A figure that is over its limit is no failure: a machine that
/// does something else meanwhile would fail too.
pub fn measure(mut build_env: BuildEnv, options: &MeasureOptions) -> Result<(), String> {
    provide(&mut build_env, Need::Browser)?;
    provide(&mut build_env, Need::Npm)?;
    if !options.built {
        let dist = build_env.dist();
        page::build_first(&mut build_env, page::PUBLISHED, &dist)?;
    }
    if let Err(reason) = weigh(&build_env, &mut TestCounts::default()) {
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
    the_browser(&build_env).name_to(&mut command);
    run(&mut command)
}
