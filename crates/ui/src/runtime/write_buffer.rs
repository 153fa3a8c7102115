//! A write buffer that stores each changed key once per batch.
//!
//! At high speed, a frame rewrites each server's state dozens of times. A batch begins and ends
//! within one browser task, so nothing is drawn, and no script runs, while writes are buffered.
//!
//! A server must learn of a full disk when it writes, not when the batch ends. So the buffer accepts
//! only as much as a test write has shown to fit. Without that much room, it writes through.

use raftbank_bank::base::{Map, Set};
use raftbank_bank::disk::{Disk, DiskError, PROBE_KEY};
use std::sync::Arc;

/// The number of a batch's first writes that are not buffered. A test write would cost more than it
/// saves in a shorter batch.
const DIRECT_WRITES: u32 = 16;

/// The size of the test write, in units of the quota.
const CAPACITY: usize = 192 << 10;

/// Each changed key's new value, or `None` if it was removed.
pub(crate) type Changes = Map<Arc<str>, Option<Arc<str>>>;

/// A disk that can store several changes as one.
pub(crate) trait BatchDisk: Disk {
    /// Returns whether [`Self::commit`] is available, and there is room for this key and value.
    fn can_commit(&mut self, key: &str, value: &str) -> bool;

    /// Stores the changes. After a crash or an error, recovery must find all of them or none, because
    /// they are no longer in the order in which they were made.
    fn commit(&mut self, changes: &Changes) -> Result<(), DiskError>;
}

/// A disk whose writes are buffered between [`Self::begin`] and [`Self::end`].
pub(crate) struct WriteBuffer<D> {
    disk: D,
    mode: Mode,
    changes: Changes,
    /// The size of `changes`.
    units: usize,
}

enum Mode {
    /// Writes go straight to the disk: outside a batch, or if there is no room to buffer them.
    Direct,
    /// A batch has begun, and its first writes still go straight to the disk.
    Starting {
        direct_writes: u32,
    },
    Buffering,
    /// A commit has failed. Later writes must not reach the disk without it.
    Failed(DiskError),
}

impl<D: BatchDisk> WriteBuffer<D> {
    pub(crate) fn new(disk: D) -> Self {
        Self { disk, mode: Mode::Direct, changes: Changes::new(), units: 0 }
    }

    /// Starts a batch.
    pub(crate) fn begin(&mut self) {
        if let Mode::Direct = self.mode {
            self.mode = Mode::Starting { direct_writes: 0 };
        }
    }

    /// Stores the buffered writes, and ends the batch.
    ///
    /// # Errors
    /// If writes that were accepted could not be stored. The caller must stop using the disk.
    pub(crate) fn end(&mut self) -> Result<(), DiskError> {
        self.flush();
        self.changes = Changes::new();
        match std::mem::replace(&mut self.mode, Mode::Direct) {
            Mode::Failed(error) => Err(error),
            _ => Ok(()),
        }
    }

    fn flush(&mut self) {
        let Mode::Buffering = self.mode else { return };
        match self.disk.commit(&self.changes) {
            Ok(()) => {
                self.changes = Changes::new();
                self.units = 0;
                self.mode = Mode::Starting { direct_writes: 0 };
            }
            Err(error) => self.mode = Mode::Failed(error),
        }
    }

    fn change(&mut self, key: &str, value: Option<&str>) -> Result<(), DiskError> {
        if let Mode::Starting { direct_writes } = &mut self.mode {
            *direct_writes += 1;
            if *direct_writes > DIRECT_WRITES {
                let has_room = self.disk.can_commit(PROBE_KEY, &" ".repeat(CAPACITY));
                self.mode = if has_room { Mode::Buffering } else { Mode::Direct };
            }
        }
        let added = units(key, value);
        if self.units + added > CAPACITY {
            self.flush();
        }
        match (&self.mode, value) {
            (Mode::Buffering | Mode::Failed(_), _) => {
                let replaced = self.changes.insert(key.into(), value.map(Arc::from)).flatten();
                self.units = self.units + added - units(key, replaced.as_deref());
                Ok(())
            }
            (_, Some(value)) => self.disk.write(key, value),
            (_, None) => self.disk.remove(key),
        }
    }
}

/// Returns an upper bound of the room that an entry takes. WebKit counts text twice unless it is
/// all Latin-1.
fn units(key: &str, value: Option<&str>) -> usize {
    let of = |text: &str| if text.is_ascii() { text.len() } else { 2 * text.len() };
    value.map_or(0, |value| of(key) + of(value))
}

impl<D: BatchDisk> Disk for WriteBuffer<D> {
    fn keys(&self) -> Result<Vec<Arc<str>>, DiskError> {
        let mut keys: Set<Arc<str>> = self.disk.keys()?.into_iter().collect();
        for (key, value) in self.changes.iter() {
            match value {
                Some(_) => keys.insert(key.clone()),
                None => keys.remove(key),
            };
        }
        Ok(keys.into_iter().collect())
    }

    fn read(&self, key: &str) -> Result<Option<Arc<str>>, DiskError> {
        self.changes.get(key).map_or_else(|| self.disk.read(key), |value| Ok(value.clone()))
    }

    fn write(&mut self, key: &str, value: &str) -> Result<(), DiskError> {
        self.change(key, Some(value))
    }

    fn remove(&mut self, key: &str) -> Result<(), DiskError> {
        self.change(key, None)
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use raftbank_bank::base::random::stream;
    use raftbank_bank::disk::MemoryDisk;
    use rand::RngExt;
    use std::assert_matches;

    impl BatchDisk for MemoryDisk {
        fn can_commit(&mut self, key: &str, value: &str) -> bool {
            self.clone().write(key, value).is_ok()
        }

        fn commit(&mut self, changes: &Changes) -> Result<(), DiskError> {
            changes.iter().try_for_each(|(key, value)| match value {
                Some(value) => self.write(key, value),
                None => self.remove(key),
            })
        }
    }

    /// Returns a buffer in a batch that has counted to 100 in the key `state`.
    fn in_a_long_batch() -> WriteBuffer<MemoryDisk> {
        let mut buffer = WriteBuffer::new(MemoryDisk::new());
        buffer.begin();
        (1..=100).for_each(|count| buffer.write("state", &count.to_string()).unwrap());
        buffer
    }

    #[test]
    fn a_long_batch_stores_the_last_value_when_it_ends() {
        let mut buffer = in_a_long_batch();
        assert_eq!(buffer.disk.read("state"), Ok(Some(DIRECT_WRITES.to_string().into())));
        buffer.end().unwrap();
        assert_eq!(buffer.disk.read("state"), Ok(Some("100".into())));
        buffer.write("state", "outside").unwrap();
        assert_eq!(buffer.disk.read("state"), Ok(Some("outside".into())));
    }

    #[test]
    fn every_result_is_that_of_an_unbuffered_disk_with_the_same_quota() {
        let (mut refused, mut buffered) = (0, 0);
        for seed in 0..20 {
            let mut rng = stream(seed, "writes");
            let mut plain = MemoryDisk::new();
            plain.set_quota(Some(rng.random_range(0..4 * CAPACITY as u64)));
            let mut buffer = WriteBuffer::new(plain.clone());
            for _ in 0..3 {
                buffer.begin();
                for _ in 0..rng.random_range(0..100) {
                    let key = rng.random_range(0..40).to_string();
                    if rng.random_bool(0.2) {
                        assert_eq!(buffer.remove(&key), plain.remove(&key));
                    } else {
                        let value = "x".repeat(rng.random_range(0..CAPACITY / 8));
                        let expected = plain.write(&key, &value);
                        assert_eq!(buffer.write(&key, &value), expected, "seed {seed}");
                        refused += usize::from(expected.is_err());
                    }
                    buffered += buffer.changes.len();
                    assert!(buffer.read(&key) == plain.read(&key), "seed {seed}");
                    assert_eq!(buffer.keys(), plain.keys(), "seed {seed}");
                }
                assert_eq!(buffer.end(), Ok(()), "seed {seed}");
                assert!(buffer.disk.image() == plain.image(), "seed {seed}");
            }
        }
        assert!(refused > 0 && buffered > 0);
    }

    #[test]
    fn a_failed_commit_is_reported_and_no_later_write_is_stored() {
        let mut buffer = in_a_long_batch();
        let before = buffer.disk.image().clone();
        buffer.disk.set_quota(Some(buffer.disk.used()));
        buffer.write("large", &"x".repeat(CAPACITY)).unwrap();
        buffer.disk.set_quota(None);
        buffer.write("later", "1").unwrap();
        assert_matches!(buffer.end(), Err(DiskError::Full { .. }));
        assert_eq!(*buffer.disk.image(), before);
    }
}
