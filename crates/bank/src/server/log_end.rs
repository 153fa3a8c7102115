//! Records where the log ends, so that a server can detect that it has lost blocks.
//!
//! A chain without its last blocks is still a valid chain. The disk's `state` record, which holds
//! the term and vote, therefore also names the log's last block, and two rules keep it exact:
//!
//! - **It is never behind an acknowledgement.** It is written after the blocks, in the same sync.
//! - **It is never ahead of an undamaged disk.** It is lowered before blocks are removed, unless
//!   they are [replaced in one step](super::storage::Replacement).
//!
//! A server that starts with a shorter log does not campaign, and votes as if its log reached the
//! recorded end. It keeps that record until a leader has refilled the log. The Raft crate's
//! `refill` module has the safety argument.

use super::{Server, Setup};
use crate::base::{Change, Hash, Index, ServerId, Term};
use crate::chain::Block;
use raftbank_raft::{AppendOutcome, HardState, Message, Position, Writes};
use serde::{Deserialize, Serialize};

/// The last block that a server may have acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct LogEnd {
    pub term: Term,
    pub height: Index,
    /// `None` if the block is unknown, in which case the term and index are only an upper bound.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hash: Option<Hash>,
}

/// A mismatch between the stored log and its recorded end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Loss {
    /// The log ends before the recorded end.
    Shortened,
    /// The log is a different chain.
    Replaced,
}

impl LogEnd {
    pub(super) fn of(block: &Block) -> Self {
        Self { term: block.term(), height: block.height(), hash: Some(block.hash()) }
    }

    /// Returns an end of which only an upper bound is known.
    pub(super) fn bound(Position { term, index }: Position) -> Self {
        Self { term, height: index, hash: None }
    }

    pub(super) fn position(self) -> Position {
        Position { term: self.term, index: self.height }
    }

    /// Compares this recorded end with the log that consists of `blocks` after `base`.
    pub(super) fn loss(self, base: &Block, blocks: &[Block], setup: &Setup) -> Option<Loss> {
        let mut chain = std::iter::once(base).chain(blocks);
        let last = Self::of(blocks.last().unwrap_or(base));
        // If the log has a block with the recorded index and term, its hash decides.
        let here = chain.find(|block| (block.height(), block.term()) == (self.height, self.term));
        if let Some((block, hash)) = here.zip(self.hash) {
            return (block.hash() != hash).then_some(Loss::Replaced);
        }
        // A crash may fall between writing a leader's snapshot and updating the record. That
        // snapshot can have an earlier term than the uncommitted blocks that it replaces. This is
        // no loss. With signatures it cannot happen, because a log's end then never moves
        // backwards.
        let is_under_snapshot =
            self.hash.is_some() && base.height() > self.height && !setup.log_end_only_advances();
        (last.position() < self.position() && !is_under_snapshot).then_some(Loss::Shortened)
    }
}

/// The contents of the last `state` record that was handed to the disk.
#[derive(Clone, Debug)]
pub(super) struct RecordedState {
    pub hard_state: HardState,
    /// `None` on a disk of an early release, which recorded no end.
    pub end: Option<LogEnd>,
    /// Whether `end` belongs to a lost log that has not been refilled yet.
    pub is_lost: bool,
    /// The block just below the last received snapshot. It is saved here because Raft has already
    /// dropped it when the blocks above it are removed from the disk.
    pub below_snapshot: Option<LogEnd>,
}

/// The `state` writes in one batch, each with the log end that it records.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct StateWrites {
    /// Written before the log changes.
    pub first: Option<(HardState, Option<LogEnd>)>,
    /// Written after the log has changed.
    pub last: Option<(HardState, Option<LogEnd>)>,
    /// Whether outgoing messages must wait for these writes.
    pub must_sync: bool,
}

impl Server {
    /// Returns whether the chain on this server's disk was replaced by a different one. The server
    /// then rejects the leader's blocks, and needs a repair.
    pub fn has_foreign_chain(&self) -> bool {
        self.raft.is_abstaining() && matches!(self.loss, Some((Loss::Replaced, _)))
    }

    /// Returns whether this server's blocks may be forged, so that Raft, which compares only terms,
    /// would take them for the leader's. A log that looks shortened may have been forged and then cut.
    /// The doubt ends with the abstention: by then a leader's block has linked to the log by its
    /// hash, or a snapshot has replaced it.
    pub(super) fn distrusts_chain(&self) -> bool {
        if self.setup.rules.predates(Change::DistrustShortenedLog) {
            return self.has_foreign_chain() && self.setup.rules.has(Change::DistrustDamagedLog);
        }
        self.raft.is_abstaining()
    }

    /// Returns whether lost blocks made this server refuse a past vote request, so that the refusal
    /// can be explained. The request came after its last start, when its own log ended at `own` and
    /// the candidate's at `theirs`.
    pub fn withheld_vote(&self, own: Position, theirs: Position) -> bool {
        self.loss.is_some_and(|(_, end)| own < end)
            && self.vote_threshold.is_none_or(|threshold| theirs < threshold)
    }

    /// Decides whether to write `state` before or after these writes, and updates `recorded`.
    pub(super) fn plan_state_writes(
        &mut self,
        writes: &Writes<Block>,
        messages: &[(ServerId, Message<Block>)],
    ) -> StateWrites {
        // A run saved by an early release replays as it ran: it writes `state` first, with no end.
        if self.setup.rules.predates(Change::RecordLogEnd) {
            let first = writes.hard_state.map(|hard_state| (hard_state, None));
            return StateWrites { first, ..StateWrites::default() };
        }

        // An acknowledgement may need a write even if nothing else changes: the end may not be
        // recorded yet.
        let changes_log = writes.truncate_from.is_some()
            || writes.snapshot.is_some()
            || !writes.append.is_empty();
        let acknowledges = || messages.iter().any(|(_, message)| is_acknowledgement(message));
        if !changes_log && writes.hard_state.is_none() && !acknowledges() {
            return StateWrites::default();
        }

        // The end to record is the tip, but a lost log keeps its old end until it is refilled.
        let former = &self.recorded;
        let hard_state = writes.hard_state.unwrap_or(former.hard_state);
        let is_lost = self.raft.is_abstaining();
        let end = if is_lost { former.end } else { Some(LogEnd::of(self.tip())) };

        // A new term or vote, and an end that must be lowered, are written before the log changes.
        let lowered = writes.truncate_from.and_then(|from| self.lowered_end(from));
        let comes_first = hard_state.promises_other_than(&former.hard_state) || lowered.is_some();
        let first = (changes_log && comes_first).then_some((hard_state, lowered.or(former.end)));

        // The final record is written unless the disk already has it. Messages wait for a new end,
        // so that it is never behind an acknowledgement.
        let last = (hard_state, end);
        let is_new = last != first.unwrap_or((former.hard_state, former.end));
        let must_sync = end != former.end;
        self.recorded = RecordedState { hard_state, end, is_lost, below_snapshot: None };
        StateWrites { first, last: is_new.then_some(last), must_sync }
    }

    /// Returns the lower end to record before truncating at `from`, if one is needed.
    fn lowered_end(&self, from: Index) -> Option<LogEnd> {
        let RecordedState { end, is_lost, below_snapshot, .. } = self.recorded;
        // Nothing is lowered if a lost log keeps its old end, if signatures make the replacement
        // one step, or if the recorded block stays.
        if is_lost || self.setup.log_end_only_advances() || end?.height < from {
            return None;
        }
        self.end_below(from).or(below_snapshot)
    }

    /// Returns the end that the log would have without its blocks from `height` on.
    pub(super) fn end_below(&self, height: Index) -> Option<LogEnd> {
        self.block_at(height.previous()?).map(LogEnd::of)
    }
}

fn is_acknowledgement(message: &Message<Block>) -> bool {
    match message {
        Message::AppendEntriesReply(reply) => {
            matches!(reply.outcome, AppendOutcome::Accepted { .. })
        }
        Message::InstallSnapshotReply(_) => true,
        _ => false,
    }
}
