//! The short labels that messages carry in the diagram. Only one message of each topic has one.

use raftbank_bank::bank::{Operation, Verdict};
use raftbank_bank::base::{Endpoint, MessageId};
use raftbank_bank::server::{Packet, PacketKind};
use raftbank_raft::{AppendOutcome, Flow, Message};
use raftbank_sim::sim::view::message_kind;
use raftbank_sim::sim::{Flight, Simulation, World};
use raftbank_view::MessageKind;
use raftbank_why::decision::Decisions;
use std::cmp::Reverse;

/// A kind of message that is labelled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Topic {
    Request,
    Reply,
    Block,
    Stored,
    VoteRefused,
    VoteRequest,
    Vote,
    /// The reply to an append that was not accepted.
    Rejection,
    Heartbeat,
}

impl Topic {
    /// The topics, in the order in which their labels get room.
    pub(crate) const ALL: [Self; 9] = [
        Self::Request,
        Self::Reply,
        Self::Block,
        Self::Stored,
        Self::VoteRefused,
        Self::VoteRequest,
        Self::Vote,
        Self::Rejection,
        Self::Heartbeat,
    ];

    pub(crate) fn of(world: &World, flight: &Flight) -> Option<Self> {
        Some(match message_kind(world, flight.to, flight.from, &flight.packet) {
            MessageKind::ClientRequest => Self::Request,
            MessageKind::ClientReply => Self::Reply,
            MessageKind::Entries(..) => Self::Block,
            MessageKind::Stored(_) if !confirms_old_blocks(world, flight) => Self::Stored,
            MessageKind::VoteRequest => Self::VoteRequest,
            MessageKind::VoteGranted => Self::Vote,
            MessageKind::VoteRefused => Self::VoteRefused,
            MessageKind::Rejection => Self::Rejection,
            _ if flight.packet.kind() == PacketKind::Heartbeat => Self::Heartbeat,
            _ => return None,
        })
    }
}

/// Whether a reply only tells a probing leader of blocks that the follower had before, as the first
/// replies to a new leader do. The leader learns something, but nothing was stored.
pub(crate) fn confirms_old_blocks(world: &World, flight: &Flight) -> bool {
    let Packet::Raft(Message::AppendEntriesReply(reply), _) = &*flight.packet else { return false };
    let AppendOutcome::Accepted { match_index } = reply.outcome else { return false };
    let (Endpoint::Server(follower), Endpoint::Server(leader)) = (flight.from, flight.to) else {
        return false;
    };
    // A probe's blocks, if it has any, begin at the next index.
    let progress = world.server(leader).and_then(|server| server.raft().progress(follower));
    progress.is_some_and(|progress| {
        matches!(progress.flow(), Flow::Probe { .. }) && match_index < progress.next_index()
    })
}

/// Chooses one message of each topic: a `preferred` one, or else the one that was sent first. Among
/// those sent at the same time, it takes the one that arrives last.
pub(crate) fn choose(world: &World, preferred: &[MessageId]) -> Vec<MessageId> {
    let flights: Vec<_> =
        world.in_flight().map(|(id, flight)| (Topic::of(world, flight), id, flight)).collect();
    let first = |topic: Topic| {
        let alike = flights.iter().filter(|(of, ..)| *of == Some(topic));
        let rank = |(_, id, flight): &&(_, MessageId, &Flight)| {
            (!preferred.contains(id), flight.sent_at, Reverse(flight.arrives_at))
        };
        alike.min_by_key(rank).map(|(_, id, _)| *id)
    };
    Topic::ALL.into_iter().filter_map(first).collect()
}

/// Returns the label of a message that has a [`Topic`].
pub(crate) fn text(flight: &Flight) -> String {
    let fixed = match &*flight.packet {
        Packet::Request(request) | Packet::Relay { request, .. } => match request.operation {
            Operation::Transfer { to, amount } => return format!("Pay {to} {amount}"),
            Operation::Balance => "Check balance",
        },
        Packet::Reply(reply, _) => match reply.verdict {
            Verdict::Balance { committed, .. } => return format!("Balance {committed}"),
            Verdict::Committed { .. } => "Paid",
            Verdict::Busy => "Too busy",
            Verdict::Refused { .. } | Verdict::Invalid { .. } => "Refused",
            Verdict::Stale { .. } => "Outcome unknown",
        },
        Packet::Raft(Message::AppendEntries(append), _) => match &append.entries[..] {
            [] => "Heartbeat",
            [only] => return format!("Store block {}", only.height()),
            [first, .., last] => {
                return format!("Store blocks {}–{}", first.height(), last.height());
            }
        },
        Packet::Raft(Message::RequestVoteReply(reply), _) => {
            match (reply.granted, reply.pre_vote) {
                (true, true) => "I would",
                (true, false) => "Vote granted",
                (false, _) => "No",
            }
        }
        Packet::Raft(Message::AppendEntriesReply(reply), _)
            if !matches!(reply.outcome, AppendOutcome::Accepted { .. }) =>
        {
            "No"
        }
        packet => match packet.kind() {
            PacketKind::Snapshot => "Snapshot",
            PacketKind::VoteRequest => "Vote for me",
            PacketKind::PreVoteRequest => "Would you vote for me?",
            PacketKind::TimeoutNow => "Take over",
            _ => "Stored",
        },
    };
    fixed.to_owned()
}

/// Returns the label of a refusal with its reason, if the trace shows that.
pub(crate) fn refusal(simulation: &Simulation, message: MessageId) -> Option<String> {
    let world = simulation.world();
    let topic = Topic::of(world, world.flight(message)?)?;
    if !matches!(topic, Topic::VoteRefused | Topic::Rejection) {
        return None;
    }
    Decisions::new(world, simulation.trace()).behind(message)?.refusal()
}

/// Like [`text`], and adds the serial number to a request or its reply: `Pay Bob 10 (#1)`.
pub(crate) fn with_serial_number(flight: &Flight) -> String {
    let id = match &*flight.packet {
        Packet::Request(request) | Packet::Relay { request, .. } => request.id,
        Packet::Reply(reply, _) => reply.id,
        _ => return text(flight),
    };
    format!("{} (#{})", text(flight), id.seq)
}

/// Like [`text`], but a heartbeat has its prevLogIndex and prevLogTerm: `Block 2 is t2?`.
pub(crate) fn with_prev_log(flight: &Flight) -> String {
    match &*flight.packet {
        Packet::Raft(Message::AppendEntries(append), _) if append.entries.is_empty() => {
            format!("Block {} is t{}?", append.prev_log.index, append.prev_log.term)
        }
        _ => text(flight),
    }
}
