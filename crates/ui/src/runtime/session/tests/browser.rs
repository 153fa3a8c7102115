//! A fake of the browser's storage and of its archive, and helpers that put banks into them.

use crate::features::run_kind::RunKind;
use crate::features::sidebar::imported_run::Origin;
use crate::model::command::{BankId, BanksCommand};
use crate::runtime::session::SessionCommand;
use crate::runtime::session::{
    Access, ArchiveError, Environment, OpenRun, Output, Reply, Request, Session, Storage, bank,
};
use raftbank_bank::base::{Identity, Map, Span};
use raftbank_bank::disk::{Disk, DiskError, Image, MemoryDisk};
use raftbank_scenario::parse_action;
use raftbank_sim::sim::Config;
use raftbank_sim::sim::history::{History, Moment};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use std::sync::Arc;

/// The size of the storage, in UTF-16 units: four times the room that a new bank asks for.
pub(crate) const QUOTA: u64 = 1 << 20;

/// A site's storage. Other data of the site is modelled as a lower quota. Clones share it.
#[derive(Clone)]
pub(crate) struct Site(Rc<RefCell<State>>);

struct State {
    disk: MemoryDisk,
    archive: Archived,
    /// The error of every request to the archive. A full one still reads and removes.
    archive_error: Option<ArchiveError>,
    /// The contents after each write.
    snapshots: Vec<Contents>,
    /// The number of writes after which other data takes all free room.
    fills_after: Option<usize>,
    /// The source of both ids and times, so that no two are equal.
    counter: Rc<Cell<u64>>,
}

/// Each archived bank's entry and keys, as JSON.
pub(crate) type Archived = Map<BankId, (Rc<str>, Rc<str>)>;

/// Everything that a site stores.
#[derive(Clone, PartialEq)]
pub(crate) struct Contents {
    pub local: Image,
    pub archive: Archived,
}

impl Site {
    pub(crate) fn new(image: Image) -> Self {
        let mut disk = MemoryDisk::from_image(image);
        disk.set_quota(Some(QUOTA));
        Self(Rc::new(RefCell::new(State {
            disk,
            archive: Archived::new(),
            archive_error: None,
            snapshots: Vec::new(),
            fills_after: None,
            counter: Rc::default(),
        })))
    }

    /// Creates a site with a saved bank that is quick to simulate.
    pub(crate) fn with_bank() -> Self {
        Self::new(bank::image(small_bank(1).tip().world()))
    }

    pub(crate) fn with_bank_of(config: Config, seed: u64) -> Self {
        Self::new(bank::image(bank::create(config, seed, Identity(seed)).unwrap().tip().world()))
    }

    /// Creates a site with the open bank and the archive that a release has left in a browser.
    pub(crate) fn left_by(release: &str) -> Self {
        let store = |name: &str| -> Vec<(BankId, String)> {
            let file = released(&format!("{release}/indexedDB.banks.{name}.json"));
            let mut file: serde_json::Value = serde_json::from_str(&file).unwrap();
            serde_json::from_value(file["records"].take()).unwrap()
        };
        let local_storage = released(&format!("{release}/localStorage.json"));
        let site = Self::new(serde_json::from_str(&local_storage).unwrap());
        // Both stores are sorted by the banks' ids.
        for ((id, entry), (_, keys)) in store("entries").into_iter().zip(store("keys")) {
            site.0.borrow_mut().archive.insert(id, (entry.into(), keys.into()));
        }
        site
    }

    /// Loads the page, and answers its first requests.
    pub(crate) fn open(&self) -> Session {
        let mut session = self.open_with(Access::Write(Storage::new(self.clone())));
        self.settle(&mut session);
        session
    }

    pub(crate) fn open_with(&self, access: Access) -> Session {
        let counter = self.0.borrow().counter.clone();
        let next = move || counter.replace(counter.get() + 1) + 1;
        Session::open(
            access,
            Environment { random: Box::new(next.clone()), unix_ms: Box::new(next) },
        )
    }

    /// Executes a command to its end, with the replay that it starts. Returns the other outputs.
    pub(crate) fn send(&self, session: &mut Session, command: SessionCommand) -> Vec<Output> {
        match session.execute(&command) {
            Ok(None) => {}
            Ok(Some(mut load)) => {
                while load.advance().unwrap().is_some() {}
                session.show_loaded(load).unwrap();
            }
            Err(error) => return vec![Output::Failed(error)],
        }
        self.settle(session)
    }

    pub(crate) fn send_to_banks(
        &self,
        session: &mut Session,
        command: BanksCommand,
    ) -> Vec<Output> {
        self.send(session, SessionCommand::Banks(command))
    }

    /// Answers the session's requests until it has none. Returns its other outputs.
    pub(crate) fn settle(&self, session: &mut Session) -> Vec<Output> {
        let mut others = Vec::new();
        loop {
            let outputs = session.take_outputs();
            if outputs.is_empty() {
                return others;
            }
            for output in outputs {
                match output {
                    Output::Request(request) => session.receive(self.answer(&request)),
                    other => others.push(other),
                }
            }
        }
    }

    /// Carries out a request, as IndexedDB does.
    pub(crate) fn answer(&self, request: &Request) -> Result<Reply, ArchiveError> {
        let mut state = self.0.borrow_mut();
        match (&state.archive_error, request) {
            (Some(ArchiveError::Full), Request::Put { .. }) => return Err(ArchiveError::Full),
            (Some(blocked @ ArchiveError::Blocked(_)), _) => return Err(blocked.clone()),
            _ => {}
        }
        let archive = &mut state.archive;
        match request {
            Request::List => {
                let entries =
                    archive.iter().map(|(id, (entry, _))| (id.clone(), entry.to_string()));
                return Ok(Reply::Entries(entries.collect()));
            }
            Request::Read(id) => {
                return Ok(Reply::Keys(archive.get(id).map(|(_, keys)| keys.to_string())));
            }
            Request::Put { id, entry, keys } => {
                let keys = keys.as_deref().map_or_else(|| archive[id].1.clone(), Rc::from);
                archive.insert(id.clone(), (entry.as_str().into(), keys));
            }
            Request::Remove(id) => drop(archive.remove(id)),
        }
        state.take_snapshot();
        Ok(Reply::Done)
    }

    pub(crate) fn contents(&self) -> Contents {
        self.0.borrow().contents()
    }

    /// Returns a site that has the same contents, the same free room and a working archive.
    pub(crate) fn copy(&self) -> Self {
        let copy = self.with_contents(self.contents());
        copy.0.borrow_mut().disk = self.0.borrow().disk.clone();
        copy
    }

    /// Returns this site as it is after a crash that has left these contents.
    pub(crate) fn with_contents(&self, contents: Contents) -> Self {
        let site = Self::new(contents.local);
        site.0.borrow_mut().archive = contents.archive;
        site.0.borrow_mut().counter = self.0.borrow().counter.clone();
        site
    }

    /// Adds or removes other data until so many units are free.
    pub(crate) fn leave_free(&self, units: u64) {
        let disk = &mut self.0.borrow_mut().disk;
        disk.set_quota(Some(QUOTA.min(disk.used() + units)));
    }

    pub(crate) fn fill_after(&self, writes: Option<usize>) {
        self.0.borrow_mut().fills_after = writes;
    }

    pub(crate) fn break_archive(&self, error: Option<ArchiveError>) {
        self.0.borrow_mut().archive_error = error;
    }

    /// Makes the open bank larger by up to so many units, in keys that no server reads.
    pub(crate) fn grow_bank(&self, units: usize) {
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

    /// Empties `localStorage`, as a user can.
    pub(crate) fn clear(&mut self) {
        self.keys().unwrap().iter().for_each(|key| self.remove(key).unwrap());
    }

    pub(crate) fn take_snapshots(&self) -> Vec<Contents> {
        std::mem::take(&mut self.0.borrow_mut().snapshots)
    }

    fn change(
        &self,
        change: impl FnOnce(&mut MemoryDisk) -> Result<(), DiskError>,
    ) -> Result<(), DiskError> {
        let state = &mut *self.0.borrow_mut();
        if state.fills_after == Some(0) {
            state.disk.set_quota(Some(state.disk.used()));
        }
        state.fills_after = state.fills_after.and_then(|writes| writes.checked_sub(1));
        change(&mut state.disk)?;
        state.take_snapshot();
        Ok(())
    }
}

impl State {
    fn contents(&self) -> Contents {
        Contents { local: self.disk.image().clone(), archive: self.archive.clone() }
    }

    fn take_snapshot(&mut self) {
        self.snapshots.push(self.contents());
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

/// Returns the text of a file in `tests/released`.
pub(crate) fn released(path: &str) -> String {
    std::fs::read_to_string(format!("../../tests/released/{path}")).unwrap()
}

pub(crate) fn small_config() -> Config {
    Config { servers: 3, difficulty: 2, ..Config::default() }
}

pub(crate) fn small_bank(identity: u64) -> History {
    bank::create(small_config(), 7, Identity(identity)).unwrap()
}

/// Shows a run from a link, in which Alice has paid 1.
pub(crate) fn show_imported(session: &mut Session, identity: u64) {
    let name = format!("Run {identity}");
    session.show_imported(small_bank(identity), RunKind::imported(Origin::Link, Some(&name)));
    pay(session, 1);
}

/// Lets Alice ask to pay Bob, and gives the servers the time to elect a leader and commit that.
pub(crate) fn pay(session: &mut Session, amount: u64) {
    // A client refuses once too many of its requests are unanswered.
    let _ = session.act(parse_action(&format!("Alice: transfer Bob {amount}")).unwrap());
    wait(session);
}

/// Plays two seconds.
pub(crate) fn wait(session: &mut Session) {
    let OpenRun { branches, mirror, .. } = &mut session.run;
    let until = branches.shown().world().now() + Span::ms(2_000);
    while branches.step_by(until, mirror) {}
    branches.set_clock(until);
    session.update_entry();
}

/// Shows the moment so many turns before the one that is shown.
pub(crate) fn step_back(session: &mut Session, turns: u64) {
    let branches = &mut session.run.branches;
    let viewed = branches.viewed();
    let mut seek = viewed.seek(Moment::Turn(viewed.shown().world().turn().saturating_sub(turns)));
    while !seek.advance(viewed.history().tip(), 1_000) {}
    branches.look_at(viewed.id(), seek.into_simulation());
}

/// Returns Alice's committed balance in the run that is shown.
pub(crate) fn balance(session: &Session) -> u64 {
    session.run.branches.shown().checkers().committed().balances()[0].1
}

/// Returns the names in the list of banks, newest first.
pub(crate) fn names(session: &Session) -> Vec<String> {
    session.listing().entries.into_iter().map(|entry| entry.name).collect()
}

/// Opens every bank of the list in a copy of the site, and returns Alice's balances, newest first.
pub(crate) fn stored_balances(site: &Site) -> Vec<u64> {
    let site = site.copy();
    site.leave_free(QUOTA);
    let mut session = site.open();
    let entries = session.listing().entries;
    let (open, others): (Vec<_>, Vec<_>) =
        entries.iter().enumerate().partition(|(_, entry)| entry.id == session.listing().open);
    // The open bank comes first, because it may be dropped when it is left.
    let mut balances = vec![0; entries.len()];
    for (position, entry) in open.into_iter().chain(others) {
        assert_eq!(site.send_to_banks(&mut session, BanksCommand::Open(entry.id.clone())), []);
        wait(&mut session);
        balances[position] = balance(&session);
    }
    balances
}

/// Opens a saved bank, in which Alice pays 30.
pub(crate) fn used_bank() -> (Site, Session) {
    let site = Site::with_bank();
    let mut session = site.open();
    pay(&mut session, 30);
    (site, session)
}

pub(crate) const START_AGAIN: SessionCommand = SessionCommand::StartAgain { seed: 7 };
