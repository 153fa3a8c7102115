//! Tracks which state is durable, and which writes the caller is still persisting.
//!
//! A change to the hard state (term, vote and commit index) or the log passes three stages. It is
//! *unwritten* while it exists only in memory, *submitted* once a `Ready`, a batch of writes, has
//! carried it to the caller, and *durable* once the caller has reported that `Ready` as persisted.
//! The next writes are the difference between memory and what was submitted. Only what is durable
//! counts towards an election or a commit.
//!
//! The server keeps running while the disk works, so a new leader may overwrite entries that are
//! still being written. Their write must then not count for the entries that replaced them.

use super::Entry;
use super::log::{Log, Position};
use super::ready::{HardState, Writes};
use super::snapshot::Snapshot;
use crate::base::Index;
use std::collections::VecDeque;

/// The progress of this server's writes.
#[derive(Clone, Debug)]
pub(super) struct Durability {
    /// The hard state on disk.
    hard_state: HardState,
    /// The index up to which the log on disk equals the one in memory.
    last_index: Index,
    /// The hard state on disk once every outstanding `Ready` is persisted.
    submitted_hard_state: HardState,
    /// The index after which the next `Ready` appends.
    submitted_last_index: Index,
    /// The lowest index truncated since the last `Ready`, if an entry was submitted at that index.
    truncate_from: Option<Index>,
    /// Whether the snapshot has changed since the last `Ready`.
    snapshot_is_new: bool,
    /// Each `Ready` that was taken and is not persisted yet, oldest first.
    outstanding: VecDeque<Outstanding>,
    /// The number of the next `Ready`.
    next_number: u64,
}

/// A `Ready` that was taken and is not persisted yet.
#[derive(Clone, Copy, Debug)]
struct Outstanding {
    number: u64,
    hard_state: HardState,
    /// The durable index once this `Ready` is persisted. A later truncation lowers it, because the
    /// entries written above that point are no longer the ones in the log.
    last_index: Index,
}

impl Durability {
    /// Starts with `hard_state` and the log up to `last_index` on disk.
    pub(crate) fn new(hard_state: HardState, last_index: Index) -> Self {
        Self {
            hard_state,
            last_index,
            submitted_hard_state: hard_state,
            submitted_last_index: last_index,
            truncate_from: None,
            snapshot_is_new: false,
            outstanding: VecDeque::new(),
            next_number: 0,
        }
    }

    /// Returns the durable hard state.
    pub(crate) fn hard_state(&self) -> HardState {
        self.hard_state
    }

    /// Returns the index up to which the in-memory log is durable.
    pub(crate) fn last_index(&self) -> Index {
        self.last_index
    }

    /// Whether some `Ready` is not persisted yet.
    pub(crate) fn is_waiting(&self) -> bool {
        !self.outstanding.is_empty()
    }

    /// Records that the in-memory log was truncated from `from` on.
    pub(crate) fn truncated(&mut self, from: Index) {
        // What is or will be on disk from there on is no longer part of the log.
        let kept = from.previous().expect("there is no entry at index 0");
        self.last_index = self.last_index.min(kept);
        for ready in &mut self.outstanding {
            ready.last_index = ready.last_index.min(kept);
        }

        // The disk only needs a truncation if it was given one of the removed entries.
        if from <= self.submitted_last_index {
            self.submitted_last_index = kept;
            let earlier = self.truncate_from.unwrap_or(from);
            self.truncate_from = Some(earlier.min(from));
        }
    }

    /// Records that already durable entries were compacted into a snapshot.
    pub(crate) fn compacted(&mut self) {
        self.snapshot_is_new = true;
    }

    /// Records that a leader's snapshot ending at `last` replaced the whole log. Entries above
    /// `applied` no longer count as durable until the snapshot is.
    pub(crate) fn restarted_after(&mut self, last: Position, applied: Index) {
        self.last_index = self.last_index.min(applied);
        for ready in &mut self.outstanding {
            ready.last_index = ready.last_index.min(applied);
        }
        self.submitted_last_index = last.index;
        self.snapshot_is_new = true;
    }

    /// Whether there are unsubmitted writes that must be synced before messages are sent.
    pub(crate) fn must_sync(&self, hard_state: HardState, last_index: Index) -> bool {
        hard_state.promises_other_than(&self.submitted_hard_state)
            || last_index != self.submitted_last_index
            || self.truncate_from.is_some()
            || self.snapshot_is_new
    }

    /// Whether there are any unsubmitted writes.
    pub(crate) fn has_unwritten(&self, hard_state: HardState, last_index: Index) -> bool {
        hard_state != self.submitted_hard_state || self.must_sync(hard_state, last_index)
    }

    /// Returns the writes that have not been submitted yet.
    pub(crate) fn unwritten<E: Entry>(
        &self,
        hard_state: HardState,
        snapshot: Option<&Snapshot>,
        log: &Log<E>,
    ) -> Writes<E> {
        let entries = log.between(self.submitted_last_index, log.last_index());
        let first = self.submitted_last_index.0 + 1;
        let indexed = entries.iter().cloned().zip(first..).map(|(entry, at)| (Index(at), entry));
        Writes {
            hard_state: (hard_state != self.submitted_hard_state).then_some(hard_state),
            truncate_from: self.truncate_from,
            snapshot: if self.snapshot_is_new { snapshot.cloned() } else { None },
            append: indexed.collect(),
            must_sync: self.must_sync(hard_state, log.last_index()),
        }
    }

    /// Marks all writes so far as submitted, and returns the number of their `Ready`.
    pub(crate) fn submit(&mut self, hard_state: HardState, last_index: Index) -> u64 {
        let number = self.next_number;
        self.next_number += 1;
        self.submitted_hard_state = hard_state;
        self.submitted_last_index = last_index;
        self.truncate_from = None;
        self.snapshot_is_new = false;
        self.outstanding.push_back(Outstanding { number, hard_state, last_index });
        number
    }

    /// Records that the `Ready` with this number is durable.
    ///
    /// # Panics
    /// If an earlier one is outstanding, or this one was already reported.
    pub(crate) fn persisted(&mut self, number: u64) {
        let ready = self.outstanding.pop_front().expect("no Ready is outstanding");
        assert!(ready.number == number, "Readys must be persisted in order, each once");
        self.hard_state = ready.hard_state;
        self.last_index = self.last_index.max(ready.last_index);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Term;
    use crate::log::tests::TermOnly;

    /// A follower that starts with three durable entries of term 1.
    struct Follower {
        log: Log<TermOnly>,
        durability: Durability,
        hard_state: HardState,
    }

    impl Follower {
        fn new() -> Self {
            let hard_state = HardState { term: Term(1), ..HardState::default() };
            let log = Log::new(Position::default(), vec![TermOnly(Term(1)); 3]);
            Self { durability: Durability::new(hard_state, Index(3)), log, hard_state }
        }

        /// Replaces the log from `from` on with `count` entries of `term`.
        fn replace(&mut self, from: u64, term: u64, count: usize) {
            if Index(from) <= self.log.last_index() {
                self.log.truncate(Index(from));
                self.durability.truncated(Index(from));
            }
            for _ in 0..count {
                self.log.push(TermOnly(Term(term)));
            }
        }

        /// Returns the pending truncation index and the pending entries, as (index, term).
        fn unwritten(&self) -> (Option<u64>, Vec<(u64, u64)>) {
            let writes = self.durability.unwritten(self.hard_state, None, &self.log);
            let append = writes.append.iter().map(|(index, entry)| (index.0, entry.0.0));
            (writes.truncate_from.map(|from| from.0), append.collect())
        }

        fn submit(&mut self) -> u64 {
            self.durability.submit(self.hard_state, self.log.last_index())
        }
    }

    #[test]
    fn unsubmitted_entries_need_no_truncation() {
        let mut follower = Follower::new();
        follower.replace(4, 2, 2);
        follower.replace(5, 3, 1);
        assert_eq!(follower.unwritten(), (None, vec![(4, 2), (5, 3)]));
    }

    #[test]
    fn the_lowest_truncation_since_the_last_ready_counts() {
        let mut follower = Follower::new();
        follower.replace(3, 2, 2);
        follower.replace(2, 3, 3);
        assert_eq!(follower.unwritten(), (Some(2), vec![(2, 3), (3, 3), (4, 3)]));
        follower.replace(4, 4, 1);
        assert_eq!(follower.unwritten(), (Some(2), vec![(2, 3), (3, 3), (4, 4)]));
        follower.submit();
        assert_eq!(follower.unwritten(), (None, vec![]));
        follower.replace(4, 5, 1);
        assert_eq!(follower.unwritten(), (Some(4), vec![(4, 5)]));
    }

    #[test]
    fn a_write_counts_only_for_entries_still_in_the_log() {
        let mut follower = Follower::new();
        follower.replace(4, 2, 2);
        let first = follower.submit();
        follower.replace(5, 3, 1);
        let second = follower.submit();
        assert_eq!(follower.durability.last_index(), Index(3));
        follower.durability.persisted(first);
        assert_eq!(follower.durability.last_index(), Index(4), "5 was replaced meanwhile");
        follower.durability.persisted(second);
        assert_eq!(follower.durability.last_index(), Index(5));
    }

    #[test]
    fn truncation_lowers_the_durable_index() {
        let mut follower = Follower::new();
        follower.replace(2, 2, 1);
        assert_eq!(follower.durability.last_index(), Index(1));
    }

    #[test]
    #[should_panic(expected = "in order")]
    fn readys_are_persisted_in_order() {
        let mut follower = Follower::new();
        let _first = follower.submit();
        let second = follower.submit();
        follower.durability.persisted(second);
    }

    #[test]
    fn an_installed_snapshot_lowers_the_durable_index_until_it_is_persisted() {
        let mut follower = Follower::new();
        follower.replace(4, 1, 1);
        let first = follower.submit();
        let last = Position { term: Term(2), index: Index(9) };
        follower.log.restart_after(last);
        follower.durability.restarted_after(last, Index(1));
        assert_eq!(follower.durability.last_index(), Index(1));
        follower.durability.persisted(first);
        assert_eq!(follower.durability.last_index(), Index(1), "4 was replaced meanwhile");
        let second = follower.submit();
        follower.durability.persisted(second);
        assert_eq!(follower.durability.last_index(), Index(9));
    }
}
