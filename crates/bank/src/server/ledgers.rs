//! The committed ledger, and a cache of the ledgers after uncommitted blocks.
//!
//! A follower executes a block to verify it, and a leader to build it, long before it is committed.
//! The resulting ledger is cached with the block's hash until the block is applied or truncated.
//! Only the newest [`CACHE_SIZE`] are cached. An older one is recomputed from the committed ledger,
//! which happens only just after recovering a long log that is not known to be committed.

use crate::bank::Ledger;
use crate::base::{Hash, Index, Map};
use crate::chain::Block;

/// Maximum number of cached ledgers above the committed one.
const CACHE_SIZE: usize = 32;

/// The committed ledger, and the ledgers after the blocks above it.
#[derive(Clone, Debug)]
pub(super) struct Ledgers {
    /// Whether all blocks were verified, which they are unless a user has switched off a rule. If
    /// not, a block's recorded outcomes may be wrong, and the ledger follows its own execution
    /// instead.
    verified: bool,
    applied: Index,
    committed: Ledger,
    above: Map<Index, (Hash, Ledger)>,
}

impl Ledgers {
    /// Starts from the ledger after the block at `applied`. `verified` states that all future
    /// blocks will have been verified.
    pub(super) fn new(applied: Index, committed: Ledger, verified: bool) -> Self {
        Self { verified, applied, committed, above: Map::new() }
    }

    /// Returns the ledger after all applied blocks.
    pub(super) fn committed(&self) -> &Ledger {
        &self.committed
    }

    /// Returns the index of the last applied block.
    pub(super) fn applied(&self) -> Index {
        self.applied
    }

    /// Returns the ledger after the block at `height`. `block_at` looks up the log's blocks.
    ///
    /// # Panics
    /// If `height` is below the applied index or beyond the log.
    pub(super) fn at<'a>(&self, height: Index, block_at: impl Fn(Index) -> &'a Block) -> Ledger {
        assert!(height >= self.applied, "ledgers below the applied height are gone");
        let (mut at, mut ledger) = match self.above.range(..=height).next_back() {
            Some((at, (hash, ledger))) => {
                assert_eq!(
                    *hash,
                    block_at(*at).hash(),
                    "a cached ledger belongs to the log's block"
                );
                (*at, ledger.clone())
            }
            None => (self.applied, self.committed.clone()),
        };
        while at < height {
            at = at.next();
            self.replay(block_at(at), &mut ledger);
        }
        ledger
    }

    /// Caches the ledger after a newly appended block.
    pub(super) fn push(&mut self, height: Index, hash: Hash, ledger: Ledger) {
        assert!(height > self.applied, "an appended block lies above the applied ones");
        self.above.insert(height, (hash, ledger));
        while self.above.len() > CACHE_SIZE {
            self.above.pop_first();
        }
    }

    /// Drops the ledgers from `height` on, because their blocks were truncated.
    pub(super) fn truncate(&mut self, height: Index) {
        assert!(height > self.applied, "an applied block is never truncated");
        self.above.split_off(&height);
    }

    /// Resets to the ledger of a snapshot, which must be above the applied index.
    pub(super) fn restore(&mut self, applied: Index, committed: Ledger) {
        assert!(applied > self.applied, "the applied index never decreases");
        *self = Self::new(applied, committed, self.verified);
    }

    /// Advances the committed ledger by one block.
    pub(super) fn apply(&mut self, block: &Block) {
        assert_eq!(block.height(), self.applied.next(), "blocks are applied in order");
        match self.above.remove(&block.height()) {
            Some((hash, ledger)) => {
                assert_eq!(hash, block.hash(), "a cached ledger belongs to the block applied");
                self.committed = ledger;
            }
            None => {
                let mut ledger = self.committed.clone();
                self.replay(block, &mut ledger);
                self.committed = ledger;
            }
        }
        self.applied = block.height();
    }

    /// Executes a block of the log.
    fn replay(&self, block: &Block, ledger: &mut Ledger) {
        for (transaction, outcome) in block.receipts() {
            let again = ledger.execute(transaction, block.height());
            assert!(again == Ok(outcome) || !self.verified, "a verified block executes as it says");
        }
    }
}
