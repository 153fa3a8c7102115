//! Tracks the blocks that were in some server's log but never committed.
//!
//! Raft overwrites what a deposed leader could not commit, and a crash loses what no disk had yet.
//! The engine forgets such blocks, but the page shows where the chain forked. So the latest of them
//! are kept here, each with its turn (its position among the run's steps and actions), so that a
//! view of the past shows only what had happened by then.
//!
//! # Caveats
//!
//! - A branch (another continuation of the run) begins with the unapplied blocks of the servers
//!   that are up. It learns those of a server that is down only when that server recovers.
//! - Only the newest [`TAIL_MAX`] unapplied blocks of each server are tracked.

use crate::sim::World;
use crate::trace::{Event, EventId, EventKind};
use raftbank_bank::base::{Hash, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::disk::Disk;
use raftbank_bank::disk::layout::ServerKey;
use raftbank_bank::server::Fact;
use std::collections::VecDeque;

/// The number of dropped blocks that are kept.
pub const DROPPED_MAX: usize = 256;

/// The number of unapplied blocks tracked in each server's log.
const TAIL_MAX: usize = 256;

/// The number of recently committed blocks that are remembered.
const COMMITTED_MAX: usize = 2_048;

/// The reason why a server lost a block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    /// The block conflicted with the leader's log.
    Overwritten,
    /// The block was not on the disk yet when the server went down.
    Crashed,
    /// A leader's snapshot replaced the block.
    Snapshot,
}

/// A block that a server had and lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dropped {
    pub block: Block,
    pub server: ServerId,
    pub why: Loss,
    /// The turn in which it was lost.
    pub turn: u64,
    pub event: EventId,
}

/// The dropped blocks of one run, in order, and the state needed to detect more.
#[derive(Clone, Debug, Default)]
pub struct DroppedBlocks {
    kept: VecDeque<Dropped>,
    /// The part of each server's log that is not applied yet.
    tails: Vec<Tail>,
    /// The recently committed blocks, each with its turn. A server that loses one of these will get
    /// it back.
    committed: VecDeque<(u64, Hash)>,
}

#[derive(Clone, Debug)]
struct Tail {
    server: ServerId,
    blocks: VecDeque<Block>,
}

impl DroppedBlocks {
    /// Records an event of this turn. `world` is the state after the turn.
    pub fn observe(&mut self, turn: u64, event: &Event, world: &World) {
        if let EventKind::Server(server, Fact::Applied { block, .. }) = &event.kind {
            // A server may report a commit before it reports the blocks that it removed for it. So
            // a block leaves the tail only when it is applied.
            let applied = block.height();
            tail(&mut self.tails, *server).blocks.retain(|unapplied| unapplied.height() > applied);
            return self.commit(turn, block);
        }

        // Follow each server's unapplied blocks. One that leaves them without being applied is
        // lost.
        let committed = &self.committed;
        let mut sink = Sink { kept: &mut self.kept, committed, turn, event: event.id };
        match &event.kind {
            EventKind::Server(server, fact) => {
                let tail = tail(&mut self.tails, *server);
                match fact {
                    Fact::Recovered { blocks, .. } => {
                        tail.blocks = blocks.iter().rev().take(TAIL_MAX).rev().cloned().collect();
                    }
                    Fact::Appended(block) => tail.push(block.clone()),
                    Fact::Truncated(from) => {
                        tail.take(|block| block.height() >= *from, Loss::Overwritten, &mut sink);
                    }
                    Fact::SnapshotInstalled { checkpoint, .. } => {
                        let last = &checkpoint.block;
                        // A snapshot of a block in the log confirms the blocks up to it. Any other
                        // replaces the log.
                        if tail.blocks.contains(last) {
                            tail.blocks.retain(|unapplied| unapplied.height() > last.height());
                        } else {
                            tail.take(|_| true, Loss::Snapshot, &mut sink);
                        }
                    }
                    _ => {}
                }
            }
            EventKind::Crashed { server, .. } | EventKind::Stopped(server, _) => {
                // What is on the disk comes back with the server's recovery.
                let tail = tail(&mut self.tails, *server);
                let disk = world.node(*server).map(|node| node.disk());
                let is_kept = |block: &Block| {
                    let key = ServerKey::Block(block.height()).to_string();
                    let text = disk.and_then(|disk| disk.read(&key).ok().flatten());
                    text.is_some_and(|text| *text == *block.text())
                };
                tail.take(|block| !is_kept(block), Loss::Crashed, &mut sink);
                tail.blocks.clear();
            }
            _ => {}
        }
    }

    fn commit(&mut self, turn: u64, block: &Block) {
        // A block that was dropped may have come back.
        self.kept.retain(|dropped| dropped.block != *block);
        self.committed.push_back((turn, block.hash()));
        if self.committed.len() > COMMITTED_MAX {
            self.committed.pop_front();
        }
    }

    /// Returns the blocks that were dropped up to a turn, oldest first.
    pub fn up_to(&self, turn: u64) -> impl Iterator<Item = &Dropped> {
        self.kept.iter().take_while(move |dropped| dropped.turn <= turn)
    }

    /// Builds the record for a branch that starts after `turn`, in the state `world`.
    pub(super) fn fork(&self, turn: u64, world: &World) -> Self {
        let tails = world.nodes().filter_map(|(server, node)| {
            let raft = node.server()?.raft();
            let blocks = raft.log().between(raft.applied(), raft.last_index());
            let newest = blocks.len().saturating_sub(TAIL_MAX);
            Some(Tail { server, blocks: blocks[newest..].iter().cloned().collect() })
        });
        let committed = self.committed.iter().filter(|(committed, _)| *committed <= turn);
        Self {
            kept: self.up_to(turn).cloned().collect(),
            tails: tails.collect(),
            committed: committed.copied().collect(),
        }
    }
}

fn tail(tails: &mut Vec<Tail>, server: ServerId) -> &mut Tail {
    let place = tails.iter().position(|tail| tail.server == server).unwrap_or_else(|| {
        tails.push(Tail { server, blocks: VecDeque::new() });
        tails.len() - 1
    });
    &mut tails[place]
}

/// The destination of lost blocks, with the current turn and event.
struct Sink<'a> {
    kept: &'a mut VecDeque<Dropped>,
    committed: &'a VecDeque<(u64, Hash)>,
    turn: u64,
    event: EventId,
}

impl Tail {
    fn push(&mut self, block: Block) {
        self.blocks.push_back(block);
        if self.blocks.len() > TAIL_MAX {
            self.blocks.pop_front();
        }
    }

    /// Removes the blocks that match `is_removed`, and records the uncommitted ones as dropped.
    fn take(&mut self, is_removed: impl Fn(&Block) -> bool, why: Loss, sink: &mut Sink) {
        let (turn, event, server) = (sink.turn, sink.event, self.server);
        let is_lost =
            |block: &&Block| !sink.committed.iter().any(|(_, hash)| *hash == block.hash());
        for block in self.blocks.iter().filter(|block| is_removed(block)).filter(is_lost) {
            sink.kept.push_back(Dropped { block: block.clone(), server, why, turn, event });
        }
        self.blocks.retain(|block| !is_removed(block));
        let superfluous = sink.kept.len().saturating_sub(DROPPED_MAX);
        sink.kept.drain(..superfluous);
    }
}

#[cfg(test)]
#[path = "dropped_tests.rs"]
mod tests;
