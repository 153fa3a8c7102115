//! Finds the reply to a Raft request in the trace.
//!
//! An immediate reply has the request's arrival as its cause. A reply that had to wait for the disk
//! has the sync as its cause instead. Such replies are sent in the order in which their requests
//! arrived, so they are matched by replaying the queue from a moment at which it was empty.

use super::context::{ExplainContext, goes_down, reported};
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::server::{Fact, Packet};
use raftbank_raft::{AppendOutcome, Message};
use raftbank_sim::trace::{Envelope, Event, EventId, EventKind};
use std::collections::VecDeque;

/// The state of the reply to a request.
#[derive(Clone, Debug)]
pub enum Response {
    Sent(Envelope),
    /// The reply is waiting for the receiver's disk, and will be this one if nothing intervenes.
    Due(Envelope),
    /// No reply has been sent yet, and the receiver's disk is busy.
    Pending,
    /// The receiver went down before replying.
    WentDown,
    /// The receiver does not reply.
    Nothing,
    /// The trace cannot tell.
    Unknown,
}

pub(crate) fn raft_message(envelope: &Envelope) -> Option<&Message<Block>> {
    match &*envelope.packet {
        Packet::Raft(message, _) => Some(message),
        _ => None,
    }
}

/// Returns the sender, the receiver and the content of the Raft message that arrives in an event.
pub(crate) fn arrived(event: &Event) -> Option<(ServerId, ServerId, &Message<Block>)> {
    let EventKind::Arrived(envelope) = &event.kind else { return None };
    let (Endpoint::Server(from), Endpoint::Server(to)) = (envelope.from, envelope.to) else {
        return None;
    };
    Some((from, to, raft_message(envelope)?))
}

pub(crate) fn is_request(message: &Message<Block>) -> bool {
    matches!(
        message,
        Message::RequestVote(_) | Message::AppendEntries(_) | Message::InstallSnapshot(_)
    )
}

/// Finds the reply of `server` to the request that arrived in this event.
pub(crate) fn find(
    context: &ExplainContext<'_>,
    server: ServerId,
    arrival: &Event,
    request: &Envelope,
) -> Response {
    let is_reply = |sent: &Envelope| {
        let is_result = |message: &Message<Block>| {
            matches!(
                message,
                Message::RequestVoteReply(_)
                    | Message::AppendEntriesReply(_)
                    | Message::InstallSnapshotReply(_)
            )
        };
        (sent.from, sent.to) == (request.to, request.from)
            && raft_message(sent).is_some_and(is_result)
    };

    // A reply that waited for no sync, and behind no earlier output, has the arrival as its cause.
    let at_once = context.caused_by(arrival).find_map(|event| match &event.kind {
        EventKind::Sent(sent) if is_reply(sent) => Some(sent),
        _ => None,
    });
    if let Some(sent) = at_once {
        return Response::Sent(sent.clone());
    }
    // A server does not reply to blocks that fail its verification.
    if context.was_refused(arrival) {
        return Response::Nothing;
    }

    // Otherwise replay this sender's requests and the replies to them, in order, from the last
    // moment at which no reply was waiting.
    let Some(start) =
        context.before(arrival.id).find(|event| shows_empty_queue(context, server, event))
    else {
        return Response::Unknown;
    };
    let answers =
        |sent: &Envelope, asked| raft_message(sent).is_some_and(|reply| fits(asked, reply));
    let mut queue: VecDeque<(EventId, &Message<Block>)> = VecDeque::new();
    for event in context.trace.after(start.id) {
        match &event.kind {
            EventKind::Arrived(envelope)
                if (envelope.from, envelope.to) == (request.from, request.to) =>
            {
                let asked = raft_message(envelope)
                    .filter(|message| is_request(message) && !context.was_refused(event));
                queue.extend(asked.map(|asked| (event.id, asked)));
            }
            kind if goes_down(kind, server) => return Response::WentDown,
            _ if shows_empty_queue(context, server, event) => return Response::Nothing,
            // A signing follower sends a second reply to some heartbeats, which answers nothing.
            EventKind::Sent(sent)
                if is_reply(sent) && queue.iter().any(|(_, asked)| answers(sent, asked)) =>
            {
                // Earlier requests that this reply does not match were dropped without a reply.
                while let Some((id, asked)) = queue.pop_front() {
                    match (answers(sent, asked), id == arrival.id) {
                        (true, true) => return Response::Sent(sent.clone()),
                        (false, true) => return Response::Nothing,
                        (true, false) => break,
                        (false, false) => {}
                    }
                }
            }
            _ => {}
        }
    }

    // The trace ends without the reply, which can only still come if the disk is busy.
    let is_busy = context.world.node(server).is_some_and(|node| node.disk().staged().len() > 0);
    if is_busy { Response::Pending } else { Response::Nothing }
}

/// Finds the arrival of the request to which `server` sends this reply in the event `sent`.
pub(crate) fn request_of<'a>(
    context: &ExplainContext<'a>,
    server: ServerId,
    sent: &Event,
    reply: &Envelope,
) -> Option<&'a Event> {
    let is_its_request = |arrival: &&Event| {
        let EventKind::Arrived(request) = &arrival.kind else { return false };
        let messages = raft_message(request).zip(raft_message(reply));
        (request.from, request.to) == (reply.to, reply.from)
            && messages.is_some_and(|(request, reply)| fits(request, reply))
            && matches!(find(context, server, arrival, request), Response::Sent(found) if found.message == reply.message)
    };
    // No reply outlives a restart.
    let is_start = |event: &Event| matches!(reported(event, server), Some(Fact::Recovered { .. }));
    context.before(sent.id).take_while(|event| !is_start(event)).find(is_its_request)
}

/// Whether an event proves that none of a server's messages was waiting for its disk: the server
/// has just started, or sent a message without a sync.
pub(crate) fn shows_empty_queue(
    context: &ExplainContext<'_>,
    server: ServerId,
    event: &Event,
) -> bool {
    match &event.kind {
        EventKind::Server(who, Fact::Recovered { .. }) => *who == server,
        EventKind::Sent(sent) if sent.from == Endpoint::Server(server) => {
            let is_sync = |cause: &Event| matches!(cause.kind, EventKind::Persisted(..));
            raft_message(sent).is_some()
                && context.cause(event).is_some_and(|cause| !is_sync(cause))
        }
        _ => false,
    }
}

/// Whether the fields that a reply echoes match this request. `round` is the leader's count of its
/// heartbeat rounds.
fn fits(request: &Message<Block>, reply: &Message<Block>) -> bool {
    match (request, reply) {
        (Message::RequestVote(request), Message::RequestVoteReply(reply)) => {
            request.pre_vote == reply.pre_vote && (!reply.granted || reply.term == request.term)
        }
        (Message::AppendEntries(request), Message::AppendEntriesReply(reply)) => {
            let previous = request.prev_log.index;
            let is_current = reply.term == request.term;
            let is_its_outcome = match reply.outcome {
                AppendOutcome::Stale => reply.term > request.term,
                AppendOutcome::Rejected { prev_index, .. } => is_current && prev_index == previous,
                AppendOutcome::Accepted { match_index } => {
                    is_current && match_index.0 >= previous.0 + request.entries.len() as u64
                }
            };
            is_its_outcome && reply.round == request.round
        }
        (Message::InstallSnapshot(request), Message::InstallSnapshotReply(reply)) => {
            (reply.last, reply.round) == (request.last, request.round)
        }
        _ => false,
    }
}
