//! The events and calls of one recorded test of MIT's Raft lab.
//!
//! `parser` builds a [`Recording`], and the checks read it. Each RPC is one [`Call`], and also up
//! to four events, one for each [`Stage`] that it reaches.

use super::message::{Reply, Request};
use crate::protocol::Node;
use std::collections::BTreeMap;
use std::rc::Rc;

/// An event's position in the recording. A lower one happened earlier.
pub(super) type EventId = usize;

/// The RPCs and faults of one test.
#[derive(Debug, Default)]
pub struct Recording {
    pub(super) events: Vec<Event>,
    pub(super) calls: Vec<Call>,
    pub(super) node_count: u8,
    pub(super) end_ms: u64,
    /// Whether the recording reached its size limit before the test ended.
    pub(super) is_full: bool,
    pub(super) strays: BTreeMap<usize, Stray>,
}

/// A delivered request of a killed server. A killed server's goroutines may go on running, and the
/// course's tester of 2025 reconnects such servers.
#[derive(Debug)]
pub(super) struct Stray {
    /// The first event after its arrival.
    pub before: EventId,
    pub at_ms: u64,
    /// False for a vote request, and for a request whose reply has a higher term.
    pub may_change_log: bool,
    pub term: u32,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Event {
    pub at_ms: u64,
    pub kind: EventKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EventKind {
    Start(Node),
    Crash(Node),
    Link { from: Node, to: Node, is_up: bool },
    Reliable(bool),
    Call(usize, Stage),
}

/// The stages of an RPC. The caller sends it, it arrives, the handler answers, and the reply
/// returns to the caller. At `Failed`, the caller learns that it gets no reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    Sent,
    Arrived,
    Answered,
    Returned,
    Failed,
}

/// An RPC. Whatever a killed server sends, answers or gets back is left out.
#[derive(Debug)]
pub(super) struct Call {
    pub from: Node,
    pub to: Node,
    pub request: Rc<Request>,
    pub reply: Option<Rc<Reply>>,
    pub sent: EventId,
    pub arrived: Option<EventId>,
    pub answered: Option<EventId>,
    pub returned: Option<EventId>,
}

impl Call {
    /// Whether the reply is certainly a yes. A caller ignores a yes from a later term.
    pub(super) fn is_accepted(&self) -> bool {
        let Some(reply) = &self.reply else { return false };
        reply.is_yes == Some(true) && reply.term <= self.request.term
    }

    pub(super) fn is_refused(&self) -> bool {
        self.reply.as_ref().is_some_and(|reply| reply.is_yes == Some(false))
    }
}

impl Recording {
    pub(super) fn majority(&self) -> usize {
        usize::from(self.node_count) / 2 + 1
    }

    pub(super) fn time_ms(&self, event: EventId) -> u64 {
        self.events[event].at_ms
    }

    /// Appends an event at the time `end_ms`, and notes it in its call.
    pub(super) fn push(&mut self, kind: EventKind) {
        let id = Some(self.events.len());
        match kind {
            EventKind::Call(call, Stage::Arrived) => self.calls[call].arrived = id,
            EventKind::Call(call, Stage::Answered) => self.calls[call].answered = id,
            EventKind::Call(call, Stage::Returned) => self.calls[call].returned = id,
            _ => {}
        }
        self.events.push(Event { at_ms: self.end_ms, kind });
    }

    /// Appends a call, and returns its position.
    pub(super) fn send(&mut self, from: Node, to: Node, request: Rc<Request>) -> usize {
        let (call, sent) = (self.calls.len(), self.events.len());
        let (reply, arrived, answered, returned) = Default::default();
        self.calls.push(Call { from, to, request, reply, sent, arrived, answered, returned });
        self.push(EventKind::Call(call, Stage::Sent));
        call
    }
}
