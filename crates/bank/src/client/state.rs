//! A client's outputs: its effects, its events and the status of its requests.

use super::{MAX_UNANSWERED, Saved};
use crate::bank::{Request, RequestId, Verdict};
use crate::base::{ServerId, Time};
use std::fmt;

/// The effects that a client asks its caller to perform, in field order: a sequence number must be
/// saved before it is sent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Output {
    /// The new state to save, or `None` if it is unchanged.
    pub save: Option<Saved>,
    /// Requests to send, each with its target.
    pub sends: Vec<(ServerId, Request)>,
    /// Events for the trace, in order.
    pub events: Vec<Event>,
}

/// A request and its progress, for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestState {
    pub request: Request,
    /// The server that the user chose for the first attempt, if any.
    pub via: Option<ServerId>,
    /// The time of submission, or of the client's recovery.
    pub submitted_at: Time,
    /// The number of attempts since then.
    pub attempts: u32,
    /// The target of the latest attempt.
    pub last_target: Option<ServerId>,
    pub status: Status,
}

impl RequestState {
    pub(super) fn new(request: Request, via: Option<ServerId>, now: Time) -> Self {
        Self {
            request,
            via,
            submitted_at: now,
            attempts: 0,
            last_target: None,
            status: Status::Pending,
        }
    }
}

/// The status of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// Waiting for a reply.
    Pending,
    /// Completed by a reply.
    Done {
        /// The result, which is never [`Verdict::Busy`].
        verdict: Verdict,
        /// The time of the reply.
        at: Time,
    },
}

/// An event on a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// A new request was sent for the first time.
    Submitted {
        request: Request,
        /// The target server.
        to: ServerId,
    },
    /// A request was resent, after a timeout, a `Busy` reply or a recovery.
    Resent {
        id: RequestId,
        /// The attempt's number, starting at 1 and restarting after a recovery.
        attempt: u32,
        /// The target server.
        to: ServerId,
    },
    /// A server replied that its queue is full.
    Busy {
        id: RequestId,
        from: ServerId,
        /// The time of the next retry.
        resend_at: Time,
    },
    /// A reply completed a request.
    Answered {
        id: RequestId,
        from: ServerId,
        /// The result, which is never [`Verdict::Busy`].
        verdict: Verdict,
        /// The number of attempts.
        attempts: u32,
    },
    /// The client ignored a reply.
    Ignored {
        /// The request id in the reply.
        id: RequestId,
        from: ServerId,
        reason: Ignored,
    },
}

/// The reason that a client ignores a reply. If several apply, the first in this order is reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ignored {
    /// The reply is for another client's request.
    NotOurs,
    /// The client never used that sequence number.
    NeverAsked,
    /// The request is already complete, so the reply is late or a duplicate.
    AlreadyAnswered,
}

impl fmt::Display for Ignored {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NotOurs => "it answers another client's request",
            Self::NeverAsked => "no request has that number",
            Self::AlreadyAnswered => "the request was answered before",
        })
    }
}

/// The reason that a client cannot submit a request now. If several apply, the first in this order
/// is reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub enum SubmitError {
    /// The chosen server does not exist.
    #[error("there is no server {server}: choose one of the cluster's")]
    NoSuchServer { server: ServerId },
    /// [`MAX_UNANSWERED`] requests are unanswered.
    #[error("{MAX_UNANSWERED} requests are unanswered: wait for one of them")]
    TooManyUnanswered,
    /// The oldest unanswered request is so old that the next sequence number is outside the window.
    #[error("request #{seq} has waited too long: wait for its answer first")]
    OldestUnanswered {
        /// That request's sequence number.
        seq: u64,
    },
    /// The session has used up its sequence numbers.
    #[error("this session has used up its numbers: start anew")]
    OutOfNumbers,
}
