//! Opening: from what is kept, or anew.

use super::storage::{self, Storage};
use super::{Inner, WORK_MS};
use crate::base::{Identity, Revision, Rule, Time};
use crate::disk::DiskError;
use crate::sim::history::History;
use crate::sim::{Action, Chaos, Cluster, Config, Disks, LoadRate, Mirror, Simulation, WorldError};
use crate::ui::address::Display;
use crate::ui::browser;
use crate::ui::story::banner::Banner;

/// The seed of a first visit. Everybody's first election is the same, so that it can be talked about.
const FIRST_SEED: u64 = 42;

/// The settings of a new bank: its servers sign what they say.
fn new_bank() -> Config {
    let usual = Config::default();
    Config { rules: usual.rules.with(Rule::Signatures), ..usual }
}

/// Starts a bank with keys of its own, on the current engine.
fn create_bank(mut config: Config, seed: u64) -> Result<Simulation, WorldError> {
    config.rules.identity = Some(Identity(browser::random()));
    config.rules.revision = Revision::CURRENT;
    Simulation::new(config, seed, Disks::default())
}

pub struct Opened {
    pub simulation: Simulation,
    pub on: (LoadRate, Chaos),
    pub storage: Storage,
    pub banners: Vec<Banner>,
}

/// Opens what the storage holds. What cannot be read is left as it is, and a bank in memory
/// stands in for it. In a frame of another page nothing is read or kept.
pub fn open(display: Display) -> Opened {
    if display == Display::Embed {
        return in_memory(Vec::new());
    }
    let said = match storage::take_prepared() {
        Ok(said) => said,
        Err(banner) => return in_memory(vec![banner]),
    };
    let (storage, refusal) = Storage::open();
    if let Some(error) = refusal {
        return in_memory(vec![no_place(&error)]);
    }
    if !storage::is_writer() {
        let copy = storage.copy().unwrap_or_else(|_| Storage::memory());
        let banners = Vec::from_iter(storage::is_elsewhere().then_some(Banner::Elsewhere));
        return Opened { banners, ..open_from(copy) };
    }
    let mut opened = open_from(storage);
    opened.banners.extend(said);
    opened
}

fn open_from(mut storage: Storage) -> Opened {
    let (mut cluster, disks, lost) = match storage::look(&storage) {
        Ok(Some(kept)) => kept,
        Ok(None) => match storage.has_room() {
            Ok(()) => return Opened { storage, ..in_memory(Vec::new()) },
            Err(error) => return in_memory(vec![no_place(&error)]),
        },
        Err(banner) => return in_memory(vec![banner]),
    };
    // A reload begins a new run, which has no reason to use an older engine.
    cluster.config.rules.revision = cluster.config.rules.revision.max(Revision::CURRENT);
    match Simulation::new(cluster.config, cluster.seed, disks) {
        Ok(simulation) => {
            let banners = lost.into_iter().map(|lost| storage.put_aside(lost)).collect();
            Opened { simulation, on: (cluster.load, cluster.chaos), storage, banners }
        }
        Err(error) => in_memory(vec![unreadable(error)]),
    }
}

fn in_memory(banners: Vec<Banner>) -> Opened {
    let simulation = create_bank(new_bank(), FIRST_SEED);
    let simulation = simulation.expect("the default settings begin a world");
    Opened { simulation, on: (LoadRate::OFF, Chaos::Off), storage: Storage::memory(), banners }
}

fn no_place(error: &DiskError) -> Banner {
    match error {
        DiskError::Full { .. } => Banner::NoRoom,
        DiskError::Blocked { .. } => Banner::Blocked,
    }
}

fn unreadable(error: WorldError) -> Banner {
    match error {
        WorldError::Unreadable { key, why } => Banner::Unreadable { key, why },
        WorldError::Config(_) => {
            let key = crate::disk::layout::Key::Cluster.to_string();
            Banner::Unreadable { key, why: error.to_string() }
        }
    }
}

impl Inner {
    /// Makes the storage hold what the world holds, from now on.
    pub(super) fn settle_in(&mut self) {
        let kept = self.keep_cluster();
        let kept = kept
            .and_then(|()| self.scene.branches.drive_live(|tip| self.scene.mirror.copy_all(tip)));
        // Of a storage that is full the servers tell, as soon as they need room.
        if let Err(DiskError::Blocked { .. }) = kept {
            self.scene.lasting.push(Banner::Blocked);
        }
    }

    /// Puts the live branch in the place of the bank that the storage holds. Where there is no room to
    /// begin, it lives in memory.
    pub(super) fn move_in(&mut self) {
        let storage = self.scene.mirror.storage_mut();
        if let Err(error) = storage.clear().and_then(|()| storage.has_room()) {
            self.scene.lasting.push(no_place(&error));
            self.scene.mirror = Mirror::new(Storage::memory());
        }
        self.settle_in();
    }

    /// While the page runs, somebody has deleted what the storage held, or its journal has failed.
    pub(super) fn report_storage_problem(&mut self, banner: Banner) {
        if banner == Banner::Emptied {
            // Some of it may have been written since.
            let _ = self.own_scene().mirror.storage_mut().clear();
            self.own_scene().move_to_memory();
        }
        if let Some(own) = &mut self.own {
            own.lasting.push(banner.clone());
        }
        self.scene.lasting.push(banner);
        self.refresh();
    }

    /// Saves in the browser again what was deleted there.
    pub(super) fn keep_again(&mut self) {
        self.go_home();
        let (storage, refusal) = Storage::open_for_writing();
        self.scene.mirror = Mirror::new(storage);
        self.scene.lasting.retain(|banner| *banner != Banner::Emptied);
        self.scene.lasting.extend(refusal.as_ref().map(no_place));
        self.move_in();
    }

    /// Makes the storage hold the settings of the live branch, and what is switched on there.
    pub(super) fn keep_cluster(&mut self) -> Result<(), DiskError> {
        let cluster = Cluster::of(self.scene.branches.live().history().tip().world());
        self.scene.mirror.storage_mut().keep_cluster(&cluster)
    }

    /// Switches on in a run that has just begun what was on in the one before.
    pub(super) fn switch_on(&mut self, (load, chaos): (LoadRate, Chaos)) {
        if load.is_on() {
            self.act(Action::Load { rate: load });
        }
        if chaos != Chaos::Off {
            self.act(Action::Chaos { strength: chaos });
        }
    }

    /// Lets the quiet time pass that lies before the first election: nobody needs to watch the
    /// timers of servers that have just come up run down for long.
    pub(super) fn skip_quiet(&mut self) {
        let world = self.simulation().world();
        let servers = world.nodes().filter_map(|(_, node)| node.server());
        let timers = servers.filter_map(|server| server.raft().election_timer());
        if let Some(first) = timers.map(|timer| timer.deadline).min() {
            let quiet = first.since(Time::ZERO) - world.config().network.delay_max.times(2);
            self.run_until(Time::ZERO + quiet, WORK_MS);
        }
    }

    /// Starts a new bank. The one before can be brought back.
    pub(super) fn reset(&mut self, seed: u64) {
        match create_bank(self.scene.config.clone(), seed) {
            Ok(simulation) => {
                self.begin_anew(History::new(simulation));
                self.skip_quiet();
                self.play(true);
            }
            Err(error) => self.refuse(&error.to_string()),
        }
    }

    /// Forgets all that the browser keeps for the page, and starts a new bank there.
    pub(super) fn start_anew(&mut self) {
        let (storage, refusal) = Storage::open_for_writing();
        self.scene.mirror = Mirror::new(storage);
        (self.own, self.scene.guest, self.undo) = (None, None, None);
        self.scene.lasting.clear();
        self.scene.lasting.extend(refusal.as_ref().map(no_place));
        self.scene.config = new_bank();
        self.reset(FIRST_SEED);
    }
}
