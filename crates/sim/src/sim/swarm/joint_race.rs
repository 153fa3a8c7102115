//! A race of a membership change with payments: the old voters acknowledge several blocks at once,
//! while the new voters lag behind them and behind each other.
//!
//! The two majorities of the joint membership then reach different blocks, and so do the
//! memberships under which those blocks were mined.

use super::super::{Action, RATE_SLOWEST, World};
use super::{FailureReason, Swarm};
use raftbank_bank::base::{Endpoint, Index, Membership, ServerId};
use rand::seq::SliceRandom;

impl Swarm {
    /// Plays the race. It first shrinks the voters to the leader and two others (`old`), and then
    /// requests a membership in which all servers but the leader vote.
    pub(super) fn commit_while_new_voters_lag(
        &mut self,
        leader: ServerId,
    ) -> Result<(), FailureReason> {
        let mut others: Vec<ServerId> = self.plan.config.server_ids().collect();
        others.retain(|server| *server != leader);
        others.shuffle(&mut self.rng);
        let Some((old, new)) = others.split_at_checked(2) else { return Ok(()) };
        let voters = old.iter().copied().chain([leader]).collect();
        let few = Membership::new(voters, new.iter().copied().collect());
        self.act(Action::Members { membership: few.expect("no server is named twice") });
        if self.established_leader() != Some(leader) {
            return Ok(());
        }

        // The leader hears nothing from the old voters. With a slow clock, it stays leader for a
        // while.
        self.act(Action::Clock { server: leader, rate: RATE_SLOWEST });
        old.iter().for_each(|server| self.cut_link(*server, leader));

        // The first block reaches just enough new voters to make a majority with the old ones.
        let (ahead, behind) = new.split_at(others.len() / 2 - 1);
        behind.iter().for_each(|server| self.cut_link(leader, *server));
        let first = self.mine_payment(leader);
        self.wait_long(|world| ahead.iter().all(|server| matched(world, leader, *server) >= first));

        // The second block and the joint membership reach only the old voters.
        ahead.iter().for_each(|server| self.cut_link(leader, *server));
        let second = self.mine_payment(leader);
        self.act(Action::Members { membership: Membership::of(others.iter().copied()) });
        self.wait_long(|world| old.iter().all(|server| last_index(world, *server) > second));

        // The leader now hears of all those blocks at once.
        for server in old {
            let from = Endpoint::Server(*server);
            self.act(Action::Mend { from, to: Endpoint::Server(leader) });
        }
        self.wait_randomly()?;
        self.read_all_balances();
        self.wait_randomly()
    }

    /// Has a client pay the next one, and returns the end of the leader's log once it has grown.
    pub(super) fn mine_payment(&mut self, leader: ServerId) -> Index {
        let before = last_index(self.driver.world(), leader);
        self.pay_next_client(leader);
        let timeout = self.plan.config.election_timeout_min;
        self.wait_for(timeout, |world| last_index(world, leader) > before);
        last_index(self.driver.world(), leader)
    }
}

fn last_index(world: &World, server: ServerId) -> Index {
    world.server(server).map_or(Index::ZERO, |server| server.raft().last_index())
}

/// Returns the index up to which a leader knows that a follower has its log.
fn matched(world: &World, leader: ServerId, follower: ServerId) -> Index {
    let progress = world.server(leader).and_then(|leader| leader.raft().progress(follower));
    progress.map_or(Index::ZERO, |progress| progress.match_index())
}
