//! Playback speed: advancing time in a frame, automatic speed, and playing to the next event.

use super::{Inner, WORK_MS};
use crate::base::Time;
use crate::ui::features::sidebar::reader::Course;
use crate::ui::features::timeline::SPEEDS;
use crate::ui::features::timeline::interest::{Interest, words};
use crate::ui::model::command::LessonCommand;
use crate::ui::platform::crash_journal;
use std::rc::Rc;

/// The step limit for skipping straight to the next timeline event.
const BEAT_STEPS_MAX: u32 = 5_000;

/// The step limit per frame while watching for activity at automatic speed. Idle time never runs
/// faster than real time, so a frame needs only a few dozen steps.
const STEPS_MAX: u32 = 1_000;

/// The engine's time budget per frame above real-time speed. Nobody can follow a message at that
/// speed, so 30 frames a second are enough.
const FAST_FORWARD_WORK_MS: f64 = 26.0;

impl Inner {
    /// Returns the chosen speed, in virtual microseconds per real millisecond.
    pub(super) fn chosen_speed(&self) -> f64 {
        SPEEDS[self.session.scene.speed].1 as f64
    }

    /// Updates the automatic speed-up after `ms` of real time, and returns its factor.
    pub(super) fn gather_pace(&mut self, ms: f64) -> f64 {
        let Some(pace) = self.session.scene.slows else { return 1.0 };
        let interest = Interest::of(self.simulation().world());
        let pace = pace.after(ms, self.chosen_speed(), interest);
        self.session.scene.slows = Some(pace);
        pace.factor()
    }

    /// Advances to `target`, or to the run's scheduled pause if that comes first.
    pub(super) fn play_to(&mut self, target: Time) {
        let (now, branches) = (self.simulation().world().now(), &self.session.scene.branches);
        let is_live = branches.viewed().id() == branches.live().id();
        let Some(pause) = self.session.scene.pauses_at.filter(|at| is_live && now < *at) else {
            return self.run_to(target);
        };
        self.run_to(target.min(pause));
        if self.simulation().world().now() >= pause {
            self.rest_here();
            self.play(false);
        }
    }

    /// Advances to `target`. While sped up, it stops as soon as activity begins, so that the next
    /// frame shows it at the chosen speed.
    fn run_to(&mut self, target: Time) {
        let hurries = self.session.scene.slows.is_some_and(|pace| pace.factor() > 1.0);
        for _ in 0..STEPS_MAX {
            if !hurries || !self.step_by(target) {
                break;
            }
            if Interest::of(self.simulation().world()).is_some() {
                return self.rest_here();
            }
        }
        let is_fast_forward = self.chosen_speed() > 1_000.0;
        self.run_until(target, if is_fast_forward { FAST_FORWARD_WORK_MS } else { WORK_MS });
    }

    /// Plays up to the next timeline event, or skips there if already doing so. In a lesson, it
    /// moves to the next step.
    pub(super) fn beat(&mut self) {
        let reader = self.session.scene.script.reader.as_ref().filter(|_| self.is_in_script());
        if reader.is_some_and(|reader| reader.step().is_some() && !reader.is_away()) {
            return self.wish(LessonCommand::Next);
        }
        let begun = self.session.scene.beat_from;
        match self.go_on() {
            Course::Stay => {}
            course => return self.take(course),
        }
        let turn = begun.unwrap_or(self.simulation().world().turn());
        self.play(true);
        self.session.scene.beat_from = Some(turn);
        let mut patience = if begun.is_some() { BEAT_STEPS_MAX } else { 0 };
        while patience > 0 && !self.ends_beat() && self.step_by(Time(u64::MAX)) {
            patience -= 1;
        }
        crash_journal::note(self.tip());
    }

    /// Pauses if [`Self::play_to_next_event`] has reached its event, and returns whether it has.
    pub(super) fn ends_beat(&mut self) -> bool {
        let Some(begun) = self.session.scene.beat_from else { return false };
        let turn = self.simulation().world().turn();
        let mark = self.session.scene.branches.viewed().history().marks().after(begun);
        let is_over = mark.is_some_and(|mark| mark.turn <= turn);
        if is_over {
            self.play(false);
        }
        is_over
    }

    /// Ends this frame's playback at the current time.
    fn rest_here(&mut self) {
        self.session.scene.remainder = 0.0;
        let now = self.simulation().world().now();
        self.run_until(now, WORK_MS);
    }

    /// Describes the current speed and its reason, if automatic speed is on.
    pub(super) fn pace_in_words(&self) -> Option<Rc<str>> {
        let pace = self.session.scene.slows?;
        let interest = Interest::of(self.simulation().world());
        Some(words(self.chosen_speed(), pace, interest).into())
    }
}
