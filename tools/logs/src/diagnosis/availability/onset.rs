//! Bounds how long a failure can have gone unnoticed before the first line that shows it.
//!
//! A running server notices within a few election timeouts. A paused one notices only when it
//! resumes, and its own log looks much the same.

use crate::context::Failure;
use crate::diagnosis::history::EndKind;
use crate::diagnosis::run_context::RunContext;
use crate::diagnosis::scan::is_closed_connection;
use crate::{Detail, Format};

/// The time allowed for a message, or the closing of a connection, to reach a peer's log.
pub(super) const DELIVERY_US: u64 = 100_000;

/// A connection that closed at least this long before a timeout shows that the server was running.
/// After a pause it would notice both at once.
const AWAKE_US: u64 = 500_000;

/// The number of a server's lines around an event that are searched for failed connections.
const NEAR_EVENTS: usize = 200;

/// Returns the earliest time at which the trouble that `event` first shows can have begun.
pub(super) fn earliest_us(cx: &RunContext, event: usize) -> u64 {
    let is_loss =
        |event| matches!(cx.detail(event), Some(Detail::LostLeader { .. } | Detail::QuorumLost));
    let limit_us = match cx.leadership_before(event) {
        // The trouble began after the leader's election, which belongs to a separate outage.
        Some(leadership) if leadership.is_identified() && !is_loss(leadership.begin) => {
            cx.at_us(leadership.begin).saturating_add(cx.rounding_us(leadership.begin) + 1)
        }
        _ => cx.whole_run().from_us,
    };
    unnoticed_since_us(cx, event).unwrap_or(0).max(limit_us).min(cx.at_us(event))
}

/// Returns the last time at which the server that printed `event` would still have seen no trouble,
/// or `None` if its log cannot tell.
fn unnoticed_since_us(cx: &RunContext, event: usize) -> Option<u64> {
    let (timing, server) = (cx.timelines.timing, cx.log.events[event].server);
    let life = cx.history.member(server).life_at(event)?;

    // A stop is announced as it happens.
    if let Some(stop) = life.stop.filter(|stop| *stop <= event) {
        return Some(cx.at_us(stop));
    }
    // A HashiCorp leader notices sooner than other servers: it checks for a quorum whenever its
    // lease ends, which takes at most one timeout.
    let is_leader =
        cx.period_at(event).leadership.is_some_and(|leadership| leadership.leader == server);
    let is_lease = cx.history.format == Format::HashiCorp
        && is_leader
        && matches!(cx.detail(event), Some(Detail::Unreachable { .. } | Detail::QuorumLost));
    let delay_us =
        if is_lease { timing.timeout_us + timing.resolution_us } else { timing.detection_us };

    // If the server was running, the trouble began no earlier than `awake_us`. Its lines from then
    // on may show why.
    let awake_us = cx.at_us(event).saturating_sub(delay_us);
    let (old, recent) =
        life.events.split_at(life.events.partition_point(|at| cx.at_us(*at) < awake_us));
    let is_near = |at: &usize| cx.elapsed_us(event, *at) <= DELIVERY_US;
    let near = recent.iter().copied().take(NEAR_EVENTS).take_while(is_near);
    let has_failure =
        |failure| near.clone().any(|at| cx.log.contexts()[at].failure == Some(failure));
    let leadership = cx.leadership_before(event);
    // etcd holds a connection to each peer, and sees at once that a process is gone.
    if cx.history.format == Format::Etcd && !has_failure(Failure::Timeout) {
        let leader = leadership.map(|leadership| leadership.leader);
        let is_cause = |at: &usize| {
            let peer = cx.detail(*at).and_then(Detail::peer);
            // The connection matters if it is the leader's own, or leads to the leader.
            let is_needed = leader == Some(server) || leader.is_some() && leader == peer;
            *at == event || is_needed && cx.elapsed_us(*at, event) > AWAKE_US
        };
        let mut closed = near.clone().filter(|at| is_closed_connection(&cx.log.contexts()[*at]));
        if let Some(closed) = closed.find(is_cause) {
            return Some(cx.at_us(closed).saturating_sub(DELIVERY_US));
        }
    }

    // Otherwise `awake_us` holds only with some evidence that the server was not paused. Without
    // that, fall back to its previous line.
    let is_deposed = leadership.and_then(|leadership| leadership.end).is_some_and(|end| {
        matches!(end.kind, EndKind::SteppedDown(_))
            && cx.elapsed_us(event, end.event) < timing.timeout_us
    });
    let had_leader = matches!(cx.detail(event), Some(Detail::LostLeader { leader: Some(_) }));
    let has_witness = || {
        let range = cx.range(event, event).starting_at(awake_us);
        let (voters, _) = cx.voters_at(event);
        cx.has_all_voters(event) && voters.iter().any(|voter| cx.presence(voter).up.covers(range))
    };
    match old.last() {
        Some(_) if has_failure(Failure::Refused) || cx.has_all_voters(event) => Some(awake_us),
        Some(previous) => Some(cx.at_us(*previous)),
        None if had_leader || is_deposed || has_witness() => Some(awake_us),
        // The server has just started, so it saw nothing of the beginning.
        None => {
            let led = &cx.contact(server).led;
            let before = led[..led.partition_point(|range| range.events[0] < event)].last()?;
            Some(before.until_us.min(cx.at_us(event)).saturating_sub(timing.detection_us))
        }
    }
}

/// Returns when the last leader fell silent, if its log is the only one and ends just after that
/// silence. A paused leader prints some lines when it resumes, before it learns of its successor.
pub(super) fn possible_pause_us(cx: &RunContext) -> Option<u64> {
    let leadership = cx.last_period().leadership.filter(|leadership| leadership.end.is_none())?;
    if !cx.has_measured_outages() || cx.run.speakers.iter().ne([leadership.leader]) {
        return None;
    }
    let last = cx.last_event();
    let before =
        (leadership.begin..last).rfind(|event| cx.elapsed_us(*event, last) > DELIVERY_US)?;
    let was_silent = cx.elapsed_us(before, before + 1) > cx.timelines.timing.timeout_us;
    was_silent.then(|| cx.at_us(before))
}
