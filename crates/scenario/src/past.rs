//! Accumulates the history that conditions such as `S1 mined 2` need, and the world does not keep.

use super::chain_end::{BankChain, ChainEnd};
use super::tally::Tally;
use raftbank_bank::base::{Change, Index, Map, Rules, ServerId, Set};
use raftbank_bank::server::Fact;
use raftbank_sim::check::{Accountability, Property};
use raftbank_sim::sim::{Simulation, World};
use raftbank_sim::trace::{Event, EventId, EventKind};

/// The facts about a run's past that conditions can test.
#[derive(Clone, Debug, Default)]
pub struct Past {
    /// The blocks that were mined, by server and index.
    pub mined: Set<(ServerId, Index)>,
    /// The blocks that were dropped, by server and index.
    pub dropped: Set<(ServerId, Index)>,
    /// The invariants that were violated.
    pub broken: Set<Property>,
    /// Servers whose signatures prove that they lied.
    pub convicted: Set<ServerId>,
    pub(super) chain: BankChain,
    pub(super) tally: Tally,
    pub(super) former_meanings: FormerMeanings,
    /// The last index of each server's log.
    ends: Map<ServerId, Index>,
    /// The last event that was processed.
    last_event: EventId,
}

/// The words that meant something else in the release for which a text was written.
///
/// The text's own lines keep those meanings, because they decide where its run goes and which
/// answers the student was told are right. A reader's attempt at a goal has none of them.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct FormerMeanings {
    /// Whether `quiet` holds before the disks have stored the blocks.
    pub quiet_ignores_disks: bool,
    /// Whether `Alice 90` asks only the servers that are up.
    pub balances_ignore_stopped: bool,
    /// Whether `forbid crash leader` forbids nothing.
    pub forbid_ignores_leader: bool,
}

impl Past {
    /// Gives a balance today's meaning on any revision. Only a lesson's marks depend on the old
    /// one.
    pub(super) fn test_committed_balances(&mut self) {
        self.former_meanings.balances_ignore_stopped = false;
    }

    /// Creates the past for playing a text's own lines under these rules.
    pub(super) fn for_text(rules: Rules) -> Self {
        let former_meanings = FormerMeanings {
            quiet_ignores_disks: rules.predates(Change::StoredWhenQuiet),
            balances_ignore_stopped: rules.predates(Change::CommittedBalances),
            forbid_ignores_leader: rules.predates(Change::ForbidLeader),
        };
        Self { former_meanings, ..Self::default() }
    }

    /// Returns a copy for judging a reader's attempt, in which conditions have today's meaning.
    pub(super) fn for_attempt(&self) -> Self {
        Self { former_meanings: FormerMeanings::default(), ..self.clone() }
    }

    /// Processes the events since the last call. Call this before the trace discards them.
    pub fn update(&mut self, simulation: &Simulation) {
        let committed = simulation.checkers().committed();
        for event in simulation.trace().after(self.last_event) {
            self.observe(event);
            self.chain.observe(event, committed);
            self.tally.observe(event);
        }
        self.last_event = simulation.trace().last_id();
        self.broken.extend(simulation.checkers().violations().map(|violation| violation.property));
        self.chain.follow(committed, &self.broken);
        self.tally.follow(committed);
        let accountability = simulation.checkers().accountability();
        let lies = accountability.into_iter().flat_map(Accountability::lies);
        self.convicted.extend(lies.map(|(_, lie)| lie.liar));
    }

    /// Returns the chain whose balances a condition such as `Alice 90` tests.
    pub(super) fn tested_chain(&self, world: &World) -> Option<ChainEnd> {
        if self.former_meanings.balances_ignore_stopped {
            return ChainEnd::of_most_advanced(world);
        }
        self.chain.end(world)
    }

    fn observe(&mut self, event: &Event) {
        let EventKind::Server(server, fact) = &event.kind else { return };
        match fact {
            Fact::Recovered { snapshot, blocks, .. } => {
                let base = snapshot.as_ref().map_or(0, |checkpoint| checkpoint.height().0);
                self.ends.insert(*server, Index(base + blocks.len() as u64));
            }
            Fact::Mined { block, .. } => {
                self.mined.insert((*server, block.height()));
            }
            Fact::Appended(block) => {
                self.ends.insert(*server, block.height());
            }
            Fact::Truncated(from) => {
                // The event names only the first dropped block, which is why `ends` is kept.
                let end = self.ends.get(server).copied().unwrap_or(*from);
                self.dropped.extend((from.0..=end.0).map(|height| (*server, Index(height))));
                self.ends.insert(*server, from.previous().unwrap_or_default());
            }
            Fact::SnapshotInstalled { checkpoint, .. } => {
                let end = self.ends.entry(*server).or_default();
                *end = checkpoint.height().max(*end);
            }
            _ => {}
        }
    }
}
