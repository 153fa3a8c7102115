//! Client sessions, which deduplicate retried transfers (Raft dissertation §6.3).

use super::{Outcome, Verdict, in_window};
use crate::base::{Digest, Index, Map};
use serde::{Deserialize, Serialize};

/// One client's session: the outcomes of its executed requests, by sequence number.
///
/// Requests may execute in any order, because the network reorders them and a client can have
/// several outstanding. A single "last executed number" is therefore not enough. The session keeps
/// each outcome until the client acknowledges it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Session {
    /// All sequence numbers below this one are acknowledged, and their outcomes dropped.
    answered_below: u64,
    /// The outcomes from `answered_below` upwards.
    recorded: Map<u64, Recorded>,
}

/// A transaction's outcome and its position in the chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Recorded {
    /// Index of the block that contains the transaction.
    pub height: Index,
    pub outcome: Outcome,
}

/// The status of a sequence number in a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seen {
    /// Not executed yet.
    Fresh,
    /// Executed, with this outcome.
    Recorded {
        /// Index of the block that contains the transaction.
        height: Index,
        outcome: Outcome,
    },
    /// Acknowledged by the client, so the outcome was dropped.
    Forgotten {
        /// The number at which the client should resume: [`Session::first_unseen`]. Despite the
        /// name, a lower number that is neither used nor acknowledged is accepted too.
        lowest_accepted: u64,
    },
}

impl Seen {
    /// Returns the reply to a retry of this request, or `None` if the request is fresh.
    ///
    /// The reply may be sent only once the ledger that it came from is committed.
    pub fn verdict(self) -> Option<Verdict> {
        match self {
            Self::Fresh => None,
            Self::Recorded { height, outcome } => Some(outcome.verdict(height)),
            Self::Forgotten { lowest_accepted } => Some(Verdict::Stale { lowest_accepted }),
        }
    }
}

impl Session {
    /// Creates an empty session. Sequence numbers start at 1.
    pub(super) fn new() -> Self {
        Self { answered_below: 1, recorded: Map::new() }
    }

    /// Returns the lowest sequence number that the session still accepts or remembers.
    pub fn answered_below(&self) -> u64 {
        self.answered_below
    }

    /// Returns the unacknowledged outcomes, by sequence number.
    pub fn recorded(&self) -> &Map<u64, Recorded> {
        &self.recorded
    }

    /// Returns the status of a sequence number.
    pub fn seen(&self, seq: u64) -> Seen {
        if seq < self.answered_below {
            return Seen::Forgotten { lowest_accepted: self.first_unseen() };
        }
        match self.recorded.get(&seq) {
            Some(Recorded { height, outcome }) => {
                Seen::Recorded { height: *height, outcome: *outcome }
            }
            None => Seen::Fresh,
        }
    }

    /// Returns the lowest sequence number above all that the session has seen. A client that has
    /// lost its state resumes there.
    pub fn first_unseen(&self) -> u64 {
        let last = self.recorded.last_key_value();
        last.map_or(self.answered_below, |(seq, _)| seq.saturating_add(1))
    }

    /// Records the outcome of a fresh sequence number, and drops the outcomes that its transaction
    /// acknowledges.
    pub(super) fn record(&mut self, seq: u64, lowest_unanswered: u64, recorded: Recorded) {
        assert!(in_window(seq, lowest_unanswered), "an executed transaction was vetted");
        assert_eq!(self.seen(seq), Seen::Fresh, "a number executes once");

        // A delayed older transaction acknowledges less, and must not lower the bound.
        self.answered_below = self.answered_below.max(lowest_unanswered);
        self.recorded.forget_below(&self.answered_below);
        self.recorded.insert(seq, recorded);
        assert!(self.is_bounded(), "the window bounds the session");
    }

    /// Returns whether all recorded outcomes lie in the window of `MAX_OUTSTANDING` numbers.
    ///
    /// [`Self::record`] maintains this whatever a client sends: each recorded number was in the
    /// window above its own `lowest_unanswered`, and `answered_below` is the highest of those.
    pub(super) fn is_bounded(&self) -> bool {
        let inside = |seq: &u64| in_window(*seq, self.answered_below);
        self.answered_below >= 1 && self.recorded.keys().all(inside)
    }

    /// Feeds the session into a digest, with a length prefix.
    pub(super) fn digest_into(&self, digest: &mut Digest) {
        digest.number(self.answered_below).number(self.recorded.len() as u64);
        for (seq, Recorded { height, outcome }) in &self.recorded {
            digest.number(*seq).number(height.0);
            outcome.digest_into(digest);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(height: u64) -> Recorded {
        Recorded { height: Index(height), outcome: Outcome::Applied }
    }

    fn seen_at(height: u64) -> Seen {
        Seen::Recorded { height: Index(height), outcome: Outcome::Applied }
    }

    #[test]
    fn numbers_out_of_order_are_each_remembered() {
        let mut session = Session::new();
        session.record(3, 1, at(10));
        session.record(1, 1, at(11));

        assert_eq!(session.seen(1), seen_at(11));
        assert_eq!(session.seen(2), Seen::Fresh, "a gap is not an answer");
        assert_eq!(session.seen(3), seen_at(10));
    }

    #[test]
    fn acknowledged_outcomes_are_forgotten_for_good() {
        let mut session = Session::new();
        session.record(1, 1, at(10));
        session.record(5, 4, at(11));
        let forgotten = Seen::Forgotten { lowest_accepted: 6 };

        assert_eq!(session.seen(1), forgotten);
        assert_eq!(session.seen(3), forgotten, "never executed, and never will be");
        assert_eq!(session.answered_below(), 4);

        // A delayed older transaction does not reopen acknowledged numbers.
        session.record(4, 2, at(12));
        assert_eq!(session.seen(3), forgotten);
        assert_eq!(session.seen(5), seen_at(11));
        assert_eq!(session.recorded().len(), 2);
    }

    #[test]
    fn the_maximum_sequence_number_is_recorded() {
        let mut session = Session::new();
        session.record(u64::MAX, u64::MAX, at(1));
        assert_eq!(session.seen(u64::MAX), seen_at(1));
        assert_eq!(session.seen(1), Seen::Forgotten { lowest_accepted: u64::MAX });
    }

    #[test]
    #[should_panic(expected = "a number executes once")]
    fn a_recorded_number_cannot_be_recorded_again() {
        let mut session = Session::new();
        session.record(1, 1, at(1));
        session.record(1, 1, at(2));
    }

    #[test]
    fn a_resent_request_gets_the_same_answer() {
        let height = Index(7);
        let recorded = Seen::Recorded { height, outcome: Outcome::Applied };
        assert_eq!(Seen::Fresh.verdict(), None);
        assert_eq!(recorded.verdict(), Some(Verdict::Committed { height }));
        assert_eq!(
            Seen::Forgotten { lowest_accepted: 4 }.verdict(),
            Some(Verdict::Stale { lowest_accepted: 4 })
        );
    }
}
