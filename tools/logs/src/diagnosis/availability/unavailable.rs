//! Finds the times at which no leader can have had a quorum.
//!
//! One server without a leader proves nothing, since the others may have one. The log must account
//! for enough voters, or for all terms.

use super::ranges::{Ranges, TimeRange};
use crate::diagnosis::history::{EndKind, Leadership};
use crate::diagnosis::periods::LeaderPeriod;
use crate::diagnosis::run_context::RunContext;
use crate::{Detail, Format, Servers};

pub(super) fn find(cx: &RunContext) -> Ranges {
    // Each argument proves some ranges, and the result is their union. Free text proves nothing,
    // since any line may have gone unrecognised. A production log, such as etcd's, shows only
    // changes of state, so it is judged by terms and leases. Other logs show messages, and are
    // judged by those if more than one server printed.
    let periods = cx.leader_periods.iter();
    let mut ranges = if cx.is_free_text() { Vec::new() } else { without_majority(cx) };
    if cx.is_production() {
        ranges.extend(periods.clone().filter_map(|period| between_leaders(cx, period)));
        ranges.extend(periods.filter_map(|period| expired_lease(cx, period)));
    } else if cx.run.speakers.len() > 1 && !cx.is_free_text() {
        ranges.extend(periods.filter_map(|period| abandoned(cx, period)));
    }

    // The first line of a range may be later than its timestamp says.
    let start_us = |range: TimeRange| range.from_us.saturating_add(cx.rounding_us(range.events[0]));
    let ranges: Ranges = ranges.into_iter().collect();
    ranges.iter().map(|range| range.starting_at(start_us(range))).collect()
}

/// Returns the times at which so many voters were down or leaderless that the rest is no majority.
fn without_majority(cx: &RunContext) -> Vec<TimeRange> {
    // List the moments at which each server drops out, and at which it is back.
    let mut changes = Vec::new();
    for server in cx.run.speakers.iter() {
        let leaderless = cx.contact(server).leaderless.iter().map(|leaderless| leaderless.range);
        let out: Ranges = cx.presence(server).absent.iter().chain(leaderless).collect();
        for range in out.iter().filter(|range| range.length_us() > 0) {
            changes.push((range.from_us, true, range.events[0], server));
            changes.push((range.until_us, false, range.events[1], server));
        }
    }
    changes.sort_unstable();

    // Go through them in order, and keep each stretch in which too many voters are out.
    let (mut out, mut ranges) = (Servers::default(), Vec::new());
    for &[(_, is_out, event, server), (_, _, next, _)] in changes.array_windows() {
        out.set(server, is_out);
        if cx.lacks_majority(out, event) && cx.lacks_majority(out, next) {
            ranges.push(cx.range(event, next));
        }
    }
    ranges
}

/// Returns the first event at which the leader is known to have stepped down or to be down.
pub(super) fn certain_end(cx: &RunContext, leadership: &Leadership) -> Option<usize> {
    let absent = &cx.presence(leadership.leader).absent;
    let mut absences = absent.since(cx.at_us(leadership.begin)).map(|absence| absence.events[0]);
    let down = absences.find(|event| *event > leadership.begin);
    // A leader keeps working for a while after it announces its shutdown.
    let own = leadership.end.filter(|end| end.kind != EndKind::Stopped).map(|end| end.event);
    own.into_iter().chain(down).min()
}

/// Returns the time after a leader's end for which no other server can have led.
fn between_leaders(cx: &RunContext, period: &LeaderPeriod) -> Option<TimeRange> {
    let leadership = period.leadership?;
    let end = certain_end(cx, leadership)?;

    // If the successor won the very next term, no term is left for another leader.
    let lacks_victory = period.next.is_some_and(|next| !next.has_victory);
    if period.has_consecutive_terms() && !lacks_victory {
        return Some(cx.range(end, period.next_begin()?));
    }

    // Otherwise the log must show the roles of all voters. A candidate that is not among them
    // shows that their list is out of date.
    let (voters, _) = cx.voters_at(end);
    let has_all_voters = cx.has_all_voters(end) && period.challengers.is_subset(voters);
    if !cx.history.shows.roles || !has_all_voters || lacks_victory {
        return None;
    }
    // Every voter would have printed its win, as far as its log goes. So no leader existed until
    // the successor, or until the first of those logs ends.
    let mut until = period.next.map_or(cx.last_event(), |next| next.begin);
    for voter in voters.iter() {
        let lives = &cx.history.member(voter).lives;

        // Follow the voter from its life at `end` through each later one whose start is in the log
        // (`is_new`), until one reaches `until`. If the voter was certainly down (`known`) after
        // the last of them, it cannot have won in that time either.
        let current = lives.partition_point(|life| life.first() <= end).checked_sub(1)?;
        let restarts = lives[current + 1..].iter().take_while(|life| life.is_new);
        let mut lives = [&lives[current]].into_iter().chain(restarts);
        let last =
            lives.clone().find(|life| life.last() >= until).or_else(|| lives.by_ref().last())?;
        let downtime = cx.presence(voter).downtime_after(last.last());
        let downtime = downtime.filter(|downtime| downtime.last_sign == last.last());
        let down = downtime.and_then(|downtime| downtime.known);
        until = until.min(down.map_or(last.last(), |down| down.events[1]));
    }
    Some(cx.range(end, until))
}

/// Returns the last `lease_us` before an unplanned election was won. The *lease* is the time for
/// which a voter refuses candidates after hearing from its leader, so the majority that voted had
/// heard from none for that long.
fn expired_lease(cx: &RunContext, period: &LeaderPeriod) -> Option<TimeRange> {
    let (leadership, next) = (period.leadership?, period.next.filter(|next| next.has_victory)?);
    let (won_us, lease_us) = (cx.at_us(next.begin), cx.timelines.timing.lease_us);
    let campaign = cx.contact(next.leader).leaderless_since(won_us).first()?.range;

    // The winner must have campaigned because its timer expired. In other formats its first line
    // then names the lost leader. etcd prints the candidacy first, so there it is assumed.
    let has_timed_out = cx.history.format == Format::Etcd
        || matches!(cx.detail(campaign.events[0]), Some(Detail::LostLeader { leader: Some(_) }));
    let range = campaign.starting_at(won_us.checked_sub(lease_us)?).ending_at(won_us);
    // The argument fails if a voter had no lease: a deposed leader and a server that has just
    // started vote at once. Without the old leader's log, assume that a campaign longer than the
    // lease may have deposed it.
    let may_be_deposed = if cx.run.speakers.contains(leadership.leader) {
        leadership.end.is_some_and(|end| end.event < next.begin)
    } else {
        campaign.length_us() > lease_us
    };
    let has_start =
        cx.run.speakers.iter().any(|server| {
            cx.presence(server).up.within(range).any(|up| up.from_us > range.from_us)
        });
    let is_plain = leadership.transfer.is_none() && !may_be_deposed && !has_start;
    (lease_us > 0 && has_timed_out && is_plain).then_some(range)
}

/// Returns the time from the end of a leader's traffic to its successor, in a log that shows the
/// servers' messages.
fn abandoned(cx: &RunContext, period: &LeaderPeriod) -> Option<TimeRange> {
    if period.skips_terms() {
        return None;
    }
    let from = period.leaderless_from?;
    // Collect the servers known to have no leader: those stopped at the end, those that left this
    // leader to campaign (`challengers`), and the leader itself if it ended.
    let mut known = cx.stopped();
    known.extend(period.challengers.iter());
    let ended = period.leadership.filter(|leadership| leadership.end.is_some());
    known.extend(ended.map(|leadership| leadership.leader));
    // Servers that the log does not show may have elected a leader among themselves. Without a
    // successor, the range therefore needs so many known servers that the rest is no majority, or
    // every server's lines.
    let is_whole = cx.is_blocking(known) || cx.run.servers.is_subset(cx.run.speakers);
    let until = period.next_begin().or(is_whole.then(|| cx.last_event()))?;
    Some(cx.range(from, until))
}
