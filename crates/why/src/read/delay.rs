//! Explains from the trace what delayed a balance check, or how a server lost it.

use super::visit::{End, Visit};
use super::{phases, stage};
use crate::context::ExplainContext;
use crate::facts::{AttemptFailure, Awaited, ReadFact, ReadLoss, RoleChange};
use crate::reply::raft_message;
use crate::request_history::RequestHistory;
use crate::tracked_message::MessageOutcome;
use crate::{Reason, removal, slow_disk};
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::server::Fact;
use raftbank_raft::Message;
use raftbank_sim::trace::{Event, EventId, EventKind};

/// Explains how the server lost the balance check that arrived in an event; `None` if it did not,
/// or if the trace cannot tell.
pub(crate) fn loss(history: &RequestHistory<'_>, arrival: &Event) -> Option<Reason> {
    let context = &history.context;
    let visit = Visit::including(history, arrival)?;
    let End::Lost { loss, by } = visit.end else { return None };
    let reason = context.describe(ReadFact::Lost { id: history.id, server: visit.server, loss });
    Some(match loss {
        ReadLoss::Aborted { change, how, .. } => reason.because(handover(context, change, how)),
        ReadLoss::TimedOut { .. } => reason.because(before_timeout(history, &visit, by)),
        ReadLoss::WentDown(_) | ReadLoss::NoRoom(_) => reason,
    })
}

/// Finds out why the server had not answered the balance check that arrived in an event, when the
/// client sent `retry`.
pub(crate) fn attempt_failure<'a>(
    history: &RequestHistory<'a>,
    arrival: &Event,
    retry: &Event,
) -> Option<AttemptFailure<'a>> {
    let visit = Visit::including(history, arrival)?;
    let server = visit.server;
    if let End::Lost { loss, by } = visit.end {
        // A read that a change of role or term has aborted counts as lost from that change on,
        // although the server forgets it only later, at `by`.
        let since = if let ReadLoss::Aborted { change, .. } = loss { change.id } else { by };
        if since <= retry.id {
            return Some(AttemptFailure::ReadLost { server, loss });
        }
    }
    let phase = phases::of(history, &visit)?.into_iter().find(|phase| {
        phase.from.id < retry.id && phase.until.is_none_or(|until| retry.id < until.id)
    })?;
    Some(AttemptFailure::ReadWaiting { server, awaited: phase.awaited })
}

/// Lists the slow syncs that an answered balance check waited for.
pub(crate) fn slow_syncs(history: &RequestHistory<'_>) -> Vec<Reason> {
    let context = &history.context;
    let visit = last_arrival(history).and_then(|arrival| Visit::including(history, arrival));
    let Some(visit) = visit.filter(|visit| matches!(visit.end, End::Left(_))) else {
        return Vec::new();
    };
    // Even on an ordinary disk, output may wait for the sync in progress and for one more.
    let usual = context.world.config().disk_sync.times(2);
    let phases = phases::of(history, &visit).unwrap_or_default();
    let reasons = phases.into_iter().filter_map(|phase| {
        let Awaited::Disk(disk) = phase.awaited else { return None };
        (phase.until?.at.since(phase.from.at) > usual).then(|| {
            let fact = ReadFact::Waited { id: history.id, server: visit.server, phase };
            context.describe(fact).because(slow_disk::describe(context, disk))
        })
    });
    reasons.collect()
}

/// Explains the latest relay before the answer. Only a damaged server relays a balance check.
pub(crate) fn relay(history: &RequestHistory<'_>) -> Option<Reason> {
    let answered = history.answered().map(|event| event.id);
    let relayed =
        history.newest(answered, |kind| matches!(kind, EventKind::Server(_, Fact::Relayed(..))))?;
    let EventKind::Server(server, Fact::Relayed(id, to)) = relayed.kind else { return None };
    Some(history.context.describe(ReadFact::Relayed { id, server, to, relayed }))
}

/// Returns the last arrival at the server whose reply the client accepted, or else at any server.
pub(crate) fn last_arrival<'a>(history: &RequestHistory<'a>) -> Option<&'a Event> {
    let reply = history.accepted_reply();
    let sender = reply.and_then(|sent| sent.kind.envelope()).map(|envelope| envelope.from);
    let before = reply.or_else(|| history.answered()).map(|event| event.id);
    history.newest(before, |kind| match kind {
        EventKind::Arrived(envelope) => {
            matches!(envelope.to, Endpoint::Server(_))
                && sender.is_none_or(|sender| sender == envelope.to)
        }
        _ => false,
    })
}

/// Names the leadership transfer that began the term in which a read was aborted.
fn handover(context: &ExplainContext<'_>, change: &Event, how: RoleChange) -> Option<Reason> {
    let (RoleChange::LaterTerm(term) | RoleChange::Candidacy(term)) = how else { return None };
    let (candidacy, to) =
        context.before(EventId(change.id.0 + 1)).find_map(|event| match event.kind {
            EventKind::Server(who, Fact::BecameCandidate(its)) if its == term => Some((event, who)),
            _ => None,
        })?;
    let EventKind::Arrived(envelope) = &context.cause(candidacy)?.kind else { return None };
    matches!(raft_message(envelope)?, Message::TimeoutNow(_)).then(|| {
        context.describe(ReadFact::HandedOver { from: envelope.from, to, term, candidacy })
    })
}

/// Explains what a read was waiting for when it timed out, just before the event `by`.
fn before_timeout<'a>(history: &RequestHistory<'a>, visit: &Visit<'a>, by: EventId) -> Vec<Reason> {
    let context = &history.context;

    // The last event before `by` may be the very input after which the server dropped the read. A
    // phase that begins there is skipped, hence the `+ 1`.
    let phases = phases::of(history, visit).unwrap_or_default();
    let last = phases.into_iter().rfind(|phase| phase.from.id.0 + 1 < by.0);
    let waited = last.map(|phase| {
        let cause = match phase.awaited {
            Awaited::Disk(disk) => slow_disk::describe(context, disk),
            Awaited::ReadIndex(leader) => dropped_message(history, visit, leader, by),
            _ => None,
        };
        let fact = ReadFact::Waited { id: history.id, server: visit.server, phase };
        context.describe(fact).because(cause)
    });

    // A removed server gets neither heartbeats nor blocks.
    let removal = removal::removal(context, visit.server)
        .filter(|reason| reason.moments.iter().all(|moment| *moment < by));
    waited.into_iter().chain(removal).collect()
}

/// Explains the loss of the last read-index message of a visit, if it was dropped before `by`.
fn dropped_message<'a>(
    history: &RequestHistory<'a>,
    visit: &Visit<'a>,
    leader: ServerId,
    by: EventId,
) -> Option<Reason> {
    let context = &history.context;
    let exchange = phases::exchange(history, visit, visit.read?)
        .filter(|exchange| exchange.is_unambiguous())?;
    let tracked = context.track(exchange.newest_sent()?)?;
    let MessageOutcome::Dropped(dropped, _) = tracked.outcome else { return None };
    if dropped.id >= by {
        return None;
    }
    stage::undelivered(context, &tracked, visit.server, leader)
}
