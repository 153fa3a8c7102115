//! The facts about a bank on which the tour's tasks and sentences rest.

use crate::model::standing::{BankChain, running};
use raftbank_bank::bank::{Transaction, Verdict};
use raftbank_bank::base::{Index, ServerId, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::client::Status;
use raftbank_bank::server::Server;
use raftbank_sim::sim::{Simulation, World};

/// A block that a deposed leader holds, although its payment is committed in another.
#[derive(Clone, Debug)]
pub(super) struct Fork {
    pub server: ServerId,
    pub block: Block,
    /// The index of the committed block with that payment.
    pub paid_in: Index,
}

impl Fork {
    /// Finds such a block for a payment that was sent at `since` or later.
    pub(crate) fn find(simulation: &Simulation, since: Time) -> Option<Self> {
        payments(simulation, since).into_iter().find_map(|(payment, committed)| {
            let is_stale_copy = |block: &&Block| {
                *block != committed && block.body().transactions.contains(&payment)
            };
            simulation.world().leaders().find_map(|leader| {
                let uncommitted = leader.raft().commit().0 + 1..=leader.raft().last_index().0;
                let mut blocks = uncommitted.filter_map(|index| leader.block_at(Index(index)));
                let block = blocks.find(is_stale_copy)?.clone();
                Some(Self { server: leader.id(), block, paid_in: committed.height() })
            })
        })
    }

    /// Whether the server has dropped the block, and knows that the other one is committed.
    pub(crate) fn is_resolved(&self, world: &World) -> bool {
        world.server(self.server).is_some_and(|server| {
            server.block_at(self.block.height()) != Some(&self.block)
                && server.raft().commit() >= self.paid_in
        })
    }
}

/// Lists the payments, sent at `since` or later, that their clients know to be committed. Each
/// comes with its block from the invariant checkers' copy of the committed chain, because a lying
/// server's reply proves nothing.
pub(super) fn payments(simulation: &Simulation, since: Time) -> Vec<(Transaction, &Block)> {
    let requests = simulation.world().clients().flat_map(|client| client.requests());
    let committed = requests.filter(|state| state.submitted_at >= since).filter_map(|state| {
        let Status::Done { verdict: Verdict::Committed { height }, .. } = state.status else {
            return None;
        };
        let block = BankChain::of(simulation).block(height)?;
        let payment = block.body().transactions.iter().find(|paid| paid.id == state.request.id)?;
        Some((*payment, block))
    });
    committed.collect()
}

pub(super) fn count_down(world: &World) -> usize {
    world.nodes().count() - running(world).count()
}

/// Whether a client waits for a reply.
pub(super) fn is_waiting(world: &World) -> bool {
    world.clients().any(|client| client.unanswered() > 0)
}

/// Whether no server reaches a majority that could elect it.
pub(super) fn is_stopped(world: &World) -> bool {
    world.view().connected_voters().is_empty()
}

/// Returns a server that believes that it leads, but reaches no majority.
pub(super) fn stranded_leader(world: &World) -> Option<ServerId> {
    let view = world.view();
    let is_stranded = |id: &ServerId| view.reach(*id).is_some_and(|reach| !reach.is_quorum());
    world.leaders().map(Server::id).find(is_stranded)
}

/// Returns a running server's newest block that has a payment, and a successor whose link can break.
pub(super) fn forgeable(world: &World) -> Option<(ServerId, Index)> {
    let candidates = running(world).filter_map(|server| {
        let has_payment = |index: &Index| {
            server.block_at(*index).is_some_and(|block| !block.body().transactions.is_empty())
        };
        let indexes = server.base().0 + 1..server.raft().last_index().0;
        Some((server.id(), indexes.rev().map(Index).find(has_payment)?))
    });
    candidates.last()
}
