//! What the page does once another tab has taken its bank over.

use super::{Inner, Runtime, storage};
use crate::ui::platform::browser;

/// Set for this tab while it reloads to catch up.
const RELOADED: &str = "raftbank-reloaded";

/// Notices a takeover as soon as it happens, even while the bank is paused.
pub fn watch(runtime: &Runtime) {
    let watching = runtime.clone();
    browser::listen_forever("storage", move || {
        watching.with(Inner::check_storage);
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
    /// Notices that another tab has taken the bank over, or that somebody has deleted it.
    pub(super) fn check_storage(&mut self) {
        let is_superseded = storage::is_superseded() && self.session.supersede();
        if is_superseded || self.session.notice_deletion() {
            self.refresh();
        }
    }
}
