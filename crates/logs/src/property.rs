//! What every Raft promises, and what a log says of it.

use serde::{Deserialize, Serialize};

/// A promise. The first five are the paper's safety properties (figure 3), as far as servers' logs
/// can show them; the others are the rules that they rest on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Property {
    OneLeader,
    LogMatching,
    LeaderKeeps,
    CommittedAgree,
    LeaderHasCommitted,
    OneVote,
    NothingGoesBack,
    CompleteLogWins,
}

impl Property {
    /// All of them, in the order of the enum.
    pub const ALL: [Self; 8] = [
        Self::OneLeader,
        Self::LogMatching,
        Self::LeaderKeeps,
        Self::CommittedAgree,
        Self::LeaderHasCommitted,
        Self::OneVote,
        Self::NothingGoesBack,
        Self::CompleteLogWins,
    ];

    /// Its name for programs.
    pub fn name(self) -> &'static str {
        self.text()[0]
    }

    /// What is promised, in a few words.
    pub fn meaning(self) -> &'static str {
        self.text()[1]
    }

    /// A few words for a mark in a diagram, once it is broken.
    pub fn broken(self) -> &'static str {
        self.text()[2]
    }

    /// What a log must have to show whether it is kept.
    pub fn needs(self) -> &'static [Need] {
        match self {
            Self::OneLeader => &[Need::Lead],
            Self::LogMatching => &[Need::Store],
            Self::LeaderKeeps => &[Need::Lead, Need::Store],
            Self::CommittedAgree => &[Need::Committed],
            Self::LeaderHasCommitted => &[Need::Lead, Need::Store, Need::Committed],
            Self::OneVote => &[Need::Grant],
            Self::NothingGoesBack => &[Need::Term, Need::Commit, Need::Start],
            Self::CompleteLogWins => &[Need::Store, Need::Grant, Need::LastOfCandidate],
        }
    }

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
                "Every later leader has what was committed.",
                "a leader without a committed entry",
            ],
            Self::OneVote => ["one-vote", "A server votes once a term.", "a server voted twice"],
            Self::NothingGoesBack => [
                "nothing-goes-back",
                "Terms and commit indexes never go back while a server runs.",
                "a number went back",
            ],
            Self::CompleteLogWins => [
                "complete-log-wins",
                "A server votes only for a log at least as up to date as its own.",
                "a vote for an outdated log",
            ],
        }
    }
}

/// A broken promise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    pub promise: Property,
    /// What happened, and why as far as the log shows it.
    pub text: String,
    /// The line at which the promise is broken.
    pub line: u32,
    /// When that was, in microseconds.
    pub at_us: u64,
    /// The lines that prove it, in order; `line` is among them.
    pub proof: Vec<u32>,
}

/// What became of a promise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verdict {
    pub promise: Property,
    /// How often it was put to the test.
    pub checks: u64,
    /// How often it was broken.
    pub broken: u64,
    /// What the log lacks to show whether it is kept. Nothing, if it suffices.
    pub missing: Vec<Need>,
}

impl Verdict {
    /// True if the log says enough to check it.
    pub fn is_checked(&self) -> bool {
        self.missing.is_empty()
    }
}

/// Something that a log should tell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Need {
    Lead,
    Grant,
    Term,
    Start,
    Store,
    Commit,
    /// What is committed, not only how much.
    Committed,
    LastOfCandidate,
}

impl Need {
    /// What to print.
    pub fn print(self) -> &'static str {
        match self {
            Self::Lead => "LEAD when a server becomes leader",
            Self::Grant => "GRANT when a server gives its vote",
            Self::Term => "FOLLOW when a server follows in a new term",
            Self::Start => "START when a server starts",
            Self::Store => "STORE for each entry that a server, leader or not, puts into its log",
            Self::Commit => "COMMIT when a server's commit index rises",
            Self::Committed => "APPLY for each entry that a server applies, with its value=",
            Self::LastOfCandidate => "last= and lastterm= in VOTE: where the candidate's log ends",
        }
    }
}
