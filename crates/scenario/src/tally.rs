//! Counts a run's payments by what became of them.
//!
//! A payment is paid once its block is committed, even if its client has not been told.

use raftbank_bank::bank::{Operation, Outcome, RequestId, Verdict};
use raftbank_bank::base::{Index, Map};
use raftbank_bank::client;
use raftbank_sim::check::Committed;
use raftbank_sim::trace::{Event, EventKind};

/// A payment's *position* is its place among those that were sent, from 0.
#[derive(Clone, Debug, Default)]
pub(super) struct Tally {
    pub sent: usize,
    pub paid: usize,
    /// The positions of the refused payments.
    pub refused: Vec<usize>,
    /// The positions of the payments that have no outcome yet.
    open: Map<RequestId, usize>,
    /// The last committed block that was counted.
    counted: Index,
}

impl Tally {
    pub(super) fn observe(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Client(_, client::Event::Submitted { request, .. })
                if request.operation != Operation::Balance =>
            {
                self.open.insert(request.id, self.sent);
                self.sent += 1;
            }
            // An invalid payment is in no block, and a conflicting block is not in the checkers' chain.
            EventKind::Client(_, client::Event::Answered { id, verdict, .. }) => match verdict {
                Verdict::Committed { .. } => self.settle(*id, true),
                Verdict::Refused { .. } | Verdict::Invalid { .. } => self.settle(*id, false),
                Verdict::Balance { .. } | Verdict::Stale { .. } | Verdict::Busy => {}
            },
            _ => {}
        }
    }

    /// Counts the blocks that were committed since the last call.
    pub(super) fn follow(&mut self, committed: &Committed) {
        let new = self.counted.max(committed.base()).0 + 1..=committed.height().0;
        for block in new.filter_map(|height| committed.block(Index(height))) {
            for (transaction, outcome) in block.receipts() {
                self.settle(transaction.id, outcome == Outcome::Applied);
            }
        }
        self.counted = committed.height();
    }

    fn settle(&mut self, id: RequestId, is_paid: bool) {
        match self.open.remove(&id) {
            Some(_) if is_paid => self.paid += 1,
            Some(position) => self.refused.push(position),
            None => {}
        }
    }
}
