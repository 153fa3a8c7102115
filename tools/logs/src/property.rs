//! The safety invariants that the log reader checks, and the types that report the results.

use crate::checker::Bug;
use serde::{Deserialize, Serialize};

/// A safety invariant. The first five are the Raft paper's safety properties (figure 3), as far as
/// logs can show them; the others are rules that those depend on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Property {
    OneLeader,
    LogMatching,
    LeaderKeeps,
    CommittedAgree,
    LeaderHasCommitted,
    OneVote,
    MonotonicTermsAndIndexes,
    CompleteLogWins,
}

impl Property {
    /// All invariants, in declaration order.
    pub const ALL: [Self; 8] = [
        Self::OneLeader,
        Self::LogMatching,
        Self::LeaderKeeps,
        Self::CommittedAgree,
        Self::LeaderHasCommitted,
        Self::OneVote,
        Self::MonotonicTermsAndIndexes,
        Self::CompleteLogWins,
    ];

    /// Returns the identifier used in JSON output.
    pub fn name(self) -> &'static str {
        self.text()[0]
    }

    /// Returns the invariant as a short sentence.
    pub fn meaning(self) -> &'static str {
        self.text()[1]
    }

    /// Returns a short label for a violation, for use in a diagram.
    pub fn broken(self) -> &'static str {
        self.text()[2]
    }

    /// Returns the kinds of lines that a log needs for this invariant to be checked.
    pub fn needs(self) -> &'static [Need] {
        match self {
            Self::OneLeader => &[Need::Lead],
            Self::LogMatching => &[Need::Store],
            Self::LeaderKeeps => &[Need::Lead, Need::Store],
            Self::CommittedAgree => &[Need::CommittedValue],
            Self::LeaderHasCommitted => &[Need::Lead, Need::Store, Need::CommittedValue],
            Self::OneVote => &[Need::Grant],
            Self::MonotonicTermsAndIndexes => &[Need::Term, Need::CommitIndex, Need::Start],
            Self::CompleteLogWins => &[Need::Store, Need::Grant, Need::LastOfCandidate],
        }
    }

    /// Returns the name, the meaning and the label of a violation, in that order.
    fn text(self) -> [&'static str; 3] {
        match self {
            Self::OneLeader => {
                ["one-leader", "A term has one leader at most.", "two leaders in one term"]
            }
            Self::LogMatching => [
                "log-matching",
                "Entries with the same index and term are the same, and so are all before them.",
                "logs that differ",
            ],
            Self::LeaderKeeps => [
                "leader-keeps",
                "A leader never drops or replaces its own entries.",
                "a leader dropped entries",
            ],
            Self::CommittedAgree => [
                "committed-agree",
                "All servers commit the same entries.",
                "different entries committed",
            ],
            Self::LeaderHasCommitted => [
                "leader-has-committed",
                "Every later leader has all committed entries.",
                "a leader without a committed entry",
            ],
            Self::OneVote => {
                ["one-vote", "A server votes at most once per term.", "a server voted twice"]
            }
            Self::MonotonicTermsAndIndexes => [
                "nothing-goes-back",
                "Terms and commit indexes never go back while a server runs.",
                "a term or index went back",
            ],
            Self::CompleteLogWins => [
                "complete-log-wins",
                "A server votes only for a log at least as up to date as its own.",
                "a vote for an outdated log",
            ],
        }
    }
}

/// A violation of an invariant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// The violated invariant.
    pub promise: Property,
    /// A description of the violation, with its cause if the log shows one.
    pub text: String,
    /// The line at which the invariant is violated.
    pub line: u32,
    /// The time of that line, in microseconds.
    pub at_us: u64,
    /// The lines that prove the violation, in order, including `line`.
    pub proof: Vec<u32>,
    /// The cause that `text` names, which decides the advice.
    pub(crate) cause: Option<Bug>,
}

/// The result of checking one invariant.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verdict {
    pub promise: Property,
    /// The number of times that the invariant was checked, not counting free text that passed.
    pub checks: u64,
    /// The number of violations.
    pub broken: u64,
    /// The kinds of lines that the log lacks for this check. Empty if the log suffices.
    pub missing: Vec<Need>,
    /// Whether a violation is suspected, or may be in evidence that was left out.
    pub is_open: bool,
}

impl Verdict {
    /// Whether the log has enough information to decide the invariant.
    pub fn is_checked(&self) -> bool {
        self.missing.is_empty() && !self.is_open
    }
}

/// A kind of line that a check requires.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Need {
    Lead,
    Grant,
    Term,
    Start,
    Store,
    CommitIndex,
    /// The contents of a committed entry.
    CommittedValue,
    LastOfCandidate,
}

impl Need {
    /// Returns advice on which line to print.
    pub fn print(self) -> &'static str {
        match self {
            Self::Lead => "LEAD when a server becomes leader",
            Self::Grant => "GRANT when a server grants its vote",
            Self::Term => "FOLLOW when a server follows in a new term",
            Self::Start => "START when a server starts",
            Self::Store => "STORE for each entry that a server, leader or not, puts into its log",
            Self::CommitIndex => "COMMIT when a server's commit index rises",
            Self::CommittedValue => "APPLY for each entry that a server applies, with its value=",
            Self::LastOfCandidate => "last= and lastterm= in VOTE: where the candidate's log ends",
        }
    }
}
