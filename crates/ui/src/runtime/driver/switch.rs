//! Commands that change which run is shown or saved. The session makes the change, and this module
//! updates the screen.

use super::{Driver, Runtime, WORK_MS, open_run};
use crate::features::sidebar::banner::Banner;
use crate::features::sidebar::imported_run::ImportedRun;
use crate::features::timeline::rest::Rest;
use crate::features::timeline::start_time;
use crate::model::command::Command;
use crate::model::selection::Selection;
use crate::platform::crash_journal;
use crate::runtime::session::Session;
use crate::sim::history::History;
use wasm_bindgen_futures::spawn_local;

impl Driver {
    /// Changes the session, and resets the screen if another run is shown afterwards.
    pub(super) fn switch<T>(&mut self, change: impl FnOnce(&mut Session) -> T) -> T {
        let viewed = self.branches().viewed().id();
        let result = change(&mut self.session);
        if self.session.take_switch() {
            self.show_new_run();
        } else if self.branches().viewed().id() != viewed {
            self.on_branch_switch();
        }
        result
    }

    fn show_new_run(&mut self) {
        crash_journal::begin(self.tip());
        self.lessons.loading = None;
        self.cancel_search();
        self.screen.reset_for_new_run();
        let arrival = std::mem::take(&mut self.session.run.arrival);
        self.screen.state.look.selection = arrival.selected.map(Selection::Server);
        if let Some(notice) = arrival.notice {
            self.screen.notice = Some(notice.into());
        }
        if arrival.skips_idle_time {
            self.skip_to_first_election();
        }
        self.reset_playback();
        self.clock.rest = Rest::default();
    }

    /// Passes a command to the session, and shows the error if it is refused.
    pub(super) fn execute(&mut self, command: &Command, runtime: &Runtime) {
        match self.switch(|session| session.execute(command)) {
            Ok(None) => {}
            Ok(Some(load)) => {
                self.lessons.loading = None;
                let runtime = runtime.clone();
                spawn_local(async move { drop(open_run::complete(&runtime, load).await) });
            }
            Err(error) => self.show_notice(&error.to_string()),
        }
    }

    pub(super) fn show_imported(&mut self, history: History, imported: ImportedRun) {
        self.switch(|session| session.show_imported(history, imported));
    }

    pub(super) fn close_imported(&mut self) {
        self.switch(Session::close_imported);
    }

    pub(super) fn report_journal_failure(&mut self) {
        self.session.report(Banner::NoJournal);
        self.refresh();
    }

    /// Skips the idle time before the first election timeout.
    pub(super) fn skip_to_first_election(&mut self) {
        self.run_until(start_time(self.simulation().world()), WORK_MS);
    }
}
