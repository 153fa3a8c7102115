//! Recognises the messages of the paper's Figure 2 by their fields, ignoring case and underscores.

use crate::protocol::{Body, integer};
use serde_json::value::RawValue;
use std::rc::Rc;

/// A higher index is garbage, such as an unsigned -1.
const MAX_INDEX: i64 = 1 << 40;

/// How deep inside an entry its client's request is looked for.
const MAX_DEPTH: u8 = 3;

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
    /// A message with a term in an unrecognised form. It may change a log or a vote.
    Unknown,
    /// A message without a term, such as a forwarded request.
    Other,
}

/// A reply. It is taken to answer an append unless it is certain to be about a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Reply {
    pub term: u32,
    pub is_yes: bool,
    pub is_vote: bool,
    /// The match index that the follower reports.
    pub matched: Option<i64>,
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
    pub fn last_index(&self) -> i64 {
        self.previous.index + self.entries.len() as i64
    }
}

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
    has_other_flag: bool,
    has_other_structure: bool,
}

pub(crate) fn recognise(body: &Body) -> Shape {
    let fields = Fields::of(body);
    match fields.term {
        None => Shape::Other,
        Some(term) => fields.shape(term).unwrap_or(Shape::Unknown),
    }
}

impl<'a> Fields<'a> {
    fn of(body: &Body<'a>) -> Self {
        let (mut fields, mut name) = (Self::default(), String::new());
        for (written, value) in body.fields() {
            normalise(written, &mut name);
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
                    fields.add_other(value.get(), &mut name);
                    continue;
                }
            };
            *slot = Some(value);
        }
        fields
    }

    /// `word` holds the field's name, and is overwritten.
    fn add_other(&mut self, value: &str, word: &mut String) {
        if value == "true" {
            self.has_other_flag = true;
            self.is_pre_vote |= word.contains("prevote");
        } else if value.starts_with('"') {
            normalise(value, word);
            self.is_about_vote |= word.contains("vote");
            self.is_pre_vote |= word == "pre" || word.contains("prevote");
        } else {
            self.has_other_structure |= value.starts_with(['[', '{']) && value.len() > 2;
        }
    }

    fn shape(&self, term: &RawValue) -> Option<Shape> {
        let term = parse_term(term).filter(|_| !self.is_pre_vote)?;
        if self.granted.or(self.success).is_some() {
            // With both, one structure serves for all messages, and its fields prove nothing.
            let is_yes = self.granted.xor(self.success)?.get().parse().ok()?;
            let is_vote = self.granted.is_some() || self.is_about_vote;
            let matched = self.matched.and_then(integer);
            return Some(Shape::Reply(Reply { term, is_yes, is_vote, matched }));
        }
        if term == 0 || self.has_other_structure {
            return None;
        }
        if self.previous[0].is_none() {
            let last = parse_position(self.last).filter(|_| !self.has_other_flag)?;
            return Some(Shape::VoteRequest { term, last });
        }
        let previous = parse_position(self.previous)?;
        let raw: Vec<&RawValue> =
            serde_json::from_str(self.entries.map_or("[]", |it| it.get())).ok()?;
        let entries = (previous.index + 1..).zip(raw).map(|(index, raw)| parse_entry(index, raw));
        let entries: Vec<_> = entries.collect::<Option<_>>()?;
        if entries.iter().any(|(position, _)| position.term > term) {
            return None;
        }
        let commit = self.commit.and_then(integer).filter(|it| it.abs_diff(0) < MAX_INDEX as u64);
        Some(Shape::Append(Rc::new(Append { term, previous, entries, commit })))
    }
}

fn normalise(text: &str, into: &mut String) {
    into.clear();
    into.extend(text.chars().filter(char::is_ascii_alphanumeric).map(|it| it.to_ascii_lowercase()));
}

/// Some write -1 where there is no term.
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
        return Some((
            Position { index, term },
            command.and_then(|it| find_request(&it, MAX_DEPTH)),
        ));
    };
    if field(&entry, "index").is_some_and(|stated| integer(stated) != Some(index)) {
        return None;
    }
    let term = parse_term(field(&entry, "term")?)?;
    Some((Position { index, term }, find_request(&entry, MAX_DEPTH)))
}

fn field<'a>(object: &Body<'a>, name: &str) -> Option<&'a RawValue> {
    object.fields().find(|(it, _)| it.eq_ignore_ascii_case(name)).map(|(_, value)| value)
}

/// Only the request is compared between nodes, since each may keep other things in its entries.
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
    request.or_else(|| inner.find_map(|(_, it)| find_request(&Body::parse(it).ok()?, depth - 1)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shape(body: &str) -> Shape {
        recognise(&Body::parse(serde_json::from_str(body).unwrap()).unwrap())
    }

    #[test]
    fn fields_are_recognised_in_any_spelling() {
        let last = Position { index: -1, term: 0 };
        let body = r#"{"type":"RV","Term":2,"lastLogIndex":-1,"last-log-term":-1}"#;
        assert_eq!(shape(body), Shape::VoteRequest { term: 2, last });
        let body = r#"{"type":"vote_reply","term":2,"success":true}"#;
        let reply = Reply { term: 2, is_yes: true, is_vote: true, matched: None };
        assert_eq!(shape(body), Shape::Reply(reply));
        let body = r#"{"term":2,"success":false,"last_log_index":4,"prev_log_index":9}"#;
        assert_eq!(shape(body), Shape::Reply(Reply { is_yes: false, is_vote: false, ..reply }));
    }

    #[test]
    fn an_entry_is_known_by_its_request() {
        let body = r#"{"term":2,"previous_log_index":1,"previous_log_term":0,"leaderCommitIndex":1,
            "entries":[{"Term":2,"op":{"body":{"type":"cas","key":0,"from":1,"to":2}}},[null,2]]}"#;
        let Shape::Append(append) = shape(body) else { panic!("it is an append") };
        let at = |index| Position { index, term: 2 };
        assert_eq!(append.entries, [(at(2), Some("cas(0,1,2)".to_owned())), (at(3), None)]);
        assert_eq!(append.commit, Some(1));
    }

    #[test]
    fn whatever_else_has_a_term_is_unknown() {
        for body in [
            r#"{"type":"pre_vote","term":2,"last_log_index":0,"last_log_term":0}"#,
            r#"{"type":"vote","term":2,"last_log_index":0,"last_log_term":0,"probe":true}"#,
            r#"{"type":"vote_reply","term":2,"granted":true,"PreVote":true}"#,
            r#"{"type":"snapshot","term":2,"last_index":9,"last_term":1,"data":{"0":1}}"#,
            r#"{"type":"heartbeat","term":2}"#,
            r#"{"term":2,"prev_log_index":0,"prev_log_term":0,"suffix":[{"term":2}]}"#,
            r#"{"term":2,"prev_log_index":0,"prev_log_term":0,"entries":[[2,1]]}"#,
            r#"{"term":2,"prev_log_index":2,"prev_log_term":1,"entries":[[3,"x"]]}"#,
            r#"{"term":2,"prev_log_index":0,"prev_log_term":0,"entries":[{"term":2,"index":7}]}"#,
            r#"{"term":2,"prev_log_index":18446744073709551615,"prev_log_term":0}"#,
            r#"{"term":"2","success":true}"#,
            r#"{"term":2,"success":false,"vote_granted":false,"prev_log_index":0}"#,
        ] {
            assert_eq!(shape(body), Shape::Unknown, "{body}");
        }
        assert_eq!(shape(r#"{"type":"write","key":0,"value":1}"#), Shape::Other);
    }
}
