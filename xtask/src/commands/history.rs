//! Finds the commits of earlier releases, which a copy of the sources may lack.

use crate::build_env::BuildEnv;
use crate::child::output_of;
use crate::error::{Result, TaskError};

/// Fails unless the clone has a release's commit. The error says whether git can fetch it.
pub fn require_commit(build_env: &BuildEnv, commit: &'static str) -> Result<()> {
    let git = |arguments: &[&str]| output_of(build_env.command("git").args(arguments));
    if git(&["cat-file", "-e", commit]).is_some() {
        Ok(())
    } else if git(&["rev-parse", "--is-shallow-repository"]).as_deref() == Some("true") {
        Err(TaskError::ShallowClone(commit))
    } else {
        Err(TaskError::NoHistory(commit))
    }
}
