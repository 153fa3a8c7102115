//! User-facing names for network messages, and for the reasons why they are dropped.

use super::refusals;
use raftbank_bank::bank::{Operation, Request};
use raftbank_bank::base::{Index, Span};
use raftbank_bank::chain::Block;
use raftbank_bank::channel::DropReason;
use raftbank_bank::server::Packet;
use raftbank_raft::{AppendOutcome, Message};
use raftbank_sim::sim::World;

/// Names a message in a few words: `heartbeat`, `block 8`.
pub(crate) fn name(packet: &Packet) -> String {
    let message = match packet {
        Packet::Raft(message, _) => message,
        Packet::Request(request) | Packet::Relay { request, .. } => {
            return request_name(request).to_owned();
        }
        Packet::Reply(..) if refusal(packet).is_some() => return "refusal".to_owned(),
        Packet::Reply(..) => return "answer".to_owned(),
    };
    match message {
        Message::RequestVote(vote) if vote.pre_vote => "pre-vote request".to_owned(),
        Message::RequestVote(_) => "vote request".to_owned(),
        Message::RequestVoteReply(vote) => {
            let answer = if vote.granted { "yes" } else { "no" };
            format!("“{answer}” {}", if vote.pre_vote { "pre-vote" } else { "vote" })
        }
        Message::AppendEntries(append) if append.entries.is_empty() => "heartbeat".to_owned(),
        Message::AppendEntries(append) => blocks(&append.entries),
        Message::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Accepted { match_index } if match_index > Index::ZERO => {
                format!("acknowledgement of block {match_index}")
            }
            AppendOutcome::Rejected { prev_index, .. } => {
                format!("rejection at block {prev_index}")
            }
            _ => "acknowledgement".to_owned(),
        },
        Message::InstallSnapshot(_) => "snapshot".to_owned(),
        Message::InstallSnapshotReply(_) => "snapshot acknowledgement".to_owned(),
        Message::TimeoutNow(_) => "leadership transfer".to_owned(),
        Message::ReadIndex(_) => "balance request".to_owned(),
        Message::ReadIndexReply(_) => "answer".to_owned(),
    }
}

/// Returns the reason if the message is a reply that refuses a request.
pub(crate) fn refusal(packet: &Packet) -> Option<&'static str> {
    let Packet::Reply(reply, _) = packet else { return None };
    refusals::of_verdict(reply.verdict)
}

/// Names a message with an indefinite article, if it needs one: `a heartbeat`, but `block 8`.
pub(crate) fn name_with_article(packet: &Packet) -> String {
    let name = name(packet);
    match packet {
        Packet::Raft(Message::AppendEntries(append), _) if !append.entries.is_empty() => name,
        _ if name.starts_with(['a', 'e', 'i', 'o', 'u']) => format!("an {name}"),
        _ => format!("a {name}"),
    }
}

pub(crate) fn request_name(request: &Request) -> &'static str {
    match request.operation {
        Operation::Transfer { .. } => "payment",
        Operation::Balance => "balance request",
    }
}

/// Names a range of blocks: `block 8`, `blocks 8 to 10`.
pub(crate) fn blocks(entries: &[Block]) -> String {
    match entries {
        [] => "no blocks".to_owned(),
        [one] => format!("block {}", one.height()),
        [first, .., last] => format!("blocks {} to {}", first.height(), last.height()),
    }
}

/// Explains why a message to `to` was dropped, as the end of a sentence.
pub(crate) fn drop_reason(to: impl std::fmt::Display, reason: DropReason) -> String {
    match reason {
        DropReason::Cut => "the link is cut".to_owned(),
        DropReason::Partition => "they are in different groups".to_owned(),
        DropReason::Loss => "random loss".to_owned(),
        DropReason::TargetDown => format!("{to} is down"),
        DropReason::Backlog => format!("{to} is paused, and its inbox is full"),
        DropReason::Corrupted => "it arrived damaged".to_owned(),
        DropReason::Removed => "you removed it".to_owned(),
    }
}

/// Returns the time by which a click delays a message: long enough to be seen.
pub(crate) fn visible_delay(world: &World) -> Span {
    world.channel().settings().delay_max.max(Span::ms(100))
}
