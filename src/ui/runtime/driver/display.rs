//! The display mode (page, projector or embed), the window title, and the sidebar's narration.

use super::{Inner, Runtime};
use crate::base::Rules;
use crate::ui::features::share::window_title;
use crate::ui::features::sidebar::banner::Banner;
use crate::ui::features::sidebar::{NarrationInput, Tempo, Voice};
use crate::ui::platform::address::{Beside, Display, Tool, Wanted};
use crate::ui::platform::{address, browser};
use std::rc::Rc;

impl Inner {
    /// Switches the display mode, and records it in the address.
    pub(super) fn show_as(&mut self, display: Display) {
        self.screen.display = display;
        let look = &mut self.screen.watch.look;
        (look.selection, look.panel, look.paying) = (None, None, None);
        self.set_display_class();
        browser::set_address(&address::with_display(&browser::address(), display));
    }

    /// Sets the root element's class for the display mode.
    pub(super) fn set_display_class(&mut self) {
        self.screen.watch.form = browser::form(self.screen.display);
        let class = match self.screen.display {
            Display::Embed => format!("embed with-{}", Beside::of(&browser::address()).word()),
            display => display.word().unwrap_or_default().to_owned(),
        };
        browser::set_root("class", &class);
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
        if !self.session.scene.lasting.contains(&Banner::NewVersion) {
            self.session.scene.lasting.push(Banner::NewVersion);
        }
    }

    /// Sets the window title from the run's name and the rules that are switched off.
    pub(super) fn name_window(&mut self, rules_off: usize) {
        let name = self.session.scene.guest.as_ref().and_then(|guest| guest.name.as_deref());
        let title = match self.navigation.tool {
            Some(Tool::Lab(_)) => window_title(Some("Log lab"), Rules::ALL_ON),
            _ if rules_off == 0 => window_title(name, Rules::ALL_ON),
            _ => window_title(name, self.simulation().world().config().rules),
        };
        if title != self.screen.title {
            browser::set_title(&title);
            self.screen.title = title;
        }
    }

    /// Removes the run or the lesson from the address, so that a reload does not open it again.
    pub(super) fn forget_link(&self) {
        let address = browser::address();
        if Wanted::of(&address).is_some() {
            browser::set_address(&address::write(&address, None, self.screen.display));
        }
    }

    pub(super) fn voice(&mut self) -> Rc<Voice> {
        let banners = self.session.banners();
        let us_per_ms = if self.session.scene.playing { self.chosen_speed() as u64 } else { 0 };
        let scene = NarrationInput {
            simulation: self.session.scene.branches.shown(),
            looks_back: self.session.scene.branches.viewed().looks_back(),
            tempo: Tempo { us_per_ms },
            at_ms: browser::clock_ms(),
            lesson: self.session.scene.script.reader.as_ref(),
            is_projector: self.screen.display == Display::Lecture,
            banners: &banners,
            opening: self.how_far(),
            guest: self.session.scene.guest.as_ref(),
            undone: self.session.undo_message(),
            is_frame: self.screen.display == Display::Embed,
            offers_tour: self.stories.progress.latest().is_none()
                && self.screen.display == Display::Page,
        };
        let voice = self.screen.teller.voice(&scene);
        let emphasis = &mut self.screen.watch.emphasis;
        emphasis.lit.clone_from(&voice.lit);
        emphasis.goal = voice.goal;
        Rc::new(voice)
    }
}
