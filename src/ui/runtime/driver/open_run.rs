//! Opens runs from links, files and scripts.
//!
//! A run is replayed to its end before anything on the page changes. If its seal (the replay
//! checksum) does not match, or it cannot be replayed exactly, the closest replay is shown with a
//! warning. Opening another run meanwhile cancels the first.

use super::{Inner, Runtime, reload};
use crate::base::verdict::Verdict;
use crate::input::LinkOptions;
use crate::sim::history::History;
use crate::sim::run::{Finding, InitialView};
use crate::sim::{Replay, Run, RunError, Simulation, Stamped};
use crate::ui::features::sidebar::banner::Banner;
use crate::ui::features::sidebar::imported_run::{ImportedRun, Origin, warning};
use crate::ui::features::timeline::{SPEEDS, nearest_speed};
use crate::ui::model::selection::Selection;
use crate::ui::platform::address::{Destination, Wanted};
use crate::ui::platform::{browser, crash_journal};
use crate::ui::runtime::session::{LoadTicket, Script};
use crate::ui::text::words::sentence;
use gloo_timers::future::TimeoutFuture;
use wasm_bindgen_futures::spawn_local;

const STEPS_A_LOOK: u64 = 500;

/// The engine's time budget between two yields to the browser.
const SLICE_MS: f64 = 12.0;

/// The relation of a newly opened run to the current one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keep {
    /// It replaces the current run, and must replay exactly.
    InItsPlace,
    /// It is shown from memory, while the user's own bank is suspended.
    AsGuest(Origin),
    /// It is the current run with other rules, and replaces it. Its actions are applied at the same
    /// times, where they are still possible.
    WithOtherRules,
}

#[derive(Debug, Default)]
pub(super) struct Opening {
    /// The fraction of the run that has been replayed.
    pub(super) progress: Option<f64>,
}

/// A reason why a replay did not finish.
pub(super) enum Ended {
    Overtaken,
    Wrong(RunError),
}

impl From<RunError> for Ended {
    fn from(error: RunError) -> Self {
        Self::Wrong(error)
    }
}

/// A run that has been replayed, ready to be shown.
struct Arrived {
    history: History,
    /// The actions after the moment at which the run opens, to be applied during playback.
    to_come: Vec<Stamped>,
    name: Option<String>,
    look: InitialView,
    /// The reason why the replay differs from the original run.
    warning: Option<String>,
    /// A note that an older engine recorded the run, if there is no warning.
    note: Option<String>,
}

/// Opens the run that the page was loaded for: one saved after a panic, the one in the address, or
/// the one shown before a reload.
pub fn open_what_is_asked_for(runtime: &Runtime) {
    let address = browser::address();
    let is_reload = browser::was_visited() && reload::has_left();
    let has_solution = LinkOptions::find(&address).solution.is_some();
    match crash_journal::take_kept() {
        Some(run) => open_run(runtime, &run, Keep::AsGuest(Origin::Bug), |_| {}),
        None => match (Wanted::of(&address), Destination::of(&address)) {
            // A reload resumes the lesson at the same step.
            (Some(Wanted::Lesson(_)), _) if is_reload && !has_solution => {
                reload::take_up(runtime);
            }
            (Some(_), _) => {
                runtime.with(|inner| inner.open_address(runtime));
            }
            (None, Destination::Learn) => {}
            (None, _) => reload::take_up(runtime),
        },
    }
}

/// Replays a run in slices, then shows it paused. The work starts in a separate task, so a command
/// handler may call this while it borrows the driver.
pub fn open_run(
    runtime: &Runtime,
    text: &str,
    keep: Keep,
    done: impl FnOnce(Result<(), String>) + 'static,
) {
    open(runtime, Run::from_json(text), keep, done);
}

pub fn open(
    runtime: &Runtime,
    run: Result<Run, RunError>,
    keep: Keep,
    done: impl FnOnce(Result<(), String>) + 'static,
) {
    let runtime = runtime.clone();
    spawn_local(async move {
        let Some(ticket) = runtime.with(Inner::begin_opening) else { return };
        let arrived = match run {
            Ok(run) => arrive(&runtime, run, keep, ticket).await,
            Err(error) => Err(error.into()),
        };
        let is_wanted = runtime.with(|inner| inner.end_opening(ticket)) == Some(true);
        match if is_wanted { arrived } else { Err(Ended::Overtaken) } {
            Ok(arrived) => {
                runtime.with(|inner| inner.welcome(arrived, keep));
                done(Ok(()));
            }
            Err(Ended::Overtaken) => done(Err("another run was opened meanwhile".to_owned())),
            Err(Ended::Wrong(error)) => {
                complain(&runtime, sentence(&error.to_string()));
                done(Err(error.to_string()));
            }
        }
    });
}

/// Replays a run to its end, and then again to the moment at which it opens.
async fn arrive(
    runtime: &Runtime,
    run: Run,
    keep: Keep,
    ticket: LoadTicket,
) -> Result<Arrived, Ended> {
    let noted = |part| runtime.with(|inner| inner.note_opening(ticket, part)) == Some(true);
    let (name, look) = (run.name.clone(), run.look.clone());
    if keep == Keep::WithOtherRules {
        let replayed = finish(run.replay()?.by_times(), noted).await?;
        let history = remember(&replayed.into_simulation(), noted).await?;
        return Ok(Arrived { history, to_come: Vec::new(), name, look, warning: None, note: None });
    }
    let replayed = match finish(run.clone().open()?, noted).await {
        Err(Ended::Wrong(RunError::Stamps | RunError::Action(..))) if keep != Keep::InItsPlace => {
            finish(run.clone().replay_sealing()?.by_times(), noted).await?
        }
        other => other?,
    };
    let finding = replayed.finding();
    let as_it_was = !matches!(finding, Finding::Differs { .. });
    let (warning, note) = match replayed.verdict() {
        Verdict::Broken => (warning(&finding), None),
        _ if as_it_was => (None, replayed.engine_note()),
        _ => (replayed.engine_note(), None),
    };
    let (mut end, mut to_come) = (replayed.into_simulation(), Vec::new());
    if let Some(from) = look.from.filter(|_| as_it_was) {
        let (before, rest) = end.to_run().split_at(from);
        // If the opening moment does not fit the run, show the end.
        match finish(before.replay()?, noted).await {
            Ok(begun) => (end, to_come) = (begun.into_simulation(), rest),
            Err(Ended::Wrong(_)) => {}
            Err(overtaken) => return Err(overtaken),
        }
    }
    Ok(Arrived { history: remember(&end, noted).await?, to_come, name, look, warning, note })
}

/// Replays a finished run once more, to record the history that time travel needs.
async fn remember(end: &Simulation, noted: impl Fn(f64) -> bool) -> Result<History, Ended> {
    let mut replay = History::replay(end.to_run())?;
    in_portions(|| Ok((!replay.advance(STEPS_A_LOOK)?).then_some(1.0)), noted).await?;
    Ok(replay.into_history())
}

/// Replays a run to its end, unless it is cancelled.
pub(super) async fn finish(
    mut replay: Replay,
    noted: impl Fn(f64) -> bool,
) -> Result<Replay, Ended> {
    let advance = || Ok((!replay.advance(STEPS_A_LOOK)?).then(|| replay.progress()));
    in_portions(advance, noted).await?;
    Ok(replay)
}

/// Works in slices, and yields to the browser between them. `advance` does some work and returns
/// the fraction done, or `None` at the end. `report` receives that fraction, and returns false to
/// cancel.
pub(super) async fn in_portions(
    mut advance: impl FnMut() -> Result<Option<f64>, RunError>,
    noted: impl Fn(f64) -> bool,
) -> Result<(), Ended> {
    loop {
        let end = browser::clock_ms() + SLICE_MS;
        let mut done = 0.0;
        while browser::clock_ms() < end {
            match advance()? {
                Some(part) => done = part,
                None => return Ok(()),
            }
        }
        if !noted(done) {
            return Err(Ended::Overtaken);
        }
        TimeoutFuture::new(0).await;
    }
}

impl Inner {
    /// Cancels whatever is loading, and returns the ticket for the next load.
    pub(super) fn begin_opening(&mut self) -> LoadTicket {
        self.opening.progress = None;
        self.stories.on_its_way = None;
        self.session.begin_load()
    }

    /// Shows a replay's progress. Returns false if the replay was cancelled.
    fn note_opening(&mut self, ticket: LoadTicket, progress: f64) -> bool {
        if !self.session.is_wanted(ticket) {
            return false;
        }
        self.opening.progress = Some(progress);
        self.show_how_far();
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

    pub(super) fn abandon(&mut self) {
        self.begin_opening();
    }

    fn welcome(&mut self, arrived: Arrived, keep: Keep) {
        let Arrived { history, to_come, name, look, warning, note } = arrived;
        self.screen.notice = note.map(Into::into);
        match keep {
            Keep::AsGuest(origin) => {
                let caption = look.caption.map(Into::into);
                let warning = warning.map(Into::into);
                let is_shared = matches!(origin, Origin::Link | Origin::File);
                let cover_until = is_shared.then(|| history.tip().world().turn());
                let name = name.map(Into::into);
                self.invite(history, ImportedRun { origin, name, caption, warning, cover_until });
            }
            Keep::WithOtherRules => {
                let playing = self.session.scene.playing;
                self.switch(|session| session.replace(history));
                self.play(playing);
                return self.refresh();
            }
            Keep::InItsPlace => {
                self.switch(|session| session.replace(history));
                if let Some(warning) = warning {
                    self.screen.notice = Some(warning.into());
                }
            }
        }
        self.session.scene.script = Script::of(to_come);
        self.session.scene.script.branch = Some(self.session.scene.branches.viewed().id());
        self.screen.watch.look.selection = look.chosen.map(Selection::Server);
        if let Some(speed) = look.speed {
            self.session.scene.speed = nearest_speed(speed);
        }
        self.play(false);
        self.refresh();
    }

    /// Returns the current selection, speed and caption, as the initial view of an exported run.
    pub(super) fn look(&self) -> InitialView {
        let chosen = match self.screen.watch.look.selection {
            Some(Selection::Server(server)) => Some(server),
            _ => None,
        };
        let caption = self.session.scene.guest.as_ref().and_then(|guest| guest.caption.as_ref());
        let caption = caption.map(ToString::to_string);
        InitialView { from: None, chosen, speed: Some(SPEEDS[self.session.scene.speed].1), caption }
    }

    /// Returns the current run as it is exported, without a seal.
    pub(super) fn to_share(&self) -> Run {
        let name = self.session.scene.guest.as_ref().and_then(|guest| guest.name.as_ref());
        Run { name: name.map(ToString::to_string), look: self.look(), ..self.tip().to_run() }
    }
}

pub(super) fn complain(runtime: &Runtime, why: String) {
    runtime.with(|inner| {
        inner.screen.teller.receipt = None;
        // Replace the previous error, which may be about the same link.
        inner.session.scene.lasting.pop_if(|banner| matches!(banner, Banner::NotOpened { .. }));
        inner.session.scene.lasting.push(Banner::NotOpened { why });
        inner.refresh();
    });
}
