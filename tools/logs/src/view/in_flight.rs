//! Finds the messages that are in flight at a moment.
//!
//! A message has arrived once a line of its receiver mentions its sender. If the sender sends again
//! before that, or the receiver never mentions it, the message is shown for a short fixed time.

use super::Replay;
use crate::{Content, Detail, EventKind, Log, Server};
use raftbank_raft::base::{Index, Term};
use raftbank_view::{MessageKind, MessageView, Party};

/// The number of events searched before a moment for messages, and after each message for its
/// arrival.
const SEARCHED: usize = 128;

/// The display time of a message whose arrival is not in the log.
const UNANSWERED_US: u64 = 20_000;

/// The maximum display time of a message.
const FLIGHT_US_MAX: u64 = 1_000_000;

/// The initial progress of a message, so that it is drawn clear of its sender.
const HEAD_START: f64 = 0.3;

/// Returns the messages in flight at `at_us`, after the events before position `end`.
pub(super) fn at(replay: &Replay, log: &Log, end: usize, at_us: u64) -> Vec<MessageView> {
    let flight = |position: usize| {
        let event = &log.events[position];
        let age_us = at_us.saturating_sub(event.at_us);
        if age_us >= FLIGHT_US_MAX {
            return None;
        }
        let (to, kind) = sent(log, position)?;

        // The message arrives when its receiver next mentions the sender, unless another is sent
        // first.
        let mut later = position + 1..(position + SEARCHED).min(replay.events.end);
        let is_sent_again = |later: usize| {
            log.events[later].server == event.server
                && sent(log, later).is_some_and(|message| message.0 == to)
        };
        let next =
            later.find(|later| mentions(log, *later, to, event.server) || is_sent_again(*later));
        let arrival = next.filter(|later| !is_sent_again(*later));
        let flight_us = match arrival.map(|arrival| log.events[arrival].at_us - event.at_us) {
            _ if arrival.is_some_and(|arrival| arrival < end) => return None,
            Some(flight_us) if flight_us < FLIGHT_US_MAX => flight_us.max(1),
            _ => UNANSWERED_US,
        };
        let progress = HEAD_START + (1.0 - HEAD_START) * age_us as f64 / flight_us as f64;
        let (from, to) = (Party::Server(replay.id(event.server)?), Party::Server(replay.id(to)?));
        (age_us <= flight_us && from != to)
            .then(|| MessageView::new(position as u64, from, to, kind, progress))
    };
    (end.saturating_sub(SEARCHED).max(replay.events.start)..end).filter_map(flight).collect()
}

fn sent(log: &Log, position: usize) -> Option<(Server, MessageKind)> {
    let message = match (log.events[position].kind, log.contexts()[position].detail) {
        (_, Some(Detail::Straggler)) => return None,
        (EventKind::Sent(message), _) => message,
        (_, Some(Detail::PreVoteRequest { to })) => return Some((to, MessageKind::VoteRequest)),
        (_, Some(Detail::PreVoteAnswer { to, refusal: None })) => {
            return Some((to?, MessageKind::VoteGranted));
        }
        (_, Some(Detail::PreVoteAnswer { to, .. })) => {
            return Some((to?, MessageKind::VoteRefused));
        }
        _ => return None,
    };
    let term = Term(message.content.term().into());
    let kind = match message.content {
        Content::Vote { .. } => MessageKind::VoteRequest,
        Content::Grant { .. } => MessageKind::VoteGranted,
        Content::Deny { .. } => MessageKind::VoteRefused,
        Content::Append { is_heartbeat: true, .. } | Content::Other => MessageKind::Heartbeat,
        Content::Append { index, .. } => MessageKind::Entries(term, Index(index)),
        Content::Ack { index: 1.., .. } => MessageKind::Stored(term),
        Content::Ack { .. } => MessageKind::HeartbeatReply,
        Content::Reject { .. } => MessageKind::Rejection,
    };
    Some((message.peer, kind))
}

/// Whether the event shows that `receiver` has heard from `sender`.
fn mentions(log: &Log, position: usize, receiver: Server, sender: Server) -> bool {
    let event = &log.events[position];
    let peer = match (event.kind, log.contexts()[position].detail) {
        _ if event.server != receiver => None,
        // A win implies that the votes have arrived, whoever sent them.
        (EventKind::Lead { .. }, _) => Some(sender),
        (_, Some(Detail::Unreachable { .. } | Detail::PreVoteRequest { .. })) => None,
        (_, Some(Detail::LinkCut { .. } | Detail::LinkDegraded { .. })) => None,
        (_, Some(Detail::LinkMended { .. })) => None,
        (kind, detail) => kind.peer().or(detail.and_then(Detail::peer)),
    };
    peer == Some(sender)
}
