//! The main chain: the committed blocks, followed by those that are most likely to be committed
//! next. The blockchain strip and the workspace's Chain view both show it. Without a leader, the
//! strip goes on beyond the commit index, and the Chain view ends there ([`MainChain::agreed`]).
//!
//! Beyond the commit index, the servers' logs may conflict. The main chain follows the most
//! up-to-date one (Raft paper §5.4.1), which is normally the leader's. Blocks that other servers
//! hold instead are forks.

use super::logs::Logs;
use super::{BankChain, is_paid_in};
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{Index, ServerId, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::server::{Mining, Server};
use raftbank_raft::Role;
use raftbank_sim::sim::view::Log;

/// The number of blocks that are searched for a payment.
const SEARCH_MAX: usize = 64;

/// The chain of the server with the most up-to-date log.
pub(crate) struct MainChain<'a> {
    pub logs: &'a Logs<'a>,
    /// The log that the chain follows.
    best_log: Option<&'a Log<'a>>,
    /// Whether the chain goes on beyond the commit index even without a leader.
    predicts_election: bool,
}

impl<'a> MainChain<'a> {
    /// Only logs from [`Logs::with_commits`] know the commits that all servers have forgotten.
    pub(crate) fn of(logs: &'a Logs<'a>) -> Self {
        let best_log = logs.all.iter().max_by_key(|log| rank(logs, log));
        Self { logs, best_log, predicts_election: true }
    }

    /// Like [`Self::of`], but ends with the last committed block unless the chain is a leader's.
    /// Before an election, nobody has agreed on the blocks after it.
    pub(crate) fn agreed(logs: &'a Logs<'a>) -> Self {
        Self { predicts_election: false, ..Self::of(logs) }
    }

    /// Returns the leader whose chain this is, if it is a leader's.
    pub(crate) fn leader(&self) -> Option<&'a Server> {
        leader_of(self.best_log?)
    }

    /// Returns the running server whose log is closest to this chain.
    pub(crate) fn server(&self) -> Option<&'a Server> {
        let running = self.logs.all.iter().filter(|log| log.server().is_some());
        running.max_by_key(|log| rank(self.logs, log))?.server()
    }

    /// Returns the index of the last mined block.
    pub(crate) fn tip(&self) -> Index {
        let last = self.best_log.map_or(Index::ZERO, |log| log.last);
        // With a rule switched off, a leader may lack committed blocks. Its chain is the bank's.
        if self.leader().is_some() {
            return last;
        }
        let commit = self.logs.all.iter().map(Log::commit).max().unwrap_or_default();
        let end = if self.predicts_election { last } else { commit };
        end.max(self.committed_height())
    }

    /// Returns the leader and the next block, while it is mining one.
    pub(crate) fn mining(&self) -> Option<(ServerId, &'a Mining)> {
        let leader = self.leader()?;
        Some((leader.id(), leader.mining()?))
    }

    /// Returns the block at an index, unless it is beyond the tip or nobody has it any more.
    pub(crate) fn block(&self, index: Index) -> Option<Block> {
        if index > self.tip() {
            return None;
        }
        // The leader comes first, as in `tip`. Any other log yields to the committed chain. The
        // remaining servers may still have a block that the best log has compacted or lost.
        let in_leader = self.leader().and_then(|leader| leader.block_at(index)).cloned();
        let committed = || self.logs.committed_block(index).cloned();
        let in_best_log = || self.logs.at(self.best_log?, index).block();
        in_leader.or_else(committed).or_else(in_best_log).or_else(|| self.logs.agreed(index))
    }

    /// Returns the newest committed block up to `last` in which a request moved money. Only the
    /// latest blocks are searched.
    pub(crate) fn payment_of(&self, request: RequestId, last: Index) -> Option<Index> {
        let newest_first = (0..=last.0).rev().take(SEARCH_MAX);
        let mut blocks = newest_first.map_while(|index| self.logs.committed_block(Index(index)));
        blocks.find(|block| is_paid_in(block, request)).map(Block::height)
    }

    /// Returns the index of the last committed block.
    pub(crate) fn committed_height(&self) -> Index {
        self.logs.chain.map_or(Index::ZERO, BankChain::height)
    }

    /// Finds a server that stores a block, preferring `wanted`, and then the one whose chain it is.
    pub(crate) fn holder(&self, block: &Block, wanted: Option<ServerId>) -> Option<ServerId> {
        let wanted = wanted.and_then(|id| self.logs.get(id));
        let mut logs = wanted.into_iter().chain(self.best_log).chain(&self.logs.all);
        logs.find(|log| holds(self.logs, log, block)).map(|log| log.id)
    }
}

/// Ranks a log as an election would. A leader counts with its own term, because it is about to
/// append a block of that term; a leader of an old term does not count as the best.
fn rank(logs: &Logs, log: &Log) -> impl Ord + use<> {
    let leader = leader_of(log);
    let last_term = || logs.at(log, log.last).block().map_or(Term(0), |block| block.term());
    let term = leader.map_or_else(last_term, |leader| leader.raft().term());
    // In a tie, prefer a running server whose chain was not replaced on its disk by a different one.
    let is_sound = log.server().is_some_and(|server| !server.has_foreign_chain());
    (term, leader.is_some(), log.last, is_sound)
}

/// Returns the log's server, if it believes that it leads.
pub(crate) fn leader_of<'a>(log: &Log<'a>) -> Option<&'a Server> {
    log.server().filter(|server| server.raft().role() == Role::Leader)
}

/// Whether a log has exactly this block.
pub(crate) fn holds(logs: &Logs, log: &Log, block: &Block) -> bool {
    let held = log.at(block.height(), &logs.world.setup().genesis, Some(block));
    held.block().as_ref() == Some(block)
}
