//! Finds the request numbers on the disks as revision 5 did, which believed edited blocks too.

use crate::bank::{HIGHEST_SEQ, RequestId, Session};
use crate::base::{ClientId, Map};
use crate::disk::Image;
use crate::disk::layout::ServerKey;
use serde::Deserialize;

/// The highest request number of each client on a set of disks.
#[derive(Clone, Debug, Default)]
pub(crate) struct UnverifiedNumbers {
    pub highest: Map<ClientId, u64>,
}

impl UnverifiedNumbers {
    /// Reads every block and snapshot on these disks, committed or not.
    pub(crate) fn on<'a>(disks: impl IntoIterator<Item = &'a Image>) -> Self {
        let mut used = Self::default();
        for (key, text) in disks.into_iter().flatten() {
            // A value that cannot be parsed names no number.
            let _ = match key.parse() {
                Ok(ServerKey::Block(_)) => {
                    serde_json::from_str(text).map(|block| used.add_block(block))
                }
                Ok(ServerKey::Snapshot) => {
                    serde_json::from_str(text).map(|Record { value }| used.add_snapshot(value))
                }
                Ok(ServerKey::Change) => {
                    serde_json::from_str(text).map(|Record { value }| used.add_replacement(value))
                }
                Ok(ServerKey::State) | Err(_) => Ok(()),
            };
        }
        used
    }

    fn add_block(&mut self, block: StoredBlock) {
        for StoredTransaction { id } in block.transactions {
            self.add(id);
        }
    }

    fn add_snapshot(&mut self, snapshot: StoredSnapshot) {
        for (client, session) in &snapshot.ledger.sessions {
            self.add(RequestId { client: *client, seq: session.first_unseen().saturating_sub(1) });
        }
    }

    fn add_replacement(&mut self, replacement: StoredReplacement) {
        replacement.snapshot.into_iter().for_each(|snapshot| self.add_snapshot(snapshot));
        replacement.blocks.into_iter().for_each(|block| self.add_block(block));
    }

    fn add(&mut self, RequestId { client, seq }: RequestId) {
        // A higher number comes from an edit, and would leave the client no number to use.
        if seq <= HIGHEST_SEQ {
            let highest = self.highest.entry(client).or_default();
            *highest = seq.max(*highest);
        }
    }
}

// The parts of the stored values that hold request numbers.

#[derive(Deserialize)]
struct Record<T> {
    value: T,
}

#[derive(Deserialize)]
struct StoredBlock {
    transactions: Vec<StoredTransaction>,
}

#[derive(Deserialize)]
struct StoredTransaction {
    id: RequestId,
}

#[derive(Deserialize)]
struct StoredSnapshot {
    ledger: StoredLedger,
}

#[derive(Deserialize)]
struct StoredLedger {
    sessions: Map<ClientId, Session>,
}

#[derive(Deserialize)]
struct StoredReplacement {
    snapshot: Option<StoredSnapshot>,
    blocks: Vec<StoredBlock>,
}
