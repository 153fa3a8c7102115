//! Sentences on what a follower does with one AppendEntries.

use super::{entry_count, log_change, term_list};
use crate::{AppendEntries, Delivery, Reply};
use raftbank_raft::base::Index;

/// Gives the short answer to "What does a follower do with an AppendEntries?".
pub fn delivery_verdict(delivery: &Delivery) -> String {
    let follower = delivery.after.name(delivery.follower);
    match (delivery.reply, delivery.appended) {
        (Some(Reply::Accepted { .. }), 0) => format!("{follower} accepts it, and keeps its log."),
        (Some(Reply::Accepted { deleted }), appended) => {
            format!("{follower} accepts it. It {}.", log_change(deleted, appended))
        }
        _ => format!("{follower} rejects it, and keeps its log."),
    }
}

/// Goes through the receiver rules that apply.
pub fn delivery_reason(message: &AppendEntries, delivery: &Delivery) -> String {
    let (index, own_term) = (message.prev_log_index, delivery.follower_term);
    let mut sentences = match delivery.reply {
        None => vec![format!("It is in term {own_term} or later, so the sender is out of date.")],
        Some(Reply::TooShort) => vec![format!("It has no entry {index}.")],
        Some(Reply::OtherTerm(term)) => {
            vec![format!("Its entry {index} has term {term}, not {}.", message.prev_log_term)]
        }
        Some(Reply::Accepted { deleted }) => acceptance(message, delivery, deleted),
    };
    match message.term {
        Some(term) if term > own_term => sentences.push(format!("Its term is {term} afterwards.")),
        None if delivery.is_accepted() => {
            sentences.push("This assumes that the message’s term is not out of date.".to_owned());
        }
        _ => {}
    }
    sentences.join(" ")
}

/// Explains an accepted message: the consistency check, the change to the log, and commitIndex.
fn acceptance(message: &AppendEntries, delivery: &Delivery, deleted: usize) -> Vec<String> {
    let (index, term) = (message.prev_log_index, message.prev_log_term);
    let end = index + message.entries.len() as i64;
    let mut sentences = vec![match delivery.previous {
        Index(0) if delivery.after.layout().has_earlier_entries() => {
            format!("Its entry {index} is not shown, and is assumed to match.")
        }
        Index(0) => "The message starts at the beginning of the log.".to_owned(),
        _ => format!("Its entry {index} has term {term}, which matches."),
    }];
    if deleted > 0 {
        let conflict = end - delivery.appended as i64 + 1;
        sentences.push(format!("Its entry {conflict} conflicts, so it deletes from there on."));
    } else if delivery.kept > 0 {
        let kept = entry_count(delivery.kept);
        sentences.push(format!("Nothing conflicts, so it keeps its {kept} after index {end}."));
    }
    sentences.push(format!("Its log is now {}.", term_list(&delivery.after[delivery.follower])));
    sentences.extend(delivery.commit_index.map(|limit| {
        let is_capped = message.leader_commit != Some(limit);
        let why = if is_capped { "the last index that the message covers" } else { "leaderCommit" };
        format!("If its commitIndex is below {limit}, it rises to {limit}, {why}.")
    }));
    sentences
}
