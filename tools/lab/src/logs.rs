//! The logs of a cluster, as the terms of their entries.
//!
//! [`Logs`] is the input of every question. It stores no commands: by Log Matching, an index and a
//! term identify an entry.

use crate::Layout;
use raftbank_raft::Position;
use raftbank_raft::base::{Index, MAX_SERVERS, ServerId, Term, majority};
use std::collections::BTreeMap;
use std::ops;

pub const MAX_LOGS: usize = MAX_SERVERS as usize;

/// The maximum number of entries that a user may enter for one log.
pub const MAX_ENTRIES: usize = 30;

/// The highest term that a user may enter.
pub const MAX_TERM: u64 = 999;

/// One log for each server, from S1 on. There is at least one.
///
/// If the [`Layout`] gives a larger cluster, the remaining servers have unknown logs. They count
/// towards a majority, but [`Logs::servers`] and [`Logs::size`] leave them out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Logs {
    pub(crate) terms: Vec<Vec<Term>>,
    layout: Layout,
    /// The current terms that the exercise gives.
    current_terms: BTreeMap<ServerId, Term>,
}

impl Logs {
    /// Returns the paper's Figure 7: its leader at the top, then the followers (a) to (f).
    pub fn figure_7() -> Self {
        let mut layout = Layout::default();
        layout.set_names(["Top", "a", "b", "c", "d", "e", "f"]);
        Self::of(&[
            &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
            &[1, 1, 1, 4, 4, 5, 5, 6, 6],
            &[1, 1, 1, 4],
            &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
            &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
            &[1, 1, 1, 4, 4, 4, 4],
            &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
        ])
        .with_layout(layout)
    }

    /// Returns the paper's Figure 8 (c).
    pub fn figure_8() -> Self {
        Self::of(&[&[1, 2, 4], &[1, 2], &[1, 2], &[1], &[1, 3]])
    }

    fn of(logs: &[&[u64]]) -> Self {
        Self::new(logs.iter().map(|log| log.iter().copied().map(Term).collect()).collect())
    }

    pub(crate) fn new(terms: Vec<Vec<Term>>) -> Self {
        Self { terms, layout: Layout::default(), current_terms: BTreeMap::new() }
    }

    pub(crate) fn empty(servers: usize) -> Self {
        Self::new(vec![Vec::new(); servers])
    }

    pub fn with_layout(self, layout: Layout) -> Self {
        Self { layout, ..self }
    }

    /// Returns the same logs with the current terms of some servers.
    pub fn with_current_terms(self, current_terms: BTreeMap<ServerId, Term>) -> Self {
        Self { current_terms, ..self }
    }

    pub fn layout(&self) -> &Layout {
        &self.layout
    }

    /// Returns the same logs as a part of a cluster of this size.
    pub fn in_cluster_of(mut self, size: usize) -> Self {
        self.layout.set_cluster_size(Some(size));
        self
    }

    /// Returns the number of servers, including those with unknown logs.
    pub fn cluster_size(&self) -> usize {
        self.layout.cluster_size().unwrap_or_default().max(self.size())
    }

    /// Returns the servers whose logs are unknown.
    pub fn unknown_servers(&self) -> Vec<ServerId> {
        ServerId::first(self.cluster_size() as u8).skip(self.size()).collect()
    }

    /// Whether every server's log is known.
    pub fn is_whole_cluster(&self) -> bool {
        self.cluster_size() == self.size()
    }

    /// Whether this server's log is given.
    pub(crate) fn is_known(&self, server: ServerId) -> bool {
        usize::from(server.number()) <= self.size()
    }

    /// Returns a server's name, as the user typed it.
    pub fn name(&self, server: ServerId) -> String {
        self.layout.name(server)
    }

    pub fn servers(&self) -> impl Iterator<Item = ServerId> + Clone + use<> {
        ServerId::first(self.terms.len() as u8)
    }

    pub fn iter(&self) -> impl Iterator<Item = (ServerId, &[Term])> + Clone {
        self.servers().zip(self.terms.iter().map(Vec::as_slice))
    }

    pub fn size(&self) -> usize {
        self.terms.len()
    }

    pub fn majority(&self) -> usize {
        majority(self.cluster_size())
    }

    pub fn highest_term(&self) -> Term {
        self.terms.iter().flatten().copied().max().unwrap_or_default()
    }

    /// Returns the highest term that is known to have begun, in a log or as a server's current term.
    pub fn current_term(&self) -> Term {
        self.current_terms.values().copied().fold(self.highest_term(), Term::max)
    }

    /// Whether a server may have been in a term, as far as its given current term tells.
    pub(crate) fn has_reached(&self, server: ServerId, term: Term) -> bool {
        self.current_terms.get(&server).is_none_or(|current| *current >= term)
    }

    /// Returns the length of the longest log.
    pub fn longest(&self) -> usize {
        self.terms.iter().map(Vec::len).max().unwrap_or_default()
    }

    /// Returns every entry once, ordered by index and then by term.
    pub fn distinct_entries(&self) -> Vec<Position> {
        let mut all: Vec<Position> = self.terms.iter().flat_map(|log| entries(log)).collect();
        all.sort_by_key(|entry| (entry.index, entry.term));
        all.dedup();
        all
    }

    /// Returns the first and last entry of each maximal run of entries that share a term and are in
    /// the same logs. The entries of a run are all safe, or all overwritten by the same future.
    pub fn stretches(&self) -> Vec<[Position; 2]> {
        let mut all = self.distinct_entries();
        all.sort();
        let runs = all.chunk_by(|one, next| {
            let follows = one.term == next.term && one.index.next() == next.index;
            follows && self.holders(*one) == self.holders(*next)
        });
        let mut runs: Vec<_> = runs.map(|run| [run[0], run[run.len() - 1]]).collect();
        runs.sort_by_key(|[first, _]| (first.index, first.term));
        runs
    }

    /// Returns the servers whose logs have this entry.
    pub fn holders(&self, entry: Position) -> Vec<ServerId> {
        self.servers().filter(|server| has(&self[*server], entry)).collect()
    }

    pub(crate) fn log_mut(&mut self, server: ServerId) -> &mut Vec<Term> {
        &mut self.terms[usize::from(server.number()) - 1]
    }
}

impl ops::Index<ServerId> for Logs {
    type Output = [Term];

    fn index(&self, server: ServerId) -> &[Term] {
        &self.terms[usize::from(server.number()) - 1]
    }
}

/// Iterates over the positions of a log's entries, from index 1 on.
pub fn entries(log: &[Term]) -> impl Iterator<Item = Position> + '_ {
    log.iter().zip(1..).map(|(term, index)| Position { term: *term, index: Index(index) })
}

/// Returns the position of a log's last entry. A log with a greater one is more up to date.
pub fn last(log: &[Term]) -> Position {
    Position { term: log.last().copied().unwrap_or_default(), index: Index(log.len() as u64) }
}

/// Whether a log has this entry. Every log has index 0.
pub(crate) fn has(log: &[Term], entry: Position) -> bool {
    log.get(..entry.index.0 as usize).is_some_and(|prefix| last(prefix) == entry)
}

/// Returns the length of two logs' common prefix.
pub(crate) fn shared(one: &[Term], other: &[Term]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}
