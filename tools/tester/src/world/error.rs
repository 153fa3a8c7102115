//! The ways in which a run ends early.

use crate::protocol::{Node, ProtocolError};

/// The program cannot be tested. This is no verdict on its Raft.
#[derive(Debug, thiserror::Error)]
pub enum RunError {
    #[error(transparent)]
    Protocol(#[from] ProtocolError),
    #[error("cannot start {command}: {cause}")]
    Spawn { command: String, cause: std::io::Error },
    #[error("cannot exchange lines with the nodes: {0}")]
    Io(#[from] std::io::Error),
    #[error(
        "{} {} without an init_ok. A node must answer init, and flush its standard output after \
         each line.{}",
        .0.node, .0.what(), .0.notes_text()
    )]
    Init(NodeFailure),
    #[error("{0} wrote a line of more than 4 MB, which is the limit")]
    LongLine(Node),
    #[error(
        "the run took more than {0} steps, which is the limit. Look for messages that answer each \
         other without end, or for a wake-up every millisecond"
    )]
    Steps(u64),
    #[error("{0} wrote more than {1} lines for one input, which is the limit")]
    Lines(Node, u64),
    #[error("messages in flight, disks and the log take more than {0} MB, which is the limit")]
    Memory(usize),
}

/// A process that ended or went silent.
#[derive(Clone, Debug)]
pub struct NodeFailure {
    pub node: Node,
    /// How it ended, as in `exit status: 1`. `None` if it still runs.
    pub status: Option<String>,
    /// How long it was waited for, if it still runs. 0 means that it sent `done`, the end of its
    /// output for one input, without having answered `init`.
    pub waited_seconds: u64,
    /// The last lines of its standard error.
    pub notes: Vec<String>,
}

impl NodeFailure {
    pub fn ended(node: Node, status: String, notes: Vec<String>) -> Self {
        Self { node, status: Some(status), waited_seconds: 0, notes }
    }

    pub fn silent(node: Node, waited_seconds: u64, notes: Vec<String>) -> Self {
        Self { node, status: None, waited_seconds, notes }
    }

    pub(crate) fn what(&self) -> String {
        match (&self.status, self.waited_seconds) {
            (Some(status), _) => format!("died ({status})"),
            (None, 0) => "sent done".to_owned(),
            (None, seconds) => format!("let {seconds} seconds pass"),
        }
    }

    fn notes_text(&self) -> String {
        if self.notes.is_empty() {
            return String::new();
        }
        format!("\nIts last notes:\n  {}", self.notes.join("\n  "))
    }
}
