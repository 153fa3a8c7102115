//! Finds the outcomes that the latest snapshot of an earlier run has forgotten.
//!
//! After a reload, the checkers' chain begins at that snapshot, whose sessions have dropped every
//! acknowledged outcome. A client whose record is older still asks for one of them. It gets its
//! answer from a server that has the block, or an older snapshot, so the checkers look there too.

use super::Checkers;
use super::money::remembered;
use raftbank_bank::bank::{Outcome, RequestId, Transaction};
use raftbank_bank::base::Index;
use raftbank_bank::chain::Block;
use raftbank_bank::server::Checkpoint;

impl Checkers {
    /// Places the requests from the clients' records that an applied block holds.
    pub(super) fn place_from_block(&mut self, block: &Block) {
        for (transaction, outcome) in block.receipts() {
            let recorded = self.answers.recorded.get(&transaction.id);
            let asked = recorded.and_then(|recorded| Transaction::from_request(&recorded.request));
            if asked == Some(*transaction) {
                self.place(transaction.id, block.height(), outcome);
            }
        }
    }

    /// Places the requests from the clients' records that a snapshot remembers.
    pub(super) fn place_from_snapshot(&mut self, checkpoint: &Checkpoint) {
        for (id, recorded) in remembered(&checkpoint.ledger) {
            if self.answers.recorded.contains_key(&id) {
                self.place(id, recorded.height, recorded.outcome);
            }
        }
    }

    /// Records where a request took effect. The checkers execute the later blocks themselves.
    fn place(&mut self, id: RequestId, height: Index, outcome: Outcome) {
        if height <= self.committed.base() && self.live.place_before_run(id, outcome) {
            self.committed.took_effect(id, height);
        }
    }
}
