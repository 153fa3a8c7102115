//! Sentences on how far a leader may advance commitIndex.
//!
//! An exercise may leave some logs unknown. A [`Commit`] therefore has two limits: the index that
//! is `certain`, and the one that is `possible` at best.

use super::{names, no_answer};
use crate::{Commit, CommitError, Logs, last};
use raftbank_raft::base::{ServerId, Term};

/// Gives the short answer to "How far may the leader advance commitIndex?".
pub fn commit_verdict(logs: &Logs, commit: &Commit) -> String {
    let leader = logs.name(commit.leader);
    let shown = |index| logs.layout().index(index);
    match [commit.certain.map(shown), commit.possible.map(shown)] {
        [_, None] => format!("{leader} cannot advance commitIndex yet."),
        [None, Some(best)] => {
            format!("The logs do not show whether {leader} may advance it. The limit is {best}.")
        }
        [Some(index), Some(best)] if index < best => {
            format!("{leader} may advance commitIndex to {index}, and perhaps up to {best}.")
        }
        [Some(index), _] => format!("{leader} may advance commitIndex to {index}."),
    }
}

pub fn commit_reason(logs: &Logs, commit: &Commit) -> String {
    let layout = logs.layout();
    let term = commit.term;
    let majority = logs.majority();
    let known = if logs.is_whole_cluster() { "" } else { "known " };
    let mut text = match commit.replicated {
        None => format!("None of its entries is in {majority} {known}logs."),
        Some(entry) => format!(
            "Its last entry in at least {majority} {known}logs is {}, on {}.",
            super::entry(layout, entry),
            names(layout, &logs.holders(entry))
        ),
    };

    // A majority commits that entry only if it is of the leader's own term.
    let is_own_term = commit.replicated.map(|entry| entry.term == term);
    if is_own_term == Some(true) && commit.certain.is_some() {
        text += " That entry is of its own term, so it commits it and all entries before it.";
    } else if is_own_term == Some(false) {
        text += &format!(
            " A leader counts replicas only for entries of its own term, {term}. Older entries are \
             committed with the first of those that reaches a majority."
        );
    }

    // Explain any gap between what is certain and what is possible.
    if commit.possible != commit.certain && term < logs.current_term() {
        text += &format!(
            " Term {} has begun, so a later leader may have made the copies. Only acknowledgements \
             from term {term} count.",
            logs.current_term()
        );
    } else if commit.possible != commit.certain {
        let entry = super::entry(layout, last(&logs[commit.leader]));
        text += &format!(" The unknown logs may hold more of its entries, which end with {entry}.");
    }
    text
}

/// Explains why a server cannot be the leader that a question names.
pub fn no_commit(logs: &Logs, leader: ServerId, term: Option<Term>, why: &CommitError) -> String {
    let term = term.map_or(String::new(), |term| format!(" term {term}"));
    match why {
        CommitError::Inconsistent(why) => no_answer(logs.layout(), why),
        CommitError::NotElectable => {
            let size = logs.cluster_size();
            format!("{} cannot lead{term}: {why} in a cluster of {size}.", logs.name(leader))
        }
        _ => format!("{} cannot lead{term}: {why}.", logs.name(leader)),
    }
}
