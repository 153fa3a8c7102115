//! Compare: one run under Raft and under Bitcoin's rule.
//!
//! The run is an in-memory copy, so the saved bank stays as it is. Every action goes to that Raft
//! run, and a [`Comparison`] derives the other side from it. The view reads both records at the
//! moment that is shown.
//!
//! Each side has a chain with one branch above it (`fork`, `partition`, `branch`, `blocks`,
//! [`grid`]), its totals, and its accounts (`clients`). The sidebar has a headline (`explanation`) and
//! its small print (`caveats`).

mod blocks;
mod branch;
pub(crate) mod card;
mod caveats;
mod clients;
#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
mod explanation;
mod fork;
pub(crate) mod grid;
mod options;
mod partition;
pub(crate) mod steps;
#[cfg(all(test, not(target_arch = "wasm32")))]
pub(super) mod tests;

pub(crate) use options::{CompareOptions, OptionsError, example_run};

use crate::features::diagram::controls::PayForm;
use crate::model::queries::actions::{Remedy, remedy};
use crate::model::queries::{groups, votes_needed};
use crate::model::standing::{Headline, members};
use crate::text::prose::number;
use clients::Account;
use explanation::Explanation;
use fork::Fork;
use grid::Grid;
use partition::Partitions;
use raftbank_bank::base::{ServerId, Time};
use raftbank_nakamoto::{BlockNumber, Comparison, Power, Protocol, Record};
use raftbank_sim::sim::{Simulation, World};
use raftbank_text::count;

/// The view model of Compare.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CompareView {
    pub options: CompareOptions,
    /// The name of the run, unless it is a copy of the user's bank or an unchanged example.
    pub other_run: Option<String>,
    pub content: Content,
    /// Whether a lesson's step shows it. The lesson then has the sidebar and the controls.
    pub is_in_lesson: bool,
    /// The open payment form.
    pub form: Option<PayForm>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Content {
    /// The comparison is being computed, and has reached this fraction of the shown moment.
    Working(f64),
    /// The reason why this run cannot be compared.
    Refused(String),
    Ready(Box<Compared>),
}

/// Both sides at one moment.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Compared {
    pub(crate) sides: [Side; 2],
    explanation: Explanation,
    /// The state of Raft's cluster, and the buttons that bring its servers back.
    cluster: String,
    remedies: Vec<Remedy>,
    caveats: Vec<String>,
    /// A sentence about the first violated invariant, if there is one.
    violation: Option<String>,
}

/// One half of Compare: the run under Raft, or under another rule. A `protocol` of `None` is Raft.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Side {
    title: &'static str,
    /// The rule in full, and in a few words.
    rule: (String, String),
    totals: Totals,
    pub grid: Grid,
    accounts: Vec<Account>,
}

/// One side's payments so far, as `raftbank compare` counts them.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Totals {
    /// The side's word for a payment that counts, such as `committed`.
    word: &'static str,
    confirmed: usize,
    reversed: usize,
}

/// One side's record at the moment that is shown.
struct Moment<'a> {
    record: &'a Record,
    at: Time,
    /// `None` for Raft.
    protocol: Option<Protocol>,
    /// The tip of the chain in the main row.
    main: BlockNumber,
    totals: Totals,
}

impl Compared {
    /// Builds the view of a run at its present moment, for a picture that is `width` pixels wide.
    pub(crate) fn of(comparison: &Comparison, run: &Simulation, width: f64) -> Self {
        // Both sides are read at the run's present moment, or earlier if the comparison has not got
        // that far.
        let (world, settings) = (run.world(), comparison.settings());
        let (at, groups) = (world.now().min(comparison.now()), groups(world));
        let moments = [(comparison.raft(), None), (comparison.other(), Some(settings.protocol()))]
            .map(|(record, protocol)| Moment::new(record, at, protocol, &groups));
        let partitions = Partitions::of(comparison, at, &groups);
        let forks = moments.each_ref().map(|moment| Fork::of(moment, &partitions));
        let explanation = Explanation::of(&moments, &forks, settings, world);
        let setting = branch::Setting {
            width,
            voters: members(world).voters().len(),
            groups: &groups,
            has_load: world.load().is_on(),
        };
        let sides = [0, 1].map(|side| {
            let moment = &moments[side];
            Side {
                title: title(moment.protocol),
                rule: rule(moment.protocol, settings.confirmations() as usize, world),
                totals: moment.totals,
                grid: branch::grid(moment, &forks[side], &setting),
                accounts: clients::accounts(moment),
            }
        });
        Self {
            sides,
            explanation,
            cluster: Headline::of(world).now(),
            remedies: world.nodes().filter_map(|(id, _)| remedy(world, id)).collect(),
            caveats: caveats::caveats(comparison, run, at),
            violation: caveats::violation(comparison, run, at),
        }
    }

    /// Returns the sentence that sums up the comparison.
    pub(crate) fn headline(&self) -> &str {
        &self.explanation.headline
    }
}

impl<'a> Moment<'a> {
    /// Reads a record at a time, and chooses the chain for the main row. Under Raft, that is the
    /// most up-to-date log of a running server. Otherwise it is the longest chain in the largest
    /// group of running servers: the longest of all may change sides often during a partition, and
    /// the rows would swap each time.
    fn new(
        record: &'a Record,
        at: Time,
        protocol: Option<Protocol>,
        groups: &[Vec<ServerId>],
    ) -> Self {
        let running = record.servers(at).filter(|(_, state)| state.power == Power::Up);
        let main = running.clone().max_by_key(|(id, state)| {
            let group = groups.iter().find(|group| group.contains(id));
            let is_in_group = |id: &ServerId| group.is_some_and(|group| group.contains(id));
            let size = running.clone().filter(|(id, _)| is_in_group(id)).count();
            let block = &record.block(state.tip).block;
            (block.term(), protocol.map(|_| size), block.height(), std::cmp::Reverse(state.tip))
        });
        let best = record.best(at).tip;
        let main = main.map(|(_, state)| state.tip);
        // Raft's main row always has the committed chain, even if no running server has.
        let main = main.filter(|tip| protocol.is_some() || record.is_ancestor(best, *tip));
        let totals = Totals {
            word: made(protocol),
            confirmed: record.confirmed_payments(at).count(),
            reversed: record.reversed_payments(at).count(),
        };
        Self { record, at, protocol, main: main.unwrap_or(best), totals }
    }

    /// Iterates over the servers whose chain has this block, including those that are down.
    fn holders(&self, block: BlockNumber) -> impl Iterator<Item = ServerId> {
        let servers = self.record.servers(self.at);
        let holders = servers.filter(move |(_, state)| self.record.is_ancestor(block, state.tip));
        holders.map(|(id, _)| id)
    }
}

/// Returns a protocol's word for a payment that counts.
fn made(protocol: Option<Protocol>) -> &'static str {
    match protocol {
        None => "committed",
        Some(Protocol::LongestChain) => "confirmed",
        Some(_) => "accepted",
    }
}

fn title(protocol: Option<Protocol>) -> &'static str {
    match protocol {
        None => "Raft",
        Some(Protocol::LongestChain) => "Bitcoin’s rule",
        Some(other) => other.title(),
    }
}

/// Returns the words that place something on the side that is not Raft.
pub(crate) fn rival_name(protocol: Protocol) -> &'static str {
    if protocol == Protocol::LongestChain { "under Bitcoin’s rule" } else { "without consensus" }
}

/// Says when a payment counts under a protocol, in full and in a few words. `None` is Raft.
fn rule(protocol: Option<Protocol>, confirmations: usize, world: &World) -> (String, String) {
    match protocol {
        None => (
            format!(
                "Only the leader mines. A payment counts once it is committed, on {} of {}.",
                votes_needed(world),
                count(members(world).voters().len(), "server")
            ),
            "A payment counts once committed.".to_owned(),
        ),
        Some(Protocol::LongestChain) => {
            // A payment's own block is its first confirmation.
            let depth = count(confirmations, "confirmation");
            let blocks = match confirmations - 1 {
                0 => "its own block".to_owned(),
                more => format!("its block and {} more", number(more)),
            };
            (
                format!(
                    "All servers mine. The longest chain wins. Here a payment counts after \
                     {depth}: {blocks}."
                ),
                format!("It counts after {depth}."),
            )
        }
        Some(_) => (
            "Every server executes payments as they arrive, and passes them on.".to_owned(),
            "A payment counts at once.".to_owned(),
        ),
    }
}
