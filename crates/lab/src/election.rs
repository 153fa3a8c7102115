//! The election restriction: which servers would vote for a candidate (paper §5.4.1).

use crate::logs::{Logs, last};
use raftbank_raft::Position;
use raftbank_raft::base::ServerId;
use std::cmp::Ordering;

/// One server's vote for or against a candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ballot {
    pub voter: ServerId,
    pub candidate: ServerId,
    /// The voter's last log entry.
    pub voter_last: Position,
    pub candidate_last: Position,
}

/// The comparison that decides a vote, from the candidate's side.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Comparison {
    Itself,
    OlderTerm,
    NewerTerm,
    /// The last terms are equal, so the lengths decide.
    Length(Ordering),
}

impl Ballot {
    pub fn is_granted(&self) -> bool {
        self.candidate_last >= self.voter_last
    }

    pub fn comparison(&self) -> Comparison {
        let (candidate, voter) = (self.candidate_last, self.voter_last);
        match candidate.term.cmp(&voter.term) {
            _ if self.voter == self.candidate => Comparison::Itself,
            Ordering::Less => Comparison::OlderTerm,
            Ordering::Greater => Comparison::NewerTerm,
            Ordering::Equal => Comparison::Length(candidate.index.cmp(&voter.index)),
        }
    }
}

impl Logs {
    /// Returns every server's vote, assuming that this candidate asks first.
    pub fn ballots(&self, candidate: ServerId) -> impl Iterator<Item = Ballot> + '_ {
        let candidate_last = last(&self[candidate]);
        self.iter().map(move |(voter, log)| Ballot {
            voter,
            candidate,
            voter_last: last(log),
            candidate_last,
        })
    }

    /// Returns the servers that would vote for a candidate, itself included.
    pub fn voters(&self, candidate: ServerId) -> Vec<ServerId> {
        self.ballots(candidate).filter(Ballot::is_granted).map(|ballot| ballot.voter).collect()
    }

    pub fn can_win(&self, candidate: ServerId) -> bool {
        self.votes_missing(candidate) == 0
    }

    /// Returns the servers that can win the next election. There is always at least one.
    pub fn electable(&self) -> Vec<ServerId> {
        self.servers().filter(|server| self.can_win(*server)).collect()
    }

    pub(crate) fn votes_missing(&self, candidate: ServerId) -> usize {
        self.majority().saturating_sub(self.ballots(candidate).filter(Ballot::is_granted).count())
    }
}
