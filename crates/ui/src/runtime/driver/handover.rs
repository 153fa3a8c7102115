//! Handles another tab taking over the saved bank.

use super::{Driver, Runtime, storage};
use crate::disk::DiskError;
use crate::features::sidebar::banner::Banner;
use crate::platform::browser;

/// The `sessionStorage` key that is set while this tab reloads after a takeover.
const RELOADED: &str = "raftbank-reloaded";

/// Notices a takeover as soon as it happens, even while the bank is paused.
pub fn listen(runtime: &Runtime) {
    let watching = runtime.clone();
    browser::listen_forever("storage", move || {
        watching.with(Driver::check_storage);
    });
    // A page restored from the back/forward cache may be stale, and must load the bank again.
    browser::listen_forever("pageshow", || {
        if storage::is_superseded() {
            browser::tab_storage_set(RELOADED, "");
            browser::reload();
        }
    });
    if browser::tab_storage_get(RELOADED).is_some() {
        browser::tab_storage_remove(RELOADED);
        runtime.with(|driver| {
            driver.screen.notice = Some(
                "Your bank was opened elsewhere meanwhile, so this page loaded it again.".into(),
            );
            driver.refresh();
        });
    }
}

impl Driver {
    /// Stops saving, because buffered writes could not be stored.
    pub(super) fn report_failed_batch(&mut self, error: &DiskError) {
        let reason = match error {
            _ if storage::is_superseded() => Banner::Superseded,
            DiskError::Full { .. } => {
                Banner::WriteFailed { why: "this site’s storage is full".into() }
            }
            DiskError::Blocked { why } => Banner::WriteFailed { why: why.clone() },
        };
        self.session.stop_saving(reason);
        self.refresh();
    }

    /// Checks whether another tab has taken the bank over, or the user has deleted it.
    pub(super) fn check_storage(&mut self) {
        let is_superseded = storage::is_superseded() && self.session.supersede();
        if is_superseded || self.session.detect_deletion() {
            self.refresh();
        }
    }
}
