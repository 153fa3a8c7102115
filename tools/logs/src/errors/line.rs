//! Decides whether a line reports an error, and of which kind.

use crate::Log;
use crate::context::Failure;
use crate::format::production::{has_rule, is_fatal};
use crate::read::error_text::is_exception;
use crate::read::line::Line;
use crate::read::{MAX_LINE_BYTES, envelope};
use regex::bytes::Regex;
use std::sync::LazyLock;

/// The bytes kept at each end of a long message. Go puts the cause last.
const END_BYTES: usize = 150;

/// The level is among this many words at the start of a message.
const LEVEL_WORDS: usize = 3;

/// Matches every line that has a [`Severity`], so that most lines need not be parsed again.
static CANDIDATE: LazyLock<Regex> = LazyLock::new(|| {
    let signs = r"(?i-u)err|warn|fail|fatal|panic|crit|exception|[CEW] \| |\b[EFW]\d{4} ";
    Regex::new(signs).expect("the regex is valid")
});

/// A line that reports an error.
pub(super) struct ErrorLine {
    pub number: u32,
    pub severity: Severity,
    /// The message with its error, shortened and without control characters.
    pub text: String,
    /// The message without the words that have digits, in which the repetitions of an error differ.
    pub kind: String,
    /// Whether a production format knows this message.
    pub has_rule: bool,
    /// Whether it only completes the line before it, as a Java exception or Go's `panic:` does.
    pub is_sequel: bool,
    /// The way in which a request failed, and the part of the line that may name its receiver.
    pub failed_request: Option<(Failure, String)>,
}

/// How likely a line is to name the cause of a failure, most likely first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Severity {
    Fatal,
    /// The `Caused by` of a Java stack trace.
    InnerException,
    Exception,
    Error,
    /// A line of a lower level that passes on an error, as etcd's warnings about failed writes do.
    PassedOn,
    /// Any other warning. It counts only in a log without events, which has nothing else to show.
    Warning,
}

/// The level that a logger has given to a line.
#[derive(Clone, Copy)]
enum Level {
    Fatal,
    Error,
    Warning,
    Info,
    Debug,
}

impl ErrorLine {
    /// Returns the line with this number, if it reports an error.
    pub(super) fn at(log: &Log, number: u32) -> Option<Self> {
        let bytes = log.line_bytes(number)?;
        if bytes.len() > MAX_LINE_BYTES || !CANDIDATE.is_match(bytes) {
            return None;
        }
        let mut error = None;
        envelope::open(&log.plain_line(number)?, &mut Default::default(), |line, envelope| {
            let is_collected = envelope.time.is_some();
            error = severity(log, line, is_collected).map(|severity| {
                let text = text(line);
                let receiver = line.json_field("remote-member-id").map(String::from);
                let receiver = receiver.unwrap_or_else(|| text.clone());
                Self {
                    number,
                    severity,
                    kind: kind(&text),
                    text,
                    has_rule: has_rule(line),
                    is_sequel: line.time.is_none() && severity <= Severity::Exception,
                    failed_request: Failure::of(line).map(|failure| (failure, receiver)),
                }
            });
        });
        error
    }
}

/// `is_collected` says that a collector, such as journald, has dated the line.
fn severity(log: &Log, line: &Line, is_collected: bool) -> Option<Severity> {
    let is_of_product = log.formats.iter().any(|format| format.is_production());
    let is_of_own_raft = !is_of_product && !log.events.is_empty();

    // A HashiCorp agent that cannot start prints its last words without its logger.
    let is_last_words = line.text.trim_start_matches("==> ").starts_with("Error ");
    if is_fatal(line) || (is_last_words && !is_of_own_raft) {
        return Some(Severity::Fatal);
    }
    if line.text.strip_prefix("Caused by: ").is_some_and(is_exception) {
        return Some(Severity::InnerException);
    }
    if is_exception(line.text) {
        return Some(Severity::Exception);
    }
    match level(line) {
        Some(Level::Fatal) => Some(Severity::Fatal),
        Some(Level::Error) => Some(Severity::Error),
        // In a student's debug output, a message that fails is what the test intends.
        _ if is_of_own_raft => None,
        Some(Level::Warning | Level::Info) if passes_on_error(line) => Some(Severity::PassedOn),
        Some(Level::Warning) if log.events.is_empty() => Some(Severity::Warning),
        Some(_) => None,
        // Syslog drops the level, so only the words can tell. A line without any time is a part of
        // another, unless it is a field of indented JSON.
        None if is_collected || line.time.is_some() => {
            has_word(&line.message, &["error", "failed", "fatal"]).then_some(Severity::Error)
        }
        None => line.text.starts_with("\"error\":").then_some(Severity::PassedOn),
    }
}

fn level(line: &Line) -> Option<Level> {
    if let Some(level) = line.json_field("level").or_else(|| line.json_field("@level")) {
        return Level::named(&level.to_ascii_uppercase());
    }
    // etcd's old logger prints only the level's initial. So does Kubernetes's, as in `E0305 `.
    let is_klog = |word: &&str| word.len() == 5 && word[1..].parse::<u16>().is_ok();
    let klog = line.text.split(' ').next().filter(|word| word.is_ascii()).filter(is_klog);
    let initial = line.message.split_once(" | ").map(|(initial, _)| initial);
    if let Some(level) = klog.map(|word| &word[..1]).or(initial).and_then(Level::of_initial) {
        return Some(level);
    }
    // The level may stand before the time, or in a field.
    let first_words = |text| str::split_ascii_whitespace(text).take(LEVEL_WORDS);
    let mut words = first_words(&line.message).chain(first_words(line.text));
    words.find_map(|word| match word.strip_prefix("level=") {
        Some(level) => Level::named(&level.to_ascii_uppercase()),
        // zap's console format has the level in lower case, between tabs.
        None if line.message.strip_prefix(word).is_some_and(|rest| rest.starts_with('\t')) => {
            Level::named(&word.to_ascii_uppercase())
        }
        None => Level::named(word.trim_matches(['[', ']', ':'])),
    })
}

impl Level {
    fn named(name: &str) -> Option<Self> {
        Some(match name {
            "FATAL" | "PANIC" | "DPANIC" | "CRIT" | "CRITICAL" => Self::Fatal,
            "ERROR" | "ERR" => Self::Error,
            "WARN" | "WARNING" => Self::Warning,
            "INFO" | "NOTICE" => Self::Info,
            "DEBUG" | "TRACE" => Self::Debug,
            _ => return None,
        })
    }

    fn of_initial(initial: &str) -> Option<Self> {
        Some(match initial {
            "C" | "F" => Self::Fatal,
            "E" => Self::Error,
            "W" => Self::Warning,
            "I" | "N" => Self::Info,
            "D" => Self::Debug,
            _ => return None,
        })
    }
}

/// Whether the line has an error field, or says `error: …` or `error "…"`.
fn passes_on_error(line: &Line) -> bool {
    line.error().is_some() || ["error: ", "error \""].iter().any(|sign| line.message.contains(sign))
}

fn has_word(text: &str, wanted: &[&str]) -> bool {
    let mut words =
        text.split_ascii_whitespace().map(|word| word.trim_matches(['(', ':', ',', '.']));
    words.any(|word| wanted.iter().any(|wanted| word.eq_ignore_ascii_case(wanted)))
}

fn text(line: &Line) -> String {
    let mut text = line.message.to_string();
    if line.json.is_some()
        && let Some(error) = line.error().filter(|error| !text.contains(&**error))
    {
        text = format!("{text}: {error}");
    }
    let head_end = text.floor_char_boundary(END_BYTES);
    let tail_start = text.floor_char_boundary(text.len().saturating_sub(END_BYTES));
    if head_end < tail_start {
        text.replace_range(head_end..tail_start, "…");
    }
    text.replace(char::is_control, " ")
}

fn kind(text: &str) -> String {
    let words = text.split(|letter: char| !letter.is_alphanumeric() && letter != '-');
    // A space ends each word, so that no kind is empty.
    let constant = words.map(|word| if word.contains(char::is_numeric) { "#" } else { word });
    constant.flat_map(|word| [word, " "]).collect()
}
