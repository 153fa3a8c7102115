//! Continues the controller's load with a timer while no animation frames come, as in a hidden tab.

use super::{Driver, Runtime};
use crate::model::render_schedule::{BLOCKING_MS, FRAME_MS};
use crate::platform::browser;
use crate::runtime::session::{OpenMode, SessionError};
use gloo_timers::callback::Timeout;
use gloo_timers::future::TimeoutFuture;
use raftbank_sim::sim::RunError;

/// The time for which a load waits for an animation frame.
const FRAME_WAIT_MS: u32 = 2 * FRAME_MS;

impl Driver {
    /// Sets the timer for the next slice, if something is loading. A frame withdraws it.
    pub(super) fn request_load(&mut self, runtime: &Runtime) {
        if self.load_timer.is_some() || !self.controller.is_loading() {
            return;
        }
        let runtime = runtime.clone();
        self.load_timer = Some(Timeout::new(FRAME_WAIT_MS, move || {
            runtime.with(|driver| driver.continue_loading(&runtime));
        }));
    }

    fn continue_loading(&mut self, runtime: &Runtime) {
        self.load_timer = None;
        self.controller.continue_loading(BLOCKING_MS);
        if self.controller.is_loading() {
            self.show_progress();
        } else {
            self.sync_sharing(runtime);
            self.redraw();
        }
    }
}

impl Runtime {
    /// Opens a run's JSON as the next bank, and resolves when that is shown.
    pub(crate) async fn load_run(&self, json: &str) -> Result<(), SessionError> {
        let ticket = self.update(|controller| controller.open_run(json, OpenMode::Successor, None));
        let ticket = ticket.ok_or(SessionError::Cancelled)?;
        match self.poll(|controller| controller.load_outcome(ticket)).await?? {
            Some(switch) => self.end_of_switch(switch).await,
            None => Ok(()),
        }
    }
}

/// Works in slices, and yields to the browser between them. `advance` does some work and returns
/// the fraction done, or `None` at the end. `report` receives that fraction, and returns false to
/// cancel.
pub(super) async fn in_slices(
    mut advance: impl FnMut() -> Result<Option<f64>, RunError>,
    report: impl Fn(f64) -> bool,
) -> Result<(), SessionError> {
    loop {
        let end = browser::clock_ms() + BLOCKING_MS;
        let mut done = 0.0;
        while browser::clock_ms() < end {
            match advance()? {
                Some(part) => done = part,
                None => return Ok(()),
            }
        }
        if !report(done) {
            return Err(SessionError::Cancelled);
        }
        TimeoutFuture::new(0).await;
    }
}
