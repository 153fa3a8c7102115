//! Explains why a balance check (a ReadIndex read) is still pending at a server.

use super::block::{self, being_mined};
use super::context::{ExplainContext, is_leader};
use super::request::Location;
use super::tracked_message::{TrackedMessage, between};
use super::words::shares;
use super::{Reason, leader, removal};
use crate::base::{Index, ServerId, Set};
use crate::raft::{Message, ReadId, ReadStage, Round};
use raftbank_bank::server::{Packet, Server};
use raftbank_text::list_or_nobody;

/// Describes the state of a read that a server has accepted.
pub fn location(context: &ExplainContext<'_>, server: &Server, read: ReadId) -> Location {
    let id = server.id();
    if let Some(removal) = removal::removal(context, id) {
        let text =
            format!("{id} has it, but was removed from the cluster and is not kept up to date.");
        return Location::new(text).because([removal]);
    }
    match server.raft().read_stage(read) {
        Some(ReadStage::PassedOn(leader)) => passed_on(context, server, leader, read),
        Some(ReadStage::Confirmed(index)) => confirmed(server, index),
        Some(stage @ (ReadStage::Waiting(_) | ReadStage::InRound(_))) => {
            at_leader(context, server, stage)
        }
        None => Location::new(format!("{id} has confirmed the read and is about to answer."))
            .because(context.not_running(id)),
    }
}

/// Explains a read whose follower is waiting for the leader's read index.
fn passed_on(
    context: &ExplainContext<'_>,
    server: &Server,
    leader: ServerId,
    read: ReadId,
) -> Location {
    let id = server.id();
    let text = format!("{id} has asked {leader}, its leader, for a read index.");
    let location = Location::new(text);
    let leading = context.server(leader).filter(|server| is_leader(server));
    let stage = leading.and_then(|server| Some((server, server.raft().read_stage_of(id, read)?)));
    if let Some((server, stage)) = stage {
        let inner = at_leader(context, server, stage);
        let at_leader = Reason::new(inner.text).because(inner.reasons);
        return location.because([at_leader]).with_remedies(inner.remedies);
    }
    let reply = newest(
        context,
        leader,
        id,
        |message| matches!(message, Message::ReadIndexReply(reply) if reply.id == read),
    );
    let question = newest(
        context,
        id,
        leader,
        |message| matches!(message, Message::ReadIndex(question) if question.id == read),
    );
    let newest_is_reply = match (&reply, &question) {
        (Some(reply), Some(question)) => reply.sent.id > question.sent.id,
        (Some(_), None) => true,
        _ => false,
    };
    let missing = if newest_is_reply {
        reply
            .and_then(|tracked| context.not_arrived(&tracked, &format!("{leader}'s reply to {id}")))
    } else {
        question.and_then(|tracked| {
            context.not_arrived(&tracked, &format!("{id}'s read-index request to {leader}"))
        })
    };
    let apart = context.unreachable(id, leader);
    let again = Reason::new(format!(
        "{id} asks again after two more rounds of heartbeats without a reply."
    ));
    location.because(missing).because(apart).because([again])
}

fn newest<'a>(
    context: &ExplainContext<'a>,
    from: ServerId,
    to: ServerId,
    is_match: impl Fn(&Message<crate::chain::Block>) -> bool,
) -> Option<TrackedMessage<'a>> {
    context.newest_message(|envelope| {
        between(envelope, from, to)
            && matches!(&*envelope.packet, Packet::Raft(message, _) if is_match(message))
    })
}

fn confirmed(server: &Server, index: Index) -> Location {
    let (id, applied) = (server.id(), server.applied());
    let text =
        format!("the read is confirmed, and {id} must apply block {index} before it answers.");
    let behind = Reason::new(format!(
        "{id} has applied up to {applied}, and its commit index is {}.",
        server.raft().commit()
    ));
    Location::new(text).because([behind])
}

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
    let (id, raft) = (server.id(), server.raft());
    let term = raft.term();
    let text =
        format!("{id} answers no read before a block of its own term {term} is committed (§8).");
    let own = raft.log().iter().find(|(_, block)| block.term() == term).map(|(_, block)| block);
    let location = Location::new(text);
    match own {
        Some(block) => {
            let inner = block::about(context, id, block);
            location
                .because([Reason::new(inner.headline).because(inner.reasons)])
                .with_remedies(inner.remedies)
        }
        None => location.because([being_mined(context, server)]),
    }
}

/// Explains a read that is waiting for a round of heartbeats to confirm the leader.
fn in_round(context: &ExplainContext<'_>, server: &Server, round: Round) -> Location {
    let (id, raft) = (server.id(), server.raft());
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
            .unwrap_or_else(|| missing_heartbeat_reply(context, id, *voter, round))
    });
    let mut location = Location::new(text).because([Reason::new(format!(
        "No acknowledgement yet from {}.",
        list_or_nobody(&silent)
    ))
    .because(silent_reasons)]);
    if context.view.reach(id).is_some_and(|reach| !reach.is_quorum()) {
        location = location.with_remedies(leader::remedies(context, members, &Set::from([id])));
    }
    location
}

/// Explains why a voter has not acknowledged a round of heartbeats.
fn missing_heartbeat_reply(
    context: &ExplainContext<'_>,
    id: ServerId,
    voter: ServerId,
    round: Round,
) -> Reason {
    let asked = newest(context, id, voter, |message| match message {
        Message::AppendEntries(append) => append.round >= round,
        Message::InstallSnapshot(part) => part.round >= round,
        _ => false,
    });
    let Some(asked) = asked else {
        return Reason::new(format!("The trace holds no heartbeat of this round to {voter}."));
    };
    if let Some(missing) = context.not_arrived(&asked, &format!("{id}'s heartbeat to {voter}")) {
        return missing;
    }
    let answer = newest(
        context,
        voter,
        id,
        |message| matches!(message, Message::AppendEntriesReply(reply) if reply.round >= round),
    );
    let answer = answer.and_then(|tracked| {
        context.not_arrived(&tracked, &format!("{voter}'s acknowledgement to {id}"))
    });
    answer.unwrap_or_else(|| {
        Reason::new(format!(
            "The heartbeat reached {voter}; {id} has no acknowledgement of it yet."
        ))
        .at([asked.sent.id])
    })
}
