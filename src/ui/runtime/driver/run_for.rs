//! Advances or rewinds virtual time on request, for `window.raftbank.run` and `seek`.

use super::{Inner, Runtime};
use crate::base::{Span, Time};
use crate::sim::history::Moment;
use crate::ui::platform::browser;
use gloo_timers::future::TimeoutFuture;

/// The engine's time budget between two yields to the browser.
const SLICE_MS: f64 = 12.0;

/// The interval between refreshes of the page. A refresh takes longer than a slice, and the caller
/// wants to reach the end quickly.
const GLANCE_MS: f64 = 250.0;

impl Runtime {
    /// Waits for a seek in progress to finish, and returns the time that is shown then.
    async fn arrive(&self) -> Option<Time> {
        while self.with(|inner| inner.go_on_seeking(SLICE_MS)) == Some(false) {
            TimeoutFuture::new(0).await;
        }
        self.with(|inner| inner.simulation().world().now())
    }

    /// Seeks to a past moment, and resolves when it is shown.
    pub async fn seek_to(&self, time: Time) {
        self.with(|inner| inner.start_seek(Moment::Time(time)));
        self.arrive().await;
        self.with(|inner| {
            inner.refresh();
            inner.screen.owes_paint = true;
        });
        let_the_browser_draw().await;
    }

    /// Advances virtual time by `span` as fast as possible. Playback is not paused.
    pub async fn run_for(&self, span: Span) {
        let Some(target) = self.arrive().await.map(|now| now + span) else { return };
        self.with(|inner| {
            inner.stories.hurried += 1;
            let _ = inner.go_on();
        });
        let mut shown = browser::clock_ms();
        while self.with(|inner| inner.run_until(target, SLICE_MS)) == Some(false) {
            if browser::clock_ms() - shown >= GLANCE_MS {
                shown = browser::clock_ms();
                self.with(Inner::refresh);
            }
            TimeoutFuture::new(0).await;
        }
        self.with(|inner| {
            inner.stories.hurried -= 1;
            inner.refresh();
            inner.screen.owes_paint = true;
        });
        let_the_browser_draw().await;
    }
}

/// Yields to the browser. Yew defers the rest of a slow render to a later task, so a script that
/// calls in a loop without yielding would keep the page from being drawn.
async fn let_the_browser_draw() {
    TimeoutFuture::new(0).await;
}
