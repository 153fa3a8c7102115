//! Passes each [`Command`] to the controller, executes the few that need a browser, and redraws.

use super::{Driver, Runtime};
use crate::features::sidebar::rescue;
use crate::model::command::{Command, SearchCommand};
use crate::platform::browser;
use crate::runtime::controller::Sequel;

impl Driver {
    pub(super) fn dispatch(&mut self, command: Command, runtime: &Runtime) {
        // `Stage` is a click or a drag in the diagram. It is handled here, because only the painted
        // diagram knows what is under the pointer.
        if let Command::Stage(gesture) = command
            && !self.diagram_command(gesture)
        {
            return self.paint();
        }
        // Some commands dismiss the notice about a bank that was recovered after the storage was
        // cleared.
        if rescue::is_ended_by(&command) {
            self.controller.screen.narrator.rescue = None;
        }
        match self.controller.execute(command) {
            Sequel::Refresh => {}
            Sequel::RefreshTimeViews => return self.refresh_time_views(),
            Sequel::Commands(commands) => {
                return commands.into_iter().for_each(|command| self.dispatch(command, runtime));
            }
            // The page is going away, so nothing is drawn.
            Sequel::ForBrowser(Command::Leave) => return self.save_for_reload(),
            Sequel::ForBrowser(command) => self.browser_command(command, runtime),
        }
        self.carry_out_effects(runtime);
        self.sync_sharing(runtime);
        self.redraw();
    }

    fn browser_command(&mut self, command: Command, runtime: &Runtime) {
        match command {
            Command::ChooseFile => {
                let runtime = runtime.clone();
                browser::choose_file(move |bytes| runtime.open_file(&bytes));
            }
            Command::ChooseBankFile => {
                let runtime = runtime.clone();
                browser::choose_file(move |bytes| runtime.open_bank_file(&bytes));
            }
            Command::Import(text) => self.import(&text, runtime),
            Command::Download(download) => self.download(&download, runtime),
            Command::EditShare(edit) => self.edit_share(edit, runtime),
            Command::CopyShared => self.copy_shared(runtime),
            Command::SendLink => self.send_link(),
            Command::Deliver(delivery) => self.deliver(delivery, runtime),
            Command::Search(SearchCommand::Start) => self.start_search(runtime),
            Command::AddressChanged => self.address_changed(runtime),
            Command::Reload => browser::reload(),
            Command::LoadNewVersion => browser::dispatch_event(browser::LOAD_NEW_VERSION),
            _ => unreachable!("the controller executes every other command"),
        }
    }
}
