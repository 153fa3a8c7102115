//! Somebody who reads a lesson: at which step he is, what he answered, how he does with a challenge.
//!
//! Time stands still while a sentence is read. Going on lets it pass up to where the step's question
//! is answered. What only prepares the next step then happens at once.
//!
//! A reader decides where the lesson goes next, and not how the page gets there: each wish gives a
//! [`Course`], which the runtime takes. It touches no world; it is shown one.

use super::moves::{Move, moves};
use super::trial::Trial;
use crate::base::Span;
use crate::scenario::library::{Entry, LIBRARY};
use crate::scenario::{
    Difference, Grade, LessonStep, Moment, Playback, PreparedLesson, Step, Submission, View,
};
use crate::sim::{Simulation, Stamped};
use crate::ui::features::timeline::{SPEED_DEFAULT, SPEEDS};
use crate::ui::model::workspace::Tab;
use std::rc::Rc;

/// The longest that a step lasts for who watches it, in milliseconds, if he chose no speed.
const STEP_MS: u64 = 4_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Course {
    /// Time stands still: the reader reads, or it is over.
    Stay,
    /// Let time pass, up to where the reader stops.
    Play,
    /// Go to where the reader stops, at once.
    Rush,
    /// Begin the reader's run anew, and go to this moment.
    From(Moment),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    Reading,
    Watching,
    /// Its question is answered, and the answer is explained.
    Explained,
    /// What only prepares the next step happens.
    Preparing,
}

/// Where a lesson's text comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    /// The course itself.
    Course(&'static Entry),
    /// A link, a file or the editor; with its fingerprint.
    Text(String),
    /// The same, and it is named like a challenge of the course that it is not.
    Altered(Difference, String),
}

impl Source {
    pub fn course(&self) -> Option<&'static Entry> {
        if let Self::Course(entry) = self { Some(entry) } else { None }
    }

    pub fn fingerprint(&self) -> Option<&str> {
        match self {
            Self::Course(_) => None,
            Self::Text(fingerprint) | Self::Altered(_, fingerprint) => Some(fingerprint),
        }
    }
}

#[derive(Clone, Debug)]
pub struct Reader {
    source: Source,
    /// Somebody else's solution, while that is shown.
    review: Option<Rc<(Submission, Grade)>>,
    prepared: Rc<PreparedLesson>,
    /// The step, counted across all runs; after the last one, the end or the challenge.
    place: usize,
    phase: Phase,
    chosen: Vec<Option<usize>>,
    trial: Trial,
    /// True if the reader did something himself, so that the run is another now.
    is_away: bool,
}

impl Reader {
    /// Somebody who begins at this place, where he had left the lesson.
    pub fn new(prepared: Rc<PreparedLesson>, source: Source, place: usize) -> Self {
        Self {
            source,
            review: None,
            place: place.min(prepared.step_count()),
            phase: Phase::Reading,
            chosen: vec![None; prepared.step_count()],
            trial: Trial::default(),
            is_away: false,
            prepared,
        }
    }

    /// Somebody who looks at a graded solution, at its end.
    pub fn reviewing(mut self, submission: Submission, grade: Grade) -> Self {
        (self.place, self.phase) = (self.prepared.step_count(), Phase::Explained);
        self.trial.shows_solution = true;
        Self { review: Some(Rc::new((submission, grade))), ..self }
    }

    pub fn source(&self) -> &Source {
        &self.source
    }

    /// The grade of the solution that is reviewed.
    pub fn grade(&self) -> Option<&Grade> {
        self.review.as_deref().map(|(_, grade)| grade)
    }

    /// The solution that is reviewed, or the reader's own once the challenge is won.
    pub fn submission(&self) -> Option<Submission> {
        let own = || self.trial.is_won().then(|| Submission::new(self.trial.actions.clone()));
        self.review.as_deref().map(|(submission, _)| submission.clone()).or_else(own)
    }

    /// The moves among some actions in this run.
    pub(super) fn moves(&self, actions: &[Stamped]) -> Vec<Move> {
        moves(actions, self.playback().run.config.servers.into())
    }

    /// The moves of the solution that is reviewed, or else of the challenge's own.
    pub(super) fn solution_moves(&self) -> Vec<Move> {
        let Playback { run, challenge, .. } = self.playback();
        self.moves(challenge.as_ref().map_or(&[], |it| &run.actions[it.from.actions..]))
    }

    /// Tells a challenge whether another branch is shown than its own.
    pub fn see_branch(&mut self, is_other: bool) {
        self.trial.is_on_other_branch = is_other;
    }

    /// The whole lesson.
    pub fn prepared(&self) -> &Rc<PreparedLesson> {
        &self.prepared
    }

    /// The run that is shown.
    pub fn playback(&self) -> &Playback {
        self.grade().map_or(&self.prepared.runs()[self.run_index()], |grade| &grade.playback)
    }

    fn run_index(&self) -> usize {
        self.lesson_step().map_or(self.prepared.runs().len() - 1, |step| step.run)
    }

    fn lesson_step(&self) -> Option<LessonStep<'_>> {
        self.prepared.steps().nth(self.place)
    }

    /// The view of the workspace that this step opens.
    pub fn view(&self) -> Option<Tab> {
        match self.lesson_step().filter(|_| !self.is_away)?.view? {
            View::Ledger => Some(Tab::Ledger),
            View::Chain => Some(Tab::Chain),
            _ => None,
        }
    }

    /// The lesson of the course that this is, if it is one.
    pub fn lesson(&self) -> Option<&'static Entry> {
        let (title, claim) = (self.prepared.title(), self.prepared.claim());
        let found = LIBRARY.iter().find(|entry| entry.title == title && entry.summary == claim);
        found.filter(|_| !matches!(self.source, Source::Altered(..)))
    }

    /// The step's place, from 0 on. The end and the challenge are behind the last one.
    pub fn place(&self) -> usize {
        self.place
    }

    pub fn phase(&self) -> Phase {
        self.phase
    }

    /// The step that is read; none at the end, and in a challenge.
    pub fn step(&self) -> Option<&Step> {
        self.lesson_step().map(|it| it.step)
    }

    pub fn chosen(&self) -> Option<usize> {
        self.chosen.get(self.place).copied().flatten()
    }

    /// True if the reader left the lesson by doing something himself.
    pub fn is_away(&self) -> bool {
        self.is_away
    }

    /// His attempts at the challenge, if that is what is read.
    pub fn trial(&self) -> Option<&Trial> {
        self.is_challenged().then_some(&self.trial)
    }

    fn is_challenged(&self) -> bool {
        self.step().is_none() && self.playback().challenge.is_some()
    }

    /// True once there is nothing more to read, or to achieve.
    pub fn is_done(&self) -> bool {
        match self.trial() {
            Some(trial) => trial.is_won(),
            None => self.step().is_none(),
        }
    }

    pub fn from(&self) -> Moment {
        match (self.step(), &self.playback().challenge) {
            (Some(step), _) => step.from,
            (None, Some(challenge)) => challenge.from,
            (None, None) => self.playback().end,
        }
    }

    /// The moment at which to stop; none while the reader himself acts.
    pub fn stop(&self) -> Option<Moment> {
        match self.step() {
            _ if self.is_away => None,
            Some(step) if self.phase == Phase::Preparing => Some(step.to),
            Some(step) => Some(step.stop),
            None => (self.trial.shows_solution && self.phase == Phase::Watching)
                .then_some(self.playback().end),
        }
    }

    /// What the lesson does from a moment on, as far as the reader does not act himself.
    pub fn script(&self, from: Moment) -> &[Stamped] {
        let actions = &self.playback().run.actions;
        let end = match &self.playback().challenge {
            Some(challenge) if !self.trial.shows_solution => challenge.from.actions,
            _ => actions.len(),
        };
        &actions[from.actions.min(end)..end]
    }

    /// The speed's place among those on offer with which this step is not too long.
    pub fn pace(&self) -> usize {
        let end = match self.step() {
            Some(step) => Some(step.stop),
            None => self.stop(),
        };
        let span = end.map_or(Span::ZERO, |end| end.at.since(self.from().at));
        let quick = |(_, us_each_ms): &(&str, u64)| span.0 / us_each_ms <= STEP_MS;
        let place = SPEEDS.iter().position(quick).unwrap_or(SPEEDS.len() - 1);
        place.max(SPEED_DEFAULT)
    }

    /// Goes on: lets time pass, or what is left of it at once, or goes to the next step.
    pub fn go_on(&mut self) -> Course {
        match self.phase {
            _ if self.is_away || (self.step().is_none() && !self.trial.shows_solution) => {
                Course::Stay
            }
            Phase::Reading => {
                self.phase = Phase::Watching;
                Course::Play
            }
            Phase::Explained if self.step().is_none() => Course::Stay,
            Phase::Explained => {
                self.phase = Phase::Preparing;
                Course::Rush
            }
            Phase::Watching | Phase::Preparing => Course::Rush,
        }
    }

    pub fn arrive(&mut self) -> Course {
        let asks = self.step().is_none_or(|step| step.question.is_some());
        match self.phase {
            Phase::Watching if asks => self.phase = Phase::Explained,
            Phase::Watching => {
                self.phase = Phase::Preparing;
                return Course::Rush;
            }
            Phase::Preparing => {
                let run = self.run_index();
                (self.place, self.phase) = (self.place + 1, Phase::Reading);
                if self.run_index() != run {
                    return Course::From(self.from());
                }
            }
            Phase::Reading | Phase::Explained => {}
        }
        Course::Stay
    }

    /// Goes back to the beginning of this step, or of the one before where this has just begun.
    pub fn back(&mut self, simulation: &Simulation) -> Course {
        if let Some(review) = self.review.take() {
            let course = self.solve(simulation);
            self.review = Some(review);
            return course;
        }
        if self.phase == Phase::Reading && !self.is_away {
            self.place = self.place.saturating_sub(1);
        }
        self.restart(simulation)
    }

    pub fn restart(&mut self, simulation: &Simulation) -> Course {
        (self.is_away, self.phase, self.review) = (false, Phase::Reading, None);
        if let Some(chosen) = self.chosen.get_mut(self.place) {
            *chosen = None;
        }
        self.trial.end(simulation);
        Course::From(self.from())
    }

    pub fn solve(&mut self, simulation: &Simulation) -> Course {
        let course = self.restart(simulation);
        (self.trial.shows_solution, self.phase) = (true, Phase::Watching);
        course
    }

    pub fn hint(&mut self) -> Course {
        self.trial.has_hint = true;
        Course::Stay
    }

    /// Answers the step's question, and lets time pass to see. An answer is not changed later.
    pub fn answer(&mut self, answer: usize) -> Course {
        match self.chosen.get_mut(self.place) {
            Some(chosen) if self.phase == Phase::Reading => *chosen = Some(answer),
            _ => return Course::Stay,
        }
        self.go_on()
    }

    /// Begins an attempt, once the world is where the challenge is set.
    pub fn begin_attempt(&mut self, simulation: &Simulation) {
        if let (true, Some(challenge)) = (self.is_challenged(), self.prepared.challenge()) {
            self.trial.begin(challenge, simulation);
        }
    }

    /// Is shown the world after something has happened in it; true if that decides the challenge.
    pub fn look(&mut self, simulation: &Simulation) -> bool {
        !self.trial.shows_solution && self.trial.look(simulation)
    }

    /// The reader does something himself. That is what a challenge asks for; a lesson ends there,
    /// until he goes back to it.
    pub fn act(&mut self) {
        self.is_away = !self.is_challenged() || self.trial.shows_solution;
    }
}
