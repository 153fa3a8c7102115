//! The state of a client's request in the words and symbols that all views share, so that a refused
//! or pending payment never looks paid.

use crate::widgets::Glyph;
use raftbank_bank::bank::{Operation, Verdict, refusals};
use raftbank_bank::base::Time;
use raftbank_bank::client::{RequestState, Status};
use raftbank_sim::sim::World;

/// The words for [`Verdict::Stale`], and the advice that goes with them.
pub(crate) const OUTCOME_UNKNOWN: &str = "outcome unknown";
pub(crate) const CHECK_BALANCE: &str = "check the balance";

/// The state of a request, as far as its client knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RequestStatus {
    Pending,
    Paid,
    /// An answered balance check.
    Read,
    /// A refusal and its reason, whether or not a block records it.
    Refused(&'static str),
    /// A reply that does not tell whether the payment was made.
    Unknown,
}

impl RequestStatus {
    pub(crate) fn of(request: &RequestState) -> Self {
        let Status::Done { verdict, .. } = request.status else { return Self::Pending };
        Self::of_verdict(verdict)
    }

    pub(crate) fn of_verdict(verdict: Verdict) -> Self {
        match (refusals::of_verdict(verdict), verdict) {
            (Some(reason), _) => Self::Refused(reason),
            (None, Verdict::Balance { .. }) => Self::Read,
            (None, Verdict::Committed { .. }) => Self::Paid,
            (None, _) => Self::Unknown,
        }
    }

    pub(crate) fn is_refused(self) -> bool {
        matches!(self, Self::Refused(_))
    }

    pub(crate) fn glyph(self) -> Glyph {
        match self {
            Self::Pending | Self::Unknown => Glyph::Pending,
            Self::Paid => Glyph::Paid,
            Self::Read => Glyph::Balance,
            Self::Refused(_) => Glyph::Refused,
        }
    }

    /// Returns the status in one word, which is also its CSS class.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Paid => "paid",
            Self::Read => "answered",
            Self::Refused(_) => "refused",
            Self::Unknown => "unknown",
        }
    }

    /// Returns the status with its reason, such as `refused: insufficient funds`.
    pub(crate) fn label(self) -> String {
        match self {
            Self::Refused(reason) => refused(reason),
            Self::Unknown => OUTCOME_UNKNOWN.to_owned(),
            status => status.word().to_owned(),
        }
    }
}

/// Words a refusal: `refused: insufficient funds`.
pub(crate) fn refused(reason: &str) -> String {
    format!("refused: {reason}")
}

/// A request in one line, such as `150 to Alice, refused: insufficient funds`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RequestSummary {
    pub(crate) operation: Operation,
    pub(crate) status: RequestStatus,
}

impl RequestSummary {
    pub(crate) fn of(request: &RequestState) -> Self {
        Self { operation: request.request.operation, status: RequestStatus::of(request) }
    }

    pub(crate) fn text(&self) -> String {
        let status = self.status.label();
        match self.operation {
            Operation::Transfer { to, amount } => format!("{amount} to {to}, {status}"),
            Operation::Balance => format!("balance check, {status}"),
        }
    }
}

/// Counts the requests that have no answer.
pub(crate) fn pending(world: &World) -> usize {
    world.clients().map(|client| client.unanswered()).sum()
}

/// Returns the refused requests that the clients remember, with the time of each answer, oldest
/// first.
pub(crate) fn refused_requests(world: &World) -> Vec<(Time, &RequestState)> {
    let all = world.clients().flat_map(|client| client.requests());
    let refused = all.filter_map(|request| match request.status {
        Status::Done { verdict, at } => refusals::of_verdict(verdict).map(|_| (at, request)),
        Status::Pending => None,
    });
    let mut refused: Vec<_> = refused.collect();
    refused.sort_by_key(|(at, _)| *at);
    refused
}

/// Whether a server refused the request without putting it into a block.
pub(crate) fn is_refused_at_once(request: &RequestState) -> bool {
    let Status::Done { verdict, .. } = request.status else { return false };
    matches!(verdict, Verdict::Invalid { .. })
}
