//! Holds the picture back until the journal has flushed what it shows, so that a payment that is drawn
//! as committed survives a killed browser.
//!
//! The page reaches the screen in two ways: the diagram is painted, or a `PageModel` is published.
//! Both ask [`Driver::postpone`] first, whatever has moved the bank. The clock then stops until the
//! drawing is done, or else the journal would never catch up. Commands are still executed. The next
//! frame makes up for the wait, as it does for any late frame.
//!
//! If the journal stalls or is missing, nothing waits, and the top bar says so in place of *Saved*.

use super::{Driver, Runtime, storage};
use crate::features::banks::Durability;
use gloo_timers::future::TimeoutFuture;

/// The interval at which a script's promise looks for the end of the wait.
const POLL_INTERVAL_MS: u32 = 4;

/// A drawing that can wait for the journal.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Drawing {
    /// The part of the page that is due in the animation frame at this time.
    Frame(f64),
    Page,
}

impl Driver {
    /// Returns whether a drawing has to wait, and if so remembers it.
    pub(super) fn postpone(&mut self, drawing: Drawing) -> bool {
        let must_wait = self.must_wait();
        if must_wait && self.postponed != Some(Drawing::Page) {
            self.postponed = Some(drawing);
        }
        must_wait
    }

    /// Does the drawing that has waited, if it may be done now, and keeps the top bar's status true.
    pub(super) fn draw_postponed(&mut self) {
        if self.must_wait() {
            return;
        }
        match self.postponed.take() {
            Some(Drawing::Frame(at)) => self.show_frame(at),
            Some(Drawing::Page) => self.redraw(),
            None => {}
        }
        if self.shown.as_ref().is_some_and(|page| page.status != self.controller.save_status()) {
            self.refresh();
        }
    }

    /// Returns whether the saved bank is, or within a flush will be, drawn with the status *Saved*.
    pub(crate) fn says_saved(&self) -> bool {
        self.controller.session.status().is_saved()
            && matches!(storage::durability(), Durability::Flushed | Durability::Flushing)
    }

    fn must_wait(&self) -> bool {
        // The browser prints what is there when its event has been handled.
        storage::durability() == Durability::Flushing && !self.controller.screen.is_printing
    }
}

impl Runtime {
    /// Waits until no drawing is postponed.
    pub(super) async fn wait_until_drawn(&self) {
        while self.with(|driver| driver.postponed.is_some()) == Some(true) {
            TimeoutFuture::new(POLL_INTERVAL_MS).await;
        }
    }
}
