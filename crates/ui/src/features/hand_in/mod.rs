//! Homework, on the student's side: one link that holds every finished lesson and solved challenge.
//!
//! A lesson is recorded when it is finished ([`finished`]). Its first answers are kept apart
//! ([`FirstAnswers`]), and are looked up when the link is made. The link holds no grade: whoever
//! grades it plays the lessons, and replays the solutions.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
pub(crate) mod finished;

use crate::features::lesson::first_answers::FirstAnswers;
use crate::model::hand_in::HandInForm;
use crate::text::typeset::typeset;
use finished::{Challenge, FinishedLesson};
use raftbank_engine::scenario::library::{Entry, LOSE_MONEY};
use raftbank_engine::scenario::{Homework, LessonWork};
use raftbank_sim::sim::run::link::SHORT;
use raftbank_text::{count, thousands};

pub(crate) const NOT_KEPT: &str =
    "Your answers are not kept in this browser. Hand them in before you close or reload this tab.";

/// The reason why most wins of [`LOSE_MONEY`] are not in the link: only its last round has a goal
/// that a grader can check.
pub(crate) const LAST_ROUND_ONLY: &str = "Only its last round can be graded: choose the last rule \
    under “Switch off a rule”, and lose a payment within 10\u{a0}s on the bank’s clock.";

impl HandInForm {
    /// Lists the finished lessons, and returns the JSON for their link if it can be made. `missing`
    /// are the lessons that are marked as done, but cannot be included.
    pub(crate) fn fill(
        &mut self,
        finished: Vec<FinishedLesson>,
        answers: &FirstAnswers,
        missing: &[&Entry],
    ) -> Option<String> {
        self.warnings = missing.iter().map(|entry| self.why_missing(entry)).collect();
        self.rows.clear();
        let mut solved = 0;
        let mut lessons = Vec::new();
        for lesson in finished {
            let chosen = lesson.answers(answers);
            self.rows.push((typeset(&lesson.title), status(&chosen, &lesson.challenge)));
            let solution = lesson.challenge.into_solution();
            solved += usize::from(solution.is_some());
            let work = LessonWork::from_parts(lesson.source, lesson.questions, chosen, solution);
            lessons.push(work.with_revision(lesson.revision));
        }

        let holds = match (lessons.len() - solved, solved) {
            (read, 0) => count(read, "lesson"),
            (0, solved) => count(solved, "challenge"),
            (read, solved) => [count(read, "lesson"), count(solved, "challenge")].join(" and "),
        };
        self.summary = if self.is_collecting {
            "Collecting your finished lessons…".to_owned()
        } else if lessons.is_empty() {
            "There is nothing to hand in yet. Finish a lesson or solve a challenge, outside \
             presentation mode."
                .to_owned()
        } else {
            format!("It holds {holds}. Your first answer to each question counts.")
        };
        let is_complete = self.has_name() && !self.is_collecting && !lessons.is_empty();
        is_complete.then(|| Homework::new(&self.name, lessons).to_json())
    }

    fn why_missing(&self, entry: &Entry) -> String {
        let why = match entry.name {
            LOSE_MONEY => LAST_ROUND_ONLY,
            name if self.unavailable.contains(&name) => {
                "It could not be loaded. Check your connection, and open this panel again."
            }
            _ => "Your moves were not stored, so solve it again to include it.",
        };
        format!("“{}” is not in the link. {why}", typeset(entry.title))
    }

    pub(crate) fn has_name(&self) -> bool {
        !self.name.trim().is_empty()
    }

    /// Warns of a link that some apps would cut.
    pub(crate) fn length_warning(&self) -> Option<String> {
        let characters = self.link.as_ref().map(String::len).filter(|length| *length > SHORT)?;
        let characters = thousands(characters as u64);
        Some(format!("{characters} characters. Some apps cut such a link; a file is safer."))
    }
}

/// Says how many questions were answered, and whether the challenge was solved. It gives no marks.
fn status(chosen: &[Option<usize>], challenge: &Challenge) -> String {
    let answered = format!("{} of {} answered", chosen.iter().flatten().count(), chosen.len());
    let outcome = match challenge {
        Challenge::None if !chosen.is_empty() => return answered,
        Challenge::None => "finished",
        Challenge::Unsolved => "not solved",
        Challenge::Solved(_) => "solved",
    };
    if chosen.is_empty() { outcome.to_owned() } else { format!("{answered}, {outcome}") }
}
