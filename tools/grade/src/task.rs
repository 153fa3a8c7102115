//! Plays one lesson, and replays one solution, in slices.
//!
//! Each function here takes `steps`, the work that is left in the caller's slice, and reduces it.

use crate::cost::{self, Meter};
use crate::questions::Quiz;
use crate::{Entry, GradeError, Verdict};
use raftbank_bank::base::{Hash, Revision};
use raftbank_scenario::{
    AnswerKey, Difference, Grading, Preparation, Scenario, Statement, Submission, SubmissionError,
    TextOrigin,
};
use raftbank_sim::sim::run::link;
use std::rc::Rc;
use std::sync::Arc;

/// The step limit for a lesson, which is the page's limit too.
const STEPS_MAX: u64 = 2_000_000;

/// The step limit for a lesson that shows Compare or the race. Those are computed in one piece,
/// during which no other link gets a turn.
const STEPS_MAX_UNSLICED: u64 = 200_000;

/// The part of a played lesson that grading needs.
pub(crate) struct Task {
    /// The lesson of the course that this is.
    pub entry: Option<&'static Entry>,
    pub title: String,
    /// A digest of its text, by which an author recognises it.
    pub fingerprint: String,
    /// The [`Scenario::outline`] of a lesson from outside the course.
    pub outline: Option<Hash>,
    /// The engine revision on which it was played.
    pub revision: Revision,
    pub answer_key: AnswerKey,
    pub quiz: Arc<Quiz>,
    /// The challenge at the end of its set-up, from where each solution branches off.
    pub challenge: Option<Grading>,
    /// The way in which it differs from the course's challenge of the same name.
    pub difference: Option<Difference>,
}

/// The result of a job, and the cost of getting it.
#[derive(Clone)]
pub(crate) struct Finished<T> {
    pub result: Result<T, GradeError>,
    pub cost: u64,
}

/// A lesson that is being played, to make a [`Task`] of it.
pub(crate) struct Playing {
    entry: Option<&'static Entry>,
    /// The lesson's text as the code of a link, unless it is the course's.
    code: Option<String>,
    fingerprint: String,
    outline: Option<Hash>,
    difference: Option<Difference>,
    stage: Stage,
    meter: Meter,
    cost_max: u64,
    /// The part of the cost that the meter cannot see, and that has yet to be taken from a slice.
    /// It is paid before playing begins, so that the other links go first.
    unpaid: u64,
}

enum Stage {
    Lesson(Box<Preparation>),
    /// The set-up of the challenge is replayed, because playing has kept no copy of its end.
    SetUp(Box<Task>),
    Done(Result<Rc<Task>, GradeError>),
}

/// A solution on its way to a verdict.
pub(crate) enum Solving {
    Replaying { grading: Box<Grading>, meter: Meter },
    Done(Finished<Verdict>),
}

impl Task {
    /// Returns the name in the table. The fingerprint comes first, so that no title can pass for a
    /// lesson of the course.
    pub(crate) fn name(&self) -> String {
        let own = || format!("[{}] {}", self.fingerprint, raftbank_bank::base::quote(&self.title));
        self.entry.map_or_else(own, |entry| entry.name.to_owned())
    }

    /// Starts replaying a solution.
    fn grading(&self, solution: &Submission) -> Result<Grading, SubmissionError> {
        self.challenge.as_ref().ok_or(SubmissionError::NoChallenge)?.branch(solution)
    }

    /// Returns a sentence if this is an altered challenge under the course's name, which is never
    /// solved.
    pub(crate) fn objection(&self) -> Option<String> {
        self.difference.map(|why| format!("it is named like a challenge of the course, but {why}"))
    }
}

impl Playing {
    /// Starts playing a lesson of the course, whose cost is not limited.
    pub(crate) fn course(
        entry: &'static Entry,
        scenario: &Scenario,
        revision: Revision,
    ) -> Result<Self, SubmissionError> {
        Ok(Self { entry: Some(entry), ..Self::new(scenario, revision, STEPS_MAX, u64::MAX)? })
    }

    /// Starts playing a lesson that came in a link.
    pub(crate) fn foreign(
        scenario: &Scenario,
        revision: Revision,
        text: &str,
        outline: Hash,
        difference: Option<Difference>,
        cost_max: u64,
    ) -> Result<Self, SubmissionError> {
        let mut lines = scenario.blocks.iter().flat_map(|block| &block.source);
        let is_unsliced = lines.any(|line| {
            let mut words = line.split_whitespace();
            matches!((words.next(), words.next()), (Some("show"), Some("compare" | "race")))
        });
        let steps = if is_unsliced { STEPS_MAX_UNSLICED } else { STEPS_MAX };
        let is_why = |(_, statement): &(usize, &Statement)| matches!(statement, Statement::Why(_));
        let whys = scenario.statements().filter(is_why).count() as u64;
        let unpaid = whys * cost::WHY + if is_unsliced { cost::UNSLICED } else { 0 };
        let meter = Meter::starting_at(unpaid);
        Ok(Self {
            code: Some(link::write_text(text)),
            outline: Some(outline),
            difference,
            unpaid,
            meter,
            ..Self::new(scenario, revision, steps, cost_max)?
        })
    }

    fn new(
        scenario: &Scenario,
        revision: Revision,
        steps: u64,
        cost_max: u64,
    ) -> Result<Self, SubmissionError> {
        let preparation = Preparation::of(scenario, TextOrigin::Work(revision), steps)?;
        Ok(Self {
            entry: None,
            code: None,
            fingerprint: scenario.fingerprint(),
            outline: None,
            difference: None,
            stage: Stage::Lesson(Box::new(preparation)),
            meter: Meter::default(),
            cost_max,
            unpaid: 0,
        })
    }

    /// Plays on. Returns `None` if the slice is used up first.
    pub(crate) fn advance(&mut self, steps: &mut u64) -> Option<Finished<Rc<Task>>> {
        let paid = self.unpaid.min(*steps);
        self.unpaid -= paid;
        *steps -= paid;
        loop {
            let has_ended = match &mut self.stage {
                Stage::Done(result) => {
                    return Some(Finished { result: result.clone(), cost: self.meter.total() });
                }
                _ if *steps == 0 => return None,
                _ if self.meter.exceeds(self.cost_max) => Err(GradeError::CostlyLesson),
                Stage::Lesson(preparation) => {
                    let has_ended = preparation.advance(1);
                    self.meter.charge(preparation.simulation(), steps);
                    has_ended.map_err(GradeError::from)
                }
                Stage::SetUp(task) => task.challenge.as_mut().map_or(Ok(true), |grading| {
                    let has_ended = grading.advance_set_up();
                    self.meter.charge(Some(grading.simulation()), steps);
                    has_ended.map_err(GradeError::from)
                }),
            };
            match has_ended {
                Ok(false) => {}
                Ok(true) => self.begin_next_stage(),
                Err(why) => self.stage = Stage::Done(Err(why)),
            }
        }
    }

    fn begin_next_stage(&mut self) {
        let placeholder = Stage::Done(Err(GradeError::NoLesson));
        self.stage = match std::mem::replace(&mut self.stage, placeholder) {
            Stage::Lesson(preparation) => match self.task(*preparation) {
                Ok(task) => Stage::SetUp(Box::new(task)),
                Err(why) => Stage::Done(Err(why.into())),
            },
            Stage::SetUp(task) => Stage::Done(Ok(task.into())),
            done @ Stage::Done(_) => done,
        };
    }

    fn task(&self, played: Preparation) -> Result<Task, SubmissionError> {
        let lesson = played.into_lesson();
        let address = match &self.code {
            Some(code) => link::lesson_fragment(code, lesson.revision()),
            None => format!("lesson={}", self.entry.map_or("", |entry| entry.name)),
        };
        let idle = Submission::new(Vec::new());
        let challenge = lesson.challenge().map(|_| Grading::new(lesson.last_run(), &idle));
        Ok(Task {
            entry: self.entry,
            title: lesson.title().to_owned(),
            fingerprint: self.fingerprint.clone(),
            outline: self.outline,
            revision: lesson.revision(),
            answer_key: AnswerKey::of(&lesson),
            quiz: Arc::new(Quiz::of(&lesson, &address)),
            challenge: challenge.transpose()?,
            difference: self.difference,
        })
    }
}

impl Solving {
    pub(crate) fn new(task: &Task, solution: &Submission, steps: &mut u64) -> Self {
        *steps = steps.saturating_sub(cost::NEW_WORLD);
        match task.grading(solution) {
            Ok(grading) => {
                let meter = Meter::after(grading.simulation());
                Self::Replaying { grading: Box::new(grading), meter }
            }
            Err(why) => Self::Done(Finished { result: Err(why.into()), cost: 0 }),
        }
    }

    /// Replays on. Returns `None` if the slice is used up first.
    pub(crate) fn advance(&mut self, cost_max: u64, steps: &mut u64) -> Option<Finished<Verdict>> {
        loop {
            let (grading, meter) = match self {
                Self::Done(finished) => return Some(finished.clone()),
                _ if *steps == 0 => return None,
                Self::Replaying { grading, meter } => (grading, meter),
            };
            let decided = grading.advance_once();
            meter.charge(Some(grading.simulation()), steps);
            let result = match decided {
                Ok(None) if !meter.exceeds(cost_max) => continue,
                Ok(None) => Err(GradeError::CostlySolution),
                Ok(Some(result)) => Ok(result.map_or_else(Verdict::NotSolved, Verdict::Solved)),
                Err(why) => Err(why.into()),
            };
            *self = Self::Done(Finished { result, cost: meter.total() });
        }
    }
}
