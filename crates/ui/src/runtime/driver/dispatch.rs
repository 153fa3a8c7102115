//! Passes each [`Command`] to the controller, executes the few that need a browser, and redraws.

use super::diagram::Redraw;
use super::{Driver, Runtime};
use crate::model::command::Command;
use crate::platform::browser;
use crate::runtime::controller::{BrowserRequest, Sequel};

impl Driver {
    pub(super) fn dispatch(&mut self, command: Command, runtime: &Runtime) {
        // A click or a drag in the diagram is handled here, because only the painted
        // diagram knows what is under the pointer.
        if let Command::Diagram(gesture) = command
            && self.handle_gesture(gesture) == Redraw::Diagram
        {
            return self.paint();
        }
        match self.controller.execute(command) {
            Sequel::Refresh => {}
            Sequel::RefreshTimeViews => return self.refresh_time_views(),
            Sequel::Commands(commands) => {
                return commands.into_iter().for_each(|command| self.dispatch(command, runtime));
            }
            // The page is going away, so nothing is drawn.
            Sequel::ForBrowser(request @ BrowserRequest::SaveForReload) => {
                return self.carry_out(request, runtime);
            }
            Sequel::ForBrowser(request) => self.carry_out(request, runtime),
        }
        self.carry_out_effects(runtime);
        self.sync_sharing(runtime);
        self.redraw();
    }

    fn carry_out(&mut self, request: BrowserRequest, runtime: &Runtime) {
        match request {
            BrowserRequest::ChooseFile => {
                let runtime = runtime.clone();
                browser::choose_file(move |bytes| runtime.open_file(&bytes));
            }

            BrowserRequest::Import(text) => self.import(&text, runtime),
            BrowserRequest::Download(download) => self.download(&download, runtime),
            BrowserRequest::EditShare(edit) => self.edit_share(edit, runtime),
            BrowserRequest::CopyShared => self.copy_shared(runtime),
            BrowserRequest::SendLink => self.send_link(),
            BrowserRequest::Deliver(delivery) => self.deliver(delivery, runtime),
            BrowserRequest::StartSearch => self.start_search(runtime),
            BrowserRequest::FollowAddress => self.address_changed(runtime),
            BrowserRequest::Reload => browser::reload(),
            BrowserRequest::LoadNewVersion => browser::dispatch_event(browser::LOAD_NEW_VERSION),
            BrowserRequest::SaveForReload => self.save_for_reload(),
        }
    }
}
