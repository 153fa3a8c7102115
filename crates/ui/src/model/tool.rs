//! The messages between the page and the side tools, which run in another WebAssembly module.
//!
//! The tools' module has a root component of its own, and exchanges only these messages with the
//! page, as JSON. It is fetched when a tool opens, so a visit that opens none does not download it.
//! The page keeps the top bar and the address, which is why a tool asks it to write its state
//! there.

use raftbank_bank::base::{ServerId, Term};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The tool that the page wants shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ToolView {
    Lab {
        /// The URL fragment that encodes the exercise.
        fragment: Rc<str>,
        is_sharing: bool,
        is_presenting: bool,
    },
    LogViewer,
    Change {
        /// The URL fragment that encodes the script.
        fragment: Rc<str>,
        is_sharing: bool,
    },
    Grade {
        /// The URL fragment, which may hold one student's work.
        fragment: Rc<str>,
    },
}

impl ToolView {
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Self::Lab { .. } => "Log lab",
            Self::LogViewer => "Log viewer",
            Self::Change { .. } => "Raft editor",
            Self::Grade { .. } => "Homework grader",
        }
    }
}

/// A tool's request to the page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ToolRequest {
    /// Writes the lab's exercise into the address.
    Exercise(Rc<str>),
    /// Writes the script of Change Raft into the address.
    Change(Rc<str>),
    PlayLogs(LabStart),
    CloseShare,
    StopPresenting,
    /// Leaves the tool for the list of lessons.
    Learn,
    /// Leaves the tool for the bank.
    Close,
    /// Adds the work in this JSON of a homework link to the student's own.
    RestoreHomework(String),
}

/// A cluster to start from the Log lab.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LabStart {
    /// The terms of the entries in each server's log.
    pub logs: Vec<Vec<Term>>,
    /// The current term of all servers.
    pub term: Term,
    /// The server that times out first.
    pub candidate: Option<ServerId>,
    pub down: Vec<ServerId>,
}
