//! The core's output types, which express the order persist, send, apply.
//!
//! A [`Ready`] splits into [`Writes`] for the caller to persist, and a [`Held`]. Only
//! [`Raft::persisted`](super::Raft::persisted) turns the `Held` into an [`Outbox`] of messages to
//! send and entries to apply. So every vote or acknowledgement in an `Outbox` is durable.

use super::message::Message;
use super::read::ReadId;
use super::snapshot::Snapshot;
use crate::base::{Index, ServerId, Term};
use serde::{Deserialize, Serialize};

/// A server's persistent state apart from its log and snapshot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HardState {
    /// The current term.
    pub term: Term,
    /// The vote in that term. It must be durable, or the server might vote twice (paper, figure 2).
    pub vote: Option<ServerId>,
    /// A lower bound of the commit index, so that a restarted server can apply entries before there
    /// is a leader. All entries up to it are durable before it is.
    pub commit: Index,
}

impl HardState {
    /// Whether the term or the vote differs from `other`'s. The commit index is ignored, since no
    /// other server relies on it.
    pub fn promises_other_than(&self, other: &Self) -> bool {
        (self.term, self.vote) != (other.term, other.vote)
    }
}

/// A batch of work for the caller. Each must be processed completely, in the order taken.
#[derive(Clone, Debug)]
#[must_use = "a Ready's messages are only released once its writes are persisted"]
pub struct Ready<E> {
    /// The state to persist first.
    pub writes: Writes<E>,
    pub(super) held: Held<E>,
}

impl<E> Ready<E> {
    /// Splits it into the writes and the output that waits for them.
    pub fn into_parts(self) -> (Writes<E>, Held<E>) {
        (self.writes, self.held)
    }
}

/// State to persist, in the order of the fields.
///
/// A crash may keep any prefix of the writes, even part of a truncation if that removes entries
/// from the end. This is safe for three reasons: no message that depends on them has been sent, a
/// term is durable before its entries, and entries that conflict with a snapshot are removed before
/// the snapshot is written.
///
/// [`Stored`](super::Stored) applies them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Writes<E> {
    /// The new hard state, if it changed.
    pub hard_state: Option<HardState>,
    /// The index from which stored entries must be removed.
    pub truncate_from: Option<Index>,
    /// A new snapshot. It replaces the previous one and all entries up to its last, which may be
    /// deleted lazily. Later entries stay.
    pub snapshot: Option<Snapshot>,
    /// Consecutive new entries. The first directly follows the stored log or snapshot.
    pub append: Vec<(Index, E)>,
    /// Whether these writes must be synced before calling `persisted`. If not, at most the commit
    /// index changed, which may be written lazily.
    pub must_sync: bool,
}

impl<E> Writes<E> {
    /// Whether there is nothing to persist.
    pub fn is_empty(&self) -> bool {
        self.hard_state.is_none()
            && self.truncate_from.is_none()
            && self.snapshot.is_none()
            && self.append.is_empty()
    }
}

/// Output that is held back until the accompanying [`Writes`] are durable.
#[derive(Clone, Debug)]
#[must_use = "give it to `Raft::persisted` once its writes are durable"]
pub struct Held<E> {
    pub(super) number: u64,
    pub(super) messages: Vec<(ServerId, Message<E>)>,
}

impl<E> Held<E> {
    /// Returns the held messages for inspection. They must not be sent yet.
    pub fn messages(&self) -> &[(ServerId, Message<E>)] {
        &self.messages
    }
}

/// Released output. Send the messages, restore the snapshot, apply the entries, then answer the
/// reads.
#[derive(Clone, Debug)]
#[must_use = "an Outbox is released only once"]
pub struct Outbox<E> {
    /// Messages to send, each with its recipient.
    pub messages: Vec<(ServerId, Message<E>)>,
    /// A durable snapshot from the leader, which replaces the state machine's state.
    pub snapshot: Option<Snapshot>,
    /// Committed, locally durable entries to apply. Each is released once, in order.
    pub committed: Vec<(Index, E)>,
    /// Reads to answer, each with its read index, which is applied by then.
    pub reads: Vec<(ReadId, Index)>,
    /// Reads that will not be answered, because the leader changed.
    pub aborted_reads: Vec<ReadId>,
}
