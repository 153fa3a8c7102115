//! Per-event metadata that does not fit in an [`Event`]: the line's format, the server's own
//! timestamp, and the details that a diagnosis needs.

use crate::event::{Event, EventKind, Position, Server};
pub(crate) use crate::read::error_text::Failure;
use crate::read::time::Timestamp;
use serde::{Deserialize, Serialize};

/// Metadata for the event at the same position of [`Log::events`](crate::Log::events). The event's
/// *speaker* is the server that printed its line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Context {
    pub format: Format,
    pub detail: Option<Detail>,
    /// The time as the server printed it. `Event::at_us` is on the merged timeline instead.
    pub time: Option<Timestamp>,
    /// Whether the speaker, the term or the meaning was inferred. Such an event never proves a
    /// violation.
    pub is_guess: bool,
    /// Whether lines of this server may be missing before this one, because its clock jumped back
    /// or a new file began.
    pub(crate) follows_gap: bool,
    /// The byte range of the message in the line, after colour codes are removed. Empty if unknown.
    pub(crate) message: (u16, u16),
    /// The kind of error, if the event is a [`Detail::Unreachable`] whose line gives one.
    pub(crate) failure: Option<Failure>,
}

impl Context {
    /// Whether the event's line is [exact](Format::is_exact).
    pub(crate) fn is_exact(&self) -> bool {
        self.format.is_exact(self.is_guess)
    }

    /// Returns the event's speaker and every server that the event mentions.
    pub(crate) fn named(&self, event: &Event) -> Servers {
        let mut servers = match self.detail {
            Some(Detail::Members(members)) => members,
            detail => detail.and_then(Detail::peer).into_iter().collect(),
        };
        servers.extend(event.kind.peer());
        servers.insert(event.server);
        servers
    }

    /// Returns a term that the event's speaker has reached, or 0 if the event shows none.
    pub(crate) fn own_term(&self, event: &Event) -> u32 {
        let stated = self.detail.map_or(0, Detail::own_term);
        if matches!(event.kind, EventKind::Received(_)) {
            stated
        } else {
            event.kind.term().max(stated)
        }
    }
}

/// The syntax of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Format {
    /// Raftbank's own line format: `000412 VOTE S1 -> S2 term=4`.
    Own,
    /// The output of `raftbank run --trace`.
    Trace,
    /// A user-defined [`Pattern`](crate::Pattern).
    Pattern,
    /// Free text, such as a student's debug output.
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

    /// Whether this is a production system's format: users cannot change what is printed, and each
    /// server has its own process.
    pub fn is_production(self) -> bool {
        matches!(self, Self::Etcd | Self::HashiCorp | Self::RaftRs | Self::Kraft)
    }

    /// Whether a line of this format has a fixed meaning, so that it can show that an invariant holds.
    /// A line of Raftbank's or of a pattern that takes a guess is no better than free text.
    pub(crate) fn is_exact(self, is_guess: bool) -> bool {
        match self {
            Self::Prose => false,
            Self::Own | Self::Pattern => !is_guess,
            _ => true,
        }
    }

    /// Whether servers print a term or a vote before they persist it.
    pub(crate) fn prints_before_saving(self) -> bool {
        matches!(self, Self::Etcd | Self::EtcdTrace | Self::RaftRs)
    }
}

/// A fact for which [`EventKind`] has no variant. Its event is an `EventKind::Note` unless stated
/// otherwise. A term of 0 is unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Detail {
    /// The server's current term. It may come with any event, such as a commit.
    Term(u32),
    /// The end of the server's own log. It may come with any event, such as a vote.
    LogEnd(Position),
    /// The server starts a pre-vote round, and stays in this term.
    PreCandidate {
        term: u32,
    },
    PreVoteRequest {
        to: Server,
    },
    /// The server answers a pre-vote request. `refusal` is `None` if it grants it.
    PreVoteAnswer {
        to: Option<Server>,
        refusal: Option<Refusal>,
    },
    PreVoteAnswerReceived {
        from: Server,
        is_granted: bool,
    },
    /// The server refuses or ignores a vote request. Comes with the `Deny` event if there is one.
    Refused {
        candidate: Option<Server>,
        reason: Refusal,
    },
    /// The server learned who the leader is.
    LeaderIs {
        leader: Server,
        term: u32,
    },
    /// The server no longer has a leader: the heartbeats stopped, or a new term began.
    LostLeader {
        leader: Option<Server>,
    },
    /// The leader stepped down because no majority answered.
    QuorumLost,
    /// The server saw a higher term.
    HigherTerm {
        from: Option<Server>,
        term: u32,
    },
    /// A deliberate leadership transfer.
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
    /// The number of votes needed to win an election.
    Quorum(u8),
    /// A hash of the ID of the server's cluster.
    Cluster(u64),
    /// The server contacted a peer of another cluster.
    ClusterMismatch,
    /// The server cannot start an election, because it is not a voter or knows no peers.
    NotAVoter,
    /// The server found that entries it should have are gone.
    DataLoss,
    /// The server reported late heartbeats or a missed tick.
    Slow,
    /// A requested shutdown. Comes with an `EventKind::Crash`.
    Shutdown,
    /// A fatal error. Comes with an `EventKind::Crash`.
    Panic,
    /// The line comes from a server of an earlier test, and is ignored.
    Straggler,
    /// `raftbank test` started the server's process. Its Raft state is unknown.
    Boot,
    /// `raftbank test` cut the one-way link from this server to `to`. The next two variants degrade
    /// and restore it.
    LinkCut {
        to: Server,
    },
    LinkDegraded {
        to: Server,
    },
    LinkMended {
        to: Server,
    },
    /// The server's message with this number was lost.
    Lost {
        message: u32,
    },
    /// A client sends the server a request.
    Request {
        client: u32,
    },
    /// The server answers a client.
    Answer {
        client: u32,
    },
    /// The first line of a new process. Its Raft starts later, if at all.
    Launch,
    /// A line that only shows that the process was running: the first or last of a file, or the
    /// last before a launch.
    Alive,
    /// The server begins to shut down, and its Raft is still running.
    ShutdownBegan,
    /// Vault is sealed. Its Raft stops, although the process may go on.
    Sealed,
    /// The leader was asked to step down.
    StepDown,
    DiskFull,
    /// etcd's database has reached its quota, so the whole cluster refuses writes.
    QuotaExceeded,
    QuotaCleared,
    /// The server could not write its log, vote or snapshot.
    StorageFailure,
    SlowDisk,
    /// Committed entries took long to apply.
    SlowApply,
    /// A read took long, which also happens while there is no leader.
    SlowRead,
    ClockDrift {
        peer: Server,
    },
    /// A voter or a learner joined a running cluster.
    MemberAdded {
        member: Server,
    },
    MemberRemoved {
        member: Server,
    },
    /// The server learned that it was removed from the cluster.
    Removed,
    /// The server's election or pre-vote timed out without an answer from this voter.
    Unanswered {
        peer: Server,
    },
    /// The configured election timeout.
    ElectionTimeout {
        ms: u32,
    },
    /// The server cannot start an election until it has applied a configuration change.
    CampaignBlocked,
    /// The server could not send a snapshot to `peer`, or without one, could not install it.
    SnapshotFailed {
        peer: Option<Server>,
    },
    /// A leader sent the server an entry that differs from the one it has committed at `index`.
    CommittedConflict {
        index: u64,
    },
    /// The leader found that a majority no longer has all committed entries: a voter lost data, or
    /// the voters changed.
    VoterFellBack,
    /// etcd found that the members' data differs. Every member prints this alarm.
    CorruptionAlarm,
}

/// The reason why a server refused its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Refusal {
    AlreadyVoted,
    OutdatedLog,
    StaleTerm,
    /// The voter is still in contact with a leader.
    HasLeader,
    /// The candidate is not a voter in the refusing server's configuration.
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
        let end = (u64::BITS - self.0.leading_zeros()) as u8;
        (0..end).map(Server).filter(move |server| self.contains(*server))
    }
}

impl Extend<Server> for Servers {
    fn extend<T: IntoIterator<Item = Server>>(&mut self, servers: T) {
        servers.into_iter().for_each(|server| self.insert(server));
    }
}

impl From<Server> for Servers {
    fn from(server: Server) -> Self {
        Self::from_iter([server])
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
    /// Returns the speaker's own term, or 0 if the detail has none.
    pub(crate) fn own_term(self) -> u32 {
        match self {
            Self::Term(term) | Self::PreCandidate { term } | Self::LeaderIs { term, .. } => term,
            _ => 0,
        }
    }

    /// Returns the other server that the detail mentions.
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
            | Self::MemberAdded { member: peer }
            | Self::MemberRemoved { member: peer }
            | Self::ClockDrift { peer }
            | Self::Unanswered { peer }
            | Self::Unreachable { peer }
            | Self::Reachable { peer } => Some(peer),
            Self::PreVoteAnswer { to: peer, .. }
            | Self::Refused { candidate: peer, .. }
            | Self::LostLeader { leader: peer }
            | Self::HigherTerm { from: peer, .. }
            | Self::SnapshotFailed { peer }
            | Self::Transfer { to: peer } => peer.as_mut(),
            _ => None,
        }
    }
}
