//! The Raft properties that an impossible set of logs violates.

use crate::logs::{Logs, entries, has, last, shared};
use raftbank_raft::Position;
use raftbank_raft::base::{Index, ServerId, Term};

/// The reason why a set of logs cannot occur.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Violation {
    /// An entry has a lower term than the one before it.
    FallingTerm { server: ServerId, entry: Position, before: Term },
    /// Two logs have the same entry, and differ at an earlier index.
    LogMatching { servers: [ServerId; 2], entry: Position, differ_at: Index },
    /// The entries of one term begin at two different indexes.
    TwoLeaders { servers: [ServerId; 2], first_entries: [Position; 2] },
    /// The leader of a term started with a log that ended in `last`, and that wins too few votes in
    /// every history that ends by the term `until`.
    NoMajority { term: Term, last: Position, votes: usize, needed: usize, until: Term },
}

impl Violation {
    /// Returns the name of the property or rule in the paper.
    pub fn property(&self) -> &'static str {
        match self {
            Self::FallingTerm { .. } => "Terms never decrease",
            Self::LogMatching { .. } => "Log Matching",
            Self::TwoLeaders { .. } => "Election Safety",
            Self::NoMajority { .. } => "Election restriction",
        }
    }

    /// Returns the entries that show the violation.
    pub fn entries(&self) -> Vec<(ServerId, Index)> {
        match *self {
            Self::FallingTerm { server, entry, .. } => {
                vec![(server, entry.index.previous().unwrap_or_default()), (server, entry.index)]
            }
            Self::LogMatching { servers, entry, differ_at } => {
                servers.into_iter().flat_map(|it| [(it, differ_at), (it, entry.index)]).collect()
            }
            Self::TwoLeaders { servers, first_entries } => {
                servers.into_iter().zip(first_entries.map(|entry| entry.index)).collect()
            }
            Self::NoMajority { .. } => Vec::new(),
        }
    }
}

impl Logs {
    /// Checks what Raft's own comparisons rely on: terms never decrease, and an index with a term
    /// identifies the whole log up to there.
    pub fn check_consistency(&self) -> Result<(), Violation> {
        for (server, log) in self.iter() {
            if let Some(position) = log.windows(2).position(|pair| pair[1] < pair[0]) {
                let entry = last(&log[..position + 2]);
                return Err(Violation::FallingTerm { server, entry, before: log[position] });
            }
        }
        for (servers, [one, other]) in self.pairs() {
            let same = shared(one, other);
            if let Some(entry) = entries(one).skip(same).find(|entry| has(other, *entry)) {
                let differ_at = Index(same as u64 + 1);
                return Err(Violation::LogMatching { servers, entry, differ_at });
            }
        }
        Ok(())
    }

    /// Checks that each term starts at the same index in all logs, as it must with one leader.
    pub(crate) fn check_one_leader(&self) -> Result<(), Violation> {
        for (servers, [one, other]) in self.pairs() {
            let first = |log, term| entries(log).find(|entry| entry.term == term);
            let mut firsts =
                one.iter().filter_map(|it| Some([first(one, *it)?, first(other, *it)?]));
            if let Some(first_entries) = firsts.find(|[one, other]| one != other) {
                return Err(Violation::TwoLeaders { servers, first_entries });
            }
        }
        Ok(())
    }

    fn pairs(&self) -> impl Iterator<Item = ([ServerId; 2], [&[Term]; 2])> {
        self.iter().flat_map(move |(one, log)| {
            let later = self.iter().filter(move |(other, _)| *other > one);
            later.map(move |(other, other_log)| ([one, other], [log, other_log]))
        })
    }
}
