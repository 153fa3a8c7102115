//! Log backtracking by whole terms (end of paper §5.3), which serves only to replay runs that
//! release 0.1.0 saved (engine revision 0).
//!
//! A rejecting follower names its conflicting term and that term's first index. If the leader has
//! entries of that term, it retries after the last of them, and otherwise before that index.

use crate::base::{Index, Term};
use crate::{Entry, Log, Position};

/// The point at which a follower's log differs from the leader's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Conflict {
    /// The term of the follower's entry at the rejected index, or `None` if its log is shorter.
    term: Option<Term>,
    /// The first index of that term in the follower's log, or the index after its last entry.
    index: Index,
}

impl Conflict {
    /// Describes the conflict of a follower's log that does not match at `rejected`.
    pub(crate) fn find<E: Entry>(log: &Log<E>, rejected: Index) -> Self {
        let term = log.term_at(rejected);
        let base = log.base().index;
        let entries = log.between(base, log.last_index());
        let before = entries.partition_point(|entry| term.is_none_or(|term| entry.term() < term));
        Self { term, index: Index(base.0 + before as u64).next() }
    }

    /// Returns the `prev_log` index that a leader with this log tries next.
    pub(crate) fn retry_after<E: Entry>(self, log: &Log<E>, rejected: Index) -> Index {
        let shared = self.term.and_then(|term| {
            let last = log.last_match(Position { term, index: rejected });
            (last.term == term && last.index <= rejected).then_some(last.index)
        });
        let before = |index: Index| index.previous().unwrap_or_default();
        shared.unwrap_or(before(self.index)).min(before(rejected))
    }

    /// Encodes the conflict for a rejection. No entry has term 0, so that stands for a missing
    /// entry.
    pub(crate) fn to_hint(self) -> Position {
        Position { term: self.term.unwrap_or_default(), index: self.index }
    }

    pub(crate) fn from_hint(Position { term, index }: Position) -> Self {
        Self { term: (term > Term(0)).then_some(term), index }
    }
}
