//! Facts about a balance check at a server, and their wording.
//!
//! Other modules find a fact and its evidence in the trace. Its `reason` method only puts it into
//! words, so that a sentence cannot claim more than was found.

use crate::Reason;
use crate::words::{timestamp, took};
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{Endpoint, ServerId, Span, Term, Time};
use raftbank_raft::{ReadIndex, Round};
use raftbank_sim::trace::Event;

#[derive(Debug)]
pub(crate) enum ReadFact<'a> {
    /// A server dropped the balance check without a reply.
    Lost { id: RequestId, server: ServerId, loss: ReadLoss<'a> },
    /// A server became a candidate in the event `candidacy`, because its leader asked it to.
    HandedOver { from: Endpoint, to: ServerId, term: Term, candidacy: &'a Event },
    /// A server with a damaged log relayed the balance check in the event `relayed`.
    Relayed { id: RequestId, server: ServerId, to: ServerId, relayed: &'a Event },
    /// A server holds this output back now, until its disk has synced.
    Unsent { server: ServerId, output: HeldOutput<'a> },
    /// The balance check spent this whole phase at a server. Worded as a label in the timeline of
    /// the request.
    Leg { id: RequestId, server: ServerId, phase: Phase<'a> },
    /// The balance check entered this phase at a server.
    Waited { id: RequestId, server: ServerId, phase: Phase<'a> },
}

/// The way in which a server lost a balance check.
#[derive(Clone, Copy, Debug)]
pub(crate) enum ReadLoss<'a> {
    /// The server had it when it went down in this event.
    WentDown(&'a Event),
    /// The request arrived in this event, at a server without a leader and with a full queue.
    NoRoom(&'a Event),
    /// The server's role or term changed while `leader`, which may be the server itself, had not
    /// confirmed the read.
    Aborted { change: &'a Event, how: RoleChange, leader: ServerId },
    /// The read was still unanswered `timeout` after it started, by the server's own clock.
    TimedOut { started: &'a Event, timeout: Span },
}

/// A change of a server's state that aborts its unconfirmed reads.
#[derive(Clone, Copy, Debug)]
pub(crate) enum RoleChange {
    LaterTerm(Term),
    /// A leader became a follower within its term.
    SteppedDown,
    PreVote,
    Candidacy(Term),
}

/// Output that a balance check needs.
#[derive(Clone, Copy, Debug)]
pub(crate) enum HeldOutput<'a> {
    /// A follower's first request for a read index.
    Request { leader: ServerId, request: ReadIndex },
    /// The leader's reply to the read-index request that arrived in `arrival`.
    Reply { follower: ServerId, request: ReadIndex, arrival: &'a Event },
    /// The leader's heartbeats of this round.
    Heartbeats { term: Term, round: Round },
    /// A voter's reply to the heartbeat that arrived in `arrival`.
    Acknowledgement { leader: ServerId, term: Term, round: Round, arrival: &'a Event },
    /// The answer to the client.
    Answer,
}

/// A period in which a balance check waited for one thing.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Phase<'a> {
    pub awaited: Awaited,
    pub from: &'a Event,
    /// `None` if no event has ended it.
    pub until: Option<&'a Event>,
}

/// The reason why a balance check is waiting at a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Awaited {
    /// The server knows no leader.
    Leader,
    /// This new leader has not committed a block of its own term.
    OwnCommit(ServerId),
    /// This server holds its output back until its disk has synced.
    Disk(ServerId),
    /// The server leads, and needs a majority to acknowledge its heartbeats.
    Majority,
    /// The server follows this leader, and needs a read index from it.
    ReadIndex(ServerId),
    /// The server has a read index, and must apply the blocks up to it.
    Blocks,
}

impl ReadFact<'_> {
    pub(super) fn reason(&self, _now: Time) -> Reason {
        match *self {
            Self::Lost { server, loss, .. } => loss.sentence(server),
            Self::HandedOver { from, to, term, candidacy } => Reason::new(format!(
                "{from} was transferring leadership to {to}, which started the election of term \
                 {term} at {}.",
                timestamp(candidacy.at)
            ))
            .citing([candidacy]),
            Self::Relayed { server, to, relayed, .. } => Reason::new(format!(
                "{server} forwarded it to {to} at {}: a server whose log is damaged answers no \
                 balance check itself.",
                timestamp(relayed.at)
            ))
            .citing([relayed]),
            Self::Unsent { server, output } => output.sentence(server),
            Self::Leg { server, phase, .. } => Reason::new(phase.awaited.leg(server)),
            Self::Waited { server, phase, .. } => Reason::new(format!(
                "From {} it waited for {}.",
                timestamp(phase.from.at),
                phase.awaited.noun(server)
            ))
            .citing([phase.from]),
        }
    }
}

impl<'a> ReadLoss<'a> {
    /// Returns the event that shows the loss.
    pub(crate) fn evidence(self) -> &'a Event {
        match self {
            Self::WentDown(event)
            | Self::NoRoom(event)
            | Self::Aborted { change: event, .. }
            | Self::TimedOut { started: event, .. } => event,
        }
    }

    /// Words the loss as the reason why an attempt failed.
    pub(super) fn clause(self, server: ServerId) -> String {
        match self {
            Self::WentDown(_) => format!("{server} went down"),
            Self::NoRoom(_) => format!("{server} knew no leader and had no room to keep it"),
            Self::Aborted { how, .. } => format!("{server} dropped it when it {}", how.predicate()),
            Self::TimedOut { .. } => format!("it timed out at {server}"),
        }
    }

    fn sentence(self, server: ServerId) -> Reason {
        let at = timestamp(self.evidence().at);
        let text = match self {
            Self::WentDown(_) => format!(
                "{server} had it when it went down at {at}, and a balance check is kept only in \
                 memory."
            ),
            Self::NoRoom(_) => {
                format!("{server} got it at {at}, but knew no leader and had no room to keep it.")
            }
            Self::Aborted { how, leader, .. } => {
                let missing = if leader == server {
                    "No majority had confirmed the read yet".to_owned()
                } else {
                    format!("No read index had come from its leader {leader} yet")
                };
                format!("{server} dropped it at {at}, when it {}. {missing}.", how.predicate())
            }
            Self::TimedOut { timeout, .. } => format!(
                "{server} started the read at {at}, and dropped it when it timed out after {}.",
                took(timeout)
            ),
        };
        Reason::new(text).citing([self.evidence()])
    }
}

impl RoleChange {
    fn predicate(self) -> String {
        match self {
            Self::LaterTerm(term) => format!("entered term {term}"),
            Self::SteppedDown => "stepped down as leader".to_owned(),
            Self::PreVote => "started a pre-vote".to_owned(),
            Self::Candidacy(term) => format!("became a candidate in term {term}"),
        }
    }
}

impl HeldOutput<'_> {
    fn sentence(self, server: ServerId) -> Reason {
        let (subject, arrival) = match self {
            Self::Request { leader, .. } => (format!("read-index request to {leader} waits"), None),
            Self::Reply { follower, arrival, .. } => {
                (format!("reply to {follower} waits"), Some(arrival))
            }
            Self::Heartbeats { .. } => ("heartbeats wait".to_owned(), None),
            Self::Acknowledgement { leader, arrival, .. } => {
                (format!("acknowledgement to {leader} waits"), Some(arrival))
            }
            Self::Answer => ("answer waits".to_owned(), None),
        };
        Reason::new(format!("{server}'s {subject} until its disk has synced its earlier writes."))
            .citing(arrival)
    }
}

impl Awaited {
    /// Returns the noun phrase that follows "waited for", for a balance check at `server`.
    pub(super) fn noun(self, server: ServerId) -> String {
        match self {
            Self::Leader => format!("{server} to learn of a leader"),
            Self::OwnCommit(leader) => format!("{leader} to commit a block of its own term"),
            Self::Disk(whose) => format!("the disk of {whose}"),
            Self::Majority => format!("a majority to confirm that {server} leads"),
            Self::ReadIndex(leader) => format!("a read index from {leader}"),
            Self::Blocks => format!("{server} to apply the blocks up to the read index"),
        }
    }

    /// Returns the label of a phase in the timeline of a balance check at `server`.
    fn leg(self, server: ServerId) -> String {
        match self {
            Self::Leader => format!("{server} knows no leader"),
            Self::OwnCommit(leader) => format!("{leader} first commits a block of its own term"),
            Self::Disk(whose) => format!("{whose} waits for its disk to sync"),
            Self::Majority => "a majority confirms the leader".to_owned(),
            Self::ReadIndex(leader) => format!("{server} asks {leader} for a read index"),
            Self::Blocks => format!("{server} applies the blocks up to the read index"),
        }
    }
}
