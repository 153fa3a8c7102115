//! Stories on their way.
//!
//! A scenario is played out of sight before it is shown, and to read on from another step its run is
//! repeated up to there. Either may take long, so it happens in portions, one a frame, as a seek
//! does. What is quick is done within the turn in which it was asked for. Meanwhile the page shows
//! what it showed; nothing changes before the story is there, and nothing at all if it cannot be
//! played, or if nobody waits for it any more.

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

/// How many steps a scenario may take to be played out of sight: some seconds' work.
const STEPS_MAX: u64 = 2_000_000;

/// How many steps are made between two looks at the clock.
const STEPS_A_LOOK: u64 = 128;

/// For so long, in milliseconds, somebody who asked for a story hardly notices that nothing happens.
pub(super) const AT_ONCE_MS: f64 = 50.0;

/// For so long, in milliseconds, a lesson's next run loads behind the last sentence.
const NEXT_RUN_MS: f64 = 400.0;

/// Where a lesson is opened.
pub(super) enum Start {
    /// At the step with this index, or else at the end.
    At(usize),
    /// At the step that a link names, if there is such a step.
    Linked(String),
    /// At the end of somebody's solution, once that is graded.
    Solution(Submission),
}

pub(super) enum Loading {
    /// It is played for the first time. With the text, for what may be wrong with it.
    Telling { preparation: Box<Preparation>, text: Rc<str>, source: Source, start: Start },
    /// A solution of its challenge is graded.
    Grading { grading: Box<Grading>, text: Rc<str>, reader: Box<Reader>, submission: Submission },
    /// Its run is repeated up to where the reader goes on.
    /// Its progress is shown from `shown_from_ms` on.
    Return { replay: Box<HistoryReplay>, reader: Box<Reader>, to: Moment, shown_from_ms: f64 },
}

impl Inner {
    /// Begins a scenario at a step; one that cannot be played changes nothing.
    pub(super) fn begin_scenario(&mut self, text: &str, step: usize) {
        self.open_scenario(text, None, Start::At(step));
    }

    /// Like [`Self::begin_scenario`]. Without a `source`, it is a text like any other.
    pub(super) fn open_scenario(&mut self, text: &str, source: Option<Source>, start: Start) {
        // A run that was on its way is overtaken.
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
                // The course makes room for it, and for how far it is if it takes long.
                if self.stories.problem.is_none() {
                    self.stories.begun_in = self.screen.watch.look.panel.take();
                }
            }
            Err(error) => self.cannot_tell(text, &error),
        }
    }

    fn cannot_tell(&mut self, text: &str, error: &ScenarioError) {
        self.stories.problem = Some(Rc::new(Problem::new(text, error)));
        // Whoever wrote it is shown where it goes wrong.
        if let Some(panel) = self.stories.begun_in.take() {
            self.screen.watch.look.panel = Some(panel);
        }
        self.refuse(&format!("The scenario cannot be played: {error}"));
    }

    /// Goes back to a moment of a story, to read on from there.
    pub(super) fn return_to(&mut self, reader: Reader, to: Moment) {
        self.begin_replay(reader, to, 0.0);
        self.go_on_telling(AT_ONCE_MS);
    }

    /// Loads a lesson's next run with the coming frames: the scene cannot change while it steps.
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

    /// Whoever reads on where he is goes back no more.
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

    /// A portion. What is left is on its way again.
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
            // It is shown with this frame.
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

    /// What is on its way, and how far it is.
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
                ("Replaying the story up to this step", replay.progress())
            }
        };
        Some(format!("{what}: {}\u{a0}%.", (part * 100.0) as u32))
    }
}
