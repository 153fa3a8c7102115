//! Derives the decisions of an election: a campaign, a win and a step down.

use super::Kind;
use crate::context::{ExplainContext, is_quorum, reported};
use crate::facts::Trigger;
use crate::past::{self, PastRole};
use crate::reply::{arrived, raft_message};
use crate::server::election::{ElectionWin, trigger};
use crate::tracked_message::is_replication;
use crate::vote::{received_replies, requests_votes};
use raftbank_bank::base::{Endpoint, Rule, ServerId, Set, Term};
use raftbank_bank::server::Fact;
use raftbank_raft::{Message, RequestVote, Role};
use raftbank_sim::trace::{Event, EventId, EventKind};
use raftbank_view::Tally;

/// The reason why a server asks for votes or pre-votes.
#[derive(Clone, Debug, PartialEq)]
pub enum Campaign {
    /// Its election timeout has run out. It followed this leader, if that is known.
    Timeout(Option<ServerId>),
    /// Its election timeout has run out while it was a candidate in this term.
    Lost(Term, Defeat),
    /// A `nudge` action has cut its election timeout short.
    Nudge,
    /// This leader has sent it `TimeoutNow`.
    Transfer(Endpoint),
    /// A majority would vote for it.
    PreVotes,
    Unknown,
}

/// The reason why a candidate has not won its term.
#[derive(Clone, Debug, PartialEq)]
pub enum Defeat {
    /// Its disk had not saved its own vote yet, so it had asked nobody.
    Unsaved,
    /// Only these voters, itself included, have answered. They are no majority.
    Unanswered(Tally),
    /// The votes went to these candidates, and none has won.
    Split(Vec<ServerId>),
    /// These voters have refused it.
    Refused(Vec<ServerId>),
    /// These voters have refused it without entering its term, so it has counted too few answers.
    Ignored(Vec<ServerId>),
}

/// The terms just before a leader's own, which had candidates and no winner.
#[derive(Clone, Debug, PartialEq)]
pub struct LostTerms {
    pub first: Term,
    pub last: Term,
    /// The first candidate of the last of them, and why it has not won.
    pub candidate: ServerId,
    pub defeat: Option<Defeat>,
}

/// The reason why a leader or a candidate becomes a follower.
#[derive(Clone, Debug, PartialEq)]
pub enum StepDown {
    /// A message has shown this later term. `returning` is a server that has raised its term in
    /// vain while it was cut off, which pre-vote prevents.
    LaterTerm { term: Term, from: ServerId, returning: Option<ServerId> },
    /// This server has won the candidate's term.
    Elected(ServerId),
    /// No majority has answered for an election timeout (check-quorum).
    NoQuorum,
    /// The membership that removes it from the voters is committed.
    Removed,
}

/// Derives the decision behind a server's report that it is a candidate.
pub(super) fn candidacy(
    context: &ExplainContext<'_>,
    server: ServerId,
    event: &Event,
    term: Term,
) -> Option<Kind> {
    if has_adopted(context, event, term) {
        // A leader that keeps its role reports both roles, and the second one counts.
        let is_leader = context
            .event(EventId(event.id.0 + 1))
            .is_some_and(|next| matches!(reported(next, server), Some(Fact::BecameLeader(_))));
        return (!is_leader).then_some(Kind::KeepsRole { role: Role::Candidate, term });
    }
    Some(Kind::Campaigns { term, is_pre_vote: false, cause: campaign(context, server, event) })
}

/// Derives the decision behind a server's report that it asks for pre-votes.
pub(super) fn pre_vote(
    context: &ExplainContext<'_>,
    server: ServerId,
    event: &Event,
    term: Term,
) -> Kind {
    Kind::Campaigns { term, is_pre_vote: true, cause: campaign(context, server, event) }
}

/// Derives a campaign from its first request, if no report shows it. A server reports only a change
/// of its role or term, and a repeated pre-vote changes neither. Nor does a repeated election, if
/// the rule to start a new term is off.
pub(super) fn unreported_campaign(
    context: &ExplainContext<'_>,
    server: ServerId,
    sent: &Event,
    request: &RequestVote,
) -> Option<Kind> {
    let input = context.cause(sent).filter(|input| trigger(input).is_some())?;
    let mut earlier = context.caused_by(input).take_while(|event| event.id < sent.id);
    let is_known = earlier.any(|event| match &event.kind {
        EventKind::Sent(other) => matches!(raft_message(other), Some(Message::RequestVote(_))),
        EventKind::Server(_, fact) => {
            matches!(fact, Fact::BecameCandidate(_) | Fact::BecamePreCandidate(_))
        }
        _ => false,
    });
    (!is_known).then(|| Kind::Campaigns {
        term: request.term,
        is_pre_vote: request.pre_vote,
        cause: campaign(context, server, sent),
    })
}

/// Finds why a server began the campaign that an event belongs to.
fn campaign(context: &ExplainContext<'_>, server: ServerId, event: &Event) -> Campaign {
    let Some(input) = context.cause(event) else { return Campaign::Unknown };
    match (trigger(input), arrived(input)) {
        (Some(Trigger::Nudge(_)), _) => Campaign::Nudge,
        (Some(Trigger::Transfer(leader)), _) => Campaign::Transfer(leader),
        (Some(Trigger::Timeout), _) => match past::role(context, server, input.id) {
            Some(PastRole { role: Role::Candidate, term, .. }) => {
                defeat(context, server, term, input.id)
                    .map_or(Campaign::Timeout(None), |defeat| Campaign::Lost(term, defeat))
            }
            past => Campaign::Timeout(past.and_then(|past| past.leader)),
        },
        (None, Some((.., Message::RequestVoteReply(_)))) => Campaign::PreVotes,
        (None, _) => Campaign::Unknown,
    }
}

/// Finds why a candidate had not won a term before the event `until`.
fn defeat(
    context: &ExplainContext<'_>,
    candidate: ServerId,
    term: Term,
    until: EventId,
) -> Option<Defeat> {
    let replies = received_replies(context.trace, candidate, term, until)?;
    let (_, candidacy) = replies.get(&candidate)?;
    let members = past::members(context, candidate, candidacy.id)?;
    let campaign = || context.trace.after(candidacy.id).take_while(|event| event.id < until);
    if !campaign().any(|event| requests_votes(event, candidate, term)) {
        return Some(Defeat::Unsaved);
    }
    let answered = Tally::of(&members, |voter| replies.contains_key(&voter));
    if !answered.is_quorum() {
        // A candidate discards a reply from an older term, although that is an answer too.
        let ignoring = Set::from_iter(campaign().filter_map(|event| match arrived(event)? {
            (voter, to, Message::RequestVoteReply(reply)) if to == candidate => {
                (!reply.pre_vote && !reply.granted && reply.term < term).then_some(voter)
            }
            _ => None,
        }));
        let all = Tally::of(&members, |id| replies.contains_key(&id) || ignoring.contains(&id));
        return Some(if all.is_quorum() {
            Defeat::Ignored(Vec::from_iter(all.counted.difference(&answered.counted).copied()))
        } else {
            Defeat::Unanswered(answered)
        });
    }

    // The votes are split if a voter that refused it had voted for a rival, and nobody has won.
    let refused = replies.iter().filter(|(_, (is_granted, _))| !is_granted);
    let refused = Vec::from_iter(refused.map(|(voter, _)| *voter));
    let mut rivals = Set::new();
    for (server, fact) in facts_of_term(context, term, until) {
        match fact {
            Fact::BecameLeader(_) => {
                return (!refused.is_empty()).then_some(Defeat::Refused(refused));
            }
            Fact::Voted(_, rival) if refused.contains(&server) && *rival != candidate => {
                rivals.insert(*rival);
            }
            _ => {}
        }
    }
    if rivals.is_empty() {
        return (!refused.is_empty()).then_some(Defeat::Refused(refused));
    }
    rivals.insert(candidate);
    Some(Defeat::Split(Vec::from_iter(rivals)))
}

/// Iterates over the votes, candidacies and wins of a term before an event, newest first.
fn facts_of_term<'a>(
    context: &ExplainContext<'a>,
    term: Term,
    until: EventId,
) -> impl Iterator<Item = (ServerId, &'a Fact)> + use<'a> {
    context.before(until).filter_map(move |event| match &event.kind {
        EventKind::Server(
            server,
            fact @ (Fact::Voted(of, _) | Fact::BecameCandidate(of) | Fact::BecameLeader(of)),
        ) if *of == term => Some((*server, fact)),
        _ => None,
    })
}

/// Derives the decision behind a server's report that it leads.
pub(super) fn win(
    context: &ExplainContext<'_>,
    leader: ServerId,
    event: &Event,
    term: Term,
) -> Kind {
    if has_adopted(context, event, term) {
        return Kind::KeepsRole { role: Role::Leader, term };
    }
    let win = ElectionWin::at(context, leader, term, event);
    Kind::Wins { term, win, lost_terms: lost_terms(context, term, event.id) }
}

/// Finds the terms without a winner that lead up to `term`.
fn lost_terms(context: &ExplainContext<'_>, term: Term, until: EventId) -> Option<LostTerms> {
    // One pass back finds the newest earlier term with a leader, and who first ran in each later one.
    let mut led = Term(0);
    // A winner may have sent nothing since, so the trace must reach back to an earlier election.
    let mut is_on_record = context.trace.forgotten() == 0;
    let mut candidacies = Vec::new();
    for event in context.before(until) {
        match event.kind {
            EventKind::Server(_, Fact::BecameLeader(of)) if of < term => {
                led = led.max(of);
                is_on_record = true;
            }
            // The trace may have discarded that leader's election.
            EventKind::Sent(ref envelope) => {
                let sent = raft_message(envelope).filter(|sent| is_replication(sent));
                led = sent.map(Message::term).filter(|of| *of < term).map_or(led, |of| led.max(of));
            }
            EventKind::Server(server, Fact::BecameCandidate(of)) if of < term => {
                candidacies.push((of, server));
            }
            _ => {}
        }
    }
    if !is_on_record {
        return None;
    }
    let first_candidate = |of: Term| candidacies.iter().rfind(|(ran, _)| *ran == of && of > led);
    let earlier = (1..term.0).rev().map_while(|number| first_candidate(Term(number)));
    let (last, candidate) = *earlier.clone().next()?;
    let (first, _) = *earlier.last()?;
    Some(LostTerms { first, last, candidate, defeat: defeat(context, candidate, last, until) })
}

/// Derives the decision behind a server's report that it follows, if it had led or campaigned.
pub(super) fn step_down(
    context: &ExplainContext<'_>,
    server: ServerId,
    event: &Event,
    new_term: Term,
    leader: Option<ServerId>,
) -> Option<Kind> {
    let input = context.cause(event)?;
    let PastRole { role, term, .. } = past::role(context, server, input.id)?;
    let cause = match (role, arrived(input), leader) {
        (Role::Follower | Role::PreCandidate, ..) => return None,
        (_, Some((from, ..)), _) if new_term > term => {
            let returning = (role == Role::Leader && leader.is_none())
                .then(|| returning(context, term, from, input.id))
                .flatten();
            StepDown::LaterTerm { term: new_term, from, returning }
        }
        (Role::Candidate, _, Some(leader)) => StepDown::Elected(leader),
        (Role::Leader, ..) if matches!(input.kind, EventKind::Timer(_)) => StepDown::NoQuorum,
        _ => StepDown::Removed,
    };
    Some(Kind::StepsDown { role, term, cause })
}

/// Finds a server whose requests in a term after `led` could reach no majority, unless a later
/// leader has been elected. Of several, it prefers the one that has brought the news.
fn returning(
    context: &ExplainContext<'_>,
    led: Term,
    messenger: ServerId,
    until: EventId,
) -> Option<ServerId> {
    if context.is_on(Rule::PreVote) {
        return None;
    }
    let mut lost: Vec<(ServerId, Term, Endpoint)> = Vec::new();
    let mut has_own_win = false;
    for event in context.before(until) {
        match &event.kind {
            EventKind::Server(_, Fact::BecameLeader(won)) if *won > led => return None,
            EventKind::Server(_, Fact::BecameLeader(won)) if *won == led => {
                has_own_win = true;
                break;
            }
            EventKind::Dropped(envelope, _) => {
                if let Some(Message::RequestVote(request)) = raft_message(envelope)
                    && let Endpoint::Server(candidate) = envelope.from
                    && request.term > led
                {
                    lost.push((candidate, request.term, envelope.to));
                }
            }
            _ => {}
        }
    }
    // A trace that begins later may have forgotten a successor.
    lost.retain(|(_, term, _)| has_own_win || *term == led.next());
    let (members, dropped) = (context.members(), Set::from_iter(lost.iter().copied()));
    let is_cut_off = |(candidate, term, _): &&(ServerId, Term, Endpoint)| {
        let is_reached =
            |id: &ServerId| !dropped.contains(&(*candidate, *term, Endpoint::Server(*id)));
        !is_quorum(&members, &members.all().filter(is_reached).collect())
    };
    lost.iter()
        .filter(is_cut_off)
        .map(|(candidate, ..)| *candidate)
        .min_by_key(|id| *id != messenger)
}

/// Whether a server has taken this term from the message that caused an event.
fn has_adopted(context: &ExplainContext<'_>, event: &Event, term: Term) -> bool {
    context.cause(event).is_some_and(|arrival| {
        let enters = |caused: &Event| {
            matches!(caused.kind, EventKind::Server(_, Fact::EnteredTerm(entered)) if entered == term)
        };
        arrived(arrival).is_some_and(|(.., message)| message.term() == term)
            && context.caused_by(arrival).any(enters)
    })
}
