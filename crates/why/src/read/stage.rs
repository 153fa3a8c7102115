//! Explains why a balance check is still pending at a server, from the servers' present states.
//!
//! A follower asks its leader for a read index. The leader, once it has committed a block of its
//! own term, has a round of heartbeats acknowledged by a majority and replies with its commit
//! index. The follower applies the blocks up to there and answers. Each of these stages has a
//! function here.

use super::delay;
use super::exchange::{Exchange, Step, Turn};
use super::visit::{NEVER, pending_read, receiver};
use crate::block::{self, being_mined};
use crate::context::{ExplainContext, is_leader};
use crate::facts::{HeldOutput, ReadFact, ServerFact};
use crate::reply::raft_message;
use crate::request_history::RequestHistory;
use crate::request_location::Location;
use crate::tracked_message::{MessageOutcome, TrackedMessage, between};
use crate::words::shares;
use crate::{Reason, Stage, leader, removal, slow_disk};
use raftbank_bank::base::{Endpoint, Index, ServerId, Set, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Server;
use raftbank_raft::{Message, ReadId, ReadIndex, ReadStage, Round};
use raftbank_sim::trace::{Envelope, Event, EventKind};
use raftbank_text::list_or_nobody;

/// Locates a balance check at a server that may still answer it. Of several such servers, the one
/// that got it last is the one that the client is waiting for.
pub(crate) fn location(history: &RequestHistory<'_>) -> Option<Location> {
    let context = &history.context;
    let readers = context.up().filter_map(|server| {
        let read = pending_read(server, history.id)?;
        Some((server, read, server.raft().read_stage(read)?))
    });
    let (server, read, stage) = readers
        .max_by_key(|(server, ..)| newest_arrival(history, server.id()).map(|event| event.id))?;
    let id = server.id();
    let location = match (removal::removal(context, id), stage) {
        (Some(removal), _) => Location::new(format!(
            "{id} has it, but was removed from the cluster and is not kept up to date."
        ))
        .because([removal]),
        (None, ReadStage::PassedOn(leader)) => passed_on(history, server, leader, read),
        (None, ReadStage::Confirmed(index)) => confirmed(context, server, index),
        (None, ReadStage::Waiting(_) | ReadStage::InRound(_)) => at_leader(context, server, stage),
    };
    Some(location.at(Stage::Reading(id)))
}

/// Describes a read that Raft has aborted. Its server remembers it until its next sync.
pub(crate) fn aborted(history: &RequestHistory<'_>) -> Option<Location> {
    let server = history.context.up().find(|server| {
        let read = pending_read(server, history.id);
        read.is_some_and(|read| server.raft().read_stage(read).is_none())
    })?;
    let id = server.id();
    let client = history.id.client;
    let loss = newest_arrival(history, id).and_then(|arrival| delay::loss(history, arrival));
    let reason = loss.unwrap_or_else(|| {
        Reason::new(format!("The role or the term of {id} changed before the read was confirmed."))
    });
    let text = format!("{id} will not answer it, and {client} will send it again.");
    Some(Location::new(text).because([reason]))
}

/// Whether a running follower or learner reaches a leader that can commit. Its reads need no other
/// server.
pub(crate) fn reaches_able_leader(context: &ExplainContext<'_>, id: ServerId) -> bool {
    let leader = context.server(id).and_then(|server| server.raft().leader());
    context.is_running(id)
        && leader.is_some_and(|leader| {
            leader != id
                && context.view.can_commit(leader)
                && context.unreachable(id, leader).is_none()
        })
}

/// Explains why a read-index message between a follower and its leader has not arrived.
pub(super) fn undelivered<'a>(
    context: &ExplainContext<'a>,
    tracked: &TrackedMessage<'a>,
    follower: ServerId,
    leader: ServerId,
) -> Option<Reason> {
    let name = if between(tracked.envelope, follower, leader) {
        format!("{follower}'s read-index request to {leader}")
    } else {
        format!("{leader}'s reply to {follower}")
    };
    context.not_arrived(tracked, &name)
}

fn newest_arrival<'a>(history: &RequestHistory<'a>, server: ServerId) -> Option<&'a Event> {
    history.events.iter().rev().copied().find(|event| receiver(event) == Some(server))
}

/// Explains a read whose follower is waiting for the leader's read index.
fn passed_on(
    history: &RequestHistory<'_>,
    server: &Server,
    leader: ServerId,
    read: ReadId,
) -> Location {
    let context = &history.context;
    let id = server.id();
    let raft = server.raft();
    let request = ReadIndex { term: raft.term(), id: read, incarnation: raft.incarnation() };
    let exchange = Exchange::of_request(context, id, request);
    // Finding no message proves something only if the trace reaches back to the submission.
    let is_recorded = context.is_complete() || history.submitted().is_some();

    // The request may not have left the follower yet.
    if is_recorded
        && exchange.newest_sent().is_none()
        && let Some(held) = unsent(context, id, HeldOutput::Request { leader, request })
    {
        let text = format!("{id} must ask {leader} for a read index, but waits for its own disk.");
        return Location::new(text).because([held]);
    }
    let location = Location::new(format!("{id} has asked {leader}, its leader, for a read index."));
    let apart = context.unreachable(id, leader);

    // A reply in flight has come further than any repeated request, so it is reported first.
    let reply = exchange.newest(Step::ReplySent).and_then(|sent| context.track(sent));
    if let Some(reply) = reply.filter(|reply| matches!(reply.outcome, MessageOutcome::OnItsWay(..)))
    {
        return location.because(undelivered(context, &reply, id, leader)).because(apart);
    }

    // The leader may be at work on it. It could instead hold a read with the same number from
    // before the follower's restart, so this request must have arrived there (`turn`).
    let leading = context
        .server(leader)
        .filter(|leading| is_leader(leading) && leading.raft().term() == request.term);
    let turn = exchange.turn(NEVER);
    let may_have_arrived = turn.is_some() || !is_recorded;
    if may_have_arrived && let Some(leading) = leading {
        if let Some(stage) = leading.raft().read_stage_of(id, read) {
            let inner = at_leader(context, leading, stage);
            let at_leader = Reason::new(inner.text).because(inner.reasons);
            return location.because(apart).because([at_leader]).with_remedies(inner.remedies);
        }
        if let Some(Turn { arrival, replied: None, .. }) = turn
            && let Some(held) =
                unsent(context, leader, HeldOutput::Reply { follower: id, request, arrival })
        {
            return location.because(apart).because([held]);
        }
    }

    // Otherwise a message is in flight or lost, or its receiver no longer leads.
    let newest = exchange.newest_sent().and_then(|sent| context.track(sent));
    let missing = newest.and_then(|tracked| undelivered(context, &tracked, id, leader));
    let deposed = (leading.is_none() && context.server(leader).is_some())
        .then(|| context.describe(ServerFact::NoLongerLeads { leader, term: request.term }));
    let again = if leading.is_some() { raft.rounds_without_read_index(read) } else { None };
    let again = again.map(|(counted, limit)| {
        Reason::new(format!(
            "{id} asks again after {limit} rounds of heartbeats without a reply, and has counted \
             {counted} so far."
        ))
    });
    location.because(missing).because(apart).because(deposed).because(again)
}

/// Says that output waits for a server's disk, if that server holds any back now. The caller has
/// checked that this output is due and was not sent.
fn unsent(
    context: &ExplainContext<'_>,
    server: ServerId,
    output: HeldOutput<'_>,
) -> Option<Reason> {
    let is_waiting = context.server(server)?.raft().is_persisting() && !context.has_lied(server);
    is_waiting.then(|| {
        let reason = context.describe(ReadFact::Unsent { server, output });
        reason.because(slow_disk::describe(context, server))
    })
}

/// Explains a read that has its read index.
fn confirmed(context: &ExplainContext<'_>, server: &Server, index: Index) -> Location {
    let id = server.id();
    let raft = server.raft();
    let held = unsent(context, id, HeldOutput::Answer);
    if raft.applied() >= index {
        let text = match held {
            Some(_) => format!("the read is confirmed, but {id} waits for its own disk."),
            None => format!("the read is confirmed, and {id} is about to answer."),
        };
        return Location::new(text).because(held);
    }
    let text =
        format!("the read is confirmed, and {id} must apply block {index} before it answers.");
    let behind = Reason::new(format!(
        "{id} has applied up to {}, and its commit index is {}.",
        raft.applied(),
        raft.commit()
    ));
    let location = Location::new(text).because([behind]).because(held);
    if raft.commit() >= index {
        return location;
    }
    location.explained_by(block::answer(context, id, index))
}

/// Explains a read that the leader has not confirmed yet. `Waiting(Some(round))` means that the
/// round of earlier reads must finish first.
fn at_leader(context: &ExplainContext<'_>, server: &Server, stage: ReadStage) -> Location {
    match stage {
        ReadStage::InRound(round) => in_round(context, server, round),
        _ if !has_own_commit(server) => before_own_commit(context, server),
        ReadStage::Waiting(Some(round)) => {
            let text = format!("{} confirms earlier reads first.", server.id());
            let inner = in_round(context, server, round);
            Location::new(text)
                .because([Reason::new(inner.text).because(inner.reasons)])
                .with_remedies(inner.remedies)
        }
        _ => Location::new(format!("{} begins a round of heartbeats for it.", server.id())),
    }
}

fn has_own_commit(server: &Server) -> bool {
    let raft = server.raft();
    raft.log().term_at(raft.commit()) == Some(raft.term())
}

/// Explains a read at a new leader, which does not know yet which blocks are committed.
fn before_own_commit(context: &ExplainContext<'_>, server: &Server) -> Location {
    let id = server.id();
    let raft = server.raft();
    let term = raft.term();
    let text =
        format!("{id} answers no read before a block of its own term {term} is committed (§8).");
    let own = raft.log().iter().find(|(_, block)| block.term() == term).map(|(_, block)| block);
    let location = Location::new(text);
    match own {
        Some(block) => location.explained_by(block::about(context, id, block)),
        None => location.because([being_mined(context, server)]),
    }
}

/// Explains a read that is waiting for a round of heartbeats to confirm the leader.
fn in_round(context: &ExplainContext<'_>, server: &Server, round: Round) -> Location {
    let id = server.id();
    let raft = server.raft();
    let term = raft.term();

    // The round's heartbeats may not have left the leader yet.
    if is_round_unsent(context, id, (term, round))
        && let Some(held) = unsent(context, id, HeldOutput::Heartbeats { term, round })
    {
        let text =
            format!("{id} must ask a majority whether it still leads, but waits for its own disk.");
        return Location::new(text).because([held]);
    }

    // Otherwise some voters have not acknowledged them.
    let members = raft.membership();
    let has_answered = |voter: &ServerId| {
        *voter == id || raft.progress(*voter).is_some_and(|one| one.acknowledged_round() >= round)
    };
    let voters = members.all().filter(|voter| members.is_voter(*voter));
    let (answered, silent): (Set<ServerId>, Set<ServerId>) = voters.partition(has_answered);
    let text =
        format!("{id} asks a majority whether it still leads: {}", shares(members, &answered));
    let silent_reasons = silent.iter().map(|voter| {
        context
            .unreachable(id, *voter)
            .unwrap_or_else(|| missing_heartbeat_reply(context, id, *voter, (term, round)))
    });
    let waiting = Reason::new(format!("No acknowledgement yet from {}.", list_or_nobody(&silent)));
    let mut location = Location::new(text).because([waiting.because(silent_reasons)]);
    if context.view.reach(id).is_some_and(|reach| !reach.is_quorum()) {
        location = location.with_remedies(leader::remedies(context, members, &Set::from([id])));
    }
    location
}

/// Whether the trace shows that a leader has sent no message of a round, or of a later one.
fn is_round_unsent(context: &ExplainContext<'_>, leader: ServerId, round: (Term, Round)) -> bool {
    let newest = context.events_newest_first().find_map(|event| match &event.kind {
        EventKind::Sent(envelope) if envelope.from == Endpoint::Server(leader) => {
            round_asked(raft_message(envelope)?)
        }
        _ => None,
    });
    newest.map_or(context.is_complete(), |newest| newest < round)
}

/// Explains why a voter has not acknowledged a round of heartbeats.
fn missing_heartbeat_reply(
    context: &ExplainContext<'_>,
    id: ServerId,
    voter: ServerId,
    (term, round): (Term, Round),
) -> Reason {
    // Each term counts its rounds from the start. Any later round of this term serves too.
    let counts = |(its_term, its_round): (Term, Round)| its_term == term && its_round >= round;
    let is_heartbeat = |envelope: &Envelope| {
        between(envelope, id, voter)
            && raft_message(envelope).and_then(round_asked).is_some_and(counts)
    };
    let Some(asked) = context.newest_message(is_heartbeat) else {
        return Reason::new(format!("The trace holds no heartbeat of this round to {voter}."));
    };
    let answer =
        context.newest_between(voter, id, |reply| round_acknowledged(reply).is_some_and(counts));

    // If the voter got a heartbeat and holds its reply back, later heartbeats change nothing.
    let arrival = context
        .newest(|kind| matches!(kind, EventKind::Arrived(envelope) if is_heartbeat(envelope)));
    if answer.is_none()
        && let Some(arrival) = arrival
        && context.server(voter).is_some_and(|server| server.raft().term() == term)
        && context.went_down_after(voter, arrival).is_none()
        && !context.was_refused(arrival)
        && let Some(held) =
            unsent(context, voter, HeldOutput::Acknowledgement { leader: id, term, round, arrival })
    {
        return held;
    }

    // Otherwise the newest heartbeat or its acknowledgement is in flight or lost.
    if let Some(missing) = context.not_arrived(&asked, &format!("{id}'s heartbeat to {voter}")) {
        return missing;
    }
    let answer = answer.and_then(|tracked| {
        context.not_arrived(&tracked, &format!("{voter}'s acknowledgement to {id}"))
    });
    let text = format!("The heartbeat reached {voter}; {id} has no acknowledgement of it yet.");
    answer.unwrap_or_else(|| Reason::new(text).citing([asked.sent]))
}

/// Returns the term and the round that a leader's message asks to be acknowledged.
fn round_asked(message: &Message<Block>) -> Option<(Term, Round)> {
    match message {
        Message::AppendEntries(append) => Some((append.term, append.round)),
        Message::InstallSnapshot(part) => Some((part.term, part.round)),
        _ => None,
    }
}

/// Returns the term and the round that a follower's message acknowledges.
fn round_acknowledged(message: &Message<Block>) -> Option<(Term, Round)> {
    match message {
        Message::AppendEntriesReply(reply) => Some((reply.term, reply.round)),
        Message::InstallSnapshotReply(reply) => Some((reply.term, reply.round)),
        _ => None,
    }
}
