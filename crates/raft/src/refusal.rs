//! Why a server refuses what it is asked.

use super::Role;
use crate::base::{Index, ServerId};
use std::error::Error;
use std::fmt;

/// The answer to what only a leader can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotLeader {
    /// Who leads, as far as is known.
    pub leader: Option<ServerId>,
}

/// Why an entry was not taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    /// Only a leader takes entries.
    #[error(transparent)]
    NotLeader(NotLeader),
    /// This leader is handing over to that server, and takes no entries meanwhile.
    #[error("this server is handing leadership over to {0}")]
    Transferring(ServerId),
    /// The entry would change the membership, and that cannot be.
    #[error(transparent)]
    Change(ChangeRefused),
}

/// Why the membership cannot be changed. The first that applies is given.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ChangeRefused {
    /// Only a leader changes it.
    #[error(transparent)]
    NotLeader(NotLeader),
    /// The membership asked for is joint itself. That one is on the way is for the leader to see.
    #[error("name the voters that there should be in the end")]
    Joint,
    /// Another change is under way: its entry, the last of them, is at this index.
    #[error("the change at {0} is not complete yet")]
    UnderWay(Index),
    /// No entry of the leader's own term is committed yet, so it does not know which membership
    /// its predecessors had committed.
    #[error("nothing of this leader's own term is committed yet")]
    TooEarly,
    /// That is the membership already.
    #[error("that is the membership already")]
    Unchanged,
    /// The entry carries another membership than the next step towards it.
    #[error("another step comes before that membership")]
    NotTheNextStep,
}

/// Why leadership is not handed over. The first that applies is given.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TransferRefused {
    /// Only a leader hands over.
    #[error(transparent)]
    NotLeader(NotLeader),
    /// It leads already.
    #[error("this server leads already")]
    ToItself,
    /// That server does not vote, or will not much longer.
    #[error("{0} is no voter of the cluster to come")]
    NotVoter(ServerId),
}

impl From<NotLeader> for ProposeError {
    fn from(refused: NotLeader) -> Self {
        Self::NotLeader(refused)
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
