//! Explains why a voter did or did not vote for a candidate, and how an election was won.
//!
//! A vote takes a request, the voter's decision and a reply. A [`Ballot`] records how far these
//! got. Pre-votes, with which a server asks whether it could win, are explained in the same way.

use super::context::{ExplainContext, reported};
use super::denial::{self, Denial};
use super::facts::{BallotState, ElectionFact, ExtensionFact, NoReply};
use super::past::{self, PastState};
use super::reply::{self, Response, raft_message};
use super::tracked_message::{MessageOutcome, TrackedMessage, between};
use super::{Answer, Claim, Reason, removal};
use raftbank_bank::base::{Endpoint, Map, ServerId, Term};
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::{Message, RequestVote, RequestVoteReply, Role};
use raftbank_sim::trace::{Envelope, Event, EventId, EventKind, Trace};
use std::sync::Arc;

/// The state of one voter's vote for a candidate, with its explanation.
pub(crate) struct Ballot {
    pub voter: ServerId,
    pub state: BallotState,
    pub reason: Reason,
}

/// A voter's reply to a vote request.
#[derive(Clone, Copy)]
struct VoteReply<'a> {
    message: TrackedMessage<'a>,
    granted: bool,
}

/// The progress of a reply, ordered from the closest to arriving to the furthest.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum ReplyProgress {
    Arrived(EventId),
    /// The trace cannot match the reply to its request.
    MayHaveArrived,
    OnItsWay,
    WaitsForDisk,
    Lost,
    NeverSent,
}

/// Explains the voter's response to the candidate's latest request.
pub(crate) fn answer(context: &ExplainContext<'_>, voter: ServerId, candidate: ServerId) -> Answer {
    for server in [voter, candidate] {
        if context.world.node(server).is_none() {
            return Answer::nothing(format!("There is no server {server} in this cluster."));
        }
    }
    if voter == candidate {
        let headline = format!("Every candidate votes for itself, and so does {voter}.");
        let has_no_vote =
            context.server(voter).is_some_and(|server| !server.raft().membership().is_voter(voter));
        let caveat =
            format!("{voter} is no voter in its own log, so it does not count its own vote.");
        return Answer::nothing(headline).because(has_no_vote.then(|| Reason::new(caveat)));
    }
    let no_vote = Claim::NoVote { voter, candidate };
    let removals = [voter, candidate].into_iter().filter_map(|id| removal::removal(context, id));
    let Some((tracked, request)) = newest_request(context, voter, candidate, |_| true) else {
        let fact = ElectionFact::NotAsked { voter, candidate, is_certain: context.is_complete() };
        return Answer::new(context.describe(fact).text, no_vote)
            .because(removals)
            .note_missing("Any earlier request", context.trace);
    };
    let Ballot { state, reason, .. } = after_request(context, voter, candidate, request, &tracked);
    let fact = ElectionFact::Ballot { voter, candidate, request, sent: tracked.sent, state };
    let has_voted = state == BallotState::Granted && !request.pre_vote;
    let claim = if has_voted { Claim::Voted { voter, candidate } } else { no_vote };
    let pre_vote = request.pre_vote.then_some(ExtensionFact::AskedPreVote { sent: tracked.sent });
    Answer::new(context.describe(fact).text, claim)
        .because([reason])
        .because(removals)
        .because(pre_vote.and_then(|fact| context.extension(fact)))
}

/// Returns the state of each vote for a candidate, its own first.
pub(crate) fn ballots(context: &ExplainContext<'_>, candidate: &Server) -> Vec<Ballot> {
    let members = candidate.raft().membership();
    let voters = members.all().filter(|voter| members.is_voter(*voter));
    let (own, others): (Vec<_>, Vec<_>) = voters.partition(|voter| *voter == candidate.id());
    let voters = own.into_iter().chain(others);
    voters.map(|voter| ballot(context, candidate, voter)).collect()
}

/// Returns the state of one voter's vote in the candidate's present campaign.
fn ballot(context: &ExplainContext<'_>, candidate: &Server, voter: ServerId) -> Ballot {
    let id = candidate.id();
    let raft = candidate.raft();
    let pre_vote = raft.role() == Role::PreCandidate;
    if voter == id {
        return own_ballot(context, candidate, pre_vote);
    }
    let is_match =
        |request: &RequestVote| request.pre_vote == pre_vote && request.term == raft.term();
    let counted = raft.votes().get(&voter);
    if let Some((tracked, request)) = newest_request(context, voter, id, is_match) {
        let ballot = after_request(context, voter, id, request, &tracked);
        // The candidate may have counted a late reply to an earlier pre-vote request. The latest
        // exchange is therefore used only if it agrees with the candidate's count.
        if counted.is_none_or(|yes| {
            ballot.state == if *yes { BallotState::Granted } else { BallotState::Refused }
        }) {
            return ballot;
        }
    }

    // The trace does not show the exchange, so only the candidate's own count is left.
    let (state, text) = match counted {
        Some(true) => (BallotState::Granted, format!("{voter} has agreed.")),
        Some(false) => (BallotState::Refused, format!("{voter} has refused.")),
        None if raft.votes().is_empty() => (
            BallotState::UnderWay,
            format!("{voter} is asked as soon as {id}'s own vote is on disk."),
        ),
        None => {
            (BallotState::Unknown, format!("{voter} has not replied; the trace cannot tell why."))
        }
    };
    Ballot { voter, state, reason: Reason::new(text) }
}

/// Returns the state of the candidate's vote for itself, which counts only once it is on disk.
fn own_ballot(context: &ExplainContext<'_>, candidate: &Server, pre_vote: bool) -> Ballot {
    let id = candidate.id();
    let raft = candidate.raft();
    let is_own_vote = |fact: &Fact| is_vote(fact, raft.term(), id);
    let voted = if pre_vote { None } else { context.newest_fact(id, is_own_vote) };
    let (state, text) = if raft.votes().get(&id) == Some(&true) {
        (BallotState::Granted, format!("{id} votes for itself."))
    } else {
        let text = format!(
            "{id} votes for itself, but its disk does not have that yet: until then the vote does \
             not count, and nobody else is asked."
        );
        (BallotState::UnderWay, text)
    };
    Ballot { voter: id, state, reason: Reason::new(text).citing(voted) }
}

/// Whether a fact is a server's vote for this candidate in this term.
pub(crate) fn is_vote(fact: &Fact, term: Term, candidate: ServerId) -> bool {
    matches!(fact, Fact::Voted(in_term, whom) if (*in_term, *whom) == (term, candidate))
}

/// Determines the state of a vote by tracking its request and reply.
fn after_request<'a>(
    context: &ExplainContext<'a>,
    voter: ServerId,
    candidate: ServerId,
    request: &'a RequestVote,
    tracked: &TrackedMessage<'a>,
) -> Ballot {
    let kind = if request.pre_vote { "pre-vote request" } else { "vote request" };
    if let Some(reason) = context.not_arrived(tracked, &format!("{candidate}'s {kind} to {voter}"))
    {
        return match tracked.outcome {
            MessageOutcome::OnItsWay(..) => {
                let reason = reason.because(context.unreachable(candidate, voter));
                Ballot { voter, state: BallotState::UnderWay, reason }
            }
            _ => Ballot { voter, state: BallotState::Lost, reason },
        };
    }
    // A duplicated request gets two replies, and the first to arrive counts.
    let is_copy = |event: &&Event| matches!(&event.kind, EventKind::Arrived(arrived) if Arc::ptr_eq(&arrived.packet, &tracked.envelope.packet));
    let arrivals = context.trace.after(tracked.sent.id).filter(is_copy);
    let replies =
        arrivals.map(|arrival| (arrival, reply_to(context, voter, arrival, tracked.envelope)));
    match replies.min_by_key(|(_, reply)| progress(*reply)) {
        Some((arrival, Ok(reply))) => answered(context, voter, candidate, request, arrival, reply),
        Some((arrival, Err(why))) => unanswered(context, voter, arrival, why),
        None => {
            let text = format!("The trace cannot tell what happened to the {kind} to {voter}.");
            Ballot { voter, state: BallotState::Unknown, reason: Reason::new(text) }
        }
    }
}

fn progress(reply: Result<VoteReply<'_>, NoReply<'_>>) -> ReplyProgress {
    match reply.map(|reply| reply.message.outcome) {
        Ok(MessageOutcome::Arrived(event)) => ReplyProgress::Arrived(event.id),
        Ok(MessageOutcome::OnItsWay(..)) => ReplyProgress::OnItsWay,
        Ok(MessageOutcome::Dropped(..) | MessageOutcome::Unknown) => ReplyProgress::Lost,
        Err(NoReply::Unknown) => ReplyProgress::MayHaveArrived,
        Err(NoReply::WaitsForDisk) => ReplyProgress::WaitsForDisk,
        Err(NoReply::WentDown(_)) => ReplyProgress::NeverSent,
    }
}

/// Explains a request to which the voter has replied.
fn answered<'a>(
    context: &ExplainContext<'a>,
    voter: ServerId,
    candidate: ServerId,
    request: &'a RequestVote,
    arrival: &'a Event,
    VoteReply { message, granted }: VoteReply<'a>,
) -> Ballot {
    // A refusal carries no reason, so that is inferred.
    let (state, reason) = if granted {
        let shown_by = if request.pre_vote {
            Some(message.sent)
        } else {
            context.newest_fact(voter, |fact| is_vote(fact, request.term, candidate))
        };
        let fact = ElectionFact::Granted {
            voter,
            candidate,
            request,
            arrival,
            shown_by,
            is_honest: !context.has_lied(voter),
            rules: context.world.config().rules,
        };
        (BallotState::Granted, context.describe(fact))
    } else {
        (BallotState::Refused, denial(context, voter, candidate, request, arrival))
    };

    // The reply may not have arrived. A refusal stays one, but a vote only counts on arrival.
    let name = match (granted, request.pre_vote) {
        (true, true) => "pre-vote",
        (true, false) => "vote",
        (false, _) => "refusal",
    };
    match context.not_arrived(&message, &format!("{voter}'s {name} to {candidate}")) {
        None => Ballot { voter, state, reason },
        Some(missing) => {
            let state = match (state, message.outcome) {
                (BallotState::Refused, _) => BallotState::Refused,
                (_, MessageOutcome::OnItsWay(..)) => BallotState::UnderWay,
                _ => BallotState::Lost,
            };
            Ballot { voter, state, reason: missing.because([reason]) }
        }
    }
}

/// Finds the reply to the vote request that arrived in an event.
fn reply_to<'a>(
    context: &ExplainContext<'a>,
    voter: ServerId,
    arrival: &Event,
    request: &Envelope,
) -> Result<VoteReply<'a>, NoReply<'a>> {
    let found = match reply::find(context, voter, arrival, request) {
        Response::Sent(envelope) => envelope,
        Response::Pending => return Err(NoReply::WaitsForDisk),
        Response::WentDown => {
            let ended = context.went_down_after(voter, arrival);
            return Err(ended.map_or(NoReply::Unknown, NoReply::WentDown));
        }
        Response::Due(_) | Response::Nothing | Response::Unknown => return Err(NoReply::Unknown),
    };
    let is_match = |event: &&Event| matches!(&event.kind, EventKind::Sent(sent) if sent.message == found.message);
    let tracked =
        context.trace.after(arrival.id).find(is_match).and_then(|sent| context.track(sent));
    let (message, reply) = tracked.zip(reply(&found)).ok_or(NoReply::Unknown)?;
    Ok(VoteReply { message, granted: reply.granted })
}

/// Explains a request that has arrived, and has no reply in the trace.
fn unanswered(
    context: &ExplainContext<'_>,
    voter: ServerId,
    arrival: &Event,
    why: NoReply<'_>,
) -> Ballot {
    let reason = context.describe(ElectionFact::Unanswered { voter, arrival, why });
    let (state, reason) = match why {
        NoReply::WentDown(_) => (BallotState::Lost, reason),
        NoReply::WaitsForDisk => {
            (BallotState::UnderWay, reason.because(context.not_running(voter)))
        }
        NoReply::Unknown => (BallotState::Unknown, reason),
    };
    Ballot { voter, state, reason }
}

/// Explains why a voter refused a request.
fn denial(
    context: &ExplainContext<'_>,
    voter: ServerId,
    candidate: ServerId,
    request: &RequestVote,
    arrival: &Event,
) -> Reason {
    let past = PastState::before(context, voter, arrival.id);
    let denial = denial::find(context, (voter, candidate), request, arrival, &past);
    let shown_by = denial.and_then(|denial| match denial {
        Denial::StaleTerm(_) => past.moment,
        Denial::Leads(event)
        | Denial::HeardLeader { heard: event, .. }
        | Denial::VotedFor(_, event) => Some(event),
        Denial::LogIsNewer(_) | Denial::Abstains => past.log_moment,
    });
    let extension = denial.and_then(|denial| match denial {
        Denial::Leads(_) | Denial::HeardLeader { .. } => {
            context.extension(ExtensionFact::KeptLeader { voter, arrival })
        }
        Denial::Abstains => {
            context.extension(ExtensionFact::Abstains { server: voter, arrival: Some(arrival) })
        }
        Denial::StaleTerm(_) | Denial::VotedFor(..) | Denial::LogIsNewer(_) => None,
    });
    let fact = ElectionFact::Denied {
        voter,
        candidate,
        request,
        arrival,
        denial,
        shown_by,
        rules: context.world.config().rules,
    };
    context.describe(fact).because(extension)
}

fn newest_request<'a>(
    context: &ExplainContext<'a>,
    voter: ServerId,
    candidate: ServerId,
    is_match: impl Fn(&RequestVote) -> bool,
) -> Option<(TrackedMessage<'a>, &'a RequestVote)> {
    let tracked = context.newest_message(|envelope| {
        between(envelope, candidate, voter) && request(envelope).is_some_and(&is_match)
    })?;
    Some((tracked, request(tracked.envelope)?))
}

fn request(envelope: &Envelope) -> Option<&RequestVote> {
    let Message::RequestVote(request) = raft_message(envelope)? else { return None };
    Some(request)
}

fn reply(envelope: &Envelope) -> Option<&RequestVoteReply> {
    let Message::RequestVoteReply(reply) = raft_message(envelope)? else { return None };
    Some(reply)
}

/// Describes how a server won the election of a term.
pub(crate) fn won(context: &ExplainContext<'_>, leader: ServerId, term: Term) -> Option<Reason> {
    let won = context.election_won(leader, term)?;
    let votes = received_votes(context.trace, leader, term, won);

    // Some voters may have voted in time, although their replies came too late to count.
    let uncounted = votes.as_deref().map_or(Vec::new(), |counted| {
        // The oldest vote is the leader's own, which began the campaign.
        let candidacy = counted.iter().map(|(_, event)| event.id).min();
        let campaign = context.before(won.id).take_while(|event| Some(event.id) > candidacy);
        let cast = campaign.filter_map(|event| match &event.kind {
            EventKind::Server(voter, fact) if is_vote(fact, term, leader) => Some((*voter, event)),
            _ => None,
        });
        let mut late: Vec<_> =
            cast.filter(|(voter, _)| counted.iter().all(|(id, _)| id != voter)).collect();
        late.sort_by_key(|(voter, _)| *voter);
        late
    });

    // Only the voters of that time count. A leader that is being removed is not among them.
    let votes = votes.zip(past::members(context, leader, won.id)).map(|(mut votes, members)| {
        votes.retain(|(voter, _)| members.is_voter(*voter));
        votes
    });
    Some(context.describe(ElectionFact::Won { leader, term, won, votes, uncounted }))
}

/// Returns the votes that had reached a candidate when it won; `None` if the trace cannot tell.
pub(super) fn received_votes<'a>(
    trace: &'a Trace,
    candidate: ServerId,
    term: Term,
    won: &Event,
) -> Option<Vec<(ServerId, &'a Event)>> {
    let replies = received_replies(trace, candidate, term, won.id)?;
    let granted = replies.iter().filter(|(_, (is_granted, _))| *is_granted);
    Some(granted.map(|(voter, (_, event))| (*voter, *event)).collect())
}

/// Whether a candidate sends a vote request of this term in an event.
pub(crate) fn requests_votes(event: &Event, candidate: ServerId, term: Term) -> bool {
    let EventKind::Sent(envelope) = &event.kind else { return false };
    envelope.from == Endpoint::Server(candidate)
        && request(envelope).is_some_and(|request| !request.pre_vote && request.term == term)
}

/// Returns whether each voter that had replied to a candidate before an event granted its vote, and
/// the arrival of that reply. The candidate's own vote comes with its candidacy.
pub(crate) fn received_replies(
    trace: &Trace,
    candidate: ServerId,
    term: Term,
    until: EventId,
) -> Option<Map<ServerId, (bool, &Event)>> {
    let candidacy = trace.iter().rev().skip_while(|event| event.id >= until).find(|event| {
        matches!(event.kind, EventKind::Server(who, Fact::BecameCandidate(in_term)) if (who, in_term) == (candidate, term))
    })?;
    let mut replies = Map::from([(candidate, (true, candidacy))]);
    // A candidate ignores replies until its own vote is on its disk, and its requests have left.
    let mut has_asked = false;
    for event in trace.after(candidacy.id).take_while(|event| event.id < until) {
        has_asked |= requests_votes(event, candidate, term);
        match reply::arrived(event) {
            Some((voter, to, Message::RequestVoteReply(reply)))
                if has_asked && to == candidate && !reply.pre_vote && reply.term == term =>
            {
                // Only a voter's first reply counts.
                replies.entry(voter).or_insert((reply.granted, event));
            }
            // Later replies no longer count.
            _ if matches!(
                reported(event, candidate),
                Some(
                    Fact::EnteredTerm(_)
                        | Fact::BecameFollower(..)
                        | Fact::BecamePreCandidate(_)
                        | Fact::Recovered { .. }
                )
            ) =>
            {
                break;
            }
            _ => {}
        }
    }
    Some(replies)
}
