//! `cargo xtask incidents`: builds and runs the program in `tests/incidents`.

use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::Result;
use crate::tools::{Need, provide_all};

pub fn incidents(mut build_env: BuildEnv, arguments: &[String]) -> Result<()> {
    provide_all(&mut build_env, &[Need::Etcd], false)?;
    stage(&build_env, arguments)
}

pub fn stage(build_env: &BuildEnv, arguments: &[String]) -> Result<()> {
    // Naming a test keeps the features of the test steps, so no library is rebuilt.
    let targets = ["--bin", "incidents", "--test", "e2e"];
    run(build_env.cargo().args(["build", "--quiet", "--workspace"]).args(targets))?;
    run(build_env.command(build_env.target.join("debug/incidents")).args(arguments))
}
