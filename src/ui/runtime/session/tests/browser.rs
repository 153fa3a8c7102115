//! A fake of the browser's storage, and helpers that put banks into it.

use crate::base::{Identity, Span};
use crate::disk::layout::Key;
use crate::disk::{Disk, DiskError, Image, MemoryDisk, record};
use crate::scenario::parse_action;
use crate::sim::history::History;
use crate::sim::{Cluster, Config};
use crate::ui::features::sidebar::imported_run::{ImportedRun, Origin};
use crate::ui::runtime::session::slots::{self, Slot};
use crate::ui::runtime::session::{Access, OpenRun, Session, Storage, bank};
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

/// The size of the storage, in UTF-16 units: four times the room that a new bank asks for.
pub const QUOTA: u64 = 1 << 20;

/// A site's storage. Other data of the site is modelled as a lower quota. Clones share it.
#[derive(Clone)]
pub struct Site(Rc<RefCell<State>>);

struct State {
    disk: MemoryDisk,
    /// The contents after each write.
    snapshots: Vec<Image>,
    /// The number of writes after which other data takes all free room.
    fills_after: Option<usize>,
}

/// A bank's identity and its servers' disks.
#[derive(Clone, PartialEq, Eq)]
pub struct Bank {
    /// `None` if the settings cannot be read.
    pub identity: Option<Identity>,
    disks: Image,
}

impl Site {
    pub fn new(image: Image) -> Self {
        let mut disk = MemoryDisk::from_image(image);
        disk.set_quota(Some(QUOTA));
        Self(Rc::new(RefCell::new(State { disk, snapshots: Vec::new(), fills_after: None })))
    }

    /// Creates a site with a saved bank that is quick to simulate.
    pub fn with_bank() -> Self {
        Self::new(bank::image(small_bank(1).tip().world()))
    }

    /// Loads the page.
    pub fn open(&self, identity: u64) -> Session {
        Session::open(Access::Write(Storage::new(self.clone())), Identity(identity))
    }

    pub fn image(&self) -> Image {
        self.0.borrow().disk.image().clone()
    }

    /// Returns a site that has the same contents and the same free room.
    pub fn copy(&self) -> Self {
        let disk = self.0.borrow().disk.clone();
        Self(Rc::new(RefCell::new(State { disk, snapshots: Vec::new(), fills_after: None })))
    }

    /// Adds or removes other data until so many units are free.
    pub fn leave_free(&self, units: u64) {
        let disk = &mut self.0.borrow_mut().disk;
        disk.set_quota(Some(QUOTA.min(disk.used() + units)));
    }

    pub fn fill_after(&self, writes: Option<usize>) {
        self.0.borrow_mut().fills_after = writes;
    }

    /// Makes the current bank larger by up to so many units, in keys that no server reads.
    pub fn grow_bank(&self, units: usize) {
        let disk = &mut self.0.borrow_mut().disk;
        let mut left = units;
        for size in [1 << 15, 1 << 10, 1 << 5, 1] {
            let value = "x".repeat(size);
            while left >= size
                && disk.write(&format!("raftbank/ballast/{}", disk.used()), &value).is_ok()
            {
                left -= size;
            }
        }
    }

    pub fn take_snapshots(&self) -> Vec<Image> {
        std::mem::take(&mut self.0.borrow_mut().snapshots)
    }

    /// Returns the current and the previous bank.
    pub fn banks(&self) -> [Option<Bank>; 2] {
        banks(self.image())
    }

    fn change(
        &self,
        change: impl FnOnce(&mut MemoryDisk) -> Result<(), DiskError>,
    ) -> Result<(), DiskError> {
        let State { disk, snapshots, fills_after } = &mut *self.0.borrow_mut();
        if *fills_after == Some(0) {
            disk.set_quota(Some(disk.used()));
        }
        *fills_after = fills_after.and_then(|writes| writes.checked_sub(1));
        change(disk)?;
        snapshots.push(disk.image().clone());
        Ok(())
    }
}

impl Disk for Site {
    fn keys(&self) -> Result<Vec<Arc<str>>, DiskError> {
        self.0.borrow().disk.keys()
    }

    fn read(&self, key: &str) -> Result<Option<Arc<str>>, DiskError> {
        self.0.borrow().disk.read(key)
    }

    fn write(&mut self, key: &str, value: &str) -> Result<(), DiskError> {
        self.change(|disk| disk.write(key, value))
    }

    fn remove(&mut self, key: &str) -> Result<(), DiskError> {
        self.change(|disk| disk.remove(key))
    }
}

impl Bank {
    pub fn of(run: &OpenRun) -> Option<Self> {
        Self::from_keys(bank::image(run.live_world()))
    }

    fn from_keys(mut image: Image) -> Option<Self> {
        let settings = record::read::<Cluster>(image.get(Key::Cluster.to_string().as_str())?);
        image.retain(|key, _| key.starts_with("raftbank/S"));
        Some(Self { identity: settings.ok().and_then(|it| it.config.rules.identity), disks: image })
    }
}

impl std::fmt::Debug for Bank {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:?} with {} keys", self.identity, self.disks.len())
    }
}

/// Returns the current and the previous bank that a storage with these contents recovers to.
pub fn banks(image: Image) -> [Option<Bank>; 2] {
    let mut disk = MemoryDisk::from_image(image);
    slots::finish(&mut disk).unwrap();
    [Slot::Current, Slot::Previous].map(|slot| Bank::from_keys(slots::read(&disk, slot).unwrap()))
}

pub fn small_bank(identity: u64) -> History {
    let config = Config { servers: 3, difficulty: 2, ..Config::default() };
    bank::create(config, 7, Identity(identity)).unwrap()
}

/// Shows a run from a link, in which something has happened.
pub fn show_imported(session: &mut Session, identity: u64) {
    let name = Some(format!("Run {identity}").into());
    let imported =
        ImportedRun { origin: Origin::Link, name, caption: None, warning: None, cover_until: None };
    session.show_imported(small_bank(identity), imported);
    pay(session);
}

/// Lets Alice ask to pay Bob 1, and gives the servers the time to elect a leader and commit that.
pub fn pay(session: &mut Session) {
    let OpenRun { branches, mirror, .. } = &mut session.run;
    // A client refuses once too many of its requests are unanswered.
    let _ = branches.act(parse_action("Alice: transfer Bob 1").unwrap(), mirror);
    let until = branches.shown().world().now() + Span::ms(2_000);
    while branches.step_by(until, mirror) {}
    branches.set_clock(until);
}
