//! Writes what each server has on its disk at the end of a run, as readable JSON.

use raftbank::disk::layout::server_prefix;
use raftbank::scenario::saved_state;
use raftbank::sim::World;
use raftbank_text::count;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

#[derive(Debug, thiserror::Error)]
pub(crate) enum StateError {
    #[error("{} is not from this run, so no state was written. Choose an empty folder", .0.display())]
    OtherRun(PathBuf),
    #[error("{} is a file, but --state needs a folder", .0.display())]
    NotAFolder(PathBuf),
    #[error("{}: {}", .0.display(), .1)]
    Io(PathBuf, io::Error),
}

/// Writes a file for each server into a folder, and replaces none. Returns a line for the user.
pub(crate) fn write(world: &World, folder: &Path) -> Result<String, StateError> {
    if folder.is_file() {
        return Err(StateError::NotAFolder(folder.to_owned()));
    }

    // All files are checked first, so that a folder never mixes two runs.
    let mut missing = Vec::new();
    for (server, node) in world.nodes() {
        let prefix = server_prefix(server);
        let disk = node.disk().image().iter();
        let disk = disk.map(|(key, value)| (format!("{prefix}{key}"), value.to_string()));
        let text = saved_state::file(world, server, disk.collect());
        let path = folder.join(format!("{server}-state.json"));
        if !path.exists() {
            missing.push((path, text));
        } else if !path.is_file() || !fs::read(&path).is_ok_and(|old| old == text.as_bytes()) {
            return Err(StateError::OtherRun(path));
        }
    }

    fs::create_dir_all(folder).map_err(|error| StateError::Io(folder.to_owned(), error))?;
    for (path, text) in missing {
        let written = File::create_new(&path).and_then(|mut file| file.write_all(text.as_bytes()));
        written.map_err(|error| StateError::Io(path, error))?;
    }
    let servers = count(world.nodes().count(), "server");
    Ok(format!("the stored state of {servers} is in {}", folder.display()))
}
