//! Formats packets, requests and replies with all their fields.

use crate::bank::{Operation, Outcome, Reply, Request, Verdict};
use crate::chain::Block;
use crate::server::Packet;
use raftbank_raft::{AppendOutcome, Message};
use std::fmt;

impl fmt::Display for Packet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Raft(message, _) => raft_message(f, message),
            Self::Request(request) => write!(f, "request {request}"),
            Self::Relay { request, .. } => write!(f, "relay {request}"),
            Self::Reply(reply, _) => write!(f, "reply {reply}"),
        }
    }
}

fn raft_message(f: &mut fmt::Formatter<'_>, message: &Message<Block>) -> fmt::Result {
    match message {
        Message::RequestVote(vote) => {
            let (index, term) = (vote.last_log.index, vote.last_log.term);
            let kind = if vote.pre_vote { "pre-vote" } else { "vote" };
            write!(f, "{kind} request term {}, log ends {index} of term {term}", vote.term)?;
            f.write_str(if vote.transfer { ", at the leader's wish" } else { "" })
        }
        Message::RequestVoteReply(reply) => {
            let answer = if reply.granted { "yes" } else { "no" };
            let kind = if reply.pre_vote { "pre-vote" } else { "vote" };
            write!(f, "{kind} reply term {}: {answer}", reply.term)
        }
        Message::AppendEntries(append) => {
            let kind = if append.is_heartbeat() { "heartbeat" } else { "append" };
            let prev = append.prev_log;
            write!(f, "{kind} term {}, after {} of term {}", append.term, prev.index, prev.term)?;
            append.entries.iter().try_for_each(|block| write!(f, ", {}", FullBlock(block)))?;
            write!(f, ", commit {}, round {}", append.leader_commit, append.round.0)
        }
        Message::AppendEntriesReply(reply) => {
            write!(f, "append reply term {}, round {}: ", reply.term, reply.round.0)?;
            match reply.outcome {
                AppendOutcome::Accepted { match_index } => write!(f, "matches to {match_index}"),
                AppendOutcome::Rejected { prev_index, .. } => {
                    write!(f, "does not match at {prev_index}")
                }
                AppendOutcome::Stale => f.write_str("your term is over"),
            }
        }
        Message::InstallSnapshot(part) => {
            let (last, end) = (part.last, part.offset + part.data.len() as u64);
            let (term, offset, total) = (part.term, part.offset, part.total);
            write!(f, "snapshot term {term}, height {} of term {}", last.index, last.term)?;
            write!(f, ", bytes {offset} to {end} of {total}, round {}", part.round.0)
        }
        Message::InstallSnapshotReply(reply) => {
            let (term, round) = (reply.term, reply.round.0);
            write!(f, "snapshot reply term {term}, round {round}: height {}", reply.last.index)?;
            write!(f, ", has {} bytes", reply.received)
        }
        Message::TimeoutNow(message) => write!(f, "timeout now term {}", message.term),
        Message::ReadIndex(read) => write!(f, "read index term {}: read {}", read.term, read.id.0),
        Message::ReadIndexReply(reply) => {
            let (term, id) = (reply.term, reply.id.0);
            write!(f, "read index reply term {term}: read {id} at {}", reply.index)
        }
    }
}

/// A block with its content: `block 2 of term 1, 00a3f2c9 [Alice #1 pays Bob 4]`.
struct FullBlock<'a>(&'a Block);

impl fmt::Display for FullBlock<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} [", self.0)?;
        for (position, (transaction, outcome)) in self.0.receipts().enumerate() {
            f.write_str(if position == 0 { "" } else { "; " })?;
            write!(f, "{} pays {} {}", transaction.id, transaction.to, transaction.amount)?;
            if let Outcome::Refused(refusal) = outcome {
                write!(f, ", refused: {refusal}")?;
            }
        }
        f.write_str("]")
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.operation {
            Operation::Transfer { to, amount } => write!(f, "{} pays {to} {amount}", self.id),
            Operation::Balance => write!(f, "{} asks for the balance", self.id),
        }
    }
}

impl fmt::Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.id, self.verdict)
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Committed { height } => write!(f, "committed at height {height}"),
            Self::Refused { height, refusal } => write!(f, "refused at height {height}: {refusal}"),
            Self::Balance { committed, pending, height } => {
                write!(f, "balance {committed} at height {height}")?;
                if pending != committed {
                    write!(f, " ({pending} with uncommitted blocks)")?;
                }
                Ok(())
            }
            Self::Invalid { reason } => write!(f, "refused: {reason}"),
            Self::Stale { .. } => f.write_str("the outcome is unknown; check the balance"),
            Self::Busy => f.write_str("busy, try again later"),
        }
    }
}
