//! Leaves the user's own bank for another: a new one, an archived one, a kept run or a branch.
//!
//! The bank that is left is archived and flushed first. Only then does `localStorage` change, and
//! the page with it. If either step fails, the old bank goes on as before. Every command that adds or
//! opens a bank takes this one path, so none can replace a bank.
//!
//! An archived bank is overwritten only by a later state of itself, which [`Entry::version`] tells. A
//! killed browser can take `localStorage` back in time, and the older state then becomes a separate
//! bank.
//!
//! An *unlisted* bank is one in `localStorage` that is unreadable, or left by release 0.3.0.

use super::archive::Stop;
use super::banks::{Job, Output, UnlistedBank};
use super::slots::{self, ExchangeError, Slot};
use super::undo::{Fate, LeftBank};
use super::{LoadTicket, OpenRun, Session, SessionError, Storage, Undo, bank, names};
use crate::features::banks::{Entry, checked_name};
use crate::features::run_kind::RunKind;
use crate::features::sidebar::banner::Banner;
use crate::features::sidebar::imported_run::Origin;
use crate::model::command::BankId;
use raftbank_bank::disk::{DiskError, Image, MemoryDisk};
use raftbank_sim::sim::Mirror;
use raftbank_sim::sim::history::{BranchError, BranchId};

/// A change of bank that is under way.
pub(super) struct Switch {
    /// The switch belongs to the view that started it, as a load does.
    pub ticket: LoadTicket,
    target: Target,
    change: Change,
}

/// The bank to open.
pub(super) enum Target {
    /// A run that is not shown. Without an id in its entry, it becomes a new bank.
    Run(Box<OpenRun>),
    /// A bank in the list.
    Listed(BankId),
    /// The imported run that is shown, in its viewed branch.
    Imported,
    /// A branch of the user's own bank.
    Branch(BranchId),
}

/// The user's reason for a switch, which the page reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    Started,
    Replayed,
    Loaded,
    Opened,
    Kept,
    Rebuilt,
    /// The page returns to a bank. That cannot be undone in turn.
    Returned,
}

impl Session {
    /// Starts a switch, and cancels whatever is loading.
    pub(super) fn begin_switch(&mut self, target: Target, change: Change) -> LoadTicket {
        let ticket = self.begin_load();
        self.start(Job::Switch(Switch { ticket, target, change }));
        ticket
    }

    pub(super) fn switch_banks(&mut self, switch: &mut Switch) -> Result<(), Stop> {
        if !self.is_wanted(switch.ticket) {
            return Err(SessionError::Cancelled.into());
        }
        // A bank that cannot be opened is no reason to leave this one, so it is read first.
        if let Target::Listed(id) = &switch.target {
            if *id == self.own_run().entry.id {
                self.close_imported();
                return Ok(self.run.branches.view(self.run.branches.live().id())?);
            }
            let (entry, image) = self.read_bank(id)?;
            let run = bank::open(image, None)?.ok_or(SessionError::UnknownBank)?;
            let run = OpenRun { entry, speed: self.own_run().speed, ..run.starting() };
            switch.target = Target::Run(Box::new(run));
        }

        // Everything that the exchange will overwrite has to be in the archive.
        let left_image = self.own_run().image()?;
        let fate = self.archive_own(&left_image)?;
        self.archive_unlisted_banks(|slot| slot == Slot::OPEN)?;

        // The exchange is the last step that can fail.
        let (entry, image) = self.describe_target(&switch.target, fate)?;
        let left_id = (fate == Fate::Kept).then(|| self.own_run().entry.id.clone());
        self.store(&bank::with_entry(image.clone(), &entry), left_id.as_ref())?;

        // The bank that is left goes on in memory, for Undo, and the new one takes over the storage.
        let earlier_undo = self.undo.take();
        self.own_bank().mirror = Mirror::new(Storage::memory(left_image));
        let mut left = self.show_target(std::mem::replace(&mut switch.target, Target::Imported))?;
        if let LeftBank::Run(run) = &mut left {
            self.keep(run);
        }
        self.run.entry = entry;
        self.run.mirror = Mirror::new(Storage::memory(image));
        self.saver.attach(&mut self.run);
        self.separate_from_newer_copy();
        self.forget_stray_copy();
        self.offer_undo(left, fate, switch.change, earlier_undo);
        Ok(())
    }

    /// Archives the user's own bank, which has these keys, unless it may be dropped.
    pub(super) fn archive_own(&mut self, image: &Image) -> Result<Fate, Stop> {
        if !self.own_run().entry.is_used {
            return Ok(Fate::Dropped);
        }
        if !self.can_save() {
            return Ok(Fate::Unsaved);
        }
        self.archive.list()?;
        self.archive.check_writes()?;
        self.separate_from_newer_copy();
        self.settle_own_name();
        // If the bank has changed while the archive was writing, it is written again.
        if !self.archive.has_stored(&self.own_run().entry.id, image) {
            let used_ms = (self.environment.unix_ms)();
            let own = self.own_bank();
            own.update_entry();
            own.entry.version = own.entry.version.saturating_add(1);
            // Without room for this, the next visit takes the copy for another bank, and keeps both.
            let _ = own.write_entry();
            let entry = Entry { used_ms, ..own.entry.clone() };
            self.archive.put(&entry, Some(image))?;
        }
        Ok(Fate::Kept)
    }

    /// Makes the user's own bank a separate one, if the archive has a state of it that it does not
    /// descend from. A killed browser can bring back such an older state.
    pub(super) fn separate_from_newer_copy(&mut self) {
        let own = &self.own_run().entry;
        if self.archive.get(&own.id).is_some_and(|copy| copy.version > own.version) {
            let id = BankId::from_number((self.environment.random)());
            self.own_bank().entry.id.clone_from(&id);
            let name = names::of_copy(&self.own_run().entry.name, &self.taken_names(&id, true));
            let own = self.own_bank();
            own.entry.name = name;
            let _ = own.write_entry();
        }
    }

    /// Returns the entry and the keys that a target has as the open bank.
    fn describe_target(
        &mut self,
        target: &Target,
        fate: Fate,
    ) -> Result<(Entry, Image), SessionError> {
        // Collect what is known of the target: its entry so far, a name to suggest, and its state.
        let (known, name, simulation) = match target {
            Target::Run(run) => {
                let tip = run.branches.live().history().tip();
                (run.entry.clone(), Some(run.entry.name.clone()), tip)
            }
            Target::Branch(id) => {
                let branch = self.run.branches.get(*id).ok_or(BranchError::Unknown)?;
                let former = self.run.former_banks.iter().find(|(branch, _)| branch == id);
                let used = Entry { is_used: true, ..Entry::default() };
                let known = former.map_or(used, |(_, entry)| entry.clone());
                (known, Some(branch.name().to_owned()), branch.history().tip())
            }
            Target::Imported | Target::Listed(_) => {
                let name = self.run.kind.name();
                let tip = self.run.branches.viewed().history().tip();
                (Entry { is_used: true, ..Entry::default() }, name.map(str::to_owned), tip)
            }
        };
        let image = match target {
            Target::Run(run) => run.image()?,
            _ => bank::image(simulation.world()),
        };

        // No two banks may have one name, and only a new bank gets a new id.
        let mut entry = Entry { used_ms: 0, copy_of: None, ..known };
        entry.update(simulation);
        let keeps_own = fate != Fate::Dropped;
        if entry.id == BankId::default() {
            let Entry { id, name, created_ms, .. } = self.new_entry(name.as_deref(), keeps_own);
            entry = Entry { id, name, created_ms, ..entry };
        } else if let Some(archived) = self.archive.get(&entry.id) {
            // The user may have renamed the bank since it was left.
            entry.name.clone_from(&archived.name);
        } else {
            // Undo can return to a bank that was dropped, and whose name another has taken since.
            entry.name = names::free(&entry.name, &self.taken_names(&entry.id, keeps_own));
        }
        Ok((entry, image))
    }

    /// Shows the bank that has become the user's own, and returns the one that was left.
    fn show_target(&mut self, target: Target) -> Result<LeftBank, SessionError> {
        // `make_live` copies a branch's disks to a mirror. The exchange has already stored them, so
        // that copy goes to a throwaway disk.
        let mut throwaway = Mirror::new(MemoryDisk::new());
        let run = &mut self.run;
        match target {
            Target::Run(run) => {
                self.close_imported();
                Ok(LeftBank::Run(self.show_successor(*run)))
            }
            Target::Branch(id) => {
                let left = run.branches.live().id();
                run.branches.make_live(id, &mut throwaway)?;
                run.former_banks.retain(|(branch, _)| *branch != id);
                run.former_banks.push((left, run.entry.clone()));
                Ok(LeftBank::Branch(left))
            }
            Target::Imported | Target::Listed(_) => {
                let left = self.suspended.take().ok_or(SessionError::Cancelled)?;
                run.branches.make_live(run.branches.viewed().id(), &mut throwaway)?;
                run.kind = RunKind::Own;
                run.id = None;
                run.pauses_at = None;
                run.inherit_banners(&left);
                Ok(LeftBank::Run(left))
            }
        }
    }

    /// Removes the keys of release 0.3.0 from which the open bank was read, if it was.
    fn forget_stray_copy(&mut self) {
        let is_source = |unlisted: &&UnlistedBank| {
            unlisted.slot != Slot::OPEN && unlisted.entry.id == self.run.entry.id
        };
        let Some(mut storage) = self.saver.storage() else { return };
        if let Some(unlisted) = self.unlisted_banks.iter().find(is_source) {
            let _ = slots::delete(&mut storage, unlisted.slot);
        }
    }

    /// Records how a switch has ended. If the storage has refused it, offers to run the bank in memory.
    pub(super) fn end_switch(&mut self, switch: Switch, result: Result<(), SessionError>) {
        if result == Err(SessionError::Cancelled) {
            return;
        }
        self.run.sticky_banners.retain(|banner| !matches!(banner, Banner::NotSwitched { .. }));
        match &result {
            Ok(()) => {}
            Err(error @ (SessionError::Archive(_) | SessionError::NoRoom)) => {
                self.refused = match switch.target {
                    Target::Run(run) => Some(run),
                    _ => None,
                };
                self.run.sticky_banners.push(Banner::NotSwitched {
                    why: error.to_string(),
                    open: self.own_run().entry.id.clone(),
                    can_run_in_memory: self.refused.is_some(),
                });
                self.outputs.push(Output::Refused);
            }
            Err(error) => self.outputs.push(Output::Failed(error.clone())),
        }
        self.last_switch = Some((switch.ticket, result));
    }

    /// Shows the bank that could not be stored, as an imported run.
    pub(super) fn run_in_memory(&mut self) {
        let Some(run) = self.refused.take() else { return };
        let kind = RunKind::imported(Origin::Memory, checked_name(&run.entry.name).ok());
        self.expect_import();
        self.show_import(OpenRun { kind, ..*run });
    }

    /// Saves the user's own bank, which lives in memory. The storage must hold no other open bank
    /// that is not archived.
    pub(super) fn save_own(&mut self) -> Result<(), SessionError> {
        let own = self.own_bank();
        own.update_entry();
        let image = bank::with_entry(own.image()?, &own.entry);
        self.store(&image, None)?;
        self.saver.attach(self.suspended.as_deref_mut().unwrap_or(&mut self.run));
        Ok(())
    }

    /// Exchanges the open bank's keys for these.
    pub(super) fn store(
        &mut self,
        bank: &Image,
        left: Option<&BankId>,
    ) -> Result<(), SessionError> {
        let Err(error) = self.saver.store(bank, left) else { return Ok(()) };
        if !self.saver.is_saved() {
            self.own_bank().move_to_memory();
        }
        Err(match error {
            ExchangeError::Refused(DiskError::Full { .. }) => SessionError::NoRoom,
            ExchangeError::Refused(error) | ExchangeError::Unfinished(error) => error.into(),
        })
    }

    /// Returns the entry of a new bank, under a name of its own. Unless `name` is valid, the bank gets
    /// the next number.
    pub(super) fn new_entry(&mut self, name: Option<&str>, keeps_own: bool) -> Entry {
        let id = BankId::from_number((self.environment.random)());
        let taken = self.taken_names(&id, keeps_own);
        let name = match name.and_then(|name| checked_name(name).ok()) {
            Some(name) => names::free(name, &taken),
            None => names::next_numbered(&taken),
        };
        Entry { id, name, created_ms: (self.environment.unix_ms)(), ..Entry::default() }
    }

    fn offer_undo(&mut self, left: LeftBank, fate: Fate, change: Change, earlier: Option<Undo>) {
        // An unused bank counts as empty only if it has no other branch. Undo leads back to
        // its branches.
        let is_empty = fate == Fate::Dropped
            && matches!(&left, LeftBank::Run(run) if run.branches.iter().len() == 1);
        let undo = match earlier {
            _ if change == Change::Returned => None,
            // After leaving an empty bank, Undo still leads to the used bank before it.
            Some(Undo::Switched { left: LeftBank::Run(used), fate, .. })
                if is_empty && used.entry.is_used && used.entry.id != self.run.entry.id =>
            {
                Some(Undo::Switched { left: LeftBank::Run(used), fate, change })
            }
            _ => Some(Undo::Switched { left, fate, change }),
        };
        self.set_undo(undo);
    }
}
