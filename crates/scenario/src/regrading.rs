//! Grades a solution that may come from an earlier release, by the rules in `revisions`.

use super::submission::MAX_STEPS;
use super::{
    Grade, Grading, Preparation, PreparedLesson, Scenario, Submission, SubmissionError, TextOrigin,
};
use raftbank_bank::base::Revision;

/// Plays a challenge on the engine revision of a submission, and grades that there, in slices.
#[derive(Clone, Debug)]
pub struct Regrading {
    scenario: Scenario,
    submission: Submission,
    /// The revisions that have yet to be tried, with the next one last.
    untried: Vec<Revision>,
    /// The work on the revision that is being tried.
    stage: Option<Stage>,
    /// The result that counts if no revision solves the challenge.
    first_result: Option<Result<Grade, SubmissionError>>,
}

#[derive(Clone, Debug)]
enum Stage {
    Playing(Box<Preparation>),
    Grading(Box<Grading>),
}

impl Regrading {
    /// Starts grading a solution of the challenge in which `scenario` ends.
    pub fn new(scenario: Scenario, submission: Submission) -> Self {
        let untried = submission.revisions().rev().collect();
        Self { scenario, submission, untried, stage: None, first_result: None }
    }

    /// Saves playing the scenario again, if `played` is that scenario on the first revision to try.
    pub fn reusing(mut self, played: &PreparedLesson) -> Self {
        // Runs that name different revisions do not show on which one the lesson was played.
        let is_played_on = |revision: &mut Revision| {
            played.runs().iter().all(|playback| playback.run.config.rules.revision == *revision)
        };
        if self.stage.is_none() && self.untried.pop_if(is_played_on).is_some() {
            self.begin_grading(played);
        }
        self
    }

    /// Advances by about this many steps. Returns the grade once it is decided.
    pub fn advance(&mut self, steps: u64) -> Result<Option<Grade>, SubmissionError> {
        match self.stage.take() {
            None => {
                let Some(revision) = self.untried.pop() else {
                    let result = self.first_result.clone();
                    return result.unwrap_or(Err(SubmissionError::Stamps)).map(Some);
                };
                let preparation =
                    Preparation::of(&self.scenario, TextOrigin::Work(revision), MAX_STEPS)?;
                self.stage = Some(Stage::Playing(Box::new(preparation)));
            }
            Some(Stage::Playing(mut preparation)) => match preparation.advance(steps) {
                Ok(false) => self.stage = Some(Stage::Playing(preparation)),
                Ok(true) => self.begin_grading(&preparation.into_lesson()),
                // Nobody has solved a challenge on a revision that cannot play it.
                Err(_) => {}
            },
            Some(Stage::Grading(mut grading)) => match grading.advance(steps).transpose() {
                None => self.stage = Some(Stage::Grading(grading)),
                Some(Ok(grade)) if grade.result.is_ok() => return Ok(Some(grade)),
                Some(unsolved) => _ = self.first_result.get_or_insert(unsolved),
            },
        }
        Ok(None)
    }

    /// Estimates the fraction that has been graded on the present revision, from 0 to 1.
    pub fn progress(&self) -> f64 {
        if let Some(Stage::Grading(grading)) = &self.stage { grading.progress() } else { 0.0 }
    }

    fn begin_grading(&mut self, lesson: &PreparedLesson) {
        match Grading::new(lesson.last_run(), &self.submission) {
            Ok(grading) => self.stage = Some(Stage::Grading(Box::new(grading))),
            Err(error) => _ = self.first_result.get_or_insert(Err(error)),
        }
    }
}
