//! The outcome of a step of the test command, and its effect on that command.

use crate::consent::is_ci;
use crate::error::{Result, TaskError};
use std::fmt;

/// The end of one step.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    Passed,
    Failed(String),
    /// The step needs the result of this earlier step, which has none.
    Blocked(&'static str),
    /// The step needs programs that the user must install. Each text says how.
    MissingPrograms(Vec<String>),
    /// The step needs an earlier release, and this copy of the sources, such as a ZIP file, has none.
    NoHistory,
}

impl Outcome {
    pub(super) fn of(result: Result<()>) -> Self {
        match result {
            Ok(()) => Self::Passed,
            Err(TaskError::MissingPrograms(advice)) => Self::MissingPrograms(advice),
            // In CI, nobody would read that the step has not run.
            Err(TaskError::NoHistory(_)) if !is_ci() => Self::NoHistory,
            Err(reason) => Self::Failed(reason.to_string()),
        }
    }

    /// Returns the outcome of a step that needs this one, which is called `name`, unless it can run.
    pub(super) fn of_dependent(&self, name: &'static str) -> Option<Self> {
        match self {
            Self::Passed => None,
            Self::NoHistory => Some(Self::NoHistory),
            _ => Some(Self::Blocked(name)),
        }
    }

    /// Whether the command fails. A missing history is the one thing that the user cannot mend.
    pub(super) fn is_failure(&self) -> bool {
        !matches!(self, Self::Passed | Self::NoHistory)
    }

    /// Returns the advice on the programs that the step lacked.
    pub(super) fn missing_programs(&self) -> &[String] {
        if let Self::MissingPrograms(advice) = self { advice } else { &[] }
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Passed => write!(f, "passed"),
            Self::Failed(reason) => write!(f, "FAILED: {reason}"),
            Self::Blocked(earlier) => write!(f, "skipped, because it needs {earlier}"),
            Self::MissingPrograms(_) => write!(f, "NOT RUN, because a program is missing"),
            Self::NoHistory => {
                write!(f, "NOT RUN, because git finds no earlier release in this copy")
            }
        }
    }
}
