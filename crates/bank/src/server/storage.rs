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
//! In this order the log's end can briefly move backwards. A server with signatures must avoid
//! that, so it first writes the new tail under the single key `change`, as a [`Replacement`] that
//! recovery can complete. It removes that key after step 5.

pub(crate) use super::signing::Replacement;

use super::Checkpoint;
use super::log_end::{LogEnd, StateWrites};
use super::rules::stored_vote;
use super::signing::Signing;
use crate::base::{Hash, Index, Rules, ServerId, Term};
use crate::chain::Block;
use crate::disk::layout::ServerKey;
use crate::disk::{Image, Write, record};
use crate::sign::{BlockId, CommitCertificate};
use raftbank_raft::HardState;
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
    /// That block's certificate, if signatures are enabled. Earlier releases stored their newest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub certificate: Option<CommitCertificate>,
    /// The end of the log. Absent on disks of early releases (before engine revision 2).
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
    pub(super) fn of(block: &Block) -> Option<Self> {
        let (height, hash) = (block.height(), block.hash());
        (height > Index::ZERO).then_some(Self { height, hash })
    }
}

/// One batch of changes to a server's persistent state.
#[derive(Clone, Debug, Default)]
pub(super) struct Changes<'a> {
    /// The new hard state, and the log's end.
    pub state: StateWrites,
    /// The block to record as committed.
    pub committed: Option<Committed>,
    /// The certificate of that block, if signatures are enabled.
    pub certificate: Option<&'a CommitCertificate>,
    /// The signing state, part of which goes into the `state` record if signatures are enabled.
    pub signing: Option<&'a Signing>,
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

/// Converts changes to disk writes, and updates `stored`. The numbers are those of the steps at the
/// top of this file.
pub(super) fn writes(changes: &Changes, rules: Rules, stored: &mut Stored) -> Vec<Write> {
    let write_state = |(HardState { term, vote, .. }, end)| {
        let vote = stored_vote(vote, rules);
        let committed = changes.committed;
        let certificate = changes.certificate.cloned();
        let mut state = State { term, vote, voted_for: None, committed, certificate, end };
        if let Some(signing) = changes.signing {
            signing.add_to(&mut state);
        }
        Write::put(ServerKey::State.to_string(), record::write(&state))
    };

    // 1. A term is on the disk before any block of that term.
    let mut writes = Vec::from_iter(changes.state.first.map(write_state));
    let replacement = Replacement::of(changes, rules);
    if let Some(replacement) = &replacement {
        writes.push(Write::put(ServerKey::Change.to_string(), record::write(replacement)));
    }

    // 2. Blocks that conflict with the leader's go from the end downwards (paper §5.3).
    if let Some(from) = changes.truncate_from {
        let first = from.max(stored.base.next());
        writes.extend((first.0..=stored.last.0).rev().map(|height| removal(Index(height))));
        let last_kept = from.previous().expect("there is no block to truncate at height 0");
        stored.last = stored.last.min(last_kept).max(stored.base);
    }

    // 3 and 4. A snapshot is written before the blocks that it replaces are removed (paper §7).
    if let Some(checkpoint) = changes.snapshot {
        let height = checkpoint.height();
        assert!(height > stored.base, "a snapshot is newer than the previous one");
        writes.push(Write::put(ServerKey::Snapshot.to_string(), record::write(checkpoint)));
        let obsolete = stored.base.0 + 1..=height.min(stored.last).0;
        writes.extend(obsolete.map(|height| removal(Index(height))));
        *stored = Stored { base: height, last: stored.last.max(height) };
    }

    // 5. New blocks go upwards, so that every prefix is a chain.
    for (index, block) in changes.append {
        assert_eq!(*index, stored.last.next(), "blocks are stored without gaps");
        writes.push(Write::put(ServerKey::Block(*index).to_string(), block.text()));
        stored.last = *index;
    }
    if replacement.is_some() {
        writes.push(Write::remove(ServerKey::Change.to_string()));
    }

    // 6. The log's new end is recorded only after the blocks that reach it.
    writes.extend(changes.state.last.map(write_state));
    writes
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
