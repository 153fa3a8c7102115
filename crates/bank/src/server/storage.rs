//! A server's on-disk state, and the crash-safe order of its writes.
//!
//! A crash may keep any prefix of the writes, so every prefix must be recoverable. The order is:
//!
//! 1. The `state` record: term, vote and commit index. It refers only to blocks that are already
//!    durable.
//! 2. Removal of conflicting blocks, from the end downwards, so that no gap opens. This precedes
//!    the snapshot, so that blocks above a snapshot always link to it.
//! 3. The snapshot. Blocks at or below it are now obsolete, and recovery skips them.
//! 4. Removal of the obsolete blocks, in any order.
//! 5. The new blocks, in ascending order.
//! 6. The `state` record again, with the new [log end](super::log_end). If the term and vote are
//!    unchanged and no block is removed, step 1 is skipped.
//!
//! In this order the log's end can briefly move backwards. With [`Rule::Signatures`] it must not,
//! because the server has signed for its blocks. The new blocks and any snapshot are then first
//! written under a single key, as a [`Replacement`]. That write is the atomic switch: after it,
//! recovery completes the remaining steps. The key is removed at the end.

use super::Checkpoint;
use super::log_end::{LogEnd, StateWrites};
use crate::base::{Hash, Index, Rule, Rules, ServerId, Term};
use crate::chain::Block;
use crate::disk::layout::ServerKey;
use crate::disk::{Image, Write, record};
use crate::raft::HardState;
use crate::sign::{BlockId, CommitCertificate};
use serde::{Deserialize, Serialize};

/// The value stored under the key `state`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct State {
    /// The latest term that the server has seen.
    pub term: Term,
    /// Its vote in that term.
    pub vote: Option<ServerId>,
    /// The last block of the candidate that it voted for, if signatures are enabled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub voted_for: Option<BlockId>,
    /// The last block after genesis that it knows to be committed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub committed: Option<Committed>,
    /// A certificate for that block or a later one, if signatures are enabled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub certificate: Option<CommitCertificate>,
    /// The end of the log. Absent on disks written before engine revision 2.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub end: Option<LogEnd>,
}

/// A reference to a committed block. The hash detects whether the stored block was replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Committed {
    pub height: Index,
    pub hash: Hash,
}

impl Committed {
    /// Returns a reference to `block`, or `None` for genesis, which is always committed.
    pub fn of(block: &Block) -> Option<Self> {
        let (height, hash) = (block.height(), block.hash());
        (height > Index::ZERO).then_some(Self { height, hash })
    }
}

/// An atomic replacement of the log's tail, stored under the key `change` while in progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Replacement {
    /// The new snapshot, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub snapshot: Option<Checkpoint>,
    /// The blocks above this index are replaced.
    pub after: Index,
    /// The new blocks.
    pub blocks: Vec<Block>,
}

impl Replacement {
    /// Returns the replacement for these changes, if they truncate the log.
    fn of(changes: &Changes) -> Option<Self> {
        let last_kept = changes.truncate_from?.previous()?;
        let base = changes.snapshot.map_or(Index::ZERO, Checkpoint::height);
        let blocks = changes.append.iter().map(|(_, block)| block.clone()).collect();
        Some(Self { snapshot: changes.snapshot.cloned(), after: last_kept.max(base), blocks })
    }
}

/// One batch of changes to a server's persistent state.
#[derive(Clone, Debug, Default)]
pub(super) struct Changes<'a> {
    /// The new hard state, and the log's end.
    pub state: StateWrites,
    /// The last block of the candidate that the hard state's vote is for.
    pub voted_for: Option<BlockId>,
    /// The block at the hard state's commit index.
    pub committed: Option<Committed>,
    pub certificate: Option<&'a CommitCertificate>,
    /// The first index to truncate.
    pub truncate_from: Option<Index>,
    /// A new snapshot.
    pub snapshot: Option<&'a Checkpoint>,
    /// New blocks at the end of the log.
    pub append: &'a [(Index, Block)],
}

/// The range of blocks on the disk once all pending writes are durable: above `base`, up to and
/// including `last`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Stored {
    pub base: Index,
    pub last: Index,
}

/// Converts changes to disk writes in the order documented above, and updates `stored`.
///
/// With the persistent vote switched off, the vote is stored as `None`.
pub(super) fn writes(changes: &Changes, rules: Rules, stored: &mut Stored) -> Vec<Write> {
    let write_state = |(HardState { term, vote, .. }, end)| {
        let vote = vote.filter(|_| rules.is_on(Rule::PersistentVote));
        let state = State {
            term,
            vote,
            voted_for: vote.and(changes.voted_for),
            committed: changes.committed,
            certificate: changes.certificate.cloned(),
            end,
        };
        Write::put(ServerKey::State.to_string(), record::write(&state))
    };
    let mut out = Vec::from_iter(changes.state.first.map(write_state));
    let in_one_step = rules.is_on(Rule::Signatures);
    let replacement = Replacement::of(changes).filter(|_| in_one_step);
    if let Some(replacement) = &replacement {
        out.push(Write::put(ServerKey::Change.to_string(), record::write(replacement)));
    }
    if let Some(from) = changes.truncate_from {
        let first = from.max(stored.base.next());
        out.extend((first.0..=stored.last.0).rev().map(|height| removal(Index(height))));
        let last_kept = from.previous().expect("there is no block to truncate at height 0");
        stored.last = stored.last.min(last_kept).max(stored.base);
    }
    if let Some(checkpoint) = changes.snapshot {
        let height = checkpoint.height();
        assert!(height > stored.base, "a snapshot is newer than the previous one");
        out.push(Write::put(ServerKey::Snapshot.to_string(), record::write(checkpoint)));
        let obsolete = stored.base.0 + 1..=height.min(stored.last).0;
        out.extend(obsolete.map(|height| removal(Index(height))));
        *stored = Stored { base: height, last: stored.last.max(height) };
    }
    for (index, block) in changes.append {
        assert_eq!(*index, stored.last.next(), "blocks are stored without gaps");
        out.push(Write::put(ServerKey::Block(*index).to_string(), block.text()));
        stored.last = *index;
    }
    if replacement.is_some() {
        out.push(Write::remove(ServerKey::Change.to_string()));
    }
    out.extend(changes.state.last.map(write_state));
    out
}

/// Builds the disk image of a server with these blocks, no vote and no known commit.
pub fn image(term: Term, blocks: &[Block]) -> Image {
    let state = (ServerKey::State, record::write(&State { term, ..State::default() }).into());
    let blocks = blocks.iter().map(|block| (ServerKey::Block(block.height()), block.text()));
    blocks.chain([state]).map(|(key, value)| (key.to_string().into(), value)).collect()
}

/// Returns the write that removes a block.
pub(super) fn removal(height: Index) -> Write {
    Write::remove(ServerKey::Block(height).to_string())
}

#[cfg(test)]
#[path = "storage_tests.rs"]
mod tests;
