//! Connects the draft in Settings to the bank that is shown.

use super::Controller;
use crate::features::settings::draft::{Context, Draft};
use crate::features::settings::{SettingsSummary, SettingsView};
use crate::model::command::{Command, SettingsCommand};
use crate::model::selection::Panel;

impl Controller {
    /// Returns the contents of Settings, while it is open.
    pub(crate) fn settings_view(&self) -> Option<SettingsView> {
        Some(self.screen.settings.view(&self.settings_context()?))
    }

    pub(super) fn settings_command(&mut self, command: SettingsCommand) {
        let Some(context) = self.settings_context() else { return };
        match self.screen.settings.execute(command, &context) {
            Some(Command::Configure(config)) => self.configure(*config),
            Some(command) => self.execute_in_session(&command),
            None => {}
        }
    }

    /// Updates the draft, before this panel takes the place of the open one.
    pub(super) fn prepare_settings(&mut self, panel: Option<Panel>) {
        if panel != self.screen.state.look.panel {
            self.screen.settings = Draft::default();
        }
    }

    fn settings_context(&self) -> Option<Context> {
        let panels = [Panel::ThisRun, Panel::Members, Panel::Network, Panel::Timing, Panel::Rules];
        Some(Context {
            panel: self.screen.state.look.panel.filter(|panel| panels.contains(panel))?,
            run: SettingsSummary::of(self.simulation().world(), self.session.undo_message()),
            config: self.session.run.config.clone(),
        })
    }
}
