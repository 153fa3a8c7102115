//! Checks each [`RequestFact`] against the recorded run.
//!
//! A fact is a claim that an answer to "Why?" makes. Each check returns the kind of the fact, for
//! the test's counts, and whether the servers' recorded states and events bear it out.
//!
//! `recording.now` gives a server's real state, and `before` its state just before an event. A
//! *decisive* reply is any but "busy".

use super::network::is_broken;
use super::{CheckResult, GroundTruth, NOW, read};
use crate::facts::{AttemptFailure, Execution, Holding, RequestFact};
use raftbank_bank::bank::{RequestId, Seen, Verdict};
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::client;
use raftbank_bank::server::{Fact, Packet};
use raftbank_sim::trace::{Envelope, Event, EventKind};

/// The kinds that a full run of the test must see at least once.
pub(super) const KINDS: &[&str] = &[
    "attempt: dropped",
    "attempt: undelivered",
    "attempt: reply lost",
    "attempt: reply late",
    "attempt: busy",
    "attempt: went down",
    "attempt: cut off",
    "attempt: unknown",
    "answered",
    "busy",
    "queued",
    "stuck",
    "reply in flight",
    "reply lost",
    "reply unknown",
    "nowhere",
    "queued until down",
    "forgotten",
];

impl GroundTruth<'_> {
    pub(super) fn request(&self, fact: &RequestFact<'_>) -> CheckResult {
        let recording = self.recording;
        match *fact {
            RequestFact::AttemptFailed { id, sent, retry, why } => {
                self.attempt(id, sent, retry, why)
            }
            RequestFact::Answered { id, server, sent } => {
                // The client's answer must have been caused by a copy of the reply in `sent`.
                let accepted = recording.events.iter().rfind(|event| match event.kind {
                    EventKind::Client(_, client::Event::Answered { id: answered, .. }) => {
                        answered == id
                    }
                    _ => false,
                });
                let arrival = accepted.and_then(|event| recording.cause(event));
                let is_accepted = arrival.is_some_and(|event| recording.original(event) == sent.id);
                ("answered", is_accepted && sender(sent) == Some(server))
            }
            RequestFact::Busy { id, server, heard } => {
                let reply =
                    recording.cause(heard).map(|got| recording.event(recording.original(got)));
                let is_busy = reply.and_then(|sent| verdict(sent, id)) == Some(Verdict::Busy);
                ("busy", is_busy && reply.and_then(sender) == Some(Endpoint::Server(server)))
            }
            RequestFact::Queued { id, server, since, .. } => {
                let has_stayed = |since| {
                    recording.states(server, since, None).all(|state| state.queue.contains(&id))
                };
                let is_queued = recording.now(server).queue.contains(&id);
                ("queued", is_queued && since.is_none_or(has_stayed))
            }
            RequestFact::Stuck { id, server, has_it, is_paused } => {
                let state = recording.now(server);
                let is_alone = state.lacks_majority(|peer| self.reaches(server, peer));
                let is_stuck = state.is_paused == is_paused && (is_paused || is_alone);
                ("stuck", is_stuck && (!has_it || self.has(server, id)))
            }
            RequestFact::ReplyMissing { id, execution, sent, is_lost } => {
                let is_true = is_decisive_reply(sent, id)
                    && recording.arrival(sent).is_none()
                    && recording.is_lost_before(sent, NOW) == is_lost
                    && execution.is_none_or(|execution| self.is_executed(id, execution));
                if !is_lost {
                    return ("reply in flight", is_true);
                }

                // "The reply was lost" is only true if every later one was lost too.
                let mut later =
                    recording.since(sent).iter().filter(|event| is_decisive_reply(event, id));
                ("reply lost", is_true && later.all(|reply| recording.is_lost_before(reply, NOW)))
            }
            RequestFact::NoReply { id, execution, is_certain: true } => (
                "no reply",
                self.is_executed(id, execution)
                    && !recording.events.iter().any(|event| is_decisive_reply(event, id)),
            ),
            RequestFact::NoReply { id, execution, is_certain: false } => {
                ("reply unknown", self.is_executed(id, execution) && self.has_forgotten())
            }
            RequestFact::Nowhere { id, is_any_server_down } => {
                let mut flights = self.world.in_flight();
                let is_in_flight =
                    flights.any(|(_, flight)| request_in(&flight.packet) == Some(id));
                let mut servers = self.world.nodes().map(|(server, _)| server);
                let is_free = servers.all(|server| {
                    if recording.now(server).is_up() {
                        !self.has(server, id)
                    } else {
                        is_any_server_down
                    }
                });
                ("nowhere", !is_in_flight && is_free)
            }
            RequestFact::Forgotten { id, server, got, holding } => {
                let (kind, is_true) = match holding {
                    Holding::UntilDown(ended) => (
                        "queued until down",
                        recording.before(server, ended).queue.contains(&id) && got.id < ended.id,
                    ),
                    Holding::NoRoom => {
                        let before = recording.before(server, got);
                        let is_full = before.queue.len() >= self.world.setup().limits.mempool;
                        ("no room", before.leader.is_none() && is_full)
                    }
                    Holding::Unknown => ("forgotten", true),
                };
                (kind, is_true && !self.has(server, id))
            }
        }
    }

    /// True if a server has a request in its queue, its reads, its miner or its unapplied blocks.
    fn has(&self, server: ServerId, id: RequestId) -> bool {
        // Another payment may have the same number.
        let requests =
            self.world.client(id.client).into_iter().flat_map(|client| client.requests());
        let asked: Vec<_> =
            requests.map(|state| (state.request.id, state.request.operation)).collect();
        let is_asked = |block: &Block| {
            block.receipts().any(|(payment, _)| {
                payment.id == id && asked.contains(&(id, payment.to_request().operation))
            })
        };
        self.world.server(server).is_some_and(|server| {
            let mined = server.mining().map(|mining| &mining.candidate().body().transactions);
            let mut log = server.raft().log().iter();
            server.mempool().iter().any(|request| request.id == id)
                || server.waiting_reads().any(|(_, request)| request == id)
                || mined.is_some_and(|all| all.iter().any(|payment| payment.id == id))
                || log.any(|(at, block)| at > server.applied() && is_asked(block))
        })
    }

    /// True if a committed block at this index records this outcome for the request.
    fn is_executed(&self, id: RequestId, Execution { height, outcome }: Execution) -> bool {
        let applies = |event: &Event| match &event.kind {
            EventKind::Server(_, Fact::Applied { block, .. }) if block.height() == height => {
                block.receipts().any(|(payment, recorded)| (payment.id, recorded) == (id, outcome))
            }
            _ => false,
        };
        let mut ledgers =
            self.world.nodes().filter_map(|(_, node)| Some(node.server()?.committed_ledger()));
        self.recording.events.iter().rev().any(applies)
            || ledgers.any(|ledger| ledger.seen(id) == Seen::Recorded { height, outcome })
    }

    /// Checks why the attempt in `sent` failed. Its cause must lie between that event and `retry`.
    fn attempt(
        &self,
        id: RequestId,
        sent: &Event,
        retry: &Event,
        why: AttemptFailure<'_>,
    ) -> CheckResult {
        let recording = self.recording;
        let window = recording.between(sent, retry);
        let is_within = |event: &Event| (sent.id..retry.id).contains(&event.id);
        let is_unanswered = !window.iter().any(|event| verdict(event, id).is_some());
        let carries = |event: &Event, server| {
            event.kind.envelope().is_some_and(|envelope| {
                envelope.to == Endpoint::Server(server) && request_in(&envelope.packet) == Some(id)
            })
        };
        let got_it = |server, before: &Event| {
            window.iter().any(|event| {
                matches!(event.kind, EventKind::Arrived(_))
                    && carries(event, server)
                    && event.id <= before.id
            })
        };
        let is_reply = |event: &Event| is_within(event) && is_decisive_reply(event, id);
        let is_unreceived =
            |event| recording.arrival(event).is_none_or(|arrival| arrival.id > retry.id);

        // Unless a reply is to blame, no server may have sent one before the retry.
        match why {
            AttemptFailure::Dropped { dropped, to, reason } => {
                let is_reason =
                    matches!(dropped.kind, EventKind::Dropped(_, actual) if actual == reason);
                let is_lost = is_within(dropped) && carries(dropped, to) && is_unreceived(dropped);
                ("attempt: dropped", is_unanswered && is_lost && is_reason)
            }
            AttemptFailure::Undelivered { sent, to } => (
                "attempt: undelivered",
                is_unanswered && is_within(sent) && carries(sent, to) && is_unreceived(sent),
            ),
            AttemptFailure::ReplyLost(reply) => (
                "attempt: reply lost",
                is_reply(reply) && recording.is_lost_before(reply, retry.id),
            ),
            AttemptFailure::ReplyLate(reply) => {
                let was_in_flight =
                    is_unreceived(reply) && !recording.is_lost_before(reply, retry.id);
                ("attempt: reply late", is_reply(reply) && was_in_flight)
            }
            AttemptFailure::Busy(_, reply) => {
                ("attempt: busy", is_within(reply) && verdict(reply, id) == Some(Verdict::Busy))
            }
            AttemptFailure::WentDown(server, ended) => {
                let went_down = is_within(ended) && recording.goes_down(server, ended);
                ("attempt: went down", is_unanswered && went_down && got_it(server, ended))
            }
            AttemptFailure::CutOff { server, at, since, .. } => {
                let reaches =
                    |peer| peer == server || !is_broken(recording.channel_at(at.id), peer, server);
                let is_alone = recording.before(server, at).lacks_majority(reaches);
                let is_earlier = since.is_none_or(|event| event.id < at.id);
                ("attempt: cut off", is_unanswered && is_alone && got_it(server, at) && is_earlier)
            }
            AttemptFailure::HandingOver { server, to, .. } => {
                let mut states = recording.states(server, sent, Some(retry));
                let hands_over = states.any(|state| state.transferee == Some(to));
                ("attempt: handover", is_unanswered && hands_over && got_it(server, retry))
            }
            AttemptFailure::ReadLost { server, loss } => {
                let (_, is_lost) = self.read_loss(id, server, loss);
                let was_lost = is_lost && loss.evidence().id < retry.id;
                ("attempt: read lost", is_unanswered && got_it(server, retry) && was_lost)
            }
            AttemptFailure::ReadWaiting { server, awaited } => {
                let state = recording.before(read::subject(server, awaited), retry);
                let waits = read::shows(state, id, awaited);
                ("attempt: read waiting", is_unanswered && got_it(server, retry) && waits)
            }
            AttemptFailure::Unknown => ("attempt: unknown", is_unanswered),
        }
    }
}

fn sender(event: &Event) -> Option<Endpoint> {
    event.kind.envelope().map(|envelope| envelope.from)
}

fn request_in(packet: &Packet) -> Option<RequestId> {
    match packet {
        Packet::Request(request) | Packet::Relay { request, .. } => Some(request.id),
        Packet::Raft(..) | Packet::Reply(..) => None,
    }
}

/// Returns the verdict, if this event sends a reply to the request.
fn verdict(event: &Event, id: RequestId) -> Option<Verdict> {
    let EventKind::Sent(Envelope { packet, .. }) = &event.kind else { return None };
    match &**packet {
        Packet::Reply(reply, _) if reply.id == id => Some(reply.verdict),
        _ => None,
    }
}

fn is_decisive_reply(event: &Event, id: RequestId) -> bool {
    verdict(event, id).is_some_and(|verdict| verdict != Verdict::Busy)
}
