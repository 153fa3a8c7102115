//! Decides whether Raft can produce a given set of logs.
//!
//! The logs reveal the log with which each surviving term's leader started. They do not reveal
//! which server that was, who voted, or what the leaders of other terms did. Two searches go from
//! the highest term back to the first:
//!
//! - [`bound`] over-approximates Raft. If it finds no history, there is none.
//! - [`history`] under-approximates Raft. Any history that it finds is real.
//!
//! Both have a limited budget. If neither succeeds, the answer is "cannot tell".

mod bound;
mod history;
mod tree;

use crate::{Logs, Round, Violation};
use bound::Bound;
use raftbank_raft::base::Term;
use tree::Tree;

/// The answer to "Can these logs occur?".
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Occurrence {
    /// This history produces the logs without going beyond their highest term.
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
        if let Err(violation) = logs.check_consistency().and_then(|()| logs.check_one_leader()) {
            return Self::Impossible(violation);
        }
        let (tree, highest) = (Tree::of(logs), logs.highest_term());
        let mut bound = Bound::new(&tree);
        let Some(violation) = bound.refute(highest) else {
            return history::find(&tree, bound, highest).map_or(Self::Unknown, Self::Possible);
        };
        // Each extra election frees at least one server from having had its log earlier, so one per
        // server is enough.
        let latest = Term(highest.0 + logs.size() as u64);
        match history::find(&tree, Bound::new(&tree), latest) {
            Some(history) => Self::OnlyLater(violation, history),
            None => Self::Impossible(violation),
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
}
