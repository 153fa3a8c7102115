//! Parses the JSON trace that `raftbank run --trace` prints.
//!
//! That is the record of a simulated Raftbank cluster, with one event on each line. Its log entries
//! are the *blocks* of the bank's chain.

use crate::context::Detail;
use crate::event::{Content, EventKind, Message, Position, Value};
use crate::read::line::Line;
use crate::read::output::Output;
use crate::read::time::Timestamp;
use serde::Deserialize;
use std::borrow::Cow;

pub(super) fn parse(line: &Line, out: &mut Output) -> Option<()> {
    serde_json::from_str::<Record>(line.text).ok()?.read(out)
}

/// The fields of a trace line that the log reader needs.
#[derive(Deserialize)]
struct Record<'a> {
    at_us: u64,
    #[serde(borrow)]
    kind: Cow<'a, str>,
    #[serde(borrow)]
    server: Option<State<'a>>,
    #[serde(borrow)]
    message: Option<TracedMessage<'a>>,
    #[serde(borrow)]
    block: Option<Block<'a>>,
    height: Option<u64>,
}

/// The server's state after the step.
#[derive(Deserialize)]
struct State<'a> {
    #[serde(borrow)]
    server: Cow<'a, str>,
    #[serde(default)]
    term: u32,
    #[serde(default)]
    log_length: u64,
    #[serde(default)]
    last_term: u32,
}

#[derive(Deserialize)]
struct TracedMessage<'a> {
    id: u64,
    #[serde(borrow, rename = "type")]
    kind: Cow<'a, str>,
    #[serde(borrow)]
    from: Cow<'a, str>,
    #[serde(borrow)]
    to: Cow<'a, str>,
    #[serde(default)]
    term: u32,
    #[serde(default)]
    index: u64,
    #[serde(default)]
    log_term: u32,
    #[serde(default)]
    entries: Vec<u32>,
    #[serde(default)]
    reject: bool,
}

#[derive(Deserialize)]
struct Block<'a> {
    height: u64,
    term: u32,
    #[serde(borrow)]
    hash: Cow<'a, str>,
}

impl Record<'_> {
    /// Emits the record's event. Client traffic is dropped, and bank-specific records become notes.
    fn read(self, out: &mut Output) -> Option<()> {
        let state = self.server.as_ref()?;
        out.speaker(&state.server)?;
        let term = state.term;
        let block = self.block.as_ref();
        // The trace counts in blocks: a block's height is its log index, and its hash stands for
        // the entry's value.
        let kind = match &*self.kind {
            "sent" => EventKind::Sent(self.message.as_ref()?.read(out, true)?),
            "arrived" => EventKind::Received(self.message.as_ref()?.read(out, false)?),
            "recovered" => {
                let last = Position { term: state.last_term, index: state.log_length };
                EventKind::Start { term, last: Some(last) }
            }
            "crashed" | "stopped" => EventKind::Crash,
            "became_follower" | "entered_term" => EventKind::Follow { term },
            "became_candidate" => EventKind::Timeout { term },
            "became_leader" => EventKind::Lead { term },
            "appended" => {
                let Block { height, term, hash } = block?;
                EventKind::Store { index: *height, term: *term, value: Some(Value::of(hash)) }
            }
            "truncated" => EventKind::Truncate { from: self.height? },
            "snapshot_installed" => EventKind::Snapshot { index: self.height?, term: 0 },
            "committed" => EventKind::Commit { index: self.height?, value: None },
            "applied" => {
                let Block { height, hash, .. } = block?;
                EventKind::Apply { index: *height, value: Some(Value::of(hash)) }
            }
            _ => EventKind::Note,
        };
        out.time(Timestamp::elapsed(self.at_us));
        let is_handover = self.kind == "sent" && self.message?.kind == "timeout now";
        out.event_with(kind, is_handover.then(|| Detail::Transfer { to: kind.peer() }));
        Some(())
    }
}

impl TracedMessage<'_> {
    fn read(&self, out: &mut Output, is_sent: bool) -> Option<Message> {
        let Self { term, index, log_term, .. } = *self;
        let content = match &*self.kind {
            "vote request" => {
                Content::Vote { term, last: Some(Position { term: log_term, index }) }
            }
            "vote reply" if self.reject => Content::Deny { term },
            "vote reply" => Content::Grant { term },
            "append" | "heartbeat" => Content::Append {
                term,
                index: index.saturating_add(self.entries.len() as u64),
                is_heartbeat: self.entries.is_empty(),
            },
            "append reply" if self.reject => Content::Reject { term, index },
            "append reply" => Content::Ack { term, index },
            "request" | "relay" | "reply" => return None,
            _ => Content::Other,
        };
        let peer = out.server(if is_sent { &self.to } else { &self.from })?;
        // IDs begin at 1. They only have to tell in-flight messages apart, so truncation is
        // harmless.
        Some(Message { peer, id: (self.id as u32).max(1), content })
    }
}
