//! Recovery: a server starts from its disk and nothing else.
//!
//! A first boot is the recovery of an empty disk. Everything is checked before it is believed: a
//! term without its checksum, a gap in the blocks, a block whose hash, work, link or receipts do
//! not hold, all name the key and what is wrong, and the server does not start. It is for a person
//! to ask for a [`repair`].
//!
//! The disk also says how far the chain was known to be committed, so that balances are right
//! before anybody leads. That counts only if the last block that it names is still there. If that
//! block or the log's [recorded end](super::log_end) is gone, the server starts but abstains: it
//! never campaigns, and votes only for a log that reaches the recorded end. A disk of an earlier revision
//! does not say where its log ended, only that this was in its term or before. Its server enters the next
//! term, and votes for nobody until it has a block of that or a later one. Nor does a server vote whose
//! chain was replaced, since it could not follow the leader that it elects.

use super::damage;
use super::ledgers::Ledgers;
use super::log_end::{LogEnd, Loss, Recorded, StateWrites};
use super::repair;
use super::requests::Reads;
use super::signing::Signing;
use super::storage::{self, Committed, Replacement, State, Stored};
use super::{Batch, Checkpoint, Fact, Mempool, Output, Server, Setup, Standing, Ticket};
use crate::base::random::Rng;
use crate::base::{Change, Index, Map, Rule, ServerId, Term, Time, quote};
use crate::chain::Block;
use crate::disk::layout::ServerKey;
use crate::disk::{Disk, Image, Write, record};
use crate::raft::{Config, HardState, MAX_INDEX, Position, Raft};
use crate::sign::{BlockId, CommitCertificate};
use std::collections::VecDeque;
use std::sync::Arc;

/// Blocks that one append carries at most, and appends that are under way to one follower.
/// On a link that reorders, about one append gets through in a round trip, so one must be able to
/// carry all that is mined in that time.
const MAX_APPEND_BLOCKS: usize = 256;
const MAX_INFLIGHT_APPENDS: usize = 8;
/// Bytes of blocks that one append carries at most.
const MAX_APPEND_BYTES: usize = 128 * 1024;
/// The most blocks and bytes before [`Change::LargeAppends`].
const SMALL_APPENDS: (usize, usize) = (16, 32 * 1024);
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
        let mut kept = Recovered::read(&setup, disk)
            .map_err(|error| damage::for_revision(error, setup.rules))?;
        let (unfinished, lost_end) = (kept.take_unfinished(&setup), kept.lost_end(&setup));
        let Recovered { hard_state, checkpoint, blocks, voted_for, certificate, end, loss, .. } =
            kept;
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
        let mut raft = Raft::new(raft_config(&setup, id), hard_state, snapshot, blocks, rng, now);
        let knows_end = loss == Some(Loss::Shortened) && end.is_some_and(|end| end.hash.is_some());
        match lost_end {
            Some(end) if knows_end && setup.rules.has(Change::VoteByRecordedEnd) => {
                raft.vote_by_lost_end(end);
            }
            Some(end) => raft.abstain_until(end),
            None => {}
        }
        let is_lost = raft.is_abstaining();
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
            vote_threshold: raft.vote_threshold(),
            raft,
            ledgers: Ledgers::new(base, ledger.clone(), setup.keeps_out_unverified()),
            mempool: Mempool::new(setup.limits.mempool),
            mining: None,
            reads: Reads::default(),
            unsynced: VecDeque::new(),
            last_ticket: output.batches.len() as Ticket,
            checkpoint,
            stored,
            loss: loss.zip(lost_end),
            recorded: Recorded { hard_state, end, is_lost, below_snapshot: None },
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
    let (max_append_entries, max_append_bytes) = match setup.rules.has(Change::LargeAppends) {
        true => (MAX_APPEND_BLOCKS, MAX_APPEND_BYTES),
        false => SMALL_APPENDS,
    };
    Config {
        id,
        membership: setup.membership.clone(),
        rules: setup.rules,
        election_timeout_min: setup.timing.election_timeout_min,
        election_timeout_max: setup.timing.election_timeout_max,
        heartbeat_interval: setup.timing.heartbeat_interval,
        max_append_entries,
        max_append_bytes,
        max_inflight_appends: MAX_INFLIGHT_APPENDS,
        snapshot_chunk_bytes: match setup.keys {
            Some(_) => SIGNED_SNAPSHOT_CHUNK_BYTES,
            None => SNAPSHOT_CHUNK_BYTES,
        },
    }
}

/// What a disk holds, read and checked.
#[derive(Debug)]
pub(super) struct Recovered {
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
    /// Where the log is recorded to end.
    pub end: Option<LogEnd>,
    /// How the blocks differ from those that the server had.
    pub loss: Option<Loss>,
    /// True if the term and the end are not on the disk yet.
    pub is_state_new: bool,
    /// What becomes of a repair's order once everything else is written.
    pub next_order: Option<Write>,
}

impl Recovered {
    /// Reads and checks all that is on the disk.
    pub fn read(setup: &Setup, disk: &dyn Disk) -> Result<Self, Unreadable> {
        let mut image = Image::new();
        for key in disk.keys().map_err(|error| unreadable("", error))? {
            let value = disk.read(&key).map_err(|error| unreadable(&key, error))?;
            image.insert(key, value.unwrap_or_default());
        }
        match repair::order_on(setup, &image) {
            Some(order) => repair::read_repaired(setup, &image, order),
            None => Self::read_image(setup, &image, false),
        }
    }

    /// The same for a disk without an order. `was_cut` says that a repair has removed blocks from it.
    pub fn read_image(setup: &Setup, disk: &Image, was_cut: bool) -> Result<Self, Unreadable> {
        let mut state = State::default();
        let mut checkpoint = None;
        let mut texts = Map::new();
        let mut replacement = None;
        for (key, value) in disk {
            match key.parse().map_err(|why: String| unreadable(key, why))? {
                ServerKey::State => {
                    state = record::read(value).map_err(|error| unreadable(key, error))?;
                }
                ServerKey::Snapshot => {
                    let kept: Checkpoint =
                        damage::parse_record(value).map_err(|error| unreadable(key, error))?;
                    kept.verify(setup).map_err(|why| unreadable(key, why))?;
                    checkpoint = Some(kept);
                }
                ServerKey::Change => {
                    let kept: Replacement =
                        damage::parse_record(value).map_err(|error| unreadable(key, error))?;
                    if let Some(snapshot) = &kept.snapshot {
                        snapshot.verify(setup).map_err(|why| unreadable(key, why))?;
                    }
                    if kept.after > MAX_INDEX {
                        let why = format!("no block can follow height {}", kept.after);
                        return Err(unreadable(key, why));
                    }
                    replacement = Some(kept);
                }
                ServerKey::Block(height) => {
                    texts.insert(height, value.clone());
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
        let State { term, vote, voted_for, committed, certificate, end } = state;
        let is_kept = |last: &Committed| {
            let above = last.height.0.checked_sub(base.0 + 1).map(usize::try_from);
            let kept = above.and_then(|above| blocks.get(above.ok()?));
            kept.is_some_and(|block| block.hash() == last.hash)
        };
        let commit = committed.filter(is_kept).map_or(base, |last| last.height);
        let hard_state = HardState { term, vote, commit };
        let void = texts.into_keys().map(storage::removal);
        let unfinished = void.chain(unfinished).collect();
        let mut kept = Self {
            hard_state,
            checkpoint,
            blocks,
            unfinished,
            voted_for,
            certificate,
            end: end.filter(|_| setup.rules.has(Change::RecordLogEnd)),
            loss: None,
            is_state_new: false,
            next_order: None,
        };
        kept.check_term()?;
        if setup.rules.has(Change::RecordLogEnd) {
            let gone = committed.filter(|last| last.height > commit);
            kept.note_loss(setup, gone, was_cut);
        }
        Ok(kept)
    }

    /// Compares the blocks with the recorded end. `gone` is a committed block that is not among them.
    fn note_loss(&mut self, setup: &Setup, gone: Option<Committed>, was_cut: bool) {
        let (base, signs) = (self.base(setup), setup.rules.is_on(Rule::Signatures));
        let last = self.blocks.last().unwrap_or(base).height();
        let by_end = self.end.and_then(|end| end.loss(base, &self.blocks, signs));
        let by_commit =
            gone.map(|it| if it.height > last { Loss::Shortened } else { Loss::Replaced });
        let by_repair = (was_cut && self.end.is_none()).then_some(Loss::Shortened);
        let base = base.height();
        self.loss = by_commit.or(by_end).or(by_repair);
        if self.loss.is_none() {
            return;
        }
        // The certificate may rest on blocks that are gone.
        if self.certificate.take().is_some() {
            self.hard_state.commit = base;
        }
        if self.end.is_none() {
            let term = Term(self.hard_state.term.0.saturating_add(1));
            self.hard_state = HardState { term, vote: None, ..self.hard_state };
            self.end = Some(LogEnd::bound(Position { term, index: Index::ZERO }));
            (self.voted_for, self.is_state_new) = (None, true);
        }
    }

    /// Where the log must end before the server may vote again. Another chain must get a block on top,
    /// which no honest leader has, or make way.
    fn lost_end(&self, setup: &Setup) -> Option<Position> {
        let (loss, recorded) = (self.loss?, self.end?.position());
        let last = self.blocks.last().unwrap_or(self.base(setup));
        Some(match loss {
            Loss::Shortened => recorded,
            Loss::Replaced => {
                recorded.max(Position { term: last.term(), index: last.height().next() })
            }
        })
    }

    /// Everything that the server must write before anything else.
    pub fn take_unfinished(&mut self, setup: &Setup) -> Vec<Write> {
        let first = self.is_state_new.then_some((self.hard_state, self.end));
        let state = StateWrites { first, ..StateWrites::default() };
        let changes = storage::Changes { state, ..storage::Changes::default() };
        let mut writes = storage::writes(&changes, setup.rules, &mut Stored::default());
        writes.append(&mut self.unfinished);
        writes.extend(self.next_order.take());
        writes
    }

    fn base<'a>(&'a self, setup: &'a Setup) -> &'a Block {
        self.checkpoint.as_ref().map_or(&setup.genesis, |checkpoint| &checkpoint.block)
    }

    /// A term is durable before its blocks are, so no block is of a later one.
    fn check_term(&self) -> Result<(), Unreadable> {
        let below = self.checkpoint.as_ref().map(|checkpoint| &checkpoint.block);
        let last_term = self.blocks.last().or(below).map_or(Term(0), Block::term);
        let last_term = last_term.max(self.end.map_or(Term(0), |end| end.term));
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

pub(super) fn unreadable(key: &str, why: impl ToString) -> Unreadable {
    // Parsers repeat what they could not read.
    let why = why.to_string();
    let why = why.char_indices().nth(WHY_LONGEST).map_or(&*why, |(end, _)| &why[..end]);
    Unreadable { key: quote(key), why: why.to_owned() }
}

#[cfg(test)]
#[path = "recovery_tests.rs"]
pub(super) mod tests;
