//! Pointing: a sentence marks a few of its words, and the picture rings the thing that they name.
//!
//! A decision, the guide and the tour each say what their sentence points at. The diagram, the blockchain strip
//! and the tracker each know how to draw their own [`Target`]s, and keep one in the picture even
//! where they would drop it for lack of room.

use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{ClientId, Index, ServerId, Term};
use raftbank_why::decision::Subject;

/// The words of a sentence that are marked, and the thing that they name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Pointer {
    pub words: String,
    pub target: Target,
}

/// A thing in the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Target {
    Server(ServerId),
    /// Each server that has the leader's role.
    Leader,
    /// Each running server that does not, with the ring of its election timeout.
    Followers,
    /// The newest term, on the servers that lead it or are candidates in it.
    Term,
    Disk(ServerId),
    Disks,
    /// A block's card, and its copies on the disks.
    Block(Index, Term),
    /// One server's block at an index, on its disk.
    Copy(ServerId, Index),
    /// The hash on a block's card, and where the next card repeats it.
    Hash(Index),
    /// The nonce on a block's card, with the difficulty that it must meet.
    Nonce(Index),
    Balance(ClientId),
    /// The payer's balance, and the card of each block that has this payment.
    Charges(RequestId),
    /// The tracker's step that the request waits for.
    CurrentStep,
    /// The tracker's latest retry, or its current step while the client still waits.
    Retry,
}

impl Pointer {
    pub(crate) fn new(words: &str, target: Target) -> Self {
        Self { words: words.to_owned(), target }
    }

    /// Splits a text into what comes before its marked words, those words, and the rest. Returns `None`
    /// if the text lacks them.
    pub(crate) fn split<'a>(&self, text: &'a str) -> Option<[&'a str; 3]> {
        // The words `block 2` are not those of `block 25`.
        let is_whole =
            |start: &usize| !text[start + self.words.len()..].starts_with(char::is_numeric);
        let start = text.match_indices(&self.words).map(|(start, _)| start).find(is_whole)?;
        let end = start + self.words.len();
        Some([&text[..start], &text[start..end], &text[end..]])
    }
}

impl From<Subject> for Target {
    fn from(subject: Subject) -> Self {
        match subject {
            Subject::Server(server) => Self::Server(server),
            Subject::Disk(server) => Self::Disk(server),
            Subject::Block(index, term) => Self::Block(index, term),
            Subject::Copy(server, index) => Self::Copy(server, index),
            Subject::Client(client) => Self::Balance(client),
        }
    }
}

impl Target {
    pub(crate) fn is_disk_of(self, server: ServerId) -> bool {
        self == Self::Disks || self == Self::Disk(server)
    }

    pub(crate) fn is_balance_of(self, client: ClientId) -> bool {
        match self {
            Self::Balance(owner) => owner == client,
            Self::Charges(request) => request.client == client,
            _ => false,
        }
    }

    /// Whether only the blockchain strip shows it.
    pub(crate) fn is_only_on_card(self) -> bool {
        matches!(self, Self::Hash(_) | Self::Nonce(_))
    }

    /// Returns the index of the block that must stay in view, if it is about one.
    pub(crate) fn index(self) -> Option<Index> {
        match self {
            Self::Block(index, _)
            | Self::Copy(_, index)
            | Self::Hash(index)
            | Self::Nonce(index) => Some(index),
            _ => None,
        }
    }
}
