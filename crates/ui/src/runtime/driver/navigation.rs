//! The page's address: follows Back and Forward, and records the place and the display mode in it.
//!
//! A *place* is a part of the page with its own history entry, such as the bank, a lesson or a
//! tool. The session reads an address and returns a `Route`, which says what is left to do here.

use super::{Driver, Runtime};
use crate::model::command::RunId;
use crate::platform::address::{self, Display, EmbedParts, LinkTarget};
use crate::platform::browser;
use crate::runtime::session::Route;

impl Driver {
    /// Shows the place that the address names, after Back, Forward or an edit.
    pub(super) fn address_changed(&mut self, runtime: &Runtime) {
        let address = browser::address();
        let display = Display::of(&address);
        if (display == Display::Embed) != (self.controller.screen.display == Display::Embed) {
            // Access to the storage depends on the mode, and is decided when the page loads.
            return browser::reload();
        }
        self.controller.lay_out_for(display);
        self.set_display_class();
        let route = self.controller.follow_address(&address, browser::entry_id().map(RunId));
        self.take_route(route, runtime);
    }

    pub(super) fn take_route(&mut self, route: Route, runtime: &Runtime) {
        match route {
            Route::Run => {}
            Route::Learn => self.controller.open_learn(),
            Route::Tool(tool) => self.controller.show_tool(Some(tool)),
            Route::Compare => self.controller.compare_address(&browser::address()),
            Route::Load => self.open_address(runtime),
            Route::Kept(id) => self.controller.open_kept(id, &browser::address()),
            Route::Expired => self.reset_address(),
        }
    }

    /// Adds a history entry if the place that is shown has changed.
    pub(super) fn record_place(&mut self) {
        let display = self.controller.screen.display;
        if let Some(place) = self.controller.place()
            && let Some(visit) =
                self.controller.session.record_place(place, browser::address, display)
        {
            browser::visit(&visit.address, visit.replaces, visit.run.map(|id| id.0));
        }
    }

    /// Puts the display mode into the root element's class and into the address.
    pub(super) fn show_display(&self) {
        self.set_display_class();
        let display = self.controller.screen.display;
        browser::set_address(&address::with_display(&browser::address(), display));
    }

    /// Sets the root element's class for the display mode.
    pub(super) fn set_display_class(&self) {
        let class = match self.controller.screen.display {
            Display::Embed => format!("embed with-{}", EmbedParts::of(&browser::address()).word()),
            display => display.word().unwrap_or_default().to_owned(),
        };
        browser::set_root_attribute("class", &class);
    }

    /// Removes the run or the lesson from the address, so that a reload does not open it again.
    pub(super) fn clear_link(&self) {
        if LinkTarget::of(&browser::address()).is_some() {
            self.reset_address();
        }
    }

    /// Writes the address of the user's own bank.
    pub(super) fn reset_address(&self) {
        let display = self.controller.screen.display;
        browser::set_address(&address::write(&browser::address(), None, display));
    }
}
