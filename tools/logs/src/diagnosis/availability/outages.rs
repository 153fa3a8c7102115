//! Bounds each outage by the evidence of a working leader before and after it.
//!
//! A *window* is a time in which the cluster may have been unable to commit. Its length is an
//! outage's upper bound, and the part of it that `unavailable` proves is the lower bound.

use super::onset::{self, DELIVERY_US};
use super::ranges::{Ranges, TimeRange};
use super::unavailable::certain_end;
use super::{Leaderless, Outage};
use crate::diagnosis::history::{Leadership, Size};
use crate::diagnosis::periods::LeaderPeriod;
use crate::diagnosis::run_context::RunContext;
use crate::{EventKind, Format};

/// The end of a window after which the log shows no working leader.
const OPEN_US: u64 = u64::MAX;

/// Returns the outages, and the times at which a leader had a quorum.
pub(super) fn find(cx: &RunContext) -> (Vec<Outage>, Ranges) {
    if !cx.history.shows.times || cx.is_free_text() {
        return Default::default();
    }

    // A production log shows only changes of state. Other logs show the leader's messages too.
    let (windows, working) = if cx.is_production() {
        (Search::new(cx).windows(), undisputed(cx))
    } else {
        let working = cx.leaderships().filter_map(|leadership| acknowledged(cx, leadership));
        (around_traffic(cx), working.collect::<Ranges>())
    };
    let outages = windows.iter().filter_map(|window| outage(cx, window));
    (outages.collect(), working.without(&windows).without(&cx.timelines.unavailable))
}

/// Turns a window into an outage, unless it is only the cluster's first election or final shutdown.
fn outage(cx: &RunContext, window: TimeRange) -> Option<Outage> {
    let (run, timing) = (cx.whole_run(), cx.timelines.timing);
    let is_ongoing = window.until_us == OPEN_US;
    let length_us = window.length_us();
    let window = window.ending_at(window.until_us.min(run.until_us));
    let certain: Vec<_> = cx.timelines.unavailable.within(window).collect();
    let before = cx.period_at(window.events[0]).leadership;
    // A log that begins with an election does not show a failure.
    let is_first_election = window.from_us == run.from_us
        && window.length_us() <= timing.timeout_us / 2 + timing.resolution_us;
    let is_opening = before.is_none() && !is_ongoing && (!cx.is_production() || is_first_election);

    // Neither does one that ends because the servers were shut down, if no trouble came before.
    let first_stop = cx.history.members.iter().filter_map(|member| member.stopped).min();
    let is_shutdown = is_ongoing
        && cx.has_shut_down()
        && cx.run.speakers.len() >= Size::of(cx.voters_at(window.events[0]).1).quorum
        && certain.first().is_none_or(|range| Some(range.events[0]) >= first_stop);
    if is_opening || is_shutdown {
        return None;
    }

    let is_brief =
        !is_ongoing && window.length_us() <= timing.timeout_us + 2 * timing.resolution_us;
    let replaced = cx.leadership_before(window.events[0]);
    let mut events: Vec<_> = certain.first().map(|range| range.events[0]).into_iter().collect();
    events.extend(window.events);
    events.dedup();
    Some(Outage {
        from_us: window.from_us,
        until_us: window.until_us,
        least_us: certain.iter().map(|range| range.length_us()).sum(),
        most_us: (has_beginning(cx, window) && !is_ongoing).then_some(length_us),
        is_ongoing: is_ongoing && !has_later_leader(cx),
        is_planned: is_brief && replaced.is_some_and(|leadership| leadership.transfer.is_some()),
        events,
    })
}

/// Whether the log shows that the cluster worked before the window. The first line of a log is no
/// such sign, since an excerpt may begin at any time in an outage.
fn has_beginning(cx: &RunContext, window: TimeRange) -> bool {
    let [first, _] = window.events;
    let is_inside = window.from_us > cx.whole_run().from_us;
    let before = cx.period_at(first).leadership;
    if !cx.is_production() {
        return is_inside || before.is_some();
    }
    let Some(leadership) = before else {
        // Another server's file may begin earlier than that of the one in trouble.
        let lives = &cx.history.member(cx.log.events[first].server).lives;
        return lives.first().is_some_and(|life| cx.at_us(life.first()) < window.from_us);
    };

    // A first leader that is deposed at once may only have interrupted an earlier outage.
    let timing = cx.timelines.timing;
    let is_interlude = cx.setup_end.is_none()
        && cx.leaderships().next().is_some_and(|earliest| {
            earliest.is_identified()
                && cx.elapsed_us(earliest.begin, first)
                    <= timing.timeout_us / 2 + timing.resolution_us
        });
    let is_announced =
        leadership.transfer.is_some_and(|transfer| cx.at_us(transfer) == window.from_us);
    is_announced || (is_inside && !is_interlude)
}

/// Whether the trouble at the end belongs to a term before the last leader's, so that only a wrong
/// clock makes it later.
fn has_later_leader(cx: &RunContext) -> bool {
    let Some(leadership) = cx.leaderships().max_by_key(|leadership| leadership.term) else {
        return false;
    };
    let mut campaigns =
        cx.history.campaigns.iter().filter(|campaign| campaign.begin > leadership.begin);
    leadership.has_victory
        && certain_end(cx, leadership).is_none()
        && campaigns.clone().next().is_some()
        && campaigns.all(|campaign| (1..=leadership.term).contains(&campaign.term))
}

/// Returns the time up to the last message that a majority acknowledged.
fn acknowledged(cx: &RunContext, leadership: &Leadership) -> Option<TimeRange> {
    let mut latest: Vec<_> =
        leadership.links.iter().filter_map(|link| Some(link.answers?.1)).collect();
    latest.sort_unstable();
    // With the leader, `quorum - 1` followers are a majority, and `nth` counts from 0.
    let needed = cx.history.size?.quorum.checked_sub(2)?;
    Some(cx.range(leadership.begin, *latest.iter().rev().nth(needed)?))
}

/// Returns the windows of a log that shows the servers' messages.
fn around_traffic(cx: &RunContext) -> Ranges {
    let windows = cx.timelines.unavailable.iter().map(|range| {
        let [first, last] = range.events;

        // Unless a crash dates it, the outage may have begun just after the last acknowledged
        // message.
        let from_us = match cx.period_at(first).leadership {
            _ if cx.log.events[first].kind == EventKind::Crash => range.from_us,
            Some(leadership) => acknowledged(cx, leadership)
                .map_or(cx.at_us(leadership.begin), |range| range.until_us),
            None => cx.whole_run().from_us,
        };
        let is_open =
            last == cx.last_event() && cx.leaderships().all(|leadership| leadership.begin != last);
        let until_us = if is_open { OPEN_US } else { range.until_us };
        range.starting_at(from_us.min(range.from_us)).ending_at(until_us)
    });
    windows.collect()
}

/// Returns the times at which a running server had a leader, and would have reported its loss.
fn undisputed(cx: &RunContext) -> Ranges {
    let detection_us = cx.timelines.timing.detection_us;
    let led = cx.contacts().flat_map(|contact| &contact.led);
    // Only etcd's and KRaft's followers print each new leader. In other formats, trust a range only
    // if it is the leader's own, or every voter's log is there.
    let led = led.filter(|range| {
        matches!(cx.history.format, Format::Etcd | Format::Kraft)
            || matches!(cx.log.events[range.events[0]].kind, EventKind::Lead { .. })
            || cx.has_all_voters(range.events[1])
    });
    let awake_until_us = cx.timelines.possible_pause_us.unwrap_or(OPEN_US);
    let end_us =
        |range: &TimeRange| range.until_us.saturating_sub(detection_us).min(awake_until_us);
    led.map(|range| range.ending_at(end_us(range))).collect()
}

/// The search for the windows of a production log.
struct Search<'a> {
    cx: &'a RunContext<'a>,
    /// The times at which a server had found a leader, with their events, sorted.
    recoveries: Vec<(u64, usize)>,
}

impl<'a> Search<'a> {
    fn new(cx: &'a RunContext) -> Self {
        let led = cx.contacts().flat_map(|contact| &contact.led);
        let mut recoveries: Vec<_> = led.map(|range| (range.from_us, range.events[0])).collect();
        recoveries.sort_unstable();
        Self { cx, recoveries }
    }

    /// Returns the windows around all changes of leader and all other trouble.
    fn windows(&self) -> Ranges {
        let cx = self.cx;

        // Each change of leader after the cluster's setup is a window.
        let periods = cx.leader_periods.iter().filter(|period| period.begin() >= cx.setup_end);
        let changes: Ranges = periods.filter_map(|period| self.change(period)).collect();

        // A server without a leader casts doubt on the cluster, unless the others kept theirs.
        let leaderless = cx.contacts().flat_map(|contact| &contact.leaderless);
        let doubts = leaderless.filter(|leaderless| !self.is_local(leaderless));
        let doubts = doubts.map(|doubt| doubt.range);
        let doubts = doubts.filter(|doubt| changes.at(doubt.from_us).is_none());

        // Widen each trouble to the next recovery and back to its earliest onset, except on a side
        // where a change of leader already bounds it.
        let troubles = cx.timelines.unavailable.iter().chain(doubts);
        let troubles = troubles.filter(|trouble| Some(trouble.events[0]) > cx.setup_end);
        let troubles = troubles.map(|trouble| {
            let window = match changes.within(trouble).last() {
                Some(change) if trouble.until_us - change.until_us <= DELIVERY_US => trouble,
                _ if self.ends_with_victory(trouble) => trouble,
                _ => self.until_recovery(trouble),
            };
            if changes.at(trouble.from_us).is_some() {
                return window;
            }
            window.starting_at(onset::earliest_us(cx, trouble.events[0]).min(trouble.from_us))
        });

        // The last line of a window may be later than its timestamp says.
        let end_us =
            |window: TimeRange| window.until_us.saturating_add(cx.rounding_us(window.events[1]));
        changes.iter().chain(troubles).map(|window| window.ending_at(end_us(window))).collect()
    }

    /// Returns the window around the end of a period's leadership.
    fn change(&self, period: &LeaderPeriod) -> Option<TimeRange> {
        let (cx, leadership) = (self.cx, period.leadership?);

        // The leadership was over by its own end or its successor's win. A follower that campaigned
        // around then may have noticed earlier.
        let end = certain_end(cx, leadership);
        let latest = end.into_iter().chain(period.next_begin()).min()?;
        let since_us = cx.at_us(latest).saturating_sub(cx.timelines.timing.timeout_us);
        let campaigns = cx.contacts().filter_map(|contact| {
            let campaign = contact.leaderless_since(since_us).first()?;
            (!self.is_local(campaign)).then_some(campaign.range.events[0])
        });
        let first = campaigns.filter(|event| *event >= leadership.begin).fold(latest, usize::min);

        // A transfer begins when it is announced, but a failure before anybody notices.
        let from_us = match leadership.transfer {
            Some(transfer) => cx.at_us(transfer.min(first)),
            None => onset::earliest_us(cx, first),
        };

        // The window ends at the successor's win if no other leader can lie between them.
        let window = match period.next {
            Some(next) if period.has_consecutive_terms() && next.has_victory => {
                cx.range(first, next.begin)
            }
            Some(next) if next.begin == latest => cx.range(first, latest),
            _ => self.until_recovery(cx.range(first, latest)),
        };
        Some(window.starting_at(from_us))
    }

    /// Whether the trouble ends as a server follows a leader that has just won.
    fn ends_with_victory(&self, trouble: TimeRange) -> bool {
        let (cx, [first, last]) = (self.cx, trouble.events);
        matches!(cx.log.events[last].kind, EventKind::Follow { .. })
            && cx.period_at(last).leadership.is_some_and(|won| {
                won.has_victory
                    && won.begin > first
                    && cx.elapsed_us(won.begin, last) <= DELIVERY_US
            })
    }

    /// Extends a time of trouble to the next evidence of a leader.
    fn until_recovery(&self, trouble: TimeRange) -> TimeRange {
        let cx = self.cx;
        let later = self.recoveries.partition_point(|recovery| recovery.0 < trouble.until_us);
        // A recovery that is dated later than its event was inferred from a follower's silence.
        // That is weak evidence, since the server may have been paused, so it must begin after the
        // trouble.
        let is_valid = |(at_us, event): &&(u64, usize)| {
            let is_stated = cx.at_us(*event) == *at_us;
            if is_stated { *event > trouble.events[0] } else { *event >= trouble.events[1] }
        };
        let found = self.recoveries[later..].iter().find(is_valid).copied();
        // A leader that outlasts the trouble has its quorum back.
        let leader =
            cx.period_at(trouble.events[1]).leadership.filter(|leadership| leadership.has_victory);
        let settled_us = trouble.until_us.saturating_add(cx.timelines.timing.detection_us);
        let survived = leader.filter(|leadership| cx.at_us(leadership.last_active) > settled_us);
        let survived = survived.map(|leadership| (settled_us, leadership.last_active));
        let (until_us, event) =
            found.into_iter().chain(survived).min().unwrap_or((OPEN_US, trouble.events[1]));
        TimeRange { until_us, events: [trouble.events[0], event], ..trouble }
    }

    /// Whether the others kept their leader while this server had none.
    fn is_local(&self, leaderless: &Leaderless) -> bool {
        let (cx, Leaderless { server, range, .. }) = (self.cx, *leaderless);
        let [first, last] = range.events;
        let period = cx.period_at(first);

        // A server that is no voter says nothing about the quorum.
        let Some(leadership) = period.leadership else { return false };
        if !cx.voters_at(first).0.contains(server) && server != leadership.leader {
            return true;
        }

        // The rest needs the leader's own log, to see whether it outlasted this time.
        if server == leadership.leader {
            return false;
        }
        let Some(life) = cx.history.member(leadership.leader).life_at(first) else { return false };
        let end = certain_end(cx, leadership).into_iter().chain(period.next_begin());
        let (end, timing) = (end.min().unwrap_or(usize::MAX), cx.timelines.timing);
        let lasts = end == usize::MAX || cx.elapsed_us(last, end) > timing.timeout_us;
        // A leader that runs steps down without a majority, but a paused one does not.
        let next_line = life.events.get(life.events.partition_point(|event| *event < first));
        let is_awake = next_line.is_some_and(|&line| {
            let is_during = leaderless.is_ongoing || cx.elapsed_us(line, last) > timing.timeout_us;
            line < end && (is_during || cx.elapsed_us(first, line) <= timing.detection_us)
        });
        let is_brief = !leaderless.is_ongoing && range.length_us() < timing.timeout_us;

        // If the leadership ended soon afterwards, the leader may have failed already. That is
        // ruled out only if this server lost it longer before that end than noticing a failure
        // takes.
        if lasts {
            is_awake || is_brief
        } else {
            is_awake && cx.elapsed_us(first, end) > timing.detection_us
        }
    }
}
