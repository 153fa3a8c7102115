//! Pointing: a sentence marks a few of its words, and the picture rings the thing that they name.
//!
//! A lesson points with `point "block 2" at S1 block 2`. The page's guide, its tour and its decisions
//! build a [`Pointer`] in code. Each picture knows how to draw its own [`Target`]s.

use super::condition::whole_number;
use super::{ScenarioError, prose};
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{ClientId, Endpoint, Index, ServerId, Term};
use raftbank_sim::action::cursor::Cursor;
use raftbank_why::decision::Subject;

/// The words of a sentence that are marked, and the thing that they name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pointer {
    pub words: String,
    pub target: Target,
}

/// A thing in the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    Server(ServerId),
    /// Each server that has the leader's role.
    Leader,
    /// Each running server that does not, with the ring of its election timeout.
    Followers,
    /// The newest term, on the servers that lead it or are candidates in it.
    Term,
    /// A server's disk in the diagram, and its row of the logs.
    Disk(ServerId),
    Disks,
    /// Every block at an index, whatever its term.
    Index(Index),
    /// A block's card, and its copies in the logs.
    Block(Index, Term),
    /// One server's block at an index.
    Copy(ServerId, Index),
    /// The leader's nextIndex for a server.
    NextIndex(ServerId),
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
    /// The other branch under Bitcoin's rule, or the attacker's in the race.
    Fork,
    /// The race's chart of the attacker's chances.
    Chances,
}

impl Pointer {
    pub fn new(words: &str, target: Target) -> Self {
        Self { words: words.to_owned(), target }
    }

    /// Splits a text into what comes before its marked words, those words, and the rest. The words
    /// take along the asterisks of a [term](prose). Returns `None` if the text lacks them, or has
    /// them only within a longer word or term.
    pub fn split<'a>(&self, text: &'a str) -> Option<[&'a str; 3]> {
        text.match_indices(&self.words).find_map(|(mut start, words)| {
            let mut end = start + words.len();
            // The words `block 2` are not those of `block 25`.
            let is_whole = !text[..start].ends_with(char::is_alphanumeric)
                && !text[end..].starts_with(char::is_alphanumeric);
            if text[..start].ends_with('*') && text[end..].starts_with('*') {
                start -= 1;
                end += 1;
            }
            let parts = [&text[..start], &text[start..end], &text[end..]];
            (is_whole && parts.map(prose::plain).concat() == prose::plain(text)).then_some(parts)
        })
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
    pub fn is_disk_of(self, server: ServerId) -> bool {
        self == Self::Disks || self == Self::Disk(server)
    }

    pub fn is_balance_of(self, client: ClientId) -> bool {
        self.endpoint() == Some(Endpoint::Client(client))
    }

    /// Whether it is the block of this index and term, wherever that is drawn.
    pub fn is_block(self, index: Index, term: Term) -> bool {
        self == Self::Index(index) || self == Self::Block(index, term)
    }

    /// Whether only a block's card shows it.
    pub fn is_only_on_card(self) -> bool {
        matches!(self, Self::Hash(_) | Self::Nonce(_))
    }

    /// Returns the index of the block that must stay in view, if it is about one.
    pub fn index(self) -> Option<Index> {
        match self {
            Self::Index(index)
            | Self::Block(index, _)
            | Self::Copy(_, index)
            | Self::Hash(index)
            | Self::Nonce(index) => Some(index),
            _ => None,
        }
    }

    /// Returns the server or the client that it belongs to.
    pub fn endpoint(self) -> Option<Endpoint> {
        match self {
            Self::Server(id) | Self::Disk(id) | Self::Copy(id, _) | Self::NextIndex(id) => {
                Some(Endpoint::Server(id))
            }
            Self::Balance(client) => Some(Endpoint::Client(client)),
            Self::Charges(request) => Some(Endpoint::Client(request.client)),
            _ => None,
        }
    }
}

/// The targets that one word names.
const BY_WORD: [(&str, Target); 6] = [
    ("leader", Target::Leader),
    ("followers", Target::Followers),
    ("term", Target::Term),
    ("logs", Target::Disks),
    ("fork", Target::Fork),
    ("chances", Target::Chances),
];

/// Parses what follows the `at` of a `point` line.
pub(super) fn target(cursor: &mut Cursor<'_>) -> Result<Target, ScenarioError> {
    const EXPECTED: &str = "a thing in the picture, such as S1, S1 log, block 2 or Alice";
    let index = |cursor: &mut Cursor<'_>| whole_number(cursor, "a block's index").map(Index);
    if let Some((_, target)) = BY_WORD.iter().find(|(word, _)| cursor.take(word)) {
        return Ok(*target);
    }
    Ok(if cursor.take("block") {
        let index = index(cursor)?;
        if cursor.take("term") {
            Target::Block(index, Term(whole_number(cursor, "a term")?))
        } else {
            Target::Index(index)
        }
    } else if cursor.take("hash") {
        Target::Hash(index(cursor)?)
    } else if cursor.take("nonce") {
        Target::Nonce(index(cursor)?)
    } else {
        match cursor.parse(EXPECTED)? {
            Endpoint::Client(client) => Target::Balance(client),
            Endpoint::Server(id) if cursor.take("log") => Target::Disk(id),
            Endpoint::Server(id) if cursor.take("block") => Target::Copy(id, index(cursor)?),
            Endpoint::Server(id) if cursor.take("nextIndex") => Target::NextIndex(id),
            Endpoint::Server(id) => Target::Server(id),
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn marked<'a>(words: &str, text: &'a str) -> Option<[&'a str; 3]> {
        Pointer::new(words, Target::Leader).split(text)
    }

    #[test]
    fn only_whole_words_and_whole_terms_are_marked() {
        assert_eq!(marked("block 2", "block 25, block 2."), Some(["block 25, ", "block 2", "."]));
        assert_eq!(marked("log", "A catalog of logs."), None);
        assert_eq!(marked("leader", "The *leader* mines."), Some(["The ", "*leader*", " mines."]));
        assert_eq!(marked("date", "It is *up to date*."), None);
        assert_eq!(marked("(f)", "Only (f) differs."), Some(["Only ", "(f)", " differs."]));
    }

    #[test]
    fn every_form_names_its_target() {
        let (server, index) = (ServerId::new(3).unwrap(), Index(2));
        let forms = [
            ("S3", Target::Server(server)),
            ("S3 log", Target::Disk(server)),
            ("S3 block 2", Target::Copy(server, index)),
            ("S3 nextIndex", Target::NextIndex(server)),
            ("block 2", Target::Index(index)),
            ("block 2 term 4", Target::Block(index, Term(4))),
            ("hash 2", Target::Hash(index)),
            ("nonce 2", Target::Nonce(index)),
            ("Bob", Target::Balance("Bob".parse().unwrap())),
        ];
        for (text, expected) in forms.into_iter().chain(BY_WORD) {
            assert_eq!(target(&mut Cursor::new(1, text)), Ok(expected), "{text}");
        }
    }

    proptest! {
        #[test]
        fn marking_loses_no_text(words in "[aé2* ]{1,4}", text in "[aé2* .]{0,16}") {
            if let Some(parts) = marked(&words, &text) {
                prop_assert_eq!(parts.concat(), text.as_str());
                prop_assert!(parts[1].contains(&words));
            }
        }
    }
}
