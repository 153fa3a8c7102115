//! Prints a run's events as JSON lines, for programs that check them against a specification.
//!
//! Each event is one line. One simulation step, such as the arrival of a message, can produce
//! several events; their lines all show the state *after* the step. Terms and indexes are 0 before
//! the first one, and times are in microseconds.

mod block;
mod client;
mod message;
mod server;

use crate::support::terminal::outln;
use raftbank::base::{Endpoint, ServerId};
use raftbank::server::Fact;
use raftbank::sim::Simulation;
use raftbank::trace::{Event, EventId, EventKind};
use serde::Serialize;

/// One line of output. Fields that do not apply are omitted, except for `cause`.
#[derive(Serialize)]
struct Line {
    id: u64,
    at_us: u64,
    /// The event that caused this one. `None` for actions and timers.
    cause: Option<u64>,
    kind: &'static str,
    /// The action, as scenario text.
    #[serde(skip_serializing_if = "Option::is_none")]
    action: Option<String>,
    /// The server that the event is about: for a message, its sender or receiver.
    #[serde(skip_serializing_if = "Option::is_none")]
    server: Option<server::State>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<message::Message>,
    /// The block that was mined, appended or applied.
    #[serde(skip_serializing_if = "Option::is_none")]
    block: Option<block::Block>,
    /// The block index that the event names, if it carries no block.
    #[serde(skip_serializing_if = "Option::is_none")]
    height: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    client: Option<client::Client>,
    /// The event in words.
    text: String,
}

/// Prints the events after `seen`, with the servers as they are now.
pub(crate) fn print_after(seen: EventId, simulation: &Simulation) -> EventId {
    for event in simulation.trace().after(seen) {
        let line = serde_json::to_string(&line(event, simulation));
        outln!("{}", line.expect("a line has nothing that JSON cannot say"));
    }
    simulation.trace().last_id()
}

fn line(event: &Event, simulation: &Simulation) -> Line {
    Line {
        id: event.id.0,
        at_us: event.at.0,
        cause: event.cause.map(|cause| cause.0),
        kind: kind(&event.kind),
        action: match &event.kind {
            EventKind::Acted(action) => Some(action.to_string()),
            _ => None,
        },
        server: server_of(&event.kind).map(|server| server::state(server, simulation)),
        message: event.kind.envelope().map(message::message),
        block: block::of_event(&event.kind),
        height: block::height_of(&event.kind),
        client: client::of_event(&event.kind),
        text: event.kind.to_string(),
    }
}

fn kind(event: &EventKind) -> &'static str {
    match event {
        EventKind::Acted(_) => "action",
        EventKind::Sent(_) => "sent",
        EventKind::Duplicated(_) => "duplicated",
        EventKind::Arrived(_) => "arrived",
        EventKind::Tampered(_) => "tampered",
        EventKind::Dropped(..) => "dropped",
        EventKind::Timer(_) => "timer",
        EventKind::Server(_, fact) => fact_kind(fact),
        EventKind::Client(..) => "client",
        EventKind::Persisted(..) => "persisted",
        EventKind::Crashed { .. } => "crashed",
        EventKind::Stopped(..) => "stopped",
    }
}

/// Names a fact, which is something that a server reports about itself.
fn fact_kind(fact: &Fact) -> &'static str {
    match fact {
        Fact::Recovered { .. } => "recovered",
        Fact::EnteredTerm(_) => "entered_term",
        Fact::BecameFollower(..) => "became_follower",
        Fact::BecamePreCandidate(_) => "became_pre_candidate",
        Fact::BecameCandidate(_) => "became_candidate",
        Fact::BecameLeader(_) => "became_leader",
        Fact::Voted(..) => "voted",
        Fact::MiningBegan { .. } => "mining_began",
        Fact::Mined { .. } => "mined",
        Fact::MiningDropped { .. } => "mining_dropped",
        Fact::Truncated(_) => "truncated",
        Fact::Appended(_) => "appended",
        Fact::BlockRefused { .. } => "block_refused",
        Fact::SnapshotTaken(_) => "snapshot_taken",
        Fact::SnapshotInstalled { .. } => "snapshot_installed",
        Fact::SnapshotRefused { .. } => "snapshot_refused",
        Fact::MembershipChanged(_) => "membership_changed",
        Fact::TransferBegan(_) => "transfer_began",
        Fact::TransferGivenUp(_) => "transfer_given_up",
        Fact::Committed(_) => "committed",
        Fact::Applied { .. } => "applied",
        Fact::Queued(_) => "queued",
        Fact::Relayed(..) => "relayed",
        Fact::Held(_) => "held",
        Fact::Replied(_) => "replied",
    }
}

/// Returns the server that an event is about: the sender of a sent message, the receiver of a
/// delivered one.
fn server_of(event: &EventKind) -> Option<ServerId> {
    let end = match event {
        EventKind::Sent(envelope) => envelope.from,
        EventKind::Arrived(envelope) => envelope.to,
        _ => return event.server(),
    };
    match end {
        Endpoint::Server(server) => Some(server),
        Endpoint::Client(_) => None,
    }
}
