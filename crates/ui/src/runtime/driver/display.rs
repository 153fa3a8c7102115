//! The display mode (page, projector or embed), the window title, and the sidebar's narration.

use super::{Driver, Runtime};
use crate::base::Rules;
use crate::features::narrator::NarrationInput;
use crate::features::share::window_title;
use crate::features::sidebar::banner::Banner;
use crate::features::sidebar::imported_run::Origin;
use crate::features::sidebar::{Narration, PlaybackSpeed};
use crate::platform::address::{Display, EmbedParts, LinkTarget, Tool};
use crate::platform::{address, browser};
use std::rc::Rc;

impl Driver {
    /// Switches the display mode, and records it in the address.
    pub(super) fn set_display(&mut self, display: Display) {
        self.screen.display = display;
        let view_state = &mut self.screen.state.look;
        (view_state.selection, view_state.panel, view_state.paying) = (None, None, None);
        self.set_display_class();
        browser::set_address(&address::with_display(&browser::address(), display));
        self.match_tour_to_display();
    }

    /// Sets the root element's class for the display mode.
    pub(super) fn set_display_class(&mut self) {
        self.screen.state.form = browser::screen_size(self.screen.display);
        let class = match self.screen.display {
            Display::Embed => format!("embed with-{}", EmbedParts::of(&browser::address()).word()),
            display => display.word().unwrap_or_default().to_owned(),
        };
        browser::set_root_attribute("class", &class);
    }

    pub(super) fn address_changed(&mut self, runtime: &Runtime) {
        let display = Display::of(&browser::address());
        if (display == Display::Embed) != (self.screen.display == Display::Embed) {
            // Access to the storage depends on the mode, and is decided when the page loads.
            return browser::reload();
        }
        self.screen.display = display;
        self.set_display_class();
        self.follow_address(runtime);
    }

    pub(super) fn offer_new_version(&mut self) {
        if !self.session.run.sticky_banners.contains(&Banner::NewVersion) {
            self.session.run.sticky_banners.push(Banner::NewVersion);
        }
    }

    /// Sets the window title from the run's name and the rules that are switched off.
    pub(super) fn update_title(&mut self, rules_off: usize) {
        let name = self.session.run.imported.as_ref().and_then(|imported| imported.name.as_deref());
        let title = match self.navigation.tool {
            Some(Tool::Lab(_)) => window_title(Some("Log lab"), Rules::ALL_ON),
            Some(Tool::Change(_)) => window_title(Some("Change Raft"), Rules::ALL_ON),
            Some(Tool::Race(_)) => window_title(Some("The race"), Rules::ALL_ON),
            _ if rules_off == 0 => window_title(name, Rules::ALL_ON),
            _ => window_title(name, self.simulation().world().config().rules),
        };
        if title != self.screen.title {
            browser::set_title(&title);
            self.screen.title = title;
        }
    }

    /// Removes the run or the lesson from the address, so that a reload does not open it again.
    pub(super) fn clear_link(&self) {
        let address = browser::address();
        if LinkTarget::of(&address).is_some() {
            browser::set_address(&address::write(&address, None, self.screen.display));
        }
    }

    pub(super) fn narration(&mut self) -> Rc<Narration> {
        if let Some(reader) = &mut self.session.run.script.reader {
            let has_forged = self.screen.state.emphasis.tampered.is_some();
            reader.observe_tour(self.session.run.branches.shown(), has_forged);
        }
        let banners = self.session.banners();
        let us_per_ms = if self.is_playing() { self.narration_speed() } else { 0 };
        let undone = self.session.undo_message();
        let input = NarrationInput {
            simulation: self.session.run.branches.shown(),
            looks_back: self.session.run.branches.viewed().looks_back(),
            tempo: PlaybackSpeed { us_per_ms },
            at_ms: browser::clock_ms(),
            lesson: self.session.run.script.reader.as_ref(),
            is_from_lesson: self.compared_lesson().is_some(),
            is_projector: self.screen.display == Display::Lecture,
            banners: &banners,
            opening: self.loading_progress(),
            guest: self.session.run.imported.as_ref(),
            undone: undone.as_deref(),
            is_frame: self.screen.display == Display::Embed,
        };
        self.screen.narrator.is_read_only = !self.session.can_save();
        let mut narration = self.screen.narrator.narration(&input);
        // The diagram keeps its layout while an alarm, a banner or loading replaces a lesson's text.
        narration.is_about_raft = input.lesson.is_some_and(|lesson| lesson.is_about_raft())
            || input.guest.is_some_and(|imported| imported.origin == Origin::Lab);
        let emphasis = &mut self.screen.state.emphasis;
        emphasis.lit.clone_from(&narration.lit);
        emphasis.goal = narration.goal;
        emphasis.is_without_terms = narration.hides_terms;
        emphasis.is_about_raft = narration.is_about_raft;
        Rc::new(narration)
    }
}
