//! The browser's `localStorage`, as a disk for the session.
//!
//! [`prepare`] runs before the page is drawn. It finds out whether another tab owns the bank
//! (`claim`), shuts out earlier writers (`fence`), recovers writes that were lost in a browser crash
//! (`journal`), and archives a bank that another page has deleted (`rescue`). The session then writes
//! without knowing about any of these.

mod claim;
mod fence;
mod journal;
mod rescue;

pub(crate) use fence::is_superseded;
pub(crate) use journal::{Event, copy_opened_bank, durability, listen};
pub(crate) use rescue::take_rescue_notice;

use crate::features::sidebar::banner::Banner;
use crate::platform::address::Display;
use crate::platform::browser;
use crate::runtime::session::{Access, Storage};
use crate::runtime::write_buffer::{BatchDisk, Changes, WriteBuffer};
use claim::is_elsewhere;
use fence::is_writer;
use raftbank_bank::disk::{Disk, DiskError, LocalStorageDisk, format};
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

thread_local! {
    /// The result of [`prepare`]: an optional banner, or an error if the storage must not be
    /// changed.
    static PREPARED: RefCell<Result<Option<Banner>, Banner>> = const { RefCell::new(Ok(None)) };
    /// The session's disk, if this tab may write.
    static DISK: RefCell<Option<Rc<RefCell<WriteBuffer<JournaledDisk>>>>> = const { RefCell::new(None) };
}

/// Determines which tab owns the bank and, if this one does, recovers lost writes. An embed stores
/// nothing.
pub async fn prepare() {
    claim::resolve().await;
    if !is_elsewhere() && !is_newer() && Display::of(&browser::address()) != Display::Embed {
        browser::check_persistence();
        fence::acquire().await;
        PREPARED.set(journal::open().await);
    }
    // Recovery may just have restored the format version.
    if is_newer() {
        browser::make_storage_read_only();
        PREPARED.set(Err(Banner::NewerFormat));
    }
    browser::BrowserStore::recover().await;
}

/// Whether a newer Raftbank has written what is stored.
fn is_newer() -> bool {
    format::is_newer(browser::storage_get(format::KEY).as_deref())
}

/// Returns the access that [`prepare`] has obtained, and any banner about the journal.
pub(crate) fn open(display: Display) -> (Access, Option<Banner>) {
    if display == Display::Embed {
        return (Access::None(None), None);
    }
    match (PREPARED.replace(Ok(None)), LocalStorageDisk::open()) {
        (Err(reason), _) => (Access::None(Some(reason)), None),
        (Ok(_), Err(_)) => (Access::None(Some(Banner::Blocked)), None),
        (Ok(banner), Ok(disk)) if is_writer() => {
            let disk = Rc::new(RefCell::new(WriteBuffer::new(JournaledDisk(disk))));
            DISK.set(Some(disk.clone()));
            (Access::Write(Storage::shared(disk)), journal::close_if_deleted().or(banner))
        }
        (Ok(_), Ok(disk)) => (Access::Read(Storage::new(disk)), None),
    }
}

/// Starts a batch of the [`WriteBuffer`], if this tab may write.
pub(crate) fn begin_batch() {
    if let Some(disk) = DISK.with_borrow(Clone::clone) {
        disk.borrow_mut().begin();
    }
}

/// Stores the batch. If that fails, the session must stop saving, and the banner says why.
pub(crate) fn end_batch() -> Option<Banner> {
    let disk = DISK.with_borrow(Clone::clone)?;
    let error = disk.borrow_mut().end().err()?;
    Some(match error {
        _ if is_superseded() => Banner::Superseded,
        DiskError::Full { .. } => {
            Banner::WriteFailed { why: "this site’s storage is full".into() }
        }
        DiskError::Blocked { why } => Banner::WriteFailed { why },
    })
}

/// `localStorage`, with every write checked against the fence and noted for the journal.
struct JournaledDisk(LocalStorageDisk);

impl JournaledDisk {
    fn change(&mut self, key: &str, value: Option<&str>) -> Result<(), DiskError> {
        match value {
            Some(value) => self.0.write(key, value),
            None => self.0.remove(key),
        }
    }

    fn change_one(&mut self, key: &str, value: Option<&str>) -> Result<(), DiskError> {
        if !is_writer() {
            return Err(DiskError::Blocked { why: "another tab has the bank".to_owned() });
        }
        journal::note([(key, value)]);
        self.change(key, value)
    }
}

impl BatchDisk for JournaledDisk {
    fn can_commit(&mut self, key: &str, value: &str) -> bool {
        // An interrupted commit is repaired from the journal, so that must hold a copy. The test
        // write shows that there is room.
        journal::has_copy() && self.0.write(key, value).and_then(|()| self.0.remove(key)).is_ok()
    }

    fn commit(&mut self, changes: &Changes) -> Result<(), DiskError> {
        let changes = || changes.iter().map(|(key, value)| (&**key, value.as_deref()));
        journal::note(changes());
        journal::atomically(|| changes().try_for_each(|(key, value)| self.change(key, value)))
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
        self.change_one(key, Some(value))
    }

    fn remove(&mut self, key: &str) -> Result<(), DiskError> {
        self.change_one(key, None)
    }
}
