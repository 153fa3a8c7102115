//! The Charts view: latency, throughput, messages, mining time and disk usage on a shared time
//! axis.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::base::{Span, Time};
use crate::sim::history::Branches;
use crate::sim::metrics::{Bucket, Metrics};
use crate::ui::features::workspace::axis::drawing::{
    Align, Drawing, Label, Plot, Size, Target, TimeView,
};
use crate::ui::features::workspace::axis::style::{Colour, Style};
use crate::ui::features::workspace::axis::{Axis, TimeBounds, Window};
use crate::ui::features::workspace::faults::Faults;
use crate::ui::model::selection::{Selection, UiState};
use crate::ui::text::decimal::tenths;
use crate::ui::text::time::format_exact;

/// View model of the Charts view.
#[derive(Clone, Debug, Default)]
pub struct Charts {
    pub axis: Axis,
    pub charts: Vec<Chart>,
    pub faults: Faults,
    pub selected: Option<Time>,
}

/// One metric over time.
#[derive(Clone, Debug)]
pub struct Chart {
    pub title: &'static str,
    /// The subtitle, such as `payments per second`.
    pub about: &'static str,
    /// Suffix of the values, such as ` ms`.
    pub unit: &'static str,
    pub points: Vec<Point>,
}

/// The measurement for one time interval. `value` is `None` if there was nothing to measure.
#[derive(Clone, Copy, Debug)]
pub struct Point {
    pub from: Time,
    pub to: Time,
    pub value: Option<f64>,
}

impl Chart {
    pub fn at(&self, time: Time) -> Option<f64> {
        let next = self.points.partition_point(|point| point.from <= time);
        self.points.get(next.checked_sub(1)?).filter(|point| time <= point.to)?.value
    }

    /// Formats the value at `time` with its unit, or a dash if there is none.
    pub fn words_at(&self, time: Time) -> String {
        self.at(time).map_or("–".to_owned(), |value| format!("{}{}", value.round(), self.unit))
    }

    /// Formats the value at `time` as a phrase, such as `18 payments per second`.
    pub fn fact_at(&self, time: Time) -> String {
        match self.at(time) {
            None => "no data".to_owned(),
            // These titles already say what is measured.
            Some(_) if matches!(self.title, "Median latency" | "Largest disk") => {
                self.words_at(time)
            }
            Some(_) => format!("{} {}", self.words_at(time), self.about),
        }
    }
}

/// Shortest interval of a point. Rates over shorter intervals are too noisy.
const STEP_MIN: Span = Span::ms(400);

/// Width in pixels reserved for the current value, to the right of a chart's title.
const VALUE_WIDTH: f64 = 36.0;

const POINTS_MAX: u64 = 128;

/// Shortest visible time range, so that a chart always has several points.
const WINDOW_MIN: Span = Span::secs(4);

/// Builds the charts for the visible time range.
pub fn charts(branches: &Branches, watch: &UiState) -> Charts {
    let run = branches.viewed().history().tip();
    let horizon = TimeBounds { end: run.world().now(), ..TimeBounds::of_run(branches) };
    let mut axis = Axis::new(watch.dock.axis, horizon, None);
    if axis.window.span() < WINDOW_MIN && !axis.is_whole() {
        let from = Time(axis.window.to.0.saturating_sub(WINDOW_MIN.0));
        axis.window = Window { from, to: from + WINDOW_MIN };
    }
    let steps = steps(run.metrics(), &axis.window, horizon.end);
    let chart = |title, about, unit, read: &dyn Fn(&Step) -> Option<f64>| {
        let points = steps.iter().map(|it| Point { from: it.from, to: it.to, value: read(it) });
        Chart { title, about, unit, points: points.collect() }
    };
    let charts = vec![
        chart("Median latency", "of payments", " ms", &|it| {
            it.bucket.latency.percentile(50).map(Span::as_ms)
        }),
        chart("Committed", "payments per second", "", &|it| it.rate(it.bucket.committed)),
        chart("Waiting", "pending payments", "", &|it| Some(f64::from(it.bucket.waiting))),
        chart("Messages", "per second", "", &|it| it.rate(it.bucket.sent.iter().sum())),
        chart("Mining", "per block", " ms", &|it| {
            let mined = it.bucket.mined;
            (mined > 0).then(|| it.bucket.mining.as_ms() / f64::from(mined))
        }),
        chart("Largest disk", "of any server", " KB", &|it| {
            // Browsers count two bytes per character against the storage quota.
            it.bucket.disk.iter().max().map(|characters| f64::from(*characters) * 2.0 / 1000.0)
        }),
    ];
    let selected = match watch.look.selection {
        Some(Selection::Moment(time)) => Some(time),
        _ => None,
    };
    Charts { charts, faults: Faults::of(branches, &axis.window), selected, axis }
}

/// The merged metrics behind one chart point.
struct Step {
    bucket: Bucket,
    from: Time,
    to: Time,
}

impl Step {
    fn rate(&self, count: u32) -> Option<f64> {
        let duration = self.to.since(self.from).0;
        (duration > 0).then(|| f64::from(count) * 1e6 / duration as f64)
    }
}

/// Merges the metrics' buckets into one step per chart point in the window.
fn steps(metrics: &Metrics, window: &Window, end: Time) -> Vec<Step> {
    let mut duration = metrics.width();
    while duration < STEP_MIN || window.span().0 / duration.0 >= POINTS_MAX {
        duration = duration.times(2);
    }
    let each = (duration.0 / metrics.width().0) as usize;
    let (first, last) = (window.from.0 / duration.0, window.to.min(end).0.div_ceil(duration.0));
    let mut buckets = metrics.buckets().skip(first as usize * each);
    let mut steps: Vec<Step> = Vec::new();
    for index in first..last {
        let mut bucket = match (buckets.next(), steps.last()) {
            (Some(bucket), _) => bucket.clone(),
            // Nothing has happened since the last bucket began.
            (None, Some(before)) => before.bucket.following(),
            (None, None) => Bucket::default(),
        };
        buckets.by_ref().take(each - 1).for_each(|later| bucket.add(later));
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

const GAP: f64 = 31.0;

/// Heights in pixels of a chart's title, its time labels, and its plot at the least.
const TITLE_HEIGHT: f64 = 30.0;
const TIME_LABELS_HEIGHT: f64 = 30.0;

const PLOT_HEIGHT_MIN: f64 = 62.0;
/// Width in pixels of the y-axis labels.
const Y_AXIS_WIDTH: f64 = 40.0;

impl TimeView for Charts {
    fn axis(&self) -> &Axis {
        &self.axis
    }

    fn title(&self) -> &'static str {
        "Charts of the run"
    }

    fn name_of(&self, target: Target) -> Option<String> {
        let Target::Moment(time) = target else { return None };
        let values = self.charts.iter().map(|it| format!("{} {}", it.title, it.words_at(time)));
        Some(format!("{}: {}", format_exact(time), values.collect::<Vec<_>>().join(", ")))
    }

    fn draw(&self, size: Size, focus: Option<Target>) -> Drawing {
        let columns = if size.width < 560.0 { 1 } else { 3 };
        let rows = self.charts.len().div_ceil(columns);
        let width = (size.width - GAP * (columns - 1) as f64) / columns as f64;
        let height =
            (size.height / rows as f64).max(TITLE_HEIGHT + PLOT_HEIGHT_MIN + TIME_LABELS_HEIGHT);
        let mut drawing = Drawing::new(size.width, height * rows as f64);
        let time = match focus {
            Some(Target::Moment(time)) => time,
            _ => self.selected.unwrap_or(self.axis.horizon.moment),
        };
        for (index, chart) in self.charts.iter().enumerate() {
            let left = (index % columns) as f64 * (width + GAP);
            let top = (index / columns) as f64 * height;
            let title = Label::name(left, top + 14.0, chart.title).aligned(Align::Start);
            let about = left + title.width() + 6.0;
            drawing.write(title);
            let label = Label::new(about, top + 14.0, chart.about, Colour::FAINT);
            if about + label.width() + VALUE_WIDTH <= left + width {
                drawing.write(label);
            }
            drawing.write(Label::name(left + width, top + 14.0, chart.words_at(time)));
            let plot = Plot {
                window: self.axis.window,
                left: left + Y_AXIS_WIDTH,
                right: left + width,
                top: top + TITLE_HEIGHT,
                bottom: top + height - TIME_LABELS_HEIGHT,
            };
            self.draw_chart(&mut drawing, &plot, chart, time);
        }
        drawing
    }
}

impl Charts {
    fn draw_chart(&self, drawing: &mut Drawing, plot: &Plot, chart: &Chart, time: Time) {
        drawing.next_layer();
        self.faults.draw_behind(drawing, plot);
        let values = chart.points.iter().filter_map(|point| point.value);
        let y_max = top_value(values.fold(0.0, f64::max));
        let y = |value: f64| plot.bottom - (plot.bottom - plot.top) * value / y_max;
        for value in [0.0, y_max / 2.0, y_max] {
            let (y, label) = (y(value), tenths(value).to_string());
            drawing.path(Style::line(Colour::LINE, 1.0)).line((plot.left, y), (plot.right, y));
            let label = Label::new(plot.left - 6.0, y + 4.0, label, Colour::FAINT);
            drawing.write(label.aligned(Align::End));
        }
        let size = (plot.left - 20.0, plot.right + 10.0);
        for (at, label) in plot.window.ticks(((plot.right - plot.left) / 70.0) as u32) {
            let label = Label::new(plot.x(at), plot.bottom + 22.0, label, Colour::FAINT);
            drawing.write_if_free(label.aligned(Align::Middle), size);
        }
        drawing.next_layer();
        draw_curve(drawing, plot, &chart.points, &y);
        if plot.window.holds(time) {
            let (x, style) = (plot.x(time), Style::line(Colour::ACCENT, 1.5));
            drawing.path(style).line((x, plot.top - 4.0), (x, plot.bottom + 8.0));
        }
        drawing.plots.push(*plot);
    }
}

/// Draws a line through the midpoints of the intervals, with gaps where nothing was measured.
fn draw_curve(drawing: &mut Drawing, plot: &Plot, points: &[Point], y: &dyn Fn(f64) -> f64) {
    let middle = |point: &Point| Time(point.from.0.midpoint(point.to.0));
    let seen: Vec<&Point> = points.iter().filter(|it| plot.window.holds(middle(it))).collect();
    for part in seen.split(|point| point.value.is_none()) {
        let coordinates: Vec<(f64, f64)> =
            part.iter().filter_map(|it| Some((plot.x(middle(it)), y(it.value?)))).collect();
        match coordinates[..] {
            [] => {}
            [alone] => drawing.path(Style::fill(Colour::INK)).disc(alone, 2.0),
            _ => drawing.path(Style::line(Colour::INK, 2.0)).through(coordinates.iter().copied()),
        }
    }
}

/// Rounds up to a y-axis maximum whose half is also a round number.
fn top_value(value: f64) -> f64 {
    let mut power = 1.0;
    while power * 10.0 < value {
        power *= 10.0;
    }
    let rounds = [2.0, 3.0, 4.0, 6.0, 8.0, 10.0].into_iter().map(|digit| digit * power);
    rounds.into_iter().find(|round| *round >= value).unwrap_or(power * 10.0)
}
