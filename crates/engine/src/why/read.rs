//! Explains why a balance check (a ReadIndex read) is still pending at a server.

use super::block::{self, being_mined};
use super::letter::{TrackedMessage, between};
use super::request::Place;
use super::scene::{ExplainContext, is_leader};
use super::words::{list, shares};
use super::{Reason, leader, removal};
use crate::base::{Index, ServerId, Set};
use crate::raft::{Message, ReadId, ReadStage, Round};
use crate::server::{Packet, Server};

/// Describes the state of a read that a server has accepted.
pub fn place(scene: &ExplainContext<'_>, server: &Server, read: ReadId) -> Place {
    let id = server.id();
    if let Some(removal) = removal::removal(scene, id) {
        let text =
            format!("{id} has it, but was removed from the members and is not kept up to date.");
        return Place::new(text).because([removal]);
    }
    match server.raft().read_stage(read) {
        Some(ReadStage::PassedOn(leader)) => passed_on(scene, server, leader, read),
        Some(ReadStage::Confirmed(index)) => confirmed(server, index),
        Some(stage @ (ReadStage::Waiting(_) | ReadStage::InRound(_))) => {
            at_leader(scene, server, stage)
        }
        None => {
            Place::new(format!("{id} has confirmed it and answers it.")).because(scene.halted(id))
        }
    }
}

/// Explains a read whose follower is waiting for the leader's read index.
fn passed_on(scene: &ExplainContext<'_>, server: &Server, leader: ServerId, read: ReadId) -> Place {
    let id = server.id();
    let text = format!("{id} has asked {leader}, its leader, how far it must see.");
    let place = Place::new(text);
    let leading = scene.server(leader).filter(|server| is_leader(server));
    let stage = leading.and_then(|server| Some((server, server.raft().read_stage_of(id, read)?)));
    if let Some((server, stage)) = stage {
        let inner = at_leader(scene, server, stage);
        let at_leader = Reason::new(inner.text).because(inner.reasons);
        return place.because([at_leader]).try_this(inner.remedies);
    }
    let reply = newest(
        scene,
        leader,
        id,
        |message| matches!(message, Message::ReadIndexReply(reply) if reply.id == read),
    );
    let question = newest(
        scene,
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
        reply.and_then(|letter| scene.not_arrived(&letter, &format!("{leader}'s answer to {id}")))
    } else {
        question
            .and_then(|letter| scene.not_arrived(&letter, &format!("{id}'s question to {leader}")))
    };
    let apart = scene.apart(id, leader);
    let again = Reason::new(format!(
        "{id} asks again when it has heard two more rounds of heartbeats without an answer."
    ));
    place.because(missing).because(apart).because([again])
}

fn newest<'a>(
    scene: &ExplainContext<'a>,
    from: ServerId,
    to: ServerId,
    is_it: impl Fn(&Message<crate::chain::Block>) -> bool,
) -> Option<TrackedMessage<'a>> {
    scene.newest_letter(|passage| {
        between(passage, from, to)
            && matches!(&*passage.packet, Packet::Raft(message, _) if is_it(message))
    })
}

fn confirmed(server: &Server, index: Index) -> Place {
    let (id, applied) = (server.id(), server.applied());
    let text = format!("it is confirmed, and {id} must have applied block {index} to answer it.");
    let behind = Reason::new(format!(
        "{id} has applied up to {applied}, and knows {} as committed.",
        server.raft().commit()
    ));
    Place::new(text).because([behind])
}

fn at_leader(scene: &ExplainContext<'_>, server: &Server, stage: ReadStage) -> Place {
    match stage {
        ReadStage::InRound(round) => in_round(scene, server, round),
        _ if !has_own_commit(server) => before_own_commit(scene, server),
        ReadStage::Waiting(Some(round)) => {
            let text = format!("{} confirms earlier reads first.", server.id());
            let inner = in_round(scene, server, round);
            Place::new(text)
                .because([Reason::new(inner.text).because(inner.reasons)])
                .try_this(inner.remedies)
        }
        _ => Place::new(format!("{} begins a round of heartbeats for it.", server.id())),
    }
}

fn has_own_commit(server: &Server) -> bool {
    let raft = server.raft();
    raft.log().term_at(raft.commit()) == Some(raft.term())
}

/// Explains a read at a new leader, which does not know yet which blocks are committed.
fn before_own_commit(scene: &ExplainContext<'_>, server: &Server) -> Place {
    let (id, raft) = (server.id(), server.raft());
    let term = raft.term();
    let text =
        format!("{id} answers no read before a block of its own term {term} is committed (§8).");
    let own = raft.log().iter().find(|(_, block)| block.term() == term).map(|(_, block)| block);
    let place = Place::new(text);
    match own {
        Some(block) => {
            let inner = block::about(scene, id, block);
            place
                .because([Reason::new(inner.headline).because(inner.reasons)])
                .try_this(inner.remedies)
        }
        None => place.because([being_mined(scene, server)]),
    }
}

/// Explains a read that is waiting for a round of heartbeats to confirm the leader.
fn in_round(scene: &ExplainContext<'_>, server: &Server, round: Round) -> Place {
    let (id, raft) = (server.id(), server.raft());
    let members = raft.membership();
    let has_answered = |voter: &ServerId| {
        *voter == id || raft.progress(*voter).is_some_and(|one| one.acknowledged_round() >= round)
    };
    let voters = members.all().filter(|voter| members.is_voter(*voter));
    let (answered, silent): (Set<ServerId>, Set<ServerId>) = voters.partition(has_answered);
    let text =
        format!("{id} asks a majority whether it still leads: {}", shares(members, &answered));
    let silent_ones = silent.iter().map(|voter| {
        scene.apart(id, *voter).unwrap_or_else(|| why_silent(scene, id, *voter, round))
    });
    let mut place =
        Place::new(text).because([
            Reason::new(format!("No word yet from {}.", list(&silent))).because(silent_ones)
        ]);
    if scene.view.reach(id).is_some_and(|reach| !reach.is_quorum()) {
        place = place.try_this(leader::remedies(scene, members, &Set::from([id])));
    }
    place
}

/// Explains why a voter has not acknowledged a round of heartbeats.
fn why_silent(scene: &ExplainContext<'_>, id: ServerId, voter: ServerId, round: Round) -> Reason {
    let asked = newest(scene, id, voter, |message| match message {
        Message::AppendEntries(append) => append.round >= round,
        Message::InstallSnapshot(part) => part.round >= round,
        _ => false,
    });
    let Some(asked) = asked else {
        return Reason::new(format!("The trace holds no heartbeat of this round to {voter}."));
    };
    if let Some(missing) = scene.not_arrived(&asked, &format!("{id}'s heartbeat to {voter}")) {
        return missing;
    }
    let answer = newest(
        scene,
        voter,
        id,
        |message| matches!(message, Message::AppendEntriesReply(reply) if reply.round >= round),
    );
    let answer =
        answer.and_then(|letter| scene.not_arrived(&letter, &format!("{voter}'s answer to {id}")));
    answer.unwrap_or_else(|| {
        Reason::new(format!("The heartbeat reached {voter}; {id} has counted no answer to it yet."))
            .at([asked.sent.id])
    })
}
