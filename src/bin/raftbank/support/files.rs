//! Finds the files that an argument names: itself, the files in a folder, or a pattern's matches.
//!
//! Unix shells expand patterns such as `*.log`, but those of Windows leave that to the program. Only
//! arguments that name files are expanded, so `*` and `?` are safe in all others.

use super::source;
use std::io;
use std::path::{Path, PathBuf};
use walkdir::WalkDir;

/// A limit that a cluster's files stay under, but that stops a scan of a whole home folder.
const MAX_FILES: usize = 10_000;

#[derive(Debug, thiserror::Error)]
pub(crate) enum FindError {
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error("no file matches this pattern")]
    NoMatch,
    #[error("the folder has no files")]
    EmptyFolder,
    #[error("the folder has no .{0} files")]
    NoneWithExtension(&'static str),
    #[error("the folder has more than {MAX_FILES} files. Name the ones to read")]
    TooManyFiles,
}

/// Returns the files that an argument names, in the order of their names. An `extension` selects
/// among the files of a folder. A file that is named directly is always returned, even if it is
/// missing, and so is `-`.
pub(crate) fn find(
    argument: &Path,
    extension: Option<&'static str>,
) -> Result<Vec<PathBuf>, FindError> {
    find_except(argument, extension, |name| name.starts_with('.'))
}

/// Like [`find`], with the caller's own test for the hidden names in a folder. The name of a folder
/// ends in `/`.
pub(crate) fn find_except(
    argument: &Path,
    extension: Option<&'static str>,
    is_hidden: fn(&str) -> bool,
) -> Result<Vec<PathBuf>, FindError> {
    let mut files = Vec::new();
    for path in expand(argument) {
        if path.is_dir() && !source::is_stdin(&path) {
            files.extend(files_in(&path, extension, is_hidden)?);
        } else if is_pattern(&path) {
            return Err(FindError::NoMatch);
        } else {
            files.push(path);
        }
    }
    Ok(files)
}

/// Returns the matches of a pattern on Windows. As in a Unix shell, an argument that matches nothing
/// is returned unchanged.
fn expand(argument: &Path) -> Vec<PathBuf> {
    #[cfg(windows)]
    if is_pattern(argument) {
        let matches = matches_of(&argument.to_string_lossy());
        if !matches.is_empty() {
            return matches;
        }
    }
    vec![argument.to_owned()]
}

/// Windows forbids `*` and `?` in file names, but a path that exists may begin with `\\?\`.
fn is_pattern(path: &Path) -> bool {
    cfg!(windows) && path.to_string_lossy().contains(['*', '?']) && !path.exists()
}

/// Matches as Windows does: case is ignored, and a bracket is an ordinary character.
#[cfg(windows)]
fn matches_of(pattern: &str) -> Vec<PathBuf> {
    let options = glob::MatchOptions { case_sensitive: false, ..glob::MatchOptions::new() };
    let Ok(matches) = glob::glob_with(&pattern.replace('[', "[[]"), options) else {
        return Vec::new();
    };
    // A folder that cannot be listed is kept, so that reading it reports the error.
    matches.map(|found| found.unwrap_or_else(|error| error.path().to_owned())).collect()
}

/// Returns the regular files in a folder and below it, except hidden ones.
fn files_in(
    folder: &Path,
    extension: Option<&'static str>,
    is_hidden: fn(&str) -> bool,
) -> Result<Vec<PathBuf>, FindError> {
    let walk = WalkDir::new(folder).sort_by_file_name().into_iter();
    let visible = walk.filter_entry(|entry| {
        let slash = if entry.file_type().is_dir() { "/" } else { "" };
        entry.depth() == 0 || !is_hidden(&format!("{}{slash}", entry.file_name().display()))
    });
    let mut files = Vec::new();
    for entry in visible {
        let path = entry.map_err(io::Error::from)?.into_path();
        // Follow symbolic links, which Kubernetes uses for its logs.
        if path.is_file() {
            files.push(path);
        }
        if files.len() > MAX_FILES {
            return Err(FindError::TooManyFiles);
        }
    }
    if let Some(wanted) = extension {
        files.retain(|file| file.extension().is_some_and(|own| own.eq_ignore_ascii_case(wanted)));
    }
    if files.is_empty() {
        return Err(extension.map_or(FindError::EmptyFolder, FindError::NoneWithExtension));
    }
    Ok(files)
}
