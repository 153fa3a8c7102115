//! Corrects clock skew between servers, so that no reply appears before its request.
//!
//! Only the displayed timeline depends on this; the checkers ignore clocks.

use crate::context::Detail;
use crate::duration::Span;
use crate::event::{Content, EventKind, Message};
use crate::read::Records;
use crate::read::time::{Clock, DAY_US, SECOND_US};
use std::collections::BTreeMap;

/// If unitless times, read as milliseconds, put lines further apart than this on average, they are
/// microseconds: heartbeats alone make any Raft print more often.
const SPARSE_US: u64 = 2 * SECOND_US;

/// The margin by which an effect may be printed before its cause. Timestamps in whole seconds get
/// one second more.
const TOLERANCE_US: i128 = 50_000;

/// A server whose votes all come this long after the request has a clock that runs ahead.
const LONGEST_DELAY_US: i128 = 60 * SECOND_US as i128;

/// Decides whether plain numbers count milliseconds or microseconds.
pub(super) fn choose_unit(records: &mut Records) {
    let mut last = [None; u64::BITS as usize];

    // Measure the average time between two lines of one server.
    let (mut steps, mut sum_us) = (0_u64, 0_u64);
    for (event, context) in records.events.iter().zip(&records.contexts) {
        let Some(time) = context.time.filter(|time| time.clock == Clock::Unitless) else {
            continue;
        };
        if let Some(before) = last[event.server.index()].replace(time.us) {
            steps += 1;
            sum_us = sum_us.saturating_add(time.us.saturating_sub(before));
        }
    }
    // Dividing by the number of servers gives the average gap between the whole cluster's lines.
    let servers = last.iter().flatten().count() as u64;
    if sum_us.checked_div(steps * servers).is_some_and(|step_us| step_us > SPARSE_US) {
        let times = records.contexts.iter_mut().filter_map(|context| context.time.as_mut());
        times.filter(|time| time.clock == Clock::Unitless).for_each(|time| time.us /= 1000);
    }
}

/// Shifts each lane's times to a common clock. `kinds` gives each lane's kind of timestamp. Returns
/// the largest shift that causality required.
pub(super) fn align(lanes: &[Vec<u32>], kinds: &[Option<Clock>], records: &mut Records) -> u64 {
    shift(lanes, &common_origin(lanes, kinds, records), records);
    let bounds = bounds(lanes, records);
    let mut shifts = vec![0; lanes.len()];
    // Bellman-Ford. If it does not converge, the clocks drift or terms repeat, and no shift is
    // right.
    for _ in 0..=lanes.len() {
        let mut is_settled = true;
        for ((cause, effect), bound) in &bounds {
            if shifts[*effect] < shifts[*cause] + bound.tolerated_us {
                shifts[*effect] = shifts[*cause] + bound.exact_us;
                is_settled = false;
            }
        }

        // No bound was violated in this pass, so every effect follows its cause. A log without
        // timestamps reports no skew, since its shifts say nothing about clocks.
        if is_settled {
            shift(lanes, &shifts, records);
            let is_timed = kinds.iter().any(Option::is_some);
            let largest = if is_timed { shifts.into_iter().max().unwrap_or_default() } else { 0 };
            return largest.try_into().unwrap_or(u64::MAX);
        }
    }
    0
}

/// Returns a notice if clocks had to be shifted. Otherwise, if the servers have separate clocks
/// (`has_machines`), it warns that durations assume that those agree.
pub(super) fn notice(skew_us: u64, has_machines: bool) -> Option<String> {
    match skew_us {
        0 => has_machines.then(|| "Lengths assume that the servers' clocks agree.".to_owned()),
        _ => Some(format!(
            "The servers' clocks disagree by about {}. The timeline corrects for it, so durations \
             between servers are estimates.",
            Span(skew_us)
        )),
    }
}

fn shift(lanes: &[Vec<u32>], shifts: &[i128], records: &mut Records) {
    for (lane, shift) in lanes.iter().zip(shifts).filter(|(_, shift)| **shift != 0) {
        for position in lane {
            let at_us = &mut records.events[*position as usize].at_us;
            *at_us = (i128::from(*at_us) + shift).clamp(0, u64::MAX.into()) as u64;
        }
    }
}

/// Returns the shifts that move lanes with no date or no wall clock to the origin of the lane with
/// the most complete timestamps.
fn common_origin(lanes: &[Vec<u32>], kinds: &[Option<Clock>], records: &Records) -> Vec<i128> {
    let start = |lane: &Vec<u32>| {
        lane.first().map_or(0, |position| i128::from(records.at(*position).0.at_us))
    };
    let Some((reference, best)) = lanes.iter().zip(kinds).max_by_key(|(_, kind)| **kind) else {
        return Vec::new();
    };
    let shift = |(lane, kind): (&Vec<u32>, &Option<Clock>)| {
        let (difference, day) = (start(reference) - start(lane), i128::from(DAY_US));
        let whole_days = (difference + day / 2).div_euclid(day) * day;
        match kind {
            Some(Clock::Day) => whole_days,
            _ if kind == best => 0,
            Some(Clock::Year) => whole_days,
            _ => difference,
        }
    };
    lanes.iter().zip(kinds).map(shift).collect()
}

/// The minimum shift of one server's clock relative to another's.
struct Bound {
    /// The shift that puts the effect at the time of its cause.
    exact_us: i128,
    /// The same less the tolerance. A clock is corrected only if its shift is below this.
    tolerated_us: i128,
}

/// An action of one server in a term, whose effect shows in another server's lines.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    StartsElection,
    Leads,
    VotesFor(usize),
}

/// Derives the bounds from cause-effect pairs, keyed by (causing server, affected server).
fn bounds(lanes: &[Vec<u32>], records: &Records) -> BTreeMap<(usize, usize), Bound> {
    // Earliest times, keyed by (term, causing server, step); effects also by the affected server.
    let (mut causes, mut effects) = (BTreeMap::new(), BTreeMap::new());
    let mut has_whole_seconds = false;
    for (event, context) in lanes.iter().flatten().map(|position| records.at(*position)) {
        let (own, at_us) = (event.server.index(), i128::from(event.at_us));
        let mut cause = |term, step| _ = causes.entry((term, own, step)).or_insert(at_us);
        let mut effect = |term, other: usize, step| {
            _ = effects.entry(((term, other, step), own)).or_insert(at_us)
        };
        match (event.kind, context.detail) {
            _ if context.is_guess => continue,
            (EventKind::Timeout { term }, _) => cause(term, Step::StartsElection),
            (EventKind::Lead { term }, _) => cause(term, Step::Leads),
            (EventKind::Sent(Message { peer, content, .. }), _) => match content {
                Content::Vote { term, .. } => cause(term, Step::StartsElection),
                Content::Grant { term } => {
                    cause(term, Step::VotesFor(peer.index()));
                    effect(term, peer.index(), Step::StartsElection);
                }
                Content::Ack { term, .. } => effect(term, peer.index(), Step::Leads),
                _ => continue,
            },
            (EventKind::Received(Message { peer, content: Content::Grant { term }, .. }), _) => {
                effect(term, peer.index(), Step::VotesFor(own));
            }
            (_, Some(Detail::LeaderIs { leader, term })) => {
                effect(term, leader.index(), Step::Leads)
            }
            _ => continue,
        }
        has_whole_seconds |=
            context.time.is_some_and(|time| time.is_wall_clock() && time.us % SECOND_US == 0);
    }

    // Keep the tightest bound for each pair of servers.
    let tolerance_us = TOLERANCE_US + if has_whole_seconds { SECOND_US.into() } else { 0 };
    let mut bounds: BTreeMap<_, Bound> = BTreeMap::new();
    let mut add = |pair, exact_us: i128, tolerance_us: i128| {
        let bound = Bound { exact_us, tolerated_us: exact_us - tolerance_us };
        if bounds.get(&pair).is_none_or(|known| known.tolerated_us < bound.tolerated_us) {
            bounds.insert(pair, bound);
        }
    };

    // No effect may precede its cause. A vote also cannot come long after its request, which bounds
    // the same pair in the other direction.
    let mut shortest_delays = BTreeMap::new();
    for ((key @ (term, other, step), own), effect_us) in effects {
        if term == 0 || own == other {
            continue;
        }
        let Some(cause_us) = causes.get(&key) else { continue };
        add((other, own), cause_us - effect_us, tolerance_us);
        if step == Step::StartsElection {
            let delay_us = shortest_delays.entry((own, other)).or_insert(i128::MAX);
            *delay_us = (effect_us - cause_us).min(*delay_us);
        }
    }
    shortest_delays.into_iter().for_each(|(pair, delay_us)| add(pair, delay_us, LONGEST_DELAY_US));
    bounds
}
