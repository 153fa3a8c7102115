//! Facts about a client's request, and their wording.
//!
//! Other modules find a fact and its evidence in the trace. Its `reason` method only puts it into
//! words, so that a sentence cannot claim more than was found.
//!
//! A client sends it again until a reply comes, and each sending is an *attempt*. A fact that is
//! "worded as a clause" is part of a longer sentence, which the caller builds.

use super::{Awaited, ReadLoss};
use crate::Reason;
use crate::words::{ago, timestamp, took};
use raftbank_bank::bank::{Outcome, RequestId, refusals};
use raftbank_bank::base::{Endpoint, Index, ServerId, Time};
use raftbank_bank::channel::DropReason;
use raftbank_sim::trace::Event;

#[derive(Debug)]
pub(crate) enum RequestFact<'a> {
    /// The attempt sent in `sent` was still unanswered when the client sent `retry`. Worded as a
    /// clause.
    AttemptFailed { id: RequestId, sent: &'a Event, retry: &'a Event, why: AttemptFailure<'a> },
    /// This server sent the reply that the client accepted, in the event `sent`.
    Answered { id: RequestId, server: Endpoint, sent: &'a Event },
    /// The client received a "busy" reply from a server.
    Busy { id: RequestId, server: ServerId, heard: &'a Event },
    /// A server has the request in its queue, since this event.
    Queued { id: RequestId, server: ServerId, is_leader: bool, since: Option<&'a Event> },
    /// A server that the request was sent to is paused or cannot reach a majority.
    Stuck { id: RequestId, server: ServerId, has_it: bool, is_paused: bool },
    /// The request is decided (in a block, if it is a transfer), but the reply sent in `sent` has
    /// not reached the client. If `is_lost`, all other replies were lost too. Worded as a clause.
    ReplyMissing { id: RequestId, execution: Option<Execution>, sent: &'a Event, is_lost: bool },
    /// The transfer is in a committed block, but the trace holds no reply. If `is_certain`, none
    /// was sent. Worded as a clause.
    NoReply { id: RequestId, execution: Execution, is_certain: bool },
    /// The request is neither in flight nor at a server that is up. Worded as a clause.
    Nowhere { id: RequestId, is_any_server_down: bool },
    /// A server received or queued the request in the event `got`, but no longer has it.
    Forgotten { id: RequestId, server: ServerId, got: &'a Event, holding: Holding<'a> },
}

/// The committed block that decided a transfer, and the outcome that it records.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Execution {
    pub height: Index,
    pub outcome: Outcome,
}

/// The reason why an attempt went unanswered. Every cause precedes the client's retry.
#[derive(Clone, Copy, Debug)]
pub(crate) enum AttemptFailure<'a> {
    /// The request, or a relay of it, was dropped on its way to a server.
    Dropped {
        dropped: &'a Event,
        to: ServerId,
        reason: DropReason,
    },
    /// The request, or a relay of it, was sent in this event and had not arrived yet.
    Undelivered {
        sent: &'a Event,
        to: ServerId,
    },
    /// A reply was sent in this event and then dropped.
    ReplyLost(&'a Event),
    /// A reply was sent in this event and had not arrived yet.
    ReplyLate(&'a Event),
    /// This server replied that it was busy.
    Busy(Endpoint, &'a Event),
    /// The server that received the request went down before any reply was sent.
    WentDown(ServerId, &'a Event),
    /// The server that received the request could not reach a majority at the event `at`, because
    /// of the action in `since`. Unless `lasted`, that is known only of the moment when the request
    /// arrived.
    CutOff {
        server: ServerId,
        at: &'a Event,
        since: Option<&'a Event>,
        lasted: bool,
    },
    HandingOver {
        server: ServerId,
        to: ServerId,
        began: &'a Event,
    },
    /// The server that received the balance check had dropped it.
    ReadLost {
        server: ServerId,
        loss: ReadLoss<'a>,
    },
    /// The server that received the balance check still had it, and was waiting.
    ReadWaiting {
        server: ServerId,
        awaited: Awaited,
    },
    Unknown,
}

/// The way in which a server lost a request.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Holding<'a> {
    /// The request was in the queue when the server went down.
    UntilDown(&'a Event),
    /// The server knew no leader, and its queue was full.
    NoRoom,
    Unknown,
}

impl RequestFact<'_> {
    pub(super) fn reason(&self, now: Time) -> Reason {
        match *self {
            Self::AttemptFailed { why, .. } => why.clause(),
            Self::Answered { server, sent, .. } => {
                Reason::new(format!("{server} answered it at {}.", timestamp(sent.at)))
                    .citing([sent])
            }
            Self::Busy { server, heard, .. } => Reason::new(format!(
                "{server} was too busy for it at {}: its queue was full.",
                timestamp(heard.at)
            ))
            .citing([heard]),
            Self::Queued { server, is_leader, since, .. } => {
                let long = since
                    .map_or(String::new(), |event| format!(" for {}", took(now.since(event.at))));
                let has = if is_leader { "has had it in its queue" } else { "has held it" };
                Reason::new(format!("{server} {has}{long}.")).citing(since)
            }
            Self::Stuck { id, server, has_it, is_paused } => {
                let trouble = if is_paused { "is paused" } else { "gets answers from no majority" };
                Reason::new(if has_it {
                    format!("{id} is stuck: {server} has it, and {trouble}.")
                } else {
                    format!("{id} is stuck: it was sent to {server}, which {trouble}.")
                })
            }
            Self::ReplyMissing { execution, sent, is_lost, .. } => {
                let decided = match (execution, is_lost) {
                    (Some(execution), _) => execution.clause(),
                    (None, true) => "it was answered".to_owned(),
                    (None, false) => "it is answered".to_owned(),
                };
                let reply =
                    if is_lost { "but the reply was lost" } else { "and the reply is on its way" };
                Reason::new(format!("{decided}, {reply}.")).citing([sent])
            }
            Self::NoReply { execution, is_certain, .. } => {
                let but = if is_certain {
                    "nobody has answered yet"
                } else {
                    "the trace cannot tell whether anybody answered"
                };
                Reason::new(format!("{}, but {but}.", execution.clause()))
            }
            Self::Nowhere { id, is_any_server_down } => {
                let nobody = if is_any_server_down { "no server that is up" } else { "nobody" };
                Reason::new(format!("{nobody} has it, and {} will send it again.", id.client))
            }
            Self::Forgotten { server, got, holding, .. } => match holding {
                Holding::UntilDown(ended) => Reason::new(format!(
                    "{server} had it in its queue when it went down at {}.",
                    timestamp(ended.at)
                ))
                .citing([ended]),
                Holding::NoRoom => Reason::new(format!(
                    "{server} got it {}, but knew no leader and had no room to keep it.",
                    ago(got, now)
                )),
                Holding::Unknown => Reason::new(format!(
                    "{server} got it {}, and does not have it; the trace cannot tell why.",
                    ago(got, now)
                )),
            }
            .citing([got]),
        }
    }
}

impl Execution {
    fn clause(self) -> String {
        let height = self.height;
        match refusals::of_outcome(self.outcome) {
            None => format!("it is committed in block {height}"),
            Some(why) => format!("it is refused in block {height} for {why}"),
        }
    }
}

impl AttemptFailure<'_> {
    fn clause(self) -> Reason {
        let (text, event) = match self {
            Self::Dropped { dropped, to, reason } => {
                let text = match reason {
                    DropReason::TargetDown => format!("{to} was down"),
                    DropReason::Cut | DropReason::Partition => format!("the link to {to} was cut"),
                    _ => "the request was lost".to_owned(),
                };
                (text, Some(dropped))
            }
            Self::Undelivered { sent, to } => (format!("{to} had not received it yet"), Some(sent)),
            Self::ReplyLost(sent) => ("the reply was lost".to_owned(), Some(sent)),
            Self::ReplyLate(sent) => ("the reply was still in flight".to_owned(), Some(sent)),
            Self::Busy(server, sent) => (format!("{server} was too busy"), Some(sent)),
            Self::WentDown(server, ended) => (format!("{server} went down"), Some(ended)),
            Self::CutOff { server, since, lasted, .. } => {
                (format!("{server} was cut off{}", if lasted { "" } else { " at first" }), since)
            }
            Self::HandingOver { server, to, began } => {
                (format!("{server} was transferring leadership to {to}"), Some(began))
            }
            Self::ReadLost { server, loss } => (loss.clause(server), Some(loss.evidence())),
            Self::ReadWaiting { server, awaited } => {
                (format!("it was still waiting for {}", awaited.noun(server)), None)
            }
            Self::Unknown => ("no reply came in time".to_owned(), None),
        };
        Reason::new(text).citing(event)
    }
}
