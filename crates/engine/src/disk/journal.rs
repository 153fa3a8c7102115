//! A journal beside a disk that is written late.
//!
//! A browser takes what a page writes to `localStorage` at once, and brings it to its own disk some
//! time later: Chromium after five seconds at first, then about once a minute, and more rarely the
//! more is written. Whoever kills the browser loses what had not arrived. So what changes is also put
//! into a journal, which the browser flushes when it is told to: in numbered batches, one at a time,
//! while the next one gathers ([`Gathering`]).
//!
//! What the browser finds on its disk after a crash is `localStorage` as it was at some moment. The
//! page then does again what the journal has beyond that ([`recover`]), and all servers are back at one
//! moment: that of the newest batch.
//!
//! # Late, or edited?
//!
//! People may edit `localStorage`, to see what comes of it, and the journal must not undo that. So
//! `localStorage` holds, beside all else, a [`Mark`]: the newest batch whose changes it has. An edit
//! leaves the mark alone; what was written late comes with an old one. [`Journal::compare`] decides.
//!
//! # Caveats
//!
//! - What changed within the last batch that was under way is lost, even if the page showed it as
//!   committed: see `docs/limits.md`.
//! - Who deletes everything while no page is open, within a minute of the bank's beginning, looks like
//!   a browser that was killed before it had written anything. The bank then comes back.

use super::{Disk, DiskError, MemoryDisk, Write};

use crate::base::Set;
pub use crate::legacy::disk::journal::*;
use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

/// How long, in milliseconds, a browser may take to write to `localStorage` for the first time.
const FIRST_WRITE_MS: f64 = 60_000.0;

/// How many UTF-16 units are written before the journal begins again with a copy of everything.
const UNITS_BETWEEN_COPIES: usize = 4 << 20;

/// How far a disk has come, as it says itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The newest batch whose changes it has.
    pub batch: u64,
    /// How many keys it had then, if nothing was changed since.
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

/// What a journal says of itself.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Journal {
    /// Its newest batch; 0 if there is none.
    pub newest: u64,
    /// How long it was kept until then, in milliseconds.
    pub age_ms: f64,
}

/// A disk, seen beside its journal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum JournalStatus {
    /// It has all that the journal has, but for what somebody changed or removed on purpose.
    Level,
    /// It lacks what came after this batch.
    Behind {
        /// The newest batch that it has.
        batch: u64,
    },
    /// It has all batches, and fewer keys than then: somebody removed some.
    Fewer,
}

impl Journal {
    /// Compares a disk with its journal. `keys` is how many it has now, and `is_empty` tells that there
    /// is no bank on it.
    pub fn compare(&self, mark: Option<Mark>, keys: u32, is_empty: bool) -> JournalStatus {
        match mark {
            Some(Mark { batch, .. }) if batch < self.newest => JournalStatus::Behind { batch },
            Some(Mark { batch, keys: Some(then) }) if batch == self.newest && keys < then => {
                JournalStatus::Fewer
            }
            // No mark has ever arrived, or somebody deleted it with all the rest.
            None if is_empty && self.newest > 0 && self.age_ms < FIRST_WRITE_MS => {
                JournalStatus::Behind { batch: 0 }
            }
            _ => JournalStatus::Level,
        }
    }
}

/// What changed between two moments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Batch {
    /// True if it is a copy of everything: what it does not name was not there.
    pub whole: bool,
    /// The new values of keys, and the keys that were removed.
    pub writes: Vec<Write>,
}

/// Brings a disk to where its journal is. `batches` are those that it lacks.
pub fn recover(batches: Vec<Batch>, disk: &mut dyn Disk) -> Result<(), DiskError> {
    let copy = replay(batches, MemoryDisk::copy_of(disk)?)?;
    // What goes makes room for what comes.
    let (writes, removals): (Vec<_>, Vec<_>) =
        copy.differences(disk)?.into_iter().partition(|difference| difference.ours.is_some());
    removals.iter().try_for_each(|difference| disk.remove(&difference.key))?;
    writes.iter().try_for_each(|difference| {
        disk.write(&difference.key, difference.ours.as_deref().unwrap_or_default())
    })
}

/// The keys that a whole journal has and the disk has not.
pub fn missing(batches: Vec<Batch>, disk: &dyn Disk) -> Result<Vec<Arc<str>>, DiskError> {
    let differences = replay(batches, MemoryDisk::new())?.differences(disk)?.into_iter();
    Ok(differences.filter(|it| it.theirs.is_none()).map(|it| it.key).collect())
}

fn replay(batches: Vec<Batch>, mut copy: MemoryDisk) -> Result<MemoryDisk, DiskError> {
    for Batch { whole, writes } in batches {
        if whole {
            copy = MemoryDisk::new();
        }
        copy.apply(&writes).map_err(|stopped| stopped.error)?;
    }
    Ok(copy)
}

/// What the next batch will hold.
#[derive(Debug)]
pub struct Gathering {
    newest: u64,
    changed: Set<Arc<str>>,
    /// The units written since the journal was last a copy of everything; `None` if it is none yet.
    since_copy: Option<usize>,
}

/// A batch to be written.
#[derive(Debug, PartialEq, Eq)]
pub struct Next {
    pub number: u64,
    /// The keys that changed, or `None` for a copy of everything, with which the journal begins anew.
    pub keys: Option<Set<Arc<str>>>,
}

impl Gathering {
    /// Goes on after the newest batch that the disk or its journal has. The first one is a copy.
    pub fn after(newest: u64) -> Self {
        Self { newest, changed: Set::new(), since_copy: None }
    }

    /// The newest batch that was taken.
    pub fn newest(&self) -> u64 {
        self.newest
    }

    /// True if nothing has changed since then.
    pub fn is_empty(&self) -> bool {
        self.changed.is_empty()
    }

    /// Records a change to a key, which is so many units long with its value.
    pub fn note(&mut self, key: &str, units: usize) {
        self.changed.insert(key.into());
        self.since_copy = self.since_copy.map(|before| before + units);
    }

    /// The next batch, with all that has changed.
    pub fn take(&mut self) -> Next {
        self.newest += 1;
        let changed = std::mem::take(&mut self.changed);
        let goes_on = self.since_copy.is_some_and(|units| units < UNITS_BETWEEN_COPIES);
        if !goes_on {
            self.since_copy = Some(0);
        }
        Next { number: self.newest, keys: goes_on.then_some(changed) }
    }

    /// The last batch has not arrived, or may not have: the next one makes up for it.
    pub fn begin_anew(&mut self) {
        self.since_copy = None;
    }
}

#[cfg(test)]
mod tests;
