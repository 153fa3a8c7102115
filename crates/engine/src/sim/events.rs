//! How the world advances: it carries out what is due, and schedules what follows from it.

use super::World;
use super::network::Flight;
use super::node::{Down, Node};
use super::schedule::{Due, Entry};
use super::world::ClientNode;
use crate::bank::{Request, Transaction};
use crate::base::{ClientId, Endpoint, ServerId, Span, Time};
use crate::channel::{Arrival, DropReason, Fate};
use crate::disk::{DiskError, Write, record};
use crate::server::{Output, Packet, Server};
use crate::trace::{DiskRecord, Envelope, Event, EventId, EventKind, MessageId, StopReason};
use std::sync::Arc;

impl World {
    /// Carries out the next thing that is due, and moves the clock there. False if nothing is left
    /// to happen.
    ///
    /// Not every step has an event: a server may be woken and do nothing.
    pub fn step(&mut self) -> bool {
        self.step_by(Time(u64::MAX))
    }

    /// Carries out everything that is due up to `time`, and sets the clock to it.
    pub fn run_until(&mut self, time: Time) {
        while self.step_by(time) {}
        self.set_clock(time);
    }

    /// Advances the clock to a time before which nothing is due.
    pub(super) fn set_clock(&mut self, time: Time) {
        assert!(
            self.next_due().is_none_or(|due| due >= time || time <= self.schedule.now),
            "what is due must happen first"
        );
        self.schedule.now = self.schedule.now.max(time);
    }

    /// Like [`World::step`], but only if the next thing is due at or before `limit`.
    pub fn step_by(&mut self, limit: Time) -> bool {
        let (waits, next) = self.next_entry();
        if next.is_none_or(|next| next.at > limit) {
            return false;
        }
        let Entry { at, due, .. } = self.take_next(waits);
        self.schedule.now = self.schedule.now.max(at);
        self.schedule.steps += 1;
        self.happen(due);
        self.pursue_repairs();
        true
    }

    /// When the next thing is due.
    pub fn next_due(&mut self) -> Option<Time> {
        // What was due while its server was paused happens now.
        self.next_entry().1.map(|next| next.at.max(self.schedule.now))
    }

    /// If a sync ends next: whose it is, and the writes that will be durable then.
    pub fn next_sync(&mut self) -> Option<(ServerId, Vec<Write>)> {
        match self.next_entry().1?.due {
            Due::Sync(server, _) => Some((server, self.nodes[&server].syncing())),
            _ => None,
        }
    }

    fn happen(&mut self, due: Due) {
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

    fn arrive(&mut self, message: MessageId) {
        let flight = self.network.in_flight.remove(&message).expect("a live arrival is in flight");
        if let Some(reason) = self.why_dropped(&flight) {
            self.network.channel.discard(reason);
            let Flight { from, to, packet, cause, .. } = flight;
            let passage = Envelope { message, from, to, packet };
            self.record(Some(cause), EventKind::Dropped(passage, reason));
            return;
        }
        let Flight { from, to, packet, cause, .. } = flight;
        self.network.channel.arrive(from, to).expect("the link was just seen to be whole");
        let mut passage = Envelope { message, from, to, packet };
        let cause = self.tamper(&mut passage, cause);
        let packet = passage.packet.clone();
        let cause = self.record(Some(cause), EventKind::Arrived(passage));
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
                let node = self.client_node(client);
                node.client.receive(server, *reply, now);
                node.keep(reply.id, receipt.as_ref());
                self.after_client(client, Some(cause));
            }
        }
    }

    /// Why a message does not arrive, in the order of precedence that [`DropReason`] documents.
    fn why_dropped(&self, flight: &Flight) -> Option<DropReason> {
        if let Err(reason) = self.network.channel.passes(flight.from, flight.to) {
            return Some(reason);
        }
        if let Endpoint::Server(server) = flight.to {
            let node = &self.nodes[&server];
            if node.server().is_none() {
                return Some(DropReason::TargetDown);
            }
            // A message for which there is room waits, and is not due.
            if node.is_paused() {
                return Some(DropReason::Backlog);
            }
        }
        flight.corrupted.then_some(DropReason::Corrupted)
    }

    fn wake_server(&mut self, id: ServerId) {
        let local = self.local(id);
        let node = self.machine(id);
        node.wake = None;
        node.wake(local);
        let output = node.take_output(local);
        let cause =
            (!output.is_empty()).then(|| self.record(None, EventKind::Timer(Endpoint::Server(id))));
        self.carry_out(id, output, cause);
    }

    fn wake_client(&mut self, id: ClientId) {
        let now = self.schedule.now;
        let node = self.client_node(id);
        node.wake = None;
        node.client.wake(now);
        self.after_client(id, None);
    }

    fn finish_sync(&mut self, id: ServerId) {
        let node = self.nodes.get_mut(&id).expect("only servers of the cluster have disks");
        let writes = node.syncing();
        let covered = node.syncing.take().expect("a sync that ends was under way");
        let kept = |count: usize| writes.iter().take(count).map(DiskRecord::of).collect();
        if let Err(error) = node.disk.sync_first(writes.len()) {
            let cause = node.batches.front().and_then(|batch| batch.cause);
            if error.done > 0 {
                self.record(cause, EventKind::Persisted(id, kept(error.done)));
            }
            let key = match error.error {
                DiskError::Full { key } => key,
                DiskError::Blocked { why } => why,
            };
            return self.stop(id, StopReason::DiskFull { key }, None);
        }
        let last =
            node.batches.drain(..covered.batches).next_back().expect("a sync covers some batch");
        let cause = self.record(last.cause, EventKind::Persisted(id, kept(writes.len())));
        let now = self.local(id);
        self.up(id).synced(last.ticket, now);
        self.after_server(id, Some(cause));
    }

    /// Stops a server that cannot go on. Its writes that are not durable are lost.
    pub(super) fn stop(&mut self, id: ServerId, why: StopReason, cause: Option<EventId>) {
        let node = self.nodes.get_mut(&id).expect("only servers of the cluster stop");
        node.disk.lose_power(0);
        node.end_life(Down::Stopped(why.clone()));
        self.release_waiting(id);
        self.record(cause, EventKind::Stopped(id, why));
    }

    /// Carries out what a server wants after an input.
    pub(super) fn after_server(&mut self, id: ServerId, cause: Option<EventId>) {
        let now = self.local(id);
        let output = self.machine(id).take_output(now);
        self.carry_out(id, output, cause);
    }

    fn carry_out(&mut self, id: ServerId, output: Output, cause: Option<EventId>) {
        let cause = self.dispatch(id, output, cause);
        self.pursue_members(id, cause);
    }

    /// Records, stages and sends a server's output. Returns the cause of what follows from it.
    pub(super) fn dispatch(
        &mut self,
        id: ServerId,
        output: Output,
        cause: Option<EventId>,
    ) -> Option<EventId> {
        let mut cause = cause;
        for fact in output.facts {
            let event = self.record(cause, EventKind::Server(id, fact));
            cause = cause.or(Some(event));
        }
        let node = self.nodes.get_mut(&id).expect("only servers of the cluster have outputs");
        output.batches.into_iter().for_each(|batch| node.stage(batch, cause));
        for (to, packet) in output.sends {
            self.send(Endpoint::Server(id), to, packet, cause);
        }
        self.stop_if_done(id, cause);
        self.arrange(id);
        cause
    }

    /// Schedules the server's next wake-up and the end of its next sync.
    fn arrange(&mut self, id: ServerId) {
        let (now, disk_sync) = (self.schedule.now, self.disk_sync(id));
        let node = self.nodes.get_mut(&id).expect("only servers of the cluster are woken");
        if let Some(sync) = node.begin_sync() {
            self.schedule.push(now + disk_sync, Due::Sync(id, sync));
        }
        let Some(wanted) = node.next_wake() else { return };
        let wanted = node.clock.world(wanted).max(now);
        if node.wake.is_none_or(|wake| wanted < wake.at) {
            node.wake = Some(self.schedule.push_wake(wanted, Endpoint::Server(id)));
        }
    }

    /// Carries out what a client wants after an input.
    pub(super) fn after_client(&mut self, id: ClientId, cause: Option<EventId>) {
        let node = self.client_node(id);
        let output = node.client.take_output();
        // The client saves first: it must not use a number that is not saved.
        if let Some(saved) = output.save {
            node.record = record::write(&saved).into();
            self.outbox.unsaved.insert(id);
        }
        let mut cause = cause;
        for event in output.events {
            let event = self.record(cause, EventKind::Client(id, event));
            cause = cause.or(Some(event));
        }
        for (to, request) in output.sends {
            let packet = Packet::Request(self.signed(request));
            self.send(Endpoint::Client(id), Endpoint::Server(to), packet, cause);
        }
        let now = self.schedule.now;
        let node = self.client_node(id);
        let Some(wanted) = node.client.next_wake().map(|wanted| wanted.max(now)) else { return };
        if node.wake.is_none_or(|wake| wanted < wake.at) {
            let wake = self.schedule.push_wake(wanted, Endpoint::Client(id));
            self.client_node(id).wake = Some(wake);
        }
    }

    /// The request as it leaves its client, who signs transfers if that is the rule.
    fn signed(&self, request: Request) -> Request {
        let (keys, transfer) = (&self.origin.setup.keys, Transaction::from_request(&request));
        let signature = keys.as_ref().zip(transfer).map(|(keys, transfer)| {
            keys.signer(Endpoint::Client(request.id.client)).sign(&transfer.text())
        });
        Request { signature, ..request }
    }

    fn send(&mut self, from: Endpoint, to: Endpoint, packet: Packet, cause: Option<EventId>) {
        let packet = Arc::new(packet);
        let message = self.network.next_message();
        let passage = Envelope { message, from, to, packet: packet.clone() };
        let cause = self.record(cause, EventKind::Sent(passage.clone()));
        match self.network.channel.send(from, to, self.schedule.now, &mut self.network.rng) {
            Fate::Dropped(reason) => {
                self.record(Some(cause), EventKind::Dropped(passage, reason));
            }
            Fate::Arrives { first, again } => {
                self.take_off(passage.clone(), first, cause);
                if let Some(again) = again {
                    let copy = Envelope { message: self.network.next_message(), ..passage };
                    let cause = self.record(Some(cause), EventKind::Duplicated(copy.clone()));
                    self.take_off(copy, again, cause);
                }
            }
        }
    }

    fn take_off(&mut self, passage: Envelope, arrival: Arrival, cause: EventId) {
        let Arrival { at: arrives_at, corrupted } = arrival;
        assert!(arrives_at.since(self.schedule.now) > Span::ZERO, "every message takes time");
        let Envelope { message, from, to, packet } = passage;
        let flight =
            Flight { from, to, packet, sent_at: self.schedule.now, arrives_at, corrupted, cause };
        self.network.in_flight.insert(message, flight);
        self.schedule.push(arrives_at, Due::Arrival(message));
    }

    pub(super) fn record(&mut self, cause: Option<EventId>, what: EventKind) -> EventId {
        self.last_event.0 += 1;
        let id = self.last_event;
        assert!(cause.is_none_or(|cause| cause < id), "a cause comes before what it causes");
        self.outbox.events.push(Event { id, at: self.schedule.now, cause, what });
        id
    }

    /// The time on a server's own clock.
    pub(super) fn local(&self, id: ServerId) -> Time {
        self.nodes[&id].clock.local(self.schedule.now)
    }

    pub(super) fn machine(&mut self, id: ServerId) -> &mut Node {
        self.nodes.get_mut(&id).expect("only servers of the cluster have inputs")
    }

    /// A server that is known to be up.
    pub(super) fn up(&mut self, id: ServerId) -> &mut Server {
        self.machine(id).server_mut().expect("only a server that is up has inputs")
    }

    pub(super) fn client_node(&mut self, id: ClientId) -> &mut ClientNode {
        self.clients.get_mut(&id).expect("only clients of the bank have inputs")
    }
}
