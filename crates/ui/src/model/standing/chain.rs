//! The bank's committed chain.
//!
//! Normally that is the chain that the checkers have seen committed. But a lie, an edited disk or a
//! rule that is switched off can make servers commit different chains. The checkers then stay with
//! the one that was committed first, or after a reload with that of the first server to start. The
//! bank goes on with the one that was committed in the latest term, because that is the one that a
//! leader and its majority extend.

use super::logs::Logs;
use super::main_chain::holds;
use super::repair::is_ruined;
use super::running;
use raftbank_bank::bank::{Outcome, RequestId, Transaction};
use raftbank_bank::base::{AccountId, Index, Map, Membership, ServerId, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Server;
use raftbank_raft::Role;
use raftbank_sim::check::{Committed, Property};
use raftbank_sim::sim::{Simulation, World};
use raftbank_view::{ClusterView, Tally};

/// The committed blocks that the bank goes on with, and the balances after them.
#[derive(Clone, Copy)]
pub(crate) struct BankChain<'a> {
    simulation: &'a Simulation,
    /// A server that has the chain, if the checkers follow another one.
    diverged: Option<&'a Server>,
}

impl<'a> BankChain<'a> {
    pub(crate) fn of(simulation: &'a Simulation) -> Self {
        Self { simulation, diverged: diverged(simulation) }
    }

    /// Returns the index of its last block.
    pub(crate) fn height(self) -> Index {
        self.diverged.map_or(self.observed().height(), Server::applied)
    }

    /// Returns the index before which its blocks are no longer known.
    pub(crate) fn base(self) -> Index {
        self.diverged.map_or(self.observed().base(), Server::base)
    }

    pub(crate) fn block(self, index: Index) -> Option<&'a Block> {
        match self.diverged {
            Some(server) => server.block_at(index).filter(|_| index <= server.applied()),
            None => self.observed().block(index),
        }
    }

    /// Iterates over the blocks that are still known, newest first.
    pub(crate) fn blocks(self) -> impl Iterator<Item = &'a Block> {
        (0..=self.height().0).rev().map_while(move |index| self.block(Index(index)))
    }

    pub(crate) fn balances(self) -> Map<AccountId, u64> {
        match self.diverged {
            Some(server) => server.committed_ledger().balances().clone(),
            None => self.observed().balances().iter().copied().collect(),
        }
    }

    /// Returns an account's balance, unless no server can tell it.
    pub(crate) fn balance(self, account: AccountId) -> Option<u64> {
        self.balances().get(&account).copied().filter(|_| self.is_backed())
    }

    /// Returns a server that has this chain, if the bank has left the one that it committed first.
    pub(crate) fn diverged(self) -> Option<&'a Server> {
        self.diverged
    }

    /// Returns the chain that was committed first.
    pub(crate) fn observed(self) -> &'a Committed {
        self.simulation.checkers().committed()
    }

    /// Lists the servers that have its last block, or a later snapshot, in memory or on disk.
    pub(crate) fn holders(self) -> Vec<ServerId> {
        let logs = Logs::of(self.simulation.world());
        let last = self.block(self.height());
        let holders = logs.all.iter().filter(|log| {
            log.base > self.height() || last.is_some_and(|last| holds(&logs, log, last))
        });
        holders.map(|log| log.id).collect()
    }

    /// Whether some server still stands for this chain. Once two chains are committed, that takes a
    /// running one, because a disk does not tell which of them is the newer.
    pub(super) fn is_backed(self) -> bool {
        let (world, height) = (self.simulation.world(), self.height());
        let has_it = |server: &Server| {
            server.base() > height || server.block_at(height) == self.block(height)
        };
        let mut violations = self.simulation.checkers().violations();
        let is_only_chain = violations.all(|found| found.property != Property::StateMachineSafety);
        !is_ruined(world)
            && (running(world).any(has_it) || (is_only_chain && !self.holders().is_empty()))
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
fn diverged(simulation: &Simulation) -> Option<&Server> {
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

/// Whether a majority of these `members` can store a leader's next block. A server keeps a block
/// that it knows to be committed, so one on another chain cannot.
pub(crate) fn can_extend(
    world: &World,
    view: &ClusterView,
    leader: &Server,
    members: &Membership,
) -> bool {
    let can_store = |id| {
        view.is_running(id)
            && !view.is_cut(leader.id(), id)
            && world.server(id).is_some_and(|server| !is_on_other_chain(server, leader))
    };
    Tally::of(members, can_store).is_quorum()
}

/// Whether a server has committed a block where the `other` has committed a different one.
pub(super) fn is_on_other_chain(server: &Server, other: &Server) -> bool {
    let index = server.applied().min(other.applied());
    differ(server.block_at(index), other.block_at(index))
}

/// Lists the payments of a block that moved money.
pub(crate) fn paid(block: &Block) -> impl Iterator<Item = &Transaction> {
    block.receipts().filter(|(_, outcome)| *outcome == Outcome::Applied).map(|(payment, _)| payment)
}

/// Whether a block has a request's payment, and did not refuse it.
pub(crate) fn is_paid_in(block: &Block, id: RequestId) -> bool {
    paid(block).any(|payment| payment.id == id)
}

fn committed_term(server: &Server) -> Term {
    server.block_at(server.applied()).map(Block::term).unwrap_or_default()
}

/// Whether two blocks are both known, and not the same.
pub(super) fn differ(one: Option<&Block>, other: Option<&Block>) -> bool {
    one.zip(other).is_some_and(|(one, other)| one.hash() != other.hash())
}
