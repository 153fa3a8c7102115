//! The ways in which playing a scenario can fail. Callers see them as a [`ScenarioError`], with
//! the line of the statement.
//!
//! A *step* is a part of a lesson, unless a message counts simulation steps.

use super::{Condition, ScenarioError};
use raftbank_bank::base::{ServerId, Span};
use raftbank_sim::sim::Flood;

/// The failure of a statement that parsed correctly.
///
/// A field named `actual` describes the state that was found instead, such as `; S1 is down` (see
/// [`Condition::instead`]).
#[derive(Debug, thiserror::Error)]
pub(super) enum PlayError {
    /// The simulation refused the settings, an action or a disk read, with this message.
    #[error("{0}")]
    Refused(String),
    #[error("a player plays one run")]
    SecondCluster,
    #[error("there is no {0} in this cluster")]
    UnknownName(String),
    #[error("there is no server {0} in this cluster")]
    UnknownServer(ServerId),
    #[error(
        "there is no leader{actual}. Write 'run until a leader' before this line, or name a server"
    )]
    NoLeader { actual: String },
    #[error("this needs a server that is down, and no such server leads. Name it{example}")]
    LeaderIsUp { example: String },
    #[error("the leader is {leader}: {refusal}")]
    RefusedForLeader { leader: ServerId, refusal: String },
    #[error("{server} stores nothing under '{key}'")]
    MissingKey { server: ServerId, key: String },
    #[error("'{part}' is not in the value that {server} stores there: {value}")]
    MissingPart { server: ServerId, part: String, value: String },
    #[error("'{condition}' does not hold{actual}")]
    Unmet { condition: Condition, actual: String },
    #[error("'{condition}' does not hold within {within}{actual}")]
    TimedOut { condition: Condition, within: Span, actual: String },
    #[error("'{0}' has no meaning under Bitcoin's rule, which this step shows")]
    OnlyRaft(Condition),
    #[error("only {made} simulation steps happen within {span}, not {expected}")]
    TooFewSteps { made: u64, expected: u64, span: Span },
    #[error("more than {expected} simulation steps happen within {span}")]
    TooManySteps { expected: u64, span: Span },
    #[error("{leader} does not lead within {within}{actual}")]
    NotElected { leader: ServerId, within: Span, actual: String },
    #[error("{leader} leads, but not every member commits its first block within {within}{actual}")]
    NotReady { leader: ServerId, within: Span, actual: String },
    #[error("{0} cannot lead: it is one of the spares, which are not members yet")]
    SpareLeader(ServerId),
    #[error("no seed from {first} to {last} makes '{condition}' hold within {within}")]
    NoSeed { first: u64, last: u64, condition: Condition, within: Span },
    #[error("it takes more steps than the page plays at once; `raftbank run` plays it")]
    StepLimit,
    #[error("{0}")]
    Flood(Flood),
    #[error("accountability is violated: {0}")]
    Unaccountable(String),
    #[error("an invariant is violated: {0}")]
    Violation(String),
    #[error("one answer must be right at the end of the step; none is{actual}")]
    NoRightAnswer { actual: String },
    #[error("one answer must be right at the end of the step; '{answers}' are right{actual}")]
    SeveralRightAnswers { answers: String, actual: String },
    #[error("the run makes '{right}' right, not the intended '{intended}'{actual}")]
    NotAsIntended { intended: String, right: String, actual: String },
    #[error("neither the step's sentence nor its reason has the whole words '{0}'")]
    MissingWords(String),
    #[error("a question has one intended answer, and line {first} has it already")]
    SecondMark { first: usize },
    #[error("'{0}' already holds before any action")]
    GoalAlreadyMet(Condition),
    #[error("the solution does not reach the goal: '{0}' has not come true.")]
    GoalNotReached(Condition),
    #[error("the solution does not reach the goal: {0}")]
    AttemptFailed(String),
}

impl PlayError {
    /// Attaches the line of the statement that failed.
    pub(super) fn at(self, line: usize) -> ScenarioError {
        ScenarioError::of_line(line, self.to_string())
    }
}
