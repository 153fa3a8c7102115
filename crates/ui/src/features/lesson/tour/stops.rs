//! The moments within a step at which the tour pauses, because they pass too quickly to be seen: a
//! block is mined, and an election has its timeout, its votes and its majority.
//!
//! A stop has a rule, which holds in every bank, and a report from the trace. The report is about
//! the past, so it stays true whatever the visitor does next.

use super::evidence::is_waiting;
use super::task::Task;
use crate::model::explanation::Explanation;
use crate::model::queries::{voters_up, votes_needed};
use crate::model::standing::members;
use crate::text::prose::{block, number};
use raftbank_bank::base::{Endpoint, Index, Map, ServerId, Set, Term};
use raftbank_bank::server::{Fact, Packet};
use raftbank_raft::Message;
use raftbank_scenario::Target;
use raftbank_sim::sim::Simulation;
use raftbank_sim::trace::{Envelope, EventKind};
use raftbank_text::list;

#[derive(Clone, Debug)]
pub(super) struct Stop {
    pub kind: StopKind,
    pub report: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StopKind {
    /// The block at this index is being mined.
    Mining(Index),
    /// The first server has asked for votes in this term.
    Timeout(Term),
    /// The votes that decide this term are cast, and the last of them is still in flight.
    Votes(Term),
    Majority,
}

/// A vote for another server.
struct Vote {
    term: Term,
    voter: ServerId,
    candidate: ServerId,
}

impl Stop {
    /// Returns the stop that the newest event leads to, after the step's `previous` one.
    pub(super) fn at(
        event: &EventKind,
        task: Task,
        previous: Option<StopKind>,
        simulation: &Simulation,
    ) -> Option<Self> {
        match (task, event) {
            (Task::PayOnOneServer, EventKind::Server(server, Fact::MiningBegan { .. }))
                if previous.is_none() =>
            {
                mining(*server, simulation)
            }
            (Task::Election, EventKind::Sent(envelope)) => {
                timeout(envelope, previous).or_else(|| votes(envelope, previous, simulation))
            }
            (Task::Election, EventKind::Server(winner, Fact::BecameLeader(term))) => {
                majority(*winner, *term, simulation)
            }
            _ => None,
        }
    }
}

impl StopKind {
    pub(super) fn title(self) -> &'static str {
        match self {
            Self::Mining(_) => "mining",
            Self::Timeout(_) => "the timeout",
            Self::Votes(_) => "the votes",
            Self::Majority => "the majority",
        }
    }

    /// Returns the text that takes the place of the step's own.
    pub(super) fn rule(self) -> Explanation {
        match self {
            Self::Mining(index) => Explanation::pointing(
                Target::Nonce(index),
                "To mine a block, a server tries numbers, called [*nonces*].",
                "It goes on until the block’s fingerprint, its *hash*, starts with enough zeros.",
            ),
            Self::Timeout(_) => Explanation::pointing(
                Target::Term,
                "A server whose ring runs out becomes a *candidate*.",
                "Without heartbeats, the timer rings run down. Each election begins a new [*term*].",
            ),
            Self::Votes(_) => Explanation::pointing(
                Target::Term,
                "A server has one vote in each [term].",
                "It goes to the first candidate that asks, unless that one’s chain is behind.",
            ),
            Self::Majority => Explanation::pointing(
                Target::Leader,
                "A majority of the votes makes a candidate the [leader].",
                "Its heartbeats refill the others’ rings.",
            ),
        }
    }

    /// Returns the term of the election, while that is undecided.
    fn open_term(self) -> Option<Term> {
        match self {
            Self::Timeout(term) | Self::Votes(term) => Some(term),
            Self::Mining(_) | Self::Majority => None,
        }
    }
}

impl Vote {
    fn granted_in(envelope: &Envelope) -> Option<Self> {
        let Packet::Raft(Message::RequestVoteReply(reply), _) = &*envelope.packet else {
            return None;
        };
        let Endpoint::Server(voter) = envelope.from else { return None };
        let Endpoint::Server(candidate) = envelope.to else { return None };
        (reply.granted && !reply.pre_vote).then_some(Self { term: reply.term, voter, candidate })
    }
}

/// Stops as a server starts to mine a payment. A block's card shows its nonce only until it is mined.
fn mining(miner: ServerId, simulation: &Simulation) -> Option<Stop> {
    let world = simulation.world();
    let mining = world.server(miner)?.mining()?;
    let is_awaited = is_waiting(world) && !mining.candidate().body().transactions.is_empty();
    let report =
        format!("{miner} began to mine {}, counting up from nonce 0.", block(mining.height()));
    is_awaited.then_some(Stop { kind: StopKind::Mining(mining.height()), report })
}

/// Stops at the first vote request of a term, unless a leader has asked for that election.
fn timeout(sent: &Envelope, previous: Option<StopKind>) -> Option<Stop> {
    let Packet::Raft(Message::RequestVote(request), _) = &*sent.packet else { return None };
    let (candidate, term) = (sent.from, request.term);
    let undecided = previous.and_then(StopKind::open_term);
    if request.pre_vote || request.transfer || undecided >= Some(term) {
        return None;
    }
    let cause = match undecided {
        Some(earlier) => format!("Nobody had won term {earlier} when {candidate}’s timer ran out."),
        None => format!("{candidate}’s timer ran out."),
    };
    let report = format!(
        "{cause} It voted for itself in term {term}, asked for votes, and reset its timer."
    );
    Some(Stop { kind: StopKind::Timeout(term), report })
}

/// Stops once a candidate has been given enough votes, or every running server has used its own.
fn votes(sent: &Envelope, previous: Option<StopKind>, simulation: &Simulation) -> Option<Stop> {
    let Some(StopKind::Timeout(term)) = previous else { return None };
    let Packet::Raft(Message::RequestVoteReply(_), _) = &*sent.packet else { return None };
    let (world, supporters) = (simulation.world(), supporters(term, simulation));
    let needed = votes_needed(world);
    let has_enough = supporters.iter().any(|(candidate, others)| {
        others.len() + usize::from(members(world).is_voter(*candidate)) >= needed
    });
    let has_voted = |id: ServerId| {
        supporters.iter().any(|(candidate, others)| *candidate == id || others.contains(&id))
    };
    if !has_enough && !voters_up(world).iter().all(|server| has_voted(server.id())) {
        return None;
    }

    // A vote for a candidate that has crashed since is spent all the same.
    let describe = |(candidate, others): (&ServerId, &Set<ServerId>)| {
        if others.is_empty() {
            return format!("{candidate} voted for itself.");
        }
        let fate = if world.server(*candidate).is_none() { ", which went down" } else { "" };
        format!("{} voted for {candidate}{fate}.", list(others))
    };
    let mut sentences: Vec<String> = supporters.iter().map(describe).collect();
    sentences.push(if has_enough {
        "A vote counts once it arrives.".to_owned()
    } else {
        format!("The vote was split: nobody got {}.", number(needed))
    });
    Some(Stop { kind: StopKind::Votes(term), report: sentences.join(" ") })
}

/// Lists the candidates of a term, each with the other servers that have sent it their vote.
fn supporters(term: Term, simulation: &Simulation) -> Map<ServerId, Set<ServerId>> {
    let mut supporters: Map<ServerId, Set<ServerId>> = Map::new();
    for event in simulation.trace().iter() {
        let EventKind::Sent(sent) = &event.kind else { continue };
        if let Some(vote) = Vote::granted_in(sent).filter(|vote| vote.term == term) {
            supporters.entry(vote.candidate).or_default().insert(vote.voter);
        } else if let Packet::Raft(Message::RequestVote(request), _) = &*sent.packet
            && let Endpoint::Server(candidate) = sent.from
            && request.term == term
        {
            supporters.entry(candidate).or_default();
        }
    }
    supporters
}

/// Stops at a victory, if the trace still has the votes that reached the winner.
fn majority(winner: ServerId, term: Term, simulation: &Simulation) -> Option<Stop> {
    let arrived = simulation.trace().iter().filter_map(|event| match &event.kind {
        EventKind::Arrived(envelope) => Vote::granted_in(envelope),
        _ => None,
    });
    let received = arrived.filter(|vote| vote.term == term && vote.candidate == winner);
    let others: Set<ServerId> = received.map(|vote| vote.voter).collect();
    let world = simulation.world();
    let own = members(world).is_voter(winner).then(|| "its own".to_owned());
    let votes = others.len() + usize::from(own.is_some());
    let owners = others.iter().map(|voter| format!("{voter}’s"));
    let report = format!(
        "{winner} was elected for term {term} with {} of {} votes: {}.",
        number(votes),
        number(members(world).voters().len()),
        list(own.into_iter().chain(owners))
    );
    (votes >= votes_needed(world)).then_some(Stop { kind: StopKind::Majority, report })
}
