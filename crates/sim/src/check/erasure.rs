//! Checks part of Durability: no repair erases the last copy of a committed block.
//!
//! The other checkers treat an edited disk as unknown. This one tracks it key by key, because its
//! intact blocks may be the only copies left. A disk that was never observed may contain anything.

use super::Property::Durability;
use super::committed::Committed;
use super::disks::Disks;
use super::violations::Violations;
use crate::trace::DiskRecord;
use raftbank_bank::base::{Hash, Index, Map, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::disk::layout::ServerKey;

/// The blocks that one disk contains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Copies {
    /// The last index that its snapshot covers.
    pub base: Index,
    pub blocks: Map<Index, Hash>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Erasures {
    /// The disks edited since their servers last started; `None` if the content is unknown.
    changed: Map<ServerId, Option<Copies>>,
    /// The server whose disk a repair is erasing. Its next start shows what remains.
    erasing: Option<ServerId>,
}

impl Erasures {
    /// Records an edit of a key.
    pub(super) fn edited(
        &mut self,
        disks: &Disks,
        server: ServerId,
        key: &str,
        value: Option<&str>,
    ) {
        self.erasing = None;
        let copies = self.changed.entry(server).or_insert_with(|| disks.copies(server));
        let (Some(copies), Ok(key)) = (copies, key.parse()) else { return };
        // A block or snapshot that can be read counts as a copy. One that was removed or garbled is
        // gone. The other keys are not counted.
        match (key, value.and_then(|value| DiskRecord::read(key, value))) {
            (_, Some(DiskRecord::Block { height, hash, .. })) => {
                _ = copies.blocks.insert(height, hash)
            }
            (_, Some(DiskRecord::Snapshot { height, .. })) => copies.base = height,
            (ServerKey::Block(height), _) => _ = copies.blocks.remove(&height),
            (ServerKey::Snapshot, _) => copies.base = Index::ZERO,
            (ServerKey::State | ServerKey::Change, _) => {}
        }
    }

    /// Records that a repair removes keys from a disk.
    pub(super) fn erases(&mut self, disks: &Disks, server: ServerId) {
        self.changed.entry(server).or_insert_with(|| disks.copies(server));
        self.erasing = Some(server);
    }

    /// Checks that the repair of a server that has just started erased no last copy. `servers`
    /// lists all servers.
    pub(super) fn recovered(
        &mut self,
        violations: &mut Violations,
        (committed, disks): (&Committed, &Disks),
        server: ServerId,
        servers: impl Iterator<Item = ServerId>,
    ) {
        let Some(before) = self.changed.remove(&server).flatten() else { return };
        if self.erasing.take() != Some(server) {
            return;
        }

        // A block is gone only if every disk is known, and known not to have it.
        let copies_of = |id| self.changed.get(&id).map_or_else(|| disks.copies(id), Clone::clone);
        let now: Vec<Option<Copies>> = servers.map(copies_of).collect();
        let is_gone = |block: &Block| {
            now.iter().all(|copies| copies.as_ref().is_some_and(|copies| !copies.holds(block)))
        };
        let heights = committed.base().0.max(1)..=committed.height().0;
        let mut blocks = heights.filter_map(|height| committed.block(Index(height)));
        let erased = blocks.find(|block| before.holds(block) && is_gone(block)).map(Block::height);
        violations.check(Durability, erased.is_none(), || {
            let height = erased.unwrap_or_default();
            format!(
                "the repair of {server} erases the last copy of block {height}, which is committed"
            )
        });
    }
}

impl Copies {
    fn holds(&self, block: &Block) -> bool {
        block.height() <= self.base || self.blocks.get(&block.height()) == Some(&block.hash())
    }
}
