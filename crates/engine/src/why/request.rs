//! Explains where a client's request is and why it is still pending, or how it was answered.

use super::block::{self, being_mined};
use super::facts::RequestFact;
use super::letter::{Fate, TrackedMessage};
use super::scene::{ExplainContext, is_leader};
use super::trail::{Trail, holds};
use super::words::{count, took};
use super::{
    Answer, Claim, Reason, Remedy, Stage, committed, handover, leader, lost_request, read,
};
use crate::bank::{Operation, RequestId, Seen, Verdict};
use crate::base::{Endpoint, Index, Rule, ServerId, Set};
use crate::chain::Block;
use crate::client::{self, RequestState, Status};
use crate::server::{Fact, Packet, Server};
use crate::sim::Flight;
use crate::trace::{EventKind, MessageId};

/// The maximum number of failed attempts that an answer lists.
const MISHAPS: usize = 3;

/// Explains what a request waits for, or how it was answered.
pub fn answer(scene: &ExplainContext<'_>, id: RequestId) -> Answer {
    let Some(client) = scene.world.client(id.client) else {
        return Answer::nothing(format!("There is no client {} in this bank.", id.client));
    };
    let requests = client.requests();
    let Some(state) = requests.iter().find(|state| state.request.id == id) else {
        return unknown(id, &requests);
    };
    let trail = Trail::of(scene, id);
    let mut answer = match &state.status {
        Status::Done { verdict, at } => {
            let after = took(at.since(state.submitted_at));
            answered(scene, &trail, state, verdict, &after)
        }
        Status::Pending => {
            let place = match state.request.operation {
                Operation::Transfer { .. } => transfer(scene, &trail, id),
                Operation::Balance => balance(scene, &trail, id),
            };
            waits(scene, &trail, state, place)
        }
    };
    answer.path = trail.legs(&state.request.operation);
    if trail.submitted().is_none() {
        return answer.lacking("How it began", scene.trace);
    }
    answer
}

/// Returns the state of a request, if its client still remembers it.
pub fn state<'a>(scene: &ExplainContext<'a>, id: RequestId) -> Option<&'a RequestState> {
    scene.world.client(id.client)?.requests().into_iter().find(|state| state.request.id == id)
}

fn unknown(id: RequestId, requests: &[&RequestState]) -> Answer {
    let client = id.client;
    let headline = match (requests.first(), requests.last()) {
        (Some(first), Some(last)) => format!(
            "Nothing is kept of {id}: {client}'s requests go from #{} to #{}.",
            first.request.id.seq, last.request.id.seq
        ),
        _ => format!("{client} has not asked for anything yet."),
    };
    Answer::nothing(headline)
}

/// The location of a pending request: its stage, the end of the headline, reasons and remedies.
pub struct Place {
    pub stage: Stage,
    pub text: String,
    pub reasons: Vec<Reason>,
    pub remedies: Vec<Remedy>,
}

impl Place {
    pub fn new(text: impl Into<String>) -> Self {
        let stage = Stage::default();
        Self { stage, text: text.into(), reasons: Vec::new(), remedies: Vec::new() }
    }

    fn at(self, stage: Stage) -> Self {
        Self { stage, ..self }
    }

    pub fn because(mut self, reasons: impl IntoIterator<Item = Reason>) -> Self {
        self.reasons.extend(reasons);
        self
    }

    pub fn try_this(mut self, remedies: impl IntoIterator<Item = Remedy>) -> Self {
        self.remedies.extend(remedies);
        self
    }
}

fn waits(
    scene: &ExplainContext<'_>,
    trail: &Trail<'_>,
    state: &RequestState,
    place: Place,
) -> Answer {
    let id = state.request.id;
    let stuck = stuck(scene, trail, place.stage);
    let headline = match &stuck {
        &Some((server, _)) => {
            let (has_it, is_paused) = (place.stage != Stage::Nowhere, scene.is_paused(server));
            scene.state(RequestFact::Stuck { id, server, has_it, is_paused }).text
        }
        None => format!("{id} waits: {}", place.text),
    };
    let stuck_at = stuck.as_ref().map(|(at, _)| *at);
    // The cause of being stuck comes first, and so do its remedies.
    let cause = stuck.map(|(_, cause)| cause).filter(|cause| !tells(&place.reasons, &cause.text));
    let handover = handover::failed(scene).map(|(_, reason)| reason);
    let handover =
        handover.filter(|it| place.stage != Stage::Decided && !tells(&place.reasons, &it.text));
    let members = scene.members();
    let way_out = stuck_at.map(|at| leader::remedies(scene, &members, &Set::from([at])));
    let client = scene.world.client(id.client);
    let resend = client.and_then(|client| client.resend_at(id.seq)).map(|at| {
        let left = took(at.since(scene.now()));
        let tries = match state.attempts {
            1 => "once".to_owned(),
            2 => "twice".to_owned(),
            more => format!("{more} times"),
        };
        Reason::new(format!(
            "{} has sent it {tries}, and sends it again in {left} if no answer comes.",
            id.client
        ))
    });
    let busy =
        trail.newest(None, |what| matches!(what, EventKind::Client(_, client::Event::Busy { .. })));
    let busy = busy.and_then(|heard| match heard.what {
        EventKind::Client(_, client::Event::Busy { from: server, .. }) => {
            Some(scene.state(RequestFact::Busy { id, server, heard }))
        }
        _ => None,
    });
    Answer::new(headline, Claim::Waits { request: id, stage: place.stage, stuck_at })
        .because(cause)
        .because(place.reasons)
        .because(handover)
        .because(busy)
        .because(trail.mishaps(MISHAPS))
        .because(resend)
        .try_this(way_out.into_iter().flatten())
        .try_this(place.remedies)
}

/// Returns the server that holds or last held the request and cannot reach a majority, with the
/// reason.
fn stuck(
    scene: &ExplainContext<'_>,
    trail: &Trail<'_>,
    stage: Stage,
) -> Option<(ServerId, Reason)> {
    let holders = match stage {
        Stage::Held(at)
        | Stage::InLine(at)
        | Stage::Mining(at, _)
        | Stage::InLog(at, _)
        | Stage::Reading(at) => vec![at],
        Stage::Nowhere => trail.newest_holders(),
        Stage::OnItsWay(_) | Stage::SentAway(_) | Stage::Decided => Vec::new(),
    };
    holders.into_iter().find_map(|at| Some((at, leader::hardly_leads(scene, scene.server(at)?)?)))
}

/// Whether a tree of reasons already contains this sentence.
fn tells(reasons: &[Reason], text: &str) -> bool {
    reasons.iter().any(|reason| reason.text == text || tells(&reason.because, text))
}

fn answered(
    scene: &ExplainContext<'_>,
    trail: &Trail<'_>,
    state: &RequestState,
    verdict: &Verdict,
    after: &str,
) -> Answer {
    let id = state.request.id;
    let headline = format!("{id} was answered after {after}: {verdict}.");
    let answer = Answer::new(headline, Claim::Answered { request: id });
    let reason = match verdict {
        Verdict::Committed { height } => committed_at(scene, *height),
        Verdict::Refused { .. } if !scene.is_on(Rule::ReceiptsInLog) => None,
        Verdict::Balance { .. } if !scene.is_on(Rule::ReadConfirmation) => None,
        Verdict::Refused { height, .. } => Some(
            Reason::new(format!(
                "Its place in block {height} decided: there the money was not there."
            ))
            .because(committed_at(scene, *height)),
        ),
        Verdict::Balance { .. } => Some(Reason::new(
            "Before it was read, a majority confirmed who leads (dissertation §6.4).",
        )),
        Verdict::Invalid { .. } => {
            Some(Reason::new("It could never be valid, so the first server refused it at once."))
        }
        Verdict::Stale { .. } => Some(Reason::new(
            "The bank has seen this number before, answered since or for another request: what the \
             client kept is older.",
        )),
        Verdict::Busy => None,
    };
    let accepted = trail.answered().and_then(|event| scene.sending(scene.cause(event)?));
    let by = accepted.and_then(|sent| {
        Some(scene.state(RequestFact::Answered { id, server: sent.what.passage()?.from, sent }))
    });
    answer.because(reason).because(by).because(trail.mishaps(MISHAPS))
}

/// Explains how the block at an index was committed.
fn committed_at(scene: &ExplainContext<'_>, height: Index) -> Option<Reason> {
    let knows = scene
        .up()
        .find(|server| server.raft().commit() >= height && server.block_at(height).is_some())?;
    let inner = committed::answer(scene, knows.id(), knows.block_at(height)?);
    Some(Reason::new(inner.headline).because(inner.reasons))
}

/// Locates a pending transfer at the furthest stage that it has reached.
fn transfer(scene: &ExplainContext<'_>, trail: &Trail<'_>, id: RequestId) -> Place {
    if let Some(height) = executed(scene, trail, id) {
        let place = missing_reply(scene, trail, Some(height))
            .unwrap_or_else(|| no_reply(scene, trail, height));
        return place.because(committed_at(scene, height));
    }
    let logged = in_a_log(scene, trail, id);
    // A copy in a log other than the leader's is left over from an earlier attempt.
    let leads = |holder: ServerId| scene.leader().is_some_and(|it| it.id() == holder);
    if let Some((holder, block)) = logged.filter(|(holder, _)| leads(*holder)) {
        return in_block(scene, holder, block);
    }
    let miner = scene.up().find(|server| {
        let body = server.mining().map(|mining| mining.candidate().body());
        body.is_some_and(|body| body.transactions.iter().any(|one| one.id == id))
    });
    if let Some(server) = miner {
        let height = server.mining().map_or(Index::ZERO, |mining| mining.height());
        let text = format!("{} is mining block {height} with it.", server.id());
        let hardly = leader::hardly_leads(scene, server);
        let reasons = [being_mined(scene, server)].into_iter().chain(hardly);
        return Place::new(text).at(Stage::Mining(server.id(), height)).because(reasons);
    }
    in_a_queue(scene, trail, id)
        .or_else(|| reply_under_way(scene, trail))
        .or_else(|| under_way(scene, id, "transfer"))
        .or_else(|| logged.map(|(holder, block)| in_block(scene, holder, block)))
        .or_else(|| missing_reply(scene, trail, None))
        .or_else(|| sent_away(scene, trail, id))
        .unwrap_or_else(|| lost_request::transfer(scene, trail))
}

/// Describes a transfer in an uncommitted block.
fn in_block(scene: &ExplainContext<'_>, holder: ServerId, block: &Block) -> Place {
    let inner = block::about(scene, holder, block);
    let status = match inner.claim {
        Claim::Committed { .. } => "is not applied yet".to_owned(),
        _ => block::is_uncommitted(scene, block),
    };
    let text = format!("it stands in block {} of {holder}, which {status}.", block.height());
    Place::new(text)
        .at(Stage::InLog(holder, block.height()))
        .because([Reason::new(inner.headline).because(inner.reasons)])
        .try_this(inner.remedies)
}

/// Returns the index of the committed block that decided the request.
fn executed(scene: &ExplainContext<'_>, trail: &Trail<'_>, id: RequestId) -> Option<Index> {
    let known = scene.up().find_map(|server| match server.committed_ledger().seen(id) {
        Seen::Recorded { height, .. } => Some(height),
        Seen::Fresh | Seen::Forgotten { .. } => None,
    });
    known.or_else(|| trail.applied().map(|(_, block)| block.height()))
}

/// Finds an unapplied block with the transfer, preferring the logs of the leader and of the block's
/// miner.
fn in_a_log<'a>(
    scene: &ExplainContext<'a>,
    trail: &Trail<'_>,
    id: RequestId,
) -> Option<(ServerId, &'a Block)> {
    let miner = trail.mined().and_then(|(_, miner, _)| scene.server(miner));
    let likely = scene.leader().into_iter().chain(miner);
    likely.chain(scene.up()).find_map(|server| {
        let log = server.raft().log().between(server.applied(), server.raft().last_index());
        let block = log.iter().rev().find(|block| holds(block, id))?;
        Some((server.id(), block))
    })
}

/// Locates a request in a server's queue.
fn in_a_queue(scene: &ExplainContext<'_>, trail: &Trail<'_>, id: RequestId) -> Option<Place> {
    let position = |server: &Server| server.mempool().iter().position(|one| one.id == id);
    let leader = scene.leader();
    let (server, ahead) = leader
        .into_iter()
        .chain(scene.up())
        .find_map(|server| Some((server, position(server)?)))?;
    let who = server.id();
    let taken = trail.newest(
        None,
        |what| matches!(what, EventKind::Server(it, Fact::Queued(_) | Fact::Held(_)) if *it == who),
    );
    let queued = scene.state(RequestFact::Queued {
        id,
        server: who,
        is_leader: is_leader(server),
        since: taken,
    });
    if !is_leader(server) {
        let text = format!("{who} holds it until it knows a leader.");
        let why = super::server::answer(scene, who);
        return Some(
            Place::new(text)
                .at(Stage::Held(who))
                .because([queued, Reason::new(why.headline).because(why.reasons)])
                .try_this(why.remedies),
        );
    }
    let text = match (handover::stalled(scene, server), ahead) {
        (Some(clause), _) => format!("it is in the queue of {who}, and {who} {clause}."),
        (None, 0) => format!("it is the first in the queue of {who}."),
        (None, number) => {
            format!("it is in the queue of {who}, behind {}.", count(number, "other"))
        }
    };
    let now = match server.mining() {
        Some(_) => Some(being_mined(scene, server)),
        None => handover::under_way(scene, server),
    };
    let ahead = (server.raft().last_index() > server.raft().commit()).then(|| {
        let next = server.raft().commit().next();
        let block = server.block_at(next)?;
        let inner = block::about(scene, who, block);
        Some(Reason::new(inner.headline).because(inner.reasons))
    });
    let reasons = [queued].into_iter().chain(now).chain(ahead.flatten());
    Some(Place::new(text).at(Stage::InLine(who)).because(reasons))
}

/// Locates a request in a message in flight.
fn under_way(scene: &ExplainContext<'_>, id: RequestId, what: &str) -> Option<Place> {
    let carries = |flight: &Flight| match &*flight.packet {
        Packet::Relay { request, .. } | Packet::Request(request) => request.id == id,
        Packet::Raft(..) | Packet::Reply(..) => false,
    };
    let flights = scene.world.in_flight().filter(|(_, flight)| carries(flight));
    // A relayed copy has got further than the client's own.
    let is_relay = |flight: &Flight| matches!(&*flight.packet, Packet::Relay { .. });
    let (message, flight) = flights.max_by_key(|(_, flight)| is_relay(flight))?;
    let (from, to) = (flight.from, flight.to);
    let text = if scene.is_buffered(to, flight.arrives_at) {
        format!("it waits at {to}, which is paused.")
    } else if is_relay(flight) {
        format!("{from} has passed it on to {to}.")
    } else {
        format!("it is on its way to {to}.")
    };
    let halted = match to {
        Endpoint::Server(server) => scene.halted(server),
        Endpoint::Client(_) => None,
    };
    let sent = sending(scene, message);
    let letter =
        sent.and_then(|letter| scene.not_arrived(&letter, &format!("{from}'s {what} to {to}")));
    let stage = match to {
        Endpoint::Server(server) => Stage::OnItsWay(server),
        Endpoint::Client(_) => Stage::Decided,
    };
    Some(Place::new(text).at(stage).because(letter).because(halted))
}

fn sending<'a>(scene: &ExplainContext<'a>, message: MessageId) -> Option<TrackedMessage<'a>> {
    let event = scene.newest(|what| match what {
        EventKind::Sent(passage) | EventKind::Duplicated(passage) => passage.message == message,
        _ => false,
    })?;
    match &event.what {
        EventKind::Sent(_) => scene.letter(event),
        _ => scene.letter(scene.sending(event)?),
    }
}

/// Explains a committed transfer to which the trace holds no reply.
fn no_reply(scene: &ExplainContext<'_>, trail: &Trail<'_>, height: Index) -> Place {
    let is_certain = trail.submitted().is_some();
    let text = scene.state(RequestFact::NoReply { id: trail.id, height, is_certain }).text;
    let rule = "Only a server that leads when it applies the block answers by itself. A leader that gets \
                the request again answers at once.";
    Place::new(text).at(Stage::Decided).because([Reason::new(rule)])
}

/// Describes a request whose latest reply was "busy".
fn sent_away(scene: &ExplainContext<'_>, trail: &Trail<'_>, id: RequestId) -> Option<Place> {
    let reply = trail.replies().next().filter(is_busy)?;
    let (from, client) = (reply.passage.from, id.client);
    if trail.attempts().next().is_some_and(|again| again.sent.id > reply.sent.id) {
        return None;
    }
    let text = match reply.fate {
        Fate::Arrived(_) => {
            format!("{from} had no room for it, and {client} waits before asking again.")
        }
        _ => format!("{from} had no room for it."),
    };
    let stage = match from {
        Endpoint::Server(server) => Stage::SentAway(server),
        Endpoint::Client(_) => Stage::Nowhere,
    };
    Some(Place::new(text).at(stage).because(missing(scene, &reply)))
}

pub fn is_busy(reply: &TrackedMessage<'_>) -> bool {
    matches!(&*reply.passage.packet, Packet::Reply(reply, _) if reply.verdict == Verdict::Busy)
}

/// Locates a pending balance check.
fn balance(scene: &ExplainContext<'_>, trail: &Trail<'_>, id: RequestId) -> Place {
    let reader = scene.up().find_map(|server| {
        let (read, _) = server.waiting_reads().find(|(_, request)| *request == id)?;
        Some((server, read))
    });
    if let Some((server, read)) = reader {
        return read::place(scene, server, read).at(Stage::Reading(server.id()));
    }
    in_a_queue(scene, trail, id)
        .or_else(|| reply_under_way(scene, trail))
        .or_else(|| under_way(scene, id, "balance check"))
        .or_else(|| missing_reply(scene, trail, None))
        .or_else(|| sent_away(scene, trail, id))
        .unwrap_or_else(|| lost_request::balance_check(scene, trail))
}

/// Finds a reply, other than "busy", that is still in flight.
fn reply_in_flight<'a>(trail: &Trail<'a>) -> Option<TrackedMessage<'a>> {
    trail.replies().find(|reply| !is_busy(reply) && matches!(reply.fate, Fate::OnItsWay(..)))
}

/// Explains a request whose reply is in flight or was lost. `height` is set for a committed
/// transfer.
fn missing_reply(
    scene: &ExplainContext<'_>,
    trail: &Trail<'_>,
    height: Option<Index>,
) -> Option<Place> {
    let is_dropped = |reply: &TrackedMessage<'_>| matches!(reply.fate, Fate::Dropped(..));
    let lost = || trail.replies().find(|reply| !is_busy(reply) && is_dropped(reply));
    let reply = reply_in_flight(trail).or_else(lost)?;
    let fact = RequestFact::ReplyMissing {
        id: trail.id,
        height,
        sent: reply.sent,
        is_lost: is_dropped(&reply),
    };
    Some(Place::new(scene.state(fact).text).at(Stage::Decided).because(missing(scene, &reply)))
}

fn reply_under_way(scene: &ExplainContext<'_>, trail: &Trail<'_>) -> Option<Place> {
    reply_in_flight(trail).and_then(|_| missing_reply(scene, trail, None))
}

/// Explains why a reply has not arrived.
fn missing(scene: &ExplainContext<'_>, reply: &TrackedMessage<'_>) -> Option<Reason> {
    let (from, to) = (reply.passage.from, reply.passage.to);
    scene.not_arrived(reply, &format!("{from}'s reply to {to}"))
}
