//! Client requests and the bank's replies.

use crate::base::{AccountId, ClientId, Index};
use crate::sign::Signature;
use serde::{Deserialize, Serialize};
use std::fmt;

/// Size of a client's window of sequence numbers, counted from its lowest unanswered one. This
/// bounds the size of its *session*, the bank's record of the outcomes that a retry may ask for.
pub const MAX_OUTSTANDING: u64 = 64;

/// The highest sequence number: the largest integer that JavaScript represents exactly.
pub(crate) const HIGHEST_SEQ: u64 = (1 << 53) - 1;

/// Returns whether a client whose lowest unanswered sequence number is `lowest_unanswered` may use
/// `seq`.
///
/// Numbers start at 1, and the window holds [`MAX_OUTSTANDING`] of them. One old unanswered request
/// can therefore block new ones, even if all requests in between were answered.
pub fn in_window(seq: u64, lowest_unanswered: u64) -> bool {
    let ahead = seq.checked_sub(lowest_unanswered);
    lowest_unanswered >= 1 && ahead.is_some_and(|ahead| ahead < MAX_OUTSTANDING)
}

/// A request's unique id: its client and a sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RequestId {
    pub client: ClientId,
    /// The client's sequence number, starting at 1. It is never reused for another request.
    pub seq: u64,
}

/// The operation that a client requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Operation {
    /// Moves money from the client's own account.
    Transfer {
        /// The receiver.
        to: AccountId,
        /// The amount, at least 1.
        amount: u64,
    },
    /// Asks for the balance of the client's own account.
    Balance,
}

/// A client's request. A retry has the same id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Request {
    pub id: RequestId,
    /// The lowest sequence number that the client has no reply for. The bank may forget the
    /// outcomes below it (Raft dissertation §6.3).
    pub lowest_unanswered: u64,
    pub operation: Operation,
    /// The client's signature on a transfer, if signatures are enabled.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub signature: Option<Signature>,
}

/// The reason that the ledger refused a valid transfer when it executed it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The account held less than the amount.
    InsufficientFunds {
        /// The balance at that point in the chain.
        balance: u64,
    },
}

/// The reason that a request can never be valid. Any server rejects such a request at once, and it
/// does not enter the chain.
///
/// If several reasons apply, the first in this order is reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Invalid {
    /// The client has no account.
    UnknownSender,
    /// The receiving account does not exist.
    UnknownReceiver,
    /// The sender is also the receiver.
    ToOneself,
    /// The amount is zero.
    ZeroAmount,
    /// The amount exceeds the total of all balances.
    AboveSupply,
    /// The sequence number is 0, is below the lowest unanswered one, or is [`MAX_OUTSTANDING`] or
    /// more above it. See [`in_window`].
    OutsideWindow,
}

/// The bank's reply to a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reply {
    /// The request being answered.
    pub id: RequestId,
    pub verdict: Verdict,
}

/// The result in a reply. Every variant except [`Verdict::Busy`] completes the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    /// The transfer was applied in the committed block at this index.
    Committed { height: Index },
    /// The ledger refused the transfer in the committed block at this index.
    Refused { height: Index, refusal: Refusal },
    /// The result of a linearizable balance check.
    Balance {
        /// The balance after the committed blocks.
        committed: u64,
        /// The balance including the leader's uncommitted blocks.
        pending: u64,
        /// The applied index at which `committed` was read.
        height: Index,
    },
    /// The request can never be valid.
    Invalid { reason: Invalid },
    /// The outcome is unknown: the bank has forgotten it, or the sequence number may belong to
    /// another request. The transfer may have been paid, so check the balance before paying again.
    Stale {
        /// The lowest sequence number above all that the session has seen.
        lowest_accepted: u64,
    },
    /// The leader's queue is full. Nothing was executed, and the client should retry later.
    Busy,
}

impl Verdict {
    /// Returns whether this verdict completes the request.
    pub fn is_final(&self) -> bool {
        !matches!(self, Self::Busy)
    }
}

impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} #{}", self.client, self.seq)
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::InsufficientFunds { balance } => {
                write!(f, "insufficient funds (the balance was {balance})")
            }
        }
    }
}

impl fmt::Display for Invalid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::UnknownSender => "the bank has no account of this client",
            Self::UnknownReceiver => "the bank has no such account to pay to",
            Self::ToOneself => "sender and receiver are the same",
            Self::ZeroAmount => "the amount must be at least 1",
            Self::AboveSupply => "insufficient funds: the amount exceeds the bank's total supply",
            Self::OutsideWindow => "its number is too far from the lowest unanswered one",
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_window_begins_at_the_lowest_unanswered_number() {
        let last = u64::MAX;
        for (seq, lowest, inside) in [
            (1, 1, true),
            (64, 1, true),
            (65, 1, false),
            (4, 5, false),
            (0, 0, false),
            (1, 0, false),
            (last, last, true),
            (last, last - 63, true),
            (last, last - 64, false),
        ] {
            assert_eq!(in_window(seq, lowest), inside, "number {seq}, lowest {lowest}");
        }
    }

    #[test]
    fn every_answer_but_busy_ends_the_request() {
        let height = Index(7);
        for verdict in [
            Verdict::Committed { height },
            Verdict::Refused { height, refusal: Refusal::InsufficientFunds { balance: 1 } },
            Verdict::Balance { committed: 1, pending: 2, height },
            Verdict::Invalid { reason: Invalid::ToOneself },
            Verdict::Stale { lowest_accepted: 4 },
        ] {
            assert!(verdict.is_final(), "{verdict:?}");
        }
        assert!(!Verdict::Busy.is_final());
    }

    #[test]
    fn requests_and_refusals_have_readable_text() {
        let id = RequestId { client: ClientId::new(1).expect("Alice"), seq: 3 };
        assert_eq!(id.to_string(), "Alice #3");
        let refusal = Refusal::InsufficientFunds { balance: 5 };
        assert_eq!(refusal.to_string(), "insufficient funds (the balance was 5)");
        assert_eq!(Invalid::ZeroAmount.to_string(), "the amount must be at least 1");
    }
}
