//! The phases of a lesson's load: its scenario is played off screen, a submitted solution is graded,
//! and the run is replayed up to the step at which the lesson opens. `loading` drives them.

use super::loading::{Loading, STEPS_MAX, STEPS_PER_CLOCK_CHECK};
use super::{Controller, Platform};
use crate::features::learn::editor::Problem;
use crate::features::lesson::player::{LessonPlayer, Source};
use crate::features::lesson::tour;
use crate::features::sidebar::start::step_index;
use crate::model::layers::{Layer, Level};
use crate::model::render_schedule::BLOCKING_MS;
use crate::model::selection::Panel;
use crate::platform::address::Display;
use crate::runtime::session::kept::KeptRun;
use raftbank_scenario::{
    HandIn, Moment, Preparation, Regrading, Scenario, ScenarioError, Submission, SubmissionError,
    TextOrigin,
};
use raftbank_sim::sim::Replay;
use raftbank_sim::sim::history::{History, Recorder};
use std::rc::Rc;

/// The time for which a lesson's next run loads without showing progress.
const NEXT_RUN_MS: f64 = 400.0;

/// The position at which a lesson opens.
pub(crate) enum Start {
    /// At the step with this index, or else at the end.
    At(usize),
    /// Where the visitor left it, after their moves.
    Kept(Box<KeptRun>),
    /// At the first step, with Share open.
    Sharing,
    /// At the step that a link names, if there is such a step.
    Linked(String),
    /// At the end of a submitted solution, once that is graded.
    Solution(Submission, Option<HandIn>),
    /// At the summary, with the marks for a student's answers.
    Answers(HandIn),
}

impl Start {
    /// Returns the student's answers that have come with the link.
    fn hand_in(&self) -> Option<&HandIn> {
        match self {
            Self::Solution(_, work) => work.as_ref(),
            Self::Answers(work) => Some(work),
            _ => None,
        }
    }
}

/// The phase that a lesson's load is in.
pub(super) enum LessonLoad {
    /// Playing the scenario off screen. An error reopens `panel`, such as Learn with its editor.
    Preparing {
        preparation: Box<Preparation>,
        text: Rc<str>,
        source: Source,
        start: Start,
        panel: Option<Panel>,
    },
    /// Grading a solution of the scenario's challenge.
    Grading { grading: Box<Regrading>, player: Box<LessonPlayer>, submission: Submission },
    /// Replaying the run up to the moment `to`. Progress is shown from `shown_from_ms` on.
    Replaying {
        replay: Box<Replay<Recorder>>,
        player: Box<LessonPlayer>,
        to: Moment,
        shown_from_ms: f64,
        opens_share: bool,
    },
}

impl LessonLoad {
    /// Returns what is being done and the fraction of it that is, once that is to be shown.
    pub(super) fn progress(&self, platform: &dyn Platform) -> Option<(&'static str, f64)> {
        match self {
            Self::Preparing { preparation, .. } => {
                Some(("Loading the scenario", preparation.progress()))
            }
            Self::Grading { grading, .. } => Some(("Grading the solution", grading.progress())),
            Self::Replaying { replay, shown_from_ms, .. } => (platform.clock_ms()
                >= *shown_from_ms)
                .then(|| ("Replaying the lesson up to this step", replay.progress())),
        }
    }
}

impl Controller {
    /// Starts loading a scenario at a step. An invalid scenario changes nothing.
    pub(crate) fn begin_scenario(&mut self, text: &str, step: usize) {
        self.open_written(text, Start::At(step));
    }

    /// Opens a text that the visitor has at hand, and whose answers they may therefore see.
    pub(super) fn open_written(&mut self, text: &str, start: Start) {
        self.lessons.written_text = Some(text.into());
        self.open_scenario(text, TextOrigin::Written, None, start);
    }

    /// Like [`Self::begin_scenario`]. Without a `source`, the scenario is not part of the course.
    pub(crate) fn open_scenario(
        &mut self,
        text: &str,
        origin: TextOrigin,
        source: Option<Source>,
        start: Start,
    ) {
        self.cancel_loading();
        self.sync_homework();
        match Scenario::parse(text) {
            Ok(scenario) => {
                let source = source.unwrap_or_else(|| Source::Text(scenario.fingerprint()));
                // Outside the course, the right answers may depend on the student's revision.
                let revision =
                    start.hand_in().map(HandIn::revision).or_else(|| self.begun_revision(&source));
                let work = revision.filter(|_| source.course().is_none()).map(TextOrigin::Work);
                let preparation =
                    match Preparation::of(&scenario, work.unwrap_or(origin), STEPS_MAX) {
                        Ok(preparation) => Box::new(preparation),
                        Err(error) if work.is_some() => return self.report_grading_error(&error),
                        Err(error) => {
                            return self
                                .report_not_opened(format!("The link cannot be read: {error}."));
                        }
                    };
                let (text, panel) = (text.into(), self.layers().panel());
                let load = LessonLoad::Preparing { preparation, text, source, start, panel };
                self.set_loading(Loading::Lesson(load));
                self.lessons.problem = None;
                // Close Learn, so that the lesson or its loading progress is visible.
                self.close_from(Level::Panel);
                self.continue_loading(BLOCKING_MS);
            }
            Err(error) => self.report_scenario_error(text, &error),
        }
    }

    fn report_scenario_error(&mut self, text: &str, error: &ScenarioError) {
        self.lessons.problem = Some(Rc::new(Problem::new(text, error)));
        self.show_notice(&format!("The scenario cannot be played: {error}"));
    }

    /// Replays a lesson up to a moment, and continues from there.
    pub(super) fn return_to(&mut self, player: LessonPlayer, to: Moment) {
        self.begin_replay(player, to, 0.0, false);
        self.continue_loading(BLOCKING_MS);
    }

    /// Loads a lesson's next run after this operation: the open run cannot be replaced while it
    /// steps.
    pub(super) fn load_next_run(&mut self, player: LessonPlayer, to: Moment) {
        self.begin_replay(player, to, self.platform.clock_ms() + NEXT_RUN_MS, false);
    }

    fn begin_replay(
        &mut self,
        player: LessonPlayer,
        to: Moment,
        shown_from_ms: f64,
        opens_share: bool,
    ) {
        // On the page, the tour (the introductory lesson) goes on in the bank that the visitor has
        // changed. On a projector, it replays its own scenario as any other lesson does.
        let is_projector = self.screen.display == Display::Lecture;
        let kept = if is_projector { None } else { tour::kept_bank(&player) };
        match History::replay(kept.unwrap_or_else(|| to.part_of(&player.playback().run))) {
            Ok(replay) => {
                let replay = Box::new(replay);
                let player = Box::new(player);
                let load = LessonLoad::Replaying { replay, player, to, shown_from_ms, opens_share };
                self.set_loading(Loading::Lesson(load));
            }
            Err(error) => self.show_notice(&error.to_string()),
        }
    }

    /// Cancels a replay to another step, because the user has continued from the current one.
    pub(super) fn cancel_replay(&mut self) {
        self.loading.take_if(|(_, loading)| {
            matches!(loading, Loading::Lesson(LessonLoad::Replaying { .. }))
        });
    }

    pub(super) fn continue_lesson(&mut self, load: LessonLoad) {
        use LessonLoad::{Grading, Preparing, Replaying};
        let rest = match load {
            Preparing { mut preparation, text, source, start, panel } => {
                match preparation.advance(STEPS_PER_CLOCK_CHECK) {
                    Ok(false) => Preparing { preparation, text, source, start, panel },
                    Ok(true) => return self.open_prepared(*preparation, text, source, start),
                    Err(error) => {
                        panel.inspect(|panel| self.layers_mut().open(Layer::Panel(*panel)));
                        return self.report_scenario_error(&text, &error);
                    }
                }
            }
            Grading { mut grading, player, submission } => {
                match grading.advance(STEPS_PER_CLOCK_CHECK) {
                    Ok(None) => Grading { grading, player, submission },
                    Ok(Some(grade)) => {
                        let end = grade.playback.end;
                        return self.return_to(player.reviewing(submission, grade), end);
                    }
                    Err(error) => return self.report_grading_error(&error),
                }
            }
            Replaying { mut replay, player, to, shown_from_ms, opens_share } => {
                match replay.advance(STEPS_PER_CLOCK_CHECK) {
                    Ok(false) => Replaying { replay, player, to, shown_from_ms, opens_share },
                    Ok(true) => {
                        self.homework.is_lesson_outdated = false;
                        self.show_lesson(replay.into_history(), *player, to);
                        if opens_share {
                            self.show_panel(Some(Panel::Share));
                        }
                        return;
                    }
                    Err(error) => return self.show_notice(&error.to_string()),
                }
            }
        };
        self.set_loading(Loading::Lesson(rest));
    }

    /// Continues after a scenario has played off screen: grades a solution, or replays the run up to
    /// the step at which the lesson opens.
    fn open_prepared(&mut self, played: Preparation, text: Rc<str>, source: Source, start: Start) {
        self.screen.notice = played.engine_note().map(Into::into);
        let lesson = Rc::new(played.into_lesson());

        // A link to a step that does not exist opens the first one, and says so.
        let index = match &start {
            Start::At(index) => *index,
            Start::Kept(kept) => kept.lesson().map_or(0, |lesson| lesson.step),
            Start::Linked(step) => step_index(step, lesson.step_count()).unwrap_or_else(|error| {
                self.show_notice(&error.to_string());
                0
            }),
            Start::Solution(..) | Start::Sharing => 0,
            Start::Answers(_) => lesson.step_count(),
        };

        // The player gets what has come with the request. A solution must be graded first.
        let mut player = Box::new(LessonPlayer::new(lesson.clone(), source, index));
        player.outline = Scenario::parse(&text).ok().map(|scenario| scenario.outline());
        player.text = text;
        let opens_share = matches!(start, Start::Sharing);
        match start {
            Start::At(_) | Start::Linked(_) | Start::Sharing => {}
            Start::Kept(kept) => return self.repeat_lesson(*player, *kept),
            Start::Answers(work) => player.handed_in = Some(work),
            Start::Solution(submission, work) => {
                player.handed_in = work;
                let scenario =
                    Scenario::parse(&player.text).expect("the text has just been played");
                let grading =
                    Box::new(Regrading::new(scenario, submission.clone()).reusing(&lesson));
                return self.set_loading(Loading::Lesson(LessonLoad::Grading {
                    grading,
                    player,
                    submission,
                }));
            }
        }
        let from = player.from();
        self.begin_replay(*player, from, 0.0, opens_share);
        self.continue_loading(BLOCKING_MS);
    }

    fn report_grading_error(&mut self, error: &SubmissionError) {
        self.report_not_opened(format!("The link cannot be graded: {error}."));
    }
}
