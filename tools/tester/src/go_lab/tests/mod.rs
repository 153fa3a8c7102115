//! Tests on hand-made recordings. `tests/integration/command_line/go_lab.rs` runs real Go.

mod parsing;
mod progress;
mod rules;

use super::Recording;
use super::gob::Value;
use super::message::{Reply, Request};
use super::recording::{EventKind, Stage};
use crate::protocol::Node;
use std::rc::Rc;

/// Makes a struct from `Name:value` words. Entries are written as `[term=command,...]`.
fn value(text: &str) -> Value<'_> {
    let integer = |text: &str| Value::Integer(text.parse().unwrap());
    let entry = |text: &str| {
        let (term, command) = text.split_once('=').unwrap_or((text, "0"));
        Value::Struct(vec![
            ("Term", integer(term)),
            ("Cmd", Value::Interface(integer(command).into())),
        ])
    };
    let fields = text.split(' ').map(|word| match word.split_once(':').unwrap() {
        (name, flag @ ("true" | "false")) => (name, Value::Bool(flag == "true")),
        (name, list) if list.starts_with('[') => (
            name,
            Value::List(list.trim_matches(['[', ']']).split_terminator(',').map(entry).collect()),
        ),
        (name, number) => (name, integer(number)),
    });
    Value::Struct(fields.collect())
}

fn vote(term: u32, (index, last_term): (i64, u32)) -> String {
    format!("RequestVote Term:{term} LastLogIndex:{index} LastLogTerm:{last_term}")
}

fn append(term: u32, (index, previous_term): (i64, u32), entries: &str, commit: i64) -> String {
    let previous = format!("PrevLogIndex:{index} PrevLogTerm:{previous_term}");
    format!("AppendEntries Term:{term} {previous} Entries:[{entries}] LeaderCommit:{commit}")
}

/// A run of three connected servers.
struct Run(Recording);

impl Run {
    fn new() -> Self {
        let mut recording = Recording { node_count: 3, ..Recording::default() };
        for from in Node::first(3) {
            recording.push(EventKind::Start(from));
            for to in Node::first(3).filter(|node| *node != from) {
                recording.push(EventKind::Link { from, to, is_up: true });
            }
        }
        Self(recording)
    }

    /// Starts a run in which n1 has elected n0 in term 1.
    fn led() -> Self {
        Self::new().yes(0, 1, vote(1, (0, 0)))
    }

    fn lost(mut self, from: u8, to: u8, request: String) -> Self {
        let (method, fields) = request.split_once(' ').unwrap();
        self.0.send(Node(from), Node(to), Rc::new(Request::new(method, &value(fields))));
        self
    }

    fn begin(mut self, from: u8, to: u8, request: String) -> Self {
        self = self.lost(from, to, request);
        self.0.push(EventKind::Call(self.0.calls.len() - 1, Stage::Arrived));
        self
    }

    /// Answers the latest open call, in its own term.
    fn end(mut self, fields: &str) -> Self {
        let call = self.0.calls.iter().rposition(|call| call.arrived > call.answered).unwrap();
        let fields = format!("Term:{} {fields}", self.0.calls[call].request.term);
        self.0.calls[call].reply = Some(Rc::new(Reply::new(&value(&fields))));
        self.0.push(EventKind::Call(call, Stage::Answered));
        self.0.push(EventKind::Call(call, Stage::Returned));
        self
    }

    fn yes(self, from: u8, to: u8, request: String) -> Self {
        self.begin(from, to, request).end("Success:true")
    }

    fn no(self, from: u8, to: u8, request: String) -> Self {
        self.begin(from, to, request).end("Success:false")
    }

    fn then(mut self, event: EventKind) -> Self {
        self.0.push(event);
        self
    }

    fn wait(mut self, ms: u64) -> Self {
        self.0.end_ms += ms;
        self
    }

    fn violation(&self) -> Option<&'static str> {
        self.0.check().violation.map(|violation| violation.name)
    }
}
