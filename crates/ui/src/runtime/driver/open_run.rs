//! Opens runs from links, files and scripts: advances a [`Load`] between the browser's tasks.

use super::{Driver, Runtime};
use crate::features::sidebar::imported_run::Origin;
use crate::model::command::{Command, CompareCommand};
use crate::model::render_schedule::BLOCKING_MS;
use crate::platform::browser;
use crate::runtime::session::{Load, LoadTicket, OpenMode, SessionError};
use gloo_timers::future::TimeoutFuture;
use raftbank_nakamoto::Settings;
use raftbank_sim::sim::{Run, RunError};
use raftbank_text::sentence;
use wasm_bindgen_futures::spawn_local;

/// Replays a run in slices, then shows it paused. The work starts in a separate task, so a command
/// handler may call this while it borrows the driver.
pub(crate) fn open_run(
    runtime: &Runtime,
    text: &str,
    mode: OpenMode,
    done: impl FnOnce(Result<(), SessionError>) + 'static,
) {
    let (runtime, run) = (runtime.clone(), Run::from_json(text));
    spawn_local(async move {
        let load = runtime.with(|driver| {
            driver.controller.cancel_loading();
            driver.controller.session.load(run?, mode)
        });
        match load {
            Some(Ok(load)) => done(complete(&runtime, load).await),
            Some(Err(error)) => {
                report_open_error(&runtime, sentence(&error.to_string()));
                done(Err(error.into()));
            }
            None => {}
        }
    });
}

/// Opens a run's JSON. With `settings`, it is then shown in Compare, beside Bitcoin's rule.
pub(super) fn open_compared(
    runtime: &Runtime,
    run: &str,
    origin: Origin,
    settings: Option<Settings>,
) {
    let handle = runtime.clone();
    open_run(runtime, run, OpenMode::Import(origin), move |result| {
        if result.is_ok()
            && let Some(settings) = settings
        {
            handle.send(Command::Compare(CompareCommand::Settings(settings)));
        }
    });
}

/// Replays a run to its end and shows it, unless the load is cancelled meanwhile.
pub(super) async fn complete(runtime: &Runtime, mut load: Load) -> Result<(), SessionError> {
    let ticket = load.ticket();
    let report = |part| runtime.with(|driver| driver.report_opening(ticket, part)) == Some(true);
    let replayed = in_slices(|| load.advance(), report).await;
    if runtime.with(|driver| driver.end_opening(ticket)) != Some(true) {
        return Err(SessionError::Cancelled);
    }
    replayed.inspect_err(|error| report_open_error(runtime, sentence(&error.to_string())))?;
    let shown = runtime.update(|controller| {
        controller.screen.notice = None;
        controller.switch(|session| session.show_loaded(load))
    });
    match shown.unwrap_or(Err(SessionError::Cancelled))? {
        Some(switch) => runtime.end_of_switch(switch).await,
        None => Ok(()),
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

impl Driver {
    /// Shows a replay's progress. Returns false if the replay was cancelled.
    fn report_opening(&mut self, ticket: LoadTicket, progress: f64) -> bool {
        if !self.controller.session.is_wanted(ticket) {
            return false;
        }
        let is_first = self.controller.opening_progress().is_none();
        self.controller.opening = Some((ticket, progress));
        if is_first {
            self.refresh();
        } else {
            self.show_progress();
        }
        true
    }

    /// Ends a replay, and returns whether its result is still wanted.
    fn end_opening(&mut self, ticket: LoadTicket) -> bool {
        let is_wanted = self.controller.session.is_wanted(ticket);
        if is_wanted {
            self.controller.opening = None;
        }
        is_wanted
    }
}

pub(super) fn report_open_error(runtime: &Runtime, why: String) {
    runtime.update(|controller| controller.report_not_opened(why));
}
