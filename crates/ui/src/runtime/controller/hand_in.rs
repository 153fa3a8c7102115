//! The panel in which a student hands in their work, deletes it, or brings it back from a link.

use super::presence::StudentPresence;
use super::{Controller, Effect};
use crate::features::hand_in::restoring::LinkedWork;
use crate::features::hand_in::store::WorkbookStore;
use crate::features::hand_in::workbook::{Record, Workbook};
use crate::model::hand_in::{HandInCommand, HandInForm, WorkbookId};
use crate::model::selection::Panel;
use crate::platform::address::Display;
use crate::platform::deletion;
use raftbank_scenario::library::{Chapter, Entry};
use std::rc::Rc;

impl Controller {
    pub(super) fn open_hand_in(&mut self) {
        let form = HandInForm { is_from_learn: self.layers().has_learn(), ..HandInForm::default() };
        self.screen.state.hand_in = Some(Rc::new(form));
        self.homework.offered_link = None;
        self.show_panel(Some(Panel::HandIn));
        self.continue_hand_in();
    }

    /// Goes on with what the panel was opened for, in the workbook that is now open.
    pub(super) fn continue_hand_in(&mut self) {
        if self.hand_in_form().is_some_and(|form| form.is_only_asking) {
            return self.open_learn();
        }
        self.sync_homework();
        let outcome = self.homework.offered_link.take().map(|link| self.restore_work(&link));
        let owner = self.homework.name.clone();
        if let Some(form) = self.hand_in_form() {
            form.show_owner(owner);
            form.restored = outcome;
        }
        self.update_hand_in();
    }

    pub(super) fn hand_in_command(&mut self, command: HandInCommand) {
        if matches!(command, HandInCommand::Restore(_)) {
            self.open_hand_in();
        }
        self.update_hand_in();
        let is_decided = self.homework.presence != StudentPresence::Unknown;
        let Some(form) = self.hand_in_form() else { return };
        let was_confirming = std::mem::take(&mut form.is_confirming);
        match command {
            HandInCommand::Confirm(is_confirming) => form.is_confirming = is_confirming,
            HandInCommand::Restore(json) => self.offer_link(&json),
            _ if !is_decided => {}
            HandInCommand::Name(name) => {
                form.name = name;
                if form.is_naming || !form.has_other_name() {
                    self.save_name();
                }
            }
            HandInCommand::NameTyped => form.is_naming &= !form.has_name(),
            HandInCommand::CorrectName if form.has_name() => self.save_name(),
            HandInCommand::Delete if was_confirming => self.delete_work(),
            HandInCommand::CorrectName | HandInCommand::Delete => {}
            HandInCommand::Copied => self.note_delivery(),
        }
        self.update_hand_in();
    }

    fn save_name(&mut self) {
        let Some(form) = self.hand_in_form() else { return };
        form.owner = form.name.trim().to_owned();
        let name = form.owner.clone();
        self.workbook_store().set_name(&name);
    }

    /// Ends the student's turn with this panel, since they have taken their link and may leave.
    pub(super) fn note_delivery(&mut self) {
        let Some(form) = self.hand_in_form().filter(|form| form.link.is_some()) else { return };
        form.is_naming = false;
        if self.homework.presence != StudentPresence::Unknown {
            self.homework.presence = StudentPresence::Leaving;
        }
    }

    /// Lists the workbooks that may be the same student's as a link.
    pub(super) fn possible_owners(&self, link: &LinkedWork) -> Vec<WorkbookStore<'_>> {
        self.workbooks().with_work().filter(|store| link.may_belong_to(&store.name())).collect()
    }

    /// Restores a link, or asks first if some work in this browser may be the same student's.
    fn offer_link(&mut self, json: &str) {
        let link = match LinkedWork::from_json(json) {
            Ok(link) => link,
            Err(why) => return self.show_notice(&format!("The link cannot be read: {why}")),
        };
        let owners = self.possible_owners(&link);
        let same = owners.iter().find(|store| Workbook::load(*store).records() == link.records());
        let new = || owners.is_empty().then(|| WorkbookId::random(self.platform.random()));
        let certain = same.map(|store| store.id.clone()).or_else(new);
        self.homework.offered_link = Some(link);
        if let Some(id) = certain {
            self.begin_turn(id);
            self.continue_hand_in();
        }
    }

    /// Merges a link into the open workbook, and says what that has done.
    fn restore_work(&mut self, link: &LinkedWork) -> String {
        if self.homework.name.is_empty() {
            self.workbook_store().set_name(&link.name);
        }
        let outcome = link.outcome(&self.homework.workbook);
        self.keep_work(link.merged_with(&self.homework.workbook).records());

        let completed = self.homework.workbook.records().iter().filter_map(Record::completed);
        let newly_done: Vec<_> =
            completed.filter(|lesson| !self.homework.progress.is_done(lesson)).collect();
        for lesson in newly_done {
            self.note_progress(lesson, 0, 0, true);
        }
        outcome
    }

    /// Deletes the open workbook. The page says so if that fails.
    fn delete_work(&mut self) {
        let is_deleted = self.workbook_store().delete();
        deletion::report(is_deleted);
        if is_deleted {
            self.homework.presence = StudentPresence::Leaving;
            self.open_workbook(WorkbookId::random(self.platform.random()));
            self.continue_hand_in();
        }
    }

    /// Returns the contents of the panel, while it is open.
    pub(crate) fn hand_in_form(&mut self) -> Option<&mut HandInForm> {
        let state = &mut self.screen.state;
        state
            .hand_in
            .as_mut()
            .filter(|_| state.layers.panel() == Some(Panel::HandIn))
            .map(Rc::make_mut)
    }

    /// Fills the open panel with what is stored, and asks for its link if that has changed.
    pub(crate) fn update_hand_in(&mut self) {
        let Some(mut form) = self.hand_in_form().map(std::mem::take) else { return };
        self.sync_homework();
        // Another tab may have named the workbook.
        if form.owner != self.homework.name {
            form.show_owner(self.homework.name.clone());
        }
        let json = form.fill(self.homework.workbook.records(), &self.won_without_record());
        form.can_delete = self.screen.display != Display::Embed && self.has_something_to_delete();
        form.warnings.extend(self.keeping().warning().map(str::to_owned));
        form.is_in_frame = self.keeping().is_frame();
        form.is_confirming &= form.can_delete;
        let has_any_work = self.workbooks().with_work().next().is_some();
        form.other_student = self.other_student().filter(|_| has_any_work);

        // A link is never shown for other contents than the panel's.
        if json != form.json {
            self.effects.extend(json.clone().map(Effect::PackHomework));
            form.json = json;
            form.link = None;
            form.is_copied = false;
        }
        self.screen.state.hand_in = Some(Rc::new(form));
    }

    pub(super) fn has_something_to_delete(&self) -> bool {
        self.homework.progress.latest().is_some() || self.workbook_store().has_work()
    }

    /// Lists the challenges that Learn marks as done, but whose moves are not kept.
    fn won_without_record(&self) -> Vec<&'static Entry> {
        let records = self.homework.workbook.records();
        let has_record = |entry: &Entry| records.iter().any(|record| record.id == entry.name);
        let is_done = |entry: &Entry| self.homework.progress.is_done(entry);
        Chapter::Challenges.lessons().filter(|entry| is_done(entry) && !has_record(entry)).collect()
    }

    /// Shows the link that [`Effect::PackHomework`] has asked for, unless it is out of date.
    pub(crate) fn receive_homework_link(&mut self, json: &str, link: String) {
        if let Some(form) = self.hand_in_form().filter(|form| form.json.as_deref() == Some(json)) {
            form.link = Some(link);
        }
    }
}
