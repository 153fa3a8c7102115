//! The checkers' model of one server, reconstructed from the lines that it printed.

use super::Basis;
use super::agreement::Claim;
use crate::event::{Event, Position, Value};
use crate::property::Finding;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeSet, VecDeque};

/// A server's role according to the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Role {
    /// The log has not shown the role yet.
    #[default]
    Unknown,
    /// The server is not running.
    Down,
    Follower,
    Candidate,
    Leader,
}

/// A value, and the line that gave it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Logged<T> {
    pub value: T,
    pub line: u32,
}

/// An entry that a server reported storing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct StoredEntry {
    pub term: u32,
    pub value: Option<Value>,
    pub line: u32,
}

/// One server's state according to its own lines.
#[derive(Clone, Debug, Default)]
pub(crate) struct Replica {
    pub role: Role,
    /// The latest term that the server entered since it last started.
    pub term: Logged<u32>,
    /// The number of times that the server started.
    pub start_count: u32,
    /// The highest term that any of its lines has mentioned.
    pub latest_term: u32,
    /// The time of the last restart, and the term before it. Lines shortly afterwards may still
    /// come from the killed instance, which test harnesses do not wait for.
    pub restarted: Option<(u64, u32)>,
    /// Whether the server last started with empty state.
    pub began_empty: bool,
    /// Whether the server is the only voter of its configuration.
    pub is_sole_voter: bool,
    /// The indexes applied since the last start.
    pub applied_indexes: BTreeSet<u64>,
    /// A commit index that will be checked once the server's log has caught up.
    pub(super) claim: Option<Claim>,
    /// An index regression that is not reported yet.
    pub(super) regression: Option<(Finding, Basis)>,
    pub commit: Logged<u64>,
    pub applied: Logged<u64>,
    pub log: KnownLog,
    /// The highest index that the server acknowledged as durably stored.
    pub acknowledged: u64,
    /// Acknowledged entries that were missing after a crash.
    pub lost: Option<LostEntries>,
    /// Acknowledged entries that the server removed.
    pub dropped: Option<LostEntries>,
    /// A change to the server's log, which violates Leader Append-Only if its next line with a term
    /// shows that it still led.
    pub suspicion: Option<Finding>,
    /// The index up to which the server's entries have been recorded as committed.
    pub claimed: u64,
    /// The index up to which the server's log was found to contain the committed entries.
    pub agreed: u64,
}

/// A range of lost entries, and the line that shows the loss.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LostEntries {
    pub from: u64,
    pub until: u64,
    pub line: u32,
}

impl LostEntries {
    pub(crate) fn has(&self, index: u64) -> bool {
        (self.from..=self.until).contains(&index)
    }
}

/// The part of a server's log that its lines reveal.
///
/// The server has every entry that it reports. It may have others too, which came from a snapshot
/// or were never printed.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownLog {
    /// The index before the first known entry.
    base: u64,
    entries: VecDeque<StoredEntry>,
    /// An index that the log is known to reach, although the entries may be unknown.
    min_last_index: u64,
    /// Whether the server skipped entries in its output, so that an entry's predecessor is unknown.
    pub has_gaps: bool,
    /// Whether the server has stated where its log ends.
    pub has_known_end: bool,
}

impl KnownLog {
    /// Returns the index of the last known entry.
    pub(crate) fn last_index(&self) -> u64 {
        self.base + self.entries.len() as u64
    }

    /// Whether any entry is known.
    pub(crate) fn has_entries(&self) -> bool {
        !self.entries.is_empty()
    }

    pub(crate) fn get(&self, index: u64) -> Option<&StoredEntry> {
        let offset = index.checked_sub(self.base + 1)?;
        self.entries.get(usize::try_from(offset).ok()?)
    }

    /// Whether the log is known to have this entry. Index 0 stands for an empty prefix, which every
    /// log has.
    pub(crate) fn contains(&self, Position { term, index }: Position) -> bool {
        index == 0 || self.get(index).is_some_and(|entry| entry.term == term)
    }

    /// Whether the log certainly has no entry at `index`.
    pub(crate) fn lacks(&self, index: u64) -> bool {
        (self.has_known_end || self.last_index() > 0)
            && index > self.last_index().max(self.min_last_index)
    }

    /// Returns the last entry that the server has sent, acknowledged or committed.
    pub(crate) fn last_used(&self) -> Position {
        let index = self.min_last_index;
        self.get(index).map_or_default(|entry| Position { term: entry.term, index })
    }

    /// Records that the log reaches at least `index`.
    pub(crate) fn note_index(&mut self, index: u64) {
        self.min_last_index = self.min_last_index.max(index);
    }

    /// Returns the last entry with a term below `term`, searching at most `steps` entries back.
    pub(crate) fn last_before(&self, term: u32, steps: usize) -> Option<Position> {
        let offset = self.entries.iter().rev().take(steps).position(|entry| entry.term < term)?;
        let index = self.last_index() - offset as u64;
        self.get(index).map(|entry| Position { term: entry.term, index })
    }

    /// Stores an entry at `index`, discarding the entries from there on.
    pub(crate) fn put(&mut self, index: u64, entry: StoredEntry) {
        let last = self.last_index();
        let is_below = index <= self.base;
        let is_beyond = index > last + 1;
        // A restart or a snapshot may have shown that the entries in between exist.
        self.has_gaps |= is_beyond && last > 0 && index > self.min_last_index.saturating_add(1);
        self.truncate(index);
        if is_below || is_beyond {
            self.entries.clear();
            self.base = index.saturating_sub(1);
        }
        if is_below {
            // The server may be repeating entries that a snapshot covers, and still have the rest.
            self.note_index(last);
        }
        self.entries.push_back(entry);
    }

    /// Removes everything from an index on.
    pub(crate) fn truncate(&mut self, from: u64) {
        let kept = from.saturating_sub(self.base + 1);
        self.entries.truncate(usize::try_from(kept).unwrap_or(usize::MAX));
        self.min_last_index = self.min_last_index.min(from.saturating_sub(1));
    }

    /// Installs a snapshot that ends at this entry. It replaces the whole log unless the log
    /// contains that entry (Raft paper, §7). If `term` is unknown (0), so are the later entries.
    /// Returns whether the log changed.
    pub(crate) fn install(&mut self, index: u64, term: u32) -> bool {
        if term > 0 && self.get(index).is_some_and(|entry| entry.term == term) {
            return false;
        }
        let last = self.last_index().max(self.min_last_index);
        self.entries.clear();
        self.base = index;
        self.min_last_index = if term > 0 { index } else { last.max(index) };
        true
    }

    /// Returns the index before the first known entry.
    pub(crate) fn base(&self) -> u64 {
        self.base
    }
}

impl Replica {
    /// Records that `line` discards the entries from `from` on.
    pub(crate) fn drop_from(&mut self, from: u64, line: u32) {
        if from <= self.acknowledged {
            self.dropped = Some(LostEntries { from, until: self.acknowledged, line });
        }
        self.changed(from);
    }

    /// Invalidates what was established about the entries from `from` on.
    pub(crate) fn changed(&mut self, from: u64) {
        let kept = from.saturating_sub(1);
        self.claimed = self.claimed.min(kept);
        self.agreed = self.agreed.min(kept);
        self.acknowledged = self.acknowledged.min(kept);
    }

    pub(crate) fn is_newly_restarted(&self, event: &Event, span_us: u64) -> bool {
        self.restarted.is_some_and(|(at_us, _)| event.at_us.saturating_sub(at_us) < span_us)
    }

    /// Restores the log after a restart, to end at `last`. If `last` is absent or does not match
    /// the known log, the server is assumed to have its acknowledged entries, and perhaps more.
    pub(crate) fn restore(&mut self, last: Option<Position>, line: u32) {
        self.log.has_known_end |= last.is_some();
        let before = self.log.last_index();
        let end = match last {
            Some(last) if self.log.contains(last) || last.index < self.acknowledged => last.index,
            _ => self.acknowledged,
        };
        if let Some(last) = last.filter(|last| last.index < self.acknowledged) {
            self.lost = Some(LostEntries { from: last.index + 1, until: self.acknowledged, line });
        }
        if end < before {
            self.changed(end + 1);
            self.log.truncate(end + 1);
        }
        self.log.note_index(last.map_or(before, |last| last.index));
    }
}
