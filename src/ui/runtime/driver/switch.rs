//! Commands that change which run is shown or saved. The session makes the change, and this module
//! updates the screen.

use super::{Driver, WORK_MS};
use crate::base::Identity;
use crate::sim::Config;
use crate::sim::history::History;
use crate::ui::features::sidebar::banner::Banner;
use crate::ui::features::sidebar::imported_run::ImportedRun;
use crate::ui::features::timeline::start_time;
use crate::ui::platform::{browser, crash_journal};
use crate::ui::runtime::session::{Session, SessionError, Undo};

/// Generates a random identity for a new bank.
pub(super) fn new_identity() -> Identity {
    Identity(browser::random())
}

impl Driver {
    /// Changes the session, and resets the screen if another run is shown afterwards.
    pub(super) fn switch<T>(&mut self, change: impl FnOnce(&mut Session) -> T) -> T {
        let result = change(&mut self.session);
        if self.session.take_switch() {
            crash_journal::begin(self.tip());
            self.lessons.loading = None;
            self.cancel_search();
            self.screen.reset_for_new_run();
            self.play(self.session.run.playing);
        }
        result
    }

    pub(super) fn show_imported(&mut self, history: History, imported: ImportedRun) {
        self.switch(|session| session.show_imported(history, imported));
    }

    pub(super) fn close_imported(&mut self) {
        self.switch(Session::close_imported);
    }

    pub(super) fn reset(&mut self, seed: u64) {
        let started = self.switch(|session| session.start_again(seed, new_identity()));
        self.play_from_start(started);
    }

    pub(super) fn reset_with(&mut self, config: Config) {
        let seed = self.simulation().world().seed();
        let started = self.switch(|session| session.start_with(config, seed, new_identity()));
        self.play_from_start(started);
    }

    pub(super) fn replace_unreadable(&mut self) {
        let started = self.switch(|session| session.replace_unreadable(new_identity()));
        self.play_from_start(started);
    }

    pub(super) fn restore_previous(&mut self) {
        let restored = self.switch(Session::restore_previous);
        self.play_from_start(restored);
    }

    /// Plays a bank that has just started, or shows the error.
    fn play_from_start(&mut self, started: Result<(), impl ToString>) {
        if started.is_ok() {
            self.skip_to_first_election();
            self.play(true);
        }
        self.show_error(started);
    }

    pub(super) fn undo(&mut self) {
        let is_repair = matches!(self.session.undo, Some(Undo::Repaired(..)));
        let undone = self.switch(Session::undo);
        if is_repair {
            self.on_branch_switch();
            self.screen.announcement = format!("{} begins", self.branches().viewed().name()).into();
        }
        self.show_error(undone);
    }

    /// Saves or deletes a bank, and shows the error if that fails.
    pub(super) fn change_storage(&mut self, change: fn(&mut Session) -> Result<(), SessionError>) {
        let changed = change(&mut self.session);
        self.show_error(changed);
    }

    /// Closes whatever hides the sidebar's banners, and shows why the bank is not saved.
    pub(super) fn explain_unsaved(&mut self) {
        self.session.explain_unsaved();
        self.select(None);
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
