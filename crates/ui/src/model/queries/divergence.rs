//! Queries about a bank whose servers have committed different chains. That takes a lie, an edited
//! disk or a rule that is switched off.
//!
//! The checkers stay with the chain that was committed first, or after a reload with that of the
//! first server to start. The bank goes on with the chain that was committed in the latest term,
//! because that is the one that a leader and its majority extend.

use super::{is_paid_in, running};
use raftbank_bank::bank::{Outcome, Transaction};
use raftbank_bank::base::{AccountId, Index, Map, Membership, ServerId, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Server;
use raftbank_raft::Role;
use raftbank_sim::sim::{Simulation, World};
use raftbank_view::Tally;

/// A payment that a server has committed, and that the bank's chain lacks.
pub(crate) struct StrandedPayment {
    pub payment: Transaction,
    pub server: ServerId,
    pub index: Index,
}

/// The end of the bank's committed chain.
pub(crate) struct BankLedger {
    pub index: Index,
    pub balances: Map<AccountId, u64>,
}

impl BankLedger {
    pub(crate) fn of(simulation: &Simulation) -> Self {
        let committed = simulation.checkers().committed();
        match diverged(simulation) {
            Some(server) => Self {
                index: server.applied(),
                balances: server.committed_ledger().balances().clone(),
            },
            None => Self {
                index: committed.height(),
                balances: committed.balances().iter().copied().collect(),
            },
        }
    }
}

/// Returns the server with the newest committed chain. A leader's own chain wins within its term,
/// in which a liar may have built a second one.
pub(crate) fn newest_committed<'a>(
    servers: impl Iterator<Item = &'a Server>,
) -> Option<&'a Server> {
    servers.max_by_key(|server| {
        let (term, raft) = (committed_term(server), server.raft());
        let leads_that_term = raft.role() == Role::Leader && raft.term() == term;
        (term, leads_that_term, server.applied(), raft.last_index())
    })
}

/// Returns a server that has the bank's committed chain, if the checkers follow another one.
pub(crate) fn diverged(simulation: &Simulation) -> Option<&Server> {
    let checkers = simulation.checkers();
    if checkers.is_clean() {
        return None;
    }
    let (server, original) = (newest_committed(running(simulation.world()))?, checkers.committed());

    // While the servers that have the newest chain are down, only the checkers know it.
    if committed_term(server) < original.block(original.height())?.term() {
        return None;
    }

    // Without verification, blocks with one hash can lead to different balances.
    let index = server.applied();
    let has_other_balances = || {
        let mut balances = original.balances_at(index).into_iter().flat_map(|all| all.iter());
        balances.any(|(account, held)| server.committed_ledger().balance(*account) != Some(*held))
    };
    let has_diverged = index > original.height()
        || differ(server.block_at(index), original.block(index))
        || has_other_balances();
    has_diverged.then_some(server)
}

/// Finds a payment that is committed only on a chain that the bank has left. Unlike the clients'
/// replies, this evidence survives a reload. A payment under a snapshot cannot be checked.
pub(crate) fn stranded_payment(world: &World) -> Option<StrandedPayment> {
    let newest = newest_committed(running(world))?;
    let is_kept = |payment: &Transaction| {
        newest.raft().log().iter().any(|(_, block)| is_paid_in(block, payment.id))
    };
    running(world).filter(|server| is_on_other_chain(server, newest)).find_map(|server| {
        (newest.base().0 + 1..=server.applied().0).map(Index).find_map(|index| {
            let payment = paid(server.block_at(index)?).find(|payment| !is_kept(payment))?;
            Some(StrandedPayment { payment: *payment, server: server.id(), index })
        })
    })
}

/// Whether a majority of these `members` can store a leader's next block. A server never gives up a
/// block that it has committed, so one on another chain cannot.
pub(crate) fn can_extend(world: &World, leader: &Server, members: &Membership) -> bool {
    let view = world.view();
    let can_store = |id| {
        view.is_running(id)
            && !view.is_cut(leader.id(), id)
            && world.server(id).is_some_and(|server| !is_on_other_chain(server, leader))
    };
    Tally::of(members, can_store).is_quorum()
}

/// Whether a server has committed a block where the `other` has committed a different one.
pub(crate) fn is_on_other_chain(server: &Server, other: &Server) -> bool {
    let index = server.applied().min(other.applied());
    differ(server.block_at(index), other.block_at(index))
}

/// Lists the payments of a block that moved money.
pub(crate) fn paid(block: &Block) -> impl Iterator<Item = &Transaction> {
    block.receipts().filter(|(_, outcome)| *outcome == Outcome::Applied).map(|(payment, _)| payment)
}

fn committed_term(server: &Server) -> Term {
    server.block_at(server.applied()).map(Block::term).unwrap_or_default()
}

/// Whether two blocks are both known, and not the same.
fn differ(one: Option<&Block>, other: Option<&Block>) -> bool {
    one.zip(other).is_some_and(|(one, other)| one.hash() != other.hash())
}
