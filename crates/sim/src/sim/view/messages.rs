//! Converts the messages in flight into the view model that the diagram draws.

use crate::sim::World;
use raftbank_bank::base::Endpoint;
use raftbank_bank::server::{Packet, PacketKind};
use raftbank_raft::{AppendOutcome, Message};
use raftbank_view::{MessageKind, MessageView, Party};

/// Returns the messages in flight, each with the fraction of its way that it has travelled.
pub fn messages(world: &World) -> Vec<MessageView> {
    let messages = world.in_flight().map(|(id, flight)| {
        let delay = flight.arrives_at.since(flight.sent_at).0.max(1) as f64;
        let progress = (world.now().since(flight.sent_at).0 as f64 / delay).min(1.0);
        let kind = message_kind(world, flight.to, flight.from, &flight.packet);
        MessageView::new(id.0, party(flight.from), party(flight.to), kind, progress)
    });
    messages.collect()
}

pub fn party(endpoint: Endpoint) -> Party {
    match endpoint {
        Endpoint::Server(id) => Party::Server(id),
        Endpoint::Client(id) => Party::Client(id.number()),
    }
}

/// Chooses how a packet is drawn. An acknowledgement counts as `Stored` only if it tells the leader
/// something new, and otherwise looks like the reply to a heartbeat.
pub fn message_kind(world: &World, to: Endpoint, from: Endpoint, packet: &Packet) -> MessageKind {
    match packet {
        Packet::Raft(Message::AppendEntries(append), _) => match append.entries.last() {
            Some(last) => MessageKind::Entries(last.term(), last.height()),
            None => MessageKind::Heartbeat,
        },
        Packet::Raft(Message::InstallSnapshot(part), _) => {
            MessageKind::Entries(part.last.term, part.last.index)
        }
        Packet::Raft(Message::AppendEntriesReply(reply), _) => match reply.outcome {
            AppendOutcome::Accepted { match_index }
                if raises_match_index(world, to, from, match_index.0) =>
            {
                MessageKind::Stored(reply.term)
            }
            AppendOutcome::Accepted { .. } => MessageKind::HeartbeatReply,
            AppendOutcome::Rejected { .. } | AppendOutcome::Stale => MessageKind::Rejection,
        },
        Packet::Raft(Message::RequestVoteReply(reply), _) if !reply.granted => {
            MessageKind::VoteRefused
        }
        Packet::Raft(Message::InstallSnapshotReply(_), _) => MessageKind::HeartbeatReply,
        // For all other packets, the kind decides and the content does not matter.
        _ => match packet.kind() {
            PacketKind::VoteRequest | PacketKind::PreVoteRequest | PacketKind::TimeoutNow => {
                MessageKind::VoteRequest
            }
            PacketKind::VoteReply | PacketKind::PreVoteReply => MessageKind::VoteGranted,
            PacketKind::Request | PacketKind::Relay => MessageKind::ClientRequest,
            PacketKind::Reply => MessageKind::ClientReply,
            PacketKind::ReadIndexReply => MessageKind::HeartbeatReply,
            _ => MessageKind::Heartbeat,
        },
    }
}

/// Whether an acknowledgement raises the leader's match index for this follower.
fn raises_match_index(world: &World, leader: Endpoint, follower: Endpoint, has: u64) -> bool {
    let (Endpoint::Server(leader), Endpoint::Server(follower)) = (leader, follower) else {
        return false;
    };
    let progress = world.server(leader).and_then(|server| server.raft().progress(follower));
    progress.is_some_and(|progress| progress.match_index().0 < has)
}
