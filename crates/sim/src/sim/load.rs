//! Load: automatically generated client requests at a set rate.
//!
//! While load is on, the world generates actions: now and then a client pays another or asks for
//! its balance. Load has its own random stream, so that it shifts no delay and no timer. Its
//! requests appear in the trace like any others, caused by the action that switched load on. They
//! are not stored among the run's actions, since they follow from that one.
//!
//! Load skips a client that has [`MAX_PENDING`] unanswered requests, so that the user can still
//! submit requests through it.

use super::schedule::{Due, Wake};
use super::world::World;
use crate::action::{Action, LoadRate};
use crate::trace::EventId;
use raftbank_bank::bank::Operation;
use raftbank_bank::base::random::{CERTAIN, Ppm, Rng, happens, span_between, stream};
use raftbank_bank::base::{AccountId, ClientId, Span};
use rand::RngExt;

/// The number of unanswered requests at which load skips a client.
const MAX_PENDING: usize = 16;

/// The share of requests that are balance checks.
const BALANCES: Ppm = CERTAIN / 5;

/// The share of payments that are very large, so that the ledger usually refuses them.
const LARGE: Ppm = CERTAIN / 20;

/// Other payments are at most the opening balance divided by this.
const SMALL_PART: u64 = 10;

/// The state of a world's load generator.
#[derive(Clone, Debug)]
pub(super) struct Load {
    rate: LoadRate,
    rng: Rng,
    /// The event that switched load on.
    cause: Option<EventId>,
    /// The latest request that was skipped, with the number of all such requests.
    skipped: Option<(u64, ClientId, Operation)>,
    /// The timer for the next request.
    pub(super) wake: Option<Wake>,
}

impl Load {
    pub(super) fn new(seed: u64) -> Self {
        let rng = stream(seed, "load");
        Self { rate: LoadRate::OFF, rng, cause: None, skipped: None, wake: None }
    }

    /// Draws a request. `opening` is an account's opening balance, and `supply` all money in the
    /// bank.
    fn draw(&mut self, clients: u8, opening: u64, supply: u64) -> Action {
        let rng = &mut self.rng;
        let client = rng.random_range(1..=clients);
        // The receiver is any other client. A single client can only pay itself, which the bank
        // refuses.
        let to = (client + rng.random_range(0..clients.max(2) - 1)) % clients + 1;
        let is_read = happens(rng, BALANCES);
        let is_large = happens(rng, LARGE);
        let most = (opening / SMALL_PART).max(1);
        let bounds = if is_large { supply / 2..=supply } else { 1..=most };
        let amount = rng.random_range(bounds);
        let client = ClientId::new(client).expect("it was drawn among the clients");
        let to = AccountId::new(to).expect("each client has an account");
        let operation =
            if is_read { Operation::Balance } else { Operation::Transfer { to, amount } };
        Action::Submit { client, operation, via: None }
    }
}

impl World {
    /// Returns the rate of automatic client requests.
    pub fn load(&self) -> LoadRate {
        self.load.rate
    }

    /// Returns the latest request that load has skipped because its client had too many, with the
    /// number of all such requests. They cause no event, and a step skips at most one.
    pub fn skipped_load(&self) -> Option<(u64, ClientId, Operation)> {
        self.load.skipped
    }

    pub(super) fn set_load(&mut self, rate: LoadRate, cause: EventId) {
        self.load.rate = rate;
        self.load.cause = Some(cause);
        self.load.wake = None;
        self.schedule_load();
    }

    /// Schedules the next request.
    fn schedule_load(&mut self) {
        let Load { rate, rng, wake, .. } = &mut self.load;
        if rate.is_on() {
            // A uniform draw up to twice the mean gives the set rate on average.
            let pause = span_between(rng, Span::us(1), rate.mean().times(2));
            *wake = Some(self.schedule.push(self.schedule.now + pause, Due::Load));
        }
    }

    /// Sends a client's request, unless too many are unanswered.
    pub(super) fn send_load(&mut self) {
        let config = &self.origin.config;
        let supply = self.origin.setup.opening.balances().values().sum();
        let action = self.load.draw(config.clients, config.opening_balance, supply);
        let Action::Submit { client, operation, .. } = action else {
            unreachable!("load only submits requests")
        };
        if self.clients[&client].client.unanswered() < MAX_PENDING {
            self.act_internally(action, self.load.cause);
        } else {
            let earlier = self.load.skipped.map_or(0, |(count, ..)| count);
            self.load.skipped = Some((earlier + 1, client, operation));
        }
        self.schedule_load();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rates_are_printed_in_requests_per_second() {
        for (rate, text) in [
            (LoadRate::OFF, "off"),
            (LoadRate::per_second(20), "20/s"),
            (LoadRate(500), "0.5/s"),
            (LoadRate(12_345), "12.345/s"),
            (LoadRate(1_050), "1.05/s"),
            (LoadRate(1), "0.001/s"),
        ] {
            assert_eq!(rate.to_string(), text);
        }
        assert!(LoadRate::OFF.is_valid() && LoadRate::LOWEST.is_valid());
        assert!(LoadRate::HIGHEST.is_valid() && !LoadRate(200_001).is_valid());
        assert!(!LoadRate(99).is_valid());
    }

    #[test]
    fn most_payments_are_small_and_some_are_refused() {
        let mut load = Load::new(1);
        let (mut asked, mut small, mut large) = (0, 0, 0);
        for _ in 0..10_000 {
            let Action::Submit { client, operation, .. } = load.draw(3, 100, 300) else {
                panic!("load only submits requests")
            };
            match operation {
                Operation::Balance => asked += 1,
                Operation::Transfer { to, amount } => {
                    assert_ne!(to.number(), client.number(), "no client pays itself");
                    assert!((1..=10).contains(&amount) || (150..=300).contains(&amount));
                    if amount <= 10 { small += 1 } else { large += 1 }
                }
            }
        }
        assert!((1_800..2_200).contains(&asked), "{asked} ask for a balance");
        assert!((320..480).contains(&large), "{large} want too much");
        assert!(small > 7_000, "{small} pay little");
        // A client sends requests even if it is alone or has no money.
        for _ in 0..100 {
            load.draw(1, 0, 0);
        }
    }
}
