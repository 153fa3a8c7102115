//! A node's blocks: its best chain, recent side branches, and orphans.
//!
//! This is where the longest-chain rule is decided. The *best chain* is the longest valid one that
//! the node knows. A *side block* is valid, but on a branch that is not longer. An *orphan* is a
//! block whose parent has not arrived. When a branch outgrows the best chain, the two trade places.
//! Each verified block is stored with the ledger after it, so a switch undoes nothing.

use crate::message::Locator;
use raftbank_bank::bank::{Ledger, Recorded, RequestId};
use raftbank_bank::base::{Hash, Index};
use raftbank_bank::chain::{self, Block, BlockError};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;

/// The most side blocks, and the most orphans, that a tree keeps. The oldest go first. A forgotten
/// branch that wins after all is fetched again, whole.
pub(crate) const SPARE_MAX: usize = 64;

#[derive(Debug)]
pub(crate) struct Tree {
    difficulty: u8,
    /// The best chain, by height. It starts with the genesis block.
    chain: Vec<Entry>,
    /// The requests in the best chain.
    executed: BTreeMap<RequestId, Recorded>,
    /// Valid blocks that are not on the best chain.
    side: VecDeque<Entry>,
    /// Blocks with valid proof of work and an unknown parent.
    orphans: VecDeque<Block>,
}

/// A verified block, and the ledger after it.
#[derive(Clone, Debug)]
struct Entry {
    block: Block,
    ledger: Rc<Ledger>,
}

/// The reason why a block was not added to the tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Rejected {
    #[error("its parent is unknown")]
    Orphan,
    #[error("it lacks the network's proof of work")]
    Work,
    #[error("it repeats {0}")]
    Repeats(RequestId),
    #[error(transparent)]
    Invalid(#[from] BlockError),
}

impl Tree {
    pub(crate) fn new(opening: &Ledger, difficulty: u8) -> Self {
        let genesis = Entry { block: chain::genesis(opening), ledger: Rc::new(opening.clone()) };
        let (side, orphans) = (VecDeque::new(), VecDeque::new());
        Self { difficulty, chain: vec![genesis], executed: BTreeMap::new(), side, orphans }
    }

    pub(crate) fn tip(&self) -> &Block {
        self.at_depth(1).0
    }

    /// Returns the best chain's block that has this many confirmations, and the ledger after it. In
    /// a shorter chain, that is the genesis block.
    pub(crate) fn at_depth(&self, depth: u32) -> (&Block, &Ledger) {
        let entry = &self.chain[self.chain.len().saturating_sub(depth as usize)];
        (&entry.block, &entry.ledger)
    }

    /// Looks up a request in the best chain.
    pub(crate) fn executed(&self, id: RequestId) -> Option<Recorded> {
        self.executed.get(&id).copied()
    }

    pub(crate) fn side_blocks(&self) -> impl ExactSizeIterator<Item = &Block> {
        self.side.iter().map(|entry| &entry.block)
    }

    pub(crate) fn orphans(&self) -> impl ExactSizeIterator<Item = &Block> {
        self.orphans.iter()
    }

    /// Drops everything but the best chain, which alone survives a crash.
    pub(crate) fn forget_spare_blocks(&mut self) {
        self.side.clear();
        self.orphans.clear();
    }

    /// Adds consecutive blocks, and any orphans that they connect. Blocks that leave the best chain
    /// are appended to `dropped`. On an error, the blocks before the faulty one are kept.
    pub(crate) fn add(
        &mut self,
        blocks: &[Block],
        dropped: &mut Vec<Block>,
    ) -> Result<(), Rejected> {
        let result = self.add_branch(blocks, dropped);

        // If the blocks do not connect, the last is kept as an orphan, provided that it has work.
        if let (Err(Rejected::Orphan), Some(last)) = (result, blocks.last()) {
            if self.has_work(last) && !self.orphans.contains(last) {
                push_bounded(&mut self.orphans, last.clone());
            }
            return result;
        }

        // The new blocks may be the parents that orphans have been waiting for.
        while let Some(at) =
            self.orphans.iter().position(|orphan| self.branch_below(orphan).is_some())
        {
            let orphan = self.orphans.remove(at);
            // An invalid orphan is simply forgotten.
            _ = self.add_branch(orphan.as_slice(), dropped);
        }
        result
    }

    /// Describes the best chain to a peer, so that the peer can find a block that both have.
    pub(crate) fn locator(&self) -> Locator {
        let tip = self.chain.len() - 1;
        // The depths are 0, 1, 3, 7 and so on, down to genesis.
        let depths = std::iter::successors(Some(0), |depth| (*depth < tip).then(|| depth * 2 + 1));
        let blocks = depths.map(|depth| &self.chain[tip.saturating_sub(depth)].block);
        blocks.map(|block| (block.height(), block.hash())).collect()
    }

    /// Returns the best chain after the newest block that it shares with the locator.
    pub(crate) fn blocks_after(&self, locator: &Locator) -> Vec<Block> {
        let shared = locator.iter().find(|(height, hash)| self.is_best(*height, *hash));
        let later = shared.map_or(&[][..], |(height, _)| &self.chain[height.0 as usize + 1..]);
        later.iter().map(|entry| entry.block.clone()).collect()
    }

    /// Verifies consecutive blocks, and makes their branch the best chain if it is longer.
    fn add_branch(&mut self, blocks: &[Block], dropped: &mut Vec<Block>) -> Result<(), Rejected> {
        let known =
            blocks.iter().take_while(|block| self.is_best(block.height(), block.hash())).count();
        let Some(first) = blocks.get(known) else { return Ok(()) };
        let (fork, mut branch) = self.branch_below(first).ok_or(Rejected::Orphan)?;
        let result = self.extend(fork, &mut branch, &blocks[known..]);
        self.side.retain(|entry| !branch.iter().any(|other| other.block == entry.block));

        // All blocks are equal work. In a tie, the chain that was seen first stays.
        if fork + 1 + branch.len() > self.chain.len() {
            branch = self.switch_to(fork, branch);
            dropped.extend(branch.iter().map(|entry| entry.block.clone()));
        }
        branch.into_iter().for_each(|entry| push_bounded(&mut self.side, entry));
        result
    }

    /// Verifies blocks one by one, and appends them to a branch that leaves the best chain after
    /// the height `fork`.
    fn extend(
        &self,
        fork: usize,
        branch: &mut Vec<Entry>,
        blocks: &[Block],
    ) -> Result<(), Rejected> {
        let mut in_branch: BTreeSet<_> =
            branch.iter().flat_map(|entry| requests(&entry.block)).collect();
        for block in blocks {
            if !self.has_work(block) {
                return Err(Rejected::Work);
            }
            for id in requests(block) {
                // The best chain above the fork is not an ancestor, so its requests may recur.
                let is_below =
                    self.executed(id).is_some_and(|earlier| earlier.height.0 <= fork as u64);
                if is_below || !in_branch.insert(id) {
                    return Err(Rejected::Repeats(id));
                }
            }
            let parent = branch.last().unwrap_or(&self.chain[fork]);
            let after = chain::verify(&parent.block, block, &parent.ledger)?;
            // A block that changes no balance shares its parent's ledger.
            let ledger = if after == *parent.ledger { parent.ledger.clone() } else { after.into() };
            branch.push(Entry { block: block.clone(), ledger });
        }
        Ok(())
    }

    /// Replaces the best chain above `fork` by a branch, and returns the replaced blocks.
    fn switch_to(&mut self, fork: usize, branch: Vec<Entry>) -> Vec<Entry> {
        let replaced = self.chain.split_off(fork + 1);
        for id in replaced.iter().flat_map(|entry| requests(&entry.block)) {
            self.executed.remove(&id);
        }
        for Entry { block, .. } in &branch {
            for (transaction, outcome) in block.receipts() {
                self.executed.insert(transaction.id, Recorded { height: block.height(), outcome });
            }
        }
        self.chain.extend(branch);
        replaced
    }

    /// Returns the height of a block's newest ancestor on the best chain, and the side blocks in
    /// between, oldest first. Returns `None` if one of those is missing.
    fn branch_below(&self, block: &Block) -> Option<(usize, Vec<Entry>)> {
        let mut branch = Vec::new();
        let mut child = block;
        loop {
            let (height, hash) = (child.height().previous()?, child.header().parent);
            if self.is_best(height, hash) {
                branch.reverse();
                return Some((height.0 as usize, branch));
            }
            let parent = self.side.iter().find(|entry| entry.block.hash() == hash)?;
            branch.push(parent.clone());
            child = &parent.block;
        }
    }

    /// Whether the best chain has this block at this height.
    fn is_best(&self, height: Index, hash: Hash) -> bool {
        let entry = usize::try_from(height.0).ok().and_then(|height| self.chain.get(height));
        entry.is_some_and(|entry| entry.block.hash() == hash)
    }

    /// [`chain::verify`] accepts whatever difficulty a block states, so this compares it.
    fn has_work(&self, block: &Block) -> bool {
        block.header().difficulty == self.difficulty && block.work_bits() >= self.difficulty.into()
    }
}

fn requests(block: &Block) -> impl Iterator<Item = RequestId> {
    block.body().transactions.iter().map(|transaction| transaction.id)
}

fn push_bounded<T>(queue: &mut VecDeque<T>, spare: T) {
    if queue.len() == SPARE_MAX {
        queue.pop_front();
    }
    queue.push_back(spare);
}
