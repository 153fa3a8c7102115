//! Sharing a lesson or challenge: the link can point to its start, one of its steps, or a solution.

use super::ShareOptions;
use crate::features::lesson::player::LessonPlayer;
use crate::scenario::Submission;

/// The parts of the open lesson that a link can include.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonShare {
    /// The name of a built-in lesson. For a custom lesson, the link holds the full text instead.
    pub name: Option<&'static str>,
    /// The one-based number of the current step, unless it is the first.
    pub step: Option<usize>,
    pub is_challenge: bool,
    /// The displayed solution: the user's own, or one from a link.
    pub solution: Option<Submission>,
    /// Fingerprint of a custom challenge.
    pub fingerprint: Option<String>,
}

impl LessonShare {
    pub fn of(reader: &LessonPlayer) -> Self {
        let is_challenge = reader.prepared().challenge().is_some();
        Self {
            name: reader.source().course().map(|entry| entry.name),
            step: reader.step().map(|_| reader.step_index() + 1).filter(|number| *number > 1),
            is_challenge,
            solution: reader.submission(),
            fingerprint: reader.source().fingerprint().filter(|_| is_challenge).map(str::to_owned),
        }
    }

    /// Returns the step to include in the link.
    pub fn linked_step(&self, options: &ShareOptions) -> Option<usize> {
        self.step.filter(|_| options.opens_at_step)
    }

    /// Returns the solution to include in the link.
    pub fn linked_solution(&self, options: &ShareOptions) -> Option<&Submission> {
        self.solution.as_ref().filter(|_| options.has_solution)
    }

    /// Tells the user what recipients of the link will get.
    pub fn description(&self, options: &ShareOptions) -> String {
        let gets = match (self.linked_solution(options), self.linked_step(options)) {
            (Some(_), _) => "sees this solution replayed and graded again".to_owned(),
            (None, Some(step)) => format!("can take this lesson, from step\u{a0}{step}"),
            (None, None) if self.is_challenge => "can try this challenge".to_owned(),
            (None, None) => "can take this lesson, from its first step".to_owned(),
        };
        format!("Whoever opens this link {gets}.")
    }
}
