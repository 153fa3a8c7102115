//! A follower's judgement on a block.

use super::{Block, MAX_DIFFICULTY, MAX_TRANSACTIONS};
use crate::bank::{Inadmissible, Ledger};
use crate::base::{Hash, Index, Term};

/// Why a block may not stand after its parent. Where several hold, the first in this order is
/// given.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BlockError {
    /// It is not one higher than its parent.
    #[error("its height is {found}, but height {expected} comes next")]
    Height {
        /// The height that it should have.
        expected: Index,
        /// The height that it has.
        found: Index,
    },
    /// It names another block as its parent.
    #[error("it links to {}, but the block before it is {}", found.short(), expected.short())]
    Parent {
        /// The parent's hash.
        expected: Hash,
        /// The hash that it names.
        found: Hash,
    },
    /// Its term is below its parent's, or below 1.
    #[error("its term is {found}, but after the block before it {least} is the least")]
    Term {
        /// The least that it may have.
        least: Term,
        /// What it has.
        found: Term,
    },
    /// It asks for more work than [`MAX_DIFFICULTY`].
    #[error("it asks for {found} zero bits, but the most allowed is {MAX_DIFFICULTY}")]
    Difficulty {
        /// What it asks for, in leading zero bits.
        found: u8,
    },
    /// Its hash has fewer leading zero bits than it asks for.
    #[error("its hash begins with {found} zero bits where it needs {difficulty}")]
    Work {
        /// What it asks for.
        difficulty: u8,
        /// What its hash has.
        found: u32,
    },
    /// Its body is not the one that its header names.
    #[error("its content hashes to {}, but its header says {}", found.short(), expected.short())]
    BodyRoot {
        /// The root that the header names.
        expected: Hash,
        /// The body's root.
        found: Hash,
    },
    /// It holds more than [`MAX_TRANSACTIONS`].
    #[error("it has {found} transactions, but the most allowed is {MAX_TRANSACTIONS}")]
    TooManyTransactions { found: usize },
    /// Not every transaction has one outcome.
    #[error("it has {transactions} transactions, but {outcomes} outcomes")]
    OutcomeCount {
        /// How many transactions it has.
        transactions: usize,
        /// How many outcomes.
        outcomes: usize,
    },
    /// A transaction cannot stand there.
    #[error("transaction {} of it cannot stand there: {reason}", position + 1)]
    Inadmissible {
        /// Its position, from 0 on.
        position: usize,
        reason: Inadmissible,
    },
    /// A transaction came out otherwise than the block says.
    #[error("transaction {} of it comes out otherwise than it says", position + 1)]
    Outcome {
        /// Its position, from 0 on.
        position: usize,
    },
    /// The ledger after it is not the one that it names.
    #[error("it leads to the state {}, but says that it leads to {}", found.short(), expected.short())]
    StateRoot {
        /// The root that it names.
        expected: Hash,
        /// The root that execution led to.
        found: Hash,
    },
}

/// Judges a block against its parent and the ledger after the parent, and returns the ledger
/// after the block.
///
/// Cheap checks come first, so that a block without work costs no execution.
///
/// # Panics
/// If the ledger is not the one after the parent.
pub fn verify(parent: &Block, block: &Block, ledger: &Ledger) -> Result<Ledger, BlockError> {
    let state_before = ledger.state_root();
    assert_eq!(state_before, parent.body().state_root, "the ledger is the parent's");
    verify_link(parent, block)?;
    verify_work(block)?;
    verify_body(block)?;
    execute(block, ledger)
}

/// The checks that need the headers alone: height, parent and term.
fn verify_link(parent: &Block, block: &Block) -> Result<(), BlockError> {
    let (expected, found) = (parent.height().next(), block.height());
    if found != expected {
        return Err(BlockError::Height { expected, found });
    }
    let (expected, found) = (parent.hash(), block.header().parent);
    if found != expected {
        return Err(BlockError::Parent { expected, found });
    }
    let (least, found) = (parent.term().max(Term(1)), block.term());
    if found < least {
        return Err(BlockError::Term { least, found });
    }
    Ok(())
}

fn verify_work(block: &Block) -> Result<(), BlockError> {
    let difficulty = block.header().difficulty;
    if difficulty > MAX_DIFFICULTY {
        return Err(BlockError::Difficulty { found: difficulty });
    }
    if !block.has_work() {
        return Err(BlockError::Work { difficulty, found: block.work_bits() });
    }
    Ok(())
}

fn verify_body(block: &Block) -> Result<(), BlockError> {
    let (expected, found) = (block.header().body_root, block.body().root());
    if found != expected {
        return Err(BlockError::BodyRoot { expected, found });
    }
    let transactions = block.body().transactions.len();
    let outcomes = block.body().outcomes.len();
    if transactions > MAX_TRANSACTIONS {
        return Err(BlockError::TooManyTransactions { found: transactions });
    }
    if transactions != outcomes {
        return Err(BlockError::OutcomeCount { transactions, outcomes });
    }
    Ok(())
}

fn execute(block: &Block, ledger: &Ledger) -> Result<Ledger, BlockError> {
    let mut ledger = ledger.clone();
    for (position, (transaction, expected)) in block.receipts().enumerate() {
        let outcome = ledger
            .execute(transaction, block.height())
            .map_err(|reason| BlockError::Inadmissible { position, reason })?;
        if outcome != expected {
            return Err(BlockError::Outcome { position });
        }
    }
    let (expected, found) = (block.body().state_root, ledger.state_root());
    if found != expected {
        return Err(BlockError::StateRoot { expected, found });
    }
    Ok(ledger)
}

#[cfg(test)]
#[path = "verify_tests.rs"]
mod tests;
