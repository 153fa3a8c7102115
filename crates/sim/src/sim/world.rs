//! The [`World`]: the whole state of a simulated cluster, and how it starts from settings and
//! disks.
//!
//! A world owns the servers' machines, the clients, the network, and the schedule of what happens
//! next. It is plain data, so a clone is an independent world, which time travel relies on. Its
//! events collect in an outbox until the caller drains them.
//!
//! This file has only the state, the start and the accessors. [`events`](super::events) makes the
//! steps, and [`act`](super::act) executes the actions.

use super::chaos::ChaosState;
use super::disks::session;
use super::lineage::digest_of_start;
use super::load::Load;
use super::network::{Flight, Network};
use super::node::{Node, State};
use super::repair::Repair;
use super::schedule::{Due, Entry, Schedule, Wake};
use super::stamped::Stamped;
use super::{Circumstances, Config, Disks};
use crate::trace::{Event, EventId, StopReason};
use raftbank_bank::audit::{Excerpt, Lineage};
use raftbank_bank::bank::{Request, RequestId};
use raftbank_bank::base::random::{Rng, stream};
use raftbank_bank::base::{
    Change, ClientId, Endpoint, Hash, Map, Membership, MessageId, ServerId, Set, Time,
};
use raftbank_bank::channel::Channel;
use raftbank_bank::client::{Client, MAX_FINISHED, MAX_SEQ, Saved};
use raftbank_bank::disk::layout::Key;
use raftbank_bank::disk::{MemoryDisk, record};
use raftbank_bank::server::{Server, Setup, Unreadable, UsedNumbers, mend_stalled_change};
use raftbank_bank::sign::Signer;
use raftbank_view::CommittedMembers;
use std::fmt;
use std::sync::Arc;

/// A whole cluster with its clients and its network, at one moment of virtual time.
#[derive(Clone, Debug)]
pub struct World {
    pub(super) origin: Arc<Origin>,
    /// The history of the disks that the world started from, if that is known.
    pub(super) earlier_runs: Arc<Lineage>,
    pub(super) schedule: Schedule,
    pub(crate) nodes: Map<ServerId, Node>,
    pub(super) clients: Map<ClientId, ClientNode>,
    pub(super) network: Network,
    /// The membership that an administrator has requested, until the cluster has it.
    pub(crate) requested_members: Option<Membership>,
    /// A record for views. Nothing in a run depends on it.
    pub(super) committed_members: CommittedMembers,
    /// The disk repairs in progress. Each restores one server's damaged disk from the other
    /// servers.
    pub(crate) repairs: Map<ServerId, Repair>,
    pub(super) load: Load,
    pub(super) chaos: ChaosState,
    /// The random stream that decides which unsynced writes survive a crash.
    pub(super) crash_rng: Rng,
    /// The outside actions so far. The list is shared, so that checkpoints can leave it out
    /// cheaply.
    pub(super) actions: Arc<Vec<Stamped>>,
    /// The circumstances of each of those actions, shared likewise.
    pub(super) circumstances: Arc<Vec<Option<Arc<Circumstances>>>>,
    /// The id of the newest event.
    pub(super) last_event: EventId,
    pub(super) outbox: Outbox,
}

/// The immutable inputs of a world. `config` holds the user's settings, and `setup` what is derived
/// from them for the servers, such as the genesis block and the keys. Both have the same `rules`:
/// the engine's revision, and which of Raft's rules are switched on.
#[derive(Debug)]
pub(super) struct Origin {
    pub(super) config: Config,
    pub(super) setup: Arc<Setup>,
    pub(super) seed: u64,
    /// The digest of the settings, the seed and the first disks, if the servers sign.
    pub(super) digest: Option<Hash>,
}

/// Events and changes of stored data that the caller has not drained.
#[derive(Clone, Debug, Default)]
pub(super) struct Outbox {
    pub(super) events: Vec<Event>,
    /// Clients whose record has changed.
    pub(super) unsaved: Set<ClientId>,
    /// Servers whose disks were mended before they started.
    pub(super) mended: Set<ServerId>,
}

/// A client, with the record of its session that survives a reload.
#[derive(Clone, Debug)]
pub(super) struct ClientNode {
    pub(super) client: Client,
    pub(super) record: Arc<str>,
    /// The client's key, once it has signed. Deriving it takes as long as signing.
    pub(super) signer: Option<Arc<Signer>>,
    pub(super) wake: Option<Wake>,
    /// The latest receipts from servers (excerpts of the signed chain that prove a payment),
    /// unverified, and at most [`MAX_FINISHED`]. A new world starts with those that the servers'
    /// disks still prove.
    receipts: Map<RequestId, Arc<Excerpt>>,
}

impl ClientNode {
    /// Keeps the first receipt for each request.
    pub(super) fn keep_receipt(&mut self, request: RequestId, receipt: Option<&Arc<Excerpt>>) {
        let Some(receipt) = receipt else { return };
        self.receipts.entry(request).or_insert_with(|| receipt.clone());
        if self.receipts.len() > MAX_FINISHED {
            self.receipts.pop_first();
        }
    }
}

/// The reason why a world cannot be created.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WorldError {
    /// The settings are out of bounds.
    Config(Vec<super::ConfigError>),
    /// A client's saved record cannot be read.
    Unreadable {
        /// The full key in the browser's storage.
        key: String,
        /// A description of the damage.
        why: String,
    },
}

impl fmt::Display for WorldError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Config(errors) => {
                // A newer engine may have other bounds, so the other errors would mislead.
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
    /// Creates a world at time 0: every server recovers from its disk, every client from its
    /// record.
    ///
    /// A server that cannot read its disk stays down and reports why. That is no error here.
    pub fn new(config: Config, seed: u64, disks: Disks) -> Result<Self, WorldError> {
        let errors = config.validate();
        if !errors.is_empty() {
            return Err(WorldError::Config(errors));
        }

        // Start without machines or clients. The network, load, chaos and crashes each get their
        // own random stream, so that the draws of one shift none of the others'.
        let setup = Arc::new(config.setup(seed));
        let digest = setup.keys.is_some().then(|| digest_of_start(&config, seed, &disks));
        let mut world = Self {
            earlier_runs: Arc::default(),
            schedule: Schedule::default(),
            nodes: Map::new(),
            clients: Map::new(),
            network: Network::new(config.network, seed),
            requested_members: None,
            committed_members: CommittedMembers::initial(setup.membership.clone()),
            repairs: Map::new(),
            load: Load::new(seed),
            chaos: ChaosState::new(seed),
            crash_rng: stream(seed, "faults"),
            actions: Arc::default(),
            circumstances: Arc::default(),
            last_event: EventId(0),
            outbox: Outbox::default(),
            origin: Arc::new(Origin { config, setup, seed, digest }),
        };

        // Note what only all disks together can tell, before each server gets its own.
        let Disks { mut servers, clients } = disks;
        // The repair of a disk that was never used needs no leader, because its server can just
        // start as a new one. Beside a used disk, an empty one may have been wiped. So disks are
        // known to be unused only if all are empty. Runs from before `RepairUnusedDisk` never
        // assume it.
        let is_unused = servers.values().all(|disk| disk.is_empty())
            && world.config().rules.has(Change::RepairUnusedDisk);
        // A client may have lost its record, so it starts above every request number on the disks.
        let used_numbers = UsedNumbers::on(servers.values(), world.config().rules);
        let mending = mend_stalled_change(world.setup(), &servers);

        // A first start is a recovery from an empty disk, so there is only one way to start.
        for id in world.origin.config.server_ids() {
            let mut disk = MemoryDisk::from_image(servers.remove(&id).unwrap_or_default());
            for (_, write) in mending.iter().filter(|(server, _)| *server == id) {
                disk.apply_one(write).expect("the disk has no quota yet");
                world.outbox.mended.insert(id);
            }
            disk.set_quota(world.origin.config.disk_quota);
            world.nodes.insert(id, Node { is_unused, ..Node::new(disk) });
            world.boot(id, None);
        }
        for id in world.origin.config.client_ids() {
            world.add_client(id, clients.get(&id).cloned(), &used_numbers)?;
        }
        world.restore_receipts();
        Ok(world)
    }

    /// Builds the server that would start from this disk now, without starting it.
    pub fn recover(&self, id: ServerId) -> Result<Server, Unreadable> {
        let node = &self.nodes[&id];
        // Each restart has its own random stream, so it does not repeat the timeouts of the last.
        let rng = stream(self.origin.seed, &format!("{id}, life {}", node.incarnation.0));
        let local = node.clock.local(self.schedule.now);
        let setup = &self.origin.setup;
        // An emptied disk looks like a new one, but the operator who restarts the server knows that
        // it is not. This refusal came with the other defences against lost disk contents, which
        // share the name `RecordLogEnd`. Runs from before that start the server as new.
        let is_emptied = node.had_state && node.disk.image().is_empty();
        if is_emptied && setup.rules.has(Change::RecordLogEnd) {
            return Err(Unreadable::missing_state());
        }
        Server::recover(setup.clone(), id, &node.disk, rng, local)
    }

    /// Starts a server from its disk.
    pub(super) fn boot(&mut self, id: ServerId, cause: Option<EventId>) {
        match self.recover(id) {
            Ok(server) => {
                self.machine(id).state = State::Up(Box::new(server));
                self.after_server(id, cause);
            }
            Err(unreadable) => self.stop(id, StopReason::Unreadable(unreadable), cause),
        }
        self.sync_repair_state(id, cause);
    }

    /// Starts a client from its record, if it has one.
    fn add_client(
        &mut self,
        id: ClientId,
        mut stored: Option<Arc<str>>,
        used_numbers: &UsedNumbers,
    ) -> Result<(), WorldError> {
        let unreadable = |why| WorldError::Unreadable { key: Key::Requests(id).to_string(), why };
        let mut saved = match &stored {
            Some(text) => session(text, id).map_err(|error| unreadable(error.to_string()))?,
            None => Saved { client: Some(id), ..Saved::default() },
        };
        // The record may be lost, or an old copy, and a reused number would be taken for a retry.
        // A record without any number left comes from an edited block that revision 5 believed.
        let after_unanswered = saved.unanswered.last().map_or(1, |request| request.id.seq + 1);
        let first_unused = used_numbers.first_unused(id).max(after_unanswered);
        let is_used_up =
            saved.next_seq > MAX_SEQ && self.config().rules.has(Change::CompareRecordedRequests);
        if saved.next_seq < first_unused || is_used_up {
            saved = Saved { client: Some(id), next_seq: first_unused, ..saved };
            stored = None;
            self.outbox.unsaved.insert(id);
        }
        let record = stored.unwrap_or_else(|| record::write(&saved).into());

        // The client takes up the unanswered requests in its record, so it may have output at once.
        let rng = stream(self.origin.seed, &id.to_string());
        let servers = self.origin.config.server_ids();
        let timing = self.origin.config.client();
        let mut client = Client::recover(id, servers, timing, rng, saved, self.schedule.now)
            .map_err(unreadable)?;
        client.rules = self.origin.config.rules;
        client.doubt_requests(|request| used_numbers.may_be_taken(request));
        let node = ClientNode { client, record, signer: None, wake: None, receipts: Map::new() };
        self.clients.insert(id, node);
        self.after_client(id, None);
        Ok(())
    }

    pub fn config(&self) -> &Config {
        &self.origin.config
    }

    /// Returns the setup that all servers share.
    pub fn setup(&self) -> &Setup {
        &self.origin.setup
    }

    /// Returns the seed of all random draws.
    pub fn seed(&self) -> u64 {
        self.origin.seed
    }

    pub fn now(&self) -> Time {
        self.schedule.now
    }

    /// Returns the time on a server's own clock, which governs its timers and its mining.
    ///
    /// # Panics
    /// If there is no such server.
    pub fn local_time(&self, server: ServerId) -> Time {
        self.local(server)
    }

    /// Returns the number of steps made, including those without an event.
    pub fn steps(&self) -> u64 {
        self.schedule.steps
    }

    /// Returns the number of turns made. A *turn* is one [step](Self::step) or one action.
    pub fn turn(&self) -> u64 {
        self.schedule.steps + self.actions.len() as u64
    }

    /// Returns the machines of all servers.
    pub fn nodes(&self) -> impl Iterator<Item = (ServerId, &Node)> {
        self.nodes.iter().map(|(id, node)| (*id, node))
    }

    /// Returns the machine of one server.
    pub fn node(&self, id: ServerId) -> Option<&Node> {
        self.nodes.get(&id)
    }

    /// Returns a server, if it is up.
    pub fn server(&self, id: ServerId) -> Option<&Server> {
        self.node(id)?.server()
    }

    pub fn clients(&self) -> impl Iterator<Item = &Client> {
        self.clients.values().map(|node| &node.client)
    }

    pub fn client(&self, id: ClientId) -> Option<&Client> {
        self.clients.get(&id).map(|node| &node.client)
    }

    /// Returns the requests that the clients have no reply to.
    pub(super) fn unanswered_requests(&self) -> impl Iterator<Item = Request> {
        self.clients().flat_map(|client| client.saved().unanswered)
    }

    /// Returns a client's saved session record.
    pub(crate) fn client_record(&self, id: ClientId) -> Option<&Arc<str>> {
        self.clients.get(&id).map(|node| &node.record)
    }

    /// Returns the receipts that a client holds.
    pub fn receipts(&self, client: ClientId) -> impl Iterator<Item = (RequestId, &Excerpt)> {
        let node = self.clients.get(&client).into_iter();
        node.flat_map(|node| node.receipts.iter().map(|(request, receipt)| (*request, &**receipt)))
    }

    pub fn channel(&self) -> &Channel {
        &self.network.channel
    }

    /// Returns the messages in flight, in the order of sending.
    pub fn in_flight(&self) -> impl Iterator<Item = (MessageId, &Flight)> {
        self.network.in_flight.iter().map(|(id, flight)| (*id, flight))
    }

    /// Returns a message, if it is in flight.
    pub fn flight(&self, message: MessageId) -> Option<&Flight> {
        self.network.in_flight.get(&message)
    }

    /// Returns the outside actions so far, in order.
    pub fn actions(&self) -> &[Stamped] {
        &self.actions
    }

    /// Takes the events since the last call.
    pub fn drain_events(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.outbox.events)
    }

    /// Takes the set of clients whose record has changed since the last call.
    pub(crate) fn take_unsaved(&mut self) -> Set<ClientId> {
        std::mem::take(&mut self.outbox.unsaved)
    }

    /// Returns the state that the action at this position of [`World::actions`] met, unless that is
    /// a client's request.
    pub fn circumstances(&self, position: usize) -> Option<&Circumstances> {
        self.circumstances.get(position)?.as_deref()
    }

    /// Returns a copy of the world without its list of actions.
    ///
    /// # Panics
    /// If there are events that have not been drained.
    pub(super) fn without_actions(&self) -> Self {
        assert!(self.outbox.events.is_empty(), "events are drained before a checkpoint");
        Self { actions: Arc::default(), circumstances: Arc::default(), ..self.clone() }
    }

    /// Whether a scheduled entry is still valid. Once stale, an entry stays stale.
    pub(super) fn is_live(&self, entry: Entry) -> bool {
        match entry.due {
            // If the message was delayed, its earlier arrival is stale.
            Due::Arrival(message) => {
                self.flight(message).is_some_and(|flight| entry.at >= flight.arrives_at)
            }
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
