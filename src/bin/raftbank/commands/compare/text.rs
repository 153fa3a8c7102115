//! The result of `raftbank compare` as a table. Its two *sides* are Raft and another protocol,
//! usually Bitcoin's longest-chain rule, which got the same actions.

use crate::support::terminal::outln;
use raftbank::bank::Operation;
use raftbank::base::Time;
use raftbank::nakamoto::{Comparison, Power, Protocol, Record, Summary};
use raftbank_text::{count, thousands};

/// The most reversals, and the most skipped actions, that are listed.
const LISTED_MAX: usize = 10;

const COLUMN_MIN: usize = 15;

/// Prints the settings, both sides' figures, and the lists of what differed.
pub(super) fn print(comparison: &Comparison) {
    let settings = comparison.settings();
    let end = comparison.now();
    let sides = [("Raft", comparison.raft()), (settings.protocol().title(), comparison.other())];
    outln!("The same actions until {end}.");
    if settings.protocol() == Protocol::LongestChain {
        let depth = count(settings.confirmations() as usize, "confirmation");
        let interval = settings.interval();
        outln!("The longest chain has a block interval of {interval}, and waits for {depth}.");
    }

    // The table has a column for each side, and both are as wide as the widest figure needs.
    let summaries = sides.map(|(_, record)| record.summary(end));
    let [raft, other] = summaries.each_ref().map(rows);
    let widest = raft.iter().chain(&other).map(|(_, value)| value.chars().count()).max();
    let width = COLUMN_MIN.max(widest.unwrap_or_default() + 2);
    outln!("\n{:<30}{:>width$}{:>width$}", "", sides[0].0, sides[1].0);
    for ((label, raft), (_, other)) in raft.into_iter().zip(other) {
        outln!("{label:<30}{raft:>width$}{other:>width$}");
    }

    // The rest explains the figures: where the input differed, and which payments were undone.
    if let held_back @ 1.. = comparison.held_back(end) {
        outln!(
            "\nRaft's clients had too many requests waiting, so only the other side got {} of the load.",
            count(held_back, "payment")
        );
    }
    for ((name, record), summary) in sides.into_iter().zip(summaries) {
        print_list(&format!("{name} reversed:"), &reversals(record, end));
        if !summary.servers_agree {
            let heading = format!("{name}: the servers have different balances at the end.");
            print_list(&heading, &balances(record, end));
        }
    }
    let skipped = comparison.skipped().iter();
    let skipped: Vec<_> = skipped.map(|skip| format!("{}  {}", skip.at, skip.action)).collect();
    print_list("Only Raft had these actions:", &skipped);
}

/// Returns the label and the figure of each row in one side's column.
fn rows(summary: &Summary) -> Vec<(String, String)> {
    let counts = [
        ("payments confirmed", summary.confirmed),
        ("  reversed afterwards", summary.reversed),
        ("  reversed, and paid again", summary.paid_again),
        ("  missing from the best chain", summary.at_risk),
        ("payments refused", summary.refused),
        ("payments pending", summary.pending),
        ("blocks mined", summary.blocks),
        ("  stale", summary.stale_blocks),
    ];
    let mut rows: Vec<_> =
        counts.map(|(label, number)| (label.to_owned(), thousands(number as u64))).into();
    let wait = summary.median_wait.map_or("none".to_owned(), raftbank::why::took);
    rows.push(("median time to confirm".to_owned(), wait));
    rows.push(("hashes computed".to_owned(), thousands(summary.hashes)));
    for (name, amount) in summary.balances.iter() {
        rows.push((format!("balance of {name}"), thousands(*amount)));
    }
    rows
}

/// Describes each payment that was confirmed and then undone.
fn reversals(record: &Record, end: Time) -> Vec<String> {
    let reversals = record.requests(end).iter().filter_map(|request| {
        let Operation::Transfer { to, amount } = request.operation else { return None };
        let confirmed = request.confirmed(end)?;
        let reversed = request.reversed(end)?;
        let id = &request.id;
        Some(format!("{id}, {amount} to {to}: confirmed at {confirmed}, reversed at {reversed}"))
    });
    reversals.collect()
}

fn balances(record: &Record, end: Time) -> Vec<String> {
    let running = record.servers(end).filter(|(_, state)| state.power == Power::Up);
    let lines = running.map(|(id, state)| {
        let balances: Vec<_> =
            state.balances.iter().map(|(name, amount)| format!("{name} {amount}")).collect();
        format!("{id}: {}", balances.join(", "))
    });
    lines.collect()
}

fn print_list(heading: &str, lines: &[String]) {
    if !lines.is_empty() {
        outln!("\n{heading}");
    }
    lines.iter().take(LISTED_MAX).for_each(|line| outln!("  {line}"));
    if lines.len() > LISTED_MAX {
        outln!("  and {} more", lines.len() - LISTED_MAX);
    }
}
