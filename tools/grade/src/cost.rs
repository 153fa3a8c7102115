//! Measures work without a clock, in units of one ordinary simulation step.
//!
//! Counting steps is not enough: one step may mine two thousand hashes, verify signatures, or read
//! a whole disk. The weights are rough ratios of measured times. They depend only on the run, so
//! that every machine gives up on the same links.

use raftbank_bank::base::Time;
use raftbank_bank::server::{Fact, Server};
use raftbank_sim::sim::{Action, Simulation};
use raftbank_sim::trace::{EventId, EventKind};

/// The most that playing one lesson, or replaying one solution, may cost. That covers the two
/// million steps that the page plays, even with signatures and under load.
pub(crate) const JOB_MAX: u64 = 40_000_000;

/// Mining may take one part in this many of a job's limit, which is enough for a loaded bank at
/// the default difficulty. The page's limit on steps would let it go on for minutes.
const MINING_PARTS: u64 = 2;

/// The cost of a lesson's Compare or race.
pub(crate) const UNSLICED: u64 = 250_000;

/// The number of bytes that are unpacked and parsed in the time of a step.
pub(crate) const BYTES_PER_STEP: u64 = 64;

const HASHES_PER_STEP: u64 = 16;

/// The most hashes that a server computes in one step.
const MINING_SLICE: u64 = 2048;

/// The most hashes that a lying server computes to forge a block.
const FORGERY_HASHES_MAX: u64 = 1 << 18;

/// The cost of making or verifying a signature. Signatures are cached, so only a new statement
/// costs this, and a heartbeat does not.
const SIGNATURE: u64 = 25;

/// The cost of a `why` statement, which may search the whole trace.
pub(crate) const WHY: u64 = 300;

/// The cost of setting up or copying a world.
pub(crate) const NEW_WORLD: u64 = 200;

/// The cost of one run so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Meter {
    total: u64,
    /// The part of the total that is due to hashing.
    hashing: u64,
    last_event: EventId,
    /// The sum of the times at which the mining servers finish their slices. A new slice changes it.
    mining: u64,
    has_liar: bool,
}

impl Meter {
    /// Starts measuring at a simulation's present moment.
    pub(crate) fn after(simulation: &Simulation) -> Self {
        Self { last_event: simulation.trace().last_id(), ..Self::default() }
    }

    pub(crate) fn starting_at(total: u64) -> Self {
        Self { total, ..Self::default() }
    }

    pub(crate) fn total(&self) -> u64 {
        self.total
    }

    /// Whether the run is to be given up, if a job may cost this much.
    pub(crate) fn exceeds(&self, cost_max: u64) -> bool {
        self.total > cost_max || self.hashing > cost_max / MINING_PARTS
    }

    /// Adds the cost of the step that was just made, and takes it from `steps`.
    pub(crate) fn charge(&mut self, simulation: Option<&Simulation>, steps: &mut u64) {
        let cost = 1 + simulation.map_or(0, |simulation| self.extra_cost(simulation));
        self.total += cost;
        *steps = steps.saturating_sub(cost);
    }

    fn extra_cost(&mut self, simulation: &Simulation) -> u64 {
        let (world, trace) = (simulation.world(), simulation.trace());
        let hashes_per_block = 1_u64 << world.config().difficulty;
        let signature = if world.setup().keys.is_some() { SIGNATURE } else { 0 };
        let mut cost = 0;

        // Events are numbered anew when a lesson begins another run.
        if trace.last_id() < self.last_event {
            self.last_event = EventId::default();
            cost += NEW_WORLD + 20 * signature;
        }

        // A slice of mining leaves no event, unless it finds the nonce.
        let jobs = world.nodes().filter_map(|(_, node)| node.server().and_then(Server::mining));
        let mining =
            jobs.map(|job| job.next_wake()).fold(0, |sum, Time(end)| end.wrapping_add(sum));
        if std::mem::replace(&mut self.mining, mining) != mining && mining != 0 {
            cost += self.hash(hashes_per_block.min(MINING_SLICE));
        }

        let mut has_sent = false;
        for event in trace.after(self.last_event) {
            cost += match &event.kind {
                EventKind::Sent(_) => {
                    has_sent = true;
                    0
                }
                EventKind::Server(_, Fact::EnteredTerm(_)) => 2 * signature,
                EventKind::Acted(action) => {
                    self.has_liar |= matches!(**action, Action::Lie { .. });
                    4
                }
                EventKind::Server(_, Fact::Appended(block)) => {
                    (1 + block.receipts().count() as u64) * 4 + signature
                }
                // A server reads its whole disk when it starts, whether or not that succeeds.
                EventKind::Server(server, Fact::Recovered { .. })
                | EventKind::Stopped(server, _) => {
                    let bytes = world.node(*server).map_or(0, |node| node.disk().used());
                    (1 + bytes / BYTES_PER_STEP) * (1 + signature / 4)
                }
                _ => 0,
            };
        }
        self.last_event = trace.last_id();

        // A liar may mine a whole block whenever it sends.
        if self.has_liar && has_sent {
            cost += self.hash(hashes_per_block.min(FORGERY_HASHES_MAX));
        }
        cost
    }

    /// Counts these hashes, and returns their cost.
    fn hash(&mut self, hashes: u64) -> u64 {
        let cost = hashes / HASHES_PER_STEP;
        self.hashing += cost;
        cost
    }
}
