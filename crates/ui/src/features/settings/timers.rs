//! The timeouts that go with a network delay.
//!
//! One formula gives both the default timeouts and those of the original program. A bank whose
//! timeouts do not fit the formula has had them set by somebody, so nothing is stored about that.

use raftbank_bank::base::Span;
use raftbank_bank::channel;
use raftbank_sim::sim::Config;

/// The number of heartbeats in the shortest election timeout, on a slow network.
const HEARTBEATS: u64 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Timers {
    pub election_min: Span,
    pub election_max: Span,
    pub heartbeat: Span,
    pub client: Span,
}

impl Timers {
    pub(super) fn of(config: &Config) -> Self {
        Self {
            election_min: config.election_timeout_min,
            election_max: config.election_timeout_max,
            heartbeat: config.heartbeat_interval,
            client: config.client_timeout,
        }
    }

    /// Returns timers that wait for the slowest round trip, or for two of the fastest if that is
    /// longer. The second matters when all messages are about as slow as the slowest.
    pub(super) fn for_delay(network: &channel::Settings) -> Self {
        Self::waiting(network.delay_max.times(2).max(network.delay_min.times(4)))
    }

    /// Returns timers that allow a reply this much time. None is below its default.
    fn waiting(reply: Span) -> Self {
        let least = Self::of(&Config::default());
        Self {
            election_min: least.election_min.max(reply),
            election_max: least.election_max.max(reply.times(2)),
            heartbeat: least.heartbeat.max(Span(reply.0 / HEARTBEATS)),
            client: least.client.max(reply.times(2)),
        }
    }

    /// Whether these are the timers of some delay.
    pub(super) fn follow_a_delay(self) -> bool {
        self == Self::waiting(Span(self.client.0 / 2))
    }

    /// Whether the ranges of the election timeouts overlap, so that either serves for the other.
    pub(super) fn are_close_to(self, other: Self) -> bool {
        self.election_min <= other.election_max && other.election_min <= self.election_max
    }

    pub(super) fn set_in(self, config: &mut Config) {
        config.election_timeout_min = self.election_min;
        config.election_timeout_max = self.election_max;
        config.heartbeat_interval = self.heartbeat;
        config.client_timeout = self.client;
    }
}
