//! The state of one server, derived from the trace for recognizing situations.
//!
//! The swarm (randomized testing) counts the rare situations that its runs reach, such as a crash
//! between two chunks of a snapshot. One event is not enough to tell those, so this keeps the few
//! facts about a server's past that they need.

use raftbank_bank::base::{Index, Map, Membership, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::server::{Checkpoint, Fact};

#[derive(Clone, Debug)]
pub(super) struct ServerState {
    /// The term that it leads, and the end of its log when it was elected.
    pub leadership: Option<(Term, Index)>,
    pub is_handing_over: bool,
    /// The index of its snapshot.
    pub base: Index,
    pub last: Index,
    pub commit: Index,
    /// The commit index on its disk.
    pub saved_commit: Index,
    /// The highest index that it has acknowledged and not truncated since.
    pub acknowledged: Index,
    /// Whether it has received some chunks of a snapshot, and not installed it.
    pub has_chunks: bool,
    /// The membership from each of these indexes on. Never empty.
    memberships: Map<Index, Membership>,
}

impl ServerState {
    pub(super) fn new(initial_members: &Membership) -> Self {
        Self {
            leadership: None,
            is_handing_over: false,
            base: Index::ZERO,
            last: Index::ZERO,
            commit: Index::ZERO,
            saved_commit: Index::ZERO,
            acknowledged: Index::ZERO,
            has_chunks: false,
            memberships: [(Index::ZERO, initial_members.clone())].into(),
        }
    }

    /// Returns the last membership in its log.
    pub(super) fn membership(&self) -> &Membership {
        self.membership_at(self.last)
    }

    pub(super) fn membership_at(&self, height: Index) -> &Membership {
        let found = self.memberships.range(..=height).next_back();
        found.expect("the initial membership is never removed").1
    }

    /// Returns whether a block from this index on changes the membership.
    pub(super) fn changes_membership_from(&self, height: Index) -> bool {
        self.memberships.range(height.max(self.base.next())..).next().is_some()
    }

    /// Forgets what a server loses when it stops.
    pub(super) fn stop(&mut self) {
        self.leadership = None;
        self.is_handing_over = false;
        self.has_chunks = false;
    }

    /// Applies a fact that the server has reported.
    pub(super) fn update(&mut self, fact: &Fact) {
        match fact {
            Fact::Recovered { snapshot, blocks, .. } => {
                // Only the disk survives a restart, so the log is rebuilt from what it held.
                self.base = Index::ZERO;
                self.truncate(Index(1));
                snapshot.iter().for_each(|checkpoint| self.begin_after(checkpoint));
                blocks.iter().for_each(|block| self.append(block));
                self.commit = self.base;
            }
            Fact::BecameLeader(term) => self.leadership = Some((*term, self.last)),
            Fact::BecameFollower(..) | Fact::BecamePreCandidate(_) | Fact::BecameCandidate(_) => {
                self.leadership = None;
                self.is_handing_over = false;
            }
            Fact::TransferBegan(_) => self.is_handing_over = true,
            Fact::TransferGivenUp(_) => self.is_handing_over = false,
            Fact::Truncated(from) => {
                self.truncate(*from);
                self.acknowledged = self.acknowledged.min(self.last);
            }
            Fact::Appended(block) => self.append(block),
            Fact::SnapshotTaken(checkpoint) => self.begin_after(checkpoint),
            Fact::SnapshotInstalled { checkpoint, .. } => {
                self.begin_after(checkpoint);
                self.has_chunks = false;
            }
            Fact::Committed(height) => self.commit = *height,
            _ => {}
        }
    }

    fn append(&mut self, block: &Block) {
        self.last = block.height();
        if let Some(membership) = &block.body().membership {
            self.memberships.insert(self.last, membership.clone());
        }
    }

    fn truncate(&mut self, from: Index) {
        let kept = from.previous().unwrap_or_default();
        self.last = self.last.min(kept);
        self.memberships.retain(|height, _| *height <= kept);
    }

    fn begin_after(&mut self, checkpoint: &Checkpoint) {
        self.base = checkpoint.height();
        self.last = self.last.max(self.base);
        self.memberships.insert(self.base, checkpoint.membership.clone());
    }
}
