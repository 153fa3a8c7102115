//! One level of undo for changes to the session, such as leaving a bank or dropping a branch.

use super::switch::{Change, Target};
use super::{OpenRun, Session, SessionError};
use crate::features::run_kind::RunKind;
use crate::model::command::BankId;
use raftbank_sim::sim::Simulation;
use raftbank_sim::sim::history::{Branch, BranchId};

/// A change that can be undone, with the state before it.
pub(crate) enum Undo {
    /// Another bank became the user's own.
    Switched { left: LeftBank, fate: Fate, change: Change },
    /// A new run replaced this imported one.
    Replaced(Box<OpenRun>),
    /// This imported run was closed.
    Left(Box<OpenRun>),
    /// Another branch of an imported run became live in place of this one.
    MadeLive(BranchId),
    /// This branch was dropped.
    Dropped(Box<Branch>),
    /// A repair was requested in this branch, just after this moment.
    Repaired(BranchId, Box<Simulation>),
}

/// The bank that was left. Unlike its archived copy, it still has its timeline and its branches.
pub(crate) enum LeftBank {
    Run(Box<OpenRun>),
    /// A branch of the run that is shown.
    Branch(BranchId),
}

/// The outcome for a bank that was left.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    /// The bank is in the archive.
    Kept,
    /// Nobody had done anything in the bank.
    Dropped,
    /// The bank was left in a tab that stores nothing.
    Unsaved,
}

impl Session {
    pub(super) fn set_undo(&mut self, undo: Option<Undo>) {
        self.undo = undo;
        self.undo_number += 1;
    }

    /// Describes the change that can be undone, and what the storage holds since.
    pub(crate) fn undo_message(&self) -> Option<String> {
        let message = match self.undo.as_ref()? {
            Undo::Switched { left, fate, change } => {
                let is_listed = self.left_id(left).is_some_and(|id| self.archive.get(id).is_some());
                let what = match change {
                    Change::Started => "A new bank has started.",
                    Change::Rebuilt => "Every server has restarted with the same chain.",
                    Change::Replayed => "A new bank repeats the run under these rules.",
                    Change::Loaded => "The run is open as a new bank.",
                    Change::Opened | Change::Returned => "Another bank is open.",
                    Change::Kept if self.can_save() => "This is your bank now.",
                    Change::Kept => "You go on with this run.",
                };
                let stored = match fate {
                    Fate::Kept if is_listed => " Your old bank is kept in Your banks.",
                    // Something has removed it from the archive since.
                    Fate::Kept => " The old one is no longer in Your banks.",
                    Fate::Dropped if self.can_save() => "",
                    // The bank that was left may be a copy of one that another tab saves.
                    Fate::Dropped | Fate::Unsaved => {
                        " This tab doesn’t save it, and leaves your saved banks as they are."
                    }
                };
                return Some(format!("{what}{stored}"));
            }
            Undo::Replaced(_) => "The run has started again.",
            // Compare is one press away anyway.
            Undo::Left(run) if matches!(run.kind, RunKind::Compare(..)) => return None,
            Undo::Left(_) => "You are back at your own bank.",
            Undo::MadeLive(_) => "You go on with this branch. It is not saved.",
            Undo::Dropped(_) => "The branch is dropped.",
            Undo::Repaired(..) => "You have asked for a repair.",
        };
        Some(message.to_owned())
    }

    /// Returns the id of a bank that was left.
    pub(super) fn left_id<'a>(&'a self, left: &'a LeftBank) -> Option<&'a BankId> {
        match left {
            LeftBank::Run(run) => Some(&run.entry.id),
            LeftBank::Branch(id) => {
                let mut former = self.run.former_banks.iter();
                former.find(|(branch, _)| branch == id).map(|(_, entry)| &entry.id)
            }
        }
    }

    /// Withdraws the offer to return to a bank that was deleted.
    pub(super) fn forget_undo_to(&mut self, deleted: &BankId) {
        if let Some(Undo::Switched { left, .. }) = &self.undo
            && self.left_id(left) == Some(deleted)
        {
            self.undo = None;
        }
    }

    /// Undoes the last change, if there is one.
    pub(crate) fn undo(&mut self) -> Result<(), SessionError> {
        match self.undo.take() {
            None => {}
            Some(Undo::Switched { left: LeftBank::Run(run), .. }) => {
                self.begin_switch(Target::Run(run), Change::Returned);
            }
            Some(Undo::Switched { left: LeftBank::Branch(id), .. } | Undo::MadeLive(id)) => {
                self.make_live(id, Change::Returned)?;
            }
            Some(Undo::Replaced(run)) => drop(self.switch_to(*run)),
            Some(Undo::Left(imported)) => self.suspended = Some(self.switch_to(*imported)),
            Some(Undo::Dropped(branch)) => self.run.branches.restore(*branch),
            Some(Undo::Repaired(branch, before)) => self.undo_repair(branch, *before)?,
        }
        Ok(())
    }

    /// Continues from the moment before a repair. Everything since stays in the repaired branch.
    fn undo_repair(&mut self, repaired: BranchId, before: Simulation) -> Result<(), SessionError> {
        let branches = &mut self.run.branches;
        branches.view(repaired)?;
        let branch = branches.branch_from(before)?;
        // The branch keeps its number if the name is taken.
        let _ = branches.rename(branch, "Without the repair");
        if branches.live().id() == repaired {
            self.make_live(branch, Change::Returned)?;
        }
        Ok(())
    }
}
