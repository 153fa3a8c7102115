//! Builds the space-time diagram of a parsed log. Only the visible time range is built, so the cost
//! does not depend on the log's length.
//!
//! Each server has a *lane*, a row along the time axis, and messages run between the lanes. A
//! message is *loose* if no line shows its arrival.

use super::{LoadedLog, cite};
use raftbank_bank::base::{Span, Time};
use raftbank_logs::{self as logs, Content, Event, EventKind, Point, Role, Stretch};
use raftbank_sim::sim::history;
use raftbank_ui::features::workspace::faults::RoleSpan;
use raftbank_ui::features::workspace::spacetime::{self, Diagram, Lane, Mark, MarkKind, Message};
use raftbank_ui::model::workspace::MessageKind as Kind;
use raftbank_ui::model::workspace::axis::{Target, Window};
use std::rc::Rc;

/// Maximum number of messages in the visible range. Above it, only selected ones are shown.
const MESSAGES_MAX: usize = 12_000;

/// Default message latency, used when the log gives none.
const DEFAULT_LATENCY: Span = Span::ms(10);

/// Message latencies of a log, for placing messages that only one side logged.
pub(super) struct Timing {
    median: Span,
    longest: Span,
    /// Receiver and arrival time of each heartbeat. A reply sent at that time acknowledges the
    /// heartbeat.
    heartbeats: Vec<(u8, u64)>,
}

impl Timing {
    pub(crate) fn of(diagram: &logs::Diagram) -> Self {
        let latencies = diagram.messages.iter().filter_map(|message| {
            let (sent, received) = message.sent.zip(message.received)?;
            Some(received.at_us.saturating_sub(sent.at_us))
        });
        let mut times: Vec<u64> = latencies.collect();
        times.sort();
        let median = times.get(times.len() / 2).map_or(DEFAULT_LATENCY, |middle| Span(*middle));
        let longest = times.last().map_or(median, |longest| Span(*longest));
        let heartbeats =
            diagram.messages.iter().filter(|message| kind(message.content) == Kind::Heartbeat);
        let mut heartbeats: Vec<(u8, u64)> = heartbeats
            .filter_map(|message| Some((message.to.0, message.received?.at_us)))
            .collect();
        heartbeats.sort();
        Self { median, longest, heartbeats }
    }

    /// Places a message in the diagram. An end that no line shows is estimated by the median
    /// latency.
    fn message(
        &self,
        logged: &logs::Message,
        (from, to): (u8, u8),
        is_selected: bool,
    ) -> Option<Message> {
        let first = logged.sent.or(logged.received)?;
        let sent = logged.sent.map_or(Time(first.at_us.saturating_sub(self.median.0)), time);
        let is_reply = !matches!(logged.content, Content::Vote { .. } | Content::Append { .. });
        let answers_beat = matches!(logged.content, Content::Ack { .. } | Content::Reject { .. })
            && self.heartbeats.binary_search(&(logged.from.0, sent.0)).is_ok();
        Some(Message {
            id: first.line.into(),
            from,
            to,
            sent,
            ends: logged.received.map_or(sent + self.median, time),
            is_lost: false,
            is_loose: logged.received.is_none(),
            kind: if answers_beat { Kind::Heartbeat } else { kind(logged.content) },
            is_reply,
            term: logged.content.term().into(),
            is_selected,
        })
    }
}

impl LoadedLog {
    pub(crate) fn diagram(&self) -> Diagram {
        let axis = self.axis();
        let (messages, is_crowded) = self.messages(&axis.window);
        let mut diagram = Diagram {
            axis,
            lanes: self.lanes(&axis.window),
            messages,
            longest: self.timing.longest,
            marks: self.marks(),
            // Unless the user has chosen a line, the selected messages are the proof.
            accuses: self.line.is_none(),
            hidden: self.hidden,
            is_crowded,
            source: Some(Rc::new(Lines(self.analysis.clone()))),
            ..Diagram::default()
        };
        self.add_harness(&mut diagram);
        diagram
    }

    /// Returns the messages in the window, and whether there are too many to draw them all.
    fn messages(&self, window: &Window) -> (Vec<Message>, bool) {
        let all = &self.analysis.report.diagram.messages;

        // The messages are sorted by the time at which they were first seen. Widen the window by
        // the latencies, to include those that cross its edges.
        let first_seen =
            |message: &logs::Message| message.sent.or(message.received).map_or(Time::ZERO, time);
        let Timing { median, longest, .. } = self.timing;
        let first = all.partition_point(|message| first_seen(message) + longest < window.from);
        let last =
            all.partition_point(|message| first_seen(message) <= window.to + median).max(first);
        let is_crowded = last - first > MESSAGES_MAX;
        let is_selected_at =
            |point: Option<Point>| point.is_some_and(|point| self.is_selected(point.line));
        let messages = all[first..last].iter().filter_map(|logged| {
            // A line that the user chose selects the messages sent or received in it, but a proof
            // selects only those sent. Votes count as received at the line in which their candidate
            // wins, so a proof with that line would select them all.
            let is_selected = is_selected_at(logged.sent)
                || (self.line.is_some() && is_selected_at(logged.received));
            if is_crowded && !is_selected {
                return None;
            }
            let lanes = self.lane(logged.from).zip(self.lane(logged.to))?;
            let message = self.timing.message(logged, lanes, is_selected)?;

            // A message that nobody received is drawn as lost only if the test harness says so.
            if message.is_loose
                && let Some(ends) = logged.sent.and_then(|sent| self.harness.lost_at(sent.line))
            {
                return Some(Message { ends, is_lost: true, is_loose: false, ..message });
            }
            Some(message)
        });
        (messages.collect(), is_crowded)
    }

    /// Builds each server's lane from its roles in the window. A lane ends where its server's log
    /// falls silent.
    fn lanes(&self, window: &Window) -> Vec<Lane> {
        let end = self.axis().horizon.end;
        let last_moment = self.replay.moment(self.log(), usize::MAX, end.0);
        let lanes = self.replay.servers().zip(last_moment.facts).map(|(server, facts)| {
            let stretches = &self.analysis.report.diagram.lanes[server.index()];
            let end = facts.silent_since.map_or(end, |event| Time(self.log().events[event].at_us));
            let first = stretches.partition_point(|stretch| time(stretch.from) <= window.from);
            let last =
                stretches.partition_point(|stretch| time(stretch.from) <= window.to.min(end));
            let span_at = |position: usize| {
                let to = stretches.get(position + 1).map_or(end, |next| time(next.from).min(end));
                role_span(&stretches[position], to)
            };
            let role_spans = (first.saturating_sub(1)..last).filter_map(span_at).collect();
            Lane { name: self.label(server).to_owned(), role_spans, ..Lane::default() }
        });
        lanes.collect()
    }

    /// Builds the annotations for the current violation and its proof.
    fn marks(&self) -> Vec<Mark> {
        let Some((violating_line, proof_lines)) = self.proof() else { return Vec::new() };
        let is_selected = self.line.is_none();
        let mark = |line: u32, kind, text| {
            let event = &self.log().events[self.event_of(line)];
            let (at, target) = (Time(event.at_us), Target::Event(line.into()));
            let lane = self.lane(event.server)?;
            Some(Mark { lane, from: at, to: at, kind, text, target, is_selected })
        };
        let violation = self.finding().map_or("the test fails", |finding| finding.promise.broken());
        let label = self.answered_in(violating_line).unwrap_or_else(|| {
            format!("{violation}: {}", cite::location(self.log(), violating_line))
        });
        let proof_marks = proof_lines.iter().filter(|_| is_selected).filter_map(|line| {
            let event = &self.log().events[self.event_of(*line)];
            mark(*line, MarkKind::Proof, self.event_label(event)?)
        });
        proof_marks.chain(mark(violating_line, MarkKind::Violation, label)).collect()
    }

    /// Returns a short label for an event, or `None` if the diagram already shows it.
    fn event_label(&self, event: &Event) -> Option<String> {
        let name = |server| self.label(server);
        let action = match event.kind {
            EventKind::Sent(message) => match message.content {
                Content::Grant { .. } => format!("votes for {}", name(message.peer)),
                Content::Vote { .. } => "votes for itself".to_owned(),
                _ => return None,
            },
            EventKind::Store { index, .. } => format!("stores {index}"),
            EventKind::Truncate { from } => format!("drops {from}"),
            EventKind::Commit { index, .. } => format!("commits {index}"),
            EventKind::Apply { index, .. } => format!("applies {index}"),
            _ => return None,
        };
        Some(format!("{} {action}", name(event.server)))
    }
}

fn time(point: Point) -> Time {
    Time(point.at_us)
}

/// Converts a role interval. Returns `None` for an unknown role, which leaves a gap in the lane.
fn role_span(stretch: &Stretch, to: Time) -> Option<RoleSpan> {
    let role = match stretch.role {
        Role::Unknown => return None,
        Role::Follower => history::Role::Follower,
        Role::Down => history::Role::Down,
        Role::Candidate => history::Role::Candidate,
        Role::Leader => history::Role::Leader,
    };
    Some(RoleSpan { role, term: stretch.term.into(), from: time(stretch.from), to })
}

fn kind(content: Content) -> Kind {
    match content {
        Content::Vote { .. } | Content::Grant { .. } | Content::Deny { .. } => Kind::Vote,
        Content::Append { is_heartbeat: true, .. } | Content::Other => Kind::Heartbeat,
        Content::Append { .. } | Content::Ack { .. } | Content::Reject { .. } => Kind::Block,
    }
}

/// Lets the diagram quote the log line behind a message.
#[derive(Debug)]
struct Lines(Rc<logs::Analysis>);

impl spacetime::LogLines for Lines {
    fn quote(&self, line: u64) -> Option<String> {
        let (log, line) = (&self.0.report.log, u32::try_from(line).ok()?);
        Some(format!("Line {}: {}", log.locate(line)?.1, log.plain_line(line)?))
    }
}
