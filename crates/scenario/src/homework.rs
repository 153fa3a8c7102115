//! All the work that one student hands in with one link: a name, and the answers and solutions
//! of each lesson.
//!
//! The link is `#homework=CODE`, and its code packs the JSON of a [`Homework`]. It holds no grade.
//! Whoever grades it plays the lessons and replays the solutions.

use super::revisions::LAST_UNNAMED;
use super::{FirstAnswer, HandIn, HandInError, PreparedLesson, Submission, former_questions};
use raftbank_bank::base::{Revision, json};
use raftbank_input as input;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

const VERSION: u32 = 1;

/// The most lessons in one link, several times as many as the course has.
const LESSONS_MAX: usize = 500;

/// A student's name and work.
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
pub struct LessonWork {
    pub lesson: LessonSource,
    /// The engine revision on which a teacher's lesson was answered. The course needs none, because
    /// no revision may change its right answers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    revision: Option<Revision>,
    /// The fingerprint of the questions that were answered.
    pub questions: String,
    /// For each question, the position of the first answer, if it has one.
    pub answers: Vec<Option<usize>>,
    /// For each question, the Unix time in seconds at which it was answered or skipped, or none if
    /// it is still open. It is empty if all are [undated](FirstAnswer::UNDATED).
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    times: Vec<Option<u64>>,
    /// The actions that are meant to solve the challenge, if the lesson ends in one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub solution: Option<Submission>,
}

/// The place where a grader finds a lesson's text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LessonSource {
    /// The name of a lesson of the course.
    Course(String),
    /// The whole text of a lesson that a teacher wrote.
    Text(String),
}

/// A [`Homework`] whose lessons were decoded one by one, so that a malformed one spoils no other.
#[derive(Clone, Debug)]
pub struct HomeworkParts {
    pub name: String,
    pub lessons: Vec<Result<LessonWork, MalformedWork>>,
}

/// The work on one lesson that cannot be decoded.
#[derive(Clone, Debug)]
pub struct MalformedWork {
    /// The lesson, if that much can be decoded.
    pub lesson: Option<LessonSource>,
    pub error: HandInError,
}

impl Homework {
    /// Collects work under a name. A name longer than [`HandIn::NAME_MAX`] is shortened.
    pub fn new(name: &str, lessons: Vec<LessonWork>) -> Self {
        let name = name.trim().chars().take(HandIn::NAME_MAX).collect();
        Self { version: VERSION, name, lessons }
    }

    pub fn from_json(text: &str) -> Result<Self, HandInError> {
        let HomeworkParts { name, lessons } = HomeworkParts::from_json(text)?;
        let lessons = lessons.into_iter().map(|work| work.map_err(|work| work.error));
        Ok(Self { version: VERSION, name, lessons: lessons.collect::<Result<_, _>>()? })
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

impl HomeworkParts {
    pub fn from_json(text: &str) -> Result<Self, HandInError> {
        #[derive(Deserialize)]
        #[serde(deny_unknown_fields)]
        struct Outline {
            #[serde(rename = "version")]
            _version: u32,
            name: String,
            lessons: Vec<Box<RawValue>>,
        }
        let version: u32 = input::format_version(text).map_err(malformed)?;
        if version != VERSION {
            return Err(HandInError::Version(version));
        }
        let Outline { name, lessons, .. } = json::parse(text).map_err(malformed)?;
        if name.chars().count() > HandIn::NAME_MAX {
            return Err(HandInError::LongName);
        }
        if lessons.len() > LESSONS_MAX {
            return Err(HandInError::Malformed(format!("more than {LESSONS_MAX} lessons")));
        }
        let lessons = lessons.iter().map(|lesson| LessonWork::from_json(lesson.get())).collect();
        Ok(Self { name, lessons })
    }
}

fn malformed(error: serde_json::Error) -> HandInError {
    HandInError::Malformed(error.to_string())
}

impl LessonWork {
    /// The engine revision of homework that names none. No earlier one had homework.
    pub const UNNAMED_REVISION: Revision = LAST_UNNAMED;

    /// Records one answer, or none, for each question of `prepared`, which is `lesson` as played.
    pub fn new(
        lesson: LessonSource,
        prepared: &PreparedLesson,
        answers: Vec<Option<usize>>,
        solution: Option<Submission>,
    ) -> Self {
        Self::from_parts(lesson, prepared.questions_fingerprint(), answers, solution)
            .with_revision(prepared.revision())
    }

    /// Like [`Self::new`], for a caller that has kept the fingerprint of the questions. The
    /// answers are those of the current engine revision.
    pub fn from_parts(
        lesson: LessonSource,
        questions: String,
        answers: Vec<Option<usize>>,
        solution: Option<Submission>,
    ) -> Self {
        Self { lesson, revision: None, questions, answers, times: Vec::new(), solution }
            .with_revision(Revision::CURRENT)
    }

    /// Names the engine revision on which the questions were answered. The solution keeps its own.
    pub fn with_revision(self, revision: Revision) -> Self {
        Self { revision: matches!(self.lesson, LessonSource::Text(_)).then_some(revision), ..self }
    }

    /// Returns the engine revision whose run decides the right answers of a teacher's lesson.
    pub fn revision(&self) -> Revision {
        self.revision.unwrap_or(Self::UNNAMED_REVISION)
    }

    /// Returns the first answer to each question, or `None` for one that is still open.
    pub fn first_answers(&self) -> Vec<Option<FirstAnswer>> {
        let answers = self.answers.iter().enumerate().map(|(question, &chosen)| {
            match self.times.get(question) {
                Some(&Some(unix_seconds)) => Some(FirstAnswer { chosen, unix_seconds }),
                Some(None) if chosen.is_none() => None,
                _ => Some(FirstAnswer::undated(chosen)),
            }
        });
        answers.collect()
    }

    pub fn set_first_answers(&mut self, answers: &[Option<FirstAnswer>]) {
        self.answers = answers.iter().map(|answer| answer.as_ref()?.chosen).collect();
        self.times = answers.iter().map(|answer| Some(answer.as_ref()?.unix_seconds)).collect();
        if self.times.iter().all(|time| *time == Some(FirstAnswer::UNDATED)) {
            self.times.clear();
        }
    }

    /// Rewrites answers to an earlier wording of a lesson of the course for today's.
    pub fn update_questions(&mut self) {
        if matches!(self.lesson, LessonSource::Course(_)) {
            former_questions::update(&mut self.questions, &mut self.answers);
        }
    }

    fn from_json(text: &str) -> Result<Self, MalformedWork> {
        #[derive(Default, Deserialize)]
        struct Outline {
            lesson: Option<LessonSource>,
            solution: Option<Box<RawValue>>,
        }
        let error = match json::parse::<Self>(text) {
            Ok(work) => match work.solution.as_ref().map_or(Ok(()), Submission::check) {
                Ok(()) => return Ok(work),
                Err(error) => HandInError::Solution(error),
            },
            Err(error) => malformed(error),
        };

        // A solution of a newer version may have any fields, so its own error is the better one.
        let Outline { lesson, solution } = serde_json::from_str(text).unwrap_or_default();
        let of_solution = solution.and_then(|solution| Submission::from_json(solution.get()).err());
        Err(MalformedWork { lesson, error: of_solution.map_or(error, HandInError::Solution) })
    }
}
