//! Exports events in the log viewer's generic Raft format: `000412 VOTE S1 -> S2 term=4`.
//!
//! `docs/log-viewer.md` describes the format, and the `logs` crate parses it. Only Raft events have
//! a line.

use super::{Envelope, Event, EventKind};
use raftbank_bank::base::Endpoint;
use raftbank_bank::chain::Block;
use raftbank_bank::server::{Fact, Packet};
use raftbank_raft::{AppendOutcome, Message};

/// Formats an event as a log line, or returns `None` if the format has no line for it.
pub fn line(event: &Event) -> Option<String> {
    let text = match &event.kind {
        EventKind::Sent(envelope) => sent(envelope)?,
        EventKind::Server(server, fact) => {
            let (kind, fields) = of_fact(fact)?;
            format!("{kind} {server} {fields}")
        }
        EventKind::Crashed { server, .. } | EventKind::Stopped(server, _) => {
            format!("CRASH {server}")
        }
        _ => return None,
    };
    Some(format!("{:06} {text}", event.at.0 / 1000))
}

/// Returns the keyword and the fields of a server's fact, if the format has a line for it.
fn of_fact(fact: &Fact) -> Option<(&'static str, String)> {
    let value = |block: &Block| block.hash().to_string()[..8].to_owned();
    Some(match fact {
        Fact::Recovered { term, snapshot, blocks, .. } => {
            let last = blocks.last().or(snapshot.as_deref().map(|checkpoint| &checkpoint.block));
            let end = last.map(|block| (block.height(), block.term()));
            let (last, last_term) = end.unwrap_or_default();
            ("START", format!("term={term} last={last} lastterm={last_term}"))
        }
        Fact::BecameFollower(term, _) => ("FOLLOW", format!("term={term}")),
        Fact::BecameCandidate(term) => ("TIMEOUT", format!("term={term}")),
        Fact::BecameLeader(term) => ("LEAD", format!("term={term}")),
        Fact::Appended(block) => {
            let (index, term) = (block.height(), block.term());
            ("STORE", format!("index={index} term={term} value={}", value(block)))
        }
        Fact::Truncated(from) => ("TRUNCATE", format!("index={from}")),
        Fact::SnapshotInstalled { checkpoint, .. } => {
            let (index, term) = (checkpoint.height(), checkpoint.block.term());
            ("SNAPSHOT", format!("index={index} term={term}"))
        }
        Fact::Committed(index) => ("COMMIT", format!("index={index}")),
        Fact::Applied { block, .. } => {
            ("APPLY", format!("index={} value={}", block.height(), value(block)))
        }
        _ => return None,
    })
}

/// Formats a vote, an append, a reply to either, or a handover. Pre-votes have no line.
fn sent(envelope: &Envelope) -> Option<String> {
    let (Endpoint::Server(from), Endpoint::Server(to)) = (envelope.from, envelope.to) else {
        return None;
    };
    let Packet::Raft(message, _) = &*envelope.packet else { return None };
    let (kind, fields) = match message {
        Message::RequestVote(vote) if !vote.pre_vote => {
            let last = vote.last_log;
            ("VOTE", format!(" last={} lastterm={}", last.index, last.term))
        }
        Message::RequestVoteReply(reply) if !reply.pre_vote => {
            (if reply.granted { "GRANT" } else { "DENY" }, String::new())
        }
        Message::AppendEntries(append) => {
            let count = append.entries.len() as u64;
            ("APPEND", format!(" index={} n={count}", append.prev_log.index.0 + count))
        }
        Message::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Accepted { match_index } => ("ACK", format!(" index={match_index}")),
            AppendOutcome::Rejected { prev_index, .. } => {
                ("REJECT", format!(" index={prev_index}"))
            }
            AppendOutcome::Stale => ("REJECT", String::new()),
        },
        Message::TimeoutNow(_) => ("HANDOVER", String::new()),
        _ => return None,
    };
    Some(format!("{kind} {from} -> {to} term={}{fields}", message.term()))
}
