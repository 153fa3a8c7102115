//! Formats the lab's answers as sentences, for both the page and the terminal.
//!
//! A function that is given the logs, or an answer that holds them, uses the names and the indexes
//! that the user typed. The others write S1, S2 and so on, and count from index 1.

mod append;
mod commit;
mod election;
mod occurrence;
mod repair;
mod safety;

pub use append::{delivery_reason, delivery_verdict};
pub use commit::{commit_reason, commit_verdict, no_commit};
pub use election::{election_verdict, tally, votes};
pub use occurrence::{no_answer, reasons, round, size_caveat, verdict, violation};
pub use repair::{no_repair, rejections, reply, request};
pub use safety::{fate, outlook, safe_entries};

use crate::{Layout, Logs, Notation, Table};
use raftbank_raft::Position;
use raftbank_raft::base::{ServerId, Term};
use raftbank_text::{count, count_irregular, list, list_or_nobody, plural};

/// Formats an entry, as in `t2 at index 3`.
pub(crate) fn entry(layout: &Layout, entry: Position) -> String {
    format!("t{} at index {}", entry.term, layout.index(entry.index))
}

/// Formats a run of entries, as in `t2 at index 3–5`.
pub fn stretch(layout: &Layout, [first, last]: [Position; 2]) -> String {
    let start = entry(layout, first);
    if first == last { start } else { format!("{start}–{}", layout.index(last.index)) }
}

/// Lists servers, as in `S1, S2 and S3`, or gives `nobody`.
pub fn names(layout: &Layout, servers: &[ServerId]) -> String {
    list_or_nobody(servers.iter().map(|server| layout.name(*server)))
}

/// States the assumption of the questions on elections, safety and histories.
pub fn assumption(logs: &Logs) -> String {
    let term = logs.current_term();
    let highest = if term == logs.highest_term() { "in these logs" } else { "current term given" };
    format!("All servers have just restarted in term {term}, the highest {highest}.")
}

/// States the cluster's size, and what is assumed about the logs and entries that are not shown.
pub fn cluster(logs: &Logs) -> String {
    let (layout, unknown) = (logs.layout(), logs.unknown_servers());
    let (servers, majority) = (count(logs.cluster_size(), "server"), logs.majority());
    let mut text = match layout.cluster_size() {
        Some(_) => format!("The cluster has {servers}, so a majority is {majority}."),
        None => format!("The answers assume a cluster of {servers}, so a majority is {majority}."),
    };
    if !unknown.is_empty() {
        let logs = plural(unknown.len(), "log", "logs");
        let are = plural(unknown.len(), "is", "are");
        let names = names(layout, &unknown);
        text += &format!(" The {logs} of {names} {are} unknown, with no higher term.");
    }
    if layout.has_earlier_entries() {
        let first = layout.first_index();
        text += &format!(" All servers are assumed to have the same entries before index {first}.");
    }
    text
}

/// Says how a text was read.
pub fn reading(table: &Table) -> String {
    let meaning = match table.notation {
        Notation::Terms => "each number is a term",
        Notation::Digits => "each digit is a term",
        Notation::Heading => "the first row holds the indexes",
        Notation::Named => "only the rows with a name are logs",
        Notation::IndexTerm => "each entry is an index, then a term",
        Notation::TermIndex => "each entry is a term, then an index",
        Notation::TermCommand => "each entry is a term and a command",
        Notation::TermCount => "each entry is a term, then its number within that term",
        Notation::Footer => "the last row is no log",
    };
    let (layout, givens) = (&table.layout, &table.givens);
    let (logs, first) = (count(table.rows.len(), "log"), layout.first_index());
    let mut text = format!("Read as {logs} from index {first}: {meaning}.");
    let leader = givens.leader.map(|leader| format!("{} leads", layout.name(leader)));
    let down = givens.down.iter().map(|server| format!("{} is down", layout.name(*server)));
    let terms = givens.current_terms.iter();
    let terms = terms.map(|(server, term)| format!("{} is in term {term}", layout.name(*server)));
    let notes: Vec<_> = leader.into_iter().chain(down).chain(terms).collect();
    if !notes.is_empty() {
        text += &format!(" Noted: {}.", list(notes));
    }
    if !table.unused.is_empty() {
        text +=
            &format!(" Not used: {}.", list(table.unused.iter().map(|note| format!("“{note}”"))));
    }
    text
}

fn entry_count(number: usize) -> String {
    count_irregular(number, "entry", "entries")
}

/// Formats terms, as in `[t1 t3]`.
fn term_list(terms: &[Term]) -> String {
    format!("[{}]", terms.iter().map(|term| format!("t{term}")).collect::<Vec<_>>().join(" "))
}

/// Describes a follower's change to its log, as in `deletes 2 entries and appends 3`.
fn log_change(deleted: usize, appended: usize) -> String {
    match deleted {
        0 => format!("appends {}", entry_count(appended)),
        _ => format!("deletes {} and appends {appended}", entry_count(deleted)),
    }
}
