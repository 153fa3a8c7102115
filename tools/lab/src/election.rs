//! The election restriction: which servers would vote for a candidate (paper §5.4.1).
//!
//! A server votes for a candidate whose log is at least as up to date as its own: the last terms
//! decide, and then the lengths. The methods of [`Logs`] assume that all servers run. [`Election`]
//! also allows for servers that are down, or whose logs are unknown.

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
    pub(crate) fn ballots(&self, candidate: ServerId) -> impl Iterator<Item = Ballot> + '_ {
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

    /// Whether the known logs give a candidate a majority.
    pub fn can_win(&self, candidate: ServerId) -> bool {
        self.votes_missing(candidate) == 0
    }

    /// Returns the servers that can win the next election. If all logs are known, there is at
    /// least one.
    pub fn electable(&self) -> Vec<ServerId> {
        self.servers().filter(|server| self.can_win(*server)).collect()
    }

    pub(crate) fn votes_missing(&self, candidate: ServerId) -> usize {
        self.majority().saturating_sub(self.ballots(candidate).filter(Ballot::is_granted).count())
    }
}

/// The next election, with some servers down.
#[derive(Clone, Copy, Debug)]
pub struct Election<'a> {
    pub(crate) logs: &'a Logs,
    pub(crate) down: &'a [ServerId],
}

impl<'a> Election<'a> {
    pub fn new(logs: &'a Logs, down: &'a [ServerId]) -> Self {
        Self { logs, down }
    }

    pub fn is_down(&self, server: ServerId) -> bool {
        self.down.contains(&server)
    }

    /// Returns the votes of the running servers with known logs. A candidate that is down gets none.
    pub fn ballots(&self, candidate: ServerId) -> Vec<Ballot> {
        let is_cast = |ballot: &Ballot| !self.is_down(ballot.voter) && !self.is_down(candidate);
        self.logs.ballots(candidate).filter(is_cast).collect()
    }

    pub fn voters(&self, candidate: ServerId) -> Vec<ServerId> {
        let granted = self.ballots(candidate).into_iter().filter(Ballot::is_granted);
        granted.map(|ballot| ballot.voter).collect()
    }

    /// Returns the running servers whose votes cannot be predicted.
    pub(crate) fn unknown_voters(&self) -> Vec<ServerId> {
        self.logs.unknown_servers().into_iter().filter(|server| !self.is_down(*server)).collect()
    }

    /// Whether a candidate can win; `None` if that takes votes of servers with unknown logs.
    pub fn can_win(&self, candidate: ServerId) -> Option<bool> {
        let missing = self.logs.majority().saturating_sub(self.voters(candidate).len());
        let is_open = !self.is_down(candidate) && missing <= self.unknown_voters().len();
        if missing > 0 && is_open { None } else { Some(missing == 0) }
    }

    /// Returns the servers that can win, whatever the unknown logs are.
    pub fn winners(&self) -> Vec<ServerId> {
        self.logs.servers().filter(|server| self.can_win(*server) == Some(true)).collect()
    }

    /// Returns the servers for which [`Election::can_win`] cannot tell.
    pub fn undecided(&self) -> Vec<ServerId> {
        self.logs.servers().filter(|server| self.can_win(*server).is_none()).collect()
    }

    /// Returns the servers that can win or may be able to. With none down, there is at least one.
    pub fn possible_winners(&self) -> Vec<ServerId> {
        self.logs.servers().filter(|server| self.can_win(*server) != Some(false)).collect()
    }
}
