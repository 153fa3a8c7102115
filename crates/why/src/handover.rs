//! Explains a leadership transfer that is stalling the cluster, or that left it without a leader.
//!
//! In a transfer (dissertation §3.10), the leader stops mining, catches its successor up, and sends
//! it `TimeoutNow`, which makes it start an election. An explanation finds the step that did not
//! happen.

use super::Reason;
use super::context::{ExplainContext, goes_down, reported};
use super::facts::{ElectionFact, ExtensionFact, HandoverOutcome};
use super::reply::raft_message;
use super::tracked_message::{MessageOutcome, TrackedMessage};
use super::words::took;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::Message;
use raftbank_sim::trace::{Event, EventId, EventKind};

/// A leadership transfer, as the trace shows it.
pub(crate) struct Transfer<'a> {
    pub to: ServerId,
    pub began: &'a Event,
    /// The event in which the leader abandoned the transfer, stepped down or went down.
    pub ended: Option<&'a Event>,
}

/// Returns the latest transfer that a server started before an event.
pub(crate) fn newest<'a>(
    context: &ExplainContext<'a>,
    leader: ServerId,
    before: EventId,
) -> Option<Transfer<'a>> {
    let (began, to) = context.before(before).find_map(|event| match event.kind {
        EventKind::Server(who, Fact::TransferBegan(to)) if who == leader => Some((event, to)),
        _ => None,
    })?;
    let ended = context.trace.after(began.id).find(|event| match reported(event, leader) {
        Some(Fact::TransferGivenUp(_) | Fact::BecameFollower(..)) => true,
        _ => goes_down(&event.kind, leader),
    });
    Some(Transfer { to, began, ended })
}

/// Returns a clause if the leader is transferring leadership to a server that it cannot reach.
pub(crate) fn stalled(context: &ExplainContext<'_>, leader: &Server) -> Option<String> {
    let to = leader.raft().transferee()?;
    context.unreachable(leader.id(), to)?;
    Some(format!("is transferring leadership to {to}, which does not respond"))
}

/// Explains what a leader's ongoing transfer is waiting for.
pub(crate) fn under_way(context: &ExplainContext<'_>, leader: &Server) -> Option<Reason> {
    let id = leader.id();
    let raft = leader.raft();
    let Some(to) = raft.transferee() else {
        let text =
            format!("{id} was asked to stop, and waits for a voter to respond and take over.");
        return raft.is_handing_over().then(|| Reason::new(text));
    };
    let began = newest(context, id, EventId(u64::MAX)).map(|transfer| transfer.began);

    // The successor must be reachable, then have the whole log, then get `TimeoutNow`.
    let obstacle = context.unreachable(id, to).or_else(|| {
        let has = raft.progress(to)?.match_index();
        let needs = raft.last_index();
        let text =
            format!("{to} needs the whole log first: it has acknowledged {has} of {needs} blocks.");
        (has < needs)
            .then(|| Reason::new(text))
            .or_else(|| undelivered(context, &timeout_now(context, id, began?)?, to))
    });
    let timeout = raft.transfer_timer().map(|timer| {
        let left = took(context.time_until(id, timer));
        Reason::new(format!("If {to} has not taken over in {left}, {id} abandons the transfer."))
    });
    let text = format!("{id} mines nothing while it transfers leadership to {to}.");
    let extension = context.extension(ExtensionFact::Transfer { leader: id, shown_by: began });
    Some(Reason::new(text).citing(began).because(obstacle).because(timeout).because(extension))
}

/// Returns a clause for the headline, and its reason, if the last leader is gone and its successor
/// has not taken over.
pub(crate) fn failed(context: &ExplainContext<'_>) -> Option<(String, Reason)> {
    let (leader, Transfer { to, began, ended }) = last_leaders_transfer(context)?;
    let extension = || context.extension(ExtensionFact::Transfer { leader, shown_by: Some(began) });

    // A successor that campaigned got the request, so the transfer has only failed if it stopped
    // running. Otherwise the request was blocked, was abandoned, or is still on its way.
    let candidacy = context.newest_fact(to, |fact| matches!(fact, Fact::BecameCandidate(_)));
    let (outcome, cause) = if candidacy.is_some_and(|candidacy| candidacy.id > began.id) {
        (HandoverOutcome::StoppedRunning, Some(context.not_running(to)?))
    } else {
        let ended = ended?;
        let request = timeout_now(context, leader, began);
        match obstacle(context, (leader, to), request.as_ref(), ended) {
            Some(cause) => (HandoverOutcome::Unreachable, Some(cause)),
            None if matches!(ended.kind, EventKind::Server(_, Fact::TransferGivenUp(_))) => {
                (HandoverOutcome::TimedOut, None)
            }
            None => {
                let on_its_way = undelivered(context, &request?, to)?.because(extension());
                return Some((format!("{leader} has asked {to} to take over"), on_its_way));
            }
        }
    };
    let fact = |is_brief| ElectionFact::HandoverFailed { leader, to, began, outcome, is_brief };
    let reason = context.describe(fact(false)).because(cause).because(extension());
    Some((context.describe(fact(true)).text, reason))
}

/// Finds the fault that kept the TimeoutNow message from the successor. A fault is not a cause if
/// it began after the message was dropped, or after the transfer ended without sending one.
fn obstacle<'a>(
    context: &ExplainContext<'a>,
    (leader, to): (ServerId, ServerId),
    request: Option<&TrackedMessage<'a>>,
    ended: &Event,
) -> Option<Reason> {
    let halted_before = |event| context.not_running(to).filter(|fault| fault.precedes(event));
    match request.map(|tracked| (tracked, tracked.outcome)) {
        Some((tracked, MessageOutcome::Dropped(dropped, _))) => {
            halted_before(dropped).or_else(|| undelivered(context, tracked, to))
        }
        Some((_, MessageOutcome::OnItsWay(..))) => context.unreachable(leader, to),
        Some((_, MessageOutcome::Arrived(_) | MessageOutcome::Unknown)) => None,
        None => halted_before(ended)
            .or_else(|| context.link_broken(leader, to).filter(|fault| fault.precedes(ended))),
    }
}

/// Returns the last leader, if there is none now, and the transfer that ended its leadership.
fn last_leaders_transfer<'a>(context: &ExplainContext<'a>) -> Option<(ServerId, Transfer<'a>)> {
    let (leader, won, lost) = super::leader::last_term_led(context)?;
    // A leader that removes itself sends TimeoutNow as it steps down, without starting a transfer.
    if let Some(TrackedMessage { sent, envelope, .. }) = timeout_now(context, leader, lost)
        && let Endpoint::Server(to) = envelope.to
    {
        return Some((leader, Transfer { to, began: sent, ended: Some(lost) }));
    }
    let transfer =
        newest(context, leader, lost.id).filter(|transfer| transfer.began.id > won.id)?;
    // If the leader outlived the transfer by more than its last writes, something else ended its
    // term. Those take at most two syncs: the one in progress, and one more.
    let last_writes = context.world.disk_sync(leader).times(2);
    (lost.at <= transfer.ended?.at + last_writes).then_some((leader, transfer))
}

/// Returns the leader's latest TimeoutNow message, unless it was sent before `since`.
fn timeout_now<'a>(
    context: &ExplainContext<'a>,
    leader: ServerId,
    since: &Event,
) -> Option<TrackedMessage<'a>> {
    let mut events = context.events_newest_first().take_while(|event| event.id >= since.id);
    context.track(events.find(|event| match &event.kind {
        EventKind::Sent(envelope) if envelope.from == Endpoint::Server(leader) => {
            matches!(raft_message(envelope), Some(Message::TimeoutNow(_)))
        }
        _ => false,
    })?)
}

/// Explains why a TimeoutNow message has not arrived.
fn undelivered<'a>(
    context: &ExplainContext<'a>,
    tracked: &TrackedMessage<'a>,
    to: ServerId,
) -> Option<Reason> {
    let leader = tracked.envelope.from;
    context.not_arrived(tracked, &format!("{leader}'s request that {to} start an election"))
}
