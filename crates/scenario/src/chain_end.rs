//! Decides which chain is the bank's, and so which balances `check` and `expect` use.
//!
//! It is the chain that the checkers saw committed, even if every server that knows of it is down.
//! With a rule off, a lie or a damaged disk, a committed block can be lost. No chain is then
//! final, and the longest one on a server that is up stands in.

use super::evaluate::most_advanced;
use raftbank_bank::base::{AccountId, Hash, Index, Set};
use raftbank_bank::server::{Fact, Server};
use raftbank_sim::check::{Balances, Committed, Property};
use raftbank_sim::sim::{Simulation, World};
use raftbank_sim::trace::{Event, EventKind};
use std::fmt;

/// The invariants without which a committed block can be lost.
const KEEP_BLOCKS: [Property; 2] = [Property::Durability, Property::LeaderCompleteness];

/// The last block of a chain, and the balances after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ChainEnd {
    pub height: Index,
    pub hash: Option<Hash>,
    pub balances: Balances,
}

/// The bank's chain, as far as a run has been followed.
#[derive(Clone, Debug, Default)]
pub(super) struct BankChain {
    committed: Option<ChainEnd>,
    /// Whether a committed block may be lost, or a server has applied something else in its place.
    pub is_in_doubt: bool,
}

impl ChainEnd {
    /// Returns the end of the blocks that a server has applied.
    pub(super) fn applied_by(server: &Server) -> Self {
        let balances = server.committed_ledger().balances().iter();
        Self {
            height: server.applied(),
            hash: server.block_at(server.applied()).map(|block| block.hash()),
            balances: balances.map(|(account, amount)| (*account, *amount)).collect(),
        }
    }

    pub(super) fn of_most_advanced(world: &World) -> Option<Self> {
        most_advanced(world).map(Self::applied_by)
    }

    pub(super) fn balance(&self, account: AccountId) -> Option<u64> {
        self.balances.iter().find(|(id, _)| *id == account).map(|(_, amount)| *amount)
    }

    pub(super) fn total(&self) -> u64 {
        self.balances.iter().fold(0, |sum, (_, amount)| sum.saturating_add(*amount))
    }

    /// Formats the balances as `Alice 6, Bob 4`.
    pub(super) fn each_balance(&self) -> String {
        let each = self.balances.iter().map(|(account, amount)| format!("{account} {amount}"));
        each.collect::<Vec<_>>().join(", ")
    }
}

/// Formats the balances as `Alice 6, Bob 4, total 10`.
impl fmt::Display for ChainEnd {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, total {}", self.each_balance(), self.total())
    }
}

impl BankChain {
    pub(super) fn observe(&mut self, event: &Event, committed: &Committed) {
        let EventKind::Server(_, Fact::Applied { block, balances }) = &event.kind else { return };
        let height = block.height();
        if let Some((agreed, expected)) = committed.block(height).zip(committed.balances_at(height))
        {
            self.is_in_doubt |= agreed.hash() != block.hash() || expected[..] != balances[..];
        }
    }

    /// Moves on to the end of the checkers' chain.
    pub(super) fn follow(&mut self, committed: &Committed, broken: &Set<Property>) {
        self.is_in_doubt |= KEEP_BLOCKS.iter().any(|property| broken.contains(property));
        let height = committed.height();
        if self.committed.as_ref().is_none_or(|end| end.height != height) {
            let hash = committed.block(height).map(|block| block.hash());
            self.committed =
                Some(ChainEnd { height, hash, balances: committed.balances().clone() });
        }
    }

    /// Returns the hash of the bank's block at an index, unless the block is no longer kept.
    pub(super) fn hash_at(&self, simulation: &Simulation, height: Index) -> Option<Hash> {
        if self.is_in_doubt {
            most_advanced(simulation.world())?.block_at(height).map(|block| block.hash())
        } else {
            simulation.checkers().committed().block(height).map(|block| block.hash())
        }
    }

    /// Returns the end of the bank's chain, or `None` if no server is up to say which that is.
    pub(super) fn end(&self, world: &World) -> Option<ChainEnd> {
        let committed = self.committed.clone().filter(|_| !self.is_in_doubt);
        committed.or_else(|| ChainEnd::of_most_advanced(world))
    }
}
