//! Errors for requests that a server refuses.

use super::{ConfigError, MAX_SNAPSHOT_BYTES, Role, StoredError};
use crate::base::{Index, ServerId, Term};
use std::error::Error;
use std::fmt;

/// The error for a request that only a leader can handle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotLeader {
    /// The current leader, if known.
    pub leader: Option<ServerId>,
}

/// The reason why [`Raft::propose`](crate::Raft::propose) refused an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    /// Only a leader accepts entries.
    #[error(transparent)]
    NotLeader(NotLeader),
    /// The leader is transferring leadership to this server, and accepts no entries meanwhile.
    #[error("this server is handing leadership over to {0}")]
    Transferring(ServerId),
    /// The entry carries a membership change that is not allowed now.
    #[error(transparent)]
    Change(ChangeRefused),
}

/// The reason why [`Raft::try_propose`](crate::Raft::try_propose) refused an entry. The first variant
/// that applies is returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum TryProposeError {
    /// Only a leader accepts entries.
    #[error(transparent)]
    NotLeader(NotLeader),
    /// The leader is transferring leadership to this server, and accepts no entries meanwhile.
    #[error("this server is transferring leadership to {0}")]
    Transferring(ServerId),
    /// The entry's term is not [`Raft::term`](crate::Raft::term).
    #[error("the entry has term {entry}, but the current term is {current}")]
    WrongTerm { entry: Term, current: Term },
    /// The entry carries a membership change that is not allowed now.
    #[error(transparent)]
    Change(ChangeRefused),
    /// The log already has at least `limit` uncommitted entries.
    #[error("the limit of uncommitted entries ({limit}) is reached: retry after a commit")]
    TooManyUncommitted { limit: u64 },
}

/// The reason why [`Raft::try_new`](crate::Raft::try_new) could not start a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum StartError {
    /// The settings are invalid.
    #[error(transparent)]
    Config(#[from] ConfigError),
    /// The persisted state is inconsistent.
    #[error(transparent)]
    Stored(#[from] StoredError),
}

/// The reason why [`Raft::try_compact`](crate::Raft::try_compact) refused a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum CompactError {
    /// The snapshot would replace no entry.
    #[error("nothing to compact: the log starts after index {base}")]
    NothingToCompact { base: Index },
    /// The snapshot would replace entries that are not applied yet.
    #[error("only applied entries can be compacted, and the last of those is {applied}")]
    NotApplied { applied: Index },
    /// The snapshot has no data.
    #[error("a snapshot must have at least one byte")]
    Empty,
    /// The snapshot is larger than [`MAX_SNAPSHOT_BYTES`], so no follower would accept it.
    #[error("a snapshot must have at most {MAX_SNAPSHOT_BYTES} bytes")]
    TooLarge,
}

/// The reason why the membership cannot be changed. The first variant that applies is returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ChangeRefused {
    /// Only a leader changes the membership.
    #[error(transparent)]
    NotLeader(NotLeader),
    /// The target is a joint membership. Pass the final one; the leader derives the joint step.
    #[error("name the voters that there should be in the end")]
    Joint,
    /// Another change is in progress. Its latest entry is at this index.
    #[error("the change at {0} is not complete yet")]
    UnderWay(Index),
    /// The leader has not committed an entry of its own term, so it does not know which membership
    /// its predecessors committed.
    #[error("nothing of this leader's own term is committed yet")]
    TooEarly,
    /// The target is already the current membership.
    #[error("that is the membership already")]
    Unchanged,
    /// The entry's membership is not the next step towards its target.
    #[error("another step comes before that membership")]
    NotTheNextStep,
}

/// The reason why leadership cannot be transferred. The first variant that applies is returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TransferRefused {
    /// Only a leader transfers leadership.
    #[error(transparent)]
    NotLeader(NotLeader),
    /// The target is the leader itself.
    #[error("this server leads already")]
    ToItself,
    /// The target is not a voter, or is being removed.
    #[error("{0} is no voter of the cluster to come")]
    NotVoter(ServerId),
}

impl From<NotLeader> for ProposeError {
    fn from(refused: NotLeader) -> Self {
        Self::NotLeader(refused)
    }
}

impl From<ProposeError> for TryProposeError {
    fn from(error: ProposeError) -> Self {
        match error {
            ProposeError::NotLeader(error) => Self::NotLeader(error),
            ProposeError::Transferring(to) => Self::Transferring(to),
            ProposeError::Change(error) => Self::Change(error),
        }
    }
}

impl fmt::Display for Role {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Follower => "follower",
            Self::PreCandidate => "pre-candidate",
            Self::Candidate => "candidate",
            Self::Leader => "leader",
        })
    }
}

impl fmt::Display for NotLeader {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.leader {
            Some(leader) => write!(f, "this server does not lead; {leader} does"),
            None => f.write_str("this server does not lead, and knows of no leader"),
        }
    }
}

impl Error for NotLeader {}
