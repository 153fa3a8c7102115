//! A race of a large snapshot with a crash of its receiver.
//!
//! Most snapshots fit into one chunk. A snapshot grows with the clients' sessions (their recent
//! outcomes) and, if it is signed, with the elections that it proves.

use super::super::{Action, World};
use super::machines::in_flight;
use super::{FailureReason, Swarm};
use raftbank_bank::base::ServerId;
use raftbank_bank::base::random::{CERTAIN, happens};
use raftbank_bank::server::PacketKind;
use rand::RngExt;

impl Swarm {
    /// Keeps a follower down while the leader changes and clients pay, and then sends it a
    /// snapshot. In half of the cases the follower crashes after the first chunk.
    pub(super) fn interrupt_snapshot(&mut self, mut leader: ServerId) -> Result<(), FailureReason> {
        let Some(server) = self.other_voter(leader) else { return Ok(()) };
        self.act(Action::Crash { server });

        // Each new leader adds an election to the snapshot, and each payment an outcome.
        for _ in 0..self.rng.random_range(0..=16u32) {
            let members = self.members_of(leader);
            let mut others = members.voters().iter().copied();
            let Some(to) = others.find(|voter| ![leader, server].contains(voter)) else { break };
            self.act(Action::TransferLeadership { to });
            self.wait_long(|world| world.leader() == Some(to));
            let Some(next) = self.established_leader() else { return Ok(()) };
            leader = next;
        }
        for client in self.plan.config.client_ids() {
            self.submit_transfer(client, Some(leader));
        }
        self.wait_long(|world| world.clients().all(|client| client.unanswered() == 0));
        self.act(Action::Snapshot { server: leader });
        self.act(Action::Restart { server });

        // Wait until a chunk is in flight, and then until it has arrived.
        let chunks = |world: &World| in_flight(world, PacketKind::Snapshot).count();
        self.wait_long(|world| chunks(world) > 0);
        let sent = chunks(self.driver.world());
        self.wait_long(|world| sent == 0 || chunks(world) < sent);
        if happens(&mut self.rng, CERTAIN / 2) {
            self.act(Action::Crash { server });
            self.act(Action::Restart { server });
        }
        Ok(())
    }
}
