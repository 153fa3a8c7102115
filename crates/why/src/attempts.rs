//! Explains why a client's earlier attempts to send a request failed.
//!
//! A client that gets no reply sends its request again. For each attempt, the explanation looks at
//! the time until the next: first for a reply that was lost or late, then for a message that never
//! arrived, and then for a fault of the server that held the request.

use super::facts::{AttemptFailure, RequestFact};
use super::handover::{self, Transfer};
use super::request_history::{RequestHistory, request_in};
use super::tracked_message::{MessageOutcome, TrackedMessage};
use super::words::timestamp;
use super::{Reason, read, request_location};
use raftbank_bank::bank::Operation;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::server::{Fact, Packet};
use raftbank_sim::trace::{Event, EventKind};

impl<'a> RequestHistory<'a> {
    /// Describes up to `most` failed attempts, newest first.
    pub(crate) fn failed_attempts(&self, most: usize) -> Vec<Reason> {
        // The attempts come newest first, so `later` is the retry that followed this one. The
        // newest attempt has no retry, and has only failed if it was dropped.
        let mut later: Option<&'a Event> = None;
        let mut reasons = Vec::new();
        for tracked in self.attempts() {
            if reasons.len() == most {
                break;
            }
            let (from, to) = (tracked.envelope.from, tracked.envelope.to);
            let reason = match (tracked.outcome, later) {
                (MessageOutcome::Dropped(..), _) => {
                    self.context.not_arrived(&tracked, &format!("{from}'s request to {to}"))
                }
                (MessageOutcome::Arrived(_), Some(later)) => {
                    Some(self.describe_failure(&tracked, later))
                }
                _ => None,
            };
            reasons.extend(reason);
            later = Some(tracked.sent);
        }
        reasons
    }

    fn describe_failure(&self, tracked: &TrackedMessage<'a>, later: &'a Event) -> Reason {
        let Reason { text: why, moments, .. } = self.failure(tracked, later);
        let (from, to) = (tracked.envelope.from, tracked.envelope.to);
        let at = timestamp(tracked.sent.at);
        Reason::new(format!("{from}'s request to {to} at {at} failed: {why}.")).at(moments)
    }

    /// Returns a clause on why an attempt was still unanswered when the client retried.
    pub(crate) fn failure(&self, tracked: &TrackedMessage<'a>, retry: &'a Event) -> Reason {
        let why = self.reply_failure(tracked.sent, retry).unwrap_or_else(|| {
            match self.last_holder(*tracked, retry) {
                Ok((holder, arrival)) => self.holder_failure(holder, arrival, retry),
                Err(failure) => failure,
            }
        });
        let sent = tracked.sent;
        self.context.describe(RequestFact::AttemptFailed { id: self.id, sent, retry, why })
    }

    /// Finds what happened to the replies sent between two attempts. Once a reply has been sent,
    /// later faults of its server are not a cause.
    fn reply_failure(&self, sent: &Event, retry: &Event) -> Option<AttemptFailure<'a>> {
        let between = self.replies().filter(|reply| (sent.id..retry.id).contains(&reply.sent.id));
        let failures = between.map(|reply| match reply.outcome {
            _ if request_location::is_busy(&reply) => {
                AttemptFailure::Busy(reply.envelope.from, reply.sent)
            }
            MessageOutcome::Dropped(dropped, _) if dropped.id < retry.id => {
                AttemptFailure::ReplyLost(reply.sent)
            }
            _ => AttemptFailure::ReplyLate(reply.sent),
        });
        // Of several replies, the one that came closest to answering the client counts.
        failures.min_by_key(|failure| match failure {
            AttemptFailure::ReplyLate(_) => 0,
            AttemptFailure::ReplyLost(_) => 1,
            _ => 2,
        })
    }

    /// Follows an attempt through its relays (a follower passes a request on to its leader) to the
    /// last server that received it before the retry. The error says why it did not arrive.
    fn last_holder(
        &self,
        mut tracked: TrackedMessage<'a>,
        retry: &Event,
    ) -> Result<(ServerId, &'a Event), AttemptFailure<'a>> {
        loop {
            let Endpoint::Server(to) = tracked.envelope.to else {
                return Err(AttemptFailure::Unknown);
            };
            let arrival = match tracked.outcome {
                MessageOutcome::Arrived(arrival) if arrival.id < retry.id => arrival,
                MessageOutcome::Dropped(dropped, reason) if dropped.id < retry.id => {
                    return Err(AttemptFailure::Dropped { dropped, to, reason });
                }
                _ => return Err(AttemptFailure::Undelivered { sent: tracked.sent, to }),
            };

            // If this server passed the request on in time, the search continues at the next.
            let relayed = self.events.iter().find(|event| {
                (arrival.id..retry.id).contains(&event.id)
                    && matches!(&event.kind, EventKind::Sent(relay)
                        if relay.from == tracked.envelope.to && matches!(*relay.packet, Packet::Relay { .. }))
            });
            match relayed.and_then(|sent| self.context.track(sent)) {
                Some(relay) => tracked = relay,
                None => return Ok((to, arrival)),
            }
        }
    }

    /// Finds the fault that kept a server from answering between an arrival and the retry.
    fn holder_failure(
        &self,
        server: ServerId,
        arrival: &'a Event,
        retry: &'a Event,
    ) -> AttemptFailure<'a> {
        let context = &self.context;
        // This blames a partition, if the server had no majority at the event `at`. Without
        // `lasted`, the sentence says that it was cut off only "at first".
        let cut_off = |at: &'a Event, lasted| {
            let since =
                context.cut_off_by(server, Some(at))?.event.and_then(|id| context.event(id));
            Some(AttemptFailure::CutOff { server, at, since, lasted })
        };
        if let Some(ended) =
            context.went_down_after(server, arrival).filter(|ended| ended.id < retry.id)
        {
            // A server that was cut off from the arrival to its crash would not have answered anyway.
            let all_along = cut_off(arrival, true).filter(|_| cut_off(ended, true).is_some());
            return all_along.unwrap_or(AttemptFailure::WentDown(server, ended));
        }
        // A leader that transfers its leadership mines nothing, but still confirms reads.
        let at_server = || {
            if carries_balance_check(arrival) {
                return read::attempt_failure(self, arrival, retry);
            }
            let Transfer { to, began, ended } = handover::newest(context, server, retry.id)?;
            let overlaps = ended.is_none_or(|end| end.id > arrival.id);
            overlaps.then_some(AttemptFailure::HandingOver { server, to, began })
        };

        // A partition that lasted until the retry is the best explanation, then one that had ended.
        let fault = cut_off(retry, true).or_else(|| cut_off(arrival, false)).or_else(at_server);
        fault.unwrap_or(AttemptFailure::Unknown)
    }

    /// Returns the servers that have held the request since the client last sent it.
    pub(crate) fn newest_holders(&self) -> Vec<ServerId> {
        let newest = self.attempts().next();
        let arrived = newest.filter(|sent| matches!(sent.outcome, MessageOutcome::Arrived(_)));
        match arrived.map(|attempt| (attempt.envelope.to, attempt.sent)) {
            Some((Endpoint::Server(first), sent)) => self.holders(first, sent),
            _ => Vec::new(),
        }
    }

    /// Returns the servers that relayed the request, followed by the one that held it last.
    fn holders(&self, first: ServerId, sent: &Event) -> Vec<ServerId> {
        let mut holders = vec![first];
        for event in self.events.iter().filter(|event| event.id > sent.id) {
            if let EventKind::Server(who, Fact::Relayed(_, to)) = &event.kind
                && holders.last() == Some(who)
            {
                holders.push(*to);
            }
        }
        holders
    }
}

fn carries_balance_check(event: &Event) -> bool {
    let request = event.kind.envelope().and_then(|envelope| request_in(&envelope.packet));
    request.is_some_and(|request| request.operation == Operation::Balance)
}
