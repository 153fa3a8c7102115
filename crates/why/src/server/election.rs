//! Finds in the trace why a server started an election, and whose votes won it.

use crate::context::{ExplainContext, reported};
use crate::facts::Trigger;
use crate::past;
use crate::reply::raft_message;
use crate::vote::received_votes;
use raftbank_bank::base::{Endpoint, Membership, ServerId, Set, Term};
use raftbank_bank::server::Fact;
use raftbank_raft::Message;
use raftbank_sim::sim::Action;
use raftbank_sim::trace::{Event, EventId, EventKind, Trace};

/// The election in which a leader won its term.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElectionWin {
    /// The event in which it became leader.
    pub event: EventId,
    /// The other servers whose votes had reached it by then.
    pub voters: Set<ServerId>,
    /// Whether its membership is unchanged since then.
    pub has_same_members: bool,
    /// Its membership at that time, if that is known.
    pub(crate) members: Option<Membership>,
}

/// The reason why a server started an election or a pre-vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ElectionCause {
    Timeout,
    /// A `nudge` action cut its election timeout short.
    Nudge,
    /// This leader sent it `TimeoutNow`.
    Transfer(Endpoint),
}

impl ElectionWin {
    /// Finds the election of `term` that `leader` won, if the trace still holds it.
    pub fn find(trace: &Trace, leader: ServerId, term: Term) -> Option<Self> {
        let mut has_same_members = true;
        let won = trace.iter().rev().find(|event| {
            let fact = reported(event, leader);
            has_same_members &= !matches!(fact, Some(Fact::MembershipChanged(_)));
            matches!(fact, Some(Fact::BecameLeader(won_in)) if *won_in == term)
        })?;
        let voters = voters(trace, leader, term, won)?;
        Some(Self { event: won.id, voters, has_same_members, members: None })
    }

    /// Describes the election that was won in an event, as of that moment.
    pub(crate) fn at(
        context: &ExplainContext<'_>,
        leader: ServerId,
        term: Term,
        won: &Event,
    ) -> Option<Self> {
        let members = past::members(context, leader, won.id);
        let mut voters = voters(context.trace, leader, term, won)?;
        voters.retain(|voter| members.as_ref().is_none_or(|members| members.is_voter(*voter)));
        Some(Self { event: won.id, voters, has_same_members: true, members })
    }

    /// Like [`find`](Self::find), and adds the membership in which the votes were counted.
    pub(crate) fn in_context(
        context: &ExplainContext<'_>,
        leader: ServerId,
        term: Term,
    ) -> Option<Self> {
        let win = Self::find(context.trace, leader, term)?;
        Some(Self { members: past::members(context, leader, win.event), ..win })
    }
}

/// Returns the other servers whose votes had reached a leader when it won.
fn voters(trace: &Trace, leader: ServerId, term: Term, won: &Event) -> Option<Set<ServerId>> {
    let voters = received_votes(trace, leader, term, won)?.into_iter().map(|(voter, _)| voter);
    Some(voters.filter(|voter| *voter != leader).collect())
}

/// Returns why a server started its current election or pre-vote, if the trace still shows it.
pub(crate) fn election_cause(context: &ExplainContext<'_>, id: ServerId) -> Option<ElectionCause> {
    Some(match trigger(origin(context, id)?)? {
        Trigger::Timeout => ElectionCause::Timeout,
        Trigger::Nudge(_) => ElectionCause::Nudge,
        Trigger::Transfer(leader) => ElectionCause::Transfer(leader),
    })
}

/// Returns the event in which a server last became a candidate or pre-candidate.
pub(crate) fn campaign_start<'a>(context: &ExplainContext<'a>, id: ServerId) -> Option<&'a Event> {
    context.newest_fact(id, |fact| {
        matches!(fact, Fact::BecameCandidate(_) | Fact::BecamePreCandidate(_))
    })
}

/// Returns the event that set off a server's campaign, directly or by way of a pre-vote. If a won
/// pre-vote made it a candidate, this is the event that set off the pre-vote.
pub(crate) fn origin<'a>(context: &ExplainContext<'a>, id: ServerId) -> Option<&'a Event> {
    let cause = context.cause(campaign_start(context, id)?)?;
    if trigger(cause).is_some() {
        return Some(cause);
    }
    context.cause(context.newest_fact(id, |fact| matches!(fact, Fact::BecamePreCandidate(_)))?)
}

/// Classifies an event that can start a campaign.
pub(crate) fn trigger(cause: &Event) -> Option<Trigger> {
    match &cause.kind {
        EventKind::Timer(_) => Some(Trigger::Timeout),
        EventKind::Acted(action) => match **action {
            Action::Nudge { server } => Some(Trigger::Nudge(server)),
            _ => None,
        },
        EventKind::Arrived(envelope) => {
            matches!(raft_message(envelope), Some(Message::TimeoutNow(_)))
                .then_some(Trigger::Transfer(envelope.from))
        }
        _ => None,
    }
}
