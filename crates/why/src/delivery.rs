//! Reports how the receiver of a message handled it, as data for the page's panel that shows a
//! selected message.
//!
//! The deciding check is inferred from the receiver's reply and from the events that the arrival caused.
//! For a message that is still in flight, a copy of the world is stepped until the message has been
//! handled (a forecast), and the copy's events are read in the same way.

use super::context::ExplainContext;
use super::decision::{self, Decision};
use super::denial;
use super::past::{self, OwnEntry, PastState};
use super::reply::{self, Response, is_request, raft_message};
use raftbank_bank::base::{Endpoint, Index, MessageId, ServerId, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::channel::DropReason;
use raftbank_bank::server::Fact;
use raftbank_raft::{AppendOutcome, Message, Position, RequestVote, Role};
use raftbank_sim::sim::{Action, Stamped, World};
use raftbank_sim::trace::{Envelope, Event, EventId, EventKind, Trace};
use std::cmp::Ordering;

/// Step limit of a forecast, which must finish within a few frames.
const FORECAST_STEPS_MAX: usize = 1_000;

/// Number of recent events copied into a forecast's trace.
const FORECAST_HISTORY_EVENTS: u64 = 8_192;

/// A message and its outcome.
#[derive(Clone, Debug)]
pub struct Delivery {
    /// The message as received, which differs from the one sent if it was tampered with.
    pub envelope: Envelope,
    /// Whether the message is still in flight, so that `outcome` predicts what happens if nothing
    /// intervenes.
    pub is_forecast: bool,
    pub outcome: DeliveryOutcome,
}

#[derive(Clone, Debug)]
pub enum DeliveryOutcome {
    /// The message arrives beyond the forecast's step limit.
    InFlight,
    /// The receiver is paused.
    Paused,
    Lost(DropReason),
    Handled(Handling),
}

/// A receiver's handling of a message.
#[derive(Clone, Debug)]
pub struct Handling {
    pub checked: Checked,
    /// The decisions that it leads to, up to the reply.
    pub decisions: Vec<Decision>,
    /// The facts that the receiver reported as a result.
    pub facts: Vec<Fact>,
    /// `None` unless the message is a RequestVote, an AppendEntries or an InstallSnapshot.
    pub response: Option<Response>,
    /// The first index of the entries that the receiver, a leader, immediately sent back.
    pub sends_from: Option<Index>,
}

/// The check that a message failed at its receiver, or `Accepted` if it passed them all.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Checked {
    /// The vote was granted, the entries or snapshot chunk were accepted, or the reply was
    /// processed.
    Accepted,
    /// The receiver is in this later term.
    StaleTerm(Term),
    /// The reply carries a later term, which the receiver adopts.
    NewerTerm,
    /// The receiver leads, and a majority still answers it (check-quorum).
    Leads,
    /// The receiver has just heard from this leader (check-quorum).
    HearsLeader(ServerId),
    AlreadyVoted(ServerId),
    /// The receiver's log, which ends here, is more up to date.
    LogIsNewer(Position),
    /// The receiver lost entries, and votes for nobody until it has them again.
    Abstains,
    /// The receiver's log does not match the entry before the new ones, and has this in its place.
    LogMismatch(OwnEntry),
    /// The block or snapshot at this index failed verification, for the given reason.
    Invalid(Index, String),
    /// The receiver has left the role that was waiting for this reply.
    NotWaiting,
    /// The receiver dropped the message without replying, as it does with any that no correct
    /// server would send.
    Ignored,
    /// The receiver is Byzantine, so its reply reveals nothing about its checks.
    Lying,
    /// The trace cannot tell.
    Unknown,
}

/// Returns the actual or predicted outcome of a message; `None` if the trace has no record of it.
///
/// `trace` must belong to `world`.
pub fn delivery(world: &World, trace: &Trace, message: MessageId) -> Option<Delivery> {
    // A message that has arrived or was lost is read from the trace. Only a reply that still waits
    // for the disk needs a forecast.
    let Some(flight) = world.flight(message) else {
        let mut seen = observe(world, trace, message)?;
        if is_pending(&seen)
            && let Some(later) = forecast(world, trace, &seen.envelope)
        {
            seen.outcome = later.outcome;
        }
        return Some(seen);
    };

    // A message in flight is forecast, unless its receiver is paused or it arrives too late.
    let envelope =
        Envelope { message, from: flight.from, to: flight.to, packet: flight.packet.clone() };
    if let Some(later) = forecast(world, trace, &envelope) {
        return Some(Delivery { is_forecast: true, ..later });
    }
    let outcome = if is_paused(world, flight.to) {
        DeliveryOutcome::Paused
    } else {
        DeliveryOutcome::InFlight
    };
    Some(Delivery { envelope, is_forecast: false, outcome })
}

fn is_paused(world: &World, receiver: Endpoint) -> bool {
    matches!(receiver, Endpoint::Server(id) if world.node(id).is_some_and(|node| node.is_paused()))
}

/// Whether the receiver has handled the message, but its reply still waits for its disk.
fn is_pending(delivery: &Delivery) -> bool {
    matches!(
        &delivery.outcome,
        DeliveryOutcome::Handled(Handling { response: Some(Response::Pending), .. })
    )
}

/// Steps a copy of the world until the message is lost, or handled and answered.
fn forecast(world: &World, trace: &Trace, envelope: &Envelope) -> Option<Delivery> {
    if is_paused(world, envelope.to) {
        return None;
    }

    // The copy gets the recent events too, because checks are inferred from earlier ones.
    let first =
        EventId(trace.last_id().0.saturating_sub(FORECAST_HISTORY_EVENTS).max(trace.forgotten()));
    let mut world = world.clone();
    let mut future = Trace::starting_after(usize::MAX, first);
    trace.after(first).for_each(|event| future.push(event.clone()));
    let mut has_arrived = false;
    for _ in 0..FORECAST_STEPS_MAX {
        if !world.step() {
            break;
        }
        // Reading the outcome searches the trace, so it is only tried when the message arrives, and
        // when its receiver has done something since.
        let events = world.drain_events();
        let is_receiver =
            |event: &Event| event.kind.server().map(Endpoint::Server) == Some(envelope.to);
        let is_news = !has_arrived || events.iter().any(is_receiver);
        events.into_iter().for_each(|event| future.push(event));
        has_arrived = world.flight(envelope.message).is_none();
        if has_arrived && is_news {
            let mut seen = observe(&world, &future, envelope.message)?;
            // The reply was only sent in the copy. In the real world it is still to come.
            if let DeliveryOutcome::Handled(Handling { response: Some(response), .. }) =
                &mut seen.outcome
                && let Response::Sent(reply) = response
            {
                *response = Response::Due(reply.clone());
            }
            if !is_pending(&seen) {
                return Some(seen);
            }
        }
    }
    None
}

/// Reads the outcome of a message that is no longer in flight from the trace.
fn observe(world: &World, trace: &Trace, message: MessageId) -> Option<Delivery> {
    let view = world.view();
    let context = ExplainContext::new(world, trace, &view);
    let event = context
        .newest(|kind| kind.envelope().is_some_and(|envelope| envelope.message == message))?;
    let (envelope, outcome) = match &event.kind {
        EventKind::Dropped(envelope, reason) => (envelope, DeliveryOutcome::Lost(*reason)),
        EventKind::Arrived(envelope) => {
            (envelope, DeliveryOutcome::Handled(handling(&context, event, envelope)))
        }
        _ => return None,
    };
    Some(Delivery { envelope: envelope.clone(), is_forecast: false, outcome })
}

/// Works out what the receiver did with the message that arrived in this event.
fn handling(context: &ExplainContext<'_>, arrival: &Event, envelope: &Envelope) -> Handling {
    let mut handling = Handling {
        checked: Checked::Accepted,
        decisions: Vec::new(),
        facts: Vec::new(),
        response: None,
        sends_from: None,
    };

    // Collect what the arrival caused at once: reported facts, and entries sent back.
    for event in context.caused_by(arrival) {
        match &event.kind {
            EventKind::Server(who, fact) if Endpoint::Server(*who) == envelope.to => {
                handling.facts.push(fact.clone())
            }
            EventKind::Sent(sent) if (sent.from, sent.to) == (envelope.to, envelope.from) => {
                if let Some(Message::AppendEntries(append)) = raft_message(sent)
                    && !append.is_heartbeat()
                {
                    handling.sends_from.get_or_insert(append.prev_log.index.next());
                }
            }
            _ => {}
        }
    }

    let events = std::iter::once(arrival).chain(context.caused_by(arrival));
    handling.decisions.extend(events.filter_map(|event| decision::at(context, event)));

    // Only a Raft message is checked. Its reply is the best evidence, if there is one.
    let (Endpoint::Server(sender), Endpoint::Server(id), Some(message)) =
        (envelope.from, envelope.to, raft_message(envelope))
    else {
        return handling;
    };
    let receiver = Receiver { context, id, sender, arrival, facts: &handling.facts };
    let response = is_request(message).then(|| reply::find(context, id, arrival, envelope));
    let checked = match &response {
        _ if receiver.lies() => Checked::Lying,
        Some(Response::Sent(reply)) => {
            raft_message(reply).map_or(Checked::Unknown, |reply| receiver.replied(message, reply))
        }
        Some(response) => receiver.has_not_replied(response),
        None => receiver.processed(message),
    };

    // A reply that has waited for the disk is not among the events that the arrival caused.
    if let Some(Response::Sent(reply)) = &response {
        let is_late_reply = |event: &&Event| {
            matches!(&event.kind, EventKind::Sent(sent) if sent.message == reply.message)
                && event.cause != Some(arrival.id)
        };
        let sent = context.trace.after(arrival.id).find(is_late_reply);
        handling.decisions.extend(sent.and_then(|sent| decision::at(context, sent)));
    }
    Handling { checked, response, ..handling }
}

/// Infers the check that has decided the request in an `arrival`, given the reply to it.
pub(crate) fn checked_before(
    context: &ExplainContext<'_>,
    arrival: &Event,
    reply: &Message<Block>,
) -> Option<Checked> {
    let (sender, id, request) = reply::arrived(arrival)?;
    let receiver = Receiver { context, id, sender, arrival, facts: &[] };
    Some(if receiver.lies() { Checked::Lying } else { receiver.replied(request, reply) })
}

/// A server at the moment when a Raft message arrives.
struct Receiver<'a> {
    context: &'a ExplainContext<'a>,
    id: ServerId,
    sender: ServerId,
    arrival: &'a Event,
    facts: &'a [Fact],
}

impl Receiver<'_> {
    /// Returns the actions that made the server start (`true`) or stop lying, newest first.
    fn lie_actions(&self) -> impl Iterator<Item = (&Stamped, bool)> {
        self.context.world.actions().iter().rev().filter_map(|stamped| match stamped.action {
            Action::Lie { server, trick } if server == self.id => Some((stamped, trick.is_some())),
            _ => None,
        })
    }

    /// Whether the server was set to lie when the message arrived.
    fn lies(&self) -> bool {
        let mut earlier = self.lie_actions().filter(|(order, _)| order.at <= self.arrival.at);
        earlier.next().is_some_and(|(_, lies)| lies)
    }

    /// Infers the deciding check from the reply to a request.
    fn replied(&self, request: &Message<Block>, reply: &Message<Block>) -> Checked {
        match (request, reply) {
            _ if reply.term() > request.term() => Checked::StaleTerm(reply.term()),
            (Message::RequestVote(request), Message::RequestVoteReply(reply)) if !reply.granted => {
                self.denied(request)
            }
            (_, Message::AppendEntriesReply(reply)) => {
                match reply.outcome {
                    AppendOutcome::Rejected { prev_index, .. } => Checked::LogMismatch(
                        past::term_at(self.context, self.id, self.arrival.id, prev_index),
                    ),
                    AppendOutcome::Accepted { .. } => Checked::Accepted,
                    AppendOutcome::Stale => Checked::StaleTerm(reply.term),
                }
            }
            _ => Checked::Accepted,
        }
    }

    /// Infers why the server refused its vote.
    fn denied(&self, request: &RequestVote) -> Checked {
        let past = PastState::before(self.context, self.id, self.arrival.id);
        let denial =
            denial::find(self.context, (self.id, self.sender), request, self.arrival, &past);
        denial.map_or(Checked::Unknown, Checked::from)
    }

    /// Infers the deciding check from the reported facts alone, because there is no reply.
    fn has_not_replied(&self, response: &Response) -> Checked {
        let found = self.facts.iter().find_map(|fact| match fact {
            Fact::BlockRefused { height, why, .. } | Fact::SnapshotRefused { height, why, .. } => {
                Some(Checked::Invalid(*height, why.clone()))
            }
            Fact::Voted(..) | Fact::Appended(_) | Fact::SnapshotInstalled { .. } => {
                Some(Checked::Accepted)
            }
            _ => None,
        });
        // A server that starts lying may withhold replies that it still owed.
        let is_honest = self.lie_actions().next().is_none();
        found.unwrap_or(match response {
            Response::Nothing if is_honest => Checked::Ignored,
            _ => Checked::Unknown,
        })
    }

    /// Infers the deciding check for a reply, or for another message that expects no reply.
    fn processed(&self, message: &Message<Block>) -> Checked {
        let entered = self.facts.iter().find_map(|fact| match fact {
            Fact::EnteredTerm(term) => Some(*term),
            _ => None,
        });
        if entered == Some(message.term()) {
            return Checked::NewerTerm;
        }
        let past = PastState::before(self.context, self.id, self.arrival.id);
        let Some(term) = past.term else { return Checked::Unknown };

        // Within its term, a message is only of use to a server in the role that waits for it.
        let waiting = match message {
            Message::RequestVoteReply(reply) if reply.pre_vote => Role::PreCandidate,
            Message::RequestVoteReply(_) => Role::Candidate,
            Message::TimeoutNow(_) | Message::ReadIndexReply(_) => Role::Follower,
            _ => Role::Leader,
        };
        match message.term().cmp(&term) {
            Ordering::Less => Checked::StaleTerm(term),
            Ordering::Greater if entered.is_some() => Checked::NewerTerm,
            // The server did not adopt the later term, so it took no notice of the message.
            Ordering::Greater => Checked::Ignored,
            Ordering::Equal if past.role == Some(waiting) => Checked::Accepted,
            Ordering::Equal => Checked::NotWaiting,
        }
    }
}
