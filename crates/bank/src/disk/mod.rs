//! Durable storage: a key-value disk, its key layout and its record format.
//!
//! Raft's safety depends on the current term, the vote and the log surviving a crash (paper, figure
//! 2, "persistent state"). A server therefore stores them before it replies, and after a crash it
//! knows only what is on its disk. This module provides that disk, and does not interpret the
//! values.
//!
//! A [`Disk`] is a small ordered map from keys to text. There are two implementations:
//!
//! - [`MemoryDisk`] is the simulated disk. It distinguishes *staged* writes, which are still
//!   buffered, from *durable* ones. It can fill up, and it can lose power before a sync, which
//!   keeps only a prefix of the staged writes.
//! - `LocalStorageDisk` (wasm32 only) is the browser's `localStorage`. A write survives a page
//!   reload at once, but a browser crash only after a delay, which the [`journal`] covers. The page
//!   mirrors the simulated disks' durable contents to it, and reads it back when a server restarts
//!   or the tab reloads.
//!
//! [`layout`] defines every key. [`record`] stores a value as readable JSON with a checksum. Blocks
//! need no record, because their hash is a checksum.
//!
//! # Caveats
//!
//! - Writes become durable in order, one whole key at a time. Real disks can tear a write, or
//!   reorder writes between syncs; `localStorage` does neither.
//! - There are no multi-key transactions. The writer must choose an order in which every prefix is
//!   recoverable.
//! - A checksum detects damage and careless edits, not deliberate forgery.

pub mod format;
pub mod journal;
pub mod layout;
#[cfg(target_arch = "wasm32")]
mod local_storage;
mod memory;
pub mod order;
mod partial;
pub mod record;
#[cfg(test)]
pub(crate) mod testing;

#[cfg(target_arch = "wasm32")]
pub use local_storage::LocalStorageDisk;
pub use memory::{Difference, Image, MemoryDisk};
pub use partial::Partial;

use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The key that is written and removed again to find out whether `localStorage` accepts writes.
pub const PROBE_KEY: &str = "raftbank/probe";

/// A key-value store that survives a crash.
pub trait Disk {
    /// Returns all keys with a durable value, in lexicographic order.
    fn keys(&self) -> Result<Vec<Arc<str>>, DiskError>;

    /// Returns a key's durable value, if any.
    fn read(&self, key: &str) -> Result<Option<Arc<str>>, DiskError>;

    /// Sets a key durably. On failure, the key keeps its previous value.
    fn write(&mut self, key: &str, value: &str) -> Result<(), DiskError>;

    /// Removes a key durably. Removing a missing key does nothing.
    fn remove(&mut self, key: &str) -> Result<(), DiskError>;

    /// Applies writes durably and in order, stopping at the first failure. The error tells how many
    /// succeeded.
    fn apply(&mut self, writes: &[Write]) -> Result<(), ApplyError> {
        for (done, write) in writes.iter().enumerate() {
            let result = match write {
                Write::Put { key, value } => self.write(key, value),
                Write::Remove { key } => self.remove(key),
            };
            result.map_err(|error| ApplyError { done, error })?;
        }
        Ok(())
    }
}

/// A change to one key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Write {
    /// Sets the key's value.
    Put {
        key: Arc<str>,
        /// The new value.
        value: Arc<str>,
    },
    /// Removes the key.
    Remove { key: Arc<str> },
}

impl Write {
    /// Creates a write that sets a key.
    pub fn put(key: impl Into<Arc<str>>, value: impl Into<Arc<str>>) -> Self {
        Self::Put { key: key.into(), value: value.into() }
    }

    /// Creates a write that removes a key.
    pub fn remove(key: impl Into<Arc<str>>) -> Self {
        Self::Remove { key: key.into() }
    }

    /// Returns the affected key.
    pub fn key(&self) -> &Arc<str> {
        match self {
            Self::Put { key, .. } | Self::Remove { key } => key,
        }
    }
}

/// A failed disk operation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "snake_case")]
pub enum DiskError {
    /// There is no space for this key's new value. It keeps its previous one.
    #[error("the disk is full: there is no room for '{key}'")]
    Full { key: String },
    /// The disk is unavailable, or access is denied.
    #[error("the disk cannot be used: {why}")]
    Blocked { why: String },
}

/// A failure partway through a list of writes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error("{error} ({done} writes before it were done)")]
pub struct ApplyError {
    /// The number of writes that became durable.
    pub done: usize,
    /// The error of the next write.
    pub error: DiskError,
}
