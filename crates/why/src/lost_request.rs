//! Explains a pending request that is neither in flight nor at any running server.
//!
//! A follower *relays* a transfer to its leader, or *holds* it in its queue while it knows no
//! leader. The result is a [`Location`]: the end of the answer's headline, with its reasons.

use super::context::ExplainContext;
use super::facts::{Holding, RequestFact};
use super::past::PastState;
use super::request_history::RequestHistory;
use super::request_location::Location;
use super::tracked_message::{MessageOutcome, TrackedMessage};
use super::{Reason, missing_block, read};
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::server::{Fact, Packet};
use raftbank_sim::trace::{Event, EventKind};

/// Explains where a transfer was last seen.
pub(crate) fn transfer(context: &ExplainContext<'_>, history: &RequestHistory<'_>) -> Location {
    let last = history.newest(None, |kind| {
        let EventKind::Server(_, fact) = kind else { return false };
        matches!(fact, Fact::Queued(_) | Fact::Held(_) | Fact::Relayed(..) | Fact::Mined { .. })
    });

    // The last thing that a server did with it shows where it was lost: in a relay, with its block,
    // or from a queue. If no server reported it, it was never kept.
    let reason = match last.map(|last| (last, &last.kind)) {
        Some((_, EventKind::Server(who, Fact::Relayed(_, to)))) => newest_relay(history, *who)
            .and_then(|relay| match relay.outcome {
                MessageOutcome::Arrived(arrival) => not_kept(history, arrival),
                _ => context.not_arrived(&relay, &format!("{who}'s relay to {to}")),
            }),
        Some((mined, EventKind::Server(who, Fact::Mined { block, .. }))) => {
            let inner = match context.server(*who) {
                None => super::block::answer(context, *who, block.height()),
                Some(_) => missing_block::gone(context, *who, block),
            };
            Some(inner.into_reason().citing([mined]))
        }
        Some((got, &EventKind::Server(server, _))) => {
            let holding = left_queue(context, server, got);
            Some(context.describe(RequestFact::Forgotten { id: history.id, server, got, holding }))
        }
        _ => last_arrival(history).and_then(|arrival| not_kept(history, arrival)),
    };
    nowhere(context, history).because(reason)
}

/// Explains where a balance check was last seen.
pub(crate) fn balance_check(
    context: &ExplainContext<'_>,
    history: &RequestHistory<'_>,
) -> Location {
    let reason = read::last_arrival(history).and_then(|got| {
        let server = read::receiver(got)?;
        match read::departure(history, server, got).map(|left| &left.kind) {
            Some(EventKind::Server(_, Fact::Relayed(_, to))) => {
                let relay = newest_relay(history, server)?;
                context.not_arrived(&relay, &format!("{server}'s relay to {to}"))
            }
            // The server was too busy, which the answer reports with the attempts.
            Some(_) => None,
            None => read::loss(history, got).or_else(|| {
                let holding = Holding::Unknown;
                let fact = RequestFact::Forgotten { id: history.id, server, got, holding };
                Some(context.describe(fact))
            }),
        }
    });
    nowhere(context, history).because(reason)
}

/// Tracks the latest message in which a server relayed the request.
fn newest_relay<'a>(history: &RequestHistory<'a>, server: ServerId) -> Option<TrackedMessage<'a>> {
    history.context.newest_message(|envelope| {
        envelope.from == Endpoint::Server(server)
            && matches!(&*envelope.packet, Packet::Relay { request, .. } if request.id == history.id)
    })
}

fn nowhere(context: &ExplainContext<'_>, history: &RequestHistory<'_>) -> Location {
    let is_any_server_down = context.world.nodes().any(|(_, node)| node.server().is_none());
    let fact = RequestFact::Nowhere { id: history.id, is_any_server_down };
    Location::new(context.describe(fact).text)
}

fn last_arrival<'a>(history: &RequestHistory<'a>) -> Option<&'a Event> {
    history.attempts().find_map(|tracked| match tracked.outcome {
        MessageOutcome::Arrived(arrival) => Some(arrival),
        _ => None,
    })
}

/// Finds out how a transfer left a queue without being relayed or mined.
fn left_queue<'a>(context: &ExplainContext<'a>, server: ServerId, queued: &Event) -> Holding<'a> {
    let Some(ended) = context.went_down_after(server, queued) else { return Holding::Unknown };
    // Mining any block also clears the queue of requests that are already in the log.
    let mut meanwhile = context.trace.after(queued.id).take_while(|event| event.id < ended.id);
    let has_mined = meanwhile.any(
        |event| matches!(event.kind, EventKind::Server(who, Fact::Mined { .. }) if who == server),
    );
    if has_mined { Holding::Unknown } else { Holding::UntilDown(ended) }
}

/// Explains why a server did not keep a transfer that arrived.
fn not_kept(history: &RequestHistory<'_>, got: &Event) -> Option<Reason> {
    let context = &history.context;
    let Endpoint::Server(server) = got.kind.envelope()?.to else { return None };
    let past = PastState::before(context, server, got.id);
    // A server that knows no leader and has a full queue drops a request without any event. It also
    // emits none if the request is already in its queue, so the request must be new to it.
    let is_new = history.submitted().is_some()
        && history.newest(Some(got.id), |kind| kind.server() == Some(server)).is_none();
    let had_no_room = past.role.is_some()
        && past.leader.is_none()
        && is_new
        && context.caused_by(got).next().is_none()
        && !context.has_lied(server);
    let holding = if had_no_room { Holding::NoRoom } else { Holding::Unknown };
    Some(context.describe(RequestFact::Forgotten { id: history.id, server, got, holding }))
}
