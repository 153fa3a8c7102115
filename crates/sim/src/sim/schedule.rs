//! Virtual time, and the priority queue of everything that is scheduled in a world.
//!
//! The earliest entry comes first, and entries for the same time keep the order in which they were
//! scheduled, so that a run is deterministic.
//!
//! Entries are never cancelled. One that has been superseded is *stale*, and the world skips it
//! (`World::is_live`).

use super::node::SyncNumber;
use raftbank_bank::base::{Endpoint, MessageId, ServerId, Time};
use std::cmp::{Ordering, Reverse};
use std::collections::BinaryHeap;

/// A scheduled item.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Due {
    /// A message reaches its target.
    Arrival(MessageId),
    /// A timer fires. Stale if its owner has set another since.
    Wake(Endpoint),
    /// A disk's sync ends.
    Sync(ServerId, SyncNumber),
    /// Load, the generator of client requests, sends the next one. Stale if another time has been
    /// set since.
    Load,
    /// Chaos, the random fault injection, starts or ends a fault. Stale if another time has been
    /// set since.
    Chaos,
}

/// A server's incarnation number, which increases each time that it goes down.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Incarnation(pub u64);

impl Incarnation {
    pub(super) fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

/// Virtual time, and the queue of scheduled items. Entries for the same time are first in, first
/// out.
#[derive(Clone, Debug, Default)]
pub(super) struct Schedule {
    pub(super) now: Time,
    /// The number of steps made, including those without an event.
    pub(super) steps: u64,
    queue: BinaryHeap<Reverse<Entry>>,
    pushed: Order,
}

/// A scheduled item with its place in the queue.
#[derive(Clone, Copy, Debug)]
pub(super) struct Entry {
    pub(super) at: Time,
    order: Order,
    pub(super) due: Due,
}

/// An entry's unique sequence number, which breaks ties in time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Order(u64);

/// A handle to the current timer of some owner. Any earlier timer of that owner is stale, even for
/// the same time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Wake {
    pub(super) at: Time,
    order: Order,
}

impl Schedule {
    /// Schedules an item. The owner of a timer keeps the returned handle, to tell it from the
    /// timers that it has replaced.
    pub(super) fn push(&mut self, at: Time, due: Due) -> Wake {
        self.pushed.0 += 1;
        self.queue.push(Reverse(Entry { at, order: self.pushed, due }));
        Wake { at, order: self.pushed }
    }

    /// Returns the earliest entry.
    pub(super) fn peek(&self) -> Option<Entry> {
        self.queue.peek().map(|Reverse(entry)| *entry)
    }

    /// Removes and returns the earliest entry.
    pub(super) fn pop(&mut self) -> Option<Entry> {
        self.queue.pop().map(|Reverse(entry)| entry)
    }

    /// Puts popped entries back at their original positions.
    pub(super) fn put_back(&mut self, entries: impl IntoIterator<Item = Entry>) {
        self.queue.extend(entries.into_iter().map(Reverse));
    }
}

impl Entry {
    /// Whether this entry is the timer that `wake` refers to.
    pub(super) fn is(&self, wake: Option<Wake>) -> bool {
        wake.is_some_and(|wake| wake.order == self.order)
    }
}

impl Ord for Entry {
    fn cmp(&self, other: &Self) -> Ordering {
        (self.at, self.order).cmp(&(other.at, other.order))
    }
}

impl PartialOrd for Entry {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Entry {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other) == Ordering::Equal
    }
}

impl Eq for Entry {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_come_out_by_time_and_then_in_order() {
        let mut schedule = Schedule::default();
        for (at, message) in [(5, 1), (3, 2), (5, 3), (3, 4)] {
            schedule.push(Time(at), Due::Arrival(MessageId(message)));
        }
        let mut order = Vec::new();
        while let Some(Entry { due: Due::Arrival(MessageId(message)), .. }) = schedule.pop() {
            order.push(message);
        }
        assert_eq!(order, [2, 4, 1, 3]);
    }

    #[test]
    fn entries_that_are_put_back_keep_their_place() {
        let mut schedule = Schedule::default();
        let [first, second] = [1, 2].map(|message| Due::Arrival(MessageId(message)));
        schedule.push(Time(3), first);
        schedule.push(Time(3), second);
        let taken = schedule.pop();
        schedule.put_back(taken);
        assert_eq!(schedule.pop().map(|entry| entry.due), Some(first));
        assert_eq!(schedule.pop().map(|entry| entry.due), Some(second));
    }

    #[test]
    fn a_second_wake_up_for_the_same_time_replaces_the_first() {
        let mut schedule = Schedule::default();
        let timer = Due::Wake(Endpoint::Server(ServerId::new(1).unwrap()));
        let stale = schedule.push(Time(3), timer);
        let wake = schedule.push(Time(3), timer);
        let entry = schedule.pop().unwrap();
        assert!(entry.is(Some(stale)));
        assert!(!entry.is(Some(wake)));
        assert!(!entry.is(None));
    }
}
