//! File operations whose errors name the file.

use crate::error::{Result, cannot};
use sha2::{Digest, Sha256};
use std::path::{Path, PathBuf};
use std::{fs, io};
use walkdir::WalkDir;

pub(crate) fn read(file: &Path) -> Result<Vec<u8>> {
    fs::read(file).map_err(cannot("read", file))
}

pub(crate) fn read_text(file: &Path) -> Result<String> {
    fs::read_to_string(file).map_err(cannot("read", file))
}

pub(crate) fn write(file: &Path, content: &[u8]) -> Result<()> {
    fs::write(file, content).map_err(cannot("write", file))
}

/// Returns the SHA-256 digest of a file's content, in hexadecimal digits.
pub(crate) fn digest(content: &[u8]) -> String {
    hex::encode(Sha256::digest(content))
}

/// Copies a file with its permissions, and creates the folders above the copy.
pub(crate) fn copy(from: &Path, to: &Path) -> Result<()> {
    if let Some(folder) = to.parent() {
        fs::create_dir_all(folder).map_err(cannot("create", folder))?;
    }
    fs::copy(from, to).map(drop).map_err(cannot("copy", from))
}

/// Copies all files in and below a folder into another.
pub(crate) fn copy_folder(from: &Path, to: &Path) -> Result<()> {
    for file in files_in(from)? {
        copy(&file, &to.join(file.strip_prefix(from).expect("the file is in the folder")))?;
    }
    Ok(())
}

/// Removes a folder with its content, if it exists.
pub(crate) fn remove(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(cannot("remove", folder))?;
    }
    Ok(())
}

/// Empties a folder, or creates it.
pub(crate) fn empty(folder: &Path) -> Result<()> {
    remove(folder)?;
    fs::create_dir_all(folder).map_err(cannot("create", folder))
}

/// Waits until no other process holds this lock file. Dropping the result releases it.
pub(crate) fn lock(path: &Path) -> Result<fs::File> {
    let file = fs::File::create(path).map_err(cannot("create", path))?;
    file.lock().map_err(cannot("lock", path))?;
    Ok(file)
}

/// Creates a folder outside the clone, which is removed when the value is dropped.
#[cfg(feature = "commands")]
pub(crate) fn temporary_folder() -> Result<tempfile::TempDir> {
    tempfile::tempdir().map_err(cannot("create a folder in", &std::env::temp_dir()))
}

/// Returns a path that means the same in a child process, which may start in another folder.
pub(crate) fn absolute(path: &Path) -> Result<PathBuf> {
    let path = std::path::absolute(path).map_err(cannot("find", path))?;
    // This drops a trailing slash.
    Ok(path.components().collect())
}

/// Returns the files in a folder and in all folders below it, sorted by path.
pub(crate) fn files_in(folder: &Path) -> Result<Vec<PathBuf>> {
    let entries = WalkDir::new(folder).follow_links(true).sort_by_file_name().into_iter();
    let files = entries.filter(|entry| !entry.as_ref().is_ok_and(|entry| entry.path().is_dir()));
    files
        .map(|file| Ok(file?.into_path()))
        .collect::<io::Result<_>>()
        .map_err(cannot("read", folder))
}
