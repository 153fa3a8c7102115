//! Keeps a student's first answers, solutions and progress in their workbook.
//!
//! All tabs share it through the store, which is read again before every change. So one tab
//! neither overwrites what another has added, nor brings back what another has deleted.
//!
//! Only two commands decide a question: an option, and *Skip*. Until then, nothing plays its step.
//! A lesson's end counts when the student reaches it, and not when the page opens there.

use super::Controller;
use super::presence::StudentPresence;
use crate::features::hand_in::marking::{self, Keeping};
use crate::features::hand_in::restoring::LinkedWork;
use crate::features::hand_in::store::Unsaved;
use crate::features::hand_in::workbook::{Record, Workbook};
use crate::features::learn::progress::Progress;
use crate::features::lesson::player::{LessonPlayer, Source};
use crate::legacy;
use crate::model::hand_in::WorkbookId;
use crate::model::sidebar::Marking;
use crate::platform::address::Display;
use crate::platform::work::{PROGRESS_KEY, WorkStore};
use raftbank_bank::base::Revision;
use raftbank_scenario::FirstAnswer;
use raftbank_scenario::library::Entry;

#[derive(Default)]
pub(super) struct HomeworkState {
    pub presence: StudentPresence,
    /// The workbook that the page shows.
    pub open: WorkbookId,
    /// Its owner's name, its records and its progress, as they were when the store was last read.
    pub name: String,
    pub workbook: Workbook,
    pub progress: Progress,
    pub unsaved: Unsaved,
    /// A link that waits until the student has said whether some work here is theirs too.
    pub offered_link: Option<LinkedWork>,
    /// The lesson that was opened at a saved step before it was known whose step that is.
    pub resumed: Option<&'static str>,
    /// Whether the lesson on screen was opened with another workbook.
    pub is_lesson_outdated: bool,
    /// Whether the last command was refused, because a question waits for its first answer.
    pub is_reminding: bool,
}

impl Controller {
    /// Whether what is done in the open lesson is the student's own work. A projector shows a lesson
    /// to a class, and a review shows the work in a link.
    pub(super) fn is_own_work(&self) -> bool {
        let player = self.lesson();
        self.screen.display != Display::Lecture
            && player.is_some_and(|player| !player.is_reviewing())
            && self.platform.has_sidebar()
    }

    /// Whether what is done in the open lesson goes into the open workbook.
    pub(super) fn is_recording(&self) -> bool {
        self.is_own_work()
            && self.homework.presence != StudentPresence::Unknown
            && !self.homework.is_lesson_outdated
    }

    pub(super) fn homework_player(&self) -> Option<&LessonPlayer> {
        self.followed_lesson().filter(|player| player.is_homework() && self.is_own_work())
    }

    /// Returns what the open workbook has of a lesson.
    fn record(&self, player: &LessonPlayer) -> Record {
        let mut blank = Record::blank(player);
        blank.work.update_questions();
        self.homework.workbook.find(&blank).cloned().unwrap_or(blank)
    }

    /// Returns the answer that counts for the question of the open step.
    fn first_answer(&self) -> Option<FirstAnswer> {
        let player = self.homework_player()?;
        self.record(player).work.first_answers()[player.question_index()?]
    }

    pub(super) fn awaits_first_answer(&self) -> bool {
        self.homework_player().is_some_and(LessonPlayer::is_asking) && self.first_answer().is_none()
    }

    /// Whether the open lesson has a question whose answer could still count. The page then offers
    /// its key to nobody but its author.
    pub(crate) fn withholds_key(&self) -> bool {
        self.lesson().is_some_and(|player| {
            // The answers in the open workbook may be another student's.
            let is_open = |first: &Option<FirstAnswer>| first.is_none() || !self.is_recording();
            self.is_own_work()
                && self.lessons.written_text.as_ref() != Some(&player.text)
                && self.record(player).work.first_answers().iter().any(is_open)
        })
    }

    pub(super) fn remind_of_question(&mut self) {
        self.clear_sidebar();
        self.homework.is_reminding = true;
    }

    /// Keeps the chosen option, or that none was chosen, if this is the question's first answer.
    pub(super) fn note_answer(&mut self, chosen: Option<usize>) {
        if self.is_recording()
            && let Some(player) = self.homework_player().filter(|player| player.is_asking())
            && let Some(question) = player.question_index()
        {
            let mut record = Record::blank(player);
            let mut answers = record.work.first_answers();
            answers[question] =
                Some(FirstAnswer { chosen, unix_seconds: self.platform.unix_seconds() });
            record.work.set_first_answers(&answers);
            self.claim_workbook();
            if self.awaits_first_answer() {
                self.keep_work(&[record]);
            }
        }
    }

    /// Saves the student's place in the lesson, and its result if they have just reached its end.
    pub(super) fn save_progress(&mut self) {
        let Some(player) = self.lesson().filter(|player| player.is_done() && self.is_recording())
        else {
            return self.save_position();
        };
        let lesson = player.source().course();
        let mut record = Record::blank(player);
        record.work.solution = player.own_solution(self.tip().world());
        // A lesson's questions have a record as soon as one is answered.
        let has_no_task = !record.has_challenge && record.work.answers.is_empty();
        if player.is_homework() && (record.work.solution.is_some() || has_no_task) {
            self.claim_workbook();
            self.keep_work(&[record]);
        } else {
            self.sync_homework();
        }
        if let (Some(lesson), Some(player)) =
            (lesson, self.lesson().filter(|_| self.is_recording()))
        {
            let is_complete = !self.record(player).has_open_question();
            self.note_progress(lesson, 0, step_count(player), is_complete);
        }
    }

    /// Saves the student's place in the lesson, unless that is its end.
    pub(super) fn save_position(&mut self) {
        self.sync_homework();
        let Some(player) = self.lesson().filter(|player| !player.is_done() && self.is_recording())
        else {
            return;
        };
        let old_answers =
            legacy::homework::unclaimed(&self.workbook_store(), &self.homework.workbook, player);
        // A teacher's variant of a lesson may keep its title, but is not that lesson.
        if let Some(lesson) = player.source().course() {
            let steps = step_count(player);
            self.note_progress(lesson, player.step_index().min(steps), steps, false);
        }
        if let Some(record) = old_answers {
            self.keep_work(&[record]);
        }
    }

    pub(super) fn note_progress(
        &mut self,
        lesson: &'static Entry,
        step: usize,
        steps: usize,
        is_end: bool,
    ) {
        if self.homework.progress.note(lesson, step, steps, is_end) {
            self.workbook_store().set(PROGRESS_KEY, &self.homework.progress.to_text());
        }
    }

    /// Makes sure that the student has a workbook, and reads it.
    fn claim_workbook(&mut self) {
        if self.homework.presence == StudentPresence::First {
            self.begin_first_turn();
        }
        self.sync_homework();
    }

    /// Merges records into the open workbook. Their solutions replace the stored ones.
    pub(super) fn keep_work(&mut self, records: &[Record]) {
        let store = self.workbook_store();
        let stored = Workbook::load(&store);
        let merged: Workbook = records.iter().chain(stored.records()).cloned().collect();
        if merged != stored {
            self.workbooks().put_first(&store.id);
            merged.save(&store);
        }
        self.sync_homework();
    }

    /// Reads the open workbook again, since another tab may have changed it.
    pub(super) fn sync_homework(&mut self) {
        self.workbooks().save_unsaved();
        self.look_for_work();
        let store = self.workbook_store();
        let (name, workbook, progress) =
            (store.name(), Workbook::load(&store), Progress::load(&store));
        self.homework.name = name;
        self.homework.workbook = workbook;
        self.homework.progress = progress;
    }

    pub(super) fn keeping(&self) -> Keeping {
        if self.screen.display == Display::Embed {
            Keeping::Embed
        } else if !self.homework.unsaved.is_empty() {
            Keeping::Tab
        } else if self.platform.is_in_foreign_frame() {
            Keeping::ForeignFrame
        } else if self.platform.is_work_flushed(&self.workbook_store().answers_key()) {
            Keeping::Browser
        } else {
            Keeping::Unflushed
        }
    }

    /// Labels the button that leads to another student's workbook, if this one has an owner.
    pub(super) fn other_student(&self) -> Option<String> {
        let has_owner =
            self.homework.presence != StudentPresence::First && self.keeping() != Keeping::Embed;
        has_owner.then(|| match self.homework.name.as_str() {
            "" => "Not your work?".to_owned(),
            name => format!("Not {name}?"),
        })
    }

    pub(super) fn marking(&self) -> Option<Marking> {
        let player = self.homework_player()?;
        marking::line(player, &self.record(player), self.keeping(), self.homework.is_reminding)
    }

    /// Returns the engine revision on which the student began a teacher's lesson that has open
    /// questions. Those are graded on it too.
    pub(super) fn begun_revision(&self, source: &Source) -> Option<Revision> {
        let mut records = self.homework.workbook.records().iter();
        let begun = records.find(|record| Some(record.id.as_str()) == source.fingerprint())?;
        Some(begun.work.revision())
            .filter(|revision| begun.has_open_question() && *revision < Revision::CURRENT)
    }
}

/// Counts the steps at which a lesson can be resumed. Rounds are none, because their challenge
/// always opens with all rules on.
fn step_count(player: &LessonPlayer) -> usize {
    if player.has_rounds() { 0 } else { player.prepared().step_count() }
}
