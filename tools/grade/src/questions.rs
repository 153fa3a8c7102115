//! Counts how many students chose each option of each question.

use crate::merge::{self, MergedRow};
use crate::row::{course_order, one_line};
use crate::{GradedLesson, Mark, Row};
use raftbank_scenario::{FirstAnswer, PreparedLesson, Question, prose};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The first answers of a class to one question. Each of its texts is a single line without control
/// characters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QuestionTally {
    /// The lesson, as [`GradedLesson::label`] names it.
    pub lesson: String,
    /// The step that asks the question, from 1.
    pub step: usize,
    /// The step's sentence, to which the question refers.
    pub situation: String,
    pub text: String,
    /// Each option's text, and the number of students who chose it.
    pub options: Vec<(String, usize)>,
    /// The position of the right option.
    pub right: usize,
    /// The number of students who skipped the question.
    pub skipped: usize,
    address: Arc<str>,
}

/// The questions of one lesson.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Quiz {
    /// The pair of an address that opens the lesson.
    address: Arc<str>,
    steps: Vec<AskingStep>,
}

#[derive(Debug, PartialEq, Eq)]
struct AskingStep {
    number: usize,
    sentence: String,
    question: Question,
}

/// Returns the questions that somebody has answered or skipped, most often missed first.
pub(crate) fn tally(rows: &[MergedRow]) -> Vec<QuestionTally> {
    let mut tallies = BTreeMap::new();
    let mut counted = BTreeSet::new();
    for student in merge::grouped(rows, 0..rows.len(), |author| author.student) {
        // A link that somebody else has forwarded holds no further answers.
        if !counted.insert(BTreeSet::from_iter(student.iter().flat_map(|row| &rows[*row].links))) {
            continue;
        }
        let own: Vec<&Row> = student.iter().map(|row| &rows[*row].row).collect();
        for lesson in merge::joined(&own).lessons() {
            for (step, answer) in lesson.quiz.steps.iter().zip(&lesson.answers) {
                let Some(answer) = answer else { continue };
                // In a teacher's lesson, the right option can differ between engine revisions.
                let key =
                    (course_order(&lesson.name), lesson.id(), step.number, step.question.right);
                let tally = tallies.entry(key).or_insert_with(|| QuestionTally::new(lesson, step));
                match answer.chosen {
                    Some(option) => tally.options[option].1 += 1,
                    None => tally.skipped += 1,
                }
            }
        }
    }
    let mut tallies: Vec<_> = tallies.into_values().collect();
    tallies.sort_by_key(|tally| (Reverse(tally.missed()), tally.students()));
    tallies
}

impl QuestionTally {
    fn new(lesson: &GradedLesson, step: &AskingStep) -> Self {
        let Question { text, answers, right } = &step.question;
        Self {
            lesson: lesson.label().to_owned(),
            step: step.number,
            situation: one_line(&prose::plain(&step.sentence)),
            text: one_line(text),
            options: answers.iter().map(|option| (one_line(&option.text), 0)).collect(),
            right: *right,
            skipped: 0,
            address: lesson.quiz.address.clone(),
        }
    }

    /// Returns the number of students who answered or skipped the question.
    pub fn students(&self) -> usize {
        self.skipped + self.options.iter().map(|(_, students)| students).sum::<usize>()
    }

    /// Returns the number of those who did not choose the right option.
    pub fn missed(&self) -> usize {
        self.students() - self.options[self.right].1
    }

    /// Says how many missed it, and where it is asked.
    pub fn summary(&self) -> String {
        format!(
            "Missed by {} of {}: {}, step {}",
            self.missed(),
            self.students(),
            self.lesson,
            self.step
        )
    }

    /// Returns what follows the page's address in a link to the step in presentation mode.
    pub fn link(&self) -> String {
        format!("#{}&step={}&view=lecture", self.address, self.step)
    }
}

impl Quiz {
    pub(crate) fn of(lesson: &PreparedLesson, address: &str) -> Self {
        let steps = (1..).zip(lesson.steps()).filter_map(|(number, shown)| {
            let question = shown.step.question.clone()?;
            Some(AskingStep { number, sentence: shown.step.text(), question })
        });
        Self { address: address.into(), steps: steps.collect() }
    }

    pub(crate) fn marks(&self, answers: &[Option<FirstAnswer>]) -> Vec<Mark> {
        let marks = self.steps.iter().zip(answers).map(|(step, answer)| {
            answer.map_or(Mark::Unanswered, |answer| step.question.mark(answer.chosen))
        });
        marks.collect()
    }
}
