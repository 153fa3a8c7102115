//! Tracks which banks the browser's storage holds, and why the user's own bank is not saved.

use super::bank::{self, OpenError, Opened};
use super::run::OpenRun;
use super::slots::{self, HEADROOM, Plan, ReplaceError, Slot};
use super::storage::Storage;
use super::{Access, SessionError};
use crate::base::Identity;
use crate::disk::{Disk, DiskError, Image, MemoryDisk, format};
use crate::sim::Mirror;
use crate::ui::features::sidebar::banner::Banner;

/// The identifier of a stored bank. It stays the same when the bank moves to another slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct StoredId(u64);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Status {
    Saved,
    /// With the reason to show. An embed needs none.
    Unsaved(Option<Banner>),
}

/// The only code that connects a run to the browser's storage.
pub(super) struct Saver {
    /// The browser's storage, as long as this tab may write to it.
    storage: Option<Storage>,
    status: Status,
    is_warning_dismissed: bool,
    current: Option<StoredId>,
    previous: Option<StoredId>,
    /// The room that the previous bank takes.
    previous_units: usize,
    last_id: u64,
}

impl Saver {
    /// Opens the saved bank, or starts a new one. A bank that cannot be read is left as it is.
    pub fn open(access: Access, identity: Identity) -> (Self, OpenRun) {
        let mut saver = Self {
            storage: None,
            status: Status::Unsaved(None),
            is_warning_dismissed: false,
            current: None,
            previous: None,
            previous_units: 0,
            last_id: 0,
        };
        let opened = match access {
            Access::Write(storage) => saver.open_for_writing(storage),
            Access::Read(storage) => {
                saver.warn(Banner::Elsewhere);
                Ok(open_copy(&storage))
            }
            Access::None(reason) => {
                saver.status = Status::Unsaved(reason);
                Ok(None)
            }
        };
        let opened = opened.unwrap_or_else(|reason| {
            saver.warn(reason);
            None
        });
        let run = match opened {
            Some(opened) => saver.resume(opened, Slot::Current),
            None => {
                let mut run = OpenRun::new(bank::create_default(identity));
                saver.save(&mut run, Plan::SAVE);
                run
            }
        };
        (saver, run)
    }

    fn open_for_writing(&mut self, mut storage: Storage) -> Result<Option<Opened>, Banner> {
        check_format(&storage)?;
        if slots::finish(&mut storage).is_err() {
            self.warn(Banner::Unfinished);
            return Ok(open_copy(&storage));
        }
        let opened = open_current(&storage);
        if !matches!(opened, Err(Banner::NewerFormat | Banner::Blocked)) {
            (self.current, self.previous) = (Some(self.new_id()), Some(self.new_id()));
            self.storage = Some(storage);
            self.review_slots();
        }
        opened
    }

    /// Makes a bank that was read from `slot` the current one.
    pub fn resume(&mut self, Opened { mut run, lost }: Opened, slot: Slot) -> OpenRun {
        run.stored = if slot == Slot::Current { self.current } else { self.previous };
        let is_stored = self.store(&mut run, Plan::SAVE);
        let mut storage = self.storage.clone().filter(|_| is_stored);
        run.sticky_banners =
            lost.into_iter().map(|it| bank::set_aside(storage.as_mut(), it)).collect();
        if is_stored {
            self.attach(&mut run);
        }
        run
    }

    /// Makes `run` the saved bank. If that fails, it lives in memory and [`Self::warning`] says
    /// why.
    pub fn save(&mut self, run: &mut OpenRun, plan: Plan) {
        if self.store(run, plan) {
            self.attach(run);
        }
    }

    /// Puts a run's bank into the current slot, and returns whether that worked.
    fn store(&mut self, run: &mut OpenRun, plan: Plan) -> bool {
        run.move_to_memory();
        self.is_warning_dismissed = false;
        // An unsaved run diverges from its stored copy.
        let stored = run.stored.take();
        let Some(mut storage) = self.storage.clone() else { return false };
        let image = bank::image(run.live_world());
        let (result, keeps_current) = match stored {
            Some(_) if stored == self.current => return true,
            Some(_) if stored == self.previous => (slots::swap(&mut storage), true),
            // Only an explicit request replaces a bank that cannot be read.
            _ if self.is_unreadable() && plan.keeps_current => return false,
            _ => {
                let keeps_current = plan.keeps_current && self.current.is_some();
                (slots::replace(&mut storage, &image, plan), keeps_current)
            }
        };
        if result.is_ok() && keeps_current {
            self.previous = self.current;
        }
        self.review_slots();
        result.map_err(|error| self.report(&error, &image)).is_ok()
    }

    /// Lets a run write to the current slot, which holds its bank.
    fn attach(&mut self, run: &mut OpenRun) {
        let Some(mut storage) = self.storage.clone() else { return };
        // The bank opens without this update. If the storage is full, its servers will report that.
        let _ = bank::write_records(&mut storage, run.live_world());
        run.mirror = Mirror::new(storage);
        self.current = Some(self.new_id());
        run.stored = self.current;
        self.status = Status::Saved;
    }

    /// Overwrites the saved bank with another of its branches.
    pub fn save_branch(&mut self, image: &Image) -> Result<(), SessionError> {
        let Some(storage) = &mut self.storage else { return Ok(()) };
        match slots::replace(storage, image, Plan::SWITCH_BRANCH) {
            Ok(()) => Ok(()),
            Err(ReplaceError::Refused(DiskError::Full { .. })) => Err(SessionError::NoRoom),
            Err(error) => {
                self.report(&error, image);
                Ok(())
            }
        }
    }

    /// Records why `image` could not be stored.
    fn report(&mut self, error: &ReplaceError, image: &Image) {
        let is_unreadable = self.is_unreadable();
        match (error, &mut self.storage) {
            (ReplaceError::Unfinished(_), _) => self.stop(Banner::Unfinished),
            (ReplaceError::Refused(DiskError::Full { .. }), _) if is_unreadable => {}
            (ReplaceError::Refused(DiskError::Full { .. }), Some(storage)) => {
                let can_delete = slots::check_room(storage, image, Plan::DELETE).is_ok();
                self.warn(match self.current {
                    Some(_) => Banner::NoRoomToReplace { can_delete },
                    None => Banner::NoRoom,
                });
            }
            (ReplaceError::Refused(_), _) => self.stop(Banner::Blocked),
        }
    }

    /// Gives up the storage until the page is loaded again.
    pub fn stop(&mut self, reason: Banner) {
        (self.storage, self.current, self.previous) = (None, None, None);
        self.warn(reason);
    }

    /// Checks whether a stored bank has been deleted, and returns true if so.
    pub fn detect_deletion(&mut self) -> bool {
        let Some(mut storage) = self.storage.clone() else { return false };
        let is_gone = |id: Option<_>, slot| id.is_some() && !slots::has_bank(&storage, slot);
        let is_current_gone = is_gone(self.current, Slot::Current);
        if !is_current_gone && !is_gone(self.previous, Slot::Previous) {
            return false;
        }
        if is_current_gone && self.is_saved() {
            // The remaining keys would open as an unreadable bank.
            let _ = slots::delete(&mut storage, Slot::Current);
            self.warn(Banner::Emptied);
        } else if is_current_gone && !self.is_unreadable() {
            self.warn(Banner::OldBankDeleted);
        }
        self.review_slots();
        true
    }

    /// Forgets the banks that are not in the storage.
    fn review_slots(&mut self) {
        let Some(storage) = &self.storage else { return };
        self.current.take_if(|_| !slots::has_bank(storage, Slot::Current));
        self.previous.take_if(|_| !slots::has_bank(storage, Slot::Previous));
        self.previous_units = slots::units(storage, Slot::Previous).unwrap_or(0);
    }

    /// Returns the slot of the bank that the user had before the one that is shown.
    pub fn restorable(&self) -> Option<Slot> {
        match self.status {
            // The shown bank never took the saved one's place.
            Status::Unsaved(Some(Banner::NoRoomToReplace { .. })) => Some(Slot::Current),
            _ => self.previous.map(|_| Slot::Previous),
        }
    }

    /// Reads the bank in a slot, and changes nothing.
    pub fn read(&self, slot: Slot) -> Result<Opened, SessionError> {
        let storage = self.storage.as_ref().ok_or(SessionError::NoPrevious)?;
        let opened = bank::open(slots::read(storage, slot)?).map_err(SessionError::Unreadable)?;
        opened.ok_or(SessionError::NoPrevious)
    }

    pub fn delete_previous(&mut self) -> Result<(), DiskError> {
        let Some(storage) = &mut self.storage else { return Ok(()) };
        let deleted = slots::delete(storage, Slot::Previous);
        storage.forget_refusals();
        self.review_slots();
        deleted
    }

    pub fn is_saved(&self) -> bool {
        self.status == Status::Saved
    }

    pub fn is_unreadable(&self) -> bool {
        matches!(self.status, Status::Unsaved(Some(Banner::Unreadable { .. })))
    }

    pub fn is_superseded(&self) -> bool {
        self.status == Status::Unsaved(Some(Banner::Superseded))
    }

    /// Returns whether the storage holds the bank of a run that was replaced.
    pub fn keeps(&self, run: &OpenRun) -> bool {
        run.stored.is_some() && [self.current, self.previous].contains(&run.stored)
    }

    /// Returns the reason why the bank is not saved, or a reminder once that was dismissed.
    pub fn warning(&self) -> Option<Banner> {
        let Status::Unsaved(Some(reason)) = &self.status else { return None };
        Some(if self.is_warning_dismissed { Banner::NotSaved } else { reason.clone() })
    }

    pub fn dismiss_warning(&mut self, is_dismissed: bool) {
        self.is_warning_dismissed = is_dismissed;
    }

    /// Returns the advice for a saved bank of this size whose servers have run out of room, unless the
    /// browser's storage is not the cause.
    pub fn full_banner(&self, bank_units: usize) -> Option<Banner> {
        self.storage.as_ref().filter(|storage| self.is_saved() && storage.was_full())?;
        Some(if self.previous.is_some() && self.previous_units > HEADROOM {
            Banner::FullWithPrevious
        } else if bank_units > 2 * HEADROOM {
            Banner::Full
        } else {
            Banner::FullOfOtherData
        })
    }

    fn warn(&mut self, reason: Banner) {
        self.status = Status::Unsaved(Some(reason));
        self.is_warning_dismissed = false;
    }

    fn new_id(&mut self) -> StoredId {
        self.last_id += 1;
        StoredId(self.last_id)
    }
}

fn check_format(disk: &dyn Disk) -> Result<(), OpenError> {
    let version = disk.read(format::KEY).ok().flatten();
    match format::is_newer(version.as_deref()) || slots::has_unknown_step(disk) {
        true => Err(OpenError::NewerFormat),
        false => Ok(()),
    }
}

fn open_current(disk: &dyn Disk) -> Result<Option<Opened>, Banner> {
    Ok(bank::open(slots::read(disk, Slot::Current).map_err(|_| Banner::Blocked)?)?)
}

/// Opens the current bank without writing. A replacement that is under way is finished in memory.
fn open_copy(disk: &dyn Disk) -> Option<Opened> {
    check_format(disk).ok()?;
    let mut copy = MemoryDisk::copy_of(disk).ok()?;
    slots::finish(&mut copy).ok()?;
    open_current(&copy).ok()?
}
