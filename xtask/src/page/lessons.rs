//! The texts of all lessons in one file, which the page fetches once somebody wants to learn.

use super::{read_text, write};
use crate::build_env::BuildEnv;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// Its name, as `www/js/lessons.js` asks for it. The published page has a digest in it, so that it names the
/// lessons that it was made with.
pub const FILE: &str = "lessons.json";

/// Where each lesson has a file of its own.
const LIBRARY: &str = "crates/engine/src/scenario/library";

/// Puts the file beside the page that trunk is about to finish.
pub fn for_trunk(build_env: &BuildEnv) -> Result<(), String> {
    let folder = env::var_os("TRUNK_STAGING_DIR").ok_or("trunk alone asks for this")?;
    write(&Path::new(&folder).join(FILE), texts(build_env)?.as_bytes())
}

/// The texts by the lessons' names, as JSON.
pub fn texts(build_env: &BuildEnv) -> Result<String, String> {
    let mut files = Vec::new();
    find(&build_env.root.join(LIBRARY), &mut files)?;
    files.sort();
    let text = |file: &PathBuf| {
        let name = file.file_stem().unwrap_or_default().to_string_lossy();
        Ok((name.into_owned(), read_text(file)?))
    };
    Ok(files.iter().map(text).collect::<Result<serde_json::Value, String>>()?.to_string())
}

fn find(folder: &Path, files: &mut Vec<PathBuf>) -> Result<(), String> {
    let cannot = |error| super::cannot("read", folder, &error);
    for entry in fs::read_dir(folder).map_err(cannot)? {
        let path = entry.map_err(cannot)?.path();
        if path.is_dir() {
            find(&path, files)?;
        } else if path.extension().is_some_and(|ending| ending == "txt") {
            files.push(path);
        }
    }
    Ok(())
}
