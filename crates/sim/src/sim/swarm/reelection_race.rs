//! A race of a leader with its own past: it leads again before the chain has regained the length
//! of the blocks that it lost.
//!
//! Whatever it remembers of its earlier term then names indexes that are in use again.

use super::super::{Action, RATE_SLOWEST, World};
use super::{FailureReason, Swarm};
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::channel::Groups;

/// The number of blocks that the leader mines and then loses. They must outnumber two new leaders'
/// first blocks, and the blocks for the clients' retries.
const LOST_BLOCKS: usize = 5;

impl Swarm {
    /// Cuts the leader off with one follower, which acknowledges several blocks. The leader alone
    /// returns, loses those blocks, and is handed the leadership again.
    pub(super) fn reelect_after_truncation(
        &mut self,
        former: ServerId,
    ) -> Result<(), FailureReason> {
        let Some(follower) = self.other_voter(former) else { return Ok(()) };
        self.cut_off(&[former, follower]);
        // With a slow clock, it stays leader while it mines.
        self.act(Action::Clock { server: former, rate: RATE_SLOWEST });
        for _ in 0..LOST_BLOCKS {
            self.mine_payment(former);
        }

        self.wait_long(|world| world.leader().is_some_and(|leader| leader != former));
        self.cut_off(&[follower]);
        self.wait_long(|world| has_leaders_log(world, former));
        self.act(Action::TransferLeadership { to: former });
        self.wait_long(|world| world.leader() == Some(former));
        self.wait_randomly()
    }

    /// Partitions the network into these servers, and all others.
    fn cut_off(&mut self, servers: &[ServerId]) {
        let (inside, outside): (Vec<_>, Vec<_>) =
            self.plan.config.server_ids().partition(|server| servers.contains(server));
        let sides = [inside, outside].map(|side| side.into_iter().map(Endpoint::Server));
        if let Ok(groups) = Groups::new(sides) {
            self.act(Action::Partition { groups });
        }
    }
}

fn has_leaders_log(world: &World, server: ServerId) -> bool {
    let tip = |id| Some(world.server(id)?.tip().id());
    world.leader().is_some_and(|leader| tip(leader) == tip(server))
}
