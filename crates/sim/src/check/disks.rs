//! Checks the disks: Durability and Sound Disks, and the on-disk parts of One Vote and Nothing Goes
//! Back.
//!
//! Each disk is modelled from its durable writes alone, without the server's memory. This reveals a
//! server that relies on data which it could still lose. The disk is checked after every single
//! write, because a crash at that point must leave a valid chain.

use super::Property::{Durability, MonotonicTermsAndIndexes, OneVote, SoundDisk};
use super::committed::Committed;
use super::erasure::Copies;
use super::replica::{Replica, is_quorum};
use super::violations::Violations;
use crate::trace::DiskRecord;
use raftbank_bank::base::{Hash, Index, Map, ServerId, Set, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Checkpoint;

/// The disks of all servers that have started. The other disks are unknown, and are not checked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Disks {
    disks: Map<ServerId, Disk>,
    /// Servers that may have lost blocks and have not voted since. Like servers that are down, they
    /// cannot help to elect a leader, so their missing blocks violate nothing.
    damaged: Set<ServerId>,
}

/// The durable state of one server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Disk {
    term: Term,
    vote: Option<ServerId>,
    /// The index and hash of the snapshot's last block.
    snapshot: Option<(Index, Hash)>,
    /// The hashes of the blocks after the snapshot.
    blocks: Map<Index, Hash>,
    /// Blocks that the snapshot has replaced but that are still on disk, each with whether a sync
    /// has finished since.
    obsolete: Map<Index, bool>,
    /// The index up to which the disk matches the committed chain.
    held: Index,
}

impl Disks {
    /// Checks and records the state that a server has just recovered from its disk.
    pub(super) fn recovered(
        &mut self,
        violations: &mut Violations,
        committed: &Committed,
        server: ServerId,
        (term, vote): (Term, Option<ServerId>),
        (snapshot, blocks): (Option<&Checkpoint>, &[Block]),
    ) {
        let snapshot = snapshot.map(|checkpoint| (checkpoint.height(), checkpoint.block.hash()));
        let previous = self.disks.get(&server).map_or(Index::ZERO, Disk::base);
        // The recovered state must include everything that was written.
        if let Some(disk) = self.disks.get_mut(&server) {
            disk.write_state(violations, server, term, vote);
        }
        let base = snapshot.map_or(Index::ZERO, |(height, _)| height);
        violations.check(MonotonicTermsAndIndexes, base >= previous, || {
            format!("the snapshot of {server} goes back from index {previous} to {base}")
        });

        // From here on, the copy is what the server has read.
        let blocks = blocks.iter().map(|block| (block.height(), block.hash())).collect();
        let disk = Disk { term, vote, snapshot, blocks, obsolete: Map::new(), held: Index::ZERO };
        self.disks.insert(server, disk);
        self.compare(committed);
        self.check_no_quorum_lacks(violations, committed);
    }

    /// Marks a server's disk as edited. Its blocks are unknown until it recovers.
    pub(super) fn damaged(&mut self, server: ServerId) {
        self.damaged.insert(server);
        if let Some(disk) = self.disks.get_mut(&server) {
            *disk = Disk { term: disk.term, vote: disk.vote, ..Disk::default() };
        }
    }

    pub(super) fn is_damaged(&self, server: ServerId) -> bool {
        self.damaged.contains(&server)
    }

    /// Returns the blocks on a server's disk, if the disk is known.
    pub(super) fn copies(&self, server: ServerId) -> Option<Copies> {
        let disk = self.disks.get(&server)?;
        Some(Copies { base: disk.base(), blocks: disk.blocks.clone() })
    }

    /// Forgets a disk that a repair wipes.
    pub(super) fn forget(&mut self, server: ServerId) {
        self.disks.remove(&server);
    }

    /// Ends a damaged server's exemption when it takes part in an election.
    pub(super) fn votes(
        &mut self,
        violations: &mut Violations,
        committed: &Committed,
        server: ServerId,
    ) {
        if self.damaged.remove(&server) {
            self.check_no_quorum_lacks(violations, committed);
        }
    }

    /// Applies a server's durable writes. The invariants are checked after each, because a crash
    /// may fall between any two.
    pub(super) fn written(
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
            // Only the loss of a committed block can leave a quorum without it.
            if disk.held < before {
                self.check_no_quorum_lacks(violations, committed);
            }
        }
    }

    /// Checks a commit index that was written to disk, which the server will trust after a restart.
    /// The block must already be on that disk or in its snapshot, and the server must have reported
    /// it as committed.
    pub(super) fn check_commit_record(
        &self,
        violations: &mut Violations,
        replica: &Replica,
        (height, hash): (Index, Hash),
    ) {
        let Replica { id, committed: known, .. } = *replica;
        let holds_it = |disk: &Disk| height < disk.base() || disk.hash_at(height) == Some(hash);
        let is_present = self.disks.get(&id).is_none_or(holds_it);
        // This concerns one server alone, so no lie of another excuses it (`false`).
        violations.check_with_excuse(Durability, height <= known && is_present, false, || {
            let prefix = format!("the disk of {id} records block {height} as committed");
            if is_present {
                format!("{prefix}, but its commit index was {known}")
            } else {
                format!("{prefix}, with a block {} that it does not hold", hash.short())
            }
        });
    }

    /// Checks at the end of a sync that the blocks replaced by an earlier snapshot are gone. A full
    /// disk may interrupt a sync, but then the server stops too.
    pub(super) fn synced(&mut self, violations: &mut Violations, server: ServerId) {
        let Some(disk) = self.disks.get_mut(&server) else { return };
        let left = disk.obsolete.iter().find(|(_, is_old)| **is_old).map(|(height, _)| *height);
        violations.check(SoundDisk, left.is_none(), || {
            let (height, base) = (left.unwrap_or_default(), disk.base());
            format!(
                "{server} keeps its block {height}, which its snapshot at index {base} replaced"
            )
        });
        disk.obsolete.values_mut().for_each(|is_old| *is_old = true);
    }

    /// Checks that newly committed blocks are on the leader's disk and on a quorum of disks.
    /// `first` is the server that reported them.
    pub(super) fn extended(
        &mut self,
        violations: &mut Violations,
        committed: &Committed,
        first: &Replica,
    ) {
        self.compare(committed);
        let Replica { id, log, .. } = first;
        let height = committed.height();
        let membership = log.membership();
        let is_own = !first.leads() || self.may_hold(*id, height);
        let holds = is_own && is_quorum(membership, |server| self.may_hold(server, height));
        violations.check(Durability, holds, || {
            if !is_own {
                return format!("{id} committed block {height}, which is not on its own disk");
            }
            let holders = self.list_servers(|disk| disk.held >= height);
            format!(
                "{id} committed block {height}, which is on the disks of {holders}: not a quorum \
                 of {membership}"
            )
        });
        self.check_no_quorum_lacks(violations, committed);
    }

    /// Handles newly committed blocks that a server learned of from its own disk.
    pub(super) fn inherited(&mut self, violations: &mut Violations, committed: &Committed) {
        self.compare(committed);
        self.check_no_quorum_lacks(violations, committed);
    }

    /// Checks that no quorum lacks the committed chain, because it could elect a leader without it.
    fn check_no_quorum_lacks(&self, violations: &mut Violations, committed: &Committed) {
        let height = committed.height();
        let lacks = |server| !self.may_hold(server, height);
        let Some(membership) = committed.membership_at(height) else { return };
        violations.check(Durability, !is_quorum(membership, lacks), || {
            let without = self.list_servers(|disk| disk.held < height);
            format!(
                "block {height} is committed, but not on the disks of {without}: they are a \
                 quorum of {membership}"
            )
        });
    }

    /// Whether a disk has the committed chain up to an index. One that is damaged or unknown gets
    /// the benefit of the doubt.
    fn may_hold(&self, server: ServerId, height: Index) -> bool {
        self.damaged.contains(&server)
            || self.disks.get(&server).is_none_or(|disk| disk.held >= height)
    }

    fn compare(&mut self, committed: &Committed) {
        self.disks.values_mut().for_each(|disk| disk.compare(committed));
    }

    fn list_servers(&self, wanted: impl Fn(&Disk) -> bool) -> String {
        let found = self.disks.iter().filter(|(_, disk)| wanted(disk));
        raftbank_text::list_or_nobody(found.map(|(server, _)| server))
    }
}

impl Disk {
    /// Returns the index after which the log starts.
    fn base(&self) -> Index {
        self.snapshot.map_or(Index::ZERO, |(height, _)| height)
    }

    /// Returns the index of the last block, or of the snapshot.
    fn last(&self) -> Index {
        self.blocks.last_key_value().map_or(self.base(), |(height, _)| *height)
    }

    /// Returns the hash of the block at an index, including the snapshot's last block.
    fn hash_at(&self, height: Index) -> Option<Hash> {
        match self.snapshot {
            Some((base, hash)) if base == height => Some(hash),
            _ => self.blocks.get(&height).copied(),
        }
    }

    /// Applies one durable write, and checks that a crash right after it would leave a chain
    /// without gaps.
    fn write(&mut self, violations: &mut Violations, server: ServerId, write: DiskRecord) {
        match write {
            DiskRecord::State { term, vote, .. } => {
                self.write_state(violations, server, term, vote)
            }
            DiskRecord::Block { height, term, hash } => {
                self.check_block_write(violations, server, (height, term, hash));
                if self.blocks.insert(height, hash) != Some(hash) {
                    self.changed(height);
                }
            }
            DiskRecord::Removed(height) => {
                self.obsolete.remove(&height);
                // Blocks covered by the snapshot are no longer in `blocks`.
                if self.blocks.remove(&height).is_some() {
                    self.changed(height);
                    let last = self.last();
                    violations.check(SoundDisk, last < height, || {
                        format!("{server} removes its block {height} while it keeps block {last}")
                    });
                }
            }
            DiskRecord::Snapshot { height, hash, .. } => {
                // A snapshot of a block that is not in this log replaces the log, so no later block
                // may remain.
                let is_present = self.snapshot == Some((height, hash));
                let is_own = is_present || self.blocks.get(&height) == Some(&hash);
                if !is_own {
                    self.changed(height);
                }
                let last = self.last();
                violations.check(SoundDisk, is_own || last <= height, || {
                    format!(
                        "{server} keeps its blocks up to {last} after a snapshot at index \
                         {height} that they do not follow"
                    )
                });

                // The blocks that it covers stay on the disk until the server removes them.
                self.snapshot = Some((height, hash));
                let above = self.blocks.split_off(&height.next());
                let replaced = std::mem::replace(&mut self.blocks, above);
                self.obsolete.extend(replaced.into_keys().map(|height| (height, false)));
            }
            DiskRecord::Other => {}
        }
    }

    /// Checks that a written block extends the log or replaces its last block, and that its term
    /// was written first.
    fn check_block_write(
        &self,
        violations: &mut Violations,
        server: ServerId,
        (height, term, hash): (Index, Term, Hash),
    ) {
        let last = self.last();
        let is_present = self.blocks.get(&height) == Some(&hash);
        let fits = is_present || height == last.next() || height == last && height > self.base();
        violations.check(SoundDisk, fits && term <= self.term, || {
            if !fits {
                return format!("{server} writes block {height} while its log ends at {last}");
            }
            let own = self.term;
            format!("{server} writes block {height} of term {term} while its disk is in term {own}")
        });
    }

    /// Records a term and vote. The term must not decrease, and a vote must not change within it.
    fn write_state(
        &mut self,
        violations: &mut Violations,
        server: ServerId,
        term: Term,
        vote: Option<ServerId>,
    ) {
        let previous = self.term;
        violations.check(MonotonicTermsAndIndexes, term >= previous, || {
            format!("the disk of {server} goes back from term {previous} to {term}")
        });
        let given = if term == previous { self.vote } else { None };
        violations.check(OneVote, given.is_none() || vote == given, || {
            let name = |vote: Option<ServerId>| vote.map_or("nobody".into(), |id| id.to_string());
            let (given, vote) = (name(given), name(vote));
            format!("the disk of {server} changes its vote in term {term} from {given} to {vote}")
        });
        self.term = term;
        self.vote = vote;
    }

    /// Records that the block at an index was replaced or removed.
    fn changed(&mut self, height: Index) {
        let below = height.previous().unwrap_or(Index::ZERO);
        self.held = self.held.min(below);
    }

    /// Advances `held` along the committed chain. Each block is compared once.
    fn compare(&mut self, committed: &Committed) {
        let hash = |height| committed.block(height).map(Block::hash);
        let base = self.base();
        // Skip ahead to the oldest block that the checkers keep, or to the snapshot's last block,
        // if the disk has it. The blocks before those cannot be compared.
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
