//! Says when and where a line was printed.

use crate::base::Time;
use crate::logs::{Log, Timestamp};
use crate::ui::text::time::clock;

/// The most characters that are shown of a line.
const LINE_MAX: usize = 400;

/// So many events are searched for a time, before a line that has none.
const SEARCHED: usize = 256;

/// The name of the only file is repeated with each line if it is no longer than this.
const NAME_MAX: usize = 16;

/// A time at or after an event, on the clock of the latest line by then that has one.
pub fn timestamp(log: &Log, event: usize, at: Time) -> Option<Timestamp> {
    let first = event.saturating_sub(SEARCHED).max(log.run_of(event).events.start);
    (first..=event).rev().find_map(|earlier| {
        let later_us = at.0.saturating_sub(log.events[earlier].at_us);
        Some(log.contexts()[earlier].time?.offset(later_us.try_into().ok()?))
    })
}

/// The same in words. A log without times has only its own timeline.
pub fn time_after(log: &Log, event: usize, at: Time) -> String {
    timestamp(log, event, at).map_or_else(|| clock(at), |time| time.to_string())
}

/// The time of an event as its server printed it.
pub fn time(log: &Log, event: usize) -> String {
    time_after(log, event, Time(log.events[event].at_us))
}

/// The same with milliseconds, or nothing if its line has no time.
pub fn exact_time(log: &Log, event: usize) -> String {
    log.contexts()[event].time.map(|time| format!("{time:#}")).unwrap_or_default()
}

/// `etcd-1.log:214`.
pub fn place(log: &Log, line: u32) -> String {
    let is_named = |name: &str| log.files().len() > 1 || (1..=NAME_MAX).contains(&name.len());
    match log.locate(line) {
        Some((file, number)) if is_named(&file.name) => format!("{}:{number}", file.name),
        _ => format!("line {line}"),
    }
}

pub fn excerpt(text: &str) -> String {
    let mut excerpt: String = text.chars().take(LINE_MAX).collect();
    if excerpt.len() < text.len() {
        excerpt.push('…');
    }
    excerpt
}

/// A line without colours, as far as it is shown.
pub fn line(log: &Log, line: u32) -> String {
    excerpt(&log.plain_line(line).unwrap_or_default())
}
