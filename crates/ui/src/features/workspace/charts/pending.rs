//! The exact number of pending requests over time, counted from the trace.
//!
//! The metrics keep only each interval's peak, which is wrong for most moments in the interval.

use crate::model::workspace::requests::pending;
use raftbank_bank::base::Time;
use raftbank_bank::client::Event as ClientEvent;
use raftbank_sim::sim::Simulation;
use raftbank_sim::trace::EventKind;

/// A count that is known at every moment of a time range.
#[derive(Clone, Debug, Default)]
pub(crate) struct Levels {
    /// Each value with the time from which it holds, oldest first.
    pub changes: Vec<(Time, f64)>,
    pub until: Time,
}

impl Levels {
    /// Counts the pending requests from `from` on, as far as the trace reaches. It counts backwards
    /// from the present, so it includes the requests that clients recovered from disk.
    pub(crate) fn of_pending(simulation: &Simulation, from: Time) -> Self {
        let trace = simulation.trace();
        // The trace discards its oldest events. If it has done so, nothing earlier can be counted.
        let oldest = trace.iter().next().filter(|_| trace.forgotten() > 0);
        let from = oldest.map_or(from, |event| event.at.max(from));
        let mut level = pending(simulation.world()) as f64;
        let mut changes = Vec::new();
        for event in trace.since(from).rev() {
            let change = match event.kind {
                EventKind::Client(_, ClientEvent::Submitted { .. }) => 1.0,
                EventKind::Client(_, ClientEvent::Answered { .. }) => -1.0,
                _ => continue,
            };
            changes.push((event.at, level));
            level -= change;
        }
        changes.push((from, level));
        changes.reverse();
        Self { changes, until: simulation.world().now() }
    }

    pub(crate) fn at(&self, time: Time) -> Option<f64> {
        let next = self.changes.partition_point(|(from, _)| *from <= time);
        let (_, level) = self.changes.get(next.checked_sub(1)?)?;
        (time <= self.until).then_some(*level)
    }

    /// Returns the corners of the step line between two times, or `None` if part of it is unknown.
    pub(crate) fn corners(&self, from: Time, to: Time) -> Option<Vec<(Time, f64)>> {
        let (mut level, last) = (self.at(from)?, self.at(to)?);
        let mut corners = vec![(from, level)];
        for (at, next) in self.changes.iter().filter(|(at, _)| from < *at && *at <= to) {
            corners.extend([(*at, level), (*at, *next)]);
            level = *next;
        }
        corners.push((to, last));
        Some(corners)
    }
}
