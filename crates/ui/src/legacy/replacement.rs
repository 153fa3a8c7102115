//! Completes a replacement of the saved bank that release 0.3.0 had begun when its page was closed.
//!
//! That release staged a new bank in [`NEXT`], and committed it by writing a step's number to
//! [`STEP_KEY`]. Each step can be repeated. Where 0.3.0 would have deleted a whole bank, it moves
//! to [`OLDER`] here. The session then archives every bank that is not the open one.

use crate::runtime::session::slots::{self, STEP_KEY, Slot};
use raftbank_bank::disk::layout::Key;
use raftbank_bank::disk::{Disk, DiskError};

/// The bank that 0.3.0 replaced last.
const PREVIOUS: Slot = Slot("raftbank/previous/");

/// A replacement that 0.3.0 had not yet moved into place.
pub(crate) const NEXT: Slot = Slot("raftbank/next/");

/// The bank that such a replacement was about to delete.
const OLDER: Slot = Slot("raftbank/older/");

pub(crate) const SLOTS: [Slot; 3] = [PREVIOUS, NEXT, OLDER];

/// The slots that may hold a bank once a replacement is complete, each with that bank's name.
pub(crate) const LEFT_BANKS: [(Slot, &str); 2] =
    [(PREVIOUS, "Previous bank"), (OLDER, "Older bank")];

/// Completes a replacement that was committed, and discards one that was not.
pub(crate) fn finish_replacement(disk: &mut dyn Disk) -> Result<(), DiskError> {
    while let Some(step) = disk.read(STEP_KEY)? {
        // There are three sequences, and step 5 of each moves the staged bank into place. 1, 3, 5
        // keeps the open bank as the previous one. 2, 3, 5 swaps those two. 4, 5 does not keep the
        // open bank.
        let next = match &*step {
            "1" => retire(disk, PREVIOUS).map(|()| "3"),
            "2" => move_keys(disk, PREVIOUS, NEXT).map(|()| "3"),
            "3" => move_keys(disk, Slot::OPEN, PREVIOUS).map(|()| "5"),
            "4" => retire(disk, Slot::OPEN).map(|()| "5"),
            "5" => {
                move_keys(disk, NEXT, Slot::OPEN)?;
                return disk.remove(STEP_KEY);
            }
            _ => return Ok(()),
        };
        disk.write(STEP_KEY, next?)?;
    }
    slots::delete(disk, NEXT)
}

/// Returns whether a value of [`STEP_KEY`] is one of 0.3.0's steps.
pub(crate) fn is_step(value: &str) -> bool {
    matches!(value, "1" | "2" | "3" | "4" | "5")
}

/// Empties a slot. Its bank is kept, unless 0.3.0 had begun to delete it.
fn retire(disk: &mut dyn Disk, slot: Slot) -> Result<(), DiskError> {
    if slots::has_bank(disk, slot) {
        move_keys(disk, slot, OLDER)
    } else {
        slots::delete(disk, slot)
    }
}

/// Moves a bank one key at a time. The settings go last, so the bank counts as whole in `from` until
/// all of it has arrived.
fn move_keys(disk: &mut dyn Disk, from: Slot, to: Slot) -> Result<(), DiskError> {
    let settings_key = Key::Cluster.to_string();
    let (settings, rest): (Vec<_>, Vec<_>) =
        slots::read(disk, from)?.into_iter().partition(|(key, _)| **key == settings_key);
    for (key, value) in rest.into_iter().chain(settings) {
        disk.write(&to.key(&key), &value)?;
        disk.remove(&from.key(&key))?;
    }
    Ok(())
}
