//! Where a format puts what a line says.

use super::names::{NameError, Names};
use super::time::Timestamp;
use crate::context::Detail;
use crate::event::{Content, EventKind, Message, Server};
use std::collections::BTreeMap;

/// The most Raft groups in one log.
const MAX_GROUPS: usize = 1 << 16;

/// The Raft groups of a log. The first has no name, and is the only one in most logs.
#[derive(Clone, Debug)]
pub(crate) struct Groups {
    pub names: Vec<(String, Names)>,
    by_name: BTreeMap<String, usize>,
}

impl Default for Groups {
    fn default() -> Self {
        Self { names: vec![Default::default()], by_name: BTreeMap::new() }
    }
}

/// Collects the events of one line. Formats keep no state, because lines may come in any order.
///
/// A format that finds nothing just returns: the names that it asked for are forgotten.
#[derive(Clone, Debug, Default)]
pub(crate) struct Output {
    pub(super) groups: Groups,
    pub(super) group: usize,
    /// How many names the group had before this line.
    known: usize,
    pub(super) speaker: Option<Server>,
    pub(super) time: Option<Timestamp>,
    pub(super) is_guess: bool,
    pub(super) events: Vec<(EventKind, Option<Detail>)>,
    pub(super) fault: Option<String>,
}

impl Output {
    /// The line is about this Raft group, such as `region 20`. Call it before naming servers.
    pub fn group(&mut self, name: &str) -> Option<()> {
        let Groups { names, by_name } = &mut self.groups;
        self.group = match by_name.get(name) {
            Some(group) => *group,
            None if names.len() == MAX_GROUPS => return None,
            None => {
                by_name.insert(name.to_owned(), names.len());
                names.push((name.to_owned(), Names::default()));
                names.len() - 1
            }
        };
        self.known = self.names().len();
        Some(())
    }

    /// The server of this name. If there are too many, that becomes the line's fault.
    pub fn server(&mut self, name: &str) -> Option<Server> {
        let server = self.names().server(name);
        if server == Err(NameError::TooMany) {
            let most = super::names::MAX_SERVERS;
            self.fault(format!("it names another server, but {most} servers are the most"));
        }
        server.ok()
    }

    /// A server that the line names by its ID, where other lines give its address.
    pub fn server_by_id(&mut self, id: &str) -> Option<Server> {
        self.names().id(id).ok()
    }

    /// This ID belongs to that server. The line needs an event too.
    pub fn alias(&mut self, id: &str, server: Server) {
        if let Some(id) = self.server_by_id(id) {
            self.names().alias(id, server);
        }
    }

    /// Who printed the line. Without one, it is whoever prints the other lines of the same file and
    /// prefix, or else a server with the name of that.
    pub fn speaker(&mut self, name: &str) -> Option<Server> {
        self.speaker = self.server(name);
        self.speaker
    }

    /// Overrides the time of the line.
    pub fn time(&mut self, time: Timestamp) {
        self.time = Some(time);
    }

    /// The line may mean something else, so no accusation may rest on it.
    pub fn guess(&mut self) {
        self.is_guess = true;
    }

    /// A `Lead` of term 0 gets the term of the server's earlier lines. A `Start` of term 0 means an
    /// empty disk only if its log is known to be empty.
    pub fn event(&mut self, what: EventKind) {
        self.events.push((what, None));
    }

    pub fn event_with(&mut self, what: EventKind, detail: Detail) {
        self.events.push((what, Some(detail)));
    }

    pub fn detail(&mut self, detail: Detail) {
        self.event_with(EventKind::Note, detail);
    }

    pub fn sent(&mut self, peer: Server, content: Content) {
        self.event(EventKind::Sent(Message { peer, id: 0, content }));
    }

    pub fn received(&mut self, peer: Server, content: Content) {
        self.event(EventKind::Received(Message { peer, id: 0, content }));
    }

    /// The line almost says something. The first reason is kept, and shown if no format reads it.
    pub fn fault(&mut self, why: String) {
        self.fault.get_or_insert(why);
    }

    pub fn has_fault(&self) -> bool {
        self.fault.is_some()
    }

    pub fn has_events(&self) -> bool {
        !self.events.is_empty()
    }

    /// Undoes a format's attempt, except for its fault.
    pub fn discard(&mut self) {
        let known = self.known;
        if self.names().len() > known {
            self.names().truncate(known);
        }
        self.reset();
    }

    /// Prepares for the next line or format.
    pub(super) fn reset(&mut self) {
        (self.group, self.speaker, self.time, self.is_guess) = (0, None, None, false);
        self.known = self.names().len();
        self.events.clear();
    }

    fn names(&mut self) -> &mut Names {
        &mut self.groups.names[self.group].1
    }
}
