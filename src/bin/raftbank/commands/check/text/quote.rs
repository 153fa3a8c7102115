//! Quotes log lines with their file and line number.

use super::{COLUMNS, FULL, Limits};
use raftbank::logs::{Format, Log};

/// The most characters of a log line in the full report.
const LINE_SHOWN: usize = 400;

/// The fewest characters to which a line is cut, however long its file's name is.
const LINE_SHOWN_MIN: usize = 60;

/// Quotes an event's line after `mark`. Of a production system's line, such as etcd's, only the
/// message is shown.
pub(super) fn event(log: &Log, mark: char, event: usize, limits: Limits) -> String {
    let line = log.events[event].line;
    let is_production = log.contexts()[event].format.is_production();
    let content = if is_production { Some(log.message(event)) } else { log.plain_line(line) };
    quote(log, mark, line, &content.unwrap_or_default(), limits)
}

/// Says how an event's line was interpreted, unless that is obvious. It is obvious for a line in
/// Raftbank's own format that took no guessing.
pub(super) fn reading(log: &Log, event: usize) -> Option<String> {
    let context = log.contexts()[event];
    let is_obvious = context.format == Format::Own && !context.is_guess;
    (!is_obvious).then(|| format!("{:11}read as: {}\n", "", log.reading(event)))
}

/// Quotes lines that need not be events.
pub(super) fn lines(log: &Log, lines: &[u32], limits: Limits) -> String {
    let content = |line| log.plain_line(line).unwrap_or_default();
    lines.iter().map(|line| quote(log, ' ', *line, content(*line).trim(), limits)).collect()
}

/// Formats `mark`, the place of a line and its content, which is cut to the room that it has.
fn quote(log: &Log, mark: char, line: u32, content: &str, limits: Limits) -> String {
    let label = format!("{mark} {:>7}  ", short_place(log, line));
    let room = COLUMNS.saturating_sub(label.len() + 1).max(LINE_SHOWN_MIN);
    let shown: String =
        content.chars().take(if limits == FULL { LINE_SHOWN } else { room }).collect();
    let more = if shown.len() < content.len() { "…" } else { "" };
    format!("{label}{shown}{more}\n")
}

/// Returns `etcd-1.log:214`, or `line 214` if there is one file.
pub(super) fn place(log: &Log, line: u32) -> String {
    let has_file = log.files().len() > 1 && log.locate(line).is_some();
    format!("{}{}", if has_file { "" } else { "line " }, short_place(log, line))
}

/// Returns `etcd-1.log:214`, or `214` if there is one file.
fn short_place(log: &Log, line: u32) -> String {
    match log.locate(line) {
        Some((file, line)) if log.files().len() > 1 => format!("{}:{line}", file.name),
        located => located.map_or(line, |(_, line)| line).to_string(),
    }
}
