//! Builds the timeline's view model from the branches of a run.

use super::{LeaderSpan, Tab, TimelineBar, Track, TrackMarker};
use crate::text::time::{format_time, format_time_and_unit};
use raftbank_bank::base::Time;
use raftbank_sim::sim::history::{self, Branch, Branches, MarkKind, Stretch};
use std::rc::Rc;

/// The margin at the track's right end while the present is shown, as a fraction of the run.
const END_MARGIN: f64 = 0.07;

/// The width of a crash's cross, in pixels.
const MARKER_WIDTH: f64 = 12.0;

/// The space around a leader's name, in pixels.
const NAME_MARGIN: f64 = 9.0;

impl TimelineBar {
    /// Whether the branches have tabs. Two compared branches are named above their diagrams
    /// instead.
    pub(crate) fn has_tabs(&self) -> bool {
        !(self.is_pair || self.branches.is_empty() && self.runs.is_empty())
    }

    /// Removes the marks of violated invariants and proved lies.
    pub(crate) fn hide_violations(&mut self) {
        self.track.signs.retain(|(_, marker)| *marker != TrackMarker::Violation);
    }

    /// Builds the timeline of the viewed branch. During a seek it already shows the target time.
    pub(crate) fn of(branches: &Branches, seek_target: Option<Time>) -> Self {
        let (viewed, shown) = (branches.viewed(), branches.shown());
        let end = viewed.history().tip().world().now();
        let now = seek_target.unwrap_or(shown.world().now()).min(end);
        let is_past = viewed.looks_back() || seek_target.is_some();
        let (text, unit) = format_time_and_unit(now);
        Self {
            now: text,
            unit,
            is_past,
            track: Track::of(branches, now, is_past),
            branches: Rc::new(tabs(branches)),
            runs: Vec::new(),
            is_pair: branches.compared().is_some(),
        }
    }
}

fn tabs(branches: &Branches) -> Vec<Tab> {
    if branches.iter().len() == 1 {
        return Vec::new();
    }
    let tab = |branch: &Branch| Tab {
        id: branch.id(),
        name: branch.name().into(),
        is_shown: branch.id() == branches.viewed().id(),
        is_live: branch.id() == branches.live().id(),
    };
    branches.iter().map(tab).collect()
}

impl Track {
    /// Returns the time at the track's right edge, for a run that ends at `end`.
    pub(crate) fn scale(end: Time, is_past: bool) -> Time {
        let room = if is_past { 1.0 } else { 1.0 + END_MARGIN };
        Time(((end.0 as f64 * room) as u64).max(1))
    }

    /// Builds the track of the viewed branch, with the playhead at `now`.
    fn of(branches: &Branches, now: Time, is_past: bool) -> Self {
        let viewed = branches.viewed();
        let run = viewed.history();
        let end = run.tip().world().now();
        let scale = Self::scale(end, is_past);

        // Every position on the track is a fraction of its width.
        let part = |at: Time| at.0 as f64 / scale.0 as f64;
        let stretch = |span: &Stretch| (part(span.from), part(span.until.unwrap_or(end)));
        let whole = leader_periods(branches).into_iter().map(|period| {
            let (from, until) = stretch(&period.span);
            LeaderSpan::whole(from, until, period.term.0, format!("{} leads", period.leader))
        });
        let spans = in_rows(&whole.collect::<Vec<_>>());
        let last_cut = run.leader_spans().cuts().last().map(|cut| cut.from);
        let last_partition = run.leader_spans().partitions().last().map(|span| span.from);
        let mut track = Self {
            has_partition: last_partition.is_some() && last_partition >= last_cut,
            leaderless: gaps(&spans, part(end)),
            leader_spans: spans,
            cuts: run.leader_spans().cuts().map(stretch).collect(),
            head: part(now),
            end: part(end),
            scale,
            text: if is_past {
                format!("{} of {}", format_time(now), format_time(end))
            } else {
                format!("{}, now", format_time(now))
            },
            is_restart: !run.tip().initial_disks().is_empty(),
            ..Self::default()
        };

        // The markers show violated invariants, proved lies, and the points where branches fork.
        for mark in run.marks().iter() {
            if matches!(mark.kind, MarkKind::Violated(..) | MarkKind::Convicted(..)) {
                track.signs.push((part(mark.at), TrackMarker::Violation));
            }
        }
        track.signs.extend(forks(branches, viewed).map(|at| (part(at), TrackMarker::Fork)));
        track
    }

    /// Returns the left edge of a leader's name, which is `length` pixels long, on a track that is
    /// `width` pixels wide. It takes the first stretch of the bar that no marker or pin covers.
    pub(crate) fn name_position(&self, span: &LeaderSpan, length: f64, width: f64) -> Option<f64> {
        let (from, until) = (span.from * width, span.until * width);
        let on_bar = self.signs.iter().filter(|(_, marker)| *marker != TrackMarker::Violation);
        let markers = on_bar.map(|(at, _)| (at * width, MARKER_WIDTH));
        let pins = self.pin_labels(width).into_iter().map(|pin| (pin.x, pin.width()));
        let covered = markers.chain(pins).map(|(x, wide)| (x - wide / 2.0, x + wide / 2.0));
        let covered: Vec<_> =
            covered.filter(|(left, right)| *right > from && *left < until).collect();
        let is_free = |x: &f64| {
            x + length + NAME_MARGIN < until
                && covered.iter().all(|(left, right)| right < x || *left > x + length)
        };
        let edges = covered.iter().map(|(_, right)| *right).chain([from]);
        edges.map(|edge| edge + NAME_MARGIN).filter(is_free).reduce(f64::min)
    }

    /// Names the last period in which the network was cut.
    pub(crate) fn cut_name(&self) -> &'static str {
        if self.has_partition { "partition" } else { "cut link" }
    }

    /// Returns the right edge of that name, `length` pixels long, which stands before its period if
    /// there is room.
    pub(crate) fn cut_name_position(&self, length: f64, width: f64) -> Option<f64> {
        let mut cuts = self.cuts.iter().rev();
        let right = cuts.next()?.0 * width - NAME_MARGIN;
        let restart_label = if self.is_restart { length } else { 0.0 };
        let taken = cuts.next().map_or(restart_label, |(_, until)| until * width);
        let covers_head = (right - length..right).contains(&(self.head * width));
        (right - length > taken && !covers_head).then_some(right)
    }

    /// Whether the word "restart", `length` pixels long, is shown below the start of the track. It
    /// gives way to the playhead, ticks and partitions.
    pub(crate) fn shows_restart(&self, length: f64, width: f64) -> bool {
        let cuts = self.cuts.iter().map(|(from, _)| from);
        let mut marks = self.commits.iter().chain(cuts).chain([&self.head]);
        self.is_restart && marks.all(|at| at * width > length)
    }
}

/// Returns the times at which the viewed branch forked from its parent, or a child forked from it.
fn forks<'a>(branches: &'a Branches, viewed: &'a Branch) -> impl Iterator<Item = Time> + 'a {
    let children = branches.iter().filter_map(|branch| branch.fork());
    let children = children.filter(|fork| fork.parent == viewed.id()).map(|fork| fork.at);
    children.chain(viewed.fork().map(|fork| fork.at))
}

/// Returns the leader periods of the viewed and the compared branch, sorted by start. A period that
/// both have appears once, with the later end.
fn leader_periods(branches: &Branches) -> Vec<history::LeaderSpan> {
    let mut all: Vec<history::LeaderSpan> =
        branches.viewed().history().leader_spans().iter().copied().collect();
    let Some(other) = branches.compared() else { return all };
    for period in other.history().leader_spans().iter() {
        let is_same_span = |known: &&mut history::LeaderSpan| {
            (known.leader, known.term, known.span.from)
                == (period.leader, period.term, period.span.from)
        };
        match all.iter_mut().find(is_same_span) {
            Some(same) => {
                let until = same.span.until.zip(period.span.until);
                same.span.until = until.map(|(one, other)| one.max(other));
            }
            None => all.push(*period),
        }
    }
    all.sort_by_key(|period| period.span.from);
    all
}

/// Splits leader spans wherever one starts or ends, and gives overlapping segments a row each. The
/// input must be sorted by start.
pub fn in_rows(all: &[LeaderSpan]) -> Vec<LeaderSpan> {
    let mut edges: Vec<f64> = all.iter().flat_map(|span| [span.from, span.until]).collect();
    edges.sort_by(f64::total_cmp);
    edges.dedup();
    let mut parts: Vec<LeaderSpan> = Vec::new();
    // A sweep: `active` holds the spans that cover the current interval.
    let mut active: Vec<usize> = Vec::new();
    let mut next = 0;
    for &[from, until] in edges.array_windows() {
        while next < all.len() && all[next].from <= from {
            active.push(next);
            next += 1;
        }
        active.retain(|index| all[*index].until > from);
        let rows = active.len();
        for (row, index) in active.iter().enumerate() {
            let LeaderSpan { from: began, term, name, .. } = &all[*index];

            // A span that stays in its row extends its last segment, instead of starting another.
            let is_same = |part: &&mut LeaderSpan| {
                part.until == from && (part.term, part.row, part.rows) == (*term, row, rows)
            };
            // Only the newest segments are searched, which bounds the work. A miss merely starts
            // another segment.
            match parts.iter_mut().rev().take(2 * rows + 2).find(is_same) {
                Some(before) if *began < from => before.until = until,
                _ => {
                    // A shared row has no room for a name.
                    let name = if rows == 1 { name.clone() } else { None };
                    parts.push(LeaderSpan { from, until, term: *term, name, row, rows });
                }
            }
        }
    }
    parts
}

/// Returns the periods up to `end` that no span covers. The spans must be sorted by start.
pub fn gaps(spans: &[LeaderSpan], end: f64) -> Vec<(f64, f64)> {
    let mut gaps = Vec::new();
    let mut covered_to = 0.0;
    for span in spans {
        if span.from > covered_to {
            gaps.push((covered_to, span.from));
        }
        covered_to = span.until.max(covered_to);
    }
    if end > covered_to {
        gaps.push((covered_to, end));
    }
    gaps
}
