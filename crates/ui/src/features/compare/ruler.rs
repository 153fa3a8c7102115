//! The time axis that both lanes share, with the run's partitions and actions.

use crate::bank::Operation;
use crate::base::{Span, Time, shared_sort};
use crate::features::timeline::Track;
use crate::model::workspace::axis::Window;
use crate::nakamoto::Comparison;
use crate::sim::ActionKind;
use crate::sim::history::Branch;

/// The lanes show the whole run, as the timeline does, until it lasts this many block intervals.
/// Then they show that much, up to the shown moment.
const INTERVALS_SHOWN: u64 = 30;
const SPAN_MIN: Span = Span::secs(15);

/// A generous width of a label's letter, and the space between two labels, in pixels.
const LETTER_WIDTH: f64 = 6.8;
const LABEL_GAP: f64 = 12.0;

/// The furthest that a label moves from its moment to make room for the one before it.
const LABEL_SHIFT_MAX: f64 = 80.0;

/// With more payments than this in view, none gets a label.
const PAYMENT_LABELS_MAX: usize = 12;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Ruler {
    pub window: Window,
    pub width: f64,
    /// Whether the window is the timeline's own.
    pub is_whole: bool,
    /// The position of the shown moment.
    pub now: f64,
    /// The left and right edges of the times in which links were cut.
    pub cuts: Vec<(f64, f64)>,
    pub labels: Vec<Label>,
}

/// The actions of one moment.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Label {
    /// The position of the moment, and the left edge of the text.
    pub x: f64,
    pub left: f64,
    pub text: String,
    pub is_fault: bool,
}

impl Ruler {
    pub fn of(comparison: &Comparison, branch: &Branch, at: Time, width: f64) -> Self {
        let span = comparison.settings().interval().times(INTERVALS_SHOWN).max(SPAN_MIN);
        let whole = Track::scale(branch.history().tip().world().now(), branch.looks_back());
        let is_whole = whole.0 <= span.0;
        let to = if is_whole {
            whole
        } else {
            Time(Track::scale(Time(span.0), false).0 + at.0.saturating_sub(span.0))
        };
        let window = Window { from: Time(at.0.saturating_sub(span.0)), to };
        let mut ruler =
            Self { window, width, is_whole, now: 0.0, cuts: Vec::new(), labels: Vec::new() };
        ruler.now = ruler.x(at);
        let cuts = branch.history().leader_spans().cuts();
        let cuts = cuts.map(|cut| (ruler.x(cut.from), ruler.x(cut.until.unwrap_or(at).min(at))));
        ruler.cuts = cuts.filter(|(left, right)| left < right).collect();
        ruler.labels = ruler.place(actions(comparison, window.from, at));
        ruler
    }

    /// Returns the position of a time. One before the window is at its left edge.
    pub fn x(&self, at: Time) -> f64 {
        at.0.saturating_sub(self.window.from.0) as f64 / self.window.span().0 as f64 * self.width
    }

    /// Joins simultaneous actions, and leaves out the labels that have no room.
    fn place(&self, actions: Vec<(Time, String, bool)>) -> Vec<Label> {
        let mut labels: Vec<Label> = Vec::new();
        let mut free = 0.0;
        for moment in actions.chunk_by(|one, other| one.0 == other.0) {
            let text = moment.iter().map(|it| it.1.as_str()).collect::<Vec<_>>().join(", ");
            let (x, length) = (self.x(moment[0].0), text.chars().count() as f64 * LETTER_WIDTH);
            let left = x.min(self.width - length).max(free);
            if left + length <= self.width && left <= x + LABEL_SHIFT_MAX {
                free = left + length + LABEL_GAP;
                labels.push(Label { x, left, text, is_fault: moment[0].2 });
            }
        }
        labels
    }
}

/// Lists the actions in a range of time, each with its text and whether it is a fault.
fn actions(comparison: &Comparison, from: Time, to: Time) -> Vec<(Time, String, bool)> {
    let faults = comparison.faults().filter(|(at, _)| (from..=to).contains(at));
    let faults = faults.map(|(at, action)| {
        let text = match action.kind() {
            ActionKind::Partition { .. } => "partition".to_owned(),
            ActionKind::Unite => "heal".to_owned(),
            ActionKind::Network { .. } | ActionKind::Link { .. } => "network changed".to_owned(),
            _ => action.to_string(),
        };
        (at, text, true)
    });
    let requests = comparison.raft().requests(to).iter().rev().take_while(|it| it.at >= from);
    let is_busy = requests.clone().nth(PAYMENT_LABELS_MAX).is_some();
    let payments = requests.filter_map(|request| {
        let Operation::Transfer { to, amount } = request.operation else { return None };
        let via = request.via.map_or(String::new(), |server| format!(" via {server}"));
        Some((request.at, format!("{} pays {to} {amount}{via}", request.id.client), false))
    });
    let mut all: Vec<_> = if is_busy { Vec::new() } else { payments.collect() };
    all.reverse();
    all.extend(faults);
    shared_sort::sort_by_key(&mut all, |action| action.0);
    all
}
