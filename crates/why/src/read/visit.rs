//! Reconstructs one visit of a balance check to a server: when its read started, and how it ended.
//!
//! A server that knows a leader starts a *read* for a balance check, which that leader must confirm
//! (dissertation §6.4). A server reports neither the start of a read nor its loss. Both follow from
//! the server's rules and from the events that it does report. A read ends with the first of these:
//! the reply, a crash, the timeout, or a change of role or term before the read is confirmed. A
//! copy of the request that arrives meanwhile is ignored.

use super::exchange::{Exchange, aborts_reads};
use super::timeout;
use crate::context::{ExplainContext, goes_down, input_of, reported};
use crate::disk_wait;
use crate::facts::{ReadLoss, RoleChange};
use crate::past::PastState;
use crate::reply::{raft_message, shows_empty_queue};
use crate::request_history::RequestHistory;
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::{AppendOutcome, Message, ReadId};
use raftbank_sim::trace::{Event, EventId, EventKind};

/// An id after that of every event.
pub(super) const NEVER: EventId = EventId(u64::MAX);

/// The stay of a balance check at one server.
#[derive(Clone, Copy)]
pub(super) struct Visit<'a> {
    pub server: ServerId,
    /// The arrival that began it.
    pub arrival: &'a Event,
    /// `None` unless the server got as far as starting a read.
    pub read: Option<Read<'a>>,
    pub end: End<'a>,
}

#[derive(Clone, Copy)]
pub(super) struct Read<'a> {
    /// The arrival, or the later event in which the server learned of a leader.
    pub started: &'a Event,
    /// The leader that must confirm the read, which may be the server itself.
    pub leader: ServerId,
}

#[derive(Clone, Copy)]
pub(super) enum End<'a> {
    /// The server still has it, and may answer it.
    Open,
    /// The server replied to it or relayed it in this event.
    Left(&'a Event),
    /// The server will never answer it, and has forgotten it from the event `by` on.
    Lost { loss: ReadLoss<'a>, by: EventId },
}

impl<'a> Visit<'a> {
    /// Returns the visit that an arrival of the request began or fell into; `None` if the trace
    /// cannot tell.
    pub(super) fn including(history: &RequestHistory<'a>, arrival: &Event) -> Option<Self> {
        let server = receiver(arrival)?;
        let events = history.events.iter().copied().take_while(|event| event.id <= arrival.id);
        let mut arrivals = events.filter(|event| receiver(event) == Some(server));
        let first = arrivals.next().filter(|first| has_evidence(history, server, first))?;
        let mut visit = Self::beginning_with(history, server, first)?;
        for again in arrivals {
            if visit.is_over_at(again) {
                visit = Self::beginning_with(history, server, again)?;
            } else if is_held(&history.context, again) {
                // The server has it twice now, as a read and in its queue.
                return None;
            }
        }
        Some(visit)
    }

    /// Whether the server no longer had the balance check just before an event.
    pub(super) fn is_over_at(&self, event: &Event) -> bool {
        match self.end {
            End::Open => false,
            End::Left(left) => left.id < event.id,
            End::Lost { by, .. } => by <= event.id,
        }
    }

    /// Reconstructs the visit that this arrival began.
    fn beginning_with(
        history: &RequestHistory<'a>,
        server: ServerId,
        arrival: &'a Event,
    ) -> Option<Self> {
        let context = &history.context;
        let without_read = |end: End<'a>| Some(Self { server, arrival, read: None, end });

        // A server that is busy or damaged turns it away at once.
        let left = departure(history, server, arrival);
        if let Some(left) = left.filter(|left| left.cause == Some(arrival.id)) {
            return without_read(End::Left(left));
        }

        let read = if is_held(context, arrival) {
            // It stays in the queue until the server learns of a leader or goes down.
            let next = context.trace.after(arrival.id).find(|event| {
                goes_down(&event.kind, server) || learned_leader(event, server).is_some()
            });
            let Some(next) = next else { return without_read(End::Open) };
            let Some(leader) = learned_leader(next, server) else {
                return without_read(End::Lost { loss: ReadLoss::WentDown(next), by: next.id });
            };
            Read { started: next, leader }
        } else {
            // Without a leader, the server would have held it if there had been room.
            let past = PastState::before(context, server, arrival.id);
            let leader = match (past.leader, past.role) {
                (Some((leader, _)), _) => leader,
                // The trace does not show the server's role.
                (None, None) => leader_by_messages(context, server, arrival)?,
                (None, Some(_)) => {
                    let loss = ReadLoss::NoRoom(arrival);
                    return without_read(End::Lost { loss, by: arrival.id });
                }
            };
            Read { started: arrival, leader }
        };
        Some(Self { server, arrival, read: Some(read), end: end_of(history, server, read)? })
    }
}

/// Returns the server that an event delivers a message to.
pub(crate) fn receiver(event: &Event) -> Option<ServerId> {
    let EventKind::Arrived(envelope) = &event.kind else { return None };
    match envelope.to {
        Endpoint::Server(server) => Some(server),
        Endpoint::Client(_) => None,
    }
}

/// Returns the first event after `since` in which a server replied to the request or relayed it.
pub(crate) fn departure<'a>(
    history: &RequestHistory<'a>,
    server: ServerId,
    since: &Event,
) -> Option<&'a Event> {
    let mut later = history.events.iter().copied().filter(|event| event.id > since.id);
    later
        .find(|event| matches!(reported(event, server), Some(Fact::Replied(_) | Fact::Relayed(..))))
}

/// Returns the read that a server has for a request now.
pub(super) fn pending_read(server: &Server, id: RequestId) -> Option<ReadId> {
    server.waiting_reads().find(|(_, request)| *request == id).map(|(read, _)| read)
}

/// Finds the first thing that ended a read; `None` if the trace cannot tell.
fn end_of<'a>(history: &RequestHistory<'a>, server: ServerId, read: Read<'a>) -> Option<End<'a>> {
    let context = &history.context;
    let started = read.started;

    // A timeout, a reply and a crash each end any read. The earliest counts, and a tie goes to the
    // first in this order.
    let timed_out = context.world.setup().read_timeout().and_then(|timeout| {
        let by = timeout::expiry(history, server, started, timeout)?;
        Some((by, End::Lost { loss: ReadLoss::TimedOut { started, timeout }, by }))
    });
    let left = departure(history, server, started).map(|left| (input_of(left), End::Left(left)));
    let went_down = context
        .went_down_after(server, started)
        .map(|ended| (ended.id, End::Lost { loss: ReadLoss::WentDown(ended), by: ended.id }));
    let first = [timed_out, left, went_down].into_iter().flatten().min_by_key(|(at, _)| *at);
    let limit = first.map_or(NEVER, |(at, _)| at);

    // An earlier change of role or term aborts the read, unless it was already confirmed. No event
    // shows when a leader confirms its own read, but it then replies as soon as its disk allows.
    let mut meanwhile = context.trace.after(started.id).take_while(|event| event.id < limit);
    let change = meanwhile.find(|event| aborts_reads(event, server));
    let up = if first.is_none() { context.server(server) } else { None };
    let present = up.and_then(|up| Some((up, pending_read(up, history.id)?)));
    if let Some(change) = change
        && (read.leader == server
            || !Exchange::of_read(context, server, started, change.id)?.is_confirmed()?)
    {
        let by = release(context, server, change);
        let is_aborted_now = present.is_some_and(|(up, id)| up.raft().read_stage(id).is_none());
        if by < limit || is_aborted_now {
            let how = role_change(context, server, change);
            let loss = ReadLoss::Aborted { change, how, leader: read.leader };
            return Some(End::Lost { loss, by });
        }
    }
    first.map(|(_, end)| end).or(present.map(|_| End::Open))
}

/// Returns the event in which a server forgets the reads that a change aborted. Like all of Raft's
/// output, that may wait for a sync.
fn release<'a>(context: &ExplainContext<'a>, server: ServerId, change: &'a Event) -> EventId {
    if disk_wait::starting_at(context, server, change).is_none() {
        return change.id;
    }
    let mut later = context.trace.after(change.id);
    let sync =
        later.find(|event| matches!(event.kind, EventKind::Persisted(id, _) if id == server));
    sync.map_or(NEVER, |sync| sync.id)
}

/// Classifies an event that aborts reads.
fn role_change(context: &ExplainContext<'_>, server: ServerId, change: &Event) -> RoleChange {
    match change.kind {
        EventKind::Server(_, Fact::BecamePreCandidate(_)) => RoleChange::PreVote,
        EventKind::Server(_, Fact::BecameCandidate(term)) => RoleChange::Candidacy(term),
        _ => {
            let mut same_input =
                context.before(change.id).take_while(|event| event.id >= input_of(change));
            let entered = same_input.find_map(|event| match event.kind {
                EventKind::Server(who, Fact::EnteredTerm(term)) if who == server => Some(term),
                _ => None,
            });
            entered.map_or(RoleChange::SteppedDown, RoleChange::LaterTerm)
        }
    }
}

/// Whether the trace shows all earlier copies of the request, and all writes that the server was
/// waiting for at the first arrival. The events of a Byzantine server are no evidence.
fn has_evidence(history: &RequestHistory<'_>, server: ServerId, first: &Event) -> bool {
    let context = &history.context;
    let mut earlier = context.trace.iter().take_while(|event| event.at <= first.at);
    let is_recorded = context.is_complete()
        || (history.submitted().is_some()
            && earlier.any(|event| shows_empty_queue(context, server, event)));
    is_recorded && !context.has_lied(server)
}

/// Whether a server put the request that arrived into its queue, for lack of a leader.
fn is_held(context: &ExplainContext<'_>, arrival: &Event) -> bool {
    context
        .caused_by(arrival)
        .any(|event| matches!(event.kind, EventKind::Server(_, Fact::Held(_))))
}

/// Returns the leader, possibly itself, that a server learns of in an event.
fn learned_leader(event: &Event, server: ServerId) -> Option<ServerId> {
    match reported(event, server)? {
        Fact::BecameFollower(_, leader) => *leader,
        Fact::BecameLeader(_) => Some(server),
        _ => None,
    }
}

/// Tells a server's leader at an arrival from its messages, if its role is older than the trace.
fn leader_by_messages(
    context: &ExplainContext<'_>,
    server: ServerId,
    arrival: &Event,
) -> Option<ServerId> {
    let earlier = context.trace.iter().take_while(|event| event.at <= arrival.at);
    let same_role = earlier.take_while(|event| !aborts_reads(event, server));
    // A message that had waited for the disk may come from an earlier role.
    let mut sent_at_once = same_role.filter(|event| shows_empty_queue(context, server, event));
    sent_at_once.find_map(|event| {
        let envelope = event.kind.envelope()?;
        let Endpoint::Server(to) = envelope.to else { return None };
        match raft_message(envelope)? {
            Message::AppendEntries(_) => Some(server),
            Message::AppendEntriesReply(reply) if reply.outcome != AppendOutcome::Stale => Some(to),
            Message::ReadIndex(_) => Some(to),
            _ => None,
        }
    })
}
