//! Why an action is refused.

use super::clock::{RATE_FASTEST, RATE_SLOWEST};
use crate::action::LoadRate;
use crate::base::random::{Ppm, percent};
use crate::base::{ClientId, Endpoint, Membership, MessageId, ServerId, Span};
use crate::channel::{DELAY_LONGEST, DELAY_SHORTEST, GroupsError};
use crate::client::SubmitError;
use crate::disk::layout::{KEY_LONGEST, VALUE_LONGEST};
use crate::raft::{ChangeRefused, TransferRefused};
use std::fmt;

/// Why an action is not possible. Nothing has changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ActError {
    /// There is no such server.
    NoServer(ServerId),
    /// There is no such client.
    NoClient(ClientId),
    /// A link needs two ends.
    NoLink(Endpoint),
    /// The action needs a server that is up.
    IsDown(ServerId),
    /// The action needs a server that is down.
    IsUp(ServerId),
    /// The action needs a server that is not paused.
    IsPaused(ServerId),
    /// The action needs a paused server.
    IsNotPaused(ServerId),
    /// The rate is out of bounds for a clock.
    Clock(Ppm),
    /// The rate is out of bounds for load.
    Load(LoadRate),
    /// The action needs a leader, and there is none.
    NoLeader,
    /// The cluster is still changing to other members, which were asked for before.
    MembersUnderWay(Membership),
    /// The leader refuses to change the membership.
    Change(ChangeRefused),
    /// The leader refuses to hand over.
    Transfer(TransferRefused),
    /// The message was never sent.
    NoMessage(MessageId),
    /// The message has already arrived or was lost.
    Gone(MessageId),
    /// The message has arrived, and waits for a paused server.
    Waits(MessageId, ServerId),
    /// The delay is out of bounds.
    Delay(Span),
    /// The groups do not fit this cluster.
    Groups(GroupsError),
    /// The network's settings are out of bounds.
    Network(String),
    /// No disk is edited with so long a key or value.
    Edit,
    /// Without signatures, a lie proves nothing.
    NobodySigns,
    /// The client cannot send this request now.
    Submit(SubmitError),
}

impl fmt::Display for ActError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoServer(id) => write!(f, "there is no server {id} in this cluster"),
            Self::NoClient(id) => write!(f, "there is no client {id} in this cluster"),
            Self::NoLink(end) => write!(f, "a link needs two ends, not {end} twice"),
            Self::IsDown(id) => write!(f, "{id} is down; restart it first"),
            Self::IsUp(id) => write!(f, "{id} is up; crash it first"),
            Self::IsPaused(id) => write!(f, "{id} stands still; resume it first"),
            Self::IsNotPaused(id) => write!(f, "{id} does not stand still"),
            Self::Clock(rate) => write!(
                f,
                "a clock runs at {} to {}; it cannot at {}",
                percent(RATE_SLOWEST),
                percent(RATE_FASTEST),
                percent(*rate)
            ),
            Self::Load(rate) => write!(
                f,
                "the load is off, or {} to {}; it cannot be {rate}",
                LoadRate::LOWEST,
                LoadRate::HIGHEST
            ),
            Self::NoLeader => f.write_str("no server leads at the moment; wait for an election"),
            Self::MembersUnderWay(wanted) => {
                write!(f, "the members are still changing to {wanted}; wait until that is done")
            }
            Self::Change(refused) => refused.fmt(f),
            Self::Transfer(refused) => refused.fmt(f),
            Self::NoMessage(id) => write!(f, "no message m{} was sent yet", id.0),
            Self::Gone(id) => {
                write!(f, "message m{} is no longer on its way: it has arrived or was lost", id.0)
            }
            Self::Waits(id, server) => write!(
                f,
                "message m{} has come to {server} already, which stands still; it cannot be delayed",
                id.0
            ),
            Self::Delay(by) => write!(
                f,
                "a message is delayed by {DELAY_SHORTEST} to {DELAY_LONGEST}; it cannot be by {by}"
            ),
            Self::Groups(error) => error.fmt(f),
            Self::Network(why) => f.write_str(why),
            Self::Edit => write!(
                f,
                "a key on a disk has at most {KEY_LONGEST} bytes, and its value {} KB",
                VALUE_LONGEST >> 10
            ),
            Self::NobodySigns => f.write_str(
                "where nobody signs, nobody can prove a lie; switch on the rule 'signatures' first",
            ),
            Self::Submit(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for ActError {}
