//! The result of playing a scenario for display: its run, and the position of each lesson step in
//! it.

use super::goal::Goal;
use super::view::View;
use super::{Past, Pointer, Preparation, Scenario, ScenarioError};
use raftbank_bank::base::{Endpoint, Index, Map, ServerId, Time};
use raftbank_sim::sim::{Run, Simulation};

/// A position in a run: the time, and the numbers of simulation steps and actions so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    pub at: Time,
    pub steps: u64,
    pub actions: usize,
}

impl Moment {
    /// Returns the simulation's current position.
    pub fn of(simulation: &Simulation) -> Self {
        let world = simulation.world();
        Self { at: world.now(), steps: world.steps(), actions: world.actions().len() }
    }

    /// Returns the prefix of a run up to this moment.
    pub fn part_of(&self, run: &Run) -> Run {
        let actions = run.actions[..self.actions].to_vec();
        Run { actions, until: self.at, steps: self.steps, ..run.clone() }
    }
}

/// A step of a lesson: a sentence, and a stretch of the run that the reader watches.
///
/// The sentence describes the state at `from`. The reader watches until `stop`, where the question
/// is evaluated. The part between `stop` and `to` only prepares the next step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The step's text. It may mark a technical term: see [`super::prose`].
    pub sentence: String,
    /// The cause of what the sentence states, or what follows from it.
    pub reason: Option<String>,
    /// The marked words, which are in the sentence or else in the reason.
    pub pointer: Option<Pointer>,
    /// A short version of the sentence, for projector mode.
    pub caption: Option<String>,
    /// The view that is open during the step.
    pub view: Option<View>,
    /// The servers and clients to highlight.
    pub spotlight: Vec<Endpoint>,
    /// The question that the reader answers before the step is shown.
    pub question: Option<Question>,
    /// The start of the step.
    pub from: Moment,
    /// The end of the part that the reader watches.
    pub stop: Moment,
    /// The start of the next step.
    pub to: Moment,
}

impl Step {
    pub(super) fn new(sentence: &str, from: Moment, to: Moment) -> Self {
        Self {
            sentence: sentence.to_owned(),
            reason: None,
            pointer: None,
            caption: None,
            view: None,
            spotlight: Vec::new(),
            question: None,
            from,
            stop: to,
            to,
        }
    }

    /// Returns the sentence, followed by its reason.
    pub fn text(&self) -> String {
        match &self.reason {
            Some(reason) => format!("{} {reason}", self.sentence),
            None => self.sentence.clone(),
        }
    }
}

/// A question about the end of a step. The run determines the right answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub text: String,
    pub answers: Vec<Answer>,
    /// The index of the right answer.
    pub right: usize,
}

/// One option of a multiple-choice question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub text: String,
    /// The explanation shown to a reader who chooses this option.
    pub because: Option<String>,
}

/// A goal, and the moment at which the reader takes over.
#[derive(Clone, Debug)]
pub struct Challenge {
    pub goal: Goal,
    /// The moment at which the challenge starts.
    pub from: Moment,
    /// The run's history up to that moment.
    pub past: Past,
    /// The number of actions in the reference solution.
    pub actions: usize,
    /// Whether the challenge is known to have been set on the engine revision of its run.
    pub(super) was_set_on_its_engine: bool,
}

/// A played scenario, ready to be shown.
#[derive(Clone, Debug)]
pub struct Playback {
    /// The title, or else the first comment, or else "Untitled scenario".
    pub title: String,
    /// The comment in the scenario's first line. Empty if there is none.
    pub claim: String,
    /// The run, including the solution of the goal.
    pub run: Run,
    /// The end of the run.
    pub end: Moment,
    /// The steps. A scenario without any is shown as one.
    pub steps: Vec<Step>,
    /// The words beside some servers' names in the logs.
    pub labels: Map<ServerId, String>,
    /// The last index of the longest log in any step, for which the picture keeps room.
    pub longest_log: Index,
    /// The lesson's conclusion, from its `know` statement.
    pub know: Option<String>,
    /// The challenge that follows the steps.
    pub challenge: Option<Challenge>,
}

/// Plays a whole scenario for display. For a lesson with several runs, this checks all of them and
/// returns the first; [`prepare_lesson_exactly`](super::prepare_lesson_exactly) returns all.
pub fn prepare_exactly(scenario: &Scenario) -> Result<Playback, ScenarioError> {
    prepare_within(scenario, u64::MAX)
}

/// Like [`prepare_exactly`], with a limit on the number of simulation steps.
pub fn prepare_within(scenario: &Scenario, steps: u64) -> Result<Playback, ScenarioError> {
    let mut preparation = Preparation::new(scenario.clone(), steps);
    while !preparation.advance(u64::MAX)? {}
    Ok(preparation.into_playback())
}
