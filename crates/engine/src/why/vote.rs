//! Explains why a candidate has a vote or not.

use super::denial::{self, Denial};
use super::letter::{Fate, Letter, between};
use super::past::Past;
use super::scene::Scene;
use super::words::{end, moment, took};
use super::{Answer, Claim, Reason, removal};
use crate::base::{Map, Rule, ServerId, Term};
use crate::raft::{Message, RequestVote, RequestVoteReply, Role};
use crate::server::{Fact, Packet, Server};
use crate::trace::{Event, EventId, Passage, What};

/// The state of one vote.
pub struct Ballot {
    pub voter: ServerId,
    pub state: State,
    pub reason: Reason,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum State {
    Granted,
    Refused,
    /// The request or its answer is in flight, or waits for a disk.
    UnderWay,
    /// This request has failed for good.
    Lost,
}

/// Explains the voter's last answer to the candidate.
pub fn answer(scene: &Scene<'_>, voter: ServerId, candidate: ServerId) -> Answer {
    for server in [voter, candidate] {
        if scene.world.node(server).is_none() {
            return Answer::nothing(format!("There is no server {server} in this cluster."));
        }
    }
    if voter == candidate {
        let headline =
            format!("Whoever stands for election votes for itself, and so does {voter}.");
        return Answer::nothing(headline);
    }
    let no_vote = Claim::NoVote { voter, candidate };
    let removals = [voter, candidate].into_iter().filter_map(|id| removal::removal(scene, id));
    let Some(letter) = newest_request(scene, voter, candidate, |_| true) else {
        let headline = format!("{candidate} has not asked {voter} for its vote.");
        return Answer::new(headline, no_vote)
            .because(removals)
            .lacking("Whether it did so earlier", scene.trace);
    };
    let request = request(letter.passage).expect("only such were looked for");
    let ballot = after_request(scene, voter, candidate, request, &letter);
    let term = request.term;
    let (headline, claim) = match (ballot.state, request.pre_vote) {
        (State::Granted, false) => (
            format!("{voter} gave {candidate} its vote in term {term}."),
            Claim::Voted { voter, candidate },
        ),
        (State::Granted, true) => {
            (format!("{voter} would vote for {candidate}, which asked in term {term}."), no_vote)
        }
        (State::Refused, false) => {
            (format!("{voter} did not vote for {candidate} in term {term}."), no_vote)
        }
        (State::Refused, true) => (
            format!("{voter} would not vote for {candidate}, which asked in term {term}."),
            no_vote,
        ),
        (State::UnderWay | State::Lost, _) => (
            format!("{candidate} has no answer from {voter} to its request of term {term}."),
            no_vote,
        ),
    };
    Answer::new(headline, claim).because([ballot.reason]).because(removals)
}

/// The state of each vote for a candidate, its own first.
pub fn ballots(scene: &Scene<'_>, candidate: &Server) -> Vec<Ballot> {
    let members = candidate.raft().membership();
    let voters = members.all().filter(|voter| members.is_voter(*voter));
    let (own, others): (Vec<_>, Vec<_>) = voters.partition(|voter| *voter == candidate.id());
    let voters = own.into_iter().chain(others);
    voters.map(|voter| ballot(scene, candidate, voter)).collect()
}

fn ballot(scene: &Scene<'_>, candidate: &Server, voter: ServerId) -> Ballot {
    let (id, raft) = (candidate.id(), candidate.raft());
    let pre_vote = raft.role() == Role::PreCandidate;
    if voter == id {
        return own_ballot(scene, candidate, pre_vote);
    }
    let is_it = |request: &RequestVote| request.pre_vote == pre_vote && request.term == raft.term();
    match newest_request(scene, voter, id, is_it) {
        Some(letter) => {
            let request = request(letter.passage).expect("only such were looked for");
            after_request(scene, voter, id, request, &letter)
        }
        None => {
            let (state, text) = match raft.votes().get(&voter) {
                Some(true) => (State::Granted, format!("{voter} gave its vote.")),
                Some(false) => (State::Refused, format!("{voter} refused its vote.")),
                None => (
                    State::UnderWay,
                    format!("{voter} is asked as soon as the vote of {id} itself is durable."),
                ),
            };
            Ballot { voter, state, reason: Reason::new(text) }
        }
    }
}

fn own_ballot(scene: &Scene<'_>, candidate: &Server, pre_vote: bool) -> Ballot {
    let (id, raft) = (candidate.id(), candidate.raft());
    let voted = scene.newest_fact(id, |fact| is_vote(fact, raft.term(), id));
    let moments = voted.filter(|_| !pre_vote).map(|event| event.id);
    let (state, text) = if raft.votes().get(&id) == Some(&true) {
        (State::Granted, format!("{id} is for itself."))
    } else {
        let text = format!(
            "{id} votes for itself, but its disk does not have that yet: until then the vote does \
             not count, and nobody else is asked."
        );
        (State::UnderWay, text)
    };
    Ballot { voter: id, state, reason: Reason::new(text).at(moments) }
}

fn is_vote(fact: &Fact, term: Term, candidate: ServerId) -> bool {
    matches!(fact, Fact::Voted(in_term, whom) if (*in_term, *whom) == (term, candidate))
}

/// How far a vote request has come, and its answer.
fn after_request<'a>(
    scene: &Scene<'a>,
    voter: ServerId,
    candidate: ServerId,
    request: &RequestVote,
    letter: &Letter<'a>,
) -> Ballot {
    let kind = if request.pre_vote { "question" } else { "request" };
    if let Some(reason) = scene.not_arrived(letter, &format!("{candidate}'s {kind} to {voter}")) {
        return match letter.fate {
            Fate::OnItsWay(..) => {
                let reason = reason.because(scene.apart(candidate, voter));
                Ballot { voter, state: State::UnderWay, reason }
            }
            _ => Ballot { voter, state: State::Lost, reason },
        };
    }
    let Fate::Arrived(arrival) = letter.fate else { unreachable!("it did not fail to arrive") };
    let replies = scene.trace.after(arrival.id).filter(|event| match &event.what {
        What::Sent(passage) if between(passage, voter, candidate) => {
            reply(passage).is_some_and(|reply| reply.pre_vote == request.pre_vote)
        }
        _ => false,
    });
    // A duplicated request is answered twice, and one answer is enough.
    let replies = replies.filter_map(|sent| scene.letter(sent));
    let Some(answer) = replies.min_by_key(|letter| match letter.fate {
        Fate::Arrived(_) => 0,
        Fate::OnItsWay(..) => 1,
        Fate::Dropped(..) | Fate::Unknown => 2,
    }) else {
        return unanswered(scene, voter, arrival);
    };
    let sent = answer.sent;
    let granted = reply_of(&answer).granted;
    let (state, reason) = match (granted, request.pre_vote) {
        (true, false) => {
            let vote = scene.newest_fact(voter, |fact| is_vote(fact, request.term, candidate));
            let and_log = match scene.is_on(Rule::ElectionRestriction) {
                true => {
                    format!(", and the log of {candidate} is at least as up to date as its own")
                }
                false => String::new(),
            };
            let text = format!(
                "{voter} gave its vote: it had voted for nobody else in term {}{and_log}.",
                request.term
            );
            let reason = Reason::new(text).at([arrival.id]).at(vote.map(|event| event.id));
            (State::Granted, reason)
        }
        (true, true) => (
            State::Granted,
            Reason::new(format!("{voter} says that it would vote for {candidate}.")).at([sent.id]),
        ),
        (false, _) => (State::Refused, denial(scene, voter, candidate, request, arrival)),
    };
    let what = if granted { "yes" } else { "no" };
    match scene.not_arrived(&answer, &format!("{voter}'s {what} to {candidate}")) {
        None => Ballot { voter, state, reason },
        Some(missing) => {
            let state = match (state, answer.fate) {
                (State::Refused, _) => State::Refused,
                (_, Fate::OnItsWay(..)) => State::UnderWay,
                _ => State::Lost,
            };
            Ballot { voter, state, reason: missing.because([reason]) }
        }
    }
}

/// The request has arrived, but no answer was sent.
fn unanswered(scene: &Scene<'_>, voter: ServerId, arrival: &Event) -> Ballot {
    let crashed = scene.ended(voter).filter(|event| event.id > arrival.id);
    let (state, reason) = match crashed {
        Some(event) => (
            State::Lost,
            Reason::new(format!("{voter} went down before its answer left."))
                .at([arrival.id, event.id]),
        ),
        None => (
            State::UnderWay,
            Reason::new(format!(
                "{voter} has the request; its answer leaves once its disk has what it promises."
            ))
            .at([arrival.id])
            .because(scene.halted(voter)),
        ),
    };
    Ballot { voter, state, reason }
}

/// Puts the reason of a refusal into words.
fn denial(
    scene: &Scene<'_>,
    voter: ServerId,
    candidate: ServerId,
    request: &RequestVote,
    arrival: &Event,
) -> Reason {
    let past = Past::before(scene, voter, arrival.id);
    let no = format!("{voter} said no to {candidate}");
    let (text, shown_by) = match denial::find(scene, (voter, candidate), request, arrival, &past) {
        Some(Denial::StaleTerm(term)) => (
            format!(
                "{no}: it was in term {term} already, and {candidate} in term {}.",
                request.term
            ),
            past.moment,
        ),
        Some(Denial::Leads(since)) => (
            format!("{no}: it led itself, and had just heard a majority (dissertation §4.2.3)."),
            Some(since),
        ),
        Some(Denial::HeardLeader { leader, heard, silence }) => (
            format!(
                "{no}: it had heard its leader {leader} {} before, and helps nobody to depose a leader \
                 that it heard within {} (dissertation §4.2.3).",
                took(silence),
                took(scene.world.config().election_timeout_min),
            ),
            Some(heard),
        ),
        Some(Denial::VotedFor(other, event)) => (
            format!(
                "{no}: it had voted for {other} in term {}, and votes once a term (§5.2).",
                request.term
            ),
            Some(event),
        ),
        Some(Denial::LogIsNewer(log)) => (
            format!(
                "{no}: its own log is more up to date, by last term first and then by length. It \
                 ends at {}, that of {candidate} at {} (§5.4.1).",
                end(log),
                end(request.last_log),
            ),
            past.log_moment,
        ),
        Some(Denial::Abstains) => (
            format!(
                "{no}: it had lost blocks, and votes for nobody until a leader has refilled it."
            ),
            past.log_moment,
        ),
        None => (format!("{no}; why is no longer in the trace."), None),
    };
    Reason::new(text).at([arrival.id]).at(shown_by.filter(|event| *event != arrival.id))
}

fn newest_request<'a>(
    scene: &Scene<'a>,
    voter: ServerId,
    candidate: ServerId,
    is_it: impl Fn(&RequestVote) -> bool,
) -> Option<Letter<'a>> {
    scene.newest_letter(|passage| {
        between(passage, candidate, voter) && request(passage).is_some_and(&is_it)
    })
}

fn request(passage: &Passage) -> Option<&RequestVote> {
    match &*passage.packet {
        Packet::Raft(Message::RequestVote(request), _) => Some(request),
        _ => None,
    }
}

fn reply(passage: &Passage) -> Option<&RequestVoteReply> {
    match &*passage.packet {
        Packet::Raft(Message::RequestVoteReply(reply), _) => Some(reply),
        _ => None,
    }
}

fn reply_of<'a>(letter: &Letter<'a>) -> &'a RequestVoteReply {
    reply(letter.passage).expect("only such were looked for")
}

/// How a server won the election of a term.
pub fn won(scene: &Scene<'_>, leader: ServerId, term: Term) -> Option<Reason> {
    let won =
        scene.newest_fact(leader, |fact| matches!(fact, Fact::BecameLeader(it) if *it == term))?;
    let mut votes: Map<ServerId, EventId> = Map::new();
    for event in scene.before(won.id) {
        match &event.what {
            What::Server(voter, Fact::Voted(in_term, candidate))
                if (*in_term, *candidate) == (term, leader) =>
            {
                votes.insert(*voter, event.id);
            }
            What::Server(whose, Fact::BecameCandidate(in_term))
                if (*whose, *in_term) == (leader, term) =>
            {
                // The event of its own vote may come just before.
                votes.insert(leader, event.id);
                break;
            }
            _ => {}
        }
    }
    let voters = super::words::list(votes.keys());
    let text = format!(
        "{leader} won the election of term {term} at {}, with the votes of {voters}.",
        moment(won.at),
    );
    Some(Reason::new(text).at([won.id]).at(votes.iter().map(|(_, event)| *event)))
}
