//! One replica of the bank: the Raft core, the chain, the ledger, the mempool and the miner.
//!
//! A [`Server`] is sans-IO. Its behaviour depends only on its disk contents, its timestamped inputs
//! and its seed. It never reads a clock, opens a file or sends a packet. Instead, each input may
//! add to its [`Output`], which the simulator takes and executes.
//!
//! Raft decides the order of the blocks, and nothing else. In the paper's terms, a block is a log
//! entry and the ledger is the state machine. Comments cite the *paper* (Ongaro and Ousterhout, "In
//! Search of an Understandable Consensus Algorithm", extended version) and Ongaro's *dissertation*.
//!
//! # Life of a transfer
//!
//! 1. A request can arrive at any server ([`requests`]). An invalid one is rejected at once. A
//!    valid one is relayed to the leader, or held until a leader is known.
//! 2. The leader queues it in the [`mempool`] and executes it on the ledger at its tip, the last
//!    block of its log ([`ledgers`]).
//! 3. It mines a block that contains the transaction *and its outcome* ([`work`], [`mining`]).
//! 4. It proposes the block to [`raft`](raftbank_raft). Followers verify the block before they append
//!    it ([`incoming`]).
//! 5. Once the block is committed and applied, the leader replies ([`replication`]).
//!
//! # Persist, send, apply
//!
//! Every input ends in the same three steps, so read [`replication`] first. State that Raft needs
//! on disk is output as a [`Batch`] of writes. Messages and replies that depend on a batch are held
//! back until [`Server::synced`] reports it durable. Then they are sent, and committed blocks are
//! applied. After a crash, a server starts again from those writes alone ([`recovery`]).
//!
//! # Outcomes are part of the block
//!
//! Whether a transfer has sufficient funds depends on its position in the chain. A leader that
//! refused it from its own ledger could be wrong in two ways: that ledger may include blocks that
//! never commit, and a retry of the request may succeed later. So a refusal is stored in a block
//! like a payment, and is reported only once that block is committed.
//!
//! # Snapshots
//!
//! A server periodically replaces the start of its chain with a [`Checkpoint`]: a block and the
//! ledger after it ([`compaction`]). This is Raft's snapshot. It is stored under the key
//! `snapshot`, sent to followers that need compacted blocks, and used as the starting point of
//! recovery. A received checkpoint is verified before Raft sees its last chunk. [`storage`]
//! documents the order of the writes, any prefix of which may survive a crash.
//!
//! # Membership changes
//!
//! A block may carry a membership. A leader that is asked for a change puts Raft's next step into
//! the next block that it mines ([`work`]), and mines the block that leaves joint consensus as soon
//! as Raft asks for it. A server that is not a member stays idle.
//!
//! # What a first reading can skip
//!
//! - **Signatures** are off by default. With them, a server that lies leaves evidence. Their code
//!   is in [`signing`].
//! - **Switched-off rules** show what each rule protects. Their unsafe branches are in [`rules`].
//! - **Revisions** let a run that an earlier release saved replay exactly. In a new run,
//!   each `rules.has(Change::…)` is true and each `rules.predates(Change::…)` false.
//!
//! # Caveats
//!
//! - Without signatures, a checkpoint proves neither its membership nor that its block was
//!   committed; the follower trusts the leader. Of the blocks before a checkpoint, only their
//!   effect on the ledger remains.
//! - Blocks are verified on arrival and again at recovery, which re-executes all stored blocks.
//! - A balance check that a follower forwarded is lost if the leader changes. Its client retries.

mod checkpoint;
mod compaction;
mod fact;
mod incoming;
mod ledgers;
mod log_end;
mod mempool;
mod mining;
mod packet;
mod recovered;
mod recovery;
mod rejection;
pub mod repair;
mod replication;
mod requests;
mod rules;
mod setup;
mod signing;
pub(crate) mod storage;
mod used_numbers;
mod work;

pub use checkpoint::Checkpoint;
pub use fact::Fact;
pub use mempool::Mempool;
pub use mining::Mining;
pub use packet::{Packet, PacketKind};
pub use recovery::Unreadable;
pub use setup::{Limits, Setup, Timing, Work};
pub use signing::mend_stalled_change;
pub use signing::{CheckpointProof, Keys, MessageProof, excerpt_of_disk};
pub use storage::image as disk_image;
pub use used_numbers::UsedNumbers;

use crate::bank::{Ledger, RequestId};
use crate::base::{Change, Endpoint, Hash, Index, Map, Membership, ServerId, Term, Time};
use crate::chain::Block;
use crate::disk::Write;
use fact::ReportedState;
use ledgers::Ledgers;
use log_end::{Loss, RecordedState};
use raftbank_raft::{ChangeRefused, Position, Raft, ReadId, Role, TransferRefused};
use replication::Unsynced;
use requests::Reads;
use signing::Signing;
use std::collections::VecDeque;
use std::sync::Arc;
use storage::Stored;

/// One replica of the bank. Create it with [`Server::recover`].
#[derive(Clone, Debug)]
pub struct Server {
    id: ServerId,
    setup: Arc<Setup>,
    /// The consensus core, which holds the term, the vote and the log.
    raft: Raft<Block>,
    /// The state machine: the ledger after the applied blocks, and those after later ones.
    ledgers: Ledgers,
    /// Requests that wait for a block, or for a leader to be known.
    mempool: Mempool,
    /// The block that this leader is mining.
    mining: Option<Mining>,
    /// Balance checks that wait for their read index.
    reads: Reads,
    /// Raft output that is held back until the disk has synced, oldest first.
    unsynced: VecDeque<Unsynced>,
    /// The ticket of the newest batch of writes, or 0 before the first.
    last_ticket: Ticket,
    /// The latest snapshot. `None` if the log still starts at genesis.
    checkpoint: Option<Arc<Checkpoint>>,
    /// A checkpoint that becomes the next snapshot within `keep_behind` more applied blocks.
    pending_snapshot: Option<Arc<Checkpoint>>,
    /// A snapshot that was just installed, and its sender, until it is reported to the trace.
    installed: Option<(ServerId, Arc<Checkpoint>)>,
    /// The membership after the last applied block.
    applied_membership: Membership,
    /// The membership last reported to the trace.
    membership: Membership,
    /// The membership that this leader was asked to change to, until its block is mined.
    target: Option<Membership>,
    /// The range of blocks that were handed to the disk.
    stored: Stored,
    /// The `state` record that was handed to the disk.
    recorded: RecordedState,
    /// The log damage found at startup, and the position that the log must reach to make up for it.
    loss: Option<(Loss, Position)>,
    /// If it started with lost blocks: the position that a candidate's log had to reach for its
    /// vote, until those blocks were refilled.
    vote_threshold: Option<Position>,
    /// The ledgers after blocks that were just verified or mined, by block hash. They move to
    /// `ledgers` when Raft appends the blocks.
    verified: Map<Hash, Ledger>,
    /// Raft's state as it was last reported to the trace.
    reported: ReportedState,
    /// Signing state, if signatures are enabled.
    signing: Option<Signing>,
    /// The effects that the caller has not taken yet.
    output: Output,
}

/// The sequence number of a batch of writes. Batches must be synced in this order.
pub type Ticket = u64;

/// Writes that must become durable together, in their order.
#[derive(Clone, Debug)]
pub struct Batch {
    /// The number to pass to [`Server::synced`] once the batch is durable.
    pub ticket: Ticket,
    pub writes: Vec<Write>,
    /// Whether anything waits for this batch. If not, it may be written when the disk is idle.
    pub must_sync: bool,
}

/// The effects that a server asks its caller to perform.
#[derive(Clone, Debug, Default)]
pub struct Output {
    /// Writes for the disk.
    pub batches: Vec<Batch>,
    /// Messages for the channel.
    pub sends: Vec<(Endpoint, Packet)>,
    /// Events for the trace.
    pub facts: Vec<Fact>,
}

impl Output {
    /// Returns whether there are no writes, messages or events.
    pub fn is_empty(&self) -> bool {
        self.batches.is_empty() && self.sends.is_empty() && self.facts.is_empty()
    }
}

impl Server {
    /// Handles a message from the network.
    pub fn receive(&mut self, from: Endpoint, packet: &Packet, now: Time) {
        match (from, packet) {
            (Endpoint::Server(peer), Packet::Raft(message, proof)) => {
                self.step(peer, message, proof, now);
            }
            (Endpoint::Client(client), Packet::Request(request)) if request.id.client == client => {
                // It comes straight from its client, so it has made 0 hops.
                self.admit(*request, 0, now);
            }
            (Endpoint::Server(_), Packet::Relay { request, hops }) => {
                self.admit(*request, *hops, now)
            }
            // Ignore packets from the wrong kind of sender, and replies, which are meant for
            // clients.
            (
                _,
                Packet::Reply(..) | Packet::Raft(..) | Packet::Request(_) | Packet::Relay { .. },
            ) => {}
        }
        self.drive(now);
    }

    /// Fires the timers that are due at `now`.
    pub fn wake(&mut self, now: Time) {
        self.raft.wake(now);
        // A leader that has lost its quorum may just have stepped down.
        if !self.is_leader() {
            self.cancel_mining(now);
        }
        if let Some(block) = self.mining.as_mut().and_then(|mining| mining.wake(now)) {
            self.propose(block, now);
        }
        self.drive(now);
    }

    /// Forces an election timeout now. An ordinary election follows.
    pub fn nudge(&mut self, now: Time) {
        self.raft.campaign(now);
        self.drive(now);
    }

    /// Asks this leader to change the membership, starting with its next block. If the voters
    /// change, that block carries a joint membership; once it is committed, a separate block
    /// carries `target`.
    ///
    /// # Errors
    /// If this change is not possible now. The server's state is then unchanged.
    pub fn change_membership(
        &mut self,
        target: Membership,
        now: Time,
    ) -> Result<(), ChangeRefused> {
        self.raft.plan_change(&target)?;
        // One change at a time: the same request may be repeated, but another must wait. In
        // revision 0, a new request replaced the earlier one.
        let is_exclusive = self.setup.rules.has(Change::RetryReconfiguration);
        if is_exclusive && self.target.as_ref().is_some_and(|wanted| *wanted != target) {
            return Err(ChangeRefused::UnderWay(self.raft.last_index().next()));
        }
        self.target = Some(target);
        self.drive(now);
        Ok(())
    }

    /// Gives up the requested membership change, if its first block is not in the log yet.
    pub fn withdraw_membership_change(&mut self, now: Time) {
        // The block that leaves joint consensus completes an earlier change, so it is not
        // cancelled.
        let is_mining_change = self.mining.as_ref().is_some_and(|mining| {
            mining.candidate().body().membership.is_some() && self.raft.due_membership().is_none()
        });
        if is_mining_change {
            self.cancel_mining(now);
        }
        self.target = None;
        self.drive(now);
    }

    /// Returns the membership that this leader was asked for, until it has proposed the change.
    pub fn requested_membership(&self) -> Option<&Membership> {
        self.target.as_ref()
    }

    /// Asks this leader to transfer its leadership. It stops mining until the transfer ends.
    ///
    /// # Errors
    /// If the transfer is not possible now. The server's state is then unchanged.
    pub fn transfer_leadership(&mut self, to: ServerId, now: Time) -> Result<(), TransferRefused> {
        self.raft.transfer_leadership(to, now)?;
        self.output.facts.push(Fact::TransferBegan(to));
        self.reported.transferee = Some(to);
        self.drive(now);
        Ok(())
    }

    /// Asks this server, if it leads, to transfer leadership to any responsive voter. See
    /// [`Raft::hand_over`].
    pub fn hand_over(&mut self, now: Time) {
        self.raft.hand_over(now);
        self.drive(now);
    }

    /// Reports that all batches up to `ticket` are durable.
    pub fn synced(&mut self, ticket: Ticket, now: Time) {
        self.release_synced(ticket, now);
        self.drive(now);
    }

    /// Returns the time at which [`Server::wake`] must next be called.
    pub fn next_wake(&self) -> Option<Time> {
        let mining = self.mining.as_ref().map(Mining::next_wake);
        let timers = [self.raft.next_wake(), mining, self.reads.next_deadline()];
        timers.into_iter().flatten().min()
    }

    /// Takes the effects that have accumulated since the last call.
    pub fn take_output(&mut self) -> Output {
        std::mem::take(&mut self.output)
    }

    pub fn id(&self) -> ServerId {
        self.id
    }

    /// Returns whether this leader has a requested membership change that it has not proposed yet.
    pub fn is_changing_membership(&self) -> bool {
        self.target.is_some()
    }

    /// Returns the Raft core, for inspection.
    pub fn raft(&self) -> &Raft<Block> {
        &self.raft
    }

    /// Returns the ledger after all applied blocks.
    pub fn committed_ledger(&self) -> &Ledger {
        self.ledgers.committed()
    }

    /// Returns the ledger after the last block of the log, committed or not.
    pub fn pending_ledger(&self) -> Ledger {
        self.ledgers.at(self.raft.last_index(), |height| self.block(height))
    }

    /// Returns the index of the last applied block.
    pub fn applied(&self) -> Index {
        self.ledgers.applied()
    }

    /// Returns the queued requests.
    pub fn mempool(&self) -> &Mempool {
        &self.mempool
    }

    /// Returns the pending balance checks, each with its Raft read id.
    pub fn waiting_reads(&self) -> impl Iterator<Item = (ReadId, RequestId)> {
        self.reads.iter()
    }

    /// Returns the mining job in progress, if any.
    pub fn mining(&self) -> Option<&Mining> {
        self.mining.as_ref()
    }

    /// Returns the block at an index between [`Server::base`] and the tip, inclusive.
    pub fn block_at(&self, height: Index) -> Option<&Block> {
        let base = self.base_block();
        if height == base.height() { Some(base) } else { self.raft.log().get(height) }
    }

    /// Returns the latest snapshot, if the log was compacted.
    pub fn checkpoint(&self) -> Option<&Arc<Checkpoint>> {
        self.checkpoint.as_ref()
    }

    /// Returns the index of the oldest block that it has: genesis, or the snapshot's block. The log
    /// starts after it.
    pub fn base(&self) -> Index {
        self.base_block().height()
    }

    /// Returns the last block of the log.
    pub fn tip(&self) -> &Block {
        self.block(self.raft.last_index())
    }

    /// Returns the cluster-wide configuration.
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    fn block(&self, height: Index) -> &Block {
        self.block_at(height).expect("the server asks only for blocks of its own log")
    }

    fn base_block(&self) -> &Block {
        self.checkpoint.as_ref().map_or(&self.setup.genesis, |checkpoint| &checkpoint.block)
    }

    /// Returns whether the log has a block of this term at this index.
    fn has_term(&self, height: Index, term: Term) -> bool {
        self.block_at(height).is_some_and(|block| block.term() == term)
    }

    fn is_leader(&self) -> bool {
        self.raft.role() == Role::Leader
    }

    /// Processes Raft's output, pending requests and mining after any input.
    fn drive(&mut self, now: Time) {
        // Carry out what Raft made of the input: persist, send, apply.
        self.report();
        self.flush(now);

        // The input may have brought a leader or a transfer, so see to the waiting requests.
        self.expire_reads(now);
        self.dispatch_held_requests(now);
        self.update_mining(now);

        // A read or a proposal may have produced more Raft output.
        self.report();
        self.flush(now);
    }
}

#[cfg(test)]
mod cluster_tests;
#[cfg(test)]
mod forgery_tests;
#[cfg(test)]
mod rejection_tests;
#[cfg(test)]
mod repair_tests;
#[cfg(test)]
mod requests_tests;
#[cfg(test)]
mod rules_tests;
#[cfg(test)]
mod testing;
