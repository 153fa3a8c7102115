//! A reader's solution to a challenge, as shared in a link, and its grading.
//!
//! A [`Submission`] holds only the reader's actions, their times and the engine's revision. The
//! cluster, the goal and the verdict come from the challenge, so a link cannot forge them.
//!
//! # Caveats
//!
//! - A grade does not prove who found the solution: anybody can forward a link.
//! - The actions fit one exact run. If the challenge's set-up changes, they no longer replay.

use super::recheck::Recheck;
use super::revisions::{self, FIRST_GRADED, LAST_UNNAMED};
use super::{Attempt, Moment, Outcome, Past, Playback};
use raftbank_bank::base::{Revision, Span, Time, json, quote};
use raftbank_input as input;
use raftbank_sim::sim::{Replay, Run, RunError, Simulation, Stamped};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

const VERSION: u32 = 1;

/// The maximum number of actions in a submission.
const MAX_ACTIONS: usize = 5_000;

/// The step limit for grading, which amounts to a few seconds of work.
pub(super) const MAX_STEPS: u64 = 2_000_000;

/// The actions that a reader took in a challenge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Submission {
    version: u32,
    /// The engine revision of the run. An old solution names none, and never gets one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    revision: Option<Revision>,
    actions: Vec<Stamped>,
}

/// The reason why a submission cannot be graded.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SubmissionError {
    #[error("its solution is malformed: {0}")]
    Malformed(String),
    #[error("its solution has version {0}, and this Raftbank reads version {VERSION}")]
    Version(u32),
    #[error("its solution has more than {MAX_ACTIONS} actions")]
    TooManyActions,
    #[error("it has a solution, but no challenge to solve")]
    NoChallenge,
    #[error("the times of its solution do not fit the challenge: it was altered")]
    Stamps,
    #[error("grading its solution takes more than {MAX_STEPS} steps")]
    TooManySteps,
    #[error(transparent)]
    Run(RunError),
}

impl Submission {
    /// Creates a submission from the actions taken since the challenge started, on the current
    /// engine revision.
    pub fn new(actions: Vec<Stamped>) -> Self {
        Self { version: VERSION, revision: Some(Revision::CURRENT), actions }
    }

    /// Names the engine revision on which the actions were taken.
    pub fn with_revision(self, revision: Revision) -> Self {
        Self { revision: Some(revision), ..self }
    }

    /// Iterates over the engine revisions that the solution may come from, newest first.
    pub fn revisions(&self) -> impl DoubleEndedIterator<Item = Revision> + use<> {
        let oldest = self.revision.unwrap_or(FIRST_GRADED);
        let newest = self.revision.unwrap_or(LAST_UNNAMED);
        (oldest.0..=newest.0).rev().map(Revision)
    }

    pub fn from_json(text: &str) -> Result<Self, SubmissionError> {
        #[derive(Deserialize)]
        struct Outline {
            revision: Revision,
        }
        let malformed = |error: serde_json::Error| SubmissionError::Malformed(error.to_string());
        let version: u32 = input::format_version(text).map_err(malformed)?;
        if version != VERSION {
            return Err(SubmissionError::Version(version));
        }

        // A solution of a newer revision is read, so that it can be passed on. If it has an action
        // that this engine lacks, its revision is the better error.
        let submission: Self = json::parse(text).map_err(|error| {
            let outline = serde_json::from_str::<Outline>(text).ok();
            let newer = outline.and_then(|outline| revisions::check(outline.revision).err());
            newer.unwrap_or_else(|| malformed(error))
        })?;
        submission.check()?;
        Ok(submission)
    }

    /// Checks what decoding does not: the version and the size.
    pub(super) fn check(&self) -> Result<(), SubmissionError> {
        if self.version != VERSION {
            return Err(SubmissionError::Version(self.version));
        }
        if self.actions.len() > MAX_ACTIONS {
            return Err(SubmissionError::TooManyActions);
        }
        Ok(())
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("actions can be written as JSON")
    }

    pub fn actions(&self) -> &[Stamped] {
        &self.actions
    }
}

/// The result of grading a submission.
#[derive(Clone, Debug)]
pub struct Grade {
    /// The time at which the goal was reached, or a sentence on why it was not.
    pub result: Result<Time, String>,
    /// The challenge with the submission as its solution, up to the moment that decided the grade.
    pub playback: Playback,
}

/// Replays a submission under its challenge's rules, in slices.
#[derive(Clone, Debug)]
pub struct Grading {
    playback: Arc<Playback>,
    from: Moment,
    deadline: Time,
    /// Replays the run up to the submission's last action.
    replay: Replay,
    /// Whether the replay has ended. Its simulation then runs on without actions.
    is_replayed: bool,
    attempt: Attempt,
    past: Past,
    /// A sentence about the first action that the challenge does not allow.
    violation: Option<String>,
    /// The time of a win on an older engine, and the check that decides whether it counts.
    recheck: Option<(Time, Box<Recheck>)>,
}

impl Grading {
    /// Starts grading. `playback` is the run that ends with the challenge, on the submission's
    /// engine revision. [`Regrading`](super::Regrading) finds that run.
    pub fn new(playback: &Playback, submission: &Submission) -> Result<Self, SubmissionError> {
        Self::begin(Arc::new(playback.clone()), submission, None)
    }

    /// Starts grading another submission to the same challenge, without replaying the set-up again.
    ///
    /// # Panics
    ///
    /// If this grading has gone beyond the set-up.
    pub fn branch(&self, submission: &Submission) -> Result<Self, SubmissionError> {
        let turn = self.simulation().world().turn();
        assert!(turn <= self.shared_turns(), "only the set-up is common to all submissions");
        Self::begin(self.playback.clone(), submission, Some(self))
    }

    /// Replays one turn of the set-up. Returns true instead if this is the last moment for
    /// [`Self::branch`].
    pub fn advance_set_up(&mut self) -> Result<bool, SubmissionError> {
        let is_done = self.simulation().world().turn() >= self.shared_turns();
        Ok(is_done || self.turn()?.is_some() || self.is_replayed)
    }

    /// Returns the number of turns before the set-up's last, after which the attempt is observed.
    fn shared_turns(&self) -> u64 {
        (self.from.steps + self.from.actions as u64).saturating_sub(1)
    }

    fn begin(
        playback: Arc<Playback>,
        submission: &Submission,
        set_up: Option<&Self>,
    ) -> Result<Self, SubmissionError> {
        let challenge = playback.challenge.as_ref().ok_or(SubmissionError::NoChallenge)?;
        submission.revision.map(revisions::check).transpose()?;
        let (from, actions) = (challenge.from, submission.actions());
        let is_early = |first: &Stamped| first.at < from.at || first.after_steps < from.steps;
        if actions.first().is_some_and(is_early) {
            return Err(SubmissionError::Stamps);
        }

        // The run to grade is the challenge's own set-up, followed by the reader's actions.
        let mut run: Run = from.part_of(&playback.run);
        run.actions.extend_from_slice(actions);
        if let Some(last) = actions.last() {
            run.until = last.at;
            run.steps = last.after_steps;
        }
        let replay = match set_up {
            Some(set_up) => set_up.replay.continued_with(run),
            None => run.replay(),
        };
        let replay = replay.map_err(|error| match error {
            RunError::Stamps => SubmissionError::Stamps,
            error => SubmissionError::Run(error),
        })?;

        // A forbidden action fails the submission even if it comes after the goal is reached.
        let attempt = Attempt::begin_at(challenge.goal.clone(), from);
        let unfair = actions.iter().find(|stamped| !challenge.goal.is_fair(&stamped.action));
        let unfair = unfair.map(|stamped| format!("'{}' isn't allowed here.", stamped.action));
        Ok(Self {
            from,
            deadline: from.at + challenge.goal.within,
            replay,
            is_replayed: false,
            violation: unfair.or_else(|| attempt.clone().count(actions)),
            attempt,
            recheck: None,
            past: set_up.map_or_default(|set_up| set_up.past.clone()),
            playback,
        })
    }

    /// Advances by at most this many steps. Returns the grade once it is decided.
    pub fn advance(&mut self, steps: u64) -> Result<Option<Grade>, SubmissionError> {
        for _ in 0..steps {
            let Some(result) = self.advance_once()? else { continue };
            let run = self.replay.simulation().to_run();
            let end = Moment::of(self.replay.simulation());
            let playback = Playback { run, end, ..Playback::clone(&self.playback) };
            return Ok(Some(Grade { result, playback }));
        }
        Ok(None)
    }

    /// Advances by one step or action. Returns [`Grade::result`] once it is decided.
    pub fn advance_once(&mut self) -> Result<Option<Result<Time, String>>, SubmissionError> {
        if let Some((at, recheck)) = &mut self.recheck {
            let (at, wins_today) = (*at, recheck.advance_once());
            return Ok(wins_today.map(|wins| if wins { Ok(at) } else { Err(self.only_then()) }));
        }
        let result = match (self.turn()?, self.attempt.outcome()) {
            (Some(impossible), _) => Err(impossible),
            (None, Outcome::Open) => return Ok(None),
            (None, Outcome::Met(at)) => Ok(*at),
            (None, Outcome::Failed(why)) => Err(why.clone()),
        };
        // A forbidden action overrides whatever the replay has come to.
        Ok(match self.violation.clone().map_or(result, Err) {
            Ok(at) => self.accept_win(at),
            unsolved => Some(unsolved),
        })
    }

    /// Returns the result of a win, unless that has to be checked on today's engine first.
    fn accept_win(&mut self, at: Time) -> Option<Result<Time, String>> {
        let challenge = self.playback.challenge.as_ref().expect("grading began with a challenge");
        let won = self.replay.simulation().to_run();
        if !Recheck::is_needed(challenge, &won) {
            return Some(Ok(at));
        }
        self.recheck = Recheck::begin(challenge, won).map(|recheck| (at, Box::new(recheck)));
        self.recheck.is_none().then(|| Err(self.only_then()))
    }

    /// Says why a win on an older engine does not count.
    fn only_then(&self) -> String {
        format!(
            "These moves win only on the older engine revision {}. Nothing shows that the challenge \
             was set on it.",
            self.playback.run.config.rules.revision
        )
    }

    /// Estimates the fraction that has been graded, from 0 to 1.
    pub fn progress(&self) -> f64 {
        (self.replay.simulation().world().now().0 as f64 / self.deadline.0.max(1) as f64).min(1.0)
    }

    /// Returns the simulation that is being stepped.
    pub fn simulation(&self) -> &Simulation {
        self.recheck.as_ref().map_or(self.replay.simulation(), |(_, recheck)| recheck.simulation())
    }

    /// Makes one simulation step or takes one action. Returns a sentence if the submission cannot
    /// be replayed.
    fn turn(&mut self) -> Result<Option<String>, SubmissionError> {
        const ALTERED: &str = "It was altered, or made for another version of the challenge.";
        if self.is_replayed {
            // No action is left. Just after the deadline, the attempt is certain to be decided.
            let too_late = self.deadline + Span::us(1);
            let simulation = self.replay.simulation_mut();
            if !simulation.step_by(too_late) {
                simulation.set_clock(too_late);
            }
        } else {
            match self.replay.advance_once() {
                Ok(has_ended) => self.is_replayed = has_ended,
                Err(RunError::Stamps) => {
                    let sentence = format!("The solution's times do not fit this run. {ALTERED}");
                    return Ok(Some(sentence));
                }
                Err(RunError::Action(action, why)) => {
                    let action = quote(&action);
                    return Ok(Some(format!("'{action}' is not possible: {why}. {ALTERED}")));
                }
                Err(error) => return Err(SubmissionError::Run(error)),
            }
        }
        let simulation = self.replay.simulation();
        let world = simulation.world();
        if world.steps() > MAX_STEPS {
            return Err(SubmissionError::TooManySteps);
        }

        // Conditions see the whole past, but the attempt begins only where the set-up ends.
        self.past.update(simulation);
        if world.steps() >= self.from.steps && world.actions().len() >= self.from.actions {
            self.attempt.update(world, &self.past);
        }
        Ok(None)
    }
}

#[cfg(test)]
#[path = "submission_tests.rs"]
mod tests;
