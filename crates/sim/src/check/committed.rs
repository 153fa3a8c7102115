//! The checkers' model of the committed chain, with the balances after each block.
//!
//! No server is trusted to know the chain. Instead, the first block that any server reports as
//! committed at an index defines the chain there, and the other checks compare every log, disk and
//! reply with it. The balances come from the checkers' own execution of the blocks ([`Replay`]).
//!
//! Only the latest blocks are kept, the *window*. Each has a *prefix hash*, a hash of all blocks up
//! to it. An *earlier run* is one whose disks this run started from, as after a page reload.

use super::money::Replay;
use super::replica::Prefix;
use super::violations::Violations;
use raftbank_bank::bank::{Ledger, RequestId};
use raftbank_bank::base::{AccountId, Index, Map, Membership, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Checkpoint;
use std::collections::VecDeque;
use std::sync::Arc;

/// Number of committed blocks kept in memory. A server that lags further is checked again once it
/// reaches them, because a prefix hash covers all earlier blocks.
pub const BLOCKS_KEPT: usize = 1024;

/// Every account with its balance.
pub type Balances = Arc<[(AccountId, u64)]>;

/// The last [`BLOCKS_KEPT`] blocks of the committed chain. Each is the first block that any server
/// reported as committed at its index. The chain starts at genesis, or at a snapshot from an
/// earlier run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Committed {
    /// The block at [`Committed::base`], after which `blocks` continues.
    first: CommittedBlock,
    blocks: VecDeque<CommittedBlock>,
    replay: Replay,
    /// The membership from each of these indexes on.
    memberships: Map<Index, Membership>,
    /// The highest commit index that a server read from its disk.
    inherited: Index,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct CommittedBlock {
    block: Block,
    /// The prefix hash of the chain up to this block.
    prefix: Prefix,
    /// The latest term in which a block up to this one was committed.
    term: Term,
    /// The balances after this block.
    balances: Balances,
}

impl Committed {
    pub(super) fn new(opening: &Ledger, genesis: &Block, initial_members: &Membership) -> Self {
        let replay = Replay::new(opening);
        let balances = replay.balances();
        let prefix = Prefix::of(genesis);
        let first = CommittedBlock { block: genesis.clone(), prefix, term: Term(0), balances };
        let memberships = [(Index::ZERO, initial_members.clone())].into();
        Self { first, blocks: VecDeque::new(), replay, memberships, inherited: Index::ZERO }
    }

    /// Restarts the chain at a snapshot from an earlier run. Earlier blocks are unknown.
    pub(super) fn adopt(&mut self, checkpoint: &Checkpoint, prefix: Prefix) {
        self.replay.adopt(&checkpoint.ledger);
        let block = checkpoint.block.clone();
        let term = block.term();
        self.first = CommittedBlock { block, prefix, term, balances: self.replay.balances() };
        self.blocks.clear();
        self.memberships = [(checkpoint.height(), checkpoint.membership.clone())].into();
    }

    /// Records the index of a request that took effect before the kept chain.
    pub(super) fn took_effect(&mut self, request: RequestId, height: Index) {
        self.replay.took_effect(request, height);
    }

    /// Marks all known blocks as committed by an earlier run.
    pub(super) fn inherit(&mut self) {
        self.inherited = self.height();
    }

    /// Returns the last block, if this run committed it.
    pub(super) fn own_tip(&self) -> Option<&Block> {
        let height = self.height();
        if height > self.base().max(self.inherited) { self.block(height) } else { None }
    }

    /// Returns the lowest kept index. It is 0 until the chain outgrows the window, unless the chain
    /// started at a snapshot.
    pub fn base(&self) -> Index {
        self.first.block.height()
    }

    /// Returns the index of the last committed block.
    pub fn height(&self) -> Index {
        Index(self.base().0.saturating_add(self.blocks.len() as u64))
    }

    /// Returns the committed block at an index, if it is kept. Genesis is at 0.
    pub fn block(&self, height: Index) -> Option<&Block> {
        self.agreed(height).map(|agreed| &agreed.block)
    }

    /// Returns all balances after the last committed block.
    pub fn balances(&self) -> &Balances {
        &self.blocks.back().unwrap_or(&self.first).balances
    }

    /// Returns all balances after the block at an index.
    pub fn balances_at(&self, height: Index) -> Option<&Balances> {
        self.agreed(height).map(|agreed| &agreed.balances)
    }

    /// Returns one account's balance after the block at an index.
    pub fn balance_at(&self, account: AccountId, height: Index) -> Option<u64> {
        let balances = self.balances_at(height)?;
        balances.iter().find(|(id, _)| *id == account).map(|(_, balance)| *balance)
    }

    /// Returns the membership after the block at an index.
    pub fn membership_at(&self, height: Index) -> Option<&Membership> {
        self.memberships.range(..=height).next_back().map(|(_, membership)| membership)
    }

    /// Returns the state of the checkers' own execution of the chain.
    pub(super) fn replay(&self) -> &Replay {
        &self.replay
    }

    /// Returns the prefix hash of the chain up to an index.
    pub(super) fn prefix(&self, height: Index) -> Option<Prefix> {
        self.agreed(height).map(|agreed| agreed.prefix)
    }

    /// Returns the highest index committed in a term before `term`. Returns 0 if no kept block was.
    pub(super) fn height_before(&self, term: Term) -> Index {
        // Blocks below the window were compared while they were kept.
        if self.first.term >= term {
            return Index::ZERO;
        }
        let before = self.blocks.partition_point(|agreed| agreed.term < term);
        Index(self.base().0.saturating_add(before as u64))
    }

    /// Returns the term in which the chain up to an index was committed.
    pub(super) fn term_of(&self, height: Index) -> Term {
        self.agreed(height).map_or(Term(0), |agreed| agreed.term)
    }

    /// Appends and executes the next block, which was committed in `term`.
    pub(super) fn push(&mut self, violations: &mut Violations, block: &Block, term: Term) {
        let before = self.prefix(self.height()).expect("the chain has its last block");
        let prefix = before.then(block.hash());
        let term = term.max(self.term_of(self.height()));
        self.replay.execute(violations, self.height().next(), block);
        // A block without transfers shares its balances with the one before it.
        let is_empty = block.body().transactions.is_empty();
        let balances = if is_empty { self.balances().clone() } else { self.replay.balances() };
        if let Some(membership) = &block.body().membership {
            self.memberships.insert(self.height().next(), membership.clone());
        }
        self.blocks.push_back(CommittedBlock { block: block.clone(), prefix, term, balances });
        if self.blocks.len() > BLOCKS_KEPT {
            self.forget_first();
        }
    }

    /// Drops the oldest kept block.
    fn forget_first(&mut self) {
        let Some(first) = self.blocks.pop_front() else { return };
        self.first = first;
        let base = self.base();
        self.replay.forget(&self.first.block);
        if let Some(membership) = self.membership_at(base).cloned() {
            self.memberships.forget_below(&base);
            self.memberships.insert(base, membership);
        }
    }

    fn agreed(&self, height: Index) -> Option<&CommittedBlock> {
        match height.0.checked_sub(self.base().0)? {
            0 => Some(&self.first),
            above => self.blocks.get(usize::try_from(above - 1).ok()?),
        }
    }
}
