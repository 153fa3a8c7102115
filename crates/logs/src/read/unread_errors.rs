//! Quotes the gravest errors among the lines without an event.
//!
//! A server that cannot start prints nothing about elections, but it usually says why. The lines
//! are only quoted: nothing is concluded from them.

use super::error_text::is_exception;
use super::line::Line;
use super::{MAX_LINE_BYTES, envelope};
use crate::context::Detail;
use crate::format::production::is_fatal;
use crate::log::Log;
use regex::bytes::Regex;
use std::collections::BTreeSet;
use std::sync::LazyLock;

const ERRORS_SHOWN: usize = 3;

/// The bytes kept at each end of a long message. Go puts the cause last.
const END_BYTES: usize = 150;

/// The level is among this many words at the start of a message.
const LEVEL_WORDS: usize = 3;

/// Matches every line that has a [`Severity`], so that most lines need not be parsed again.
static CANDIDATE: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"(?i-u)err|warn|fatal|panic|exception|[CEW] \| ").expect("the regex is valid")
});

/// How likely a line is to name the cause, most likely first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Severity {
    Fatal,
    /// The `Caused by` of a Java stack trace.
    InnerException,
    Exception,
    Error,
    Warning,
}

struct Quote {
    severity: Severity,
    line: u32,
    text: String,
}

/// Returns a sentence for each of the gravest distinct errors, or `None` if there is no error.
pub(crate) fn describe(log: &Log) -> Option<String> {
    let understood = log.events.iter().zip(&log.contexts).filter(|(_, context)| {
        !matches!(context.detail, None | Some(Detail::Alive | Detail::Launch))
    });
    let understood: BTreeSet<_> = understood.map(|(event, _)| event.line).collect();
    let unread = (1..=log.line_count() as u32).filter(|line| !understood.contains(line));

    let mut quotes: Vec<Quote> = Vec::new();
    for quote in unread.filter_map(|line| Quote::of(log, line)) {
        if !quotes.iter().any(|known| known.letters().eq(quote.letters())) {
            quotes.push(quote);
            quotes.sort_by_key(|quote| quote.severity);
            quotes.truncate(ERRORS_SHOWN);
        }
    }
    // Beside events, a warning is too weak to be worth the room.
    quotes.retain(|quote| quote.severity != Severity::Warning || log.events.is_empty());
    quotes.sort_by_key(|quote| quote.line);
    let sentence =
        |quote: &Quote| format!("At {}, the log reports: {}.", log.place(quote.line), quote.text);
    let sentences: Vec<_> = quotes.iter().map(sentence).collect();
    (!sentences.is_empty()).then(|| sentences.join("\n"))
}

impl Quote {
    fn of(log: &Log, number: u32) -> Option<Self> {
        log.line_bytes(number)
            .filter(|bytes| bytes.len() <= MAX_LINE_BYTES && CANDIDATE.is_match(bytes))?;
        let mut quote = None;
        envelope::open(&log.plain_line(number)?, &mut Default::default(), |line, _| {
            quote =
                severity(line).map(|severity| Self { severity, line: number, text: text(line) });
        });
        quote
    }

    /// Returns the text without the numbers in which the repetitions of an error differ.
    fn letters(&self) -> impl Iterator<Item = char> {
        self.text.chars().filter(|character| character.is_alphabetic())
    }
}

fn severity(line: &Line) -> Option<Severity> {
    // A HashiCorp agent that cannot start prints its last words without its logger.
    if is_fatal(line) || line.text.trim_start_matches("==> ").starts_with("Error ") {
        return Some(Severity::Fatal);
    }
    if line.text.strip_prefix("Caused by: ").is_some_and(is_exception) {
        return Some(Severity::InnerException);
    }
    if is_exception(line.text) {
        return Some(Severity::Exception);
    }
    if let Some(level) = line.json_field("level").or_else(|| line.json_field("@level")) {
        return of_level(&level.to_ascii_uppercase());
    }
    let words = line.message.split_ascii_whitespace().take(LEVEL_WORDS);
    let mut words = words.map(|word| word.trim_matches(['[', ']', ':']));
    // etcd's old logger prints only the level's initial.
    match line.message.split_once(" | ") {
        Some(("E", _)) => Some(Severity::Error),
        Some(("W", _)) => Some(Severity::Warning),
        _ => words.find_map(of_level),
    }
}

fn of_level(level: &str) -> Option<Severity> {
    match level {
        "FATAL" => Some(Severity::Fatal),
        "ERROR" | "ERR" | "level=error" => Some(Severity::Error),
        "WARN" | "WARNING" => Some(Severity::Warning),
        _ => None,
    }
}

/// Returns the line's message with its error, shortened and without control characters.
fn text(line: &Line) -> String {
    let mut text = line.message.to_string();
    if line.json.is_some()
        && let Some(error) = line.error()
    {
        text = format!("{text}: {error}");
    }
    let head_end = text.floor_char_boundary(END_BYTES);
    let tail_start = text.floor_char_boundary(text.len().saturating_sub(END_BYTES));
    if head_end < tail_start {
        text.replace_range(head_end..tail_start, "…");
    }
    text.trim_end_matches('.').replace(char::is_control, " ")
}
