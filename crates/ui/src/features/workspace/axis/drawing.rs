//! Drawing primitives for the views with a time axis: paths, text labels and clickable areas.
//!
//! Shapes with the same style share one SVG path (its `d` attribute), so thousands of messages cost
//! the browser about ten elements. Lengths are CSS pixels at the default font size. A [`Target`] is
//! something that the user can point at, such as an event, a request or a moment.

use crate::model::workspace::axis::Target;

use super::style::{Colour, Style};
use super::{Axis, Window};
use crate::text::decimal::tenths;
use raftbank_bank::base::Time;

/// A view with a time axis that can draw itself at any size.
pub trait TimeView {
    fn axis(&self) -> &Axis;
    fn title(&self) -> &'static str;
    fn draw(&self, size: Size, focus: Option<Target>) -> Drawing;
    /// Describes a target, for its tooltip and for screen readers.
    fn name_of(&self, target: Target) -> Option<String>;
}

/// The space available for a drawing.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Size {
    pub width: f64,
    pub height: f64,
}

/// Horizontal alignment of a label relative to its `x`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Align {
    #[default]
    Start,
    Middle,
    End,
}

impl Align {
    pub(crate) fn anchor(self) -> &'static str {
        ["start", "middle", "end"][self as usize]
    }
}

/// A piece of text at a position.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    pub x: f64,
    /// The baseline.
    pub y: f64,
    pub text: String,
    pub ink: Colour,
    pub size: f64,
    pub is_bold: bool,
    pub has_halo: bool,
    /// Whether the number that starts the text is struck out.
    pub is_amount_struck: bool,
    pub align: Align,
}

/// Estimates a character's width as a fraction of the font size.
fn character_width(character: char) -> f64 {
    match character {
        'i' | 'j' | 'l' | 't' | 'f' | 'r' | 'I' | ' ' | '.' | ',' | ':' | '-' => 0.32,
        'm' | 'w' | 'M' | 'W' => 0.87,
        'A'..='Z' => 0.7,
        _ => 0.57,
    }
}

impl Label {
    pub(crate) fn new(x: f64, y: f64, text: impl Into<String>, ink: Colour) -> Self {
        Self {
            x,
            y,
            text: text.into(),
            ink,
            size: 12.0,
            is_bold: false,
            has_halo: false,
            is_amount_struck: false,
            align: Align::Start,
        }
    }

    pub(crate) fn bold(self) -> Self {
        Self { is_bold: true, ..self }
    }

    pub(crate) fn aligned(self, align: Align) -> Self {
        Self { align, ..self }
    }

    /// Creates the red label of a refused payment, whose text starts with the struck amount.
    pub(crate) fn refusal(x: f64, y: f64, text: impl Into<String>) -> Self {
        Self { is_amount_struck: true, ..Self::new(x, y, text, Colour::BROKEN).with_halo() }
    }

    /// Creates a row heading: bold and right-aligned.
    pub(crate) fn name(x: f64, y: f64, text: impl Into<String>) -> Self {
        Self { size: 13.0, ..Self::new(x, y, text, Colour::INK).bold().aligned(Align::End) }
    }

    /// Adds an outline in the background colour, which keeps the text legible on top of lines.
    pub(crate) fn with_halo(self) -> Self {
        Self { has_halo: true, ..self }
    }

    /// Estimates the rendered width, with some margin because system fonts differ.
    pub(crate) fn width(&self) -> f64 {
        let spare = if self.is_bold { 1.08 } else { 1.02 };
        self.text.chars().map(character_width).sum::<f64>() * self.size * spare
    }

    fn left(&self) -> f64 {
        self.x - [0.0, 0.5, 1.0][self.align as usize] * self.width()
    }

    /// Whether two labels overlap.
    pub(crate) fn covers(&self, other: &Self) -> bool {
        let is_apart = |first: &Self, second: &Self| first.left() + first.width() <= second.left();
        (self.y - other.y).abs() < self.size && !is_apart(self, other) && !is_apart(other, self)
    }
}

/// The clickable area of a target: a line segment, or a point if both ends are equal.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct HitArea {
    pub target: Target,
    pub from: (f64, f64),
    pub to: (f64, f64),
}

/// Distance in pixels within which a pointer hits a [`HitArea`].
const HIT_DISTANCE: f64 = 10.0;

impl HitArea {
    /// Returns the distance from a point to the nearest point of the segment.
    fn distance(&self, (x, y): (f64, f64)) -> f64 {
        let (dx, dy) = (self.to.0 - self.from.0, self.to.1 - self.from.1);
        let (x, y) = (x - self.from.0, y - self.from.1);
        let length = (dx * dx + dy * dy).max(f64::MIN_POSITIVE);
        let along = ((x * dx + y * dy) / length).clamp(0.0, 1.0);
        (along * dx - x).hypot(along * dy - y)
    }
}

/// A rectangle whose x axis spans the time range `window`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Plot {
    pub window: Window,
    pub left: f64,
    pub right: f64,
    pub top: f64,
    pub bottom: f64,
}

impl Plot {
    pub(crate) fn x(&self, time: Time) -> f64 {
        self.left + self.window.place(time) * (self.right - self.left)
    }

    /// Returns the x range of a time interval, clipped to the plot, or `None` if it is not visible.
    pub(crate) fn stretch(&self, from: Time, to: Time) -> Option<(f64, f64)> {
        let (from, to) = (self.x(from).max(self.left), self.x(to).min(self.right));
        (to > from).then_some((from, to))
    }
}

/// A finished view, ready to be serialized as SVG and hit-tested.
#[derive(Clone, Debug, Default)]
pub struct Drawing {
    pub width: f64,
    pub height: f64,
    pub plots: Vec<Plot>,
    pub paths: Vec<(Style, String)>,
    /// The text labels, drawn on top of all paths.
    pub words: Vec<Label>,
    /// The clickable areas.
    pub spots: Vec<HitArea>,
    /// Index in `paths` at which the current layer starts.
    layer: usize,
}

impl Drawing {
    pub(crate) fn new(width: f64, height: f64) -> Self {
        Self { width, height, ..Self::default() }
    }

    /// Starts a new layer, drawn on top of the previous ones.
    pub(crate) fn next_layer(&mut self) {
        self.layer = self.paths.len();
    }

    /// Returns a pen for the current layer's path with this style, creating the path if needed.
    pub(crate) fn path(&mut self, style: Style) -> Pen<'_> {
        let own = self.paths[self.layer..].iter().position(|(other, _)| *other == style);
        let index = own.map_or(self.paths.len(), |index| self.layer + index);
        if own.is_none() {
            self.paths.push((style, String::new()));
        }
        Pen(&mut self.paths[index].1)
    }

    pub(crate) fn write(&mut self, label: Label) {
        self.words.push(label);
    }

    pub(crate) fn add_spot(&mut self, target: Target, from: (f64, f64), to: (f64, f64)) {
        self.spots.push(HitArea { target, from, to });
    }

    /// Adds a label if it fits between two x coordinates and overlaps no other label.
    pub(crate) fn write_if_free(&mut self, label: Label, (from, to): (f64, f64)) {
        self.write_first_free([(label, (from, to))]);
    }

    /// Adds the first of several labels that fits its x range and overlaps no other label.
    pub(crate) fn write_first_free(
        &mut self,
        choices: impl IntoIterator<Item = (Label, (f64, f64))>,
    ) {
        let free = choices.into_iter().find(|(label, (from, to))| {
            let fits = label.left() >= *from && label.left() + label.width() <= *to;
            fits && !self.words.iter().any(|other| other.covers(label))
        });
        self.words.extend(free.map(|(label, _)| label));
    }

    /// Draws the crossed-out circle of a refused payment.
    pub(crate) fn add_refusal(&mut self, at: (f64, f64)) {
        let style = Style::fill(Colour::SURFACE).outlined(Colour::BROKEN, 1.5);
        self.path(style).sign(at, REFUSAL);
    }

    /// Adds a plot, with time labels above it and a vertical grid line at each.
    pub(crate) fn add_plot(&mut self, plot: Plot) {
        for (at, label) in plot.window.ticks(((plot.right - plot.left) / 90.0).max(1.0) as u32) {
            let x = plot.x(at);
            self.path(Style::line(Colour::LINE, 1.0)).line((x, plot.top), (x, plot.bottom));
            let label = Label::new(x, plot.top - 8.0, label, Colour::FAINT);
            self.write_if_free(label.aligned(Align::Middle), (plot.left - 20.0, self.width));
        }
        self.plots.push(plot);
    }

    /// Draws the playhead: a vertical line at the moment that the page displays.
    pub(crate) fn add_playhead(&mut self, plot: &Plot, axis: &Axis) {
        if axis.window.holds(axis.horizon.moment) {
            let x = plot.x(axis.horizon.moment);
            self.path(Style::line(Colour::ACCENT, 2.0)).line((x, plot.top), (x, plot.bottom));
            self.path(Style::fill(Colour::ACCENT)).disc((x, plot.top), 4.5);
        }
    }

    /// Outlines the focused target, on a layer above everything else.
    pub(crate) fn add_focus(&mut self, focus: Option<Target>) {
        let area = self.spots.iter().find(|area| Some(area.target) == focus).copied();
        if let Some(HitArea { from, to, .. }) = area {
            self.next_layer();
            let mut pen = self.path(Style::line(Colour::ACCENT, 2.0));
            pen.disc(from, 8.0);
            if from != to {
                pen.line(from, to);
            }
        }
    }

    /// Returns the target at a point: the nearest hit area in reach. Falls back to the time at `x`
    /// if the point is above the plot or the drawing has no hit areas.
    pub(crate) fn target_at(&self, x: f64, y: f64) -> Option<Target> {
        let measured = self.spots.iter().map(|area| (area.distance((x, y)), area.target));
        let in_reach = measured.filter(|(distance, _)| *distance < HIT_DISTANCE);
        let nearest = in_reach.min_by(|one, other| one.0.total_cmp(&other.0));
        let plot = self.plot_at(x, y);
        let part = (x - plot.left) / (plot.right - plot.left).max(1.0);
        let is_time = (self.spots.is_empty() || y < plot.top) && (0.0..=1.0).contains(&part);
        let moment = is_time.then(|| Target::Moment(plot.window.at(part)));
        nearest.map(|(_, target)| target).or(moment)
    }

    /// Returns the plot nearest to a point.
    pub(crate) fn plot_at(&self, x: f64, y: f64) -> Plot {
        let distance = |plot: &&Plot| {
            (x - x.clamp(plot.left, plot.right)).hypot(y - y.clamp(plot.top, plot.bottom))
        };
        let nearest =
            self.plots.iter().min_by(|one, other| distance(one).total_cmp(&distance(other)));
        nearest.copied().unwrap_or_default()
    }

    /// Returns the target to the right or left of `from`, or the first or last one if `from` is
    /// `None`.
    pub(crate) fn next_target(&self, from: Option<Target>, forward: bool) -> Option<Target> {
        if self.spots.is_empty() {
            return self.next_moment(from, forward);
        }
        let mut order: Vec<&HitArea> = self.spots.iter().collect();
        order.sort_by(|one, other| one.from.0.total_cmp(&other.from.0));
        let index = order.iter().position(|area| Some(area.target) == from);
        let next = match (index, forward) {
            (Some(index), true) => index + 1,
            (Some(index), false) => index.checked_sub(1)?,
            (None, true) => 0,
            (None, false) => order.len().checked_sub(1)?,
        };
        order.get(next).map(|area| area.target)
    }

    /// Steps forward or back by 2% of the visible time range.
    fn next_moment(&self, from: Option<Target>, forward: bool) -> Option<Target> {
        let window = self.plots.first()?.window;
        let part = match from {
            Some(Target::Moment(time)) => window.place(time) + if forward { 0.02 } else { -0.02 },
            _ => f64::from(u8::from(!forward)),
        };
        Some(Target::Moment(window.at(part.clamp(0.0, 1.0))))
    }
}

/// Marker shapes, as SVG path data relative to their centre.
pub(crate) const SQUARE: &str = "m-4.5-4.5h9v9h-9z";
pub(crate) const DIAMOND: &str = "m0-6 6 6-6 6-6-6z";
pub(crate) const TRIANGLE: &str = "m0-6 5.7 10.2h-11.4z";
pub(crate) const REFUSAL: &str = "m0-5a5 5 0 1 0 0 10a5 5 0 1 0 0-10m-3.5 8.5 7-7";
pub(crate) const CROSS: &str = "m-3.5-3.5 7 7m0-7-7 7";

/// Appends shapes to one SVG path.
pub(crate) struct Pen<'a>(&'a mut String);

impl Pen<'_> {
    fn number(&mut self, value: f64) {
        let _ = tenths(value).put(self.0);
    }

    fn point(&mut self, character: char, (x, y): (f64, f64)) {
        self.0.push(character);
        self.number(x);
        self.0.push(' ');
        self.number(y);
    }

    pub(crate) fn through(&mut self, places: impl IntoIterator<Item = (f64, f64)>) {
        for (index, at) in places.into_iter().enumerate() {
            self.point(if index == 0 { 'M' } else { 'L' }, at);
        }
    }

    pub(crate) fn line(&mut self, from: (f64, f64), to: (f64, f64)) {
        self.through([from, to]);
    }

    pub(crate) fn rectangle(&mut self, (left, top): (f64, f64), (right, bottom): (f64, f64)) {
        self.through([(left, top), (right, top), (right, bottom), (left, bottom)]);
        self.0.push('Z');
    }

    /// Draws a marker shape, such as [`DIAMOND`], centred on a point.
    pub(crate) fn sign(&mut self, at: (f64, f64), sign: &str) {
        self.point('M', at);
        self.0.push_str(sign);
    }

    pub(crate) fn disc(&mut self, (x, y): (f64, f64), radius: f64) {
        self.point('M', (x - radius, y));
        for side in [2.0, -2.0] {
            self.point('a', (radius, radius));
            self.0.push_str(" 0 1 0 ");
            self.number(side * radius);
            self.0.push_str(" 0");
        }
        self.0.push('Z');
    }
}
