//! The record of where the log ends, by which a server can tell that it lost blocks.
//!
//! A chain without its last blocks is still a valid chain. So the `state` record names the log's
//! last block, and two rules keep it exact:
//!
//! - **It is never behind an acknowledgement.** It is written after the blocks, in the same sync.
//! - **It is never ahead of an undamaged disk.** It is lowered before blocks are removed. Where
//!   servers sign, the log's end never goes back, and that is not needed.
//!
//! A server that starts with less votes by the recorded end until a leader has refilled it. Until then
//! the record keeps the lost end. The `refill` module of the Raft crate has the safety argument.

use super::Server;
use crate::base::{Change, Hash, Index, Rule, ServerId, Term};
use crate::chain::Block;
use crate::raft::{AppendOutcome, HardState, Message, Position, Writes};
use serde::{Deserialize, Serialize};

/// The last block that a server may have acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct LogEnd {
    pub term: Term,
    pub height: Index,
    /// `None` if the block is unknown, and term and height are only an upper bound.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hash: Option<Hash>,
}

/// How a log differs from what its server recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Loss {
    /// It ends too early.
    Shortened,
    /// It is another chain.
    Replaced,
}

impl LogEnd {
    pub fn of(block: &Block) -> Self {
        Self { term: block.term(), height: block.height(), hash: Some(block.hash()) }
    }

    pub fn bound(Position { term, index }: Position) -> Self {
        Self { term, height: index, hash: None }
    }

    pub fn position(self) -> Position {
        Position { term: self.term, index: self.height }
    }

    /// What is wrong with the log that has these blocks after `base`, if anything is.
    pub fn loss(self, base: &Block, blocks: &[Block], signs: bool) -> Option<Loss> {
        let mut chain = std::iter::once(base).chain(blocks);
        let last = Self::of(blocks.last().unwrap_or(base));
        let here = chain.find(|block| (block.height(), block.term()) == (self.height, self.term));
        if let Some((block, hash)) = here.zip(self.hash) {
            return (block.hash() != hash).then_some(Loss::Replaced);
        }
        // A crash may come between a leader's snapshot and the record. That snapshot can be of an
        // earlier term than the uncommitted blocks that it replaces.
        let is_under_snapshot = self.hash.is_some() && base.height() > self.height && !signs;
        (last.position() < self.position() && !is_under_snapshot).then_some(Loss::Shortened)
    }
}

/// What the disk was last given to write under `state`.
#[derive(Clone, Debug)]
pub(super) struct Recorded {
    pub hard_state: HardState,
    /// `None` on a disk of an earlier revision.
    pub end: Option<LogEnd>,
    /// True while `end` is that of a lost log.
    pub is_lost: bool,
    /// The block below the end of the last snapshot that arrived. Raft has dropped it by the time
    /// that the blocks above it are removed from the disk.
    pub below_snapshot: Option<LogEnd>,
}

/// The writes of `state` in one batch, each with the end that it records.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct StateWrites {
    /// Before the log changes.
    pub first: Option<(HardState, Option<LogEnd>)>,
    /// After it has changed.
    pub last: Option<(HardState, Option<LogEnd>)>,
    /// True if the messages must wait for them.
    pub must_sync: bool,
}

impl Server {
    /// True while its disk holds another chain than the one that it saved. It then refuses the
    /// leader's blocks, and needs a repair.
    pub fn has_foreign_chain(&self) -> bool {
        self.raft.is_abstaining() && matches!(self.loss, Some((Loss::Replaced, _)))
    }

    /// Whether a loss kept it from voting for a log that ended at `theirs`, at a time since its last
    /// start when its own ended at `own`.
    pub(crate) fn withheld_vote(&self, own: Position, theirs: Position) -> bool {
        self.loss.is_some_and(|(_, end)| own < end)
            && self.vote_threshold.is_none_or(|threshold| theirs < threshold)
    }

    /// Decides when `state` is written along with these writes, and notes what it will hold.
    pub(super) fn plan_state_writes(
        &mut self,
        writes: &Writes<Block>,
        messages: &[(ServerId, Message<Block>)],
    ) -> StateWrites {
        if !self.setup.rules.has(Change::RecordLogEnd) {
            let first = writes.hard_state.map(|hard_state| (hard_state, None));
            return StateWrites { first, ..StateWrites::default() };
        }
        let changes_log = writes.truncate_from.is_some()
            || writes.snapshot.is_some()
            || !writes.append.is_empty();
        let acknowledges = || messages.iter().any(|(_, message)| is_acknowledgement(message));
        if !changes_log && writes.hard_state.is_none() && !acknowledges() {
            return StateWrites::default();
        }
        let former = &self.recorded;
        let hard_state = writes.hard_state.unwrap_or(former.hard_state);
        let lowered = writes.truncate_from.and_then(|from| self.lowered_end(from));
        let is_lost = self.raft.is_abstaining();
        let end = if is_lost { former.end } else { Some(LogEnd::of(self.tip())) };
        let comes_first = hard_state.promises_other_than(&former.hard_state) || lowered.is_some();
        let first = (changes_log && comes_first).then_some((hard_state, lowered.or(former.end)));
        let last = (hard_state, end);
        let is_new = last != first.unwrap_or((former.hard_state, former.end));
        let must_sync = end != former.end;
        self.recorded = Recorded { hard_state, end, is_lost, below_snapshot: None };
        StateWrites { first, last: is_new.then_some(last), must_sync }
    }

    /// The end to record before the blocks from `from` on are removed, if it must be lowered.
    fn lowered_end(&self, from: Index) -> Option<LogEnd> {
        let Recorded { end, is_lost, below_snapshot, .. } = self.recorded;
        if is_lost || self.setup.rules.is_on(Rule::Signatures) || end?.height < from {
            return None;
        }
        self.end_below(from).or(below_snapshot)
    }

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
