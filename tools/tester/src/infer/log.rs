//! Reconstructs each node's log from its messages.
//!
//! A [`NodeLog`] holds only entries that a correct node must have: those that it sent, those that
//! it acknowledged, and by Log Matching those before them. The node may have more. Each change is
//! written to the trace as a `STORE` or `TRUNCATE` line, which the log reader's invariant checkers
//! examine later. Only the unacknowledged entries that a restart drops need no line, because the
//! checkers drop them too.
//!
//! Indexes are in the node's own numbering, which may begin at 0 or at 1, so -1 lies before any
//! log. Term 0 stands for no entry, or for a dummy entry at the start of a log, and is never
//! stored.

use super::rpc::{Append, Position};
use crate::protocol::Node;
use crate::trace::{Source::Inferred, Trace};
use std::collections::{BTreeMap, BTreeSet};

/// The most entries that one message may imply without carrying them.
const MAX_IMPLIED_ENTRIES: usize = 10_000;

/// The entries that any node has shown.
#[derive(Debug, Default)]
pub(super) struct Catalog {
    /// The client's request in each entry, by index and term.
    requests: BTreeMap<(i64, u32), String>,
    /// Each term's first known index, and the term of the entry before it if that is known.
    terms: BTreeMap<u32, (i64, Option<u32>)>,
}

impl Catalog {
    pub(super) fn first_index(&self) -> Option<i64> {
        self.terms.values().map(|(index, _)| *index).min()
    }

    /// Returns an entry and those before it, newest first, and [`MAX_IMPLIED_ENTRIES`] at most.
    fn back_from(&self, last: Position) -> impl Iterator<Item = Position> {
        std::iter::successors(Some(last), |entry| self.before(*entry)).take(MAX_IMPLIED_ENTRIES)
    }

    /// Returns the entry before this one, as far as the known entries show it.
    fn before(&self, Position { index, term }: Position) -> Option<Position> {
        let (first, previous) = *self.terms.get(&term)?;
        let term = if index == first { previous? } else { term };
        (index >= first).then(|| Position { index: index - 1, term })
    }
}

#[derive(Debug)]
pub(super) struct NodeLog {
    node: Node,
    /// Terms by index.
    entries: BTreeMap<i64, u32>,
    /// Every entry that the node has stored or received, by index and term.
    seen: BTreeSet<(i64, u32)>,
    /// The end of the longest snapshot that it has received.
    snapshot_index: i64,
    /// The highest index that it has acknowledged. Only that much must survive a crash.
    acknowledged: i64,
    /// From here on, an append that it has not acknowledged may have replaced the entries.
    may_be_replaced: Option<i64>,
    /// From here on, the entries differ from a leader's, so it may have removed them without
    /// waiting for an append that replaces them.
    may_be_removed: Option<i64>,
}

impl NodeLog {
    pub(super) fn new(node: Node) -> Self {
        Self {
            node,
            entries: BTreeMap::new(),
            seen: BTreeSet::new(),
            snapshot_index: -1,
            acknowledged: -1,
            may_be_replaced: None,
            may_be_removed: None,
        }
    }

    pub(super) fn has(&self, index: i64) -> bool {
        self.entries.contains_key(&index)
    }

    /// False if no append or snapshot can have brought it this entry.
    pub(super) fn has_seen(&self, Position { index, term }: Position) -> bool {
        term == 0 || index <= self.snapshot_index || self.seen.contains(&(index, term))
    }

    /// Its last known entry, unless that is in doubt.
    pub(super) fn certain_end(&self) -> Option<Position> {
        let (index, term) = self.entries.last_key_value()?;
        self.doubt().is_none().then_some(Position { index: *index, term: *term })
    }

    /// Records that the node sent an append, and so has its entries.
    pub(super) fn send(&mut self, append: &Append, catalog: &mut Catalog, trace: &mut Trace) {
        self.extend_to(append.previous, catalog, trace);
        self.store_entries(append, catalog, trace);
    }

    /// Records that the node received an append of any term.
    pub(super) fn see(&mut self, append: &Append) {
        self.seen
            .extend(append.entries.iter().map(|(position, _)| (position.index, position.term)));
    }

    /// Records that the node received an append of its own term or a later one.
    pub(super) fn receive(&mut self, append: &Append) {
        let mut positions = append.entries.iter().map(|(position, _)| *position);
        if let Some(conflict) = positions.find(|position| self.conflicts(*position)) {
            lower(&mut self.may_be_replaced, conflict.index);
        }
        if self.conflicts(append.previous) {
            lower(&mut self.may_be_removed, append.previous.index);
        }
    }

    /// Records that the node received a snapshot, which may replace all entries that differ from it.
    pub(super) fn receive_snapshot(&mut self, last: Position, catalog: &Catalog) {
        self.snapshot_index = self.snapshot_index.max(last.index);
        let shared = catalog.back_from(last).find(|entry| self.holds(*entry));
        let first_other = self.entries.range(shared.map_or(0, |entry| entry.index + 1)..).next();
        if shared != Some(last)
            && let Some((index, _)) = first_other
        {
            lower(&mut self.may_be_replaced, *index);
        }
    }

    /// Records that the node accepted an append, and so has its entries and those before them.
    pub(super) fn acknowledge(
        &mut self,
        append: &Append,
        catalog: &mut Catalog,
        trace: &mut Trace,
    ) {
        // The node claims to have the previous entry, so an unacknowledged append that would have
        // replaced entries up to there is taken to have done so. `may_be_removed` gets no such
        // credit, since removing entries cannot give the node the leader's.
        if let Some(index) = self.may_be_replaced.filter(|index| *index <= append.previous.index) {
            self.truncate(index, trace);
        }
        // A conflict that remains is a bug, and is left for the checkers to find.
        if !self.conflicts(append.previous) {
            self.extend_to(append.previous, catalog, trace);
        }
        self.store_entries(append, catalog, trace);
        // The checkers treat an acknowledgement of index 0 as none.
        if append.last_index() > 0 {
            self.acknowledged = self.acknowledged.max(append.last_index());
        }
    }

    /// Marks the log as doubtful from `index` on if the leader's differs there, since a follower
    /// may remove an entry that its leader does not have.
    pub(super) fn compare_with_leader(&mut self, index: i64, leader_term_there: Option<u32>) {
        if self.entries.get(&index).is_some_and(|term| Some(*term) != leader_term_there) {
            lower(&mut self.may_be_removed, index);
        }
    }

    pub(super) fn term_at(&self, index: i64) -> Option<u32> {
        self.entries.get(&index).copied()
    }

    /// Records the end of the log, as the node states it in a vote request.
    pub(super) fn end_at(&mut self, last: Position, catalog: &mut Catalog, trace: &mut Trace) {
        self.extend_to(last, catalog, trace);
        self.truncate(if last.term == 0 { 0 } else { last.index + 1 }, trace);
        self.may_be_replaced = None;
        self.may_be_removed = None;
    }

    /// Drops the uncertain entries, before the checkers rely on the node's log.
    pub(super) fn drop_doubtful(&mut self, trace: &mut Trace) {
        if let Some(index) = self.doubt() {
            self.truncate(index, trace);
        }
    }

    /// Forgets unacknowledged entries, as the checkers do when they read `START`.
    pub(super) fn restart(&mut self, trace: &mut Trace) {
        self.forget(self.acknowledged + 1);
        self.drop_doubtful(trace);
    }

    /// Returns the first index from which the node may have lost its entries.
    fn doubt(&self) -> Option<i64> {
        self.may_be_replaced.into_iter().chain(self.may_be_removed).min()
    }

    fn holds(&self, position: Position) -> bool {
        self.term_at(position.index) == Some(position.term)
    }

    fn conflicts(&self, position: Position) -> bool {
        self.term_at(position.index).is_some_and(|term| term != position.term)
    }

    /// Stores this entry and those that must come before it.
    fn extend_to(&mut self, last: Position, catalog: &mut Catalog, trace: &mut Trace) {
        let missing =
            catalog.back_from(last).take_while(|entry| entry.term > 0 && !self.holds(*entry));
        let missing: Vec<Position> = missing.collect();
        for position in missing.into_iter().rev() {
            let request = catalog.requests.get(&(position.index, position.term)).cloned();
            self.store(position, request.as_ref(), catalog, trace);
        }
    }

    fn store_entries(&mut self, append: &Append, catalog: &mut Catalog, trace: &mut Trace) {
        for (position, request) in &append.entries {
            let key = (position.index, position.term);
            let known = catalog.requests.get(&key);
            let has_changed = known.zip(request.as_ref()).is_some_and(|(old, new)| old != new);
            if position.term > 0 && (has_changed || !self.holds(*position)) {
                self.store(*position, request.as_ref(), catalog, trace);
            }
            if let Some(request) = request {
                catalog.requests.entry(key).or_insert_with(|| request.clone());
            }
        }
    }

    /// Stores an entry in place of all from its index on, and writes its `STORE` line.
    fn store(
        &mut self,
        Position { index, term }: Position,
        request: Option<&String>,
        catalog: &mut Catalog,
        trace: &mut Trace,
    ) {
        // The catalog keeps each term's lowest index, with the term of the entry before it. The
        // record is replaced if this index is lower, or if it is the same and that term was still
        // unknown.
        let previous = self.term_at(index - 1);
        let first = catalog.terms.entry(term).or_insert((index, previous));
        if (index, first.1.is_some()) < (first.0, true) {
            *first = (index, previous);
        }
        self.forget(index);
        self.entries.insert(index, term);
        self.seen.insert((index, term));
        let node = self.node;
        let value = request.map_or_default(|request| format!(" value={request}"));
        trace.add(Inferred, format_args!("STORE {node} index={index} term={term}{value}"));
    }

    fn truncate(&mut self, from: i64, trace: &mut Trace) {
        if let Some((index, _)) = self.entries.range(from..).next() {
            trace.add(Inferred, format_args!("TRUNCATE {} index={index}", self.node));
        }
        self.forget(from);
    }

    /// Drops the entries from this index on, without writing a line.
    fn forget(&mut self, from: i64) {
        self.entries.split_off(&from);
        self.acknowledged = self.acknowledged.min(from - 1);
        self.may_be_replaced.take_if(|index| *index >= from);
        self.may_be_removed.take_if(|index| *index >= from);
    }
}

fn lower(bound: &mut Option<i64>, index: i64) {
    *bound = Some(bound.map_or(index, |old| old.min(index)));
}
