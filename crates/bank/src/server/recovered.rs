//! Reads a server's disk and verifies everything on it, for [recovery](super::recovery).
//!
//! A crash may have kept any prefix of a batch of writes ([`storage`]), and a user may have edited
//! any key. What a crash leaves behind is tidied up. A value that the server cannot have written is
//! an [`Unreadable`] error. Valid blocks that are not those it recorded are a [`Loss`].
//!
//! The `state` record holds the term, the vote, the last committed block and the log's last block
//! (its *recorded end*). A *repair order* is a key that tells a damaged server what to erase before
//! it starts ([`repair`]). The `legacy` parsers differ from serde's only in the wording of their
//! errors.

use super::log_end::{LogEnd, Loss, StateWrites};
use super::recovery::unreadable;
use super::storage::{self, Committed, Replacement, State, Stored};
use super::{Checkpoint, Setup, Unreadable, repair};
use crate::base::{Change, Index, Map, Membership, Term};
use crate::chain::Block;
use crate::disk::layout::ServerKey;
use crate::disk::{Disk, Image, Write, record};
use crate::legacy::server as legacy;
use crate::sign::{BlockId, CommitCertificate};
use raftbank_raft::{HardState, MAX_INDEX, Position};
use std::sync::Arc;

/// The verified contents of a disk.
#[derive(Debug)]
pub(super) struct Recovered {
    pub hard_state: HardState,
    /// The snapshot, if the log was compacted.
    pub checkpoint: Option<Checkpoint>,
    /// The blocks after the snapshot, or from index 1.
    pub blocks: Vec<Block>,
    /// Writes that a crash interrupted, mostly removals of obsolete blocks.
    pub unfinished: Vec<Write>,
    /// The last block of the candidate that it voted for, if signatures are enabled.
    pub voted_for: Option<BlockId>,
    /// The certificate of the commit index.
    pub certificate: Option<CommitCertificate>,
    /// The recorded end of the log.
    pub end: Option<LogEnd>,
    /// The mismatch between the blocks and what the server recorded, if any.
    pub loss: Option<Loss>,
    /// Whether recovery changed the term and log end, so that they must be written.
    pub is_state_new: bool,
    /// The update of the repair order, to be written after everything else.
    pub next_order: Option<Write>,
}

impl Recovered {
    /// Reads and verifies the whole disk.
    pub(super) fn read(setup: &Setup, disk: &dyn Disk) -> Result<Self, Unreadable> {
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

    /// Reads and verifies a disk that has no repair order. `was_cut` is true if a repair removed
    /// blocks from it.
    pub(super) fn read_image(
        setup: &Setup,
        disk: &Image,
        was_cut: bool,
    ) -> Result<Self, Unreadable> {
        let Contents { state, mut checkpoint, replacement, mut block_texts } =
            Contents::parse(setup, disk)?;

        // Finish a replacement of the log's tail that a crash interrupted.
        let replacement_writes = match replacement {
            Some(replacement) => replacement.finish(&mut checkpoint, &mut block_texts),
            None => Vec::new(),
        };

        // The blocks above the snapshot are the log. Any others were about to be removed.
        let base = checkpoint.as_ref().map_or(Index::ZERO, Checkpoint::height);
        let log_texts = block_texts.split_off(&base.next());
        let blocks = read_blocks(setup, checkpoint.as_ref(), &log_texts)?;
        let obsolete = block_texts.into_keys().map(storage::removal);

        // The stored commit index holds only if the block that it names is still in the log.
        let is_in_log = blocks.iter().any(|block| Committed::of(block) == state.committed);
        let commit = match state.committed {
            Some(committed) if is_in_log => committed.height,
            _ => base,
        };

        // Compare the log with the `state` record: with its term, and with its end. Runs saved by
        // early releases record no end, and detect no loss.
        let records_end = setup.rules.has(Change::RecordLogEnd);
        let mut recovered = Self {
            hard_state: HardState { term: state.term, vote: state.vote, commit },
            checkpoint,
            blocks,
            unfinished: obsolete.chain(replacement_writes).collect(),
            voted_for: state.voted_for,
            certificate: state.certificate,
            end: if records_end { state.end } else { None },
            loss: None,
            is_state_new: false,
            next_order: None,
        };
        recovered.check_term()?;
        if records_end {
            let missing = state.committed.filter(|committed| committed.height > commit);
            recovered.detect_loss(setup, missing, was_cut);
        }
        recovered.keep_proved_commit(setup);
        Ok(recovered)
    }

    /// Decides whether the log has lost blocks, and if so withdraws what depended on them.
    /// `missing` is a committed block that is not in the log.
    fn detect_loss(&mut self, setup: &Setup, missing: Option<Committed>, was_cut: bool) {
        // Three things can show a loss: the commit record, the recorded end, and a repair that cut
        // a log whose end was not recorded.
        let base = self.base(setup);
        let last = self.blocks.last().unwrap_or(base).height();
        let by_commit =
            missing.map(|block| if block.height > last { Loss::Shortened } else { Loss::Replaced });
        let by_end = self.end.and_then(|end| end.loss(base, &self.blocks, setup));
        let by_repair = (was_cut && self.end.is_none()).then_some(Loss::Shortened);
        let base = base.height();
        self.loss = by_commit.or(by_end).or(by_repair);
        if self.loss.is_none() {
            return;
        }

        // The commit certificate (a majority's signed acknowledgements) may refer to blocks that
        // are gone. Without it, only the snapshot is proved committed.
        if self.certificate.take().is_some() {
            self.hard_state.commit = base;
        }

        // Without a recorded end, the lost blocks are only known to be of the stored term or an
        // earlier one. So enter the next term, and wait for a block of that term or a later one.
        // That also makes a loss last which only the commit record shows, since that is rewritten.
        let is_recorded = if setup.rules.predates(Change::DistrustShortenedLog) {
            self.end.is_some()
        } else {
            by_end.is_some()
        };
        if !is_recorded {
            let term = Term(self.hard_state.term.0.saturating_add(1));
            self.hard_state = HardState { term, vote: None, ..self.hard_state };
            self.end = Some(LogEnd::bound(Position { term, index: Index::ZERO }));
            self.voted_for = None;
            self.is_state_new = true;
        }
    }

    /// Returns whether the server knows exactly where its lost log ended, and so can still refuse
    /// every candidate that the whole log would have refused (paper §5.4.1). In runs of revisions
    /// before `VoteByRecordedEnd`, it does not vote at all.
    pub(super) fn may_vote_by_end(&self, setup: &Setup) -> bool {
        self.loss == Some(Loss::Shortened)
            && self.end.is_some_and(|end| end.hash.is_some())
            && setup.rules.has(Change::VoteByRecordedEnd)
    }

    /// Returns the position that the log must reach before the server may vote normally again. For
    /// a replaced chain, that lies beyond its last block. No honest leader can extend such a chain,
    /// so the server waits until the chain is removed.
    pub(super) fn lost_end(&self, setup: &Setup) -> Option<Position> {
        let recorded = self.end?.position();
        let last = self.blocks.last().unwrap_or(self.base(setup));
        Some(match self.loss? {
            Loss::Shortened => recorded,
            Loss::Replaced => {
                recorded.max(Position { term: last.term(), index: last.height().next() })
            }
        })
    }

    /// Takes the writes that the server must make before any others.
    pub(super) fn take_unfinished(&mut self, setup: &Setup) -> Vec<Write> {
        let first = self.is_state_new.then_some((self.hard_state, self.end));
        let state = StateWrites { first, ..StateWrites::default() };
        let changes = storage::Changes { state, ..storage::Changes::default() };
        let mut writes = storage::writes(&changes, setup.rules, &mut Stored::default());
        writes.append(&mut self.unfinished);
        writes.extend(self.next_order.take());
        writes
    }

    /// Returns the block that the log follows: the snapshot's, or genesis.
    pub(super) fn base<'a>(&'a self, setup: &'a Setup) -> &'a Block {
        self.checkpoint.as_ref().map_or(&setup.genesis, |checkpoint| &checkpoint.block)
    }

    /// Returns the base and the blocks of the log, each with the membership after it.
    pub(super) fn chain<'a>(&'a self, setup: &'a Setup) -> Vec<(&'a Block, &'a Membership)> {
        let mut members =
            self.checkpoint.as_ref().map_or(&setup.membership, |base| &base.membership);
        let mut chain = vec![(self.base(setup), members)];
        for block in &self.blocks {
            members = block.body().membership.as_ref().unwrap_or(members);
            chain.push((block, members));
        }
        chain
    }

    /// Checks that no block has a later term than the stored one, because a term is always written
    /// before its blocks.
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

/// The values on a disk, each read by itself and not yet compared with the others.
#[derive(Default)]
struct Contents {
    state: State,
    checkpoint: Option<Checkpoint>,
    replacement: Option<Replacement>,
    /// The blocks as JSON. They are parsed later, so that damage to an obsolete one is ignored.
    block_texts: Map<Index, Arc<str>>,
}

impl Contents {
    /// Parses each key's value. The error names the first key that is unknown or damaged.
    fn parse(setup: &Setup, disk: &Image) -> Result<Self, Unreadable> {
        let mut contents = Self::default();
        for (key, value) in disk {
            match key.parse().map_err(|why: String| unreadable(key, why))? {
                ServerKey::State => {
                    contents.state = record::read(value).map_err(|error| unreadable(key, error))?;
                }
                ServerKey::Snapshot => {
                    let snapshot: Checkpoint =
                        legacy::parse_record(value).map_err(|error| unreadable(key, error))?;
                    snapshot.verify(setup).map_err(|why| unreadable(key, why))?;
                    contents.checkpoint = Some(snapshot);
                }
                ServerKey::Change => {
                    let change: Replacement =
                        legacy::parse_record(value).map_err(|error| unreadable(key, error))?;
                    if let Some(snapshot) = &change.snapshot {
                        snapshot.verify(setup).map_err(|why| unreadable(key, why))?;
                    }
                    if change.after > MAX_INDEX {
                        let why = format!("no block can follow height {}", change.after);
                        return Err(unreadable(key, why));
                    }
                    contents.replacement = Some(change);
                }
                ServerKey::Block(height) => {
                    contents.block_texts.insert(height, value.clone());
                }
            }
        }
        Ok(contents)
    }
}

/// Parses and verifies the stored blocks in order, starting from the checkpoint or genesis.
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
    for (index, text) in texts {
        // No order of writes leaves a gap, so a gap is damage.
        height = height.next();
        let key = ServerKey::Block(*index).to_string();
        if *index != height {
            let missing = ServerKey::Block(height).to_string();
            return Err(unreadable(&missing, format!("it is missing, while {key} is there")));
        }

        // Parsing checks the block's own hashes. Verifying checks it against its parent, and
        // executes it as a follower does.
        let block: Block = legacy::parse_json(text).map_err(|error| unreadable(&key, error))?;
        let parent = blocks.last().unwrap_or(base);
        ledger = setup.verify(parent, &block, &ledger).map_err(|error| unreadable(&key, error))?;
        setup.verify_proof(parent, &block, &members).map_err(|why| unreadable(&key, why))?;
        members = block.body().membership.clone().unwrap_or(members);
        blocks.push(block);
    }
    Ok(blocks)
}
