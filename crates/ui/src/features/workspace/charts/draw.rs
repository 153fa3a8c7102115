//! Draws the Charts view: a grid of small charts, each with its value at one moment.

use super::{Chart, Charts, Point};
use crate::features::workspace::axis::drawing::{Align, Drawing, Label, Plot, Size, TimeView};
use crate::features::workspace::axis::style::{Colour, Style};
use crate::model::workspace::axis::{Axis, Target};
use crate::text::decimal::tenths;
use crate::text::time::format_exact;
use raftbank_bank::base::Time;

/// Width in pixels reserved for the current value, to the right of a chart's title.
const VALUE_WIDTH: f64 = 36.0;

/// Maximum number of corners of a step line. A busier range is drawn as each interval's peak.
const CORNERS_MAX: usize = 200;

/// Least distance in pixels between two symbols for refusals.
const REFUSAL_GAP: f64 = 12.0;

const GAP: f64 = 31.0;

/// Most distance in pixels between two bars.
const BAR_GAP: f64 = 1.0;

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
        let values = self
            .charts
            .iter()
            .map(|chart| format!("{} {}", chart.metric.title(), chart.words_at(time)));
        let refused = Some(self.refused_near(time)).filter(|refused| *refused > 0);
        let values: Vec<String> =
            values.chain(refused.map(|count| format!("Refused {count}"))).collect();
        Some(format!("{}: {}", format_exact(time), values.join(", ")))
    }

    // The charts share the pane equally, in one column on a phone and otherwise in three.
    fn draw(&self, size: Size, focus: Option<Target>) -> Drawing {
        let columns = if size.width < 560.0 { 1 } else { 3 };
        let rows = self.charts.len().div_ceil(columns);
        let width = (size.width - GAP * (columns - 1) as f64) / columns as f64;
        let height =
            (size.height / rows as f64).max(TITLE_HEIGHT + PLOT_HEIGHT_MIN + TIME_LABELS_HEIGHT);
        let mut drawing = Drawing::new(size.width, height * rows as f64);

        // All charts show their value at one moment: the focused, the selected or the current one.
        let time = match focus {
            Some(Target::Moment(time)) => time,
            _ => self.selected.unwrap_or(self.axis.horizon.moment),
        };
        for (index, chart) in self.charts.iter().enumerate() {
            let left = (index % columns) as f64 * (width + GAP);

            // Each chart has a line with its title, its subtitle if that fits, and its value.
            let top = (index / columns) as f64 * height;
            let title = Label::name(left, top + 14.0, chart.metric.title()).aligned(Align::Start);
            let subtitle_x = left + title.width() + 6.0;
            drawing.write(title);
            let value = Label::name(left + width, top + 14.0, chart.words_at(time));
            let room = left + width - subtitle_x - VALUE_WIDTH.max(value.width() + 6.0);
            let subtitles = chart.subtitles().into_iter();
            let mut labels =
                subtitles.map(|text| Label::new(subtitle_x, top + 14.0, text, Colour::FAINT));
            if let Some(label) = labels.find(|label| label.width() <= room) {
                drawing.write(label);
            }
            drawing.write(value);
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

        // Draw the y axis with three grid lines, and the times below the plot.
        let values = chart.points.iter().filter_map(|point| point.value);
        let y_max = top_value(values.fold(0.0, f64::max));
        let y = |value: f64| plot.bottom - (plot.bottom - plot.top) * value / y_max;
        for value in [0.0, y_max / 2.0, y_max] {
            let (y, label) = (y(value), tenths(value).to_string());
            drawing.path(Style::line(Colour::LINE, 1.0)).line((plot.left, y), (plot.right, y));
            let label = Label::new(plot.left - 6.0, y + 4.0, label, Colour::FAINT);
            drawing.write(label.aligned(Align::End));
        }
        let label_range = (plot.left - 20.0, plot.right + 10.0);
        for (at, label) in plot.window.ticks(((plot.right - plot.left) / 70.0) as u32) {
            let label = Label::new(plot.x(at), plot.bottom + 22.0, label, Colour::FAINT);
            drawing.write_if_free(label.aligned(Align::Middle), label_range);
        }

        // Draw exact steps where they are known and few, and otherwise a curve through the
        // intervals.
        drawing.next_layer();
        // `horizon.end` is the end of the run, beyond which nothing is known.
        let end = plot.window.to.min(self.axis.horizon.end);
        let corners = chart.levels.corners(plot.window.from, end);
        match corners.filter(|corners| corners.len() <= CORNERS_MAX) {
            Some(corners) => {
                let line = corners.into_iter().map(|(at, level)| (plot.x(at), y(level)));
                drawing.path(Style::line(Colour::INK, 2.0)).through(line);
            }
            None if chart.is_count() => draw_bars(drawing, plot, &chart.points, &y),
            None => draw_curve(drawing, plot, &chart.points, &y),
        }
        draw_refusals(drawing, plot, &chart.refusals);
        if plot.window.holds(time) {
            let (x, style) = (plot.x(time), Style::line(Colour::ACCENT, 1.5));
            drawing.path(style).line((x, plot.top - 4.0), (x, plot.bottom + 8.0));
        }
        drawing.plots.push(*plot);
    }
}

/// Draws a bar over each interval in which something was counted.
fn draw_bars(drawing: &mut Drawing, plot: &Plot, points: &[Point], y: &dyn Fn(f64) -> f64) {
    for point in points {
        let (left, right) = (plot.x(point.from).max(plot.left), plot.x(point.to).min(plot.right));
        if let Some(value) = point.value.filter(|value| *value > 0.0 && left < right) {
            let (right, top) = (right - BAR_GAP.min((right - left) / 4.0), y(value));
            let corners = [(left, plot.bottom), (left, top), (right, top), (right, plot.bottom)];
            drawing.path(Style::fill(Colour::INK)).through(corners);
        }
    }
}

/// Draws a line through the midpoints of the intervals, with gaps where nothing was measured.
fn draw_curve(drawing: &mut Drawing, plot: &Plot, points: &[Point], y: &dyn Fn(f64) -> f64) {
    let middle = |point: &Point| Time(point.from.0.midpoint(point.to.0));
    let seen: Vec<&Point> =
        points.iter().filter(|point| plot.window.holds(middle(point))).collect();
    for part in seen.split(|point| point.value.is_none()) {
        let places = part.iter().filter_map(|point| Some((plot.x(middle(point)), y(point.value?))));
        let coordinates: Vec<(f64, f64)> = places.collect();
        match coordinates[..] {
            [] => {}
            [alone] => drawing.path(Style::fill(Colour::INK)).disc(alone, 2.0),
            _ => drawing.path(Style::line(Colour::INK, 2.0)).through(coordinates.iter().copied()),
        }
    }
}

/// Marks the intervals that had refusals, along the top of the plot.
fn draw_refusals(drawing: &mut Drawing, plot: &Plot, refusals: &[Point]) {
    let mut free_from = plot.left;
    for point in refusals {
        let x = plot.x(point.from).midpoint(plot.x(point.to));
        if (free_from..=plot.right).contains(&x) {
            drawing.add_refusal((x, plot.top));
            free_from = x + REFUSAL_GAP;
        }
    }
}

/// Rounds up to a y-axis maximum whose half is also a round number.
fn top_value(value: f64) -> f64 {
    let mut power = 1.0;
    while power * 10.0 < value {
        power *= 10.0;
    }
    let mut rounds = [2.0, 3.0, 4.0, 6.0, 8.0, 10.0].into_iter().map(|digit| digit * power);
    rounds.find(|round| *round >= value).unwrap_or(power * 10.0)
}
