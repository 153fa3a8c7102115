//! Detects files that have their newest line first, and reverses their events.
//!
//! A test marker is placed by the number of events before it, so reversing a file moves it too.

use super::sections::PositionedMarker;
use crate::context::Format;
use crate::log::Log;
use crate::read::Records;
use crate::read::time::SECOND_US;
use std::collections::BTreeMap;
use std::ops::Range;

/// Reverses the events of newest-first files. Returns each file's test markers in the new order.
pub(super) fn restore(records: &mut Records, log: &mut Log) -> Vec<Vec<PositionedMarker>> {
    let mut marks = std::mem::take(&mut records.marks).into_iter().peekable();
    let mut by_file = Vec::new();
    let mut start = 0;
    for file in &mut log.files {
        let end = records.count_before(file.lines.end);
        let mut placed = Vec::new();
        while let Some((line, mark)) = marks.next_if(|(line, _)| *line < file.lines.end) {
            placed.push(PositionedMarker { before: records.count_before(line), line, mark });
        }
        file.is_newest_first = is_newest_first(records, start..end);
        if file.is_newest_first {
            reverse(records, start..end);
            placed.reverse();
            placed.iter_mut().for_each(|marker| marker.before = start + end - marker.before);
            let name = if file.name.is_empty() { "The log" } else { &file.name };
            log.notices.push(format!("{name} has its newest line first, and was read backwards."));
        }
        by_file.push(placed);
        start = end;
    }
    by_file
}

/// The number of times that a value fell, minus the number of times that it rose.
#[derive(Default)]
struct Trend<K> {
    last: BTreeMap<K, u64>,
    falls: i64,
}

impl<K: Ord> Trend<K> {
    fn add(&mut self, key: K, value: u64) {
        if let Some(last) = self.last.insert(key, value) {
            self.falls += last.cmp(&value) as i64;
        }
    }
}

/// Whether times and terms mostly fall over these events. Each server's lines are compared among
/// themselves, and the file's as a whole only if that shows no trend in the times.
fn is_newest_first(records: &Records, range: Range<usize>) -> bool {
    let mut times = Trend::default();
    let mut terms = Trend::default();
    let mut file_times = Trend::default();
    for position in range {
        let ((event, context), origin) = (records.at(position as u32), records.origins[position]);
        // Lines of the same file, prefix, Raft group and named server are one server's.
        let key = (origin.stream, origin.group, origin.has_speaker.then_some(event.server));
        if let Some(time) = context.time {
            // etcd 3.4 prints whole seconds in Raft's lines only, which makes them seem earlier.
            let is_coarse = context.format == Format::Etcd && time.us % SECOND_US == 0;
            times.add((key, is_coarse), time.us);
            file_times.add(is_coarse, time.us);
        }
        if let term @ 1.. = context.own_term(event) {
            terms.add(key, term.into());
        }
    }
    match (times.falls, file_times.falls) {
        // A single falling term may be the very bug that the user is looking for.
        (0, 0) => terms.falls > 1,
        (0, 1..) => terms.falls > 0,
        (falls, _) => falls > 0 && terms.falls >= 0,
    }
}

/// Reverses the lines in `range`, keeping the order of the events within each line.
fn reverse(records: &mut Records, range: Range<usize>) {
    let reverse_all = |records: &mut Records, range: Range<usize>| {
        records.events[range.clone()].reverse();
        records.contexts[range.clone()].reverse();
        records.origins[range].reverse();
    };
    reverse_all(records, range.clone());
    let mut start = range.start;
    while start < range.end {
        let events = &records.events[start..range.end];
        let count = events.iter().take_while(|event| event.line == events[0].line).count();
        reverse_all(records, start..start + count);
        start += count;
    }
}
