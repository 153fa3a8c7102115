//! The text of network messages as release 0.2.0 printed it: Raft messages, blocks, client requests
//! and replies. It must not change, because the replay checksums of older runs are hashes of it
//! (see the parent module).

use super::{Frozen, put};
use raftbank_bank::bank::{
    Invalid, Operation, Outcome, Refusal, Reply, Request, RequestId, Verdict,
};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Packet;
use raftbank_raft::{AppendOutcome, Message, Position};

impl Frozen for Packet {
    fn write(&self, out: &mut Vec<u8>) {
        match self {
            Self::Raft(message, _) => message.write(out),
            Self::Request(request) => put(out, "request {}", &[request]),
            Self::Relay { request, .. } => put(out, "relay {}", &[request]),
            Self::Reply(reply, _) => put(out, "reply {}", &[reply]),
        }
    }
}

impl Frozen for Message<Block> {
    fn write(&self, out: &mut Vec<u8>) {
        let term = &self.term();
        match self {
            Self::RequestVote(vote) => {
                let kind = if vote.pre_vote { "pre-vote" } else { "vote" };
                let end = if vote.transfer { ", at the leader's wish" } else { "" };
                put(out, "{} request term {}, log ends {}{}", &[&kind, term, &vote.last_log, &end]);
            }
            Self::RequestVoteReply(reply) => {
                let kind = if reply.pre_vote { "pre-vote" } else { "vote" };
                let answer = if reply.granted { "yes" } else { "no" };
                put(out, "{} reply term {}: {}", &[&kind, term, &answer]);
            }
            Self::AppendEntries(append) => {
                let kind = if append.entries.is_empty() { "heartbeat" } else { "append" };
                put(out, "{} term {}, after {}", &[&kind, term, &append.prev_log]);
                append.entries.iter().for_each(|block| put(out, ", {}", &[&FullBlock(block)]));
                put(out, ", commit {}, round {}", &[&append.leader_commit, &append.round.0]);
            }
            Self::AppendEntriesReply(reply) => {
                put(
                    out,
                    "append reply term {}, round {}: {}",
                    &[term, &reply.round.0, &reply.outcome],
                );
            }
            Self::InstallSnapshot(part) => {
                let end = part.offset + part.data.len() as u64;
                let template = "snapshot term {}, height {}, bytes {} to {} of {}, round {}";
                put(
                    out,
                    template,
                    &[term, &part.last, &part.offset, &end, &part.total, &part.round.0],
                );
            }
            Self::InstallSnapshotReply(reply) => {
                let template = "snapshot reply term {}, round {}: height {}, has {} bytes";
                put(out, template, &[term, &reply.round.0, &reply.last.index, &reply.received]);
            }
            Self::TimeoutNow(_) => put(out, "timeout now term {}", &[term]),
            Self::ReadIndex(read) => put(out, "read index term {}: read {}", &[term, &read.id.0]),
            Self::ReadIndexReply(reply) => {
                let template = "read index reply term {}: read {} at {}";
                put(out, template, &[term, &reply.id.0, &reply.index]);
            }
        }
    }
}

impl Frozen for Position {
    fn write(&self, out: &mut Vec<u8>) {
        put(out, "{} of term {}", &[&self.index, &self.term]);
    }
}

impl Frozen for AppendOutcome {
    fn write(&self, out: &mut Vec<u8>) {
        match self {
            Self::Accepted { match_index } => put(out, "matches to {}", &[match_index]),
            Self::Rejected { prev_index, .. } => put(out, "does not match at {}", &[prev_index]),
            Self::Stale => "your term is over".write(out),
        }
    }
}

/// A block with its transactions: `block 2 of term 1, 00a3f2c9 [Alice #1 pays Bob 4]`.
pub(super) struct FullBlock<'a>(pub &'a Block);

impl Frozen for FullBlock<'_> {
    fn write(&self, out: &mut Vec<u8>) {
        let Self(block) = self;
        put(out, "block {} of term {}, {} [", &[&block.height(), &block.term(), &block.hash()]);
        for (position, (payment, outcome)) in block.receipts().enumerate() {
            let separator = if position == 0 { "" } else { "; " };
            put(out, "{}{} pays {} {}", &[&separator, &payment.id, &payment.to, &payment.amount]);
            if let Outcome::Refused(refusal) = outcome {
                put(out, ", refused: {}", &[&refusal]);
            }
        }
        "]".write(out);
    }
}

impl Frozen for RequestId {
    fn write(&self, out: &mut Vec<u8>) {
        put(out, "{} #{}", &[&self.client, &self.seq]);
    }
}

impl Frozen for Request {
    fn write(&self, out: &mut Vec<u8>) {
        match &self.operation {
            Operation::Transfer { to, amount } => {
                put(out, "{} pays {} {}", &[&self.id, to, amount])
            }
            Operation::Balance => put(out, "{} asks for the balance", &[&self.id]),
        }
    }
}

impl Frozen for Reply {
    fn write(&self, out: &mut Vec<u8>) {
        put(out, "{}: {}", &[&self.id, &self.verdict]);
    }
}

impl Frozen for Verdict {
    fn write(&self, out: &mut Vec<u8>) {
        match self {
            Self::Committed { height } => put(out, "committed at height {}", &[height]),
            Self::Refused { height, refusal } => {
                put(out, "refused at height {}: {}", &[height, refusal]);
            }
            Self::Balance { committed, pending, height } => {
                put(out, "balance {} at height {}, {} pending", &[committed, height, pending]);
            }
            Self::Invalid { reason } => put(out, "refused: {}", &[reason]),
            Self::Stale { lowest_accepted } => {
                let template = "refused: this number was answered before; the next free one is {}";
                put(out, template, &[lowest_accepted]);
            }
            Self::Busy => "busy, try again later".write(out),
        }
    }
}

impl Frozen for Refusal {
    fn write(&self, out: &mut Vec<u8>) {
        let Self::InsufficientFunds { balance } = self;
        put(out, "insufficient funds (the balance was {})", &[balance]);
    }
}

impl Frozen for Invalid {
    fn write(&self, out: &mut Vec<u8>) {
        let text = match self {
            Self::UnknownSender => "the bank has no account of this client",
            Self::UnknownReceiver => "the bank has no such account to pay to",
            Self::ToOneself => "sender and receiver are the same",
            Self::ZeroAmount => "the amount must be at least 1",
            Self::AboveSupply => "the amount is more than all the money there is",
            Self::OutsideWindow => "its number is too far from the lowest unanswered one",
        };
        text.write(out);
    }
}
