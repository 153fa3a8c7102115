//! Sentences on how a leader repairs a follower's log.

use super::{log_change, no_answer, term_list};
use crate::{Backup, Exchange, Logs, Repair, RepairError, Reply};
use raftbank_raft::Position;
use raftbank_raft::base::Index;
use raftbank_text::{count, sentence};

pub fn rejections(repair: &Repair) -> String {
    let name = repair.exchanges.first().map(|exchange| exchange.after.name(repair.follower));
    let follower = name.unwrap_or_else(|| repair.follower.to_string());
    match repair.rejections() {
        0 => format!("{follower} accepts the first message."),
        number => format!("{follower} rejects {} before it accepts one.", count(number, "message")),
    }
}

/// Explains why there is no repair to show.
pub fn no_repair(logs: &Logs, error: &RepairError) -> String {
    match error {
        RepairError::Inconsistent(why) => no_answer(logs.layout(), why),
        RepairError::NoSuchServer(server) => format!("There is no log for {}.", logs.name(*server)),
        RepairError::NotElectable(server) => format!(
            "{} cannot win the next election in a cluster of {}, so it repairs nobody.",
            logs.name(*server),
            logs.cluster_size()
        ),
        RepairError::SameServer => sentence(&error.to_string()),
    }
}

/// Formats the fields of an AppendEntries.
pub fn request(exchange: &Exchange) -> String {
    let (layout, Position { term, index }) = (exchange.after.layout(), exchange.previous);
    // If the exercise's logs begin at a later index, the term of the entry before them is unknown.
    let is_shown = index > Index(0) || !layout.has_earlier_entries();
    let term = if is_shown { term.to_string() } else { "not shown".to_owned() };
    let (index, entries) = (layout.index(index), term_list(&exchange.entries));
    format!("prevLogIndex {index}, prevLogTerm {term}, entries {entries}")
}

/// Describes how the follower handles an AppendEntries, and the leader the reply. `backup` is the
/// rule with which the repair was made.
pub fn reply(repair: &Repair, exchange: &Exchange, backup: Backup) -> String {
    let (logs, added) = (&exchange.after, exchange.entries.len());
    let Reply::Accepted { deleted } = exchange.reply else {
        return rejection(repair, exchange, backup);
    };
    let change = match (deleted, added) {
        (0, 0) if logs[repair.follower].len() > logs[repair.leader].len() => {
            "keeps its extra entries, because nothing conflicts with them yet".to_owned()
        }
        (0, 0) => "has nothing to add".to_owned(),
        _ => log_change(deleted, added),
    };
    let [leader, follower] = [repair.leader, repair.follower].map(|server| logs.name(server));
    let new = if exchange.is_new_entry {
        format!("{leader} has appended its first entry of term {}. ", repair.term)
    } else {
        String::new()
    };
    let matched = logs.layout().index(exchange.previous.index) + added as i64;
    let progress = format!("matchIndex becomes {matched}, and nextIndex {}.", matched + 1);
    format!("{new}{follower} accepts it. It {change}. {progress}")
}

/// Says why the follower rejects a message, and where the leader tries next. With fast backup, the
/// follower also reports where its conflicting term begins or its log ends.
fn rejection(repair: &Repair, exchange: &Exchange, backup: Backup) -> String {
    let (logs, previous) = (&exchange.after, exchange.previous.index.0 as usize);
    let (own, other) = (&logs[repair.leader], &logs[repair.follower]);
    let shown = |index: usize| logs.layout().index(Index(index as u64));
    let [leader, follower] = [repair.leader, repair.follower].map(|server| logs.name(server));
    let (index, retry) = (shown(previous), backup.retry_after(own, other, previous));
    let why = match (exchange.reply, backup) {
        (Reply::OtherTerm(term), Backup::Fast) => {
            let first = shown(other.partition_point(|earlier| *earlier < term) + 1);
            format!("its entry {index} has term {term}, which begins at index {first}")
        }
        (Reply::OtherTerm(term), _) => format!("its entry {index} has term {term}"),
        (_, Backup::Fast) => format!("its log ends at index {}", shown(other.len())),
        _ => format!("it has no entry {index}"),
    };
    let rule = match (exchange.reply, backup) {
        (Reply::OtherTerm(term), Backup::Fast) if own[..retry].last() == Some(&term) => {
            format!(", just after its own last entry of term {term}")
        }
        _ => String::new(),
    };
    let next_index = shown(retry + 1);
    format!("{follower} rejects it: {why}. {leader} lowers nextIndex to {next_index}{rule}.")
}
