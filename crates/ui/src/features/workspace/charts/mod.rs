//! The Charts view: latency, throughput, messages, mining time and disk usage on a shared time
//! axis.

mod draw;
mod pending;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::features::workspace::faults::Faults;
use crate::model::selection::Selection;
use crate::model::ui_state::UiState;
use crate::model::workspace::axis::{Axis, TimeBounds, Window, source};
use crate::model::workspace::requests;
use pending::Levels;
use raftbank_bank::base::{Span, Time};
use raftbank_sim::sim::Simulation;
use raftbank_sim::sim::history::Branches;
use raftbank_sim::sim::metrics::Bucket;
use raftbank_text::count;

/// View model of the Charts view.
#[derive(Clone, Debug, Default)]
pub(crate) struct Charts {
    pub axis: Axis,
    pub charts: Vec<Chart>,
    pub faults: Faults,
    pub selected: Option<Time>,
}

/// One metric over time.
#[derive(Clone, Debug, Default)]
pub(crate) struct Chart {
    pub metric: Metric,
    /// The subtitle, such as `pending requests`.
    pub about: &'static str,
    /// Suffix of the values, such as ` ms`.
    pub unit: &'static str,
    pub points: Vec<Point>,
    /// Whether a point is its interval's highest value, and so only a bound for a moment in it.
    is_peak: bool,
    /// The exact values, as far as they are known.
    levels: Levels,
    /// The displayed moment and its exact value, for a metric that has a value at every moment.
    shown: Option<(Time, f64)>,
    /// For a count: the events before the first point.
    earlier: f64,
    /// The intervals in which requests were refused, each with their number.
    refusals: Vec<Point>,
}

/// The quantity that a [`Chart`] shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Metric {
    #[default]
    Latency,
    Committed,
    Waiting,
    Messages,
    Mining,
    Disk,
}

impl Metric {
    pub(crate) fn title(self) -> &'static str {
        match self {
            Self::Latency => "Median latency",
            Self::Committed => "Committed",
            Self::Waiting => "Waiting",
            Self::Messages => "Messages",
            Self::Mining => "Mining",
            Self::Disk => "Largest disk",
        }
    }
}

/// The measurement for one time interval. `value` is `None` if there was nothing to measure.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Point {
    pub from: Time,
    pub to: Time,
    pub value: Option<f64>,
    /// Whether the value is interpolated, so that only its first two digits mean something.
    is_estimate: bool,
}

impl Charts {
    /// Counts the refusals in the visible time range.
    pub(crate) fn refused(&self) -> u64 {
        self.count_refusals(|_| true)
    }

    /// Counts the refusals in the interval that contains `time`.
    pub(crate) fn refused_near(&self, time: Time) -> u64 {
        let is_end = time == self.axis.horizon.end;
        self.count_refusals(|point| {
            point.from <= time && (time < point.to || is_end && time == point.to)
        })
    }

    fn count_refusals(&self, counts: impl Fn(&Point) -> bool) -> u64 {
        let all = self.charts.iter().flat_map(|chart| &chart.refusals);
        all.filter(|point| counts(point)).filter_map(|point| point.value).sum::<f64>() as u64
    }
}

impl Chart {
    /// Returns the exact value at `time` if it is known, and else that of the interval around it.
    pub(crate) fn at(&self, time: Time) -> Option<f64> {
        self.exactly_at(time).or_else(|| self.point_at(time)?.value)
    }

    fn point_at(&self, time: Time) -> Option<&Point> {
        let next = self.points.partition_point(|point| point.from <= time);
        self.points.get(next.checked_sub(1)?).filter(|point| time <= point.to)
    }

    /// Whether a point counts the events of its interval. As a rate, one payment would read as several.
    fn is_count(&self) -> bool {
        self.metric == Metric::Committed
    }

    /// Adds up a count, to the end of the interval around `time`.
    fn total_at(&self, time: Time) -> f64 {
        let begun = self.points.iter().filter(|point| point.from <= time);
        begun.filter_map(|point| point.value).fold(self.earlier, |total, value| total + value)
    }

    /// Returns the subtitles that name the unit of the y-axis, the longest first.
    fn subtitles(&self) -> Vec<String> {
        match self.unit {
            "" => vec![self.about.to_owned()],
            unit => vec![format!("{}, in{unit}", self.about), format!("in{unit}")],
        }
    }

    fn exactly_at(&self, time: Time) -> Option<f64> {
        let shown = self.shown.filter(|(at, _)| *at == time);
        shown.map(|(_, value)| value).or_else(|| self.levels.at(time))
    }

    /// Formats the value at `time` with its unit, or a dash if there is none.
    pub(crate) fn words_at(&self, time: Time) -> String {
        let Some(value) = self.at(time) else { return "–".to_owned() };
        let is_bound = self.is_peak && value > 0.0 && self.exactly_at(time).is_none();
        let bound = match self.point_at(time) {
            _ if self.is_count() => return format!("{} so far", self.total_at(time)),
            _ if is_bound => "≤ ",
            Some(point) if point.is_estimate => "about ",
            _ => "",
        };
        format!("{bound}{}{}", value.round(), self.unit)
    }

    /// Formats the value at `time` as a phrase, such as `9 payments so far`.
    pub(crate) fn fact_at(&self, time: Time) -> String {
        match self.at(time) {
            None => "no data".to_owned(),
            // These titles already say what is measured.
            Some(_) if matches!(self.metric, Metric::Latency | Metric::Disk) => self.words_at(time),
            Some(_) if self.is_count() => {
                format!("{} so far", count(self.total_at(time) as usize, "payment"))
            }
            Some(_) => format!("{} {}", self.words_at(time), self.about),
        }
    }
}

/// Shortest interval of a point. Rates over shorter intervals are too noisy.
const STEP_MIN: Span = Span::ms(400);

const POINTS_MAX: u64 = 128;

/// Shortest visible time range, so that a chart always has several points.
const WINDOW_MIN: Span = Span::secs(4);

/// Builds the charts for the visible time range.
pub(crate) fn charts(branches: &Branches, state: &UiState) -> Charts {
    // `run` is the simulation at the end of the run, even while a past moment is displayed. Its
    // metrics cover the whole run, whereas the trace keeps only recent events, so the axis is not
    // limited to the trace.
    let run = branches.viewed().history().tip();
    let horizon = TimeBounds { end: run.world().now(), ..TimeBounds::of_run(branches) };
    let mut axis = Axis::new(state.workspace.axis, horizon, None);
    if axis.window.span() < WINDOW_MIN && !axis.is_whole() {
        let from = Time(axis.window.to.0.saturating_sub(WINDOW_MIN.0));
        axis.window = Window { from, to: from + WINDOW_MIN };
    }

    // Each chart reads its own value from the same steps.
    let steps = steps(run, &axis.window);
    let world = branches.shown().world();
    let chart = |metric: Metric, about, unit, read: &dyn Fn(&Step) -> Option<f64>| {
        let points = steps.iter().map(|step| step.point(read(step)));
        Chart { metric, about, unit, points: points.collect(), ..Chart::default() }
    };
    let refusals = steps.iter().filter(|step| step.bucket.refused > 0);
    let refusals = refusals.map(|step| step.point(Some(step.bucket.refused.into())));
    let largest_disk = world.nodes().map(|(_, node)| node.disk().used()).max();
    let charts = vec![
        Chart {
            points: steps.iter().map(Step::median_latency).collect(),
            ..chart(Metric::Latency, "of payments", " ms", &|_| None)
        },
        Chart {
            refusals: refusals.collect(),
            earlier: committed_before(run, steps.first().map_or(Time::ZERO, |step| step.from)),
            ..chart(Metric::Committed, "payments", "", &|step| Some(step.bucket.committed.into()))
        },
        Chart {
            is_peak: true,
            levels: Levels::of_pending(source(branches), axis.window.from),
            shown: Some((world.now(), requests::pending(world) as f64)),
            ..chart(Metric::Waiting, "pending requests", "", &|step| {
                Some(f64::from(step.bucket.waiting))
            })
        },
        chart(Metric::Messages, "per second", "", &|step| step.rate(step.bucket.sent.iter().sum())),
        chart(Metric::Mining, "per block", " ms", &|step| {
            let mined = step.bucket.mined;
            (mined > 0).then(|| step.bucket.mining.as_ms() / f64::from(mined))
        }),
        Chart {
            shown: largest_disk.map(|characters| (world.now(), kilobytes(characters as f64))),
            ..chart(Metric::Disk, "of any server", " KB", &|step| {
                step.bucket.disk.iter().max().map(|characters| kilobytes(f64::from(*characters)))
            })
        },
    ];
    let selected = match state.layers.selection() {
        Some(Selection::Moment(time)) => Some(time),
        _ => None,
    };
    Charts { charts, faults: Faults::of(branches, &axis.window), selected, axis }
}

/// Counts the payments that were committed before a time at which a bucket of the metrics begins.
fn committed_before(run: &Simulation, time: Time) -> f64 {
    let buckets = run.metrics().buckets().take((time.0 / run.metrics().width().0) as usize);
    buckets.map(|bucket| f64::from(bucket.committed)).sum()
}

/// Converts characters to kilobytes. Browsers count two bytes per character against their quota.
fn kilobytes(characters: f64) -> f64 {
    characters * 2.0 / 1000.0
}

/// The metrics behind one chart point. The simulation counts them in buckets of equal duration, and
/// a step merges several.
struct Step {
    bucket: Bucket,
    from: Time,
    to: Time,
}

impl Step {
    fn point(&self, value: Option<f64>) -> Point {
        Point { from: self.from, to: self.to, value, is_estimate: false }
    }

    fn median_latency(&self) -> Point {
        let latency = &self.bucket.latency;
        let is_estimate = latency.total() > 2;
        let median = latency.percentile(50).map(|median| {
            let unknown_digits = median.0.checked_ilog10().unwrap_or(0).saturating_sub(1);
            let unit = if is_estimate { 10_u64.pow(unknown_digits) } else { 1 };
            Span::us((median.0 + unit / 2) / unit * unit).as_ms()
        });
        Point { is_estimate, ..self.point(median) }
    }

    fn rate(&self, count: u32) -> Option<f64> {
        let duration = self.to.since(self.from).0;
        (duration > 0).then(|| f64::from(count) * 1e6 / duration as f64)
    }
}

/// Merges the metrics' buckets into one step per chart point in the window.
fn steps(run: &Simulation, window: &Window) -> Vec<Step> {
    let (metrics, end) = (run.metrics(), run.world().now());
    // The metrics end with the last event, and nothing has changed since.
    let mut idle = metrics.buckets().last().map(Bucket::following).unwrap_or_default();
    idle.waiting = u32::try_from(requests::pending(run.world())).unwrap_or(u32::MAX);

    // Double a step's length until it is long enough for a rate, and the window has few enough
    // steps.
    let mut duration = metrics.width();
    while duration < STEP_MIN || window.span().0 / duration.0 >= POINTS_MAX {
        duration = duration.times(2);
    }
    let buckets_per_step = (duration.0 / metrics.width().0) as usize;
    let first = window.from.0 / duration.0;
    let last = window.to.min(end).0.div_ceil(duration.0);
    let mut buckets = metrics.buckets().skip(first as usize * buckets_per_step);
    let mut steps: Vec<Step> = Vec::new();
    for index in first..last {
        let mut bucket = buckets.next().unwrap_or(&idle).clone();
        buckets.by_ref().take(buckets_per_step - 1).for_each(|later| bucket.add(later));
        let from = Time(index * duration.0);
        let to = (from + duration).min(end);
        match steps.last_mut() {
            // A step that has only just begun is too short for a rate, so merge it into the last
            // one.
            Some(last) if to.since(from).0 * 2 < duration.0 => {
                last.bucket.add(&bucket);
                last.to = to;
            }
            _ => steps.push(Step { bucket, from, to }),
        }
    }
    steps
}
