//! What a server keeps on its disk, and in which order it writes it.
//!
//! Every prefix of the writes leaves a disk to recover from, since a crash may keep any:
//!
//! 1. the term and vote, and how far the chain was known to be committed. That speaks only of blocks
//!    that are durable already;
//! 2. what conflicts is removed from the end downwards, so that no gap opens. It goes before a
//!    snapshot comes, so that what stands above a snapshot always links to it;
//! 3. the snapshot. From then on the blocks at or below it are void, whether they are there or
//!    not: recovery passes over them;
//! 4. the void blocks are removed. It does not matter in which order;
//! 5. the new blocks, upwards;
//! 6. the state again, with the log's new end ([`log_end`](super::log_end)). If the term and the vote
//!    stay and no block is removed, this is its only write.
//!
//! That way the end of the chain may go back for a moment. Where servers sign what they have
//! ([`Rule::Signatures`]), it must not: the new blocks, and the snapshot if there is one, are written
//! under one key first, in a [`Replacement`]. From then on it counts, and recovery finishes what is
//! left to do. In the end that key is removed.

use super::Checkpoint;
use super::log_end::{LogEnd, StateWrites};
use crate::base::{Hash, Index, Rule, Rules, ServerId, Term};
use crate::chain::Block;
use crate::disk::layout::ServerKey;
use crate::disk::{Image, Write, record};
use crate::raft::HardState;
use crate::sign::{BlockId, CommitCertificate};
use serde::{Deserialize, Serialize};

/// What is kept under `state`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct State {
    /// The latest term that the server has seen.
    pub term: Term,
    /// Whom it has voted for in that term.
    pub vote: Option<ServerId>,
    /// The last block of the log that it voted for, where servers sign.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub voted_for: Option<BlockId>,
    /// The last block that it knows as committed, if there is one after genesis.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub committed: Option<Committed>,
    /// What proves that, and perhaps more, where servers sign.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub certificate: Option<CommitCertificate>,
    /// Where its log ends. Disks of revisions before 2 do not say.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub end: Option<LogEnd>,
}

/// Names a block. The hash tells whether the block that is found there is still the same one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Committed {
    pub height: Index,
    pub hash: Hash,
}

impl Committed {
    /// The name of a block that is committed. Of genesis, everybody knows that.
    pub fn of(block: &Block) -> Option<Self> {
        let (height, hash) = (block.height(), block.hash());
        (height > Index::ZERO).then_some(Self { height, hash })
    }
}

/// Blocks that take the place of others in one step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Replacement {
    /// What stands for all blocks up to its own from now on, if that is new too.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub snapshot: Option<Checkpoint>,
    /// The blocks above this height make way.
    pub after: Index,
    /// What stands there instead.
    pub blocks: Vec<Block>,
}

impl Replacement {
    /// What these changes replace, if they take blocks away.
    fn of(changes: &Changes) -> Option<Self> {
        let kept = changes.truncate_from?.previous()?;
        let base = changes.snapshot.map_or(Index::ZERO, Checkpoint::height);
        let blocks = changes.append.iter().map(|(_, block)| block.clone()).collect();
        Some(Self { snapshot: changes.snapshot.cloned(), after: kept.max(base), blocks })
    }
}

/// What changed in a server's persistent state.
#[derive(Clone, Debug, Default)]
pub(super) struct Changes<'a> {
    /// The new hard state, and the log's end.
    pub state: StateWrites,
    /// The last block of the log that the vote in it is for.
    pub voted_for: Option<BlockId>,
    /// The last block that is committed according to it.
    pub committed: Option<Committed>,
    pub certificate: Option<&'a CommitCertificate>,
    /// The blocks from here on are no longer the log's.
    pub truncate_from: Option<Index>,
    /// What stands for all blocks up to its own from now on.
    pub snapshot: Option<&'a Checkpoint>,
    /// New blocks at the end of the log.
    pub append: &'a [(Index, Block)],
}

/// Which blocks the disk holds, or will hold once all that it was given is durable: those above
/// `base`, up to `last`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Stored {
    pub base: Index,
    pub last: Index,
}

/// The changes as writes to keys, in the order that this module documents; `stored` follows them.
///
/// With the persistent vote switched off, it is written that there was none.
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
        let kept = from.previous().expect("there is no block to truncate at height 0");
        stored.last = stored.last.min(kept).max(stored.base);
    }
    if let Some(checkpoint) = changes.snapshot {
        let height = checkpoint.height();
        assert!(height > stored.base, "a snapshot stands for more than the one before it");
        out.push(Write::put(ServerKey::Snapshot.to_string(), record::write(checkpoint)));
        let void = stored.base.0 + 1..=height.min(stored.last).0;
        out.extend(void.map(|height| removal(Index(height))));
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

/// The disk of a server that has these blocks, has not voted in this term, and knows of no commit.
pub(crate) fn image(term: Term, blocks: &[Block]) -> Image {
    let state = (ServerKey::State, record::write(&State { term, ..State::default() }).into());
    let blocks = blocks.iter().map(|block| (ServerKey::Block(block.height()), block.text()));
    blocks.chain([state]).map(|(key, value)| (key.to_string().into(), value)).collect()
}

/// The write that removes a block.
pub(super) fn removal(height: Index) -> Write {
    Write::remove(ServerKey::Block(height).to_string())
}

#[cfg(test)]
#[path = "storage_tests.rs"]
mod tests;
