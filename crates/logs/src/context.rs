//! What a line says beyond its [`Event`]: the format, the server's own clock, and the
//! details that a diagnosis needs.

use crate::event::{Event, EventKind, Position, Server};
use crate::read::time::Timestamp;
use serde::{Deserialize, Serialize};

/// Accompanies the event at the same position of [`Log::events`](crate::Log::events).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Context {
    pub format: Format,
    pub detail: Option<Detail>,
    /// The time as the server printed it. `Event::at_us` is on the merged timeline instead.
    pub time: Option<Timestamp>,
    /// The speaker, the term or the meaning was inferred. No accusation rests on such an event.
    pub is_guess: bool,
    /// Lines of this server may be missing before this one: its clock jumped back, or a file began.
    pub(crate) follows_gap: bool,
    /// Where the message stands in the line without colours, in bytes. Empty if that is not known.
    pub(crate) message: (u16, u16),
}

impl Context {
    /// The speaker of its event, and all that it names.
    pub(crate) fn named(&self, event: &Event) -> Servers {
        let mut servers = match self.detail {
            Some(Detail::Members(members)) => members,
            detail => detail.and_then(Detail::peer).into_iter().collect(),
        };
        servers.extend(event.what.peer());
        servers.insert(event.server);
        servers
    }

    /// A term that the speaker of its event has reached, or 0.
    pub fn own_term(&self, event: &Event) -> u32 {
        let stated = self.detail.map_or(0, Detail::own_term);
        if matches!(event.what, EventKind::Received(_)) {
            stated
        } else {
            event.what.term().max(stated)
        }
    }
}

/// The syntax of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Format {
    /// `000412 VOTE S1 -> S2 term=4`.
    Own,
    /// What `raftbank run --trace` prints.
    Trace,
    /// A pattern that the user gave.
    Pattern,
    /// A student's debug output.
    Prose,
    Etcd,
    EtcdTrace,
    HashiCorp,
    RaftRs,
    Kraft,
}

impl Format {
    pub fn name(self) -> &'static str {
        match self {
            Self::Own => "Raftbank",
            Self::Trace => "Raftbank trace",
            Self::Pattern => "your pattern",
            Self::Prose => "free text",
            Self::Etcd => "etcd",
            Self::EtcdTrace => "etcd state trace",
            Self::HashiCorp => "HashiCorp Raft",
            Self::RaftRs => "raft-rs",
            Self::Kraft => "KRaft",
        }
    }

    /// True if users cannot change what is printed, and each server has a process of its own.
    pub fn is_production(self) -> bool {
        matches!(self, Self::Etcd | Self::HashiCorp | Self::RaftRs | Self::Kraft)
    }

    /// True if servers print a term or a vote before it is on their disk.
    pub(crate) fn prints_before_saving(self) -> bool {
        matches!(self, Self::Etcd | Self::EtcdTrace | Self::RaftRs)
    }
}

/// What [`EventKind`] has no variant for. It comes with a `EventKind::Note` unless stated
/// otherwise. A term of 0 is unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Detail {
    /// The server's current term. It may come with any event, such as a commit.
    Term(u32),
    /// Where the server's own log ends. It may come with any event, such as a vote.
    LogEnd(Position),
    /// It begins a round of pre-votes, and stays in this term.
    PreCandidate {
        term: u32,
    },
    PreVoteRequest {
        to: Server,
    },
    /// It answers a pre-vote. `refusal` is `None` if it says yes.
    PreVoteAnswer {
        to: Option<Server>,
        refusal: Option<Refusal>,
    },
    PreVoteAnswerReceived {
        from: Server,
        is_granted: bool,
    },
    /// It refuses or ignores a vote request. It comes with the `Deny` if there is one.
    Refused {
        candidate: Option<Server>,
        reason: Refusal,
    },
    /// It learned who leads.
    LeaderIs {
        leader: Server,
        term: u32,
    },
    /// It no longer has a leader: the heartbeats stopped, or a new term began.
    LostLeader {
        leader: Option<Server>,
    },
    /// It led, and stepped down because no majority answered.
    QuorumLost,
    /// It heard of a higher term.
    HigherTerm {
        from: Option<Server>,
        term: u32,
    },
    /// Leadership is handed over on purpose.
    Transfer {
        to: Option<Server>,
    },
    Unreachable {
        peer: Server,
    },
    Reachable {
        peer: Server,
    },
    /// The voters, as this server knows them.
    Members(Servers),
    /// How many votes it needs to win.
    Quorum(u8),
    /// A hash of the ID of the cluster that it belongs to.
    Cluster(u64),
    /// It met a peer of another cluster.
    ClusterMismatch,
    /// It is no voter, or knows no peers, so it does not stand for election.
    NotAVoter,
    /// It found that entries it should have are gone.
    DataLoss,
    /// Its disk or its heartbeats were late.
    Slow,
    /// It stops on request. It comes with a `EventKind::Crash`.
    Shutdown,
    /// It stops on an error. It comes with a `EventKind::Crash`.
    Panic,
    /// The line comes from a server of an earlier test, and is left out.
    Straggler,
    /// `raftbank test` starts its process, and knows nothing of its Raft.
    Boot,
    /// `raftbank test` changes its link to a server, in that direction.
    LinkCut {
        to: Server,
    },
    LinkDegraded {
        to: Server,
    },
    LinkMended {
        to: Server,
    },
    /// Its message of this number did not arrive.
    Lost {
        message: u32,
    },
    /// A client sends it a request.
    Request {
        client: u32,
    },
    /// It answers a client.
    Answer {
        client: u32,
    },
}

/// Why a server did not give its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Refusal {
    AlreadyVoted,
    OutdatedLog,
    StaleTerm,
    /// It still hears from a leader.
    HasLeader,
    /// The candidate is no voter in its configuration.
    NotAMember,
    Unstated,
}

/// A set of servers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Servers(u64);

impl Servers {
    pub fn insert(&mut self, server: Server) {
        self.0 |= 1 << server.0;
    }

    pub(crate) fn set(&mut self, server: Server, is_in: bool) {
        self.0 = self.0 & !(1 << server.0) | u64::from(is_in) << server.0;
    }

    pub fn contains(self, server: Server) -> bool {
        self.0 >> server.0 & 1 == 1
    }

    pub fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub fn is_subset(self, other: Self) -> bool {
        self.0 & !other.0 == 0
    }

    pub fn iter(self) -> impl Iterator<Item = Server> {
        (0..(u64::BITS - self.0.leading_zeros()) as u8)
            .map(Server)
            .filter(move |it| self.contains(*it))
    }
}

impl Extend<Server> for Servers {
    fn extend<T: IntoIterator<Item = Server>>(&mut self, servers: T) {
        servers.into_iter().for_each(|server| self.insert(server));
    }
}

impl FromIterator<Server> for Servers {
    fn from_iter<T: IntoIterator<Item = Server>>(servers: T) -> Self {
        let mut set = Self::default();
        set.extend(servers);
        set
    }
}

impl Detail {
    /// The speaker's own term, or 0.
    pub fn own_term(self) -> u32 {
        match self {
            Self::Term(term) | Self::PreCandidate { term } | Self::LeaderIs { term, .. } => term,
            _ => 0,
        }
    }

    /// The other server that it names.
    pub fn peer(mut self) -> Option<Server> {
        self.peer_mut().copied()
    }

    pub(crate) fn peer_mut(&mut self) -> Option<&mut Server> {
        match self {
            Self::PreVoteRequest { to: peer }
            | Self::PreVoteAnswerReceived { from: peer, .. }
            | Self::LeaderIs { leader: peer, .. }
            | Self::LinkCut { to: peer }
            | Self::LinkDegraded { to: peer }
            | Self::LinkMended { to: peer }
            | Self::Unreachable { peer }
            | Self::Reachable { peer } => Some(peer),
            Self::PreVoteAnswer { to: peer, .. }
            | Self::Refused { candidate: peer, .. }
            | Self::LostLeader { leader: peer }
            | Self::HigherTerm { from: peer, .. }
            | Self::Transfer { to: peer } => peer.as_mut(),
            _ => None,
        }
    }
}
