//! Recognises Raft's messages by their fields, ignoring case and underscores.
//!
//! Every implementation names its messages differently, so [`recognise`] goes by the fields that
//! the paper gives them, and by common variants. A message with a term that fits no [`Shape`]
//! exactly is `Unknown`: a wrong guess could accuse a correct Raft.

use crate::protocol::{Body, Node, integer};
use serde_json::value::RawValue;
use std::rc::Rc;

/// A higher index is garbage, such as an unsigned -1.
const MAX_INDEX: i64 = 1 << 40;

/// The deepest nesting of a client's request in an entry, or of a position in a snapshot.
const MAX_DEPTH: u8 = 3;

/// A longer string is data, and does not name a kind of message.
const MAX_LABEL_BYTES: usize = 64;

/// An entry's index, in the node's own numbering, and its term. Term 0 stands for no entry, or a dummy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Position {
    pub index: i64,
    pub term: u32,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Shape {
    VoteRequest {
        term: u32,
        last: Position,
    },
    Append(Rc<Append>),
    Reply(Reply),
    PreVote(PreVote),
    Snapshot {
        term: u32,
        last: Position,
    },
    Unknown(Unknown),
    /// A message without a term, such as a forwarded request.
    Other,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PreVote {
    /// A request, with its term.
    Request(Option<u32>),
    /// A reply, and whether it grants the pre-vote.
    Reply(Option<bool>),
}

/// A message with a term in an unrecognised form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Unknown {
    pub term: Option<u32>,
    /// Whether it has room for an entry, or for an entry's index and term.
    pub may_change_log: bool,
    pub names_snapshot: bool,
}

/// A reply. It is taken to answer an append unless it is certain to be about a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Reply {
    pub term: u32,
    pub is_yes: bool,
    pub is_vote: bool,
    /// The match index that the follower reports.
    pub matched: Option<i64>,
    /// Whether another field is true, which may qualify the answer.
    pub has_other_flag: bool,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Append {
    pub term: u32,
    pub previous: Position,
    /// Each with its client's request in words, if one was found.
    pub entries: Vec<(Position, Option<String>)>,
    pub commit: Option<i64>,
}

impl Append {
    pub(crate) fn last_index(&self) -> i64 {
        self.previous.index + self.entries.len() as i64
    }
}

/// The fields of a message, sorted by their meaning. A position is an index and then a term.
#[derive(Default)]
struct Fields<'a> {
    term: Option<&'a RawValue>,
    last: [Option<&'a RawValue>; 2],
    previous: [Option<&'a RawValue>; 2],
    granted: Option<&'a RawValue>,
    success: Option<&'a RawValue>,
    matched: Option<&'a RawValue>,
    entries: Option<&'a RawValue>,
    commit: Option<&'a RawValue>,
    is_about_vote: bool,
    is_pre_vote: bool,
    names_snapshot: bool,
    has_other_flag: bool,
    has_other_structure: bool,
}

pub(crate) fn recognise(body: &Body) -> Shape {
    let fields = Fields::of(body);
    let term = fields.term.and_then(parse_term);
    if fields.is_pre_vote && fields.previous[0].is_none() {
        let answer = fields.granted.or(fields.success).filter(|_| fields.last[1].is_none());
        return Shape::PreVote(match answer.or(body.get("in_reply_to")) {
            Some(answer) => PreVote::Reply(answer.get().parse().ok()),
            None => PreVote::Request(term),
        });
    }
    if fields.term.is_none() {
        return Shape::Other;
    }
    term.and_then(|term| fields.shape(term, body)).unwrap_or_else(|| {
        let names_snapshot = fields.names_snapshot && !fields.has_other_structure;
        Shape::Unknown(Unknown { term, may_change_log: may_change_log(body), names_snapshot })
    })
}

/// Returns the value of a request's field that names its author, who is a `leader` or a `candidate`.
pub(super) fn named_author<'a>(body: &Body<'a>, role: &str) -> Option<&'a str> {
    let mut name = String::new();
    body.fields().find_map(|(written, value)| {
        normalise(written, &mut name);
        matches!(name.strip_prefix(role)?, "" | "id" | "name" | "node").then(|| value.get())
    })
}

/// Whether an unrecognised message has room for an entry, or for an entry's index and term. Flags,
/// empty lists and the names of nodes have none.
fn may_change_log(body: &Body) -> bool {
    let content = body.fields().filter(|(name, value)| {
        !["type", "msg_id", "in_reply_to"].contains(name)
            && !["true", "false", "[]", "{}"].contains(&value.get())
            && Node::parse(value.get().trim_matches('"')).is_none()
    });
    let (numbers, data): (Vec<_>, Vec<_>) =
        content.partition(|(_, value)| integer(value).is_some());
    // One of the numbers is the message's own term.
    numbers.len() > 2 || !data.is_empty()
}

/// Finds a snapshot's last entry in a message, or in an object at this depth inside it.
fn snapshot_end(object: &Body, depth: u8) -> Option<Position> {
    let mut end = [None; 2];
    let mut name = String::new();
    for (written, value) in object.fields() {
        normalise(written, &mut name);
        // Strip the words of names such as `lastIncludedIndex` or `snapshotLastTerm`, in this
        // order.
        let prefixes = ["last", "snapshot", "snap", "last", "included", "include", "base", "log"];
        match prefixes.iter().fold(&*name, |rest, prefix| rest.strip_prefix(prefix).unwrap_or(rest))
        {
            // A second position might be the end of the sender's log.
            "index" | "idx" if end[0].is_some() => return None,
            "index" | "idx" => end[0] = Some(value),
            "term" if depth > 0 || name != "term" => end[1] = Some(value),
            "entries" if value.get() != "[]" => return None,
            _ => {}
        }
    }
    let mut inner =
        object.fields().filter(|(_, value)| depth < MAX_DEPTH && value.get().starts_with('{'));
    parse_position(end)
        .or_else(|| inner.find_map(|(_, value)| snapshot_end(&Body::parse(value).ok()?, depth + 1)))
}

impl<'a> Fields<'a> {
    fn of(body: &Body<'a>) -> Self {
        let mut fields = Self::default();
        let mut name = String::new();
        for (written, value) in body.fields() {
            normalise(written, &mut name);

            // A usual name always fills its slot, and a rare one only an empty slot. Any other
            // field may still hint at the kind of the message.
            let slot = match &*name {
                "term" | "currentterm" => &mut fields.term,
                "lastlogindex" | "lastindex" | "lastlogidx" => &mut fields.last[0],
                "lastlogterm" | "lastterm" => &mut fields.last[1],
                "prevlogindex" | "previouslogindex" | "previndex" | "prevlogidx" => {
                    &mut fields.previous[0]
                }
                "prevlogterm" | "previouslogterm" | "prevterm" => &mut fields.previous[1],
                "votegranted" | "granted" => &mut fields.granted,
                "success" => &mut fields.success,
                "matchindex" | "matchedindex" | "matchidx" | "match" => &mut fields.matched,
                "entries" | "logentries" => &mut fields.entries,
                "commitindex" => &mut fields.commit,
                _ if name.starts_with("leadercommit") => &mut fields.commit,
                _ => {
                    match fields.rare_slot(&name, value) {
                        Some(slot) => *slot = slot.or(Some(value)),
                        None => fields.add_other(value.get(), &mut name),
                    }
                    continue;
                }
            };
            *slot = Some(value);
        }
        fields
    }

    /// Returns the place for a less common name, which counts only where the usual one is absent.
    fn rare_slot(&mut self, name: &str, value: &RawValue) -> Option<&mut Option<&'a RawValue>> {
        let is_flag = matches!(value.get(), "true" | "false");
        Some(match name {
            "voted" | "votegrant" | "isgranted" | "grant" if is_flag => &mut self.granted,
            "succeed" | "succeeded" | "issuccess" | "accepted" if is_flag => &mut self.success,
            "leaderterm" | "candidateterm" | "followerterm" | "replyterm" | "curterm" => {
                &mut self.term
            }
            "prelogindex" | "preindex" => &mut self.previous[0],
            "prelogterm" | "preterm" => &mut self.previous[1],
            "committedindex" | "commitidx" | "commit" => &mut self.commit,
            _ => return None,
        })
    }

    /// Notes what a field without a slot hints at: a pre-vote, a vote, a snapshot, or content that
    /// is not understood. A zero value hints at nothing. `word` holds the field's normalised name,
    /// and is overwritten.
    fn add_other(&mut self, value: &str, word: &mut String) {
        let names_pre_vote = |word: &str| {
            matches!(word, "pre" | "ispre") || word.contains("prevote") || word.contains("preelect")
        };
        if matches!(value, "false" | "0" | "-1" | "\"\"") {
            return;
        }
        let is_snapshot_field = word.contains("snap") || word.starts_with("lastinclude");
        self.names_snapshot |= is_snapshot_field;
        self.is_pre_vote |= matches!(value, "true" | "1") && names_pre_vote(word);
        if value == "true" {
            self.has_other_flag = true;
        } else if value.starts_with('"') {
            self.has_other_structure |= is_snapshot_field;
            normalise(if value.len() <= MAX_LABEL_BYTES { value } else { "" }, word);
            self.is_about_vote |= word.contains("vote");
            self.is_pre_vote |= names_pre_vote(word);
            self.names_snapshot |= word.contains("snap");
        } else {
            self.has_other_structure |= value.starts_with(['[', '{']) && value.len() > 2;
        }
    }

    /// Classifies a message with a term, or returns `None` if its fields fit no kind exactly.
    fn shape(&self, term: u32, body: &Body) -> Option<Shape> {
        if self.granted.or(self.success).is_some() {
            // With both `granted` and `success`, one structure serves for all messages, and its
            // fields prove nothing.
            let is_yes = self.granted.xor(self.success)?.get().parse().ok()?;
            let is_vote = self.granted.is_some() || self.is_about_vote;
            let matched = self.matched.and_then(integer);
            let has_other_flag = self.has_other_flag;
            return Some(Shape::Reply(Reply { term, is_yes, is_vote, matched, has_other_flag }));
        }
        if self.names_snapshot && !self.is_about_vote && self.previous[0].is_none() {
            return Some(Shape::Snapshot { term, last: snapshot_end(body, 0)? });
        }

        // What remains is a request: an append if it has a previous index, and otherwise a vote
        // request.
        if term == 0 || self.has_other_structure {
            return None;
        }
        if self.previous[0].is_none() {
            let last = parse_position(self.last)?;
            return (!self.has_other_flag).then_some(Shape::VoteRequest { term, last });
        }
        let previous = parse_position(self.previous)?;
        let raw: Vec<&RawValue> =
            serde_json::from_str(self.entries.map_or("[]", |list| list.get())).ok()?;
        let entries = (previous.index + 1..).zip(raw).map(|(index, raw)| parse_entry(index, raw));
        let entries: Vec<_> = entries.collect::<Option<_>>()?;
        if entries.iter().any(|(position, _)| position.term > term) {
            return None;
        }
        let commit =
            self.commit.and_then(integer).filter(|index| index.abs_diff(0) < MAX_INDEX as u64);
        Some(Shape::Append(Rc::new(Append { term, previous, entries, commit })))
    }
}

fn normalise(text: &str, into: &mut String) {
    into.clear();
    into.extend(text.chars().filter(char::is_ascii_alphanumeric));
    into.make_ascii_lowercase();
}

/// Parses a term. Some implementations write -1 for no term, which becomes 0.
fn parse_term(value: &RawValue) -> Option<u32> {
    integer(value).and_then(|term| u32::try_from(if term == -1 { 0 } else { term }).ok())
}

fn parse_position([index, term]: [Option<&RawValue>; 2]) -> Option<Position> {
    let (index, term) = (integer(index?)?, parse_term(term?)?);
    (if term == 0 { -1 } else { 0 }..MAX_INDEX).contains(&index).then_some(Position { index, term })
}

fn parse_entry(index: i64, raw: &RawValue) -> Option<(Position, Option<String>)> {
    let Ok(entry) = Body::parse(raw) else {
        // A pair of the term and the command, in either order.
        let [one, other]: [&RawValue; 2] = serde_json::from_str(raw.get()).ok()?;
        let term = parse_term(one).xor(parse_term(other))?;
        let command = Body::parse(one).or_else(|_| Body::parse(other)).ok();
        let request = command.and_then(|command| find_request(&command, MAX_DEPTH));
        return Some((Position { index, term }, request));
    };
    if field(&entry, "index").is_some_and(|stated| integer(stated) != Some(index)) {
        return None;
    }
    let term = parse_term(field(&entry, "term")?)?;
    let value = recorded_value(&entry).or_else(|| find_request(&entry, MAX_DEPTH));
    Some((Position { index, term }, value))
}

/// Returns the digest that stands for an entry's command in a recording of a Go lab.
fn recorded_value(entry: &Body) -> Option<String> {
    let value = entry.string("raftbank_value")?;
    let is_plain =
        value.chars().all(|letter| letter.is_ascii_alphanumeric() || "-#".contains(letter));
    (is_plain && !value.is_empty()).then_some(value)
}

fn field<'a>(object: &Body<'a>, name: &str) -> Option<&'a RawValue> {
    object.fields().find(|(written, _)| written.eq_ignore_ascii_case(name)).map(|(_, value)| value)
}

/// Finds the client's request in an entry, up to `depth` objects deep. Only the request is compared
/// between nodes, since each may keep other things in its entries.
fn find_request(object: &Body, depth: u8) -> Option<String> {
    let number = |name| field(object, name).and_then(integer);
    let request = object.fields().find_map(|(_, value)| {
        Some(match value.get() {
            "\"read\"" => format!("read({})", number("key")?),
            "\"write\"" => format!("write({},{})", number("key")?, number("value")?),
            "\"cas\"" => format!("cas({},{},{})", number("key")?, number("from")?, number("to")?),
            _ => return None,
        })
    });
    let mut inner = object.fields().filter(|(_, value)| depth > 0 && value.get().starts_with('{'));
    request
        .or_else(|| inner.find_map(|(_, value)| find_request(&Body::parse(value).ok()?, depth - 1)))
}
