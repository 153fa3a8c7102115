//! `cargo xtask incidents`: builds and runs the program in `tests/incidents`.
//!
//! That program stages faults on real clusters, and grades the log reader's reports of them. It
//! needs etcd, unless it only reads recordings or prints its help.

use super::prerequisites::provide_all;
use super::programs;
use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::Result;
use crate::tools::Need;

pub(super) fn incidents(mut build_env: BuildEnv, arguments: &[String]) -> Result<()> {
    if !arguments.iter().any(|argument| ["--recorded", "--help", "-h"].contains(&&**argument)) {
        provide_all(&mut build_env, &[Need::Etcd], false)?;
    }
    run(programs::command(&build_env, "--bin", "incidents")?.args(arguments))
}
