//! Chooses the chain that the strip's main row shows: the committed blocks, followed by those that
//! are most likely to be committed next.

use crate::bank::{Outcome, RequestId};
use crate::base::{Index, ServerId, Term};
use crate::chain::Block;
use crate::check::Committed;
use crate::model::queries::logs::{Log, Logs};
use crate::raft::Role;
use crate::server::{Mining, Server};

/// The number of blocks that are searched for a payment.
const SEARCH_MAX: usize = 64;

/// The chain of the server with the most up-to-date log.
pub struct MainChain<'a> {
    pub logs: &'a Logs<'a>,
    committed: &'a Committed,
    reference: Option<&'a Log<'a>>,
}

impl<'a> MainChain<'a> {
    /// Picks the log as an election would. A leader counts with its own term, because it is about
    /// to append a block of that term; a leader of an old term does not count as the best.
    pub fn of(logs: &'a Logs<'a>, committed: &'a Committed) -> Self {
        let rank = |log: &&Log| {
            let leader = leader_of(log);
            let last_term = || logs.at(log, log.last).block().map_or(Term(0), |block| block.term());
            let term = leader.map_or_else(last_term, |leader| leader.raft().term());
            let is_sound = log.server().is_some_and(|server| !server.has_foreign_chain());
            (term, leader.is_some(), log.last, is_sound)
        };
        Self { logs, committed, reference: logs.all.iter().max_by_key(rank) }
    }

    /// Returns the leader whose chain this is, if it is a leader's.
    pub fn leader(&self) -> Option<&'a Server> {
        leader_of(self.reference?)
    }

    /// Returns the index of the last mined block.
    pub fn tip(&self) -> Index {
        let last = self.reference.map_or(Index::ZERO, |log| log.last);
        // With a rule switched off, a leader may lack committed blocks. Its chain is the bank's.
        if self.leader().is_some() { last } else { last.max(self.committed.height()) }
    }

    pub fn mining(&self) -> Option<(ServerId, &'a Mining)> {
        let leader = self.leader()?;
        Some((leader.id(), leader.mining()?))
    }

    pub fn block(&self, index: Index) -> Option<Block> {
        if index > self.tip() {
            return None;
        }
        let known = self.leader().and_then(|leader| leader.block_at(index));
        let known = known.or_else(|| self.committed.block(index)).cloned();
        known
            .or_else(|| self.logs.at(self.reference?, index).block())
            .or_else(|| self.logs.agreed(index))
    }

    /// Returns the newest committed block up to `last` in which a request moved money. Only the
    /// latest blocks are searched.
    pub fn payment_of(&self, request: RequestId, last: Index) -> Option<Index> {
        let blocks = (0..=last.0)
            .rev()
            .take(SEARCH_MAX)
            .map_while(|index| self.committed.block(Index(index)));
        let pays = |block: &&Block| {
            block
                .receipts()
                .any(|(payment, outcome)| payment.id == request && outcome == Outcome::Applied)
        };
        blocks.into_iter().find(pays).map(Block::height)
    }

    pub fn committed_height(&self) -> Index {
        self.committed.height()
    }

    /// Finds a server that stores a block, preferring the one whose chain this is.
    pub fn holder(&self, block: &Block) -> Option<ServerId> {
        let mut logs = self.reference.into_iter().chain(&self.logs.all);
        logs.find(|log| holds(self.logs, log, block)).map(|log| log.id)
    }
}

pub fn leader_of<'a>(log: &Log<'a>) -> Option<&'a Server> {
    log.server().filter(|server| server.raft().role() == Role::Leader)
}

pub fn holds(logs: &Logs, log: &Log, block: &Block) -> bool {
    let held = log.at(block.height(), &logs.world.setup().genesis, Some(block));
    held.block().as_ref() == Some(block)
}
