//! One moment of any Raft cluster as plain data, and the questions that people ask about it.
//!
//! A simulation and a parsed log each produce a [`ClusterView`]. Every question has one definition
//! here, so whatever puts the answers into words or pictures agrees. A field that is `None` is unknown,
//! and a question that depends on it answers `None` or `Unknown`.
//!
//! The safety checks do not use this crate, so a mistake here cannot hide a violation.

mod leadership;
mod log;
mod tally;
#[cfg(test)]
mod tests;

pub use leadership::{Authority, Leadership, Obstacle};
pub use log::{Entry, LogView, Slot};
pub use tally::{Share, Tally};

use raftbank_raft::Role;
use raftbank_raft::base::{Index, Map, Membership, ServerId, Set, Term};

#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct ClusterView {
    /// In the order of their ids.
    pub servers: Vec<ServerView>,
    /// The first membership.
    pub founders: Option<Membership>,
    /// Links by sender and receiver. Those that are not listed work normally.
    pub faulty_links: Option<Map<(ServerId, ServerId), LinkFault>>,
    /// What an observer saw committed, even if no server knows it now.
    pub observed_commits: LogView,
    /// The messages that are known to be in flight.
    pub messages: Vec<MessageView>,
}

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct ServerView {
    pub id: ServerId,
    /// Its name in the source. It may be any text, so escape it.
    pub name: String,
    pub status: Option<Status>,
    /// A server that is down has none.
    pub role: Option<Role>,
    pub term: Option<Term>,
    /// Whom it is known to have voted for in its term.
    pub vote: Option<ServerId>,
    /// Whom it follows. `Some(None)` means that it knows no leader.
    pub leader: Option<Option<ServerId>>,
    /// The votes that it has received, while it campaigns.
    pub votes: Set<ServerId>,
    /// The latest membership in its log.
    pub members: Option<Membership>,
    pub commit: Option<Index>,
    pub log: LogView,
    /// True if it is known to have lost entries. It does not campaign, and votes only as
    /// `vote_threshold` says.
    pub abstains: bool,
    /// The earliest end of a log that gets its vote while it abstains. `None` if no log does.
    pub vote_threshold: Option<(Term, Index)>,
    /// A leader's match index and next index for each follower.
    pub progress: Map<ServerId, (Index, Index)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Status {
    Running,
    /// It keeps its state, but neither sends nor answers.
    Paused,
    Down,
    /// Down because its disk is full.
    DiskFull,
    /// Down because its disk is damaged, at this entry if the damage is in the log.
    Unreadable(Option<Index>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LinkFault {
    Cut,
    /// It has a delay or a loss of its own.
    Degraded,
}

#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct MessageView {
    pub id: u64,
    pub from: Party,
    pub to: Party,
    pub kind: MessageKind,
    /// How far it has travelled, from 0 to 1.
    pub progress: f64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Party {
    Server(ServerId),
    /// A client, by its number.
    Client(u8),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum MessageKind {
    /// Entries or a snapshot, with the term and index of the last entry.
    Entries(Term, Index),
    /// Tells the leader of this term about newly stored entries.
    Stored(Term),
    VoteRequest,
    VoteReply,
    Heartbeat,
    HeartbeatReply,
    ClientRequest,
    ClientReply,
}

impl ClusterView {
    pub fn server(&self, id: ServerId) -> Option<&ServerView> {
        self.servers.iter().find(|server| server.id == id)
    }

    /// The servers that are known to be up, including paused ones.
    pub fn up(&self) -> impl Iterator<Item = &ServerView> {
        self.servers.iter().filter(|server| server.is_up())
    }

    /// Whether a server is known to be up and not paused.
    pub fn is_running(&self, id: ServerId) -> bool {
        self.server(id).is_some_and(|server| server.status == Some(Status::Running))
    }
}

impl ServerView {
    /// A server of which only the name is known.
    pub fn new(id: ServerId, name: String) -> Self {
        let (status, role, term, vote, leader, votes, members, commit, log, abstains, progress) =
            Default::default();
        Self {
            id,
            name,
            status,
            role,
            term,
            vote,
            leader,
            votes,
            members,
            commit,
            log,
            abstains,
            vote_threshold: None,
            progress,
        }
    }

    /// True if a loss of entries keeps it from voting for this candidate.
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
