//! The event log of a run, which the checkers, explanations, metrics and views all read.
//!
//! The world records an [`Event`] for everything that happens: a message was sent, arrived or was
//! dropped, a timer fired, a server voted, a block was mined, appended, committed or applied, a
//! write became durable, a server crashed, a client got its reply. Each event names its cause, so
//! that a transfer can be followed from the client's click to the reply.
//!
//! Two runs are the same if their events are. A [`RunDigest`] reduces a run to one hash, which
//! tests compare between machines and which a shared run carries as its seal (replay checksum).
//!
//! # Architecture invariant
//!
//! No server, client or channel reads the trace; only observers such as `check` and `why` do. It
//! could be discarded at any moment without changing what the world does next. [`Trace`] keeps only
//! the newest events and counts the rest.

mod digest;
mod disk_record;
mod encoding;
mod lines;
mod ring;
mod text;

pub use digest::RunDigest;
pub use disk_record::DiskRecord;
pub use lines::line;
pub use ring::Trace;

use raftbank_bank::base::MessageId;

use crate::action::Action;
use raftbank_bank::base::{ClientId, Endpoint, ServerId, Time};
use raftbank_bank::channel::DropReason;
use raftbank_bank::client;
use raftbank_bank::server::{Fact, Packet, Unreadable};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

/// An event's number: 1 for the first of a run, without gaps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct EventId(pub u64);

/// One entry of the trace.
#[derive(Clone, Debug)]
pub struct Event {
    pub id: EventId,
    pub at: Time,
    /// The event that caused this one; `None` for timers and for actions from outside.
    pub cause: Option<EventId>,
    pub kind: EventKind,
}

/// The kinds of events.
#[derive(Clone, Debug)]
pub enum EventKind {
    /// An action was executed. If load (automatic requests), chaos (random faults) or a disk repair
    /// generated it, its cause is the action that started them.
    Acted(Arc<Action>),
    /// A message left its sender.
    Sent(Envelope),
    /// The channel duplicated a message. This is the copy, which arrives or is dropped
    /// independently.
    Duplicated(Envelope),
    /// A message reached its target.
    Arrived(Envelope),
    /// An attacker altered a message in flight. This is the altered form.
    Tampered(Envelope),
    /// A message was lost.
    Dropped(Envelope, DropReason),
    /// A timer fired and had an effect.
    Timer(Endpoint),
    /// A server did something.
    Server(ServerId, Fact),
    /// A client did something.
    Client(ClientId, client::Event),
    /// These writes of a server became durable, in this order.
    Persisted(ServerId, Arc<[DiskRecord]>),
    /// A server crashed. Some of its writes that were not durable yet may have reached the disk.
    Crashed {
        server: ServerId,
        /// Writes that reached the disk nevertheless, in order.
        kept: Arc<[DiskRecord]>,
        /// The number of writes that were lost.
        lost: usize,
    },
    /// A server stopped by itself, or could not start.
    Stopped(ServerId, StopReason),
}

/// A message with its id, sender and receiver.
#[derive(Clone, Debug)]
pub struct Envelope {
    pub message: MessageId,
    pub from: Endpoint,
    pub to: Endpoint,
    pub packet: Arc<Packet>,
}

/// The reason why a server stopped without crashing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StopReason {
    /// The disk had no room for this key, or filled up while nothing was being written. A server
    /// stops rather than acknowledge what it cannot store.
    DiskFull { key: Option<String> },
    /// The content of the disk is invalid.
    Unreadable(Unreadable),
    /// The server was shut down gracefully.
    Planned,
}

impl fmt::Display for StopReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::DiskFull { key } => {
                write!(f, "disk full: no room for '{}'", key.as_deref().unwrap_or("the next write"))
            }
            Self::Unreadable(error) => write!(f, "disk unreadable: {error}"),
            Self::Planned => f.write_str("as planned"),
        }
    }
}

impl EventKind {
    /// Returns the server that the event is about, if any.
    pub fn server(&self) -> Option<ServerId> {
        match self {
            Self::Server(server, _)
            | Self::Persisted(server, _)
            | Self::Crashed { server, .. }
            | Self::Stopped(server, _)
            | Self::Timer(Endpoint::Server(server)) => Some(*server),
            Self::Acted(_)
            | Self::Sent(_)
            | Self::Duplicated(_)
            | Self::Arrived(_)
            | Self::Tampered(_)
            | Self::Dropped(..)
            | Self::Timer(Endpoint::Client(_))
            | Self::Client(..) => None,
        }
    }

    /// Returns the message that the event is about, if any.
    pub fn envelope(&self) -> Option<&Envelope> {
        match self {
            Self::Sent(envelope)
            | Self::Duplicated(envelope)
            | Self::Arrived(envelope)
            | Self::Tampered(envelope)
            | Self::Dropped(envelope, _) => Some(envelope),
            _ => None,
        }
    }
}
