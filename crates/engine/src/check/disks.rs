//! Durability and Sound Disks, and One Vote and Nothing Goes Back as far as they are on the disks.
//!
//! The judges follow each server's disk by the writes that became durable, and read nothing of
//! what a server has in memory. So they notice when a server counts on what it could still lose.
//! They look at the disk after every single write, because a crash may come there: what it would
//! leave must be a chain, even if no crash comes.

use super::Property::{Durability, NothingGoesBack, OneVote, SoundDisk};
use super::committed::Committed;
use super::erasure::Copies;
use super::replica::{Replica, is_quorum};
use super::violations::Violations;
use crate::base::{Hash, Index, Map, ServerId, Set, Term};
use crate::chain::Block;
use crate::server::Checkpoint;
use crate::trace::DiskRecord;

/// The disks of all servers that have recovered from theirs. Of the others nothing is known, so
/// nothing is held against them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Disks {
    disks: Map<ServerId, Disk>,
    /// Servers that may have lost blocks and have not voted since. They count as down.
    damaged: Set<ServerId>,
}

/// What one server could recover from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Disk {
    term: Term,
    vote: Option<ServerId>,
    /// The height and hash of the last block in the snapshot.
    snapshot: Option<(Index, Hash)>,
    /// The hashes of the blocks above that.
    blocks: Map<Index, Hash>,
    /// Blocks that the snapshot has replaced and that are not removed yet, each with whether a sync
    /// has ended since.
    void: Map<Index, bool>,
    /// How far all this is the committed chain.
    held: Index,
}

impl Disks {
    /// A server begins a life with what its disk holds.
    pub fn recovered(
        &mut self,
        violations: &mut Violations,
        committed: &Committed,
        server: ServerId,
        (term, vote): (Term, Option<ServerId>),
        (snapshot, blocks): (Option<&Checkpoint>, &[Block]),
    ) {
        let snapshot = snapshot.map(|it| (it.height(), it.block.hash()));
        let former = self.disks.get(&server).map_or(Index::ZERO, Disk::base);
        // What it comes up with is what was written, and no less.
        if let Some(disk) = self.disks.get_mut(&server) {
            disk.write_state(violations, server, term, vote);
        }
        let base = snapshot.map_or(Index::ZERO, |(height, _)| height);
        violations.check(NothingGoesBack, base >= former, || {
            format!("the snapshot of {server} goes back from height {former} to {base}")
        });
        let blocks = blocks.iter().map(|block| (block.height(), block.hash())).collect();
        let disk = Disk { term, vote, snapshot, blocks, void: Map::new(), held: Index::ZERO };
        self.disks.insert(server, disk);
        self.compare(committed);
        self.stays(violations, committed);
    }

    /// Somebody has edited a server's disk. Its blocks are unknown until it recovers.
    pub fn damaged(&mut self, server: ServerId) {
        self.damaged.insert(server);
        if let Some(disk) = self.disks.get_mut(&server) {
            *disk = Disk { term: disk.term, vote: disk.vote, ..Disk::default() };
        }
    }

    /// The blocks on a server's disk, if it is known.
    pub fn copies(&self, server: ServerId) -> Option<Copies> {
        let disk = self.disks.get(&server)?;
        Some(Copies { base: disk.base(), blocks: disk.blocks.clone() })
    }

    /// A server's disk is emptied for a repair.
    pub fn forget(&mut self, server: ServerId) {
        self.disks.remove(&server);
    }

    /// A server takes part in an election. From now on, what its disk lacks counts.
    pub fn votes(&mut self, violations: &mut Violations, committed: &Committed, server: ServerId) {
        if self.damaged.remove(&server) {
            self.stays(violations, committed);
        }
    }

    /// These writes of a server became durable. A crash may keep any of them without the next, so
    /// the promises hold after each.
    pub fn written(
        &mut self,
        violations: &mut Violations,
        committed: &Committed,
        server: ServerId,
        writes: &[DiskRecord],
    ) {
        for write in writes {
            let Some(disk) = self.disks.get_mut(&server) else { return };
            let before = disk.held;
            disk.write(violations, server, *write);
            disk.compare(committed);
            if disk.held < before {
                self.stays(violations, committed);
            }
        }
    }

    /// A server's disk says that a block is committed, and so all before it. Its next life will
    /// believe that. So the block must be on that disk by now, or behind its snapshot, and the server
    /// must have said so itself, which is judged elsewhere.
    pub fn says_committed(
        &self,
        violations: &mut Violations,
        replica: &Replica,
        (height, hash): (Index, Hash),
    ) {
        let (id, known) = (replica.id, replica.committed);
        let holds_it = |disk: &Disk| height < disk.base() || disk.hash_at(height) == Some(hash);
        let is_there = self.disks.get(&id).is_none_or(holds_it);
        violations.check_with_excuse(Durability, height <= known && is_there, false, || {
            let says = format!("the disk of {id} says that height {height} is committed");
            match is_there {
                true => format!("{says}; it knew {known}"),
                false => format!("{says}, with a block {} that it does not hold", hash.short()),
            }
        });
    }

    /// A sync of a server's disk has ended. What a snapshot replaces is removed along with it; a
    /// full disk may stop amid a sync, but then the server stops as well.
    pub fn synced(&mut self, violations: &mut Violations, server: ServerId) {
        let Some(disk) = self.disks.get_mut(&server) else { return };
        let left = disk.void.iter().find(|(_, is_old)| **is_old).map(|(height, _)| *height);
        violations.check(SoundDisk, left.is_none(), || {
            let (height, base) = (left.unwrap_or_default(), disk.base());
            format!(
                "{server} keeps its block {height}, which its snapshot of height {base} replaced"
            )
        });
        disk.void.values_mut().for_each(|is_old| *is_old = true);
    }

    /// A server was the first to know more of the chain as committed.
    pub fn extended(
        &mut self,
        violations: &mut Violations,
        committed: &Committed,
        first: &Replica,
    ) {
        self.compare(committed);
        let Replica { id, log, .. } = first;
        let (height, membership) = (committed.height(), log.membership());
        let is_own = !first.leads() || self.may_hold(*id, height);
        let holds = is_own && is_quorum(membership, |server| self.may_hold(server, height));
        violations.check(Durability, holds, || match is_own {
            true => {
                let holders = self.shown(|disk| disk.held >= height);
                format!(
                    "{id} knows height {height} as committed, which is on the disks of {holders}: \
                     no quorum of {membership}"
                )
            }
            false => {
                format!("{id} knows height {height} as committed, which is not on its own disk")
            }
        });
        self.stays(violations, committed);
    }

    /// A server was the first to know more of the chain as committed, from its disk.
    pub fn inherited(&mut self, violations: &mut Violations, committed: &Committed) {
        self.compare(committed);
        self.stays(violations, committed);
    }

    /// No quorum is without the committed chain: it could elect a leader that does not know it.
    fn stays(&self, violations: &mut Violations, committed: &Committed) {
        let height = committed.height();
        let lacks = |server| !self.may_hold(server, height);
        let Some(membership) = committed.membership_at(height) else { return };
        violations.check(Durability, !is_quorum(membership, lacks), || {
            let without = self.shown(|disk| disk.held < height);
            format!(
                "height {height} is committed, but not on the disks of {without}: they are a \
                 quorum of {membership}"
            )
        });
    }

    fn may_hold(&self, server: ServerId, height: Index) -> bool {
        self.damaged.contains(&server)
            || self.disks.get(&server).is_none_or(|disk| disk.held >= height)
    }

    fn compare(&mut self, committed: &Committed) {
        self.disks.values_mut().for_each(|disk| disk.compare(committed));
    }

    fn shown(&self, wanted: impl Fn(&Disk) -> bool) -> String {
        let found = self.disks.iter().filter(|(_, disk)| wanted(disk));
        let found: Vec<_> = found.map(|(server, _)| server.to_string()).collect();
        if found.is_empty() { "nobody".to_owned() } else { found.join(", ") }
    }
}

impl Disk {
    /// The height that its log begins after.
    fn base(&self) -> Index {
        self.snapshot.map_or(Index::ZERO, |(height, _)| height)
    }

    /// The height of its last block, or of its snapshot.
    fn last(&self) -> Index {
        self.blocks.last_key_value().map_or(self.base(), |(height, _)| *height)
    }

    /// The hash of its block at a height, which may be the last one of its snapshot.
    fn hash_at(&self, height: Index) -> Option<Hash> {
        match self.snapshot {
            Some((base, hash)) if base == height => Some(hash),
            _ => self.blocks.get(&height).copied(),
        }
    }

    fn write(&mut self, violations: &mut Violations, server: ServerId, write: DiskRecord) {
        match write {
            DiskRecord::State { term, vote, .. } => {
                self.write_state(violations, server, term, vote)
            }
            DiskRecord::Block { height, term, hash } => {
                self.judge_block(violations, server, (height, term, hash));
                if self.blocks.insert(height, hash) != Some(hash) {
                    self.changed(height);
                }
            }
            DiskRecord::Removed(height) => {
                self.void.remove(&height);
                // What a snapshot stands for is gone from here already.
                if self.blocks.remove(&height).is_some() {
                    self.changed(height);
                    let last = self.last();
                    violations.check(SoundDisk, last < height, || {
                        format!("{server} removes its block {height} while it keeps block {last}")
                    });
                }
            }
            DiskRecord::Snapshot { height, hash, .. } => {
                let is_there = self.snapshot == Some((height, hash));
                let is_own = is_there || self.blocks.get(&height) == Some(&hash);
                if !is_own {
                    self.changed(height);
                }
                let last = self.last();
                violations.check(SoundDisk, is_own || last <= height, || {
                    format!(
                        "{server} keeps its blocks up to {last} behind a snapshot of height \
                         {height} that they do not follow"
                    )
                });
                self.snapshot = Some((height, hash));
                let above = self.blocks.split_off(&height.next());
                let replaced = std::mem::replace(&mut self.blocks, above);
                self.void.extend(replaced.into_keys().map(|height| (height, false)));
            }
            DiskRecord::Other => {}
        }
    }

    /// A block comes to stand behind those that are there, or replaces the last one; and its term
    /// is there before it.
    fn judge_block(
        &self,
        violations: &mut Violations,
        server: ServerId,
        (height, term, hash): (Index, Term, Hash),
    ) {
        let last = self.last();
        let is_there = self.blocks.get(&height) == Some(&hash);
        let fits = is_there || height == last.next() || height == last && height > self.base();
        violations.check(SoundDisk, fits && term <= self.term, || match fits {
            true => format!(
                "{server} writes block {height} of term {term} while its disk is in term {}",
                self.term
            ),
            false => format!("{server} writes block {height} where its blocks end with {last}"),
        });
    }

    fn write_state(
        &mut self,
        violations: &mut Violations,
        server: ServerId,
        term: Term,
        vote: Option<ServerId>,
    ) {
        let former = self.term;
        violations.check(NothingGoesBack, term >= former, || {
            format!("the disk of {server} goes back from term {former} to {term}")
        });
        let given = self.vote.filter(|_| term == former);
        violations.check(OneVote, given.is_none() || vote == given, || {
            let shown = |vote: Option<ServerId>| vote.map_or("nobody".into(), |it| it.to_string());
            let (given, vote) = (shown(given), shown(vote));
            format!("the disk of {server} changes its vote in term {term} from {given} to {vote}")
        });
        (self.term, self.vote) = (term, vote);
    }

    /// What stands at a height is another block now, or none.
    fn changed(&mut self, height: Index) {
        let below = height.previous().unwrap_or(Index::ZERO);
        self.held = self.held.min(below);
    }

    /// Follows the committed chain from where it is known to agree. Each block is compared once.
    fn compare(&mut self, committed: &Committed) {
        let hash = |height| committed.block(height).map(Block::hash);
        let base = self.base();
        // What came before is stood for by the snapshot, or is not to be had.
        for start in [committed.base(), base] {
            if self.held < start && self.hash_at(start).is_some_and(|own| hash(start) == Some(own))
            {
                self.held = start;
            }
        }
        while let Some(own) = self.hash_at(self.held.next()) {
            if hash(self.held.next()) != Some(own) {
                break;
            }
            self.held = self.held.next();
        }
    }
}
