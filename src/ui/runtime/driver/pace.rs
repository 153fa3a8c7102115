//! Speed that follows interest.

use super::{Inner, WORK_MS};
use crate::base::Time;
use crate::ui::features::sidebar::reader::Course;
use crate::ui::features::timeline::SPEEDS;
use crate::ui::features::timeline::interest::{Interest, words};
use crate::ui::model::command::LessonCommand;
use crate::ui::platform::crash_journal;
use std::rc::Rc;

/// How many steps are made at the most to be at the end of a beat at once.
const BEAT_STEPS_MAX: u32 = 5_000;

/// How many steps a frame makes at the most while it looks out for something of interest. Idle
/// time passes no quicker than real time, so that there are some tens.
const STEPS_MAX: u32 = 1_000;

/// The most engine work in a frame above real-time speed, in milliseconds. No message can be followed
/// there, so 30 frames a second are enough.
const FAST_FORWARD_WORK_MS: f64 = 26.0;

impl Inner {
    /// The speed that somebody chose, in virtual microseconds for each real millisecond.
    pub(super) fn chosen_speed(&self) -> f64 {
        SPEEDS[self.session.scene.speed].1 as f64
    }

    /// How much quicker time passes after so many real milliseconds.
    pub(super) fn gather_pace(&mut self, ms: f64) -> f64 {
        let Some(pace) = self.session.scene.slows else { return 1.0 };
        let interest = Interest::of(self.simulation().world());
        let pace = pace.after(ms, self.chosen_speed(), interest);
        self.session.scene.slows = Some(pace);
        pace.factor()
    }

    /// Lets the world go on to a time, or to the scene's pause if that comes first.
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

    /// Lets the world go on to a time. While time passes quicker than was chosen, it stops where
    /// something of interest begins: the next frame shows that at the chosen speed.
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

    /// Lets time pass until something worth a mark has happened. In a story, that is its next step.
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

    /// Stops time once the beat is over.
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

    /// Ends a frame before its time.
    fn rest_here(&mut self) {
        self.session.scene.remainder = 0.0;
        let now = self.simulation().world().now();
        self.run_until(now, WORK_MS);
    }

    /// The speed and its reason, if it follows interest.
    pub(super) fn pace_in_words(&self) -> Option<Rc<str>> {
        let pace = self.session.scene.slows?;
        let interest = Interest::of(self.simulation().world());
        Some(words(self.chosen_speed(), pace, interest).into())
    }
}
