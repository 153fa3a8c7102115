//! Sentences on who can win an election.

use super::names;
use crate::{Comparison, Election};
use raftbank_raft::base::ServerId;
use raftbank_text::{count, plural};
use std::cmp::Ordering;

/// Gives the short answer to "Who can win the next election?".
pub fn election_verdict(election: &Election) -> String {
    let names = |servers: &[ServerId]| names(election.logs.layout(), servers);
    let (winners, undecided) = (election.winners(), election.undecided());
    let certain = (!winners.is_empty()).then(|| format!("{} can win.", names(&winners)));
    let open = (!undecided.is_empty())
        .then(|| format!("Whether {} can win depends on the unknown logs.", names(&undecided)));
    let all = ServerId::first(election.logs.cluster_size() as u8);
    let running = all.filter(|server| !election.is_down(*server)).count();
    match (certain, open) {
        (None, None) if running < election.logs.majority() => {
            "Nobody can win, because no majority is running.".to_owned()
        }
        (None, None) => "No server with a known log can win.".to_owned(),
        (certain, open) => certain.into_iter().chain(open).collect::<Vec<_>>().join(" "),
    }
}

/// Summarizes an election, as in `S4 gets 2 votes. It needs 3.`
pub fn tally(election: &Election, candidate: ServerId) -> String {
    let (name, needed) = (election.logs.name(candidate), election.logs.majority());
    let known = election.voters(candidate).len();
    match election.unknown_voters().len() {
        _ if election.is_down(candidate) => format!("{name} is down."),
        0 => format!("{name} gets {}. It needs {needed}.", count(known, "vote")),
        more => format!("{name} gets {known} to {} votes. It needs {needed}.", known + more),
    }
}

/// Names the servers that vote for a candidate, and explains why the others refuse.
pub fn votes(election: &Election, candidate: ServerId) -> String {
    let names = |servers: &[ServerId]| names(election.logs.layout(), servers);
    let (name, unknown) = (election.logs.name(candidate), election.unknown_voters());
    let mut sentences = vec![match election.voters(candidate).as_slice() {
        [] => return "A server that is down neither votes nor starts an election.".to_owned(),
        [_] if unknown.is_empty() => format!("Only {name} itself votes for {name}."),
        [_] => format!("{name} votes for itself."),
        voters => format!("{} vote for {name}.", names(voters)),
    }];

    // The refusals are grouped by the comparison that decided them.
    for (comparison, reason) in [
        (Comparison::OlderTerm, "last entry has an older term"),
        (Comparison::Length(Ordering::Less), "log ends in the same term, but is shorter"),
    ] {
        let ballots = election.ballots(candidate).into_iter();
        let refusals = ballots.filter(|ballot| ballot.comparison() == comparison);
        let voters: Vec<_> = refusals.map(|ballot| ballot.voter).collect();
        if !voters.is_empty() {
            let refuse = plural(voters.len(), "refuses", "refuse");
            sentences.push(format!("{} {refuse}, because {name}’s {reason}.", names(&voters)));
        }
    }
    if !election.down.is_empty() {
        let are = plural(election.down.len(), "is", "are");
        sentences.push(format!("{} {are} down.", names(election.down)));
    }
    if !unknown.is_empty() {
        sentences.push(format!("How {} would vote is unknown.", names(&unknown)));
    }
    sentences.join(" ")
}
