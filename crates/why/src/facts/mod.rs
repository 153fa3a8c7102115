//! Typed facts, and the sentences derived from them.
//!
//! The other modules of `why` search the world and the trace, and record each finding as a fact
//! with the events that prove it. [`ExplainContext::describe`](super::ExplainContext::describe)
//! turns a fact into a sentence. The wording code sees only the fact and the current time, so a
//! sentence cannot claim more than its fact does. Where evidence is missing, the fact has a variant
//! for that, whose sentence says that the trace cannot tell.
//!
//! The tests in `ground_truth` compare every stated fact with a recording of the whole run.

#![cfg_attr(
    not(test),
    allow(dead_code, reason = "a fact names its subject even where its sentence says 'it'")
)]

mod block;
mod disk;
mod election;
mod extension;
mod network;
mod read;
mod replication;
mod request;
mod server;

pub(crate) use block::{BlockFact, BlockLoss, CommitBasis, Decider};
pub(crate) use disk::DiskFact;
pub(crate) use election::{
    BallotState, ElectionFact, HandoverOutcome, LeaderLoss, NoReply, Trigger,
};
pub(crate) use extension::ExtensionFact;
pub(crate) use network::{DropCause, Label, NetworkFact, Whereabouts};
pub(crate) use read::{Awaited, HeldOutput, Phase, ReadFact, ReadLoss, RoleChange};
pub(crate) use replication::{Hold, Rejection, ReplicationFact};
pub(crate) use request::{AttemptFailure, Execution, Holding, RequestFact};
pub(crate) use server::{Contact, CrashCause, ServerFact, follower_noun};

use super::Reason;
use raftbank_bank::base::Time;

/// A fact of any kind.
#[derive(Debug)]
pub(crate) enum AnyFact<'a> {
    Network(NetworkFact<'a>),
    Server(ServerFact<'a>),
    Disk(DiskFact<'a>),
    Election(ElectionFact<'a>),
    Extension(ExtensionFact<'a>),
    Block(BlockFact<'a>),
    Replication(ReplicationFact<'a>),
    Request(RequestFact<'a>),
    Read(ReadFact<'a>),
}

// Lets each kind of fact convert into `AnyFact`, and forwards `reason` to it.
macro_rules! kinds {
    ($($kind:ident($fact:ident)),*) => {
        impl AnyFact<'_> {
            /// Words the fact as a sentence or a clause, and cites its evidence.
            pub(crate) fn reason(&self, now: Time) -> Reason {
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
    Extension(ExtensionFact),
    Block(BlockFact),
    Replication(ReplicationFact),
    Request(RequestFact),
    Read(ReadFact)
);
