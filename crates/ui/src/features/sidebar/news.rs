//! Claims about recent events: answers to requests, overwritten blocks and restarts.
//!
//! Nothing from before the user's last action is news, so the response to a press always comes
//! first.

use super::claim::{Claim, Payment};
use super::payments;
use super::recovery::Restart;
use crate::bank::{Refusal, Request, Verdict};
use crate::base::{Index, ServerId, Time, shared_sort};
use crate::chain::Block;
use crate::client::{RequestState, Status};
use crate::server::Fact;
use crate::sim::Simulation;
use crate::trace::{Event, EventKind};
use std::cmp::Reverse;

/// Returns the latest news of each kind since a time, the newest first.
pub fn since(simulation: &Simulation, requests: &[&RequestState], since: Time) -> Vec<Claim> {
    let is_users = |it: &Event| matches!(it.what, EventKind::Acted(_)) && it.cause.is_none();
    let events = || simulation.trace().since(since).rev().take_while(|it| !is_users(it));
    let restarted = events().find_map(|event| {
        let restart = Restart::of(event)?;
        let is_asked_for = is_users(simulation.trace().get(event.cause?)?);
        is_asked_for.then_some((event.at, Claim::Restarted(restart)))
    });
    let overwritten = events().find_map(|event| match event.what {
        EventKind::Server(server, Fact::Truncated(height)) => {
            Some((event.at, overwritten(simulation, requests, event, server, height)?))
        }
        _ => None,
    });
    let answered = answered(simulation, requests, since);
    let mut news: Vec<_> = [answered, overwritten, restarted].into_iter().flatten().collect();
    shared_sort::sort_by_key(&mut news, |(at, _)| Reverse(*at));
    news.into_iter().map(|(_, claim)| claim).collect()
}

fn answered(
    simulation: &Simulation,
    requests: &[&RequestState],
    since: Time,
) -> Option<(Time, Claim)> {
    let world = simulation.world();
    let acted_at = world.actions().last().map(|it| it.at);
    let answers = requests.iter().filter_map(|state| {
        let (at, verdict) = payments::answer(world, state)?;
        let is_recent = at >= since || state.status == Status::Pending;
        let follows_action = Some(at) > acted_at || Some(state.submitted_at) == acted_at;
        (is_recent && follows_action).then_some((at, state.request, verdict))
    });
    let (at, request, verdict) = answers.max_by_key(|(at, request, _)| (*at, request.id))?;
    Some((at, outcome(&request, verdict)?))
}

/// Converts the answer to a request into a claim.
pub fn outcome(request: &Request, verdict: Verdict) -> Option<Claim> {
    let payment = Payment::of(request);
    Some(match verdict {
        Verdict::Committed { height } => Claim::Paid { payment: payment?, height },
        Verdict::Refused { refusal: Refusal::InsufficientFunds { balance }, .. } => {
            Claim::Refused { payment: payment?, balance }
        }
        Verdict::Invalid { reason } => Claim::Rejected { payment: payment?, reason },
        Verdict::Balance { committed, .. } => {
            Claim::Told { request: request.id, balance: committed }
        }
        Verdict::Stale { .. } | Verdict::Busy => return None,
    })
}

/// Reports a truncation that replaced an uncommitted block with another one.
fn overwritten(
    simulation: &Simulation,
    requests: &[&RequestState],
    truncation: &Event,
    server: ServerId,
    height: Index,
) -> Option<Claim> {
    // Only while every invariant holds is a dropped block known to be uncommitted.
    if !simulation.checkers().is_clean() {
        return None;
    }
    let trace = simulation.trace();
    let mut at_once = trace.after(truncation.id).take_while(|it| it.at == truncation.at);
    at_once.find_map(|event| appended(event, server, height))?;
    let mut earlier = trace.iter().rev().skip_while(|it| it.id > truncation.id);
    let lost = earlier.find_map(|event| appended(event, server, height));
    let paid = lost.into_iter().flat_map(|block| &block.body().transactions).find_map(|payment| {
        match requests.iter().find(|state| state.request.id == payment.id)?.status {
            Status::Done { verdict: Verdict::Committed { height }, .. } => {
                Some((payment.into(), height))
            }
            _ => None,
        }
    });
    Some(Claim::Overwritten { server, height, paid })
}

/// Returns the block that an event put at this index of a server's log.
fn appended(event: &Event, server: ServerId, height: Index) -> Option<&Block> {
    match &event.what {
        EventKind::Server(id, Fact::Appended(block)) if *id == server => {
            (block.height() == height).then_some(block)
        }
        _ => None,
    }
}
