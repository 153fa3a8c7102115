//! The time axis of the workspace views: the visible range, ticks, zoom and pan.
//!
//! All views with a time axis share one [`View`], so they show the same range. It follows the
//! current moment until the user pans or zooms at a point. A fixed view starts following again when
//! the user seeks to a past moment outside it, so the target of a seek is always visible.

use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{Span, Time};
use raftbank_sim::sim::Simulation;
use raftbank_sim::sim::history::Branches;

/// The shortest range that can be shown, in microseconds.
const SPAN_SHORTEST: f64 = 1_000.0;

/// The fraction of the width that is left free to the right of the current moment.
const AHEAD: f64 = 0.04;

/// Like [`AHEAD`], for a moment in the past. It is larger, because later events are known.
const AHEAD_PAST: f64 = 0.3;

/// The limits of the time axis, and the current moment within them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TimeBounds {
    /// The oldest time that is still in the trace.
    pub begin: Time,
    pub end: Time,
    pub moment: Time,
    /// Whether `moment` is before the end of the branch.
    pub past: bool,
}

/// The time range that the user has chosen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    /// The view's default length, up to the current moment.
    #[default]
    Usual,
    /// This length, up to the current moment.
    Latest(Span),
    Whole,
    /// A fixed range, chosen while the current moment was `at`.
    Fixed {
        window: Window,
        at: Time,
    },
}

/// A [`View`] resolved to a time range, with the operations that pan and zoom it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Axis {
    pub view: View,
    pub horizon: TimeBounds,
    pub window: Window,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AxisCommand {
    Show(View),
    Press(Target),
}

/// A clickable item in a view with a time axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// An event of the run, or a line of a log.
    Event(u64),
    Request(RequestId),
    Moment(Time),
}

impl View {
    /// Returns a view of the same length that follows the current moment.
    pub(crate) fn following(self) -> Self {
        match self {
            Self::Fixed { window, .. } => Self::Latest(window.span()),
            other => other,
        }
    }
}

impl Axis {
    /// Resolves a view. [`View::Usual`] shows the length `usual`, or the whole run if that is
    /// `None`.
    pub fn new(view: View, horizon: TimeBounds, usual: Option<Span>) -> Self {
        let window = match (view, usual) {
            // A fixed range gives way only to a seek to a past moment outside it.
            (View::Fixed { window, at }, _)
                if !horizon.past || at == horizon.moment || window.holds(horizon.moment) =>
            {
                window
            }
            (View::Fixed { window, .. }, _) => latest(&horizon, window.span()),
            (View::Latest(span), _) | (View::Usual, Some(span)) => latest(&horizon, span),
            (View::Whole, _) | (View::Usual, None) => whole(&horizon),
        };
        Self { view, horizon, window }
    }

    pub fn is_whole(&self) -> bool {
        self.window == whole(&self.horizon)
    }

    /// Scales the range by `factor`. A view that follows the current moment keeps following it.
    pub fn zoomed(&self, factor: f64) -> View {
        match self.view {
            View::Fixed { .. } => self.moved(factor, 0.5, 0.5),
            _ => self.following(self.window.span().0 as f64 * factor),
        }
    }

    /// Returns a view of this length up to the current moment, or the whole run if that is shorter.
    fn following(&self, span: f64) -> View {
        let most = whole(&self.horizon).span().0 as f64;
        if span >= most { View::Whole } else { View::Latest(length(span)) }
    }

    /// Scales the range by `factor`, and moves the time at the fraction `from` of the width to the
    /// fraction `to`.
    pub(crate) fn moved(&self, factor: f64, from: f64, to: f64) -> View {
        let all = whole(&self.horizon);
        let old_span = self.window.span().0 as f64;
        let span = (old_span * factor).clamp(SPAN_SHORTEST, all.span().0.max(1) as f64);
        let left = self.window.from.0 as f64 + old_span * from - span * to;
        // Panning stops at both ends of the run.
        let last = (all.to.0 as f64 - span).max(all.from.0 as f64);
        let left = left.clamp(all.from.0 as f64, last);

        // At the right end, the view follows the run again.
        if left == last && !self.horizon.past {
            return self.following(span);
        }
        let from = Time(left.round() as u64);
        View::Fixed { window: Window { from, to: from + length(span) }, at: self.horizon.moment }
    }

    /// Moves the range towards later times by a fraction of its width.
    pub(crate) fn panned(&self, part: f64) -> View {
        self.moved(1.0, part, 0.0)
    }

    /// Toggles between the whole run and the default length.
    pub fn toggled(&self) -> View {
        if self.view == View::Whole { View::Usual } else { View::Whole }
    }
}

fn length(span: f64) -> Span {
    Span(span.max(SPAN_SHORTEST).round() as u64)
}

/// Returns a range with the current moment near its right edge, and little room past the run's end.
fn latest(horizon: &TimeBounds, span: Span) -> Window {
    let after = |time: Time, part: f64| time.0 + (span.0 as f64 * part) as u64;
    let to = if horizon.past {
        after(horizon.moment, AHEAD_PAST).min(after(horizon.end, AHEAD))
    } else {
        after(horizon.moment, AHEAD)
    };
    let from = Time(to.saturating_sub(span.0)).max(horizon.begin);
    Window { from, to: from + span }
}

/// Returns the range of the whole run, with a small margin after it.
fn whole(horizon: &TimeBounds) -> Window {
    let end = horizon.end.max(horizon.moment);
    let span = end.since(horizon.begin).0 as f64 / (1.0 - AHEAD);
    Window { from: horizon.begin, to: horizon.begin + length(span) }
}

/// A range of virtual time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Window {
    pub from: Time,
    /// Later than `from`.
    pub to: Time,
}

impl Window {
    pub fn span(&self) -> Span {
        self.to.since(self.from)
    }

    pub fn holds(&self, time: Time) -> bool {
        (self.from..=self.to).contains(&time)
    }

    /// Whether the window overlaps the interval from `from` to `to`.
    pub fn sees(&self, from: Time, to: Time) -> bool {
        from <= self.to && to >= self.from
    }

    /// Returns the time at a fraction of the width.
    pub(crate) fn at(&self, part: f64) -> Time {
        Time((self.from.0 as f64 + self.span().0 as f64 * part).max(0.0).round() as u64)
    }

    /// Maps a time to a fraction of the width: 0 at the left edge and 1 at the right. Not clamped.
    pub(crate) fn place(&self, time: Time) -> f64 {
        (time.0 as f64 - self.from.0 as f64) / self.span().0.max(1) as f64
    }

    /// Returns at most `most` ticks at round times, with their labels.
    pub(crate) fn ticks(&self, most: u32) -> Vec<(Time, String)> {
        let step = round_step(self.span(), most).0;
        let first = self.from.0.div_ceil(step) * step;
        let times = (first..=self.to.0).step_by(usize::try_from(step).unwrap_or(usize::MAX));
        times.map(|at| (Time(at), tick_label(at, step))).collect()
    }

    /// Describes the range for screen readers: `1.2 s to 2.2 s`.
    pub(crate) fn words(&self) -> String {
        use crate::text::time::format_time;
        format!("{} to {}", format_time(self.from), format_time(self.to))
    }
}

/// Returns the smallest round step that fits into `whole` fewer than `most` times.
pub(crate) fn round_step(whole: Span, most: u32) -> Span {
    let least = whole.0 / u64::from(most.max(1)) + 1;
    let mut steps = STEPS_US.into_iter().chain(STEPS_S.map(|step| step * 1_000_000));
    Span(steps.find(|step| *step >= least).unwrap_or(least))
}

/// The round distances between ticks, in microseconds and in seconds.
const STEPS_US: [u64; 14] =
    [20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000];
const STEPS_S: [u64; 17] =
    [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 14_400, 28_800, 86_400];

/// Formats a tick's time with as many digits as the step needs.
fn tick_label(at: u64, step: u64) -> String {
    let seconds = at / 1_000_000;
    let minutes = |seconds: u64| match seconds / 3600 {
        0 => format!("{}:{:02}", seconds / 60, seconds % 60),
        hours => format!("{hours}:{:02}:{:02}", seconds / 60 % 60, seconds % 60),
    };
    match (step, seconds) {
        (1_000_000.., 60..) => minutes(seconds),
        // A step of 10^n microseconds needs 6 - n decimal places.
        _ => raftbank_text::time::seconds(at, 6_u32.saturating_sub(step.max(10).ilog10())),
    }
}

/// Returns the simulation whose trace the views show. That is the branch's tip, so that the events
/// after a past moment are visible too. If the tip's trace has dropped that moment, it is the
/// simulation at the moment itself.
pub(crate) fn source(branches: &Branches) -> &Simulation {
    let viewed = branches.viewed();
    let (tip, shown) = (viewed.history().tip(), viewed.shown());
    let oldest = tip.trace().iter().next().map_or(tip.world().now(), |event| event.at);
    if tip.trace().forgotten() == 0 || oldest <= shown.world().now() { tip } else { shown }
}

impl TimeBounds {
    /// Returns the range that the viewed branch's trace still covers.
    pub(crate) fn of(branches: &Branches) -> Self {
        let source = source(branches);
        let oldest = source.trace().iter().next().map_or(Time::ZERO, |event| event.at);
        let begin = if source.trace().forgotten() > 0 { oldest } else { Time::ZERO };
        Self { begin: begin.min(branches.shown().world().now()), ..Self::of_run(branches) }
    }

    /// Returns the range of the viewed branch's whole run.
    pub(crate) fn of_run(branches: &Branches) -> Self {
        Self {
            end: source(branches).world().now(),
            moment: branches.shown().world().now(),
            past: branches.viewed().looks_back(),
            ..Self::default()
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
#[path = "axis_tests.rs"]
mod tests;
