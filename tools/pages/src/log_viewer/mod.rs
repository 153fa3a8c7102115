//! The log viewer: replays log files from any Raft cluster, with a diagnosis and any violations.
//!
//! It takes over the whole page and is independent of the bank. A Web Worker
//! (`raftbank_log_worker`) parses and checks the files, so that a long log does not block the page.
//! A [`LoadedLog`] holds the worker's result and the user's position in it.

mod cards;
pub(crate) mod cite;
pub(crate) mod cluster;
#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
mod harness;
mod lines;
mod names;
pub(crate) mod sidebar;
mod spacetime;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod timeline;

pub(crate) use lines::{Row, SHOWN_MAX, Search};

use harness::Harness;
use raftbank_bank::base::{Span, Time};
use raftbank_logs::{
    Analysis, Finding, Log, Moment, Replay, Run, Server, ServerState, TestFailure,
};
use raftbank_ui::features::timeline::{Label, Track};
use raftbank_ui::model::command::Seek;
use raftbank_ui::model::workspace::MessageKind as Kind;
use raftbank_ui::model::workspace::axis::{Axis, AxisCommand, Target, TimeBounds, View};
use raftbank_view::Status;
use sidebar::{Focus, Sidebar};
use std::rc::Rc;

/// A sample log of a Raft implementation that does not persist its votes.
pub(crate) const EXAMPLE: &str = include_str!("../../../../docs/log-samples/example.log");

/// Snippets that print log lines in Raftbank's format, as pairs of language and source code.
pub(crate) const PRINT_SNIPPETS: [(&str, &str); 4] = [
    ("Go", include_str!("../../../../docs/log-samples/say.go")),
    ("Rust", include_str!("../../../../docs/log-samples/say.rs")),
    ("Java", include_str!("../../../../docs/log-samples/Say.java")),
    ("Python", include_str!("../../../../docs/log-samples/say.py")),
];

/// Sample lines with their meanings, shown while no log is open.
pub(crate) const SAMPLE_LINES: [(&str, &str); 8] = [
    ("000412 VOTE S1 -> S2 term=4", "S1 asks S2 for its vote"),
    ("000424 GRANT S2 -> S1 term=4", "S2 grants it"),
    ("000425 LEAD S1 term=4", "S1 becomes leader"),
    ("000431 APPEND S1 -> S2 term=4 index=7", "S1 sends entries up to 7"),
    ("000443 ACK S2 -> S1 term=4 index=7", "S2 has stored them"),
    ("000444 COMMIT S1 index=7", "S1 counts 7 as committed"),
    ("000502 CRASH S1", "S1 stops"),
    ("000688 START S1 term=4", "S1 restarts"),
];

/// Minimum time range shown before the user zooms.
const DEFAULT_SPAN_MIN: Span = Span::ms(40);

/// Approximate maximum number of events shown before the user zooms.
const DEFAULT_EVENTS_MAX: usize = 2_000;

/// Fraction of the diagram's width that a violation's proof initially fills.
const PROOF_PART: f64 = 0.6;

/// An analysed log, with the run, time, line and violation that the user is viewing.
pub(crate) struct LoadedLog {
    pub analysis: Rc<Analysis>,
    pub sidebar: Rc<Sidebar>,
    /// Whether each kind of message is hidden, in the order of [`Kind::ALL`].
    pub hidden: [bool; Kind::ALL.len()],
    pub search: Search,
    /// Whether the text view shows only lines that were parsed as events, merged by time.
    pub key_lines_only: bool,
    /// Index of the displayed run in [`Log::runs`].
    run: usize,
    replay: Replay,
    /// The client requests and network faults that `raftbank test` has logged in this run.
    harness: Harness,
    /// Short names of the replay's servers.
    labels: Vec<String>,
    /// Index of the displayed violation in the report's findings.
    finding: Option<usize>,
    /// Run index of each finding.
    finding_runs: Vec<usize>,
    /// The line that the user selected, if any.
    line: Option<u32>,
    pub now: Time,
    /// Index of the current event: the last one applied at `now`.
    at: usize,
    /// Time range shown before the user zooms. `None` shows all of a short run without violations.
    default_span: Option<Span>,
    view: View,
    timing: spacetime::Timing,
    timeline: Track,
    pub timeline_labels: Rc<[Label]>,
    /// Event indexes, sorted by line number.
    by_line: Vec<u32>,
}

impl LoadedLog {
    /// Opens the most relevant run at its first violation, or else at its end. Returns `None` if
    /// the log has no events. `replay` is that run's.
    pub(crate) fn new(analysis: Rc<Analysis>, replay: Replay) -> Option<Self> {
        let (run, log) = (analysis.main_run()?, &analysis.report.log);
        let mut by_line: Vec<u32> = (0..log.events.len() as u32).collect();
        by_line.sort_unstable_by_key(|index| (log.events[*index as usize].line, *index));
        let is_production = log.contexts().iter().any(|context| context.format.is_production());

        // Most fields that depend on the run are placeholders, which `show_run` fills in.
        let mut own = Self {
            key_lines_only: is_production || log.files().len() > 1,
            replay,
            harness: Harness::default(),
            timing: spacetime::Timing::of(&analysis.report.diagram),
            analysis: analysis.clone(),
            sidebar: Rc::default(),
            hidden: Default::default(),
            search: Search::default(),
            run,
            labels: Vec::new(),
            finding: None,
            finding_runs: Vec::new(),
            line: None,
            now: Time::ZERO,
            at: 0,
            default_span: None,
            view: View::Usual,
            timeline: Track::default(),
            timeline_labels: Rc::default(),
            by_line,
        };
        let findings = analysis.report.findings.iter();
        own.finding_runs = findings.map(|finding| own.run_of(own.event_of(finding.line))).collect();
        own.show_run(run);
        Some(own)
    }

    pub(crate) fn log(&self) -> &Log {
        &self.analysis.report.log
    }

    fn run(&self) -> &Run {
        &self.log().runs()[self.run]
    }

    fn run_of(&self, event: usize) -> usize {
        self.log().runs().partition_point(|run| run.events.end <= event)
    }

    /// Returns the full names of the displayed servers.
    fn names(&self) -> Vec<&str> {
        self.replay.servers().map(|server| self.log().name_in(self.run(), server)).collect()
    }

    /// Returns a server's position among the displayed ones.
    fn lane(&self, server: Server) -> Option<u8> {
        self.replay.servers().position(|shown| shown == server).map(|index| index as u8)
    }

    fn label(&self, server: Server) -> &str {
        let full = || self.log().name_in(self.run(), server);
        self.lane(server).map_or_else(full, |lane| &self.labels[usize::from(lane)])
    }

    /// Returns the cluster's state at the current event, with short server names.
    pub(crate) fn moment(&self) -> Moment {
        let mut moment = self.replay.moment(self.log(), self.at + 1, self.now.0);
        let servers = moment.view.servers.iter_mut().zip(&self.labels);
        servers.for_each(|(server, label)| server.name.clone_from(label));
        // The replay knows only of the stops that a server printed itself.
        for (server, view) in self.replay.servers().zip(&mut moment.view.servers) {
            if self.is_down(server) {
                view.status = Some(Status::Down);
                view.role = None;
                view.leader = None;
            }
        }
        moment
    }

    /// Whether the diagnosis has the server down at the current time. Only a production log counts.
    fn is_down(&self, server: Server) -> bool {
        let mut timelines = self.analysis.diagnoses[self.run].servers.iter();
        let Some(timeline) = timelines.find(|timeline| timeline.server == server) else {
            return false;
        };
        let begun = timeline.intervals.partition_point(|interval| interval.from_us <= self.now.0);
        let Some(interval) = timeline.intervals[..begun].last() else { return false };
        let is_production = self.log().contexts()[self.at].format.is_production();
        // A restart that ends the log has no interval after it.
        let current = &self.log().events[self.at];
        let has_ended = current.server == server && current.at_us >= interval.until_us;
        // Earlier events may have the same time as the stop.
        let has_begun = interval.from_us < self.now.0;
        is_production && interval.state == ServerState::Down && has_begun && !has_ended
    }

    pub(crate) fn finding(&self) -> Option<&Finding> {
        self.analysis.report.findings.get(self.finding?)
    }

    fn test_failure(&self) -> Option<&TestFailure> {
        self.analysis.test_failures.iter().find(|failure| Some(failure.test) == self.run().test)
    }

    /// Returns the line of the current violation or test failure, and all lines that prove it.
    fn proof(&self) -> Option<(u32, &[u32])> {
        let finding = self.finding().map(|finding| (finding.line, &finding.proof[..]));
        let failure = self.test_failure().map(|failure| &failure.proof[..]);
        finding.or_else(|| Some((*failure?.last()?, failure?)))
    }

    /// Whether this is the selected line or, if none is selected, part of the proof.
    fn is_selected(&self, line: u32) -> bool {
        match self.line {
            Some(chosen) => line == chosen,
            None => self.proof().is_some_and(|(_, proof)| proof.contains(&line)),
        }
    }

    /// Shows a run at its first violation, or else at its end.
    pub(crate) fn show_run(&mut self, run: usize) {
        if run >= self.log().runs().len() {
            return;
        }
        self.load_run(run, self.finding_runs.iter().position(|finding_run| *finding_run == run));
    }

    /// Shows the next violation, wrapping around after the last.
    pub(crate) fn next_finding(&mut self) {
        let next = self.finding.map_or(0, |index| index + 1);
        if let Some(index) = next.checked_rem(self.finding_runs.len()) {
            self.show_finding(index);
        }
    }

    fn show_finding(&mut self, index: usize) {
        self.search = Search::default();
        self.load_run(self.finding_runs[index], Some(index));
    }

    /// Shows a run at one of its violations, or else at the test's failure or at its end.
    fn load_run(&mut self, run: usize, finding: Option<usize>) {
        if run != self.run {
            self.run = run;
            self.replay = Replay::new(self.log(), run);
        }
        self.finding = finding;
        self.line = None;
        self.view = View::Usual;
        self.default_span = None;

        // Rebuild all that depends on the run.
        self.labels = names::labels(&self.names());
        self.harness = Harness::of(self.log(), self.run().events.clone());
        (self.timeline, self.timeline_labels) = self.build_timeline();
        let (names, labels) = (&self.names(), &self.labels);
        let (finding_runs, failure) = (&self.finding_runs, self.test_failure());
        let focus = Focus { run, finding, failure, finding_runs, names, labels };
        self.sidebar = Rc::new(Sidebar::of(&self.analysis, &focus));
        self.show_proof_or_end();
    }

    /// Sets the current event, and the time range that the diagram shows at first.
    fn show_proof_or_end(&mut self) {
        // Without a proof, show the end of the run, and limit the diagram of a long one.
        let Some((line, proof)) = self.proof().map(|(line, proof)| (line, proof.to_vec())) else {
            let events = self.run().events.clone();
            self.set_current_event(events.end - 1);
            if events.len() > DEFAULT_EVENTS_MAX {
                let first = Time(self.log().events[events.end - DEFAULT_EVENTS_MAX].at_us);
                self.default_span = Some(self.now.since(first).max(DEFAULT_SPAN_MIN));
            }
            return;
        };

        // Otherwise go to the violation, and zoom so that its whole proof is visible.
        self.set_current_event(self.event_of(line));
        let (begin, end) = self.span();
        let first = proof.iter().map(|line| self.time_of(*line)).min().unwrap_or(begin);
        let span = self.now.since(first.min(self.now)).0 as f64 / PROOF_PART;
        // A starter implementation logs only client requests, so no space is needed for message
        // latency.
        let has_messages = !self.analysis.report.diagram.messages.is_empty();
        let least =
            if self.has_clients() && !has_messages { Span::ms(2) } else { DEFAULT_SPAN_MIN };
        self.default_span = Some(Span(span as u64).max(least).min(end.since(begin).max(Span(1))));
    }

    /// Selects a line, after a click in the text or the diagram.
    pub(crate) fn choose(&mut self, line: u32) {
        self.go_to(self.event_of(line));
        self.line = Some(line);
    }

    /// Jumps to an event in any run. The diagram does not scroll if the event is already visible.
    pub(crate) fn go_to(&mut self, event: usize) {
        match self.run_of(event) {
            run if run == self.run => {
                self.view = View::Fixed { window: self.axis().window, at: self.now };
            }
            run => self.show_run(run),
        }
        self.line = Some(self.log().events[event].line);
        self.set_current_event(event);
    }

    fn set_current_event(&mut self, index: usize) {
        self.at = index;
        self.now = Time(self.log().events[index].at_us);
    }

    /// Returns the line that the text view is centred on.
    pub(crate) fn current_line(&self) -> u32 {
        self.line.unwrap_or(self.log().events[self.at].line)
    }

    pub(crate) fn on_axis(&mut self, command: AxisCommand) {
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
        // Pin the window, so that the diagram does not move under the pointer.
        self.view = View::Fixed { window, at: self.now };
    }

    pub(crate) fn axis(&self) -> Axis {
        let (begin, end) = self.span();
        // Every moment of a log counts as past, because the events after it are known.
        let horizon = TimeBounds { begin, end, moment: self.now, past: true };
        Axis::new(self.view, horizon, self.default_span)
    }

    /// Returns the times at which the run's timeline begins and ends.
    fn span(&self) -> (Time, Time) {
        (self.timeline.begin, self.timeline.scale)
    }

    /// Returns the time of a line's event, or of the nearest earlier line that has one.
    fn time_of(&self, line: u32) -> Time {
        Time(self.log().events[self.event_of(line)].at_us)
    }

    /// Returns the index of a line's event, or that of the nearest earlier line that has one.
    fn event_of(&self, line: u32) -> usize {
        let events = &self.log().events;
        let after = self.by_line.partition_point(|index| events[*index as usize].line <= line);
        self.by_line[after.saturating_sub(1)] as usize
    }
}
