//! Formats the timestamp, location and text of log lines, for citing them as evidence.

use raftbank_bank::base::Time;
use raftbank_logs::{Log, Timestamp};
use raftbank_ui::text::time::format_time;

/// Maximum number of characters shown of a line.
const LINE_MAX: usize = 400;

/// Number of earlier events searched for a timestamp when a line has none.
const TIMESTAMP_LOOK_BACK: usize = 256;

/// Maximum length at which a single file's name is still shown with each line number.
const NAME_MAX: usize = 16;

/// Converts `at`, a time at or after `event`, to the clock of the latest line with a timestamp.
pub(crate) fn timestamp(log: &Log, event: usize, at: Time) -> Option<Timestamp> {
    let first = event.saturating_sub(TIMESTAMP_LOOK_BACK).max(log.run_of(event).events.start);
    (first..=event).rev().find_map(|earlier| {
        let later_us = at.0.saturating_sub(log.events[earlier].at_us);
        Some(log.contexts()[earlier].time?.offset(later_us.try_into().ok()?))
    })
}

/// Formats [`timestamp`], or the relative time if the log has no timestamps.
pub(crate) fn time_after(log: &Log, event: usize, at: Time) -> String {
    timestamp(log, event, at).map_or_else(|| format_time(at), |time| time.to_string())
}

/// Formats an event's time as its server printed it.
pub(crate) fn time(log: &Log, event: usize) -> String {
    time_after(log, event, Time(log.events[event].at_us))
}

/// Formats an event's time with milliseconds. Empty if its line has no timestamp.
pub(crate) fn exact_time(log: &Log, event: usize) -> String {
    log.contexts()[event].time.map_or_default(|time| format!("{time:#}"))
}

/// Formats a line's location, such as `etcd-1.log:214`.
pub(crate) fn location(log: &Log, line: u32) -> String {
    let is_named = |name: &str| log.files().len() > 1 || (1..=NAME_MAX).contains(&name.len());
    match log.locate(line) {
        Some((file, number)) if is_named(&file.name) => format!("{}:{number}", file.name),
        located => format!("line {}", located.map_or(line, |(_, line)| line)),
    }
}

pub(crate) fn excerpt(text: &str) -> String {
    let mut excerpt: String = text.chars().take(LINE_MAX).collect();
    if excerpt.len() < text.len() {
        excerpt.push('…');
    }
    excerpt
}

/// Returns the message of a line's event or, without an event, the whole line.
pub(crate) fn message_or_line(log: &Log, number: u32, event: Option<usize>) -> String {
    event.map_or_else(|| line(log, number), |event| excerpt(&log.message(event)))
}

/// Returns a line without ANSI colour codes, truncated for display.
pub(crate) fn line(log: &Log, line: u32) -> String {
    excerpt(&log.plain_line(line).unwrap_or_default())
}
