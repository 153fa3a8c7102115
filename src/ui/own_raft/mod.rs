//! Your own Raft: a log from elsewhere, drawn, with the first promise that it broke.
//!
//! It has the page to itself while it is open, and knows nothing of the bank. An [`OwnLog`] is what is
//! looked at: [`crate::foreign`] has read and judged the log; here are the stretch, the line and the
//! broken promise that somebody looks at.

#[cfg(target_arch = "wasm32")]
pub mod component;
mod film;
mod lines;
mod make;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub use lines::{Row, SHOWN_MAX, Search};

use crate::base::{Span, Time};
use crate::foreign::{Finding, Report};
use crate::ui::clock::{Film, Seek};
use crate::ui::dock::axis::drawing::Target;
use crate::ui::dock::axis::{Axis, AxisCommand, Horizon, View};
use crate::ui::dock::spacetime::Kind;
use std::rc::Rc;

/// A log of a Raft that forgets its votes.
pub const EXAMPLE: &str = include_str!("../../../docs/own_raft/example.log");

/// What prints such lines: a language, and the few lines to copy.
pub const HELPERS: [(&str, &str); 4] = [
    ("Go", include_str!("../../../docs/own_raft/say.go")),
    ("Rust", include_str!("../../../docs/own_raft/say.rs")),
    ("Java", include_str!("../../../docs/own_raft/Say.java")),
    ("Python", include_str!("../../../docs/own_raft/say.py")),
];

/// The lines that are explained to whoever has no log yet.
pub const LINES: [(&str, &str); 8] = [
    ("000412 VOTE S1 -> S2 term=4", "S1 asks S2 for its vote"),
    ("000424 GRANT S2 -> S1 term=4", "S2 gives it"),
    ("000425 LEAD S1 term=4", "S1 becomes leader"),
    ("000431 APPEND S1 -> S2 term=4 index=7", "S1 sends entries up to 7"),
    ("000443 ACK S2 -> S1 term=4 index=7", "S2 has stored them"),
    ("000444 COMMIT S1 index=7", "S1 counts 7 as committed"),
    ("000502 CRASH S1", "S1 stops"),
    ("000688 START S1 term=4", "it is back"),
];

/// The shortest stretch that is shown until somebody zooms.
const USUAL_MIN: Span = Span::ms(40);

/// The part of the width that a proof takes.
const PROOF_PART: f64 = 0.6;

pub struct OwnLog {
    pub name: String,
    pub report: Rc<Report>,
    /// The kinds of messages that are hidden, by their place in [`Kind::ALL`].
    pub hidden: [bool; Kind::ALL.len()],
    pub search: Search,
    /// The broken promise that is told of, by its place among the findings.
    finding: usize,
    /// The line that was chosen. Without one, the column shows those that prove what is broken.
    line: Option<u32>,
    pub moment: Time,
    /// The last event by then that is looked at, by its place.
    at: usize,
    /// How much is shown until somebody zooms: the whole log if it broke nothing.
    usual: Option<Span>,
    view: View,
    timing: make::Timing,
    film: Film,
    /// The events in the order of their lines.
    by_line: Rc<[u32]>,
}

impl OwnLog {
    /// A log with the first broken promise selected.
    pub fn new(name: String, report: Report) -> Self {
        let events = &report.log.events;
        let mut by_line: Vec<u32> = (0..events.len() as u32).collect();
        by_line.sort_by_key(|place| events[*place as usize].line);
        let mut log = Self {
            name,
            timing: make::Timing::of(&report.diagram),
            film: film::film(&report),
            report: Rc::new(report),
            hidden: Default::default(),
            search: Search::default(),
            finding: 0,
            line: None,
            moment: Time::ZERO,
            at: 0,
            usual: None,
            view: View::Usual,
            by_line: by_line.into(),
        };
        log.show_finding(0);
        log
    }

    pub fn finding(&self) -> Option<&Finding> {
        self.report.findings.get(self.finding)
    }

    pub fn place(&self) -> String {
        match (self.finding, self.report.findings.len()) {
            (_, 0) => "Your own Raft".to_owned(),
            (0, _) => "The first broken promise".to_owned(),
            (place, all) => format!("Broken promise {} of {all}", place + 1),
        }
    }

    pub fn says(&self) -> &str {
        let none = "Your Raft broke none of the promises that its log can show.";
        self.finding().map_or(none, |finding| &finding.text)
    }

    /// Goes to the next broken promise, and from the last one to the first.
    pub fn next_finding(&mut self) {
        self.show_finding((self.finding + 1) % self.report.findings.len().max(1));
    }

    /// Shows a broken promise with what proves it, or the first line of a log that broke none.
    fn show_finding(&mut self, place: usize) {
        (self.finding, self.line, self.view) = (place, None, View::Usual);
        self.search = Search::default();
        let (begin, end) = self.span();
        let Some(Finding { line, at_us, proof, .. }) = self.finding().cloned() else {
            self.line = self.report.log.events.first().map(|event| event.line);
            return self.stand_at(0);
        };
        self.stand_at(self.event_of(line));
        let first = proof.first().map_or(begin, |line| self.time_of(*line));
        let span = Time(at_us).since(first).0 as f64 / PROOF_PART;
        self.usual = Some(Span(span as u64).max(USUAL_MIN).min(end.since(begin).max(Span(1))));
    }

    /// Chooses a line, in the text or in the picture. If it is in sight, the picture stays.
    pub fn choose(&mut self, line: u32) {
        self.view = View::Fixed { window: self.axis().window, at: self.moment };
        self.line = Some(line);
        self.stand_at(self.event_of(line));
    }

    fn go_to(&mut self, place: usize) {
        self.choose(self.report.log.events[place].line);
        self.stand_at(place);
    }

    fn stand_at(&mut self, place: usize) {
        (self.at, self.moment) = (place, Time(self.report.log.events[place].at_us));
    }

    /// Shows the lines around the one at which the promise is broken, or again those that prove it.
    pub fn toggle_context(&mut self) {
        match (self.line, self.finding().map(|finding| finding.line)) {
            (None, Some(line)) => self.choose(line),
            _ => self.show_finding(self.finding),
        }
    }

    /// True while the column shows the log around a line.
    pub fn is_in_context(&self) -> bool {
        self.line.is_some()
    }

    pub fn on_axis(&mut self, command: AxisCommand) {
        let target = match command {
            AxisCommand::Show(view) => return self.view = view,
            AxisCommand::Press(target) => target,
        };
        let window = self.axis().window;
        match target {
            Target::Event(line) => self.choose(line as u32),
            Target::Moment(time) => self.seek(Seek::To(time)),
            Target::Request(_) => return,
        }
        // The picture does not move under the pointer.
        self.view = View::Fixed { window, at: self.moment };
    }

    pub fn axis(&self) -> Axis {
        let (begin, end) = self.span();
        let horizon = Horizon { begin, end, moment: self.moment, past: true };
        Axis::new(self.view, horizon, self.usual)
    }

    fn span(&self) -> (Time, Time) {
        (self.film.begin, self.film.scale)
    }

    /// When a line was printed, or the last one before it that says what happened.
    fn time_of(&self, line: u32) -> Time {
        Time(self.report.log.events[self.event_of(line)].at_us)
    }

    /// The event of a line, or of the last one before it that has any.
    fn event_of(&self, line: u32) -> usize {
        let events = &self.report.log.events;
        let after = self.by_line.partition_point(|place| events[*place as usize].line <= line);
        self.by_line[after.saturating_sub(1)] as usize
    }
}
