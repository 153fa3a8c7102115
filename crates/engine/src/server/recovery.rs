//! Recovery: a server starts from its disk and nothing else.
//!
//! A first boot is the recovery of an empty disk. Everything is checked before it is believed: a
//! term without its checksum, a gap in the blocks, a block whose hash, work, link or receipts do
//! not hold, all name the key and what is wrong, and the server does not start. It is for a person
//! to decide what becomes of such a disk.
//!
//! The disk also says how far the chain was known to be committed, so that balances are right
//! before anybody leads. That counts only if the last block that it names is still there: else
//! somebody has removed blocks, or made another chain, and a leader must say what is committed.

use super::damage;
use super::ledgers::Ledgers;
use super::requests::Reads;
use super::signing::Signing;
use super::storage::{self, Committed, Replacement, State, Stored};
use super::{Batch, Checkpoint, Fact, Mempool, Output, Server, Setup, Standing, Ticket};
use crate::base::random::Rng;
use crate::base::{Index, Map, ServerId, Term, Time, quote};
use crate::chain::Block;
use crate::disk::layout::ServerKey;
use crate::disk::{Disk, Write, record};
use crate::raft::{Config, HardState, MAX_INDEX, Raft};
use crate::sign::{BlockId, CommitCertificate};
use std::collections::VecDeque;
use std::sync::Arc;

/// Blocks that one append carries at most, and appends that are under way to one follower.
const MAX_APPEND_BLOCKS: usize = 16;
const MAX_INFLIGHT_APPENDS: usize = 8;
/// Bytes of blocks that one append carries at most; it takes full blocks to get there.
const MAX_APPEND_BYTES: usize = 32 * 1024;
/// Bytes of a snapshot that one message carries. A young bank's takes one or two messages, so that
/// what can go wrong between two goes wrong in small runs too.
const SNAPSHOT_CHUNK_BYTES: usize = 1024;
/// The same where servers sign: the votes for each leader, which stay in the snapshot, take far more
/// than the accounts.
const SIGNED_SNAPSHOT_CHUNK_BYTES: usize = 8 * 1024;

/// The longest explanation of what is wrong with a disk, in letters.
const WHY_LONGEST: usize = 300;

/// Why a server cannot start from its disk.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("'{key}' cannot be read: {why}")]
pub struct Unreadable {
    /// The key whose value is wrong, on the server's own disk.
    pub key: String,
    /// What is wrong with it.
    pub why: String,
}

impl Server {
    /// Starts a server from its disk. This is the only way to make one.
    ///
    /// # Errors
    /// If the disk holds anything that this server cannot have written.
    pub fn recover(
        setup: Arc<Setup>,
        id: ServerId,
        disk: &dyn Disk,
        rng: Rng,
        now: Time,
    ) -> Result<Self, Unreadable> {
        let Kept { hard_state, checkpoint, blocks, unfinished, voted_for, certificate } =
            Kept::read(&setup, disk).map_err(|error| damage::for_revision(error, setup.rules))?;
        let checkpoint = checkpoint.map(Arc::new);
        let base = checkpoint.as_ref().map_or(Index::ZERO, |checkpoint| checkpoint.height());
        let stored = Stored { base, last: Index(base.0 + blocks.len() as u64) };
        let fact = Fact::Recovered {
            term: hard_state.term,
            vote: hard_state.vote,
            snapshot: checkpoint.clone(),
            blocks: blocks.as_slice().into(),
        };
        let snapshot = checkpoint.as_ref().map(|checkpoint| checkpoint.to_snapshot());
        let raft = Raft::new(raft_config(&setup, id), hard_state, snapshot, blocks, rng, now);
        let (ledger, members) = match &checkpoint {
            Some(checkpoint) => (&checkpoint.ledger, &checkpoint.membership),
            None => (&setup.opening, &setup.membership),
        };
        let mut output = Output { facts: vec![fact], ..Output::default() };
        if !unfinished.is_empty() {
            output.batches.push(Batch { ticket: 1, writes: unfinished, must_sync: false });
        }
        let mut server = Self {
            id,
            reported: Standing { commit: base, ..Standing::of(&raft) },
            membership: raft.membership().clone(),
            applied_membership: members.clone(),
            target: None,
            remembered: None,
            installed: None,
            raft,
            ledgers: Ledgers::new(base, ledger.clone(), setup.keeps_out_unverified()),
            mempool: Mempool::new(setup.limits.mempool),
            mining: None,
            reads: Reads::default(),
            unsynced: VecDeque::new(),
            last_ticket: output.batches.len() as Ticket,
            checkpoint,
            stored,
            verified: Map::new(),
            signing: setup.keys.as_ref().map(|keys| {
                let voted_for = voted_for.map(|last| (hard_state.term, last));
                Signing::new(keys, id, voted_for, certificate.map(Arc::new))
            }),
            output,
            setup,
        };
        server.settle(now);
        Ok(server)
    }
}

fn raft_config(setup: &Setup, id: ServerId) -> Config {
    Config {
        id,
        membership: setup.membership.clone(),
        rules: setup.rules,
        election_timeout_min: setup.timing.election_timeout_min,
        election_timeout_max: setup.timing.election_timeout_max,
        heartbeat_interval: setup.timing.heartbeat_interval,
        max_append_entries: MAX_APPEND_BLOCKS,
        max_append_bytes: MAX_APPEND_BYTES,
        max_inflight_appends: MAX_INFLIGHT_APPENDS,
        snapshot_chunk_bytes: match setup.keys {
            Some(_) => SIGNED_SNAPSHOT_CHUNK_BYTES,
            None => SNAPSHOT_CHUNK_BYTES,
        },
    }
}

/// What a disk holds, read and checked.
#[derive(Debug)]
pub(super) struct Kept {
    pub hard_state: HardState,
    /// What stands for the blocks that are kept no longer.
    pub checkpoint: Option<Checkpoint>,
    /// The blocks after it, or from height 1 on.
    pub blocks: Vec<Block>,
    /// Writes that a crash came before: above all the removal of blocks that are void.
    pub unfinished: Vec<Write>,
    /// The last block of the log that it voted for, where servers sign.
    pub voted_for: Option<BlockId>,
    /// What proves how much is committed.
    pub certificate: Option<CommitCertificate>,
}

impl Kept {
    /// Reads and checks all that is on the disk.
    pub fn read(setup: &Setup, disk: &dyn Disk) -> Result<Self, Unreadable> {
        let mut state = State::default();
        let mut checkpoint = None;
        let mut texts = Map::new();
        let mut replacement = None;
        let blocked = |key: &str, error: crate::disk::DiskError| unreadable(key, error);
        for key in disk.keys().map_err(|error| blocked("", error))? {
            let value = disk.read(&key).map_err(|error| blocked(&key, error))?.unwrap_or_default();
            match key.parse().map_err(|why: String| unreadable(&key, why))? {
                ServerKey::State => {
                    state = record::read(&value).map_err(|error| unreadable(&key, error))?;
                }
                ServerKey::Snapshot => {
                    let kept: Checkpoint =
                        damage::parse_record(&value).map_err(|error| unreadable(&key, error))?;
                    kept.verify(setup).map_err(|why| unreadable(&key, why))?;
                    checkpoint = Some(kept);
                }
                ServerKey::Change => {
                    let kept: Replacement =
                        damage::parse_record(&value).map_err(|error| unreadable(&key, error))?;
                    if let Some(snapshot) = &kept.snapshot {
                        snapshot.verify(setup).map_err(|why| unreadable(&key, why))?;
                    }
                    if kept.after > MAX_INDEX {
                        let why = format!("no block can follow height {}", kept.after);
                        return Err(unreadable(&key, why));
                    }
                    replacement = Some(kept);
                }
                ServerKey::Block(height) => {
                    texts.insert(height, value);
                }
            }
        }
        let mut unfinished = Vec::new();
        if let Some(replacement) = replacement {
            unfinished = finish(replacement, &mut checkpoint, &mut texts);
        }
        let base = checkpoint.as_ref().map_or(Index::ZERO, Checkpoint::height);
        let above = texts.split_off(&base.next());
        let blocks = read_blocks(setup, checkpoint.as_ref(), &above)?;
        let State { term, vote, voted_for, committed, certificate } = state;
        let is_kept = |last: &Committed| {
            let above = last.height.0.checked_sub(base.0 + 1).map(usize::try_from);
            let kept = above.and_then(|above| blocks.get(above.ok()?));
            kept.is_some_and(|block| block.hash() == last.hash)
        };
        let commit = committed.filter(is_kept).map_or(base, |last| last.height);
        let hard_state = HardState { term, vote, commit };
        let void = texts.into_keys().map(storage::removal);
        let unfinished = void.chain(unfinished).collect();
        let kept = Self { hard_state, checkpoint, blocks, unfinished, voted_for, certificate };
        kept.check_term()?;
        Ok(kept)
    }

    /// A term is durable before its blocks are, so no block is of a later one.
    fn check_term(&self) -> Result<(), Unreadable> {
        let below = self.checkpoint.as_ref().map(|checkpoint| &checkpoint.block);
        let last_term = self.blocks.last().or(below).map_or(Term(0), Block::term);
        let term = self.hard_state.term;
        if last_term > term {
            let why = format!("its term is {term}, but a block of term {last_term} is kept");
            return Err(unreadable(&ServerKey::State.to_string(), why));
        }
        Ok(())
    }
}

/// Carries out a replacement that is on the disk, in what was read there: the writes that remain.
fn finish(
    replacement: Replacement,
    checkpoint: &mut Option<Checkpoint>,
    texts: &mut Map<Index, Arc<str>>,
) -> Vec<Write> {
    let Replacement { snapshot, after, blocks } = replacement;
    let mut writes: Vec<Write> = Vec::new();
    if let Some(snapshot) = snapshot {
        writes.push(Write::put(ServerKey::Snapshot.to_string(), record::write(&snapshot)));
        *checkpoint = Some(snapshot);
    }
    let replaced = texts.split_off(&after.next());
    let kept = after.0 + blocks.len() as u64;
    writes.extend(replaced.into_keys().rev().filter(|it| it.0 > kept).map(storage::removal));
    for (height, block) in (after.0 + 1..).map(Index).zip(&blocks) {
        writes.push(Write::put(ServerKey::Block(height).to_string(), block.text()));
        texts.insert(height, block.text());
    }
    writes.push(Write::remove(ServerKey::Change.to_string()));
    writes
}

/// Follows the chain through the kept blocks, from the checkpoint or from genesis on.
fn read_blocks(
    setup: &Setup,
    checkpoint: Option<&Checkpoint>,
    texts: &Map<Index, Arc<str>>,
) -> Result<Vec<Block>, Unreadable> {
    let mut blocks: Vec<Block> = Vec::with_capacity(texts.len());
    let base = checkpoint.map_or(&setup.genesis, |checkpoint| &checkpoint.block);
    let mut ledger = checkpoint.map_or(&setup.opening, |checkpoint| &checkpoint.ledger).clone();
    let mut members =
        checkpoint.map_or(&setup.membership, |checkpoint| &checkpoint.membership).clone();
    let mut height = base.height();
    for (kept, text) in texts {
        height = height.next();
        let key = ServerKey::Block(*kept).to_string();
        if *kept != height {
            let missing = ServerKey::Block(height).to_string();
            return Err(unreadable(&missing, format!("it is missing, while {key} is there")));
        }
        let block: Block = damage::parse_json(text).map_err(|error| unreadable(&key, error))?;
        let parent = blocks.last().unwrap_or(base);
        ledger = setup.verify(parent, &block, &ledger).map_err(|error| unreadable(&key, error))?;
        setup.verify_proof(parent, &block, &members).map_err(|why| unreadable(&key, why))?;
        members = block.body().membership.clone().unwrap_or(members);
        blocks.push(block);
    }
    Ok(blocks)
}

fn unreadable(key: &str, why: impl ToString) -> Unreadable {
    // Parsers repeat what they could not read.
    let why = why.to_string();
    let why = why.char_indices().nth(WHY_LONGEST).map_or(&*why, |(end, _)| &why[..end]);
    Unreadable { key: quote(key), why: why.to_owned() }
}

#[cfg(test)]
#[path = "recovery_tests.rs"]
pub(super) mod tests;
