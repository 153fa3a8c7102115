//! Sharing a lesson or challenge: the link can point to its start, one of its steps, or a solution.

use super::ShareOptions;
use crate::features::lesson::player::LessonPlayer;
use raftbank_scenario::Submission;

/// The parts of the open lesson that a link can include.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LessonShare {
    /// The name of a built-in lesson. For a custom lesson, the link holds the full text instead.
    pub(crate) name: Option<&'static str>,
    /// The one-based number of the current step, unless it is the first.
    pub(crate) step: Option<usize>,
    pub(crate) is_challenge: bool,
    /// The displayed solution: the user's own, or one from a link.
    pub(crate) solution: Option<Submission>,
    /// The digest of a custom lesson's text, by which a teacher recognizes it in a student's link.
    pub(crate) fingerprint: Option<String>,
    /// Whether the answers cannot be printed, because the student has a question left.
    pub(crate) withholds_key: bool,
}

impl LessonShare {
    pub(crate) fn of(player: &LessonPlayer, withholds_key: bool) -> Self {
        let is_challenge = player.prepared().challenge().is_some();
        Self {
            name: player.source().course().map(|entry| entry.name),
            step: player.step().map(|_| player.step_index() + 1).filter(|number| *number > 1),
            is_challenge,
            solution: player.submission(),
            fingerprint: player.source().fingerprint().map(str::to_owned),
            withholds_key,
        }
    }

    /// Returns the step to include in the link.
    pub(crate) fn linked_step(&self, options: &ShareOptions) -> Option<usize> {
        if options.opens_at_step { self.step } else { None }
    }

    /// Returns the solution to include in the link.
    pub(crate) fn linked_solution(&self, options: &ShareOptions) -> Option<&Submission> {
        if options.has_solution { self.solution.as_ref() } else { None }
    }

    /// Tells the user what recipients of the link will get.
    pub(crate) fn description(&self, options: &ShareOptions) -> String {
        let gets = match (self.linked_solution(options), self.linked_step(options)) {
            (Some(_), _) => "sees this solution replayed and graded again".to_owned(),
            (None, Some(step)) => format!("can take this lesson, from step\u{a0}{step}"),
            (None, None) if self.is_challenge => "can try this challenge".to_owned(),
            (None, None) => "can take this lesson, from its first step".to_owned(),
        };
        format!("Whoever opens this link {gets}.")
    }
}
