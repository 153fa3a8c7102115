//! A voter that crashes between two requests for its vote.
//!
//! By chance alone this takes hundreds of runs where timeouts are long compared with messages, and
//! the runs that show it are hard to shrink.

use super::super::{Action, World};
use super::{FailureReason, Swarm};
use crate::base::{Endpoint, ServerId};
use crate::raft::Message;
use crate::server::Packet;

impl Swarm {
    /// Two servers ask for votes at once. The first server that grants one crashes and restarts.
    /// This is for a moment without a leader, such as the beginning of a run.
    pub(super) fn contest_election(&mut self) -> Result<(), FailureReason> {
        for server in [self.any_server(), self.any_server()] {
            self.act(Action::Nudge { server });
        }
        self.wait_for(self.plan.config.election_timeout_min, |world| voter(world).is_some());
        if let Some(server) = voter(self.play.simulation.world()) {
            // The shrinker plays an action after everything that is due at its time.
            self.play.run_until(self.play.now())?;
            self.act(Action::Crash { server });
            self.act(Action::Restart { server });
        }
        self.play.verdict()
    }
}

/// A server whose vote is on its way.
fn voter(world: &World) -> Option<ServerId> {
    world.in_flight().find_map(|(_, flight)| match (flight.from, &*flight.packet) {
        (Endpoint::Server(from), Packet::Raft(Message::RequestVoteReply(reply), _)) => {
            (reply.granted && !reply.pre_vote).then_some(from)
        }
        _ => None,
    })
}
