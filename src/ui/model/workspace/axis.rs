//! Time as the width of a picture: which stretch of it is shown, its ticks, zoom and pan.
//!
//! All views along time share one [`View`], so that what is shown in one is shown in the other. It
//! follows the moment that the page shows until somebody pans or zooms at a place. A view that stays
//! where it is lets go once somebody goes to a moment of the past outside of it: what was jumped to
//! is always in sight.

use crate::bank::RequestId;
use crate::base::{Span, Time};
use crate::sim::Simulation;
use crate::sim::history::Branches;

/// The shortest stretch that can be shown.
const SPAN_SHORTEST: f64 = 1_000.0;

/// The part of the width that is free to the right of the moment that a view follows.
const AHEAD: f64 = 0.04;

/// The same while that moment lies in the past: what came of it is known.
const AHEAD_PAST: f64 = 0.3;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Horizon {
    /// Where what is remembered begins.
    pub begin: Time,
    pub end: Time,
    pub moment: Time,
    pub past: bool,
}

/// Which stretch of time somebody wants to see.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    /// As much as suits the view, up to the moment that the page shows.
    #[default]
    Usual,
    /// So much, up to the moment that the page shows.
    Latest(Span),
    Whole,
    /// This stretch. It was chosen while the page showed the moment `at`.
    Fixed {
        window: Window,
        at: Time,
    },
}

/// The stretch of time that a picture shows, and how to get to another one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Axis {
    pub view: View,
    pub horizon: Horizon,
    pub window: Window,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AxisCommand {
    Show(View),
    Press(Target),
}

/// What can be pressed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// An event of the run, or a line of a log.
    Event(u64),
    Request(RequestId),
    Moment(Time),
}

impl View {
    /// As much as before, up to the moment that the page shows.
    pub fn following(self) -> Self {
        match self {
            Self::Fixed { window, .. } => Self::Latest(window.span()),
            other => other,
        }
    }
}

impl Axis {
    /// The stretch that somebody wants to see. A view shows its `usual` one, or all that there is,
    /// until somebody asks for another.
    pub fn new(view: View, horizon: Horizon, usual: Option<Span>) -> Self {
        let window = match (view, usual) {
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

    /// Shows `factor` times as much. A view that follows the page's moment goes on doing so.
    pub fn zoomed(&self, factor: f64) -> View {
        match self.view {
            View::Fixed { .. } => self.moved(factor, 0.5, 0.5),
            _ => self.following(self.window.span().0 as f64 * factor),
        }
    }

    /// So much up to the page's moment, or all that there is.
    fn following(&self, span: f64) -> View {
        let most = whole(&self.horizon).span().0 as f64;
        if span >= most { View::Whole } else { View::Latest(length(span)) }
    }

    /// Shows `factor` times as much, so that what is at one part of the width comes to another.
    pub fn moved(&self, factor: f64, from: f64, to: f64) -> View {
        let all = whole(&self.horizon);
        let now = self.window.span().0 as f64;
        let span = (now * factor).clamp(SPAN_SHORTEST, all.span().0.max(1) as f64);
        let left = self.window.from.0 as f64 + now * from - span * to;
        // An end of what there is is the end of the way.
        let last = (all.to.0 as f64 - span).max(all.from.0 as f64);
        let left = left.clamp(all.from.0 as f64, last);
        if left == last && !self.horizon.past {
            return self.following(span);
        }
        let from = Time(left.round() as u64);
        View::Fixed { window: Window { from, to: from + length(span) }, at: self.horizon.moment }
    }

    pub fn panned(&self, part: f64) -> View {
        self.moved(1.0, part, 0.0)
    }

    /// Shows all that there is, or as much as usual again.
    pub fn toggled(&self) -> View {
        if self.view == View::Whole { View::Usual } else { View::Whole }
    }
}

fn length(span: f64) -> Span {
    Span(span.max(SPAN_SHORTEST).round() as u64)
}

/// A stretch with the page's moment near its right end, and little beyond the end of what there is.
fn latest(horizon: &Horizon, span: Span) -> Window {
    let after = |time: Time, part: f64| time.0 + (span.0 as f64 * part) as u64;
    let to = match horizon.past {
        true => after(horizon.moment, AHEAD_PAST).min(after(horizon.end, AHEAD)),
        false => after(horizon.moment, AHEAD),
    };
    let from = Time(to.saturating_sub(span.0)).max(horizon.begin);
    Window { from, to: from + span }
}

/// All that there is, with a little room after it.
fn whole(horizon: &Horizon) -> Window {
    let end = horizon.end.max(horizon.moment);
    let span = end.since(horizon.begin).0 as f64 / (1.0 - AHEAD);
    Window { from: horizon.begin, to: horizon.begin + length(span) }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Window {
    pub from: Time,
    /// Comes after `from`.
    pub to: Time,
}

impl Window {
    pub fn span(&self) -> Span {
        self.to.since(self.from)
    }

    pub fn holds(&self, time: Time) -> bool {
        (self.from..=self.to).contains(&time)
    }

    /// True if something that lasted from one time to another can be seen in it.
    pub fn sees(&self, from: Time, to: Time) -> bool {
        from <= self.to && to >= self.from
    }

    pub fn at(&self, part: f64) -> Time {
        Time((self.from.0 as f64 + self.span().0 as f64 * part).max(0.0).round() as u64)
    }

    /// Where a time lies: 0 at the left edge, 1 at the right one, and beyond.
    pub fn place(&self, time: Time) -> f64 {
        (time.0 as f64 - self.from.0 as f64) / self.span().0.max(1) as f64
    }

    /// Its ticks, at most so many, at round times.
    pub fn ticks(&self, most: u32) -> Vec<(Time, String)> {
        let step = round_step(self.span(), most).0;
        let first = self.from.0.div_ceil(step) * step;
        let times = (first..=self.to.0).step_by(usize::try_from(step).unwrap_or(usize::MAX));
        times.map(|at| (Time(at), words(at, step))).collect()
    }

    /// In words, for who does not see it: `1.2 s to 2.2 s`.
    pub fn words(&self) -> String {
        use crate::ui::text::time::clock;
        format!("{} to {}", clock(self.from), clock(self.to))
    }
}

/// The shortest round distance of which fewer than so many lie in a stretch of time.
pub fn round_step(whole: Span, most: u32) -> Span {
    let least = whole.0 / u64::from(most.max(1)) + 1;
    let mut steps = STEPS_US.into_iter().chain(STEPS_S.map(|step| step * 1_000_000));
    Span(steps.find(|step| *step >= least).unwrap_or(least))
}

/// The distances between two ticks: people count time in these.
const STEPS_US: [u64; 14] =
    [20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000];
const STEPS_S: [u64; 17] =
    [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 14_400, 28_800, 86_400];

/// A time with as many digits as the distance between two ticks needs.
fn words(at: u64, step: u64) -> String {
    let (seconds, rest) = (at / 1_000_000, at % 1_000_000);
    let minutes = |seconds: u64| match seconds / 3600 {
        0 => format!("{}:{:02}", seconds / 60, seconds % 60),
        hours => format!("{hours}:{:02}:{:02}", seconds / 60 % 60, seconds % 60),
    };
    match (step, seconds) {
        (1_000_000.., 60..) => minutes(seconds),
        (1_000_000.., _) => format!("{seconds} s"),
        (100_000.., _) => format!("{seconds}.{} s", rest / 100_000),
        (10_000.., _) => format!("{seconds}.{:02} s", rest / 10_000),
        (1_000.., _) => format!("{seconds}.{:03} s", rest / 1_000),
        (100.., _) => format!("{seconds}.{:04} s", rest / 100),
        _ => format!("{seconds}.{:05} s", rest / 10),
    }
}

/// Whose events are shown: those up to the branch's end, so that one also sees what came of a moment
/// of the past. If the branch has forgotten that moment, those that led to it.
pub fn source(branches: &Branches) -> &Simulation {
    let viewed = branches.viewed();
    let (tip, shown) = (viewed.history().tip(), viewed.shown());
    let oldest = tip.trace().iter().next().map_or(tip.world().now(), |event| event.at);
    if tip.trace().forgotten() == 0 || oldest <= shown.world().now() { tip } else { shown }
}

impl Horizon {
    /// What the trace of the viewed branch still has.
    pub fn of(branches: &Branches) -> Self {
        let source = source(branches);
        let oldest = source.trace().iter().next().map(|event| event.at);
        let begin = oldest.filter(|_| source.trace().forgotten() > 0).unwrap_or_default();
        Self { begin: begin.min(branches.shown().world().now()), ..Self::of_run(branches) }
    }

    /// The whole run of the viewed branch.
    pub fn of_run(branches: &Branches) -> Self {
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
