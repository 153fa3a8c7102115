//! Verifies a message from another server, and then passes it to Raft.
//!
//! Raft never looks inside an entry, so it would store and commit an invalid block like any other.
//! The server therefore executes each new block first. If one fails, the whole message is dropped.
//! To Raft that is a lost message, which it already copes with.
//!
//! A block with a known index and term but another hash is refused too. Raft compares only terms
//! and would take it for the known block (Log Matching, paper §5.3). But a leader mines one block
//! for each index, so the other can only come from a disk that was tampered with.
//!
//! A server *distrusts its chain* if its disk did not hold the log that it had saved. A *proof* is
//! the signature or certificate that comes with a message if signatures are on.

use super::rejection::Rejection;
use super::rules::check_indexes;
use super::{Checkpoint, Fact, MessageProof, Server};
use crate::bank::Ledger;
use crate::base::{Hash, Index, Map, ServerId, Time};
use crate::chain::Block;
use raftbank_raft::{AppendEntries, InstallSnapshot, Message};
use std::sync::Arc;

/// The ledger after each verified block, by block hash; or the first invalid index and its error.
type Verified = Result<Map<Hash, Ledger>, (Index, Rejection)>;

impl Server {
    /// Passes a message to Raft, unless it contains an invalid block, snapshot or proof.
    pub(super) fn step(
        &mut self,
        from: ServerId,
        message: &Message<Block>,
        proof: &MessageProof,
        now: Time,
    ) {
        if !self.verify_message(from, message, proof) {
            return;
        }

        // Verify the content, which Raft does not look at.
        let mut checkpoint = None;
        match message {
            Message::AppendEntries(append) => match self.verify_append(append) {
                Ok(ledgers) => self.verified = ledgers,
                Err((height, rejection)) => {
                    let why = rejection.to_string();
                    return self.output.facts.push(Fact::BlockRefused { from, height, why });
                }
            },
            Message::InstallSnapshot(chunk) => match self.verify_snapshot(from, chunk) {
                Ok(completed) => checkpoint = completed,
                Err(rejection) => {
                    let height = chunk.last.index;
                    let why = rejection.to_string();
                    return self.output.facts.push(Fact::SnapshotRefused { from, height, why });
                }
            },
            _ => {}
        }

        // Let Raft handle the message. A complete snapshot replaces its log, so note first what
        // the disk will need from that log, and replace the ledger afterwards (paper §7).
        if let Some(checkpoint) = &checkpoint {
            self.recorded.below_snapshot = self.end_below(checkpoint.height());
        }
        self.raft.step(from, self.without_unproven_commit(message), now);
        if let Some(checkpoint) = checkpoint {
            self.install(from, checkpoint);
        }
        self.learn_from_proof(from, message, proof);
    }

    /// Verifies the blocks of an append that are new to this log, and returns the ledger after
    /// each. The steps mirror the receiver of AppendEntries (paper, figure 2).
    fn verify_append(&self, append: &AppendEntries<Block>) -> Verified {
        // A user can switch verification off, to see what it protects.
        if !self.setup.verifies() {
            return check_indexes(append).map(|()| Map::new());
        }

        // Raft will reject an append that is stale (§5.1) or does not fit this log (§5.3).
        let base = self.base();
        let previous = append.prev_log.index;
        let fits = previous < base || self.has_term(previous, append.prev_log.term);
        if append.term < self.raft.term() || !fits {
            return Ok(Map::new());
        }

        // Skip the blocks that the snapshot covers. They are committed, and were verified before.
        let compacted = usize::try_from(base.0.saturating_sub(previous.0)).unwrap_or(usize::MAX);
        let Some(mut blocks) = append.entries.get(compacted..) else { return Ok(Map::new()) };

        // Skip the blocks that the log already has. Their hashes must match as well as their terms.
        let mut height = previous.max(base);
        while let [block, rest @ ..] = blocks
            && self.has_term(height.next(), block.term())
        {
            height = height.next();
            if block.hash() != self.block(height).hash() {
                return Err((height, Rejection::ConflictInTerm));
            }
            blocks = rest;
        }
        self.verify_new(height, blocks)
    }

    /// Verifies blocks that would follow the one at `fork`, and replace any that are there.
    fn verify_new(&self, fork: Index, blocks: &[Block]) -> Verified {
        let mut ledgers: Map<Hash, Ledger> = Map::new();
        let mut parent = self.block(fork);
        let mut height = fork;
        for (position, block) in blocks.iter().enumerate() {
            // Every leader has all committed blocks (paper §5.4), so none may replace one.
            if height < self.ledgers.applied() {
                return Err((height.next(), Rejection::ReplacesCommitted));
            }

            // Execute the block on its parent's ledger, which comes from this append or the log.
            let before = match ledgers.get(&parent.hash()) {
                Some(ledger) => ledger.clone(),
                None => self.ledgers.at(height, |height| self.block(height)),
            };
            height = height.next();
            let with_height = |rejection: Rejection| (height, rejection);
            let after = self.setup.verify(parent, block, &before).map_err(with_height)?;
            self.verify_received_proof(fork, &blocks[..position], block).map_err(with_height)?;
            ledgers.insert(block.hash(), after);
            parent = block;
        }
        Ok(ledgers)
    }

    /// Verifies the snapshot that this chunk completes, if it completes one.
    fn verify_snapshot(
        &self,
        from: ServerId,
        chunk: &InstallSnapshot,
    ) -> Result<Option<Arc<Checkpoint>>, Rejection> {
        let Some(snapshot) = self.raft.completes(from, chunk) else { return Ok(None) };
        Ok(Some(Arc::new(Checkpoint::of(&snapshot, &self.setup)?)))
    }

    /// Returns the message with `leader_commit` capped, if the leader's word is not enough: with
    /// signatures, and on a server that distrusts its chain.
    ///
    /// That field is the only way to commit a stored block by its index and term alone. A certificate
    /// names the block's hash, and an installed snapshot replaces the whole log.
    fn without_unproven_commit(&self, message: &Message<Block>) -> Message<Block> {
        let mut message = message.clone();
        if let Message::AppendEntries(AppendEntries { leader_commit, .. }) = &mut message
            && (self.setup.signs() || self.distrusts_chain())
        {
            *leader_commit = (*leader_commit).min(self.raft.commit());
        }
        message
    }
}
