//! Log compaction: taking snapshots, and installing the leader's (paper §7).
//!
//! At each multiple of [`Limits::compact_after`](super::Limits::compact_after), a server captures
//! its ledger. It drops the blocks up to there only after applying
//! [`Limits::keep_behind`](super::Limits::keep_behind) more, so that slightly lagging followers can
//! still catch up from the log. For live followers that lag further, a leader retains up to
//! [`MAX_RETAINED_ENTRIES`](raftbank_raft::MAX_RETAINED_ENTRIES) dropped blocks in memory, but not on
//! disk. A snapshot that an administrator requests retains nothing.

use super::{Checkpoint, Fact, Server};
use crate::base::{Change, Index, ServerId, Time};
use crate::chain::Block;
use raftbank_raft::Raft;
use std::sync::Arc;

/// [`Raft::compact`] or [`Raft::compact_retaining`].
type CompactLog = fn(&mut Raft<Block>, Index, Arc<[u8]>);

impl Server {
    /// Takes a snapshot of the applied state now. Returns `false` if there is nothing new to
    /// compact, or if signatures are on and the server has no commit certificate (a majority's
    /// signed acknowledgements) for exactly that block.
    pub fn compact_now(&mut self, now: Time) -> bool {
        if self.applied() <= self.base() {
            return false;
        }
        let block = self.block(self.applied()).clone();
        if !self.can_prove(&block) {
            return false;
        }
        self.pending_snapshot = None;
        self.compact(self.checkpoint_of(block), Raft::compact);
        self.drive(now);
        true
    }

    /// Runs after each applied block: captures a checkpoint or compacts the log, if either is due.
    pub(super) fn maybe_compact(&mut self, block: &Block) {
        if let Some(membership) = &block.body().membership {
            self.applied_membership = membership.clone();
        }

        // Capture the ledger while it is the one after this block.
        if self.is_checkpoint_due(block) && self.pending_snapshot.is_none() {
            self.pending_snapshot = Some(self.checkpoint_of(block.clone()));
        }

        // Drop the blocks only some time later, when slow followers have had them too.
        let is_due = self.next_compaction().is_some_and(|due| block.height() >= due);
        if let Some(checkpoint) = self.pending_snapshot.take_if(|_| is_due) {
            // Runs saved by early releases retained no blocks, and must replay that way.
            let retains = self.setup.rules.has(Change::RetainedLog);
            self.compact(checkpoint, if retains { Raft::compact_retaining } else { Raft::compact });
        }
    }

    /// Returns the applied index at which the captured checkpoint replaces its blocks.
    ///
    /// That index must be the same after a restart, or frequent restarts would put it off for ever.
    /// A signing server then captures a later block, because it has stored only its newest
    /// certificate. So it counts from the block at which the checkpoint became due.
    fn next_compaction(&self) -> Option<Index> {
        let captured = self.pending_snapshot.as_ref()?.height();
        let limits = &self.setup.limits;
        let start = if self.setup.signs() && self.setup.rules.has(Change::CompactByLogLength) {
            self.base().0.saturating_add(limits.compact_after)
        } else {
            captured.0
        };
        Some(Index(start.saturating_add(limits.keep_behind)))
    }

    /// Returns whether to capture a checkpoint at this block. With signatures, the server waits
    /// beyond the interval for the first block that has a commit certificate of its own.
    fn is_checkpoint_due(&self, block: &Block) -> bool {
        let interval = self.setup.limits.compact_after;
        if self.setup.signs() {
            return block.height().0 - self.base().0 >= interval && self.can_prove(block);
        }
        block.height().0.is_multiple_of(interval)
    }

    /// Adopts a leader's verified snapshot, after Raft has replaced its log with it.
    pub(super) fn install(&mut self, from: ServerId, checkpoint: Arc<Checkpoint>) {
        let installed = self.raft.snapshot().map(|snapshot| snapshot.last);
        if installed != Some(checkpoint.position()) {
            return; // Raft ignored the chunk, such as one of an earlier term than its block.
        }
        self.ledgers.restore(checkpoint.height(), checkpoint.ledger.clone());
        self.adopt_certificate_of(&checkpoint);
        self.applied_membership = checkpoint.membership.clone();
        self.pending_snapshot = None;
        self.checkpoint = Some(checkpoint.clone());
        self.installed = Some((from, checkpoint));
    }

    /// Builds a checkpoint at the last applied block.
    fn checkpoint_of(&self, block: Block) -> Arc<Checkpoint> {
        assert_eq!(block.height(), self.applied(), "the accounts are those after the block");
        let ledger = self.ledgers.committed().clone();
        let membership = self.applied_membership.clone();
        let proof = self.checkpoint_proof(&block);
        Arc::new(Checkpoint { block, ledger, membership, proof })
    }

    /// Makes a checkpoint the snapshot. The disk write follows with the next [`Server::flush`].
    fn compact(&mut self, checkpoint: Arc<Checkpoint>, compact_log: CompactLog) {
        let snapshot = checkpoint.to_snapshot();
        compact_log(&mut self.raft, checkpoint.height(), snapshot.data);
        let members = self.raft.snapshot().map(|snapshot| &snapshot.membership);
        assert_eq!(members, Some(&checkpoint.membership), "both follow the log's memberships");
        self.output.facts.push(Fact::SnapshotTaken(checkpoint.clone()));
        self.checkpoint = Some(checkpoint);
    }
}
