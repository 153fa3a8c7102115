//! The balance checks of the swarm (randomized testing), timed to provoke stale reads.
//!
//! A read is stale if it misses a payment that was committed before it was requested. A follower
//! avoids that by asking the leader for a read index and applying its log up to there, so the
//! faults here aim at that exchange.

use super::super::{Action, World};
use super::machines::in_flight;
use super::{FailureReason, Swarm};
use raftbank_bank::bank::Operation;
use raftbank_bank::base::random::{CERTAIN, happens, span_between};
use raftbank_bank::base::{Endpoint, ServerId, Span};
use raftbank_bank::channel::LinkSettings;
use raftbank_bank::server::PacketKind;

impl Swarm {
    /// Has every client read its balance at once, each through a random server.
    pub(super) fn read_all_balances(&mut self) {
        for client in self.plan.config.client_ids() {
            let via = self.any_server();
            self.submit(client, Operation::Balance, Some(via));
        }
    }

    /// Has a random client read its balance through this server.
    pub(super) fn read_balance_via(&mut self, server: ServerId) {
        let client = self.any_client();
        self.submit(client, Operation::Balance, Some(server));
    }

    /// Restarts a follower while its read-index reply is in flight. The stale reply then arrives
    /// while the follower waits for a newer one and lags behind the leader.
    pub(super) fn restart_during_read(&mut self) -> Result<(), FailureReason> {
        let server = self.any_server();
        let fresh = happens(&mut self.rng, CERTAIN / 2);
        let Some(leader) = self.driver.world().leader().filter(|leader| *leader != server) else {
            return Ok(());
        };
        let timeout = self.plan.config.election_timeout_min;
        let held_back = span_between(&mut self.rng, Span::ms(1), timeout.times(3));
        if fresh {
            self.restart_and_rejoin(server);
        }

        // Hold back the leader's reply to a first read, across a restart of the follower.
        self.read_balance_via(server);
        let answer = |world: &World| {
            let mut replies = in_flight(world, PacketKind::ReadIndexReply);
            replies.find(|(_, flight)| flight.to == Endpoint::Server(server)).map(|(id, _)| id)
        };
        self.wait_for(timeout, |world| answer(world).is_some());
        if let Some(message) = answer(self.driver.world()) {
            self.act(Action::Delay { message, by: held_back });
        }
        self.restart_and_rejoin(server);
        // Slow enough that the follower lags, but not so slow that its election timeout fires.
        let delay = Span(timeout.0 / 3 * 2);
        let slow = LinkSettings { delay_min: delay, delay_max: delay, loss: 0 };
        let (from, to) = (Endpoint::Server(leader), Endpoint::Server(server));
        self.act(Action::Link { from, to, settings: Some(slow) });

        // The second read must see this payment, even if the old reply arrives first.
        let client = self.any_client();
        self.submit_transfer(client, Some(leader));
        self.wait_for_replies(client);
        self.read_balance_via(server);
        self.wait_randomly()?;
        self.act(Action::Link { from, to, settings: None });
        self.driver.verdict()
    }

    /// Crashes a server, restarts it, and waits until it knows a leader.
    fn restart_and_rejoin(&mut self, server: ServerId) {
        self.reboot(server);
        self.wait_on(server, |server| server.raft().leader().is_some());
    }
}
