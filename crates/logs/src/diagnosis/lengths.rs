//! Words the lengths of outages and downtimes, as ranges where the log only bounds them.

use super::Outage;
use super::availability::{Downtime, Leaderless};
use super::run_context::RunContext;
use crate::Span;
use raftbank_text::plural;

/// Formats bounds as `3 s`, `3 s to 5 s`, `at least 3 s` or `up to 5 s`.
pub(super) fn bounds(least_us: u64, most_us: Option<u64>) -> Option<String> {
    let least = Span(least_us).floor();
    Some(match (least.0, most_us.map(|it| Span(it.max(1)).ceil())) {
        (0, None) => return None,
        (0, Some(most)) => format!("up to {most}"),
        (_, None) => format!("at least {least}"),
        _ if most_us == Some(least_us) => Span(least_us).to_string(),
        (_, Some(most)) => format!("{least} to {most}"),
    })
}

/// Formats the length of a downtime that ended with a restart, or the known part of any other.
pub(super) fn of_downtime(cx: &RunContext, downtime: &Downtime) -> Option<String> {
    let rounding_us = |event| cx.timelines.timing.rounding_us(cx, event);
    let least_us =
        downtime.known.map_or(0, |it| it.length_us().saturating_sub(rounding_us(it.events[0])));
    let most_us = downtime
        .restart
        .map(|it| cx.elapsed_us(downtime.last_sign, it).saturating_add(rounding_us(it)));
    // A quiet server's last line may be from long before.
    let most_us = most_us.filter(|it| least_us == 0 || it / 2 <= least_us);
    bounds(least_us, most_us).filter(|_| cx.has_measured_outages())
}

/// Returns the first sentence of a production log's headline.
pub(super) fn of_outages(cx: &RunContext) -> String {
    let outages = &cx.timelines.outages[..];
    let Some(last) = outages.last() else { return no_outage(cx) };
    let least_us: u64 = outages.iter().map(|it| it.least_us).sum();
    let most_us: Option<u64> = outages.iter().map(|it| it.most_us).sum();

    let local = longest_leaderless(cx, outages).filter(|it| it.range.length_us() / 2 > least_us);
    let is_planned = outages.iter().all(|it| it.is_planned);
    let is_certain = least_us > 0
        || is_planned
        || cx.leaderships().count() > 1
        || cx.leaderships().any(|it| it.end.is_some());
    let length = bounds(least_us, most_us).filter(|_| is_certain);
    let is_vague = least_us < cx.timelines.timing.timeout_us / 2
        && most_us
            .is_none_or(|it| it / outages.len() as u64 > 2 * cx.timelines.timing.detection_us);
    let local = local.filter(|it| it.range.length_us() >= cx.timelines.timing.timeout_us / 2);
    let Some(length) = length.filter(|_| !is_vague && local.is_none()) else {
        let question = if is_certain {
            "how long the cluster could not commit"
        } else {
            "whether the cluster could commit"
        };
        let most_us = most_us.filter(|_| unobserved(cx).is_none());
        let limit = bounds(least_us, most_us)
            .map(|it| format!(" ({it})"))
            .filter(|_| is_certain && (most_us.is_some() || !is_vague));
        let local = local.map(|it| format!(": {}", of_leaderless(cx, it)));
        return format!(
            "The log cannot tell {question}{}{}.",
            limit.unwrap_or_default(),
            local.unwrap_or_default()
        );
    };
    let count = outages.len();
    let what = match count {
        _ if is_planned => format!("{count} planned {}", plural(count, "handover", "handovers")),
        1 if last.is_ongoing => "an outage whose end the log does not show".to_owned(),
        1 => "1 outage".to_owned(),
        _ if last.is_ongoing => {
            format!("{count} outages; the log does not show the last one's end")
        }
        _ if outages.iter().any(|it| it.least_us == 0 && !it.is_planned) => {
            format!("up to {count} outages")
        }
        _ => format!("{count} outages"),
    };
    let gap = unobserved(cx)
        .map(|it| format!("; the log does not cover another {it}"))
        .unwrap_or_default();
    format!("The cluster could not commit for {length}, in {what}{gap}.")
}

fn no_outage(cx: &RunContext) -> String {
    if cx.timelines.available.iter().next().is_none()
        && cx.leaderships().all(|it| it.term == 0 && !it.has_victory)
    {
        return "The log cannot tell whether the cluster could commit.".to_owned();
    }
    match unobserved(cx) {
        Some(span) => format!("The log shows no outage, but has a gap of {span}."),
        None => "The log shows no outage.".to_owned(),
    }
}

fn unobserved(cx: &RunContext) -> Option<Span> {
    let since_us = cx.setup_end.map_or(0, |it| cx.at_us(it));
    Some(Span(cx.timelines.unobserved_us(since_us))).filter(|it| it.0 > 0)
}

/// Formats a clause such as `S1 had no leader for the last 4 s`.
pub(super) fn of_leaderless(cx: &RunContext, leaderless: &Leaderless) -> String {
    let last = if leaderless.is_ongoing { "the last " } else { "" };
    format!(
        "{} had no leader for {last}{}",
        cx.name(leaderless.server),
        Span(leaderless.range.length_us())
    )
}

fn longest_leaderless<'a>(cx: &'a RunContext, outages: &[Outage]) -> Option<&'a Leaderless> {
    let all = cx
        .run
        .speakers
        .iter()
        .flat_map(|it| cx.timelines.contact(it).leaderless_since(outages[0].from_us));
    let during = all.filter(|it| cx.timelines.outage_at(it.range.from_us).is_some());
    during.max_by_key(|it| it.range.length_us())
}
