//! Conversions between a running bank and the keys that store it.
//!
//! The keys are the settings, each server's disk, each client's record of its requests, a signed
//! bank's lineage, and the bank's entry in the list of banks. An [`Image`] is a copy of all of them.

use super::archive::to_json;
use super::run::OpenRun;
use super::storage::Storage;
use crate::features::banks::Entry;
use crate::features::sidebar::banner::Banner;
use crate::model::queries::breaches::Breaches;
use raftbank_bank::base::{Identity, Revision, Rule};
use raftbank_bank::disk::layout::{Key, server_prefix};
use raftbank_bank::disk::{Disk, DiskError, Image, MemoryDisk, format, record};
use raftbank_sim::sim::history::History;
use raftbank_sim::sim::{
    Action, Chaos, Cluster, Config, Disks, LINEAGE_KEY, LostSession, Mirror, Simulation, World,
    WorldError,
};

/// The seed of a first visit. It gives every user the same first election, which docs and teachers
/// can refer to.
const FIRST_SEED: u64 = 42;

/// The key of the open bank's [`Entry`]. Earlier releases treat it as a part of the bank.
pub(super) const ENTRY_KEY: &str = "raftbank/entry";

/// The key of the bank's [`Breaches`], if it has any. Earlier releases keep it with the bank too.
const BREACHES_KEY: &str = "raftbank/breaches";

/// A reason why stored keys do not open as a bank.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum OpenError {
    #[error("a newer Raftbank saved it")]
    NewerFormat,
    #[error("{key}: {why}")]
    Unreadable { key: String, why: String },
}

impl From<OpenError> for Banner {
    fn from(error: OpenError) -> Self {
        match error {
            OpenError::NewerFormat => Self::NewerFormat,
            OpenError::Unreadable { key, why } => Self::Unreadable { key, why },
        }
    }
}

/// Starts a bank with its own signing keys. It gets the current engine revision: the simulator
/// keeps its older behaviours only so that runs recorded by earlier releases replay exactly.
pub(super) fn create(
    mut config: Config,
    seed: u64,
    identity: Identity,
) -> Result<History, WorldError> {
    config.rules.identity = Some(identity);
    config.rules.revision = Revision::CURRENT;
    Simulation::new(config, seed, Disks::default()).map(History::new)
}

/// Starts the bank of a first visit: Raft as in the paper, whose servers sign their messages.
pub(super) fn create_default(identity: Identity) -> History {
    let usual = Config::default();
    let config = Config { rules: usual.rules.without_extensions().with(Rule::Signatures), ..usual };
    create(config, FIRST_SEED, identity).expect("the default settings are valid")
}

/// Starts the bank that these keys hold. Returns `None` if they hold none. `storage` is the place of
/// the keys, if the bank is to write there. Otherwise it runs in memory.
pub(super) fn open(image: Image, storage: Option<Storage>) -> Result<Option<OpenRun>, OpenError> {
    if format::is_newer(image.get(format::KEY).map(|version| &**version)) {
        return Err(OpenError::NewerFormat);
    }

    // Read the settings and the disks. Disks without settings are a damaged bank, not an absent one.
    let key = Key::Cluster.to_string();
    let unreadable =
        |why: &dyn ToString| OpenError::Unreadable { key: key.clone(), why: why.to_string() };
    let settings = image.get(key.as_str()).cloned();
    let mut disks =
        Disks::load(&MemoryDisk::from_image(image.clone())).map_err(|error| unreadable(&error))?;
    let Some(settings) = settings else {
        let why = "it is gone, though servers' disks are there";
        return if disks.is_empty() { Ok(None) } else { Err(unreadable(&why)) };
    };
    let Cluster { mut config, seed, load, chaos } =
        record::read(&settings).map_err(|error| unreadable(&error))?;

    // A client's unreadable record does not keep the bank from opening. A banner reports it.
    let lost =
        if disks.is_empty() { Vec::new() } else { disks.take_lost_sessions(config.client_ids()) };
    // Opening begins a new run, which has no reason to use an older engine.
    config.rules.revision = config.rules.revision.max(Revision::CURRENT);
    let simulation = Simulation::new(config, seed, disks).map_err(|error| match error {
        WorldError::Unreadable { key, why } => OpenError::Unreadable { key, why },
        WorldError::Config(_) => unreadable(&error),
    })?;
    // Without its lineage, the bank only cannot tell whether earlier receipts are its own.
    let earlier = image.get(LINEAGE_KEY).and_then(|text| serde_json::from_str(text).ok());
    let mut run = OpenRun::new(History::new(simulation.continuing(earlier.unwrap_or_default())));
    // Nobody can tell whether a bank without an entry was used.
    run.entry = stored_entry(&image).unwrap_or_else(|| Entry { is_used: true, ..Entry::default() });
    run.earlier_breaches = read_breaches(&image, run.branches.shown());
    let mut storage = storage.unwrap_or_else(|| Storage::memory(image));
    run.sticky_banners = lost.into_iter().map(|lost| set_aside(&mut storage, lost)).collect();
    run.mirror = Mirror::new(storage);

    // Load and random faults go on as they were before the reload.
    let load = load.is_on().then_some(Action::Load { rate: load });
    let chaos = (chaos != Chaos::Off).then_some(Action::Chaos { strength: chaos });
    for action in load.into_iter().chain(chaos) {
        // A rate that is out of range stays off. It is no reason not to open the bank.
        let _ = run.branches.act(action, &mut run.mirror);
    }
    Ok(Some(run))
}

/// Summarises the bank that these keys hold. The entry has no balances if they hold none.
pub(super) fn describe(image: Image) -> Entry {
    let mut entry = Entry { is_used: true, ..Entry::default() };
    if let Ok(Some(run)) = open(image, None) {
        entry.update(run.branches.shown());
    }
    entry
}

/// Returns the entry among a bank's keys, if it has one that can be read.
pub(super) fn stored_entry(image: &Image) -> Option<Entry> {
    serde_json::from_str(image.get(ENTRY_KEY)?).ok()
}

/// Adds a bank's entry to its keys.
pub(super) fn with_entry(mut image: Image, entry: &Entry) -> Image {
    image.insert(ENTRY_KEY.into(), to_json(entry).into());
    image
}

/// Returns all keys that store a world.
pub(super) fn image(world: &World) -> Image {
    let mut image = image_with_disks(world, world.disks());
    image.extend(world.lineage_text().map(|text| (LINEAGE_KEY.into(), text.into())));
    image
}

/// Returns the keys that store a world's settings with these disks. They have no lineage, since the
/// world has not led to them.
pub(super) fn image_with_disks(world: &World, Disks { servers, clients }: Disks) -> Image {
    let mut image = Image::from(settings(world).map(|(key, value)| (key.into(), value.into())));
    for (server, disk) in servers {
        let prefix = server_prefix(server);
        image.extend(disk.into_iter().map(|(key, value)| (format!("{prefix}{key}").into(), value)));
    }
    let key = |client| Key::Requests(client).to_string().into();
    image.extend(clients.into_iter().map(|(client, record)| (key(client), record)));
    image
}

/// Updates the stored settings and clients' sessions. Servers' disks are left to the `Mirror`,
/// which copies only the servers' own writes, because the user may have edited them.
pub(super) fn write_records(disk: &mut dyn Disk, world: &World) -> Result<(), DiskError> {
    let clients = world.disks().clients.into_iter();
    let clients = clients.map(|(id, record)| (Key::Requests(id).to_string(), record.to_string()));
    for (key, value) in settings(world).into_iter().chain(clients) {
        if disk.read(&key)?.as_deref() != Some(&value) {
            disk.write(&key, &value)?;
        }
    }
    Ok(())
}

/// Stores the history that has led to a world, whose disks the storage must hold.
pub(super) fn write_lineage(disk: &mut dyn Disk, world: &World) -> Result<(), DiskError> {
    world.lineage_text().map_or(Ok(()), |text| disk.write(LINEAGE_KEY, &text))
}

/// Stores a bank's lies and edits, unless the disk has them already.
pub(super) fn write_breaches(disk: &mut dyn Disk, breaches: &Breaches) -> Result<(), DiskError> {
    if breaches.is_empty() {
        return Ok(());
    }
    let text = to_json(breaches);
    if disk.read(BREACHES_KEY)?.as_deref() != Some(&text) {
        disk.write(BREACHES_KEY, &text)?;
    }
    Ok(())
}

/// Returns the lies and edits of a bank that has just started from these keys. Releases up to 0.5.0
/// stored none, but the signatures in a broken bank may still prove a lie.
fn read_breaches(image: &Image, started: &Simulation) -> Breaches {
    let stored = image.get(BREACHES_KEY).and_then(|text| serde_json::from_str(text).ok());
    let mut breaches: Breaches = stored.unwrap_or_default();
    if !started.checkers().is_clean() {
        breaches.add_audit(started.world());
    }
    breaches
}

fn settings(world: &World) -> [(String, String); 2] {
    [
        (format::KEY.to_owned(), format::VERSION.to_string()),
        (Key::Cluster.to_string(), record::write(&Cluster::of(world))),
    ]
}

/// Moves a client's unreadable record out of the way, and returns the banner that reports it.
fn set_aside(disk: &mut dyn Disk, lost: LostSession) -> Banner {
    let LostSession { client, record, why } = lost;
    let key = Key::Requests(client).to_string();
    let copy = Key::Damaged(client).to_string();
    // Removing it first makes the room for the copy.
    let is_copied = record
        .is_some_and(|record| disk.remove(&key).and_then(|()| disk.write(&copy, &record)).is_ok());
    Banner::LostSession { client: client.to_string(), key, why, copy: is_copied.then_some(copy) }
}
