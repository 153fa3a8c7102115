//! The work that a student hands in with a link: a name, and the first answer to each question.
//!
//! # Caveats
//!
//! Whoever makes the link chooses its contents. It proves neither the name nor that an answer came
//! first.

use super::revisions::OF_HAND_INS;
use super::{PreparedLesson, Question, SubmissionError, former_questions};
use raftbank_bank::base::{Hash, Revision, json};
use raftbank_input as input;
use serde::{Deserialize, Serialize};
use std::fmt;

const VERSION: u32 = 1;

/// The number of hexadecimal digits in the fingerprint of a lesson's questions.
const FINGERPRINT_DIGITS: usize = 8;

/// A student's name and first answers. The solution of a challenge travels beside it, as a
/// [`Submission`](super::Submission).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HandIn {
    version: u32,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    revision: Option<Revision>,
    name: String,
    /// The fingerprint of the questions that were answered.
    questions: String,
    /// For each question, the position of the chosen answer, or none if it was skipped.
    answers: Vec<Option<usize>>,
}

/// The mark for one question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    Right,
    Wrong,
    Skipped,
    /// The student has not got to the question, and can still answer it.
    Unanswered,
}

impl fmt::Display for Mark {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Right => "right",
            Self::Wrong => "wrong",
            Self::Skipped => "skipped",
            Self::Unanswered => "unanswered",
        })
    }
}

/// The reason why handed-in work cannot be marked.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HandInError {
    #[error("its name and answers are malformed: {0}")]
    Malformed(String),
    #[error("its name and answers have version {0}, and this Raftbank reads version {VERSION}")]
    Version(u32),
    #[error("its name has more than {} characters", HandIn::NAME_MAX)]
    LongName,
    #[error("it answers the questions of another version of the lesson")]
    OtherQuestions,
    #[error("its answers do not fit the questions: it was altered")]
    Altered,
    #[error(transparent)]
    Solution(SubmissionError),
}

/// The part of a played lesson that is needed to mark answers.
#[derive(Clone, Debug)]
pub struct AnswerKey {
    fingerprint: String,
    questions: Vec<Question>,
}

impl HandIn {
    /// The most characters in a name.
    pub const NAME_MAX: usize = 80;

    /// Records one answer, or none, for each of a lesson's questions. A longer name is shortened.
    pub fn new(name: &str, lesson: &PreparedLesson, answers: Vec<Option<usize>>) -> Self {
        let name = name.trim().chars().take(Self::NAME_MAX).collect();
        let revision = Some(lesson.revision());
        Self {
            version: VERSION,
            revision,
            name,
            questions: lesson.questions_fingerprint(),
            answers,
        }
    }

    pub fn from_json(text: &str) -> Result<Self, HandInError> {
        let malformed = |error: serde_json::Error| HandInError::Malformed(error.to_string());
        let version: u32 = input::format_version(text).map_err(malformed)?;
        if version != VERSION {
            return Err(HandInError::Version(version));
        }
        let work: Self = json::parse(text).map_err(malformed)?;
        if work.name.chars().count() > Self::NAME_MAX {
            return Err(HandInError::LongName);
        }
        Ok(work)
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("a name and numbers can be written as JSON")
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns a name without case and spacing, in which a student may type it differently.
    pub fn comparable_name(name: &str) -> String {
        let is_spacing = |letter: char| {
            letter.is_whitespace()
                || matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200d}' | '\u{feff}')
        };
        // Upper case makes "Strauß" equal to "STRAUSS".
        name.replace(is_spacing, "").to_uppercase()
    }

    /// Returns the engine revision whose run decides the right answers.
    pub fn revision(&self) -> Revision {
        self.revision.unwrap_or(OF_HAND_INS)
    }

    /// Returns the fingerprint of the questions, and the answers.
    pub fn into_answers(self) -> (String, Vec<Option<usize>>) {
        (self.questions, self.answers)
    }

    /// Marks each answer. The right ones are not written down: playing the lesson has determined
    /// them.
    pub fn marks(&self, lesson: &PreparedLesson) -> Result<Vec<Mark>, HandInError> {
        AnswerKey::of(lesson).marks(&self.questions, &self.answers)
    }
}

impl AnswerKey {
    pub fn of(lesson: &PreparedLesson) -> Self {
        let questions = lesson.questions().cloned().collect();
        Self { fingerprint: lesson.questions_fingerprint(), questions }
    }

    /// Marks the answers that were given to the questions with this fingerprint.
    pub fn marks(
        &self,
        fingerprint: &str,
        answers: &[Option<usize>],
    ) -> Result<Vec<Mark>, HandInError> {
        let chosen = self.chosen_options(fingerprint, answers)?;
        Ok(self
            .questions
            .iter()
            .zip(chosen)
            .map(|(question, chosen)| question.mark(chosen))
            .collect())
    }

    /// Returns the options of this lesson that those answers mean. They may have been given to an
    /// earlier wording of the course.
    pub fn chosen_options(
        &self,
        fingerprint: &str,
        answers: &[Option<usize>],
    ) -> Result<Vec<Option<usize>>, HandInError> {
        let mut fingerprint = fingerprint.to_owned();
        let mut answers = answers.to_vec();
        if fingerprint != self.fingerprint {
            former_questions::update(&mut fingerprint, &mut answers);
        }
        if fingerprint != self.fingerprint {
            return Err(HandInError::OtherQuestions);
        }
        let mut pairs = self.questions.iter().zip(&answers);
        let are_options = pairs
            .all(|(question, chosen)| chosen.is_none_or(|chosen| chosen < question.answers.len()));
        if answers.len() != self.questions.len() || !are_options {
            return Err(HandInError::Altered);
        }
        Ok(answers)
    }
}

impl Question {
    /// Returns the mark for choosing an option, or for skipping the question.
    pub fn mark(&self, chosen: Option<usize>) -> Mark {
        match chosen {
            None => Mark::Skipped,
            Some(chosen) if chosen == self.right => Mark::Right,
            Some(_) => Mark::Wrong,
        }
    }
}

impl PreparedLesson {
    /// Returns a digest of the questions and their options, which tells whether answers fit them.
    pub fn questions_fingerprint(&self) -> String {
        let mut text = String::new();
        for question in self.questions() {
            let options = question.answers.iter().map(|answer| &answer.text);
            for line in [&question.text].into_iter().chain(options) {
                text += &format!("{line}\n");
            }
        }
        Hash::of(text.as_bytes()).to_string()[..FINGERPRINT_DIGITS].to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Scenario, prepare_lesson_exactly};
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    fn lesson(question: &str) -> PreparedLesson {
        let step = format!(
            "step \"A.\"\npredict \"{question}\"\nanswer \"No\" if no leader\n\
             answer \"Yes\" if a leader\nrun 1s\n"
        );
        let text = format!("# A.\ncluster servers=1\n{}", step.repeat(3));
        prepare_lesson_exactly(&Scenario::parse(&text).unwrap()).unwrap()
    }

    #[test]
    fn answers_are_marked_only_against_their_own_questions() {
        let (original, reworded) = (lesson("Who?"), lesson("Who leads?"));
        let marks = |answers: &[Option<usize>], lesson: &PreparedLesson| {
            let json = HandIn::new("Ada", &original, answers.to_vec()).to_json();
            HandIn::from_json(&json)?.marks(lesson)
        };
        let answers = [Some(1), Some(0), None];
        assert_eq!(marks(&answers, &original), Ok(vec![Mark::Right, Mark::Wrong, Mark::Skipped]));
        assert_eq!(marks(&answers, &reworded), Err(HandInError::OtherQuestions));
        assert_eq!(marks(&answers[..2], &original), Err(HandInError::Altered));
        assert_eq!(marks(&[Some(2); 3], &original), Err(HandInError::Altered));
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn any_name_is_read_back_and_a_cut_text_is_refused(name in ".{0,80}", cut in 1..40_usize) {
            let questions = "0".to_owned();
            let work = HandIn { version: VERSION, revision: None, name, questions, answers: vec![None] };
            let json = work.to_json();
            prop_assert_eq!(HandIn::from_json(&json), Ok(work));
            let kept: String = json.chars().take(json.chars().count() - cut).collect();
            prop_assert!(HandIn::from_json(&kept).is_err());
        }
    }
}
