//! Formats the lab's answers as sentences, for both the page and the terminal.

use crate::{Comparison, Exchange, Logs, Occurrence, Repair, Reply, Round, Safety, Violation};
use raftbank_raft::Position;
use raftbank_raft::base::{ServerId, Term};
use raftbank_text::{count, count_irregular, list_or_nobody, plural};
use std::cmp::Ordering;
use std::collections::BTreeMap;

/// Formats an entry, as in `t2 at index 3`.
pub fn entry(entry: Position) -> String {
    format!("t{} at index {}", entry.term, entry.index)
}

/// Formats a run of entries, as in `t2 at index 3–5`.
pub fn stretch([first, last]: [Position; 2]) -> String {
    if first == last { entry(first) } else { format!("{}–{}", entry(first), last.index) }
}

/// Lists servers, as in `S1, S2 and S3`, or gives `nobody`.
pub fn names(servers: &[ServerId]) -> String {
    list_or_nobody(servers)
}

pub fn assumption(logs: &Logs) -> String {
    let term = logs.highest_term();
    format!("All servers have just restarted in term {term}, the highest in these logs.")
}

/// Summarizes an election, as in `S4 gets 2 votes. It needs 3.`
pub fn tally(logs: &Logs, candidate: ServerId) -> String {
    let votes = count(logs.voters(candidate).len(), "vote");
    format!("{candidate} gets {votes}. It needs {}.", logs.majority())
}

/// Names the servers that vote for a candidate, and explains why the others refuse.
pub fn votes(logs: &Logs, candidate: ServerId) -> String {
    let mut sentences = vec![match logs.voters(candidate).as_slice() {
        [_] => format!("Only {candidate} itself votes for {candidate}."),
        voters => format!("{} vote for {candidate}.", names(voters)),
    }];
    for (comparison, reason) in [
        (Comparison::OlderTerm, "last entry has an older term"),
        (Comparison::Length(Ordering::Less), "log ends in the same term, but is shorter"),
    ] {
        let refusals = logs.ballots(candidate).filter(|it| it.comparison() == comparison);
        let voters: Vec<_> = refusals.map(|ballot| ballot.voter).collect();
        if !voters.is_empty() {
            let refuse = plural(voters.len(), "refuses", "refuse");
            sentences.push(format!("{} {refuse}, because {candidate}’s {reason}.", names(&voters)));
        }
    }
    sentences.join(" ")
}

pub fn safe_entries(safety: &Safety) -> String {
    match safety.index().0 {
        0 => "No entry is safe.".to_owned(),
        index => format!("The safe entries end at index {index}."),
    }
}

/// Explains why a question that relies on Log Matching has no answer.
pub fn no_answer(why: &Violation) -> String {
    format!("This question has no answer, because these logs cannot occur. {}", violation(why))
}

/// Explains why some entries are safe, or who can overwrite them. `future` is the result of
/// [`Safety::overwrite`].
pub fn fate(logs: &Logs, entries: [Position; 2], future: Option<&[Round]>) -> String {
    let (entry, holders) = (stretch(entries), logs.holders(entries[0]).len());
    let Some((last, earlier)) = future.and_then(<[Round]>::split_last) else {
        return format!("Every server that can ever lead has {entry}, so nobody can overwrite it.");
    };
    let leader = last.leader;
    let copies = format!("{entry} is in {holders} of {} logs", logs.size());
    match earlier {
        [] => format!("{copies}. But {leader} can win without it, and then overwrite it."),
        _ => format!(
            "{copies}, and {leader} cannot win now. But other leaders can truncate its voters’ \
             logs. Then {leader} wins, and overwrites it."
        ),
    }
}

/// Gives the short answer to "Can these logs occur?".
pub fn verdict(occurrence: &Occurrence) -> String {
    let verdict = match occurrence {
        Occurrence::Possible(_) => "Yes, they can occur.",
        Occurrence::OnlyLater(..) => "Only after a later election.",
        Occurrence::Impossible(Violation::NoMajority { until, .. }) => {
            return format!("No, not by term {until}.");
        }
        Occurrence::Impossible(_) => "No, they cannot occur.",
        Occurrence::Unknown => "The lab cannot tell.",
    };
    verdict.to_owned()
}

pub fn reason(occurrence: &Occurrence) -> String {
    match occurrence {
        Occurrence::Possible(history) if history.is_empty() => {
            "Every cluster starts with empty logs.".to_owned()
        }
        Occurrence::Possible(_) => "Here is one history that ends with these logs.".to_owned(),
        Occurrence::OnlyLater(why, _) => format!(
            "{} A later leader could have copied old entries without adding one, as in this history.",
            violation(why)
        ),
        Occurrence::Impossible(why) => violation(why),
        Occurrence::Unknown => {
            "It found neither a history nor a proof that there is none.".to_owned()
        }
    }
}

pub fn violation(violation: &Violation) -> String {
    let why = match *violation {
        Violation::FallingTerm { server, entry: found, before } => format!(
            "{server} has {} after t{before}. A leader’s term is never below a term in its log.",
            entry(found)
        ),
        Violation::LogMatching { servers: [one, other], entry: found, differ_at } => format!(
            "{one} and {other} both have {}, so their logs must agree up to there. They differ at \
             index {differ_at}.",
            entry(found)
        ),
        Violation::TwoLeaders { servers: [one, other], first_entries: [first, second] } => format!(
            "term {} begins at index {} on {one}, but at index {} on {other}. That takes two \
             leaders in one term.",
            first.term, first.index, second.index
        ),
        Violation::NoMajority { term, last, votes, needed, until } => {
            let log = match last.term {
                Term(0) => "an empty log".to_owned(),
                _ => format!("a log that ended with {}", entry(last)),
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
    let Round { term, leader, voters, appended, copies, .. } = round;
    let others: Vec<_> = voters.iter().copied().filter(|voter| voter != leader).collect();
    let mut text = match others.len() {
        0 => format!("{leader} wins term {term} with its own vote."),
        1 => format!("{leader} wins term {term} with the vote of {}.", names(&others)),
        _ => format!("{leader} wins term {term} with the votes of {}.", names(&others)),
    };
    if *appended > 0 {
        text += &format!(" It appends {}.", count_irregular(*appended, "entry", "entries"));
    }
    let mut followers = BTreeMap::<usize, Vec<ServerId>>::new();
    copies.iter().for_each(|(follower, end)| followers.entry(*end).or_default().push(*follower));
    for (end, followers) in followers.iter().rev() {
        let copy = plural(followers.len(), "copies", "copy");
        text += &format!(" {} {copy} its log up to index {end}.", names(followers));
    }
    text
}

pub fn rejections(repair: &Repair) -> String {
    let messages = count(repair.rejections(), "message");
    format!("{} rejects {messages} before it accepts one.", repair.follower)
}

/// Formats the fields of an AppendEntries.
pub fn request(exchange: &Exchange) -> String {
    let Position { term, index } = exchange.previous;
    let entries: Vec<_> = exchange.entries.iter().map(|term| format!("t{term}")).collect();
    format!("prevLogIndex {index}, prevLogTerm {term}, entries [{}]", entries.join(" "))
}

/// Describes how the follower handles an AppendEntries, and the leader the reply.
pub fn reply(repair: &Repair, exchange: &Exchange) -> String {
    let Repair { leader, follower, .. } = repair;
    let (index, added) = (exchange.previous.index, exchange.entries.len());
    let retry = format!("{leader} lowers nextIndex to {index}.");
    let deleted = match exchange.reply {
        Reply::TooShort => {
            return format!("{follower} rejects it: it has no entry {index}. {retry}");
        }
        Reply::OtherTerm(term) => {
            return format!("{follower} rejects it: its entry {index} has term {term}. {retry}");
        }
        Reply::Accepted { deleted } => deleted,
    };
    let entries = |number| count_irregular(number, "entry", "entries");
    let is_longer = exchange.after[*follower].len() > exchange.after[*leader].len();
    let change = match (deleted, added) {
        (0, 0) if is_longer => {
            "keeps its extra entries: nothing conflicts with them yet".to_owned()
        }
        (0, 0) => "has nothing to add".to_owned(),
        (0, _) => format!("appends {}", entries(added)),
        _ => format!("deletes {} and appends {added}", entries(deleted)),
    };
    let new = match exchange.is_new_entry {
        true => format!("{leader} has appended its first entry of term {}. ", repair.term),
        false => String::new(),
    };
    let matched = index.0 + added as u64;
    let progress = format!("matchIndex becomes {matched}, and nextIndex {}.", matched + 1);
    format!("{new}{follower} accepts, and {change}. {progress}")
}
