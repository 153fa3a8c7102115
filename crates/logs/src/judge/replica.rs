//! What a log tells of one server.

use super::Basis;
use super::agreement::Claim;
use crate::event::{Event, Position, Value};
use crate::property::Finding;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeSet, VecDeque};

/// What a server is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Role {
    /// The log has not said yet.
    #[default]
    Unknown,
    /// It is not running.
    Down,
    Follower,
    Candidate,
    Leader,
}

/// A number, and the line that said it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Said<T> {
    pub what: T,
    pub line: u32,
}

/// An entry that a server says it has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stored {
    pub term: u32,
    pub value: Option<Value>,
    pub line: u32,
}

/// A server, as it speaks of itself.
#[derive(Clone, Debug, Default)]
pub struct Replica {
    pub role: Role,
    /// The latest term that it entered in this life.
    pub term: Said<u32>,
    /// How many times it started.
    pub lives: u32,
    /// The highest term that any of its lines has mentioned.
    pub latest_term: u32,
    /// When it came back, and the last term of its former life. What it says now may still come from
    /// that life: those who test a Raft kill servers in the middle of a sentence.
    pub restarted: Option<(u64, u32)>,
    /// It began this life with no state.
    pub began_empty: bool,
    /// It is the only voter of its configuration.
    pub is_alone: bool,
    /// What it applied in this life.
    pub applied_indexes: BTreeSet<u64>,
    /// A commit index that is judged once its log has caught up.
    pub(super) claim: Option<Claim>,
    /// An index that went back, and is not reported yet.
    pub(super) setback: Option<(Finding, Basis)>,
    pub commit: Said<u64>,
    pub applied: Said<u64>,
    pub log: KnownLog,
    /// How far it said that it has its log durably.
    pub promised: u64,
    /// Entries that it had promised to have, and did not bring back from a crash.
    pub lost: Option<Lost>,
    /// Entries that it had promised to have, and removed.
    pub dropped: Option<Lost>,
    /// It did what a leader must not do, if it still leads.
    pub suspicion: Option<Finding>,
    /// How far its log is among what is committed.
    pub claimed: u64,
    /// How far its log was found to have what is committed.
    pub agreed: u64,
}

/// Entries that were gone, as this line says.
#[derive(Clone, Copy, Debug)]
pub struct Lost {
    pub from: u64,
    pub until: u64,
    pub line: u32,
}

impl Lost {
    pub fn has(&self, index: u64) -> bool {
        (self.from..=self.until).contains(&index)
    }
}

/// The log of a server, as far as its lines show it.
///
/// What it says to have, it has. What it does not mention it may have all the same: it may have
/// taken it from a snapshot, or never print it.
#[derive(Clone, Debug, Default)]
pub struct KnownLog {
    /// The index before the first entry that is known.
    base: u64,
    entries: VecDeque<Stored>,
    /// It has something up to here, of whatever kind.
    hinted: u64,
    /// It left out entries, so that what stands before one is not known.
    pub has_leaps: bool,
    /// It has said where its log ends.
    pub has_known_end: bool,
}

impl KnownLog {
    /// The index of the last entry.
    pub fn last_index(&self) -> u64 {
        self.base + self.entries.len() as u64
    }

    /// True if an entry is known.
    pub fn has_entries(&self) -> bool {
        !self.entries.is_empty()
    }

    /// The entry at an index.
    pub fn get(&self, index: u64) -> Option<&Stored> {
        let place = index.checked_sub(self.base + 1)?;
        self.entries.get(usize::try_from(place).ok()?)
    }

    /// True if there is certainly no entry at an index.
    pub fn lacks(&self, index: u64) -> bool {
        (self.has_known_end || self.last_index() > 0) && index > self.last_index().max(self.hinted)
    }

    /// The last entry that it has sent, acknowledged or committed.
    pub fn last_used(&self) -> Position {
        self.get(self.hinted)
            .map(|it| Position { term: it.term, index: self.hinted })
            .unwrap_or_default()
    }

    /// Something shows that the log reaches an index.
    pub fn hint(&mut self, index: u64) {
        self.hinted = self.hinted.max(index);
    }

    /// The last entry of a term before `term`, unless more than `steps` others come after it.
    pub fn last_before(&self, term: u32, steps: usize) -> Option<Position> {
        let place = self.entries.iter().rev().take(steps).position(|entry| entry.term < term)?;
        let index = self.last_index() - place as u64;
        self.get(index).map(|entry| Position { term: entry.term, index })
    }

    /// Puts an entry at an index; what was there and after it is void.
    pub fn put(&mut self, index: u64, entry: Stored) {
        let last = self.last_index();
        let is_below = index <= self.base;
        let is_beyond = index > last + 1;
        // What lies between may be known to exist, from a restart or a snapshot.
        self.has_leaps |= is_beyond && last > 0 && index > self.hinted.saturating_add(1);
        self.truncate(index);
        if is_below || is_beyond {
            self.entries.clear();
            self.base = index.saturating_sub(1);
        }
        if is_below {
            // It may repeat what a snapshot stands for, and have the rest as before.
            self.hint(last);
        }
        self.entries.push_back(entry);
    }

    /// Removes everything from an index on.
    pub fn truncate(&mut self, from: u64) {
        let kept = from.saturating_sub(self.base + 1);
        self.entries.truncate(usize::try_from(kept).unwrap_or(usize::MAX));
        self.hinted = self.hinted.min(from.saturating_sub(1));
    }

    /// A snapshot that ends at this entry takes the place of all before it, and of those after it
    /// unless they follow it (paper §7). If its term is not known, neither is what follows. False
    /// if the log stays as it is.
    pub fn install(&mut self, index: u64, term: u32) -> bool {
        if term > 0 && self.get(index).is_some_and(|entry| entry.term == term) {
            return false;
        }
        let last = self.last_index().max(self.hinted);
        self.entries.clear();
        self.base = index;
        self.hinted = if term > 0 { index } else { last.max(index) };
        true
    }

    /// The index before the first entry that is known.
    pub fn base(&self) -> u64 {
        self.base
    }
}

impl Replica {
    /// Its entries from an index on are void, as this line says.
    pub fn drop_from(&mut self, from: u64, line: u32) {
        if from <= self.promised {
            self.dropped = Some(Lost { from, until: self.promised, line });
        }
        self.changed(from);
    }

    /// Its log changes from an index on.
    pub fn changed(&mut self, from: u64) {
        let kept = from.saturating_sub(1);
        self.claimed = self.claimed.min(kept);
        self.agreed = self.agreed.min(kept);
        self.promised = self.promised.min(kept);
    }

    pub fn is_newly_restarted(&self, event: &Event, span_us: u64) -> bool {
        self.restarted.is_some_and(|(at_us, _)| event.at_us.saturating_sub(at_us) < span_us)
    }

    /// It comes back from a crash with a log that ends at `last`. If it does not say where, or if
    /// that is not in the log that it was known to have, then what it had promised to have is there,
    /// and perhaps more.
    pub fn restore(&mut self, last: Option<Position>, line: u32) {
        self.log.has_known_end |= last.is_some();
        let before = self.log.last_index();
        let continues = |last: Position| {
            last.index == 0 || self.log.get(last.index).is_some_and(|it| it.term == last.term)
        };
        let end = match last {
            Some(last) if continues(last) || last.index < self.promised => last.index,
            _ => self.promised,
        };
        if let Some(last) = last.filter(|last| last.index < self.promised) {
            self.lost = Some(Lost { from: last.index + 1, until: self.promised, line });
        }
        if end < before {
            self.changed(end + 1);
            self.log.truncate(end + 1);
        }
        self.log.hint(last.map_or(before, |last| last.index));
    }
}
