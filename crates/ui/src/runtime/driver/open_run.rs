//! Opens runs from links, files and scripts: advances a [`Load`] between the browser's tasks.

use super::{Driver, Runtime, reload};
use crate::features::sidebar::banner::Banner;
use crate::features::sidebar::imported_run::Origin;
use crate::input::{Fragment, LinkOptions};
use crate::model::selection::Selection;
use crate::platform::address::{Destination, LinkTarget};
use crate::platform::{browser, crash_journal};
use crate::runtime::session::{Load, LoadTicket, OpenMode, SessionError};
use crate::sim::run::InitialView;
use crate::sim::{Replay, Run, RunError};
use gloo_timers::future::TimeoutFuture;
use raftbank_text::sentence;
use wasm_bindgen_futures::spawn_local;

const STEPS_PER_CLOCK_CHECK: u64 = 500;

/// The engine's time budget between two yields to the browser.
const SLICE_MS: f64 = 12.0;

#[derive(Debug, Default)]
pub(super) struct Opening {
    /// The latest replay, and the fraction of it that is done.
    progress: Option<(LoadTicket, f64)>,
}

/// Opens the run that the page was loaded for: one saved after a panic, the one in the address, or
/// the one shown before a reload.
pub fn open_initial_run(runtime: &Runtime) {
    let address = browser::address();
    let is_reload = browser::was_visited() && reload::has_saved_screen();
    let has_solution = LinkOptions::find(&address).solution.is_some();
    match crash_journal::take_saved_run() {
        Some(run) => open_run(runtime, &run, OpenMode::Import(Origin::Bug), |_| {}),
        None => match (LinkTarget::of(&address), Destination::of(&address)) {
            // A reload resumes the lesson at the same step.
            (Some(LinkTarget::Lesson(_)), _) if is_reload && !has_solution => {
                reload::restore(runtime);
            }
            (Some(_), _) => {
                runtime.with(|driver| driver.open_address(runtime));
            }
            (None, Destination::Learn) => {}
            (None, Destination::Compare(pairs))
                if !is_reload || Fragment::new(&pairs).has("example") =>
            {
                runtime.with(|driver| {
                    driver.compare_address(&address);
                    driver.refresh();
                });
            }
            (None, _) => reload::restore(runtime),
        },
    }
}

/// Replays a run in slices, then shows it paused. The work starts in a separate task, so a command
/// handler may call this while it borrows the driver.
pub fn open_run(
    runtime: &Runtime,
    text: &str,
    mode: OpenMode,
    done: impl FnOnce(Result<(), SessionError>) + 'static,
) {
    let (runtime, run) = (runtime.clone(), Run::from_json(text));
    spawn_local(async move {
        let load = runtime.with(|driver| {
            driver.cancel_loading();
            driver.session.load(run?, mode)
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

/// Replays a run to its end and shows it, unless the load is cancelled meanwhile.
pub(super) async fn complete(runtime: &Runtime, mut load: Load) -> Result<(), SessionError> {
    let ticket = load.ticket();
    let report = |part| runtime.with(|driver| driver.report_opening(ticket, part)) == Some(true);
    let replayed = in_slices(|| load.advance(), report).await;
    if runtime.with(|driver| driver.end_opening(ticket)) != Some(true) {
        return Err(SessionError::Cancelled);
    }
    replayed.inspect_err(|error| report_open_error(runtime, sentence(&error.to_string())))?;
    let shown = runtime.with(|driver| {
        driver.screen.notice = None;
        let shown = driver.switch(|session| session.show_loaded(load));
        driver.refresh();
        shown
    });
    match shown.unwrap_or(Err(SessionError::Cancelled))? {
        Some(switch) => runtime.end_of_switch(switch).await,
        None => Ok(()),
    }
}

/// Replays a run to its end, unless it is cancelled.
pub(super) async fn finish(
    mut replay: Replay,
    report: impl Fn(f64) -> bool,
) -> Result<Replay, SessionError> {
    let advance = || Ok((!replay.advance(STEPS_PER_CLOCK_CHECK)?).then(|| replay.progress()));
    in_slices(advance, report).await?;
    Ok(replay)
}

/// Works in slices, and yields to the browser between them. `advance` does some work and returns
/// the fraction done, or `None` at the end. `report` receives that fraction, and returns false to
/// cancel.
pub(super) async fn in_slices(
    mut advance: impl FnMut() -> Result<Option<f64>, RunError>,
    report: impl Fn(f64) -> bool,
) -> Result<(), SessionError> {
    loop {
        let end = browser::clock_ms() + SLICE_MS;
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
    /// Cancels whatever is loading, and returns the ticket for the next load.
    pub(super) fn begin_opening(&mut self) -> LoadTicket {
        self.lessons.loading = None;
        self.session.begin_load()
    }

    /// Returns the fraction of a replay that is done, while one is under way.
    pub(super) fn opening_progress(&self) -> Option<f64> {
        let (ticket, fraction) = self.opening.progress?;
        self.session.is_wanted(ticket).then_some(fraction)
    }

    /// Shows a replay's progress. Returns false if the replay was cancelled.
    fn report_opening(&mut self, ticket: LoadTicket, progress: f64) -> bool {
        if !self.session.is_wanted(ticket) {
            return false;
        }
        self.opening.progress = Some((ticket, progress));
        self.refresh_progress();
        true
    }

    /// Ends a replay, and returns whether its result is still wanted.
    fn end_opening(&mut self, ticket: LoadTicket) -> bool {
        let is_wanted = self.session.is_wanted(ticket);
        if is_wanted {
            self.opening.progress = None;
        }
        is_wanted
    }

    pub(super) fn cancel_loading(&mut self) {
        self.begin_opening();
    }

    /// Returns the current selection, speed and caption, as the initial view of an exported run.
    pub(super) fn initial_view(&self) -> InitialView {
        let chosen = match self.screen.state.look.selection {
            Some(Selection::Server(server)) => Some(server),
            _ => None,
        };
        let caption =
            self.session.run.imported.as_ref().and_then(|imported| imported.caption.as_ref());
        let caption = caption.map(ToString::to_string);
        InitialView { from: None, chosen, speed: self.session.run.speed.us_per_ms(), caption }
    }

    /// Returns the current run as it is exported, without a seal.
    pub(super) fn run_for_export(&self) -> Run {
        let name = self.session.run.imported.as_ref().and_then(|imported| imported.name.as_ref());
        Run {
            name: name.map(ToString::to_string),
            look: self.initial_view(),
            ..self.tip().to_run()
        }
    }
}

pub(super) fn report_open_error(runtime: &Runtime, why: String) {
    runtime.with(|driver| {
        driver.uncover_banners();
        // Replace the previous error, which may be about the same link.
        driver
            .session
            .run
            .sticky_banners
            .pop_if(|banner| matches!(banner, Banner::NotOpened { .. }));
        driver.session.run.sticky_banners.push(Banner::NotOpened { why });
        driver.refresh();
    });
}
