//! A journal that protects `localStorage` against a browser crash.
//!
//! A browser accepts a `localStorage` write at once, but flushes it to disk later. Chromium does so
//! after five seconds at first, then about once a minute, and less often the more is written.
//! Killing the browser loses the unflushed writes. So each change also goes into a journal that the
//! browser flushes on request. The journal is written in numbered batches, one at a time, while a
//! [`BatchBuilder`] collects the next.
//!
//! After a crash, `localStorage` is as it was at some earlier moment. The page replays the
//! journal's later batches ([`recover`]), which brings all servers to the same moment: that of the
//! newest batch.
//!
//! # Lost writes and manual edits
//!
//! Users may edit `localStorage` to see what happens, and the journal must not undo that. So
//! `localStorage` also holds a [`Mark`], the newest batch that it includes. An edit leaves the mark
//! current, whereas lost writes leave an old one. [`Journal::compare`] tells the two apart.
//!
//! # Caveats
//!
//! - Changes in the batch that was being written are lost, so the page draws them only once that
//!   batch is flushed.
//! - Deleting everything while no page is open, within the bank's first minute, looks like a crash
//!   before the first flush. The bank is then restored.

use super::{Disk, DiskError, MemoryDisk, Write};
use crate::base::Set;
use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

/// The longest that a browser may take to flush `localStorage` for the first time.
const FIRST_WRITE_MS: f64 = 60_000.0;

/// The amount of changes after which the journal restarts with a full copy, in UTF-16 units, which
/// is how browsers measure storage.
const UNITS_BETWEEN_COPIES: usize = 4 << 20;

/// A marker stored on the disk that records its position in the journal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The newest batch that the disk includes.
    pub batch: u64,
    /// The number of keys at that batch, or `None` if the disk has changed since.
    pub keys: Option<u32>,
}

impl fmt::Display for Mark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.batch)?;
        self.keys.map_or(Ok(()), |keys| write!(f, " {keys}"))
    }
}

impl FromStr for Mark {
    type Err = std::num::ParseIntError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let (batch, keys) = text.split_once(' ').unzip();
        Ok(Self { batch: batch.unwrap_or(text).parse()?, keys: keys.map(str::parse).transpose()? })
    }
}

/// A journal's metadata.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Journal {
    /// The newest batch, or 0 if there is none.
    pub newest: u64,
    /// The journal's age when that batch was written.
    pub age_ms: f64,
}

/// The state of a disk relative to its journal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JournalStatus {
    /// The disk is up to date, apart from deliberate edits.
    Level,
    /// The disk lacks the batches after this one.
    Behind {
        /// The newest batch that the disk includes.
        batch: u64,
    },
    /// The disk includes all batches, but someone has removed keys.
    Fewer,
}

impl Journal {
    /// Compares a disk with this journal. `keys` is the disk's current number of keys, and
    /// `is_empty` is true if it holds no bank.
    pub fn compare(&self, mark: Option<Mark>, keys: u32, is_empty: bool) -> JournalStatus {
        match mark {
            Some(Mark { batch, .. }) if batch < self.newest => JournalStatus::Behind { batch },
            Some(Mark { batch, keys: Some(then) }) if batch == self.newest && keys < then => {
                JournalStatus::Fewer
            }
            // The mark was never flushed, or was deleted with everything else. Only a young journal
            // makes the first possible, so only then is the bank restored.
            None if is_empty && self.newest > 0 && self.age_ms < FIRST_WRITE_MS => {
                JournalStatus::Behind { batch: 0 }
            }
            _ => JournalStatus::Level,
        }
    }
}

/// One journal entry: the changes between two moments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Batch {
    /// Whether this is a full copy, in which case keys that it omits did not exist.
    pub whole: bool,
    /// The new values of keys, and the keys that were removed.
    pub writes: Vec<Write>,
}

/// Brings a disk up to date by replaying the batches that it lacks.
pub fn recover(batches: Vec<Batch>, disk: &mut dyn Disk) -> Result<(), DiskError> {
    let copy = replay(batches, MemoryDisk::copy_of(disk)?);
    // Remove keys first, to free space for the writes.
    let (writes, removals): (Vec<_>, Vec<_>) =
        copy.differences(disk)?.into_iter().partition(|difference| difference.ours.is_some());
    removals.iter().try_for_each(|difference| disk.remove(&difference.key))?;
    writes.iter().try_for_each(|difference| {
        disk.write(&difference.key, difference.ours.as_deref().unwrap_or_default())
    })
}

/// Returns the keys that a complete journal has and the disk lacks.
pub fn missing(batches: Vec<Batch>, disk: &dyn Disk) -> Result<Vec<Arc<str>>, DiskError> {
    let differences = replay(batches, MemoryDisk::new()).differences(disk)?.into_iter();
    let lacking = differences.filter(|difference| difference.theirs.is_none());
    Ok(lacking.map(|difference| difference.key).collect())
}

/// Applies batches to a copy of a disk. A full copy among them replaces all that came before.
fn replay(batches: Vec<Batch>, mut copy: MemoryDisk) -> MemoryDisk {
    for Batch { whole, writes } in batches {
        if whole {
            copy = MemoryDisk::new();
        }
        copy.apply(&writes).expect("a copy has no quota");
    }
    copy
}

/// Collects the changed keys for the next batch.
#[derive(Debug)]
pub struct BatchBuilder {
    newest: u64,
    changed: Set<Arc<str>>,
    /// UTF-16 units written since the last full copy. `None` if the next batch must be one.
    since_copy: Option<usize>,
}

/// A batch to be written.
#[derive(Debug, PartialEq, Eq)]
pub struct Next {
    pub number: u64,
    /// The changed keys, or `None` for a full copy, which restarts the journal.
    pub keys: Option<Set<Arc<str>>>,
}

impl BatchBuilder {
    /// Continues after the newest batch of the disk or its journal. The first batch is a full copy.
    pub fn after(newest: u64) -> Self {
        Self { newest, changed: Set::new(), since_copy: None }
    }

    /// Returns the number of the last batch taken.
    pub fn newest(&self) -> u64 {
        self.newest
    }

    /// Returns whether nothing has changed since the last batch.
    pub fn is_empty(&self) -> bool {
        self.changed.is_empty()
    }

    /// Records a change to a key. `units` is the length of the key and its value in UTF-16 units.
    pub fn note(&mut self, key: &str, units: usize) {
        self.changed.insert(key.into());
        self.since_copy = self.since_copy.map(|before| before + units);
    }

    /// Takes the next batch, with all changes so far.
    pub fn take(&mut self) -> Next {
        self.newest += 1;
        let changed = std::mem::take(&mut self.changed);
        let is_incremental = self.since_copy.is_some_and(|units| units < UNITS_BETWEEN_COPIES);
        if !is_incremental {
            self.since_copy = Some(0);
        }
        Next { number: self.newest, keys: is_incremental.then_some(changed) }
    }

    /// Makes the next batch a full copy. Call this if the last batch may not have been written.
    pub fn begin_anew(&mut self) {
        self.since_copy = None;
    }
}

#[cfg(test)]
mod tests;
