//! Sentences on whether logs can occur, and on the terms of a history or a future.
//!
//! A *history* is a list of terms that leads to the given logs, and a *future* is one that follows
//! from them. A function whose name ends in `_in` uses the server names and the indexes of the
//! exercise's [`Layout`].

use super::{entry_count, names};
use crate::{Layout, Logs, Occurrence, Round, Violation};
use raftbank_raft::base::{Index, ServerId, Term};
use raftbank_text::{count, plural};
use std::collections::BTreeMap;

/// Explains why a question that relies on Log Matching has no answer.
pub fn no_answer(layout: &Layout, why: &Violation) -> String {
    let why = violation(layout, why);
    format!("This question has no answer, because these logs cannot occur. {why}")
}

/// Gives the short answer to "Can these logs occur?".
pub fn verdict(occurrence: &Occurrence) -> String {
    let verdict = match occurrence {
        Occurrence::Possible(_) => "They can occur.",
        Occurrence::OnlyLater(..) => "They can occur only after a later election.",
        Occurrence::Impossible(Violation::NoMajority { until, .. }) => {
            return format!("They cannot occur by term {until}.");
        }
        Occurrence::Impossible(_) => "They cannot occur.",
        Occurrence::Unknown => "The lab cannot tell.",
    };
    verdict.to_owned()
}

/// Gives every reason for an answer about these logs: one for each violation.
pub fn reasons(logs: &Logs, occurrence: &Occurrence) -> Vec<String> {
    let (layout, violations) = (logs.layout(), occurrence.violations(logs));
    let others = violations.iter().skip(1).map(|why| violation(layout, why));
    [reason(layout, occurrence)].into_iter().chain(others).collect()
}

/// Says that an answer depends on the cluster's size. `larger` is the result of
/// [`Occurrence::larger_cluster`].
pub fn size_caveat(logs: &Logs, larger: usize) -> String {
    let servers = count(logs.cluster_size(), "server");
    format!(
        "This answer holds for a cluster of {servers}. In one of {larger}, these logs can occur."
    )
}

/// Gives the first reason for an answer to "Can these logs occur?".
fn reason(layout: &Layout, occurrence: &Occurrence) -> String {
    match occurrence {
        Occurrence::Possible(history) if history.is_empty() => {
            "Every cluster starts with empty logs.".to_owned()
        }
        Occurrence::Possible(_) => "Here is one history that ends with these logs.".to_owned(),
        Occurrence::OnlyLater(why, _) => format!(
            "{} A later leader could have copied old entries without adding one, as in this history.",
            violation(layout, why)
        ),
        Occurrence::Impossible(why) => violation(layout, why),
        Occurrence::Unknown => {
            "It found neither a history nor a proof that there is none.".to_owned()
        }
    }
}

pub fn violation(layout: &Layout, violation: &Violation) -> String {
    let why = match *violation {
        Violation::FallingTerm { server, entry, before } => format!(
            "{} has {} after t{before}. A leader’s term is never below a term in its log.",
            layout.name(server),
            super::entry(layout, entry)
        ),
        // Two logs can differ in the shared entry itself only by its command.
        Violation::LogMatching { servers, entry, differ_at } if differ_at == entry.index => {
            format!(
                "{} have different commands in {}. A term’s leader writes only one entry at an index.",
                names(layout, &servers),
                super::entry(layout, entry)
            )
        }
        Violation::LogMatching { servers, entry, differ_at } => format!(
            "{} both have {}, so their logs must agree up to there. They differ at index {}.",
            names(layout, &servers),
            super::entry(layout, entry),
            layout.index(differ_at)
        ),
        Violation::TwoLeaders { servers, first_entries } => {
            let [one, other] = servers.map(|server| layout.name(server));
            let [first, second] = first_entries.map(|entry| layout.index(entry.index));
            format!(
                "term {} begins at index {first} on {one}, but at index {second} on {other}. That \
                 takes two leaders in one term.",
                first_entries[0].term
            )
        }
        Violation::NoMajority { term, last, votes, needed, until } => {
            let log = match last.term {
                Term(0) if layout.has_earlier_entries() => "none of the entries shown".to_owned(),
                Term(0) => "an empty log".to_owned(),
                _ => format!("a log that ended with {}", super::entry(layout, last)),
            };
            format!(
                "the leader of term {term} started with {log}. In any history up to term {until}, \
                 too many logs were more up to date by then. It got at most {}, and needed {needed}.",
                count(votes, "vote")
            )
        }
    };
    format!("{}: {why}", violation.property())
}

pub fn round(round: &Round) -> String {
    let Round { term, leader, voters, appended, copies, after } = round;
    let names = |servers: &[ServerId]| names(after.layout(), servers);
    let others: Vec<_> = voters.iter().copied().filter(|voter| voter != leader).collect();
    let votes = match others.len() {
        0 => "its own vote".to_owned(),
        number => format!("the {} of {}", plural(number, "vote", "votes"), names(&others)),
    };
    let mut text = format!("{} wins term {term} with {votes}.", after.name(*leader));
    if *appended > 0 {
        text += &format!(" It appends {}.", entry_count(*appended));
    }
    let mut followers = BTreeMap::<usize, Vec<ServerId>>::new();
    copies.iter().for_each(|(follower, end)| followers.entry(*end).or_default().push(*follower));
    for (end, followers) in followers.iter().rev() {
        let copy = plural(followers.len(), "copies", "copy");
        let end = after.layout().index(Index(*end as u64));
        text += &format!(" {} {copy} its log up to index {end}.", names(followers));
    }
    text
}
