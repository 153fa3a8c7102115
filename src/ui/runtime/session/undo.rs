//! One level of undo for changes to the session, such as replacing the bank or deleting a branch.

use super::slots::Plan;
use super::{OpenRun, Session, SessionError};
use crate::sim::Simulation;
use crate::sim::history::{Branch, BranchId};
use crate::ui::features::sidebar::imported_run::ImportedRun;

/// A change that can be undone, with the state before it.
#[non_exhaustive]
pub enum Undo {
    /// A new run replaced this one.
    Replaced(Box<OpenRun>),
    /// The previous bank replaced this one.
    Restored(Box<OpenRun>),
    /// This imported run was closed.
    Left(Box<OpenRun>),
    /// An imported run became the user's own bank, in place of this one.
    Adopted(Box<OpenRun>, ImportedRun),
    /// Another branch became live in place of this one.
    MadeLive(BranchId),
    /// This branch was dropped.
    Dropped(Box<Branch>),
    /// A repair was requested in this branch, just after this moment.
    Repaired(BranchId, Box<Simulation>),
}

impl Session {
    /// Describes the change that can be undone, and what the storage holds since.
    pub fn undo_message(&self) -> Option<&'static str> {
        let is_saved = self.is_saved();
        Some(match self.undo.as_ref()? {
            Undo::Replaced(_) if self.own.is_some() => "The run has started again.",
            Undo::Replaced(old) => match (is_saved, self.saver.keeps(old)) {
                (true, true) => "The bank has started again. Your old bank is kept.",
                (true, false) => "The bank has started again. The old one is not saved.",
                (false, true) => "The new bank is not saved. Your old bank is kept.",
                (false, false) => "The bank has started again. It is not saved.",
            },
            Undo::Restored(old) => match (is_saved, self.saver.keeps(old)) {
                (true, true) => "The previous bank is back. The one it replaced is kept.",
                (true, false) => "The previous bank is back. The one it replaced is not saved.",
                (false, _) => "The previous bank is back, but changes to it are not saved.",
            },
            Undo::Adopted(old, _) => match (is_saved, self.saver.keeps(old)) {
                (true, true) => "This is your bank now. Your old one is kept.",
                (true, false) => "This is your bank now. Your old one is not saved.",
                (false, true) => "This bank is not saved. Your old one is kept.",
                (false, false) => "This is your bank now. It is not saved.",
            },
            Undo::Left(_) => "You are back at your own bank.",
            Undo::MadeLive(_) if is_saved => "The browser keeps this branch from now on.",
            Undo::MadeLive(_) => "You go on with this branch. It is not saved.",
            Undo::Dropped(_) => "The branch is dropped.",
            Undo::Repaired(..) => "You have asked for a repair.",
        })
    }

    /// Undoes the last change, if there is one.
    pub fn undo(&mut self) -> Result<(), SessionError> {
        match self.undo.take() {
            None => {}
            Some(Undo::Replaced(mut run) | Undo::Restored(mut run)) => {
                if self.own.is_none() {
                    self.saver.save(&mut run, Plan::SAVE);
                }
                self.switch_to(*run);
            }
            Some(Undo::Left(imported)) => self.own = Some(self.switch_to(*imported)),
            Some(Undo::Adopted(mut own, imported)) => {
                self.run.move_to_memory();
                (self.run.imported, self.run.stored) = (Some(imported), None);
                self.saver.save(&mut own, Plan::SAVE);
                (self.own, self.has_switched) = (Some(own), true);
            }
            Some(Undo::MadeLive(branch)) => {
                self.make_live(branch).inspect_err(|_| self.undo = Some(Undo::MadeLive(branch)))?;
            }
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
            branches.compare(None)?;
            self.make_live(branch)?;
        }
        Ok(())
    }
}
