//! The short reasons that the page and the terminal give for a refused payment.

use crate::bank::{Invalid, Outcome, Refusal, Verdict};

const INSUFFICIENT_FUNDS: &str = "insufficient funds";

/// Returns the reason that a block records for refusing a payment, or `None` if the money moved.
pub fn of_outcome(outcome: Outcome) -> Option<&'static str> {
    match outcome {
        Outcome::Applied => None,
        Outcome::Refused(Refusal::InsufficientFunds { .. }) => Some(INSUFFICIENT_FUNDS),
    }
}

/// Returns the reason that a reply gives for refusing a request, or `None` if it is no refusal.
pub fn of_verdict(verdict: Verdict) -> Option<&'static str> {
    match verdict {
        Verdict::Committed { .. } | Verdict::Balance { .. } | Verdict::Busy => None,
        Verdict::Refused { refusal, .. } => of_outcome(Outcome::Refused(refusal)),
        // The outcome is unknown. Calling that a refusal would invite a second payment.
        Verdict::Stale { .. } => None,
        Verdict::Invalid { reason } => Some(match reason {
            Invalid::AboveSupply => INSUFFICIENT_FUNDS,
            Invalid::UnknownSender | Invalid::UnknownReceiver => "no such account",
            Invalid::ToOneself => "same account",
            Invalid::ZeroAmount => "no amount",
            Invalid::OutsideWindow => "too many pending",
        }),
    }
}
