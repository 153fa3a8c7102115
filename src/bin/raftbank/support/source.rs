//! Reads what an argument names: a file, a link, or a lesson of the library.
//!
//! A link is an address of Raftbank's page, whose fragment holds or names what to open. A *run* is
//! a recorded simulation in JSON, a *scenario* is a script for one, and the *library* is the
//! scenarios that are built in.

use raftbank::base::quote;
use raftbank::input::{self, Fragment, InputError, Kind, Link, LinkOptions};
use raftbank::nakamoto::Example;
use raftbank::scenario::library;
use raftbank::sim::run::link::{self, LinkError};
use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

const LIST: &str = "'raftbank run --list' names the library";

#[derive(Debug, thiserror::Error)]
pub enum SourceError {
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error(transparent)]
    Input(#[from] InputError),
    #[error(transparent)]
    Link(#[from] LinkError),
    #[error("it is a folder. Name a file in it")]
    Folder,
    #[error("{0}; {LIST}")]
    NotFound(io::Error),
    #[error("there is no lesson '{0}'; {LIST}")]
    NoLesson(String),
    #[error("it is a receipt, a chain or a disk: check it with 'raftbank audit'")]
    Evidence,
    #[error(
        "it is a saved bank, which has no actions to replay: open it in the page, under Your banks"
    )]
    Bank,
    #[error(
        "it begins with '{0}'. A run begins with '{{', and a scenario with 'cluster', 'title' or a \
         '#' comment"
    )]
    Unknown(String),
    #[error("it is an exercise of the Log lab: open it with 'raftbank lab'")]
    Exercise,
    #[error("it is a student's homework: grade it with 'raftbank grade'")]
    Homework,
    #[error("this kind of link cannot be played in a terminal")]
    UnsupportedLink,
    #[error("it is a link to the race, which has no run: use 'raftbank race'")]
    Race,
    #[error("it is a link to a changed Raft, which has no run yet: use 'raftbank change'")]
    Change,
    #[error(
        "it compares the bank in the browser that opens it, and holds no run: make a link with Share"
    )]
    OwnBank,
}

pub fn read_file(path: impl AsRef<Path>) -> Result<String, SourceError> {
    read_input(open(path)?)
}

pub fn open(path: impl AsRef<Path>) -> Result<File, SourceError> {
    // The systems' own errors differ, and that of Windows is "Access denied".
    if path.as_ref().is_dir() {
        return Err(SourceError::Folder);
    }
    Ok(File::open(path)?)
}

/// Returns the text of a file or a pipe.
pub fn read_input(source: impl Read) -> Result<String, SourceError> {
    Ok(input::decode(&read_bytes(source)?)?)
}

/// Reads a file or a pipe. It stops just beyond the size limit, since a pipe has no size to ask for.
pub fn read_bytes(source: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    source.take(input::MAX_BYTES as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Returns the text of the run or scenario that an argument names, and the options of its link.
pub fn read_playable(argument: &str) -> Result<(String, LinkOptions), SourceError> {
    let plain = |text| (text, LinkOptions::default());
    if let Some(link) = Link::find(argument) {
        return Ok((follow(link)?, LinkOptions::find(argument)));
    }
    // A file comes first. Without one, the argument may be the name of a lesson.
    let text = match read_file(argument) {
        Err(SourceError::Io(error)) => {
            let missing = || without_run(argument).unwrap_or(SourceError::NotFound(error));
            return lesson(argument).map(plain).ok_or_else(missing);
        }
        // A folder does not hide the lesson of the same name.
        Err(SourceError::Folder) => return lesson(argument).map(plain).ok_or(SourceError::Folder),
        other => other?,
    };

    // A file may hold a link too. For what cannot be played, the error says where to open it.
    match Kind::of(&text) {
        Kind::Link(link) => Ok((follow(link)?, LinkOptions::find(&text))),
        Kind::Excerpt | Kind::Disk => Err(SourceError::Evidence),
        Kind::Bank => Err(SourceError::Bank),
        Kind::Unknown => {
            let first = text.trim().lines().next().unwrap_or_default();
            Err(without_run(first).unwrap_or_else(|| SourceError::Unknown(quote(first))))
        }
        _ => Ok(plain(text)),
    }
}

/// Fails for a homework link, which only `raftbank grade` reads.
pub fn refuse_homework(argument: &str) -> Result<(), SourceError> {
    match Link::find(argument) {
        Some(Link::Homework(_)) => Err(SourceError::Homework),
        _ => Ok(()),
    }
}

/// Returns the error for an address of the page that holds no run.
fn without_run(address: &str) -> Option<SourceError> {
    let fragment = Fragment::of(address);
    let race = fragment.has("race").then_some(SourceError::Race);
    race.or(fragment.has("change").then_some(SourceError::Change))
        .or(fragment.has("compare").then_some(SourceError::OwnBank))
}

/// Returns the text of the run or scenario that a link names or holds.
pub fn follow(link: Link) -> Result<String, SourceError> {
    match link {
        Link::Run(code) => Ok(link::read_text(&code)?),
        Link::Lesson(name) | Link::Example(name) => {
            lesson(&name).ok_or_else(|| SourceError::NoLesson(quote(&name)))
        }
        Link::Lab(_) => Err(SourceError::Exercise),
        Link::Homework(_) => Err(SourceError::Homework),
        _ => Err(SourceError::UnsupportedLink),
    }
}

/// Returns the text of a lesson, or of one of the prepared runs of `raftbank compare`.
fn lesson(name: &str) -> Option<String> {
    let lesson = library::find(name).map(|entry| entry.text());
    lesson.or(Example::find(name).map(|example| example.text)).map(str::to_owned)
}
