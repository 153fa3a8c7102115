//! Builds a [`Playback`] while a scenario executes: collects the lesson's steps, evaluates their
//! questions, and grades the challenge's solution.
//!
//! The player, which executes the statements, calls the builder at each one. It records where each
//! step begins and ends in the run, as [`Moment`]s. The end is not written in the text: a step
//! normally ends with its last `run`, and the actions after that prepare the next step. Whether a
//! `run` was the last is known only later, so [`Stage`] holds a provisional end.

use super::condition::Condition;
use super::error::PlayError;
use super::goal::{Attempt, Goal, Outcome};
use super::other_side::OtherSide;
use super::playback::{Answer, Challenge, Moment, Question, Step};
use super::view::View;
use super::{Past, Playback, Pointer, Scenario, ScenarioError};
use raftbank_bank::base::{Endpoint, Index, Map, ServerId};
use raftbank_sim::sim::Simulation;

/// The title of a scenario that has neither a `title` nor a first comment.
pub(super) const UNTITLED: &str = "Untitled scenario";

#[derive(Clone, Debug, Default)]
pub(super) struct LessonBuilder {
    /// The moment at which the cluster finished setting up.
    opened: Option<Moment>,
    steps: Vec<Step>,
    /// The question of the current step.
    asked: Option<OpenQuestion>,
    /// The pointer of the current step, with its line. Its words may be in a reason below it.
    pointer: Option<(usize, Pointer)>,
    labels: Map<ServerId, String>,
    /// The last index of the longest log at the start or the end of any step.
    longest_log: Index,
    stage: Stage,
    /// The line of an intended answer that the run has failed to make the only right one.
    pub(super) missed_mark: Option<usize>,
    /// The lesson's conclusion.
    know: Option<String>,
    /// The challenge, with the line of its `goal`.
    challenge: Option<(usize, Challenge)>,
    attempt: Option<Attempt>,
}

/// The state that conditions are evaluated in.
pub(super) struct State<'a> {
    pub simulation: &'a Simulation,
    pub past: &'a Past,
    /// The remaining budget of simulation steps, which an [`OtherSide`] draws on.
    pub steps_left: &'a mut u64,
}

impl State<'_> {
    /// Evaluates conditions in the Raft world, or under Bitcoin's rule (an [`OtherSide`]) if the
    /// step's view shows that. The text is for an error message: it describes the actual state that
    /// the first condition is about.
    pub(super) fn evaluate(
        &mut self,
        conditions: &[&Condition],
        view: Option<View>,
    ) -> Result<(Vec<bool>, String), PlayError> {
        let Some(first) = conditions.first() else { return Ok(Default::default()) };
        if let Some(side) = OtherSide::of(view, self.simulation, self.steps_left)? {
            let truths = conditions.iter().map(|condition| side.holds(condition));
            return Ok((truths.collect::<Result<_, _>>()?, side.instead()));
        }
        let world = self.simulation.world();
        let truths = conditions.iter().map(|condition| condition.holds(world, self.past));
        Ok((truths.collect(), first.actual(world, self.past)))
    }
}

/// A question whose right answer is determined when its step ends.
#[derive(Clone, Debug)]
struct OpenQuestion {
    line: usize,
    text: String,
    answers: Vec<(Answer, Condition)>,
    /// The index of the intended answer, and its line.
    intended: Option<(usize, usize)>,
}

/// The progress of the current step.
#[derive(Clone, Debug, Default)]
enum Stage {
    /// No step is in progress.
    #[default]
    None,
    /// The step has begun. The flag says whether time has passed in it.
    Open(bool),
    /// The step ends here, unless more time passes before the next step.
    MaybeEnded(Ending),
    /// The step has ended here.
    Ended(Ending),
}

/// The state at the end of a step.
#[derive(Clone, Debug)]
struct Ending {
    at: Moment,
    /// The indexes of the answers whose conditions hold.
    right: Vec<usize>,
    /// A description of the actual state, for an error message.
    instead: String,
}

impl LessonBuilder {
    /// Starts the lesson, once the cluster is set up.
    pub(super) fn open(&mut self, simulation: &Simulation) {
        *self = Self { opened: Some(Moment::of(simulation)), ..Self::default() };
    }

    /// Begins a step. Its end is filled in by [`Self::close_step`].
    pub(super) fn step(&mut self, sentence: &str, simulation: &Simulation) {
        let now = Moment::of(simulation);
        self.stage = Stage::Open(false);
        self.note_logs(simulation);
        self.steps.push(Step::new(sentence, now, now));
    }

    fn note_logs(&mut self, simulation: &Simulation) {
        self.longest_log = self.longest_log.max(simulation.world().view().last_index());
    }

    /// Returns the view of the current step, until the next step or the conclusion.
    pub(super) fn view(&self) -> Option<View> {
        if matches!(self.stage, Stage::None) { None } else { self.steps.last()?.view }
    }

    pub(super) fn show(&mut self, view: View) {
        self.current().view = Some(view);
    }

    pub(super) fn spotlight(&mut self, endpoints: &[Endpoint]) {
        self.current().spotlight.extend(endpoints);
    }

    pub(super) fn caption(&mut self, caption: &str) {
        self.current().caption = Some(caption.to_owned());
    }

    pub(super) fn point(&mut self, line: usize, pointer: &Pointer) {
        self.pointer = Some((line, pointer.clone()));
    }

    pub(super) fn label(&mut self, server: ServerId, label: &str) {
        self.labels.insert(server, label.to_owned());
    }

    fn current(&mut self) -> &mut Step {
        self.steps.last_mut().expect("a step is under way")
    }

    pub(super) fn ask(&mut self, line: usize, question: &str) {
        self.asked = Some(OpenQuestion {
            line,
            text: question.to_owned(),
            answers: Vec::new(),
            intended: None,
        });
    }

    /// Notes that the next answer, which stands on this line, is the intended one.
    pub(super) fn intend_next_answer(&mut self, line: usize) {
        let asked = self.asked.as_mut().expect("an answer follows a question");
        asked.intended = Some((asked.answers.len(), line));
    }

    pub(super) fn answer(&mut self, text: &str, condition: &Condition) {
        let answer = Answer { text: text.to_owned(), because: None };
        self.answers().push((answer, condition.clone()));
    }

    /// Gives the last answer its reason, or the step if it has no question yet.
    pub(super) fn because(&mut self, reason: &str) {
        let reason = Some(reason.to_owned());
        match self.asked.as_mut().and_then(|asked| asked.answers.last_mut()) {
            Some((answer, _)) => answer.because = reason,
            None => self.current().reason = reason,
        }
    }

    fn answers(&mut self) -> &mut Vec<(Answer, Condition)> {
        &mut self.asked.as_mut().expect("an answer follows a question").answers
    }

    pub(super) fn know(&mut self, sentence: &str) {
        self.know = Some(sentence.to_owned());
    }

    /// Notes that time is about to pass.
    pub(super) fn before_wait(&mut self) {
        if matches!(self.stage, Stage::Open(_) | Stage::MaybeEnded(_)) {
            self.stage = Stage::Open(true);
        }
    }

    /// Notes that an action is about to be taken. After a step's last wait, actions belong to the
    /// next step.
    pub(super) fn before_action(&mut self, state: &mut State) -> Result<(), PlayError> {
        let Stage::Open(has_passed) = self.stage else { return Ok(()) };
        // In a step with actions but no wait, the question is evaluated after the actions.
        if has_passed || self.asked.is_none() {
            self.stage = Stage::MaybeEnded(self.ending(state)?);
        }
        Ok(())
    }

    /// Ends the current step before the next one begins.
    pub(super) fn end(&mut self, state: &mut State) -> Result<(), PlayError> {
        self.stage = match std::mem::take(&mut self.stage) {
            Stage::None => Stage::None,
            Stage::Open(_) => Stage::Ended(self.ending(state)?),
            Stage::MaybeEnded(ending) | Stage::Ended(ending) => Stage::Ended(ending),
        };
        Ok(())
    }

    /// Evaluates the answers as if the step ended at this moment.
    fn ending(&self, state: &mut State) -> Result<Ending, PlayError> {
        let answers = self.asked.iter().flat_map(|asked| &asked.answers);
        let conditions: Vec<&Condition> = answers.map(|(_, condition)| condition).collect();
        let (truths, instead) =
            state.evaluate(&conditions, self.steps.last().and_then(|step| step.view))?;
        let right = (0..truths.len()).filter(|place| truths[*place]).collect();
        Ok(Ending { at: Moment::of(state.simulation), right, instead })
    }

    /// Closes the current step where the next one begins. Fails, with the question's line, unless
    /// exactly one answer is right, and with the intended answer's line if that is another.
    pub(super) fn close_step(&mut self, state: &mut State) -> Result<(), ScenarioError> {
        let line = self.asked.as_ref().map_or(1, |asked| asked.line);
        self.end(state).map_err(|error| error.at(line))?;
        let Stage::Ended(ending) = std::mem::take(&mut self.stage) else { return Ok(()) };
        self.note_logs(state.simulation);
        self.attach_pointer()?;
        let asked = self.asked.take();
        let step = self.current();
        step.stop = ending.at;
        step.to = Moment::of(state.simulation);
        let Some(OpenQuestion { line, text, answers, intended }) = asked else { return Ok(()) };
        let missed = intended.filter(|(place, _)| ending.right != [*place]);
        self.missed_mark = missed.map(|(_, line)| line);
        let [right] = ending.right[..] else {
            return Err(wrong_answer_count(&answers, &ending).at(line));
        };
        let answers: Vec<Answer> = answers.into_iter().map(|(answer, _)| answer).collect();
        if let Some((place, line)) = missed {
            let intended = answers[place].text.clone();
            let right = answers[right].text.clone();
            let actual = ending.instead;
            return Err(PlayError::NotAsIntended { intended, right, actual }.at(line));
        }
        self.current().question = Some(Question { text, answers, right });
        Ok(())
    }

    /// Gives the current step its pointer. Fails, with that line, if the step lacks the words.
    fn attach_pointer(&mut self) -> Result<(), ScenarioError> {
        let Some((line, pointer)) = self.pointer.take() else { return Ok(()) };
        let step = self.current();
        if !step.reason.iter().chain([&step.sentence]).any(|text| pointer.split(text).is_some()) {
            return Err(PlayError::MissingWords(pointer.words).at(line));
        }
        step.pointer = Some(pointer);
        Ok(())
    }

    pub(super) fn set_goal(&mut self, line: usize, goal: &Goal, at: &Simulation, past: &Past) {
        let from = Moment::of(at);
        // The last two fields are filled in at the end of the run.
        let challenge = Challenge {
            goal: goal.clone(),
            from,
            past: past.for_attempt(),
            actions: 0,
            was_set_on_its_engine: false,
        };
        self.challenge = Some((line, challenge));
    }

    /// Returns the goal, so that the statements below it can add to it.
    pub(super) fn goal_mut(&mut self) -> &mut Goal {
        let (_, challenge) = self.challenge.as_mut().expect("the statement follows a goal");
        &mut challenge.goal
    }

    /// Starts grading the solution.
    pub(super) fn begin_attempt(
        &mut self,
        simulation: &Simulation,
        past: &Past,
    ) -> Result<(), PlayError> {
        let (_, challenge) = self.challenge.as_ref().expect("a solution follows a goal");
        let goal = &challenge.goal;
        if goal.reach.holds(simulation.world(), past) {
            return Err(PlayError::GoalAlreadyMet(goal.reach.clone()));
        }
        self.attempt = Some(Attempt::begin(goal.clone(), simulation.world()));
        Ok(())
    }

    /// Updates the attempt at the goal, if there is one.
    pub(super) fn update(&mut self, simulation: &Simulation, past: &Past) {
        if let Some(attempt) = &mut self.attempt {
            attempt.update(simulation.world(), past);
        }
    }

    /// Checks that the solution reached the goal. An error has the goal's line.
    pub(super) fn grade(&self) -> Result<(), ScenarioError> {
        let (Some(attempt), Some((line, _))) = (&self.attempt, &self.challenge) else {
            return Ok(());
        };
        let error = match attempt.outcome() {
            Outcome::Met(_) => return Ok(()),
            Outcome::Open => PlayError::GoalNotReached(attempt.goal().reach.clone()),
            Outcome::Failed(why) => PlayError::AttemptFailed(why.clone()),
        };
        Err(error.at(*line))
    }

    pub(super) fn into_playback(self, scenario: &Scenario, simulation: &Simulation) -> Playback {
        let end = Moment::of(simulation);
        let challenge = self.challenge.map(|(_, challenge)| {
            let actions = end.actions - challenge.from.actions;
            let revision = simulation.world().config().rules.revision;
            Challenge { actions, was_set_on_its_engine: scenario.was_set_on(revision), ..challenge }
        });
        let summary = Some(scenario.claim.as_str()).filter(|comment| !comment.is_empty());
        let mut steps = self.steps;
        // A scenario without steps is shown as one step, unless it only sets up a challenge.
        if steps.is_empty() && challenge.is_none() {
            let from = self.opened.expect("the world was set up");
            steps.push(Step::new(summary.unwrap_or("Watch what happens."), from, end));
        }
        Playback {
            title: scenario.title().or(summary).unwrap_or(UNTITLED).to_owned(),
            claim: scenario.claim.clone(),
            run: simulation.to_run(),
            end,
            steps,
            labels: self.labels,
            longest_log: self.longest_log,
            know: self.know,
            challenge,
        }
    }
}

/// Builds the error for a question that has no right answer, or several.
fn wrong_answer_count(answers: &[(Answer, Condition)], ending: &Ending) -> PlayError {
    let right: Vec<&str> =
        ending.right.iter().map(|place| answers[*place].0.text.as_str()).collect();
    let actual = ending.instead.clone();
    match right[..] {
        [] => PlayError::NoRightAnswer { actual },
        _ => PlayError::SeveralRightAnswers { answers: right.join("' and '"), actual },
    }
}
