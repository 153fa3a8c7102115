//! Explains a leadership transfer that is stalling the cluster, or that left it without a leader.

use super::Reason;
use super::facts::{ElectionFact, HandoverOutcome};
use super::letter::{Fate, TrackedMessage};
use super::reply::raft_message;
use super::scene::ExplainContext;
use super::words::took;
use crate::base::{Endpoint, ServerId};
use crate::raft::Message;
use crate::server::{Fact, Server};
use crate::trace::{Event, EventId, EventKind};

/// A leadership transfer, as the trace shows it.
pub struct Transfer<'a> {
    pub to: ServerId,
    pub began: &'a Event,
    /// The event in which the leader abandoned the transfer, stepped down or went down.
    pub ended: Option<&'a Event>,
}

/// Returns the latest transfer that a server started before an event.
pub fn newest<'a>(
    scene: &ExplainContext<'a>,
    leader: ServerId,
    before: EventId,
) -> Option<Transfer<'a>> {
    let (began, to) = scene.before(before).find_map(|event| match event.what {
        EventKind::Server(who, Fact::TransferBegan(to)) if who == leader => Some((event, to)),
        _ => None,
    })?;
    let ended = scene.trace.after(began.id).find(|event| match &event.what {
        EventKind::Server(who, Fact::TransferGivenUp(_) | Fact::BecameFollower(..))
        | EventKind::Crashed { server: who, .. }
        | EventKind::Stopped(who, _) => *who == leader,
        _ => false,
    });
    Some(Transfer { to, began, ended })
}

/// Returns a clause if the leader is transferring leadership to a server that it cannot reach.
pub fn stalled(scene: &ExplainContext<'_>, leader: &Server) -> Option<String> {
    let to = leader.raft().transferee()?;
    scene.apart(leader.id(), to)?;
    Some(format!("is handing its leadership over to {to}, which does not answer"))
}

/// Explains what a leader's ongoing transfer is waiting for.
pub fn under_way(scene: &ExplainContext<'_>, leader: &Server) -> Option<Reason> {
    let (id, raft) = (leader.id(), leader.raft());
    let Some(to) = raft.transferee() else {
        let text =
            format!("{id} was asked to stop, and waits for a voter to answer and take over.");
        return raft.is_handing_over().then(|| Reason::new(text));
    };
    let began = newest(scene, id, EventId(u64::MAX)).map(|transfer| transfer.began);
    let obstacle = scene.apart(id, to).or_else(|| {
        let (has, needs) = (raft.progress(to)?.match_index(), raft.last_index());
        let text =
            format!("{to} needs the whole log first: it has confirmed {has} of {needs} blocks.");
        (has < needs)
            .then(|| Reason::new(text))
            .or_else(|| undelivered(scene, &timeout_now(scene, id, began?)?, to))
    });
    let timeout = raft.transfer_timer().map(|timer| {
        let left = took(scene.until(id, timer));
        Reason::new(format!("If {to} has not taken over in {left}, {id} gives that up."))
    });
    let text = format!("{id} mines nothing while it hands its leadership over to {to}.");
    Some(Reason::new(text).at(began.map(|event| event.id)).because(obstacle).because(timeout))
}

/// Returns a clause and its reason if the last leader is gone and its successor has not taken over.
pub fn failed(scene: &ExplainContext<'_>) -> Option<(String, Reason)> {
    let (leader, Transfer { to, began, ended }) = last_leaders_transfer(scene)?;
    let stood = scene.newest_fact(to, |fact| matches!(fact, Fact::BecameCandidate(_)));
    let (outcome, cause) = if stood.is_some_and(|stood| stood.id > began.id) {
        (HandoverOutcome::StoppedRunning, Some(scene.halted(to)?))
    } else {
        let (ended, request) = (ended?, timeout_now(scene, leader, began));
        match obstacle(scene, (leader, to), request.as_ref(), ended) {
            Some(cause) => (HandoverOutcome::Unreachable, Some(cause)),
            None if matches!(ended.what, EventKind::Server(_, Fact::TransferGivenUp(_))) => {
                (HandoverOutcome::TimedOut, None)
            }
            None => {
                let on_its_way = undelivered(scene, &request?, to)?;
                return Some((format!("{leader} has asked {to} to take over"), on_its_way));
            }
        }
    };
    let fact = |is_brief| ElectionFact::HandoverFailed { leader, to, began, outcome, is_brief };
    Some((scene.state(fact(true)).text, scene.state(fact(false)).because(cause)))
}

/// Finds the fault that kept the TimeoutNow message from the successor. A fault is not a cause if
/// it began after the message was dropped, or after the transfer ended without sending one.
fn obstacle<'a>(
    scene: &ExplainContext<'a>,
    (leader, to): (ServerId, ServerId),
    request: Option<&TrackedMessage<'a>>,
    ended: &Event,
) -> Option<Reason> {
    let halted_before = |event| scene.halted(to).filter(|it| it.precedes(event));
    match request.map(|letter| (letter, letter.fate)) {
        Some((letter, Fate::Dropped(dropped, _))) => {
            halted_before(dropped).or_else(|| undelivered(scene, letter, to))
        }
        Some((_, Fate::OnItsWay(..))) => scene.apart(leader, to),
        Some((_, Fate::Arrived(_) | Fate::Unknown)) => None,
        None => halted_before(ended)
            .or_else(|| scene.link_broken(leader, to).filter(|it| it.precedes(ended))),
    }
}

/// Returns the last leader, if there is none now, and the transfer that ended its leadership.
fn last_leaders_transfer<'a>(scene: &ExplainContext<'a>) -> Option<(ServerId, Transfer<'a>)> {
    let (leader, won, lost) = super::leader::last_term_led(scene)?;
    // A leader that removes itself sends TimeoutNow as it steps down, without starting a transfer.
    if let Some(TrackedMessage { sent, passage, .. }) = timeout_now(scene, leader, lost)
        && let Endpoint::Server(to) = passage.to
    {
        return Some((leader, Transfer { to, began: sent, ended: Some(lost) }));
    }
    let transfer = newest(scene, leader, lost.id).filter(|transfer| transfer.began.id > won.id)?;
    // If the leader outlived the transfer by more than its last writes, something else ended its
    // term.
    let last_writes = scene.world.disk_sync(leader).times(2);
    (lost.at <= transfer.ended?.at + last_writes).then_some((leader, transfer))
}

/// Returns the leader's latest TimeoutNow message, unless it was sent before `since`.
fn timeout_now<'a>(
    scene: &ExplainContext<'a>,
    leader: ServerId,
    since: &Event,
) -> Option<TrackedMessage<'a>> {
    let mut events = scene.back().take_while(|event| event.id >= since.id);
    scene.letter(events.find(|event| match &event.what {
        EventKind::Sent(passage) if passage.from == Endpoint::Server(leader) => {
            matches!(raft_message(passage), Some(Message::TimeoutNow(_)))
        }
        _ => false,
    })?)
}

/// Explains why a TimeoutNow message has not arrived.
fn undelivered<'a>(
    scene: &ExplainContext<'a>,
    letter: &TrackedMessage<'a>,
    to: ServerId,
) -> Option<Reason> {
    let leader = letter.passage.from;
    scene.not_arrived(letter, &format!("{leader}'s request that {to} stand for election"))
}
