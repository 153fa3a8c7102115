//! The world's event loop: a step handles the next scheduled item, and schedules what follows from
//! it.
//!
//! Servers and clients do no I/O, so this file is their operating system. A step has three parts:
//!
//! 1. **Take** the earliest entry of the schedule, and move the clock to its time.
//! 2. **Hand it over** as an input: a message arrives, a timer fires, or a disk finishes a sync.
//! 3. **Execute the output** ([`World::dispatch`], [`World::after_client`]): record what happened
//!    in the trace, stage the writes on the disk, send the messages, and set the next timer.
//!    Arrivals, syncs and timers become new entries of the schedule.
//!
//! Every occurrence is a step, even a wake-up that causes no event. A replay, which counts steps,
//! and the [`Mirror`](super::Mirror), which copies disk writes to real storage before each step is
//! made, therefore miss nothing.
//!
//! Most functions here take a `cause`: the event that led to their work. The events that they
//! record point to it, so that the trace can be followed from a reply back to its request.

use super::World;
use super::network::Flight;
use super::node::{Down, Node};
use super::schedule::{Due, Entry};
use super::world::ClientNode;
use crate::trace::{DiskRecord, Envelope, Event, EventId, EventKind, StopReason};
use raftbank_bank::bank::{Request, Transaction};
use raftbank_bank::base::{ClientId, Endpoint, MessageId, ServerId, Span, Time};
use raftbank_bank::channel::{Arrival, DropReason, Fate};
use raftbank_bank::disk::{DiskError, Write, record};
use raftbank_bank::server::{Output, Packet, Server};
use std::sync::Arc;

impl World {
    /// Handles the next scheduled item, and moves the clock to its time. Returns false if nothing
    /// is scheduled, or a [flood](Self::flood) has stopped the world.
    ///
    /// Not every step has an event: a server may be woken and do nothing.
    pub fn step(&mut self) -> bool {
        self.step_by(Time(u64::MAX))
    }

    /// Handles everything that is due up to `time`, and sets the clock to it.
    pub fn run_until(&mut self, time: Time) {
        while self.step_by(time) {}
        self.set_clock(time);
    }

    /// Advances the clock to a time before which nothing is due.
    ///
    /// # Panics
    /// If something is due earlier.
    pub fn set_clock(&mut self, time: Time) {
        assert!(
            self.next_due().is_none_or(|due| due >= time || time <= self.schedule.now),
            "the clock must not skip a scheduled item"
        );
        self.schedule.now = self.schedule.now.max(time);
    }

    /// Like [`World::step`], but only if the next thing is due at or before `limit`.
    pub fn step_by(&mut self, limit: Time) -> bool {
        // Look before taking: a step that is not due must not affect the run.
        let (deferred, next) = self.next_entry();
        if next.is_none_or(|next| next.at > limit) || self.flood().is_some() {
            return false;
        }

        // Nothing happens between two entries, so the clock jumps. It never goes back.
        let Entry { at, due, .. } = self.take_next(deferred);
        self.schedule.now = self.schedule.now.max(at);
        self.schedule.steps += 1;
        self.handle(due);

        // Any step may bring about what a disk repair is waiting for, such as a leader.
        self.advance_repairs();
        self.check_for_flood();
        true
    }

    /// Returns the time of the next step.
    pub(crate) fn next_due(&mut self) -> Option<Time> {
        // An item that fell due while its server was paused happens now.
        let due = self.next_entry().1.map(|next| next.at.max(self.schedule.now));
        due.filter(|_| self.flood().is_none())
    }

    /// Returns the server and the writes, if the next step completes a disk sync.
    pub(crate) fn next_sync(&mut self) -> Option<(ServerId, Vec<Write>)> {
        match self.next_entry().1?.due {
            Due::Sync(server, _) => Some((server, self.nodes[&server].writes_being_synced())),
            _ => None,
        }
    }

    /// Passes a scheduled item to the server, client or generator that it is for.
    fn handle(&mut self, due: Due) {
        match due {
            Due::Arrival(message) => self.arrive(message),
            Due::Wake(Endpoint::Server(server)) => self.wake_server(server),
            Due::Wake(Endpoint::Client(client)) => self.wake_client(client),
            Due::Sync(server, _) => self.finish_sync(server),
            Due::Load => {
                self.load.wake = None;
                self.send_load();
            }
            Due::Chaos => {
                self.chaos.wake = None;
                self.advance_chaos();
            }
        }
    }

    /// Ends a message's flight: it is dropped, or delivered to its server or client.
    fn arrive(&mut self, message: MessageId) {
        let flight = self.network.in_flight.remove(&message).expect("a live arrival is in flight");
        let drop_reason = self.drop_reason(&flight);
        let Flight { from, to, packet, cause, .. } = flight;
        let mut envelope = Envelope { message, from, to, packet };

        // The link is checked again on arrival, so that a cut also stops messages in flight.
        if let Some(reason) = drop_reason {
            self.network.channel.discard(reason);
            self.record(Some(cause), EventKind::Dropped(envelope, reason));
            return;
        }
        self.network.channel.arrive(from, to).expect("the link was just checked");

        // An attacker on the link acts first, so that the trace shows what the receiver gets.
        let cause = self.tamper(&mut envelope, cause);
        let packet = envelope.packet.clone();
        let cause = self.record(Some(cause), EventKind::Arrived(envelope));

        // A server reads its own machine's clock. A client reads the world's, and gets only
        // replies.
        match to {
            Endpoint::Server(server) => {
                let now = self.local(server);
                self.machine(server).receive(from, &packet, now);
                self.after_server(server, Some(cause));
            }
            Endpoint::Client(client) => {
                let (Endpoint::Server(server), Packet::Reply(reply, receipt)) = (from, &*packet)
                else {
                    return;
                };
                let now = self.schedule.now;
                let node = self.clients.get_mut(&client).expect("the client is one of the world's");
                node.client.receive_or_look_up(server, *reply, now, |request| {
                    let mut servers = self.nodes.values().filter_map(Node::server);
                    servers.find_map(|server| server.look_up(request))
                });
                node.keep_receipt(reply.id, receipt.as_ref());
                self.after_client(client, Some(cause));
            }
        }
    }

    /// Returns the reason why a message is dropped on arrival, in the precedence that
    /// [`DropReason`] documents.
    fn drop_reason(&self, flight: &Flight) -> Option<DropReason> {
        if let Err(reason) = self.network.channel.passes(flight.from, flight.to) {
            return Some(reason);
        }
        if let Endpoint::Server(server) = flight.to {
            let node = &self.nodes[&server];
            if node.server().is_none() {
                return Some(DropReason::TargetDown);
            }
            // A message that fits into the paused server's buffer waits there, and never gets here.
            if node.is_paused() {
                return Some(DropReason::Backlog);
            }
        }
        flight.corrupted.then_some(DropReason::Corrupted)
    }

    /// Fires a server's timer. The trace gets a `Timer` event only if that has an effect.
    fn wake_server(&mut self, id: ServerId) {
        let local = self.local(id);
        let node = self.machine(id);
        node.wake = None;
        node.wake(local);
        let output = node.take_output(local);
        let cause =
            (!output.is_empty()).then(|| self.record(None, EventKind::Timer(Endpoint::Server(id))));
        self.execute_output(id, output, cause);
    }

    fn wake_client(&mut self, id: ClientId) {
        let now = self.schedule.now;
        let node = self.client_node(id);
        node.wake = None;
        node.client.wake(now);
        self.after_client(id, None);
    }

    /// Ends a disk's sync: its writes become durable, and the server may send what it held back.
    fn finish_sync(&mut self, id: ServerId) {
        let node = self.nodes.get_mut(&id).expect("only servers of the cluster have disks");
        let writes = node.writes_being_synced();
        let covered = node.syncing.take().expect("a sync that ends was in progress");
        let records = |count: usize| writes.iter().take(count).map(DiskRecord::of).collect();

        // A disk may fill up partway. The writes before that point stay, and the server stops.
        if let Err(error) = node.disk.sync_first(writes.len()) {
            let cause = node.batches.front().and_then(|batch| batch.cause);
            if error.done > 0 {
                self.record(cause, EventKind::Persisted(id, records(error.done)));
            }
            let key = match error.error {
                DiskError::Full { key } => key,
                DiskError::Blocked { why } => why,
            };
            return self.stop(id, StopReason::DiskFull { key: Some(key) }, None);
        }

        // Batches become durable in order, so the last one's ticket (its sequence number) stands
        // for all of them.
        let last =
            node.batches.drain(..covered.batches).next_back().expect("a sync covers some batch");
        let cause = self.record(last.cause, EventKind::Persisted(id, records(writes.len())));
        let now = self.local(id);
        self.running_server_mut(id).synced(last.ticket, now);
        self.after_server(id, Some(cause));
    }

    /// Stops a server without a crash. Its writes that are not durable are lost.
    pub(super) fn stop(&mut self, id: ServerId, why: StopReason, cause: Option<EventId>) {
        let node = self.nodes.get_mut(&id).expect("only servers of the cluster stop");
        // Unlike in a crash, none of the staged writes survives.
        node.disk.lose_power(0);
        node.go_down(Down::Stopped(why.clone()));
        self.release_waiting(id);
        self.record(cause, EventKind::Stopped(id, why));
    }

    /// Takes and executes a server's output after an input.
    pub(crate) fn after_server(&mut self, id: ServerId, cause: Option<EventId>) {
        let now = self.local(id);
        let output = self.machine(id).take_output(now);
        self.execute_output(id, output, cause);
    }

    /// Executes a server's output. If it has just become leader, it may be asked for a membership
    /// change that its predecessor lost.
    fn execute_output(&mut self, id: ServerId, output: Output, cause: Option<EventId>) {
        let cause = self.dispatch(id, output, cause);
        self.retry_membership_change(id, cause);
    }

    /// Records a server's facts, stages its writes and sends its messages. Returns the cause for
    /// later events.
    pub(super) fn dispatch(
        &mut self,
        id: ServerId,
        output: Output,
        mut cause: Option<EventId>,
    ) -> Option<EventId> {
        // A fact is the server's report of something that it did. If the input has no event, as at
        // the start of a run, the first fact is the cause of the rest.
        for fact in output.facts {
            let event = self.record(cause, EventKind::Server(id, fact));
            cause = cause.or(Some(event));
        }

        // A chain that was replaced on its disk is no evidence of what is committed.
        if let Some(server) = self.nodes[&id].server().filter(|server| !server.has_foreign_chain())
            && let raft = server.raft()
            && let Some(committed) = raft.log().position_at(raft.commit())
        {
            self.committed_members.note(committed, raft.membership_at(raft.commit()).1);
        }

        // Staged writes are not durable yet. The server itself holds back the messages that depend
        // on them, so everything in `sends` may leave at once.
        let node = self.nodes.get_mut(&id).expect("only servers of the cluster have outputs");
        output.batches.into_iter().for_each(|batch| node.stage(batch, cause));
        for (to, packet) in output.sends {
            self.send(Endpoint::Server(id), to, packet, cause);
        }

        // This may have been the last work of a server that is shutting down. Otherwise it needs
        // its next inputs.
        self.finish_shutdown(id, cause);
        self.schedule_server(id);
        cause
    }

    /// Schedules the server's next wake-up and the end of its next sync.
    fn schedule_server(&mut self, id: ServerId) {
        let now = self.schedule.now;
        let disk_sync = self.disk_sync(id);
        let node = self.nodes.get_mut(&id).expect("only servers of the cluster are woken");
        if let Some(sync) = node.begin_sync() {
            self.schedule.push(now + disk_sync, Due::Sync(id, sync));
        }

        // The server names a time on its own clock. An earlier timer is left alone: waking a server
        // too soon does no harm, and it then asks again.
        let Some(wanted) = node.next_wake() else { return };
        let wanted = node.clock.world(wanted).max(now);
        if node.wake.is_none_or(|wake| wanted < wake.at) {
            node.wake = Some(self.schedule.push(wanted, Due::Wake(Endpoint::Server(id))));
        }
    }

    /// Takes and executes a client's output after an input.
    pub(super) fn after_client(&mut self, id: ClientId, mut cause: Option<EventId>) {
        let node = self.client_node(id);
        let output = node.client.take_output();
        // Save before sending: a client must not use a sequence number that is not saved.
        if let Some(saved) = output.save {
            node.record = record::write(&saved).into();
            self.outbox.unsaved.insert(id);
        }

        // After a timer there is no cause yet, so the client's first event becomes it.
        for event in output.events {
            let event = self.record(cause, EventKind::Client(id, event));
            cause = cause.or(Some(event));
        }
        for (to, request) in output.sends {
            let packet = Packet::Request(self.signed(request));
            self.send(Endpoint::Client(id), Endpoint::Server(to), packet, cause);
        }

        // Set the timer for the next retry, unless an earlier one is set.
        let now = self.schedule.now;
        let node = self.client_node(id);
        let Some(wanted) = node.client.next_wake().map(|wanted| wanted.max(now)) else { return };
        if node.wake.is_none_or(|wake| wanted < wake.at) {
            let wake = self.schedule.push(wanted, Due::Wake(Endpoint::Client(id)));
            self.client_node(id).wake = Some(wake);
        }
    }

    /// Adds the client's signature to a transfer, if signatures are on.
    fn signed(&mut self, request: Request) -> Request {
        let transfer = Transaction::from_request(&request);
        let signature = self.origin.setup.keys.as_ref().zip(transfer).map(|(keys, transfer)| {
            let id = request.id.client;
            let node = self.clients.get_mut(&id).expect("only clients of the bank send requests");
            let signer =
                node.signer.get_or_insert_with(|| keys.signer(Endpoint::Client(id)).into());
            signer.sign(&transfer.text())
        });
        Request { signature, ..request }
    }

    /// Sends a message. The channel decides at once whether it is lost or duplicated, and when each
    /// copy arrives.
    fn send(&mut self, from: Endpoint, to: Endpoint, packet: Packet, cause: Option<EventId>) {
        let packet = Arc::new(packet);
        let message = self.network.next_message();
        let envelope = Envelope { message, from, to, packet: packet.clone() };
        let cause = self.record(cause, EventKind::Sent(envelope.clone()));
        match self.network.channel.send(from, to, self.schedule.now, &mut self.network.rng) {
            Fate::Dropped(reason) => {
                self.record(Some(cause), EventKind::Dropped(envelope, reason));
            }
            Fate::Arrives { first, again } => {
                self.put_in_flight(envelope.clone(), first, cause);
                if let Some(again) = again {
                    let copy = Envelope { message: self.network.next_message(), ..envelope };
                    let cause = self.record(Some(cause), EventKind::Duplicated(copy.clone()));
                    self.put_in_flight(copy, again, cause);
                }
            }
        }
    }

    /// Keeps a message until its arrival, and schedules that.
    fn put_in_flight(&mut self, envelope: Envelope, arrival: Arrival, cause: EventId) {
        let Arrival { at: arrives_at, corrupted } = arrival;
        assert!(arrives_at.since(self.schedule.now) > Span::ZERO, "every message takes time");
        let Envelope { message, from, to, packet } = envelope;
        let flight =
            Flight { from, to, packet, sent_at: self.schedule.now, arrives_at, corrupted, cause };
        self.network.in_flight.insert(message, flight);
        self.schedule.push(arrives_at, Due::Arrival(message));
    }

    /// Adds an event to the outbox, and returns its id for use as a cause.
    pub(super) fn record(&mut self, cause: Option<EventId>, kind: EventKind) -> EventId {
        self.last_event.0 += 1;
        let id = self.last_event;
        assert!(cause.is_none_or(|cause| cause < id), "a cause comes before what it causes");
        self.outbox.events.push(Event { id, at: self.schedule.now, cause, kind });
        id
    }

    /// Returns the time on a server's own clock.
    pub(crate) fn local(&self, id: ServerId) -> Time {
        self.nodes[&id].clock.local(self.schedule.now)
    }

    /// Returns the machine of a server that is known to exist.
    pub(super) fn machine(&mut self, id: ServerId) -> &mut Node {
        self.nodes.get_mut(&id).expect("only servers of the cluster have inputs")
    }

    /// Returns a server that is known to be up.
    pub(crate) fn running_server_mut(&mut self, id: ServerId) -> &mut Server {
        self.machine(id).server_mut().expect("only a server that is up has inputs")
    }

    pub(super) fn client_node(&mut self, id: ClientId) -> &mut ClientNode {
        self.clients.get_mut(&id).expect("only clients of the bank have inputs")
    }
}
