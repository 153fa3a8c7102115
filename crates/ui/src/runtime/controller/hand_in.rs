//! The panel in which a student hands in their work, deletes it, or brings it back from a link.

use super::homework::HomeworkState;
use super::{Controller, Effect};
use crate::features::hand_in::restoring::LinkedWork;
use crate::features::hand_in::workbook::{Record, Workbook};
use crate::features::learn::progress::Progress;
use crate::model::hand_in::{HandInCommand, HandInForm, OfferedLink};
use crate::model::selection::Panel;
use crate::platform::address::Display;
use crate::platform::deletion;
use crate::platform::work::{self, PROGRESS_KEY};
use raftbank_engine::scenario::library::{Chapter, Entry};
use std::rc::Rc;

const NAME_KEY: &str = "raftbank-student";

impl Controller {
    pub(super) fn open_hand_in(&mut self) {
        // The first name of nameless work has replaced nobody's.
        self.homework.replaced_name.take_if(|name| name.trim().is_empty());
        let form = HandInForm { is_from_learn: self.is_learning(), ..HandInForm::default() };
        self.screen.state.hand_in = Some(Rc::new(form));
        self.show_panel(Some(Panel::HandIn));
        self.update_hand_in();
    }

    pub(super) fn hand_in_command(&mut self, command: HandInCommand) {
        if matches!(command, HandInCommand::Restore(_)) {
            self.open_hand_in();
        }
        let Some(form) = self.hand_in_form() else { return };
        let was_confirming = std::mem::take(&mut form.is_confirming);
        match command {
            HandInCommand::Name(name) => {
                let owner = form.owner.clone();
                self.homework.replaced_name = Some(owner);
                self.homework.unsaved_name = Some(name);
            }
            HandInCommand::Confirm(is_confirming) => form.is_confirming = is_confirming,
            HandInCommand::Delete if was_confirming && form.can_delete => {
                form.restored = None;
                // On a shared computer, a student makes room for their own link in this way.
                let offered = form.offered.clone();
                if self.delete_work() {
                    self.accept_offer(offered);
                }
            }
            HandInCommand::Delete => {}
            HandInCommand::Restore(json) => self.offer_link(json),
            HandInCommand::Accept(true) => {
                let offered = form.offered.take();
                self.accept_offer(offered);
            }
            HandInCommand::Accept(false) => form.offered = None,
        }
        self.update_hand_in();
    }

    /// Restores a link, or asks first if the work in this browser may be somebody else's.
    fn offer_link(&mut self, json: String) {
        match LinkedWork::from_json(&json) {
            Ok(link) if link.needs_consent(&self.homework.workbook, &self.student_name()) => {
                if let Some(form) = self.hand_in_form() {
                    form.offered = Some(OfferedLink { json, forecast: Vec::new() });
                }
            }
            Ok(link) => self.restore_work(&link),
            Err(why) => self.show_notice(&format!("The link cannot be read: {why}")),
        }
    }

    fn accept_offer(&mut self, offered: Option<OfferedLink>) {
        if let Some(offered) = offered
            && let Ok(link) = LinkedWork::from_json(&offered.json)
        {
            self.restore_work(&link);
        }
    }

    /// Merges the work in a link with that in this browser.
    fn restore_work(&mut self, link: &LinkedWork) {
        self.sync_homework();
        if self.student_name().trim().is_empty() || self.homework.workbook.records().is_empty() {
            self.homework.unsaved_name = Some(link.name.clone());
            self.homework.replaced_name = None;
        }
        let outcome = link.outcome(&self.homework.workbook);
        self.homework.unsaved = link.merged_with(&self.homework.workbook).records().to_vec();
        self.sync_homework();

        let completed = self.homework.workbook.records().iter().filter_map(Record::completed);
        let newly_done: Vec<_> =
            completed.filter(|lesson| !self.lessons.progress.is_done(lesson)).collect();
        for lesson in newly_done {
            self.note_progress(lesson, 0, 0, true);
        }
        if let Some(form) = self.hand_in_form() {
            form.offered = None;
            form.restored = Some(outcome);
        }
    }

    /// Returns whether the work is gone. The page says so if it is not.
    fn delete_work(&mut self) -> bool {
        let is_deleted = student_keys().all(|key| work::clear(self.platform.work(), key));
        deletion::report(is_deleted);
        if !is_deleted {
            return false;
        }
        self.homework = HomeworkState::default();
        self.lessons.progress = Progress::default();
        // The open lesson still shows the last student's answers or moves.
        if self.lesson().is_some() {
            self.close_imported();
        }
        true
    }

    /// Returns the contents of the panel, while it is open.
    pub(crate) fn hand_in_form(&mut self) -> Option<&mut HandInForm> {
        let state = &mut self.screen.state;
        state.hand_in.as_mut().filter(|_| state.look.panel == Some(Panel::HandIn)).map(Rc::make_mut)
    }

    /// Fills the open panel with what is stored, and asks for its link if that has changed.
    pub(crate) fn update_hand_in(&mut self) {
        let Some(mut form) = self.hand_in_form().map(std::mem::take) else { return };
        let can_store = self.screen.display != Display::Embed;
        self.homework
            .unsaved_name
            .take_if(|name| can_store && self.platform.work().set(NAME_KEY, name));
        self.sync_homework();

        form.name = self.student_name();
        form.owner.clone_from(self.homework.replaced_name.as_ref().unwrap_or(&form.name));
        let missing = self.won_without_record();
        let json = form.fill(self.homework.workbook.records(), &missing);
        let is_stored = student_keys().any(|key| work::has_text(self.platform.work(), key));
        form.can_delete = can_store && (is_stored || !form.rows.is_empty() || !missing.is_empty());
        form.warnings.extend(self.keeping().warning().map(str::to_owned));
        form.is_in_frame = self.keeping().is_frame();
        // Another tab can change the work while the question is open.
        if let Some(offered) = &mut form.offered
            && let Ok(link) = LinkedWork::from_json(&offered.json)
        {
            offered.forecast = link.forecast(&self.homework.workbook, &form.name);
        }

        // A link is never shown for other contents than the panel's.
        if json != form.json {
            self.effects.extend(json.clone().map(Effect::PackHomework));
            form.json = json;
            form.link = None;
            form.is_copied = false;
        }
        self.screen.state.hand_in = Some(Rc::new(form));
    }

    pub(super) fn student_name(&self) -> String {
        self.homework
            .unsaved_name
            .clone()
            .or_else(|| self.platform.work().get(NAME_KEY))
            .unwrap_or_default()
    }

    /// Lists the challenges that Learn marks as done, but whose moves are not kept.
    fn won_without_record(&self) -> Vec<&'static Entry> {
        // A round that cannot be graded is pointed out even if the storage refuses the progress.
        let saved = Progress::load(self.platform.work());
        let is_done = |entry: &Entry| saved.is_done(entry) || self.lessons.progress.is_done(entry);
        let records = self.homework.workbook.records();
        let has_record = |entry: &Entry| records.iter().any(|record| record.id == entry.name);
        Chapter::Challenges.lessons().filter(|entry| is_done(entry) && !has_record(entry)).collect()
    }

    /// Shows the link that [`Effect::PackHomework`] has asked for, unless it is out of date.
    pub(crate) fn receive_homework_link(&mut self, json: &str, link: String) {
        if let Some(form) = self.hand_in_form().filter(|form| form.json.as_deref() == Some(json)) {
            form.link = Some(link);
        }
    }
}

/// Lists the keys of all that is stored about a student. The name is last, so that a deletion which
/// fails midway leaves no answers without it.
fn student_keys() -> impl Iterator<Item = &'static str> {
    Workbook::KEYS.into_iter().chain([PROGRESS_KEY, NAME_KEY])
}
