//! The `block` and `height` fields of a JSON trace line.
//!
//! `raftbank run --trace` prints a line for each event. An event about a block either carries the
//! block, or only names its height, which is its index in the Raft log.

use raftbank::bank::{Outcome, Transaction};
use raftbank::base::Hash;
use raftbank::chain;
use raftbank::server::Fact;
use raftbank::trace::EventKind;
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct Block {
    height: u64,
    term: u64,
    hash: Hash,
    /// The hash of the block before it.
    parent: Hash,
    transactions: Vec<Executed>,
}

/// A transaction and its outcome.
#[derive(Serialize)]
struct Executed {
    #[serde(flatten)]
    transaction: Transaction,
    outcome: Outcome,
}

/// The block that an event is about.
pub(super) fn of_event(kind: &EventKind) -> Option<Block> {
    let EventKind::Server(_, fact) = kind else { return None };
    match fact {
        Fact::Mined { block, .. } | Fact::Appended(block) | Fact::Applied { block, .. } => {
            Some(of_chain(block))
        }
        _ => None,
    }
}

fn of_chain(block: &chain::Block) -> Block {
    let receipts = block.receipts();
    Block {
        height: block.height().0,
        term: block.term().0,
        hash: block.hash(),
        parent: block.header().parent,
        transactions: receipts
            .map(|(transaction, outcome)| Executed { transaction: *transaction, outcome })
            .collect(),
    }
}

/// The height that an event names without a block.
pub(super) fn height_of(kind: &EventKind) -> Option<u64> {
    let EventKind::Server(_, fact) = kind else { return None };
    match fact {
        Fact::MiningBegan { height, .. }
        | Fact::MiningDropped { height, .. }
        | Fact::BlockRefused { height, .. }
        | Fact::SnapshotRefused { height, .. }
        | Fact::Truncated(height)
        | Fact::Committed(height) => Some(height.0),
        Fact::SnapshotTaken(checkpoint) | Fact::SnapshotInstalled { checkpoint, .. } => {
            Some(checkpoint.height().0)
        }
        _ => None,
    }
}
