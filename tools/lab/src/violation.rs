//! The Raft properties that an impossible set of logs violates.
//!
//! This file finds the violations that a comparison of the logs shows. [`Violation::NoMajority`]
//! takes a search for the logs' history, which is in `occurrence`.

use crate::layout::Clash;
use crate::logs::{Logs, entries, has, shared};
use raftbank_raft::Position;
use raftbank_raft::base::{Index, ServerId, Term};
use std::collections::BTreeSet;

/// The reason why a set of logs cannot occur.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Violation {
    /// An entry has a lower term than the one before it.
    FallingTerm { server: ServerId, entry: Position, before: Term },
    /// Two logs have the same entry, and differ at an earlier index, or in that entry's command.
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
                servers.map(|server| [(server, differ_at), (server, entry.index)]).concat()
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
        self.falling_terms().chain(self.mismatches()).next().map_or(Ok(()), Err)
    }

    /// Returns every violation that comparing the logs shows, without a search for their history.
    pub(crate) fn visible_violations(&self) -> Vec<Violation> {
        self.falling_terms().chain(self.mismatches()).chain(self.two_leaders()).collect()
    }

    fn falling_terms(&self) -> impl Iterator<Item = Violation> {
        self.iter().flat_map(|(server, log)| {
            let steps = entries(log).skip(1).zip(log.iter().copied());
            let falls = steps.filter(|(entry, before)| entry.term < *before);
            falls.map(move |(entry, before)| Violation::FallingTerm { server, entry, before })
        })
    }

    /// Iterates over the violations of Log Matching, one for each pair of logs.
    fn mismatches(&self) -> impl Iterator<Item = Violation> {
        let clash = self.layout().clash().filter(|Clash { servers, entry }| {
            servers.iter().all(|server| self.is_known(*server) && has(&self[*server], *entry))
        });
        let of_commands = clash.map(|Clash { servers, entry }| {
            let differ_at = entry.index;
            Violation::LogMatching { servers, entry, differ_at }
        });
        let of_terms = self.pairs().filter_map(|(servers, [one, other])| {
            let (entry, differ_at) = (mismatch(one, other)?, Index(shared(one, other) as u64 + 1));
            Some(Violation::LogMatching { servers, entry, differ_at })
        });
        of_terms.chain(of_commands)
    }

    /// Returns each pair of different indexes at which one term begins, unless a violation of Log
    /// Matching already names that term.
    fn two_leaders(&self) -> Vec<Violation> {
        let mut found = Vec::new();
        let mut seen = BTreeSet::new();
        for (servers, [one, other]) in self.pairs() {
            let first = |log, term| entries(log).find(|entry| entry.term == term);
            let named = mismatch(one, other).map(|entry| entry.term);
            let terms = one.iter().filter(|term| Some(**term) != named);
            let starts = terms.filter_map(|term| Some([first(one, *term)?, first(other, *term)?]));
            for first_entries @ [start, other_start] in starts {
                let unordered = (start.min(other_start), start.max(other_start));
                if start != other_start && seen.insert(unordered) {
                    found.push(Violation::TwoLeaders { servers, first_entries });
                }
            }
        }
        found
    }

    fn pairs(&self) -> impl Iterator<Item = ([ServerId; 2], [&[Term]; 2])> {
        self.iter().flat_map(move |(one, log)| {
            let later = self.iter().filter(move |(other, _)| *other > one);
            later.map(move |(other, other_log)| ([one, other], [log, other_log]))
        })
    }
}

/// Returns the first entry that two logs have in common after they have diverged.
fn mismatch(one: &[Term], other: &[Term]) -> Option<Position> {
    entries(one).skip(shared(one, other)).find(|entry| has(other, *entry))
}
