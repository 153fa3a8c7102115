//! The state of *Find a failure*, the random search for a run that violates an invariant. The
//! driver runs the search in a worker. Its result opens as an imported run (shown from memory,
//! while the user's own bank is suspended), in one of the timeline's tabs.

use super::Controller;
use crate::features::run_kind::RunKind;
use crate::features::search::{Replayed, Search, Status, View, settings};
use crate::features::sidebar::imported_run::Origin;
use crate::features::timeline::{RunTab, Speed, TimelineBar, nearest_speed};
use crate::model::command::{SearchTab, Travel};
use crate::model::holds::Owner;
use crate::model::selection::Panel;
use crate::platform::address::Display;
use crate::runtime::session::Undo;
use raftbank_bank::base::Time;
use raftbank_sim::sim::history::Moment;
use std::any::Any;
use std::rc::Rc;

/// The exclusive limit of a search's first seed, which keeps seeds short enough to type.
const FIRST_SEED_END: u64 = 1_000_000_000;

/// The approximate real time that playing a result should take.
const WATCH_MS: u64 = 20_000;

/// A search that is running, or whose result is still available.
pub(crate) struct ActiveSearch {
    pub(crate) search: Search,
    /// The driver's handle to the worker. Dropping it stops the worker.
    pub(crate) worker: Option<Box<dyn Any>>,
    /// The start time on the browser's clock. It also identifies the search.
    pub(crate) started_ms: f64,
    /// The tab of the result that was opened last.
    tab: SearchTab,
}

impl Controller {
    /// Sets up a search for a worker to run. [`Self::begin_search`] then shows it.
    pub(crate) fn prepare_search(&mut self) -> Search {
        // The search simplifies the settings of the run that it finds. So a search that starts from
        // such a result uses the settings of the earlier search.
        let is_repeated = self.shown_replay().is_some();
        let config = match self.search.take() {
            Some(before) if is_repeated => {
                self.open_search_tab(SearchTab::Own);
                before.search.config
            }
            _ => settings(self.simulation().world()),
        };
        self.clock.holds.renew(Owner::Search);
        self.make_room_for_search();
        Search::new(config, self.platform.random() % FIRST_SEED_END)
    }

    /// Shows a search that `worker` has started, or says that there is no worker.
    pub(crate) fn begin_search(&mut self, mut search: Search, worker: Option<Box<dyn Any>>) {
        if worker.is_none() {
            search.status = Status::NoWorker;
        }
        self.screen.announcement = search.view().headline.into();
        let started_ms = self.platform.clock_ms();
        self.search = Some(ActiveSearch { search, worker, started_ms, tab: SearchTab::Failure });
    }

    pub(super) fn close_search(&mut self) {
        if self.shown_replay().is_some() {
            self.close_imported();
        }
        self.search = None;
    }

    pub(super) fn watch_search_result(&mut self) {
        self.start_seek(Moment::Time(Time::ZERO));
        self.play(true);
    }

    /// Closes whatever would hide the search in the sidebar.
    fn make_room_for_search(&mut self) {
        if self.screen.display == Display::Lecture {
            self.set_display(Display::Page);
        }
        self.travel(Travel::Compare(None));
        self.uncover_run();
    }

    /// Shows the user's own run, or an unmodified result, paused at its end.
    pub(crate) fn open_search_tab(&mut self, tab: SearchTab) {
        if tab == SearchTab::Own {
            self.close_imported();
            // Closing an imported run offers Undo. Here a tab leads back to it, so the offer is
            // withdrawn.
            self.session.undo.take_if(|undo| matches!(undo, Undo::Left(_)));
            return;
        }
        let Some(active) = &mut self.search else { return };
        let Some(failure) = &mut active.search.failure else { return };
        let Some(replayed) = failure.open(tab) else { return };
        let history = replayed.history.clone();
        let announcement = replayed.view.headline.as_str().into();
        let name = replayed.name;
        active.tab = tab;
        let end = history.tip().world().now();
        self.show_imported(history, RunKind::imported(Origin::Search, Some(name)));

        // Watching it from the start takes about `WATCH_MS`, and stops at the end.
        self.session.run.speed = Speed::Fixed(nearest_speed(end.0 / WATCH_MS));
        self.session.run.pauses_at = Some(end);
        self.play(false);
        self.layers_mut().close_panel_if(|panel| panel != Panel::Learn);
        self.skip_announcements();
        self.screen.announcement = announcement;
    }

    /// Cancels a search that has no result yet, because the visitor has turned to something else.
    pub(super) fn cancel_search(&mut self) {
        self.search.take_if(|active| active.search.failure.is_none());
    }

    /// Whether the sidebar shows a search that has found no failure.
    pub(super) fn is_searching(&self) -> bool {
        self.search.as_ref().is_some_and(|active| active.search.failure.is_none())
    }

    fn shows_search_result(&self) -> bool {
        self.session.run.kind.is_from(Origin::Search)
    }

    /// Returns the result that is shown, unless the user has since changed its run.
    fn shown_replay(&self) -> Option<&Replayed> {
        let active = self.search.as_ref()?;
        let replayed = active.search.failure.as_ref()?.get(active.tab)?;
        (self.shows_search_result() && replayed.describes(self.tip().world())).then_some(replayed)
    }

    /// Whether the search has something to say about the run that is shown.
    pub(super) fn shows_search(&self) -> bool {
        self.is_searching() || self.shown_replay().is_some()
    }

    /// Returns the sidebar's view of the search, if any.
    pub(crate) fn search_view(&self) -> Option<Rc<View>> {
        match &self.search.as_ref()?.search {
            search @ Search { failure: None, .. } => Some(Rc::new(search.view())),
            _ => self.shown_replay().map(|replayed| replayed.view.clone()),
        }
    }

    /// Adds a result's tabs and numbered actions to the timeline.
    pub(super) fn with_search(&self, mut timeline: TimelineBar) -> TimelineBar {
        let Some(active) = &self.search else { return timeline };
        let Some(failure) = &active.search.failure else { return timeline };
        let shown = match self.session.run.kind {
            RunKind::Own => SearchTab::Own,
            _ if self.shows_search_result() => active.tab,
            _ => return timeline,
        };
        let tabs = failure.tabs().map(|(tab, name)| RunTab { tab, name, is_shown: tab == shown });
        timeline.runs = tabs.collect();
        let steps = self.shown_replay().into_iter().flat_map(|replayed| replayed.view.steps.iter());
        let taken = steps.zip(1..).filter(|(step, _)| !step.is_skipped);
        timeline.track.pins =
            taken.map(|(step, number)| (timeline.track.place(step.at), number)).collect();
        timeline
    }
}
