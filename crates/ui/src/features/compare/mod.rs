//! Compare: one run under Raft and under the longest chain, on one timeline.
//!
//! The run is an in-memory copy, so the saved bank stays as it is. Every action goes to that Raft
//! run, and a [`Comparison`] derives the other side from it. The view reads both records at the
//! moment that the timeline shows.

mod blocks;
pub mod card;
pub mod clients;
#[cfg(target_arch = "wasm32")]
pub mod component;
mod lane;
mod options;
pub mod ring;
mod ruler;
mod story;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub use options::{CompareOptions, OptionsError, example_run};

use crate::base::{ServerId, Time, quote};
use crate::features::sidebar::Slot;
use crate::model::queries::{groups, members, votes_needed};
use crate::nakamoto::{BlockNumber, Comparison, Power, Protocol, Record, Summary};
use crate::sim::World;
use crate::sim::history::Branch;
use crate::text::time::format_time;
use clients::ClientCard;
use lane::Lane;
use raftbank_text::{count, list, thousands};
use ring::Ring;
use ruler::Ruler;
use story::Story;

/// The most skipped actions that the sidebar names.
const SKIPPED_MAX: usize = 4;

/// The view model of Compare.
#[derive(Clone, Debug, PartialEq)]
pub struct CompareView {
    pub options: CompareOptions,
    /// The name of the run, unless it is a copy of the user's bank or an unchanged prepared run.
    pub other_run: Option<String>,
    pub content: Content,
    /// The first screen's three actions.
    pub slots: [Slot; 3],
}

#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    /// The comparison is being computed, and has reached this fraction of the shown moment.
    Working(f64),
    /// The reason why this run cannot be compared.
    Refused(String),
    Ready(Box<Compared>),
}

/// Both sides at one moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Compared {
    ruler: Ruler,
    sides: [Side; 2],
    story: Story,
    totals: Vec<Total>,
    /// A sentence about the actions that only Raft had, if there are any.
    skipped: Option<String>,
    /// A sentence about the first violated invariant, if there is one.
    violation: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
struct Side {
    title: &'static str,
    rule: String,
    ring: Ring,
    lane: Lane,
    clients: Vec<ClientCard>,
}

/// A row of the sidebar's table.
#[derive(Clone, Debug, PartialEq)]
struct Total {
    label: &'static str,
    /// Each side's value, and whether it is a loss.
    values: [(String, bool); 2],
}

/// One side's record at the moment that is shown.
struct Moment<'a> {
    record: &'a Record,
    at: Time,
    /// `None` for Raft.
    protocol: Option<Protocol>,
    /// The tip of the chain in the main row.
    main: BlockNumber,
    summary: Summary,
}

impl Compared {
    /// Builds the view of a branch at its shown moment, with lanes that are `width` pixels wide.
    pub fn of(comparison: &Comparison, branch: &Branch, width: f64) -> Self {
        let (world, settings) = (branch.shown().world(), comparison.settings());
        let (at, groups) = (world.now().min(comparison.now()), groups(world));
        let ruler = Ruler::of(comparison, branch, at, width);
        let moments = [(comparison.raft(), None), (comparison.other(), Some(settings.protocol()))]
            .map(|(record, protocol)| Moment::new(record, at, protocol, &groups));
        let sides = moments.each_ref().map(|moment| Side {
            title: moment.protocol.map_or("Raft", Protocol::title),
            rule: rule(moment.protocol, settings.confirmations(), world),
            ring: Ring::of(moment, &groups),
            lane: Lane::of(moment, &ruler),
            clients: clients::cards(moment),
        });
        let story = Story::of(&moments, settings);
        let (skipped, violation) = (skipped(comparison, at), violation(comparison, branch, at));
        Self { ruler, sides, story, totals: totals(&moments), skipped, violation }
    }

    /// Returns the sentence that sums up the comparison.
    pub fn headline(&self) -> &str {
        &self.story.headline
    }
}

impl<'a> Moment<'a> {
    /// The main row follows the largest group of running servers. The longest chain may change sides
    /// often during a partition, and the rows would swap each time.
    fn new(
        record: &'a Record,
        at: Time,
        protocol: Option<Protocol>,
        groups: &[Vec<ServerId>],
    ) -> Self {
        let running = record.servers(at).filter(|(_, state)| state.power == Power::Up);
        let main = running.clone().max_by_key(|(id, state)| {
            let group = groups.iter().find(|group| group.contains(id));
            let size =
                running.clone().filter(|(id, _)| group.is_some_and(|it| it.contains(id))).count();
            let block = &record.block(state.tip).block;
            (block.term(), protocol.map(|_| size), block.height(), std::cmp::Reverse(state.tip))
        });
        let best = record.best(at).tip;
        let main = main.map(|(_, state)| state.tip);
        // Raft's main row always has the committed chain, even if no running server has.
        let main = main.filter(|tip| protocol.is_some() || record.is_ancestor(best, *tip));
        Self { record, at, protocol, main: main.unwrap_or(best), summary: record.summary(at) }
    }

    /// Iterates over the servers whose chain has this block, including those that are down.
    fn holders(&self, block: BlockNumber) -> impl Iterator<Item = ServerId> {
        let servers = self.record.servers(self.at);
        servers.filter(move |(_, state)| self.record.is_ancestor(block, state.tip)).map(|it| it.0)
    }
}

fn rule(protocol: Option<Protocol>, confirmations: u32, world: &World) -> String {
    match protocol {
        None => format!(
            "Only the leader mines. A block is committed at {} of {} copies.",
            votes_needed(world),
            members(world).voters().len()
        ),
        Some(Protocol::LongestChain) => format!(
            "Every server mines. A payment counts after {}.",
            count(confirmations as usize, "confirmation")
        ),
        Some(_) => "Every server executes payments as they arrive, and passes them on.".to_owned(),
    }
}

fn totals(moments: &[Moment; 2]) -> Vec<Total> {
    let row = |label, value: fn(&Summary) -> (String, bool)| Total {
        label,
        values: moments.each_ref().map(|moment| value(&moment.summary)),
    };
    vec![
        row("Median time to confirm", |it| {
            (it.median_wait.map_or("–".to_owned(), crate::why::took), false)
        }),
        row("Payments confirmed", |it| (thousands(it.confirmed as u64), false)),
        row("Confirmed, then reversed", |it| (thousands(it.reversed as u64), it.reversed > 0)),
        row("Payments pending", |it| (thousands(it.pending as u64), false)),
        row("Hashes computed", |it| (thousands(it.hashes), false)),
    ]
}

fn skipped(comparison: &Comparison, at: Time) -> Option<String> {
    let skipped: Vec<_> = comparison.skipped().iter().take_while(|it| it.at <= at).collect();
    let named = skipped.iter().take(SKIPPED_MAX);
    let named =
        named.map(|it| format!("{} at {}", quote(&it.action.to_string()), format_time(it.at)));
    let more =
        (skipped.len() > SKIPPED_MAX).then(|| format!("{} more", skipped.len() - SKIPPED_MAX));
    let all = list(named.chain(more));
    (!skipped.is_empty()).then(|| format!("Skipped, because only Raft has it: {all}."))
}

fn violation(comparison: &Comparison, branch: &Branch, at: Time) -> Option<String> {
    let raft = branch.shown().checkers().violations().next();
    let raft = raft
        .map(|it| format!("Under Raft, {} is violated. Workspace shows how.", it.property.title()));
    let other = comparison.violations().iter().find(|it| it.at <= at);
    raft.or(other.map(|it| format!("This is a bug in Raftbank: {it}.")))
}
