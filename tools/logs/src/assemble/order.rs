//! Merges the events of one cluster's servers into one timeline, keeping each server's own order.
//!
//! A *lane* is the list of one server's event positions. An *excerpt* is a stretch of a lane that
//! was printed in one go; a new file, or a wall clock that jumps back, begins another.

use super::clocks;
use crate::read::Records;
use crate::read::time::{Clock, SECOND_US, Timestamp};
use std::collections::BTreeMap;

/// The assumed interval between two lines of a log without timestamps.
const UNTIMED_US: u64 = 1000;

/// Tolerance for timestamps that go backwards: threads read the clock before they print, and some
/// lines have whole seconds. A larger step means that the clock was reset or that excerpts were
/// concatenated out of order.
const JITTER_US: u64 = 2 * SECOND_US;

/// Assigns timeline times to these events and sorts them. Returns the largest clock correction.
pub(super) fn merge(part: &mut [u32], records: &mut Records) -> u64 {
    let mut lanes: Vec<Vec<u32>> = Vec::new();
    let mut previous: Option<(usize, Option<u64>, u64)> = None;
    for position in part.iter().copied() {
        // A line without a timestamp inherits that of the previous line.
        let file = records.file_of(position);
        let (last_us, count) = match previous {
            Some((last_file, last_us, count)) if last_file == file => (last_us, count),
            _ => (None, 0),
        };
        let time_us = records.contexts[position as usize].time.map(|time| time.us).or(last_us);
        previous = Some((file, time_us, count + 1));
        let event = &mut records.events[position as usize];
        event.at_us = time_us.unwrap_or(count * UNTIMED_US);
        lanes.resize_with(lanes.len().max(event.server.index() + 1), Vec::new);
        lanes[event.server.index()].push(position);
    }

    // Make each server's times rise, so that the stable sort below keeps its own order.
    let mut kinds = Vec::new();
    for lane in &mut lanes {
        let clock = main_clock(lane, records);
        arrange_excerpts(lane, clock, records);
        make_monotonic(lane, clock, records);
        kinds.push(clock);
    }
    let skew_us = clocks::align(&lanes, &kinds, records);
    part.sort_by_key(|position| records.events[*position as usize].at_us);
    skew_us
}

/// Returns the kind of clock, treating local time as UTC: the two cannot be told apart when only
/// some lines give the zone. Counters with and without a unit are one kind too.
fn kind(time: Timestamp) -> Clock {
    match time.clock {
        Clock::Local => Clock::Utc,
        Clock::Unitless => Clock::Elapsed,
        clock => clock,
    }
}

/// Returns the kind of clock that most of a server's lines use.
fn main_clock(lane: &[u32], records: &Records) -> Option<Clock> {
    let mut counts = BTreeMap::new();
    for time in lane.iter().filter_map(|position| records.at(*position).1.time) {
        *counts.entry(kind(time)).or_insert(0_usize) += 1;
    }
    counts.into_iter().max_by_key(|(_, count)| *count).map(|(clock, _)| clock)
}

/// A contiguous stretch of one server's lines.
#[derive(Clone)]
struct Excerpt {
    events: std::ops::Range<usize>,
    first_us: Option<u64>,
    /// The first and the last term.
    terms: Option<(u32, u32)>,
}

/// Sorts a server's excerpts by their timestamps, unless the terms contradict that order. Rotated
/// files and pasted excerpts may come in any order.
fn arrange_excerpts(lane: &mut Vec<u32>, clock: Option<Clock>, records: &mut Records) {
    let mut excerpts: Vec<Excerpt> = Vec::new();

    // Begin an excerpt at each new file, and wherever a wall clock jumps back.
    let (mut last_file, mut last_us, mut files) = (None, 0, 0);
    for (offset, position) in lane.iter().enumerate() {
        let (file, (event, context)) = (records.file_of(*position), records.at(*position));
        let time_us = context.time.filter(|time| Some(kind(*time)) == clock).map(|time| time.us);
        let is_wall_clock = clock != Some(Clock::Elapsed);
        let jumps =
            is_wall_clock && time_us.is_some_and(|us| us.saturating_add(JITTER_US) < last_us);
        let is_new_file = last_file.replace(file) != Some(file);
        if is_new_file || jumps {
            excerpts.push(Excerpt { events: offset..offset, first_us: None, terms: None });
            files += usize::from(is_new_file);
        }
        last_us = time_us.unwrap_or(last_us);
        let excerpt = excerpts.last_mut().expect("the first line begins an excerpt");
        excerpt.events.end += 1;
        excerpt.first_us = excerpt.first_us.or(time_us);
        if let term @ 1.. = context.own_term(event) {
            excerpt.terms = Some((excerpt.terms.map_or(term, |(first, _)| first), term));
        }
    }
    if excerpts.len() < 2 {
        return;
    }

    // Use the order by time if the terms fall less often in it. On a tie, use it only if the lines
    // come from several files.
    let count_regressions = |excerpts: &[Excerpt]| {
        let terms: Vec<_> = excerpts.iter().filter_map(|excerpt| excerpt.terms).collect();
        terms.array_windows().filter(|[(_, last), (next, _)]| next < last).count()
    };
    let mut sorted = excerpts.clone();
    sorted.sort_by_key(|excerpt| excerpt.first_us);
    let (given, by_time) = (count_regressions(&excerpts), count_regressions(&sorted));
    if by_time < given || by_time == given && files > 1 {
        excerpts = sorted;
    }

    // Lines may be missing wherever two excerpts meet.
    for (before, excerpt) in excerpts.iter().zip(&excerpts[1..]) {
        let ends = [lane[before.events.end - 1], lane[excerpt.events.start]];
        let [last_us, first_us] = ends.map(|position| records.at(position).0.at_us);
        let context = &mut records.contexts[ends[1] as usize];
        // The exception is a product's log, such as etcd's, that goes on within `JITTER_US` of the
        // previous excerpt. That is taken for a rotation into a file whose name has no number.
        context.follows_gap = !context.format.is_production()
            || !(last_us..last_us.saturating_add(JITTER_US)).contains(&first_us);
    }
    *lane = excerpts.into_iter().flat_map(|excerpt| &lane[excerpt.events]).copied().collect();
}

/// Makes a server's times monotonic by adding an offset wherever its clock jumps back.
fn make_monotonic(lane: &[u32], clock: Option<Clock>, records: &mut Records) {
    let on_clock = |records: &Records, position: u32| {
        let (event, context) = records.at(position);
        context.time.is_none_or(|time| Some(kind(time)) == clock).then_some(event.at_us)
    };

    // `time_us` is the current line's printed time, and `own_us` the previous one's. `last_us` is
    // the latest time on the timeline, which is the printed time plus `offset_us`. A line before
    // the `first` on the main clock, or on another kind of clock, repeats `own_us`.
    let first = lane.iter().find(|position| records.at(**position).1.time.map(kind) == clock);
    let first_us = first.map_or(0, |position| records.at(*position).0.at_us);
    let mut offset_us = 0_u64;
    let mut own_us = first_us;
    let mut last_us = first_us;
    let mut has_begun = false;
    for position in lane.iter().copied() {
        has_begun |= Some(&position) == first;
        let time_us =
            if has_begun { on_clock(records, position).unwrap_or(own_us) } else { own_us };
        let is_timed = records.contexts[position as usize].time.is_some();

        // A large step back means that the clock was reset, so lines may be missing. A counter may
        // restart before it has even reached `JITTER_US`, so falling below half counts too. Raise
        // the offset until this line follows the previous one.
        let is_counter = clock.is_none_or(|clock| clock == Clock::Elapsed);
        let restarts =
            time_us.saturating_add(JITTER_US) < own_us || is_counter && time_us < own_us / 2;
        let follows_gap = &mut records.contexts[position as usize].follows_gap;
        *follows_gap |= restarts && is_timed;
        if *follows_gap {
            // If several servers print to this file, the restart came after the file's preceding
            // line, whichever server printed it. The new count then goes on from that line's time.
            let before = position.checked_sub(1).filter(|before| {
                restarts && is_counter && records.file_of(*before) == records.file_of(position)
            });
            let before_us =
                before.and_then(|before| records.at(before).1.time).map_or(0, |time| time.us);
            last_us = last_us.saturating_add(1).max(before_us);
            offset_us = offset_us.max(last_us.saturating_sub(time_us));
        }
        if is_timed || clock.is_none() {
            own_us = time_us;
        }
        last_us = last_us.max(time_us.saturating_add(offset_us));
        records.events[position as usize].at_us = last_us;
    }
}
