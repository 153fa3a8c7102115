//! Runs the nodes and clients of the longest-chain protocol in virtual time.
//!
//! The network plays the part that the simulation plays for Raft. It carries messages over the
//! bank's unreliable channel, fires timers, and crashes and pauses servers. After each step of a
//! node, it writes the node's state into the [`Record`].
//!
//! It also notices *reversals*: a payment was confirmed, but has left the chain, so its client asks
//! again. Usually a node shows that by dropping the payment's block. A stopped (down or paused)
//! server drops nothing. The payments that only such servers hold are therefore watched as
//! *stranded*. They count as reversed once a running server's chain has *outgrown* (is longer than)
//! the chains that hold them.

use crate::check::{Checker, Violation};
use crate::client::Client;
use crate::message::Message;
use crate::mining::first_nonce;
use crate::node::{Node, Output};
use crate::record::{HashCount, Power, Record, ServerState, Status};
use crate::settings::NodeConfig;
use raftbank_bank::bank::{Ledger, Operation, Outcome, Reply, RequestId, Verdict};
use raftbank_bank::base::random::{Rng, stream};
use raftbank_bank::base::{ClientId, Endpoint, Map, ServerId, Time};
use raftbank_bank::channel::{self, Channel, Fate};
use raftbank_sim::action::Action;
use rand::{Rng as _, RngExt};
use std::collections::BTreeMap;

/// The most messages that wait for a paused server. Further ones are dropped.
const BACKLOG_MAX: usize = 512;

#[derive(Debug)]
pub(crate) struct Network {
    now: Time,
    machines: Map<ServerId, Machine>,
    clients: Map<ClientId, Client>,
    /// The next timer of each server and client. They fire after messages of the same time.
    wakes: Map<Endpoint, Time>,
    channel: Channel,
    rng: Rng,
    /// The messages in flight, by their arrival time and then in the order of sending.
    flights: BTreeMap<(Time, u64), Flight>,
    sent: u64,
    /// The payments in those blocks of stopped servers that the best running chain lacks.
    stranded: Vec<RequestId>,
    record: Record,
    checker: Option<Checker>,
}

#[derive(Debug)]
struct Machine {
    node: Node,
    power: Power,
    hashes: HashCount,
    /// The messages that have arrived during a pause.
    backlog: Vec<Flight>,
}

#[derive(Clone, Debug)]
struct Flight {
    from: Endpoint,
    to: Endpoint,
    message: Message,
    is_corrupted: bool,
}

impl Network {
    /// Starts one node for each configuration, and one client for each account.
    pub(crate) fn new(
        configs: &[NodeConfig],
        opening: &Ledger,
        links: channel::Settings,
        seed: u64,
    ) -> Self {
        let opening = opening.clone().without_sessions();
        let NodeConfig { servers, retry, .. } = configs[0];
        let mut rng = stream(seed, "longest chain");
        let machines = ServerId::first(servers).zip(configs).map(|(id, config)| {
            let node = Node::new(id, *config, &opening, first_nonce(id, rng.next_u64()));
            let hashes = HashCount::default();
            (id, Machine { node, power: Power::Down, hashes, backlog: Vec::new() })
        });
        let machines = machines.collect();
        let clients = ClientId::first(opening.balances().len() as u8).map(|id| {
            let server = ServerId::new(rng.random_range(1..=servers)).expect("a server's number");
            (id, Client::new(server, servers, retry))
        });
        let mut network = Self {
            now: Time::ZERO,
            machines,
            clients: clients.collect(),
            wakes: Map::new(),
            channel: Channel::new(links),
            rng,
            flights: BTreeMap::new(),
            sent: 0,
            stranded: Vec::new(),
            record: Record::default(),
            checker: None,
        };
        ServerId::first(servers).for_each(|id| network.set_power(id, Power::Up));
        network
    }

    /// Makes a new network check the invariants after every event.
    pub(crate) fn checked(self) -> Self {
        Self { checker: Some(Checker::new(&self.record)), ..self }
    }

    pub(crate) fn now(&self) -> Time {
        self.now
    }

    pub(crate) fn record(&self) -> &Record {
        &self.record
    }

    pub(crate) fn node(&self, id: ServerId) -> &Node {
        &self.machines[&id].node
    }

    pub(crate) fn violations(&self) -> &[Violation] {
        self.checker.as_ref().map_or(&[], Checker::violations)
    }

    pub(crate) fn submit(&mut self, id: RequestId, operation: Operation, via: Option<ServerId>) {
        self.record.add_request(id, operation, via, self.now);
        self.ask(id, operation, via);
    }

    /// Executes a fault of servers or links, or the end of one. Returns false for any other action.
    pub(crate) fn act(&mut self, action: &Action) -> bool {
        match *action {
            Action::Crash { server } | Action::Stop { server } | Action::FillDisk { server } => {
                self.set_power(server, Power::Down)
            }
            Action::Restart { server } | Action::Resume { server } => {
                self.set_power(server, Power::Up)
            }
            Action::Pause { server } => self.set_power(server, Power::Paused),
            Action::Isolate { server } => {
                self.channel.isolate(server, self.machines.keys().copied())
            }
            Action::Partition { ref groups } => self.channel.partition(groups.clone()),
            Action::Heal => self.channel.heal(),
            Action::Unite => self.channel.unite(),
            Action::Cut { from, to } => self.channel.cut(from, to),
            Action::Mend { from, to } => self.channel.restore(from, to),
            Action::Network { settings } => self.channel.set(settings),
            Action::Link { from, to, settings } => self.channel.set_link(from, to, settings),
            _ => return false,
        }
        true
    }

    /// Makes a server announce its tip now.
    pub(crate) fn announce(&mut self, id: ServerId) {
        let mut output = Output::default();
        self.node(id).announce(&mut output);
        self.send(Endpoint::Server(id), output.sends);
    }

    /// Handles the next message or timer that is due by `limit`. If there is none, sets the clock
    /// to `limit` and returns false.
    pub(crate) fn step_by(&mut self, limit: Time) -> bool {
        let next_wake = self.wakes.iter().map(|(who, at)| (*at, *who)).min();
        let wake = next_wake.filter(|(at, _)| *at <= limit);

        // A message goes before a timer of the same time.
        let arrives_by = wake.map_or(limit, |(at, _)| at);
        if let Some(flight) = self.flights.first_entry().filter(|next| next.key().0 <= arrives_by) {
            self.now = flight.key().0;
            let flight = flight.remove();
            self.arrive(flight);
        } else if let Some((at, who)) = wake {
            self.now = at;
            self.wake(who);
        } else {
            self.now = self.now.max(limit);
            return false;
        }
        true
    }

    fn wake(&mut self, who: Endpoint) {
        let now = self.now;
        let mut output = Output::default();
        match who {
            Endpoint::Server(id) => {
                self.machine(id).node.wake(now, &mut output);
                self.after_node(id, None, output);
            }
            Endpoint::Client(id) => {
                self.with_client(id, |client| client.wake(now, &mut output.sends));
                self.send(who, output.sends);
            }
        }
    }

    fn arrive(&mut self, flight: Flight) {
        let now = self.now;
        let Flight { from, to, ref message, is_corrupted } = flight;
        // The link may have been cut since the message was sent.
        if self.channel.arrive(from, to).is_err() || is_corrupted {
            return;
        }
        match (from, to) {
            (_, Endpoint::Server(id)) => self.deliver(id, flight),
            (Endpoint::Server(server), Endpoint::Client(id)) => {
                let reply = self.with_client(id, |client| client.receive(server, message, now));
                if let Some(reply) = reply {
                    self.record_reply(server, reply);
                }
            }
            (Endpoint::Client(_), Endpoint::Client(_)) => {}
        }
    }

    fn deliver(&mut self, id: ServerId, flight: Flight) {
        let now = self.now;
        let machine = self.machine(id);
        match machine.power {
            Power::Up => {
                let mut output = Output::default();
                machine.node.receive(flight.from, &flight.message, now, &mut output);
                self.after_node(id, Some(&flight.message), output);
            }
            Power::Paused if machine.backlog.len() < BACKLOG_MAX => machine.backlog.push(flight),
            Power::Paused | Power::Down => {}
        }
    }

    fn set_power(&mut self, id: ServerId, power: Power) {
        let now = self.now;
        let machine = self.machine(id);
        if std::mem::replace(&mut machine.power, power) == power {
            return;
        }
        match power {
            Power::Up => machine.node.start(now),
            Power::Paused => machine.node.pause(now),
            Power::Down => machine.node.crash(now),
        }

        // Only a running server computes hashes.
        let rate = if power == Power::Up { machine.node.config().hash_rate } else { None };
        let earlier = machine.hashes.at(now);
        machine.hashes = HashCount { earlier, running: rate.map(|rate| (now, rate)) };

        // Which chain is the best depends on who runs, so this change alone can reverse a payment.
        let backlog = std::mem::take(&mut machine.backlog);
        self.record_server(id);
        self.find_stranded();
        self.reopen_outgrown();
        self.after_node(id, None, Output::default());

        // A resumed server gets the messages that have waited. A crashed one loses them.
        backlog.into_iter().for_each(|flight| self.deliver(id, flight));
    }

    /// Records and checks a node's step, and sends its messages.
    fn after_node(&mut self, id: ServerId, received: Option<&Message>, output: Output) {
        if let Some(block) = &output.mined {
            self.record.add_block(block, Some(id), self.now);
        }
        let recorded = self.record.latest(id).map(|state| &self.record.block(state.tip).block);
        if recorded != Some(self.node(id).tree().tip()) {
            self.record_server(id);
            self.reopen_outgrown();
        }
        for payment in output.dropped.iter().flat_map(|block| &block.body().transactions) {
            self.reopen_if_lost(payment.id, id);
        }
        let node = &self.machines[&id].node;
        if let Some(checker) = &mut self.checker {
            checker.observe(id, node, received, &output, &self.record, self.now);
        }
        self.set_wake(Endpoint::Server(id), node.next_wake());
        self.send(Endpoint::Server(id), output.sends);
    }

    /// Records a server's state, and which server's chain counts as the bank's from here on.
    fn record_server(&mut self, id: ServerId) {
        let now = self.now;
        let Machine { node, power, hashes, .. } = &self.machines[&id];
        let (settled, ledger) = node.tree().at_depth(node.config().confirmations);
        let state = ServerState {
            since: now,
            power: *power,
            tip: self.record.add_block(node.tree().tip(), None, now),
            settled: self.record.add_block(settled, None, now),
            balances: self.record.balances_of(ledger),
            leads: false,
            hashes: *hashes,
        };
        self.record.set_server(id, state);

        // The bank's chain is the longest among the running servers. Of two with equal work, the
        // older one counts, which has the lower block number.
        let states = self.machines.keys().filter_map(|id| self.record.latest(*id));
        let best = states.max_by_key(|state| {
            let height = self.record.block(state.tip).block.height();
            (state.power == Power::Up, height, std::cmp::Reverse(state.tip))
        });
        let previous = self.record.latest_best().map(|state| state.tip);
        if let Some(best) = best.filter(|best| Some(best.tip) != previous) {
            self.record.set_best(ServerState { since: now, ..best.clone() });
        }
    }

    fn record_reply(&mut self, from: ServerId, Reply { id, verdict }: Reply) {
        self.record.set_status(id, Status::Answered(verdict), self.now);
        // The block may have left the chain while the reply was in flight.
        self.reopen_if_lost(id, from);
    }

    /// Lists the payments that stopped servers hold beside the best chain. Those servers drop no
    /// block while they are stopped, so nothing else would notice a reversal.
    fn find_stranded(&mut self) {
        let (record, best) = (&self.record, self.record.best(self.now).tip);
        let states = self.machines.keys().filter_map(|id| record.latest(*id));
        let stopped = states.filter(|state| state.power != Power::Up);
        let blocks = stopped.flat_map(|state| {
            let [own, _] = record.difference(state.tip, best);
            own
        });
        let payments = blocks.flat_map(|number| &record.block(number).block.body().transactions);
        self.stranded = payments.map(|payment| payment.id).collect();
    }

    /// Reopens the stranded payments whose servers will all switch chains when they return.
    fn reopen_outgrown(&mut self) {
        let height = |machine: &Machine| machine.node.tree().tip().height();
        let running = self.machines.iter().filter(|(_, machine)| machine.power == Power::Up);
        let heights = running.map(|(id, machine)| (*id, height(machine)));
        let Some((tallest, best)) = heights.max_by_key(|(_, height)| *height) else { return };
        let is_outgrown = |id: &mut RequestId| {
            let stopped = self.machines.values().filter(|machine| machine.power != Power::Up);
            let mut holders = stopped.filter(|machine| machine.node.tree().executed(*id).is_some());
            holders.all(|holder| height(holder) < best)
        };
        for id in self.stranded.extract_if(.., is_outgrown).collect::<Vec<_>>() {
            self.reopen_if_lost(id, tallest);
        }
    }

    /// Makes a client ask again if neither `server` nor any running server has the outcome that the
    /// client was told. For a confirmed payment, that is a reversal.
    fn reopen_if_lost(&mut self, id: RequestId, server: ServerId) {
        let Some(request) = self.record.request(id) else { return };
        let (was_made, status) = match request.status(self.now) {
            Status::Answered(Verdict::Committed { .. }) => (true, Status::Reversed),
            Status::Answered(Verdict::Refused { .. }) => (false, Status::Pending),
            _ => return,
        };

        // The answer stands as long as one of those servers has the same outcome in its chain.
        let witnesses = self
            .machines
            .iter()
            .filter(|(id, machine)| **id == server || machine.power == Power::Up);
        let mut outcomes = witnesses.filter_map(|(_, machine)| machine.node.tree().executed(id));
        if !outcomes.any(|executed| (executed.outcome == Outcome::Applied) == was_made) {
            let operation = request.operation;
            self.record.set_status(id, status, self.now);
            self.ask(id, operation, None);
        }
    }

    /// Makes a request's client send it, to the server `via` if that is given.
    fn ask(&mut self, id: RequestId, operation: Operation, via: Option<ServerId>) {
        let now = self.now;
        self.with_client(id.client, |client| client.submit(id, operation, via, now));
    }

    fn send(&mut self, from: Endpoint, sends: Vec<(Endpoint, Message)>) {
        for (to, message) in sends {
            let Fate::Arrives { first, again } =
                self.channel.send(from, to, self.now, &mut self.rng)
            else {
                continue;
            };
            // The channel may deliver a message twice.
            let copy = again.map(|arrival| (arrival, message.clone()));
            for (arrival, message) in [(first, message)].into_iter().chain(copy) {
                self.sent += 1;
                let flight = Flight { from, to, message, is_corrupted: arrival.corrupted };
                self.flights.insert((arrival.at, self.sent), flight);
            }
        }
    }

    /// Runs a step of a client, and then updates its timer.
    fn with_client<T>(&mut self, id: ClientId, step: impl FnOnce(&mut Client) -> T) -> T {
        let client = self.clients.get_mut(&id).expect("only the bank's clients act");
        let result = step(client);
        let wake = client.next_wake();
        self.set_wake(Endpoint::Client(id), wake);
        result
    }

    fn set_wake(&mut self, who: Endpoint, at: Option<Time>) {
        match at {
            Some(at) => self.wakes.insert(who, at),
            None => self.wakes.remove(&who),
        };
    }

    fn machine(&mut self, id: ServerId) -> &mut Machine {
        self.machines.get_mut(&id).expect("only the cluster's servers act")
    }
}
