//! Stops a world whose messages multiply without end.
//!
//! On old engine revisions, a liar can answer each refusal with several appends. Every simulated
//! millisecond then takes longer than the one before, and the run would never end. So a flooded world
//! makes no further step, and whoever drives it reports [`World::flood`].

use super::World;
use raftbank_bank::base::Time;
use raftbank_text::thousands;
use std::fmt;

/// The number of messages in flight, beyond those of the timers, that counts as a flood. The full
/// buffers of nine paused servers hold fewer than 5,000.
const IN_FLIGHT_MAX: u64 = 10_000;

/// The moment at which too many messages were in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flood {
    pub at: Time,
}

impl World {
    /// Returns the flood that has stopped this world, if there was one.
    pub fn flood(&self) -> Option<Flood> {
        self.network.flood
    }

    pub(super) fn check_for_flood(&mut self) {
        let in_flight = self.network.in_flight.len() as u64;
        if in_flight > IN_FLIGHT_MAX && in_flight > IN_FLIGHT_MAX + self.messages_of_timers() {
            self.network.flood = Some(Flood { at: self.now() });
        }
    }

    /// Returns a bound on the messages that timers keep in flight, which are many if the network is
    /// slow. In each heartbeat interval, a server may send one to each other, and get it twice.
    fn messages_of_timers(&self) -> u64 {
        let oldest = self.network.in_flight.values().next();
        let delay = oldest.map_or(0, |flight| flight.arrives_at.since(flight.sent_at).0);
        let config = self.config();
        let links = u64::from(config.servers).pow(2);
        (delay / config.heartbeat_interval.0).saturating_mul(4 * links)
    }
}

impl fmt::Display for Flood {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "a flood of messages has stopped the run: more than {} are in flight at {}",
            thousands(IN_FLIGHT_MAX),
            self.at
        )
    }
}
