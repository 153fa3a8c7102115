//! Restores the imported run or the lesson step that was on screen before a reload.
//!
//! The state is in `sessionStorage`, and only for the duration of the reload.

use super::{Driver, Runtime, open_run};
use crate::ui::features::sidebar::imported_run::Origin;
use crate::ui::platform::browser;
use serde::{Deserialize, Serialize};

const KEY: &str = "raftbank-on-screen";

/// The stored form of the run on screen.
#[derive(Serialize, Deserialize)]
enum SavedScreen {
    /// A run, as JSON.
    Run(String),
    /// A run that was started from the Log lab, as JSON.
    LabRun(String),
    /// A scenario's text, and the current step.
    #[serde(rename = "Story")]
    Lesson(String, usize),
}

impl Driver {
    /// Stores the run that is on screen, unless it is the user's own bank.
    pub(super) fn save_for_reload(&self) {
        let lesson = self.session.run.script.reader.as_ref().zip(self.lessons.text.as_ref());
        let saved = match (lesson, &self.session.run.imported) {
            (Some((reader, text)), _) => SavedScreen::Lesson(text.to_string(), reader.step_index()),
            (None, Some(imported)) if imported.origin == Origin::Lab => {
                SavedScreen::LabRun(self.run_for_export().to_json())
            }
            (None, Some(_)) => SavedScreen::Run(self.run_for_export().to_json()),
            (None, None) => return browser::tab_storage_remove(KEY),
        };
        if let Ok(text) = serde_json::to_string(&saved) {
            browser::tab_storage_set(KEY, &text);
        }
    }
}

pub fn has_saved_screen() -> bool {
    browser::tab_storage_get(KEY).is_some()
}

/// Opens the run that was on screen before the reload.
pub fn restore(runtime: &Runtime) {
    let saved = browser::tab_storage_get(KEY);
    browser::tab_storage_remove(KEY);
    let Some(saved) = saved.and_then(|text| serde_json::from_str(&text).ok()) else { return };
    match saved {
        SavedScreen::Run(run) => {
            open_run::open_run(runtime, &run, open_run::OpenMode::Import(Origin::File), |_| {});
        }
        SavedScreen::LabRun(run) => {
            open_run::open_run(runtime, &run, open_run::OpenMode::Import(Origin::Lab), |_| {});
        }
        SavedScreen::Lesson(text, step) => {
            runtime.with(|driver| driver.begin_scenario(&text, step));
        }
    }
}
