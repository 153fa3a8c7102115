//! Sentences on which entries are safe, which means that no future leader can overwrite them. A
//! pair of positions is the first and the last of a run of entries that share their fate.

use super::stretch;
use crate::{Logs, Round, Safety, SafetyVerdict};
use raftbank_raft::Position;

pub fn safe_entries(safety: &Safety) -> String {
    let logs = &safety.logs;
    let index = logs.layout().index(safety.index());
    let is_exact = logs
        .distinct_entries()
        .iter()
        .all(|entry| safety.verdict(*entry) != SafetyVerdict::Unknown);
    let none = if logs.layout().has_earlier_entries() { "No entry shown" } else { "No entry" };
    match (safety.index().0, is_exact) {
        (0, true) => format!("{none} is safe."),
        (0, false) => format!("{none} is known to be safe."),
        (_, true) => format!("The safe entries end at index {index}."),
        (_, false) => format!("The entries that are known to be safe end at index {index}."),
    }
}

/// Explains why some entries are safe, or who can overwrite them. `future` is the result of
/// [`Safety::overwrite`].
pub fn fate(logs: &Logs, entries: [Position; 2], future: Option<&[Round]>) -> String {
    let (entry, holders) = (stretch(logs.layout(), entries), logs.holders(entries[0]).len());
    let Some((last, earlier)) = future.and_then(<[Round]>::split_last) else {
        return format!("Every server that can ever lead has {entry}, so nobody can overwrite it.");
    };
    let leader = logs.name(last.leader);
    let known = if logs.is_whole_cluster() { "" } else { "known " };
    let copies = format!("{entry} is in {holders} of {} {known}logs", logs.size());
    match earlier {
        [] => format!("{copies}. But {leader} can win without it, and then overwrite it."),
        _ => format!(
            "{copies}, and {leader} cannot win now. But other leaders can truncate its voters’ \
             logs. Then {leader} wins, and overwrites it."
        ),
    }
}

/// Extends [`fate`]: says whether the entries may have been applied, and can still be committed.
pub fn outlook(safety: &Safety, entries: [Position; 2]) -> String {
    let (logs, [first, _]) = (&safety.logs, entries);
    let past = match safety.verdict(first) {
        SafetyVerdict::Safe if is_committed(logs, entries[1]) => {
            return format!("{} A server may have applied it.", fate(logs, entries, None));
        }
        SafetyVerdict::Safe => return fate(logs, entries, None),
        SafetyVerdict::Overwritable => format!(
            "{} So no server can have applied it.",
            fate(logs, entries, safety.overwrite(first).as_deref())
        ),
        SafetyVerdict::Unknown => format!(
            "{} is in {} of {} known logs. The lab cannot tell whether it is safe without the others.",
            stretch(logs.layout(), entries),
            logs.holders(first).len(),
            logs.size()
        ),
    };
    match (safety.committer(first), safety.can_be_committed(first)) {
        (Some(leader), _) => format!("{past} {} can still lead and commit it.", logs.name(leader)),
        (None, Some(_)) => format!("{past} It can never be committed: no future leader has it."),
        (None, None) => past,
    }
}

/// Whether an entry is, or precedes, one of the highest term that a majority has. Only that term's
/// leader can have made the copies, so it has committed both.
fn is_committed(logs: &Logs, entry: Position) -> bool {
    let commits = |later: &Position| {
        let holders = logs.holders(*later);
        later.term == logs.current_term()
            && later.index >= entry.index
            && holders.len() >= logs.majority()
            && logs.holders(entry).contains(&holders[0])
    };
    logs.distinct_entries().iter().any(commits)
}
