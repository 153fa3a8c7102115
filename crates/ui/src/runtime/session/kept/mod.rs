//! The runs that a tab keeps while it does not show them, so that no move of the visitor is lost.
//!
//! A *move* is an action of the visitor that no saved bank holds: one in a branch, a shared run, a
//! lesson, or a tab that cannot save. A run with moves is written down when it leaves the screen, as
//! a [`KeptRun`], and a [`Repetition`] brings it back. Each has a [`WayBack`]. A run is either open
//! or kept, so showing it removes it from the list.
//!
//! The list lives in memory. When the page is unloaded, it goes into the tab's storage, together with
//! the open runs. So only unloading can lose a move, and then the browser asks first.
//!
//! The sandboxes of *Next* are not kept, because *Next* makes them again.

mod repetition;
mod run;

pub(crate) use repetition::Repetition;
pub(crate) use run::{KeptBranch, KeptLesson, KeptRun, Subject, WayBack};

use super::{OpenRun, Session};
use crate::features::lesson::player::LessonPlayer;
use crate::features::run_kind::RunKind;
use crate::features::sidebar::imported_run::Origin;
use crate::model::command::RunId;
use crate::model::hand_in::WorkbookId;
use crate::platform::address::LinkTarget;

/// The most runs in the list. No browser keeps more entries in a tab's history.
const RUNS_MAX: usize = 100;

#[derive(Default)]
pub(crate) struct KeptRuns {
    /// The runs, oldest first.
    runs: Vec<KeptRun>,
    last_id: RunId,
}

impl KeptRuns {
    pub(crate) fn get(&self, id: RunId) -> Option<&KeptRun> {
        self.runs.iter().find(|run| run.id == id)
    }

    pub(crate) fn add(&mut self, run: KeptRun) {
        self.delete(run.id);
        self.last_id = self.last_id.max(run.id);
        self.runs.push(run);
        self.runs.drain(..self.runs.len().saturating_sub(RUNS_MAX));
    }

    pub(crate) fn delete(&mut self, id: RunId) {
        self.runs.retain(|run| run.id != id);
    }

    /// Returns the newest run to which no entry of the history leads.
    pub(crate) fn offered(&self) -> Option<RunId> {
        self.runs.iter().rfind(|run| run.way_back != WayBack::Entry).map(|run| run.id)
    }

    /// Offers a run whose entry may be gone.
    pub(super) fn offer(&mut self, id: RunId) {
        if let Some(run) = self.runs.iter_mut().find(|run| run.id == id && run.has_moves()) {
            run.way_back = WayBack::Offer;
        }
    }

    /// Returns the branch that was on screen when the page was unloaded, if the bank `is_shown`.
    /// Otherwise that branch is offered from now on.
    pub(super) fn unloaded_branch(&mut self, is_shown: bool) -> Option<RunId> {
        let id = self.runs.iter().rfind(|run| run.way_back == WayBack::Reload)?.id;
        if !is_shown {
            self.offer(id);
        }
        is_shown.then_some(id)
    }

    /// Returns a student's undecided attempt at the challenge that a player shows.
    pub(crate) fn attempt(&self, player: &LessonPlayer, student: &WorkbookId) -> Option<RunId> {
        let is_wanted = |lesson: &KeptLesson| {
            lesson.is_undecided
                && lesson.step == player.step_index()
                && lesson.text == player.text
                && lesson.may_be_of(student)
        };
        self.runs.iter().rfind(|run| run.lesson().is_some_and(is_wanted)).map(|run| run.id)
    }
}

impl Session {
    /// Returns an id that no entry of this tab's history has, not even one of an earlier page.
    pub(crate) fn new_run_id(&mut self) -> RunId {
        self.kept.last_id = RunId((self.kept.last_id.0 + 1).max((self.environment.unix_ms)()));
        self.kept.last_id
    }

    /// Writes down a run that leaves the screen, if it has moves.
    pub(super) fn keep(&mut self, run: &mut OpenRun) {
        if run.has_moves() {
            let id = *run.id.get_or_insert_with(|| self.new_run_id());
            KeptRun::of(run, id).into_iter().for_each(|kept| self.kept.add(kept));
        }
    }

    /// Whether an open or a kept run has moves.
    pub(crate) fn has_moves(&self) -> bool {
        self.run.has_moves()
            || self.own_run().has_moves()
            || self.kept.runs.iter().any(KeptRun::has_moves)
    }

    /// Gives a student the lessons that have been nobody's so far.
    pub(crate) fn claim_lessons(&mut self, student: &WorkbookId) {
        let kept = self.kept.runs.iter_mut().filter_map(|run| match &mut run.subject {
            Subject::Lesson(lesson) => Some(&mut lesson.student),
            Subject::Run { .. } => None,
        });
        for owner in kept.chain([&mut self.run.student]) {
            owner.get_or_insert_with(|| student.clone());
        }
    }

    /// Passes the list and the open runs as JSON to `write`, which returns whether it has stored that.
    /// Returns false if a move is left out. `entry` is the run of the history's current entry.
    pub(crate) fn store_runs(
        &mut self,
        address: &str,
        entry: Option<RunId>,
        write: impl Fn(&str) -> bool,
    ) -> bool {
        let open = [self.own_run_to_store(), self.imported_run_to_store(address)];
        let listed = self.kept.runs.iter().filter(|run| run.has_moves() || Some(run.id) == entry);
        let mut runs: Vec<&KeptRun> = listed.chain(open.iter().flatten()).collect();
        let store = |runs: &[&KeptRun]| serde_json::to_string(runs).is_ok_and(|json| write(&json));
        if store(&runs) {
            return true;
        }

        // There is no room for all, so the newest runs that fit are stored, first those with moves.
        runs.sort_by_key(|run| run.has_moves());
        let (mut stored, mut is_complete) = (Vec::new(), true);
        store(&stored);
        while let Some(run) = runs.pop() {
            stored.insert(0, run);
            if !store(&stored) {
                stored.remove(0);
                is_complete &= !run.has_moves();
            }
        }
        is_complete
    }

    /// Adds the runs that a page of this tab has stored, unless they are open.
    pub(crate) fn recall_runs(&mut self, json: &str) {
        let open = [self.run.id, self.own_run().id];
        let stored: Vec<KeptRun> = serde_json::from_str(json).unwrap_or_default();
        for run in stored.into_iter().filter(|run| !open.contains(&Some(run.id))) {
            self.kept.add(run);
        }
    }

    fn own_run_to_store(&mut self) -> Option<KeptRun> {
        if !self.own_run().has_moves() {
            return None;
        }
        let id = self.own_run().id.unwrap_or_else(|| self.new_run_id());
        self.own_bank().id = Some(id);
        let shows_branch = self.run.kind.is_own() && !self.run.branches.is_viewing_live();
        let way_back = if shows_branch { WayBack::Reload } else { WayBack::Offer };
        Some(KeptRun { way_back, ..KeptRun::of(self.own_run(), id)? })
    }

    /// Writes down the imported run, unless it has no moves and its address opens it again.
    fn imported_run_to_store(&self, address: &str) -> Option<KeptRun> {
        let kind = &self.run.kind;
        let is_in_address = (kind.is_from(Origin::Link) && LinkTarget::of(address).is_some())
            || matches!(kind, RunKind::Compare(_, options) if options.example.is_some());
        if kind.is_own() || (is_in_address && !self.run.has_moves()) {
            return None;
        }
        KeptRun::of(&self.run, self.run.id?)
    }
}
