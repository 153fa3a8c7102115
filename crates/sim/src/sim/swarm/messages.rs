//! Faults of the swarm (randomized testing) that drop, delay or duplicate one message in flight.
//!
//! The network's own faults are spread evenly, and its delays are short. The faults here let a
//! single old message turn up seconds later, in another term.

use super::super::Action;
use super::Swarm;
use raftbank_bank::base::random::span_between;
use raftbank_bank::base::{MessageId, Span};
use rand::RngExt;

/// The longest delay. A message sent before an election may arrive long after it, but still well
/// before the deadline by which the healed cluster must have recovered.
const DELAY_MAX: Span = Span::secs(10);

impl Swarm {
    pub(super) fn drop_message(&mut self) {
        if let Some(message) = self.any_message() {
            self.act(Action::Drop { message });
        }
    }

    pub(super) fn delay_message(&mut self) {
        let by = span_between(&mut self.rng, Span::ms(1), DELAY_MAX);
        if let Some(message) = self.any_message() {
            self.act(Action::Delay { message, by });
        }
    }

    pub(super) fn duplicate_message(&mut self) {
        if let Some(message) = self.any_message() {
            self.act(Action::Duplicate { message });
        }
    }

    fn any_message(&mut self) -> Option<MessageId> {
        let count = self.driver.world().in_flight().count() as u64;
        if count == 0 {
            return None;
        }
        let chosen = self.rng.random_range(0..count) as usize;
        self.driver.world().in_flight().nth(chosen).map(|(message, _)| message)
    }
}
