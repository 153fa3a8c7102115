//! What a diagram of a log needs: who was what when, and which messages went where.

use super::event::{Content, Event, EventKind, Message as Said, Server};
use super::judge::replica::Role;
use raftbank_raft::base::shared_sort;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// How many messages of one kind from one server to another may be on their way. If there are more,
/// the oldest is taken for lost.
const ON_THEIR_WAY: usize = 64;

/// A log as a picture.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Diagram {
    /// What each server was, by its number: stretches one behind the other.
    pub lanes: Vec<Vec<Stretch>>,
    /// All messages, in the order in which they are first heard of.
    pub messages: Vec<Message>,
    /// When the highest commit index rose.
    pub commits: Vec<Point>,
}

/// A moment, and the line that tells of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Point {
    pub at_us: u64,
    pub line: u32,
}

/// A time in which a server was the same. It lasts until the next begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stretch {
    pub from: Point,
    pub role: Role,
    /// The latest term that the server spoke of by then; 0 if none.
    pub term: u32,
}

/// The time in which a server led a term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeaderSpan {
    pub leader: Server,
    pub term: u32,
    pub from: Point,
    /// None if it led to the end of the log.
    pub until_us: Option<u64>,
}

/// A message. An end that the log does not tell of is loose.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    pub from: Server,
    pub to: Server,
    pub content: Content,
    pub sent: Option<Point>,
    /// When it arrived; or, if the log does not say, when its receiver answered or acted on it.
    pub received: Option<Point>,
}

/// Which messages may be the same one: sender, receiver, kind and term.
type Key = (Server, Server, u8, u32);

/// Draws a diagram event by event.
#[derive(Clone, Debug, Default)]
pub(super) struct Draft {
    diagram: Diagram,
    /// Messages that were sent and have not arrived, the oldest first.
    open: BTreeMap<Key, Vec<usize>>,
    /// The same for messages that the log numbers.
    numbered: BTreeMap<u32, usize>,
    /// The log says when messages arrive.
    tells_arrivals: bool,
    commit: u64,
    /// The next event is the first of a run.
    begins_run: bool,
}

impl Draft {
    /// A diagram of this many servers.
    pub fn new(servers: usize) -> Self {
        let diagram = Diagram { lanes: vec![Vec::new(); servers], ..Diagram::default() };
        Self { diagram, ..Self::default() }
    }

    /// What follows has nothing to do with what was.
    pub fn begin_run(&mut self) {
        self.open.clear();
        self.numbered.clear();
        self.commit = 0;
        self.begins_run = true;
    }

    pub fn finish(self) -> Diagram {
        self.diagram
    }

    /// The process of a server starts, in a role that is not known.
    pub fn boot(&mut self, event: &Event) {
        self.turn(event, Role::Unknown, 0);
    }

    /// Draws the next event.
    pub fn observe(&mut self, event: &Event) {
        let Event { server, .. } = *event;
        if std::mem::take(&mut self.begins_run) {
            let unknown = Stretch { from: event.into(), role: Role::Unknown, term: 0 };
            let lanes = self.diagram.lanes.iter_mut().filter(|lane| !lane.is_empty());
            lanes.for_each(|lane| lane.push(unknown));
        }
        match event.what {
            EventKind::Sent(message) => {
                self.infer_role(event, message.content);
                self.answer(event, message);
                self.send(event, message);
            }
            EventKind::Received(message) => {
                self.tells_arrivals = true;
                self.receive(event, message);
            }
            EventKind::Start { term, .. } | EventKind::Follow { term } => {
                self.turn(event, Role::Follower, term);
            }
            EventKind::Crash => self.turn(event, Role::Down, 0),
            EventKind::Timeout { term } => self.turn(event, Role::Candidate, term),
            EventKind::Lead { term } => {
                self.turn(event, Role::Leader, term);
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
        if self.diagram.lanes[server.place()].is_empty() {
            self.turn(event, Role::Unknown, event.what.term());
        }
    }

    /// Whoever sends this in a new term must have a role in it, though it may not print that.
    fn infer_role(&mut self, event: &Event, content: Content) {
        let lane = &self.diagram.lanes[event.server.place()];
        let (before, known) = lane.last().map_or((Role::Unknown, 0), |it| (it.role, it.term));
        let role = match content {
            Content::Vote { .. } => Role::Candidate,
            Content::Append { .. } => Role::Leader,
            Content::Other => return,
            _ => Role::Follower,
        };
        let lost = before == Role::Candidate && matches!(content, Content::Ack { .. });
        let term = content.term();
        if before != Role::Down && (term > known || lost && term == known) {
            self.turn(event, role, term);
        }
    }

    fn turn(&mut self, event: &Event, role: Role, term: u32) {
        let lane = &mut self.diagram.lanes[event.server.place()];
        let before = lane.last().copied();
        let term = if term == 0 { before.map_or(0, |before| before.term) } else { term };
        if before.is_none_or(|before| (before.role, before.term) != (role, term)) {
            lane.push(Stretch { from: event.into(), role, term });
        }
    }

    fn send(&mut self, event: &Event, message: Said) {
        let key = key(event.server, message.peer, message.content);
        if message.id > 0 {
            self.numbered.insert(message.id, self.diagram.messages.len());
        } else {
            let open = self.open.entry(key).or_default();
            if open.len() == ON_THEIR_WAY {
                open.remove(0);
            }
            open.push(self.diagram.messages.len());
        }
        self.diagram.messages.push(Message {
            from: event.server,
            to: message.peer,
            content: message.content,
            sent: Some(event.into()),
            received: None,
        });
    }

    fn receive(&mut self, event: &Event, message: Said) {
        let Said { peer, content, .. } = message;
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

    /// A server answers: so what it answers has arrived, if the log does not say when.
    fn answer(&mut self, event: &Event, message: Said) {
        let question = match message.content {
            Content::Grant { term } | Content::Deny { term } => Content::Vote { term, last: None },
            Content::Ack { term, index } | Content::Reject { term, index } => {
                Content::Append { term, index, is_heartbeat: false }
            }
            _ => return,
        };
        if !self.tells_arrivals {
            self.arrive(event, key(message.peer, event.server, question), question.index());
        }
    }

    /// A server won: so the votes for it have arrived, if the log does not say when.
    fn count_votes(&mut self, event: &Event, term: u32) {
        if self.tells_arrivals {
            return;
        }
        for voter in 0..self.diagram.lanes.len() {
            let grant = Content::Grant { term };
            self.arrive(event, key(Server(voter as u8), event.server, grant), 0);
        }
    }

    /// One of these messages arrives: the latest one of this index, else the latest. Those of the
    /// same index that were sent before are lost. False if there is none.
    fn arrive(&mut self, event: &Event, key: Key, index: u64) -> bool {
        let Some(open) = self.open.get_mut(&key) else { return false };
        let messages = &mut self.diagram.messages;
        let has_index = |at: &usize| messages[*at].content.index() == index;
        let Some(place) = open.iter().rposition(has_index).or(open.len().checked_sub(1)) else {
            return false;
        };
        let arrived = open.remove(place);
        let mut at = 0;
        open.retain(|it| {
            at += 1;
            at > place || messages[*it].content.index() != index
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
    /// Who led when, in the order in which it began.
    pub fn reigns(&self) -> Vec<LeaderSpan> {
        let mut reigns = Vec::new();
        for (server, lane) in self.lanes.iter().enumerate() {
            for (place, stretch) in lane.iter().enumerate() {
                if stretch.role == Role::Leader {
                    let until_us = lane.get(place + 1).map(|next| next.from.at_us);
                    let Stretch { from, term, .. } = *stretch;
                    reigns.push(LeaderSpan { leader: Server(server as u8), term, from, until_us });
                }
            }
        }
        shared_sort::sort_by_key(&mut reigns, |reign| (reign.from.at_us, reign.from.line));
        reigns
    }
}
