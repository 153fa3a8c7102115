//! Decides whose workbook is open, on a computer that several students may share.
//!
//! A *turn* is the time in which one student is known to be at the page. It begins when they choose
//! a workbook, or with the first answer in a browser that has none. It lasts through a reload, and
//! ends with the visit, the hand-in or a long absence. Between turns nothing is recorded, and a
//! lesson waits for the answer to [`WhoseWork`].

use super::{Controller, Start};
use crate::features::hand_in::store::{WorkbookStore, Workbooks};
use crate::features::hand_in::whose::WhoseWork;
use crate::model::command::Command;
use crate::model::hand_in::{HandInForm, WorkbookCommand, WorkbookId};
use crate::model::layers::Level;
use crate::model::selection::Panel;
use crate::platform::address::Display;
use crate::platform::work::{PROGRESS_KEY, WorkStore};
use raftbank_scenario::TextOrigin;

/// The time without a press after which another student may have sat down.
const ABSENCE_SECONDS_MAX: u64 = 30 * 60;

/// The time that a reload may take. A tab that the browser restores later is a new visit.
const RELOAD_SECONDS_MAX: u64 = 60;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum StudentPresence {
    /// The browser has nobody's work, so the first answer begins a workbook without a question.
    #[default]
    First,
    /// The open workbook is only shown, until the visitor has said which is theirs.
    Unknown,
    Present {
        last_press_seconds: u64,
    },
    /// The student has handed in or deleted their work. The turn ends when that panel closes.
    Leaving,
}

impl Controller {
    pub(super) fn workbooks(&self) -> Workbooks<'_> {
        let store = (self.screen.display != Display::Embed).then(|| self.platform.work());
        Workbooks { store, unsaved: &self.homework.unsaved }
    }

    pub(super) fn workbook_store(&self) -> WorkbookStore<'_> {
        self.workbooks().open(&self.homework.open)
    }

    /// Shows the workbook that was used last, unless a student has a turn.
    pub(super) fn look_for_work(&mut self) {
        if matches!(self.homework.presence, StudentPresence::First | StudentPresence::Unknown) {
            let is_shown = self.homework.presence == StudentPresence::Unknown
                && self.workbook_store().has_work();
            if !is_shown {
                let last = self.workbooks().with_work().next().map(|store| store.id);
                self.homework.presence =
                    if last.is_some() { StudentPresence::Unknown } else { StudentPresence::First };
                self.open_workbook(last.unwrap_or_default());
            }
        }
    }

    /// Checks, before a press is executed, that it is still known whose it is.
    pub(super) fn note_press(&mut self) {
        let now = self.platform.unix_seconds();
        match self.homework.presence {
            StudentPresence::Present { .. } if self.is_student_present() => {
                self.homework.presence = StudentPresence::Present { last_press_seconds: now };
            }
            StudentPresence::Present { .. } => self.end_turn(),
            // Another tab may have begun a workbook.
            StudentPresence::First if self.lesson().is_some() => self.sync_homework(),
            StudentPresence::First | StudentPresence::Unknown | StudentPresence::Leaving => {}
        }
    }

    fn is_student_present(&self) -> bool {
        let StudentPresence::Present { last_press_seconds } = self.homework.presence else {
            return false;
        };
        self.platform.unix_seconds().saturating_sub(last_press_seconds) <= ABSENCE_SECONDS_MAX
    }

    /// Ends what lasts only as long as the hand-in panel, and restarts a lesson that shows another
    /// student's work.
    pub(super) fn follow_turn(&mut self) {
        let panel = self.layers().panel();
        if panel != Some(Panel::HandIn) {
            self.homework.offered_link = None;
            if self.homework.presence == StudentPresence::Leaving {
                self.end_turn();
            }
        }
        if self.homework.is_lesson_outdated && panel.is_none() && !self.is_loading() {
            self.reopen_lesson_afresh();
        }
    }

    fn end_turn(&mut self) {
        // An embed has no storage, and so only its own visitor's work.
        self.homework.presence = match self.screen.display {
            Display::Embed => {
                StudentPresence::Present { last_press_seconds: self.platform.unix_seconds() }
            }
            _ => StudentPresence::Unknown,
        };
        self.sync_homework();
    }

    /// Whether the open lesson has something that could count, and it is not known for whom.
    pub(super) fn waits_for_student(&self) -> bool {
        self.homework.presence == StudentPresence::Unknown
            && self.homework_player().is_some_and(|player| !player.is_done())
    }

    pub(super) fn remind_of_student(&mut self) {
        self.clear_sidebar();
        self.show_notice("first choose your work, or begin your own");
    }

    /// Whether the open panel, or else the lesson, waits for the answer to [`WhoseWork`].
    pub(super) fn asks_whose_work(&self) -> bool {
        match self.layers().panel() {
            Some(Panel::HandIn) => {
                self.homework.offered_link.is_some()
                    || self.homework.presence == StudentPresence::Unknown
            }
            panel => panel.is_none() && self.waits_for_student(),
        }
    }

    pub(super) fn whose_work(&self) -> WhoseWork {
        let now = self.platform.unix_seconds();
        if let Some(link) = &self.homework.offered_link {
            return WhoseWork::of_link(link, &self.possible_owners(link), now);
        }
        let form = self.screen.state.hand_in.as_deref().filter(|_| self.layers().has(Level::Panel));
        let workbooks: Vec<_> = self.workbooks().with_work().collect();
        WhoseWork::of_visit(&workbooks, now, form.map_or(Command::LeaveRun, HandInForm::close))
    }

    pub(super) fn workbook_command(&mut self, command: WorkbookCommand) {
        match command {
            WorkbookCommand::Ask => {
                self.end_turn();
                if self.layers().has_learn() {
                    self.open_hand_in();
                    if let Some(form) = self.hand_in_form() {
                        form.is_only_asking = true;
                    }
                }
                return;
            }
            // A second press must not begin a second workbook.
            _ if !self.asks_whose_work() => return,
            WorkbookCommand::Continue(id) => self.begin_turn(id),
            WorkbookCommand::Begin(name) => {
                self.begin_turn(WorkbookId::random(self.platform.random()));
                self.workbook_store().set_name(&name);
            }
        }
        self.save_position();
        self.continue_hand_in();
    }

    pub(super) fn begin_turn(&mut self, id: WorkbookId) {
        self.homework.presence =
            StudentPresence::Present { last_press_seconds: self.platform.unix_seconds() };
        self.workbooks().put_first(&id);
        self.open_workbook(id);
    }

    /// Gives the first student a workbook, with the progress that they have made so far. Its id is
    /// new, so that nobody else can be writing to it.
    pub(super) fn begin_first_turn(&mut self) {
        let unowned = self.workbook_store();
        let progress = unowned.get(PROGRESS_KEY).filter(|text| !text.is_empty());
        let id = WorkbookId::random(self.platform.random());
        if let Some(progress) = progress {
            self.workbooks().open(&id).set(PROGRESS_KEY, &progress);
            unowned.set(PROGRESS_KEY, "");
        }
        self.homework.open = id.clone();
        self.begin_turn(id);
    }

    pub(super) fn open_workbook(&mut self, id: WorkbookId) {
        if std::mem::replace(&mut self.homework.open, id) != self.homework.open {
            self.homework.is_lesson_outdated = true;
        }
    }

    /// Opens the lesson again, without the last student's answers, moves and result.
    fn reopen_lesson_afresh(&mut self) {
        // A lesson that was left can come back, and is still outdated then.
        if self.lesson().is_none() {
            return;
        }
        self.homework.is_lesson_outdated = false;
        let is_own = self.is_own_work();
        let Some(player) = self.lesson().filter(|player| is_own && player.is_homework()) else {
            return;
        };
        let step = match player.source().course() {
            Some(lesson) if self.homework.resumed == Some(lesson.name) => {
                self.saved_step(lesson.name)
            }
            _ if player.step().is_some() || player.has_rounds() => player.step_index(),
            _ => 0,
        };
        let origin = TextOrigin::Shared(player.prepared().revision());
        let (text, source) = (player.text.clone(), player.source().clone());
        self.open_scenario(&text, origin, Some(source), Start::At(step));
    }

    /// Writes down the student's turn for a reload.
    pub(crate) fn turn_note(&self) -> Option<String> {
        let now = self.platform.unix_seconds();
        self.is_student_present().then(|| format!("{} {now}", self.homework.open.as_str()))
    }

    /// Continues the turn from before a reload.
    pub(crate) fn resume_turn(&mut self, note: &str) {
        if let Some((id, left_seconds)) = note.split_once(' ')
            && let Ok(left_seconds) = left_seconds.parse()
            && self.platform.unix_seconds().saturating_sub(left_seconds) <= RELOAD_SECONDS_MAX
        {
            self.begin_turn(WorkbookId::new(id));
            self.sync_homework();
        }
    }
}
