//! Finds the traces of a pause: a server that resumes answers its waiting vote requests all at once.

use super::ranges::TimeRange;
use crate::diagnosis::history::WarningKind;
use crate::diagnosis::run_context::RunContext;
use crate::{Format, Server};

/// No candidate sends this many requests within [`BURST_US`].
const BURST_REQUESTS: usize = 3;
const BURST_US: u64 = 50_000;

/// A silence of a server, after which it answered a backlog of requests.
#[derive(Clone, Copy)]
pub(in crate::diagnosis) struct Stall {
    pub server: Server,
    pub candidate: Server,
    /// The first of the answers.
    pub answer: usize,
    /// The time between the server's lines.
    pub silence: TimeRange,
}

pub(super) fn find(cx: &RunContext) -> Vec<Stall> {
    let answers =
        cx.history.answers.iter().filter(|it| !it.is_received && cx.has_measured_outages());
    let mut answers: Vec<_> =
        answers.filter_map(|it| Some((it.voter, it.candidate?, it.event))).collect();
    answers.sort_unstable();
    let bursts =
        answers.chunk_by(|a, b| (a.0, a.1) == (b.0, b.1) && cx.elapsed_us(a.2, b.2) < BURST_US / 2);
    let timing = cx.timelines.timing;
    let stalls = bursts.filter(|it| it.len() >= BURST_REQUESTS).filter_map(|burst| {
        let (server, candidate, answer) = burst[0];
        let events = &cx.history.member(server).life_at(answer)?.events;
        let (before, after) = events
            .split_at(events.partition_point(|it| cx.elapsed_us(*it, answer) > timing.timeout_us));
        let silence = cx.range(*before.last()?, *after.first()?);
        (silence.length_us() > timing.detection_us).then_some(Stall {
            server,
            candidate,
            answer,
            silence,
        })
    });
    stalls.collect()
}

impl Stall {
    /// Returns the time for which the server was a leader that did not run. Had only the network held
    /// up the requests, it would have reported that it could not reach the candidate.
    pub fn of_leader(&self, cx: &RunContext) -> Option<TimeRange> {
        let [_, resumed] = self.silence.events;
        let leadership = cx.period_at(resumed).leadership.filter(|it| it.leader == self.server)?;
        let mut warnings =
            cx.history.warnings_in(resumed, usize::MAX).iter().take_while(|it| {
                cx.elapsed_us(self.answer, it.event) < cx.timelines.timing.timeout_us
            });
        // etcd takes seconds to report a silent peer, but it does report its own late heartbeats.
        let is_paused = cx.history.format == Format::HashiCorp
            || warnings.any(|it| it.kind == WarningKind::Slow && it.server == self.server);
        let campaign = cx
            .timelines
            .contact(self.candidate)
            .leaderless_since(self.silence.from_us)
            .iter()
            .take_while(|it| it.range.from_us < self.silence.until_us)
            .last()?
            .range;
        let is_leading = leadership.end.is_none_or(|it| it.event >= resumed);
        (is_paused
            && is_leading
            && cx.has_all_voters(resumed)
            && campaign.from_us > self.silence.from_us)
            .then(|| cx.range(campaign.events[0], resumed))
    }
}
