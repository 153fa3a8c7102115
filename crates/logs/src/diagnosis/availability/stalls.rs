//! Finds the traces of a pause. A server that resumes answers its waiting vote requests all at once,
//! and an etcd leader finds its heartbeats late and its connections timed out.

use super::ranges::TimeRange;
use crate::context::Failure;
use crate::diagnosis::history::{Warning, WarningKind};
use crate::diagnosis::run_context::RunContext;
use crate::{Format, Server};

/// The smallest number of a candidate's requests that counts as a backlog.
const BACKLOG: usize = 3;

/// A silence of a server, after which it had work to catch up on.
#[derive(Clone, Copy)]
pub(in crate::diagnosis) struct Stall {
    pub server: Server,
    /// The first answer to a backlog of requests, or the report of a late heartbeat.
    pub event: usize,
    /// The time between the server's lines.
    pub silence: TimeRange,
}

pub(super) fn find(cx: &RunContext) -> Vec<Stall> {
    if !cx.has_measured_outages() {
        return Vec::new();
    }
    let answers = cx.history.answers.iter().filter(|it| !it.is_received);
    let mut answers: Vec<_> =
        answers.filter_map(|it| Some((it.voter, it.candidate?, it.event))).collect();
    answers.sort_unstable();
    // No candidate asks again this soon, even with the shortest timeout that is in use.
    let soon_us = if cx.history.format == Format::HashiCorp { 300_000 } else { 25_000 };
    let bursts =
        answers.chunk_by(|a, b| (a.0, a.1) == (b.0, b.1) && cx.elapsed_us(a.2, b.2) < soon_us);
    let backlogs =
        bursts.filter(|it| it.len() >= BACKLOG).filter_map(|it| Stall::before(cx, it[0].2));
    let delays =
        cx.history.warnings_of(WarningKind::Slow).filter_map(|it| Stall::before(cx, it.event));
    // A leader that was replaced meanwhile is explained by its successor.
    let delays = delays.filter(|stall| {
        let leadership = cx.period_at(stall.silence.events[0]).leadership;
        let end = leadership.and_then(|it| it.end);
        end.is_none_or(|it| cx.elapsed_us(stall.event, it.event) > cx.timelines.timing.timeout_us)
            && stall
                .warnings(cx)
                .any(|it| cx.log.contexts()[it.event].failure == Some(Failure::Timeout))
    });
    let mut stalls: Vec<_> = backlogs.chain(delays).collect();
    stalls.sort_by_key(|it| it.silence.events);
    stalls.dedup_by_key(|it| it.silence);
    stalls
}

impl Stall {
    /// Returns the silence that ended shortly before `event`, if there was one.
    fn before(cx: &RunContext, event: usize) -> Option<Self> {
        let (server, timing) = (cx.log.events[event].server, cx.timelines.timing);
        let events = &cx.history.member(server).life_at(event)?.events;
        let (before, after) = events
            .split_at(events.partition_point(|it| cx.elapsed_us(*it, event) > timing.timeout_us));
        let silence = cx.range(*before.last()?, *after.first()?);
        (silence.length_us() > timing.detection_us).then_some(Self { server, event, silence })
    }

    /// Returns the warnings that the server printed when it resumed.
    fn warnings<'a>(self, cx: &'a RunContext) -> impl Iterator<Item = &'a Warning> {
        let later = cx.history.warnings_in(self.silence.events[1], usize::MAX).iter();
        let soon = later.take_while(move |it| {
            cx.elapsed_us(self.event, it.event) < cx.timelines.timing.timeout_us
        });
        soon.filter(move |it| it.server == self.server)
    }

    /// Returns the time for which the server was a leader that did not run. Had only the network held
    /// up its messages, it would have reported that it could not reach the follower that timed out.
    pub fn of_leader(self, cx: &RunContext) -> Option<TimeRange> {
        let TimeRange { from_us, until_us, events: [_, resumed] } = self.silence;
        let leadership = cx.period_at(resumed).leadership.filter(|it| it.leader == self.server)?;
        // etcd takes seconds to report a silent peer, but it does report its own late heartbeats.
        let is_paused = cx.history.format == Format::HashiCorp
            || self.warnings(cx).any(|it| it.kind == WarningKind::Slow);
        let recent_us = until_us.saturating_sub(cx.timelines.timing.timeout_us);
        let campaigns = cx
            .run
            .speakers
            .iter()
            .filter_map(|it| cx.timelines.contact(it).leaderless_since(recent_us).first());
        let first =
            campaigns.filter(|it| it.range.from_us > from_us).map(|it| it.range.events[0]).min()?;
        let is_leading = leadership.end.is_none_or(|it| it.event >= resumed);
        (is_paused && is_leading && cx.has_all_voters(resumed)).then(|| cx.range(first, resumed))
    }
}
