//! The checkers' copy of each server's role, term and log, reconstructed from the trace.
//!
//! The checkers never look inside a server. They apply its events to a [`Replica`], and check the
//! invariants on that. Even [`is_quorum`] is written again here, so that a bug in the engine's
//! cannot hide itself.

use raftbank_bank::base::{Hash, Index, Membership, ServerId, Set, Term};
use raftbank_bank::chain::Block;
use sha2::{Digest, Sha256};
use std::collections::VecDeque;

/// A running hash of all block hashes from genesis up to some index. Two logs are identical up to
/// an index if their prefix hashes there are equal.
///
/// It does not rely on the blocks' own parent links.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Prefix([u8; 32]);

impl Prefix {
    /// The minimum value, for range queries.
    pub(super) const LEAST: Self = Self([0; 32]);

    /// Returns the prefix hash of a chain that consists of this block alone.
    pub(super) fn of(genesis: &Block) -> Self {
        Self(genesis.hash().0)
    }

    /// Extends the prefix by one block.
    pub(super) fn then(self, block: Hash) -> Self {
        let mut digest = Sha256::new();
        digest.update(self.0);
        digest.update(block.0);
        Self(digest.finalize().into())
    }
}

/// A server's last reported role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Down,
    Follower,
    Candidate,
    Leader,
}

/// The checkers' copy of one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Replica {
    pub id: ServerId,
    pub role: Role,
    pub term: Term,
    /// Its in-memory log. While it is down, its last log, of which its disk holds a prefix.
    pub log: Log,
    /// The commit index that it has reported since its last start.
    pub committed: Index,
    /// The last index that it has applied since its last start.
    pub applied: Index,
    /// The last vote that it sent, including before restarts.
    pub sent_vote: Option<(Term, ServerId)>,
    /// Whether it has ever told a lie that can violate invariants.
    pub has_lied: bool,
    /// Whether it has started in this run.
    pub has_started: bool,
}

impl Replica {
    pub(super) fn new(id: ServerId, genesis: &Block, membership: &Membership) -> Self {
        Self {
            id,
            role: Role::Down,
            term: Term(0),
            log: Log::after(genesis.clone(), Prefix::of(genesis), membership.clone()),
            committed: Index::ZERO,
            applied: Index::ZERO,
            sent_vote: None,
            has_lied: false,
            has_started: false,
        }
    }

    /// Resets the volatile state for a restart. Only the snapshot is known to be committed, and
    /// later blocks are applied again.
    pub(super) fn restart(&mut self, term: Term) {
        self.role = Role::Follower;
        self.has_started = true;
        self.term = term;
        self.committed = self.log.base();
        self.applied = self.log.base();
    }

    pub(super) fn leads(&self) -> bool {
        self.role == Role::Leader
    }
}

/// A server's blocks after genesis or its snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Log {
    /// The block before the first entry.
    before: Entry,
    entries: VecDeque<Entry>,
    /// The membership at that block.
    initial_members: Membership,
    /// The membership changes in the log, by ascending index.
    changes: VecDeque<(Index, Membership)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Entry {
    pub block: Block,
    /// The prefix hash of the log up to this block.
    pub prefix: Prefix,
}

impl Log {
    /// Creates an empty log that starts after `block`.
    pub(super) fn after(block: Block, prefix: Prefix, initial_members: Membership) -> Self {
        let before = Entry { block, prefix };
        Self { before, entries: VecDeque::new(), initial_members, changes: VecDeque::new() }
    }

    /// Returns the effective membership: the last one in the log, committed or not (dissertation
    /// §4.1).
    pub(super) fn membership(&self) -> &Membership {
        self.changes.back().map_or(&self.initial_members, |(_, membership)| membership)
    }

    /// Returns the index of the last block that changes the membership.
    pub(super) fn last_change(&self) -> Option<Index> {
        self.changes.back().map(|(height, _)| *height)
    }

    /// Returns the index of the block before the first entry.
    pub(super) fn base(&self) -> Index {
        self.before.block.height()
    }

    pub(super) fn last(&self) -> Index {
        Index(self.base().0.saturating_add(self.entries.len() as u64))
    }

    /// Returns the last entry, or the base if the log is empty.
    pub(super) fn tip(&self) -> &Entry {
        self.entries.back().unwrap_or(&self.before)
    }

    pub(super) fn get(&self, height: Index) -> Option<&Entry> {
        let above = height.0.checked_sub(self.base().0)?;
        self.entries.get(usize::try_from(above.checked_sub(1)?).ok()?)
    }

    /// Returns the entry at an index, including the base.
    pub(super) fn at(&self, height: Index) -> Option<&Entry> {
        if height == self.base() { Some(&self.before) } else { self.get(height) }
    }

    /// Returns whether the log has this prefix hash at an index. Indexes below the base were
    /// compared when the snapshot was taken.
    pub(super) fn holds(&self, height: Index, prefix: Option<Prefix>) -> bool {
        height < self.base() || self.at(height).map(|entry| entry.prefix) == prefix
    }

    /// Appends a block. `anchor` overrides its prefix hash.
    pub(super) fn push(&mut self, block: Block, anchor: Option<Prefix>) -> &Entry {
        let prefix = anchor.unwrap_or_else(|| self.tip().prefix.then(block.hash()));
        if let Some(membership) = &block.body().membership {
            self.changes.push_back((self.last().next(), membership.clone()));
        }
        self.entries.push_back(Entry { block, prefix });
        self.tip()
    }

    /// Removes the last block.
    pub(super) fn pop(&mut self) -> Option<Entry> {
        let height = self.last();
        self.changes.pop_back_if(|(at, _)| *at == height);
        self.entries.pop_back()
    }

    /// Removes the first block, which becomes the base.
    pub(super) fn pop_first(&mut self) -> Option<Entry> {
        let first = self.entries.pop_front()?;
        let height = self.base().next();
        if let Some((_, membership)) = self.changes.pop_front_if(|(at, _)| *at == height) {
            self.initial_members = membership;
        }
        self.before = first.clone();
        Some(first)
    }

    /// Returns the index up to which `blocks`, which start after the same base, match this log.
    pub(super) fn shared_with(&self, blocks: &[Block]) -> Index {
        let pairs = self.entries.iter().zip(blocks);
        let same = pairs.take_while(|(entry, block)| entry.block.hash() == block.hash());
        Index(self.base().0.saturating_add(same.count() as u64))
    }
}

/// Returns whether the servers selected by `is_in` are a majority of the voters and, during joint
/// consensus, of the outgoing voters too (paper §6).
pub(super) fn is_quorum(membership: &Membership, is_in: impl Fn(ServerId) -> bool) -> bool {
    let is_majority = |set: &Set<ServerId>| {
        let count = set.iter().filter(|server| is_in(**server)).count();
        count > set.len() - count
    };
    is_majority(membership.voters())
        && (membership.outgoing().is_empty() || is_majority(membership.outgoing()))
}
