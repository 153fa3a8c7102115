//! The in-memory log: entries by index, and the search for the point where two logs diverge.
//!
//! Indexes start at 1. A snapshot replaces the oldest entries, so the log keeps only those after
//! its *base*, the position of the last entry that was replaced.
//!
//! Both sides search in turn, which goes beyond the paper's hint (end of §5.3). A follower that
//! rejects an append names the last position at which it can match (`conflict_with`). The leader
//! answers with the last position of its own log that can match that one (`last_agreement`). Terms
//! never decrease along a log, so each turn is a binary search, and skips whole terms instead of
//! single entries.

use super::Entry;
use super::message::{MAX_INDEX, MAX_TERM};
use crate::base::{Index, Term};
use serde::{Deserialize, Serialize};

/// The index and term of a log entry. Two logs that share a position are identical up to it (Log
/// Matching, paper §5.3).
///
/// Positions are ordered as a voter compares logs: by term, then by index (paper §5.4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Position {
    /// The entry's term; 0 at index 0.
    pub term: Term,
    /// The entry's index, or 0 for the position before the first entry.
    pub index: Index,
}

impl Position {
    /// Whether a snapshot may end here: it covers an entry, and later terms and indexes cannot
    /// overflow.
    pub fn may_end_snapshot(self) -> bool {
        (Index(1)..=MAX_INDEX).contains(&self.index) && (Term(1)..=MAX_TERM).contains(&self.term)
    }

    /// Whether the log of a server in `term` can contain this position.
    pub(super) fn is_possible_in(self, term: Term) -> bool {
        self.term <= term && (self.index == Index::ZERO) == (self.term == Term(0))
    }
}

/// The log entries after a base position. The base is the end of the latest snapshot, or index 0 if
/// there is none.
#[derive(Clone, Debug)]
pub struct Log<E> {
    entries: Vec<E>,
    base: Position,
}

impl<E: Entry> Log<E> {
    /// Creates a log of the entries that follow `base`.
    pub(super) fn new(base: Position, entries: Vec<E>) -> Self {
        Self { entries, base }
    }

    /// Returns the position just before the first stored entry.
    pub fn base(&self) -> Position {
        self.base
    }

    /// Whether the terms start at 1 or more and never decrease.
    pub(super) fn is_in_order(&self) -> bool {
        let least = self.base.term.max(Term(1));
        let above_base = self.entries.first().is_none_or(|entry| entry.term() >= least);
        above_base && self.entries.is_sorted_by_key(Entry::term)
    }

    /// Returns the entry at `index`, unless it is compacted or beyond the end.
    pub fn get(&self, index: Index) -> Option<&E> {
        self.entries.get(self.offset(index)?)
    }

    /// Returns the term at `index`, which may be the base.
    pub fn term_at(&self, index: Index) -> Option<Term> {
        if index == self.base.index {
            return Some(self.base.term);
        }
        self.get(index).map(Entry::term)
    }

    /// Returns the position at `index`, which may be the base.
    pub fn position_at(&self, index: Index) -> Option<Position> {
        self.term_at(index).map(|term| Position { term, index })
    }

    /// Returns the first index of `term`, or the base if that is already in `term`. The log must
    /// have no later term.
    pub(super) fn first_index_of(&self, term: Term) -> Option<Index> {
        if self.base.term == term {
            return Some(self.base.index);
        }
        let before = self.entries.partition_point(|entry| entry.term() < term);
        (before < self.entries.len()).then(|| Index(self.base.index.0 + 1 + before as u64))
    }

    /// Returns the index of the last entry, or of the base if there is none.
    pub fn last_index(&self) -> Index {
        Index(self.base.index.0 + self.entries.len() as u64)
    }

    /// Returns the term of the last entry, or of the base if there is none.
    pub fn last_term(&self) -> Term {
        self.entries.last().map_or(self.base.term, Entry::term)
    }

    /// Returns the position of the last entry, or the base if there is none.
    pub fn last(&self) -> Position {
        Position { term: self.last_term(), index: self.last_index() }
    }

    /// Returns the stored entries with an index above `after` and up to `last`.
    pub fn between(&self, after: Index, last: Index) -> &[E] {
        let first = self.count_up_to(after);
        let end = self.count_up_to(last);
        self.entries.get(first..end).unwrap_or_default()
    }

    /// Iterates over the entries and their indexes, oldest first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (Index, &E)> + ExactSizeIterator {
        let first = self.base.index.0 + 1;
        self.entries
            .iter()
            .enumerate()
            .map(move |(offset, entry)| (Index(first + offset as u64), entry))
    }

    /// Appends an entry and returns its index.
    pub(super) fn push(&mut self, entry: E) -> Index {
        assert!(entry.term() > Term(0), "terms of entries begin at 1");
        self.entries.push(entry);
        self.last_index()
    }

    /// Removes the entry at `from` and all after it.
    ///
    /// # Panics
    /// If there is none at `from`.
    pub(super) fn truncate(&mut self, from: Index) {
        let offset = self.offset(from).expect("a truncation must lie above the log's base");
        assert!(offset < self.entries.len(), "a truncation must remove an entry");
        self.entries.truncate(offset);
    }

    /// Discards the entries up to `base`, which a snapshot replaces.
    ///
    /// # Panics
    /// If there is no entry at `base`.
    pub(super) fn compact(&mut self, base: Index) {
        let term = self.get(base).expect("a log is compacted at one of its entries").term();
        self.entries.drain(..self.count_up_to(base));
        self.base = Position { term, index: base };
    }

    /// Discards all entries in favour of a snapshot that ends at `base`.
    pub(super) fn restart_after(&mut self, base: Position) {
        self.entries.clear();
        self.base = base;
    }

    /// Whether this log has the entry at `position`. Indexes before the base count as matching,
    /// since committed entries are the same everywhere.
    pub(super) fn agrees_at(&self, position: Position) -> bool {
        position.index < self.base.index || self.term_at(position.index) == Some(position.term)
    }

    /// Checks a follower's log against the leader's `position`. Returns `None` if they match there,
    /// and otherwise the last position at which they can match.
    pub(super) fn conflict_with(&self, position: Position) -> Option<Position> {
        (!self.agrees_at(position)).then(|| self.last_match(position))
    }

    /// Returns the `prev_log` index that a leader tries next, after a follower rejected the index
    /// `rejected` with the hint `last_match`. The result is always below `rejected`.
    ///
    /// # Panics
    /// If `rejected` is 0, where logs cannot conflict.
    pub(super) fn last_agreement(&self, rejected: Index, last_match: Position) -> Index {
        let before = rejected.previous().expect("all logs agree at index 0");
        let limit = Position { index: last_match.index.min(before), ..last_match };
        if limit.index < self.base.index || limit.term < self.base.term {
            // The follower needs entries that this log has compacted.
            return limit.index.min(self.base.index.previous().unwrap_or_default());
        }
        self.last_match(limit).index
    }

    /// Returns the last position at which this log can match one that contains `other`. Terms never
    /// decrease, so neither its index nor its term exceeds `other`'s. This skips every term that
    /// only one of the logs has (end of paper §5.3).
    pub(super) fn last_match(&self, other: Position) -> Position {
        let within = &self.entries[..self.count_up_to(other.index)];
        let count = within.partition_point(|entry| entry.term() <= other.term);
        let term = count.checked_sub(1).map_or(self.base.term, |last| within[last].term());
        Position { term, index: Index(self.base.index.0 + count as u64) }
    }

    /// Counts the leading `entries` that this log already has. They follow `previous`, which must
    /// not be before the base.
    pub(super) fn count_known(&self, previous: Index, entries: &[E]) -> usize {
        let own = self.between(previous, self.last_index());
        own.iter().zip(entries).take_while(|(own, other)| own.term() == other.term()).count()
    }

    /// Counts the stored entries at or before `index`.
    fn count_up_to(&self, index: Index) -> usize {
        let count = index.0.saturating_sub(self.base.index.0);
        usize::try_from(count).map_or(self.entries.len(), |count| count.min(self.entries.len()))
    }

    /// Converts an index to an offset in `entries`. Returns `None` at or below the base.
    fn offset(&self, index: Index) -> Option<usize> {
        usize::try_from(index.0.checked_sub(self.base.index.0 + 1)?).ok()
    }
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::base::Membership;

    /// A test entry that has only a term.
    #[derive(Clone, Debug, PartialEq)]
    pub(crate) struct TermOnly(pub Term);

    impl Entry for TermOnly {
        fn term(&self) -> Term {
            self.0
        }

        fn size(&self) -> usize {
            1
        }

        fn membership(&self) -> Option<&Membership> {
            None
        }
    }

    fn log(terms: &[u64]) -> Log<TermOnly> {
        Log::new(Position::default(), terms.iter().map(|term| TermOnly(Term(*term))).collect())
    }

    fn position(index: u64, term: u64) -> Position {
        Position { term: Term(term), index: Index(index) }
    }

    /// Returns each `prev_log` index that the leader tries until the follower accepts.
    fn tries(leader: &Log<TermOnly>, follower: &Log<TermOnly>) -> Vec<u64> {
        let mut position = leader.last();
        let mut tries = vec![position.index.0];
        while let Some(conflict) = follower.conflict_with(position) {
            let index = leader.last_agreement(position.index, conflict);
            assert!(index < position.index, "each try must go back");
            position =
                Position { term: leader.term_at(index).expect("the index is in the log"), index };
            tries.push(index.0);
        }
        tries
    }

    /// The paper's figure 7: possible follower logs when the leader of term 8 takes over.
    #[test]
    fn figure_7_back_up() {
        let leader = log(&[1, 1, 1, 4, 4, 5, 5, 6, 6, 6]);
        let cases: [(&str, &[u64], &[u64]); 7] = [
            ("a: one entry missing", &[1, 1, 1, 4, 4, 5, 5, 6, 6], &[10, 9]),
            ("b: many missing", &[1, 1, 1, 4], &[10, 4]),
            ("c: one too many", &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6], &[10]),
            ("d: a later term too many", &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], &[10]),
            ("e: missing and too many", &[1, 1, 1, 4, 4, 4, 4], &[10, 5]),
            ("f: terms of its own", &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3], &[10, 3]),
            ("later terms of its own", &[1, 1, 7, 8, 9, 10, 11, 12, 13, 14], &[10, 2]),
        ];
        for (case, follower, expected) in cases {
            assert_eq!(tries(&leader, &log(follower)), expected, "{case}");
        }
    }

    #[test]
    fn a_conflict_names_the_last_position_that_can_match() {
        let follower = log(&[1, 1, 2, 2, 2, 4]);
        let cases = [
            ("index 0", position(0, 0), None),
            ("the same entry", position(2, 1), None),
            ("the same last entry", position(6, 4), None),
            ("a later term inside", position(5, 3), Some(position(5, 2))),
            ("a former term inside", position(5, 1), Some(position(2, 1))),
            ("another term at the front", position(1, 3), Some(position(1, 1))),
            ("another term at the end", position(6, 3), Some(position(5, 2))),
            ("beyond the end", position(7, 4), Some(position(6, 4))),
            ("far beyond, in a former term", position(u64::MAX, 3), Some(position(5, 2))),
        ];
        for (case, position, expected) in cases {
            assert_eq!(follower.conflict_with(position), expected, "{case}");
        }
    }

    #[test]
    fn backtracking_always_goes_below_the_rejected_index() {
        let mut compacted = log(&[1, 1, 3, 3]);
        compacted.compact(Index(2));
        for leader in [log(&[1, 1, 3, 3]), compacted] {
            for term in [0, 1, 2, 3, 9, u64::MAX] {
                for index in [0, 1, 2, 3, 4, 5, u64::MAX] {
                    let agreement = leader.last_agreement(Index(3), position(index, term));
                    assert!(agreement < Index(3), "{index}@{term} gave {agreement}");
                }
            }
        }
    }

    #[test]
    fn voters_compare_the_last_term_before_the_length() {
        assert!(position(1, 3) > position(9, 2), "a later term wins over a longer log");
        assert!(position(4, 2) > position(3, 2), "of one term, the longer log wins");
        assert!(position(0, 0) < position(1, 1), "anything wins over nothing");
    }

    #[test]
    fn entries_that_are_known_are_counted_up_to_the_first_other_term() {
        let own = log(&[1, 1, 2]);
        let cases: [(u64, &[u64], usize); 7] = [
            (0, &[1, 1, 2], 3),
            (0, &[1, 1], 2),
            (0, &[1, 2, 2], 1),
            (1, &[1, 2, 2], 2),
            (2, &[3], 0),
            (3, &[3], 0),
            (0, &[], 0),
        ];
        for (previous, entries, expected) in cases {
            let entries: Vec<_> = entries.iter().map(|term| TermOnly(Term(*term))).collect();
            assert_eq!(own.count_known(Index(previous), &entries), expected, "{previous}");
        }
    }

    #[test]
    fn terms_begin_at_one_and_never_fall() {
        let above = |base: (u64, u64), terms: &[u64]| {
            Log { base: position(base.0, base.1), ..log(terms) }.is_in_order()
        };
        let cases: [((u64, u64), &[u64], bool); 7] = [
            ((0, 0), &[], true),
            ((0, 0), &[1, 1, 3], true),
            ((0, 0), &[0, 1], false),
            ((0, 0), &[1, 3, 2], false),
            ((4, 2), &[2, 3], true),
            ((4, 2), &[1, 3], false),
            ((4, 2), &[3, 2], false),
        ];
        for (base, terms, expected) in cases {
            assert_eq!(above(base, terms), expected, "{terms:?} above {base:?}");
        }
    }

    #[test]
    fn indexes_begin_at_one() {
        let mut log = log(&[1, 2]);
        assert_eq!(log.get(Index(0)), None);
        assert_eq!(log.term_at(Index(0)), Some(Term(0)));
        assert_eq!(log.term_at(Index(2)), Some(Term(2)));
        assert_eq!(log.term_at(Index(3)), None);
        assert_eq!(log.term_at(Index(u64::MAX)), None);
        assert_eq!(log.iter().map(|(index, _)| index.0).collect::<Vec<_>>(), [1, 2]);
        assert_eq!(log.push(TermOnly(Term(2))), Index(3));
        log.truncate(Index(2));
        assert_eq!(log.last(), position(1, 1));
        assert_eq!(log.between(Index(0), Index(u64::MAX)).len(), 1);
    }

    #[test]
    fn a_compacted_log_is_the_same_from_its_base_on() {
        let whole = log(&[1, 1, 2, 3, 3]);
        for base in 1..=5 {
            let mut compacted = whole.clone();
            compacted.compact(Index(base));
            assert_eq!(compacted.last(), whole.last());
            assert_eq!(compacted.base(), whole.position_at(Index(base)).unwrap());
            for index in base..=6 {
                assert_eq!(compacted.term_at(Index(index)), whole.term_at(Index(index)));
                let probe = position(index, 3);
                let cut = compacted.conflict_with(probe);
                let full = whole.conflict_with(probe);
                assert_eq!(cut.is_some(), full.is_some(), "at {index}, base {base}");
            }
            assert_eq!(compacted.term_at(Index(base - 1)), None);
            assert!(compacted.agrees_at(position(base - 1, 9)), "what is committed agrees");
        }
    }

    #[test]
    fn backtracking_may_end_at_the_base() {
        let mut leader = log(&[1, 1, 2, 3, 3]);
        leader.compact(Index(3));
        assert_eq!(leader.last_agreement(Index(5), position(4, 2)), Index(3));
        assert_eq!(
            leader.last_agreement(Index(5), position(4, 1)),
            Index(2),
            "it needs a snapshot"
        );
        assert_eq!(
            leader.last_agreement(Index(5), position(1, 1)),
            Index(1),
            "it needs a snapshot"
        );
    }
}
