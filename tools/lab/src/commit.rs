//! The commit rule: how far a leader may advance commitIndex (paper §5.3 and §5.4.2).
//!
//! The logs are those of an exercise, which may show only some servers. The others' logs are
//! *unknown*.

use crate::logs::{Logs, entries, has, last};
use crate::{Election, Violation};
use raftbank_raft::Position;
use raftbank_raft::base::{Index, ServerId, Term};

/// The commitIndex that a leader may reach by counting replicas, once every follower has
/// acknowledged the entries that it shares with the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Commit {
    pub leader: ServerId,
    pub term: Term,
    /// The last index that the leader may certainly commit, or `None` if there is none.
    pub certain: Option<Index>,
    /// The last index that it may commit at best. It is higher than `certain` if unknown logs may
    /// complete a majority, or if a later leader may have made the copies.
    pub possible: Option<Index>,
    /// The leader's last entry that is in a majority of the cluster's logs, whatever its term.
    pub replicated: Option<Position>,
}

/// The reason why a server cannot be the leader of a term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CommitError {
    #[error("its log is not given")]
    UnknownLog,
    #[error("a leader’s term is at least {0}, given its own log")]
    TermTooLow(Term),
    #[error("another log has an entry of that term that its own log lacks")]
    OtherLeader,
    #[error("its log cannot win an election")]
    NotElectable,
    #[error("these logs violate “{}”, which counting replicas relies on", .0.property())]
    Inconsistent(Violation),
}

impl Commit {
    /// Applies the commit rule. Without a term, the leader is in the logs' highest term if it has
    /// that term's last entry, and has otherwise just won the next one.
    pub fn of(logs: &Logs, leader: ServerId, term: Option<Term>) -> Result<Self, CommitError> {
        logs.check_consistency().map_err(CommitError::Inconsistent)?;
        if !logs.is_known(leader) {
            return Err(CommitError::UnknownLog);
        }

        // Settle the leader's term, and refuse one that it cannot have led.
        let log = &logs[leader];
        let highest = logs.highest_term();
        let current = logs.current_term();
        let is_newest =
            !log.is_empty() && logs.iter().all(|(_, other_log)| last(other_log) <= last(log));
        let term =
            term.unwrap_or(if is_newest && highest == current { current } else { current.next() });
        let lowest = last(log).term.max(Term(1));
        let is_by_rival = |entry: &Position| entry.term == term && !has(log, *entry);
        if term < lowest {
            return Err(CommitError::TermTooLow(lowest));
        } else if logs.distinct_entries().iter().any(is_by_rival) {
            return Err(CommitError::OtherLeader);
        } else if term > highest && Election::new(logs, &[]).can_win(leader) == Some(false) {
            return Err(CommitError::NotElectable);
        }

        // Find the leader's last entry on a majority: among the known logs, and if every
        // unknown log had it too.
        let last_on =
            |servers| entries(log).filter(|entry| logs.holders(*entry).len() >= servers).last();
        let replicated = last_on(logs.majority());
        let at_best = last_on(logs.majority().saturating_sub(logs.unknown_servers().len()));

        // Replicas count only for an entry of the leader's own term (§5.4.2). If a later term
        // has begun, its leader may have made the copies, so nothing is certain.
        let of_own_term =
            |entry: Option<Position>| Some(entry.filter(|entry| entry.term == term)?.index);
        let certain = if term >= current { of_own_term(replicated) } else { None };
        Ok(Self { leader, term, certain, possible: of_own_term(at_best), replicated })
    }
}
