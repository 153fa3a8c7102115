//! Advances or rewinds virtual time on request, for `window.raftbank.run` and `seek`.

use super::{Driver, Runtime};
use crate::model::render_schedule::FRAME_MS;
use crate::runtime::controller::TOP_SPEED_WORK_MS;
use gloo_timers::future::TimeoutFuture;
use raftbank_bank::base::{Span, Time};
use raftbank_sim::sim::history::Moment;

impl Runtime {
    /// Waits for a seek or a change of bank to finish, and returns the time that is shown then.
    async fn wait_for_seek(&self) -> Option<Time> {
        let is_done = |driver: &mut Driver| {
            !driver.controller.session.is_switching()
                && driver.controller.continue_seek(TOP_SPEED_WORK_MS)
        };
        while self.with(is_done) == Some(false) {
            TimeoutFuture::new(0).await;
        }
        self.with(|driver| driver.controller.simulation().world().now())
    }

    /// Seeks to a past moment, and resolves when it is shown. Showing the past stops the clock only
    /// until an action starts a branch there. The run is therefore also paused, so that such a
    /// branch moves only when the script says so.
    pub(crate) async fn seek_to(&self, time: Time) {
        self.with(|driver| {
            driver.controller.play(false);
            driver.controller.start_seek(Moment::Time(time));
        });
        self.wait_for_seek().await;
        self.with(Driver::redraw);
        self.yield_to_browser().await;
    }

    /// Advances virtual time by `span` as fast as possible. Playback is not paused.
    pub(crate) async fn run_for(&self, span: Span) {
        let Some(target) = self.wait_for_seek().await.map(|now| now + span) else { return };
        self.with(|driver| {
            driver.controller.lessons.api_runs += 1;
            let _ = driver.controller.resume_lesson();
        });
        while self.with(|driver| driver.controller.run_until(target, TOP_SPEED_WORK_MS))
            == Some(false)
        {
            let has_refreshed = self.with(Driver::show_progress) == Some(true);
            self.yield_to_browser().await;
            if has_refreshed {
                TimeoutFuture::new(FRAME_MS).await;
            }
        }
        self.with(|driver| {
            driver.controller.lessons.api_runs -= 1;
            // While the run stays at this turn (its count of steps and actions), the timeline does
            // not ask the user to press Play.
            driver.controller.clock.api_turn = Some(driver.controller.simulation().world().turn());
            driver.redraw();
        });
        self.yield_to_browser().await;
    }

    /// Lets the page be drawn. That waits for the journal, and Yew defers the rest of a slow render to
    /// a later task, so a script that calls in a loop without yielding would keep it from being drawn.
    async fn yield_to_browser(&self) {
        TimeoutFuture::new(0).await;
        self.wait_until_drawn().await;
    }
}
