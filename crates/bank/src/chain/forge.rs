//! Forges a stored chain step by step, to demonstrate which check catches each step.
//!
//! | step | the check that still fails |
//! |---|---|
//! | [`edit`] a transaction | the body no longer matches the body root |
//! | [`recompute_body_root`] | the block hash changes, and very likely misses the difficulty |
//! | mine the block again ([`Forgery`]) | the next block still links to the original |
//! | mine all later blocks again | none: the chain is valid, but differs from the other servers' |

use super::{Block, Body, Candidate, Header, Miner};
use crate::bank::{Ledger, Transaction};
use std::collections::VecDeque;

/// Replaces the transaction at `position` and keeps the header, so the body root no longer matches.
/// A position out of range changes nothing.
pub fn edit(block: &Block, position: usize, transaction: Transaction) -> Block {
    Block::seal(*block.header(), edited(block, position, transaction))
}

/// Updates the header's body root to match the body, which changes the block hash. The block is not
/// mined again.
pub fn recompute_body_root(block: &Block) -> Block {
    let header = Header { body_root: block.body().root(), ..*block.header() };
    Block::seal(header, block.body().clone())
}

fn edited(block: &Block, position: usize, transaction: Transaction) -> Body {
    let mut body = block.body().clone();
    if let Some(before) = body.transactions.get_mut(position) {
        *before = transaction;
    }
    body
}

/// An incremental job that mines an edited block and all its successors again.
///
/// Outcomes and state roots are recomputed by execution, so each finished block passes
/// [`verify`](super::verify()) against the one before it.
#[derive(Clone, Debug)]
pub struct Forgery {
    done: Vec<Block>,
    /// The miner of the current block.
    miner: Option<Miner>,
    /// The original blocks that follow the current one.
    rest: VecDeque<Block>,
    attempts: u64,
}

impl Forgery {
    /// Starts forging `blocks`, the first of which is the edited block and follows `parent`.
    /// `ledger` is the ledger after `parent`. With no blocks, the forgery is done at once.
    pub fn begin(parent: &Block, ledger: &Ledger, blocks: Vec<Block>) -> Self {
        let mut rest: VecDeque<Block> = blocks.into();
        let first = rest.pop_front();
        let miner = first.map(|block| Miner::new(candidate(parent, ledger, &block)));
        Self { done: Vec::new(), miner, rest, attempts: 0 }
    }

    /// Tries up to `attempts` more nonces. Returns `true` once all blocks are mined.
    pub fn attempt(&mut self, attempts: u64) -> bool {
        let mut left = attempts;
        while left > 0
            && let Some(miner) = &mut self.miner
        {
            let before = miner.attempts_made();
            let found = miner.attempt(left);
            let made = miner.attempts_made() - before;
            self.attempts += made;
            left -= made.min(left);
            if let Some(found) = found {
                self.finish_block(found.nonce);
            }
        }
        self.is_done()
    }

    fn finish_block(&mut self, nonce: u64) {
        let Some(miner) = self.miner.take() else { return };
        let ledger = miner.candidate().ledger_after().clone();
        let block = miner.into_block(nonce);
        if let Some(next) = self.rest.pop_front() {
            self.miner = Some(Miner::new(candidate(&block, &ledger, &next)));
        }
        self.done.push(block);
    }

    /// Returns whether all blocks are mined.
    pub fn is_done(&self) -> bool {
        self.miner.is_none()
    }

    /// Returns the finished blocks.
    pub fn blocks(&self) -> &[Block] {
        &self.done
    }

    /// Returns the number of blocks to forge, including the finished ones.
    pub fn total(&self) -> usize {
        self.done.len() + usize::from(self.miner.is_some()) + self.rest.len()
    }

    /// Returns the number of nonces tried so far.
    pub fn attempts(&self) -> u64 {
        self.attempts
    }
}

/// Rebuilds a block's content on top of a different parent.
fn candidate(parent: &Block, ledger: &Ledger, block: &Block) -> Candidate {
    let transactions = block.body().transactions.iter().copied();
    let term = block.term().max(parent.term());
    let difficulty = block.header().difficulty;
    Candidate::build(parent, term, difficulty, ledger, transactions)
        .with_membership(block.body().membership.clone())
}

#[cfg(test)]
#[path = "forge_tests.rs"]
mod tests;
