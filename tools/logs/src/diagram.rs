//! The data for a space-time diagram of a log: each server's roles over time, and the messages
//! between servers.
//!
//! A server's row in the diagram is its *lane*.

use super::checker::replica::Role;
use super::event::{Content, Event, EventKind, Message as EventMessage, Server};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The maximum number of in-flight messages with the same sender, receiver, kind and term. Beyond
/// that, the oldest counts as lost.
const MAX_IN_FLIGHT: usize = 64;

/// A space-time diagram of a log.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Diagram {
    /// For each server, by number, its consecutive intervals of constant role and term.
    pub lanes: Vec<Vec<Stretch>>,
    /// All messages, in the order of their first mention.
    pub messages: Vec<Message>,
    /// The points at which the highest commit index rose.
    pub commits: Vec<Point>,
}

/// A point in time, and the log line that it comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Point {
    pub at_us: u64,
    pub line: u32,
}

/// An interval in which a server's role and term are constant. It lasts until the next one begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stretch {
    pub from: Point,
    pub role: Role,
    /// The latest term that the server had mentioned by then; 0 if none.
    pub term: u32,
}

/// The interval in which a server led a term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeaderSpan {
    pub leader: Server,
    pub term: u32,
    pub from: Point,
    /// `None` if the server led until the end of the log.
    pub until_us: Option<u64>,
}

/// A message in the diagram. `sent` or `received` is `None` if the log does not show that end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    pub from: Server,
    pub to: Server,
    pub content: Content,
    pub sent: Option<Point>,
    /// The arrival or, if the log has no arrivals, the point at which the receiver reacted.
    pub received: Option<Point>,
}

/// The key that matches a send with its arrival: sender, receiver, kind and term.
type Key = (Server, Server, u8, u32);

/// Builds a [`Diagram`] one event at a time.
#[derive(Clone, Debug, Default)]
pub(super) struct DiagramBuilder {
    diagram: Diagram,
    /// Messages that were sent and have not arrived, oldest first.
    in_flight: BTreeMap<Key, Vec<usize>>,
    /// In-flight messages that the log identifies by number.
    numbered: BTreeMap<u32, usize>,
    /// Whether the log records arrivals.
    has_arrivals: bool,
    commit: u64,
    /// Whether the next event is the first of a run.
    begins_run: bool,
}

impl DiagramBuilder {
    /// Creates an empty diagram with one lane for each server.
    pub(crate) fn new(servers: usize) -> Self {
        let diagram = Diagram { lanes: vec![Vec::new(); servers], ..Diagram::default() };
        Self { diagram, ..Self::default() }
    }

    /// Starts a new run, discarding the in-flight messages of the previous one.
    pub(crate) fn begin_run(&mut self) {
        self.in_flight.clear();
        self.numbered.clear();
        self.commit = 0;
        self.begins_run = true;
    }

    pub(crate) fn finish(self) -> Diagram {
        self.diagram
    }

    /// Records that a server's process started, in an unknown role.
    pub(crate) fn boot(&mut self, event: &Event) {
        self.set_role(event, Role::Unknown, 0);
    }

    /// Adds the next event.
    pub(crate) fn observe(&mut self, event: &Event) {
        // The roles of the previous run end where this one begins.
        if std::mem::take(&mut self.begins_run) {
            let unknown = Stretch { from: event.into(), role: Role::Unknown, term: 0 };
            let lanes = self.diagram.lanes.iter_mut().filter(|lane| !lane.is_empty());
            lanes.for_each(|lane| lane.push(unknown));
        }
        match event.kind {
            EventKind::Sent(message) => {
                self.infer_role(event, message.content);
                self.answer(event, message);
                self.send(event, message);
            }
            EventKind::Received(message) => {
                self.has_arrivals = true;
                self.receive(event, message);
            }
            EventKind::Start { term, .. } | EventKind::Follow { term } => {
                self.set_role(event, Role::Follower, term);
            }
            EventKind::Crash => self.set_role(event, Role::Down, 0),
            EventKind::Timeout { term } => self.set_role(event, Role::Candidate, term),
            EventKind::Lead { term } => {
                self.set_role(event, Role::Leader, term);
                self.count_votes(event, term);
            }
            EventKind::Commit { index, .. } | EventKind::Apply { index, .. }
                if index > self.commit =>
            {
                self.commit = index;
                self.diagram.commits.push(event.into());
            }
            _ => {}
        }

        // A server's lane begins at its first line, even if that shows no role.
        if self.diagram.lanes[event.server.index()].is_empty() {
            self.set_role(event, Role::Unknown, event.kind.term());
        }
    }

    /// Infers the sender's role from a message in a new term, since the log may not print role
    /// changes.
    fn infer_role(&mut self, event: &Event, content: Content) {
        let lane = &self.diagram.lanes[event.server.index()];
        let (before, known) =
            lane.last().map_or((Role::Unknown, 0), |stretch| (stretch.role, stretch.term));
        let role = match content {
            Content::Vote { .. } => Role::Candidate,
            Content::Append { .. } => Role::Leader,
            Content::Other => return,
            _ => Role::Follower,
        };
        // A candidate that acknowledges entries has lost its election, even within the same term.
        let lost = before == Role::Candidate && matches!(content, Content::Ack { .. });
        let term = content.term();
        if before != Role::Down && (term > known || lost && term == known) {
            self.set_role(event, role, term);
        }
    }

    /// Begins a new stretch of the server's lane, if anything changed. Term 0 keeps the known term.
    fn set_role(&mut self, event: &Event, role: Role, term: u32) {
        let lane = &mut self.diagram.lanes[event.server.index()];
        let before = lane.last().copied();
        let term = if term == 0 { before.map_or(0, |before| before.term) } else { term };
        if before.is_none_or(|before| (before.role, before.term) != (role, term)) {
            lane.push(Stretch { from: event.into(), role, term });
        }
    }

    fn send(&mut self, event: &Event, message: EventMessage) {
        let key = key(event.server, message.peer, message.content);
        if message.id > 0 {
            self.numbered.insert(message.id, self.diagram.messages.len());
        } else {
            let in_flight = self.in_flight.entry(key).or_default();
            if in_flight.len() == MAX_IN_FLIGHT {
                in_flight.remove(0);
            }
            in_flight.push(self.diagram.messages.len());
        }
        self.diagram.messages.push(Message {
            from: event.server,
            to: message.peer,
            content: message.content,
            sent: Some(event.into()),
            received: None,
        });
    }

    fn receive(&mut self, event: &Event, message: EventMessage) {
        let EventMessage { peer, content, .. } = message;
        if let Some(sent) = self.numbered.remove(&message.id) {
            self.diagram.messages[sent].received = Some(event.into());
        } else if !self.arrive(event, key(peer, event.server, content), content.index()) {
            self.diagram.messages.push(Message {
                from: peer,
                to: event.server,
                content,
                sent: None,
                received: Some(event.into()),
            });
        }
    }

    /// Infers from a reply that its request has arrived, if the log has no arrivals.
    fn answer(&mut self, event: &Event, message: EventMessage) {
        let request = match message.content {
            Content::Grant { term } | Content::Deny { term } => Content::Vote { term, last: None },
            Content::Ack { term, index } | Content::Reject { term, index } => {
                Content::Append { term, index, is_heartbeat: false }
            }
            _ => return,
        };
        if !self.has_arrivals {
            self.arrive(event, key(message.peer, event.server, request), request.index());
        }
    }

    /// Infers from a win that the votes have arrived, if the log has no arrivals.
    fn count_votes(&mut self, event: &Event, term: u32) {
        if self.has_arrivals {
            return;
        }
        for voter in 0..self.diagram.lanes.len() {
            let grant = Content::Grant { term };
            self.arrive(event, key(Server(voter as u8), event.server, grant), 0);
        }
    }

    /// Marks an in-flight message with this key as arrived: the latest with this index, else the
    /// latest. Earlier ones with that index count as lost. Returns false if none is in flight.
    fn arrive(&mut self, event: &Event, key: Key, index: u64) -> bool {
        let Some(in_flight) = self.in_flight.get_mut(&key) else { return false };
        let messages = &mut self.diagram.messages;
        let has_index = |at: &usize| messages[*at].content.index() == index;
        let latest = in_flight.len().checked_sub(1);
        let Some(position) = in_flight.iter().rposition(has_index).or(latest) else { return false };
        let arrived = in_flight.remove(position);

        // Forget the earlier copies of this message, which were lost.
        let mut at = 0;
        in_flight.retain(|message| {
            at += 1;
            at > position || messages[*message].content.index() != index
        });
        messages[arrived].received = Some(event.into());
        true
    }
}

fn key(from: Server, to: Server, content: Content) -> Key {
    let kind = match content {
        Content::Vote { .. } => 0,
        Content::Grant { .. } => 1,
        Content::Deny { .. } => 2,
        Content::Append { .. } => 3,
        Content::Ack { .. } => 4,
        Content::Reject { .. } => 5,
        Content::Other => 6,
    };
    (from, to, kind, content.term())
}

impl From<&Event> for Point {
    fn from(event: &Event) -> Self {
        Self { at_us: event.at_us, line: event.line }
    }
}

impl Diagram {
    /// Returns the intervals in which servers led, ordered by their start.
    pub fn leader_spans(&self) -> Vec<LeaderSpan> {
        let mut spans = Vec::new();
        for (server, lane) in self.lanes.iter().enumerate() {
            for (position, stretch) in lane.iter().enumerate() {
                if stretch.role == Role::Leader {
                    let until_us = lane.get(position + 1).map(|next| next.from.at_us);
                    let Stretch { from, term, .. } = *stretch;
                    spans.push(LeaderSpan { leader: Server(server as u8), term, from, until_us });
                }
            }
        }
        spans.sort_by_key(|span| (span.from.at_us, span.from.line));
        spans
    }
}
