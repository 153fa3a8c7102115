//! The three answers of a check.

use serde::Serialize;

/// What a check found. Finding no conflict for lack of evidence is [`Verdict::CannotTell`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Verdict {
    Holds,
    Broken,
    CannotTell,
}

impl Verdict {
    /// The exit code of a command whose job is this check.
    pub fn exit_code(self) -> u8 {
        match self {
            Self::Holds => 0,
            Self::Broken => 1,
            Self::CannotTell => 2,
        }
    }
}
