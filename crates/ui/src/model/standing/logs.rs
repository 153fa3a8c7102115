//! Whole blocks from every server's log, for the views that show their content. The log of a server
//! that is down is read from its disk.

use raftbank_sim::sim::view::{Held, Log};

use super::{BankChain, Needs, leader};
use raftbank_bank::base::{AccountId, Index, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Server;
use raftbank_sim::sim::{Simulation, World};

/// All servers' logs at one moment.
pub(crate) struct Logs<'a> {
    pub all: Vec<Log<'a>>,
    /// The leader, whose log the others are compared with.
    pub reference: Option<&'a Server>,
    pub world: &'a World,
    /// The bank's committed chain, if the caller has it.
    pub(super) chain: Option<BankChain<'a>>,
}

impl<'a> Logs<'a> {
    pub(crate) fn of(world: &'a World) -> Self {
        let all = world.nodes().map(|(id, node)| Log::of(id, node)).collect();
        Self { all, reference: leader(world, Needs::Role), world, chain: None }
    }

    /// Like [`Self::of`], but also knows the commits that the checker saw and all servers have
    /// forgotten.
    pub(crate) fn with_commits(simulation: &'a Simulation) -> Self {
        Self { chain: Some(BankChain::of(simulation)), ..Self::of(simulation.world()) }
    }

    pub(crate) fn get(&self, id: ServerId) -> Option<&Log<'a>> {
        self.all.iter().find(|log| log.id == id)
    }

    /// Returns what a log holds at an index.
    pub(crate) fn at(&self, log: &Log, index: Index) -> Held {
        // The leader's block is passed along so that an equal block on a disk need not be parsed
        // again.
        let like = self.reference.and_then(|server| server.block_at(index));
        log.at(index, &self.world.setup().genesis, like)
    }

    /// Returns a server's block at an index, if it has one that can be read.
    pub(crate) fn block_of(&self, server: ServerId, index: Index) -> Option<Block> {
        self.at(self.get(server)?, index).block()
    }

    /// Returns the leader's block at an index, or else the committed one.
    pub(crate) fn agreed(&self, index: Index) -> Option<Block> {
        // Prefer the leader's block, then that of the committed chain, and last that of any
        // server which has committed this index.
        let known = self.reference.and_then(|leader| leader.block_at(index));
        let mut witnesses = self.all.iter().filter(|log| index <= log.commit());
        let known = known.or_else(|| self.committed_block(index)).cloned();
        known.or_else(|| witnesses.find_map(|log| self.at(log, index).block()))
    }

    /// Returns a block of the bank's committed chain, if it is known.
    pub(super) fn committed_block(&self, index: Index) -> Option<&'a Block> {
        self.chain?.block(index)
    }

    /// Whether the checkers or a running server take a block for committed, on whichever chain.
    pub(crate) fn was_committed(&self, block: &Block) -> bool {
        let index = block.height();
        let mut servers = self.all.iter().filter_map(Log::server);
        self.chain.is_some_and(|chain| chain.observed().block(index) == Some(block))
            || servers
                .any(|server| index <= server.applied() && server.block_at(index) == Some(block))
    }

    /// Returns an account's committed balance after a block, if the checker has seen it.
    pub(crate) fn balance_at(&self, account: AccountId, index: Index) -> Option<u64> {
        self.chain?.observed().balance_at(account, index)
    }

    /// Returns the lowest index at which any log begins: 0, or the last block of a snapshot.
    pub(crate) fn lowest(&self) -> Index {
        self.all.iter().map(|log| log.base).min().unwrap_or_default()
    }
}
