//! The client requests of the swarm (randomized testing). It also switches the world's own
//! generators on and off: load (automatic requests) and chaos (random faults).
//!
//! Faults alone would test an idle cluster, so these are drawn among them. Some requests are
//! invalid on purpose.

use super::super::{Action, Chaos, LoadRate};
use super::Swarm;
use raftbank_bank::bank::Operation;
use raftbank_bank::base::random::{CERTAIN, happens};
use raftbank_bank::base::{AccountId, ClientId, ServerId};
use rand::RngExt;

/// The number of unanswered requests at which the swarm skips a client.
const MAX_UNANSWERED: usize = 8;

impl Swarm {
    pub(super) fn submit_random(&mut self) {
        let client = self.any_client();
        let world = self.driver.world();
        if world.client(client).map_or(0, |client| client.unanswered()) >= MAX_UNANSWERED {
            return;
        }
        let is_read = happens(&mut self.rng, self.plan.reads);
        let via = self.draw_via();
        if is_read {
            self.submit(client, Operation::Balance, via);
        } else {
            self.submit_transfer(client, via);
        }
    }

    /// Submits a random transfer, which is sometimes to the payer itself or to an unknown account.
    pub(super) fn submit_transfer(&mut self, client: ClientId, via: Option<ServerId>) {
        // The account after the last client is unknown to the bank. Only eight accounts have names.
        let accounts = self.plan.config.clients + 1;
        let to = self.rng.random_range(1..=accounts.min(8));
        let to = AccountId::new(to).expect("there are at least eight names");
        let amount = self.rng.random_range(0..=60);
        self.submit(client, Operation::Transfer { to, amount }, via);
    }

    /// Has a random client pay the next one through this server.
    pub(super) fn pay_next_client(&mut self, via: ServerId) {
        let client = self.any_client();
        let to = AccountId::new(client.number() % self.plan.config.clients + 1);
        let to = to.expect("there are as many accounts as clients");
        self.submit(client, Operation::Transfer { to, amount: 1 }, Some(via));
    }

    pub(super) fn submit(&mut self, client: ClientId, operation: Operation, via: Option<ServerId>) {
        self.requests += 1;
        self.act(Action::Submit { client, operation, via });
    }

    /// Switches automatic load on or off.
    pub(super) fn load(&mut self) {
        let on = happens(&mut self.rng, CERTAIN / 2);
        let requests = self.rng.random_range(1..=100);
        let rate = if on { LoadRate::per_second(requests) } else { LoadRate::OFF };
        self.act(Action::Load { rate });
    }

    /// Sets a random chaos strength.
    pub(super) fn chaos(&mut self) {
        let strength = Chaos::ALL[self.rng.random_range(0..Chaos::ALL.len() as u64) as usize];
        self.act(Action::Chaos { strength });
    }

    /// Draws the server to send a request to. Usually the client chooses.
    fn draw_via(&mut self) -> Option<ServerId> {
        let chosen = self.any_server();
        happens(&mut self.rng, CERTAIN / 3).then_some(chosen)
    }
}
