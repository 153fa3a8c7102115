//! Log compaction and snapshot transfer (paper §7).
//!
//! Each server compacts its own log when its caller decides to: the serialized state machine
//! replaces the applied entries. If a follower needs compacted entries, the leader sends its
//! snapshot in chunks, with the same in-flight limit as for appends. Each reply gives the number of
//! bytes received without a gap. If the oldest unacknowledged chunk is overdue by two rounds of
//! heartbeats, the leader resends from there.
//!
//! A follower collects chunks in memory, in any order, so any chunk may complete the snapshot. The
//! snapshot then replaces the whole log. There is never a suffix to keep (paper, figure 13, step
//! 6): a follower that has the snapshot's last entry lacks nothing before it, so it needs none of
//! the bytes.

use super::log::Position;
use super::membership::Memberships;
use super::message::{InstallSnapshot, InstallSnapshotReply, MAX_SNAPSHOT_BYTES, Message};
use super::progress::snapshot_window;
use super::{CompactError, Entry, Raft, State};
use crate::base::{Index, Map, Membership, ServerId, Time};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The state machine's state after the entries up to `last`, which it replaces.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Snapshot {
    /// The last entry that the snapshot replaces.
    pub last: Position,
    /// The membership in effect at `last`.
    pub membership: Membership,
    /// The state, serialized by the caller. Raft treats it as opaque.
    pub data: Arc<[u8]>,
}

/// A partly received snapshot.
#[derive(Clone, Debug)]
pub(super) struct Incoming {
    last: Position,
    membership: Membership,
    total: u64,
    /// The leading bytes that have arrived without a gap.
    data: Vec<u8>,
    /// Chunks that arrived out of order, by offset.
    early: Map<u64, Arc<[u8]>>,
}

impl Incoming {
    /// Starts collecting the snapshot that `chunk` belongs to, without storing the chunk.
    fn begin(chunk: &InstallSnapshot) -> Self {
        let InstallSnapshot { last, total, .. } = *chunk;
        Self {
            last,
            membership: chunk.membership.clone(),
            total,
            data: Vec::new(),
            early: Map::new(),
        }
    }

    /// Whether `chunk` belongs to this snapshot.
    fn is_of(&self, chunk: &InstallSnapshot) -> bool {
        (self.last, self.total) == (chunk.last, chunk.total) && self.membership == chunk.membership
    }

    fn received(&self) -> u64 {
        self.data.len() as u64
    }

    /// Returns the bytes that a chunk adds to `data`: itself and the early chunks that follow it
    /// without a gap. Empty if it is not the next chunk.
    fn continuation(&self, chunk: &InstallSnapshot) -> Vec<u8> {
        if chunk.offset != self.received() {
            return Vec::new();
        }
        let mut bytes = chunk.data.to_vec();
        while let Some(next) = self.early.get(&(chunk.offset + bytes.len() as u64)) {
            bytes.extend_from_slice(next);
        }
        bytes
    }

    /// Returns the whole snapshot if this chunk is the only one missing.
    fn completed_by(&self, chunk: &InstallSnapshot) -> Option<Snapshot> {
        let rest = self.continuation(chunk);
        (self.received() + rest.len() as u64 == self.total).then(|| Snapshot {
            last: self.last,
            membership: self.membership.clone(),
            data: [self.data.as_slice(), &rest].concat().into(),
        })
    }

    /// Stores a chunk. At most `max_early` out-of-order chunks are kept.
    fn add(&mut self, chunk: &InstallSnapshot, max_early: usize) {
        let rest = self.continuation(chunk);
        // A chunk that completes the snapshot is installed or refused, never stored.
        if self.received() + (rest.len() as u64) < self.total {
            self.data.extend(rest);
        }
        let received = self.received();
        self.early.retain(|offset, _| *offset > received);
        if chunk.offset > received && self.early.len() < max_early {
            self.early.insert(chunk.offset, chunk.data.clone());
        }
    }
}

impl<E: Entry> Raft<E> {
    /// Replaces the entries up to `at` with a snapshot. `data` is the serialized state machine
    /// after applying `at`. Followers that need those entries are sent the snapshot.
    ///
    /// Under load, prefer [`Raft::compact_retaining`]. [`Raft::try_compact`] returns an error
    /// instead of panicking.
    ///
    /// If the rules forbid a log's end to move backwards (they do only if servers sign their
    /// messages), the entry at `at` must have been committed by a leader of its own term. Then no
    /// conflicting log ends above the snapshot, and any follower can install it.
    ///
    /// # Panics
    /// If `at` is already compacted or not applied yet, or if `data` is empty or larger than
    /// [`MAX_SNAPSHOT_BYTES`].
    pub fn compact(&mut self, at: Index, data: Arc<[u8]>) {
        if let Err(error) = self.check_compaction(at, &data) {
            panic!("{error}");
        }

        // The snapshot keeps what Raft still needs of the entries: the last position, for the
        // consistency check of the next append, and the membership (paper §7).
        let membership = self.memberships.at(at).1.clone();
        self.log.compact(at);
        if let State::Leader(leader) = &mut self.state {
            leader.retained = None;
        }
        self.memberships.compact(at);
        self.snapshot = Some(Snapshot { last: self.log.base(), membership, data });
        self.durability.compacted();
        self.assert_consistent();
    }

    /// Like [`Raft::compact`], but returns an error instead of panicking.
    ///
    /// # Errors
    /// See [`CompactError`]. A refused snapshot changes nothing.
    pub fn try_compact(&mut self, at: Index, data: Arc<[u8]>) -> Result<(), CompactError> {
        self.check_compaction(at, &data)?;
        self.compact(at, data);
        Ok(())
    }

    pub(super) fn check_compaction(&self, at: Index, data: &[u8]) -> Result<(), CompactError> {
        let base = self.log.base().index;
        if at <= base {
            Err(CompactError::NothingToCompact { base })
        } else if at > self.applied {
            Err(CompactError::NotApplied { applied: self.applied })
        } else if data.is_empty() {
            Err(CompactError::Empty)
        } else if data.len() as u64 > MAX_SNAPSHOT_BYTES {
            Err(CompactError::TooLarge)
        } else {
            Ok(())
        }
    }

    /// Returns the snapshot that this chunk would complete and install, if any. A caller can use it
    /// to validate a snapshot before passing the chunk to [`Raft::step`].
    pub fn completes(&self, from: ServerId, chunk: &InstallSnapshot) -> Option<Snapshot> {
        // Only a chunk that `step` would accept can complete anything.
        let would_go_back = self.would_move_end_back(chunk.last);
        let may_lead = chunk.term > self.term()
            || (chunk.term == self.term() && self.leader().is_none_or(|leader| leader == from));
        if !may_lead || !self.needs_snapshot(chunk.last) || would_go_back {
            return None;
        }

        // The chunk is either the last one missing, or a whole snapshot by itself. Chunks from
        // another term do not count: that leader may have serialized the same state differently.
        if let Some(incoming) = &self.incoming
            && chunk.term == self.term()
            && incoming.is_of(chunk)
            && let Some(snapshot) = incoming.completed_by(chunk)
        {
            return Some(snapshot);
        }
        Incoming::begin(chunk).completed_by(chunk)
    }

    /// Handles a snapshot chunk of the current term (paper, figure 13).
    pub(super) fn handle_install_snapshot(
        &mut self,
        from: ServerId,
        chunk: InstallSnapshot,
        now: Time,
    ) {
        let completed = self.completes(from, &chunk);
        if !self.accept_leader(from, chunk.round, now) {
            return;
        }

        // The reply says how many bytes the leader need not send again. The full size ends the
        // transfer, whether the snapshot was installed or turned out to be unnecessary.
        let received = if let Some(snapshot) = completed {
            self.install(snapshot);
            chunk.total
        } else if self.needs_snapshot(chunk.last) {
            self.store_chunk(&chunk)
        } else {
            self.incoming = None;
            // This server already has the snapshot's last entry. The next append tells it that the
            // entry is committed.
            if !self.switches.commit_only_by_append {
                self.commit = self.commit.max(chunk.last.index);
            }
            chunk.total
        };
        self.reply_to_install_snapshot(from, &chunk, received);
    }

    pub(super) fn reply_to_install_snapshot(
        &mut self,
        to: ServerId,
        chunk: &InstallSnapshot,
        received: u64,
    ) {
        let InstallSnapshot { last, round, .. } = *chunk;
        let reply = InstallSnapshotReply { term: self.term(), last, received, round };
        self.messages.push((to, Message::InstallSnapshotReply(reply)));
    }

    /// Handles a snapshot reply of the current term.
    pub(super) fn handle_install_snapshot_reply(
        &mut self,
        from: ServerId,
        reply: InstallSnapshotReply,
        now: Time,
    ) {
        let State::Leader(leader) = &mut self.state else { return };
        let Some(progress) = leader.progress.get_mut(&from) else { return };
        if reply.round > leader.round {
            return;
        }
        progress.record_reply(now);
        progress.record_snapshot_bytes(reply.last.index, reply.received, reply.round, leader.round);
        progress.record_round(reply.round);
        self.after_reply(from, now);
    }

    /// Whether `last` is neither in the log nor already committed.
    fn needs_snapshot(&self, last: Position) -> bool {
        last.index > self.commit && !self.log.agrees_at(last)
    }

    /// Stores a chunk, and returns how many bytes of its snapshot have arrived without a gap.
    fn store_chunk(&mut self, chunk: &InstallSnapshot) -> u64 {
        // Of the chunks in flight, all but the oldest can arrive ahead of a missing one.
        let max_early = snapshot_window(&self.config, &self.switches) - 1;

        // Only one snapshot is collected at a time. Another takes its place with its first chunk
        // or, if it is newer and chunks may arrive out of order, with any chunk.
        let is_other = self.incoming.as_ref().is_none_or(|incoming| !incoming.is_of(chunk));
        let is_newer = self.incoming.as_ref().is_none_or(|incoming| incoming.last < chunk.last);
        if is_other && (chunk.offset == 0 || (is_newer && max_early > 0)) {
            self.incoming = Some(Incoming::begin(chunk));
        }
        let Some(incoming) = self.incoming.as_mut().filter(|incoming| incoming.is_of(chunk)) else {
            return 0;
        };
        incoming.add(chunk, max_early);
        incoming.received()
    }

    /// Replaces the whole log with the leader's snapshot.
    fn install(&mut self, snapshot: Snapshot) {
        let last = snapshot.last;
        assert!(last.index > self.commit, "committed entries are never removed");

        // An entry at the snapshot's last index has another term, or no snapshot would be needed.
        // It and its successors must leave the disk first, or a crash could leave them after the
        // snapshot.
        if last.index <= self.last_index() {
            self.truncate(last.index);
        }
        self.incoming = None;

        // The snapshot brings its own membership, and everything in it is committed.
        self.log.restart_after(last);
        self.memberships = Memberships::new(snapshot.membership.clone(), &self.log);
        self.durability.restarted_after(last, self.applied);
        self.commit = last.index;
        self.snapshot = Some(snapshot);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::random::stream;
    use crate::base::{Index, Term};
    use crate::log::tests::TermOnly;
    use crate::{Config, HardState, Round};

    fn id(number: u8) -> ServerId {
        ServerId::new(number).expect("a number of a server")
    }

    /// Returns a follower of S1 in term 2, with one entry of term 1.
    fn follower() -> Raft<TermOnly> {
        let members = Membership::of(ServerId::first(3));
        let config = Config::new(id(2), members);
        let hard_state = HardState { term: Term(2), ..HardState::default() };
        let log = vec![TermOnly(Term(1))];
        let mut raft = Raft::new(config, hard_state, None, log, stream(1, "follower"), Time::ZERO);
        assert!(raft.accept_leader(id(1), Round(1), Time::ZERO));
        raft
    }

    /// Returns bytes `offset..end` of a ten-byte snapshot.
    fn chunk(term: u64, last: u64, offset: u8, end: u8) -> InstallSnapshot {
        InstallSnapshot {
            term: Term(term),
            last: Position { term: Term(1), index: Index(last) },
            membership: Membership::of(ServerId::first(3)),
            total: 10,
            offset: offset.into(),
            data: (offset..end).collect(),
            round: Round(1),
        }
    }

    #[test]
    fn only_the_leaders_last_missing_chunk_completes_a_snapshot() {
        let mut raft = follower();
        let completes = |raft: &Raft<TermOnly>, from, chunk| {
            raft.completes(id(from), &chunk).map(|snapshot| snapshot.data.len())
        };
        assert_eq!(completes(&raft, 1, chunk(2, 5, 0, 10)), Some(10), "it comes in one part");
        assert_eq!(completes(&raft, 3, chunk(2, 5, 0, 10)), None, "S1 leads the term");
        assert_eq!(completes(&raft, 3, chunk(3, 5, 0, 10)), Some(10), "S3 may lead the next");
        assert_eq!(completes(&raft, 1, chunk(1, 5, 0, 10)), None, "that term is over");
        assert_eq!(completes(&raft, 1, chunk(2, 5, 0, 9)), None, "it is not the last part");
        assert_eq!(completes(&raft, 1, chunk(2, 1, 0, 10)), None, "that entry is here");
        assert_eq!(completes(&raft, 1, chunk(2, 5, 4, 10)), None, "the first part is missing");
        raft.handle_install_snapshot(id(1), chunk(2, 5, 0, 4), Time::ZERO);
        assert_eq!(completes(&raft, 1, chunk(2, 5, 4, 10)), Some(10), "both parts");
        assert_eq!(completes(&raft, 1, chunk(2, 5, 5, 10)), None, "a byte is missing");
        assert_eq!(completes(&raft, 1, chunk(2, 6, 4, 10)), None, "another snapshot's");
        assert_eq!(completes(&raft, 3, chunk(3, 5, 4, 10)), None, "another leader's");
        let other = InstallSnapshot { membership: Membership::of([id(1)]), ..chunk(2, 5, 4, 10) };
        assert_eq!(completes(&raft, 1, other), None, "another membership's");
        let data = raft.completes(id(1), &chunk(2, 5, 4, 10)).expect("both parts").data;
        assert_eq!(*data, (0..10).collect::<Vec<u8>>());
    }

    #[test]
    fn chunks_complete_a_snapshot_in_any_order() {
        let chunks = [chunk(2, 5, 0, 4), chunk(2, 5, 4, 8), chunk(2, 5, 8, 10)];
        for order in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
            let mut raft = follower();
            let [first, second, last] = order.map(|number| chunks[number].clone());
            for chunk in [first.clone(), second, first] {
                assert_eq!(raft.completes(id(1), &chunk), None, "{order:?}");
                raft.handle_install_snapshot(id(1), chunk, Time::ZERO);
            }
            raft.handle_install_snapshot(id(1), last, Time::ZERO);
            let installed = raft.snapshot().expect("all parts have come");
            assert_eq!(*installed.data, (0..10).collect::<Vec<u8>>(), "{order:?}");
        }
    }

    #[test]
    fn a_follower_keeps_at_most_a_window_of_early_chunks() {
        let mut raft = follower();
        raft.config.max_inflight_appends = 3;
        for offset in 1..10 {
            assert_eq!(raft.store_chunk(&chunk(2, 5, offset, offset + 1)), 0);
        }
        assert_eq!(raft.store_chunk(&chunk(2, 5, 0, 1)), 3);
    }

    #[test]
    fn a_later_chunk_of_an_older_snapshot_is_ignored() {
        let mut raft = follower();
        raft.store_chunk(&chunk(2, 6, 0, 4));
        assert_eq!(raft.store_chunk(&chunk(2, 5, 4, 8)), 0);
        assert_eq!(raft.store_chunk(&chunk(2, 6, 4, 8)), 8);
    }

    #[test]
    fn a_monotonic_log_refuses_a_snapshot_that_ends_earlier() {
        let mut raft = follower();
        raft.push(TermOnly(Term(2)));
        let below = InstallSnapshot {
            last: Position { term: Term(1), index: Index(5) },
            ..chunk(2, 5, 0, 10)
        };
        assert!(raft.completes(id(1), &below).is_some(), "Raft alone would take it");
        raft.switches.monotonic_log_end = true;
        assert_eq!(raft.completes(id(1), &below), None);
        assert_eq!(raft.store_chunk(&below), 0, "the leader must not think that it arrived");
        let above = InstallSnapshot { last: Position { term: Term(2), index: Index(5) }, ..below };
        assert!(raft.completes(id(1), &above).is_some());
    }

    #[test]
    fn a_snapshot_is_needed_unless_its_end_is_here_or_committed() {
        let mut raft = follower();
        let position = |term, index| Position { term: Term(term), index: Index(index) };
        assert!(raft.needs_snapshot(position(1, 2)), "beyond the log's end");
        assert!(raft.needs_snapshot(position(2, 1)), "another entry is here");
        assert!(!raft.needs_snapshot(position(1, 1)), "it is here");
        raft.commit = Index(1);
        assert!(!raft.needs_snapshot(position(2, 1)), "no correct leader contradicts a commit");
    }
}
