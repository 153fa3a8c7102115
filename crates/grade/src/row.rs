//! The result for one link, and its wording.

use raftbank_bank::base::Time;
use raftbank_engine::scenario::Mark;

/// One link, or one student of a form who gave none. Each of its texts is a single line without
/// control characters.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Row {
    /// The link's file and line, or its position among the arguments.
    pub source: String,
    /// The name in the link. It is empty until the link has been read.
    pub name: String,
    /// The other cells of the link's row in a form's export, each as its heading and its value.
    pub cells: Vec<(String, String)>,
    /// Remarks that compare this row with others, such as "same link as links.txt:3".
    pub notes: Vec<String>,
    pub state: State,
}

/// The progress or the result of grading a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum State {
    Waiting,
    /// Nothing can be graded, for this reason.
    Unreadable(String),
    /// The link's lessons, in the course's order.
    Graded(Vec<GradedLesson>),
}

/// A student's graded work on one lesson or challenge.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct GradedLesson {
    /// The name of a lesson of the course. Any other lesson has a digest of its text in brackets,
    /// and then its title, so that it cannot pass for one of the course.
    pub name: String,
    pub title: String,
    /// A mark for each question.
    pub marks: Vec<Mark>,
    pub verdict: Verdict,
}

/// The outcome of one lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The lesson has no challenge.
    Answered,
    /// The solution reaches the challenge's goal at this time.
    Solved(Time),
    NotSolved(String),
    /// The work counts for nothing, for this reason.
    Unreadable(String),
}

impl Row {
    /// Describes the result in one line.
    pub fn summary(&self) -> String {
        match &self.state {
            State::Waiting => "waiting".to_owned(),
            State::Unreadable(why) => format!("cannot be read: {why}"),
            State::Graded(lessons) => {
                lessons.iter().map(GradedLesson::summary).collect::<Vec<_>>().join("; ")
            }
        }
    }

    /// Whether neither the link nor any lesson in it has turned out to be unreadable.
    pub fn is_fully_read(&self) -> bool {
        !matches!(self.state, State::Unreadable(_))
    }
}

impl GradedLesson {
    /// Describes the marks and the verdict in one line.
    pub fn summary(&self) -> String {
        format!("{:?}", self.verdict)
    }
}
