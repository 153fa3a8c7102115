//! Collects the read-index messages that a follower and its leader exchanged for one balance check.
//!
//! Before a follower answers a balance check, it asks its leader for a read index (dissertation
//! §6.4). These messages carry the follower's own number for the read, and no event links that
//! number to the client's request. The link is the moment at which the follower first sent the
//! message. If it sent several at that moment, the exchange holds them all, and tells only what is
//! true of each.

use crate::context::{ExplainContext, input_of, reported};
use crate::disk_wait;
use crate::reply::raft_message;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::server::Fact;
use raftbank_raft::{Message, ReadId, ReadIndex};
use raftbank_sim::trace::{Event, EventId, EventKind};

/// The sendings and arrivals of a read's messages, oldest first.
pub(super) struct Exchange<'a> {
    /// The requests that may belong to the read; one of them does. Empty if the follower has sent
    /// none yet.
    requests: Vec<ReadIndex>,
    steps: Vec<(Step, ReadIndex, &'a Event)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    RequestSent,
    RequestArrived,
    ReplySent,
    ReplyArrived,
}

/// The leader's *turn*: the time from a request's arrival there until the reply.
#[derive(Clone, Copy)]
pub(super) struct Turn<'a> {
    pub request: ReadIndex,
    pub arrival: &'a Event,
    /// The sending of the reply.
    pub replied: Option<&'a Event>,
}

impl<'a> Exchange<'a> {
    /// Collects the messages for a known request.
    pub(super) fn of_request(
        context: &ExplainContext<'a>,
        follower: ServerId,
        request: ReadIndex,
    ) -> Self {
        Self::collect(follower, vec![request], context.trace.iter())
    }

    /// Collects the messages before `until` for the read that a follower started in an event.
    /// Returns `None` if the trace cannot tell which they are.
    pub(super) fn of_read(
        context: &ExplainContext<'a>,
        follower: ServerId,
        started: &'a Event,
        until: EventId,
    ) -> Option<Self> {
        let requests = first_requests(context, follower, started)?;
        // After a change of its role or term, the follower ignores the reply.
        let later = context.trace.after(started.id);
        let events = later.take_while(|event| event.id < until && !aborts_reads(event, follower));
        Some(Self::collect(follower, requests, events))
    }

    fn collect(
        follower: ServerId,
        requests: Vec<ReadIndex>,
        events: impl Iterator<Item = &'a Event>,
    ) -> Self {
        let steps = events.filter_map(|event| {
            let (step, request) = step_of(event, follower)?;
            requests.contains(&request).then_some((step, request, event))
        });
        let steps = steps.collect();
        Self { requests, steps }
    }

    /// Keeps only the messages of this read.
    pub(super) fn narrow(&mut self, read: ReadId) {
        self.requests.retain(|request| request.id == read);
        self.steps.retain(|(_, request, _)| request.id == read);
    }

    /// Whether the messages are known to belong to one read.
    pub(super) fn is_unambiguous(&self) -> bool {
        self.requests.len() <= 1
    }

    pub(super) fn newest(&self, wanted: Step) -> Option<&'a Event> {
        self.steps.iter().rev().find(|(step, ..)| *step == wanted).map(|(.., event)| *event)
    }

    /// Returns the sending of the newest message in either direction.
    pub(super) fn newest_sent(&self) -> Option<&'a Event> {
        let sent = [self.newest(Step::RequestSent), self.newest(Step::ReplySent)];
        sent.into_iter().flatten().max_by_key(|event| event.id)
    }

    /// Whether a read index has reached the follower; `None` if the trace cannot tell.
    pub(super) fn is_confirmed(&self) -> Option<bool> {
        match self.confirmations().count() {
            0 => Some(false),
            confirmed => (confirmed == self.requests.len()).then_some(true),
        }
    }

    /// Returns the latest of the replies' arrivals. Whichever request was the read's own, a
    /// confirmed read had its read index by then.
    pub(super) fn confirmation(&self) -> Option<&'a Event> {
        self.confirmations().max_by_key(|event| event.id)
    }

    /// Iterates over the first reply that arrived for each request.
    fn confirmations(&self) -> impl Iterator<Item = &'a Event> {
        self.requests.iter().filter_map(move |wanted| {
            let mut steps = self.steps.iter();
            let first =
                steps.find(|(step, request, _)| *step == Step::ReplyArrived && request == wanted);
            first.map(|(.., event)| *event)
        })
    }

    /// Returns the leader's latest turn, up to and including the event `last`.
    pub(super) fn turn(&self, last: EventId) -> Option<Turn<'a>> {
        let mut turn: Option<Turn<'a>> = None;
        for &(step, request, event) in self.steps.iter().filter(|(.., event)| event.id <= last) {
            // The leader ignores a request that it is already confirming.
            let is_idle = turn.is_none_or(|turn| turn.replied.is_some());
            match step {
                Step::RequestArrived if is_idle => {
                    turn = Some(Turn { request, arrival: event, replied: None });
                }
                Step::ReplySent => turn = turn.map(|turn| Turn { replied: Some(event), ..turn }),
                _ => {}
            }
        }
        turn
    }
}

/// Whether an event changes a server's role or term in a way that aborts its unconfirmed reads.
pub(super) fn aborts_reads(event: &Event, server: ServerId) -> bool {
    let Some(fact) = reported(event, server) else { return false };
    matches!(
        fact,
        Fact::BecameFollower(..) | Fact::BecamePreCandidate(_) | Fact::BecameCandidate(_)
    )
}

/// Lists the requests that a follower sent when it first asked for a read's index: at once, or with
/// the sync that it was waiting for. Returns `None` if the trace shows none at that moment.
fn first_requests<'a>(
    context: &ExplainContext<'a>,
    follower: ServerId,
    started: &'a Event,
) -> Option<Vec<ReadIndex>> {
    let is_sync = |event: &&Event| matches!(event.kind, EventKind::Persisted(..));
    let release = match disk_wait::starting_at(context, follower, started) {
        None => context.event(input_of(started))?,
        Some(wait) => match wait.until.filter(is_sync) {
            Some(sync) => sync,
            None => return Some(Vec::new()),
        },
    };
    let sent = context.caused_by(release).filter_map(|event| match step_of(event, follower)? {
        (Step::RequestSent, request) => Some(request),
        _ => None,
    });
    let requests: Vec<ReadIndex> = sent.collect();
    (!requests.is_empty()).then_some(requests)
}

/// If an event sends or delivers a read-index message of this follower, returns the step and the
/// request that it belongs to.
fn step_of(event: &Event, follower: ServerId) -> Option<(Step, ReadIndex)> {
    let (envelope, of_request, of_reply) = match &event.kind {
        EventKind::Sent(envelope) => (envelope, Step::RequestSent, Step::ReplySent),
        EventKind::Arrived(envelope) => (envelope, Step::RequestArrived, Step::ReplyArrived),
        _ => return None,
    };
    let follower = Endpoint::Server(follower);
    match raft_message(envelope)? {
        Message::ReadIndex(request) if envelope.from == follower => Some((of_request, *request)),
        Message::ReadIndexReply(reply) if envelope.to == follower => {
            let request =
                ReadIndex { term: reply.term, id: reply.id, incarnation: reply.incarnation };
            Some((of_reply, request))
        }
        _ => None,
    }
}
