//! The settings of a Raft server.

use crate::base::{Membership, Rules, ServerId, Span};

/// The settings of one server. They do not change while it runs.
///
/// Start from [`Config::new`], change the fields that you need, and check the result with
/// [`Config::validate`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Config {
    /// This server's id. If it is not a member yet, it waits to be added.
    pub id: ServerId,
    /// The membership before the first log entry. Entries may change it.
    pub membership: Membership,
    /// The protocol rules that are on. Keep the default unless you are studying Raft.
    pub rules: Rules,
    /// The minimum time without a message from a leader before a server starts an election.
    pub election_timeout_min: Span,
    /// The maximum election timeout. Each timeout is drawn at random between the two, so that split
    /// votes are rare and do not repeat (paper §5.2).
    pub election_timeout_max: Span,
    /// The time between a leader's heartbeats. It should be well below the election timeout.
    pub heartbeat_interval: Span,
    /// The maximum number of entries in one append.
    pub max_append_entries: usize,
    /// The maximum total [`Entry::size`](super::Entry::size) of one append. A single larger entry
    /// is still sent.
    pub max_append_bytes: usize,
    /// The maximum number of unacknowledged appends or snapshot chunks for each follower.
    pub max_inflight_appends: usize,
    /// The maximum number of snapshot bytes in one message.
    pub snapshot_chunk_bytes: usize,
}

impl Config {
    /// Returns defaults for a network with a one-way delay of 10 to 30 ms.
    ///
    /// The paper's election timeout of 150 to 300 ms (§9.3) suits a delay of 15 ms. Ours is twice
    /// that.
    pub fn new(id: ServerId, membership: Membership) -> Self {
        Self {
            id,
            membership,
            rules: Rules::ALL_ON,
            election_timeout_min: Span::ms(300),
            election_timeout_max: Span::ms(600),
            heartbeat_interval: Span::ms(50),
            max_append_entries: 32,
            max_append_bytes: 256 * 1024,
            max_inflight_appends: 8,
            snapshot_chunk_bytes: 64 * 1024,
        }
    }

    pub(super) fn assert_sensible(&self) {
        assert!(!self.membership.is_joint(), "a cluster does not begin amid a change");
        assert!(self.election_timeout_min > Span::ZERO, "an election timeout must take time");
        assert!(
            self.election_timeout_min <= self.election_timeout_max,
            "the least election timeout must not be above the most"
        );
        assert!(self.heartbeat_interval > Span::ZERO, "heartbeats must take time");
        assert!(self.max_append_entries > 0, "an append must be able to carry an entry");
        assert!(self.max_append_bytes > 0, "an append must be able to carry a byte");
        assert!(self.max_inflight_appends > 0, "at least one append must be able to be in flight");
        assert!(self.snapshot_chunk_bytes > 0, "a chunk must be able to carry a byte");
    }
}
