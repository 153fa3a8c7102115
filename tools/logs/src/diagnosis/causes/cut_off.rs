//! Names the servers that kept running without a leader while the others had one.

use super::Explanation;
use crate::diagnosis::availability::{Leaderless, TimeRange};
use crate::diagnosis::history::Leadership;
use crate::diagnosis::run_context::{RunContext, Sentence, repeatedly, statement};
use crate::{CauseKind, Detail, Server, Servers, Span};
use raftbank_text::plural;

/// A cause describes at most this many of the times, the longest ones.
const TIMES_SHOWN: usize = 3;

/// Returns the explanation, and the times that it covers.
pub(super) fn explain(cx: &RunContext) -> Option<(Explanation, Vec<TimeRange>)> {
    let all = cx.contacts().flat_map(|contact| &contact.leaderless);
    let mut cuts: Vec<_> = all.filter_map(|cut| Some((cut, leader_during(cx, cut)?))).collect();
    cuts.sort_by_key(|(cut, _)| std::cmp::Reverse(cut.range.length_us()));
    let shown = cuts.iter().take(TIMES_SHOWN).map(|(cut, leadership)| {
        let (name, leader) = (cx.name(cut.server), cx.name(leadership.leader));
        let (length, term) = (Span(cut.range.length_us()), cx.term(leadership.term));
        let text = format!("{name} ran for {length} without a leader, while {leader} led{term}.");
        statement(text, cut.range.events)
    });
    let servers: Servers = cuts.iter().map(|(cut, _)| cut.server).collect();
    let extent = match cuts[..] {
        [] => return None,
        [(cut, _)] if cut.is_ongoing => format!(" for the last {}", Span(cut.range.length_us())),
        [(cut, _)] => format!(" for {}", Span(cut.range.length_us())),
        _ if servers.len() == 1 => repeatedly(cuts.len()),
        _ => String::new(),
    };
    let verb = plural(servers.len(), "was", "were");
    let summary = Sentence::about(servers, format!("{verb} cut off from the leader{extent}."));
    let explanation = Explanation::new(cx, CauseKind::CutOff, summary, shown.collect())
        .current_if(cuts.iter().any(|(cut, _)| cut.is_ongoing));
    Some((explanation, cuts.iter().map(|(cut, _)| cut.range).collect()))
}

/// Returns a leadership that was at work for an election timeout while a server had lost its leader.
fn leader_during<'a>(cx: &RunContext<'a>, leaderless: &Leaderless) -> Option<&'a Leadership> {
    let Leaderless { server, range, .. } = *leaderless;
    let [first, last] = range.events;
    // A server that has just started waits for the leader to try it again.
    let had_leader = cx.contact(server).has_lost_leader(cx, first);
    if !had_leader || !cx.voters_at(last).0.contains(server) {
        return None;
    }

    // Try the leader at the beginning of that time, and then the one at its end.
    let timing = cx.timelines.timing;
    let lost = match cx.detail(first) {
        Some(Detail::LostLeader { leader }) => leader,
        _ => None,
    };
    [first, last.saturating_sub(1).max(first)].into_iter().find_map(|event| {
        let period = cx.period_at(event);
        let leadership = period.leadership.filter(|leadership| leadership.leader != server)?;
        let ends = leadership.end.map(|end| end.event).into_iter().chain(period.next_begin());
        // A leader notices late that it has lost its majority.
        let end_us =
            ends.min().map_or(u64::MAX, |end| cx.at_us(end).saturating_sub(timing.detection_us));
        let from = first.max(leadership.begin);
        let until_us = cx.at_us(last).min(end_us);
        // A server is also a little late to learn of a new leader, and more so by a wrong clock.
        let is_new = lost.is_some_and(|lost| lost != leadership.leader);
        let usual_us = if is_new { timing.detection_us } else { timing.timeout_us };
        // The leadership must also cover more than half of the server's time without a leader.
        let shortest_us = (usual_us + timing.resolution_us).max(range.length_us() / 2);
        let is_long = until_us.saturating_sub(cx.at_us(from)) > shortest_us;
        // A line of the leader shows that it ran, and so do followers that did not time out.
        let lines = &cx.history.member(leadership.leader).life_at(from)?.events;
        let line = lines.get(lines.partition_point(|line| *line < from));
        let (voters, count) = cx.voters_at(from);
        let has_leader = |voter: &Server| {
            let led = &cx.contact(*voter).led;
            let range = led.get(led.partition_point(|range| range.until_us < cx.at_us(last)));
            range.is_some_and(|range| range.from_us <= cx.at_us(from))
        };
        let is_awake = line.is_some_and(|line| cx.at_us(*line) + timing.timeout_us / 2 < until_us)
            || voters.iter().filter(has_leader).count() > count / 2;
        (is_long && is_awake).then_some(leadership)
    })
}
