//! How long things may take in a cluster that is well. Everything follows from its settings, so
//! that a fast cluster is held to more than a slow one.

use super::super::Config;
use crate::base::{Index, Span, Term};

/// What a healed cluster may take.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bounds {
    /// A message from one server to another, with what has to be durable before it leaves.
    trip: Span,
    heartbeat: Span,
    election_timeout: Span,
    /// What mining a block takes on average.
    block: Span,
    /// Whether heartbeats come in time, so that a leader lasts.
    is_steady: bool,
}

/// Mining is chance. One block takes longer than this many average ones once in a billion times,
/// and several take longer than as many more even more rarely.
const UNLUCKY: u64 = 21;

/// So many elections in a row have no winner less than once in a million times.
const ELECTIONS: u64 = 20;

impl Bounds {
    pub fn of(config: &Config) -> Self {
        let block = (1_000_000_u64 << config.difficulty) / config.attempts_per_second;
        let Config { network, disk_sync, heartbeat_interval, .. } = config;
        let silence = *heartbeat_interval + disk_sync.times(2) + network.delay_max;
        Self {
            // A write may have to wait for the sync that is under way.
            trip: config.network.delay_max + config.disk_sync.times(2),
            heartbeat: config.heartbeat_interval,
            election_timeout: config.election_timeout_max,
            block: Span(block + 1),
            is_steady: silence < config.election_timeout_min,
        }
    }

    /// Whether the settings let a leader last. If not, nothing can be said of how long things take.
    pub fn is_steady(&self) -> bool {
        self.is_steady
    }

    /// So many blocks, one after the other.
    fn blocks(&self, count: u64) -> Span {
        self.block.times(count + UNLUCKY)
    }

    /// The answers to so many requests that come at once, whichever member is asked: to it, to the
    /// leader, two rounds between the leader and its followers, word of the commit, and back.
    pub fn answers(&self, requests: u64) -> Span {
        self.trip.times(8) + self.heartbeat.times(2) + self.blocks(requests)
    }

    /// A successor that is told to stand: the word to it, the votes, and its first block.
    pub fn succession(&self) -> Span {
        self.trip.times(6) + self.blocks(1)
    }

    /// An election after the leader has fallen silent. Candidates may get in each other's way.
    pub fn election(&self) -> Span {
        (self.election_timeout + self.trip.times(4)).times(ELECTIONS)
    }

    /// Other members: two blocks, perhaps a succession, and a newcomer that may need a message for
    /// each of its terms, and for every few blocks.
    pub fn change(&self, height: Index, term: Term) -> Span {
        let messages = height.0 / 8 + term.0 + 16;
        self.answers(2) + self.succession() + (self.trip.times(2) + self.heartbeat).times(messages)
    }

    /// Until nothing is left of what is over.
    pub fn clearance(&self) -> Span {
        self.trip.times(4) + self.heartbeat.times(2)
    }
}
