//! The events that log lines are parsed into, independent of the log's format.
//!
//! A million events may be in memory at once, so they are compact: terms have 32 bits, and servers
//! and values are numbers.

use serde::{Deserialize, Serialize};
use std::num::NonZeroU64;

/// A server, identified by its index in [`Log::servers`](super::Log::servers).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Server(pub u8);

impl Server {
    /// Returns the server's index into per-server lists.
    pub fn index(self) -> usize {
        self.0.into()
    }
}

/// A hash of the text that the log gives for an entry's command. Values are only compared, never
/// interpreted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Value(pub(crate) NonZeroU64);

impl Value {
    pub fn of(word: &str) -> Self {
        let hash = fnv1a(FNV_START, word.as_bytes());
        Self(NonZeroU64::new(hash).unwrap_or(NonZeroU64::MAX))
    }
}

/// The FNV-1a hash of no bytes.
pub(crate) const FNV_START: u64 = 0xcbf2_9ce4_8422_2325;

/// Continues an FNV-1a hash with further bytes.
pub(crate) fn fnv1a(hash: u64, bytes: &[u8]) -> u64 {
    bytes.iter().fold(hash, |hash, byte| (hash ^ u64::from(*byte)).wrapping_mul(0x0100_0000_01b3))
}

/// The term and index of a log's last entry. Positions are ordered as a voter compares logs: by
/// term, then by index (Raft paper, §5.4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Position {
    /// The term of the last entry; 0 if there is none.
    pub term: u32,
    /// The index of the last entry; 0 if there is none.
    pub index: u64,
}

/// An action of a server, parsed from one line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// The time in microseconds. If the log has wall-clock times, its first event is at 0.
    pub at_us: u64,
    /// The line number, starting at 1.
    pub line: u32,
    /// The acting server. For a received message, this is the receiver.
    pub server: Server,
    pub kind: EventKind,
}

/// The kind of an event. Where a line may omit its term, 0 means unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventKind {
    /// The server sent a message.
    Sent(Message),
    /// The server received a message. Most logs show this only indirectly, by the reply.
    Received(Message),
    /// The server started or restarted in this term, with a log that ends at `last`.
    Start { term: u32, last: Option<Position> },
    /// The server stopped.
    Crash,
    /// The server became a follower.
    Follow { term: u32 },
    /// The server's election timeout expired, and it started an election.
    Timeout { term: u32 },
    /// The server won the election of this term.
    Lead { term: u32 },
    /// The server stored this entry. If it conflicts with the log, it replaces all entries from its
    /// index on.
    Store { index: u64, term: u32, value: Option<Value> },
    /// The server removed its entries from this index on.
    Truncate { from: u64 },
    /// The server installed a leader's snapshot, which replaces its entries up to this index.
    Snapshot { index: u64, term: u32 },
    /// The server's commit index is `index`.
    Commit { index: u64, value: Option<Value> },
    /// The server applied the entry at this index.
    Apply { index: u64, value: Option<Value> },
    /// Any other line of the server. It is displayed but not checked.
    Note,
}

/// A message, as its sender or its receiver logged it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// The server at the other end.
    pub peer: Server,
    /// The message's number, if the log gives one; else 0.
    pub id: u32,
    pub content: Content,
}

/// The type and fields of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Content {
    /// A vote request from a candidate whose log ends at `last`.
    Vote { term: u32, last: Option<Position> },
    /// A granted vote.
    Grant { term: u32 },
    /// A refused vote.
    Deny { term: u32 },
    /// An AppendEntries request with entries up to `index`. A heartbeat has none.
    Append { term: u32, index: u64, is_heartbeat: bool },
    /// An acknowledgement that the sender has stored everything up to `index`.
    Ack { term: u32, index: u64 },
    /// A rejection of an AppendEntries request.
    Reject { term: u32, index: u64 },
    /// Any other message.
    Other,
}

impl Content {
    /// Returns the message's term; 0 if it has none.
    pub fn term(self) -> u32 {
        match self {
            Self::Vote { term, .. }
            | Self::Grant { term }
            | Self::Deny { term }
            | Self::Append { term, .. }
            | Self::Ack { term, .. }
            | Self::Reject { term, .. } => term,
            Self::Other => 0,
        }
    }

    /// Returns the message's log index; 0 if it has none.
    pub fn index(self) -> u64 {
        match self {
            Self::Append { index, .. } | Self::Ack { index, .. } | Self::Reject { index, .. } => {
                index
            }
            Self::Vote { .. } | Self::Grant { .. } | Self::Deny { .. } | Self::Other => 0,
        }
    }
}

impl EventKind {
    /// Returns the term that the event mentions; 0 if none.
    pub fn term(self) -> u32 {
        match self {
            Self::Sent(message) | Self::Received(message) => message.content.term(),
            Self::Start { term, .. }
            | Self::Follow { term }
            | Self::Timeout { term }
            | Self::Lead { term }
            | Self::Store { term, .. } => term,
            _ => 0,
        }
    }

    /// Returns the server at the other end of a message.
    pub(crate) fn peer(self) -> Option<Server> {
        match self {
            Self::Sent(message) | Self::Received(message) => Some(message.peer),
            _ => None,
        }
    }

    /// Returns the highest log index that the event mentions.
    pub(crate) fn highest_index(self) -> u64 {
        match self {
            Self::Sent(message) | Self::Received(message) => match message.content {
                Content::Vote { last: Some(last), .. } => last.index,
                content => content.index(),
            },
            Self::Start { last: Some(last), .. } => last.index,
            Self::Store { index, .. }
            | Self::Truncate { from: index }
            | Self::Snapshot { index, .. }
            | Self::Commit { index, .. }
            | Self::Apply { index, .. } => index,
            _ => 0,
        }
    }
}
