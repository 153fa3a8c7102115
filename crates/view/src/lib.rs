//! A plain-data view of a Raft cluster at one instant, with queries such as "who is the leader?"
//! and "which entries are committed?".
//!
//! A simulation and a parsed log each produce a [`ClusterView`]. Each query is defined once here,
//! so that all texts and diagrams agree. A field that is `None` is unknown, and a query that
//! depends on it returns `None` or `Unknown`.
//!
//! The invariant checkers do not use this crate, so a mistake here cannot hide a violation.

mod leadership;
mod log;
mod members;
mod tally;
#[cfg(test)]
mod tests;

pub use leadership::{Authority, Contacts, Leadership, Obstacle};
pub use log::{Entry, LogView, Slot};
pub use members::CommittedMembers;
pub use tally::{Share, Tally};

use raftbank_raft::Role;
use raftbank_raft::base::{Index, Map, Membership, ServerId, Set, Term};

/// The known state of a cluster at one instant.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClusterView {
    /// The servers, ordered by id.
    pub servers: Vec<ServerView>,
    pub committed_members: Option<CommittedMembers>,
    /// Links by sender and receiver. Those that are not listed work normally.
    pub faulty_links: Option<Map<(ServerId, ServerId), LinkFault>>,
    /// The entries that an observer saw committed, even if no server knows that now.
    pub observed_commits: LogView,
    /// The messages that are known to be in flight.
    pub messages: Vec<MessageView>,
}

/// The known state of one server.
#[derive(Clone, Debug, PartialEq)]
pub struct ServerView {
    pub id: ServerId,
    /// Its name in the source. It may be any text, so escape it.
    pub name: String,
    pub status: Option<Status>,
    /// The role, or `None` on a server that is down.
    pub role: Option<Role>,
    pub term: Option<Term>,
    /// The candidate that it is known to have voted for in its term.
    pub vote: Option<ServerId>,
    /// The leader that it follows. `Some(None)` means that it knows of none.
    pub leader: Option<Option<ServerId>>,
    /// The votes that it has received, while it campaigns.
    pub votes: Set<ServerId>,
    /// The latest membership in its log.
    pub members: Option<Membership>,
    pub commit: Option<Index>,
    pub log: LogView,
    /// Whether it is known to have lost entries. It then does not campaign, and votes only as
    /// `vote_threshold` allows.
    pub abstains: bool,
    /// The earliest log end for which it votes while it abstains. `None` if it grants no votes.
    pub vote_threshold: Option<(Term, Index)>,
    /// A leader's match index and next index for each follower.
    pub progress: Map<ServerId, (Index, Index)>,
}

/// Whether a server is up, and if not, why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    Running,
    /// Keeps its state, but neither sends nor replies.
    Paused,
    Down,
    /// Down because its disk is full.
    DiskFull,
    /// Down because its disk is damaged, at this entry if the damage is in the log.
    Unreadable(Option<Index>),
}

/// A fault of one direction of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkFault {
    Cut,
    /// The link has its own delay or loss rate.
    Degraded,
}

/// A message in flight.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MessageView {
    pub id: u64,
    pub from: Party,
    pub to: Party,
    pub kind: MessageKind,
    /// The fraction of its journey that it has completed, from 0 to 1.
    pub progress: f64,
}

/// The sender or receiver of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Party {
    Server(ServerId),
    /// A client, by its number.
    Client(u8),
}

/// The kind of a message, in as much detail as a diagram shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    /// Entries or a snapshot, with the term and index of the last entry.
    Entries(Term, Index),
    /// An acknowledgement of newly stored entries, for the leader of this term.
    Stored(Term),
    VoteRequest,
    VoteGranted,
    VoteRefused,
    /// The reply to an append that was not accepted.
    Rejection,
    Heartbeat,
    HeartbeatReply,
    ClientRequest,
    ClientReply,
}

impl ClusterView {
    pub fn server(&self, id: ServerId) -> Option<&ServerView> {
        self.servers.iter().find(|server| server.id == id)
    }

    /// Iterates over the servers that are known to be up, including paused ones.
    pub fn up(&self) -> impl Iterator<Item = &ServerView> {
        self.servers.iter().filter(|server| server.is_up())
    }

    /// Whether a server is known to be up and not paused.
    pub fn is_running(&self, id: ServerId) -> bool {
        self.server(id).is_some_and(|server| server.status == Some(Status::Running))
    }
}

impl ServerView {
    /// Creates a server of which only the name is known.
    pub fn new(id: ServerId, name: String) -> Self {
        Self {
            id,
            name,
            status: None,
            role: None,
            term: None,
            vote: None,
            leader: None,
            votes: Set::new(),
            members: None,
            commit: None,
            log: LogView::default(),
            abstains: false,
            vote_threshold: None,
            progress: Map::new(),
        }
    }

    /// Whether lost entries keep it from voting for this candidate.
    pub fn withholds_vote_from(&self, candidate: &Self) -> bool {
        let end = candidate.log.last_term.zip(candidate.log.last);
        self.abstains && self.vote_threshold.is_none_or(|threshold| end < Some(threshold))
    }

    pub fn is_up(&self) -> bool {
        matches!(self.status, Some(Status::Running | Status::Paused))
    }
}

impl MessageView {
    pub fn new(id: u64, from: Party, to: Party, kind: MessageKind, progress: f64) -> Self {
        Self { id, from, to, kind, progress }
    }
}
