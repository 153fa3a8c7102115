//! Runs *Find a failure* in a worker, and opens its result as an imported run.

use super::open_run::{Ended, in_portions};
use super::search_worker::Worker;
use super::{Inner, Runtime};
use crate::base::Time;
use crate::sim::Run;
use crate::sim::history::{History, Moment};
use crate::ui::features::search::{Message, Replayed, Retry, Search, Status, View, settings};
use crate::ui::features::sidebar::imported_run::{ImportedRun, Origin};
use crate::ui::features::timeline::{Clock, RunTab, nearest_speed};
use crate::ui::model::command::{SearchCommand, SearchTab, Travel};
use crate::ui::model::selection::Panel;
use crate::ui::platform::address::Display;
use crate::ui::platform::browser;
use crate::ui::platform::screen_size::ScreenSize;
use crate::ui::runtime::session::Undo;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

/// The exclusive limit of a search's first seed, which keeps seeds short enough to type.
const FIRST_SEED_END: u64 = 1_000_000_000;

/// The approximate real time that playing a result should take.
const WATCH_MS: u64 = 20_000;

pub(super) struct Session {
    search: Search,
    worker: Option<Worker>,
    /// The start time on the browser's clock. It also identifies the search.
    started_ms: f64,
    /// The tab of the result that was opened last.
    tab: SearchTab,
}

impl Inner {
    pub(super) fn search_command(&mut self, command: SearchCommand, runtime: &Runtime) {
        match command {
            SearchCommand::Start => self.start_search(runtime),
            SearchCommand::Close => {
                if self.shown_replay().is_some() {
                    self.go_home();
                }
                self.search = None;
            }
            SearchCommand::Open(tab) => self.open_search_tab(tab),
            SearchCommand::Watch => {
                self.start_seek(Moment::Time(Time::ZERO));
                self.play(true);
            }
        }
    }

    fn start_search(&mut self, runtime: &Runtime) {
        // A result has settings that the search simplified, so a repeat uses the original ones.
        let is_repeated = self.shown_replay().is_some();
        let config = match self.search.take().filter(|_| is_repeated) {
            Some(before) => {
                self.open_search_tab(SearchTab::Own);
                before.search.config
            }
            None => settings(self.simulation().world()),
        };
        self.play(false);
        self.make_room_for_search();
        let mut search = Search::new(config, browser::random() % FIRST_SEED_END);
        let runtime = runtime.clone();
        let worker = Worker::start(&search.request(), move |message| {
            runtime.with(|inner| inner.receive(message, &runtime));
        });
        if worker.is_none() {
            search.status = Status::NoWorker;
        }
        self.screen.said = search.view().says.into();
        let started_ms = browser::clock_ms();
        self.search = Some(Session { search, worker, started_ms, tab: SearchTab::Failure });
    }

    /// Closes whatever would hide the search in the sidebar.
    fn make_room_for_search(&mut self) {
        if self.screen.display == Display::Lecture {
            self.show_as(Display::Page);
        }
        self.travel(Travel::Compare(None));
        self.select(None);
        self.screen.watch.look.workspace &= self.screen.watch.form != ScreenSize::Narrow;
    }

    fn receive(&mut self, message: Message, runtime: &Runtime) {
        let Some(session) = &mut self.search else { return };
        match message {
            Message::Status(status) => self.set_search_status(status),
            Message::Found(seed, actions_before, run) => {
                session.worker = None;
                let (runtime, started_ms) = (runtime.clone(), session.started_ms);
                spawn_local(async move {
                    let is_wanted = || {
                        let started = runtime.with(|it| Some(it.search.as_ref()?.started_ms));
                        started.flatten() == Some(started_ms)
                    };
                    let replayed = replay(&run, &is_wanted).await;
                    if is_wanted() {
                        runtime.with(|inner| inner.finish_search(seed, actions_before, replayed));
                    }
                });
            }
        }
    }

    fn set_search_status(&mut self, status: Status) {
        let Some(Session { search, worker, started_ms, .. }) = &mut self.search else { return };
        (search.status, search.elapsed_ms) = (status, browser::clock_ms() - *started_ms);
        if search.status.is_running() {
            return self.show_how_far();
        }
        *worker = None;
        self.screen.said = search.view().says.into();
        self.refresh();
    }

    fn finish_search(&mut self, seed: u64, actions_before: usize, replayed: Replays) {
        match (replayed, &mut self.search) {
            (Ok((found, retry)), Some(session)) => {
                session.search.finish(seed, actions_before, found, retry);
                self.open_search_tab(SearchTab::Failure);
                self.screen.owes_paint = true;
                self.refresh();
            }
            (Err(Ended::Wrong(error)), _) => self.set_search_status(Status::Bug(error.to_string())),
            _ => {}
        }
    }

    /// Shows the user's own run, or an unmodified result, paused at its end.
    fn open_search_tab(&mut self, tab: SearchTab) {
        if tab == SearchTab::Own {
            self.go_home();
            // A tab leads back, so there is nothing to undo.
            self.session.undo.take_if(|undo| matches!(undo, Undo::Left(_)));
            return;
        }
        let Some(session) = &mut self.search else { return };
        let Some(replayed) = session.search.failure.as_mut().and_then(|it| it.open(tab)) else {
            return;
        };
        let (history, says) = (replayed.history.clone(), replayed.view.says.as_str().into());
        let (origin, name) = (Origin::Search, Some(replayed.name.into()));
        session.tab = tab;
        let end = history.tip().world().now();
        self.invite(
            history,
            ImportedRun { origin, name, caption: None, warning: None, cover_until: None },
        );
        (self.session.scene.speed, self.session.scene.pauses_at) =
            (nearest_speed(end.0 / WATCH_MS), Some(end));
        self.play(false);
        self.screen.watch.look.panel.take_if(|panel| *panel != Panel::Learn);
        (self.screen.heard, self.screen.said) = (self.simulation().trace().last_id(), says);
    }

    /// Cancels a search that has no result yet, because another run is shown.
    pub(super) fn cancel_search(&mut self) {
        self.search.take_if(|session| session.search.failure.is_none());
    }

    fn shows_search_result(&self) -> bool {
        self.session.scene.guest.as_ref().is_some_and(|guest| guest.origin == Origin::Search)
    }

    /// Returns the result that is shown, unless the user has since changed its run.
    fn shown_replay(&self) -> Option<&Replayed> {
        let session = self.search.as_ref().filter(|_| self.shows_search_result())?;
        let replayed = session.search.failure.as_ref()?.get(session.tab)?;
        replayed.describes(self.tip().world()).then_some(replayed)
    }

    /// Returns the sidebar's view of the search, if any.
    pub(super) fn search_view(&self) -> Option<Rc<View>> {
        match &self.search.as_ref()?.search {
            search @ Search { failure: None, .. } => Some(Rc::new(search.view())),
            _ => self.shown_replay().map(|replayed| replayed.view.clone()),
        }
    }

    /// Adds a result's tabs and numbered actions to the timeline.
    pub(super) fn with_search(&self, mut clock: Clock) -> Clock {
        let Some(Session { search: Search { failure: Some(failure), .. }, tab, .. }) = &self.search
        else {
            return clock;
        };
        let shown = match self.session.scene.guest {
            None => SearchTab::Own,
            Some(_) if self.shows_search_result() => *tab,
            Some(_) => return clock,
        };
        let tabs = failure.tabs().map(|(tab, name)| RunTab { tab, name, is_shown: tab == shown });
        clock.runs = tabs.collect();
        let steps = self.shown_replay().into_iter().flat_map(|it| it.view.steps.iter().zip(1..));
        let taken = steps.filter(|(step, _)| !step.is_skipped);
        clock.film.pins = taken.map(|(step, number)| (clock.film.place(step.at), number)).collect();
        clock
    }
}

/// The run that failed, and its retry with all rules on.
type Replays = Result<(History, Option<Retry>), Ended>;

/// Replays one turn at a time, since a signed turn may take a millisecond.
async fn replay(run: &str, is_wanted: &dyn Fn() -> bool) -> Replays {
    let run = Run::from_json(run)?;
    let mut retry = Retry::of(&run);
    let mut found = History::replay(run)?;
    let mut is_found = false;
    let advance = || {
        is_found = is_found || found.advance(1)?;
        let has_ended = is_found && retry.as_mut().is_none_or(Retry::advance);
        Ok((!has_ended).then_some(0.0))
    };
    in_portions(advance, |_| is_wanted()).await?;
    Ok((found.into_history(), retry))
}
