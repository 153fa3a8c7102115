//! Keeps the judges' copy of each server's log in step with what that server reports.

use super::replica::{Log, Prefix};
use super::{Checkers, agreement, blocks, elections, money, progress};
use crate::base::{Index, Membership, ServerId, Term};
use crate::chain::Block;
use crate::server::Checkpoint;

/// How many anchors are kept. A run begins with one for each server at the most, and only servers
/// that are behind all that is known of the committed chain add more.
const ANCHORS_KEPT: usize = 64;

impl Checkers {
    /// A server begins a life with this log. What it shares with the former one was judged.
    pub(super) fn recovered(
        &mut self,
        server: ServerId,
        term: Term,
        snapshot: Option<&Checkpoint>,
        blocks: &[Block],
    ) {
        // What comes from before the run is taken over: its requests, and the snapshots, for
        // which nothing vouches but themselves. A server with a damaged disk brings them late.
        if self.replicas.get(&server).is_none_or(|replica| !replica.has_started) {
            blocks.iter().for_each(|block| self.live.brought_back(block));
            let unknown = snapshot.filter(|it| it.height() > self.committed.height());
            if let Some(checkpoint) = unknown {
                let prefix = self.prefix_of(&checkpoint.block);
                self.committed.adopt(checkpoint, prefix);
                self.live.adopt(&checkpoint.ledger);
            }
        }
        self.replica(server);
        progress::recovered(&mut self.violations, &self.replicas[&server], term);
        // A snapshot that was not yet on the disk is gone with the life that took it.
        if snapshot.map_or(Index::ZERO, Checkpoint::height) < self.replica(server).log.base() {
            let (block, members) = match snapshot {
                Some(checkpoint) => (checkpoint.block.clone(), checkpoint.membership.clone()),
                None => (self.genesis.clone(), self.founders.clone()),
            };
            self.replace_log(server, &block, members);
        }
        self.replica(server).begin_life(term);
        if let Some(checkpoint) = snapshot {
            self.begins_after(server, checkpoint);
        }
        let replica = self.replica(server);
        let shared = replica.log.shared_with(blocks);
        let known = shared.0.saturating_sub(replica.log.base().0);
        self.cut_log(server, shared.next());
        for block in blocks.iter().skip(usize::try_from(known).unwrap_or(usize::MAX)) {
            self.extend_log(server, block);
        }
    }

    /// The log of a server begins after a snapshot: what it has above stays if it continues it.
    pub(super) fn begins_after(&mut self, server: ServerId, checkpoint: &Checkpoint) {
        let (height, block) = (checkpoint.height(), &checkpoint.block);
        self.replica(server);
        progress::began_after(&mut self.violations, &self.replicas[&server], height);
        money::snapshot(&mut self.violations, &self.committed, server, checkpoint);
        // A crash before the sync brings the former snapshot back, and nobody else may know its prefix.
        let log = &self.replicas[&server].log;
        if let Some(former) = log.at(log.base()).filter(|_| log.base() < self.committed.base()) {
            self.anchor(&former.block.clone(), former.prefix);
        }
        let stays = self.replica(server).log.at(height).is_some_and(|it| it.block == *block);
        match stays {
            true => self.drop_first(server, height),
            false => {
                elections::replaced(&mut self.violations, &self.replicas[&server]);
                self.replace_log(server, block, checkpoint.membership.clone());
            }
        }
        let replica = self.replica(server);
        replica.committed = replica.committed.max(height);
        replica.applied = replica.applied.max(height);
        progress::heights(&mut self.violations, &self.replicas[&server]);
    }

    /// A server's log is empty, and begins after this block.
    fn replace_log(&mut self, server: ServerId, block: &Block, founders: Membership) {
        let prefix = self.prefix_of(block);
        let end = self.replica(server).log.last();
        self.drop_first(server, end);
        self.replica(server).log = Log::after(block.clone(), prefix, founders);
    }

    /// The prefix up to a block that a snapshot stands for: as it is known from anybody's log.
    ///
    /// If it is not, an earlier run left the snapshot behind. Then the block is an anchor: every
    /// log that comes to hold it counts as the same up to there, for as long as the run goes on.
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

    /// Fixes the prefix of a block in all logs, unless it is fixed already, and returns it.
    fn anchor(&mut self, block: &Block, prefix: Prefix) -> Prefix {
        let anchor = *self.anchors.entry((block.height(), block.hash())).or_insert(prefix);
        if self.anchors.len() > ANCHORS_KEPT {
            self.anchors.pop_first();
        }
        anchor
    }

    /// Lets a server's log begin after this height.
    fn drop_first(&mut self, server: ServerId, height: Index) {
        let Self { holdings, replicas, .. } = self;
        let log = &mut replicas.get_mut(&server).expect("the server is known").log;
        while log.base() < height {
            let at = log.base().next();
            let Some(entry) = log.pop_first() else { break };
            holdings.release(server, (at, entry.prefix), entry.block.term());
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
        // A block that is not put at the end overwrites what was there.
        if block.height() <= self.replica(server).log.last() {
            self.truncated(server, block.height());
        }
        elections::appended(&mut self.violations, &self.replicas[&server]);
        self.extend_log(server, block);
        agreement::may_lead(&mut self.violations, &self.committed, &self.replicas[&server]);
    }

    fn cut_log(&mut self, server: ServerId, from: Index) {
        let log = &mut self.replicas.get_mut(&server).expect("the server is known").log;
        while log.last() >= from {
            let height = log.last();
            let Some(entry) = log.pop() else { break };
            self.holdings.release(server, (height, entry.prefix), entry.block.term());
        }
    }

    fn extend_log(&mut self, server: ServerId, block: &Block) {
        let Self { violations, holdings, anchors, replicas, difficulty, .. } = self;
        let next = replicas[&server].log.last().next();
        let anchor = anchors.get(&(next, block.hash())).copied();
        let log = &mut replicas.get_mut(&server).expect("the server is known").log;
        let parent = log.tip().block.clone();
        let prefix = log.push(block.clone(), anchor).prefix;
        let height = log.last();
        let known = holdings.hold(violations, server, (height, prefix), block);
        blocks::judge(violations, (server, height, *difficulty), &parent, block, known.as_ref());
    }
}
