//! Restores the imported run or the lesson step that was on screen before a reload.
//!
//! The state is in `sessionStorage`, and only for the duration of the reload.

use super::{Inner, Runtime, open_run};
use crate::ui::features::sidebar::imported_run::Origin;
use crate::ui::platform::browser;
use serde::{Deserialize, Serialize};

const KEY: &str = "raftbank-on-screen";

#[derive(Serialize, Deserialize)]
enum Left {
    /// A run, as JSON.
    Run(String),
    /// A run that was started from the Log lab, as JSON.
    LabRun(String),
    /// A scenario's text, and the current step.
    Story(String, usize),
}

impl Inner {
    /// Stores the run that is on screen, unless it is the user's own bank.
    pub(super) fn leave(&self) {
        let story = self.session.scene.script.reader.as_ref().zip(self.stories.text.as_ref());
        let left = match (story, &self.session.scene.guest) {
            (Some((reader, text)), _) => Left::Story(text.to_string(), reader.place()),
            (None, Some(guest)) if guest.origin == Origin::Lab => {
                Left::LabRun(self.to_share().to_json())
            }
            (None, Some(_)) => Left::Run(self.to_share().to_json()),
            (None, None) => return browser::forget_in_tab(KEY),
        };
        if let Ok(text) = serde_json::to_string(&left) {
            browser::keep_in_tab(KEY, &text);
        }
    }
}

pub fn has_left() -> bool {
    browser::kept_in_tab(KEY).is_some()
}

/// Opens the run that was on screen before the reload.
pub fn take_up(runtime: &Runtime) {
    let left = browser::kept_in_tab(KEY);
    browser::forget_in_tab(KEY);
    let Some(left) = left.and_then(|text| serde_json::from_str(&text).ok()) else { return };
    match left {
        Left::Run(run) => {
            open_run::open_run(runtime, &run, open_run::Keep::AsGuest(Origin::File), |_| {});
        }
        Left::LabRun(run) => {
            open_run::open_run(runtime, &run, open_run::Keep::AsGuest(Origin::Lab), |_| {});
        }
        Left::Story(text, place) => {
            runtime.with(|inner| inner.begin_scenario(&text, place));
        }
    }
}
