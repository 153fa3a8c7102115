//! Parses the JSON state trace that etcd's Raft library writes when built with `with_tla`.
//!
//! Every record has the server's term, vote, commit index, last index and configuration. The trace
//! shows neither the contents of entries nor pre-votes.

use crate::context::{Detail, Servers};
use crate::event::{Content, EventKind, Message, Position};
use crate::read::line::Line;
use crate::read::output::Output;
use serde::Deserialize;
use serde_json::value::RawValue;

pub(super) fn parse(line: &Line, out: &mut Output) -> Option<()> {
    // The logger may put the event into a field of its own.
    let nested = line.json.as_ref()?.get("event");
    serde_json::from_str::<Event>(nested.as_deref().unwrap_or(line.text)).ok()?.parse(out)
}

/// One trace record.
#[derive(Deserialize)]
struct Event<'a> {
    name: &'a str,
    nid: &'a str,
    #[serde(borrow)]
    state: State<'a>,
    /// The last log index.
    log: Option<u64>,
    /// The voters, and the outgoing ones of a joint configuration.
    #[serde(borrow, default)]
    conf: [Vec<&'a str>; 2],
    /// The traced Raft message if this is an object, or the logger's own message if it is a string.
    #[serde(borrow)]
    msg: Option<&'a RawValue>,
    #[serde(borrow)]
    prop: Option<Properties<'a>>,
}

#[derive(Deserialize)]
struct State<'a> {
    term: u32,
    vote: Option<&'a str>,
    commit: u64,
}

#[derive(Deserialize)]
struct Properties<'a> {
    #[serde(borrow)]
    cc: Option<ConfChange<'a>>,
}

#[derive(Deserialize)]
struct ConfChange<'a> {
    #[serde(borrow, default)]
    newconf: Vec<&'a str>,
}

#[derive(Deserialize)]
struct TracedMessage<'a> {
    #[serde(rename = "type")]
    kind: &'a str,
    term: u32,
    from: &'a str,
    to: &'a str,
    /// The number of entries, or the index of a snapshot.
    #[serde(default)]
    entries: u64,
    #[serde(default, rename = "logTerm")]
    log_term: u32,
    #[serde(default)]
    index: u64,
    #[serde(default)]
    reject: bool,
}

impl Event<'_> {
    fn parse(&self, out: &mut Output) -> Option<()> {
        out.speaker(self.nid)?;
        let State { term, commit, .. } = self.state;
        let kind = match self.name {
            // The log is loaded by now, but the term is not.
            "InitState" => {
                EventKind::Start { term, last: (self.log == Some(0)).then(Position::default) }
            }
            "BecomeFollower" => EventKind::Follow { term },
            "BecomeCandidate" => EventKind::Timeout { term },
            "BecomeLeader" => EventKind::Lead { term },
            _ => self.message(out).unwrap_or(EventKind::Note),
        };
        // The trace gives the last index but not its term. A message gets no log end, because the
        // checker would compare a vote with it.
        let last_index = if kind.peer().is_none() { self.log } else { None };
        out.event_with(kind, last_index.map(|index| Detail::LogEnd(Position { term: 0, index })));
        let is_role = self.name.starts_with("Become");
        // Only these records and role changes report the commit index. The others would repeat it.
        let may_advance = matches!(self.name, "Commit" | "Ready" | "SendAppendEntriesResponse");
        if (is_role || may_advance) && term > 0 && commit > 0 {
            out.event_with(EventKind::Commit { index: commit, value: None }, Detail::Term(term));
        }
        // A vote restored from disk has no message since the restart, so one is synthesized.
        if let Some(vote) =
            self.state.vote.filter(|vote| is_role && !["0", self.nid].contains(vote))
        {
            let candidate = out.server(vote)?;
            out.sent(candidate, Content::Grant { term });
        }
        // The voters come from a configuration change, or else from the state at a role change.
        let change = self.prop.as_ref().and_then(|properties| properties.cc.as_ref());
        let voters: Option<Servers> = match change {
            Some(change) => change.newconf.iter().map(|id| out.server(id)).collect(),
            None if is_role => self.conf.iter().flatten().map(|id| out.server(id)).collect(),
            None => None,
        };
        if let Some(voters) = voters.filter(|voters| !voters.is_empty()) {
            out.detail(Detail::Members(voters));
        }
        Some(())
    }

    fn message(&self, out: &mut Output) -> Option<EventKind> {
        let message: TracedMessage = serde_json::from_str(self.msg?.get()).ok()?;
        // Messages to the server itself never reach the network.
        if message.from == message.to {
            return None;
        }
        let content = message.content();
        if self.name.starts_with("Send") {
            Some(EventKind::Sent(Message { peer: out.server(message.to)?, id: 0, content }))
        } else if self.name.starts_with("Receive") {
            Some(EventKind::Received(Message { peer: out.server(message.from)?, id: 0, content }))
        } else {
            None
        }
    }
}

impl TracedMessage<'_> {
    fn content(&self) -> Content {
        let Self { term, index, .. } = *self;
        match self.kind {
            "MsgVote" => {
                Content::Vote { term, last: Some(Position { term: self.log_term, index }) }
            }
            "MsgVoteResp" if self.reject => Content::Deny { term },
            "MsgVoteResp" => Content::Grant { term },
            "MsgApp" => Content::Append {
                term,
                index: index.saturating_add(self.entries),
                is_heartbeat: self.entries == 0,
            },
            "MsgSnap" => Content::Append { term, index: self.entries, is_heartbeat: false },
            "MsgHeartbeat" => Content::Append { term, index, is_heartbeat: true },
            "MsgAppResp" if self.reject => Content::Reject { term, index },
            "MsgAppResp" | "MsgHeartbeatResp" => Content::Ack { term, index },
            _ => Content::Other,
        }
    }
}
