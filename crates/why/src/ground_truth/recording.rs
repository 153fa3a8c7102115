//! The ground truth of a run: every event, and the real state of each server and link after every
//! simulation turn.
//!
//! A turn may produce several events. `before` and `after` give a server's real state around the
//! turn of an event, and `now` its present one. A state `logs` a block in memory, and `stores` it
//! on disk. The tests of "Why?" compare its claims with this recording. Event ids count from 1, so
//! the event with id `n` is at position `n - 1`.

use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{
    Endpoint, Hash, Index, Map, Membership, MessageId, ServerId, Set, Term, Time,
};
use raftbank_bank::chain::Block;
use raftbank_bank::channel::Channel;
use raftbank_bank::disk::Image;
use raftbank_bank::server::{Fact, Packet};
use raftbank_raft::{Message, Position, ReadStage, Role};
use raftbank_sim::sim::{Action, Node, Simulation};
use raftbank_sim::trace::{Envelope, Event, EventId, EventKind};
use std::rc::Rc;

pub(super) struct Recording {
    pub events: Vec<Event>,
    /// The simulation turn in which each event happened.
    turns: Vec<u64>,
    /// Each server's states, with the turn that led to each.
    states: Map<ServerId, Vec<(u64, State)>>,
    /// The links after each action that changed them.
    channels: Vec<(EventId, Channel)>,
    /// The event in which the original of each message was sent.
    originals: Map<MessageId, EventId>,
    /// The events of all copies of a message, keyed by the event that sent the original.
    copies: Map<EventId, Vec<EventId>>,
    /// The first turn in which any server's commit index covered a block, and that server.
    pub commits: Map<Hash, (u64, ServerId)>,
    /// The memberships that were ever committed, keyed by the index of their block.
    pub memberships: Map<Index, Membership>,
    /// The first turn after which a block was on a server's disk.
    pub first_saved: Map<(Hash, ServerId), u64>,
    /// The highest term that any server has reached.
    pub latest_term: Term,
    /// The servers that were ever Byzantine.
    pub liars: Set<ServerId>,
}

/// A server's memory and disk. The in-memory fields have default values while it is down.
#[derive(Default)]
pub(super) struct State {
    /// `None` while it is down.
    pub role: Option<Role>,
    pub is_paused: bool,
    pub term: Term,
    pub vote: Option<ServerId>,
    pub votes: Map<ServerId, bool>,
    pub leader: Option<ServerId>,
    pub transferee: Option<ServerId>,
    pub commit: Index,
    /// A leader's match index for each follower.
    pub matched: Map<ServerId, Index>,
    pub base: Index,
    pub last: Position,
    pub log: Vec<Block>,
    pub abstains: bool,
    pub vote_threshold: Option<Position>,
    pub members: Option<Membership>,
    pub queue: Vec<RequestId>,
    /// The balance checks that it has started a read for. One that Raft has aborted has no stage.
    pub reads: Map<RequestId, Option<ReadStage>>,
    /// Whether it holds output back until its disk has synced.
    pub is_persisting: bool,
    /// The time on its own clock at which it entered this state.
    pub clock: Time,
    pub disk: Rc<Image>,
}

impl State {
    fn of(node: &Node, disk: Rc<Image>, now: Time) -> Self {
        let Some(server) = node.server() else { return Self { disk, ..Self::default() } };
        let raft = server.raft();
        Self {
            role: Some(raft.role()),
            is_paused: node.is_paused(),
            term: raft.term(),
            vote: raft.vote(),
            votes: raft.votes().clone(),
            leader: raft.leader(),
            transferee: raft.transferee(),
            commit: raft.commit(),
            matched: Map::from_iter(
                raft.membership()
                    .all()
                    .filter_map(|id| Some((id, raft.progress(id)?.match_index()))),
            ),
            base: server.base(),
            last: raft.log().last(),
            log: raft.log().iter().map(|(_, block)| block.clone()).collect(),
            abstains: raft.is_abstaining(),
            vote_threshold: raft.vote_threshold(),
            members: Some(raft.membership().clone()),
            queue: server.mempool().iter().map(|request| request.id).collect(),
            reads: server.waiting_reads().map(|(read, id)| (id, raft.read_stage(read))).collect(),
            is_persisting: raft.is_persisting(),
            clock: node.clock().local(now),
            disk,
        }
    }

    pub(super) fn is_up(&self) -> bool {
        self.role.is_some()
    }

    pub(super) fn runs(&self) -> bool {
        self.is_up() && !self.is_paused
    }

    pub(super) fn leads(&self, term: Term) -> bool {
        self.role == Some(Role::Leader) && self.term == term
    }

    /// True if the servers that count are no majority of this server's membership.
    pub(super) fn lacks_majority(&self, counts: impl Fn(ServerId) -> bool) -> bool {
        self.members.as_ref().is_some_and(|members| !is_majority(members, counts))
    }

    /// Whether the block is in the log in memory.
    pub(super) fn logs(&self, block: &Block) -> bool {
        self.log.iter().any(|logged| logged.hash() == block.hash())
    }

    /// Whether the block is on the disk.
    pub(super) fn stores(&self, block: &Block) -> bool {
        self.block_text(block.height())
            .is_some_and(|text| text.contains(&format!("\"hash\":\"{}\"", block.hash())))
    }

    pub(super) fn read_stage(&self, id: RequestId) -> Option<ReadStage> {
        self.reads.get(&id).copied().flatten()
    }

    pub(super) fn block_text(&self, height: Index) -> Option<&str> {
        self.disk.get(format!("block/{height}").as_str()).map(|text| &**text)
    }

    /// Returns the index of the snapshot on the server's disk.
    pub(super) fn stored_base(&self) -> Option<Index> {
        let snapshot: serde_json::Value = serde_json::from_str(self.disk.get("snapshot")?).ok()?;
        snapshot["value"]["block"]["height"].as_u64().map(Index)
    }
}

impl Recording {
    pub(super) fn new(simulation: &Simulation) -> Self {
        let world = simulation.world();
        let mut recording = Self {
            events: Vec::new(),
            turns: Vec::new(),
            states: world.nodes().map(|(id, _)| (id, vec![(0, State::default())])).collect(),
            channels: vec![(EventId(0), world.channel().clone())],
            originals: Map::new(),
            copies: Map::new(),
            commits: Map::new(),
            memberships: Map::from([(Index::ZERO, world.setup().membership.clone())]),
            first_saved: Map::new(),
            latest_term: Term(0),
            liars: Set::new(),
        };
        recording.record(simulation);
        recording
    }

    /// Records the turn that the simulation has just made, and returns its events.
    pub(super) fn record(&mut self, simulation: &Simulation) -> &[Event] {
        let (world, known) = (simulation.world(), self.events.len());
        // Turn 0 is kept for the state before the start, in which every server is down.
        let turn = world.turn() + 1;
        for event in simulation.trace().after(EventId(known as u64)) {
            self.index(event);
            self.events.push(event.clone());
            self.turns.push(turn);
        }
        for (id, node) in world.nodes() {
            let new = &self.events[known..];
            let touches = |event: &Event| match &event.kind {
                EventKind::Acted(_) => true,
                EventKind::Arrived(envelope) => envelope.to == Endpoint::Server(id),
                other => other.server() == Some(id),
            };
            // A read times out without any event.
            let reads = node.server().map_or(0, |server| server.waiting_reads().count());
            if new.iter().any(touches) || reads != self.now(id).reads.len() {
                // States share a disk that has not changed. Reports and messages cannot change it,
                // which saves most comparisons.
                let stored = &self.now(id).disk;
                let may_write = new.iter().any(|event| {
                    !matches!(event.kind, EventKind::Server(..)) && event.kind.envelope().is_none()
                });
                let disk = if may_write && **stored != *node.disk().image() {
                    Rc::new(node.disk().image().clone())
                } else {
                    stored.clone()
                };
                self.push_state(id, turn, State::of(node, disk, world.now()));
            }
        }
        &self.events[known..]
    }

    /// Records a server's new state, and the blocks that it is the first to commit or has newly
    /// saved.
    fn push_state(&mut self, id: ServerId, turn: u64, state: State) {
        let states = self.states.get_mut(&id).expect("every server has states");
        let (_, before) = states.last().expect("every server has a first state");
        // Committed blocks may be compacted in the same turn.
        let had_led = before.leads(state.term);
        let compacted = before.log.iter().filter(|block| had_led && block.height() <= state.base);
        for block in state.log.iter().chain(compacted) {
            if block.height() > before.commit && block.height() <= state.commit {
                self.commits.entry(block.hash()).or_insert((turn, id));
                let change = block.body().membership.clone();
                self.memberships.extend(change.map(|members| (block.height(), members)));
            }
        }
        if !Rc::ptr_eq(&before.disk, &state.disk) {
            for block in state.log.iter().chain(&before.log) {
                if !self.first_saved.contains_key(&(block.hash(), id)) && state.stores(block) {
                    self.first_saved.insert((block.hash(), id), turn);
                }
            }
        }
        self.latest_term = self.latest_term.max(state.term);
        states.push((turn, state));
    }

    /// Links a message event to the original sending, and replays an action on a copy of the
    /// network.
    fn index(&mut self, event: &Event) {
        // A duplicate has a message id of its own, but counts as a copy of the original.
        if let Some(envelope) = event.kind.envelope() {
            let original = match event.kind {
                EventKind::Sent(_) => event.id,
                EventKind::Duplicated(_) => {
                    self.original(self.cause(event).expect("a copy has a source"))
                }
                _ => self.originals[&envelope.message],
            };
            self.originals.insert(envelope.message, original);
            self.copies.entry(original).or_default().push(event.id);
        }

        // The world only has the present links, so their history is rebuilt from the actions.
        let EventKind::Acted(action) = &event.kind else { return };
        let mut channel = self.channel_at(event.id).clone();
        match (**action).clone() {
            Action::Isolate { server } => channel.isolate(server, self.states.keys().copied()),
            Action::Partition { groups } => channel.partition(groups),
            Action::Heal => channel.heal(),
            Action::Unite => channel.unite(),
            Action::Cut { from, to } => channel.cut(from, to),
            Action::Mend { from, to } => channel.restore(from, to),
            Action::Network { settings } => channel.set(settings),
            Action::Link { from, to, settings } => channel.set_link(from, to, settings),
            Action::Lie { server, trick: Some(_) } => {
                self.liars.insert(server);
                return;
            }
            _ => return,
        }
        self.channels.push((event.id, channel));
    }

    pub(super) fn event(&self, id: EventId) -> &Event {
        &self.events[id.0 as usize - 1]
    }

    pub(super) fn cause(&self, event: &Event) -> Option<&Event> {
        event.cause.map(|id| self.event(id))
    }

    pub(super) fn turn(&self, event: &Event) -> u64 {
        self.turns[event.id.0 as usize - 1]
    }

    /// Iterates over the events up to and including this one, newest first.
    pub(super) fn back_from(&self, event: &Event) -> impl Iterator<Item = &Event> {
        self.events[..event.id.0 as usize].iter().rev()
    }

    /// Returns the events after this one.
    pub(super) fn since(&self, event: &Event) -> &[Event] {
        &self.events[event.id.0 as usize..]
    }

    /// Returns the events strictly between two.
    pub(super) fn between(&self, first: &Event, last: &Event) -> &[Event] {
        self.events.get(first.id.0 as usize..last.id.0 as usize - 1).unwrap_or_default()
    }

    pub(super) fn now(&self, id: ServerId) -> &State {
        self.at_turn(id, u64::MAX)
    }

    /// Returns a server's state before the turn of an event.
    pub(super) fn before(&self, id: ServerId, event: &Event) -> &State {
        self.at_turn(id, self.turn(event) - 1)
    }

    /// Returns a server's state after the turn of an event.
    pub(super) fn after(&self, id: ServerId, event: &Event) -> &State {
        self.at_turn(id, self.turn(event))
    }

    /// True if a running server went down in an event. A repair may restart it in the same turn.
    pub(super) fn goes_down(&self, id: ServerId, event: &Event) -> bool {
        let is_end = matches!(event.kind, EventKind::Crashed { .. } | EventKind::Stopped(..));
        is_end && event.kind.server() == Some(id) && self.before(id, event).is_up()
    }

    fn at_turn(&self, id: ServerId, turn: u64) -> &State {
        let states = &self.states[&id];
        &states[states.partition_point(|(since, _)| *since <= turn) - 1].1
    }

    /// Iterates over a server's states from the turn of `from` up to, but excluding, that of
    /// `until`.
    pub(super) fn states(
        &self,
        id: ServerId,
        from: &Event,
        until: Option<&Event>,
    ) -> impl Iterator<Item = &State> {
        let first = self.turn(from);
        let end = until.map_or(u64::MAX, |event| self.turn(event));
        let states = &self.states[&id];
        let states = &states[states.partition_point(|(since, _)| *since <= first) - 1..];
        let during = states.iter().take_while(move |(since, _)| first < end && *since < end);
        during.map(|(_, state)| state)
    }

    /// Returns the state of the links just after an event.
    pub(super) fn channel_at(&self, event: EventId) -> &Channel {
        &self.channels_from(event)[0].1
    }

    /// Returns the states of the links from an event on, each with the action that led to it.
    pub(super) fn channels_from(&self, event: EventId) -> &[(EventId, Channel)] {
        &self.channels[self.channels.partition_point(|(since, _)| *since <= event) - 1..]
    }

    /// Returns the event that sent the original of the message in `event`.
    pub(super) fn original(&self, event: &Event) -> EventId {
        self.originals[&event.kind.envelope().expect("the event is about a message").message]
    }

    /// Iterates over the events of all copies of the message in `event`.
    pub(super) fn copies(&self, event: &Event) -> impl Iterator<Item = &Event> {
        self.copies[&self.original(event)].iter().map(|id| self.event(*id))
    }

    /// Returns the first arrival of any copy of a message.
    pub(super) fn arrival(&self, sent: &Event) -> Option<&Event> {
        self.copies(sent).find(|event| matches!(event.kind, EventKind::Arrived(_)))
    }

    /// True if every copy of a message was dropped before an event.
    pub(super) fn is_lost_before(&self, sent: &Event, end: EventId) -> bool {
        let balance =
            self.copies(sent).filter(|event| event.id < end).map(|event| match event.kind {
                EventKind::Sent(_) | EventKind::Duplicated(_) => 1,
                EventKind::Dropped(..) => -1,
                _ => 0,
            });
        balance.sum::<i32>() == 0
    }
}

/// Returns the sender, receiver and content of a Raft message.
pub(super) fn raft(envelope: &Envelope) -> Option<(ServerId, ServerId, &Message<Block>)> {
    match (envelope.from, envelope.to, &*envelope.packet) {
        (Endpoint::Server(from), Endpoint::Server(to), Packet::Raft(message, _)) => {
            Some((from, to, message))
        }
        _ => None,
    }
}

pub(super) fn sent(event: &Event) -> Option<(ServerId, ServerId, &Message<Block>)> {
    if let EventKind::Sent(envelope) = &event.kind { raft(envelope) } else { None }
}

pub(super) fn arrived(event: &Event) -> Option<(ServerId, ServerId, &Message<Block>)> {
    if let EventKind::Arrived(envelope) = &event.kind { raft(envelope) } else { None }
}

/// Returns the fact that this server reported in an event, if any.
pub(super) fn reported(event: &Event, id: ServerId) -> Option<&Fact> {
    match &event.kind {
        EventKind::Server(server, fact) if *server == id => Some(fact),
        _ => None,
    }
}

pub(super) fn action(event: &Event) -> Option<&Action> {
    if let EventKind::Acted(action) = &event.kind { Some(action) } else { None }
}

/// True if these servers are a majority of the voters, and of the outgoing voters if there are any.
pub(super) fn is_majority(members: &Membership, counts: impl Fn(ServerId) -> bool) -> bool {
    let sets = [members.voters(), members.outgoing()];
    sets.iter()
        .all(|set| set.is_empty() || 2 * set.iter().filter(|id| counts(**id)).count() > set.len())
}

/// Returns the server, if the action requests its repair or is a later step of that repair.
pub(super) fn under_repair(action: &Action) -> Option<ServerId> {
    match *action {
        Action::Repair { server } | Action::RepairStep { server, order: Some(_) } => Some(server),
        _ => None,
    }
}
