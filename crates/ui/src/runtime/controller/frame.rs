//! The work of one animation frame: loading, seeking, and advancing virtual time.
//!
//! During playback, each frame advances the simulation by the elapsed real time multiplied by the
//! speed, within a work budget. A late frame, from a background tab or a busy engine, counts as a
//! short one, so the simulation falls behind real time and never jumps. While nothing moves, no
//! frames are needed: the run is paused, a panel holds the clock, or an idle bank rests (see
//! `clock`).

use super::{Controller, Effect};
use crate::model::render_schedule::BLOCKING_MS;
use raftbank_bank::base::Time;

/// The engine's time budget per frame.
pub(super) const WORK_MS: f64 = 8.0;

/// The same above real-time speed, where nobody can follow a message. The longer a frame is, the more
/// blocks a snapshot replaces before they are stored. But a press must be answered in about this time.
pub(crate) const TOP_SPEED_WORK_MS: f64 = 100.0;

/// The cap on the real time that one frame counts for.
const FRAME_MS_MAX: f64 = 100.0;

pub(super) const STEPS_PER_CLOCK_CHECK: u32 = 16;

impl Controller {
    /// Whether anything moves, loads or waits to be drawn.
    pub(crate) fn needs_frame(&self) -> bool {
        let (run, screen) = (&self.session.run, &self.screen);
        let time_passes = self.is_advancing() || run.script.is_skipping();
        // A forgery is a tampered chain that is being mined again.
        let is_at_work = run.seeking.is_some() || run.forgery.is_some() || self.is_loading();
        time_passes
            || is_at_work
            || self.is_comparison_behind()
            || screen.needs_paint
            || screen.schedule.is_due()
            || self.plan_deadline_ms().is_some()
    }

    /// Does the work of the frame at real time `at`, in milliseconds. Returns whether the engine is
    /// loading or running as fast as it can, in which case most frames should draw nothing.
    pub(crate) fn advance_frame(&mut self, at: f64) -> bool {
        // A paint is due after the whole page was drawn, which has used up most of this frame.
        let has_drawn = std::mem::take(&mut self.screen.needs_paint);
        let fast_work_ms = if has_drawn { WORK_MS } else { TOP_SPEED_WORK_MS };
        let real_ms = at - self.clock.last_frame.replace(at).unwrap_or(at);
        let counted_ms = real_ms.clamp(0.0, FRAME_MS_MAX);
        let was_advancing = self.is_advancing();
        let was_rushing = self.session.run.script.is_skipping();

        if !has_drawn {
            self.continue_loading(BLOCKING_MS);
        }

        // Only one of these may move the moment that is shown.
        let mut is_at_top_speed = false;
        if self.session.run.seeking.is_some() {
            self.continue_seek(WORK_MS);
        } else if self.session.run.script.is_skipping() {
            self.fast_forward(WORK_MS);
        } else if was_advancing && !self.session.is_switching() {
            is_at_top_speed =
                self.play_frame(counted_ms, real_ms, fast_work_ms) || self.lessons.api_runs > 0;
            self.pause_at_event();
            self.clock.rest.pass(counted_ms);
        }
        self.continue_mining();
        self.advance_comparison();
        self.sync_clock();

        // If the clock has just stopped, or a skip to the end of a lesson's step has ended, no
        // later frame would show that.
        let has_rushed = was_rushing && !self.session.run.script.is_skipping();
        if (was_advancing || has_rushed) && !self.is_advancing() {
            self.screen.schedule.request_full_refresh();
        }
        if self.plan_deadline_ms().is_some_and(|due_ms| due_ms <= self.platform.clock_ms()) {
            self.screen.schedule.request_full_refresh();
        }
        is_at_top_speed && self.is_advancing() || self.is_loading()
    }

    /// Advances the simulation towards `target` for at most `work_ms`. Returns whether it got
    /// there.
    pub(crate) fn run_until(&mut self, target: Time, work_ms: f64) -> bool {
        if self.session.is_switching() {
            return false;
        }
        self.platform.begin_batch();
        let is_done = self.step_until(target, work_ms);
        // The servers' writes were collected during the steps. If they cannot be stored, saving
        // ends.
        if let Some(reason) = self.platform.end_batch() {
            self.session.stop_saving(reason);
            self.effects.push_back(Effect::Refresh);
        }
        is_done
    }

    fn step_until(&mut self, target: Time, work_ms: f64) -> bool {
        let end = self.platform.clock_ms() + work_ms;
        loop {
            for _ in 0..STEPS_PER_CLOCK_CHECK {
                if !self.step_by(target) {
                    self.idle_until(target);
                    self.platform.record_progress(self.tip());
                    // Nothing more is due. A branch that is shown beside this one must reach the
                    // same time.
                    return self.advance_compared(end);
                }
            }
            self.platform.record_progress(self.tip());
            if self.platform.clock_ms() >= end {
                return false;
            }
        }
    }
}
