//! Typed facts, and the sentences that are derived from them.
//!
//! The other modules of `why` search the world and the trace. They put what they find into a fact, with
//! the events that show it, and [`ExplainContext::state`](super::scene::ExplainContext::state) words it. The wording sees
//! nothing but the fact and the time, so a sentence cannot claim more than its fact does. Where the
//! evidence is missing, the fact has a case for that, and its sentence says that it cannot tell.
//!
//! The tests in `truth` compare every stated fact with a recording of the whole run.

#![cfg_attr(
    not(test),
    allow(dead_code, reason = "a fact names its subject even where its sentence says 'it'")
)]

mod block;
mod disk;
mod election;
mod network;
mod replication;
mod request;
mod server;

pub use block::{BlockFact, BlockLoss, CommitBasis, Decider};
pub use disk::DiskFact;
pub use election::{BallotState, ElectionFact, HandoverOutcome, LeaderLoss, NoReply, Trigger};
pub use network::{DropCause, Label, NetworkFact, Whereabouts};
pub use replication::{Hold, Rejection, ReplicationFact};
pub use request::{AttemptFailure, Holding, RequestFact};
pub use server::{Contact, Culprit, Seat, ServerFact};

use super::Reason;
use crate::base::Time;

/// A fact of any kind.
#[derive(Debug)]
pub enum AnyFact<'a> {
    Network(NetworkFact<'a>),
    Server(ServerFact<'a>),
    Disk(DiskFact<'a>),
    Election(ElectionFact<'a>),
    Block(BlockFact<'a>),
    Replication(ReplicationFact<'a>),
    Request(RequestFact<'a>),
}

macro_rules! kinds {
    ($($kind:ident($fact:ident)),*) => {
        impl AnyFact<'_> {
            /// Words the fact as a sentence or a clause, and cites its evidence.
            pub fn reason(&self, now: Time) -> Reason {
                match self {
                    $(Self::$kind(fact) => fact.reason(now),)*
                }
            }
        }

        $(impl<'a> From<$fact<'a>> for AnyFact<'a> {
            fn from(fact: $fact<'a>) -> Self {
                Self::$kind(fact)
            }
        })*
    };
}

kinds!(
    Network(NetworkFact),
    Server(ServerFact),
    Disk(DiskFact),
    Election(ElectionFact),
    Block(BlockFact),
    Replication(ReplicationFact),
    Request(RequestFact)
);
