//! Loads lessons incrementally, one slice per frame.
//!
//! A scenario is first played off screen, and jumping to another step replays its run up to that
//! step. Either can be slow, so both work in slices, as a seek does; a quick load finishes within
//! the command that started it. The page keeps showing the current run until loading succeeds, so a
//! failed or cancelled load changes nothing.

use super::Inner;
use crate::scenario::{
    Grading, Moment, Preparation, Scenario, ScenarioError, Submission, SubmissionError,
};
use crate::sim::history::{History, HistoryReplay};
use crate::ui::features::learn::editor::Problem;
use crate::ui::features::sidebar::banner::Banner;
use crate::ui::features::sidebar::reader::{Reader, Source};
use crate::ui::features::sidebar::start::step_index;
use crate::ui::platform::browser;
use std::rc::Rc;

/// The step limit for playing a scenario off screen: a few seconds of work.
const STEPS_MAX: u64 = 2_000_000;

const STEPS_A_LOOK: u64 = 128;

/// The time for which a load may block before the user notices.
pub(super) const AT_ONCE_MS: f64 = 50.0;

/// The time for which a lesson's next run loads without showing progress.
const NEXT_RUN_MS: f64 = 400.0;

/// The position at which a lesson opens.
pub(super) enum Start {
    /// At the step with this index, or else at the end.
    At(usize),
    /// At the step that a link names, if there is such a step.
    Linked(String),
    /// At the end of a submitted solution, once that is graded.
    Solution(Submission),
}

pub(super) enum Loading {
    /// Playing the scenario off screen. `text` is kept for error messages.
    Telling { preparation: Box<Preparation>, text: Rc<str>, source: Source, start: Start },
    /// Grading a solution of the scenario's challenge.
    Grading { grading: Box<Grading>, text: Rc<str>, reader: Box<Reader>, submission: Submission },
    /// Replaying the run up to the moment `to`. Progress is shown from `shown_from_ms` on.
    Return { replay: Box<HistoryReplay>, reader: Box<Reader>, to: Moment, shown_from_ms: f64 },
}

impl Inner {
    /// Starts loading a scenario at a step. An invalid scenario changes nothing.
    pub(super) fn begin_scenario(&mut self, text: &str, step: usize) {
        self.open_scenario(text, None, Start::At(step));
    }

    /// Like [`Self::begin_scenario`]. Without a `source`, the scenario is not part of the course.
    pub(super) fn open_scenario(&mut self, text: &str, source: Option<Source>, start: Start) {
        // Cancel any earlier load.
        self.abandon();
        self.stories.begun_in = None;
        match Scenario::parse(text) {
            Ok(scenario) => {
                let source = source.unwrap_or_else(|| Source::Text(scenario.fingerprint()));
                let preparation = Box::new(Preparation::new(scenario, STEPS_MAX));
                let story = Loading::Telling { preparation, text: text.into(), source, start };
                self.stories.on_its_way = Some(story);
                self.stories.problem = None;
                self.go_on_telling(AT_ONCE_MS);
                // Close Learn, so that the lesson or its loading progress is visible.
                if self.stories.problem.is_none() {
                    self.stories.begun_in = self.screen.watch.look.panel.take();
                }
            }
            Err(error) => self.cannot_tell(text, &error),
        }
    }

    fn cannot_tell(&mut self, text: &str, error: &ScenarioError) {
        self.stories.problem = Some(Rc::new(Problem::new(text, error)));
        // Reopen the editor, which shows the error's position.
        if let Some(panel) = self.stories.begun_in.take() {
            self.screen.watch.look.panel = Some(panel);
        }
        self.refuse(&format!("The scenario cannot be played: {error}"));
    }

    /// Replays a lesson up to a moment, and continues from there.
    pub(super) fn return_to(&mut self, reader: Reader, to: Moment) {
        self.begin_replay(reader, to, 0.0);
        self.go_on_telling(AT_ONCE_MS);
    }

    /// Loads a lesson's next run in the coming frames: the open run cannot be replaced while it
    /// steps.
    pub(super) fn load_next_run(&mut self, reader: Reader, to: Moment) {
        self.begin_replay(reader, to, browser::clock_ms() + NEXT_RUN_MS);
    }

    fn begin_replay(&mut self, reader: Reader, to: Moment, shown_from_ms: f64) {
        match History::replay(to.part_of(&reader.playback().run)) {
            Ok(replay) => {
                let (replay, reader) = (Box::new(replay), Box::new(reader));
                let story = Loading::Return { replay, reader, to, shown_from_ms };
                self.stories.on_its_way = Some(story);
            }
            Err(error) => self.refuse(&error.to_string()),
        }
    }

    /// Cancels a replay to another step, because the user has continued from the current one.
    pub(super) fn stay_here(&mut self) {
        self.stories.on_its_way.take_if(|story| matches!(story, Loading::Return { .. }));
    }

    pub(super) fn go_on_telling(&mut self, work_ms: f64) {
        let end = browser::clock_ms() + work_ms;
        while let Some(story) = self.stories.on_its_way.take() {
            self.tell_on(story);
            if browser::clock_ms() >= end {
                break;
            }
        }
    }

    /// Does one slice of work, and stores the remainder in `lessons.loading`.
    fn tell_on(&mut self, story: Loading) {
        match story {
            Loading::Telling { mut preparation, text, source, start } => {
                match preparation.advance(STEPS_A_LOOK) {
                    Ok(false) => {
                        let story = Loading::Telling { preparation, text, source, start };
                        self.stories.on_its_way = Some(story);
                    }
                    Ok(true) => self.open_prepared(*preparation, text, source, start),
                    Err(error) => self.cannot_tell(&text, &error),
                }
            }
            Loading::Grading { mut grading, text, reader, submission } => {
                match grading.advance(STEPS_A_LOOK) {
                    Ok(None) => {
                        let story = Loading::Grading { grading, text, reader, submission };
                        self.stories.on_its_way = Some(story);
                    }
                    Ok(Some(grade)) => {
                        let end = grade.playback.end;
                        self.stories.text = Some(text);
                        self.return_to(reader.reviewing(submission, grade), end);
                    }
                    Err(error) => self.cannot_grade(&error),
                }
            }
            Loading::Return { mut replay, reader, to, shown_from_ms } => {
                match replay.advance(STEPS_A_LOOK) {
                    Ok(false) => {
                        self.stories.on_its_way =
                            Some(Loading::Return { replay, reader, to, shown_from_ms })
                    }
                    Ok(true) => self.read_from(replay.into_history(), *reader, to),
                    Err(error) => self.refuse(&error.to_string()),
                }
            }
        }
        if self.stories.on_its_way.is_none() {
            // Show the result in this frame.
            self.screen.turn.all_at_once();
        }
    }

    fn open_prepared(
        &mut self,
        preparation: Preparation,
        text: Rc<str>,
        source: Source,
        start: Start,
    ) {
        self.screen.notice = preparation.engine_note().map(Into::into);
        let lesson = Rc::new(preparation.into_lesson());
        let place = match start {
            Start::At(place) => place,
            Start::Linked(step) => step_index(&step, lesson.step_count()).unwrap_or_else(|error| {
                self.refuse(&error.to_string());
                0
            }),
            Start::Solution(submission) => {
                return match Grading::new(lesson.last_run(), &submission).map(Box::new) {
                    Ok(grading) => {
                        let reader = Box::new(Reader::new(lesson, source, 0));
                        let story = Loading::Grading { grading, text, reader, submission };
                        self.stories.on_its_way = Some(story);
                    }
                    Err(error) => self.cannot_grade(&error),
                };
            }
        };
        let reader = Reader::new(lesson, source, place);
        self.stories.text = Some(text);
        let from = reader.from();
        self.return_to(reader, from);
    }

    fn cannot_grade(&mut self, error: &SubmissionError) {
        self.session.scene.lasting.pop_if(|banner| matches!(banner, Banner::NotOpened { .. }));
        let why = format!("The link cannot be graded: {error}.");
        self.session.scene.lasting.push(Banner::NotOpened { why });
    }

    /// Describes the load in progress, with a percentage.
    pub(super) fn how_far(&self) -> Option<String> {
        let (what, part) = match &self.stories.on_its_way {
            None => ("Replaying the run before it is shown", self.opening.progress?),
            Some(Loading::Telling { preparation, .. }) => {
                ("Playing the scenario before it is shown", preparation.progress())
            }
            Some(Loading::Grading { grading, .. }) => ("Grading the solution", grading.progress()),
            Some(Loading::Return { shown_from_ms, .. }) if browser::clock_ms() < *shown_from_ms => {
                return None;
            }
            Some(Loading::Return { replay, .. }) => {
                ("Replaying the lesson up to this step", replay.progress())
            }
        };
        Some(format!("{what}: {}\u{a0}%.", (part * 100.0) as u32))
    }
}
