//! Side-by-side differences of two branches of a run: two diagrams on one timeline, and a table of
//! their differences in the sidebar.
//!
//! A branch begins where the user acts in the past. It shares its parent's history up to that
//! moment.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::features::logs::role;
use crate::model::queries;
use crate::model::queries::action_text::{self, branch_name};
use crate::model::standing::BankChain;
use crate::model::workspace::requests::{RequestSummary, pending, refused_requests};
use raftbank_bank::base::{Index, Span, Time};
use raftbank_sim::sim::history::{Branch, BranchId, Branches};
use raftbank_sim::sim::{Simulation, World};
use raftbank_text::count;

/// Minimum extra time without a leader that the summary mentions.
const LEADERLESS_MIN: Span = Span::ms(10);

/// View model of two branches shown side by side.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Differences {
    pub branches: [(BranchId, String); 2],
    /// The headings of the table's two columns.
    pub short_names: [String; 2],
    /// Index in `branches` of the viewed branch.
    pub viewed: usize,
    /// A summary of the differences, in a sentence or two.
    pub text: String,
    pub rows: Vec<Difference>,
}

/// A quantity that differs, with its value in each branch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Difference {
    pub label: String,
    pub values: [String; 2],
    /// The request that each value describes, if any.
    pub requests: [Option<RequestSummary>; 2],
}

impl Differences {
    /// Compares the two displayed branches. Returns `None` if only one is displayed.
    pub(crate) fn of(branches: &Branches) -> Option<Self> {
        let mut pair = [branches.viewed(), branches.compared()?];
        pair.sort_by_key(|branch| branch.id());
        let viewed = usize::from(pair[1].id() == branches.viewed().id());
        let rows = rows(pair.map(Branch::shown));
        let text =
            if rows.is_empty() { "Nothing differs yet.".to_owned() } else { summarize(pair) };
        let names = pair.map(|branch| (branch.id(), branch.name().to_owned()));
        Some(Self { branches: names, short_names: pair.map(short_name), viewed, text, rows })
    }
}

/// Summarizes how the forked branch differs from its parent: time without a leader, and committed
/// blocks.
fn summarize(pair: [&Branch; 2]) -> String {
    let [one, other] = pair;
    let forked_from =
        |branch: &Branch, from: &Branch| branch.fork().is_some_and(|fork| fork.parent == from.id());
    let (new, old) = if forked_from(one, other) { (one, other) } else { (other, one) };
    let name = short_name(new);
    let since = new.fork().map_or(Time::ZERO, |fork| fork.at);
    let pause = without_leader(new, since).0.saturating_sub(without_leader(old, since).0);
    // These are the two committed heights. The match below takes their difference.
    let [ahead, behind] =
        [new, old].map(|branch| BankChain::of(branch.shown()).height().0 as usize);

    // A long pause gets a sentence of its own, which comes first and names the branch.
    let is_long = Span(pause) >= LEADERLESS_MIN;
    let subject = if is_long { "It".to_owned() } else { format!("“{name}”") };
    let chain = match (ahead.saturating_sub(behind), behind.saturating_sub(ahead)) {
        (0, 0) => match first_difference(new.shown(), old.shown()) {
            Some(index) => format!("The committed blocks differ from block\u{a0}{index} on."),
            None => "Both have the same committed blocks.".to_owned(),
        },
        (0, behind) => format!("{subject} is {} behind.", count(behind, "block")),
        (ahead, _) => format!("{subject} is {} ahead.", count(ahead, "block")),
    };
    if !is_long {
        return chain;
    }
    let longer = if without_leader(old, since) == Span(0) { "" } else { " longer" };
    let ms = pause / 1000;
    format!("In “{name}”, the bank had no leader for {ms}\u{a0}ms{longer}. {chain}")
}

/// Returns a branch's name. One that is named after its first action leaves the time out.
fn short_name(branch: &Branch) -> String {
    let fork_turn = branch.fork().map(|fork| fork.turn);
    let mut actions = (0..).zip(branch.history().tip().world().actions());
    match actions.find(|(before, next)| Some(before + next.after_steps) == fork_turn) {
        Some((_, first)) if branch.name() == branch_name(&first.action, first.at) => {
            action_text::name(&first.action)
        }
        _ => branch.name().to_owned(),
    }
}

/// Returns a branch's total time without a leader, from `since` to the displayed moment.
fn without_leader(branch: &Branch, since: Time) -> Span {
    let now = branch.shown().world().now();
    let periods = branch.history().leader_spans().iter().map(|period| period.span);
    let mut periods: Vec<(Time, Time)> =
        periods.map(|span| (span.from.max(since), span.until.unwrap_or(now).min(now))).collect();
    periods.sort();

    // Leaders may overlap, so only the gaps count. An empty period at the end closes the last gap.
    let (mut led_until, mut gaps) = (since, 0);
    for (from, until) in periods.into_iter().chain([(now, now)]) {
        gaps += from.min(now).0.saturating_sub(led_until.0);
        led_until = led_until.max(until);
    }
    Span(gaps)
}

/// Returns the first index at which the two committed chains have different blocks.
fn first_difference(one: &Simulation, other: &Simulation) -> Option<Index> {
    let (one, other) = (BankChain::of(one), BankChain::of(other));
    let low = one.base().max(other.base()).0;
    let mut indexes = (low..=one.height().min(other.height()).0).map(Index);
    indexes.find(|index| one.block(*index) != other.block(*index))
}

/// Builds a table row for each difference in term, committed blocks, balances, requests and server
/// states.
fn rows(pair: [&Simulation; 2]) -> Vec<Difference> {
    let worlds = pair.map(Simulation::world);
    let committed = pair.map(BankChain::of);
    let row = |label: String, values| Difference { label, values, requests: [None; 2] };
    let or_dash = |text: Option<String>| text.unwrap_or_else(|| "–".to_owned());
    let term = |world: &World| or_dash(world.view().latest_term().map(|term| term.to_string()));

    // Every quantity gets a row first. Those that agree are removed at the end.
    let mut rows = vec![
        row("Term".to_owned(), worlds.map(term)),
        row("Committed blocks".to_owned(), committed.map(|chain| chain.height().to_string())),
    ];
    for client in queries::client_ids(worlds[0]) {
        let balances = committed.map(|chain| chain.balance(client.account()));
        let balances = balances.map(|balance| or_dash(balance.map(|amount| amount.to_string())));
        rows.push(row(client.to_string(), balances));
    }
    rows.push(row("Pending requests".to_owned(), worlds.map(|world| pending(world).to_string())));
    let refused = worlds.map(refused_requests);
    for client in queries::client_ids(worlds[0]) {
        let requests = refused.each_ref().map(|refused| {
            let newest = refused.iter().rfind(|(_, state)| state.request.id.client == client);
            newest.map(|(_, state)| RequestSummary::of(state))
        });
        let values = requests.map(|request| or_dash(request.map(|summary| summary.text())));
        rows.push(Difference { requests, ..row(format!("{client}’s last refusal"), values) });
    }
    for (id, _) in worlds[0].nodes() {
        rows.push(row(id.to_string(), worlds.map(|world| role(world, id))));
    }
    rows.retain(|row| row.values[0] != row.values[1]);
    rows
}
