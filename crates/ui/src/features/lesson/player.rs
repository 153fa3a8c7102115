//! The state machine of an open lesson: the current step, the visitor's answers, and progress in a
//! challenge.
//!
//! The simulation is paused while a step is read. Continuing plays it up to the point where the
//! step's question is answered. Any setup for the next step is then fast-forwarded.
//!
//! The player never changes the world. Each command returns a [`PlaybackRequest`], which the
//! runtime carries out.
//!
//! A lesson has one or more *runs*, each a simulation with scripted actions, and its steps are
//! counted across them. It may end in a challenge, in which the visitor takes over. Its [`Mode`] says how
//! the steps are played.

mod transitions;

use super::challenge::rounds::{Round, RoundProgress};
use super::challenge_progress::ChallengeProgress;
use super::moves::{Move, moves};
use super::tour::{self, TourProgress};
use crate::features::timeline::{SPEED_DEFAULT, SPEEDS};
use raftbank_bank::base::{Hash, Span};
use raftbank_scenario::library::{Entry, LIBRARY, LOSE_MONEY, TOUR};
use raftbank_scenario::{
    Difference, Grade, Grading, HandIn, LessonStep, Moment, Playback, PreparedLesson, Step,
    Submission, View,
};
use raftbank_sim::sim::{Run, Simulation, Stamped, World};
use std::rc::Rc;

/// Longest real time that a step plays for, in milliseconds, unless the visitor chose a speed.
const STEP_MS: u64 = 4_000;

/// The playback that the player asks the runtime for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PlaybackRequest {
    /// Stay paused: the visitor is reading, or the lesson is over.
    Stay,
    /// Play up to [`LessonPlayer::stop`].
    Play,
    /// Jump straight to [`LessonPlayer::stop`].
    Rush,
    /// Restart the lesson's run and jump to this moment.
    From(Moment),
}

/// The progress within one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    /// Paused at the start of the step.
    Reading,
    /// The step is playing.
    Watching,
    /// The step's question is answered, and the explanation is shown.
    Explained,
    /// The setup for the next step is being fast-forwarded.
    Preparing,
}

/// The origin of a lesson's text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// The built-in course.
    Course(&'static Entry),
    /// A link, a file or the editor, with the text's fingerprint.
    Text(String),
    /// Like `Text`, but it has the name of a built-in challenge from which it differs.
    Altered(Difference, String),
}

impl Source {
    pub(crate) fn course(&self) -> Option<&'static Entry> {
        if let Self::Course(entry) = self { Some(entry) } else { None }
    }

    pub(crate) fn fingerprint(&self) -> Option<&str> {
        match self {
            Self::Course(_) => None,
            Self::Text(fingerprint) | Self::Altered(_, fingerprint) => Some(fingerprint),
        }
    }
}

/// The way in which a lesson's steps are played.
#[derive(Clone, Debug)]
pub(super) enum Mode {
    /// Each step is read, and then plays its script.
    Steps,
    /// Each step is a round of one challenge, as in [`LOSE_MONEY`].
    Rounds(RoundProgress),
    /// The tour, in which the visitor makes each step's moves.
    Tour(TourProgress),
    /// The tour on a projector, where each step plays at once and waits at its end. `kept_bank` is
    /// the one that the visitor has changed, and goes on with afterwards.
    Slides { kept_bank: Option<Rc<Run>> },
    /// A solution from a link is shown, with its grade.
    Review(Rc<(Submission, Grade)>),
}

impl Mode {
    /// Returns the mode in which a lesson begins. The tour gets its own once its bank is loaded.
    fn first(entry: Option<&Entry>, prepared: &PreparedLesson) -> Self {
        let has_rounds =
            entry.is_some_and(|entry| entry.name == LOSE_MONEY) && prepared.challenge().is_some();
        if has_rounds { Self::Rounds(RoundProgress::default()) } else { Self::Steps }
    }
}

/// An open lesson and the visitor's position in it.
#[derive(Clone, Debug)]
pub(crate) struct LessonPlayer {
    source: Source,
    /// The scenario, from which a link to a lesson outside the course is made.
    pub(crate) text: Rc<str>,
    /// The digest that all wordings of that text share.
    pub(crate) outline: Option<Hash>,
    /// The course's lesson with the same title and summary, unless this one is [`Source::Altered`].
    entry: Option<&'static Entry>,
    pub(super) mode: Mode,
    /// The name and the first answers in the link that opened the lesson.
    pub handed_in: Option<HandIn>,
    prepared: Rc<PreparedLesson>,
    /// The step index across all runs. One past the last step is the summary or the challenge.
    step_index: usize,
    phase: Phase,
    /// The answer that the visitor chose at each step.
    chosen: Vec<Option<usize>>,
    progress: ChallengeProgress,
    /// Whether the visitor has acted, so that the run has left the lesson's script.
    is_away: bool,
}

impl LessonPlayer {
    /// Opens a lesson at a step.
    pub(crate) fn new(prepared: Rc<PreparedLesson>, source: Source, step_index: usize) -> Self {
        let is_same =
            |entry: &&Entry| entry.title == prepared.title() && entry.summary == prepared.claim();
        let entry = LIBRARY.iter().find(is_same).filter(|_| !matches!(source, Source::Altered(..)));
        Self {
            source,
            text: "".into(),
            outline: None,
            entry,
            mode: Mode::first(entry, &prepared),
            handed_in: None,
            step_index: step_index.min(prepared.step_count()),
            phase: Phase::Reading,
            chosen: vec![None; prepared.step_count()],
            progress: ChallengeProgress::default(),
            is_away: false,
            prepared,
        }
    }

    /// Decides who makes the moves of the tour, whose bank has just been loaded: the visitor, or its
    /// script. Other lessons are not affected.
    pub(crate) fn let_visitor_move(&mut self, is_visitors: bool) {
        if !tour::is_tour(self) {
            return;
        }
        let kept_bank =
            if let Mode::Slides { kept_bank } = &self.mode { kept_bank.clone() } else { None };
        self.mode = match kept_bank {
            _ if !is_visitors => Mode::Slides { kept_bank },
            Some(_) => Mode::Tour(TourProgress::default()),
            None => Mode::Tour(TourProgress::in_new_bank(self.step_index)),
        };
        let plays = !is_visitors && self.step().is_some();
        self.phase = if plays { Phase::Watching } else { Phase::Reading };
    }

    /// Returns the progress in a step of the tour whose moves the visitor makes.
    pub(super) fn tour(&self) -> Option<&TourProgress> {
        let Mode::Tour(progress) = &self.mode else { return None };
        self.step().and(Some(progress))
    }

    pub(super) fn is_slide_show(&self) -> bool {
        matches!(self.mode, Mode::Slides { .. })
    }

    /// Whether time passes as soon as this step or round opens, and the visitor acts freely.
    pub(crate) fn is_hands_on(&self) -> bool {
        self.has_rounds() || matches!(self.mode, Mode::Tour(_))
    }

    /// Checks the task of the tour's step. `has_forged` says whether a block is being tampered with.
    pub(crate) fn observe_tour(&mut self, simulation: &Simulation, has_forged: bool) {
        if let Mode::Tour(progress) = &mut self.mode {
            progress.observe(self.step_index, simulation, has_forged);
        }
    }

    /// Switches to reviewing a graded solution, at its end.
    pub(crate) fn reviewing(mut self, submission: Submission, grade: Grade) -> Self {
        self.step_index = self.prepared.step_count();
        self.phase = Phase::Explained;
        self.progress.shows_solution = true;
        Self { mode: Mode::Review(Rc::new((submission, grade))), ..self }
    }

    pub(crate) fn source(&self) -> &Source {
        &self.source
    }

    /// Whether the page shows the work that a link holds.
    pub(crate) fn is_reviewing(&self) -> bool {
        self.grade().is_some() || self.handed_in.is_some()
    }

    /// Returns the grade of the solution under review.
    pub(crate) fn grade(&self) -> Option<&Grade> {
        if let Mode::Review(review) = &self.mode { Some(&review.1) } else { None }
    }

    /// Returns the solution under review, or the visitor's own once the challenge is won.
    pub(crate) fn submission(&self) -> Option<Submission> {
        match &self.mode {
            Mode::Review(review) => Some(review.0.clone()),
            _ => self.progress.is_won().then(|| self.submit(&self.progress.actions)),
        }
    }

    /// Returns the visitor's own solution, if a grader will accept it. `world` is the end of the
    /// lesson's run.
    pub(crate) fn own_solution(&self, world: &World) -> Option<Submission> {
        if self.is_reviewing() || !self.is_done() {
            return None;
        }
        let Some((round, _)) = self.round() else { return self.submission() };
        // Any loss wins a round, at any time. A grader knows only a goal, which the last round has.
        let solution = self.submit(world.actions().get(round.from.actions..)?);
        let grade = Grading::new(round.playback, &solution).ok()?.advance(u64::MAX).ok()??;
        grade.result.is_ok().then_some(solution)
    }

    fn submit(&self, actions: &[Stamped]) -> Submission {
        Submission::new(actions.to_vec()).with_revision(self.prepared.revision())
    }

    /// Whether this is a lesson to hand in: not the tour, a plain run, or the work in a link.
    pub(crate) fn is_homework(&self) -> bool {
        let has_tasks = self.prepared.step_count() > 0 || self.prepared.challenge().is_some();
        has_tasks && !self.is_reviewing() && self.lesson().is_none_or(|lesson| lesson.name != TOUR)
    }

    /// Groups actions of this run into moves.
    pub(super) fn moves(&self, actions: &[Stamped]) -> Vec<Move> {
        moves(actions, self.playback().run.config.servers.into())
    }

    /// Returns the moves of the solution under review, or else of the challenge's own solution.
    pub(super) fn solution_moves(&self) -> Vec<Move> {
        let actions = &self.playback().run.actions;
        self.moves(self.handover().map_or(&[], |from| &actions[from.actions..]))
    }

    /// Returns the moment at which the visitor takes over this run, if it has a challenge.
    fn handover(&self) -> Option<Moment> {
        let challenge = || self.playback().challenge.as_ref().map(|challenge| challenge.from);
        self.round().map(|(round, _)| round.from).or_else(challenge)
    }

    /// Returns the current round and the progress in it.
    pub(super) fn round(&self) -> Option<(Round<'_>, &RoundProgress)> {
        let Mode::Rounds(progress) = &self.mode else { return None };
        Some((Round::all(&self.prepared).nth(self.step_index)?, progress))
    }

    /// Whether the steps are rounds of one challenge.
    pub(crate) fn has_rounds(&self) -> bool {
        self.round().is_some()
    }

    /// Records whether a branch other than the graded one is shown.
    pub(crate) fn see_branch(&mut self, is_other: bool) {
        self.progress.is_on_other_branch = is_other;
    }

    /// Returns the whole lesson.
    pub(crate) fn prepared(&self) -> &Rc<PreparedLesson> {
        &self.prepared
    }

    /// Returns the run that is shown.
    pub(crate) fn playback(&self) -> &Playback {
        self.grade().map_or(&self.prepared.runs()[self.run_index()], |grade| &grade.playback)
    }

    fn run_index(&self) -> usize {
        let step = self.prepared.steps().nth(self.step_index);
        step.map_or(self.prepared.runs().len() - 1, |step| step.run)
    }

    fn lesson_step(&self) -> Option<LessonStep<'_>> {
        if let Mode::Rounds(_) = self.mode {
            None
        } else {
            self.prepared.steps().nth(self.step_index)
        }
    }

    /// Returns the view that this step shows.
    pub(crate) fn step_view(&self) -> Option<View> {
        self.shown_step()?.step.view
    }

    /// Returns the step, unless the reader has left it to experiment.
    pub(crate) fn shown_step(&self) -> Option<LessonStep<'_>> {
        if self.is_away { None } else { self.lesson_step() }
    }

    /// Whether the step has the logs as its picture. They stay while the reader experiments, and for
    /// the summary after such a step.
    pub(crate) fn is_about_logs(&self) -> bool {
        let last = || self.prepared.steps().last().filter(|_| !self.is_challenged());
        self.lesson_step().or_else(last).is_some_and(|shown| shown.step.view == Some(View::Logs))
    }

    /// Returns the matching entry of the built-in course, if there is one.
    pub(crate) fn lesson(&self) -> Option<&'static Entry> {
        self.entry
    }

    /// Returns the step index, from 0. The summary and the challenge come after the last step.
    pub(crate) fn step_index(&self) -> usize {
        self.step_index
    }

    pub(crate) fn phase(&self) -> Phase {
        self.phase
    }

    /// Returns the current step, or `None` at the summary and in a challenge.
    pub(crate) fn step(&self) -> Option<&Step> {
        self.lesson_step().map(|lesson_step| lesson_step.step)
    }

    pub(crate) fn chosen(&self) -> Option<usize> {
        self.chosen.get(self.step_index).copied().flatten()
    }

    /// Returns the position of this step's question among those of the lesson.
    pub(crate) fn question_index(&self) -> Option<usize> {
        self.step()?.question.as_ref()?;
        let before = self.prepared.steps().take(self.step_index);
        Some(before.filter(|shown| shown.step.question.is_some()).count())
    }

    /// Whether a question is shown, and its answer is not yet.
    pub(crate) fn is_asking(&self) -> bool {
        let has_question = self.step().is_some_and(|step| step.question.is_some());
        has_question && !self.is_away && self.phase == Phase::Reading
    }

    /// Whether the visitor has left the lesson's script by acting.
    pub(crate) fn is_away(&self) -> bool {
        self.is_away
    }

    /// Returns the visitor's attempts, if the challenge has been reached.
    pub(crate) fn progress(&self) -> Option<&ChallengeProgress> {
        self.is_challenged().then_some(&self.progress)
    }

    fn is_challenged(&self) -> bool {
        self.step().is_none() && self.handover().is_some()
    }

    /// Whether the lesson is finished, or its challenge won.
    pub(crate) fn is_done(&self) -> bool {
        match (self.round(), self.progress()) {
            (Some((_, progress)), _) => !progress.losses.is_empty(),
            (None, Some(progress)) => progress.is_won(),
            (None, None) => self.step().is_none(),
        }
    }

    /// Returns the moment at which the current step or challenge starts.
    pub(crate) fn from(&self) -> Moment {
        let step = self.step().map(|step| step.from);
        step.or_else(|| self.handover()).unwrap_or(self.playback().end)
    }

    /// Returns the moment at which playback must pause, or `None` while the visitor is in control.
    pub(crate) fn stop(&self) -> Option<Moment> {
        match self.step() {
            _ if self.is_away || self.tour().is_some() => None,
            Some(step) if self.phase == Phase::Preparing => Some(step.to),
            Some(step) => Some(step.stop),
            None => (self.progress.shows_solution && self.phase == Phase::Watching)
                .then_some(self.playback().end),
        }
    }

    /// Returns the lesson's scripted actions from a moment on, up to where the visitor takes over.
    pub(crate) fn script(&self, from: Moment) -> &[Stamped] {
        let actions = &self.playback().run.actions;
        let end = match self.handover() {
            _ if self.tour().is_some() => from.actions,
            Some(handover) if !self.progress.shows_solution => handover.actions,
            _ => actions.len(),
        };
        &actions[from.actions.min(end)..end]
    }

    /// Returns the index of the slowest speed, from the default up, at which this step is not too
    /// long.
    pub(crate) fn pace(&self) -> usize {
        let end = self.step().map(|step| step.stop).or_else(|| self.stop());
        let span = end.map_or(Span::ZERO, |end| end.at.since(self.from().at));
        // A speed is in virtual microseconds per real millisecond, so the quotient is real time.
        let quick = |(_, us_each_ms): &(&str, u64)| span.0 / us_each_ms <= STEP_MS;
        let speed = SPEEDS.iter().position(quick).unwrap_or(SPEEDS.len() - 1);
        speed.max(SPEED_DEFAULT)
    }
}
