//! The messages that servers and clients exchange.

use super::MessageProof;
use crate::audit::Excerpt;
use crate::bank::{Reply, Request};
use crate::chain::Block;
use raftbank_raft::Message;
use std::sync::Arc;

/// A message on the simulated network.
#[derive(Clone, Debug)]
pub enum Packet {
    /// A Raft message between servers, with its signature or certificate.
    Raft(Message<Block>, MessageProof),
    /// From a client to a server.
    Request(Request),
    /// A client's request that a server forwards to the leader.
    Relay {
        /// The client's request, unchanged.
        request: Request,
        /// The number of times that it was relayed, at most [`MAX_HOPS`].
        hops: u8,
    },
    /// From a server to a client. It includes a receipt if the server signs and still has the
    /// block.
    Reply(Reply, Option<Arc<Excerpt>>),
}

/// Maximum number of times that a request is relayed. Without it, two servers that each take the
/// other for the leader would forward it forever. The client retries a dropped request.
pub(super) const MAX_HOPS: u8 = 3;

/// A packet's type without its content, for the log and the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PacketKind {
    /// RequestVote.
    VoteRequest,
    /// The reply to RequestVote.
    VoteReply,
    /// A pre-vote: RequestVote that only asks whether the vote would be granted.
    PreVoteRequest,
    /// The reply to a pre-vote.
    PreVoteReply,
    /// AppendEntries with blocks.
    Append,
    /// AppendEntries without blocks.
    Heartbeat,
    /// The reply to AppendEntries.
    AppendReply,
    /// One chunk of InstallSnapshot.
    Snapshot,
    /// The reply to InstallSnapshot.
    SnapshotReply,
    /// TimeoutNow, which tells the target of a leadership transfer to start an election.
    TimeoutNow,
    /// A follower's request for the index that a balance check must wait for.
    ReadIndex,
    /// The leader's reply with that index.
    ReadIndexReply,
    /// A client's request.
    Request,
    /// A client's request, forwarded by a server.
    Relay,
    /// A reply to a client.
    Reply,
}

impl Packet {
    /// Returns the packet's kind.
    pub fn kind(&self) -> PacketKind {
        match self {
            Self::Raft(Message::RequestVote(vote), _) if vote.pre_vote => {
                PacketKind::PreVoteRequest
            }
            Self::Raft(Message::RequestVote(_), _) => PacketKind::VoteRequest,
            Self::Raft(Message::RequestVoteReply(vote), _) if vote.pre_vote => {
                PacketKind::PreVoteReply
            }
            Self::Raft(Message::RequestVoteReply(_), _) => PacketKind::VoteReply,
            Self::Raft(Message::AppendEntries(append), _) if append.entries.is_empty() => {
                PacketKind::Heartbeat
            }
            Self::Raft(Message::AppendEntries(_), _) => PacketKind::Append,
            Self::Raft(Message::AppendEntriesReply(_), _) => PacketKind::AppendReply,
            Self::Raft(Message::InstallSnapshot(_), _) => PacketKind::Snapshot,
            Self::Raft(Message::InstallSnapshotReply(_), _) => PacketKind::SnapshotReply,
            Self::Raft(Message::TimeoutNow(_), _) => PacketKind::TimeoutNow,
            Self::Raft(Message::ReadIndex(_), _) => PacketKind::ReadIndex,
            Self::Raft(Message::ReadIndexReply(_), _) => PacketKind::ReadIndexReply,
            Self::Request(_) => PacketKind::Request,
            Self::Relay { .. } => PacketKind::Relay,
            Self::Reply(..) => PacketKind::Reply,
        }
    }
}

impl PacketKind {
    /// All kinds, roughly in the order in which they occur in a transfer.
    pub const ALL: [Self; 15] = [
        Self::Request,
        Self::Relay,
        Self::Append,
        Self::AppendReply,
        Self::ReadIndex,
        Self::ReadIndexReply,
        Self::Heartbeat,
        Self::Snapshot,
        Self::SnapshotReply,
        Self::TimeoutNow,
        Self::PreVoteRequest,
        Self::PreVoteReply,
        Self::VoteRequest,
        Self::VoteReply,
        Self::Reply,
    ];

    /// Returns whether this kind is a reply to another message.
    pub fn is_reply(self) -> bool {
        matches!(
            self,
            Self::VoteReply
                | Self::PreVoteReply
                | Self::AppendReply
                | Self::SnapshotReply
                | Self::ReadIndexReply
                | Self::Reply
        )
    }

    /// Returns the name used in logs.
    pub fn name(self) -> &'static str {
        match self {
            Self::VoteRequest => "vote request",
            Self::VoteReply => "vote reply",
            Self::PreVoteRequest => "pre-vote request",
            Self::PreVoteReply => "pre-vote reply",
            Self::Snapshot => "snapshot",
            Self::SnapshotReply => "snapshot reply",
            Self::TimeoutNow => "timeout now",
            Self::ReadIndex => "read index",
            Self::ReadIndexReply => "read index reply",
            Self::Append => "append",
            Self::Heartbeat => "heartbeat",
            Self::AppendReply => "append reply",
            Self::Request => "request",
            Self::Relay => "relay",
            Self::Reply => "reply",
        }
    }
}
