//! A ring buffer of the newest events of a run.
//!
//! A run may go on for days, so the [`Trace`] discards its oldest events. Events are numbered
//! without gaps, so an id and the count of discarded events give a position in the buffer.

use super::{Event, EventId};
use raftbank_bank::base::Time;
use std::collections::VecDeque;

/// The newest events, up to a bound; older ones are counted and discarded.
#[derive(Clone, Debug)]
pub struct Trace {
    events: VecDeque<Event>,
    capacity: usize,
    forgotten: u64,
}

impl Trace {
    /// Creates an empty trace that keeps at most `capacity` events, at least one.
    pub fn new(capacity: usize) -> Self {
        assert!(capacity > 0, "a trace keeps at least the last event");
        Self { events: VecDeque::new(), capacity, forgotten: 0 }
    }

    /// Creates an empty trace that continues after an event of a run.
    pub fn starting_after(capacity: usize, last: EventId) -> Self {
        Self { forgotten: last.0, ..Self::new(capacity) }
    }

    /// Adds the next event.
    pub fn push(&mut self, event: Event) {
        let expected = self.forgotten + self.events.len() as u64 + 1;
        assert_eq!(event.id.0, expected, "events are numbered without gaps");
        if self.events.len() == self.capacity {
            self.events.pop_front();
            self.forgotten += 1;
        }
        self.events.push_back(event);
    }

    /// Returns the event with this id, unless it was discarded.
    pub fn get(&self, id: EventId) -> Option<&Event> {
        let position = id.0.checked_sub(self.forgotten + 1)?;
        self.events.get(usize::try_from(position).ok()?)
    }

    /// Returns the retained events, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Event> + ExactSizeIterator + Clone {
        self.events.iter()
    }

    /// Returns the retained events after the one with this id, oldest first.
    pub fn after(&self, id: EventId) -> impl DoubleEndedIterator<Item = &Event> + Clone {
        let skipped = id.0.saturating_sub(self.forgotten);
        self.events.iter().skip(usize::try_from(skipped).unwrap_or(usize::MAX))
    }

    /// Returns the retained events before the one with this id, newest first.
    pub fn back_from(&self, id: EventId) -> impl Iterator<Item = &Event> {
        let earlier = id.0.saturating_sub(self.forgotten + 1);
        self.events.iter().take(usize::try_from(earlier).unwrap_or(usize::MAX)).rev()
    }

    /// Returns the retained events at this time or later, oldest first.
    pub fn since(&self, time: Time) -> impl DoubleEndedIterator<Item = &Event> + Clone {
        let first = self.events.partition_point(|event| event.at < time);
        self.events.range(first..)
    }

    /// Returns the retained events before this time, oldest first.
    pub fn before(&self, time: Time) -> impl DoubleEndedIterator<Item = &Event> + Clone {
        let end = self.events.partition_point(|event| event.at < time);
        self.events.range(..end)
    }

    /// Returns the number of discarded events.
    pub fn forgotten(&self) -> u64 {
        self.forgotten
    }

    /// Returns the id of the newest event, or 0 before the first.
    pub fn last_id(&self) -> EventId {
        EventId(self.forgotten + self.events.len() as u64)
    }
}

#[cfg(test)]
mod tests {
    use super::super::EventKind;
    use super::*;
    use crate::action::Action;

    fn event(id: u64) -> Event {
        Event {
            id: EventId(id),
            at: Time(id),
            cause: None,
            kind: EventKind::Acted(Action::Heal.into()),
        }
    }

    #[test]
    fn keeps_the_newest_and_counts_the_rest() {
        let mut trace = Trace::new(3);
        (1..=5).for_each(|id| trace.push(event(id)));
        let ids = |events: &mut dyn Iterator<Item = &Event>| -> Vec<u64> {
            events.map(|event| event.id.0).collect()
        };
        assert_eq!(ids(&mut trace.iter()), [3, 4, 5]);
        assert_eq!(ids(&mut trace.after(EventId(4))), [5]);
        assert_eq!(ids(&mut trace.after(EventId(0))), [3, 4, 5]);
        assert_eq!(trace.forgotten(), 2);
        assert_eq!(trace.last_id(), EventId(5));
        assert_eq!(ids(&mut trace.since(Time(4))), [4, 5]);
        assert!(ids(&mut trace.since(Time(6))).is_empty());
        assert_eq!(ids(&mut trace.before(Time(4))), [3]);
        assert!(ids(&mut trace.before(Time(3))).is_empty());
        assert!(trace.get(EventId(2)).is_none());
        assert_eq!(trace.get(EventId(3)).unwrap().id, EventId(3));
        assert!(trace.get(EventId(6)).is_none());
    }

    #[test]
    fn a_trace_can_start_in_the_middle_of_a_run() {
        let mut trace = Trace::starting_after(3, EventId(7));
        assert_eq!((trace.last_id(), trace.forgotten()), (EventId(7), 7));
        trace.push(event(8));
        assert!(trace.get(EventId(7)).is_none());
        assert_eq!(trace.get(EventId(8)).unwrap().id, EventId(8));
    }
}
