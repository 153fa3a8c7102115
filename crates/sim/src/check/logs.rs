//! Keeps the checkers' copy of each server's log in sync with the server's events.
//!
//! Every block that enters a copy is checked on the way, for Log Matching
//! ([`matching`](super::matching)) and for Valid Chain ([`blocks`]). Each entry gets a [`Prefix`]:
//! a hash of all blocks up to it, by which logs are compared. After a snapshot from an earlier run
//! (one whose disks this run started from), those blocks are unknown, so all logs agree on an
//! *anchor*, a fixed prefix for the snapshot's block.
//!
//! A bare call of `self.replica(server)` only makes sure that the copy exists.

use super::replica::{Log, Prefix};
use super::{Checkers, agreement, blocks, elections, money, progress};
use raftbank_bank::base::{Index, Membership, ServerId, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Checkpoint;

/// Maximum number of anchors. A run starts with at most one per server, and only servers that lag
/// behind the kept committed chain add more.
const ANCHORS_KEPT: usize = 64;

impl Checkers {
    /// Handles a server's start with this log. Blocks that it had before the restart were already
    /// checked.
    pub(super) fn recovered(
        &mut self,
        server: ServerId,
        term: Term,
        snapshot: Option<&Checkpoint>,
        blocks: &[Block],
    ) {
        // Trust the requests and snapshots from before this run, which cannot be verified. A server
        // with a damaged disk may supply them late.
        if self.replicas.get(&server).is_none_or(|replica| !replica.has_started) {
            blocks.iter().for_each(|block| self.live.recovered(block));
            if let Some(checkpoint) = snapshot
                && checkpoint.height() > self.committed.height()
            {
                let prefix = self.prefix_of(&checkpoint.block);
                self.committed.adopt(checkpoint, prefix);
                self.live.adopt(&checkpoint.ledger);
            } else if let Some(older) = snapshot {
                self.place_from_snapshot(older);
            }
        }
        self.replica(server);
        progress::recovered(&mut self.violations, &self.replicas[&server], term);
        // A snapshot that was not yet durable is lost in the crash.
        if snapshot.map_or(Index::ZERO, Checkpoint::height) < self.replica(server).log.base() {
            let (block, members) = match snapshot {
                Some(checkpoint) => (checkpoint.block.clone(), checkpoint.membership.clone()),
                None => (self.genesis.clone(), self.initial_members.clone()),
            };
            self.replace_log(server, &block, members);
        }
        self.replica(server).restart(term);
        if let Some(checkpoint) = snapshot {
            self.begins_after(server, checkpoint);
        }

        // Keep the blocks that the copy shares with the recovered log, and replace the rest.
        let replica = self.replica(server);
        let shared = replica.log.shared_with(blocks);
        let known = shared.0.saturating_sub(replica.log.base().0);
        self.cut_log(server, shared.next());
        for block in blocks.iter().skip(usize::try_from(known).unwrap_or(usize::MAX)) {
            self.extend_log(server, block);
        }
    }

    /// Handles a snapshot that a server took, installed or recovered. Later blocks stay if they
    /// follow from it.
    pub(super) fn begins_after(&mut self, server: ServerId, checkpoint: &Checkpoint) {
        let height = checkpoint.height();
        let block = &checkpoint.block;
        self.replica(server);
        progress::began_after(&mut self.violations, &self.replicas[&server], height);
        money::snapshot(&mut self.violations, &self.committed, server, checkpoint);
        // A crash before the sync restores the previous snapshot, whose prefix hash may be known
        // nowhere else.
        let log = &self.replicas[&server].log;
        if log.base() < self.committed.base()
            && let Some(previous) = log.at(log.base())
        {
            self.anchor(&previous.block.clone(), previous.prefix);
        }

        // A log that has the snapshot's block is compacted. Any other is replaced (paper §7).
        if self.replica(server).log.at(height).is_some_and(|entry| entry.block == *block) {
            self.drop_first(server, height);
        } else {
            elections::replaced(&mut self.violations, &self.replicas[&server]);
            self.replace_log(server, block, checkpoint.membership.clone());
        }

        // Everything in a snapshot is committed and applied.
        let replica = self.replica(server);
        replica.committed = replica.committed.max(height);
        replica.applied = replica.applied.max(height);
        progress::heights(&mut self.violations, &self.replicas[&server]);
    }

    /// Replaces a server's log with an empty one that starts after `block`.
    fn replace_log(&mut self, server: ServerId, block: &Block, initial_members: Membership) {
        let prefix = self.prefix_of(block);
        let end = self.replica(server).log.last();
        self.drop_first(server, end);
        self.replica(server).log = Log::after(block.clone(), prefix, initial_members);
    }

    /// Returns the prefix hash up to a snapshot's block, from the committed chain or any log.
    ///
    /// If it is unknown, the snapshot is from an earlier run. The block then becomes an *anchor*:
    /// for the rest of the run, all logs that contain it count as identical up to there.
    fn prefix_of(&mut self, block: &Block) -> Prefix {
        let height = block.height();
        if self.committed.block(height) == Some(block)
            && let Some(prefix) = self.committed.prefix(height)
        {
            return prefix;
        }
        let entries = self.replicas.values().filter_map(|replica| replica.log.at(height));
        let known = entries.filter(|entry| entry.block == *block).map(|entry| entry.prefix).next();
        known.unwrap_or_else(|| self.anchor(block, Prefix::of(block)))
    }

    /// Fixes a block's prefix hash for all logs, unless it is already fixed, and returns it.
    fn anchor(&mut self, block: &Block, prefix: Prefix) -> Prefix {
        let anchor = *self.anchors.entry((block.height(), block.hash())).or_insert(prefix);
        if self.anchors.len() > ANCHORS_KEPT {
            self.anchors.pop_first();
        }
        anchor
    }

    /// Drops a server's blocks up to and including this index.
    fn drop_first(&mut self, server: ServerId, height: Index) {
        let Self { log_entries, replicas, .. } = self;
        let log = &mut replicas.get_mut(&server).expect("the server is known").log;
        while log.base() < height {
            let at = log.base().next();
            let Some(entry) = log.pop_first() else { break };
            log_entries.release(server, (at, entry.prefix), entry.block.term());
        }
    }

    pub(super) fn truncated(&mut self, server: ServerId, from: Index) {
        self.replica(server);
        let replica = &self.replicas[&server];
        elections::truncated(&mut self.violations, replica, from);
        agreement::truncated(&mut self.violations, replica, from);
        self.cut_log(server, from);
    }

    pub(super) fn appended(&mut self, server: ServerId, block: &Block) {
        // Appending at an existing index overwrites the log from there.
        if block.height() <= self.replica(server).log.last() {
            self.truncated(server, block.height());
        }
        elections::appended(&mut self.violations, &self.replicas[&server]);
        self.extend_log(server, block);
        agreement::may_lead(&mut self.violations, &self.committed, &self.replicas[&server]);
    }

    /// Removes a server's blocks from this index on.
    fn cut_log(&mut self, server: ServerId, from: Index) {
        let log = &mut self.replicas.get_mut(&server).expect("the server is known").log;
        while log.last() >= from {
            let height = log.last();
            let Some(entry) = log.pop() else { break };
            self.log_entries.release(server, (height, entry.prefix), entry.block.term());
        }
    }

    /// Appends a block to a server's log, and checks Log Matching and Valid Chain for it.
    fn extend_log(&mut self, server: ServerId, block: &Block) {
        let Self { violations, log_entries, anchors, replicas, difficulty, .. } = self;
        let next = replicas[&server].log.last().next();
        let anchor = anchors.get(&(next, block.hash())).copied();
        let log = &mut replicas.get_mut(&server).expect("the server is known").log;
        let parent = log.tip().block.clone();
        let prefix = log.push(block.clone(), anchor).prefix;
        let height = log.last();
        let known = log_entries.hold(violations, server, (height, prefix), block);
        blocks::check(violations, (server, height, *difficulty), &parent, block, known.as_ref());
    }
}
