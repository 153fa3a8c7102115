//! Bounds each outage by the evidence of a working leader before and after it.

use super::ranges::{Ranges, TimeRange};
use super::unavailable::certain_end;
use super::{Leaderless, Outage};
use crate::diagnosis::history::{EndKind, Leadership};
use crate::diagnosis::run_context::RunContext;
use crate::diagnosis::scan::is_closed_connection;
use crate::diagnosis::timeline::LeaderPeriod;
use crate::{Detail, EventKind, Format};

/// The end of a window after which the log shows no working leader.
const OPEN_US: u64 = u64::MAX;

/// The time allowed for a peer to report a connection that the operating system has closed.
const CLOSE_US: u64 = 100_000;

/// Returns the outages, and the times at which a leader had a quorum.
pub(super) fn find(cx: &RunContext) -> (Vec<Outage>, Ranges) {
    if !cx.history.shows.times || cx.is_free_text() {
        return Default::default();
    }
    let (windows, working) = if cx.history.format.is_production() {
        (Search::new(cx).windows(), undisputed(cx))
    } else {
        let working: Ranges = cx.leaderships().filter_map(|it| acknowledged(cx, it)).collect();
        (around_traffic(cx), working)
    };
    let outages = windows.iter().filter_map(|window| outage(cx, window));
    (outages.collect(), working.without(&windows))
}

fn outage(cx: &RunContext, window: TimeRange) -> Option<Outage> {
    let (run, timing) = (cx.whole_run(), cx.timelines.timing);
    let is_ongoing = window.until_us == OPEN_US;
    let window = window.ending_at(window.until_us.min(run.until_us));
    let certain: Vec<_> = cx.timelines.unavailable.within(window).collect();
    let is_setup = !is_ongoing && cx.setup_end().is_some_and(|it| window.events[1] <= it);
    if is_setup || is_ongoing && cx.has_shut_down() {
        return None;
    }
    let before = cx.period_at(window.events[0]).leadership;
    let has_beginning = before.is_some() || window.from_us > run.from_us;
    let is_brief = !is_ongoing && window.length_us() <= timing.timeout_us;
    let mut events: Vec<_> = certain.first().map(|it| it.events[0]).into_iter().collect();
    events.extend(window.events);
    events.dedup();
    Some(Outage {
        from_us: window.from_us,
        until_us: window.until_us,
        least_us: certain
            .iter()
            .map(|it| it.length_us().saturating_sub(timing.resolution_us))
            .sum(),
        most_us: (has_beginning && !is_ongoing)
            .then(|| window.length_us().saturating_add(timing.resolution_us)),
        is_ongoing,
        is_planned: is_brief && before.is_some_and(|it| it.transfer.is_some()),
        events,
    })
}

/// Returns the time up to the last message that a majority acknowledged.
fn acknowledged(cx: &RunContext, leadership: &Leadership) -> Option<TimeRange> {
    let mut latest: Vec<_> = leadership.links.iter().filter_map(|it| Some(it.answers?.1)).collect();
    latest.sort_unstable();
    let needed = cx.history.size?.quorum.checked_sub(2)?;
    Some(cx.range(leadership.begin, *latest.iter().rev().nth(needed)?))
}

/// Returns the windows of a log that shows the servers' messages.
fn around_traffic(cx: &RunContext) -> Ranges {
    let windows = cx.timelines.unavailable.iter().map(|range| {
        let [first, last] = range.events;
        let from_us = match cx.period_at(first).leadership {
            _ if cx.log.events[first].what == EventKind::Crash => range.from_us,
            Some(it) => acknowledged(cx, it).map_or(cx.at_us(it.begin), |it| it.until_us),
            None => cx.whole_run().from_us,
        };
        let is_open = last == cx.last_event() && cx.leaderships().all(|it| it.begin != last);
        let until_us = if is_open { OPEN_US } else { range.until_us };
        range.starting_at(from_us.min(range.from_us)).ending_at(until_us)
    });
    windows.collect()
}

/// Returns the times at which a running server had a leader, and would have reported its loss.
fn undisputed(cx: &RunContext) -> Ranges {
    let detection_us = cx.timelines.timing.detection_us;
    let led = cx.run.speakers.iter().flat_map(|it| &cx.timelines.contact(it).led);
    // Leaders can change without a line from a follower that does not name them.
    let led = led.filter(|it| {
        matches!(cx.history.format, Format::Etcd | Format::Kraft)
            || matches!(cx.log.events[it.events[0]].what, EventKind::Lead { .. })
            || cx.has_all_voters(it.events[1])
    });
    led.map(|it| it.ending_at(it.until_us.saturating_sub(detection_us))).collect()
}

/// The search for the windows of a production log.
struct Search<'a> {
    cx: &'a RunContext<'a>,
    /// The times at which a server had found a leader, with their events, sorted.
    recoveries: Vec<(u64, usize)>,
}

impl<'a> Search<'a> {
    fn new(cx: &'a RunContext) -> Self {
        let led = cx.run.speakers.iter().flat_map(|it| &cx.timelines.contact(it).led);
        let mut recoveries: Vec<_> = led.map(|it| (it.from_us, it.events[0])).collect();
        recoveries.sort_unstable();
        Self { cx, recoveries }
    }

    fn windows(&self) -> Ranges {
        let cx = self.cx;
        let changes: Ranges = cx.leader_periods.iter().filter_map(|it| self.change(it)).collect();
        let leaderless = cx.run.speakers.iter().flat_map(|it| &cx.timelines.contact(it).leaderless);
        let doubts = leaderless.filter(|it| !self.is_local(it)).map(|it| it.range);
        let doubts = doubts.filter(|it| changes.at(it.from_us).is_none());
        let troubles = cx.timelines.unavailable.iter().chain(doubts).map(|trouble| {
            let window = match changes.within(trouble).last() {
                Some(it) if trouble.until_us - it.until_us <= CLOSE_US => trouble,
                _ => self.until_recovery(trouble),
            };
            match changes.at(trouble.from_us) {
                Some(_) => window,
                None => window.starting_at(self.onset_us(trouble.events[0]).min(trouble.from_us)),
            }
        });
        changes.iter().chain(troubles).collect()
    }

    /// Returns the window around the end of a period's leadership.
    fn change(&self, period: &LeaderPeriod) -> Option<TimeRange> {
        let (cx, leadership) = (self.cx, period.leadership?);
        let end = certain_end(cx, leadership);
        let latest = end.into_iter().chain(period.next.map(|it| it.begin)).min()?;
        let campaigns = cx.run.speakers.iter().filter_map(|server| {
            let since_us = cx.at_us(latest).saturating_sub(cx.timelines.timing.timeout_us);
            let campaign = cx.timelines.contact(server).leaderless_since(since_us).first();
            campaign.filter(|it| !self.is_local(it)).map(|it| it.range.events[0])
        });
        let first = campaigns.filter(|it| *it >= leadership.begin).fold(latest, usize::min);
        let from_us = match leadership.transfer {
            Some(transfer) => cx.at_us(transfer.min(first)),
            None => self.onset_us(first),
        };
        let window = match period.next {
            Some(next) if period.has_consecutive_terms() && next.has_victory => {
                cx.range(first, next.begin)
            }
            Some(next) if next.begin == latest => cx.range(first, latest),
            _ => self.until_recovery(cx.range(first, latest)),
        };
        Some(window.starting_at(from_us))
    }

    /// Extends a time of trouble to the next evidence of a leader.
    fn until_recovery(&self, trouble: TimeRange) -> TimeRange {
        let cx = self.cx;
        let later = self.recoveries.partition_point(|it| it.0 < trouble.until_us);
        // Silence is weak evidence, since the server may have been paused.
        let is_valid = |(at_us, event): &&(u64, usize)| match cx.at_us(*event) == *at_us {
            true => *event > trouble.events[0],
            false => *event >= trouble.events[1],
        };
        let found = self.recoveries[later..].iter().find(is_valid).copied();
        // A leader that outlasts the trouble has its quorum back.
        let leader = cx.period_at(trouble.events[1]).leadership.filter(|it| it.has_victory);
        let settled_us = trouble.until_us.saturating_add(cx.timelines.timing.detection_us);
        let survived = leader.filter(|it| cx.at_us(it.last_active) > settled_us);
        let survived = survived.map(|it| (settled_us, it.last_active));
        let (until_us, event) =
            found.into_iter().chain(survived).min().unwrap_or((OPEN_US, trouble.events[1]));
        TimeRange { until_us, events: [trouble.events[0], event], ..trouble }
    }

    /// Whether the others kept their leader while this server had none.
    fn is_local(&self, leaderless: &Leaderless) -> bool {
        let (cx, Leaderless { server, range, .. }) = (self.cx, *leaderless);
        let [first, last] = range.events;
        let period = cx.period_at(first);
        let Some(leadership) = period.leadership else { return false };
        if !cx.voters_at(first).0.contains(server) && server != leadership.leader {
            return true;
        }
        let life = cx.history.member(leadership.leader).life_at(first);
        let Some(life) = life.filter(|_| leadership.leader != server) else { return false };
        let end = certain_end(cx, leadership).into_iter().chain(period.next.map(|it| it.begin));
        let (end, timing) = (end.min().unwrap_or(usize::MAX), cx.timelines.timing);
        let lasts = end == usize::MAX || cx.elapsed_us(last, end) > timing.timeout_us;
        // A leader that runs steps down without a majority, but a paused one does not.
        let next_line = life.events.get(life.events.partition_point(|it| *it < first));
        let is_awake = next_line
            .is_some_and(|it| *it < end && cx.elapsed_us(first, *it) <= timing.detection_us);
        let is_brief = !leaderless.is_ongoing && range.length_us() < timing.timeout_us;
        if lasts {
            is_awake || is_brief
        } else {
            is_awake && cx.elapsed_us(first, end) > timing.detection_us
        }
    }

    /// Returns the earliest time at which the trouble that `event` first shows can have begun.
    fn onset_us(&self, event: usize) -> u64 {
        let (cx, timing) = (self.cx, self.cx.timelines.timing);
        let (at_us, server) = (cx.at_us(event), cx.log.events[event].server);
        let leadership = cx.period_at(event.saturating_sub(1)).leadership;
        let earliest_us = match leadership.filter(|it| it.has_victory || it.term > 0) {
            Some(leadership) => cx.at_us(leadership.begin).min(at_us),
            None => cx.whole_run().from_us,
        };
        let member = cx.history.member(server);
        let Some(life) = member.life_at(event) else { return earliest_us };
        let unnoticed_us = at_us.saturating_sub(timing.detection_us);
        let old = life.events.partition_point(|it| cx.at_us(*it) < unnoticed_us);
        let mut near =
            life.events[old..].iter().take_while(|it| cx.elapsed_us(event, **it) <= CLOSE_US);
        let closed = near.find(|it| is_closed_connection(&cx.log.contexts()[**it]));
        let is_deposed = leadership
            .and_then(|it| it.end)
            .is_some_and(|end| end.event == event && matches!(end.kind, EndKind::SteppedDown(_)));
        let onset_us = match (life.stop.filter(|it| *it <= event), closed) {
            (Some(stop), _) => cx.at_us(stop),
            // etcd holds a connection to each peer, and sees at once that it is closed.
            (_, Some(closed)) if cx.history.format == Format::Etcd && *closed == event => {
                at_us.saturating_sub(CLOSE_US)
            }
            // The server has just started, so it saw nothing of the beginning.
            _ if old == 0 && !(cx.has_all_voters(event) && !life.is_new) => {
                let led = &cx.timelines.contact(server).led;
                let before = &led[..led.partition_point(|it| it.from_us < at_us)];
                let seen_us = |it: &TimeRange| it.until_us.saturating_sub(timing.detection_us);
                let had_leader =
                    matches!(cx.detail(event), Some(Detail::LostLeader { leader: Some(_) }));
                if had_leader || is_deposed {
                    unnoticed_us
                } else {
                    before.last().map_or(0, seen_us)
                }
            }
            _ if closed.is_some() || cx.has_all_voters(event) => unnoticed_us,
            // The server itself may have been paused since its previous line.
            _ => life.events[..old].last().map_or(0, |it| cx.at_us(*it)),
        };
        onset_us.max(earliest_us)
    }
}
