//! Reads one server's copy of the chain, and checks each block against the one before it.
//!
//! An edit that is not written yet is laid over the copy. A written one is read back from the
//! server, so the result follows an undo or a repair.

use super::{BlockStatus, Tampering};
use crate::model::standing::logs::Logs;
use raftbank_bank::bank::Transaction;
use raftbank_bank::base::{Index, ServerId};
use raftbank_bank::chain::{Block, forge};
use raftbank_bank::disk::layout::ServerKey;
use raftbank_sim::sim::view::{Held, Log};
use serde::Deserialize;
use std::ops::RangeInclusive;

/// Returns a server's blocks in a range of indexes. They end before the first missing one. `edit`
/// is the user's tampering with a block, if any.
pub(crate) fn read(
    logs: &Logs,
    server: ServerId,
    edit: Option<&Tampering>,
    indexes: RangeInclusive<u64>,
) -> Vec<(Block, BlockStatus)> {
    let Some(log) = logs.get(server) else { return Vec::new() };

    // An edit that is not written yet stands in for the stored blocks that it changes.
    let edit = edit.filter(|edit| edit.server == server);
    let changed = edit.map(Tampering::changed).unwrap_or_default();
    let is_laid_over = edit.is_some_and(|edit| !edit.is_written());
    let block_at = |index: Index| {
        let forged = changed.iter().find(|block| block.height() == index);
        match forged {
            Some(forged) if is_laid_over => {
                Some(Stored { block: forged.clone(), is_damaged: false })
            }
            _ => stored(logs, log, index, forged),
        }
    };

    // Walk along the chain. An orphan is a block whose parent hash does not match the block before
    // it, and the first one invalidates all that follow.
    let first = (*indexes.start()).max(log.base.0);
    let mut parent = Index(first).previous().and_then(block_at).map(|stored| stored.block.hash());
    let mut blocks = Vec::new();
    let mut first_orphan = None;
    for index in first..=*indexes.end() {
        let Some(Stored { block, is_damaged }) = block_at(Index(index)) else { break };
        let is_edit = changed.contains(&block);
        let is_mined = edit.is_some_and(|edit| edit.mined.contains(&block));
        // One leader mines one block at each index, so a second one was made by somebody else.
        let is_rival = |agreed: Block| agreed.term() == block.term() && agreed != block;
        let is_second_version = logs.agreed(Index(index)).is_some_and(is_rival);
        let status = match first_orphan {
            _ if is_damaged || (is_edit && !is_mined) => BlockStatus::Changed,
            _ if parent.is_some_and(|hash| hash != block.header().parent) => {
                first_orphan.get_or_insert(index);
                BlockStatus::ParentGone
            }
            _ if is_mined || is_second_version => BlockStatus::MinedAgain,
            Some(orphan) => BlockStatus::After(orphan),
            None => BlockStatus::Fits,
        };
        parent = Some(block.hash());
        blocks.push((block, status));
    }
    blocks
}

/// A block as a server holds it.
struct Stored {
    block: Block,
    /// Whether its text fails to parse.
    is_damaged: bool,
}

fn stored(logs: &Logs, log: &Log, index: Index, forged: Option<&Block>) -> Option<Stored> {
    match logs.at(log, index) {
        Held::Block(block) => Some(Stored { block, is_damaged: false }),
        Held::Pruned | Held::Nothing => None,
        Held::Damaged(_) => {
            let key = ServerKey::Block(index).to_string();
            let text = logs.world.node(log.id)?.disk().image().get(key.as_str())?;
            // Show the user's own edit if this is it, and otherwise what can be read of the text.
            let block = match forged {
                Some(forged) if forged.text() == *text => forged.clone(),
                _ => with_payments_of(logs.agreed(index)?, text),
            };
            Some(Stored { block, is_damaged: true })
        }
    }
}

/// Puts the payments of a damaged block's text into the real block. Damage elsewhere in the text
/// leaves the real block as it is.
fn with_payments_of(real: Block, text: &str) -> Block {
    #[derive(Deserialize)]
    struct Payments {
        transactions: Vec<Transaction>,
    }
    let payments = serde_json::from_str::<Payments>(text).map(|parsed| parsed.transactions);
    let payments = payments.unwrap_or_default().into_iter().enumerate();
    let edited = payments.fold(real, |block, (at, payment)| forge::edit(&block, at, payment));
    forge::recompute_body_root(&edited)
}
