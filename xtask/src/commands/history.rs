//! Finds the commits of earlier releases, which a copy of the sources may lack.

use super::archive;
use crate::build_env::{BuildEnv, cache_folder};
use crate::child::{output_of, run};
use crate::error::{Result, TaskError};
use crate::files::temporary_folder;
use std::path::PathBuf;
use tempfile::TempDir;

/// The commit of release 0.9.0.
pub(super) const LAST_RELEASE: &str = "d0325c0d7e4e38c5b4e7bd51a399c0da5a630dfe";

/// Fails unless the clone has a release's commit. The error says whether git can fetch it.
pub(super) fn require_commit(build_env: &BuildEnv, commit: &'static str) -> Result<()> {
    let git = |arguments: &[&str]| output_of(build_env.command("git").args(arguments));
    if git(&["cat-file", "-e", commit]).is_some() {
        Ok(())
    } else if git(&["rev-parse", "--is-shallow-repository"]).as_deref() == Some("true") {
        Err(TaskError::ShallowClone(commit))
    } else {
        Err(TaskError::NoHistory(commit))
    }
}

/// Unpacks a release's sources outside the clone, where cargo does not read both configurations.
pub(super) fn export(build_env: &BuildEnv, commit: &'static str) -> Result<TempDir> {
    require_commit(build_env, commit)?;
    let sources = temporary_folder()?;
    let packed = sources.path().join("sources.tar.gz");
    run(build_env.command("git").args(["archive", commit, "--output"]).arg(&packed))?;
    archive::unpack(&packed, sources.path())?;
    Ok(sources)
}

/// Returns the folder in the user's cache that keeps what was built from a release.
pub(super) fn cache_of(commit: &str) -> Result<PathBuf> {
    Ok(cache_folder()?.join("releases").join(commit))
}
