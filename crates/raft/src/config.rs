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
    /// The paper's election timeout of 150 to 300 ms (§9.3) suits a broadcast time (a round trip
    /// and a disk write) of 15 ms. Ours is 20 to 60 ms plus the disk, so the timeout is doubled.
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

    /// Checks that a server can run with these settings.
    ///
    /// # Errors
    /// With the first problem found.
    pub fn validate(&self) -> Result<(), ConfigError> {
        self.check_runnable()?;
        let Self { heartbeat_interval: heartbeat, election_timeout_min: election_timeout, .. } =
            *self;
        if heartbeat >= election_timeout {
            return Err(ConfigError::HeartbeatTooSlow { heartbeat, election_timeout });
        }
        Ok(())
    }

    /// Checks only what the algorithm relies on. Slow heartbeats pass, so that a simulation can show
    /// their effect.
    pub(super) fn check_runnable(&self) -> Result<(), ConfigError> {
        if self.membership.is_joint() {
            return Err(ConfigError::JointMembership);
        }
        let must_be_positive = [
            ("election_timeout_min", self.election_timeout_min.0),
            ("heartbeat_interval", self.heartbeat_interval.0),
            ("max_append_entries", self.max_append_entries as u64),
            ("max_append_bytes", self.max_append_bytes as u64),
            ("max_inflight_appends", self.max_inflight_appends as u64),
            ("snapshot_chunk_bytes", self.snapshot_chunk_bytes as u64),
        ];
        if let Some((field, _)) = must_be_positive.into_iter().find(|(_, value)| *value == 0) {
            return Err(ConfigError::Zero { field });
        }
        let Self { election_timeout_min: min, election_timeout_max: max, .. } = *self;
        if min > max {
            return Err(ConfigError::EmptyTimeoutRange { min, max });
        }
        Ok(())
    }
}

/// A problem that [`Config::validate`] found.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ConfigError {
    /// The initial membership is in the middle of a change.
    #[error("the initial membership must not be joint")]
    JointMembership,
    /// The named duration or limit is zero.
    #[error("{field} must be greater than zero")]
    Zero { field: &'static str },
    /// The minimum election timeout exceeds the maximum.
    #[error("election_timeout_min ({min}) must not exceed election_timeout_max ({max})")]
    EmptyTimeoutRange { min: Span, max: Span },
    /// Followers would time out between two heartbeats.
    #[error(
        "heartbeat_interval ({heartbeat}) must be less than election_timeout_min \
         ({election_timeout})"
    )]
    HeartbeatTooSlow { heartbeat: Span, election_timeout: Span },
}
