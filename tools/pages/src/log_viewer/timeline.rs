//! The log viewer's timeline: leader periods, commits, crashes and violations of one run, with
//! seeking and playback.
//!
//! In a `Track`, `begin` and `scale` are the times at the left and right edges, `leader_spans` are
//! the leaders' bars, and `signs` mark crashes and violations.

use super::{LoadedLog, cite};
use raftbank_bank::base::{Span, Time};
use raftbank_logs::{self as logs, Finding, Property, Role, Server};
use raftbank_ui::features::timeline::{
    Label, LeaderSpan, SPEED_DEFAULT, Track, TrackMarker, in_rows, nearest_speed,
};
use raftbank_ui::model::command::Seek;
use raftbank_ui::model::workspace::axis::View;
use std::rc::Rc;

/// Number of leader bars above which short ones are merged.
const LEADER_BARS_MAX: usize = 400;

/// Minimum distance between two ticks or markers, as a fraction of the timeline.
const GAP_MIN: f64 = 0.004;

/// Fractions of the timeline from which a leader's bar is labelled `S1 leads` and `S1 leads term
/// 2`.
const NAMED_SHORT: f64 = 0.13;
const NAMED_IN_FULL: f64 = 0.2;

/// Number of time labels below the timeline.
const TIME_LABELS: u64 = 5;

/// Target duration of playback at the initial speed, in milliseconds.
const PLAYBACK_MS: u64 = 60_000;

impl LoadedLog {
    /// Returns the timeline with its playhead at the current time.
    pub(crate) fn timeline(&self) -> Track {
        let text = format!("{} of {}", self.printed(self.now), self.printed(self.timeline.scale));
        Track { head: self.part(self.now.0), text, ..self.timeline.clone() }
    }

    /// Returns the current time as the latest line's server printed it, and its unit or time zone.
    pub(crate) fn clock(&self) -> (String, String) {
        let text = cite::time_after(self.log(), self.at, self.now);
        let is_utc =
            cite::timestamp(self.log(), self.at, self.now).is_some_and(|time| time.is_utc());
        let (time, unit) = text.split_once(' ').unwrap_or((&text, if is_utc { "UTC" } else { "" }));
        (time.to_owned(), unit.to_owned())
    }

    /// Returns the index of the playback speed that suits the run's length.
    pub(crate) fn speed(&self) -> usize {
        nearest_speed(self.timeline.scale.since(self.timeline.begin).0 / PLAYBACK_MS)
            .max(SPEED_DEFAULT)
    }

    /// Formats a time as the log's timestamps show it.
    fn printed(&self, at: Time) -> String {
        cite::time_after(self.log(), self.event_at(at), at)
    }

    /// Returns the run's last event at or before `at`, or else its first event.
    fn event_at(&self, at: Time) -> usize {
        let events = self.run().events.clone();
        let later = self.log().events[events.clone()].partition_point(|event| event.at_us <= at.0);
        events.start + later.saturating_sub(1)
    }

    fn times_us(&self) -> (u64, u64) {
        let (events, run) = (&self.log().events, &self.run().events);
        (events[run.start].at_us, events[run.end - 1].at_us)
    }

    /// Returns a time's position on the timeline, from 0 to 1.
    fn part(&self, at_us: u64) -> f64 {
        let (begin, end) = self.times_us();
        (at_us.saturating_sub(begin) as f64 / (end - begin).max(1) as f64).min(1.0)
    }

    /// Moves to a time, to an adjacent event, or to an adjacent violation.
    pub(crate) fn seek(&mut self, seek: Seek) {
        let events = self.run().events.clone();
        let position = match seek {
            Seek::To(time) => {
                self.go_to(self.event_at(time));
                return self.now = time.clamp(self.timeline.begin, self.timeline.scale);
            }
            Seek::End => events.end,
            Seek::StepBack => self.at.saturating_sub(1),
            Seek::Step => self.at + 1,
            Seek::PreviousMark | Seek::NextMark => {
                let mut findings = self.analysis.report.findings.iter();
                let next = match seek {
                    Seek::NextMark => findings.position(|finding| finding.at_us > self.now.0),
                    _ => findings.rposition(|finding| finding.at_us < self.now.0),
                };
                return next.into_iter().for_each(|position| self.show_finding(position));
            }
        };
        self.go_to(position.clamp(events.start, events.end - 1));
    }

    /// Rewinds to the start if playback has reached the end.
    pub(crate) fn rewind_at_end(&mut self) {
        if self.at + 1 == self.run().events.end {
            self.seek(Seek::To(self.timeline.begin));
        }
    }

    /// Advances playback by `span`, with the text and the diagram following. Returns false at the
    /// end.
    pub(crate) fn play(&mut self, span: Span) -> bool {
        self.view = View::Latest(self.axis().window.span());
        self.now = Time(self.now.0.saturating_add(span.0)).min(self.timeline.scale);
        self.at = self.event_at(self.now);
        self.line = Some(self.log().events[self.at].line);
        self.now < self.timeline.scale
    }

    /// Builds the run's timeline, and the labels of its outages and times.
    pub(super) fn build_timeline(&self) -> (Track, Rc<[Label]>) {
        let report = &self.analysis.report;
        let (begin, end) = self.times_us();
        let is_own = |line: u32| self.run().events.contains(&self.event_of(line));

        // Commits, crashes and violations become positions from 0 to 1, for this run only.
        let parts = |points: &mut dyn Iterator<Item = logs::Point>| {
            let own =
                points.filter(|point| (begin..=end).contains(&point.at_us) && is_own(point.line));
            thinned(own.map(|point| self.part(point.at_us)).collect())
        };
        let downs =
            report.diagram.lanes.iter().flatten().filter(|stretch| stretch.role == Role::Down);
        let crashes = parts(&mut downs.map(|stretch| stretch.from));
        let crashes = crashes.into_iter().map(|at| (at, TrackMarker::Crash));
        let point = |finding: &Finding| logs::Point { at_us: finding.at_us, line: finding.line };
        let violations = parts(&mut report.findings.iter().map(point));
        let violations = violations.into_iter().map(|at| (at, TrackMarker::Violation));

        // An outage is a period without a leader that is long enough to see.
        let periods = &self.analysis.diagnoses[self.run].periods;
        let outages = periods.iter().filter(|period| period.leader.is_none());
        let outages =
            outages.map(|period| (self.part(period.from_us), self.part(period.until_us), period));
        let outages: Vec<_> = outages.filter(|(from, until, _)| until - from >= GAP_MIN).collect();
        // A production system such as etcd logs only changes of state, so its outage may have been
        // longer than the period that the lines prove. So may one at either edge of any log.
        let is_production = self.log().contexts()[self.run().events.start].format.is_production();
        let lengths = outages.iter().map(|&(from, until, period)| {
            let is_bound = is_production || period.from_us <= begin || period.until_us >= end;
            let bound = if is_bound { "at least " } else { "" };
            let length = logs::Span(period.until_us.saturating_sub(period.from_us));
            let length = if is_bound { length.floor() } else { length };
            Label::Outage { from, until, text: format!("no leader for {bound}{length}") }
        });

        // Space the time labels evenly, and drop one that repeats its neighbour's text.
        let times = (0..TIME_LABELS).map(|step| begin + (end - begin) / TIME_LABELS * step);
        let mut times: Vec<_> = times.map(|at| (self.part(at), self.printed(Time(at)))).collect();
        times.dedup_by(|next, kept| next.1 == kept.1);
        let times = times.into_iter().map(|(at, text)| Label::Time { at, text });

        let timeline = Track {
            leaderless: outages.iter().map(|(from, until, _)| (*from, *until)).collect(),
            leader_spans: in_rows(&merge_short_bars(self.leader_bars(&is_own))),
            commits: parts(&mut report.diagram.commits.iter().copied()),
            signs: crashes.chain(violations).collect(),
            end: 1.0,
            begin: Time(begin),
            scale: Time(end.max(begin.saturating_add(1))),
            ..Track::default()
        };
        (timeline, lengths.chain(times).collect())
    }

    /// Builds the leader bars. The diagnosis assumes one leader at a time, so if a term had two,
    /// this uses each server's own log lines instead.
    fn leader_bars(&self, is_own: &dyn Fn(u32) -> bool) -> Vec<LeaderSpan> {
        let leader_span = |(leader, term): (Server, u32), from_us, until_us| {
            let from = self.part(from_us);
            let until = self.part(until_us);
            let label = self.label(leader);
            let name = match until - from {
                ..NAMED_SHORT => label.to_owned(),
                length if length < NAMED_IN_FULL || term == 0 => format!("{label} leads"),
                _ => format!("{label} leads term {term}"),
            };
            LeaderSpan::whole(from, until, term.into(), name)
        };
        let (report, periods) = (&self.analysis.report, &self.analysis.diagnoses[self.run].periods);
        let mut findings = report.findings.iter().zip(&self.finding_runs);
        let has_two = findings
            .any(|(finding, run)| finding.promise == Property::OneLeader && *run == self.run);
        if has_two || periods.is_empty() {
            let own =
                report.diagram.leader_spans().into_iter().filter(|span| is_own(span.from.line));
            let until_us = |span: &logs::LeaderSpan| span.until_us.unwrap_or(u64::MAX);
            return own
                .map(|span| leader_span((span.leader, span.term), span.from.at_us, until_us(&span)))
                .collect();
        }
        let led = periods.iter().filter_map(|period| Some((period.leader?, period)));
        led.map(|(leader, period)| leader_span(leader, period.from_us, period.until_us)).collect()
    }
}

/// Merges bars too short to see if there are very many, so that they do not look like a leaderless
/// gap.
fn merge_short_bars(mut spans: Vec<LeaderSpan>) -> Vec<LeaderSpan> {
    if spans.len() > LEADER_BARS_MAX {
        spans.dedup_by(|next, kept| {
            let is_joined = next.until - kept.from < 1.0 / LEADER_BARS_MAX as f64;
            if is_joined {
                kept.until = kept.until.max(next.until);
            }
            is_joined
        });
    }
    spans
}

/// Sorts positions on the timeline, and drops those too close to the previous one.
fn thinned(mut places: Vec<f64>) -> Vec<f64> {
    places.sort_by(f64::total_cmp);
    places.dedup_by(|next, kept| *next - *kept < GAP_MIN);
    places
}
