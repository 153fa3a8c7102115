//! Infers why a voter refused its vote.
//!
//! A vote reply carries no reason, so it is reconstructed from the voter's earlier trace events.
//! Besides the reasons of the Raft paper, there are two. Under *leader stickiness*, a voter that
//! has recently heard from a leader refuses a candidate: any with check-quorum, and otherwise one
//! that is no voter in its log. A voter whose disk lost blocks *abstains*, so as not to elect a
//! leader without them.

use super::context::{ExplainContext, is_quorum, reported};
use super::delivery::Checked;
use super::past::{self, PastState};
use super::reply::raft_message;
use super::tracked_message::hears_leader;
use raftbank_bank::base::{Change, Endpoint, Rule, ServerId, Set, Term};
use raftbank_bank::server::Fact;
use raftbank_raft::{Message, Position, RequestVote};
use raftbank_sim::trace::{Event, EventId, EventKind};

/// A reason to refuse a vote. The variants are in the order in which a voter checks them.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Denial {
    /// The voter was in this later term.
    StaleTerm(Term),
    /// The voter had been leader since this event, and was still hearing from a majority.
    Leads(EventId),
    HeardLeader {
        leader: ServerId,
        heard: EventId,
    },
    VotedFor(ServerId, EventId),
    /// The voter's log, which ended at this position, was more up to date.
    LogIsNewer(Position),
    /// The voter had lost blocks.
    Abstains,
}

impl From<Denial> for Checked {
    fn from(denial: Denial) -> Self {
        match denial {
            Denial::StaleTerm(term) => Self::StaleTerm(term),
            Denial::Leads(_) => Self::Leads,
            Denial::HeardLeader { leader, .. } => Self::HearsLeader(leader),
            Denial::VotedFor(other, _) => Self::AlreadyVoted(other),
            Denial::LogIsNewer(own) => Self::LogIsNewer(own),
            Denial::Abstains => Self::Abstains,
        }
    }
}

/// Finds the reason for a refusal that is known to have happened; `None` if the trace cannot tell.
pub(crate) fn find(
    context: &ExplainContext<'_>,
    (voter, candidate): (ServerId, ServerId),
    request: &RequestVote,
    arrival: &Event,
    past: &PastState,
) -> Option<Denial> {
    let term = past.term?;
    if request.term < term {
        return Some(Denial::StaleTerm(term));
    }

    // The ordinary reasons: the vote was spent, the voter's log was ahead, or it had lost blocks.
    let voted = past.vote.filter(|(in_term, other, _)| {
        !request.pre_vote && *in_term == request.term && *other != candidate
    });
    let is_restricted = context.is_on(Rule::ElectionRestriction);
    let newer = past.log.filter(|log| is_restricted && request.last_log < *log);
    let abstained = past
        .log
        .and_then(|last| past::abstained(context, voter, arrival, (last, request.last_log)));
    let ordinary = (voted.map(|(_, other, event)| Denial::VotedFor(other, event)))
        .or(newer.map(Denial::LogIsNewer))
        .or((abstained == Some(true)).then_some(Denial::Abstains));

    // A voter checks leader stickiness before those (dissertation §4.2.3). It is ruled out if the
    // voter entered the request's term, or if the leader itself asked for this election (`transfer`).
    let entered_term = context
        .caused_by(arrival)
        .any(|event| matches!(event.kind, EventKind::Server(_, Fact::EnteredTerm(_))));
    if entered_term || request.transfer {
        return ordinary;
    }
    // Without check-quorum it only meets a candidate that is no voter. `None` means "cannot tell".
    let is_non_voter = if context.world.config().rules.has(Change::IgnoreNonVoters) {
        past::members(context, voter, arrival.id).map(|members| !members.is_voter(candidate))
    } else {
        Some(false)
    };
    if !context.is_on(Rule::CheckQuorum) && is_non_voter != Some(true) {
        return ordinary;
    }
    let Some((leader, since)) = past.leader else { return ordinary };

    // Stickiness is the reason if nothing else can be. Otherwise it takes evidence of contact
    // within the minimum election timeout, measured on the voter's own clock.
    // The term of a candidate that is no voter is also ignored for its older log.
    let ignored_term = !request.pre_vote && request.term > term && is_non_voter == Some(false);
    let is_only_reason = ignored_term || (ordinary.is_none() && abstained.is_some());
    let local = past::clock(context, voter);
    let silence = |event: &Event| local(arrival.at).since(local(event.at));
    let timeout_min = context.world.config().election_timeout_min;

    // A leader must have heard from a majority.
    if leader == voter {
        let recent = context.before(arrival.id).take_while(|event| silence(event) < timeout_min);
        // Winning the election counts as having heard from every voter.
        let is_new = since != arrival.id
            && context.event(since).is_some_and(|won| silence(won) < timeout_min);
        let is_supported =
            is_only_reason || is_new || was_answered(context, (voter, term), arrival, recent)?;
        return if is_supported { Some(Denial::Leads(since)) } else { ordinary };
    }

    // A follower must have heard from its leader.
    let is_contact =
        |event: &&Event| hears_leader(event, voter, leader, term) && !context.was_refused(event);
    let heard = context.before(arrival.id).find(is_contact);
    match heard.filter(|heard| is_only_reason || silence(heard) < timeout_min) {
        Some(heard) => Some(Denial::HeardLeader { leader, heard: heard.id }),
        None => ordinary,
    }
}

/// Whether a majority replied to the leader in the `recent` events before an arrival. Returns
/// `None` if the membership changed meanwhile, because new members count as having replied.
fn was_answered<'a>(
    context: &ExplainContext<'a>,
    (leader, term): (ServerId, Term),
    arrival: &Event,
    recent: impl Iterator<Item = &'a Event>,
) -> Option<bool> {
    let new_members = |event: &'a Event| match reported(event, leader) {
        Some(Fact::MembershipChanged(members)) => Some(members),
        _ => None,
    };
    let mut answered = Set::from([leader]);
    for event in recent {
        if new_members(event).is_some() {
            return None;
        }
        if let EventKind::Arrived(envelope) = &event.kind
            && let Endpoint::Server(from) = envelope.from
            && let Some(message) = raft_message(envelope)
            && matches!(message, Message::AppendEntriesReply(_) | Message::InstallSnapshotReply(_))
            && (envelope.to, message.term()) == (Endpoint::Server(leader), term)
        {
            answered.insert(from);
        }
    }

    // The replies are counted by the membership of that time. The present one serves only if the
    // trace shows no change since.
    let members = match context.before(arrival.id).find_map(new_members) {
        Some(members) => members,
        None if context.trace.after(arrival.id).any(|event| new_members(event).is_some()) => {
            return None;
        }
        None => context.server(leader)?.raft().membership(),
    };
    Some(is_quorum(members, &answered))
}
