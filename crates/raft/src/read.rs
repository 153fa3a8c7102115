//! Linearizable reads without log entries: ReadIndex (dissertation §6.4).
//!
//! A leader may have been deposed without knowing it, so each read waits for a heartbeat round.
//! Once a quorum acknowledges messages sent after the read arrived, no later leader existed when
//! the round began, and the commit index at that time covers every earlier acknowledged write. A
//! new leader must first commit an entry of its own term, since its commit index may lag until
//! then.
//!
//! Reads that arrive during a round share the next one. A *round* is a numbered message to every
//! follower, whose reply echoes the number.
//!
//! A follower forwards its reads to the leader, and answers them itself once it has applied the
//! index that the leader returns. It retries after four rounds without a reply. Fewer rounds do not
//! indicate a loss, because under load every read starts a round.
//!
//! A reply may arrive late or twice, and its index would be stale for a later read. So no two
//! forwarded reads share both their id and their [`Incarnation`], which the reply echoes.

use super::message::{Message, ReadIndex, ReadIndexReply, Round};
use super::{Entry, NotLeader, Raft, State};
use crate::base::{Index, ServerId, reached_by_quorum};
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// A read's id, chosen by the caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ReadId(pub u64);

/// A number that tells apart a server's forwarded reads with the same id.
///
/// A server picks a random one at each start, and changes it if its read ids stop increasing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Incarnation(pub u64);

/// The progress of a pending read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadStage {
    /// Waiting for a heartbeat round to start. The leader must first commit an entry of its own
    /// term, or finish the given round for earlier reads.
    Waiting(Option<Round>),
    /// Waiting for a quorum to acknowledge this round.
    InRound(Round),
    /// Forwarded to this leader, which has not replied yet.
    PassedOn(ServerId),
    /// Confirmed, and waiting for this index to be applied.
    Confirmed(Index),
}

/// The maximum number of forwarded reads that a leader tracks. It drops further ones, and the
/// followers retry them.
const MAX_FORWARDED_READS: usize = 256;

/// A forwarded read counts as lost once this many rounds have started since it was sent.
///
/// Without loss, one round may start before the read reaches the leader, the heartbeat timer may
/// start another, and the next one confirms the read.
const ROUNDS_UNTIL_LOST: u64 = 4;

/// The origin of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reader {
    /// A read made on the leader.
    Own(ReadId),
    /// A read forwarded by a follower.
    Forwarded(ServerId, ReadId, Incarnation),
}

/// A leader's unconfirmed reads.
#[derive(Clone, Debug, Default)]
pub(super) struct Reads {
    /// Reads waiting for a round to start, oldest first.
    waiting: Vec<Reader>,
    /// Reads whose round has started, oldest first.
    in_round: VecDeque<InRound>,
}

/// A read that a round of heartbeats will confirm.
#[derive(Clone, Copy, Debug)]
struct InRound {
    reader: Reader,
    round: Round,
    /// The read index: the commit index when the round began.
    index: Index,
}

impl Reads {
    /// Adds a read made on the leader.
    pub(crate) fn push(&mut self, id: ReadId) {
        self.waiting.push(Reader::Own(id));
    }

    /// Adds a forwarded read, unless it is a duplicate or over the limit.
    pub(crate) fn push_forwarded(&mut self, from: ServerId, id: ReadId, incarnation: Incarnation) {
        let reader = Reader::Forwarded(from, id, incarnation);
        let forwarded =
            self.readers().filter(|reader| matches!(reader, Reader::Forwarded(..))).count();
        let is_known = self.readers().any(|known| known == reader);
        if !is_known && forwarded < MAX_FORWARDED_READS {
            self.waiting.push(reader);
        }
    }

    /// Drops a read made on the leader.
    fn forget(&mut self, id: ReadId) {
        self.waiting.retain(|reader| *reader != Reader::Own(id));
        self.in_round.retain(|read| read.reader != Reader::Own(id));
    }

    /// Counts the unconfirmed reads.
    pub(crate) fn len(&self) -> usize {
        self.waiting.len() + self.in_round.len()
    }

    /// Whether reads are waiting and no earlier round is pending.
    pub(crate) fn want_round(&self) -> bool {
        !self.waiting.is_empty() && self.in_round.is_empty()
    }

    /// Whether some reads are waiting for their round to be acknowledged.
    pub(crate) fn are_in_round(&self) -> bool {
        !self.in_round.is_empty()
    }

    /// Assigns all waiting reads to a round that starts at this commit index.
    pub(crate) fn begin_round(&mut self, round: Round, commit: Index) {
        let reads = self.waiting.drain(..).map(|reader| InRound { reader, round, index: commit });
        self.in_round.extend(reads);
    }

    /// Removes and returns the reads that are confirmed once a quorum has acknowledged `round`.
    pub(crate) fn confirm(&mut self, round: Round) -> Vec<(Reader, Index)> {
        let confirmed = self.in_round.iter().take_while(|read| read.round <= round).count();
        self.in_round.drain(..confirmed).map(|read| (read.reader, read.index)).collect()
    }

    /// Returns the leader's own unconfirmed reads, oldest first, to abort on losing leadership.
    /// Followers abort their own.
    pub(crate) fn abort(&self) -> impl Iterator<Item = ReadId> {
        self.readers().filter_map(|reader| match reader {
            Reader::Own(id) => Some(id),
            Reader::Forwarded(..) => None,
        })
    }

    /// Returns the stage of a read.
    pub(crate) fn stage(&self, reader: Reader) -> Option<ReadStage> {
        if let Some(read) = self.in_round.iter().find(|read| read.reader == reader) {
            return Some(ReadStage::InRound(read.round));
        }
        let pending_round = self.in_round.back().map(|read| read.round);
        self.waiting.contains(&reader).then_some(ReadStage::Waiting(pending_round))
    }

    /// Returns the stage of a forwarded read, from any incarnation of the follower.
    pub(crate) fn stage_of_forwarded(&self, from: ServerId, id: ReadId) -> Option<ReadStage> {
        let theirs = |reader: &Reader| match reader {
            Reader::Forwarded(whose, read, _) => (*whose, *read) == (from, id),
            Reader::Own(_) => false,
        };
        self.stage(self.readers().find(theirs)?)
    }

    /// Iterates over all unconfirmed reads, oldest first.
    fn readers(&self) -> impl Iterator<Item = Reader> {
        let in_round = self.in_round.iter().map(|read| read.reader);
        in_round.chain(self.waiting.iter().copied())
    }
}

/// A read that a follower has forwarded to its leader.
#[derive(Clone, Copy, Debug)]
pub(super) struct ForwardedRead {
    pub id: ReadId,
    /// The server's incarnation when the read began. Retries repeat it.
    incarnation: Incarnation,
    /// The leader's latest known round when the read was sent.
    pub sent_in: Round,
}

impl ForwardedRead {
    /// Whether `reply` belongs to another read, which may have had the same id.
    fn differs_from(&self, reply: &ReadIndexReply) -> bool {
        reply.id != self.id || reply.incarnation != self.incarnation
    }
}

impl<E: Entry> Raft<E> {
    /// Starts a linearizable read. A leader confirms it with a quorum, and a follower forwards it
    /// to the leader.
    ///
    /// The id later appears in [`Outbox::reads`](super::Outbox::reads) or
    /// [`Outbox::aborted_reads`](super::Outbox::aborted_reads), unless this server was removed or
    /// cannot reach its leader. The caller must limit how many reads wait, and for how long (see
    /// [`Raft::forget_read`]). Pending reads must have distinct ids. An id may be used again once
    /// its read has appeared in an `Outbox`, or was forgotten.
    ///
    /// # Errors
    /// If this server knows of no leader.
    pub fn read(&mut self, id: ReadId) -> Result<(), NotLeader> {
        let refused = NotLeader { leader: None };
        match &mut self.state {
            State::Leader(leader) => leader.reads.push(id),
            State::Follower(follower) => {
                let to = follower.leader.ok_or(refused)?;
                // Ids rise within an incarnation, so none repeats there.
                if self.last_forwarded_read.is_some_and(|last| id <= last) {
                    self.incarnation = Incarnation(self.incarnation.0.wrapping_add(1));
                }
                self.last_forwarded_read = Some(id);
                let read =
                    ForwardedRead { id, incarnation: self.incarnation, sent_in: follower.round };
                follower.reads.push(read);
                self.forward_read(to, read);
            }
            State::PreCandidate(_) | State::Candidate(_) => return Err(refused),
        }
        // The abort of a forgotten read with this id may not be released yet.
        self.aborted_reads.retain(|aborted| *aborted != id);
        Ok(())
    }

    /// Cancels a pending read, so that it is never confirmed.
    pub fn forget_read(&mut self, id: ReadId) {
        self.confirmed_reads.retain(|(read, _)| *read != id);
        match &mut self.state {
            State::Leader(leader) => leader.reads.forget(id),
            State::Follower(follower) => follower.reads.retain(|read| read.id != id),
            State::PreCandidate(_) | State::Candidate(_) => {}
        }
    }

    /// For a forwarded read, returns the number of rounds that have started since it was last sent,
    /// and the number after which it is sent again.
    #[doc(hidden)]
    pub fn rounds_without_read_index(&self, id: ReadId) -> Option<(u64, u64)> {
        let State::Follower(follower) = &self.state else { return None };
        let read = follower.reads.iter().find(|read| read.id == id)?;
        Some((follower.round.0.saturating_sub(read.sent_in.0), ROUNDS_UNTIL_LOST))
    }

    fn forward_read(&mut self, to: ServerId, read: ForwardedRead) {
        let request = ReadIndex { term: self.term(), id: read.id, incarnation: read.incarnation };
        self.messages.push((to, Message::ReadIndex(request)));
    }

    /// Records the leader's latest round, and retries the forwarded reads that are overdue.
    pub(super) fn note_round(&mut self, round: Round) {
        let State::Follower(follower) = &mut self.state else { return };
        let Some(leader) = follower.leader else { return };
        follower.round = follower.round.max(round);
        let newest = follower.round;
        let is_lost =
            |read: &ForwardedRead| newest.0.saturating_sub(read.sent_in.0) >= ROUNDS_UNTIL_LOST;
        let mut lost = Vec::new();
        for read in follower.reads.iter_mut().filter(|read| is_lost(read)) {
            read.sent_in = newest;
            lost.push(*read);
        }
        lost.into_iter().for_each(|read| self.forward_read(leader, read));
    }

    /// Handles a read that a follower forwarded in the current term.
    pub(super) fn handle_read_index(&mut self, from: ServerId, request: ReadIndex) {
        let State::Leader(leader) = &mut self.state else { return };
        leader.reads.push_forwarded(from, request.id, request.incarnation);
    }

    /// Handles the leader's confirmation of a forwarded read in the current term.
    pub(super) fn handle_read_index_reply(&mut self, from: ServerId, reply: ReadIndexReply) {
        let State::Follower(follower) = &mut self.state else { return };
        if follower.leader != Some(from) {
            return;
        }
        // A duplicate reply finds no read. The first leaves it waiting for its index to be applied.
        if let Some(position) = follower.reads.iter().position(|read| !read.differs_from(&reply)) {
            follower.reads.remove(position);
            self.confirmed_reads.push((reply.id, reply.index));
        }
    }

    /// Makes a leader confirm the reads of every round that a quorum has acknowledged.
    pub(super) fn confirm_reads(&mut self) {
        let State::Leader(leader) = &mut self.state else { return };
        if !leader.reads.are_in_round() {
            return;
        }

        // A quorum that acknowledged a round was still in this term after the round began. A later
        // leader needs a vote from one of them, so there was none then (dissertation §6.4).
        let round = leader.round;
        let acknowledged = |server| match leader.progress.get(&server) {
            Some(progress) => progress.acknowledged_round(),
            None if server == self.config.id => round,
            None => Round(0),
        };
        // A simulation can switch the confirmation off, to show the stale reads that follow.
        let answered = if self.switches.read_confirmation {
            reached_by_quorum(self.memberships.latest(), acknowledged)
        } else {
            round
        };
        for (reader, index) in leader.reads.confirm(answered) {
            self.confirm_read(reader, index);
        }
    }

    /// Queues a confirmed read for release, or replies to the follower that forwarded it.
    fn confirm_read(&mut self, reader: Reader, index: Index) {
        match reader {
            Reader::Own(id) => self.confirmed_reads.push((id, index)),
            Reader::Forwarded(to, id, incarnation) => {
                let reply = ReadIndexReply { term: self.term(), id, incarnation, index };
                self.messages.push((to, Message::ReadIndexReply(reply)));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn follower() -> ServerId {
        ServerId::new(2).expect("S2 is a server")
    }

    #[test]
    fn duplicate_and_excess_forwarded_reads_are_dropped() {
        let mut reads = Reads::default();
        reads.push(ReadId(0));
        for _ in 0..2 {
            for id in 0..2 * MAX_FORWARDED_READS as u64 {
                reads.push_forwarded(follower(), ReadId(id), Incarnation(7));
            }
        }
        assert_eq!(reads.len(), 1 + MAX_FORWARDED_READS);
        reads.begin_round(Round(1), Index(5));
        reads.push_forwarded(follower(), ReadId(0), Incarnation(7));
        reads.push_forwarded(follower(), ReadId(0), Incarnation(8));
        assert_eq!(reads.len(), 1 + MAX_FORWARDED_READS, "those in a round count too");
        reads.push(ReadId(1));
        assert_eq!(reads.len(), 2 + MAX_FORWARDED_READS, "its own are the caller's to bound");
    }

    #[test]
    fn a_round_confirms_only_reads_from_before_it() {
        let mut reads = Reads::default();
        reads.push(ReadId(1));
        assert!(reads.want_round() && !reads.are_in_round());
        reads.begin_round(Round(3), Index(5));
        reads.push(ReadId(2));
        assert!(!reads.want_round(), "one is under way");
        reads.begin_round(Round(4), Index(6));
        assert_eq!(reads.confirm(Round(2)), []);
        assert_eq!(reads.confirm(Round(3)), [(Reader::Own(ReadId(1)), Index(5))]);
        reads.push(ReadId(3));
        assert_eq!(reads.abort().collect::<Vec<_>>(), [ReadId(2), ReadId(3)]);
        assert_eq!(reads.confirm(Round(9)), [(Reader::Own(ReadId(2)), Index(6))]);
        assert!(reads.want_round() && !reads.are_in_round());
    }
}
