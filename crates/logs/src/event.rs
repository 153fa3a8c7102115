//! What a line of a log says.
//!
//! A million of these are held at once, so they are small: terms have 32 bits, servers and values
//! are numbers.

use serde::{Deserialize, Serialize};
use std::num::NonZeroU64;

/// A server, by its place in [`Log::servers`](super::Log::servers).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Server(pub u8);

impl Server {
    /// Its place in lists that have an element for each server.
    pub fn place(self) -> usize {
        self.0.into()
    }
}

/// What an entry contains, as a hash of the word that the log gives for it. Two contents are
/// compared, and never read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Value(pub(crate) NonZeroU64);

impl Value {
    /// The value that this word stands for (FNV-1a).
    pub fn of(word: &str) -> Self {
        let hash = word.bytes().fold(0xcbf2_9ce4_8422_2325, |hash: u64, byte| {
            (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
        });
        Self(NonZeroU64::new(hash).unwrap_or(NonZeroU64::MAX))
    }
}

/// Where a log ends. The order is the one in which a voter compares logs: the later term first,
/// then the longer log (paper §5.4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Position {
    /// The term of the last entry; 0 if there is none.
    pub term: u32,
    /// Its index, or 0.
    pub index: u64,
}

/// Something that a server did, according to one line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// When, in microseconds. If the log has the times of a clock, its first event is at 0.
    pub at_us: u64,
    /// The line that says so, from 1 on.
    pub line: u32,
    /// Who did it. Of a message that arrives this is the receiver.
    pub server: Server,
    pub what: EventKind,
}

/// The kinds of events. Where a line may leave out its term, 0 stands for none.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventKind {
    /// It sent a message.
    Sent(Message),
    /// It got a message. Most logs do not say that: the answer does.
    Received(Message),
    /// It began a life, in this term, with a log that ends here.
    Start { term: u32, last: Option<Position> },
    /// It stopped.
    Crash,
    /// It follows.
    Follow { term: u32 },
    /// It waited long enough for a leader, and stands for election.
    Timeout { term: u32 },
    /// It won the election of this term.
    Lead { term: u32 },
    /// This entry is in its log; what the log had from this index on is void if it differs.
    Store { index: u64, term: u32, value: Option<Value> },
    /// It removed its entries from this index on.
    Truncate { from: u64 },
    /// It took a leader's snapshot in the place of its entries up to this one.
    Snapshot { index: u64, term: u32 },
    /// It takes the log for committed up to this index.
    Commit { index: u64, value: Option<Value> },
    /// It applied the entry at this index.
    Apply { index: u64, value: Option<Value> },
    /// It said something that has no meaning here. It is drawn, not judged.
    Note,
}

/// A message, as its sender or its receiver speaks of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// The server at the other end.
    pub peer: Server,
    /// The message's number, if the log gives one; else 0.
    pub id: u32,
    pub content: Content,
}

/// What a message says.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Content {
    /// It asks for a vote, for a log that ends here.
    Vote { term: u32, last: Option<Position> },
    /// It gives the vote.
    Grant { term: u32 },
    /// It refuses the vote.
    Deny { term: u32 },
    /// It brings entries up to this index; none of them in a heartbeat.
    Append { term: u32, index: u64, is_heartbeat: bool },
    /// It says that the sender has stored everything up to this index.
    Ack { term: u32, index: u64 },
    /// It refuses entries.
    Reject { term: u32, index: u64 },
    /// Anything else.
    Other,
}

impl Content {
    /// The term that it carries; 0 if none.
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

    /// The index that it speaks of; 0 if none.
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
    /// The latest term that it mentions; 0 if none.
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

    /// The server at the other end of a message.
    pub(crate) fn peer(self) -> Option<Server> {
        match self {
            Self::Sent(message) | Self::Received(message) => Some(message.peer),
            _ => None,
        }
    }

    /// The highest index that it mentions.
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
