//! A fully played lesson: one [`Playback`] for each `cluster` line, and the view of the page (such
//! as the servers' logs) that each step opens.

use super::lesson_builder::UNTITLED;
use super::{Challenge, Playback, Preparation, Question, Scenario, ScenarioError, Step};

/// A lesson with all its runs. Its steps are numbered across them, from 0.
#[derive(Clone, Debug)]
pub struct PreparedLesson {
    /// Never empty.
    runs: Vec<Playback>,
}

/// A step, with the run in which it happens.
#[derive(Clone, Copy, Debug)]
pub struct LessonStep<'a> {
    pub step: &'a Step,
    pub playback: &'a Playback,
    /// The index of the step's run in [`PreparedLesson::runs`].
    pub run: usize,
}

/// Plays every run of a scenario for display.
pub fn prepare_lesson_exactly(scenario: &Scenario) -> Result<PreparedLesson, ScenarioError> {
    let mut preparation = Preparation::new(scenario.clone(), u64::MAX);
    while !preparation.advance(u64::MAX)? {}
    Ok(preparation.into_lesson())
}

impl PreparedLesson {
    pub(super) fn new(runs: Vec<Playback>) -> Self {
        assert!(!runs.is_empty(), "a parsed scenario sets up a cluster");
        Self { runs }
    }

    /// Returns the runs in the order of their `cluster` lines.
    pub fn runs(&self) -> &[Playback] {
        &self.runs
    }

    /// Returns the last run, which has the lesson's conclusion or challenge.
    pub fn last_run(&self) -> &Playback {
        self.runs.last().expect("there is a run")
    }

    /// Iterates over the steps of all runs.
    pub fn steps(&self) -> impl Iterator<Item = LessonStep<'_>> {
        let runs = self.runs.iter().enumerate();
        runs.flat_map(|(run, playback)| {
            playback.steps.iter().map(move |step| LessonStep { step, playback, run })
        })
    }

    /// Iterates over the questions of all steps.
    pub fn questions(&self) -> impl Iterator<Item = &Question> {
        self.steps().filter_map(|shown| shown.step.question.as_ref())
    }

    /// Returns the number of steps in all runs.
    pub fn step_count(&self) -> usize {
        self.runs.iter().map(|run| run.steps.len()).sum()
    }

    /// Returns the title. The claim, which is the scenario's first line, substitutes for a missing
    /// title only if the lesson has no question or challenge, since it would give the answer away.
    pub fn title(&self) -> &str {
        let Playback { title, claim, challenge, .. } = self.last_run();
        if title != claim && !(claim.is_empty() && title == UNTITLED) {
            title
        } else if challenge.is_some() {
            "Untitled challenge"
        } else if self.questions().next().is_some() {
            "Untitled lesson"
        } else {
            title
        }
    }

    /// Returns the comment in the scenario's first line. It is empty if there is none.
    pub fn claim(&self) -> &str {
        &self.last_run().claim
    }

    /// Returns the sentence to end with: the lesson's `know`, or else its first comment.
    pub fn conclusion(&self) -> Option<&str> {
        self.know().or(Some(self.claim()).filter(|comment| !comment.is_empty()))
    }

    /// Returns the lesson's conclusion.
    pub fn know(&self) -> Option<&str> {
        self.last_run().know.as_deref()
    }

    /// Returns the challenge that follows the steps.
    pub fn challenge(&self) -> Option<&Challenge> {
        self.last_run().challenge.as_ref()
    }
}

#[cfg(test)]
#[path = "prepared_tests.rs"]
mod tests;
