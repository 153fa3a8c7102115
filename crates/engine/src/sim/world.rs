//! The world itself: its parts, and how it begins.

use super::chaos::ChaosState;
use super::disks::session;
use super::load::Load;
use super::network::{Flight, Network};
use super::node::{Node, State};
use super::repair::Repair;
use super::schedule::{Due, Entry, Schedule, Wake};
use super::stamped::Stamped;
use super::{Config, Disks};
use crate::audit::Excerpt;
use crate::bank::RequestId;
use crate::base::random::{Rng, stream};
use crate::base::{Change, ClientId, Endpoint, Map, Membership, ServerId, Set, Time};
use crate::channel::Channel;
use crate::client::{Client, MAX_FINISHED, Saved};
use crate::disk::layout::Key;
use crate::disk::{MemoryDisk, record};
use crate::server::{Server, Setup, Unreadable};
use crate::trace::{Event, EventId, MessageId, StopReason};
use std::fmt;
use std::sync::Arc;

/// A whole cluster with its clients and its network, at one moment of virtual time.
#[derive(Clone, Debug)]
pub struct World {
    pub(super) origin: Arc<Origin>,
    pub(super) schedule: Schedule,
    pub(super) nodes: Map<ServerId, Node>,
    pub(super) clients: Map<ClientId, ClientNode>,
    pub(super) network: Network,
    /// The members that an administrator has asked for, until the cluster has them.
    pub(super) wanted_members: Option<Membership>,
    pub(super) repairs: Map<ServerId, Repair>,
    pub(super) load: Load,
    pub(super) chaos: ChaosState,
    /// Draws for what a crash leaves on a disk.
    pub(super) crash_rng: Rng,
    /// What was done from outside. It is shared, so that checkpoints can leave it out cheaply.
    pub(super) actions: Arc<Vec<Stamped>>,
    pub(super) last_event: EventId,
    pub(super) outbox: Outbox,
}

/// What a world began with. It never changes.
#[derive(Debug)]
pub(super) struct Origin {
    pub(super) config: Config,
    pub(super) setup: Arc<Setup>,
    pub(super) seed: u64,
}

/// What others have yet to take.
#[derive(Clone, Debug, Default)]
pub(super) struct Outbox {
    pub(super) events: Vec<Event>,
    /// Clients whose record has changed.
    pub(super) unsaved: Set<ClientId>,
}

/// A client, with the record of its session that survives a reload.
#[derive(Clone, Debug)]
pub(super) struct ClientNode {
    pub(super) client: Client,
    pub(super) record: Arc<str>,
    pub(super) wake: Option<Wake>,
    /// The latest receipts that servers gave it, at most [`MAX_FINISHED`]. It has not checked them. In a new
    /// world, those that the servers' disks still prove.
    receipts: Map<RequestId, Arc<Excerpt>>,
}

impl ClientNode {
    /// Keeps the first receipt for each request.
    pub(super) fn keep(&mut self, request: RequestId, receipt: Option<&Arc<Excerpt>>) {
        let Some(receipt) = receipt else { return };
        self.receipts.entry(request).or_insert_with(|| receipt.clone());
        if self.receipts.len() > MAX_FINISHED {
            self.receipts.pop_first();
        }
    }
}

/// Why a world cannot begin.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WorldError {
    /// The settings are out of bounds.
    Config(Vec<super::ConfigError>),
    /// What is kept for a client cannot be read.
    Unreadable {
        /// The whole key, as it stands in the browser's storage.
        key: String,
        /// What is wrong with its value.
        why: String,
    },
}

impl fmt::Display for WorldError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Config(errors) => {
                // A newer engine may have other bounds, so nothing else is worth saying.
                if let Some(newer) = errors.iter().find(|error| error.field == "revision") {
                    return f.write_str(&newer.why);
                }
                f.write_str("the settings are out of bounds")?;
                errors.iter().try_for_each(|error| write!(f, "; {error}"))
            }
            Self::Unreadable { key, why } => write!(f, "'{key}' cannot be read: {why}"),
        }
    }
}

impl std::error::Error for WorldError {}

impl World {
    /// A world at time 0: every server recovers from its disk, every client from its record.
    ///
    /// A server that cannot read its disk stays down and says why. That is no error here.
    pub fn new(config: Config, seed: u64, disks: Disks) -> Result<Self, WorldError> {
        let errors = config.validate();
        if !errors.is_empty() {
            return Err(WorldError::Config(errors));
        }
        let setup = Arc::new(config.setup(seed));
        let mut world = Self {
            schedule: Schedule::default(),
            nodes: Map::new(),
            clients: Map::new(),
            network: Network::new(config.network, seed),
            wanted_members: None,
            repairs: Map::new(),
            load: Load::new(seed),
            chaos: ChaosState::new(seed),
            crash_rng: stream(seed, "faults"),
            actions: Arc::default(),
            last_event: EventId(0),
            outbox: Outbox::default(),
            origin: Arc::new(Origin { config, setup, seed }),
        };
        let Disks { mut servers, clients } = disks;
        for id in world.origin.config.server_ids() {
            let mut disk = MemoryDisk::from_image(servers.remove(&id).unwrap_or_default());
            disk.set_quota(world.origin.config.disk_quota);
            world.nodes.insert(id, Node::new(disk));
            world.boot(id, None);
        }
        for id in world.origin.config.client_ids() {
            world.add_client(id, clients.get(&id).cloned())?;
        }
        world.restore_receipts();
        Ok(world)
    }

    /// What would start from a server's disk now.
    pub(crate) fn recover(&self, id: ServerId) -> Result<Server, Unreadable> {
        let node = &self.nodes[&id];
        let rng = stream(self.origin.seed, &format!("{id}, life {}", node.life.0));
        let local = node.clock.local(self.schedule.now);
        let setup = &self.origin.setup;
        // An emptied disk looks like a new one, but whoever restarts the server knows better.
        let is_emptied = node.had_state && node.disk.image().is_empty();
        match is_emptied && setup.rules.has(Change::RecordLogEnd) {
            true => Err(Unreadable::missing_state()),
            false => Server::recover(setup.clone(), id, &node.disk, rng, local),
        }
    }

    /// Starts a server from its disk.
    pub(super) fn boot(&mut self, id: ServerId, cause: Option<EventId>) {
        match self.recover(id) {
            Ok(server) => {
                let node = self.nodes.get_mut(&id).expect("only servers of the cluster are booted");
                node.state = State::Up(Box::new(server));
                self.after_server(id, cause);
            }
            Err(unreadable) => self.stop(id, StopReason::Unreadable(unreadable), cause),
        }
        self.note_order(id, cause);
    }

    fn add_client(&mut self, id: ClientId, kept: Option<Arc<str>>) -> Result<(), WorldError> {
        let unreadable = |why: String| {
            let key = Key::Requests(id).to_string();
            WorldError::Unreadable { key, why }
        };
        let saved = match &kept {
            Some(text) => session(text, id).map_err(unreadable)?,
            None => Saved { client: Some(id), ..Saved::default() },
        };
        let record = kept.unwrap_or_else(|| record::write(&saved).into());
        let rng = stream(self.origin.seed, &id.to_string());
        let (servers, timing) = (self.origin.config.server_ids(), self.origin.config.client());
        let mut client = Client::recover(id, servers, timing, rng, saved, self.schedule.now)
            .map_err(unreadable)?;
        client.rules = self.origin.config.rules;
        self.clients.insert(id, ClientNode { client, record, wake: None, receipts: Map::new() });
        self.after_client(id, None);
        Ok(())
    }

    pub fn config(&self) -> &Config {
        &self.origin.config
    }

    /// What every server was given at the beginning.
    pub fn setup(&self) -> &Setup {
        &self.origin.setup
    }

    /// The number that determines all random draws.
    pub fn seed(&self) -> u64 {
        self.origin.seed
    }

    pub fn now(&self) -> Time {
        self.schedule.now
    }

    /// The time on a server's own clock, which governs its timers and its mining.
    ///
    /// # Panics
    /// If there is no such server.
    pub fn local_time(&self, server: ServerId) -> Time {
        self.local(server)
    }

    /// How many things have happened, including those without an event.
    pub fn steps(&self) -> u64 {
        self.schedule.steps
    }

    /// How many turns it has made: steps and actions.
    pub fn turn(&self) -> u64 {
        self.schedule.steps + self.actions.len() as u64
    }

    /// The machines of the servers.
    pub fn nodes(&self) -> impl Iterator<Item = (ServerId, &Node)> {
        self.nodes.iter().map(|(id, node)| (*id, node))
    }

    /// The machine of one server.
    pub fn node(&self, id: ServerId) -> Option<&Node> {
        self.nodes.get(&id)
    }

    /// A server, if it is up.
    pub fn server(&self, id: ServerId) -> Option<&Server> {
        self.node(id)?.server()
    }

    pub fn clients(&self) -> impl Iterator<Item = &Client> {
        self.clients.values().map(|node| &node.client)
    }

    pub fn client(&self, id: ClientId) -> Option<&Client> {
        self.clients.get(&id).map(|node| &node.client)
    }

    /// What is kept of a client's session.
    pub fn client_record(&self, id: ClientId) -> Option<&Arc<str>> {
        self.clients.get(&id).map(|node| &node.record)
    }

    /// The receipts that a client holds.
    pub fn receipts(&self, client: ClientId) -> impl Iterator<Item = (RequestId, &Excerpt)> {
        let node = self.clients.get(&client).into_iter();
        node.flat_map(|node| node.receipts.iter().map(|(request, it)| (*request, &**it)))
    }

    pub fn channel(&self) -> &Channel {
        &self.network.channel
    }

    /// Messages in flight, in the order of sending.
    pub fn in_flight(&self) -> impl Iterator<Item = (MessageId, &Flight)> {
        self.network.in_flight.iter().map(|(id, flight)| (*id, flight))
    }

    /// A message, if it is in flight.
    pub fn flight(&self, message: MessageId) -> Option<&Flight> {
        self.network.in_flight.get(&message)
    }

    /// The actions that were taken from outside, in order.
    pub fn actions(&self) -> &[Stamped] {
        &self.actions
    }

    /// The events since this was last called.
    pub fn drain_events(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.outbox.events)
    }

    /// The clients whose record has changed since this was last called.
    pub fn take_unsaved(&mut self) -> Set<ClientId> {
        std::mem::take(&mut self.outbox.unsaved)
    }

    /// A copy of the world without its actions.
    ///
    /// # Panics
    /// If somebody has yet to take events of it.
    pub(super) fn without_actions(&self) -> Self {
        assert!(self.outbox.events.is_empty(), "events are taken before a world is kept");
        Self { actions: Arc::default(), ..self.clone() }
    }

    /// False if this entry is void. Once void, an entry stays void.
    pub(super) fn is_live(&self, entry: Entry) -> bool {
        match entry.due {
            // If the message was delayed, its earlier arrival is void.
            Due::Arrival(message) => self
                .network
                .in_flight
                .get(&message)
                .is_some_and(|flight| entry.at >= flight.arrives_at),
            Due::Sync(server, number) => {
                self.nodes[&server].syncing.is_some_and(|sync| sync.number == number)
            }
            Due::Load => entry.is(self.load.wake),
            Due::Chaos => entry.is(self.chaos.wake),
            Due::Wake(Endpoint::Server(server)) => entry.is(self.nodes[&server].wake),
            Due::Wake(Endpoint::Client(client)) => {
                self.clients.get(&client).is_some_and(|node| entry.is(node.wake))
            }
        }
    }
}
