//! Claims about the leader's work: its election, incoming payments, mining, replication and
//! throughput.

use super::claim::{BlockContents, Claim, Handling, Payment, Quorum};
use super::cluster_summary::ClusterSummary;
use super::commentary::PlaybackSpeed;
use crate::bank::{Operation, Outcome, Request, Transaction};
use crate::base::{Endpoint, Rule, ServerId, Set, Span, Time};
use crate::chain::Body;
use crate::model::queries::block_copies;
use crate::raft::Message;
use crate::server::{Fact, Packet, Server};
use crate::sim::{Simulation, World};
use crate::trace::{Event, EventKind};

/// Reports an election that the leader has won since a time, with the votes that decided it.
pub fn elected(
    simulation: &Simulation,
    cluster: &ClusterSummary,
    leader: &Server,
    since: Time,
) -> Option<Claim> {
    let (id, term, trace) = (leader.id(), leader.raft().term(), simulation.trace());
    let Quorum { needed, of } = quorum(cluster)?;
    let is_win = |it: &&Event| matches!(it.what, EventKind::Server(by, Fact::BecameLeader(won)) if by == id && won == term);
    let is_start =
        |it: &Event| matches!(it.what, EventKind::Server(by, Fact::BecameCandidate(_)) if by == id);
    let win = trace.since(since).find(is_win)?.id;
    let election = trace.iter().rev().skip_while(|it| it.id > win).take_while(|it| !is_start(it));
    let voters = election.filter_map(|event| {
        let EventKind::Arrived(envelope) = &event.what else { return None };
        let Packet::Raft(Message::RequestVoteReply(reply), _) = &*envelope.packet else {
            return None;
        };
        let is_vote = reply.granted && !reply.pre_vote && reply.term == term;
        (is_vote && envelope.to == Endpoint::Server(id)).then_some(envelope.from)
    });
    let votes = 1 + voters.collect::<Set<_>>().len();
    // Any other number means that the members have changed, or that a vote did not count.
    (votes == needed).then_some(Claim::Elected { leader: id, votes, of })
}

/// Returns the majority, unless it takes two majorities or only one server.
fn quorum(cluster: &ClusterSummary) -> Option<Quorum> {
    let (needed, of) = (cluster.needed(), cluster.voters());
    (of > 1 && !cluster.members.is_joint()).then_some(Quorum { needed, of })
}

/// Reports the block being replicated: the first uncommitted one of the leader's own term.
/// Committing it commits all earlier blocks too (paper §5.4.2).
pub fn copying(
    simulation: &Simulation,
    cluster: &ClusterSummary,
    leader: &Server,
) -> Option<Claim> {
    let (id, raft) = (leader.id(), leader.raft());
    let by_own_term = cluster.world.config().rules.is_on(Rule::CommitCurrentTerm);
    let counts = |term| !by_own_term || term == raft.term();
    let open = raft.log().between(raft.commit(), raft.last_index());
    let block = open.iter().find(|block| counts(block.term()))?;
    if cluster.members.all().all(|other| other == id) {
        return None;
    }
    let height = block.height();
    let missing = block_copies(simulation, block).missing();
    let missing = (!raft.membership().is_joint()).then_some(missing);
    let (cargo, quorum) = (cargo(block.body()), quorum(cluster));
    Some(Claim::Copying { leader: id, height, cargo, missing, quorum })
}

pub fn mining(cluster: &ClusterSummary, leader: &Server) -> Option<Claim> {
    let mining = leader.mining()?;
    let body = mining.candidate().body();
    // A block that changes the members is committed by another quorum.
    let quorum = quorum(cluster).filter(|_| body.membership.is_none());
    Some(Claim::Mining { leader: leader.id(), height: mining.height(), cargo: cargo(body), quorum })
}

/// Reports the oldest payment in flight that `is_wanted` accepts, given its target.
pub fn asked(
    cluster: &ClusterSummary,
    is_wanted: impl Fn(Payment, ServerId) -> bool,
) -> Option<Claim> {
    let asked = cluster.world.in_flight().filter_map(|(_, flight)| {
        let Endpoint::Server(to) = flight.to else { return None };
        let wanted = |request: &Request| Payment::of(request).filter(|it| is_wanted(*it, to));
        let claim = match (&*flight.packet, flight.from) {
            (Packet::Request(request), _) => {
                Claim::Request { payment: wanted(request)?, to, then: then(cluster.world, to) }
            }
            (Packet::Relay { request, .. }, Endpoint::Server(from)) => {
                Claim::Relay { payment: wanted(request)?, from, to }
            }
            _ => return None,
        };
        Some((flight.sent_at, claim))
    });
    asked.min_by_key(|(at, _)| *at).map(|(_, claim)| claim)
}

/// Reports the throughput under load, and the servers that are cut off.
pub fn rate(
    simulation: &Simulation,
    cluster: &ClusterSummary,
    leader: &Server,
    speed: PlaybackSpeed,
) -> Option<Claim> {
    let metrics = simulation.metrics();
    let width = metrics.width().0.max(1);
    let wanted = speed.news().0.max(Span::secs(1).0);
    let buckets = metrics.buckets().len().saturating_sub(1);
    let looked_at = usize::try_from(wanted.div_ceil(width)).unwrap_or(usize::MAX).min(buckets);
    let over = metrics.buckets().skip(buckets - looked_at).take(looked_at);
    let paid: u64 = over.map(|bucket| u64::from(bucket.committed)).sum();
    let rate = (paid * Span::secs(1).0 + width / 2).checked_div(width * looked_at as u64)?;
    let cut_off = cluster.cut_off_from(leader.id());
    (rate > 0).then_some(Claim::Busy { leader: leader.id(), rate, cut_off })
}

fn then(world: &World, server: ServerId) -> Handling {
    let Some(server) = world.server(server) else { return Handling::Nothing };
    match server.raft().leader() {
        Some(leader) if leader == server.id() => Handling::Writes,
        Some(leader) => Handling::PassesOn(leader),
        None => Handling::Keeps,
    }
}

impl Payment {
    pub(super) fn of(request: &Request) -> Option<Self> {
        match request.operation {
            Operation::Transfer { to, amount } => Some(Self { id: request.id, to, amount }),
            Operation::Balance => None,
        }
    }
}

pub fn cargo(body: &Body) -> BlockContents {
    match (body.transactions.as_slice(), body.outcomes.first()) {
        ([], _) if body.membership.is_some() => BlockContents::Members,
        ([], _) => BlockContents::Nothing,
        ([only], Some(Outcome::Refused(_))) => BlockContents::Refusal(only.into()),
        ([only], _) => BlockContents::Payment(only.into()),
        (several, _) => BlockContents::Payments(several.len()),
    }
}

impl From<&Transaction> for Payment {
    fn from(one: &Transaction) -> Self {
        Self { id: one.id, to: one.to, amount: one.amount }
    }
}
