//! [`Output`], into which the format parsers write the events of one line.

use super::directory::Directory;
use super::limits::Limit;
use super::names::{MAX_NAMES, NameError, Names};
use super::time::Timestamp;
use crate::context::{Detail, Format};
use crate::event::{Content, EventKind, Message, Server};
use std::collections::BTreeMap;

/// The maximum number of Raft groups in one log.
pub(super) const MAX_GROUPS: usize = 1 << 16;

/// The Raft groups of a log. The first has no name, and is the only one in most logs.
#[derive(Clone, Debug)]
pub(crate) struct Groups {
    /// Each group's own name, with the names of its servers.
    pub names: Vec<(String, Names)>,
    pub directory: Directory,
    by_name: BTreeMap<String, usize>,
}

impl Default for Groups {
    fn default() -> Self {
        Self {
            names: vec![Default::default()],
            directory: Directory::default(),
            by_name: BTreeMap::new(),
        }
    }
}

/// A fact about a line that the later `assemble` stage needs to interpret the other lines of its
/// speaker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Cue {
    /// The speaker's own name.
    Name(String),
    /// An etcd member has applied the log that existed at its start, and has this name.
    Published(String),
    /// HashiCorp's Raft runs with pre-vote.
    PreVote,
    /// The line names a leader by the name under which Consul or Nomad announces it outside Raft.
    Gossip,
}

/// Collects the events of one line. Formats keep no state, because lines may come in any order.
///
/// A format that finds nothing just returns, and the names that it registered are discarded.
#[derive(Clone, Debug, Default)]
pub(crate) struct Output {
    pub(super) groups: Groups,
    pub(super) group: usize,
    /// The number of names that the group had before this line.
    known: usize,
    pub(super) speaker: Option<Server>,
    pub(super) time: Option<Timestamp>,
    pub(super) is_guess: bool,
    pub(super) events: Vec<(EventKind, Option<Detail>)>,
    pub(super) fault: Option<String>,
    /// The limit that kept a format from reading all of the line.
    pub(super) limit: Option<Limit>,
    pub(super) cue: Option<Cue>,
    /// The production system, such as etcd, whose format recognized the line, even if it has no
    /// event.
    pub product: Option<Format>,
}

impl Output {
    /// Assigns the line to a Raft group, such as `region 20`. Call this before naming any server.
    pub(crate) fn group(&mut self, name: &str) -> Option<()> {
        let Groups { names, by_name, .. } = &mut self.groups;
        self.group = match by_name.get(name) {
            Some(group) => *group,
            None if names.len() == MAX_GROUPS => {
                self.limit = Some(Limit::Groups);
                return None;
            }
            None => {
                by_name.insert(name.to_owned(), names.len());
                names.push((name.to_owned(), Names::default()));
                names.len() - 1
            }
        };
        self.known = self.names().len();
        Some(())
    }

    /// Returns the server with this name. If there are too many servers, notes that limit.
    pub(crate) fn server(&mut self, name: &str) -> Option<Server> {
        let server = self.names().server(name);
        if server == Err(NameError::TooMany) {
            let is_full = self.names().len() == MAX_NAMES;
            self.limit = Some(if is_full { Limit::Names } else { Limit::Servers });
        }
        server.ok()
    }

    /// Returns the server for an ID, where other lines give its address.
    pub(crate) fn server_by_id(&mut self, id: &str) -> Option<Server> {
        let server = self.names().id(id);
        if server == Err(NameError::TooMany) {
            self.limit = Some(Limit::Names);
        }
        server.ok()
    }

    /// Records `id` as an alias of `server`. The alias is kept only if the line also yields an
    /// event.
    pub(crate) fn alias(&mut self, id: &str, server: Server) {
        let Groups { names, directory, .. } = &mut self.groups;
        if let Some((_, address)) = names[self.group].1.iter().nth(server.index()) {
            directory.addresses.add(id, address);
        }
        if let Some(id) = self.server_by_id(id) {
            self.names().alias(id, server);
        }
    }

    /// Sets the server that printed the line. The default is the speaker of the other lines with
    /// the same file and prefix, or else a server named after the file or prefix.
    pub(crate) fn speaker(&mut self, name: &str) -> Option<Server> {
        self.speaker = self.server(name);
        self.speaker
    }

    pub(crate) fn directory(&mut self) -> &mut Directory {
        &mut self.groups.directory
    }

    /// Attaches a cue to the line. It is kept only if the line also yields an event.
    pub(crate) fn cue(&mut self, cue: Cue) {
        self.cue = Some(cue);
    }

    /// Overrides the time of the line.
    pub(crate) fn time(&mut self, time: Timestamp) {
        self.time = Some(time);
    }

    /// Marks the line's interpretation as uncertain, so that it cannot prove a violation.
    pub(crate) fn guess(&mut self) {
        self.is_guess = true;
    }

    /// Emits an event. A `Lead` of term 0 later gets the term of the server's earlier lines. A
    /// `Start` of term 0 means an empty disk only if its log is known to be empty.
    pub(crate) fn event(&mut self, kind: EventKind) {
        self.events.push((kind, None));
    }

    /// Emits an event with a detail, which may be optional.
    pub(crate) fn event_with(&mut self, kind: EventKind, detail: impl Into<Option<Detail>>) {
        self.events.push((kind, detail.into()));
    }

    pub(crate) fn detail(&mut self, detail: Detail) {
        self.event_with(EventKind::Note, detail);
    }

    pub(crate) fn sent(&mut self, peer: Server, content: Content) {
        self.event(EventKind::Sent(Message { peer, id: 0, content }));
    }

    pub(crate) fn received(&mut self, peer: Server, content: Content) {
        self.event(EventKind::Received(Message { peer, id: 0, content }));
    }

    /// Marks the line as malformed. The first reason is kept, and shown if no format parses the
    /// line.
    pub(crate) fn fault(&mut self, why: String) {
        self.fault.get_or_insert(why);
    }

    /// Whether the line is malformed, or beyond a limit.
    pub(crate) fn has_fault(&self) -> bool {
        self.fault.is_some() || self.limit.is_some()
    }

    pub(crate) fn has_events(&self) -> bool {
        !self.events.is_empty()
    }

    /// Undoes a format's attempt, except for its error message.
    pub(crate) fn discard(&mut self) {
        let known = self.known;
        if self.names().len() > known {
            self.names().truncate(known);
        }
        self.reset();
    }

    /// Prepares for the next line or format.
    pub(super) fn reset(&mut self) {
        self.group = 0;
        self.speaker = None;
        self.time = None;
        self.is_guess = false;
        self.known = self.names().len();
        self.cue = None;
        self.events.clear();
    }

    fn names(&mut self) -> &mut Names {
        &mut self.groups.names[self.group].1
    }
}
