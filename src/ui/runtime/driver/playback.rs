//! Playback speed: advancing time in a frame, automatic speed, and playing to the next event.

use super::{Driver, WORK_MS};
use crate::base::Time;
use crate::ui::features::sidebar::lesson_player::PlaybackRequest;
use crate::ui::features::timeline::SPEEDS;
use crate::ui::features::timeline::auto_speed::{Activity, SpeedUp};
use crate::ui::features::timeline::component::Playback;
use crate::ui::model::command::LessonCommand;
use crate::ui::platform::crash_journal;

/// The step limit for skipping straight to the next timeline event.
const SKIP_STEPS_MAX: u32 = 5_000;

/// The step limit per frame while watching for activity at automatic speed. Idle time never runs
/// faster than real time, so a frame needs only a few dozen steps.
const STEPS_MAX: u32 = 1_000;

/// The engine's time budget per frame above real-time speed. Nobody can follow a message at that
/// speed, so 30 frames a second are enough.
const FAST_FORWARD_WORK_MS: f64 = 26.0;

impl Driver {
    /// Returns the chosen speed, in virtual microseconds per real millisecond.
    pub(super) fn chosen_speed(&self) -> f64 {
        SPEEDS[self.session.run.speed].1 as f64
    }

    /// Returns the speed at which the narration must be readable, in virtual microseconds per real
    /// millisecond.
    pub(super) fn narration_speed(&self) -> u64 {
        self.chosen_speed() as u64
    }

    /// Sets a fixed speed, by its index in the list of speeds.
    pub(super) fn choose_speed(&mut self, speed: usize) {
        self.session.run.speed = speed;
        self.session.run.script.has_user_speed = true;
    }

    pub(super) fn set_auto_speed(&mut self, is_on: bool) {
        self.session.run.auto_speed = is_on.then(SpeedUp::default);
    }

    /// Uses the speed that the lesson asks for, unless the user has chosen one.
    pub(super) fn apply_lesson_speed(&mut self) {
        let script = &self.session.run.script;
        if let Some(reader) = script.reader.as_ref().filter(|_| !script.has_user_speed) {
            self.session.run.speed = reader.pace();
        }
    }

    /// Describes playback for the timeline.
    pub(super) fn playback(&self) -> Playback {
        let run = &self.session.run;
        Playback {
            playing: run.playing,
            reached: run.lag.shortfall().filter(|_| run.playing),
            speed: run.auto_speed.is_none().then_some(run.speed),
        }
    }

    /// Updates the automatic speed-up after `ms` of real time, and returns its factor.
    pub(super) fn update_speed_up(&mut self, ms: f64) -> f64 {
        let Some(speed_up) = self.session.run.auto_speed else { return 1.0 };
        let activity = Activity::of(self.simulation().world());
        let speed_up = speed_up.after(ms, self.chosen_speed(), activity);
        self.session.run.auto_speed = Some(speed_up);
        speed_up.factor()
    }

    /// Advances to `target`, or to the run's scheduled pause if that comes first.
    pub(super) fn play_to(&mut self, target: Time) {
        let (now, branches) = (self.simulation().world().now(), &self.session.run.branches);
        let is_live = branches.viewed().id() == branches.live().id();
        let Some(pause) = self.session.run.pauses_at.filter(|at| is_live && now < *at) else {
            return self.run_to(target);
        };
        self.run_to(target.min(pause));
        if self.simulation().world().now() >= pause {
            self.end_frame();
            self.play(false);
        }
    }

    /// Advances to `target`. While sped up, it stops as soon as activity begins, so that the next
    /// frame shows it at the chosen speed.
    fn run_to(&mut self, target: Time) {
        let is_sped_up =
            self.session.run.auto_speed.is_some_and(|speed_up| speed_up.factor() > 1.0);
        for _ in 0..STEPS_MAX {
            if !is_sped_up || !self.step_by(target) {
                break;
            }
            if Activity::of(self.simulation().world()).is_some() {
                return self.end_frame();
            }
        }
        let is_fast_forward = self.chosen_speed() > 1_000.0;
        self.run_until(target, if is_fast_forward { FAST_FORWARD_WORK_MS } else { WORK_MS });
    }

    /// Plays up to the next timeline event, or skips there if already doing so. In a lesson, it
    /// moves to the next step.
    pub(super) fn play_to_next_event(&mut self) {
        let reader = self.session.run.script.reader.as_ref().filter(|_| self.is_in_script());
        if reader.is_some_and(|reader| reader.step().is_some() && !reader.is_away()) {
            return self.lesson_command(LessonCommand::Next);
        }
        let from = self.session.run.pause_after_turn;
        match self.resume_lesson() {
            PlaybackRequest::Stay => {}
            course => return self.apply_course(course),
        }
        let turn = from.unwrap_or(self.simulation().world().turn());
        self.play(true);
        self.session.run.pause_after_turn = Some(turn);
        let mut steps_left = if from.is_some() { SKIP_STEPS_MAX } else { 0 };
        while steps_left > 0 && !self.pause_at_event() && self.step_by(Time(u64::MAX)) {
            steps_left -= 1;
        }
        crash_journal::record(self.tip());
    }

    /// Pauses if [`Self::play_to_next_event`] has reached its event, and returns whether it has.
    pub(super) fn pause_at_event(&mut self) -> bool {
        let Some(from) = self.session.run.pause_after_turn else { return false };
        let turn = self.simulation().world().turn();
        let mark = self.session.run.branches.viewed().history().marks().after(from);
        let is_over = mark.is_some_and(|mark| mark.turn <= turn);
        if is_over {
            self.play(false);
        }
        is_over
    }

    /// Ends this frame's playback at the current time.
    fn end_frame(&mut self) {
        self.session.run.remainder = 0.0;
        let now = self.simulation().world().now();
        self.run_until(now, WORK_MS);
    }
}
