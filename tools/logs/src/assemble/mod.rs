//! Assembles parsed events into runs. It determines each event's speaker (the server that printed
//! it), its cluster, and its time on a common timeline.
//!
//! The order of one server's lines is authoritative. Timestamps only decide how the servers are
//! interleaved for display.
//!
//! The steps work on *positions*, which are indexes into the events of `Records`. A *section* is
//! the events of one test, or of files that belong together.
//!
//! *Stragglers* are lines that the killed servers of one test print into the next.

mod clocks;
mod direction;
mod gaps;
mod identity;
mod lifecycle;
mod order;
mod pre_vote;
mod prose;
mod restarts;
mod sections;
mod speakers;

use crate::context::{Detail, Servers};
use crate::event::{EventKind, Server};
use crate::log::{Log, Run};
use crate::read::Records;
use crate::read::time::SECOND_US;
use restarts::Stragglers;
use sections::Section;
use std::collections::{BTreeMap, BTreeSet};

/// A first event later than this implies wall-clock times, so the timeline is shifted to start at
/// 0.
const HOUR_US: u64 = 3600 * SECOND_US;

/// Fills in the events, runs and server names of a log that so far has only its text and files.
pub(crate) fn log(mut log: Log, mut records: Records) -> Log {
    let mut groups = records.take_groups();

    // Drop what was misread, and put each file into the order in which it was printed.
    prose::drop_phantoms(&mut records, &groups, &log);
    speakers::doubt_nameless(&mut records, &mut log);
    let marks = direction::restore(&mut records, &mut log);

    // Find each line's speaker. Then correct the lines whose meaning depends on that server's other
    // lines.
    identity::merge_addresses(&mut records, &mut groups);
    speakers::resolve(&mut records, &mut groups, &log.files);
    for lane in production_lanes(&records).values() {
        lifecycle::refine(lane, &mut records);
        pre_vote::refine(lane, &mut records);
    }

    // The set of servers is final, so give them their names and numbers.
    let names = identity::display_names(&mut records, &mut groups);
    let naming = speakers::renumber(&mut records, &groups, &names);

    // Split the log at its tests. Free text is completed within each, because terms restart there.
    clocks::choose_unit(&mut records);
    let mut sections = sections::split(&records, &marks, &mut log);
    prose::refine(&mut sections, &mut records, &mut log);

    // Put each cluster's events on one timeline, and begin a new run wherever the cluster is
    // replaced. `positions` collects the final order of the events.
    let mut positions = Vec::with_capacity(records.events.len());
    let mut stragglers = Stragglers::default();
    let mut skew_us = 0;
    for section in &sections {
        for (label, mut part) in clusters(section, &records, &groups.names) {
            let group = usize::from(records.origins[part[0] as usize].group);
            skew_us = skew_us.max(order::merge(&mut part, &mut records));
            restarts::normalize(&part, &mut records);
            for (range, ambiguity) in restarts::split(&part, &records, section) {
                let part = &part[range];
                stragglers.mark(part, &mut records, section);
                let mut run = describe(part, &records, positions.len());
                run.name = label.clone().or_else(|| section.name.clone());
                run.test = section.test;
                run.names = naming.of_group(group);
                run.ambiguity = section.ambiguity.or(ambiguity).map(str::to_owned);
                log.runs.push(run);
                positions.extend_from_slice(part);
            }
        }
    }

    // Tell the user what was assumed or left out.
    let has_machines = log.runs.iter().any(|run| {
        let context = records.at(positions[run.events.start]).1;
        run.speakers.len() > 1 && context.format.is_production() && context.time.is_some()
    });
    log.notices.extend(clocks::notice(skew_us, has_machines));
    log.notices.extend(stragglers.notice());

    log.notices.extend(unsupported_notice(&records, &log));
    if !records.events.is_empty() && log.tests.is_empty() {
        log.notices.extend(log.indented_json_advice());
    }
    log.unsupported = records.unsupported.first().cloned();
    if records.events.is_empty() {
        log.formats = records.products();
    }

    log.servers = naming.servers.iter().map(|id| names.get(id).unwrap_or(id).clone()).collect();
    log.notices.extend(speakers::notice(&records, &naming.servers, &log.servers));
    log.ids = Some(naming.servers);

    // Move the results into the log, in their final order.
    log.events = std::mem::take(&mut records.events);
    log.contexts = std::mem::take(&mut records.contexts);
    drop((std::mem::take(&mut records.origins), sections));
    permute(&mut log, positions);
    log.formats.extend(log.contexts.iter().map(|context| context.format));
    log.skipped = records.skipped;
    log.fault_count = records.fault_count;
    log.faults = std::mem::take(&mut records.faults);
    log.zone = records.zone;
    (log.unknown_words, log.shapes) = records.unread.finish();
    chain_runs(&mut log);
    if let Some(notice) = records.limits.notice(&log) {
        log.gap = Some("a part of the log is beyond a limit".to_owned());
        log.notices.insert(0, notice);
    }
    if log.gap.is_none() && !log.events.is_empty() {
        log.gap = gaps::find(&log, &records);
    }
    log
}

/// Returns the positions of each production server's events in each stream, in the order of the
/// lines.
fn production_lanes(records: &Records) -> BTreeMap<(u32, Server), Vec<u32>> {
    let mut lanes: BTreeMap<_, Vec<u32>> = BTreeMap::new();
    for (position, origin) in (0..).zip(&records.origins) {
        let (event, context) = records.at(position);
        if context.format.is_production() && origin.group == 0 {
            lanes.entry((origin.stream, event.server)).or_default().push(position);
        }
    }
    lanes
}

/// Names the files with lines of an unsupported format, if other lines have events.
fn unsupported_notice(records: &Records, log: &Log) -> Option<String> {
    let files = records.unsupported.iter().filter_map(|fault| log.locate(fault.line));
    let names: BTreeSet<_> = files.map(|(file, _)| &*file.name).collect();
    let first = names.first().filter(|_| !records.events.is_empty())?;
    let files = match names.len() {
        1 if first.is_empty() => "The log has".to_owned(),
        1 => format!("{first} has"),
        count => format!("{count} files, such as {first}, have"),
    };
    Some(format!("{files} lines that the log reader cannot read. They were skipped."))
}

/// Moves the event at `positions[n]` to `n`. A copy would raise the peak memory by a third.
fn permute(log: &mut Log, mut positions: Vec<u32>) {
    // Follow each cycle of the permutation. A finished place points to itself.
    for start in 0..positions.len() {
        let mut target = start;
        loop {
            let source = std::mem::replace(&mut positions[target], target as u32) as usize;
            if source == start {
                break;
            }
            log.events.swap(target, source);
            log.contexts.swap(target, source);
            target = source;
        }
    }
}

/// Partitions a section's events by Raft group and cluster ID. Each part has a name if one is
/// needed to tell it from the others.
fn clusters<T>(
    section: &Section,
    records: &Records,
    groups: &[(String, T)],
) -> Vec<(Option<String>, Vec<u32>)> {
    let cluster_of = |position: &u32| match records.contexts[*position as usize].detail {
        Some(Detail::Cluster(id)) => Some(id),
        _ => None,
    };
    let has_several =
        section.events.iter().filter_map(cluster_of).collect::<BTreeSet<_>>().len() > 1;
    // A new process prints a few notes before it names its cluster. Going backwards, `early` maps
    // each of them to the cluster that is named next.
    let (mut upcoming, mut early) = (BTreeMap::new(), BTreeMap::new());
    if has_several {
        for position in section.events.iter().rev() {
            let (event, context) = records.at(*position);
            match context.detail {
                Some(Detail::Cluster(id)) => _ = upcoming.insert(event.server, id),
                _ if event.kind != EventKind::Note => _ = upcoming.remove(&event.server),
                _ => early.extend(upcoming.get(&event.server).map(|id| (*position, *id))),
            }
        }
    }

    // Each event belongs to the cluster that its server named last, or is about to name.
    let mut current = BTreeMap::new();
    let mut parts: BTreeMap<_, Vec<u32>> = BTreeMap::new();
    for position in &section.events {
        let group = records.origins[*position as usize].group;
        let server = records.events[*position as usize].server;
        let is_new = !current.contains_key(&server)
            || records.at(*position).1.detail == Some(Detail::Launch);
        let early = if is_new { early.get(position).copied() } else { None };
        if has_several && let Some(id) = cluster_of(position).or(early) {
            current.insert(server, id);
        }
        parts.entry((group, current.get(&server).copied())).or_default().push(*position);
    }

    // Order the parts by their first events, and number those that have no name.
    let mut parts: Vec<_> = parts.into_iter().collect();
    parts.sort_by_key(|(_, part)| part[0]);
    let named = (1..).zip(parts).map(|(number, ((group, _), part))| {
        let name = Some(groups[usize::from(group)].0.clone()).filter(|name| !name.is_empty());
        (name.or_else(|| has_several.then(|| format!("cluster {number}"))), part)
    });
    named.collect()
}

/// Builds the [`Run`] for these events, which will begin at position `start` of the log.
fn describe(part: &[u32], records: &Records, start: usize) -> Run {
    let (mut servers, mut speakers) = (Servers::default(), Servers::default());
    let mut is_zero_based = false;
    for (event, context) in part.iter().map(|position| records.at(*position)) {
        if context.detail != Some(Detail::Straggler) {
            speakers.insert(event.server);
            servers.extend(context.named(event).iter());
        }
        is_zero_based |= matches!(
            event.kind,
            EventKind::Store { index: 0, term: 1.., .. }
                | EventKind::Apply { index: 0, value: Some(_) }
        );
    }
    Run {
        events: start..start + part.len(),
        name: None,
        test: None,
        servers,
        speakers,
        is_zero_based,
        names: None,
        ambiguity: None,
    }
}

/// Lays the runs end to end on one timeline.
fn chain_runs(log: &mut Log) {
    let first_us = log.events.first().map_or(0, |event| event.at_us);
    let origin_us = if first_us >= HOUR_US { first_us } else { 0 };
    let mut end_us = 0;
    for run in &log.runs {
        let events = &mut log.events[run.events.clone()];
        let own_start_us = events[0].at_us;
        let start_us = own_start_us.saturating_sub(origin_us).max(end_us);
        for event in events {
            event.at_us = start_us.saturating_add(event.at_us - own_start_us);
            end_us = event.at_us;
        }
    }
}
