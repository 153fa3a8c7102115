//! Extracts and classifies the error in a line of a production server, such as etcd or Consul.

use super::envelope;
use super::line::Line;
use crate::context::Detail;
use crate::log::Log;
use jiff::SignedDuration;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;

/// The maximum length of a quoted error, in characters.
const MAX_CHARS: usize = 200;

/// The words that precede the error in lines without fields: those of etcd up to 3.4, and of
/// HashiCorp's Raft up to 1.1.1. The error follows the next colon, or is in parentheses. `ailed to`
/// matches both `failed` and `Failed`.
const INTRODUCTIONS: [&str; 4] =
    ["could not connect", "ailed to ", "Error connecting", "is unhealthy"];

/// The kind of error with which a connection to a peer failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Failure {
    /// Nothing listened on the peer's port, or a firewall rejected the connection.
    Refused,
    Timeout,
    /// An open connection ended.
    Closed,
    Certificate,
    /// The peer's name did not resolve, or its network was unreachable.
    NoRoute,
    /// etcd's prober, its periodic health check of a peer, repeats its last error for up to 30 s
    /// after the peer is back.
    Repeated {
        is_refused: bool,
    },
    Other,
}

impl Failure {
    /// Classifies the line's error, if it has one.
    pub(crate) fn of(line: &Line) -> Option<Self> {
        let kinds: [(Self, &[&str]); 5] = [
            (Self::Certificate, &["x509", "certificate"]),
            (Self::NoRoute, &["lookup ", "no route to host", "network is unreachable"]),
            (Self::Refused, &["connection refused", "actively refused"]),
            (Self::Timeout, &["timeout", "timed out", "deadline exceeded"]),
            (Self::Closed, &["EOF", "connection reset", "broken pipe", "stream closed"]),
        ];
        let error = line.error()?;
        let kind = kinds.iter().find(|(_, signs)| signs.iter().any(|sign| error.contains(sign)));
        let kind = kind.map_or(Self::Other, |(kind, _)| *kind);
        let is_prober = ["prober ", "health check "].iter().any(|sign| line.message.contains(sign));
        Some(match kind {
            Self::Certificate => kind,
            _ if is_prober => Self::Repeated { is_refused: kind == Self::Refused },
            _ => kind,
        })
    }
}

impl Line<'_> {
    /// Returns the line's error field, or the error that ends its sentence.
    pub(crate) fn error(&self) -> Option<Cow<'_, str>> {
        let error = match &self.json {
            Some(fields) => fields.first_string(&["error", "err"]),
            None => in_field(&self.message).or_else(|| in_sentence(&self.message).map(Cow::from)),
        };
        error.filter(|error| !matches!(error.trim(), "" | "<nil>"))
    }
}

/// Returns the value of a field such as `error="…"`, with its quotes unescaped.
fn in_field(message: &str) -> Option<Cow<'_, str>> {
    let (_, value) =
        [" error=", " err=", "[err="].iter().find_map(|label| message.split_once(label))?;
    let Some(quote @ ('"' | '\'')) = value.chars().next() else {
        return value.split([' ', ']']).next().map(Cow::from);
    };
    let quoted = &value[quote.len_utf8()..];
    // A forum drops the backslashes of inner quotes, so prefer a quote that can end a field.
    let ends = quoted.match_indices(quote).map(|(end, _)| end);
    let mut ends = ends.filter(|end| !quoted[..*end].ends_with('\\'));
    let end = ends.clone().find(|end| follows_field(&quoted[end + 1..])).or_else(|| ends.next());
    let value = end.map_or(quoted, |end| &quoted[..end]);
    Some(if value.contains('\\') { value.replace("\\\"", "\"").into() } else { value.into() })
}

/// Whether `rest` is the end of the line, a closing bracket or the next field.
fn follows_field(rest: &str) -> bool {
    let next_word = rest.strip_prefix(' ').and_then(|rest| rest.split(' ').next());
    let is_field = |word: &str| word.contains('=') || word.starts_with('"');
    rest.is_empty() || rest.starts_with(']') || next_word.is_some_and(is_field)
}

/// Returns the error after one of [`INTRODUCTIONS`], unless what follows is only a field or an ID.
fn in_sentence(message: &str) -> Option<&str> {
    let (_, rest) =
        INTRODUCTIONS.iter().find_map(|introduction| message.split_once(introduction))?;
    let rest = rest.split(" (prober ").next()?;
    let error = match (rest.split_once(": "), rest.split_once(" (")) {
        (Some((before, error)), _) if !before.contains(" (") => error,
        (_, enclosed) => enclosed?.1.strip_suffix(')')?,
    };
    let first = error.split(' ').next()?;
    (!first.contains('=') && first != "id:").then_some(error)
}

/// Whether the text begins with the class of a Java exception, such as `java.io.IOException`.
pub(crate) fn is_exception(text: &str) -> bool {
    let class = text.split([':', ' ']).next().unwrap_or_default();
    let is_class =
        class.contains('.') && (class.ends_with("Exception") || class.ends_with("Error"));
    is_class || text.starts_with("Exception in thread ")
}

/// The words before the duration of a slow operation.
const DELAY_INTRODUCTIONS: [&str; 5] =
    ["sync duration of ", " timeout for ", "took too long [", "took too long (", "[takes "];

impl Log {
    /// Returns the error that the line of the event at this position gives; for a fatal line, with
    /// its message. The text is shortened, and has no control characters.
    pub(crate) fn error_text(&self, event: usize) -> Option<String> {
        let is_fatal = self.contexts[event].detail == Some(Detail::Panic);
        let mut text = None;
        let whole = self.plain_line(self.events[event].line)?;
        envelope::open(&whole, &mut Default::default(), |line, _| {
            // `C | ` is the critical level of etcd's old logger.
            let message = line.message.trim_start_matches("C | ");
            text = match line.error() {
                error if !is_fatal => error.map(Cow::into_owned),
                Some(error) if !message.contains(&*error) => Some(format!("{message}: {error}")),
                _ => Some(message.to_owned()),
            };
        });
        // A Java program's line says little. The cause is the exception on the next line.
        if let Some(next) = self.plain_line(self.events[event].line + 1) {
            envelope::open(&next, &mut Default::default(), |line, _| {
                if is_exception(line.text) {
                    text = Some(line.text.to_owned());
                }
            });
        }
        let mut text = text?.replace(char::is_control, " ");
        if let Some((end, _)) = text.char_indices().nth(MAX_CHARS) {
            text.replace_range(text.floor_char_boundary(end - 1).., "…");
        }
        Some(text)
    }

    /// Returns the time that the event's line reports for a slow operation, in microseconds.
    pub(crate) fn delay_us(&self, event: usize) -> Option<u64> {
        let mut delay = None;
        let whole = self.plain_line(self.events[event].line)?;
        envelope::open(&whole, &mut Default::default(), |line, _| {
            let in_field =
                ["took", "exceeded-duration"].iter().find_map(|name| line.json_field(name));
            let in_sentence = DELAY_INTRODUCTIONS.iter().find_map(|words| {
                let (_, rest) = line.message.rsplit_once(words)?;
                rest.split([',', ')', ']', ' ']).next().map(Cow::from)
            });
            let with_unit = in_field.or(in_sentence).and_then(|text| text.parse().ok());
            // TiKV gives milliseconds, without a unit.
            let ms = line.message.split_once("[takes=").and_then(|(_, rest)| rest.split_once(']'));
            let ms = line.json_field("takes").or(ms.map(|(ms, _)| ms.into()));
            delay =
                with_unit.or(ms.and_then(|ms| ms.parse().ok()).map(SignedDuration::from_millis));
        });
        delay?.as_micros().try_into().ok()
    }
}
