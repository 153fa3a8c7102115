//! Finds where a pending request is, and explains what it waits for there.
//!
//! A transfer travels from the client to a leader's queue, into a block that is mined and
//! committed, and back as a reply. Retries can leave copies at several of these places, so the
//! search starts at the end and reports the copy that has come furthest, as a [`Location`]. A
//! balance check enters no block, and [`read`] explains its time at a server.

use super::block::{self, being_mined};
use super::context::{ExplainContext, is_leader};
use super::facts::{Execution, RequestFact};
use super::request::{committed_at, refused_at};
use super::request_history::{RequestHistory, carries, mining_height, outcome_in, takes};
use super::reused_number::{self, holds_request};
use super::tracked_message::{MessageOutcome, TrackedMessage};
use super::{Answer, Claim, Reason, Remedy, Stage, handover, leader, lost_request, read, refusal};
use raftbank_bank::bank::{Outcome, Seen, Verdict};
use raftbank_bank::base::{Endpoint, MessageId, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::server::{Packet, Server};
use raftbank_sim::sim::Flight;
use raftbank_sim::trace::EventKind;
use raftbank_text::count;

/// The location of a pending request: its stage, the end of the headline, reasons and remedies.
pub(crate) struct Location {
    pub stage: Stage,
    pub text: String,
    pub reasons: Vec<Reason>,
    pub remedies: Vec<Remedy>,
}

impl Location {
    pub(crate) fn new(text: impl Into<String>) -> Self {
        let stage = Stage::default();
        Self { stage, text: text.into(), reasons: Vec::new(), remedies: Vec::new() }
    }

    pub(crate) fn at(self, stage: Stage) -> Self {
        Self { stage, ..self }
    }

    pub(crate) fn because(mut self, reasons: impl IntoIterator<Item = Reason>) -> Self {
        self.reasons.extend(reasons);
        self
    }

    pub(crate) fn with_remedies(mut self, remedies: impl IntoIterator<Item = Remedy>) -> Self {
        self.remedies.extend(remedies);
        self
    }

    /// Adds the answer to a related question as one reason, and adopts its remedies.
    pub(crate) fn explained_by(self, Answer { headline, reasons, remedies, .. }: Answer) -> Self {
        self.because([Reason::new(headline).because(reasons)]).with_remedies(remedies)
    }
}

/// Locates a pending transfer at the furthest stage that it has reached.
pub(crate) fn transfer(history: &RequestHistory<'_>) -> Location {
    let context = &history.context;
    if let Some(location) = reused_number::location(history) {
        return location;
    }

    // Once its block is committed, only the reply is missing.
    if let Some(execution) = executed(history) {
        let location =
            missing_reply(history, Some(execution)).unwrap_or_else(|| no_reply(history, execution));
        return location.because(match execution.outcome {
            Outcome::Applied => committed_at(context, execution.height),
            Outcome::Refused(refusal) => Some(refused_at(context, execution.height, refusal)),
        });
    }
    let logged = in_a_log(history);
    // Before that, it is in the leader's log. A copy in another log is left over from an earlier
    // attempt.
    let leads = |holder: ServerId| context.leader().is_some_and(|leader| leader.id() == holder);
    if let Some((holder, block)) = logged.filter(|(holder, _)| leads(*holder)) {
        return in_block(history, holder, block);
    }

    // Before that, it is in a block that is being mined.
    let miner = context.up().find_map(|server| Some((server, mining_height(server, history.id)?)));
    if let Some((server, height)) = miner {
        let text = format!("{} is mining block {height} with it.", server.id());
        let no_quorum = leader::lacks_quorum(context, server);
        let reasons = [being_mined(context, server)].into_iter().chain(no_quorum);
        return Location::new(text).at(Stage::Mining(server.id(), height)).because(reasons);
    }

    // Before that, it is in a queue or in flight. Leftover copies and losses come last.
    in_a_queue(history)
        .or_else(|| reply_under_way(history))
        .or_else(|| under_way(history, "transfer"))
        .or_else(|| logged.map(|(holder, block)| in_block(history, holder, block)))
        .or_else(|| in_a_message(history))
        .or_else(|| missing_reply(history, None))
        .or_else(|| rejected_as_busy(history))
        .unwrap_or_else(|| lost_request::transfer(context, history))
}

/// Locates a transfer whose block no running server has yet, because its leader went down.
fn in_a_message(history: &RequestHistory<'_>) -> Option<Location> {
    let (sender, block) = history.block_in_flight()?;
    let text = format!("it is in block {}, which is on its way from {sender}.", block.height());
    Some(Location::new(text).at(Stage::InLog(sender, block.height())))
}

/// Describes a transfer in an uncommitted block.
fn in_block(history: &RequestHistory<'_>, holder: ServerId, block: &Block) -> Location {
    let context = &history.context;
    let inner = block::about(context, holder, block);
    let status = match inner.claim {
        Claim::Committed { .. } => "is not applied yet".to_owned(),
        _ => block::commit_status(context, block),
    };
    let text = format!("it is in block {} of {holder}, which {status}.", block.height());
    Location::new(text)
        .at(Stage::InLog(holder, block.height()))
        .because(refusal::recorded(block, history.id))
        .explained_by(inner)
}

/// Returns the committed block that decided the request, with its outcome.
fn executed(history: &RequestHistory<'_>) -> Option<Execution> {
    let id = history.id;
    let known = history.context.up().find_map(|server| match server.committed_ledger().seen(id) {
        Seen::Recorded { height, outcome } => Some(Execution { height, outcome }),
        Seen::Fresh | Seen::Forgotten { .. } => None,
    });
    known.or_else(|| {
        let (_, block) = history.applied()?;
        Some(Execution { height: block.height(), outcome: outcome_in(block, id)? })
    })
}

/// Finds an unapplied block with the transfer, preferring the logs of the leader and of the block's
/// miner.
fn in_a_log<'a>(history: &RequestHistory<'a>) -> Option<(ServerId, &'a Block)> {
    let context = &history.context;
    let miner = history.mined().and_then(|(_, miner, _)| context.server(miner));
    let likely = context.leader().into_iter().chain(miner);
    likely.chain(context.up()).find_map(|server| {
        let log = server.raft().log().between(server.applied(), server.raft().last_index());
        let block =
            log.iter().rev().find(|block| holds_request(context.world, block, history.id))?;
        Some((server.id(), block))
    })
}

/// Locates a request in a server's queue.
fn in_a_queue(history: &RequestHistory<'_>) -> Option<Location> {
    let context = &history.context;
    let id = history.id;
    let position = |server: &Server| server.mempool().iter().position(|queued| queued.id == id);
    let mut leader_first = context.leader().into_iter().chain(context.up());
    let (server, ahead) = leader_first.find_map(|server| Some((server, position(server)?)))?;
    let who = server.id();
    let since = history.newest(None, |kind| takes(kind, Some(who)));
    let fact = RequestFact::Queued { id, server: who, is_leader: is_leader(server), since };
    let queued = context.describe(fact);
    if !is_leader(server) {
        let text = format!("{who} holds it until it knows a leader.");
        let location = Location::new(text).at(Stage::Held(who)).because([queued]);
        return Some(location.explained_by(super::server::answer(context, who)));
    }

    // In a leader's queue, it waits for the block that is being mined or for a transfer of
    // leadership. The oldest uncommitted block is explained too.
    let text = match (handover::stalled(context, server), ahead) {
        (Some(clause), _) => format!("it is in the queue of {who}, and {who} {clause}."),
        (None, 0) => format!("it is the first in the queue of {who}."),
        (None, number) => {
            format!("it is in the queue of {who}, behind {}.", count(number, "other"))
        }
    };
    let now = match server.mining() {
        Some(_) => Some(being_mined(context, server)),
        None => handover::under_way(context, server),
    };
    let ahead = (server.raft().last_index() > server.raft().commit()).then(|| {
        let next = server.raft().commit().next();
        let block = server.block_at(next)?;
        Some(block::about(context, who, block).into_reason())
    });
    let reasons = [queued].into_iter().chain(now).chain(ahead.flatten());
    Some(Location::new(text).at(Stage::InLine(who)).because(reasons))
}

/// Locates a request in a message in flight.
fn under_way(history: &RequestHistory<'_>, noun: &str) -> Option<Location> {
    let context = &history.context;
    let flights =
        context.world.in_flight().filter(|(_, flight)| carries(&flight.packet, history.id));
    // A relayed copy has got further than the client's own.
    let is_relay = |flight: &Flight| matches!(&*flight.packet, Packet::Relay { .. });
    let (message, flight) = flights.max_by_key(|(_, flight)| is_relay(flight))?;
    let (from, to) = (flight.from, flight.to);
    let text = if context.is_buffered(to, flight.arrives_at) {
        format!("it waits at {to}, which is paused.")
    } else if is_relay(flight) {
        format!("{from} has forwarded it to {to}.")
    } else {
        format!("it is on its way to {to}.")
    };
    let (stage, halted) = match to {
        Endpoint::Server(server) => (Stage::OnItsWay(server), context.not_running(server)),
        Endpoint::Client(_) => (Stage::Decided, None),
    };
    let sent = sending(context, message);
    let tracked =
        sent.and_then(|tracked| context.not_arrived(&tracked, &format!("{from}'s {noun} to {to}")));
    Some(Location::new(text).at(stage).because(tracked).because(halted))
}

/// Tracks a message by its id. For a duplicate, it tracks the original.
fn sending<'a>(context: &ExplainContext<'a>, message: MessageId) -> Option<TrackedMessage<'a>> {
    let event = context.newest(|kind| match kind {
        EventKind::Sent(envelope) | EventKind::Duplicated(envelope) => envelope.message == message,
        _ => false,
    })?;
    match &event.kind {
        EventKind::Sent(_) => context.track(event),
        _ => context.track(context.send_event(event)?),
    }
}

/// Explains a decided transfer to which the trace holds no reply.
fn no_reply(history: &RequestHistory<'_>, execution: Execution) -> Location {
    // Finding no reply proves that none was sent only if the trace reaches back to the submission.
    let is_certain = history.submitted().is_some();
    let fact = RequestFact::NoReply { id: history.id, execution, is_certain };
    let text = history.context.describe(fact).text;
    let rule = "Only a server that leads when it applies the block answers by itself. A leader \
                that gets the request again answers at once.";
    Location::new(text).at(Stage::Decided).because([Reason::new(rule)])
}

/// Describes a request whose latest reply was "busy".
fn rejected_as_busy(history: &RequestHistory<'_>) -> Option<Location> {
    let reply = history.replies().next().filter(is_busy)?;
    let from = reply.envelope.from;
    let client = history.id.client;
    if history.attempts().next().is_some_and(|again| again.sent.id > reply.sent.id) {
        return None;
    }
    let text = match reply.outcome {
        MessageOutcome::Arrived(_) => {
            format!("{from} had no room for it, and {client} waits before asking again.")
        }
        _ => format!("{from} had no room for it."),
    };
    let stage = match from {
        Endpoint::Server(server) => Stage::SentAway(server),
        Endpoint::Client(_) => Stage::Nowhere,
    };
    Some(Location::new(text).at(stage).because(missing(&history.context, &reply)))
}

pub(crate) fn is_busy(reply: &TrackedMessage<'_>) -> bool {
    matches!(&*reply.envelope.packet, Packet::Reply(reply, _) if reply.verdict == Verdict::Busy)
}

/// Locates a pending balance check.
pub(crate) fn balance(history: &RequestHistory<'_>) -> Location {
    // A reply in flight ends the wait, whatever became of the other attempts.
    reply_under_way(history)
        .or_else(|| read::location(history))
        .or_else(|| in_a_queue(history))
        .or_else(|| under_way(history, "balance check"))
        .or_else(|| missing_reply(history, None))
        .or_else(|| rejected_as_busy(history))
        .or_else(|| read::aborted(history))
        .unwrap_or_else(|| lost_request::balance_check(&history.context, history))
        .because(read::relay(history))
}

/// Finds a reply, other than "busy", that is still in flight.
fn reply_in_flight<'a>(history: &RequestHistory<'a>) -> Option<TrackedMessage<'a>> {
    history
        .replies()
        .find(|reply| !is_busy(reply) && matches!(reply.outcome, MessageOutcome::OnItsWay(..)))
}

/// Explains a request whose reply is in flight or was lost. `execution` is set for a transfer
/// in a committed block.
fn missing_reply(history: &RequestHistory<'_>, execution: Option<Execution>) -> Option<Location> {
    let is_dropped =
        |reply: &TrackedMessage<'_>| matches!(reply.outcome, MessageOutcome::Dropped(..));
    let lost = || history.replies().find(|reply| !is_busy(reply) && is_dropped(reply));
    let reply = reply_in_flight(history).or_else(lost)?;
    let is_lost = is_dropped(&reply);
    let fact = RequestFact::ReplyMissing { id: history.id, execution, sent: reply.sent, is_lost };
    let text = history.context.describe(fact).text;
    Some(Location::new(text).at(Stage::Decided).because(missing(&history.context, &reply)))
}

fn reply_under_way(history: &RequestHistory<'_>) -> Option<Location> {
    reply_in_flight(history).and_then(|_| missing_reply(history, None))
}

/// Explains why a reply has not arrived.
fn missing(context: &ExplainContext<'_>, reply: &TrackedMessage<'_>) -> Option<Reason> {
    let (from, to) = (reply.envelope.from, reply.envelope.to);
    context.not_arrived(reply, &format!("{from}'s reply to {to}"))
}
