//! The released form of the headline's claim, which cannot gain a variant.

use crate::model::standing::{self, Headline};
use raftbank_bank::base::ServerId;
use raftbank_sim::sim::World;

/// A statement about the cluster's leadership.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    /// This leader can commit blocks.
    Leads(ServerId),
    /// Every member is in reach, and none leads, as when they have just started.
    NoLeaderYet,
    /// No server leads, but one can be elected.
    NoLeader,
    /// A majority can elect a leader and has none. A server outside it may still think that it leads.
    MajorityWithoutLeader,
    /// No leader gets answers from enough voters. This one still thinks that it leads.
    NoMajority {
        leader: Option<ServerId>,
    },
    /// No server leads, because these have lost blocks and may not vote.
    TooDamaged(Vec<ServerId>),
    AllDown,
}

impl Claim {
    pub(super) fn of(world: &World) -> Self {
        use standing::Claim as Present;
        match Headline::of(world).leadership {
            Present::Leads(leader) => Self::Leads(leader),
            Present::NoLeaderYet => Self::NoLeaderYet,
            Present::NoLeader => Self::NoLeader,
            Present::MajorityWithoutLeader => Self::MajorityWithoutLeader,
            Present::Unanswered { leader, .. } => Self::NoMajority { leader: Some(leader) },
            Present::NoMajority { leader } => Self::NoMajority { leader },
            Present::TooDamaged(servers) => Self::TooDamaged(servers),
            Present::AllDown => Self::AllDown,
        }
    }
}
