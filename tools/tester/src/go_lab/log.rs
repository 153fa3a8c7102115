//! Writes the recorded RPCs of a Go lab's test as a log for `raftbank check` and the page, by way
//! of `infer`.
//!
//! `infer` derives log lines from JSON messages, so each recorded RPC is rewritten as one, with the
//! paper's field names. The log only illustrates a verdict that `rules` has already reached.

use super::message::{Append, Entry, Kind, Request};
use super::recording::{Call, EventId, EventKind, Stage};
use super::{Recording, Statement};
use crate::infer::rpc::Position;
use crate::infer::{Inference, Tag};
use crate::protocol::{Body, Node};
use crate::trace::{LineId, Rendered, Source, Trace};
use serde_json::value::RawValue;
use std::collections::{BTreeMap, BTreeSet};

/// Beyond this size, a log gets only faults and evidence.
const MAX_BYTES: usize = 40 << 20;

/// Kinds of inferred lines that can mislead if handlers ran in another order than the recorded one:
/// first those about logs, then those about elections.
const ORDER_DEPENDENT: [&[&str]; 2] =
    [&["STORE", "TRUNCATE", "COMMIT", "SNAPSHOT"], &["TIMEOUT", "VOTE", "GRANT"]];

struct Writer<'a> {
    recording: &'a Recording,
    trace: Trace,
    inference: Inference,
    started: BTreeSet<Node>,
    /// Whether each link is up. A link is listed once the test has first enabled it.
    links: BTreeMap<(Node, Node), bool>,
    is_reliable: bool,
    /// The request or reply in flight, for each call.
    in_flight: BTreeMap<usize, ((Node, Node), Tag)>,
    /// The sender, term, last index and commit index of each append so far.
    shown: BTreeSet<(Node, u32, i64, Option<i64>)>,
}

impl Recording {
    /// Returns the log of the run up to a violation.
    pub fn log_of_violation(&self, title: &str, violation: &Statement) -> String {
        let end = violation.events.last().map_or(0, |last| last + 1);
        let (trace, proof) = Writer::new(self).write(end, &violation.events);
        render(&trace, title).conclude(&proof, &violation.text.replace(char::is_control, " "))
    }

    /// Returns the log of a whole run that failed without a violation, for the reason `text`.
    pub fn log_of_failure(&self, title: &str, text: &str, observations: &[Statement]) -> String {
        let cited =
            observations.iter().flat_map(|observation| &observation.events).copied().collect();
        let (mut trace, proof) = Writer::new(self).write(self.events.len(), &cited);
        let mut log = render(&trace, title);
        // The page checks the log again, and must not report a violation that exists only in the
        // recorded order of handlers. So lines that depend on the order are withdrawn until the log
        // passes.
        for kinds in ORDER_DEPENDENT {
            let report = raftbank_logs::examine(log.text.as_bytes());
            if !report.is_ok_and(|report| !report.findings.is_empty()) {
                break;
            }
            trace.retract(kinds);
            log = render(&trace, title);
        }
        let sentences = observations.iter().map(|observation| &observation.text);
        let text = sentences.fold(text.to_owned(), |all, sentence| all + " " + sentence);
        log.conclude(&proof, &text.replace(char::is_control, " "))
    }
}

fn render(trace: &Trace, title: &str) -> Rendered {
    trace.render(title, &[Source::Tester, Source::Start, Source::Inferred], u64::MAX)
}

impl<'a> Writer<'a> {
    fn new(recording: &'a Recording) -> Self {
        let (trace, started, links, in_flight, shown) = Default::default();
        let inference = Inference::new(recording.node_count);
        Self { recording, trace, inference, started, links, is_reliable: true, in_flight, shown }
    }

    /// Writes the events before `end`. Returns the trace, and the notes that quote the cited events.
    fn write(mut self, end: EventId, cited: &BTreeSet<EventId>) -> (Trace, Vec<LineId>) {
        let mut proof = Vec::new();
        for (id, event) in self.recording.events.iter().enumerate().take(end) {
            self.trace.now_ms = event.at_ms;
            self.event(event.kind);
            if cited.contains(&id) {
                let text = self.recording.describe(id);
                proof.push(self.trace.add(Source::Tester, format_args!("NOTE {text}")));
            }
        }
        self.inference.finish(&mut self.trace);
        (self.trace, proof)
    }

    /// Writes the lines of one event. A link is logged only when its state changes.
    fn event(&mut self, kind: EventKind) {
        match kind {
            EventKind::Start(node) => {
                self.trace.add(Source::Start, format_args!("START {node}"));
                if !self.started.insert(node) {
                    self.inference.restart(node, &mut self.trace);
                }
            }
            EventKind::Crash(node) => {
                _ = self.trace.add(Source::Tester, format_args!("CRASH {node}"))
            }
            // A link that has never been up is left out. One that comes up for the first time needs
            // a line only on an unreliable network, since links are healthy by default.
            EventKind::Link { from, to, is_up }
                if is_up || self.links.contains_key(&(from, to)) =>
            {
                let old = self.links.insert((from, to), is_up);
                if old.map_or(!self.is_reliable, |was_up| was_up != is_up) {
                    self.link((from, to), is_up);
                }
            }
            // The log has no line for the whole network, so each link that is up gets one.
            EventKind::Reliable(yes) if yes != self.is_reliable => {
                self.is_reliable = yes;
                for (link, _) in self.links.clone().into_iter().filter(|(_, is_up)| *is_up) {
                    self.link(link, true);
                }
            }
            EventKind::Call(number, stage) if self.trace.bytes() < MAX_BYTES => {
                self.call(number, stage);
                if self.trace.bytes() >= MAX_BYTES {
                    let note = format_args!("NOTE n0 (further RPCs are left out)");
                    self.trace.add(Source::Tester, note);
                }
            }
            _ => {}
        }
    }

    fn link(&mut self, (from, to): (Node, Node), is_up: bool) {
        let kind = match (is_up, self.is_reliable) {
            (false, _) => "CUT",
            (true, false) => "DEGRADE",
            (true, true) => "MEND",
        };
        self.trace.add(Source::Tester, format_args!("{kind} {from} -> {to}"));
    }

    /// Passes one stage of a call to `infer`. The request and the reply are two messages, each of
    /// which is sent, and then delivered or lost.
    fn call(&mut self, number: usize, stage: Stage) {
        let call = &self.recording.calls[number];
        match (stage, self.in_flight.remove(&number)) {
            (Stage::Sent, _) if self.lost_repetition(number, call) => {}
            (Stage::Sent, _) => {
                if let Some(fields) = request_fields(&call.request) {
                    // As in `rules`, the sender of a request counts as its author.
                    let fields = format!(r#"{fields},"leader":"{0}","candidate":"{0}""#, call.from);
                    self.send(number, (call.from, call.to), "msg_id", &fields);
                }
            }
            (Stage::Answered, _) => {
                if let Some(fields) = reply_fields(call) {
                    self.send(number, (call.to, call.from), "in_reply_to", &fields);
                }
            }
            (Stage::Failed, Some((link, tag))) if tag.is_raft() => {
                self.trace.add_loss(link, tag.number);
            }
            (Stage::Arrived | Stage::Returned, Some((link, tag))) => {
                self.inference.deliver(link, &tag, &mut self.trace);
            }
            _ => {}
        }
        if matches!(call.request.kind, Kind::OpaqueAppend { .. } | Kind::Vote { last: None, .. }) {
            self.inference.doubt_logs(|| "a request has no readable position".to_owned());
        }
    }

    /// If a call is an append that never arrives and shows nothing new, writes its lines directly
    /// and returns true. In the course's test of Figure 8, most entries are in such appends, and
    /// `infer` need not read them.
    fn lost_repetition(&mut self, number: usize, call: &Call) -> bool {
        let Some(append) = call.request.append() else { return false };
        let link @ (from, to) = (call.from, call.to);
        let term = call.request.term;
        let index = append.last().index;
        if self.shown.insert((from, term, index, append.commit)) || call.arrived.is_some() {
            return false;
        }
        let size = append.entries.len();
        let packet = 2 * number as u64;
        let fields = format!("term={term} index={index} n={size} packet={packet}");
        self.trace.add(Source::Inferred, format_args!("APPEND {from} -> {to} {fields}"));
        self.trace.add_loss(link, packet);
        true
    }

    fn send(&mut self, call: usize, link: (Node, Node), id_field: &str, fields: &str) {
        let raw = RawValue::from_string(format!(r#"{{"{id_field}":{call},{fields}}}"#));
        let raw = raw.expect("the fields are JSON");
        let body = Body::parse(&raw).expect("the fields are in an object");
        // A request gets an even packet number, and its reply the next odd one.
        let packet = 2 * call as u64 + u64::from(link.0 == self.recording.calls[call].to);
        let tag = self.inference.send(link, packet, &body, &mut self.trace);
        self.in_flight.insert(call, (link, tag));
    }
}

/// Returns the JSON fields of a request, with the paper's names.
fn request_fields(request: &Request) -> Option<String> {
    let position = |name: &str, position: Option<Position>| {
        let Position { index, term } = position.unwrap_or(Position { index: 0, term: 0 });
        format!(r#""term":{},"{name}_index":{index},"{name}_term":{term}"#, request.term)
    };
    Some(match &request.kind {
        Kind::Vote { last, .. } => position("last_log", *last),
        Kind::PreVote => format!(r#""type":"pre_vote","term":{}"#, request.term),
        Kind::OpaqueAppend { .. } => position("prev_log", None),
        Kind::Append(Append { previous, entries, commit }) => {
            let entry = |entry: &Entry| {
                format!(r#"{{"term":{},"raftbank_value":"{}"}}"#, entry.term, entry.command)
            };
            let entries = entries.iter().map(entry).collect::<Vec<_>>().join(",");
            let start = position("prev_log", Some(*previous));
            let commit = serde_json::json!(commit);
            format!(r#"{start},"entries":[{entries}],"leader_commit":{commit}"#)
        }
        Kind::Snapshot(last @ Some(_)) => position("last_included", *last),
        Kind::Snapshot(None) | Kind::Unknown => return None,
    })
}

fn reply_fields(call: &Call) -> Option<String> {
    let reply = call.reply.as_ref()?;
    let (term, is_yes) = (reply.term, reply.is_yes.map(|_| call.is_accepted()));
    Some(match call.request.kind {
        Kind::Vote { .. } | Kind::PreVote => format!(r#""term":{term},"vote_granted":{}"#, is_yes?),
        Kind::Append(_) | Kind::OpaqueAppend { .. } => {
            let stored = serde_json::json!(reply.stored);
            format!(r#""term":{term},"success":{},"match_index":{stored}"#, is_yes?)
        }
        Kind::Snapshot(Some(_)) => format!(r#""term":{term}"#),
        Kind::Snapshot(None) | Kind::Unknown => return None,
    })
}
