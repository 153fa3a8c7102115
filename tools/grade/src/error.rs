//! The reasons why work cannot be graded.

use crate::DecodeError;
use raftbank_scenario::{HandInError, ScenarioError, SubmissionError};
use raftbank_sim::sim::run::link::LinkError;

/// The reason why a link, or one lesson in it, cannot be graded.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum GradeError {
    #[error("'{0}' is not a link")]
    NotALink(String),
    #[error("it has no link")]
    NoLink,
    /// A mail has no link in its text, and this attachment may have one.
    #[error("its attachment {name} could not be searched for a link: {why}")]
    Attachment { name: String, why: DecodeError },
    #[error("'{0}' looks like a part of a link. Ask for the whole link again")]
    Piece(String),
    #[error("it names no lesson. It was cut, or leads to another part of the page")]
    NoLesson,
    #[error(
        "it is a lesson's address, with neither answers nor a solution. Ask for the whole link from \
         'Hand in your answers'"
    )]
    NoWork,
    #[error(
        "a part of it is missing or altered. Some programs cut long addresses. Ask for the whole \
         link again"
    )]
    Damaged,
    #[error(transparent)]
    Link(LinkError),
    #[error(transparent)]
    HandIn(#[from] HandInError),
    #[error(transparent)]
    Solution(#[from] SubmissionError),
    #[error("it holds no finished lesson")]
    Empty,
    #[error("there is no lesson '{0}'")]
    UnknownLesson(String),
    #[error("the link has this lesson more than once, and only the first counts")]
    Repeated,
    #[error("the text of its lesson could not be loaded: {0}")]
    Unavailable(String),
    #[error("the text of its lesson is too long")]
    LongLesson,
    #[error("its lesson fails: {0}")]
    Lesson(#[from] ScenarioError),
    #[error("playing its lesson takes too much work")]
    CostlyLesson,
    #[error("replaying its solution takes too much work")]
    CostlySolution,
    #[error("the link's other lessons have used up the work that one link may take")]
    CostlyLink,
}

impl From<LinkError> for GradeError {
    fn from(error: LinkError) -> Self {
        match error {
            // The usual advice is to ask for a file, which homework does not have.
            LinkError::Damaged => Self::Damaged,
            error => Self::Link(error),
        }
    }
}
