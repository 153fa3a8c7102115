//! Neutralizes the lines that a production server, such as etcd, prints only because it starts or
//! stops. To *drop* a line here is to replace its detail with `Detail::Alive`.
//!
//! A starting etcd member replays old membership changes, and a stopping server loses its
//! connections to healthy peers. Such a line shows only that the server was running.

use crate::context::{Context, Detail, Failure, Format, Servers};
use crate::event::EventKind;
use crate::read::Records;
use crate::read::output::Cue;
use crate::read::time::SECOND_US;

/// The time allowed for etcd's replay, if the log does not show its end.
const REPLAY_US: u64 = 5 * SECOND_US;

/// The time allowed for a shutdown, in case the log omits the next start.
const SHUTDOWN_US: u64 = 30 * SECOND_US;

/// Splits a server's events at each start, and corrects those of each process.
pub(super) fn refine(lane: &[u32], records: &mut Records) {
    drop_repeated_starts(lane, records);
    let is_start = |position: u32| {
        let (event, context) = records.at(position);
        matches!(event.kind, EventKind::Start { .. })
            || matches!(context.detail, Some(Detail::Launch | Detail::Cluster(_)))
    };
    let processes = lane.chunk_by(|_, next| !is_start(*next));
    let processes: Vec<_> = processes.map(|process| (process, is_start(process[0]))).collect();
    for (process, has_start) in processes {
        match records.at(process[0]).1.format {
            Format::Etcd if has_start => drop_replay(process, records),
            Format::HashiCorp => drop_promotions(process, records),
            _ => {}
        }
        drop_own_disconnects(process, records);
        drop_failed_start(process, records);
    }
}

/// Drops a start that only repeats the one just before it, with no sign of a new process between
/// them. An early SwarmKit printed its state twice.
fn drop_repeated_starts(lane: &[u32], records: &mut Records) {
    // The last start, while nothing but the state that a start prints has followed it.
    let mut start: Option<u32> = None;
    let mut repeated_line = None;
    let mut role = None;
    for &position in lane {
        let (&event, context) = records.at(position);
        let is_repeated = start.map(|start| records.at(start)).is_some_and(|(first, printed)| {
            first.kind == event.kind && elapsed_us(printed, context) <= SECOND_US
        });
        match event.kind {
            _ if is_repeated => repeated_line = Some(event.line),
            EventKind::Start { .. } => {
                start = Some(position);
                role = None;
            }
            // The role is printed before the start, and the commit index on its line.
            EventKind::Follow { .. } => role = Some(position),
            EventKind::Commit { .. } => {}
            _ => start = None,
        }
        if repeated_line == Some(event.line) {
            for dropped in role.take().into_iter().chain([position]) {
                records.events[dropped as usize].kind = EventKind::Note;
            }
        }
    }
}

/// Drops the membership changes that an etcd member prints while it replays its log.
fn drop_replay(process: &[u32], records: &mut Records) {
    let start = *records.at(process[0]).1;
    // etcd prints `published` once it has applied the log that it started with.
    let is_published = |position: &u32| {
        matches!(records.cues.get(&records.at(*position).0.line), Some(Cue::Published(_)))
    };
    let is_late = |position: &u32| elapsed_us(&start, records.at(*position).1) > REPLAY_US;
    let end = process.iter().position(is_published).or_else(|| process.iter().position(is_late));
    for position in &process[..end.unwrap_or(process.len())] {
        let detail = &mut records.contexts[*position as usize].detail;
        if matches!(detail, Some(Detail::MemberAdded { .. } | Detail::MemberRemoved { .. })) {
            *detail = Some(Detail::Alive);
        }
    }
}

/// Drops a second addition of the same server, which only promotes it from non-voter to voter.
fn drop_promotions(process: &[u32], records: &mut Records) {
    let mut added = Servers::default();
    for position in process {
        let detail = &mut records.contexts[*position as usize].detail;
        match *detail {
            Some(Detail::MemberAdded { member }) if added.contains(member) => {
                *detail = Some(Detail::Alive)
            }
            Some(Detail::MemberAdded { member }) => added.insert(member),
            // A removal names an ID, which is not resolved to its address yet.
            Some(Detail::MemberRemoved { .. }) => added = Servers::default(),
            _ => {}
        }
    }
}

/// Drops the connections that a server lost because it was itself stopping or removed.
fn drop_own_disconnects(process: &[u32], records: &mut Records) {
    let mut stop = None;
    for position in process {
        let own = records.at(*position).0.server;
        let context = &mut records.contexts[*position as usize];
        match context.detail {
            Some(Detail::MemberRemoved { member }) if member == own => stop = Some(*context),
            Some(Detail::Shutdown | Detail::ShutdownBegan | Detail::Removed)
                if !context.is_guess =>
            {
                stop = Some(*context)
            }
            Some(Detail::Unreachable { .. })
                if matches!(
                    context.failure,
                    None | Some(Failure::Closed | Failure::Repeated { .. } | Failure::Other)
                ) && stop.is_some_and(|stop| elapsed_us(&stop, context) < SHUTDOWN_US) =>
            {
                context.detail = Some(Detail::Alive);
                context.failure = None;
            }
            _ => {}
        }
    }
}

/// Drops the shutdown that etcd prints before the fatal line when it cannot start.
fn drop_failed_start(process: &[u32], records: &mut Records) {
    let detail = |position: &u32| records.at(*position).1.detail;
    let is_panic = |position: &u32| detail(position) == Some(Detail::Panic);
    if detail(&process[0]) != Some(Detail::Launch) || !process.iter().any(is_panic) {
        return;
    }
    for position in process.iter().map(|position| *position as usize) {
        let detail = &mut records.contexts[position].detail;
        if matches!(detail, Some(Detail::Shutdown | Detail::ShutdownBegan)) {
            records.events[position].kind = EventKind::Note;
            *detail = Some(Detail::Alive);
        }
    }
}

/// Returns the time between two lines, or 0 if one has no timestamp.
fn elapsed_us(from: &Context, to: &Context) -> u64 {
    from.time.zip(to.time).map_or(0, |(from, to)| from.us.abs_diff(to.us))
}
