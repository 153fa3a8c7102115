//! The banks in `localStorage`, and the exchange of the open bank for another.
//!
//! `localStorage` has no transactions, and a bank is many keys. While they are being exchanged,
//! [`STEP_KEY`] names the bank that is left, which is in the archive by then. A page that finds that
//! note discards the keys, and opens the named bank again.

use crate::legacy::replacement;
use crate::model::command::BankId;
use raftbank_bank::disk::layout::PREFIX;
use raftbank_bank::disk::{Disk, DiskError, Image, PROBE_KEY};
use std::sync::Arc;

/// The room that a new bank needs to grow, in UTF-16 units.
pub(crate) const HEADROOM: usize = 1 << 18;

/// The key that exists while the open bank is being exchanged. Release 0.3.0 takes our value for
/// that of a newer format, and so leaves the storage alone.
pub(crate) const STEP_KEY: &str = "raftbank/replacing";

/// The start of our value of [`STEP_KEY`]. The id of the bank that is left follows, if it is kept.
const LEAVING: &str = "leaving ";

/// A key prefix that holds one bank. The page writes only to [`Slot::OPEN`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Slot(pub &'static str);

/// An exchange that did not complete.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum ExchangeError {
    /// The storage holds the old bank, as before.
    #[error(transparent)]
    Refused(#[from] DiskError),
    /// The old bank could not be put back either. Nothing else may be written until a reload.
    #[error(transparent)]
    Unfinished(DiskError),
}

/// Makes `bank` the open bank. `left` is the archived bank that was open until now, if any.
pub(crate) fn exchange(
    disk: &mut dyn Disk,
    bank: &Image,
    left: Option<&BankId>,
) -> Result<(), ExchangeError> {
    let before = read(disk, Slot::OPEN)?;
    let note = format!("{LEAVING}{}", left.map_or("", |id| &id.0));
    // A small bank without room to grow would stop its servers at their first blocks.
    let units: usize = bank.iter().map(|(key, value)| key.len() + value.len()).sum();
    let room = if bank.is_empty() { 0 } else { HEADROOM.saturating_sub(units) };
    let Err(refusal) = overwrite(disk, bank, &note, room) else { return Ok(()) };
    let is_unchanged = read(disk, Slot::OPEN).is_ok_and(|now| now == before);
    let restored =
        if is_unchanged { disk.remove(STEP_KEY) } else { overwrite(disk, &before, &note, 0) };
    if let Err(error) = restored {
        // Other data has taken the room. A part of a bank must not open as an unreadable one.
        let _ = delete(disk, Slot::OPEN).and_then(|()| disk.write(STEP_KEY, &note));
        return Err(ExchangeError::Unfinished(error));
    }
    Err(refusal.into())
}

/// Replaces the open bank's keys under a note, and fails unless `room` is free afterwards.
///
/// A bank may fill the storage and leave no room for the note. The bank's settings are larger than
/// the note, so they are then removed to write the note, and the note is removed to write them. A
/// crash between such a removal and its write leaves an unreadable bank, but loses nothing.
fn overwrite(disk: &mut dyn Disk, bank: &Image, note: &str, room: usize) -> Result<(), DiskError> {
    let settings_key = Slot::OPEN.settings_key();
    write_in_place_of(disk, STEP_KEY, note, &settings_key)?;
    delete(disk, Slot::OPEN)?;
    let mut others = bank.iter().filter(|(key, _)| ***key != *settings_key);
    others.try_for_each(|(key, value)| disk.write(key, value))?;
    probe(disk, room)?;
    if let Some(settings) = bank.get(settings_key.as_str()) {
        write_in_place_of(disk, &settings_key, settings, STEP_KEY)?;
    }
    disk.remove(STEP_KEY)
}

/// Writes a key. If there is no room, removes another key and tries again.
fn write_in_place_of(
    disk: &mut dyn Disk,
    key: &str,
    value: &str,
    other: &str,
) -> Result<(), DiskError> {
    match disk.write(key, value) {
        Err(DiskError::Full { .. }) => disk.remove(other).and_then(|()| disk.write(key, value)),
        written => written,
    }
}

/// Discards the keys of an exchange that was interrupted. Returns the bank to open again, if any.
pub(crate) fn discard_interrupted(disk: &mut dyn Disk) -> Result<Option<BankId>, DiskError> {
    let note = disk.read(STEP_KEY)?;
    let Some(id) = note.as_deref().and_then(|note| note.strip_prefix(LEAVING)) else {
        return Ok(None);
    };
    delete(disk, Slot::OPEN)?;
    disk.remove(STEP_KEY)?;
    Ok((!id.is_empty()).then(|| BankId(id.to_owned())))
}

/// Returns whether a value of [`STEP_KEY`] is the note of an exchange.
pub(crate) fn is_exchange(note: &str) -> bool {
    note.starts_with(LEAVING)
}

/// Returns whether a slot holds a bank's settings, without which there is no bank.
pub(crate) fn has_bank(disk: &dyn Disk, slot: Slot) -> bool {
    disk.read(&slot.settings_key()).is_ok_and(|settings| settings.is_some())
}

/// Reads a slot. The keys are those that the bank has while it is open.
pub(crate) fn read(disk: &dyn Disk, slot: Slot) -> Result<Image, DiskError> {
    let mut bank = Image::new();
    for key in slot.keys(disk)? {
        if let Some(value) = disk.read(&slot.key(&key))? {
            bank.insert(key, value);
        }
    }
    Ok(bank)
}

/// Empties a slot. The settings go first, so that a part of a bank is never taken for the whole.
pub(crate) fn delete(disk: &mut dyn Disk, slot: Slot) -> Result<(), DiskError> {
    if has_bank(disk, slot) {
        disk.remove(&slot.settings_key())?;
    }
    slot.keys(disk)?.iter().try_for_each(|key| disk.remove(&slot.key(key)))
}

impl Slot {
    /// The bank that a reload opens, under the keys of [`raftbank_bank::disk::layout`].
    pub(crate) const OPEN: Self = Self(PREFIX);

    /// Returns the slot that a key belongs to, if any.
    pub(crate) fn of(key: &str) -> Option<Self> {
        let mut slots = replacement::SLOTS.into_iter().chain([Self::OPEN]);
        slots.find(|slot| key.starts_with(slot.0) && key != STEP_KEY)
    }

    /// Translates a key of the open bank into this slot.
    pub(crate) fn key(self, key: &str) -> String {
        format!("{}{}", self.0, key.strip_prefix(PREFIX).unwrap_or(key))
    }

    pub(crate) fn settings_key(self) -> String {
        self.key("cluster")
    }

    /// Lists this slot's keys, as those of the open bank.
    fn keys(self, disk: &dyn Disk) -> Result<Vec<Arc<str>>, DiskError> {
        let keys = disk.keys()?.into_iter().filter(|key| Self::of(key) == Some(self));
        Ok(keys.map(|key| format!("{PREFIX}{}", &key[self.0.len()..]).into()).collect())
    }
}

/// Fails unless `units` are free. Browsers reveal that only by refusing a write.
fn probe(disk: &mut dyn Disk, units: usize) -> Result<(), DiskError> {
    if units == 0 {
        return Ok(());
    }
    disk.write(PROBE_KEY, &"x".repeat(units))?;
    disk.remove(PROBE_KEY)
}
