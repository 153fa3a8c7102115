//! Reads the run or scenario that an argument names: a file, a link, or a lesson of the library.
//!
//! A link is an address of Raftbank's page, whose fragment holds or names what to open.

use super::names;
use super::source::{self, SourceError};
use raftbank::base::quote;
use raftbank::input::{Fragment, Kind, Link, LinkOptions};
use raftbank::nakamoto::Example;
use raftbank::scenario::payment_file::is_payment_file;
use raftbank::scenario::{NoRevision, TextOrigin, library};
use raftbank::sim::run::link::{self, LinkError};

#[derive(Debug, thiserror::Error)]
pub(crate) enum PlayableError {
    #[error(transparent)]
    Source(#[from] SourceError),
    #[error(transparent)]
    Link(#[from] LinkError),
    #[error(transparent)]
    Revision(#[from] NoRevision),
    #[error("there is no such file or lesson. {}", hint(.0))]
    NoFileOrLesson(Option<&'static str>),
    #[error("there is no such file. Save a scenario in a file, or name '-' and pipe it in")]
    ScenarioAsArgument,
    #[error("there is no lesson '{name}'. {}", hint(.closest))]
    NoLesson { name: String, closest: Option<&'static str> },
    #[error("it is a receipt, a chain or a disk: check it with 'raftbank audit'")]
    Evidence,
    #[error(
        "it is a saved bank, which has no actions to replay: open it in the page, under Your banks"
    )]
    Bank,
    #[error(
        "it begins with '{0}'. A run begins with '{{', and a scenario with 'cluster', 'title' or a \
         '#' comment. A file of payments has lines like 'Alice Bob 10'"
    )]
    Unknown(String),
    #[error("it is an exercise of the Log lab: open it with 'raftbank lab'")]
    Exercise,
    #[error("it is a student's homework: grade it with 'raftbank grade'")]
    Homework,
    #[error("it is a link to the race, which has no run: use 'raftbank race'")]
    Race,
    #[error("it is a link to a changed Raft, which has no run yet: use 'raftbank change'")]
    Change,
    #[error(
        "it compares the bank in the browser that opens it, and holds no run: make a link with Share"
    )]
    OwnBank,
}

/// A run or a scenario, as text.
pub(crate) struct Playable {
    pub text: String,
    pub origin: TextOrigin,
    /// The options of its link, if it came in one.
    pub options: LinkOptions,
}

impl Playable {
    fn written(text: String) -> Self {
        Self { text, origin: TextOrigin::Written, options: LinkOptions::default() }
    }
}

/// Returns the run or scenario that an argument names.
pub(crate) fn read(argument: &str) -> Result<Playable, PlayableError> {
    // A file comes first. Without one, the argument may be the name of a lesson, which a folder of
    // the same name does not hide.
    match read_file_or_link(argument) {
        Err(PlayableError::Source(error)) if !matches!(error, SourceError::Input(_)) => {
            match lesson(argument) {
                Some(text) => Ok(Playable::written(text)),
                None if matches!(error, SourceError::NotFound)
                    && argument.starts_with("cluster ") =>
                {
                    Err(PlayableError::ScenarioAsArgument)
                }
                None if matches!(error, SourceError::NotFound) && may_be_name(argument) => {
                    Err(PlayableError::NoFileOrLesson(names::closest(argument, names::playable())))
                }
                None => Err(error.into()),
            }
        }
        other => other,
    }
}

/// Like [`read`], but does not take the argument for the name of a lesson.
pub(crate) fn read_file_or_link(argument: &str) -> Result<Playable, PlayableError> {
    if let Some(link) = Link::find(argument) {
        return follow(link, LinkOptions::find(argument));
    }
    let text = source::read_file(argument).map_err(|error| match error {
        SourceError::NotFound | SourceError::Io(_) => without_run(argument).unwrap_or(error.into()),
        _ => error.into(),
    })?;

    // A file may hold a link too. For what cannot be played, the error says where to open it.
    match Kind::of(&text) {
        Kind::Link(link) => follow(link, LinkOptions::find(&text)),
        Kind::Excerpt | Kind::Disk => Err(PlayableError::Evidence),
        Kind::Bank => Err(PlayableError::Bank),
        Kind::Unknown if !is_payment_file(&text) => {
            let first = text.trim().lines().next().unwrap_or_default();
            Err(without_run(first).unwrap_or_else(|| PlayableError::Unknown(quote(first))))
        }
        _ => Ok(Playable::written(text)),
    }
}

/// False for an argument with a folder or an extension, which was surely meant as a file.
fn may_be_name(argument: &str) -> bool {
    !argument.contains(['.', '/', '\\'])
}

fn hint(closest: &Option<&str>) -> String {
    match closest {
        Some(name) => format!("Did you mean '{name}'?"),
        None => "'raftbank run --list' names the library".to_owned(),
    }
}

/// Fails for a homework link, which only `raftbank grade` reads.
pub(crate) fn refuse_homework(argument: &str) -> Result<(), PlayableError> {
    match Link::find(argument) {
        Some(Link::Homework(_)) => Err(PlayableError::Homework),
        _ => Ok(()),
    }
}

/// Returns the error for an address of the page that holds no run.
fn without_run(address: &str) -> Option<PlayableError> {
    let fragment = Fragment::of(address);
    let race = fragment.has("race").then_some(PlayableError::Race);
    race.or(fragment.has("change").then_some(PlayableError::Change))
        .or(fragment.has("compare").then_some(PlayableError::OwnBank))
}

/// Returns the run or scenario that a link names or holds.
fn follow(link: Link, options: LinkOptions) -> Result<Playable, PlayableError> {
    match link {
        Link::Run(code) => {
            let origin = TextOrigin::of_link(options.revision.as_deref())?;
            Ok(Playable { text: link::read_text(&code)?, origin, options })
        }
        Link::Lesson(name) | Link::Example(name) => match lesson(&name) {
            Some(text) => Ok(Playable { options, ..Playable::written(text) }),
            None => {
                let name = quote(&name);
                let closest = names::closest(&name, names::playable());
                Err(PlayableError::NoLesson { closest, name })
            }
        },
        Link::Lab(_) => Err(PlayableError::Exercise),
        Link::Homework(_) => Err(PlayableError::Homework),
    }
}

/// Returns the text of a lesson, or of one of the prepared runs of `raftbank compare`.
fn lesson(name: &str) -> Option<String> {
    let lesson = library::find(name).map(|entry| entry.text());
    lesson.or(Example::find(name).map(|example| example.text)).map(str::to_owned)
}
