//! Decides whether Raft can produce a given set of logs.
//!
//! A term *survives* if some log has an entry of it. The logs reveal the log with which each
//! surviving term's leader started. They do not reveal which server that was, who voted, or what
//! the leaders of other terms did. Two searches go from the highest term back to the first:
//!
//! - [`bound`] over-approximates Raft. If it finds no history, there is none.
//! - [`history`] under-approximates Raft. Any history that it finds is real.
//!
//! A server with an unknown log may end with any log, so both searches start with it unconstrained.
//!
//! Both have a limited budget. If neither succeeds, the answer is "cannot tell".

mod bound;
mod history;
mod tree;

use crate::{Logs, MAX_LOGS, Round, Violation};
use bound::Bound;
use raftbank_raft::base::Term;
use std::collections::BTreeMap;
use tree::Tree;

/// The answer to "Can these logs occur?".
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Occurrence {
    /// This history produces the logs without going beyond their [current term](Logs::current_term).
    Possible(Vec<Round>),
    /// No history produces the logs by their highest term. This one does, with later elections
    /// whose winners append nothing.
    OnlyLater(Violation, Vec<Round>),
    Impossible(Violation),
    /// Neither a history nor a proof was found.
    Unknown,
}

impl Occurrence {
    pub fn of(logs: &Logs) -> Self {
        if let Some(violation) = logs.visible_violations().first() {
            return Self::Impossible(*violation);
        }

        // Try to prove that no history ends with these logs by their highest term. Failing that,
        // look for such a history.
        let (tree, highest) = (Tree::of(logs), logs.highest_term());
        let mut bound = Bound::new(&tree);
        let Some(violation) = bound.refute(highest) else {
            return history::find(&tree, bound, highest).map_or(Self::Unknown, Self::Possible);
        };
        // Each extra election frees at least one server from having had its log earlier, so one per
        // server is enough.
        let latest = Term(highest.0 + logs.size() as u64);
        let find = |until| history::find(&tree, Bound::new(&tree), until);
        if logs.current_term() == highest {
            return find(latest).map_or(Self::Impossible(violation), |history| {
                Self::OnlyLater(violation, history)
            });
        }
        // The exercise gives a current term above those in the logs. The violation holds only up to
        // the logs' highest term, so a history may still exist that uses the later terms.
        if let Some(history) = find(logs.current_term().min(latest)) {
            return Self::Possible(history);
        }
        match Self::of(&logs.clone().with_current_terms(BTreeMap::new())) {
            impossible @ Self::Impossible(_) => impossible,
            _ => Self::Unknown,
        }
    }

    pub fn history(&self) -> Option<&[Round]> {
        match self {
            Self::Possible(history) | Self::OnlyLater(_, history) => Some(history),
            Self::Impossible(_) | Self::Unknown => None,
        }
    }

    pub fn violation(&self) -> Option<&Violation> {
        match self {
            Self::Impossible(violation) | Self::OnlyLater(violation, _) => Some(violation),
            Self::Possible(_) | Self::Unknown => None,
        }
    }

    /// Returns every violation in the logs that this answer is about. The search for an impossible
    /// election needs consistent logs, so that violation only ever comes alone.
    pub fn violations(&self, logs: &Logs) -> Vec<Violation> {
        match self.violation() {
            Some(violation @ Violation::NoMajority { .. }) => vec![*violation],
            _ => logs.visible_violations(),
        }
    }

    /// Returns the smallest larger cluster in which the lab finds a history for these logs, if this
    /// answer rests on an election with too few votes.
    pub fn larger_cluster(&self, logs: &Logs) -> Option<usize> {
        self.violation().filter(|violation| matches!(violation, Violation::NoMajority { .. }))?;
        let occurs = |size: &usize| {
            matches!(Self::of(&logs.clone().in_cluster_of(*size)), Self::Possible(_))
        };
        (logs.cluster_size() + 1..=MAX_LOGS).find(occurs)
    }
}
