//! Tells a mistake in a user's Raft script, which is written in the language Rhai, from a failure
//! of its algorithm.
//!
//! A wrong name, a wrong type or an exceeded limit is a *mistake*: the script doesn't say what its
//! author meant. An index outside the log is a *crash*: the script is clear, and its Raft has
//! reached a state that it didn't expect.

use rhai::{Dynamic, EvalAltResult, Position};
use serde::{Deserialize, Serialize};

/// The reason why a script can't be run. It says nothing about Raft.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{}{problem} {hint}", line.map_or_default(|line| format!("Line {line}: ")))]
pub struct Mistake {
    /// The line, counted from 1, unless the mistake concerns the whole script.
    pub line: Option<usize>,
    /// A sentence that says what is wrong.
    pub problem: String,
    /// A sentence that says what to try.
    pub hint: String,
}

impl Mistake {
    pub(super) fn new(
        line: Option<usize>,
        problem: impl Into<String>,
        hint: impl Into<String>,
    ) -> Self {
        Self { line, problem: problem.into(), hint: hint.into() }
    }
}

/// An error that stopped a handler in some state of its server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Crash {
    pub line: Option<usize>,
    /// A clause such as `it reads log[2], but the log ends at index 1`.
    pub reason: String,
}

/// An error of a function that we offer to scripts. Rhai adds the line.
#[derive(Clone, Debug)]
pub enum HostError {
    Mistake(Mistake),
    Crash(Crash),
}

impl HostError {
    pub fn mistake(problem: impl Into<String>, hint: impl Into<String>) -> Self {
        Self::Mistake(Mistake::new(None, problem, hint))
    }

    pub fn crash(reason: String) -> Self {
        Self::Crash(Crash { line: None, reason })
    }

    /// Sets the line, unless the error has one.
    pub(crate) fn or_at(mut self, fallback: Option<usize>) -> Self {
        let (Self::Mistake(Mistake { line, .. }) | Self::Crash(Crash { line, .. })) = &mut self;
        *line = line.or(fallback);
        self
    }
}

impl From<HostError> for Box<EvalAltResult> {
    fn from(error: HostError) -> Self {
        Box::new(EvalAltResult::ErrorRuntime(Dynamic::from(error), Position::NONE))
    }
}
