//! Interprets the argument and reply structs of the RPCs in a student's Go implementation of Raft.
//! `infer::rpc` recognises a message by the names of its fields; the entries and their commands are
//! found by their Go types.

use super::gob::{self, Field, Value};
use crate::infer::rpc::{self, Position, Shape};
use crate::protocol::{Body, excerpt};
use serde_json::{Map, json, value::to_raw_value};
use std::borrow::Borrow;
use std::fmt;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

/// Endings of the names of fields that may tell a pre-vote from a vote.
const VARIANT_FIELDS: [&str; 9] =
    ["type", "kind", "phase", "stage", "mode", "state", "role", "pre", "prevote"];

/// Parts of the names of fields in which a follower may say how much of an append it has stored.
const PROGRESS_FIELDS: [&str; 3] = ["match", "next", "last"];

/// The paper's names, each with groups of words. A field that has a word of each group stands for it.
const PARAPHRASES: [(&str, &[&[&str]]); 5] = [
    ("PrevLogIndex", &[&["prev", "before"], &["index", "idx"]]),
    ("PrevLogTerm", &[&["prev", "before"], &["term"]]),
    ("LastLogIndex", &[&["lastlog", "lastentry"], &["index", "idx"]]),
    ("LastLogTerm", &[&["lastlog", "lastentry"], &["term"]]),
    ("LeaderCommit", &[&["commit"]]),
];

const MAX_ITEMS_SHOWN: usize = 2;

#[derive(Debug)]
pub(super) struct Request {
    pub method: String,
    /// The struct, as Go prints it with `%+v`.
    pub text: String,
    pub term: u32,
    /// Whether its last term is -1, which a [`Position`] reads as 0.
    pub has_negative_last_term: bool,
    pub kind: Kind,
}

#[derive(Debug)]
pub(super) enum Kind {
    /// A vote request. Requests with another `variant` may belong to another round of voting.
    Vote {
        last: Option<Position>,
        variant: String,
    },
    PreVote,
    Append(Append),
    /// An append without a readable position or readable entries.
    OpaqueAppend {
        has_payload: bool,
    },
    Snapshot(Option<Position>),
    Unknown,
}

#[derive(Debug)]
pub(super) struct Append {
    pub previous: Position,
    pub entries: Vec<Entry>,
    pub commit: Option<i64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Entry {
    pub term: u32,
    pub command: Command,
}

/// An entry's command: a number as it is, and anything else by its hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Command {
    Integer(i64),
    Hash(u32),
}

#[derive(Debug)]
pub(super) struct Reply {
    pub text: String,
    /// 0 if the reply has none. It may be below the request's term, because many students fill it
    /// in before they adopt that term.
    pub term: u32,
    pub is_yes: Option<bool>,
    /// The number of fields that are true, including the answer. If it varies between successes,
    /// another flag may qualify them.
    pub flags: usize,
    /// The index up to which the follower says that it has the entries.
    pub stored: Option<i64>,
}

impl Request {
    pub(super) fn decode(method: &str, bytes: &[u8]) -> Self {
        Self::new(method, &gob::decode(bytes).unwrap_or(Value::Nil))
    }

    /// Classifies a request by its fields, provided that the method's name does not contradict
    /// them.
    pub(super) fn new(method: &str, value: &Value) -> Self {
        let method = excerpt(method.rsplit('.').next().unwrap_or(method));
        let (fields, name) = (flatten(value), method.to_lowercase());
        let payload: Vec<_> =
            fields.iter().map(|field| &field.1).filter(|value| is_payload(value)).collect();
        let opaque = Kind::OpaqueAppend { has_payload: !payload.is_empty() };
        let vote = |last| Kind::Vote { last, variant: variant(&method, &fields) };
        let stated_term = term(&fields).unwrap_or(0);
        let (term, kind) = match recognise(&method, &fields) {
            Shape::Snapshot { term, last } => (term, Kind::Snapshot(Some(last))),
            _ if name.contains("snapshot") => (stated_term, Kind::Snapshot(None)),
            Shape::PreVote(_) => (stated_term, Kind::PreVote),
            Shape::VoteRequest { term, last } if name.contains("vote") => (term, vote(Some(last))),
            Shape::Append(header) if !name.contains("vote") => {
                let append = Append::new(header.previous, &payload, header.commit);
                (header.term, append.map_or(opaque, Kind::Append))
            }
            // In the lab's first part, messages often have no fields about the log yet.
            _ => match &*name {
                _ if stated_term == 0 => (0, Kind::Unknown),
                "requestvote" => (stated_term, vote(None)),
                "appendentries" | "appendentry" | "heartbeat" => (stated_term, opaque),
                _ => (stated_term, Kind::Unknown),
            },
        };
        let is_last_term =
            |name: &str| ["last", "term"].iter().all(|word| name.to_lowercase().contains(word));
        let has_negative_last_term = integer(&fields, is_last_term) == Some(-1);
        let text = excerpt(&format!("{method}{value}"));
        Self { text, method, term, has_negative_last_term, kind }
    }

    pub(super) fn is_vote(&self) -> bool {
        matches!(self.kind, Kind::Vote { .. })
    }

    /// Whether this is an append, readable or not.
    pub(super) fn is_append(&self) -> bool {
        matches!(self.kind, Kind::Append(_) | Kind::OpaqueAppend { .. })
    }

    pub(super) fn append(&self) -> Option<&Append> {
        if let Kind::Append(append) = &self.kind { Some(append) } else { None }
    }
}

impl Append {
    fn new(previous: Position, payload: &[&Value], commit: Option<i64>) -> Option<Self> {
        let elements = match payload {
            [] => &[][..],
            [Value::List(elements)] => elements,
            _ => return None,
        };
        let entries =
            (previous.index + 1..).zip(elements).map(|(index, element)| Entry::new(index, element));
        Some(Self { previous, entries: entries.collect::<Option<_>>()?, commit })
    }

    pub(super) fn last(&self) -> Position {
        let term = self.entries.last().map_or(self.previous.term, |entry| entry.term);
        Position { index: self.previous.index + self.entries.len() as i64, term }
    }

    pub(super) fn positions(&self) -> impl Iterator<Item = (Position, Command)> {
        let indexed = (self.previous.index + 1..).zip(&self.entries);
        indexed.map(|(index, entry)| (Position { index, term: entry.term }, entry.command))
    }
}

impl Entry {
    /// Returns `None` for a dummy entry or one that states another index: then the entries do not
    /// simply follow the previous one.
    fn new(index: i64, value: &Value) -> Option<Self> {
        let Value::Struct(fields) = value else { return None };
        let stated_index = integer(fields, |name| name == "Index");
        if stated_index.is_some_and(|stated| stated != 0 && stated != index) {
            return None;
        }
        // Servers may keep their own notes in an entry, so only the command is compared.
        let command = fields.iter().find_map(|(_, value)| match value {
            Value::Interface(command) => Some(&**command),
            _ => None,
        });
        let command = match command {
            Some(Value::Integer(number)) => Command::Integer(*number),
            _ => Command::Hash(BuildHasherDefault::<DefaultHasher>::new().hash_one(command) as u32),
        };
        let term =
            term(fields).or_else(|| integer(fields, |name| name.contains("Term"))?.try_into().ok());
        Some(Self { term: term.filter(|term| *term > 0)?, command })
    }
}

impl Reply {
    pub(super) fn decode(bytes: &[u8]) -> Self {
        Self::new(&gob::decode(bytes).unwrap_or(Value::Nil))
    }

    pub(super) fn new(value: &Value) -> Self {
        let fields = flatten(value);
        let (term, is_yes) = match recognise("", &fields) {
            Shape::Reply(reply) => (reply.term, Some(reply.is_yes)),
            _ => (term(&fields).unwrap_or(0), None),
        };

        // A field such as `MatchIndex` or `NextIndex` may say how much was stored. The lowest claim
        // counts.
        let stored = fields.iter().filter_map(|(name, value)| {
            let (name, Value::Integer(index @ 1..)) = (name.to_lowercase(), value) else {
                return None;
            };
            let is_progress = PROGRESS_FIELDS.iter().any(|part| name.contains(part));
            (is_progress && !name.contains("term"))
                .then(|| index - i64::from(name.contains("next")))
        });
        let flags = fields.iter().filter(|(_, value)| matches!(value, Value::Bool(true))).count();
        Self { text: excerpt(&value.to_string()), term, is_yes, flags, stored: stored.min() }
    }
}

/// Returns a struct's fields, followed by those of the structs in it, such as a common header.
fn flatten<'v, 'a>(value: &'v Value<'a>) -> Vec<&'v Field<'a>> {
    let Value::Struct(fields) = value else { return Vec::new() };
    fields.iter().chain(fields.iter().flat_map(|(_, inner)| flatten(inner))).collect()
}

/// Presents a struct's scalar fields to `infer::rpc` as a JSON message, and returns its shape.
fn recognise(method: &str, fields: &[&Field]) -> Shape {
    let scalars = fields.iter().rev().filter_map(|(name, value)| match value {
        Value::Bool(flag) => Some((name.to_string(), json!(flag))),
        Value::Integer(number) => Some((name.to_string(), json!(number))),
        Value::Text(text) => Some((name.to_string(), json!(String::from_utf8_lossy(text)))),
        _ => None,
    });
    let mut object: Map<_, _> = scalars.chain([("type".to_owned(), json!(method))]).collect();

    // Rename a field to the paper's name if it is the only one that paraphrases it.
    for (standard, groups) in PARAPHRASES {
        let fits =
            |name: String| groups.iter().all(|words| words.iter().any(|word| name.contains(word)));
        let found =
            object.iter().filter(|(name, value)| value.is_number() && fits(name.to_lowercase()));
        if let [(name, number)] = found.collect::<Vec<_>>()[..] {
            let (name, number) = (name.clone(), number.clone());
            object.remove(&name);
            object.insert(standard.to_owned(), number);
        }
    }
    let raw = to_raw_value(&object).expect("a map of scalars can be JSON");
    rpc::recognise(&Body::parse(&raw).expect("a map is a JSON object"))
}

/// Whether a field's value may hold log entries.
fn is_payload(value: &Value) -> bool {
    match value {
        Value::List(items) => !items.is_empty(),
        Value::Bytes(bytes) => !bytes.is_empty(),
        other => matches!(other, Value::Interface(_)),
    }
}

/// Returns the method's name with the values of the fields that may tell one kind of vote from
/// another.
fn variant(method: &str, fields: &[&Field]) -> String {
    let telling = fields.iter().filter(|(name, value)| {
        let name = name.to_lowercase();
        matches!(value, Value::Bool(_))
            || VARIANT_FIELDS.iter().any(|ending| name.ends_with(ending))
    });
    telling.fold(method.to_owned(), |text, (_, value)| format!("{text} {value}"))
}

fn term<'a>(fields: &[impl Borrow<Field<'a>>]) -> Option<u32> {
    integer(fields, |name| name.eq_ignore_ascii_case("term"))?.try_into().ok()
}

fn integer<'a>(fields: &[impl Borrow<Field<'a>>], fits: impl Fn(&str) -> bool) -> Option<i64> {
    fields.iter().find_map(|field| match field.borrow() {
        (name, Value::Integer(number)) if fits(name) => Some(*number),
        _ => None,
    })
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Integer(number) => write!(f, "{number}"),
            Self::Hash(hash) => write!(f, "#{hash:08x}"),
        }
    }
}

impl fmt::Display for Value<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nil => f.write_str("nil"),
            Self::Bool(flag) => write!(f, "{flag}"),
            Self::Integer(number) => write!(f, "{number}"),
            Self::Float(bits) => write!(f, "{}", f64::from_bits(*bits)),
            Self::Text(text) if text.len() <= 20 => write!(f, "\"{}\"", text.escape_ascii()),
            Self::Text(bytes) | Self::Bytes(bytes) => write!(f, "({} bytes)", bytes.len()),
            Self::Interface(value) => value.fmt(f),
            Self::List(items) if items.len() > MAX_ITEMS_SHOWN => {
                write!(f, "[({} more) {}]", items.len() - 1, items[items.len() - 1])
            }
            Self::List(items) => {
                write!(f, "[{}]", items.iter().map(Self::to_string).collect::<Vec<_>>().join(" "))
            }
            Self::Struct(fields) => {
                let pairs =
                    fields.iter().map(|(name, value)| format!("{}:{value}", name.escape_debug()));
                write!(f, "{{{}}}", pairs.collect::<Vec<_>>().join(" "))
            }
        }
    }
}
