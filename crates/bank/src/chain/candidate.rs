//! Builds the next block from pending transactions, ready to be mined.

use super::{Block, Body, Header, MAX_DIFFICULTY, MAX_TRANSACTIONS};
use crate::bank::{Ledger, Transaction};
use crate::base::{Membership, Term};

/// A block that is complete except for its nonce, and the ledger after its transactions.
#[derive(Clone, Debug)]
pub struct Candidate {
    header: Header,
    body: Body,
    ledger_after: Ledger,
}

impl Candidate {
    /// Builds the block after `parent` by executing `transactions` in order on `ledger`, the ledger
    /// after `parent`.
    ///
    /// Inadmissible transactions are skipped: invalid ones, and duplicates of requests that the
    /// ledger has already executed, or whose reply the client has acknowledged. Duplicates are
    /// normal, because a retry can be queued while the original is already in a block. Transactions
    /// beyond [`MAX_TRANSACTIONS`] are skipped too.
    ///
    /// # Panics
    /// If the difficulty is above [`MAX_DIFFICULTY`], or the term is below the parent's.
    pub fn build(
        parent: &Block,
        term: Term,
        difficulty: u8,
        ledger: &Ledger,
        transactions: impl IntoIterator<Item = Transaction>,
    ) -> Self {
        assert!(difficulty <= MAX_DIFFICULTY, "no block may be harder than {MAX_DIFFICULTY} bits");
        assert!(term >= parent.term(), "terms never fall along a chain");

        let height = parent.height().next();
        let mut ledger = ledger.clone();
        let executed = transactions.into_iter().filter_map(|transaction| {
            let outcome = ledger.execute(&transaction, height).ok()?;
            Some((transaction, outcome))
        });
        let (transactions, outcomes) = executed.take(MAX_TRANSACTIONS).unzip();

        let state_root = ledger.state_root();
        let body = Body { transactions, outcomes, state_root, membership: None };
        let body_root = body.root();
        let header =
            Header { parent: parent.hash(), body_root, height, term, difficulty, nonce: 0 };
        Self { header, body, ledger_after: ledger }
    }

    /// Sets the membership change that the block carries.
    pub(crate) fn with_membership(mut self, membership: Option<Membership>) -> Self {
        self.body.membership = membership;
        self.header.body_root = self.body.root();
        self
    }

    /// Returns the header, with a nonce of 0.
    pub fn header(&self) -> &Header {
        &self.header
    }

    pub fn body(&self) -> &Body {
        &self.body
    }

    /// Returns the ledger after the block's transactions.
    pub fn ledger_after(&self) -> &Ledger {
        &self.ledger_after
    }

    /// Builds the block with this nonce, without checking the proof of work.
    pub fn into_block(self, nonce: u64) -> Block {
        Block::seal(Header { nonce, ..self.header }, self.body)
    }
}

#[cfg(test)]
#[path = "candidate_tests.rs"]
mod tests;
