//! What the page does once another tab has taken its bank over.

use super::{Inner, Runtime, storage};
use crate::ui::browser;

/// Set for this tab while it reloads to catch up.
const RELOADED: &str = "raftbank-reloaded";

/// Notices a takeover as soon as it happens, even while the bank is paused.
pub fn watch(runtime: &Runtime) {
    let watching = runtime.clone();
    browser::listen_forever("storage", move || {
        watching.with(Inner::stop_if_superseded);
    });
    // Whoever comes back to a cached page wants the bank as it is now.
    browser::listen_forever("pageshow", || {
        if storage::is_superseded() {
            browser::keep_in_tab(RELOADED, "");
            browser::reload();
        }
    });
    if browser::kept_in_tab(RELOADED).is_some() {
        browser::forget_in_tab(RELOADED);
        runtime.with(|inner| {
            inner.screen.notice = Some(
                "Your bank was opened elsewhere meanwhile, so this page loaded it again.".into(),
            );
            inner.refresh();
        });
    }
}

impl Inner {
    pub(super) fn stop_if_superseded(&mut self) {
        if self.is_superseded || !storage::is_superseded() {
            return;
        }
        self.is_superseded = true;
        let own = self.own_scene();
        own.move_to_memory();
        own.playing = false;
        self.refresh();
    }

    /// True while the visitor's own bank is shown, and is out of date. Lessons go on as ever.
    pub(super) fn shows_stale_bank(&self) -> bool {
        self.is_superseded && self.scene.guest.is_none()
    }
}
