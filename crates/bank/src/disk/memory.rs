//! The simulated disk, with buffered writes, power loss and a quota.

use super::{ApplyError, Disk, DiskError, Write};
use crate::base::{Map, Set};
use std::collections::VecDeque;
use std::sync::Arc;

/// A disk's durable contents.
pub type Image = Map<Arc<str>, Arc<str>>;

/// An in-memory disk: a durable image, and the writes that are waiting for a sync.
///
/// Cloning copies pointers; the strings are shared.
///
/// Reads see only the durable image. A writer already has its staged values in memory, and recovery
/// must not see anything that could still be lost.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MemoryDisk {
    /// The contents that survive a crash.
    durable: Image,
    /// The writes since the last sync, in order. The owner bounds this by syncing.
    staged: VecDeque<Write>,
    /// The size of the durable image, in UTF-16 units of keys and values.
    used: u64,
    /// The maximum size in the same units, or `None` for no limit.
    quota: Option<u64>,
}

impl MemoryDisk {
    /// Creates an empty disk without a quota.
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates a disk with this durable image and no quota.
    pub fn from_image(durable: Image) -> Self {
        let used = durable.iter().map(|(key, value)| utf16_len(key) + utf16_len(value)).sum();
        Self { durable, used, ..Self::default() }
    }

    /// Copies the current contents of another disk.
    pub fn copy_of(other: &dyn Disk) -> Result<Self, DiskError> {
        let mut image = Image::new();
        for key in other.keys()? {
            if let Some(value) = other.read(&key)? {
                image.insert(key, value);
            }
        }
        Ok(Self::from_image(image))
    }

    /// Returns the durable contents.
    pub fn image(&self) -> &Image {
        &self.durable
    }

    /// Returns the writes that are not durable yet, in order.
    pub fn staged(&self) -> impl ExactSizeIterator<Item = &Write> + Clone {
        self.staged.iter()
    }

    /// Buffers a write. It is not durable until [`MemoryDisk::sync`].
    pub fn stage(&mut self, write: Write) {
        self.staged.push_back(write);
    }

    /// Makes all staged writes durable, in order, and returns their number.
    ///
    /// If a write exceeds the quota, syncing stops there. Earlier writes are durable. That write
    /// and the later ones stay staged, so that the next sync continues in order.
    pub fn sync(&mut self) -> Result<usize, ApplyError> {
        self.sync_first(self.staged.len())
    }

    /// Syncs only the first `count` staged writes, as a disk does that is interrupted.
    pub fn sync_first(&mut self, count: usize) -> Result<usize, ApplyError> {
        let count = count.min(self.staged.len());
        for done in 0..count {
            let write = self.staged.pop_front().expect("no more than are staged are synced");
            if let Err(error) = self.apply_one(&write) {
                self.staged.push_front(write);
                return Err(ApplyError { done, error });
            }
        }
        Ok(count)
    }

    /// Simulates a power loss: the first `keep` staged writes become durable, and the rest are
    /// lost. Returns the number kept, which is lower if the disk filled up.
    pub fn lose_power(&mut self, keep: usize) -> usize {
        let kept = match self.sync_first(keep) {
            Ok(kept) => kept,
            Err(stopped) => stopped.done,
        };
        self.staged.clear();
        kept
    }

    /// Limits the size of all keys and values, in UTF-16 units as browsers count them.
    ///
    /// A quota below the current size removes nothing, but rejects any write that grows the disk.
    pub fn set_quota(&mut self, quota: Option<u64>) {
        self.quota = quota;
    }

    /// Returns the size of the durable image, in UTF-16 units of keys and values.
    pub fn used(&self) -> u64 {
        self.used
    }

    /// Returns the keys whose durable values differ on `other`, in ascending order.
    ///
    /// Before restarting a crashed server, the page uses this to find edits to `localStorage`.
    pub fn differences(&self, other: &dyn Disk) -> Result<Vec<Difference>, DiskError> {
        let mut keys: Set<_> = self.durable.keys().cloned().collect();
        keys.extend(other.keys()?);
        let mut differences = Vec::new();
        for key in keys {
            let theirs = other.read(&key)?;
            let ours = self.durable.get(&key).cloned();
            if ours != theirs {
                differences.push(Difference { key, ours, theirs });
            }
        }
        Ok(differences)
    }

    /// Makes a write durable at once, ahead of the staged ones. This is equivalent to writing in
    /// order only if none of them has the same key.
    pub fn apply_one(&mut self, write: &Write) -> Result<(), DiskError> {
        let before = self.size_of_entry(write.key());
        match write {
            Write::Put { key, value } => {
                let used = self.used - before + utf16_len(key) + utf16_len(value);
                let grows = used > self.used;
                if grows && self.quota.is_some_and(|quota| used > quota) {
                    return Err(DiskError::Full { key: key.to_string() });
                }
                self.durable.insert(key.clone(), value.clone());
                self.used = used;
            }
            Write::Remove { key } => {
                self.durable.remove(key);
                self.used -= before;
            }
        }
        Ok(())
    }

    /// Returns the size of a key and its durable value, or 0 if the key is absent.
    fn size_of_entry(&self, key: &str) -> u64 {
        self.durable.get(key).map_or(0, |value| utf16_len(key) + utf16_len(value))
    }
}

/// A key whose value differs between two disks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    pub key: Arc<str>,
    /// The value on the disk that [`MemoryDisk::differences`] was called on.
    pub ours: Option<Arc<str>>,
    /// The value on the other disk.
    pub theirs: Option<Arc<str>>,
}

impl Disk for MemoryDisk {
    fn keys(&self) -> Result<Vec<Arc<str>>, DiskError> {
        Ok(self.durable.keys().cloned().collect())
    }

    fn read(&self, key: &str) -> Result<Option<Arc<str>>, DiskError> {
        Ok(self.durable.get(key).cloned())
    }

    /// # Panics
    /// If writes are staged: a durable write must not overtake them.
    fn write(&mut self, key: &str, value: &str) -> Result<(), DiskError> {
        assert!(self.staged.is_empty(), "a durable write would overtake the staged ones");
        self.apply_one(&Write::put(key, value))
    }

    /// # Panics
    /// If writes are staged: a durable removal must not overtake them.
    fn remove(&mut self, key: &str) -> Result<(), DiskError> {
        assert!(self.staged.is_empty(), "a durable removal would overtake the staged writes");
        self.apply_one(&Write::remove(key))
    }
}

/// Returns the length of a string in UTF-16 units, which browser quotas count.
fn utf16_len(text: &str) -> u64 {
    (if text.is_ascii() { text.len() } else { text.encode_utf16().count() }) as u64
}

#[cfg(test)]
mod tests;
