//! Time limits for the liveness phase of a random test run, in which all faults are healed and the
//! cluster must work promptly. They are derived from the cluster's settings, so that a fast cluster
//! has tighter limits than a slow one.

use super::super::Config;
use raftbank_bank::base::{Index, Span, Term};

/// The inputs from which a healed cluster's time limits are computed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bounds {
    /// The longest time for a message between servers, including the sync that must precede it.
    trip: Span,
    heartbeat: Span,
    election_timeout: Span,
    /// The average time to mine a block.
    block: Span,
    /// Whether heartbeats arrive within the election timeout, so that a leader stays in office.
    is_steady: bool,
}

/// The margin for bad luck in mining, in average block times. One block exceeds it once in a
/// billion times, and several blocks exceed their average by that much even more rarely.
const MINING_MARGIN: u64 = 21;

/// The number of elections to allow for. All of them fail less than once in a million times.
const ELECTIONS: u64 = 20;

impl Bounds {
    pub(super) fn of(config: &Config) -> Self {
        let block = (1_000_000_u64 << config.difficulty) / config.attempts_per_second;
        let Config { network, disk_sync, heartbeat_interval, .. } = config;
        let silence = *heartbeat_interval + disk_sync.times(2) + network.delay_max;
        Self {
            // A write may have to wait for the sync in progress.
            trip: network.delay_max + disk_sync.times(2),
            heartbeat: *heartbeat_interval,
            election_timeout: config.election_timeout_max,
            block: Span(block + 1),
            is_steady: silence < config.election_timeout_min,
        }
    }

    /// Whether the settings let a leader stay in office. If not, no time limit applies.
    pub(super) fn is_steady(&self) -> bool {
        self.is_steady
    }

    /// Returns the limit for mining `count` blocks in a row.
    fn blocks(&self, count: u64) -> Span {
        self.block.times(count + MINING_MARGIN)
    }

    /// Returns the limit for answering this many simultaneous requests through any member: to that
    /// member, on to the leader, two replication rounds, the commit notice, and back.
    pub(super) fn answers(&self, requests: u64) -> Span {
        self.trip.times(8) + self.heartbeat.times(2) + self.blocks(requests)
    }

    /// Returns the limit for a leadership transfer: the `TimeoutNow`, the votes, and the new
    /// leader's first block.
    pub(super) fn transfer(&self) -> Span {
        self.trip.times(6) + self.blocks(1)
    }

    /// Returns the limit for electing a new leader after the old one fails, allowing for split
    /// votes.
    pub(super) fn election(&self) -> Span {
        (self.election_timeout + self.trip.times(4)).times(ELECTIONS)
    }

    /// Returns the limit for a membership change: two blocks, perhaps a leadership transfer, and a
    /// new member that may need a message for each term and for every few blocks.
    pub(super) fn change(&self, height: Index, term: Term) -> Span {
        let messages = height.0 / 8 + term.0 + 16;
        self.answers(2) + self.transfer() + (self.trip.times(2) + self.heartbeat).times(messages)
    }

    /// Returns the time for messages and requests in flight to drain.
    pub(super) fn drain_time(&self) -> Span {
        self.trip.times(4) + self.heartbeat.times(2)
    }
}
