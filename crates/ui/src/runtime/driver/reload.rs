//! Carries what was on screen across a reload.
//!
//! An imported run or a lesson step is in `sessionStorage`, and only for the duration of the
//! reload. The user's own bank restarts from its disks, which do not record crashes and partitions.
//! A note of those is in `localStorage`, so that it also outlasts a closed tab. The disks also lack
//! the list of *Your attacks*, the faults that the visitor has caused. That is in `sessionStorage`,
//! so a new visit begins a new list.

use super::{Driver, Runtime, open_run};
use crate::features::compare::CompareOptions;
use crate::features::sidebar::imported_run::Origin;
use crate::features::sidebar::recovery::{self, Faults};
use crate::platform::address::{COMPARE, LinkTarget};
use crate::platform::browser;
use crate::runtime::controller::SavedScreen;
use crate::runtime::session::OpenMode;
use raftbank_input::Fragment;

const KEY: &str = "raftbank-on-screen";

/// The key of the saved lesson's name in the course. It is empty for any other lesson.
const LESSON_KEY: &str = "raftbank-lesson-on-screen";

/// The key of the [`Faults`] that the saved bank had when the page was left. It is created when the
/// page opens and never removed, because `storage::journal` notices deleted data by counting the
/// keys.
const FAULTS_KEY: &str = "raftbank-faults";

const ATTACKS_KEY: &str = "raftbank-attacks";

/// The key of the workbook that a student was working in.
const TURN_KEY: &str = "raftbank-turn";

impl Driver {
    /// Stores the run that is on screen, unless it is the user's own bank.
    pub(super) fn save_for_reload(&self) {
        self.save_faults();
        if let Some(note) = self.controller.attacks_note() {
            browser::tab_storage_set(ATTACKS_KEY, &note);
        }
        browser::tab_storage_remove(TURN_KEY);
        if let Some(note) = self.controller.turn_note() {
            browser::tab_storage_set(TURN_KEY, &note);
        }
        browser::tab_storage_remove(LESSON_KEY);
        let Some(saved) = self.controller.saved_screen() else {
            return browser::tab_storage_remove(KEY);
        };
        if let Some(name) = self.controller.saved_lesson_name() {
            browser::tab_storage_set(LESSON_KEY, name);
        }
        if let Ok(text) = serde_json::to_string(&saved) {
            browser::tab_storage_set(KEY, &text);
        }
    }

    pub(super) fn restore_attacks(&mut self) {
        self.controller
            .restore_attacks(&browser::tab_storage_take(ATTACKS_KEY).unwrap_or_default());
    }

    /// Lets the student go on after a reload. Whoever opens an address in this tab may be another.
    pub(super) fn restore_turn(&mut self) {
        if let Some(note) = browser::tab_storage_take(TURN_KEY).filter(|_| browser::was_reloaded())
        {
            self.controller.resume_turn(&note);
        }
    }

    fn save_faults(&self) {
        let faults = Faults::of(self.controller.branches().live().history().tip().world());
        if self.controller.session.saves_live_branch()
            && browser::storage_get(FAULTS_KEY).is_some()
            && let Ok(text) = serde_json::to_string(&faults)
        {
            browser::storage_set(FAULTS_KEY, &text);
        }
    }

    /// Empties the note of the saved bank's faults, and returns it. A tab that does not own the bank
    /// leaves it alone.
    fn take_faults(&self) -> Option<Faults> {
        if !self.controller.session.saves_live_branch() {
            return None;
        }
        let text = browser::storage_get(FAULTS_KEY);
        browser::storage_set(FAULTS_KEY, "{}");
        serde_json::from_str(&text?).ok()
    }

    /// Says what the servers of the user's bank have recovered, unless the bank is new.
    fn report_recovery(&mut self) {
        let faults = self.take_faults().unwrap_or_default();
        let simulation = self.controller.session.run.branches.shown();
        if let Some(report) = recovery::report(simulation.trace(), &faults) {
            // A power cut in the list of attacks announces its own result.
            if !self.controller.session.run.attacks.has_power_cut() {
                self.controller.screen.announcement = report.as_str().into();
            }
            self.controller.screen.narrator.recovery = Some(report);
            self.refresh();
        }
    }
}

pub(crate) fn has_saved_screen() -> bool {
    browser::tab_storage_get(KEY).is_some()
}

pub(super) fn has_saved_lesson() -> bool {
    browser::tab_storage_get(LESSON_KEY).is_some()
}

/// Opens the run that was on screen before the reload, or reports the own bank's recovery.
pub(crate) fn restore(runtime: &Runtime) {
    let saved = browser::tab_storage_take(KEY);
    let lesson = browser::tab_storage_take(LESSON_KEY);
    let Some(saved) = saved.and_then(|text| serde_json::from_str(&text).ok()) else {
        runtime.with(Driver::report_recovery);
        return;
    };
    match saved {
        SavedScreen::Run(run) => reopen(runtime, &run, Origin::File),
        SavedScreen::Payments(run) => reopen(runtime, &run, Origin::Payments),
        SavedScreen::OwnCopy(run) => reopen(runtime, &run, Origin::OwnCopy),
        SavedScreen::Sandbox => {
            runtime.with(|driver| {
                driver.reset_address();
                driver.controller.report_lost_sandbox();
                driver.refresh();
            });
        }
        SavedScreen::LabRun(run) => {
            open_run::open_run(runtime, &run, OpenMode::Import(Origin::Lab), |_| {});
        }
        SavedScreen::Tour(text, step, run) => {
            runtime.with(|driver| driver.controller.resume_tour(&text, step, &run));
        }
        SavedScreen::Lesson(text, step, revision, moves) => {
            // A page of release 0.4.0 has left the name only in the address.
            let address = browser::address();
            let name = match (&lesson, LinkTarget::of(&address)) {
                (Some(name), _) => name,
                (None, Some(LinkTarget::Lesson(name))) => name,
                (None, _) => "",
            };
            runtime
                .with(|driver| driver.controller.reopen_lesson(name, &text, revision, step, moves));
        }
    }
}

/// Opens a run's JSON, in Compare if the address says so.
fn reopen(runtime: &Runtime, run: &str, origin: Origin) {
    let address = browser::address();
    let is_compared = Fragment::of(&address).has(COMPARE);
    let options = if is_compared { CompareOptions::of(&address).ok() } else { None };
    open_run::open_compared(runtime, run, origin, options.map(|options| options.settings));
}
