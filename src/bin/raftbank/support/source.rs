//! Reads the file that an argument names, or standard input for `-`.

use super::terminal::errln;
use raftbank::base::quote;
use raftbank::input::{self, InputError};
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};

/// The longest name of a missing file that a message repeats. A longer one is pasted text.
const NAME_BYTES_MAX: usize = 260;

#[derive(Debug, thiserror::Error)]
pub(crate) enum SourceError {
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error(transparent)]
    Input(#[from] InputError),
    #[error("it is a folder. Name a file in it")]
    Folder,
    #[error("there is no such file")]
    NotFound,
    #[error("it can be read only once, but '-' is given twice")]
    StdinTwice,
}

/// Returns the text of a file, whatever its encoding and line endings are. A code page is a guess, so
/// it is named before any error about the text.
pub(crate) fn read_file(path: impl AsRef<Path>) -> Result<String, SourceError> {
    let bytes = read_bytes(&path)?;
    let text = input::decode(&bytes)?;
    if let Some(code_page) = input::code_page(&bytes) {
        errln!("{}: {code_page}", name(path));
    }
    Ok(text)
}

/// Reads a file. It stops just beyond the size limit, since a pipe has no size to ask for.
fn read_bytes(path: impl AsRef<Path>) -> Result<Vec<u8>, SourceError> {
    let mut bytes = Vec::new();
    open(path)?.take(input::MAX_BYTES as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

pub(crate) fn open(path: impl AsRef<Path>) -> Result<Box<dyn Read>, SourceError> {
    static IS_STDIN_TAKEN: AtomicBool = AtomicBool::new(false);
    if is_stdin(&path) {
        // A second reader would silently get an empty file.
        if IS_STDIN_TAKEN.swap(true, Ordering::Relaxed) {
            return Err(SourceError::StdinTwice);
        }
        return Ok(Box::new(io::stdin()));
    }

    // The systems' own errors differ, and that of Windows for a folder is "Access denied".
    if path.as_ref().is_dir() {
        return Err(SourceError::Folder);
    }
    let file = File::open(path).map_err(|error| match error.kind() {
        ErrorKind::NotFound | ErrorKind::InvalidFilename => SourceError::NotFound,
        _ => SourceError::Io(error),
    })?;
    Ok(Box::new(file))
}

pub(crate) fn is_stdin(path: impl AsRef<Path>) -> bool {
    path.as_ref().as_os_str() == "-"
}

/// Returns the name of a file in a message.
pub(crate) fn name(path: impl AsRef<Path>) -> String {
    let path = path.as_ref();
    if is_stdin(path) {
        return "stdin".to_owned();
    }
    let name = path.display().to_string();
    if name.len() > NAME_BYTES_MAX && !path.exists() { quote(&name) } else { name }
}
