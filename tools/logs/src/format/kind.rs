//! The line kinds (`VOTE`, `LEAD`, …) of Raftbank's own format and of user patterns, and the fields
//! that each needs to become an event.

use crate::event::{Content, EventKind, Message, Position, Server, Value};

/// The name of each line kind, with an example that shows its required fields.
pub const KINDS: [(&str, &str); 17] = [
    ("VOTE", "000412 VOTE S1 -> S2 term=4"),
    ("GRANT", "000424 GRANT S2 -> S1 term=4"),
    ("DENY", "000424 DENY S2 -> S1 term=4"),
    ("LEAD", "000425 LEAD S1 term=4"),
    ("FOLLOW", "000430 FOLLOW S2 term=4"),
    ("TIMEOUT", "000410 TIMEOUT S1 term=4"),
    ("APPEND", "000431 APPEND S1 -> S2 term=4 index=7"),
    ("ACK", "000443 ACK S2 -> S1 term=4 index=7"),
    ("REJECT", "000443 REJECT S2 -> S1 term=4 index=7"),
    ("STORE", "000440 STORE S2 index=7 term=4 value=x"),
    ("TRUNCATE", "000440 TRUNCATE S2 index=7"),
    ("SNAPSHOT", "000470 SNAPSHOT S2 index=7"),
    ("COMMIT", "000444 COMMIT S1 index=7"),
    ("APPLY", "000445 APPLY S1 index=7 value=x"),
    ("CRASH", "000502 CRASH S1"),
    ("START", "000688 START S1 term=4"),
    ("NOTE", "000690 NOTE S1 any words"),
];

/// A line kind. The variants are in the order of [`KINDS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Vote,
    Grant,
    Deny,
    Lead,
    Follow,
    Timeout,
    Append,
    Ack,
    Reject,
    Store,
    Truncate,
    Snapshot,
    Commit,
    Apply,
    Crash,
    Start,
    Note,
    /// The one kind that [`KINDS`] lacks, because no word or pattern of a user can stand for it.
    Handover,
}

/// A required field that a line lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Missing {
    Peer,
    Term,
    Index,
}

/// The other end of a message.
#[derive(Clone, Copy, Debug)]
pub(super) enum Peer {
    To(Server),
    From(Server),
}

impl Kind {
    /// Parses a kind's name, ignoring case.
    pub(super) fn parse(word: &str) -> Option<Self> {
        let mut buffer = [0; 8];
        let upper = buffer.get_mut(..word.len())?;
        upper.iter_mut().zip(word.bytes()).for_each(|(to, from)| *to = from.to_ascii_uppercase());
        Some(match &*upper {
            b"VOTE" => Self::Vote,
            b"GRANT" => Self::Grant,
            b"DENY" => Self::Deny,
            b"LEAD" => Self::Lead,
            b"FOLLOW" => Self::Follow,
            b"TIMEOUT" => Self::Timeout,
            b"APPEND" => Self::Append,
            b"ACK" => Self::Ack,
            b"REJECT" => Self::Reject,
            b"STORE" => Self::Store,
            b"TRUNCATE" => Self::Truncate,
            b"SNAPSHOT" => Self::Snapshot,
            b"COMMIT" => Self::Commit,
            b"APPLY" => Self::Apply,
            b"CRASH" => Self::Crash,
            b"START" => Self::Start,
            b"NOTE" => Self::Note,
            _ => return None,
        })
    }

    pub(super) fn name(self) -> &'static str {
        self.row().0
    }

    pub(super) fn example(self) -> &'static str {
        self.row().1
    }

    fn row(self) -> (&'static str, &'static str) {
        match self {
            Self::Handover => ("HANDOVER", "000516 HANDOVER S1 -> S2 term=4"),
            listed => KINDS[listed as usize],
        }
    }

    /// Builds the event. Returns `Ok(None)` for index -1, which precedes the first entry.
    pub(super) fn event(
        self,
        peer: Option<Peer>,
        fields: &Fields,
    ) -> Result<Option<EventKind>, Missing> {
        if let Some(content) = self.content(fields)? {
            let message = |peer| Message { peer, id: fields.packet, content };
            return Ok(Some(match peer.ok_or(Missing::Peer)? {
                Peer::To(peer) => EventKind::Sent(message(peer)),
                Peer::From(peer) => EventKind::Received(message(peer)),
            }));
        }
        let (term, value) = (fields.term.unwrap_or_default(), fields.value);
        let index = fields.index.ok_or(Missing::Index).map(Index::entry);
        Ok(match self {
            Self::Lead => Some(EventKind::Lead { term: fields.term.ok_or(Missing::Term)? }),
            Self::Follow => Some(EventKind::Follow { term }),
            Self::Timeout => Some(EventKind::Timeout { term }),
            Self::Store => {
                let (index, term) = (index?, fields.term.ok_or(Missing::Term)?);
                index.map(|index| EventKind::Store { index, term, value })
            }
            Self::Truncate => index?.map(|from| EventKind::Truncate { from }),
            Self::Snapshot => index?.map(|index| EventKind::Snapshot { index, term }),
            Self::Commit => index?.map(|index| EventKind::Commit { index, value }),
            Self::Apply => index?.map(|index| EventKind::Apply { index, value }),
            Self::Crash => Some(EventKind::Crash),
            Self::Start => Some(EventKind::Start { term, last: fields.last() }),
            _ => Some(EventKind::Note),
        })
    }

    /// Returns the message that this kind stands for, or `Ok(None)` if it is not a message.
    fn content(self, fields: &Fields) -> Result<Option<Content>, Missing> {
        let (term, index) = (fields.term.ok_or(Missing::Term), fields.message_index());
        Ok(Some(match self {
            Self::Vote => Content::Vote { term: term?, last: fields.last() },
            Self::Grant => Content::Grant { term: term? },
            Self::Deny => Content::Deny { term: term? },
            Self::Append => {
                let has_index = fields.index.and_then(Index::entry).is_some();
                let is_heartbeat = fields.entries.map_or(!has_index, |count| count == 0);
                Content::Append { term: term?, index, is_heartbeat }
            }
            Self::Ack => Content::Ack { term: term?, index },
            Self::Reject => Content::Reject { term: term?, index },
            _ => return Ok(None),
        }))
    }
}

/// An index as it is printed. Logs that count from 0 print -1 where there is no entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Index {
    BeforeFirst,
    At(u64),
}

impl Index {
    fn entry(self) -> Option<u64> {
        match self {
            Self::BeforeFirst => None,
            Self::At(index) => Some(index),
        }
    }
}

/// A named field of a line, such as `term=4`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Field {
    Term,
    Index,
    Value,
    Last,
    LastTerm,
    Previous,
    Entries,
    Packet,
}

impl Field {
    /// Parses a field's name, ignoring case.
    pub(super) fn parse(name: &str) -> Option<Self> {
        let names = [
            ("term", Self::Term),
            ("index", Self::Index),
            ("value", Self::Value),
            ("last", Self::Last),
            ("lastterm", Self::LastTerm),
            ("prev", Self::Previous),
            ("n", Self::Entries),
            ("packet", Self::Packet),
        ];
        let found = names.into_iter().find(|(known, _)| known.eq_ignore_ascii_case(name));
        found.map(|(_, field)| field)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum NumberError {
    #[error("is not a number")]
    Invalid,
    #[error("is too large")]
    TooLarge,
}

/// The values of a line's fields.
#[derive(Debug, Default)]
pub(super) struct Fields {
    term: Option<u32>,
    index: Option<Index>,
    value: Option<Value>,
    last: Option<Index>,
    last_term: Option<u32>,
    previous: Option<Index>,
    entries: Option<u64>,
    /// A message number that is the same at sender and receiver; 0 if absent.
    packet: u32,
}

impl Fields {
    pub(super) fn set(&mut self, field: Field, text: &str) -> Result<(), NumberError> {
        let index = || match text {
            "-1" => Ok(Some(Index::BeforeFirst)),
            _ => number(text).map(|index| Some(Index::At(index))),
        };
        // Some programs count terms from -1.
        let term = || if text == "-1" { Ok(0) } else { number(text) };
        match field {
            Field::Term => self.term = Some(term()?),
            Field::Index => self.index = index()?,
            Field::Value => self.value = Some(Value::of(text)),
            Field::Last => self.last = index()?,
            Field::LastTerm => self.last_term = Some(term()?),
            Field::Previous => self.previous = index()?,
            Field::Entries => self.entries = Some(number(text)?),
            Field::Packet => self.packet = text.parse().unwrap_or_default(),
        }
        Ok(())
    }

    /// Returns the last log index that a message covers, or 0.
    fn message_index(&self) -> u64 {
        let count = self.entries.unwrap_or_default();
        match (self.index, self.previous) {
            (Some(index), _) => index.entry().unwrap_or_default(),
            (None, Some(Index::At(previous))) => previous.saturating_add(count),
            // Such a log counts from 0, so its last index is one less than its length.
            (None, Some(Index::BeforeFirst)) => count.saturating_sub(1),
            (None, None) => 0,
        }
    }

    /// Returns the end of the log, if the log is empty or both index and term are given.
    fn last(&self) -> Option<Position> {
        match self.last? {
            Index::BeforeFirst => Some(Position::default()),
            Index::At(index) => Some(Position { term: self.last_term?, index }),
        }
    }
}

fn number<T: std::str::FromStr>(text: &str) -> Result<T, NumberError> {
    text.parse().map_err(|_| {
        let is_digits = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
        if is_digits { NumberError::TooLarge } else { NumberError::Invalid }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn kinds_are_in_the_order_of_the_table() {
        for (name, example) in KINDS {
            let kind = Kind::parse(&name.to_lowercase()).expect(name);
            assert_eq!((kind.name(), kind.example()), (name, example));
        }
    }
}
