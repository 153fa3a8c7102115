//! What outlives the page: the browser's `localStorage`, or memory where it gives none.
//!
//! [`prepare`] is done before the page is drawn: it finds out whether another tab keeps the bank
//! (`claim`), shuts out earlier writers (`fence`), and puts back what a browser that ended suddenly had
//! not written (`journal`). From then on whoever writes to a [`Storage`] need not know of these.

mod claim;
mod fence;
mod journal;

pub use claim::is_elsewhere;
pub use fence::{is_superseded, is_writer};
pub use journal::listen;

use crate::disk::layout::{Key, PREFIX};
use crate::disk::{Disk, DiskError, LocalStorageDisk, MemoryDisk, format, record};
use crate::sim::{Cluster, Disks, LostSession};
use crate::ui::address::Display;
use crate::ui::browser;
use crate::ui::story::banner::Banner;
use std::cell::RefCell;
use std::sync::{Arc, Once};

/// The room that a new bank needs to begin with, in UTF-16 units.
const ROOM: usize = 1 << 18;

thread_local! {
    /// What is to be said since the storage was prepared; an error if it must stay as it is.
    static PREPARED: RefCell<Result<Option<Banner>, Banner>> = const { RefCell::new(Ok(None)) };
}

/// Finds out who keeps the bank, and sees to it that all of it is there. A frame in another page keeps
/// nothing.
pub async fn prepare() {
    claim::settle().await;
    if !is_elsewhere() && !is_newer() && Display::of(&browser::address()) != Display::Embed {
        fence::acquire().await;
        PREPARED.set(journal::open().await);
    }
    // The journal may just have brought the version back.
    if is_newer() {
        browser::make_storage_read_only();
        PREPARED.set(Err(Banner::NewerFormat));
    }
}

/// Whether a newer Raftbank has written what is stored.
fn is_newer() -> bool {
    format::is_newer(browser::kept(format::KEY).as_deref())
}

/// What came of [`prepare`], once.
pub fn take_prepared() -> Result<Option<Banner>, Banner> {
    PREPARED.replace(Ok(None))
}

pub struct Storage {
    disk: Box<dyn Disk>,
    /// True if it survives a reload.
    is_kept: bool,
}

impl Storage {
    /// The browser's storage, or, with the reason, memory.
    pub fn open() -> (Self, Option<DiskError>) {
        match LocalStorageDisk::open() {
            Ok(disk) => (Self { disk: Box::new(disk), is_kept: true }, None),
            Err(error) => (Self::memory(), Some(error)),
        }
    }

    /// The same for a bank that is to be written. A tab that may not write gets memory.
    pub fn open_for_writing() -> (Self, Option<DiskError>) {
        if is_writer() && !is_newer() { Self::open() } else { (Self::memory(), None) }
    }

    pub fn memory() -> Self {
        Self { disk: Box::new(MemoryDisk::new()), is_kept: false }
    }

    /// What it holds now, in memory.
    pub fn copy(&self) -> Result<Self, DiskError> {
        let disk = Box::new(MemoryDisk::copy_of(&*self.disk)?);
        Ok(Self { disk, is_kept: false })
    }

    /// Fails if this tab must not change the browser's storage.
    fn check_writer(&self) -> Result<(), DiskError> {
        match self.is_kept && !is_writer() {
            true => Err(DiskError::Blocked { why: "another tab has the bank".to_owned() }),
            false => Ok(()),
        }
    }

    fn begin_write(&self, key: &str, value: &str) -> Result<(), DiskError> {
        self.check_writer()?;
        if self.is_kept {
            journal::note(key, key.len() + value.len());
        }
        Ok(())
    }

    /// Asks the browser, once, not to evict the bank when it runs short of space.
    pub fn request_persistence(&self) {
        static REQUESTED: Once = Once::new();
        if self.is_kept {
            REQUESTED.call_once(browser::request_persistence);
        }
    }

    /// Removes everything of ours.
    pub fn clear(&mut self) -> Result<(), DiskError> {
        self.check_writer()?;
        if self.is_kept {
            journal::begin_anew();
        }
        self.keys()?.iter().try_for_each(|key| self.remove(key))
    }

    /// Fails if a new bank would not have the room to begin.
    pub fn has_room(&mut self) -> Result<(), DiskError> {
        self.check_writer()?;
        let probe = format!("{PREFIX}room");
        self.disk.write(&probe, &"x".repeat(ROOM))?;
        self.disk.remove(&probe)
    }

    /// Puts what cannot be read aside, where it is in nobody's way, and says so.
    pub fn put_aside(&mut self, lost: LostSession) -> Banner {
        let LostSession { client, record, why } = lost;
        let (key, copy) = (Key::Requests(client).to_string(), Key::Damaged(client).to_string());
        // Its own room is enough for it.
        let kept = record.is_some_and(|record| {
            self.remove(&key).and_then(|()| self.write(&copy, &record)).is_ok()
        });
        Banner::LostSession { client: client.to_string(), key, why, copy: kept.then_some(copy) }
    }

    /// Keeps the settings of the cluster, to begin again with them after a reload.
    pub fn keep_cluster(&mut self, cluster: &Cluster) -> Result<(), DiskError> {
        self.write(&Key::Cluster.to_string(), &record::write(cluster))?;
        self.write(format::KEY, &format::VERSION.to_string())
    }
}

impl Disk for Storage {
    fn keys(&self) -> Result<Vec<Arc<str>>, DiskError> {
        self.disk.keys()
    }

    fn read(&self, key: &str) -> Result<Option<Arc<str>>, DiskError> {
        self.disk.read(key)
    }

    fn write(&mut self, key: &str, value: &str) -> Result<(), DiskError> {
        self.begin_write(key, value)?;
        self.disk.write(key, value)
    }

    fn remove(&mut self, key: &str) -> Result<(), DiskError> {
        self.begin_write(key, "")?;
        self.disk.remove(key)
    }
}

/// A bank that was kept, and the clients' sessions that it goes without.
pub type Kept = (Cluster, Disks, Vec<LostSession>);

/// Looks for a bank in a storage, and changes nothing there. On a first visit there is none.
pub fn look(storage: &Storage) -> Result<Option<Kept>, Banner> {
    let blocked = |_| Banner::Blocked;
    let mut disks = Disks::load(storage).map_err(blocked)?;
    let key = Key::Cluster.to_string();
    let unreadable = |why: String| Banner::Unreadable { key: key.clone(), why };
    let Some(text) = storage.read(&key).map_err(blocked)? else {
        let why = "it is gone, though servers' disks are there";
        return if disks.is_empty() { Ok(None) } else { Err(unreadable(why.to_owned())) };
    };
    let cluster: Cluster = record::read(&text).map_err(|error| unreadable(error.to_string()))?;
    let lost = match disks.is_empty() {
        true => Vec::new(),
        false => disks.take_lost_sessions(cluster.config.client_ids()),
    };
    Ok(Some((cluster, disks, lost)))
}
