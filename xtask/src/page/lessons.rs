//! Bundles the texts of all lessons into one file, which the page fetches on demand.

use crate::build_env::BuildEnv;
use crate::error::{Result, TaskError};
use crate::files::{files_in, read_text, write};
use std::env;
use std::path::{Path, PathBuf};

/// The bundle's name in `www/js/lessons.js`. The published name also has a digest, so that a page
/// always loads the lessons that it was built with.
pub(crate) const FILE: &str = "lessons.json";

/// The folder with one file for each lesson.
const LIBRARY: &str = "crates/scenario/src/library";

/// Writes the bundle into Trunk's staging folder.
pub(crate) fn for_trunk(build_env: &BuildEnv) -> Result<()> {
    let folder = env::var_os("TRUNK_STAGING_DIR").ok_or(TaskError::NotInTrunk)?;
    write(&Path::new(&folder).join(FILE), texts(build_env)?.as_bytes())
}

/// Returns a JSON object that maps lesson names to their texts.
pub(crate) fn texts(build_env: &BuildEnv) -> Result<String> {
    let mut files = files_in(&build_env.root.join(LIBRARY))?;
    files.retain(|file| file.extension().is_some_and(|ending| ending == "txt"));
    let text = |file: &PathBuf| {
        let name = file.file_stem().unwrap_or_default().to_string_lossy();
        Ok((name.into_owned(), read_text(file)?))
    };
    Ok(files.iter().map(text).collect::<Result<serde_json::Value>>()?.to_string())
}
