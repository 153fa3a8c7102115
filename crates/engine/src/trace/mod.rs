//! What happened in a run. Judges, logs, charts and pictures all read the trace.
//!
//! The world adds an [`Event`] for everything that happens: a message was sent, arrived or dropped,
//! a timer ran out, a server voted, a block was mined, appended, committed or applied, a write
//! became durable, a server crashed, a client was answered. Each event names its cause, so that one
//! can follow a transfer from the client's click to the reply.
//!
//! Two runs are the same if their events are. A [`RunDigest`] reduces a run to one hash, which
//! tests compare between machines.
//!
//! # Architecture invariant
//!
//! Nothing in the engine reads the trace. It could be discarded at any moment without changing what
//! happens next. [`Trace`] keeps only the newest events and counts the rest.

mod digest;
mod kept;
mod lines;
mod ring;
mod text;

pub use digest::RunDigest;
pub use kept::DiskRecord;
pub use lines::line;
pub use ring::Trace;

pub use crate::base::MessageId;

pub use crate::legacy::trace::*;

use crate::action::Action;
use crate::base::{ClientId, Endpoint, ServerId, Time};
use crate::channel::DropReason;
use crate::client;
use crate::server::{Fact, Packet, Unreadable};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

/// An event's number: 1 for the first of a run, without gaps.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct EventId(pub u64);

/// Something that happened.
#[derive(Clone, Debug)]
pub struct Event {
    pub id: EventId,
    pub at: Time,
    /// The event that caused it; `None` for timers and for actions from outside.
    pub cause: Option<EventId>,
    pub what: EventKind,
}

/// The kinds of events.
#[derive(Clone, Debug)]
pub enum EventKind {
    /// An action was taken: by somebody outside, or by load or chaos. In the latter case, the
    /// action that switched them on is the cause.
    Acted(Arc<Action>),
    /// A message left its sender.
    Sent(Envelope),
    /// The channel duplicated a message. This is the copy, which arrives or is dropped
    /// independently.
    Duplicated(Envelope),
    /// A message reached its target.
    Arrived(Envelope),
    /// An attacker altered a message on its way. This is the altered form.
    Tampered(Envelope),
    /// A message was lost.
    Dropped(Envelope, DropReason),
    /// A timer ran out and had an effect.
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
        /// How many writes were lost.
        lost: usize,
    },
    /// A server stopped by itself, or could not start.
    Stopped(ServerId, StopReason),
}

/// A message on its way.
#[derive(Clone, Debug)]
pub struct Envelope {
    /// The message's number.
    pub message: MessageId,
    pub from: Endpoint,
    pub to: Endpoint,
    pub packet: Arc<Packet>,
}

/// Why a server stopped by itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StopReason {
    /// Its disk had no room for this key. A server stops rather than promise what it cannot keep.
    DiskFull { key: String },
    /// The content of its disk is invalid.
    Unreadable(Unreadable),
    /// It was a planned stop.
    Planned,
}

impl fmt::Display for StopReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::DiskFull { key } => write!(f, "disk full: no room for '{key}'"),
            Self::Unreadable(what) => write!(f, "disk unreadable: {what}"),
            Self::Planned => f.write_str("as planned"),
        }
    }
}

impl EventKind {
    /// The server that it is about, if any.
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

    /// The message that it is about, if any.
    pub fn passage(&self) -> Option<&Envelope> {
        match self {
            Self::Sent(passage)
            | Self::Duplicated(passage)
            | Self::Arrived(passage)
            | Self::Tampered(passage)
            | Self::Dropped(passage, _) => Some(passage),
            _ => None,
        }
    }
}
