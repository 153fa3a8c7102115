//! The controller's [`Platform`] in a real browser.

use super::storage;
use crate::features::banks::Durability;
use crate::features::learn;
use crate::features::sidebar::banner::Banner;
use crate::platform::address::{Display, EmbedParts};
use crate::platform::screen_size::ScreenSize;
use crate::platform::work::WorkStore;
use crate::platform::{browser, crash_journal};
use crate::runtime::controller::Platform;
use raftbank_sim::sim::{Action, Simulation};
use std::rc::Rc;

pub(super) struct Browser;

impl Platform for Browser {
    fn clock_ms(&self) -> f64 {
        browser::clock_ms()
    }

    fn unix_seconds(&self) -> u64 {
        browser::unix_ms() / 1000
    }

    fn random(&self) -> u64 {
        browser::random()
    }

    fn prefers_reduced_motion(&self) -> bool {
        browser::prefers_reduced_motion()
    }

    fn screen_size(&self, display: Display) -> ScreenSize {
        browser::screen_size(display)
    }

    fn max_open_views(&self) -> usize {
        browser::max_open_views()
    }

    fn has_sidebar(&self) -> bool {
        let address = browser::address();
        Display::of(&address) != Display::Embed || EmbedParts::of(&address) == EmbedParts::Sidebar
    }

    fn is_storage_persistent(&self) -> bool {
        browser::is_persistent()
    }

    fn is_in_foreign_frame(&self) -> bool {
        browser::is_in_foreign_frame()
    }

    fn work(&self) -> &dyn WorkStore {
        &browser::BrowserStore
    }

    fn is_work_flushed(&self, key: &str) -> bool {
        browser::BrowserStore::is_flushed(key)
    }

    fn editor_text(&self) -> Option<Rc<str>> {
        learn::component::editor_text()
    }

    fn storage_get(&self, key: &str) -> Option<String> {
        browser::storage_get(key)
    }

    fn storage_set(&self, key: &str, text: &str) {
        browser::storage_set(key, text);
    }

    fn begin_batch(&self) {
        storage::begin_batch();
    }

    fn end_batch(&self) -> Option<Banner> {
        storage::end_batch()
    }

    fn durability(&self) -> Durability {
        storage::durability()
    }

    fn begin_crash_journal(&self, simulation: &Simulation) {
        crash_journal::begin(simulation);
    }

    fn record_progress(&self, simulation: &Simulation) {
        crash_journal::record(simulation);
    }

    fn record_attempt(&self, simulation: &Simulation, action: &Action) {
        crash_journal::record_attempt(simulation, action);
    }
}
