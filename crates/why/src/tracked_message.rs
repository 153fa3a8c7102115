//! Tracks a sent message through the trace: did it arrive, was it dropped, or is it in flight?
//!
//! The network may duplicate a message, and each copy has an id of its own.

use super::Reason;
use super::context::ExplainContext;
use super::facts::{Label, NetworkFact, Whereabouts};
use super::reply::raft_message;
use raftbank_bank::base::{Endpoint, MessageId, ServerId, Term, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::channel::DropReason;
use raftbank_raft::Message;
use raftbank_sim::sim::{Action, Stamped};
use raftbank_sim::trace::{Envelope, Event, EventId, EventKind};

/// A sent message and its outcome. Duplicates count as the message itself.
#[derive(Clone, Copy)]
pub(crate) struct TrackedMessage<'a> {
    pub envelope: &'a Envelope,
    /// The event in which it was sent.
    pub sent: &'a Event,
    pub outcome: MessageOutcome<'a>,
}

#[derive(Clone, Copy)]
pub(crate) enum MessageOutcome<'a> {
    /// A copy is due at this time. If that has passed, the copy is buffered at a paused server.
    OnItsWay(Time, MessageId),
    Arrived(&'a Event),
    Dropped(&'a Event, DropReason),
    /// The outcome is not in the trace.
    Unknown,
}

impl<'a> ExplainContext<'a> {
    /// Tracks the latest sent message that matches a predicate.
    pub(crate) fn newest_message(
        &self,
        is_match: impl Fn(&Envelope) -> bool,
    ) -> Option<TrackedMessage<'a>> {
        let sent =
            self.newest(|kind| matches!(kind, EventKind::Sent(envelope) if is_match(envelope)))?;
        self.track(sent)
    }

    /// Tracks the latest Raft message from one server to another that matches a predicate.
    pub(crate) fn newest_between(
        &self,
        from: ServerId,
        to: ServerId,
        is_match: impl Fn(&Message<Block>) -> bool,
    ) -> Option<TrackedMessage<'a>> {
        self.newest_message(|envelope| {
            between(envelope, from, to) && raft_message(envelope).is_some_and(&is_match)
        })
    }

    /// Tracks the message that was sent in this event.
    pub(crate) fn track(&self, sent: &'a Event) -> Option<TrackedMessage<'a>> {
        let EventKind::Sent(envelope) = &sent.kind else { return None };
        Some(TrackedMessage { envelope, sent, outcome: self.outcome(sent, envelope) })
    }

    /// Follows a message and its duplicates. One arrival counts as an arrival, and the message is
    /// only dropped if no copy is left in flight.
    fn outcome(&self, sent: &Event, envelope: &Envelope) -> MessageOutcome<'a> {
        let mut copies: Vec<MessageId> = vec![envelope.message];
        // Copies may be duplicated too.
        let mut sources: Vec<EventId> = vec![sent.id];
        let mut fate = MessageOutcome::Unknown;
        for event in self.trace.after(sent.id) {
            match &event.kind {
                EventKind::Duplicated(copy)
                    if event.cause.is_some_and(|cause| sources.contains(&cause)) =>
                {
                    copies.push(copy.message);
                    sources.push(event.id);
                }
                EventKind::Arrived(arrived) if copies.contains(&arrived.message) => {
                    return MessageOutcome::Arrived(event);
                }
                EventKind::Dropped(dropped, reason) if copies.contains(&dropped.message) => {
                    fate = MessageOutcome::Dropped(event, *reason);
                    copies.retain(|copy| *copy != dropped.message);
                    // A duplicate is made at the time of the sending. Once that time has passed and
                    // no copy is left, the search can stop.
                    if copies.is_empty() && event.at > sent.at {
                        break;
                    }
                }
                _ if copies.is_empty() && event.at > sent.at => break,
                _ => {}
            }
        }
        let flights = copies.iter().filter_map(|copy| Some((self.world.flight(*copy)?, *copy)));
        let first = flights.map(|(flight, copy)| (flight.arrives_at, copy)).min();
        first.map_or(fate, |(at, copy)| MessageOutcome::OnItsWay(at, copy))
    }

    /// Returns the user's actions that delayed a message.
    pub(crate) fn delays(&self, of: MessageId) -> Vec<&'a Stamped> {
        let holds =
            |action: &Action| matches!(*action, Action::Delay { message, .. } if message == of);
        self.world.actions().iter().filter(|stamped| holds(&stamped.action)).collect()
    }

    /// Returns the event in which a message was sent, given the event of its arrival or loss.
    pub(crate) fn send_event(&self, event: &Event) -> Option<&'a Event> {
        let mut at = self.cause(event)?;
        while !matches!(at.kind, EventKind::Sent(_)) {
            if !matches!(at.kind, EventKind::Duplicated(_) | EventKind::Tampered(_)) {
                return None;
            }
            at = self.cause(at)?;
        }
        Some(at)
    }

    /// Explains why a message has not arrived. `name` is its name in the sentence: `S1's vote
    /// request to S2`.
    pub(crate) fn not_arrived(&self, tracked: &TrackedMessage<'a>, name: &str) -> Option<Reason> {
        self.undelivered(tracked, Label::Whole(name.to_owned()))
    }

    /// Like [`Self::not_arrived`], but the reason can be merged with those for other receivers.
    /// `before` is the text before the receiver's name.
    pub(crate) fn not_arrived_mergeable(
        &self,
        tracked: &TrackedMessage<'a>,
        before: String,
    ) -> Option<Reason> {
        self.undelivered(tracked, Label::BeforeReceiver(before))
    }

    fn undelivered(&self, tracked: &TrackedMessage<'a>, label: Label) -> Option<Reason> {
        let TrackedMessage { envelope, sent, outcome: fate } = *tracked;
        let link = (envelope.from, envelope.to);
        let whereabouts = match fate {
            MessageOutcome::Arrived(_) | MessageOutcome::Unknown => return None,
            MessageOutcome::OnItsWay(at, copy) if self.is_buffered(envelope.to, at) => {
                Whereabouts::Buffered(copy)
            }
            MessageOutcome::OnItsWay(arrives_at, copy) => {
                let with_event = |delay| (delay, self.acted(delay).map(|event| event.id));
                let delays = self.delays(copy).into_iter().map(with_event).collect();
                let is_link_broken = self.world.channel().passes(link.0, link.1).is_err();
                Whereabouts::InFlight { copy, arrives_at, is_link_broken, delays }
            }
            MessageOutcome::Dropped(event, reason) => {
                Whereabouts::Dropped(event, self.drop_cause(event, link, reason))
            }
        };
        Some(self.describe(NetworkFact::Undelivered { label, envelope, sent, whereabouts }))
    }

    /// Whether a message due at this time is buffered at its paused receiver.
    pub(crate) fn is_buffered(&self, receiver: Endpoint, due: Time) -> bool {
        due <= self.now() && matches!(receiver, Endpoint::Server(id) if self.is_paused(id))
    }
}

/// Whether a message goes from `from` to `to`.
pub(crate) fn between(envelope: &Envelope, from: ServerId, to: ServerId) -> bool {
    envelope.from == Endpoint::Server(from) && envelope.to == Endpoint::Server(to)
}

/// Whether a message is one that replicates a leader's log: an append or a part of a snapshot.
pub(crate) fn is_replication(message: &Message<Block>) -> bool {
    matches!(message, Message::AppendEntries(_) | Message::InstallSnapshot(_))
}

/// Whether an append or a snapshot from the leader of a term reaches a follower in this event.
pub(crate) fn hears_leader(
    event: &Event,
    follower: ServerId,
    leader: ServerId,
    term: Term,
) -> bool {
    let EventKind::Arrived(envelope) = &event.kind else { return false };
    let Some(message) = raft_message(envelope) else { return false };
    between(envelope, leader, follower) && is_replication(message) && message.term() == term
}
