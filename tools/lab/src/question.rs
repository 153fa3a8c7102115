//! The lab's kinds of question.

/// A kind of question about some logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Question {
    Election,
    Safety,
    Occurrence,
    Commit,
    Append,
    Repair,
}

impl Question {
    /// The questions in their usual order.
    pub const ALL: [Self; 6] =
        [Self::Election, Self::Safety, Self::Occurrence, Self::Commit, Self::Append, Self::Repair];

    pub fn text(self) -> &'static str {
        match self {
            Self::Election => "Who can win the next election?",
            Self::Safety => "Which entries are safe?",
            Self::Occurrence => "Can these logs occur?",
            Self::Commit => "How far may the leader commit?",
            Self::Append => "What does one AppendEntries do?",
            Self::Repair => "How does the leader repair a follower?",
        }
    }

    /// Returns the question's value for the URL parameter `ask`.
    pub fn key(self) -> &'static str {
        match self {
            Self::Election => "election",
            Self::Safety => "safe",
            Self::Occurrence => "occur",
            Self::Commit => "commit",
            Self::Append => "append",
            Self::Repair => "repair",
        }
    }

    pub fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|question| question.key() == key)
    }

    /// Whether any number of choices may be correct, rather than exactly one.
    pub fn is_multi_select(self) -> bool {
        matches!(self, Self::Election | Self::Safety)
    }
}
