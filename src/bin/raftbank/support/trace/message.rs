//! The `message` field of a JSON trace line.
//!
//! `raftbank run --trace` prints a line for each event. If the event is about a message, this field
//! flattens it, so that all types of message share the same few names.

use raftbank::bank::{Reply, Request};
use raftbank::base::Hash;
use raftbank::chain::Block;
use raftbank::raft::{self, AppendOutcome};
use raftbank::server::Packet;
use raftbank::trace::Envelope;
use serde::Serialize;

/// A message, with whichever Raft fields its type has.
#[derive(Default, Serialize)]
pub(super) struct Message {
    id: u64,
    #[serde(rename = "type")]
    kind: &'static str,
    from: String,
    to: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    term: Option<u64>,
    /// The log index in the message: prevLogIndex, lastLogIndex, the match index, the end of a
    /// snapshot, or a read index.
    #[serde(skip_serializing_if = "Option::is_none")]
    index: Option<u64>,
    /// The term of the entry at that index.
    #[serde(skip_serializing_if = "Option::is_none")]
    log_term: Option<u64>,
    /// The terms of the entries that it carries.
    #[serde(skip_serializing_if = "Option::is_none")]
    entries: Option<Vec<u64>>,
    /// Their blocks' hashes.
    #[serde(skip_serializing_if = "Option::is_none")]
    hashes: Option<Vec<Hash>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    commit: Option<u64>,
    /// True for an answer that refuses.
    #[serde(skip_serializing_if = "Option::is_none")]
    reject: Option<bool>,
    /// A client's request.
    #[serde(skip_serializing_if = "Option::is_none")]
    request: Option<Request>,
    /// The reply to a client.
    #[serde(skip_serializing_if = "Option::is_none")]
    reply: Option<Reply>,
}

pub(super) fn message(envelope: &Envelope) -> Message {
    let content = match &*envelope.packet {
        Packet::Raft(message, _) => of_raft(message),
        Packet::Request(request) | Packet::Relay { request, .. } => {
            Message { request: Some(*request), ..Message::default() }
        }
        Packet::Reply(reply, _) => Message { reply: Some(*reply), ..Message::default() },
    };
    Message {
        id: envelope.message.0,
        kind: envelope.packet.kind().name(),
        from: envelope.from.to_string(),
        to: envelope.to.to_string(),
        ..content
    }
}

/// Fills in the fields that Raft's message has. [`message`] adds those of the envelope.
fn of_raft(message: &raft::Message<Block>) -> Message {
    let term = Some(message.term().0);
    let at = |index: u64| Message { term, index: Some(index), ..Message::default() };
    match message {
        raft::Message::RequestVote(vote) => {
            Message { log_term: Some(vote.last_log.term.0), ..at(vote.last_log.index.0) }
        }
        raft::Message::RequestVoteReply(reply) => {
            Message { term, reject: Some(!reply.granted), ..Message::default() }
        }
        raft::Message::AppendEntries(append) => Message {
            log_term: Some(append.prev_log.term.0),
            entries: Some(append.entries.iter().map(|block| block.term().0).collect()),
            hashes: Some(append.entries.iter().map(Block::hash).collect()),
            commit: Some(append.leader_commit.0),
            ..at(append.prev_log.index.0)
        },
        raft::Message::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Accepted { match_index } => {
                Message { reject: Some(false), ..at(match_index.0) }
            }
            AppendOutcome::Rejected { prev_index, .. } => {
                Message { reject: Some(true), ..at(prev_index.0) }
            }
            AppendOutcome::Stale => Message { term, reject: Some(true), ..Message::default() },
        },
        raft::Message::InstallSnapshot(part) => {
            Message { log_term: Some(part.last.term.0), ..at(part.last.index.0) }
        }
        raft::Message::InstallSnapshotReply(reply) => {
            Message { log_term: Some(reply.last.term.0), ..at(reply.last.index.0) }
        }
        raft::Message::ReadIndexReply(reply) => at(reply.index.0),
        raft::Message::TimeoutNow(_) | raft::Message::ReadIndex(_) => {
            Message { term, ..Message::default() }
        }
    }
}
