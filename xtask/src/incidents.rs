//! `cargo xtask incidents`: builds and runs the program in `tests/incidents`.

use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::Result;
use crate::harness;
use crate::tools::{Need, provide_all};

pub fn incidents(mut build_env: BuildEnv, arguments: &[String]) -> Result<()> {
    provide_all(&mut build_env, &[Need::Etcd], false)?;
    stage(&build_env, arguments)
}

pub fn stage(build_env: &BuildEnv, arguments: &[String]) -> Result<()> {
    harness::build(build_env)?;
    run(build_env.command(build_env.target.join("debug/incidents")).args(arguments))
}
