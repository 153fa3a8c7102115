//! Explains failures in the log of a production system, such as etcd, by its *timelines*: when each
//! server was up or down, and when it had a leader.

use super::leader_loss::fatal_downtime;
use super::{Explanation, cut_off, members, reported};
use crate::diagnosis::availability::Downtime;
use crate::diagnosis::history::WarningKind;
use crate::diagnosis::lengths;
use crate::diagnosis::run_context::{RunContext, Sentence, statement, times};
use crate::{CauseKind, Detail, Format, Server, Servers, Span, Statement};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// A cause describes at most this many downtimes.
const DOWNTIMES_SHOWN: usize = 3;

/// A follower that gives up and finds the same leader this often in quick succession is impatient.
const FALSE_ALARMS: usize = 3;

/// Adds the explanations that the timelines give, in place of those that only describe symptoms.
pub(super) fn add(cx: &RunContext, found: &mut Vec<Explanation>) {
    use CauseKind::*;
    if !cx.has_measured_outages() {
        return;
    }

    // While a majority was down, failed elections and lost leaders need no cause of their own.
    if let Some((explanation, window)) = majority_down(cx) {
        found.retain(|explanation| {
            let is_inside = |event: &usize| window.contains(&cx.at_us(*event));
            let mut shown = explanation.cause.shown.iter();
            match explanation.cause.kind {
                Unanswered => !explanation.main_events().iter().all(is_inside),
                MajorityLost | LeaderStopped | Unreachable => {
                    !shown.all(|statement| statement.events.iter().any(is_inside))
                }
                _ => true,
            }
        });
        found.insert(0, explanation);
    }

    // A timeout that is too short explains the elections that it began.
    if let Some(explanation) = short_timeout(cx) {
        found.retain(|explanation| !matches!(explanation.cause.kind, VotesRefused | Unanswered));
        found.push(explanation);
    }
    if let Some((explanation, cuts)) = cut_off::explain(cx) {
        // The failed elections and lost majority of the server that is cut off are only symptoms.
        // An explanation that ranks as high as a disruptive server stays.
        let margin_us = 3 * cx.timelines.timing.detection_us;
        let is_near = |event: &usize| {
            let at_us = cx.at_us(*event);
            cuts.iter()
                .any(|cut| cut.from_us <= at_us + margin_us && at_us <= cut.until_us + margin_us)
        };
        let symptoms = [Unanswered, VotesRefused, MajorityLost, SlowServer, Unreachable];
        found.retain(|explanation| {
            !symptoms.contains(&explanation.cause.kind)
                || explanation.rank <= super::rank(DisruptiveServer)
                || !explanation.main_events().iter().any(is_near)
        });
        found.push(explanation);
    }
    found.extend(crashes(cx, found));
    // A failed message to a server that is known to have been down adds nothing.
    found.retain(|explanation| {
        !explanation.is(Unreachable)
            || !explanation.main_events().iter().all(|event| is_to_stopped_peer(cx, *event))
    });

    // Weak evidence is reported only if there is nothing else.
    if found.is_empty() {
        found.extend(lost_leader(cx).or_else(|| lost_contact(cx)));
    }
}

/// States how long a server was down, and whether it announced that.
pub(super) fn describe(cx: &RunContext, server: Server, downtime: &Downtime) -> Statement {
    let length = lengths::of_downtime(cx, downtime);
    let length = length.map_or_default(|length| format!(" for {length}"));
    let name = cx.name(server);
    let Downtime { stop, known, restart, .. } = *downtime;
    let text = match (stop, restart) {
        (Some(stop), _) => format!("{name} {}, and was down{length}.", cx.stop_verb(stop)),
        (None, Some(_)) => {
            format!("{name} was down{length}, and restarted; no shutdown was recognised.")
        }
        (None, None) => {
            format!("{name} was down{length}: it refused connections.")
        }
    };
    statement(text, stop.or(known.map(|range| range.events[0])).into_iter().chain(restart))
}

/// Explains the last or else the longest outage in which too many voters were down, and returns its
/// window.
fn majority_down(cx: &RunContext) -> Option<(Explanation, RangeInclusive<u64>)> {
    // Count the voters that were down at the beginning of each downtime.
    let downs = cx.run.speakers.iter().flat_map(|server| cx.presence(server).down.iter());
    let blocked = downs.filter_map(|range| {
        let event = range.events[0];
        let down = cx.voters_among(members::down_at(cx, event), event);
        let outage = cx.timelines.outage_at(range.from_us)?;
        cx.lacks_majority(down, event).then_some((outage, down, event))
    });
    let (outage, down, event) =
        blocked.max_by_key(|(outage, down, _)| (outage.is_ongoing, outage.least_us, down.len()))?;
    let downtimes = down.iter().filter_map(|server| {
        let life = cx.history.member(server).life_at(event)?;
        Some((server, cx.presence(server).downtime_after(life.last())?))
    });
    let downtimes: Vec<_> = downtimes.collect();
    if downtimes.is_empty() {
        return None;
    }
    let first_few = downtimes.iter().take(DOWNTIMES_SHOWN);
    let shown = first_few.map(|&(server, downtime)| describe(cx, server, downtime)).collect();
    let summary = Sentence::about(down, "were down, which left no majority.");
    let advice =
        "If they were not stopped on purpose, read their last lines and their systems' logs.";
    let explanation = Explanation::new(cx, CauseKind::MajorityLost, summary, shown)
        .advising(advice)
        .ranked_as(CauseKind::DisruptiveServer)
        .current_if(outage.is_ongoing);
    Some((explanation, outage.from_us..=outage.until_us))
}

/// Reports the servers that went down unannounced, unless one of `found` does.
fn crashes(cx: &RunContext, found: &[Explanation]) -> Option<Explanation> {
    let removed = reported::removed(cx);
    let all = cx.run.speakers.iter().flat_map(|server| {
        cx.presence(server).downtimes.iter().map(move |downtime| (server, downtime))
    });

    // A leader's crash may have its own cause already. A restart during the setup is no crash, nor
    // is the end of a removed server.
    let mut of_leaders: BTreeSet<usize> = BTreeSet::new();
    if found.iter().any(|explanation| explanation.is(CauseKind::LeaderStopped)) {
        let fatal = cx.leader_periods.iter().filter_map(|period| fatal_downtime(cx, period));
        of_leaders.extend(fatal.map(|downtime| downtime.last_sign));
    }
    let crashes = all.filter(|(server, downtime)| {
        downtime.stop.is_none()
            && !of_leaders.contains(&downtime.last_sign)
            && match downtime.restart {
                Some(restart) => Some(restart) > cx.setup_end,
                None => !removed.contains(*server),
            }
    });
    let is_new = |(_, statement): &(Server, Statement)| {
        found.iter().all(|explanation| !explanation.cause.shown.contains(statement))
    };
    let described = crashes.map(|(server, downtime)| (server, describe(cx, server, downtime)));
    let (servers, mut shown): (Servers, Vec<_>) = described.filter(is_new).unzip();
    if shown.is_empty() {
        return None;
    }
    shown.truncate(DOWNTIMES_SHOWN);
    let summary = Sentence::about(servers, "went down; no shutdown was recognised.");
    let is_current =
        members::down_at(cx, cx.last_event()).iter().any(|server| servers.contains(server));
    let explanation = Explanation::new(cx, CauseKind::ServerDown, summary, shown);
    Some(explanation.current_if(is_current))
}

/// Whether `event` is a failed message to a server that was down, stopping or starting.
fn is_to_stopped_peer(cx: &RunContext, event: usize) -> bool {
    let Some(Detail::Unreachable { peer }) = cx.detail(event) else { return false };
    let (at_us, margin_us) = (cx.at_us(event), cx.timelines.timing.timeout_us);
    let absence = cx.presence(peer).absent.since(at_us.saturating_sub(margin_us)).next();
    absence.is_some_and(|absence| absence.from_us <= at_us.saturating_add(margin_us))
}

/// Reports the last follower that timed out while its leader had not stepped down.
fn lost_leader(cx: &RunContext) -> Option<Explanation> {
    cx.leader_periods.iter().rev().find_map(|period| {
        let (leadership, campaign) = period.leadership.zip(period.challenge)?;
        let contact = cx.contact(campaign.candidate);
        let first = contact.leaderless_since(cx.at_us(campaign.begin)).first()?.range.events[0];
        let is_loss = contact.has_lost_leader(cx, first)
            && campaign.candidate != leadership.leader
            && leadership.transfer.is_none()
            && leadership.end.is_none_or(|end| end.event >= first);
        let leader = cx.name(leadership.leader);
        let text = Sentence::about(
            campaign.candidate,
            format!("stopped hearing from its leader, {leader}."),
        );
        let explanation = Explanation::stating(cx, CauseKind::Unreachable, text, &[first]);
        is_loss.then(|| explanation.current_if(period.next.is_none()))
    })
}

/// Reports peers that could not be reached for a while.
fn lost_contact(cx: &RunContext) -> Option<Explanation> {
    let removed = reported::removed(cx);
    let mut failures = cx.history.warnings.iter().filter_map(|warning| {
        let WarningKind::Unreachable(peer) = warning.kind else { return None };
        let is_member = !removed.contains(peer) && !removed.contains(warning.server);
        let first_sighting = cx.history.member(peer).sightings.first();
        let has_joined = first_sighting.is_some_and(|sighting| *sighting < warning.event);
        let is_news = Some(warning.event) > cx.setup_end && !is_to_stopped_peer(cx, warning.event);
        // If there are outages, the failure must lie in one. Otherwise it would read as the cause
        // of an outage at another time.
        let is_related = cx.timelines.outages.is_empty()
            || cx.timelines.outage_at(cx.at_us(warning.event)).is_some();
        (is_member && has_joined && is_news && is_related).then_some((warning, peer))
    });
    let (first, peer) = failures.next()?;
    let name = cx.name(peer);
    let text = Sentence::about(first.server, format!("lost contact with {name} for a time."));
    Some(Explanation::stating(cx, CauseKind::Unreachable, text, &[first.event]).current_if(false))
}

/// Reports a follower that keeps timing out soon after it has heard from its leader.
fn short_timeout(cx: &RunContext) -> Option<Explanation> {
    /// Half of etcd's default election timeout.
    const SOON_US: u64 = 500_000;
    if cx.history.format != Format::Etcd {
        return None;
    }
    cx.run.speakers.iter().find_map(|server| {
        // An early timeout is a brief time with a leader, after which the server finds the same
        // leader again.
        let early = cx.contact(server).led.array_windows().filter(|[led, next]| {
            let [before, after] = [led, next].map(|range| cx.detail(range.events[0]));
            before.is_some() && before == after && led.length_us() < SOON_US
        });
        let early: Vec<_> = early.map(|[led, _]| *led).collect();
        if early.len() < FALSE_ALARMS {
            return None;
        }
        let longest_us = early.iter().map(|range| range.length_us()).max()?;
        let longest = Span(longest_us + cx.timelines.timing.resolution_us).ceil();
        let count = times(early.len());
        let text = Sentence::about(
            server,
            format!("timed out {count} within {longest} of hearing from its leader."),
        );
        let mut shown = vec![statement(text.text(cx), early[0].events)];
        shown.extend(cx.history.member(server).election_timeout.map(|(us, event)| {
            statement(format!("Its election timeout is {}.", Span(us)), [event])
        }));
        let explanation = Explanation::new(cx, CauseKind::TimeoutsDespiteHeartbeats, text, shown);
        let suggestion = "Its election timeout is too short for the leader's heartbeat interval.";
        let advice = "Give all members the same --heartbeat-interval and --election-timeout.";
        Some(explanation.suggesting(suggestion).advising(advice))
    })
}
