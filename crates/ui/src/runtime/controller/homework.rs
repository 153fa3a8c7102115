//! Keeps a student's first answers and finished lessons, and collects them for handing in.
//!
//! All tabs share them through `localStorage`, which is read again for every use. So one tab neither
//! overwrites what another has added, nor brings back what another has deleted. Memory holds only
//! what could not be stored.
//!
//! Release 0.4.0 stored that a lesson was done, and its first answers, but not which questions they
//! belong to. Such a lesson is played off screen when the panel opens, and recorded then.

use super::lesson::{PROGRESS, saved_progress};
use super::{Controller, Effect, Platform};
use crate::features::hand_in::NOT_KEPT;
use crate::features::hand_in::finished::FinishedLesson;
use crate::features::learn::progress::Progress;
use crate::features::lesson::first_answers::FirstAnswers;
use crate::model::hand_in::{HandInCommand, HandInForm};
use crate::model::selection::Panel;
use crate::platform::address::Display;
use raftbank_engine::scenario::PreparedLesson;
use raftbank_engine::scenario::library::{Chapter, Entry, LIBRARY};
use std::rc::Rc;

/// The `localStorage` keys of the first answers, the finished lessons and the student's name.
const ANSWERS: &str = "raftbank-answers";
pub(super) const FINISHED: &str = "raftbank-homework";
const NAME: &str = "raftbank-student";

/// The part of the student's work that the storage has refused. It lasts for this visit.
#[derive(Default)]
pub(super) struct Unsaved {
    /// Lines that belong at the end of `ANSWERS`.
    answers: String,
    /// Lines that belong at the end of `FINISHED`.
    finished: String,
    name: Option<String>,
}

impl Controller {
    /// Whether what is done in the open lesson is the student's own work. A projector shows a lesson
    /// to a class, and a review shows the work in a link.
    pub(super) fn is_own_work(&self) -> bool {
        let reader = self.session.run.script.reader.as_ref();
        self.screen.display != Display::Lecture
            && reader.is_some_and(|reader| !reader.is_reviewing())
    }

    /// Keeps the answer to the step's question, if it is the first.
    pub(super) fn note_answer(&mut self) {
        if self.is_own_work()
            && let Some(reader) = &self.session.run.script.reader
            && let Some(line) = self.first_answers().new_line(reader)
        {
            self.unsaved.answers += &line;
            self.store_work();
        }
    }

    /// Keeps the open lesson for handing in, if it is finished.
    pub(super) fn note_finished(&mut self) {
        if let Some(reader) = &self.session.run.script.reader
            && let Some(record) =
                FinishedLesson::of(reader, self.tip().world(), &self.first_answers())
        {
            self.add_finished(&record);
            // Nobody expects an embed to save anything.
            if !self.store_work() && self.screen.display != Display::Embed {
                self.show_notice(NOT_KEPT);
            }
        }
    }

    fn add_finished(&mut self, record: &FinishedLesson) {
        if record.is_news(&self.finished()) {
            self.unsaved.finished += &record.to_line();
        }
        self.lessons.progress.has_records = true;
    }

    fn first_answers(&self) -> FirstAnswers {
        FirstAnswers::parse(&all_lines(&*self.platform, ANSWERS, &self.unsaved.answers))
    }

    fn finished(&self) -> Vec<FinishedLesson> {
        FinishedLesson::parse_all(&all_lines(&*self.platform, FINISHED, &self.unsaved.finished))
    }

    /// Moves unsaved work to the storage, except in an embed. Returns whether all of it is stored.
    fn store_work(&mut self) -> bool {
        let platform = &*self.platform;
        let Unsaved { answers, finished, name } = &mut self.unsaved;
        if self.screen.display != Display::Embed {
            for (key, lines) in [(ANSWERS, &mut *answers), (FINISHED, &mut *finished)] {
                if !lines.is_empty() && store(platform, key, &all_lines(platform, key, lines)) {
                    lines.clear();
                }
            }
            name.take_if(|name| store(platform, NAME, name));
        }
        answers.is_empty() && finished.is_empty()
    }

    /// Opens the panel for handing in.
    pub(super) fn open_hand_in(&mut self) {
        let form = HandInForm { is_from_learn: self.is_learning(), ..HandInForm::default() };
        self.screen.state.hand_in = Some(Rc::new(form));
        self.show_panel(Some(Panel::HandIn));
        self.update_hand_in();
    }

    pub(super) fn hand_in_command(&mut self, command: HandInCommand) {
        let Some(form) = self.hand_in_form() else { return };
        let was_confirming = std::mem::take(&mut form.is_confirming);
        match command {
            HandInCommand::Name(name) => self.unsaved.name = Some(name),
            HandInCommand::Confirm(is_confirming) => form.is_confirming = is_confirming,
            HandInCommand::Delete if was_confirming && form.can_delete => self.delete_work(),
            HandInCommand::Delete => {}
        }
        self.update_hand_in();
    }

    fn delete_work(&mut self) {
        // The keys are emptied, because the bank's journal takes a missing key for lost data.
        for key in [PROGRESS, FINISHED, ANSWERS, NAME] {
            self.platform.storage_set(key, "");
        }
        self.unsaved = Unsaved::default();
        self.lessons.progress = Progress::default();
        // The open lesson still shows the last student's answers or moves.
        if self.session.run.script.reader.is_some() {
            self.close_imported();
        }
    }

    /// Returns the contents of the panel, while it is open.
    pub(crate) fn hand_in_form(&mut self) -> Option<&mut HandInForm> {
        let state = &mut self.screen.state;
        state.hand_in.as_mut().filter(|_| state.look.panel == Some(Panel::HandIn)).map(Rc::make_mut)
    }

    /// Fills the open panel with what is stored, and asks for its link if that has changed.
    pub(crate) fn update_hand_in(&mut self) {
        let Some(mut form) = self.hand_in_form().map(std::mem::take) else { return };
        let is_kept = self.store_work();
        let name = self.unsaved.name.clone().or_else(|| self.platform.storage_get(NAME));
        form.name = name.unwrap_or_default();

        // A lesson without a record gets one by being played. A challenge cannot: it lacks the moves.
        let finished = self.finished();
        let mut missing = Vec::new();
        for entry in self.done_without_record(&finished) {
            if entry.chapter == Chapter::Challenges || form.unavailable.contains(&entry.name) {
                missing.push(entry);
            } else if !std::mem::replace(&mut form.is_collecting, true) {
                self.effects.push_back(Effect::PlayFinished(entry));
            }
        }

        let json = form.fill(finished, &self.first_answers(), &missing);
        let has_work = !form.rows.is_empty() || !missing.is_empty();
        form.can_delete = has_work && self.screen.display != Display::Embed;
        form.warnings.extend((!is_kept).then(|| NOT_KEPT.to_owned()));

        // A link is never shown for other contents than the panel's.
        if json != form.json {
            self.effects.extend(json.clone().map(Effect::PackHomework));
            form.json = json;
            form.link = None;
            form.is_copied = false;
        }
        self.screen.state.hand_in = Some(Rc::new(form));
    }

    /// Lists the lessons that Learn marks as done, but that have no record.
    fn done_without_record(&self, finished: &[FinishedLesson]) -> Vec<&'static Entry> {
        let saved = saved_progress(&*self.platform);
        let is_done = |entry: &Entry| match entry.chapter {
            Chapter::Tour => false,
            // A round that cannot be graded is pointed out even if the storage refuses the progress.
            Chapter::Challenges => saved.is_done(entry) || self.lessons.progress.is_done(entry),
            _ => saved.is_done(entry),
        };
        let has_record = |entry: &Entry| finished.iter().any(|record| record.id == entry.name);
        LIBRARY.iter().filter(|entry| is_done(entry) && !has_record(entry)).collect()
    }

    /// Records a lesson that [`Effect::PlayFinished`] has asked for, or that it could not be played.
    pub(crate) fn receive_played(&mut self, entry: &'static Entry, lesson: Option<PreparedLesson>) {
        let Some(form) = self.hand_in_form() else { return };
        form.is_collecting = false;
        match lesson {
            None => form.unavailable.push(entry.name),
            // The work may have been deleted meanwhile.
            Some(_) if !saved_progress(&*self.platform).is_done(entry) => {}
            Some(lesson) => self.add_finished(&FinishedLesson::of_course(entry, &lesson)),
        }
        self.update_hand_in();
    }

    /// Shows the link that [`Effect::PackHomework`] has asked for, unless it is out of date.
    pub(crate) fn receive_homework_link(&mut self, json: &str, link: String) {
        if let Some(form) = self.hand_in_form().filter(|form| form.json.as_deref() == Some(json)) {
            form.link = Some(link);
        }
    }
}

/// Returns the lines of a key, followed by those that it has yet to get.
fn all_lines(platform: &dyn Platform, key: &str, unsaved: &str) -> String {
    let stored = platform.storage_get(key).unwrap_or_default();
    let separator = if stored.is_empty() || stored.ends_with('\n') { "" } else { "\n" };
    [&stored, separator, unsaved].concat()
}

/// Writes a key, and returns whether the storage has accepted it.
fn store(platform: &dyn Platform, key: &str, text: &str) -> bool {
    platform.storage_set(key, text);
    platform.storage_get(key).as_deref() == Some(text)
}
