//! The error for an action that the world (the simulated cluster) rejects.

use super::clock::{RATE_FASTEST, RATE_SLOWEST};
use super::slow_disk::SYNC_LONGEST;
use crate::action::LoadRate;
use raftbank_bank::base::random::{Ppm, percent};
use raftbank_bank::base::{ClientId, Endpoint, Membership, MessageId, ServerId, Span};
use raftbank_bank::channel::{DELAY_LONGEST, DELAY_SHORTEST, GroupsError};
use raftbank_bank::client::SubmitError;
use raftbank_bank::disk::layout::{KEY_LONGEST, VALUE_LONGEST};
use raftbank_raft::{ChangeRefused, TransferRefused};

/// The reason why an action is not possible. The world is unchanged.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ActError {
    /// There is no such server.
    #[error("there is no server {0} in this cluster")]
    NoServer(ServerId),
    /// There is no such client.
    #[error("there is no client {0} in this cluster")]
    NoClient(ClientId),
    /// Both ends of the link are the same.
    #[error("a link needs two ends, not {0} twice")]
    NoLink(Endpoint),
    /// The action needs a server that is up.
    #[error("{0} is down; restart it first")]
    IsDown(ServerId),
    /// The action needs a server that is down.
    #[error("{0} is up; crash it first")]
    IsUp(ServerId),
    /// The action needs a server that is not paused.
    #[error("{0} is paused; resume it first")]
    IsPaused(ServerId),
    /// The action needs a paused server.
    #[error("{0} is not paused")]
    IsNotPaused(ServerId),
    /// The rate is out of bounds for a clock.
    #[error(
        "a clock runs at {} to {}, not at {rate}",
        percent(RATE_SLOWEST), percent(RATE_FASTEST), rate = percent(*.0)
    )]
    Clock(Ppm),
    /// The rate is out of bounds for load, the automatic client requests.
    #[error("the load is off, or {low} to {high}; it cannot be {0}", low = LoadRate::LOWEST, high = LoadRate::HIGHEST)]
    Load(LoadRate),
    /// The action needs a leader, and there is none.
    #[error("there is no leader at the moment; wait for an election")]
    NoLeader,
    /// An earlier membership change, to these members, is still in progress.
    #[error("the members are still changing to {0}; wait until that is done")]
    MembersUnderWay(Membership),
    /// The leader rejects the membership change.
    #[error(transparent)]
    Change(ChangeRefused),
    /// The leader rejects the leadership transfer.
    #[error(transparent)]
    Transfer(TransferRefused),
    /// The message was never sent.
    #[error("no message m{} was sent yet", .0.0)]
    NoMessage(MessageId),
    /// The message has already arrived or was lost.
    #[error("message m{} is no longer in flight: it has arrived or was lost", .0.0)]
    Gone(MessageId),
    /// The message has arrived, and is buffered for a paused server.
    #[error("message m{id} has already reached {1}, which is paused; it cannot be delayed", id = .0.0)]
    Waits(MessageId, ServerId),
    /// The delay is out of bounds.
    #[error("a message is delayed by {DELAY_SHORTEST} to {DELAY_LONGEST}, not by {0}")]
    Delay(Span),
    /// The groups do not fit this cluster.
    #[error(transparent)]
    Groups(GroupsError),
    /// The network's settings are out of bounds.
    #[error("{0}")]
    Network(String),
    /// The key or value of a disk edit is too long.
    #[error(
        "a key on a disk has at most {KEY_LONGEST} bytes, and its value {} KB",
        VALUE_LONGEST >> 10
    )]
    Edit,
    /// The time is out of bounds for a disk's sync.
    #[error("a disk syncs in 0s to {SYNC_LONGEST}; it cannot take {0}")]
    DiskSync(Span),
    /// The run's engine revision has no repairs.
    #[error("an older engine wrote this run, and it cannot repair servers")]
    TooOldToRepair,
    /// The run's engine revision cannot cancel a repair.
    #[error("an older engine wrote this run, and it cannot cancel a repair")]
    TooOldToCancelRepair,
    /// There is no repair to cancel.
    #[error("no repair of {0} is in progress")]
    NoRepair(ServerId),
    /// The membership's only voter would be this server, which is being repaired.
    #[error("{0} cannot vote until it has caught up; keep another voter")]
    NoReadyVoter(ServerId),
    /// A server can lie only if signatures are on, since nothing could prove the lie otherwise.
    #[error("a lie cannot be proved without signatures; switch on the rule 'signatures' first")]
    NobodySigns,
    /// The client cannot send this request now.
    #[error(transparent)]
    Submit(SubmitError),
}
