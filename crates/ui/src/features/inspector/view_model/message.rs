//! Builds the inspector for a message: its contents, and whether it is in flight, delivered or
//! lost.

use super::actions::is_possible;
use super::{fact, paper, since};
use crate::features::inspector::{ActionButton, Explained, Fact, Inspector, Subject};
use crate::model::queries::messages::{
    blocks, drop_reason, name, refusal, request_name, visible_delay,
};
use crate::model::workspace::requests::{RequestStatus, RequestSummary};
use raftbank_bank::bank::{Operation, Verdict};
use raftbank_bank::base::{Endpoint, Index, MessageId};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Packet;
use raftbank_raft::{AppendOutcome, Message};
use raftbank_sim::sim::{Action, Flight, Simulation, World};
use raftbank_sim::trace::{Envelope, Event, EventKind};
use raftbank_why::decision::{Decisions, Tense};
use raftbank_why::{DeliveryOutcome, delivery, took};

/// The most decisions of a receiver that are shown. A new leader's first message can cause dozens.
const DECISIONS_MAX: usize = 2;

/// Builds a message's inspector, and adds what its receiver does with it.
pub(crate) fn of(simulation: &Simulation, id: MessageId) -> Inspector {
    let (world, trace) = (simulation.world(), simulation.trace());
    let mut inspector = whereabouts(simulation, id);
    // A reply is explained by the decision that it carries, and any message by those that it leads to.
    let carried = Decisions::new(world, trace).behind(id);
    inspector.decisions.extend(carried.map(|decision| Explained::of(&decision, Tense::Past)));
    if let Some(delivery) = delivery(world, trace, id) {
        if let DeliveryOutcome::Handled(handling) = &delivery.outcome {
            let tense = if delivery.is_forecast { Tense::Future } else { Tense::Past };
            let caused = handling.decisions.iter().map(|decision| Explained::of(decision, tense));
            inspector.decisions.extend(caused.take(DECISIONS_MAX));
        }
        inspector.paper = Some(paper::of_message(world, &delivery));
    }
    inspector
}

/// Says where a message is: in flight, or at the end of its way.
fn whereabouts(simulation: &Simulation, id: MessageId) -> Inspector {
    let (world, trace) = (simulation.world(), simulation.trace());
    let is_about =
        |event: &&Event| event.kind.envelope().is_some_and(|envelope| envelope.message == id);
    if let Some(flight) = world.flight(id) {
        let sent = trace.since(flight.sent_at).find(is_about);
        return in_flight(world, id, flight, sent);
    }

    // Only the trace remembers a message that is over. Its newest event says how it ended.
    let events: Vec<&Event> = trace.iter().rev().filter(is_about).collect();
    let Some(end) = events.first() else {
        let explanation =
            "Cannot tell what became of this message: the trace no longer holds its events.";
        return Inspector::only(Subject::Message, format!("m{}", id.0), explanation);
    };
    let Some(envelope) = end.kind.envelope() else { return Inspector::default() };
    let sent = events.last().filter(|event| matches!(event.kind, EventKind::Sent(_)));
    let sent = sent.map(|event| since("Sent", event, ""));
    let (explanation, how) = ended(envelope, &end.kind);
    let facts = sent.into_iter().chain([since(how, end, "")]);
    let name = format!("{} to {}", envelope.from, envelope.to);
    let request = refused_request(world, &envelope.packet);
    Inspector {
        request,
        facts: facts.collect(),
        ..Inspector::only(Subject::Message, name, explanation)
    }
}

fn in_flight(world: &World, id: MessageId, flight: &Flight, sent: Option<&Event>) -> Inspector {
    let Flight { from, to, .. } = *flight;
    let now = world.now();
    let mut facts: Vec<Fact> = sent.map(|event| since("Sent", event, "")).into_iter().collect();
    let blocked = world.channel().passes(from, to).is_err();
    let arrives = match took(flight.arrives_at.since(now)) {
        // A message that is due but still in flight waits for a paused receiver.
        _ if flight.arrives_at <= now => format!("once {to} resumes"),
        left if blocked => format!("never: the link is cut. It will be lost in {left}"),
        left => format!("in {left}"),
    };
    facts.push(fact("Arrives", arrives));
    let explanation = describe(from, to, &flight.packet);
    Inspector {
        request: refused_request(world, &flight.packet),
        facts,
        actions: buttons(world, id, flight),
        ..Inspector::only(Subject::Message, format!("{from} to {to}"), explanation)
    }
}

/// Returns the request that a reply refuses, if its client still remembers it.
fn refused_request(world: &World, packet: &Packet) -> Option<RequestSummary> {
    let Packet::Reply(reply, _) = packet else { return None };
    let status = RequestStatus::Refused(refusal(packet)?);
    // A reply names only a number, so it may be about another payment.
    if let Verdict::Refused { height, .. } = reply.verdict {
        let mut blocks = world.nodes().filter_map(|(_, node)| node.server()?.block_at(height));
        if blocks.any(|block| raftbank_why::other_payment(world, block, reply.id).is_some()) {
            return None;
        }
    }
    let requests = world.client(reply.id.client)?.requests();
    let state = requests.into_iter().find(|state| state.request.id == reply.id)?;
    Some(RequestSummary { operation: state.request.operation, status })
}

fn buttons(world: &World, message: MessageId, flight: &Flight) -> Vec<ActionButton> {
    let by = visible_delay(world);
    let mut buttons = vec![
        ActionButton::act("Drop it", vec![Action::Drop { message }]),
        ActionButton::act("Hold it back", vec![Action::Delay { message, by }])
            .named(format!("Hold it back for {}", took(by))),
        ActionButton::act("Send it twice", vec![Action::Duplicate { message }]),
    ];
    if let (Endpoint::Server(from), Endpoint::Server(to)) = (flight.from, flight.to)
        && has_blocks(&flight.packet)
    {
        buttons.push(ActionButton::act("Tamper with it", vec![Action::Tamper { from, to }]));
    }
    buttons.retain(|button| is_possible(world, button));
    buttons
}

fn has_blocks(packet: &Packet) -> bool {
    matches!(packet, Packet::Raft(Message::AppendEntries(append), _) if !append.entries.is_empty())
}

/// Describes the contents of a message in flight.
fn describe(from: Endpoint, to: Endpoint, packet: &Packet) -> String {
    let clause = match packet {
        Packet::Raft(message, _) => describe_raft(from, to, message),
        Packet::Request(request) => match request.operation {
            Operation::Transfer { to: receiver, amount } => {
                format!("asks {to} to pay {receiver} {amount}")
            }
            Operation::Balance => format!("asks {to} for the balance"),
        },
        Packet::Relay { request, .. } => {
            format!("passes {}'s {} on to {to}", request.id.client, request_name(request))
        }
        Packet::Reply(reply, _) => match reply.verdict {
            Verdict::Committed { height: index } => {
                format!("tells {to} that the payment is committed in block {index}")
            }
            Verdict::Refused { .. } | Verdict::Invalid { .. } => {
                let reason = refusal(packet).unwrap_or_default();
                format!("tells {to} that the payment is refused: {reason}")
            }
            Verdict::Balance { committed, .. } => {
                format!("tells {to} that the balance is {committed}")
            }
            Verdict::Stale { .. } => format!("tells {to} that the outcome is unknown"),
            Verdict::Busy => format!("is too busy, and asks {to} to try again later"),
        },
    };
    format!("{from} {clause}.")
}

/// Says what the sender of a Raft message does, as a clause without its subject.
fn describe_raft(from: Endpoint, to: Endpoint, message: &Message<Block>) -> String {
    match message {
        Message::RequestVote(vote) if vote.pre_vote => {
            format!("asks {to} if it would vote for {from}")
        }
        Message::RequestVote(_) => format!("asks {to} for its vote"),
        Message::RequestVoteReply(vote) => {
            let votes = match (vote.granted, vote.pre_vote) {
                (true, false) => "votes",
                (false, false) => "does not vote",
                (true, true) => "would vote",
                (false, true) => "would not vote",
            };
            format!("{votes} for {to}")
        }
        Message::AppendEntries(append) if append.entries.is_empty() => {
            format!("sends {to} a heartbeat")
        }
        Message::AppendEntries(append) => format!("sends {to} {}", blocks(&append.entries)),
        Message::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Accepted { match_index: Index::ZERO } => {
                format!("acknowledges {to}'s heartbeat")
            }
            AppendOutcome::Accepted { match_index } => {
                format!("tells {to} that it has everything up to block {match_index}")
            }
            AppendOutcome::Rejected { prev_index, .. } => {
                format!("tells {to} that its own block {prev_index} is different or missing")
            }
            AppendOutcome::Stale => format!("tells {to} that its term is over"),
        },
        Message::InstallSnapshot(part) => {
            format!("sends {to} a snapshot of all balances up to block {}", part.last.index)
        }
        Message::InstallSnapshotReply(_) => format!("tells {to} how much of the snapshot it has"),
        Message::TimeoutNow(_) => format!("tells {to} to take over now"),
        Message::ReadIndex(_) => format!("asks {to} which blocks a balance must include"),
        Message::ReadIndexReply(reply) => {
            format!("tells {to} that a balance must include block {}", reply.index)
        }
    }
}

/// Describes how a message ended. Returns a sentence and a label for its last event.
fn ended(envelope: &Envelope, how: &EventKind) -> (String, &'static str) {
    let Envelope { from, to, .. } = *envelope;
    let what = name(&envelope.packet);
    match how {
        EventKind::Dropped(_, reason) => {
            let why = drop_reason(to, *reason);
            (format!("{from}'s {what} never reached {to}: {why}."), "Lost")
        }
        EventKind::Arrived(_) => (format!("{to} got {from}'s {what}."), "Arrived"),
        _ => (format!("{from}'s {what} to {to} is over."), "Last seen"),
    }
}
