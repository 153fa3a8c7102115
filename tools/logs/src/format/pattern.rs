//! User-defined patterns that map a program's log lines to events: `LEAD=node {server} won term
//! {term}`.

use super::kind::{Field, Fields, KINDS, Kind, Missing, Peer};
use super::prose;
use crate::event::Server;
use crate::read::line::Line;
use crate::read::output::Output;
use crate::read::quotes;
use crate::read::time::{self, TimeFinder, Timestamp};
use regex::{Captures, Regex};
use std::fmt;
use std::str::FromStr;

const MAX_BYTES: usize = 1000;

const NAME: &str = "[A-Za-z0-9_](?:[A-Za-z0-9_.:/@-]*[A-Za-z0-9_])?";
const TIME: &str = "(?:[0-9/-]{8,10}[ T])?[0-9](?:[0-9:.,+-]*[0-9])?(?:[mnuµ]?s|Z)?";

/// The placeholders, each with its regular expression.
const PLACEHOLDERS: [(&str, &str); 8] = [
    ("server", NAME),
    ("peer", NAME),
    ("term", "[0-9]+"),
    ("index", "-1|[0-9]+"),
    ("value", ".+?"),
    ("last", "-1|[0-9]+"),
    ("lastterm", "-1|[0-9]+"),
    ("time", TIME),
];

/// A user-defined line pattern: one of [`KINDS`], `=`, and part of a line with placeholders.
///
/// The placeholders are `{server}`, `{peer}`, `{term}`, `{index}`, `{value}`, `{last}`,
/// `{lastterm}` and `{time}`. `{_}` matches anything, `{{` and `}}` match braces, and a space
/// matches any amount of whitespace. In a message, `{server}` is the sender and `{peer}` the
/// receiver. Without `{server}`, the line belongs to the server of its file or prefix.
#[derive(Clone, Debug)]
pub struct Pattern {
    source: String,
    kind: Kind,
    regex: Regex,
    /// For a win, the [`loosened`] pattern. A line that matches only that is malformed.
    near_miss: Option<Regex>,
}

/// The reason why a text is not a valid [`Pattern`].
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PatternError {
    #[error("begin with a kind and '=', as in \"LEAD=node {{server}} won term {{term}}\"")]
    NoKind,
    #[error(
        "'{0}' is not a line kind; use one of {kinds}",
        kinds = KINDS.map(|(name, _)| name).join(", ")
    )]
    UnknownKind(String),
    #[error("write the text of the line after '='")]
    Empty,
    #[error(
        "'{{{0}}}' is not a placeholder; use {{{names}}} or {{_}}, and '{{{{' for a brace",
        names = PLACEHOLDERS.map(|(name, _)| name).join("}, {")
    )]
    UnknownPlaceholder(String),
    #[error("{{{0}}} appears twice; write {{_}} for one of them")]
    RepeatedPlaceholder(&'static str),
    #[error("{kind} needs {{{placeholder}}}")]
    MissingPlaceholder { kind: &'static str, placeholder: &'static str },
    #[error("a brace is unmatched; write '{{{{' or '}}}}' to match one")]
    UnmatchedBrace,
    #[error("it is longer than {MAX_BYTES} bytes; a part of the line is enough")]
    TooLong,
    #[error("line {line}: {error}")]
    InFile { line: usize, error: Box<PatternError> },
}

impl Pattern {
    /// Parses one pattern per line, skipping empty lines and those that begin with `#`.
    ///
    /// # Errors
    /// At the first line that is not a valid pattern.
    pub fn parse_all(text: &str) -> Result<Vec<Self>, PatternError> {
        let lines = (1..).zip(text.lines().map(str::trim));
        let lines = lines.filter(|(_, text)| !text.is_empty() && !text.starts_with('#'));
        let in_file = |line, error| PatternError::InFile { line, error: Box::new(error) };
        lines.map(|(line, text)| text.parse().map_err(|error| in_file(line, error))).collect()
    }

    /// Emits the line's event if the pattern matches its message, or else the whole line with its
    /// prefixes.
    pub(super) fn parse_line(&self, line: &Line, out: &mut Output) {
        // Most lines do not match, and testing that needs no allocation.
        let find = |regex: &Regex| {
            [&*line.message, line.whole].into_iter().find(|text| regex.is_match(text))
        };
        if self.near_miss.as_ref().is_some_and(|near_miss| find(near_miss).is_none()) {
            return;
        }
        match find(&self.regex) {
            Some(text) => _ = self.read(text, line, out),
            None if self.near_miss.is_some() => out.fault(format!("it nearly matches '{self}'")),
            None => {}
        }
    }

    /// Turns the matching part of a line into an event. Returns `None` if it yields none.
    fn read(&self, matched: &str, line: &Line, out: &mut Output) -> Option<()> {
        let captures = self.regex.captures(matched)?;
        let text = |name| captures.name(name).map(|capture| capture.as_str());
        if let Some(name) = text("server") {
            out.speaker(name)?;
        }
        let peer = match text("peer") {
            Some(name) => Some(Peer::To(out.server(name)?)),
            None => None,
        };
        let mut fields = Fields::default();
        for (name, _) in PLACEHOLDERS {
            if let Some((field, text)) = Field::parse(name).zip(text(name))
                && let Err(error) = fields.set(field, text.trim())
            {
                out.fault(format!("{{{name}}} of '{self}' {error}"));
                return None;
            }
        }
        let time = match text("time") {
            Some(text) => stated_time(text, line),
            None => leading_time(&captures, matched, line),
        };
        time.into_iter().for_each(|time| out.time(time));
        // `check_needs` has ruled out a missing field. `Ok(None)` means index -1, which names no
        // entry.
        out.event(self.kind.event(peer, &fields).ok()??);
        Some(())
    }
}

/// Parses the text that `{time}` captured. A number before a log category, as in `008260 LEAD`,
/// counts ticks of 0.1 ms (the style of MIT's Raft course). Any other is a counter such as `412` or
/// `412ms`. The last possibility is a time of day.
fn stated_time(text: &str, line: &Line) -> Option<Timestamp> {
    let ticks = if line.message.starts_with(text) { prose::ticks(&line.message) } else { None };
    // Prefer the line's own timestamp, which includes the date.
    let clock = || TimeFinder::default().find(text).map(|(time, _)| line.time.unwrap_or(time));
    ticks.or_else(|| time::counter(text)).or_else(clock)
}

/// Returns the time in the first word of the message, for a pattern without `{time}`. Ticks before
/// a log category always count. A plain number counts only if the line has no timestamp, and no
/// placeholder has captured it. `matched` is the text of the captures, which may have prefixes.
fn leading_time(captures: &Captures, matched: &str, line: &Line) -> Option<Timestamp> {
    let word = line.message.split_ascii_whitespace().next()?;
    let is_taken = matched.rfind(line.message.trim_ascii()).is_none_or(|start| {
        let mut placeholders = captures.iter().skip(1).flatten();
        placeholders.any(|capture| capture.start() < start + word.len() && capture.end() > start)
    });
    let counter = || if line.time.is_none() && !is_taken { time::counter(word) } else { None };
    prose::ticks(&line.message).or_else(counter)
}

impl FromStr for Pattern {
    type Err = PatternError;

    fn from_str(source: &str) -> Result<Self, PatternError> {
        if source.len() > MAX_BYTES {
            return Err(PatternError::TooLong);
        }
        let (name, template) = source.split_once('=').ok_or(PatternError::NoKind)?;
        let name = name.trim();
        if name.is_empty() || !name.chars().all(char::is_alphanumeric) {
            return Err(PatternError::NoKind);
        }
        let kind = Kind::parse(name).ok_or_else(|| PatternError::UnknownKind(name.to_owned()))?;
        let parts = split(template.trim_ascii())?;
        check_needs(kind, &parts)?;
        // The expression is valid by construction, so it can fail only by its size.
        let compile =
            |parts: &[Part]| Regex::new(&expression(parts)).map_err(|_| PatternError::TooLong);
        let near_miss = (kind == Kind::Lead).then(|| compile(&loosened(&parts))).transpose()?;
        Ok(Self { source: source.to_owned(), kind, regex: compile(&parts)?, near_miss })
    }
}

impl fmt::Display for Pattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.source)
    }
}

/// One element of a parsed pattern.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    Literal(char),
    Blank,
    Anything,
    Placeholder { name: &'static str, matches: &'static str },
}

/// Splits the text after `=` into its parts. A doubled brace is a literal one.
fn split(mut template: &str) -> Result<Vec<Part>, PatternError> {
    let mut parts = Vec::new();
    while let Some(first) = template.chars().next() {
        let (part, rest) = match (first, &template[first.len_utf8()..]) {
            ('{' | '}', rest) if rest.starts_with(first) => (Part::Literal(first), &rest[1..]),
            ('{', rest) => {
                let (name, rest) = rest.split_once('}').ok_or(PatternError::UnmatchedBrace)?;
                (placeholder(name, &parts)?, rest)
            }
            ('}', _) => return Err(PatternError::UnmatchedBrace),
            (_, rest) if first.is_ascii_whitespace() => (Part::Blank, rest.trim_ascii_start()),
            (_, rest) => (Part::Literal(first), rest),
        };
        parts.push(part);
        template = rest;
    }
    if parts.is_empty() { Err(PatternError::Empty) } else { Ok(parts) }
}

fn placeholder(name: &str, earlier: &[Part]) -> Result<Part, PatternError> {
    if name == "_" {
        return Ok(Part::Anything);
    }
    let known = PLACEHOLDERS.into_iter().find(|(known, _)| known.eq_ignore_ascii_case(name));
    let (name, matches) = known.ok_or_else(|| PatternError::UnknownPlaceholder(name.to_owned()))?;
    let part = Part::Placeholder { name, matches };
    if earlier.contains(&part) { Err(PatternError::RepeatedPlaceholder(name)) } else { Ok(part) }
}

/// Checks that the pattern has the placeholders that its kind requires. It builds an event from
/// dummy values, so the requirements are the same as in Raftbank's own format.
fn check_needs(kind: Kind, parts: &[Part]) -> Result<(), PatternError> {
    let (mut fields, mut peer) = (Fields::default(), None);
    for part in parts {
        let Part::Placeholder { name, .. } = part else { continue };
        match Field::parse(name) {
            Some(field) => fields.set(field, "1").expect("1 fits any field"),
            None if *name == "peer" => peer = Some(Peer::To(Server(0))),
            None => {}
        }
    }
    let placeholder = match kind.event(peer, &fields) {
        Ok(_) => return Ok(()),
        Err(Missing::Peer) => "peer",
        Err(Missing::Term) => "term",
        Err(Missing::Index) => "index",
    };
    Err(PatternError::MissingPlaceholder { kind: kind.name(), placeholder })
}

/// Returns a pattern that also matches if its term is no number, or is missing at the line's end.
fn loosened(parts: &[Part]) -> Vec<Part> {
    let loosen = |part: &Part| match *part {
        Part::Placeholder { name: "term", .. } => {
            Part::Placeholder { name: "term", matches: "[^ ]*" }
        }
        other => other,
    };
    match parts {
        [start @ .., Part::Literal(_), Part::Blank, Part::Placeholder { name: "term", .. }] => {
            parts[..=start.len()].to_vec()
        }
        _ => parts.iter().map(loosen).collect(),
    }
}

/// Builds the regular expression for a pattern's parts.
fn expression(parts: &[Part]) -> String {
    let is_word =
        |part: &Part| matches!(part, Part::Literal(letter) if letter.is_ascii_alphanumeric());
    let is_symbol = |part: &Part| matches!(part, Part::Literal(_)) && !is_word(part);
    // `elected` must not match in `unelected`.
    let boundary = |part: Option<&Part>| if part.is_some_and(is_word) { r"(?-u:\b)" } else { "" };
    let mut expression = format!("(?s){}", boundary(parts.first()));
    for (position, part) in parts.iter().enumerate() {
        let is_last = position + 1 == parts.len();
        let piece = match part {
            // The reader straightens most of a line's curled quotes, so match both forms.
            Part::Literal(curled) if quotes::straight(*curled) != *curled => {
                format!("[{curled}{}]", quotes::straight(*curled))
            }
            Part::Literal(character) => regex::escape(character.encode_utf8(&mut [0; 4])),
            // Whitespace next to a symbol is optional. A template is trimmed, so a blank has two
            // neighbours.
            Part::Blank if parts[position - 1..=position + 1].iter().any(is_symbol) => {
                r"(?-u:\s)*".to_owned()
            }
            Part::Blank => r"(?-u:\s)+".to_owned(),
            Part::Anything => ".*?".to_owned(),
            // At the end, the usual lazy match would take only one character.
            Part::Placeholder { name: "value", .. } if is_last => "(?<value>.+)".to_owned(),
            Part::Placeholder { name, matches } => format!("(?<{name}>{matches})"),
        };
        expression.push_str(&piece);
    }
    expression + boundary(parts.last())
}
