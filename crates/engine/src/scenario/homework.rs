//! All the work that one student hands in with one link: a name, and each finished lesson and
//! challenge.
//!
//! The link is `#homework=CODE`, and its code packs the JSON of a [`Homework`]. It holds no grade.
//! Whoever grades it plays the lessons and replays the solutions.

use super::{HandIn, HandInError, PreparedLesson, Submission};
use raftbank_bank::base::json;
use raftbank_input as input;
use serde::{Deserialize, Serialize};

const VERSION: u32 = 1;

/// A student's name and finished lessons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Homework {
    version: u32,
    name: String,
    lessons: Vec<LessonWork>,
}

/// The work on one lesson or challenge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct LessonWork {
    pub lesson: LessonSource,
    /// The fingerprint of the questions that were answered.
    pub questions: String,
    /// For each question, the position of the first answer, or none if it was skipped.
    pub answers: Vec<Option<usize>>,
    /// The actions that are meant to solve the challenge, if the lesson ends in one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub solution: Option<Submission>,
}

/// The place where a grader finds a lesson's text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum LessonSource {
    /// The name of a lesson of the course.
    Course(String),
    /// The whole text of a lesson that a teacher wrote.
    Text(String),
}

impl Homework {
    /// Collects finished lessons under a name. A name longer than [`HandIn::NAME_MAX`] is shortened.
    pub fn new(name: &str, lessons: Vec<LessonWork>) -> Self {
        let name = name.trim().chars().take(HandIn::NAME_MAX).collect();
        Self { version: VERSION, name, lessons }
    }

    pub fn from_json(text: &str) -> Result<Self, HandInError> {
        let malformed = |error: serde_json::Error| HandInError::Malformed(error.to_string());
        let version: u32 = input::format_version(text).map_err(malformed)?;
        if version != VERSION {
            return Err(HandInError::Version(version));
        }
        let homework: Self = json::parse(text).map_err(malformed)?;
        if homework.name.chars().count() > HandIn::NAME_MAX {
            return Err(HandInError::LongName);
        }
        Ok(homework)
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("texts, numbers and actions can be written as JSON")
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    pub fn lessons(&self) -> &[LessonWork] {
        &self.lessons
    }
}

impl LessonWork {
    /// Records one answer, or none, for each question of `prepared`, which is `lesson` as played.
    pub fn new(
        lesson: LessonSource,
        prepared: &PreparedLesson,
        answers: Vec<Option<usize>>,
        solution: Option<Submission>,
    ) -> Self {
        Self { lesson, questions: prepared.questions_fingerprint(), answers, solution }
    }

    /// Like [`Self::new`], for a caller that has kept the fingerprint of the questions.
    pub fn from_parts(
        lesson: LessonSource,
        questions: String,
        answers: Vec<Option<usize>>,
        solution: Option<Submission>,
    ) -> Self {
        Self { lesson, questions, answers, solution }
    }
}
