//! Balance checks at moments at which a wrong answer is near.

use super::super::{Action, World};
use super::machines::in_flight;
use super::{FailureReason, Swarm};
use crate::bank::Operation;
use crate::base::random::{CERTAIN, happens, span_between};
use crate::base::{Endpoint, ServerId, Span};
use crate::channel::LinkSettings;
use crate::server::PacketKind;

impl Swarm {
    /// Every client asks for its balance at once, each some server.
    pub(super) fn inquire(&mut self) {
        for client in self.plan.config.client_ids() {
            let via = self.any_server();
            self.submit(client, Operation::Balance, Some(via));
        }
    }

    /// Some client asks this server for its balance.
    pub(super) fn inquire_of(&mut self, server: ServerId) {
        let client = self.any_client();
        self.submit(client, Operation::Balance, Some(server));
    }

    /// A follower asks the leader how far a balance check must see, and begins a new life before it
    /// has the answer. That comes when it waits for another one, and lags behind the leader.
    pub(super) fn relive(&mut self) -> Result<(), FailureReason> {
        let (server, fresh) = (self.any_server(), happens(&mut self.rng, CERTAIN / 2));
        let Some(leader) = self.play.simulation.world().leader().filter(|it| *it != server) else {
            return Ok(());
        };
        let timeout = self.plan.config.election_timeout_min;
        let held_back = span_between(&mut self.rng, Span::ms(1), timeout.times(3));
        if fresh {
            self.begin_life(server);
        }
        self.inquire_of(server);
        let answer = |world: &World| {
            let mut replies = in_flight(world, PacketKind::ReadIndexReply);
            replies.find(|(_, flight)| flight.to == Endpoint::Server(server)).map(|(id, _)| id)
        };
        self.wait_for(timeout, |world| answer(world).is_some());
        if let Some(message) = answer(self.play.simulation.world()) {
            self.act(Action::Delay { message, by: held_back });
        }
        self.begin_life(server);
        // So slow that the follower lags, and not so slow that it misses a heartbeat.
        let delay = Span(timeout.0 / 3 * 2);
        let slow = LinkSettings { delay_min: delay, delay_max: delay, loss: 0 };
        let (from, to) = (Endpoint::Server(leader), Endpoint::Server(server));
        self.act(Action::Link { from, to, settings: Some(slow) });
        let client = self.any_client();
        self.submit_transfer(client, Some(leader));
        self.wait_for(timeout, |world| world.client(client).is_none_or(|it| it.unanswered() == 0));
        self.inquire_of(server);
        self.linger()?;
        self.act(Action::Link { from, to, settings: None });
        self.play.verdict()
    }

    /// Crashes a server, restarts it, and waits until it follows somebody.
    fn begin_life(&mut self, server: ServerId) {
        self.act(Action::Crash { server });
        self.act(Action::Restart { server });
        self.wait_on(server, |server| server.raft().leader().is_some());
    }
}
