//! Turns a balance check's phases into the legs of its path.

use super::delay::last_arrival;
use super::phases;
use super::visit::{End, Visit, departure, pending_read, receiver};
use crate::Leg;
use crate::LegKind;
use crate::facts::{Awaited, ReadFact};
use crate::request_history::RequestHistory;
use raftbank_bank::base::ServerId;
use raftbank_bank::server::Fact;
use raftbank_sim::trace::{Event, EventKind};

/// Returns the legs of the attempt that was answered, or else of the latest one that arrived.
pub(crate) fn legs(history: &RequestHistory<'_>) -> Vec<Leg> {
    let mut legs = Vec::new();
    let arrival = last_arrival(history).and_then(|arrival| Some((arrival, receiver(arrival)?)));
    let left = arrival.and_then(|(arrival, server)| departure(history, server, arrival));

    // A server that relayed it or was too busy has not accepted it.
    let Some((arrival, server)) = arrival.filter(|_| left.is_none_or(is_final_reply)) else {
        history.add_inbound_legs(None, &mut legs);
        return legs;
    };

    // The path starts with the arrival that began the visit, since the server ignored later copies.
    let visit = Visit::including(history, arrival);
    let arrival = visit.map_or(arrival, |visit| visit.arrival);
    history.add_legs_to(arrival, &mut legs);

    // The path of a lost balance check ends at the server.
    let is_lost = visit.is_some_and(|visit| matches!(visit.end, End::Lost { .. }));
    if is_lost || (left.is_none() && !is_at(history, server)) {
        return legs;
    }

    // Each phase at the server becomes a leg. Without the phases, one leg covers the whole stay.
    match visit.and_then(|visit| phases::of(history, &visit)) {
        Some(phases) => legs.extend(phases.into_iter().map(|phase| {
            let text =
                history.context.describe(ReadFact::Leg { id: history.id, server, phase }).text;
            history.leg(leg_kind(phase.awaited), phase.from, phase.until, text)
        })),
        None => {
            let text = format!("at {server}; the trace cannot tell what it waited for");
            legs.push(history.leg(LegKind::Confirmation, arrival, left, text));
        }
    }
    if let Some(replied) = left {
        history.add_reply_leg(replied, &mut legs);
    }
    legs
}

fn leg_kind(awaited: Awaited) -> LegKind {
    match awaited {
        Awaited::Leader => LegKind::Election,
        Awaited::OwnCommit(_) => LegKind::Commit,
        Awaited::Disk(_) => LegKind::Disk,
        Awaited::Majority | Awaited::ReadIndex(_) => LegKind::Confirmation,
        Awaited::Blocks => LegKind::Apply,
    }
}

fn is_final_reply(event: &Event) -> bool {
    matches!(&event.kind, EventKind::Server(_, Fact::Replied(reply)) if reply.verdict.is_final())
}

/// Whether a server has the balance check now, as a read or in its queue.
fn is_at(history: &RequestHistory<'_>, server: ServerId) -> bool {
    history.context.server(server).is_some_and(|server| {
        pending_read(server, history.id).is_some()
            || server.mempool().iter().any(|request| request.id == history.id)
    })
}
