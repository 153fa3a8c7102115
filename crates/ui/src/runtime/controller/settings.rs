//! Connects the draft in Settings to the bank that is shown.

use super::Controller;
use crate::features::banks::Listing;
use crate::features::settings::draft::{Change, Context, Draft, Keeping};
use crate::features::settings::{SettingsSummary, SettingsView, is_settings};
use crate::model::actor::Actor;
use crate::model::command::SettingsCommand;
use crate::model::selection::Panel;
use raftbank_sim::sim::{Action, Chaos, Config};
use raftbank_text::sentence;

impl Controller {
    /// Returns the contents of Settings, while it is open.
    pub(crate) fn settings_view(&self) -> Option<SettingsView> {
        Some(self.screen.settings.view(&self.settings_context()?))
    }

    pub(super) fn settings_command(&mut self, command: SettingsCommand) {
        // A second press must not cancel the bank that the first one is still starting.
        let starts = matches!(command, SettingsCommand::Apply | SettingsCommand::StartAgain);
        if starts && self.session.is_switching() {
            return;
        }
        let Some(context) = self.settings_context() else { return };
        match self.screen.settings.execute(command, &context) {
            Some(Change::Network(settings)) => {
                let result = self.try_act(Action::Network { settings }, Actor::Visitor);
                if result.is_ok() {
                    self.session.run.config.network = settings;
                }
                let result =
                    result.map(|()| settings).map_err(|error| sentence(&error.to_string()));
                self.screen.settings.conclude(result);
            }
            Some(Change::NewBank { config, seed }) => {
                let result = self.switch(|session| session.start_bank(*config, seed));
                self.show_error(result);
            }
            None => {}
        }
    }

    /// Updates the draft, before this panel takes the place of the open one. Edits last only while
    /// Settings stays open.
    pub(super) fn prepare_settings(&mut self, panel: Option<Panel>) {
        let open = self.layers().panel();
        if !open.is_some_and(is_settings) {
            self.screen.settings = Draft::default();
        } else if panel != open {
            self.screen.settings.leave_panel();
        }
    }

    fn settings_context(&self) -> Option<Context> {
        let panel = self.layers().panel().filter(|panel| is_settings(*panel))?;
        let (session, world) = (&self.session, self.simulation().world());

        // Random faults change the network too, and their changes are not settings.
        let network = match world.chaos() {
            Chaos::Off => *world.channel().settings(),
            _ => session.run.config.network,
        };
        let config = Config { network, ..world.config().clone() };
        let keeping = if !session.run.kind.is_own() {
            Keeping::Imported
        } else if !session.status().is_saved() {
            Keeping::Unsaved
        } else if is_used(&session.listing()) {
            Keeping::Listed
        } else {
            Keeping::Unused
        };
        // During a change of bank, Undo still refers to the change before it.
        let undo = session.undo_message().filter(|_| !session.is_switching());
        Some(Context { panel, run: SettingsSummary::of(world, undo), config, keeping })
    }
}

/// Whether somebody has done something in the open bank.
fn is_used(listing: &Listing) -> bool {
    listing.entries.iter().any(|entry| entry.id == listing.open && entry.is_used)
}
