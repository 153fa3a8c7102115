//! Space-time: servers and clients as lanes, messages as slanted lines between them.
//!
//! A [`Diagram`] holds plain data: lanes, messages, marks. It knows nothing of the simulation, so
//! that it can show the log of any Raft. Only what the axis shows is looked for and drawn, however
//! much the diagram holds.

mod draw;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub mod view_model;

pub use super::faults::Spell;
pub use crate::sim::history::Role;

pub use crate::ui::model::workspace::MessageKind as Kind;

use crate::base::{Span, Time};
use crate::logs::Analysis;
use crate::ui::features::workspace::axis::Axis;
use crate::ui::features::workspace::axis::drawing::Target;
use crate::ui::features::workspace::faults::Faults;
use std::rc::Rc;

/// The most messages that are drawn at once. Beyond, heartbeats are left out, then all.
const MESSAGES_MAX: usize = 3_000;

#[derive(Clone, Debug, Default)]
pub struct Diagram {
    pub axis: Axis,
    /// From above: servers, then clients.
    pub lanes: Vec<Lane>,
    /// In the order in which they were sent.
    pub messages: Vec<Message>,
    /// The longest time that any of them took.
    pub longest: Span,
    pub marks: Vec<Mark>,
    pub faults: Faults,
    /// How many lanes stand above the cut, while there is one.
    pub above_cut: usize,
    /// The kinds of messages that are hidden, by their place in [`Kind::ALL`].
    pub hidden: [bool; Kind::ALL.len()],
    /// True if too much happened to look for messages.
    pub is_crowded: bool,
    /// True if what is selected proves a broken promise.
    pub accuses: bool,
    /// The log that it was made from, if it is not of a run. Its lines name what is in the diagram.
    pub source: Option<Rc<Analysis>>,
}

#[derive(Clone, Debug, Default)]
pub struct Lane {
    pub name: String,
    pub is_client: bool,
    pub is_selected: bool,
    /// What a server was, in order. A gap means that nobody knows.
    pub spells: Vec<Spell>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Message {
    /// The event of its sending, or its line in a log.
    pub id: u64,
    /// The places of its sender's and its receiver's lanes.
    pub from: u8,
    pub to: u8,
    pub sent: Time,
    /// When it arrived, was lost, or is going to arrive.
    pub ends: Time,
    pub is_lost: bool,
    /// True if nobody knows when it arrived, or whether it did. Then it ends without a mark.
    pub is_loose: bool,
    pub kind: Kind,
    pub is_reply: bool,
    pub term: u64,
    pub is_selected: bool,
}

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
    Request,
    BrokenPromise,
    Proof,
}

impl Diagram {
    /// The messages of which a part can be seen, the hidden ones left out. They are looked for from
    /// the first that can still have been on its way.
    fn visible(&self) -> impl Iterator<Item = &Message> + Clone {
        let window = self.axis.window;
        let first = self.messages.partition_point(|it| it.sent + self.longest < window.from);
        let near = self.messages[first..].iter().take_while(move |it| it.sent <= window.to);
        near.filter(move |it| it.ends >= window.from && !self.hidden[it.kind as usize])
    }

    /// Those that are drawn: if there are too many, heartbeats are left out, then all that are not
    /// selected.
    fn drawn(&self) -> Vec<&Message> {
        let mut drawn: Vec<&Message> = self.visible().take(MESSAGES_MAX + 1).collect();
        if drawn.len() > MESSAGES_MAX {
            let others = self.visible().filter(|it| it.kind != Kind::Heartbeat);
            drawn = others.take(MESSAGES_MAX + 1).collect();
        }
        if drawn.len() > MESSAGES_MAX {
            drawn = self.visible().filter(|it| it.is_selected).take(MESSAGES_MAX).collect();
        }
        drawn
    }
}
