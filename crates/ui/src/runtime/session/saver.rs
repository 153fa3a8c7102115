//! Connects the user's own bank to `localStorage`, and knows why it is not saved.
//!
//! A `Banner` is a warning for the user, and here also serves as the reason why nothing is saved.

use super::Access;
use super::bank::{self, OpenError};
use super::run::OpenRun;
use super::slots::{self, ExchangeError, HEADROOM, STEP_KEY, Slot};
use super::storage::Storage;
use crate::features::sidebar::banner::Banner;
use crate::legacy::replacement;
use crate::model::command::BankId;
use raftbank_bank::disk::{Disk, DiskError, Image, MemoryDisk, format};
use raftbank_sim::sim::Mirror;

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
    pub is_warning_dismissed: bool,
}

/// The contents of the storage when the page opens.
pub(super) enum Found {
    /// A bank. It is saved, unless it is a copy for a tab that may not write.
    Bank(Box<OpenRun>),
    /// No bank. If an exchange was interrupted, this archived bank was open before it.
    Nothing(Option<BankId>),
    /// Nothing that this tab can open or may overwrite.
    Unavailable,
}

impl Saver {
    /// Opens the saved bank. A bank that cannot be read is left as it is.
    pub(crate) fn open(access: Access) -> (Self, Found) {
        let status = Status::Unsaved(None);
        let mut saver = Self { storage: None, status, is_warning_dismissed: false };
        let found = match access {
            Access::Write(storage) => saver.open_for_writing(storage).unwrap_or_else(|reason| {
                saver.warn(reason);
                Found::Unavailable
            }),
            Access::Read(storage) => {
                saver.warn(Banner::Elsewhere);
                open_copy(&storage).unwrap_or(Found::Unavailable)
            }
            Access::None(reason) => {
                saver.status = Status::Unsaved(reason);
                Found::Unavailable
            }
        };
        (saver, found)
    }

    fn open_for_writing(&mut self, mut storage: Storage) -> Result<Found, Banner> {
        check_format(&storage)?;
        let Ok(interrupted) = settle(&mut storage) else {
            self.warn(Banner::Unfinished);
            return Ok(open_copy(&storage).unwrap_or(Found::Unavailable));
        };
        let image = slots::read(&storage, Slot::OPEN).map_err(|_| Banner::Blocked)?;
        let opened = bank::open(image, Some(storage.clone()));
        if !matches!(opened, Err(OpenError::NewerFormat)) {
            self.storage = Some(storage);
        }
        let Some(mut run) = opened? else { return Ok(Found::Nothing(interrupted)) };
        self.status = Status::Saved;
        self.attach(&mut run);
        Ok(Found::Bank(Box::new(run)))
    }

    /// Returns the browser's storage, if this tab may write to it.
    pub(crate) fn storage(&self) -> Option<Storage> {
        self.storage.clone()
    }

    /// Puts a bank's keys in place of the open bank's. `left` is that bank, if it is archived. Does
    /// nothing in a tab that may not write.
    pub(crate) fn store(
        &mut self,
        bank: &Image,
        left: Option<&BankId>,
    ) -> Result<(), ExchangeError> {
        let Some(storage) = &mut self.storage else { return Ok(()) };
        let exchanged = slots::exchange(storage, bank, left);
        match &exchanged {
            Ok(()) => {
                storage.forget_refusals();
                self.status = Status::Saved;
            }
            Err(ExchangeError::Unfinished(_)) => self.stop(Banner::Unfinished),
            Err(ExchangeError::Refused(DiskError::Blocked { .. })) => self.stop(Banner::Blocked),
            Err(ExchangeError::Refused(DiskError::Full { .. })) => {}
        }
        exchanged
    }

    /// Lets a run write to the storage, which holds its bank.
    pub(crate) fn attach(&mut self, run: &mut OpenRun) {
        let Some(mut storage) = self.storage.clone() else { return };
        // The bank opens without this update. If the storage is full, its servers will report that.
        let _ = bank::write_records(&mut storage, run.live_world());
        run.mirror = Mirror::new(storage);
        run.moved.remove(&run.branches.live().id());
    }

    /// Gives up the storage until the page is loaded again.
    pub(crate) fn stop(&mut self, reason: Banner) {
        self.storage = None;
        self.warn(reason);
    }

    /// Checks whether the saved bank has been deleted, and returns true if so.
    pub(crate) fn detect_deletion(&mut self) -> bool {
        let Some(mut storage) = self.storage.clone() else { return false };
        if !self.is_saved() || slots::has_bank(&storage, Slot::OPEN) {
            return false;
        }
        // The remaining keys would open as an unreadable bank.
        let _ = slots::delete(&mut storage, Slot::OPEN);
        self.warn(Banner::Emptied);
        true
    }

    pub(crate) fn is_saved(&self) -> bool {
        self.status == Status::Saved
    }

    pub(crate) fn is_superseded(&self) -> bool {
        self.reason() == Some(&Banner::Superseded)
    }

    /// Returns the reason why the bank is not saved.
    pub(crate) fn reason(&self) -> Option<&Banner> {
        match &self.status {
            Status::Saved => None,
            Status::Unsaved(reason) => reason.as_ref(),
        }
    }

    /// Returns the advice for a saved bank of this size whose servers have run out of room, unless the
    /// browser's storage is not the cause.
    pub(crate) fn full_banner(&self, bank_units: usize) -> Option<Banner> {
        self.storage.as_ref().filter(|storage| self.is_saved() && storage.was_full())?;
        // A new bank gets `HEADROOM` to grow. One that is not much larger has not filled the
        // storage itself.
        Some(if bank_units > 2 * HEADROOM { Banner::Full } else { Banner::FullOfOtherData })
    }

    /// Records why the bank is not saved.
    pub(crate) fn warn(&mut self, reason: Banner) {
        self.status = Status::Unsaved(Some(reason));
        self.is_warning_dismissed = false;
    }
}

/// Fails if a newer release has written the storage, or has begun a change that this one cannot end.
fn check_format(disk: &dyn Disk) -> Result<(), OpenError> {
    let read = |key| disk.read(key).ok().flatten();
    let is_known = |step: &str| slots::is_exchange(step) || replacement::is_step(step);
    let has_unknown_step = read(STEP_KEY).is_some_and(|step| !is_known(&step));
    if format::is_newer(read(format::KEY).as_deref()) || has_unknown_step {
        Err(OpenError::NewerFormat)
    } else {
        Ok(())
    }
}

/// Ends whatever change of the open bank was interrupted. Returns the bank to open again, if any.
fn settle(disk: &mut dyn Disk) -> Result<Option<BankId>, DiskError> {
    replacement::finish_replacement(disk)?;
    slots::discard_interrupted(disk)
}

/// Opens the saved bank without writing.
fn open_copy(disk: &dyn Disk) -> Option<Found> {
    check_format(disk).ok()?;
    let mut copy = MemoryDisk::copy_of(disk).ok()?;
    settle(&mut copy).ok()?;
    let run = bank::open(slots::read(&copy, Slot::OPEN).ok()?, None).ok()??;
    Some(Found::Bank(Box::new(run)))
}
