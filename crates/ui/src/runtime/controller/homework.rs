//! Keeps a student's first answers and solutions.
//!
//! All tabs share them through the store, which is read again before every change. So one tab
//! neither overwrites what another has added, nor brings back what another has deleted.
//!
//! Only two commands decide a question: an option, and *Skip*. Until then, nothing plays its step.

use super::Controller;
use crate::compat::stored;
use crate::features::hand_in::marking::{self, Keeping};
use crate::features::hand_in::workbook::{Record, Workbook};
use crate::features::lesson::player::{LessonPlayer, Source};
use crate::features::sidebar::Marking;
use crate::platform::address::Display;
use raftbank_bank::base::Revision;
use raftbank_engine::scenario::FirstAnswer;

#[derive(Default)]
pub(super) struct HomeworkState {
    /// All of the student's work, as it was when the store was last read.
    pub workbook: Workbook,
    /// The work that is not in the store, newest first. It lasts for this visit.
    pub unsaved: Vec<Record>,
    /// The student's name, while it is not in the store.
    pub unsaved_name: Option<String>,
    /// The name that the work had before another was typed, for the rest of this visit.
    pub replaced_name: Option<String>,
    /// Whether the store has refused the latest progress, and so would refuse an answer.
    pub has_refused_progress: bool,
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

    fn homework_player(&self) -> Option<&LessonPlayer> {
        self.followed_lesson().filter(|player| player.is_homework() && self.is_own_work())
    }

    /// Returns the answer that counts for the question of the open step.
    fn first_answer(&self) -> Option<FirstAnswer> {
        let player = self.homework_player()?;
        let question = player.question_index()?;
        let mut blank = Record::blank(player);
        blank.work.update_questions();
        self.homework.workbook.find(&blank)?.work.first_answers()[question]
    }

    pub(super) fn awaits_first_answer(&self) -> bool {
        self.homework_player().is_some_and(LessonPlayer::is_asking) && self.first_answer().is_none()
    }

    pub(super) fn remind_of_question(&mut self) {
        self.clear_sidebar();
        self.homework.is_reminding = true;
    }

    /// Keeps the chosen option, or that none was chosen, if this is the question's first answer.
    pub(super) fn note_answer(&mut self, chosen: Option<usize>) {
        self.sync_homework();
        if let Some(player) = self.homework_player().filter(|_| self.awaits_first_answer())
            && let Some(question) = player.question_index()
        {
            let mut record = Record::blank(player);
            let mut answers = record.work.first_answers();
            answers[question] =
                Some(FirstAnswer { chosen, unix_seconds: self.platform.unix_seconds() });
            record.work.set_first_answers(&answers);
            self.keep_work(record);
        }
    }

    /// Keeps the open lesson if it is finished or solved, or has answers from an earlier release.
    pub(super) fn note_lesson(&mut self) {
        self.sync_homework();
        let Some(player) = self.homework_player() else { return };
        let unclaimed =
            stored::homework::unclaimed(self.platform.work(), &self.homework.workbook, player);
        let mut record = Record::blank(player);
        record.work.solution = player.own_solution(self.tip().world());
        let is_done =
            if record.has_challenge { record.work.solution.is_some() } else { player.is_done() };
        for record in unclaimed.into_iter().chain(is_done.then_some(record)) {
            self.keep_work(record);
        }
    }

    fn keep_work(&mut self, record: Record) {
        self.homework.unsaved.insert(0, record);
        self.sync_homework();
    }

    /// Reads the store, and adds the unsaved work to it, except in an embed.
    pub(super) fn sync_homework(&mut self) {
        let store = self.platform.work();
        let stored = Workbook::load(store);
        let HomeworkState { workbook, unsaved, .. } = &mut self.homework;
        *workbook = unsaved.iter().chain(stored.records()).cloned().collect();
        if *workbook == stored || (self.screen.display != Display::Embed && workbook.save(store)) {
            unsaved.clear();
        }
        self.lessons.progress.has_records = !workbook.records().is_empty();
    }

    pub(super) fn keeping(&self) -> Keeping {
        if self.screen.display == Display::Embed {
            Keeping::Embed
        } else if !self.homework.unsaved.is_empty() || self.homework.has_refused_progress {
            Keeping::Tab
        } else if self.platform.is_in_foreign_frame() {
            Keeping::ForeignFrame
        } else {
            Keeping::Browser
        }
    }

    pub(super) fn marking(&self) -> Option<Marking> {
        let player = self.homework_player()?;
        let replaced = self.homework.replaced_name.clone().filter(|name| !name.trim().is_empty());
        marking::line(
            player,
            self.first_answer(),
            replaced.unwrap_or_else(|| self.student_name()).trim(),
            self.keeping(),
            self.homework.is_reminding,
        )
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
