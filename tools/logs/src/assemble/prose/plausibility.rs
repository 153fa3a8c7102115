//! Discards interpretations of free text that the tester's own lines contradict.
//!
//! The tester is that of MIT's Raft course.

use super::{Lines, is_prose};
use crate::Log;
use crate::read::output::Groups;
use crate::read::tester::{self, TestMarker};
use crate::read::time::SECOND_US;
use crate::read::{Records, names};

/// The largest cluster in the course's tests.
const COURSE_SERVERS: usize = 7;

/// Removes the events that name a server which the test does not have. Such a number is something
/// else, such as a time or a count.
pub(in crate::assemble) fn drop_phantoms(records: &mut Records, groups: &Groups, log: &Log) {
    let marks = &records.marks;
    let has_titles = marks.iter().any(|(_, mark)| matches!(mark, TestMarker::Title { .. }));
    // Only the course's tests have a known size, and the sharded ones run several clusters.
    if !has_titles || marks.iter().any(|(_, mark)| mark.is_sharded()) {
        return;
    }
    let Some((_, servers)) = groups.names.first() else { return };
    let numbers = servers.resolved().into_iter().map(|name| names::number(name?).map(usize::from));
    let numbers: Vec<_> = numbers.collect();
    // Some students count from 1, or name their servers by ports.
    let Some(first) = numbers.iter().flatten().min().filter(|lowest| **lowest <= COURSE_SERVERS)
    else {
        return;
    };
    let sizes: Vec<_> =
        marks.iter().map(|(line, mark)| tester::servers(log, *line, mark)).collect();

    // The next marker may be the test's verdict, which gives its number of servers. Numbers begin
    // at 0 or 1.
    let is_real = |position: usize| {
        let (event, context) = records.at(position as u32);
        let next = marks.partition_point(|(line, _)| *line < event.line);
        let size = sizes.get(next).copied().flatten().unwrap_or(COURSE_SERVERS);
        let origin = records.origins[position];
        let named = context.named(event);
        let mut named = named.iter().filter_map(|server| *numbers.get(server.index())?);
        let is_comparable = is_prose(context) && origin.group == 0 && origin.has_speaker;
        !is_comparable || named.all(|number| number < size + first.min(&1))
    };
    let kept: Vec<_> = (0..records.events.len()).map(is_real).collect();
    records.skipped += kept.iter().filter(|is_kept| !**is_kept).count();
    records.retain(&kept);
}

/// Whether the counters at the start of the lines span far more time than the test took, so that
/// their unit is not the assumed one.
pub(super) fn outlasts(lines: &Lines, duration_us: u64) -> bool {
    let times = lines.iter().filter_map(|(_, context)| context.time);
    let mut times = times.filter(|time| !time.is_wall_clock());
    let span_us =
        times.next().zip(times.next_back()).map(|(first, last)| last.us.saturating_sub(first.us));
    // Allow a quarter more and a second, so that only a clear excess counts.
    span_us > Some(duration_us.saturating_add(duration_us / 4).saturating_add(SECOND_US))
}
