//! The actions that drop, delay or duplicate a single message in flight.
//!
//! None of them draws random numbers, so they change the delay of no other message.

use super::network::Flight;
use super::schedule::Due;
use super::{ActError, World};
use crate::trace::{Envelope, EventId, EventKind};
use raftbank_bank::base::{Endpoint, MessageId, Span};
use raftbank_bank::channel::{DELAY_LONGEST, DELAY_SHORTEST, DropReason};

impl World {
    /// Checks that a message is in flight.
    pub(super) fn check_message(&self, message: MessageId) -> Result<(), ActError> {
        if self.network.in_flight.contains_key(&message) {
            return Ok(());
        }
        let gone = self.network.was_sent(message);
        Err(if gone { ActError::Gone(message) } else { ActError::NoMessage(message) })
    }

    /// Checks that a message can be delayed by this much. One that is buffered for a paused server
    /// cannot.
    pub(super) fn check_delay(&self, message: MessageId, by: Span) -> Result<(), ActError> {
        self.check_message(message)?;
        let flight = &self.network.in_flight[&message];
        if let Endpoint::Server(server) = flight.to
            && flight.arrives_at <= self.schedule.now
            && self.nodes[&server].is_paused()
        {
            return Err(ActError::Waits(message, server));
        }
        let possible = (DELAY_SHORTEST..=DELAY_LONGEST).contains(&by);
        if possible { Ok(()) } else { Err(ActError::Delay(by)) }
    }

    pub(super) fn drop_message(&mut self, message: MessageId, cause: EventId) {
        let flight = self.network.in_flight.remove(&message).expect("the message was checked");
        self.network.channel.discard(DropReason::Removed);
        let Flight { from, to, packet, .. } = flight;
        let envelope = Envelope { message, from, to, packet };
        self.record(Some(cause), EventKind::Dropped(envelope, DropReason::Removed));
    }

    /// Delays a message. Its old entry in the schedule becomes stale, and is skipped.
    pub(super) fn delay_message(&mut self, message: MessageId, by: Span) {
        let now = self.schedule.now;
        let flight = self.network.in_flight.get_mut(&message).expect("the message was checked");
        let before = flight.arrives_at;
        flight.arrives_at = before.max(now) + by;
        assert!(flight.arrives_at > before, "a delay moves the arrival later");
        self.schedule.push(flight.arrives_at, Due::Arrival(message));
    }

    /// Sends a copy of a message, which takes as long as the original. It has the same cause, so
    /// that a search for copies finds it together with the channel's own duplicates.
    pub(super) fn duplicate_message(&mut self, message: MessageId) {
        let flight = self.network.in_flight.get(&message).expect("the message was checked").clone();
        let delay = flight.arrives_at.since(flight.sent_at);
        let message = self.network.next_message();
        let sent_at = self.schedule.now;
        self.network.channel.duplicate();
        let envelope =
            Envelope { message, from: flight.from, to: flight.to, packet: flight.packet.clone() };
        let cause = self.record(Some(flight.cause), EventKind::Duplicated(envelope));
        let arrives_at = sent_at + delay;
        self.network.in_flight.insert(message, Flight { sent_at, arrives_at, cause, ..flight });
        self.schedule.push(arrives_at, Due::Arrival(message));
    }
}
