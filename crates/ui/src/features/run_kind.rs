//! The kinds of run that the page shows, each with the state that exists only in it.

use crate::features::attacks::Sandbox;
use crate::features::compare::CompareOptions;
use crate::features::lesson::player::LessonPlayer;
use crate::features::sidebar::imported_run::{ImportedRun, Origin};
use crate::platform::address::{COMPARE, Destination};
use raftbank_input::Fragment;

/// The kind of an open run. All but the visitor's own bank are *imported*: they live in memory, and
/// suspend that bank while they are shown.
#[derive(Debug)]
pub(crate) enum RunKind {
    Own,
    /// A run from a link, a file or a tool, with nothing that guides through it.
    Imported(ImportedRun),
    /// Such a run, beside the same payments under Bitcoin's rule.
    Compare(ImportedRun, CompareOptions),
    Lesson(Box<LessonPlayer>),
    /// The unsaved bank of one of *Next*'s attacks.
    Sandbox(Sandbox),
}

impl RunKind {
    /// Describes an imported run without a caption, a warning or a cover.
    pub(crate) fn imported(origin: Origin, name: Option<&str>) -> Self {
        Self::Imported(ImportedRun::new(origin, name))
    }

    pub(crate) fn is_own(&self) -> bool {
        matches!(self, Self::Own)
    }

    pub(crate) fn is_payments(&self) -> bool {
        matches!(self, Self::Imported(run) if run.origin == Origin::Payments)
    }

    pub(crate) fn lesson(&self) -> Option<&LessonPlayer> {
        if let Self::Lesson(player) = self { Some(player) } else { None }
    }

    pub(crate) fn lesson_mut(&mut self) -> Option<&mut LessonPlayer> {
        if let Self::Lesson(player) = self { Some(player) } else { None }
    }

    pub(crate) fn compare_options(&self) -> Option<CompareOptions> {
        if let Self::Compare(_, options) = self { Some(*options) } else { None }
    }

    /// Shows an imported run in Compare or alone, as an address of it says.
    pub(crate) fn follow_address(&mut self, address: &str) {
        let is_compared = Fragment::of(address).has(COMPARE)
            || matches!(Destination::of(address), Destination::Compare(_));
        match self {
            Self::Imported(run) if is_compared => {
                let settings = CompareOptions::of(address).unwrap_or_default().settings;
                *self = Self::Compare(run.clone(), CompareOptions::new(settings, None));
            }
            Self::Compare(run, _) if !is_compared => *self = Self::Imported(run.clone()),
            _ => {}
        }
    }

    pub(crate) fn sandbox(&self) -> Option<Sandbox> {
        if let Self::Sandbox(sandbox) = self { Some(*sandbox) } else { None }
    }

    pub(crate) fn description(&self) -> Option<&ImportedRun> {
        match self {
            Self::Imported(run) | Self::Compare(run, _) => Some(run),
            Self::Own | Self::Lesson(_) | Self::Sandbox(_) => None,
        }
    }

    pub(crate) fn is_from(&self, origin: Origin) -> bool {
        self.description().is_some_and(|run| run.origin == origin)
    }

    /// Returns the name for the window's title, the first branch and an export.
    pub(crate) fn name(&self) -> Option<&str> {
        match self {
            Self::Own => None,
            Self::Imported(run) | Self::Compare(run, _) => run.name.as_deref(),
            Self::Lesson(player) => Some(player.prepared().title()),
            Self::Sandbox(_) => Some("An attack"),
        }
    }

    /// Whether the run is about Raft alone, without the bank's blockchain.
    pub(crate) fn is_about_raft(&self) -> bool {
        self.lesson().is_some_and(LessonPlayer::is_about_raft) || self.is_from(Origin::Lab)
    }
}
