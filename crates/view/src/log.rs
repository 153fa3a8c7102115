//! Queries about logs: which entries are committed, which servers hold an entry, and which entries
//! conflict with the leader's.

use crate::{ClusterView, Tally};
use raftbank_raft::base::{Index, Map, Term};

/// A log's extent, and a window of its entries.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogView {
    pub last: Option<Index>,
    pub last_term: Option<Term>,
    /// An index that is not listed is unknown.
    pub window: Map<Index, Slot>,
}

/// The content of a log at one index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slot {
    Entry(Entry),
    /// A snapshot covers it, so it is committed.
    Compacted,
    Damaged,
    Empty,
    Unknown,
}

/// The known properties of a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    pub term: Term,
    /// A hash of its content.
    pub fingerprint: Option<u64>,
    /// The number of client commands in it.
    pub commands: Option<usize>,
}

impl Entry {
    pub fn new(term: Term, fingerprint: Option<u64>, commands: Option<usize>) -> Self {
        Self { term, fingerprint, commands }
    }

    /// Whether two entries at one index are the same, as far as is known.
    pub fn matches(self, other: Self) -> bool {
        self.term == other.term
            && self.fingerprint.zip(other.fingerprint).is_none_or(|(ours, theirs)| ours == theirs)
    }
}

impl LogView {
    pub fn slot(&self, index: Index) -> Slot {
        self.window.get(&index).copied().unwrap_or(Slot::Unknown)
    }

    pub fn entry(&self, index: Index) -> Option<Entry> {
        let Slot::Entry(entry) = self.slot(index) else { return None };
        Some(entry)
    }
}

impl ClusterView {
    /// Returns the highest index that is known to be in any log.
    pub fn last_index(&self) -> Index {
        self.servers.iter().filter_map(|server| server.log.last).max().unwrap_or_default()
    }

    /// Returns the highest index that is known to be committed.
    pub fn commit_index(&self) -> Index {
        let commits = self.servers.iter().filter_map(|server| server.commit);
        commits.chain(self.observed_commits.last).max().unwrap_or_default()
    }

    /// Returns the entry that is known to be committed at an index. A majority of copies alone
    /// proves nothing (paper, figure 8).
    pub fn committed(&self, index: Index) -> Option<Entry> {
        let mut witnesses = self.servers.iter().filter(|server| server.commit >= Some(index));
        self.observed_commits
            .entry(index)
            .or_else(|| witnesses.find_map(|server| server.log.entry(index)))
    }

    pub fn is_committed(&self, index: Index, entry: Entry) -> bool {
        self.committed(index).is_some_and(|committed| committed.matches(entry))
    }

    /// Whether an entry can never be committed, because another is committed at its index or one of
    /// a later term before it. Until then, even an entry that the leader lacks may be committed
    /// (paper, figure 8).
    pub fn is_superseded(&self, index: Index, entry: Entry) -> bool {
        let commit = self.commit_index();
        if index <= commit {
            self.committed(index).is_some_and(|committed| !committed.matches(entry))
        } else {
            self.committed(commit).is_some_and(|committed| committed.term > entry.term)
        }
    }

    /// Counts the voters that are known to hold an entry, in their log or in their snapshot.
    pub fn copies(&self, index: Index, entry: Entry) -> Option<Tally> {
        let held = |id| self.resolve(&self.server(id)?.log, index);
        Some(Tally::of(self.members()?, |id| held(id).is_some_and(|held| held.matches(entry))))
    }

    /// Whether there is a leader, and it holds another entry at this index.
    pub fn conflicts_with_leader(&self, index: Index, entry: Entry) -> bool {
        let theirs = self.leader().and_then(|leader| self.resolve(&leader.log, index));
        theirs.is_some_and(|theirs| !theirs.matches(entry))
    }

    /// Returns a log's entry at an index. For a compacted one that is the committed entry, since a
    /// snapshot holds no other.
    fn resolve(&self, log: &LogView, index: Index) -> Option<Entry> {
        if log.slot(index) == Slot::Compacted { self.committed(index) } else { log.entry(index) }
    }
}
