//! Commands that change which run is shown or saved. The session makes the change, and this module
//! updates the screen.

use super::Controller;
use super::frame::WORK_MS;
use crate::features::run_kind::RunKind;
use crate::features::timeline::rest::Rest;
use crate::features::timeline::start_time;
use crate::model::layers::Layer;
use crate::model::selection::Selection;
use crate::runtime::session::Session;
use crate::runtime::session::SessionCommand;
use raftbank_sim::sim::Run;
use raftbank_sim::sim::history::History;
use raftbank_sim::sim::run::InitialView;
use raftbank_sim::sim::run::MAX_CAPTION;

impl Controller {
    /// Changes the session, and resets the screen if another run is shown afterwards.
    pub(crate) fn switch<T>(&mut self, change: impl FnOnce(&mut Session) -> T) -> T {
        let viewed = self.branches().viewed().id();
        let result = change(&mut self.session);
        if self.session.take_switch() {
            self.show_new_run();
        } else if self.branches().viewed().id() != viewed {
            self.on_branch_switch();
        }
        result
    }

    /// Drops what belonged to the previous run, and applies what the new one asks for on arrival.
    fn show_new_run(&mut self) {
        self.platform.begin_crash_journal(self.tip());
        self.cancel_search();
        self.screen.reset_for_new_run();
        let arrival = std::mem::take(&mut self.session.run.arrival);
        if let Some(server) = arrival.selected {
            self.layers_mut().insert(Layer::inspector(Selection::Server(server)));
        }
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
    pub(crate) fn execute_in_session(&mut self, command: SessionCommand) {
        match self.switch(|session| session.execute(&command)) {
            Ok(None) => {}
            Ok(Some(load)) => _ = self.load_run(load, None),
            Err(error) => self.show_notice(&error.to_string()),
        }
    }

    pub(super) fn show_imported(&mut self, history: History, kind: RunKind) {
        self.switch(|session| session.show_imported(history, kind));
    }

    pub(super) fn close_imported(&mut self) {
        self.switch(Session::close_imported);
    }

    /// Skips the idle time before the first election timeout.
    pub(crate) fn skip_to_first_election(&mut self) {
        self.run_until(start_time(self.simulation().world()), WORK_MS);
    }

    /// Returns the current run as it is exported: with its name, caption, selection and speed, but
    /// without a seal (the checksum that a replay computes).
    pub(crate) fn run_for_export(&self) -> Run {
        let kind = &self.session.run.kind;
        let name = kind.name().map(str::to_owned);
        let caption = kind.description().and_then(|imported| imported.caption.as_deref());
        // The result of a file of payments can be longer than a run has room for.
        let caption = caption.map(|caption| match caption.chars().count() {
            ..=MAX_CAPTION => caption.to_owned(),
            _ => caption.chars().take(MAX_CAPTION - 1).chain(['…']).collect(),
        });
        let chosen = match self.layers().selection() {
            Some(Selection::Server(server)) => Some(server),
            _ => None,
        };
        let speed = self.session.run.speed.us_per_ms();
        let initial_view = InitialView { from: None, chosen, speed, caption };
        Run { name, initial_view, ..self.tip().to_run() }
    }
}
