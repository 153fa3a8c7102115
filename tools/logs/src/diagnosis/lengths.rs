//! Puts the lengths of outages and downtimes into words.
//!
//! A log seldom shows the moment at which either began, so `availability` gives each a least and a
//! greatest length. This module decides what those bounds allow a sentence to claim: a length, a
//! range, or only that the log cannot tell.

use super::Outage;
use super::availability::{Downtime, Leaderless, TimeRange};
use super::run_context::{RunContext, Sentence};
use crate::Span;

/// Formats bounds as `3 s`, `between 3 s and 5 s`, `at least 3 s` or `up to 5 s`.
pub(super) fn bounds(least_us: u64, most_us: Option<u64>) -> Option<String> {
    // Round outwards, so that both remain bounds.
    let least = Span(least_us).floor();
    let most = most_us.map(|most_us| Span(most_us.max(1)).ceil());
    Some(match (least.0, most) {
        (0, None) => return None,
        (0, Some(most)) => format!("up to {most}"),
        (_, None) => format!("at least {least}"),
        _ if most_us == Some(least_us) => Span(least_us).to_string(),
        (_, Some(most)) => format!("between {least} and {most}"),
    })
}

/// Formats the length of a downtime that ended with a restart, or the known part of any other.
pub(super) fn of_downtime(cx: &RunContext, downtime: &Downtime) -> Option<String> {
    if !cx.has_measured_outages() {
        return None;
    }

    // A line may be later than its timestamp says, which widens both bounds.
    let least_us =
        |known: TimeRange| known.length_us().saturating_sub(cx.rounding_us(known.events[0]));
    let most_us = |restart| {
        cx.elapsed_us(downtime.last_sign, restart).saturating_add(cx.rounding_us(restart))
    };
    let least_us = downtime.known.map_or(0, least_us);
    // A quiet server's last line may be from long before, so drop an upper bound that is more than
    // twice the lower one.
    let is_tight = |most_us: &u64| least_us == 0 || most_us / 2 <= least_us;
    bounds(least_us, downtime.restart.map(most_us).filter(is_tight))
}

/// Returns the first sentence of the diagnosis of a product's log, such as etcd's: for how long the
/// cluster could not commit.
pub(super) fn of_outages(cx: &RunContext) -> String {
    let outages = &cx.timelines.outages[..];
    let timing = cx.timelines.timing;
    if outages.is_empty() {
        return no_outage(cx);
    }

    // Add up the bounds. One outage without an upper bound leaves the total without one.
    let least_us: u64 = outages.iter().map(|outage| outage.least_us).sum();
    let most_us: Option<u64> = outages.iter().map(|outage| outage.most_us).sum();

    // With a lower bound of 0 there may have been no outage at all, unless a leadership ended.
    let is_certain = least_us > 0 || has_leader_change(cx);

    // Bounds are vague if they differ more than eightfold, and the average outage may be over twice
    // as long as noticing a failure takes. A lower bound alone is vague if it is short.
    let is_short = least_us < timing.timeout_us / 2;
    let is_vague = most_us.map_or(is_short, |most_us| {
        let mean_us = most_us / outages.len() as u64;
        least_us < most_us / 8 && mean_us / 2 > timing.detection_us
    });
    let has_length = is_certain && (most_us.is_some() || !is_short);
    let length = if has_length { bounds(least_us, most_us) } else { None };
    let caveats = most_us.map_or_default(|most_us| caveats(cx, least_us, most_us));

    // One server's time without a leader says more than the lower bound if it is much longer. If
    // it exceeds the upper bound, though, the others had a leader before that server did.
    let notable_us = least_us.saturating_mul(2).max(timing.timeout_us + timing.resolution_us);
    let leaderless = longest_leaderless(cx, outages).filter(|leaderless| {
        let length_us = leaderless.range.length_us();
        length_us > notable_us && most_us.is_none_or(|most_us| length_us <= most_us)
    });

    // State the length, unless such a server casts doubt on it and some voter's log is missing.
    let is_doubtful =
        leaderless.is_some_and(|leaderless| !cx.has_all_voters(leaderless.range.events[0]));
    if let Some(length) = &length
        && !is_vague
        && !is_doubtful
    {
        let occasions = occasions(outages);
        return format!("The cluster could not commit for {length}{occasions}{caveats}.");
    }

    // Otherwise admit it, and add what is known. The caveats concern only the upper bound.
    let question = if is_certain {
        "how long the cluster could not commit"
    } else {
        "whether the cluster could commit"
    };
    let known = match length {
        Some(length) if caveats.is_empty() => Some(length),
        _ if is_short => None,
        _ => bounds(least_us, None),
    };
    let known = known.map_or_default(|known| format!(" ({known})"));
    let witness =
        leaderless.map(|leaderless| format!(": {}", of_leaderless(cx, leaderless).text(cx)));
    format!("The log reader cannot tell {question}{known}{}.", witness.unwrap_or_default())
}

/// Whether a leadership ended or was succeeded, apart from those of a new cluster's setup.
fn has_leader_change(cx: &RunContext) -> bool {
    cx.leader_periods.iter().any(|period| {
        let Some(leadership) = period.leadership else { return false };
        let has_ended = leadership.end.is_some() || period.next.is_some();
        has_ended && Some(leadership.begin) >= cx.setup_end
    })
}

/// Returns the clauses that qualify the upper bound on all outages. There may be none.
fn caveats(cx: &RunContext, least_us: u64, most_us: u64) -> String {
    let timing = cx.timelines.timing;
    let mut caveats = String::new();

    // An assumed timeout matters only if the bounds are more than one timeout apart.
    let is_planned = cx.timelines.outages.iter().all(|outage| outage.is_planned);
    if timing.is_assumed && !is_planned && most_us > least_us.saturating_add(timing.timeout_us) {
        caveats += ", if the election timeout is the default";
    }
    caveats.extend(unobserved(cx).map(|gap| format!(", not counting a gap of {gap} in the log")));
    caveats
}

/// Formats the number and kind of the outages, to follow their total length.
fn occasions(outages: &[Outage]) -> String {
    let count = outages.len();
    let what = match outages {
        [only] if only.is_planned => " in a planned handover".to_owned(),
        [_] => String::new(),
        _ if outages.iter().all(|outage| outage.is_planned) => {
            format!(" in {count} planned handovers")
        }
        _ if outages.iter().any(|outage| outage.least_us == 0) => " in total".to_owned(),
        _ => format!(" in {count} outages"),
    };
    let is_ongoing = outages.last().is_some_and(|outage| outage.is_ongoing);
    what + if is_ongoing { ", and no recovery was recognised" } else { "" }
}

/// Returns the sentence for a run without outages.
fn no_outage(cx: &RunContext) -> String {
    const CANNOT_TELL: &str = "The log reader cannot tell whether the cluster could commit";

    // The lack of an outage means something only from the first known leader on. An excerpt may
    // begin during an outage, whereas a new cluster has none before its first election.
    let first = cx.leaderships().find(|leadership| leadership.is_identified());
    let Some(since) = first.and_then(|first| cx.log.contexts()[first.begin].time) else {
        return format!("{CANNOT_TELL}.");
    };
    let gap = unobserved(cx).map_or_default(|gap| format!(", but the log has a gap of {gap}"));
    match cx.setup_end {
        Some(_) => format!("The log reader found no outage after the first election{gap}."),
        None => format!("{CANNOT_TELL} before {since}. It found no later outage{gap}."),
    }
}

/// Returns the time that the log does not cover, if it is long enough to hide an election.
fn unobserved(cx: &RunContext) -> Option<Span> {
    let since_us = cx.setup_end.map_or(0, |event| cx.at_us(event));
    let gap_us = cx.timelines.unobserved_us(since_us);
    (gap_us >= cx.timelines.timing.timeout_us).then_some(Span(gap_us))
}

/// Formats a clause such as `S1 had no leader for the last 4 s`.
pub(super) fn of_leaderless(cx: &RunContext, leaderless: &Leaderless) -> Sentence {
    let Leaderless { server, range, is_ongoing } = *leaderless;
    let length = Span(range.length_us());
    // If the server's log began just before, it may have been campaigning already.
    let life = cx.history.member(server).life_at(range.events[0]);
    let is_cut = life.is_some_and(|life| {
        !life.is_new
            && cx.elapsed_us(life.first(), range.events[0]) <= cx.timelines.timing.detection_us
    });
    let rest = if is_ongoing {
        format!("had no leader for the last {length}")
    } else if is_cut && !cx.contact(server).has_lost_leader(cx, range.events[0]) {
        format!("had no leader for at least {}", length.floor())
    } else {
        format!("had no leader for {length}")
    };
    Sentence::about(server, rest)
}

/// Returns the longest time without a leader that began for some server during an outage.
fn longest_leaderless<'a>(cx: &'a RunContext, outages: &[Outage]) -> Option<&'a Leaderless> {
    let all = cx.contacts().flat_map(|contact| contact.leaderless_since(outages[0].from_us));
    let during =
        all.filter(|leaderless| cx.timelines.outage_at(leaderless.range.from_us).is_some());
    during.max_by_key(|leaderless| leaderless.range.length_us())
}
