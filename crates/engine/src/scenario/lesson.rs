//! Collects the steps, questions and goal of a story while it is played.

use super::condition::Condition;
use super::goal::{Attempt, Goal, Outcome};
use super::playback::{Answer, Challenge, Moment, Question, Step};
use super::{Past, Playback, Scenario};
use crate::base::Endpoint;
use crate::sim::Simulation;

#[derive(Clone, Debug, Default)]
pub(super) struct Lesson {
    /// The moment at which the cluster was ready.
    opened: Option<Moment>,
    steps: Vec<Step>,
    /// The question of the current step.
    asked: Option<Asked>,
    stage: Stage,
    know: Option<String>,
    challenge: Option<(usize, Challenge)>,
    attempt: Option<Attempt>,
}

/// A question that is answered when its step ends.
#[derive(Clone, Debug)]
struct Asked {
    line: usize,
    text: String,
    answers: Vec<(Answer, Condition)>,
}

/// How far the current step is.
#[derive(Clone, Debug, Default)]
enum Stage {
    /// There is none.
    #[default]
    None,
    /// It has begun. True once time has passed in it.
    Open(bool),
    /// It has ended here, unless more time passes before the next step.
    Resting(Ending),
    /// It has ended here.
    Ended(Ending),
}

/// How things stood when a step ended.
#[derive(Clone, Debug)]
struct Ending {
    at: Moment,
    /// The answers that are right.
    right: Vec<usize>,
    /// What is true instead, for a message.
    instead: String,
}

impl Lesson {
    /// Begins the story, once the cluster is ready.
    pub(super) fn open(&mut self, simulation: &Simulation) {
        *self = Self { opened: Some(Moment::of(simulation)), ..Self::default() };
    }

    pub(super) fn step(&mut self, sentence: &str, simulation: &Simulation) {
        let now = Moment::of(simulation);
        self.stage = Stage::Open(false);
        self.steps.push(Step {
            sentence: sentence.to_owned(),
            caption: None,
            spotlight: Vec::new(),
            question: None,
            from: now,
            stop: now,
            to: now,
        });
    }

    pub(super) fn light(&mut self, lit: &[Endpoint]) {
        self.current().spotlight.extend(lit);
    }

    pub(super) fn caption(&mut self, caption: &str) {
        self.current().caption = Some(caption.to_owned());
    }

    fn current(&mut self) -> &mut Step {
        self.steps.last_mut().expect("a step is under way")
    }

    pub(super) fn ask(&mut self, line: usize, question: &str) {
        self.asked = Some(Asked { line, text: question.to_owned(), answers: Vec::new() });
    }

    pub(super) fn answer(&mut self, text: &str, condition: &Condition) {
        let answer = Answer { text: text.to_owned(), because: None };
        self.answers().push((answer, condition.clone()));
    }

    pub(super) fn because(&mut self, reason: &str) {
        let (answer, _) = self.answers().last_mut().expect("a reason stands below its answer");
        answer.because = Some(reason.to_owned());
    }

    fn answers(&mut self) -> &mut Vec<(Answer, Condition)> {
        &mut self.asked.as_mut().expect("an answer stands below its question").answers
    }

    pub(super) fn know(&mut self, sentence: &str) {
        self.know = Some(sentence.to_owned());
    }

    /// Time is about to pass.
    pub(super) fn go_on(&mut self) {
        if matches!(self.stage, Stage::Open(_) | Stage::Resting(_)) {
            self.stage = Stage::Open(true);
        }
    }

    /// Something is about to be done. After a step's last wait, that belongs to the next step.
    pub(super) fn rest(&mut self, simulation: &Simulation, past: &Past) {
        let Stage::Open(has_passed) = self.stage else { return };
        // A question about deeds alone is answered after them.
        if has_passed || self.asked.is_none() {
            self.stage = Stage::Resting(self.ending(simulation, past));
        }
    }

    /// Ends the current step before the next one begins.
    pub(super) fn end(&mut self, simulation: &Simulation, past: &Past) {
        self.stage = match std::mem::take(&mut self.stage) {
            Stage::None => Stage::None,
            Stage::Open(_) => Stage::Ended(self.ending(simulation, past)),
            Stage::Resting(ending) | Stage::Ended(ending) => Stage::Ended(ending),
        };
    }

    fn ending(&self, simulation: &Simulation, past: &Past) -> Ending {
        let world = simulation.world();
        let answers = self.asked.as_ref().map_or(&[][..], |asked| &asked.answers);
        let right = (0..answers.len()).filter(|place| answers[*place].1.holds(world, past));
        let instead = answers.first().map(|(_, condition)| condition.instead(world));
        let (right, instead) = (right.collect(), instead.unwrap_or_default());
        Ending { at: Moment::of(simulation), right, instead }
    }

    /// Closes the current step, where the next begins. Exactly one answer to its question must be
    /// right; an error names the question's line.
    pub(super) fn close_step(
        &mut self,
        simulation: &Simulation,
        past: &Past,
    ) -> Result<(), (usize, String)> {
        self.end(simulation, past);
        let Stage::Ended(ending) = std::mem::take(&mut self.stage) else { return Ok(()) };
        let asked = self.asked.take();
        let step = self.current();
        (step.stop, step.to) = (ending.at, Moment::of(simulation));
        let Some(Asked { line, text, answers }) = asked else { return Ok(()) };
        let [right] = ending.right[..] else {
            return Err((line, not_one(&answers, &ending)));
        };
        let answers = answers.into_iter().map(|(answer, _)| answer).collect();
        step.question = Some(Question { text, answers, right });
        Ok(())
    }

    pub(super) fn set_goal(&mut self, line: usize, goal: &Goal, at: &Simulation, past: &Past) {
        let from = Moment::of(at);
        let challenge = Challenge { goal: goal.clone(), from, past: past.clone(), deeds: 0 };
        self.challenge = Some((line, challenge));
    }

    /// The goal, to add what stands below it.
    pub(super) fn goal_mut(&mut self) -> &mut Goal {
        let (_, challenge) = self.challenge.as_mut().expect("this stands below a goal");
        &mut challenge.goal
    }

    /// Begins to grade the solution.
    pub(super) fn begin_attempt(&mut self, simulation: &Simulation) -> Result<(), String> {
        let (_, challenge) = self.challenge.as_ref().expect("a solution stands below a goal");
        let Challenge { goal, past, .. } = challenge;
        if goal.reach.holds(simulation.world(), past) {
            return Err(format!("'{}' is so before anything is done", goal.reach));
        }
        self.attempt = Some(Attempt::begin(goal.clone(), simulation.world()));
        Ok(())
    }

    /// Updates the attempt at the goal, if there is one.
    pub(super) fn look(&mut self, simulation: &Simulation, past: &Past) {
        if let Some(attempt) = &mut self.attempt {
            attempt.look(simulation.world(), past);
        }
    }

    /// Checks that the solution reaches the goal; an error names the goal's line.
    pub(super) fn grade(&self) -> Result<(), (usize, String)> {
        let (Some(attempt), Some((line, _))) = (&self.attempt, &self.challenge) else {
            return Ok(());
        };
        let why = match attempt.outcome() {
            Outcome::Met(_) => return Ok(()),
            Outcome::Open => format!("'{}' has not come about.", attempt.goal().reach),
            Outcome::Failed(why) => why.clone(),
        };
        Err((*line, format!("the solution does not reach the goal: {why}")))
    }

    pub(super) fn into_playback(self, scenario: &Scenario, simulation: &Simulation) -> Playback {
        let end = Moment::of(simulation);
        let challenge = self.challenge.map(|(_, challenge)| {
            let deeds = end.actions - challenge.from.actions;
            Challenge { deeds, ..challenge }
        });
        let mut steps = self.steps;
        // What was done before a challenge is no lesson.
        if steps.is_empty() && challenge.is_none() {
            let from = self.opened.expect("the world was set up");
            let sentence = scenario.claim.clone();
            let (caption, spotlight, question) = (None, Vec::new(), None);
            steps.push(Step { sentence, caption, spotlight, question, from, stop: end, to: end });
        }
        Playback {
            title: scenario.title().unwrap_or(&scenario.claim).to_owned(),
            claim: scenario.claim.clone(),
            run: simulation.to_run(),
            end,
            steps,
            know: self.know,
            challenge,
        }
    }
}

/// Says that not just one answer is right.
fn not_one(answers: &[(Answer, Condition)], ending: &Ending) -> String {
    let right: Vec<&str> =
        ending.right.iter().map(|place| answers[*place].0.text.as_str()).collect();
    let which = match right[..] {
        [] => "none is".to_owned(),
        _ => format!("right are '{}'", right.join("' and '")),
    };
    let instead = &ending.instead;
    format!("one answer must be right at the end of the step; {which}{instead}")
}
