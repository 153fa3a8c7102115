//! The messages between servers: the paper's RPCs and their replies.
//!
//! Messages may be lost, duplicated, delayed or reordered without harm. They do not name their
//! sender or receiver; the transport does.

use super::Entry;
use super::log::Position;
use super::read::{Incarnation, ReadId};
use crate::base::{Index, Membership, Term};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The highest term that a message may carry, so that incrementing a term never overflows.
pub(super) const MAX_TERM: Term = Term(u64::MAX / 2);

/// The highest index that a message may carry, so that incrementing an index never overflows.
pub const MAX_INDEX: Index = Index(u64::MAX / 2);

/// The maximum size of a snapshot. A follower assembles snapshots in memory.
pub const MAX_SNAPSHOT_BYTES: u64 = 1 << 30;

/// The number of a leader's heartbeat round, counted from 1 in each term.
///
/// Each append and heartbeat carries the latest round, and its reply echoes it. A quorum of echoes
/// proves that the sender was still the leader when the round began (dissertation §6.4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Round(pub u64);

impl Round {
    /// Returns the following round.
    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

/// A message between two Raft servers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Message<E> {
    /// A vote or pre-vote request.
    RequestVote(RequestVote),
    /// A vote or pre-vote reply.
    RequestVoteReply(RequestVoteReply),
    /// Entries from the leader, or a heartbeat.
    AppendEntries(AppendEntries<E>),
    /// A follower's acknowledgement or rejection of an append.
    AppendEntriesReply(AppendEntriesReply),
    /// A chunk of the leader's snapshot.
    InstallSnapshot(InstallSnapshot),
    /// A follower's acknowledgement of a snapshot chunk.
    InstallSnapshotReply(InstallSnapshotReply),
    /// The leader's request that its successor start an election at once.
    TimeoutNow(TimeoutNow),
    /// A read that a follower forwards to the leader.
    ReadIndex(ReadIndex),
    /// The leader's confirmation of a forwarded read.
    ReadIndexReply(ReadIndexReply),
}

/// A vote request (paper §5.2) or pre-vote request (dissertation §9.6).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestVote {
    /// The sender's current term. After a pre-vote, the election would be in the next term.
    pub term: Term,
    /// The end of the sender's log. A voter with a more up-to-date log refuses (paper §5.4.1).
    pub last_log: Position,
    /// Whether this is a pre-vote: the sender has not started a new term, and the receiver records
    /// no vote.
    pub pre_vote: bool,
    /// Whether the leader asked for this election, in which case voters consider it even while they
    /// hear from that leader (dissertation §4.2.3).
    pub transfer: bool,
}

/// The reply to a [`RequestVote`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestVoteReply {
    /// The voter's term. In a pre-vote reply, the requester's term if that is later.
    pub term: Term,
    /// Whether the vote or pre-vote is granted.
    pub granted: bool,
    /// Whether this replies to a pre-vote.
    pub pre_vote: bool,
}

/// Entries from the leader. Without entries it is a heartbeat (paper §5.3).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AppendEntries<E> {
    pub term: Term,
    /// The position just before the entries. A follower that lacks it rejects them.
    pub prev_log: Position,
    /// The entries that follow `prev_log`.
    pub entries: Vec<E>,
    /// The leader's commit index. The receiver adopts it as far as its log is known to match.
    pub leader_commit: Index,
    /// The leader's latest heartbeat round.
    pub round: Round,
}

/// The reply to an [`AppendEntries`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AppendEntriesReply {
    pub term: Term,
    /// Whether the entries were accepted.
    pub outcome: AppendOutcome,
    /// The round of the message that this answers.
    pub round: Round,
}

/// The result of an append.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AppendOutcome {
    /// The follower's log matches the leader's up to `match_index`, and is durable that far.
    Accepted {
        /// The highest index that any message of this leader has verified, so each reply makes up
        /// for lost earlier ones. The follower may have more entries, which may not be the
        /// leader's.
        match_index: Index,
    },
    /// The follower has a different entry, or none, at `prev_log`.
    Rejected {
        /// The rejected `prev_log` index, which tells the leader which append this is about.
        prev_index: Index,
        /// The last position at which the two logs can match.
        last_match: Position,
    },
    /// The append was from an earlier term. The reply carries the current one.
    Stale,
}

/// A chunk of the leader's snapshot, for a follower that needs compacted entries (paper §7).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InstallSnapshot {
    pub term: Term,
    /// The last entry that the snapshot replaces.
    pub last: Position,
    /// The membership in effect at `last`.
    pub membership: Membership,
    /// The size of the whole snapshot, in bytes.
    pub total: u64,
    /// The byte offset of this chunk.
    pub offset: u64,
    pub data: Arc<[u8]>,
    /// The leader's latest heartbeat round.
    pub round: Round,
}

/// The reply to an [`InstallSnapshot`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InstallSnapshotReply {
    pub term: Term,
    /// The snapshot's last entry, which identifies it.
    pub last: Position,
    /// The offset of the next chunk that the follower needs. The snapshot's full size means that
    /// everything up to `last` is durable on the follower.
    pub received: u64,
    /// The round of the message that this answers.
    pub round: Round,
}

/// The leader's request that an up-to-date successor start an election at once (dissertation
/// §3.10).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimeoutNow {
    pub term: Term,
}

/// A follower's request for the index that it must apply before it answers a read (dissertation
/// §6.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReadIndex {
    pub term: Term,
    pub id: ReadId,
    /// The follower's incarnation, so that it ignores replies to earlier reads with this id.
    pub incarnation: Incarnation,
}

/// The reply to a [`ReadIndex`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReadIndexReply {
    pub term: Term,
    pub id: ReadId,
    /// The incarnation in the request.
    pub incarnation: Incarnation,
    /// The index that must be applied before the read is answered.
    pub index: Index,
}

impl<E> Message<E> {
    /// Returns the sender's term. A pre-vote reply may carry the requester's later term instead.
    pub fn term(&self) -> Term {
        match self {
            Self::RequestVote(message) => message.term,
            Self::RequestVoteReply(message) => message.term,
            Self::AppendEntries(message) => message.term,
            Self::AppendEntriesReply(message) => message.term,
            Self::InstallSnapshot(message) => message.term,
            Self::InstallSnapshotReply(message) => message.term,
            Self::TimeoutNow(message) => message.term,
            Self::ReadIndex(message) => message.term,
            Self::ReadIndexReply(message) => message.term,
        }
    }
}

impl<E: Entry> Message<E> {
    fn is_pre_vote(&self) -> bool {
        match self {
            Self::RequestVote(request) => request.pre_vote,
            Self::RequestVoteReply(reply) => reply.pre_vote,
            _ => false,
        }
    }

    /// Whether a correct server could have sent this message in some state.
    pub(super) fn is_well_formed(&self) -> bool {
        // Before the first election, only pre-votes are possible.
        let is_before_first_term = self.term() == Term(0) && !self.is_pre_vote();
        if is_before_first_term || self.term() > MAX_TERM {
            return false;
        }
        match self {
            Self::RequestVote(message) => message.last_log.is_possible_in(message.term),
            Self::AppendEntries(message) => message.is_well_formed(),
            Self::InstallSnapshot(message) => message.is_well_formed(),
            Self::RequestVoteReply(_)
            | Self::AppendEntriesReply(_)
            | Self::InstallSnapshotReply(_)
            | Self::TimeoutNow(_)
            | Self::ReadIndex(_)
            | Self::ReadIndexReply(_) => true,
        }
    }
}

impl<E: Entry> AppendEntries<E> {
    /// Whether it carries no entries.
    pub fn is_heartbeat(&self) -> bool {
        self.entries.is_empty()
    }

    /// Whether the terms start at 1 or more, never decrease, and do not exceed the leader's term.
    fn is_well_formed(&self) -> bool {
        let mut term = self.prev_log.term.max(Term(1));
        let ascending = self.entries.iter().all(|entry| {
            let follows = term <= entry.term();
            term = entry.term();
            follows && term <= self.term
        });
        let fits = self.prev_log.index <= MAX_INDEX;
        ascending && fits && self.prev_log.is_possible_in(self.term)
    }
}

impl InstallSnapshot {
    /// Whether this chunk reaches the end of the snapshot.
    pub fn is_last(&self) -> bool {
        self.offset.checked_add(self.data.len() as u64) == Some(self.total)
    }

    /// Whether the snapshot's position and size are valid, and this chunk lies within it.
    fn is_well_formed(&self) -> bool {
        let end = self.offset.checked_add(self.data.len() as u64);
        let bounded = self.total <= MAX_SNAPSHOT_BYTES;
        let lies_within = !self.data.is_empty() && end.is_some_and(|end| end <= self.total);
        bounded && lies_within && self.last.may_end_snapshot() && self.last.term <= self.term
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::ServerId;
    use crate::log::tests::TermOnly;

    fn append(term: u64, prev: (u64, u64), entries: &[u64]) -> Message<TermOnly> {
        Message::AppendEntries(AppendEntries {
            term: Term(term),
            prev_log: Position { index: Index(prev.0), term: Term(prev.1) },
            entries: entries.iter().map(|term| TermOnly(Term(*term))).collect(),
            leader_commit: Index(0),
            round: Round(1),
        })
    }

    #[test]
    fn impossible_appends_are_malformed() {
        let cases = [
            ("a heartbeat on an empty log", append(1, (0, 0), &[]), true),
            ("entries of rising terms", append(3, (2, 1), &[1, 2, 3]), true),
            ("terms that fall", append(3, (2, 1), &[2, 1]), false),
            ("terms that fall below prev_log", append(3, (2, 2), &[1]), false),
            ("an entry above the leader's term", append(2, (0, 0), &[3]), false),
            ("an entry of term 0", append(2, (0, 0), &[0]), false),
            ("term 0", append(0, (0, 0), &[]), false),
            ("the last term", append(MAX_TERM.0, (0, 0), &[]), true),
            ("a term above the maximum", append(MAX_TERM.0 + 1, (0, 0), &[]), false),
            ("prev_log of term 0", append(1, (1, 0), &[]), false),
            ("a term at index 0", append(1, (0, 1), &[]), false),
            ("prev_log above the leader's term", append(1, (1, 2), &[]), false),
            ("entries beyond the last index", append(1, (u64::MAX, 1), &[1]), false),
        ];
        for (case, message, expected) in cases {
            assert_eq!(message.is_well_formed(), expected, "{case}");
        }
    }

    #[test]
    fn a_chunk_must_lie_within_its_snapshot() {
        let part = |last: (u64, u64), total, offset, length| {
            Message::<TermOnly>::InstallSnapshot(InstallSnapshot {
                term: Term(2),
                last: Position { index: Index(last.0), term: Term(last.1) },
                membership: Membership::of(ServerId::new(1)),
                total,
                offset,
                data: vec![0; length].into(),
                round: Round(1),
            })
        };
        let cases = [
            ("the whole", part((5, 2), 10, 0, 10), true),
            ("the end", part((5, 1), 10, 8, 2), true),
            ("beyond the end", part((5, 1), 10, 8, 3), false),
            ("far beyond the end", part((5, 1), 10, u64::MAX, 3), false),
            ("no data", part((5, 1), 10, 0, 0), false),
            ("an empty snapshot", part((5, 1), 0, 0, 0), false),
            ("too large a snapshot", part((5, 1), u64::MAX, 0, 1), false),
            ("one that replaces nothing", part((0, 0), 10, 0, 10), false),
            ("one of a future term", part((5, 3), 10, 0, 10), false),
            ("one beyond the last index", part((u64::MAX, 2), 10, 0, 10), false),
        ];
        for (case, message, expected) in cases {
            assert_eq!(message.is_well_formed(), expected, "{case}");
        }
    }
}
