//! Crash recovery: starts a server from its disk alone.
//!
//! Raft needs three things to survive a crash: the term, the vote and the log, whose start may be a
//! snapshot (paper, figure 2 and §7; dissertation §3.8). Everything else is derived or starts
//! empty. A first boot is the recovery of an empty disk.
//!
//! Everything on the disk is [verified](super::recovered). A bad checksum, a gap between blocks, or
//! a block with a wrong hash, proof of work, parent or outcome gives an error that names the key.
//! The server then stays down until someone requests a [repair](super::repair).
//!
//! The disk also stores the last known committed block, so that balances are right before a leader
//! is elected. Raft does not need this, so nothing waits for that write: it may be behind, but is
//! never ahead. It is used only if that block is still present.
//!
//! # Lost blocks
//!
//! If that block or the log's [recorded end](super::log_end) is missing, the server starts but
//! abstains: it never campaigns, and votes only for a log that reaches the recorded end. In two
//! cases it does not vote at all:
//!
//! - A disk that an early release wrote records no log end. The end is then known only to be in the
//!   stored term or before. The server enters the next term, and waits for a block of that term or
//!   a later one.
//! - A server whose chain was replaced could not follow the leader that it would elect.

use super::fact::ReportedState;
use super::ledgers::Ledgers;
use super::log_end::RecordedState;
use super::recovered::Recovered;
use super::requests::Reads;
use super::signing::Signing;
use super::storage::Stored;
use super::{Checkpoint, Fact, Mempool, Output, Server, Setup};
use crate::base::random::Rng;
use crate::base::{Index, Map, ServerId, Time, quote};
use crate::chain::Block;
use crate::disk::Disk;
use crate::legacy::server as legacy;
use raftbank_raft::Raft;
use std::collections::VecDeque;
use std::sync::Arc;

/// Maximum length of [`Unreadable::why`], in characters.
const MAX_REASON_CHARS: usize = 300;

/// A disk error that prevents a server from starting.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("'{key}' cannot be read: {why}")]
pub struct Unreadable {
    /// The damaged key, relative to the server's own disk.
    pub key: String,
    /// A description of the damage.
    pub why: String,
}

impl Server {
    /// Starts a server from its disk. This is the only constructor.
    ///
    /// # Errors
    /// If the disk contains anything that this server cannot have written.
    pub fn recover(
        setup: Arc<Setup>,
        id: ServerId,
        disk: &dyn Disk,
        rng: Rng,
        now: Time,
    ) -> Result<Self, Unreadable> {
        // Read and verify the disk.
        let mut recovered = Self::read_disk(&setup, disk)?;
        let unfinished = recovered.take_unfinished(&setup);

        // Raft starts as a follower, with the stored term, vote and log (paper §5.2).
        let snapshot = recovered.checkpoint.as_ref().map(Checkpoint::to_snapshot);
        let log = recovered.blocks.clone();
        let mut raft =
            Raft::new(setup.raft_config(id), recovered.hard_state, snapshot, log, rng, now);

        // A server that has lost blocks could help to elect a leader without them (paper §5.4.1).
        match recovered.lost_end(&setup) {
            Some(end) if recovered.may_vote_by_end(&setup) => raft.vote_by_lost_end(end),
            Some(end) => raft.abstain_until(end),
            None => {}
        }

        // Finish the writes that the crash interrupted, and apply the committed blocks again.
        let mut server = Self::assemble(setup, id, raft, recovered);
        server.queue_batch(unfinished, false);
        server.drive(now);
        Ok(server)
    }

    /// Reads the disk, and words an error as the run's engine revision did.
    fn read_disk(setup: &Setup, disk: &dyn Disk) -> Result<Recovered, Unreadable> {
        Recovered::read(setup, disk).map_err(|error| legacy::for_revision(error, setup.rules))
    }

    /// Builds a server around its Raft core. Its ledger is that of the snapshot or of genesis: no
    /// block of the log is applied yet.
    fn assemble(setup: Arc<Setup>, id: ServerId, raft: Raft<Block>, recovered: Recovered) -> Self {
        let signing = Signing::recover(&setup, id, &recovered);
        let loss = recovered.loss.zip(recovered.lost_end(&setup));
        let Recovered { hard_state, checkpoint, blocks, end, .. } = recovered;
        let checkpoint = checkpoint.map(Arc::new);
        let (base, ledger, members) = match &checkpoint {
            Some(checkpoint) => (checkpoint.height(), &checkpoint.ledger, &checkpoint.membership),
            None => (Index::ZERO, &setup.opening, &setup.membership),
        };
        let is_lost = raft.is_abstaining();
        let fact = Fact::Recovered {
            term: hard_state.term,
            vote: hard_state.vote,
            snapshot: checkpoint.clone(),
            blocks: blocks.as_slice().into(),
        };
        Self {
            // What the disk determines.
            ledgers: Ledgers::new(base, ledger.clone(), setup.all_blocks_verified()),
            applied_membership: members.clone(),
            membership: raft.membership().clone(),
            stored: Stored { base, last: Index(base.0 + blocks.len() as u64) },
            recorded: RecordedState { hard_state, end, is_lost, below_snapshot: None },
            vote_threshold: raft.vote_threshold(),
            // Starting from the base, the trace gets the stored commit index as an event.
            reported: ReportedState { commit: base, ..ReportedState::of(&raft) },
            output: Output { facts: vec![fact], ..Output::default() },
            raft,
            checkpoint,
            loss,
            signing,

            // What a crash forgets. Clients retry the requests that were waiting here.
            mempool: Mempool::new(setup.limits.mempool),
            reads: Reads::default(),
            mining: None,
            target: None,
            pending_snapshot: None,
            installed: None,
            verified: Map::new(),
            unsynced: VecDeque::new(),
            last_ticket: 0,

            id,
            setup,
        }
    }
}

/// Builds the error for a damaged key.
pub(super) fn unreadable(key: &str, why: impl ToString) -> Unreadable {
    // Truncate, because parser errors quote their input.
    let why = why.to_string();
    let why = why.char_indices().nth(MAX_REASON_CHARS).map_or(&*why, |(end, _)| &why[..end]);
    Unreadable { key: quote(key), why: why.to_owned() }
}

#[cfg(test)]
#[path = "recovery_tests.rs"]
pub(super) mod tests;
