//! Collects the trace events about one client request, and divides its path into timed legs.
//!
//! A transfer's legs are the client (failed attempts), the channel, the leader's queue (`mempool`),
//! mining, replication and the reply. They follow the attempt that succeeded, which is found by
//! tracing causes backwards.

use super::context::{ExplainContext, has_block, reported};
use super::tracked_message::TrackedMessage;
use super::{Leg, holds_request, read};
use crate::LegKind;
use raftbank_bank::bank::{Operation, Outcome, Request, RequestId};
use raftbank_bank::base::{Endpoint, Index, ServerId, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::client;
use raftbank_bank::server::{Fact, Packet, Server};
use raftbank_sim::trace::{Envelope, Event, EventId, EventKind};
use raftbank_text::{count, list};

/// The maximum number of hops to trace back. No request is relayed more often.
const MAX_HOPS: usize = 8;

/// All events about one request that the trace still has, oldest first.
pub(crate) struct RequestHistory<'a> {
    pub(super) context: ExplainContext<'a>,
    pub(super) id: RequestId,
    pub events: Vec<&'a Event>,
}

/// The route by which a request reached the server that handled it.
struct Origin<'a> {
    /// The event in which the client sent it.
    sent: &'a Event,
    /// The servers that relayed it, in order.
    through: Vec<ServerId>,
    /// The waits at relays that knew no leader: server, first event and last event.
    held: Vec<(ServerId, &'a Event, &'a Event)>,
    /// A sentence suffix that names the `delay` actions with which the user held a message back.
    held_back: String,
}

impl<'a> RequestHistory<'a> {
    pub(crate) fn of(context: &ExplainContext<'a>, id: RequestId) -> Self {
        Self::since(context, id, Time::ZERO)
    }

    /// Like [`Self::of`], but skips the events before a time.
    pub(crate) fn since(context: &ExplainContext<'a>, id: RequestId, time: Time) -> Self {
        let is_own = |event: &&Event| match &event.kind {
            EventKind::Server(_, Fact::Mined { block, .. } | Fact::Applied { block, .. }) => {
                holds_request(context.world, block, id)
            }
            _ => is_about(event, id),
        };
        let events = context.trace.since(time).filter(is_own).collect();
        Self { context: *context, id, events }
    }

    /// Returns the request's latest matching event, optionally one before the event `before`.
    pub(crate) fn newest(
        &self,
        before: Option<EventId>,
        is_match: impl Fn(&EventKind) -> bool,
    ) -> Option<&'a Event> {
        let limit = before.unwrap_or(EventId(u64::MAX));
        self.events.iter().rev().copied().find(|event| event.id < limit && is_match(&event.kind))
    }

    /// Iterates over the client's attempts to send the request, newest first.
    pub(crate) fn attempts(&self) -> impl Iterator<Item = TrackedMessage<'a>> {
        let from_client = |event: &&&Event| {
            matches!(&event.kind, EventKind::Sent(Envelope { from: Endpoint::Client(_), .. }))
        };
        let context = self.context;
        self.events.iter().rev().filter(from_client).filter_map(move |event| context.track(event))
    }

    /// Iterates over the replies to the request, newest first.
    pub(crate) fn replies(&self) -> impl Iterator<Item = TrackedMessage<'a>> {
        let is_reply = |event: &&&Event| match &event.kind {
            EventKind::Sent(envelope) => matches!(&*envelope.packet, Packet::Reply(..)),
            _ => false,
        };
        let context = self.context;
        self.events.iter().rev().filter(is_reply).filter_map(move |event| context.track(event))
    }

    pub(crate) fn submitted(&self) -> Option<&'a Event> {
        self.events.iter().copied().find(|event| {
            matches!(&event.kind, EventKind::Client(_, client::Event::Submitted { .. }))
        })
    }

    pub(crate) fn answered(&self) -> Option<&'a Event> {
        self.newest(None, |kind| {
            matches!(kind, EventKind::Client(_, client::Event::Answered { .. }))
        })
    }

    /// Returns the sending of the reply that the client accepted.
    pub(crate) fn accepted_reply(&self) -> Option<&'a Event> {
        self.context.send_event(self.context.cause(self.answered()?)?)
    }

    /// Returns the newest reply other than "busy" that a server produced before the client had its
    /// answer.
    fn replied(&self) -> Option<&'a Event> {
        self.newest(self.answered().map(|event| event.id), |kind| {
            matches!(kind, EventKind::Server(_, Fact::Replied(reply)) if reply.verdict.is_final())
        })
    }

    /// Returns the first application of a block that contains the request.
    pub(crate) fn applied(&self) -> Option<(&'a Event, &'a Block)> {
        self.events.iter().find_map(|event| match &event.kind {
            EventKind::Server(_, Fact::Applied { block, .. }) => Some((*event, block)),
            _ => None,
        })
    }

    /// Returns the mining of the request's block: the block that was applied, or else the latest.
    pub(crate) fn mined(&self) -> Option<(&'a Event, ServerId, &'a Block)> {
        let applied = self.applied().map(|(_, block)| block.hash());
        self.events.iter().rev().find_map(|event| match &event.kind {
            EventKind::Server(who, Fact::Mined { block, .. })
                if applied.is_none_or(|hash| hash == block.hash()) =>
            {
                Some((*event, *who, block))
            }
            _ => None,
        })
    }

    /// Returns the legs of the request's path, with their durations.
    pub(crate) fn legs(&self, operation: &Operation) -> Vec<Leg> {
        let mut legs = match operation {
            Operation::Transfer { .. } => self.transfer_legs(),
            Operation::Balance => read::legs(self),
        };
        legs.retain(|leg| !leg.under_way || self.is_still_in(leg));
        legs
    }

    /// Whether the request is still in an unfinished leg. A crash can end a leg without any event.
    fn is_still_in(&self, leg: &Leg) -> bool {
        let context = &self.context;
        let id = self.id;
        let began = leg.moments.first().and_then(|began| context.event(*began));
        let server = began.and_then(|event| context.server(event.kind.server()?));
        let queues = |server: &Server| server.mempool().iter().any(|request| request.id == id);
        match leg.kind {
            LegKind::Mempool => server.is_some_and(queues),
            LegKind::Replication => self.mined().is_some_and(|(_, _, block)| {
                context.up().any(|server| has_block(server, block))
                    || context.world.nodes().any(|(id, _)| context.has_saved(id, block))
            }),
            _ => true,
        }
    }

    /// Returns a transfer's legs, up to the one that it is still in.
    fn transfer_legs(&self) -> Vec<Leg> {
        let mut legs = Vec::new();

        // Find the event in which the miner, or else any server, took the request into its queue.
        let mined = self.mined();
        let at = mined.map(|(event, who, _)| (who, event.id));
        let taken = match at {
            Some((who, before)) => self.newest(Some(before), |kind| takes(kind, Some(who))),
            None => self.newest(None, |kind| takes(kind, None)),
        };
        // A server answers an invalid or already executed request at once, without queueing it.
        if let (None, None, Some(replied)) = (taken, mined, self.replied()) {
            self.add_inbound_legs(Some(replied), &mut legs);
            self.add_reply_leg(replied, &mut legs);
            return legs;
        }

        // Each leg starts where the previous one ended. One without an end is the last.
        self.add_inbound_legs(taken, &mut legs);
        let Some(taken) = taken else { return legs };
        let Some(who) = taken.kind.server() else { return legs };
        let until = mined.map(|(event, ..)| event);
        let height = mined.map(|(_, _, block)| block.height());
        let began = self.mining_began(who, taken, height, until);
        legs.push(self.leg(LegKind::Mempool, taken, began, format!("in the queue of {who}")));
        let Some(began) = began else { return legs };
        legs.push(self.leg(LegKind::Mining, began, until, format!("{who} mines its block")));
        let Some((mined, _, block)) = mined else { return legs };
        let applied = self.applied().map(|(event, _)| event);
        let text = format!("block {} is replicated to a majority", block.height());
        legs.push(self.leg(LegKind::Replication, mined, applied, text));
        let Some(applied) = applied else { return legs };
        self.add_reply_leg(applied, &mut legs);
        legs
    }

    /// Adds the legs from the client to an arrival of the request at a server.
    pub(crate) fn add_legs_to(&self, arrival: &'a Event, legs: &mut Vec<Leg>) {
        if let Some(origin) = self.origin(arrival) {
            self.add_origin_legs(origin, arrival, legs);
        }
    }

    /// Adds the legs from the client to the server that accepted the request.
    pub(crate) fn add_inbound_legs(&self, taken: Option<&'a Event>, legs: &mut Vec<Leg>) {
        if let Some(taken) = taken {
            if let Some(origin) = self.context.cause(taken).and_then(|cause| self.origin(cause)) {
                self.add_origin_legs(origin, taken, legs);
            }
        } else if let Some(submitted) = self.submitted() {
            let attempts = count(self.attempts().count(), "attempt");
            let kind = if self.is_in_flight() { LegKind::Channel } else { LegKind::Client };
            legs.push(self.leg(kind, submitted, None, attempts));
        }
    }

    /// Adds the legs of the attempt that a server accepted in the event `taken`.
    fn add_origin_legs(&self, origin: Origin<'a>, taken: &'a Event, legs: &mut Vec<Leg>) {
        self.waiting_at_client(origin.sent, legs);
        let text = match origin.through.as_slice() {
            [] => "to the server".to_owned(),
            relays => format!("through {}", list(relays)),
        } + &origin.held_back;
        legs.push(self.leg(LegKind::Channel, origin.sent, Some(taken), text));
        for (server, from, to) in origin.held {
            let text = format!("{server} knew no leader; part of the time above");
            legs.push(self.leg(LegKind::Held, from, Some(to), text));
        }
    }

    /// Whether a copy of the request may still reach a server.
    fn is_in_flight(&self) -> bool {
        self.context.world.in_flight().any(|(_, flight)| carries(&flight.packet, self.id))
    }

    /// Adds a leg for the failed attempts before the one in `sent`, if there were any.
    fn waiting_at_client(&self, sent: &'a Event, legs: &mut Vec<Leg>) {
        let Some(submitted) = self.submitted().filter(|submitted| submitted.at < sent.at) else {
            return;
        };
        let before: Vec<TrackedMessage<'a>> =
            self.attempts().filter(|tracked| tracked.sent.id < sent.id).collect();
        let why = before.first().map(|newest| self.failure(newest, sent));
        let why = why.map_or(String::new(), |failure| format!(": {}", failure.text));
        let text = match before.len() {
            1 => format!("the first attempt failed{why}"),
            several => format!("{several} attempts failed{why}"),
        };
        legs.push(self.leg(LegKind::Client, submitted, Some(sent), text));
    }

    /// Adds the leg from a server back to the client.
    pub(crate) fn add_reply_leg(&self, from: &'a Event, legs: &mut Vec<Leg>) {
        let answered = self.answered();
        let text = match self.replies().count() {
            0 | 1 => "back to the client".to_owned(),
            several => format!("back to the client, in {several} replies"),
        } + &self.held_back(answered.and_then(|event| self.context.cause(event)));
        legs.push(self.leg(LegKind::Reply, from, answered, text));
    }

    /// Returns the event that started the mining of the request's block.
    fn mining_began(
        &self,
        who: ServerId,
        taken: &Event,
        height: Option<Index>,
        until: Option<&Event>,
    ) -> Option<&'a Event> {
        let height = height.or_else(|| mining_height(self.context.server(who)?, self.id))?;
        let limit = until.map_or(EventId(u64::MAX), |event| event.id);
        let mut since_then = self.context.before(limit).take_while(|event| event.id > taken.id);
        since_then.find(|event| match reported(event, who) {
            Some(Fact::MiningBegan { height: at, .. }) => *at == height,
            _ => false,
        })
    }

    /// Traces the request back from its arrival at a server to the client.
    fn origin(&self, mut arrival: &'a Event) -> Option<Origin<'a>> {
        let mut origin = Origin {
            sent: arrival,
            through: Vec::new(),
            held: Vec::new(),
            held_back: String::new(),
        };
        for _ in 0..MAX_HOPS {
            if !matches!(arrival.kind, EventKind::Arrived(_)) || !is_about(arrival, self.id) {
                return None;
            }
            // Go back one hop. A sender that is not a server is the client, where the route begins.
            origin.sent = self.context.send_event(arrival)?;
            origin.held_back += &self.held_back(Some(arrival));
            let Endpoint::Server(relay) = origin.sent.kind.envelope()?.from else {
                origin.through.reverse();
                return Some(origin);
            };

            // Otherwise find how the request reached the relay, and whether it had to wait there.
            origin.through.push(relay);
            arrival = self.newest(Some(origin.sent.id), |kind| match kind {
                EventKind::Arrived(envelope) => envelope.to == Endpoint::Server(relay),
                _ => false,
            })?;
            let held = self.newest(Some(origin.sent.id), |kind| match kind {
                EventKind::Server(who, Fact::Held(_)) => *who == relay,
                _ => false,
            });
            if let Some(held) = held.filter(|held| held.id > arrival.id) {
                origin.held.push((relay, held, origin.sent));
            }
        }
        None
    }

    /// Returns a sentence suffix that names the user's `delay` actions on a message, if any.
    fn held_back(&self, arrival: Option<&Event>) -> String {
        let envelope = arrival.and_then(|event| event.kind.envelope());
        let delays = envelope.map_or_default(|envelope| self.context.delays(envelope.message));
        delays.iter().map(|delay| format!(", delayed by `{}`", delay.action)).collect()
    }

    /// Builds the leg between two events. Without `to`, it is still under way.
    pub(crate) fn leg(&self, kind: LegKind, from: &Event, to: Option<&Event>, text: String) -> Leg {
        let end = to.map_or(self.context.now(), |event| event.at);
        // A skipped leg would end before it begins.
        let took = end.since(from.at.min(end));
        let moments = [Some(from.id), to.map(|event| event.id)].into_iter().flatten().collect();
        Leg { kind, took, under_way: to.is_none(), text, moments }
    }
}

/// Whether a server (`who`, if given) accepts the request in this event.
pub(crate) fn takes(kind: &EventKind, who: Option<ServerId>) -> bool {
    match kind {
        EventKind::Server(server, Fact::Queued(_) | Fact::Held(_)) => {
            who.is_none_or(|who| who == *server)
        }
        _ => false,
    }
}

/// Whether an event is about a request, or about mining or applying a block that contains it.
pub fn is_about(event: &Event, id: RequestId) -> bool {
    match &event.kind {
        EventKind::Client(_, report) => match report {
            client::Event::Submitted { request, .. } => request.id == id,
            client::Event::Resent { id: subject, .. }
            | client::Event::Busy { id: subject, .. }
            | client::Event::Answered { id: subject, .. }
            | client::Event::Ignored { id: subject, .. } => *subject == id,
        },
        EventKind::Server(_, fact) => match fact {
            Fact::Queued(request) => request.id == id,
            Fact::Relayed(subject, _) | Fact::Held(subject) => *subject == id,
            Fact::Replied(reply) => reply.id == id,
            Fact::Mined { block, .. } | Fact::Applied { block, .. } => holds(block, id),
            _ => false,
        },
        other => other.envelope().is_some_and(|envelope| match &*envelope.packet {
            Packet::Request(request) | Packet::Relay { request, .. } => request.id == id,
            Packet::Reply(reply, _) => reply.id == id,
            Packet::Raft(..) => false,
        }),
    }
}

/// Returns the request in a client's packet or in a server's relay of it.
pub(crate) fn request_in(packet: &Packet) -> Option<&Request> {
    match packet {
        Packet::Request(request) | Packet::Relay { request, .. } => Some(request),
        Packet::Raft(..) | Packet::Reply(..) => None,
    }
}

/// True if a packet takes this request to a server.
pub(crate) fn carries(packet: &Packet, id: RequestId) -> bool {
    request_in(packet).is_some_and(|request| request.id == id)
}

/// Returns the index of the block that a server is mining, if that block contains the request.
pub(crate) fn mining_height(server: &Server, id: RequestId) -> Option<Index> {
    let mining = server.mining()?;
    let mut payments = mining.candidate().body().transactions.iter();
    payments.any(|payment| payment.id == id).then(|| mining.height())
}

/// Returns the outcome that a block records for a request.
pub(crate) fn outcome_in(block: &Block, id: RequestId) -> Option<Outcome> {
    block.receipts().find(|(transaction, _)| transaction.id == id).map(|(_, outcome)| outcome)
}

/// True if a block contains a payment with this id.
pub fn holds(block: &Block, id: RequestId) -> bool {
    block.body().transactions.iter().any(|transaction| transaction.id == id)
}
