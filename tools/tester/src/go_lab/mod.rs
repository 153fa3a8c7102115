//! Checks the RPCs of a Go lab of MIT 6.5840 or 6.824, recorded while the course's own tests ran.
//! In that lab a student implements Raft, and the course's package `labrpc` simulates the network.
//!
//! 1. [`INSTRUMENTER`] adds hooks to a copy of the student's `labrpc.go`. They call [`RECORDER`],
//!    which writes the bytes of each RPC and the test's faults to a file.
//! 2. [`Recording::parse`] reads that file: `gob` decodes the bytes, and `message` interprets them.
//! 3. `rules` checks the invariants, and `progress` explains how a failed test ended.
//! 4. `log` has `infer` turn the RPCs into a log for the page.
//!
//! A lab is accused only if every order of its concurrent handlers is wrong. Go runs handlers
//! concurrently, and the order in which they got the server's lock is not recorded. A log puts each
//! server's steps in one order, so the verdict comes from `rules`, and not from the log's checkers.
//!
//! # Caveats
//!
//! Only RPCs are recorded. The lab's local interfaces (`applyCh`, `Start`, `GetState` and the
//! persister) are invisible.

mod gob;
mod log;
mod message;
mod parser;
mod progress;
mod recording;
mod rules;
#[cfg(test)]
mod tests;

pub use parser::RecordingError;
pub use recording::Recording;

use recording::{Call, EventId, EventKind, Stage};
use std::collections::BTreeSet;

/// The source of the Go program that adds the hooks to `labrpc.go`.
pub const INSTRUMENTER: &str = include_str!("../../go/instrument/main.go");

/// The source of the file that joins the `labrpc` package.
pub const RECORDER: &str = include_str!("../../go/recorder/recorder.go");

/// The result of checking one recording.
#[derive(Debug, Default)]
pub struct Check {
    /// The first violation.
    pub violation: Option<Statement>,
    /// The names of the invariants that had something to compare.
    pub checked: BTreeSet<&'static str>,
    /// Sentences about what could not be checked, and why.
    pub limits: BTreeSet<String>,
}

/// A fact about a run, with the RPCs that show it.
#[derive(Clone, Debug)]
pub struct Statement {
    /// The name of the invariant or of the kind of observation, for JSON output.
    pub name: &'static str,
    pub text: String,
    /// Advice on where to look in the code.
    pub next: Option<&'static str>,
    /// The events that show it, in order, each with its time in milliseconds.
    pub evidence: Vec<(u64, String)>,
    events: BTreeSet<EventId>,
}

/// Counts of what happened in one or more recordings.
#[derive(Clone, Copy, Debug, Default, serde::Serialize)]
pub struct Activity {
    pub rpcs: usize,
    pub lost_rpcs: usize,
    /// The terms in which a server sent an append.
    pub leaders: usize,
    pub crashes: usize,
}

impl Activity {
    pub fn count(&mut self, recording: &Recording) {
        let appends = recording.calls.iter().filter(|call| call.request.is_append());
        self.leaders += appends.map(|call| call.request.term).collect::<BTreeSet<_>>().len();
        self.rpcs += recording.calls.len();
        for event in &recording.events {
            self.lost_rpcs += usize::from(matches!(event.kind, EventKind::Call(_, Stage::Failed)));
            self.crashes += usize::from(matches!(event.kind, EventKind::Crash(_)));
        }
    }
}

impl Recording {
    fn statement(
        &self,
        name: &'static str,
        text: String,
        next: Option<&'static str>,
        events: impl IntoIterator<Item = EventId>,
    ) -> Statement {
        let events: BTreeSet<_> = events.into_iter().collect();
        let evidence =
            events.iter().map(|event| (self.time_ms(*event), self.describe(*event))).collect();
        Statement { name, text, next, evidence, events }
    }

    /// Describes an event with the student's own names. The text starts with the server.
    fn describe(&self, event: EventId) -> String {
        let (call, stage) = match self.events[event].kind {
            EventKind::Call(call, stage) => (&self.calls[call], stage),
            EventKind::Start(node) => return format!("{node} is restarted by the test"),
            other => unreachable!("{other:?} is never evidence"),
        };
        let Call { from, to, .. } = call;
        let request = &call.request.text;
        let reply = call.reply.as_ref().map_or("", |reply| &reply.text);
        match stage {
            Stage::Sent => format!("{from} sends {to} {request}"),
            Stage::Arrived => format!("{to} receives {from}'s {request}"),
            Stage::Answered => format!("{to} replies {reply} to {from}'s {request}"),
            Stage::Returned => format!("{from} gets {to}'s reply {reply} to {request}"),
            Stage::Failed => format!("{from} gets no reply from {to} to {request}"),
        }
    }
}
