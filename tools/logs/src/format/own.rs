//! Parses Raftbank's own line format, which any Raft implementation can print: `000412 VOTE S1 ->
//! S2 term=4`.
//!
//! The kinds (`VOTE`, `LEAD`, …) are everyday words, and MIT's 6.5840 guide uses some as *topics*
//! (log categories) in front of free text. Much of this module tells such lines apart.

use super::kind::{Field, Fields, Kind, Missing, NumberError, Peer};
use super::prose;
use crate::context::Detail;
use crate::read::line::Line;
use crate::read::names;
use crate::read::output::Output;
use crate::read::time::{self, Timestamp};

/// The maximum number of words, such as a date, before the kind.
const WORDS_BEFORE: usize = 8;

const LEVELS: [&str; 7] = ["trace", "debug", "info", "warn", "warning", "error", "raft"];

/// Extra words that do not change the meaning of `LEAD` and `VOTE`, as in `LEAD S1 term=4 (3
/// votes)`.
const REMARKS: [&str; 10] =
    ["", "votes", "with", "of", "by", "after", "ms", "majority", "quorum", "elected"];

/// Field names which show that `LEAD` or `VOTE` is a topic rather than a kind.
const TOPIC_FIELDS: [&str; 7] =
    ["granted", "votegranted", "votedfor", "reply", "success", "state", "role"];

/// User-defined keywords, each mapped to a kind.
#[derive(Clone, Debug, Default)]
pub(crate) struct Words(Vec<(String, Kind)>);

impl Words {
    /// Takes (keyword, kind name) pairs. Pairs with an unknown kind are ignored.
    pub(crate) fn new(pairs: &[(&str, &str)]) -> Self {
        let pair = |(word, kind): &(&str, &str)| Some(((*word).to_owned(), Kind::parse(kind)?));
        Self(pairs.iter().filter_map(pair).collect())
    }

    fn kind(&self, word: &str) -> Option<Kind> {
        self.0.iter().find(|(own, _)| own == word).map(|(_, kind)| *kind)
    }
}

/// Returns the word in the kind's position, if it is unknown but the line otherwise has this
/// format.
pub(crate) fn unknown_word(line: &str) -> Option<&str> {
    let mut words = line.split_whitespace();
    time::counter(words.next()?)?;
    let word = words.next()?.trim_matches(['[', ']', ':', '|']);
    let is_word = word.len() <= 30 && word.starts_with(char::is_alphabetic);
    let names_server = words.next()?.ends_with(|character: char| character.is_ascii_digit());
    let mut rest = words.clone().skip(if words.next() == Some("->") { 2 } else { 0 });
    let is_unknown = is_word && names_server && Kind::parse(word).is_none();
    (is_unknown && rest.all(|word| word.contains('='))).then_some(word)
}

/// The confidence that a line is in this format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fit {
    Certain,
    /// The line is in this format unless it can be parsed as free text.
    UnlessProse,
}

/// A line that contains a kind, split into its parts.
pub(super) struct OwnLine<'a> {
    pub fit: Fit,
    kind: Kind,
    time: Option<Timestamp>,
    /// The name of the server that printed the line.
    speaker: &'a str,
    /// The arrow and the peer's name.
    peer: Option<(&'a str, &'a str)>,
    body: Body<'a>,
    /// Whether the line may mean something else, so that it must not prove a violation.
    is_guess: bool,
}

/// The reason why a line with a kind is malformed.
#[derive(Debug, thiserror::Error)]
enum Fault<'a> {
    #[error("needs a server")]
    NoServer,
    #[error("needs a server, not '{}'", shorten(.0))]
    BadServer(&'a str),
    #[error("needs a time before it")]
    NoTime,
    #[error("has '{}={}', which {}", .0.name, shorten(.0.text), .0.error)]
    BadNumber(BadNumber<'a>),
    #[error("needs {}", match .0 {
        Missing::Peer => "'->' and the other server",
        Missing::Term => "'term='",
        Missing::Index => "'index='",
    })]
    Missing(Missing),
}

#[derive(Clone, Copy, Debug)]
struct BadNumber<'a> {
    name: &'a str,
    text: &'a str,
    error: NumberError,
}

impl<'a> OwnLine<'a> {
    /// Looks for a kind among the line's first words, and takes the time from those before it.
    pub(super) fn find(line: &Line<'a>, words: &Words) -> Option<Self> {
        let mut time = line.time;
        let mut rest = line.text;
        let mut before = "";
        for _ in 0..WORDS_BEFORE {
            let word = next_word(&mut rest)?;
            let name = word.trim_matches(['[', ']', ':', '|']);
            if let Some(kind) = words.kind(name) {
                return Some(Self::split(kind, time, rest));
            }
            if name == "HANDOVER" {
                return Some(Self::split(Kind::Handover, time, rest))
                    .filter(|line| line.peer.is_some());
            }
            if let Some(kind) = Kind::parse(name) {
                let is_first = || ends_header(before, line);
                if name == kind.name() {
                    return Self::split(kind, time, rest).in_capitals(is_first);
                }
                if is_first() {
                    return Some(Self::split(kind, time, rest)).filter(Self::fits_in_lower_case);
                }
            }
            time = time::counter(word).or(time);
            before = word;
        }
        None
    }

    /// Splits the text after the kind into the server, an optional arrow and peer, and the body.
    fn split(kind: Kind, time: Option<Timestamp>, mut rest: &'a str) -> Self {
        let name = |rest: &mut &'a str| next_word(rest).unwrap_or("").trim_end_matches([',', ':']);
        let speaker = name(&mut rest);
        let mut after = rest;
        let arrow = next_word(&mut after).filter(|word| matches!(*word, "->" | "<-"));
        let peer = arrow.map(|arrow| (arrow, name(&mut after)));
        let body = Body::parse(if peer.is_some() { after } else { rest });
        // A word such as `not` may reverse the meaning, except in a note or a kind that already
        // reports a failure.
        let is_guess =
            body.has_negation && !matches!(kind, Kind::Note | Kind::Handover | Kind::Crash);
        let is_guess = is_guess && !matches!(kind, Kind::Deny | Kind::Reject | Kind::Timeout);
        Self { fit: Fit::Certain, kind, time, speaker, peer, body, is_guess }
    }

    /// Decides how well a line whose kind is in capitals fits this format. Returns `None` if it is
    /// free text. `is_first` tells whether the kind directly follows the line's time or log level.
    fn in_capitals(mut self, is_first: impl Fn() -> bool) -> Option<Self> {
        let body = &self.body;
        // MIT's guide uses these two as topics, followed by any sentence.
        if matches!(self.kind, Kind::Lead | Kind::Vote) && body.has_words {
            self.fit = Fit::UnlessProse;
            self.is_guess = body.has_sentence;
            return body.begins_with_field.then_some(self);
        }
        // A word without a digit after the kind may be no server: `S1 START election` has its
        // server in front.
        if !self.speaker.contains(|character: char| character.is_ascii_digit()) {
            let is_sentence =
                prose::is_known_word(self.speaker) || body.has_sentence && !is_first();
            if is_sentence && !body.has_fields && self.peer.is_none() && self.kind != Kind::Note {
                return None;
            }
            if !is_first() {
                self.fit = Fit::UnlessProse;
            }
        }
        Some(self)
    }

    /// Whether a line with a lower-case kind is in this format. The kinds are everyday words, so
    /// the rest of the line must be unambiguous.
    fn fits_in_lower_case(&self) -> bool {
        let (name, body) = (self.speaker, &self.body);
        let is_numbered = name.starts_with(char::is_alphabetic) && names::number(name).is_some();
        let is_name = name.len() == 1
            || name.contains(|character: char| character.is_ascii_digit() || character == '-');
        match self.kind {
            Kind::Note => is_numbered,
            _ if body.has_sentence => false,
            _ => is_numbered || (is_name || self.peer.is_some()) && body.has_fields,
        }
    }

    /// Emits the line's event. Returns whether the line is complete, even if it yields no event.
    pub(super) fn read(&self, out: &mut Output) -> bool {
        let Err(fault) = self.try_read(out) else { return true };
        // Free text that happens to contain a kind is not a malformed line of this format.
        if !self.body.has_words && (self.time.is_some() || self.body.has_fields) {
            out.fault(format!("{} {fault}, as in '{}'", self.kind.name(), self.kind.example()));
        }
        false
    }

    fn try_read(&self, out: &mut Output) -> Result<(), Fault<'a>> {
        let bad =
            |name: &'a str| if name.is_empty() { Fault::NoServer } else { Fault::BadServer(name) };
        out.speaker(self.speaker).ok_or_else(|| bad(self.speaker))?;
        let peer = self.peer.map(|(arrow, name)| {
            let peer = out.server(name).ok_or_else(|| bad(name))?;
            Ok(if arrow == "<-" { Peer::From(peer) } else { Peer::To(peer) })
        });
        let peer = peer.transpose()?;
        if let Some(number) = self.body.bad_number {
            return Err(Fault::BadNumber(number));
        }
        let kind = self.kind.event(peer, &self.body.fields).map_err(Fault::Missing)?;
        out.time(self.time.ok_or(Fault::NoTime)?);
        if self.is_guess {
            out.guess();
        }
        match peer {
            Some(Peer::To(to)) if self.kind == Kind::Handover => {
                out.detail(Detail::Transfer { to: Some(to) })
            }
            _ => kind.into_iter().for_each(|kind| out.event(kind)),
        }
        Ok(())
    }
}

/// Whether `word` is a time or a log level, which may directly precede a kind.
fn ends_header(word: &str, line: &Line) -> bool {
    let name = word.trim_matches(['[', ']', ':', '|']);
    // After a time of day, a short number is a server.
    let is_counter = time::counter(word).is_some() && (line.time.is_none() || name.len() > 2);
    let is_clock = line.time.is_some() && name.bytes().filter(|byte| *byte == b':').count() >= 2;
    let is_level = || LEVELS.iter().any(|level| level.eq_ignore_ascii_case(name));
    name.is_empty() || is_counter || is_clock || is_level()
}

/// The part of a line after the server names.
#[derive(Default)]
struct Body<'a> {
    fields: Fields,
    bad_number: Option<BadNumber<'a>>,
    has_fields: bool,
    /// Whether a known field comes before any plain word.
    begins_with_field: bool,
    /// Whether the body has words that are not fields.
    has_words: bool,
    /// Whether any of those words is not in [`REMARKS`].
    has_sentence: bool,
    has_negation: bool,
}

impl<'a> Body<'a> {
    fn parse(mut rest: &'a str) -> Self {
        let (mut body, mut has_value) = (Self::default(), false);
        loop {
            let start = rest.trim_start();
            let Some(word) = next_word(&mut rest) else { return body };
            let Some((name, field)) = known_field(word) else {
                body.observe(word);
                continue;
            };

            // Read the field's value. After a colon, a word that is no number is just text.
            let mut after = &start[name.len() + 1..];
            let is_colon = word[name.len()..].starts_with(':');
            if is_colon {
                after = after.trim_start();
            }
            let (text, after) = after.split_at(match field {
                // `value_length` may scan the rest of the line, so it is called only once.
                Field::Value if !std::mem::replace(&mut has_value, true) => value_length(after),
                _ => word_length(after),
            });
            let text = text.trim_end_matches([',', ';']);
            match body.fields.set(field, text) {
                Err(_) if is_colon => {
                    body.observe(word);
                    continue;
                }
                Err(error) => _ = body.bad_number.get_or_insert(BadNumber { name, text, error }),
                Ok(()) => {}
            }
            body.begins_with_field |= !body.has_words;
            body.has_fields = true;
            rest = after;
        }
    }

    /// Updates the flags for a word that is not a known field.
    fn observe(&mut self, word: &str) {
        let is_in = |list: &[&str], word| list.iter().any(|known| known.eq_ignore_ascii_case(word));
        if word.split_once('=').is_some_and(|(name, _)| !is_in(&TOPIC_FIELDS, name)) {
            return;
        }
        let word = word.trim_matches(|character: char| !character.is_alphabetic());
        self.has_words = true;
        self.has_sentence |= !is_in(&REMARKS, word);
        self.has_negation |= is_in(&["not", "cannot", "can't", "failed", "ignored"], word);
    }
}

/// Returns the name, as written, and the field that a word such as `term=4` or `term:` begins.
fn known_field(word: &str) -> Option<(&str, Field)> {
    let name = &word[..word.bytes().position(|byte| matches!(byte, b'=' | b':'))?];
    Some((name, Field::parse(name)?))
}

/// Returns the length of the value at the start of `text`. Outside brackets and quotes, the value
/// ends before the next field or remark, which may differ between servers that have the same value.
fn value_length(text: &str) -> usize {
    let mut depth = 0_usize;
    let mut is_quoted = false;
    let mut is_escaped = false;
    let mut end = 0;
    let mut rest = text;
    while let Some(word) = next_word(&mut rest) {
        let is_field = word.contains('=') || known_field(word).is_some();
        let is_next = is_field || word.starts_with(['(', '#']) || word.starts_with("//");
        let start = text.len() - rest.len() - word.len();
        if start > 0 && depth == 0 && !is_quoted && is_next {
            break;
        }
        for byte in word.bytes() {
            match byte {
                b'"' if !is_escaped => is_quoted = !is_quoted,
                b'{' | b'[' | b'(' if !is_quoted => depth += 1,
                b'}' | b']' | b')' if !is_quoted => depth = depth.saturating_sub(1),
                _ => {}
            }
            is_escaped = byte == b'\\' && !is_escaped;
        }
        end = text.len() - rest.len();
        let is_closed = word.trim_end_matches([',', ';']).ends_with(['}', ']', ')', '"']);
        if depth == 0 && !is_quoted && is_closed {
            break;
        }
    }
    // A bracket or quote that never closes is part of a plain word.
    if depth > 0 || is_quoted { word_length(text) } else { end }
}

fn next_word<'a>(rest: &mut &'a str) -> Option<&'a str> {
    let text = rest.trim_start();
    let word;
    (word, *rest) = text.split_at(word_length(text));
    Some(word).filter(|word| !word.is_empty())
}

fn word_length(text: &str) -> usize {
    text.find(char::is_whitespace).unwrap_or(text.len())
}

fn shorten(word: &str) -> String {
    if word.chars().count() <= 20 {
        return word.to_owned();
    }
    word.chars().take(20).chain(['…']).collect()
}
