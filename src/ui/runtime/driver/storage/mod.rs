//! The browser's `localStorage`, as a disk for the session.
//!
//! [`prepare`] runs before the page is drawn. It finds out whether another tab owns the bank
//! (`claim`), shuts out earlier writers (`fence`), and recovers writes that were lost in a browser
//! crash (`journal`). The session then writes without knowing about any of these.

mod claim;
mod fence;
mod journal;

pub use fence::is_superseded;
pub use journal::{Event, listen};

use crate::disk::{Disk, DiskError, LocalStorageDisk, format};
use crate::ui::features::sidebar::banner::Banner;
use crate::ui::platform::address::Display;
use crate::ui::platform::browser;
use crate::ui::runtime::session::{Access, Storage};
use claim::is_elsewhere;
use fence::is_writer;
use std::cell::RefCell;
use std::sync::{Arc, Once};

thread_local! {
    /// The result of [`prepare`]: an optional banner, or an error if the storage must not be
    /// changed.
    static PREPARED: RefCell<Result<Option<Banner>, Banner>> = const { RefCell::new(Ok(None)) };
}

/// Determines which tab owns the bank and, if this one does, recovers lost writes. An embed stores
/// nothing.
pub async fn prepare() {
    claim::resolve().await;
    if !is_elsewhere() && !is_newer() && Display::of(&browser::address()) != Display::Embed {
        fence::acquire().await;
        PREPARED.set(journal::open().await);
    }
    // Recovery may just have restored the format version.
    if is_newer() {
        browser::make_storage_read_only();
        PREPARED.set(Err(Banner::NewerFormat));
    }
}

/// Whether a newer Raftbank has written what is stored.
fn is_newer() -> bool {
    format::is_newer(browser::storage_get(format::KEY).as_deref())
}

/// Returns the access that [`prepare`] has obtained, and any banner about the journal.
pub fn open(display: Display) -> (Access, Option<Banner>) {
    if display == Display::Embed {
        return (Access::None(None), None);
    }
    match (PREPARED.replace(Ok(None)), LocalStorageDisk::open()) {
        (Err(reason), _) => (Access::None(Some(reason)), None),
        (Ok(_), Err(_)) => (Access::None(Some(Banner::Blocked)), None),
        (Ok(banner), Ok(disk)) if is_writer() => {
            (Access::Write(Storage::new(JournaledDisk(disk))), banner)
        }
        (Ok(_), Ok(disk)) => (Access::Read(Storage::new(disk)), None),
    }
}

/// Asks the browser, once, not to evict the bank when it runs short of space.
pub fn request_persistence() {
    static REQUESTED: Once = Once::new();
    REQUESTED.call_once(browser::request_persistence);
}

/// `localStorage`, with every write checked against the fence and noted for the journal.
struct JournaledDisk(LocalStorageDisk);

impl JournaledDisk {
    fn begin_write(key: &str, value: &str) -> Result<(), DiskError> {
        if !is_writer() {
            return Err(DiskError::Blocked { why: "another tab has the bank".to_owned() });
        }
        journal::note(key, key.len() + value.len());
        Ok(())
    }
}

impl Disk for JournaledDisk {
    fn keys(&self) -> Result<Vec<Arc<str>>, DiskError> {
        self.0.keys()
    }

    fn read(&self, key: &str) -> Result<Option<Arc<str>>, DiskError> {
        self.0.read(key)
    }

    fn write(&mut self, key: &str, value: &str) -> Result<(), DiskError> {
        Self::begin_write(key, value)?;
        self.0.write(key, value)
    }

    fn remove(&mut self, key: &str) -> Result<(), DiskError> {
        Self::begin_write(key, "")?;
        self.0.remove(key)
    }
}
