//! Derives the decisions about a client's request: a retry, a recognized repeat, and a reply.

use super::Kind;
use crate::context::ExplainContext;
use raftbank_bank::bank::{Reply, RequestId, Verdict};
use raftbank_bank::base::{Rule, ServerId};
use raftbank_bank::client;
use raftbank_bank::server::Packet;
use raftbank_sim::trace::{Event, EventKind};

/// The reason why a client sends a request again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RetryCause {
    NoReply,
    /// This server has replied that its queue is full.
    Busy(ServerId),
    /// The request was unanswered when the bank was opened.
    Recovery,
}

pub(super) fn retry(
    context: &ExplainContext<'_>,
    event: &Event,
    id: RequestId,
    attempt: u32,
    to: ServerId,
) -> Kind {
    let latest = || {
        context.before(event.id).find_map(|earlier| match &earlier.kind {
            EventKind::Client(_, client::Event::Busy { id: of, from, .. }) if *of == id => {
                Some(RetryCause::Busy(*from))
            }
            EventKind::Client(_, client::Event::Resent { id: of, .. }) if *of == id => {
                Some(RetryCause::NoReply)
            }
            EventKind::Client(_, client::Event::Submitted { request, .. }) if request.id == id => {
                Some(RetryCause::NoReply)
            }
            _ => None,
        })
    };
    let cause = if attempt == 1 { Some(RetryCause::Recovery) } else { latest() };
    Kind::Retries { id, to, cause }
}

/// Derives the decision in a server's reply. That a payment is committed needs none of its own.
pub(super) fn reply(context: &ExplainContext<'_>, event: &Event, reply: Reply) -> Option<Kind> {
    // A payment needs a block, so an outcome that is sent as soon as it arrives is an earlier one.
    let is_immediate = match &context.cause(event)?.kind {
        EventKind::Arrived(envelope) => match &*envelope.packet {
            Packet::Request(request) | Packet::Relay { request, .. } => request.id == reply.id,
            _ => false,
        },
        _ => false,
    };
    match reply.verdict {
        Verdict::Committed { .. } => is_immediate.then_some(Kind::Repeats(reply)),
        Verdict::Refused { .. } if is_immediate && context.is_on(Rule::ReceiptsInLog) => {
            Some(Kind::Repeats(reply))
        }
        _ => Some(Kind::Replies(reply)),
    }
}
