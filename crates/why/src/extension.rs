//! Finds the evidence that an extension of Raft explains what is seen.
//!
//! An extension that is switched on is not named for that alone: there must be a state or an event
//! that Figure 2 of the paper could not have produced.

use super::Reason;
use super::context::{ExplainContext, reported};
use super::facts::{ElectionFact, ExtensionFact, Trigger};
use super::reply::raft_message;
use super::server::election;
use raftbank_bank::base::{Endpoint, Index, ServerId, Term};
use raftbank_bank::chain::Body;
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::{Message, Role};
use raftbank_sim::trace::{Event, EventKind};

impl ExplainContext<'_> {
    /// Names an extension, unless it is switched off.
    pub(crate) fn extension(&self, fact: ExtensionFact<'_>) -> Option<Reason> {
        fact.rule().is_none_or(|rule| self.is_on(rule)).then(|| self.describe(fact))
    }
}

/// Names pre-vote, if a server has timed out without starting a term.
pub(crate) fn term_held(context: &ExplainContext<'_>, server: &Server) -> Option<Reason> {
    if server.raft().role() != Role::PreCandidate {
        return None;
    }
    context.extension(ExtensionFact::TermHeld { server: server.id() })
}

/// Names check-quorum, if it ended a server's leadership and the server has followed nobody since.
pub(crate) fn stepped_down(context: &ExplainContext<'_>, leader: ServerId) -> Option<Reason> {
    let is_change = |fact: &Fact| {
        matches!(fact, Fact::BecameFollower(..) | Fact::BecameLeader(_) | Fact::Recovered { .. })
    };
    let ended = context.newest_fact(leader, is_change)?;
    let Fact::BecameFollower(term, None) = *reported(ended, leader)? else { return None };

    // A higher term comes in a message, so a timer rules it out.
    let is_timer = matches!(context.cause(ended)?.kind, EventKind::Timer(_));
    if !is_timer || !was_leading(context, leader, term, ended) {
        return None;
    }
    context.extension(ExtensionFact::SteppedDown { leader, term, ended })
}

/// Like [`stepped_down`], for the server whose leadership was the last to end.
pub(crate) fn last_stepped_down(context: &ExplainContext<'_>) -> Option<Reason> {
    let all = context.up().filter_map(|server| stepped_down(context, server.id()));
    let newest = all.max_by_key(|reason| reason.moments.last().copied())?;
    let mut later = context.trace.after(*newest.moments.last()?);
    let has_successor =
        later.any(|event| matches!(event.kind, EventKind::Server(_, Fact::BecameLeader(_))));
    (!has_successor).then_some(newest)
}

/// Whether a server led `term` until an event. The trace may have discarded the election of a
/// leader that led for long, so its appends count as evidence too.
fn was_leading(context: &ExplainContext<'_>, id: ServerId, term: Term, until: &Event) -> bool {
    let verdict = context.before(until.id).find_map(|event| match &event.kind {
        EventKind::Sent(envelope) if envelope.from == Endpoint::Server(id) => {
            let Message::AppendEntries(append) = raft_message(envelope)? else { return None };
            Some(append.term == term)
        }
        _ => match reported(event, id)? {
            Fact::BecameLeader(won) => Some(*won == term),
            Fact::BecameFollower(..) | Fact::Recovered { .. } => Some(false),
            _ => None,
        },
    });
    verdict == Some(true)
}

/// Names the opening block, if a block exists only to open its term.
pub(crate) fn opening_block(
    context: &ExplainContext<'_>,
    height: Index,
    term: Term,
    body: &Body,
) -> Option<Reason> {
    if height == Index::ZERO || !body.transactions.is_empty() || body.membership.is_some() {
        return None;
    }
    context.extension(ExtensionFact::OpensTerm { height, term })
}

/// Names leadership transfer, if that started a server's latest campaign.
pub(crate) fn took_over(context: &ExplainContext<'_>, id: ServerId) -> Option<Reason> {
    let began = election::campaign_start(context, id)?;
    let cause = context.cause(began)?;
    let trigger @ Trigger::Transfer(_) = election::trigger(cause)? else { return None };
    let campaigned = context.describe(ElectionFact::Campaigned { began, cause, trigger });
    Some(campaigned.because(told_to_campaign(context, cause)))
}

/// Names leadership transfer, if this event is the arrival of a leader's `TimeoutNow`.
pub(crate) fn told_to_campaign(context: &ExplainContext<'_>, cause: &Event) -> Option<Reason> {
    let Trigger::Transfer(Endpoint::Server(leader)) = election::trigger(cause)? else {
        return None;
    };
    context.extension(ExtensionFact::Transfer { leader, shown_by: Some(cause) })
}
