//! The one status that says whether the browser saves what is shown.

use super::durability::CrashRisk;
use crate::features::sidebar::banner::Banner;
use crate::model::command::{Command, Travel};
use raftbank_sim::sim::history::BranchId;

/// Whether what is shown is saved, or the reason why it is not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SaveStatus {
    Saved,
    /// A reload opens what is shown, but a browser crash might lose a part of it.
    AtRisk(CrashRisk),
    /// The bank is saved, but this is another of its branches, which begin where the user acts in
    /// the past.
    Branch(BranchId),
    Lesson,
    /// The scripted double spend of Compare, the view of Raft beside Bitcoin's rule. The user
    /// cannot act in it.
    Example,
    /// The unsaved bank in which *Next* shows an attack.
    Sandbox,
    /// A run from a link, a file, Compare or a search, or a bank that runs in memory.
    Imported,
    /// The browser's storage does not hold the user's own bank, for this reason.
    Storage(Banner),
    /// The page is embedded in another one, and stores nothing.
    Embed,
}

impl SaveStatus {
    pub(crate) fn is_saved(&self) -> bool {
        *self == Self::Saved
    }

    pub(crate) fn word(&self) -> &'static str {
        match self {
            Self::Saved => "Saved",
            Self::AtRisk(risk) => risk.word(),
            _ => "Not saved",
        }
    }

    /// Whether the visitor should know that something is not saved. Nobody expects that of a lesson.
    pub(crate) fn is_warning(&self) -> bool {
        !matches!(self, Self::Saved | Self::Lesson)
    }

    /// Returns the reason why what is shown is not saved, and the remedy.
    pub(crate) fn advice(&self) -> Option<&'static str> {
        Some(match self {
            Self::Saved => return None,
            Self::AtRisk(risk) => risk.advice(),
            Self::Branch(_) => "This is a branch. Continue from it to save it.",
            Self::Lesson => "This is a lesson’s bank. Leave it to return to yours.",
            Self::Example => "This is an example.",
            Self::Sandbox => "Your own bank is unchanged.",
            Self::Imported => "This run is only in this tab. Keep it to save it.",
            Self::Embed => "This page is embedded. Open it in Raftbank.",
            Self::Storage(reason) => match reason {
                Banner::Blocked => "This browser blocks storage. Allow site data.",
                Banner::Elsewhere => "Another tab has your bank. Close that one and reload.",
                Banner::Superseded => "Another tab has your bank. Reload to continue here.",
                Banner::NewerFormat => "A newer Raftbank saved your bank. Reload.",
                Banner::Emptied => "Your saved bank was deleted. Save it again.",
                Banner::Unreadable { .. } => "Your saved bank can’t be read. Start a new one.",
                Banner::NoRoom => "The storage is full. Make room, then save this bank.",
                Banner::NotRestored { .. } | Banner::Unfinished => {
                    "The storage is full. Make room, then reload."
                }
                _ => "The browser refused a write. Reload.",
            },
        })
    }

    /// Returns a longer explanation, for the list of banks.
    pub(crate) fn explanation(&self) -> Option<String> {
        match self {
            Self::AtRisk(risk) => Some(risk.explanation().to_owned()),
            Self::Storage(reason) => reason.texts().map(|(_, what, why)| format!("{what} {why}")),
            Self::Branch(_) => Some(
                "Only this tab has this branch. Going on with it adds a bank, and keeps your old one."
                    .to_owned(),
            ),
            Self::Imported => {
                Some("Keeping this run adds a bank. Your own bank is unchanged.".to_owned())
            }
            Self::Saved | Self::Lesson | Self::Sandbox | Self::Example | Self::Embed => None,
        }
    }

    /// Returns the button that carries out the remedy, if the page can do that.
    pub(crate) fn remedy(&self) -> Option<(&'static str, Command)> {
        Some(match self {
            Self::Saved
            | Self::AtRisk(_)
            | Self::Example
            | Self::Embed
            | Self::Storage(Banner::Blocked) => {
                return None;
            }
            Self::Branch(id) => {
                ("Continue from this branch", Command::Travel(Travel::MakeLive(*id)))
            }
            Self::Lesson => ("Leave the lesson", Command::LeaveRun),
            Self::Sandbox => ("Back to your bank", Command::LeaveRun),
            Self::Imported => ("Keep this run", Command::Adopt),
            Self::Storage(Banner::Emptied | Banner::NoRoom) => {
                ("Save this bank", Command::RetrySaving)
            }
            Self::Storage(Banner::Unreadable { .. }) => ("Start a new bank", Command::StartAnew),
            Self::Storage(_) => ("Reload", Command::Reload),
        })
    }
}
