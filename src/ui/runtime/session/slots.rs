//! The current and the previous bank in one storage, and crash-safe ways to replace them.
//!
//! `localStorage` has no transactions, and a bank is many keys. So a replacement is first written
//! beside the current bank, into [`Slot::Next`]. One write of [`STEP_KEY`] then commits it, and the
//! remaining [`Step`]s move the keys into place. Every step can be repeated, so [`finish`] completes
//! an interrupted replacement when the storage is opened again.
//!
//! Keys move one at a time. A bank that fills most of the storage can therefore be kept and restored
//! without room for a second copy.
//!
//! # Caveats
//!
//! - If the replacement does not even fit beside the bank that it is going to delete, that bank is
//!   deleted first, where the [`Plan`] allows it and only if that makes enough room.

use crate::disk::layout::PREFIX;
use crate::disk::{Disk, DiskError, Image};
use std::sync::Arc;

/// The free room that a new bank needs to grow, in UTF-16 units.
pub const HEADROOM: usize = 1 << 18;

/// The key that holds the current [`Step`] while a replacement is under way.
pub const STEP_KEY: &str = "raftbank/replacing";

/// The room that [`STEP_KEY`] takes with its one digit.
const STEP_UNITS: usize = STEP_KEY.len() + 1;

/// A key prefix that holds one bank.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slot {
    /// The bank that a reload opens, under the keys of [`crate::disk::layout`].
    Current,
    /// The bank that was replaced last.
    Previous,
    /// The replacement, until it has been moved into place.
    Next,
}

/// The rules for one replacement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Plan {
    /// Whether the current bank becomes the previous one. Otherwise it is deleted.
    pub keeps_current: bool,
    /// Whether the bank that is deleted may go first, if there is no other way.
    may_delete_first: bool,
    /// The room that must be free afterwards.
    headroom: usize,
}

impl Plan {
    /// Starts another bank, and keeps the current one in place of the previous one.
    pub const REPLACE: Self =
        Self { keeps_current: true, may_delete_first: true, headroom: HEADROOM };

    /// Saves a bank that lives in memory. The previous bank may be its only stored copy.
    pub const SAVE: Self = Self { may_delete_first: false, ..Self::REPLACE };

    /// Deletes the current bank, as the user asked, and leaves the previous one alone.
    pub const DELETE: Self = Self { keeps_current: false, ..Self::REPLACE };

    /// Stores another branch of the current bank.
    pub const SWITCH_BRANCH: Self =
        Self { keeps_current: false, may_delete_first: false, headroom: 0 };
}

/// A replacement that did not complete.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReplaceError {
    /// The replacement was not committed.
    #[error(transparent)]
    Refused(#[from] DiskError),
    /// The replacement was committed. Nothing else may be written until [`finish`] has succeeded.
    #[error(transparent)]
    Unfinished(DiskError),
}

/// Stores `bank` as the current bank.
pub fn replace(disk: &mut dyn Disk, bank: &Image, plan: Plan) -> Result<(), ReplaceError> {
    let deleted = check_room(disk, bank, plan)?;
    if plan.may_delete_first {
        match probe(disk, Slot::Next.units(bank) + STEP_UNITS) {
            Err(DiskError::Full { .. }) => delete(disk, deleted)?,
            other => other?,
        }
    }
    let first = if deleted == Slot::Previous { Step::DeletePrevious } else { Step::DeleteCurrent };
    let committed = (bank.iter())
        .try_for_each(|(key, value)| disk.write(&Slot::Next.key(key), value))
        .and_then(|()| disk.write(STEP_KEY, first.code()));
    if let Err(error) = committed {
        delete(disk, Slot::Next)?;
        return Err(error.into());
    }
    finish(disk).map_err(ReplaceError::Unfinished)
}

/// Fails unless there is room to [`replace`] the current bank. Returns the slot that would be deleted.
pub fn check_room(disk: &mut dyn Disk, bank: &Image, plan: Plan) -> Result<Slot, DiskError> {
    let (deleted, to_move) = match plan.keeps_current && has_bank(disk, Slot::Current) {
        true => (Slot::Previous, room_to_move(&read(disk, Slot::Current)?)),
        false => (Slot::Current, 0),
    };
    let spare = plan.headroom.max(to_move + room_to_move(bank));
    let needed = Slot::Next.units(bank) + STEP_UNITS + spare;
    let freed = units(disk, deleted)?;
    probe(disk, needed.saturating_sub(freed))?;
    Ok(deleted)
}

/// Exchanges the current and the previous bank.
pub fn swap(disk: &mut dyn Disk) -> Result<(), ReplaceError> {
    let (current, previous) = (read(disk, Slot::Current)?, read(disk, Slot::Previous)?);
    probe(disk, room_to_move(&current) + room_to_move(&previous) + STEP_UNITS)?;
    disk.write(STEP_KEY, Step::PreviousToNext.code())?;
    finish(disk).map_err(ReplaceError::Unfinished)
}

/// Completes a replacement that was committed, and discards one that was not.
pub fn finish(disk: &mut dyn Disk) -> Result<(), DiskError> {
    let mut step = disk.read(STEP_KEY)?.and_then(|code| Step::parse(&code));
    while let Some(current) = step {
        step = current.run(disk)?;
        match step {
            Some(next) => disk.write(STEP_KEY, next.code())?,
            None => disk.remove(STEP_KEY)?,
        }
    }
    delete(disk, Slot::Next)
}

/// Returns whether a replacement is at a step that this version does not know.
pub fn has_unknown_step(disk: &dyn Disk) -> bool {
    disk.read(STEP_KEY).ok().flatten().is_some_and(|code| Step::parse(&code).is_none())
}

/// Returns whether a slot holds a bank's settings, without which there is no bank.
pub fn has_bank(disk: &dyn Disk, slot: Slot) -> bool {
    disk.read(&slot.settings_key()).is_ok_and(|settings| settings.is_some())
}

/// Reads a slot. The keys are those that the bank has while it is the current one.
pub fn read(disk: &dyn Disk, slot: Slot) -> Result<Image, DiskError> {
    let mut bank = Image::new();
    for key in slot.keys(disk)? {
        if let Some(value) = disk.read(&slot.key(&key))? {
            bank.insert(key, value);
        }
    }
    Ok(bank)
}

/// Returns the room that a slot takes, in UTF-16 units.
pub fn units(disk: &dyn Disk, slot: Slot) -> Result<usize, DiskError> {
    Ok(slot.units(&read(disk, slot)?))
}

/// Empties a slot. The settings go first, so that a part of a bank is never taken for the whole.
pub fn delete(disk: &mut dyn Disk, slot: Slot) -> Result<(), DiskError> {
    if has_bank(disk, slot) {
        disk.remove(&slot.settings_key())?;
    }
    slot.keys(disk)?.iter().try_for_each(|key| disk.remove(&slot.key(key)))
}

/// A stage of a committed replacement. Its code is one digit, which always fits over the last one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    DeletePrevious,
    PreviousToNext,
    CurrentToPrevious,
    DeleteCurrent,
    NextToCurrent,
}

impl Step {
    const ALL: [Self; 5] = [
        Self::DeletePrevious,
        Self::PreviousToNext,
        Self::CurrentToPrevious,
        Self::DeleteCurrent,
        Self::NextToCurrent,
    ];

    fn code(self) -> &'static str {
        match self {
            Self::DeletePrevious => "1",
            Self::PreviousToNext => "2",
            Self::CurrentToPrevious => "3",
            Self::DeleteCurrent => "4",
            Self::NextToCurrent => "5",
        }
    }

    fn parse(code: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|step| step.code() == code)
    }

    /// Runs this step, or the rest of it, and returns the one that follows.
    fn run(self, disk: &mut dyn Disk) -> Result<Option<Self>, DiskError> {
        match self {
            Self::DeletePrevious => delete(disk, Slot::Previous)?,
            Self::PreviousToNext => move_keys(disk, Slot::Previous, Slot::Next)?,
            Self::CurrentToPrevious => move_keys(disk, Slot::Current, Slot::Previous)?,
            Self::DeleteCurrent => delete(disk, Slot::Current)?,
            Self::NextToCurrent => move_keys(disk, Slot::Next, Slot::Current)?,
        }
        Ok(match self {
            Self::DeletePrevious | Self::PreviousToNext => Some(Self::CurrentToPrevious),
            Self::CurrentToPrevious | Self::DeleteCurrent => Some(Self::NextToCurrent),
            Self::NextToCurrent => None,
        })
    }
}

impl Slot {
    fn prefix(self) -> &'static str {
        match self {
            Self::Current => PREFIX,
            Self::Previous => "raftbank/previous/",
            Self::Next => "raftbank/next/",
        }
    }

    /// Translates a key of the current bank into this slot.
    fn key(self, key: &str) -> String {
        format!("{}{}", self.prefix(), key.strip_prefix(PREFIX).unwrap_or(key))
    }

    fn settings_key(self) -> String {
        self.key("cluster")
    }

    /// Lists this slot's keys, as those of the current bank.
    fn keys(self, disk: &dyn Disk) -> Result<Vec<Arc<str>>, DiskError> {
        let owner = |key: &str| {
            let slots = [Self::Previous, Self::Next, Self::Current];
            slots.into_iter().find(|slot| key.starts_with(slot.prefix()) && key != STEP_KEY)
        };
        let keys = disk.keys()?.into_iter().filter(|key| owner(key) == Some(self));
        Ok(keys.map(|key| format!("{PREFIX}{}", &key[self.prefix().len()..]).into()).collect())
    }

    /// Returns the room that `bank` takes in this slot.
    fn units(self, bank: &Image) -> usize {
        bank.iter().map(|(key, value)| self.entry_units(key, value)).sum()
    }

    fn entry_units(self, key: &str, value: &str) -> usize {
        let units =
            |text: &str| if text.is_ascii() { text.len() } else { text.encode_utf16().count() };
        self.prefix().len() - PREFIX.len() + units(key) + units(value)
    }
}

fn move_keys(disk: &mut dyn Disk, from: Slot, to: Slot) -> Result<(), DiskError> {
    for (key, value) in read(disk, from)? {
        disk.write(&to.key(&key), &value)?;
        disk.remove(&from.key(&key))?;
    }
    Ok(())
}

/// Returns the extra room that moving a bank can take: its largest entry twice, and longer keys.
fn room_to_move(bank: &Image) -> usize {
    let largest = bank.iter().map(|(key, value)| Slot::Previous.entry_units(key, value)).max();
    largest.unwrap_or(0) + bank.len() * (Slot::Previous.prefix().len() - PREFIX.len())
}

/// Fails unless `units` are free. Browsers reveal that only by refusing a write.
fn probe(disk: &mut dyn Disk, units: usize) -> Result<(), DiskError> {
    if units == 0 {
        return Ok(());
    }
    // After a crash, `finish` removes it with the rest of this slot.
    let key = Slot::Next.key("probe");
    disk.write(&key, &"x".repeat(units.saturating_sub(key.len())))?;
    disk.remove(&key)
}
