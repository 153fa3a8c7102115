//! Explains a pending request that is neither in flight nor at any running server.

use super::facts::{Holding, RequestFact};
use super::letter::Fate;
use super::past::Past;
use super::request::Place;
use super::scene::ExplainContext;
use super::trail::Trail;
use super::{Reason, fate};
use crate::base::{Endpoint, ServerId};
use crate::server::{Fact, Packet};
use crate::trace::{Event, EventKind};

/// Explains where a transfer was last seen.
pub fn transfer(scene: &ExplainContext<'_>, trail: &Trail<'_>) -> Place {
    let last = trail.newest(None, |what| {
        matches!(
            what,
            EventKind::Server(
                _,
                Fact::Queued(_) | Fact::Held(_) | Fact::Relayed(..) | Fact::Mined { .. }
            )
        )
    });
    let reason = match last.map(|last| (last, &last.what)) {
        Some((_, EventKind::Server(who, Fact::Relayed(_, to)))) => {
            let relay = scene.newest_letter(|passage| {
                passage.from == Endpoint::Server(*who)
                    && matches!(&*passage.packet, Packet::Relay { request, .. } if request.id == trail.id)
            });
            relay.and_then(|relay| match relay.fate {
                Fate::Arrived(arrival) => not_kept(scene, trail, arrival),
                _ => scene.not_arrived(&relay, &format!("{who}'s relay to {to}")),
            })
        }
        Some((mined, EventKind::Server(who, Fact::Mined { block, .. }))) => {
            let inner = match scene.server(*who) {
                None => super::block::answer(scene, *who, block.height()),
                Some(_) => fate::gone(scene, *who, block),
            };
            Some(Reason::new(inner.headline).because(inner.reasons).citing([mined]))
        }
        Some((got, &EventKind::Server(server, _))) => {
            let holding = left_queue(scene, server, got);
            Some(scene.state(RequestFact::Forgotten { id: trail.id, server, got, holding }))
        }
        _ => last_arrival(trail).and_then(|arrival| not_kept(scene, trail, arrival)),
    };
    nowhere(scene, trail).because(reason)
}

/// Explains where a balance check was last seen. Servers emit no event when they drop one.
pub fn balance_check(scene: &ExplainContext<'_>, trail: &Trail<'_>) -> Place {
    let reason = last_arrival(trail).and_then(|got| {
        let Endpoint::Server(server) = got.what.passage()?.to else { return None };
        let fact = RequestFact::Forgotten { id: trail.id, server, got, holding: Holding::Unknown };
        Some(scene.state(fact))
    });
    nowhere(scene, trail).because(reason)
}

fn nowhere(scene: &ExplainContext<'_>, trail: &Trail<'_>) -> Place {
    let is_any_server_down = scene.world.nodes().any(|(_, node)| node.server().is_none());
    Place::new(scene.state(RequestFact::Nowhere { id: trail.id, is_any_server_down }).text)
}

fn last_arrival<'a>(trail: &Trail<'a>) -> Option<&'a Event> {
    trail.attempts().find_map(|letter| match letter.fate {
        Fate::Arrived(arrival) => Some(arrival),
        _ => None,
    })
}

/// Finds out how a transfer left a queue without being relayed or mined.
fn left_queue<'a>(scene: &ExplainContext<'a>, server: ServerId, queued: &Event) -> Holding<'a> {
    let Some(ended) = scene.went_down_after(server, queued) else { return Holding::Unknown };
    // Mining any block also clears the queue of requests that are already in the log.
    let mut meanwhile = scene.trace.after(queued.id).take_while(|event| event.id < ended.id);
    let has_mined = meanwhile
        .any(|it| matches!(it.what, EventKind::Server(who, Fact::Mined { .. }) if who == server));
    if has_mined { Holding::Unknown } else { Holding::UntilDown(ended) }
}

/// Explains why a server did not keep a transfer that arrived.
fn not_kept(scene: &ExplainContext<'_>, trail: &Trail<'_>, got: &Event) -> Option<Reason> {
    let Endpoint::Server(server) = got.what.passage()?.to else { return None };
    let past = Past::before(scene, server, got.id);
    // A server also emits no event if the request is already in its queue.
    let is_new = trail.submitted().is_some()
        && trail.newest(Some(got.id), |what| what.server() == Some(server)).is_none();
    let had_no_room = past.role.is_some()
        && past.leader.is_none()
        && is_new
        && scene.caused_by(got).next().is_none()
        && !scene.has_lied(server);
    let holding = if had_no_room { Holding::NoRoom } else { Holding::Unknown };
    Some(scene.state(RequestFact::Forgotten { id: trail.id, server, got, holding }))
}
