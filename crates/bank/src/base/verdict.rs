//! The three-valued result of a check: holds, broken or cannot tell.

use serde::Serialize;

/// The result of a check. A lack of evidence gives [`Verdict::CannotTell`], never `Holds`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Verdict {
    Holds,
    Broken,
    CannotTell,
}

impl Verdict {
    /// Returns the exit code of a command that reports this verdict.
    pub fn exit_code(self) -> u8 {
        match self {
            Self::Holds => 0,
            Self::Broken => 1,
            Self::CannotTell => 2,
        }
    }
}
