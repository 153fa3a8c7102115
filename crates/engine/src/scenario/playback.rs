//! A scenario that was played, ready to be shown: its run, and where the story's steps lie in it.

use super::goal::Goal;
use super::{Past, Preparation, Scenario, ScenarioError};
use crate::base::{Endpoint, Time};
use crate::sim::{Run, Simulation};

/// A moment of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    pub at: Time,
    pub steps: u64,
    pub actions: usize,
}

impl Moment {
    /// Now.
    pub fn of(simulation: &Simulation) -> Self {
        let world = simulation.world();
        Self { at: world.now(), steps: world.steps(), actions: world.actions().len() }
    }

    /// The run up to this moment.
    pub fn part_of(&self, run: &Run) -> Run {
        let actions = run.actions[..self.actions].to_vec();
        Run { actions, until: self.at, steps: self.steps, ..run.clone() }
    }
}

/// A step of a story: a sentence, and some time that the reader watches.
///
/// At `from` everything is as the sentence says. Time passes until `stop`, where the question is
/// answered. What happens between `stop` and `to` only prepares the next step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The sentence that the reader sees with it. It may have a term of art: see [`super::prose`].
    pub sentence: String,
    /// The same in a few words, for a projector.
    pub caption: Option<String>,
    /// What the sentence speaks of.
    pub spotlight: Vec<Endpoint>,
    /// The question that the reader answers before the step is shown.
    pub question: Option<Question>,
    /// Where it begins.
    pub from: Moment,
    /// Where it ends for the reader.
    pub stop: Moment,
    /// Where the next step begins.
    pub to: Moment,
}

/// A question about the end of a step. The run determines the right answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub text: String,
    pub answers: Vec<Answer>,
    /// The index of the right answer.
    pub right: usize,
}

/// What can be answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub text: String,
    /// Why it is right or wrong, for who has chosen it.
    pub because: Option<String>,
}

/// A goal, and the moment at which the reader takes over.
#[derive(Clone, Debug)]
pub struct Challenge {
    pub goal: Goal,
    /// When it is set.
    pub from: Moment,
    /// What had happened by then.
    pub past: Past,
    /// How many deeds the solution takes.
    pub deeds: usize,
}

/// A scenario, played.
#[derive(Clone, Debug)]
pub struct Playback {
    /// The title, or the claim if it has no title.
    pub title: String,
    /// What it shows.
    pub claim: String,
    /// The run, including the solution of the goal.
    pub run: Run,
    /// Where the run ends.
    pub end: Moment,
    /// The steps. A scenario without any is shown as one.
    pub steps: Vec<Step>,
    /// What the reader can say afterwards.
    pub know: Option<String>,
    /// The task after the steps.
    pub challenge: Option<Challenge>,
}

/// Plays a whole scenario so that it can be shown. Of a lesson with several runs, this checks all and
/// returns the first; [`prepare_lesson`](super::prepare_lesson) returns all.
pub fn prepare(scenario: &Scenario) -> Result<Playback, ScenarioError> {
    prepare_within(scenario, u64::MAX)
}

/// Like [`prepare`], but never on an older engine than the scenario says.
pub fn prepare_exactly(scenario: &Scenario) -> Result<Playback, ScenarioError> {
    let mut preparation = Preparation::new(scenario.clone(), u64::MAX).exactly();
    while !preparation.advance(u64::MAX)? {}
    Ok(preparation.into_playback())
}

/// Like [`prepare`], with a limit on the number of steps.
pub fn prepare_within(scenario: &Scenario, steps: u64) -> Result<Playback, ScenarioError> {
    let mut preparation = Preparation::new(scenario.clone(), steps);
    while !preparation.advance(u64::MAX)? {}
    Ok(preparation.into_playback())
}
