//! The Space-time view: a Lamport diagram with a lane per server and client, and messages as
//! slanted lines between the lanes.
//!
//! A [`Diagram`] is plain data that does not depend on the simulation, so the log viewer can use it
//! too. Only the visible time range is searched and drawn, however much the diagram holds.

mod draw;
mod rows;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod view_model;

use super::faults::RoleSpan;
use raftbank_sim::sim::history::Role;

use crate::model::workspace::MessageKind as Kind;

use crate::features::workspace::faults::Faults;
use crate::model::workspace::axis::{Axis, Target};
use raftbank_bank::base::{Map, Span, Time};
use std::fmt::Debug;
use std::rc::Rc;

/// Maximum number of messages drawn. Above it, heartbeats are omitted first, then all unselected
/// ones.
const MESSAGES_MAX: usize = 3_000;

/// View model of the Space-time view.
#[derive(Clone, Debug, Default)]
pub struct Diagram {
    pub axis: Axis,
    /// Lanes from top to bottom: servers, then clients.
    pub lanes: Vec<Lane>,
    /// Messages, sorted by the time they were sent.
    pub messages: Vec<Message>,
    /// The longest latency among the messages.
    pub longest: Span,
    /// The reason in each reply that refuses a request, by the message's ID.
    pub refusals: Map<u64, &'static str>,
    pub marks: Vec<Mark>,
    pub faults: Faults,
    /// Number of lanes above the row that shows partitions.
    pub above_cut: usize,
    /// Whether each kind of message is hidden, in the order of [`Kind::ALL`].
    pub hidden: [bool; Kind::ALL.len()],
    /// Whether the time range has too many events to search for messages.
    pub is_crowded: bool,
    /// Whether the selected messages are evidence of a violation.
    pub accuses: bool,
    /// The parsed log behind the diagram, whose lines serve as tooltips. `None` for a simulated
    /// run.
    pub source: Option<Rc<dyn LogLines>>,
}

/// The lines of a log, by the numbers that a diagram uses as its events' ids.
pub trait LogLines: Debug {
    /// Quotes a line with its number in its file.
    fn quote(&self, line: u64) -> Option<String>;
}

/// The horizontal line of one server or client.
#[derive(Clone, Debug, Default)]
pub struct Lane {
    pub name: String,
    pub is_client: bool,
    pub is_selected: bool,
    /// The server's roles over time, in order. In a gap the role is unknown.
    pub role_spans: Vec<RoleSpan>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Message {
    /// ID of the send event, or the line number in a parsed log.
    pub id: u64,
    /// Lane indexes of the sender and the receiver.
    pub from: u8,
    pub to: u8,
    pub sent: Time,
    /// Time at which it arrived, was lost, or will arrive.
    pub ends: Time,
    pub is_lost: bool,
    /// Whether its arrival is unknown. It is then drawn without an end marker.
    pub is_loose: bool,
    pub kind: Kind,
    pub is_reply: bool,
    pub term: u64,
    pub is_selected: bool,
}

/// An annotation: a client request, a violation or a step of its proof.
#[derive(Clone, Debug)]
pub struct Mark {
    pub lane: u8,
    pub from: Time,
    pub to: Time,
    pub kind: MarkKind,
    pub text: String,
    pub target: Target,
    pub is_selected: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// An answered request that was not refused.
    Request,
    PendingRequest,
    /// A refused request, whose text starts with the amount.
    RefusedRequest,
    /// A violated invariant.
    Violation,
    /// An event that is part of the evidence for a violation.
    Proof,
}

impl Diagram {
    /// Returns the messages that overlap the visible range and are not hidden. A binary search
    /// skips those sent too early to be still in flight.
    fn visible(&self) -> impl Iterator<Item = &Message> + Clone {
        let window = self.axis.window;
        let first =
            self.messages.partition_point(|message| message.sent + self.longest < window.from);
        let near =
            self.messages[first..].iter().take_while(move |message| message.sent <= window.to);
        near.filter(move |message| {
            message.ends >= window.from && !self.hidden[message.kind as usize]
        })
    }

    /// Returns the messages to draw, thinned out to at most [`MESSAGES_MAX`].
    fn drawn(&self) -> Vec<&Message> {
        let mut drawn: Vec<&Message> = self.visible().take(MESSAGES_MAX + 1).collect();
        if drawn.len() > MESSAGES_MAX {
            let others = self.visible().filter(|message| message.kind != Kind::Heartbeat);
            drawn = others.take(MESSAGES_MAX + 1).collect();
        }
        if drawn.len() > MESSAGES_MAX {
            drawn =
                self.visible().filter(|message| message.is_selected).take(MESSAGES_MAX).collect();
        }
        drawn
    }
}
