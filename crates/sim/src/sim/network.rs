//! The network of a world: its links, and the messages in flight.
//!
//! The `Channel` decides whether each message is lost, duplicated or delayed, but stores none.
//! Messages wait here, as [`Flight`]s, until the schedule says that they arrive.

use crate::trace::EventId;
use raftbank_bank::base::random::{Rng, stream};
use raftbank_bank::base::{Endpoint, Map, MessageId, ServerId, Set, Time};
use raftbank_bank::channel::{Channel, Settings};
use raftbank_bank::server::Packet;
use std::sync::Arc;

#[derive(Clone, Debug)]
pub(super) struct Network {
    pub(super) channel: Channel,
    /// The random stream for the channel's delays and faults.
    pub(super) rng: Rng,
    pub(super) in_flight: Map<MessageId, Flight>,
    /// Links on which the next append with blocks will be altered: from, to.
    pub(super) tampers: Set<(ServerId, ServerId)>,
    pub(super) flood: Option<super::Flood>,
    last_message: MessageId,
}

/// A message in flight.
#[derive(Clone, Debug)]
pub struct Flight {
    pub from: Endpoint,
    pub to: Endpoint,
    pub packet: Arc<Packet>,
    pub sent_at: Time,
    /// The arrival time. A message to a paused server stays buffered after that.
    pub arrives_at: Time,
    /// Whether its bytes were corrupted in transit.
    pub(super) corrupted: bool,
    /// The event that sent or duplicated it.
    pub(super) cause: EventId,
}

impl Network {
    pub(super) fn new(settings: Settings, seed: u64) -> Self {
        Self {
            channel: Channel::new(settings),
            rng: stream(seed, "channel"),
            in_flight: Map::new(),
            tampers: Set::new(),
            flood: None,
            last_message: MessageId(0),
        }
    }

    /// Allocates the id of the next message.
    pub(super) fn next_message(&mut self) -> MessageId {
        self.last_message.0 += 1;
        self.last_message
    }

    /// Whether a message with this number was ever sent.
    pub(super) fn was_sent(&self, message: MessageId) -> bool {
        message <= self.last_message && message > MessageId(0)
    }
}
