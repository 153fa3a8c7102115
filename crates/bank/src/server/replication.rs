//! Carries out what Raft decides, in three steps: persist, send, apply.
//!
//! The Raft core does no I/O. After each input it offers a [`Ready`](raft::Ready): state to write,
//! and messages that depend on that state.
//!
//! 1. **Persist.** [`Server::flush`] turns the state into a [`Batch`] of writes, and holds back the
//!    messages. A vote or an acknowledgement is a promise, so it must be on the disk before anyone
//!    hears of it (paper, figure 2; dissertation §3.8).
//! 2. **Send.** When the caller reports the batch durable, [`Server::release`] sends the messages.
//! 3. **Apply.** It then applies the committed blocks to the ledger, in log order (paper §5.3), and
//!    replies to their clients.
//!
//! The server keeps handling input while the disk syncs, so several batches may be waiting. Their
//! output is released in order. [`incoming`](super::incoming) is the other direction, into Raft.
//!
//! The calls about proofs, statements and certificates do nothing unless signatures are on
//! ([`signing`](super::signing)). A `Fact` is an event for the trace, the record of the run.

use super::log_end::StateWrites;
use super::signing::Statements;
use super::storage::{self, Committed};
use super::{Batch, Fact, Packet, Server, Ticket};
use crate::base::{Endpoint, Index, Membership, Term, Time};
use crate::chain::{Block, Header};
use crate::disk::Write;
use raftbank_raft::{self as raft, Held, Outbox, Writes};

/// Raft output that is held back until the batch with this ticket is durable.
#[derive(Clone, Debug)]
pub(super) struct Unsynced {
    ticket: Ticket,
    held: Held<Block>,
    /// The vote or acknowledgement that each held message will sign, if signatures are on.
    statements: Statements,
}

impl Server {
    /// Drains Raft's output: queues its writes, and holds back what depends on them.
    pub(super) fn flush(&mut self, now: Time) {
        self.update_proofs();
        while let Some(ready) = self.raft.take_ready() {
            let (writes, held) = ready.into_parts();
            let statements = self.statements_for(&held);
            self.track_log_changes(&writes);

            // Persist. The record of the log's end goes into the same batch as the blocks.
            let state = self.plan_state_writes(&writes, held.messages());
            let must_sync = writes.must_sync || state.must_sync;
            let earlier_ticket = self.last_ticket;
            self.persist(state, &writes, must_sync);

            // Send and apply, once the disk has synced. Output is released in order, so it also
            // waits behind earlier output.
            let ticket = if must_sync { self.last_ticket } else { earlier_ticket };
            let output = Unsynced { ticket, held, statements };
            if self.waits_for_disk(&writes, must_sync) || !self.unsynced.is_empty() {
                self.unsynced.push_back(output);
            } else {
                self.release(output, now);
            }
        }
        // A ledger that is still here belongs to a block that Raft did not append.
        self.verified.clear();
    }

    /// Releases the output that waited for batches up to `ticket`.
    pub(super) fn release_synced(&mut self, ticket: Ticket, now: Time) {
        while self.unsynced.front().is_some_and(|oldest| oldest.ticket <= ticket) {
            let oldest = self.unsynced.pop_front().expect("the queue is not empty");
            self.release(oldest, now);
        }
    }

    /// Sends and applies output whose writes are durable.
    fn release(&mut self, output: Unsynced, now: Time) {
        // A server's own vote and its own blocks count only once they are durable, so this call
        // may win an election or commit a block.
        let Outbox { messages, snapshot, committed, reads, aborted_reads } =
            self.raft.persisted(output.held, now);
        self.certify();
        self.report();

        // Send. Everything that these messages promise would survive a crash.
        for ((to, message), statement) in messages.into_iter().zip(output.statements) {
            let proof = self.proof_for(&message, statement);
            self.output.sends.push((Endpoint::Server(to), Packet::Raft(message, proof)));
        }

        // Apply. Raft hands over each committed block once, in log order (paper §5.3).
        let restored = snapshot.is_none_or(|snapshot| snapshot.last.index <= self.applied());
        assert!(restored, "the ledger was restored when the snapshot was installed");
        for (index, block) in committed {
            self.apply(index, block);
        }

        // Reads come last, because they must see those blocks (dissertation §6.4). An aborted read
        // gets no reply, and its client retries.
        let reads: Vec<_> = reads.into_iter().map(|(read, _)| read).collect();
        self.answer_reads(&reads);
        for read in aborted_reads {
            self.reads.end(read);
        }
    }

    /// Applies a committed block to the ledger, which is Raft's state machine, and replies.
    fn apply(&mut self, index: Index, block: Block) {
        assert_eq!(index, block.height(), "a block is at its own index");
        self.ledgers.apply(&block);
        self.answer_transfers(&block);

        let balances = self.ledgers.committed().balances().iter();
        let balances = balances.map(|(account, balance)| (*account, *balance)).collect();
        self.output.facts.push(Fact::Applied { block: block.clone(), balances });
        self.maybe_compact(&block);
    }

    /// Turns the `state` records and Raft's changes to the log into one batch for the disk.
    fn persist(&mut self, state: StateWrites, writes: &Writes<Block>, must_sync: bool) {
        let newest_state = state.last.or(state.first);
        let commit = newest_state.map_or(Index::ZERO, |(hard_state, _)| hard_state.commit);
        let (commit, certificate) = self.commit_to_store(commit);
        let changes = storage::Changes {
            state,
            committed: self.block_at(commit).and_then(Committed::of),
            certificate: certificate.as_deref(),
            signing: self.signing.as_ref(),
            truncate_from: writes.truncate_from,
            // Raft has the snapshot as bytes. The disk stores the checkpoint that they encode.
            snapshot: writes.snapshot.as_ref().and(self.checkpoint.as_deref()),
            append: &writes.append,
        };
        let disk_writes = storage::writes(&changes, self.setup.rules, &mut self.stored);
        self.queue_batch(disk_writes, must_sync);
    }

    /// Hands writes to the caller under the next ticket, unless there are none. `must_sync` says
    /// that output waits for them.
    pub(super) fn queue_batch(&mut self, writes: Vec<Write>, must_sync: bool) {
        if !writes.is_empty() {
            self.last_ticket += 1;
            self.output.batches.push(Batch { ticket: self.last_ticket, writes, must_sync });
        }
    }

    /// Updates the ledger cache and the trace after a change of the log.
    fn track_log_changes(&mut self, writes: &Writes<Block>) {
        if let Some(from) = writes.truncate_from {
            // A truncation at or below the applied index comes from an installed snapshot, which
            // has already reset the ledgers.
            if from > self.ledgers.applied() {
                self.ledgers.truncate(from);
            }
            self.output.facts.push(Fact::Truncated(from));
        }
        if let Some((from, checkpoint)) = self.installed.take() {
            self.output.facts.push(Fact::SnapshotInstalled { from, checkpoint });
        }
        // Each new block was executed when it was mined or verified, so its ledger is known.
        for (index, block) in &writes.append {
            self.output.facts.push(Fact::Appended(block.clone()));
            match self.verified.remove(&block.hash()) {
                Some(ledger) => self.ledgers.push(*index, block.hash(), ledger),
                None => assert!(!self.setup.all_blocks_verified(), "only verified blocks enter"),
            }
        }
        // A membership applies as soon as its block is in the log (dissertation §4.1).
        if *self.raft.membership() != self.membership {
            self.membership = self.raft.membership().clone();
            self.output.facts.push(Fact::MembershipChanged(self.membership.clone()));
        }
    }
}

/// A block is an entry of Raft's log.
impl raft::Entry for Block {
    fn term(&self) -> Term {
        Block::term(self)
    }

    /// Returns the approximate encoded size in bytes: the header, the 32-byte state root, and about
    /// 64 bytes for each transaction with its outcome.
    fn size(&self) -> usize {
        Header::LEN + 32 + 64 * self.body().transactions.len()
    }

    fn membership(&self) -> Option<&Membership> {
        self.body().membership.as_ref()
    }
}
