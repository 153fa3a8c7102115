//! Claims about the leader's work: its election, incoming payments, mining, replication, replies
//! and throughput.

use super::claim::{BlockContents, Claim, Handling, Payment};
use super::cluster_summary::ClusterSummary;
use super::commentary::PlaybackSpeed;
use crate::bank::{Operation, Outcome, Refusal, Request, RequestId, Transaction, Verdict};
use crate::base::{Endpoint, Rule, ServerId, Span, Time};
use crate::chain::Body;
use crate::client::Status;
use crate::server::{Fact, Packet, Server};
use crate::sim::{Simulation, World};
use crate::trace::EventKind;
use crate::ui::model::queries::block_copies;

pub fn elected(
    simulation: &Simulation,
    cluster: &ClusterSummary,
    leader: &Server,
    speed: PlaybackSpeed,
) -> Option<Claim> {
    let (id, term, of) = (leader.id(), leader.raft().term(), cluster.voters());
    let since = since(cluster.world, speed.news());
    let won = |what: &EventKind| matches!(what, EventKind::Server(by, Fact::BecameLeader(in_term)) if *by == id && *in_term == term);
    if of == 1
        || cluster.members.is_joint()
        || !simulation.trace().since(since).any(|it| won(&it.what))
    {
        return None;
    }
    let chose =
        |server: &&&Server| server.raft().term() == term && server.raft().vote() == Some(id);
    let votes = cluster.up.iter().filter(chose).count();
    (votes >= cluster.needed()).then_some(Claim::Elected { leader: id, votes, of })
}

/// Reports the newest reply that a client has received or is about to receive.
pub fn answered(cluster: &ClusterSummary, news: Span) -> Option<Claim> {
    let since = since(cluster.world, news);
    let in_flight = cluster.world.in_flight().filter_map(|(_, flight)| match &*flight.packet {
        Packet::Reply(reply, _) => Some((flight.sent_at, reply.id, reply.verdict)),
        _ => None,
    });
    let requests = cluster.world.clients().flat_map(|client| client.requests());
    let arrived = requests.filter_map(|state| match state.status {
        Status::Done { verdict, at } if at >= since => Some((at, state.request.id, verdict)),
        _ => None,
    });
    let (_, request, verdict) = in_flight.chain(arrived).max_by_key(|(at, id, _)| (*at, *id))?;
    let payment = payment(cluster.world, request);
    Some(match verdict {
        Verdict::Committed { height } => Claim::Paid { payment: payment?, height },
        Verdict::Refused { refusal: Refusal::InsufficientFunds { balance }, .. } => {
            Claim::Refused { payment: payment?, balance }
        }
        Verdict::Balance { committed: balance, .. } if !cluster.world.load().is_on() => {
            Claim::Told { request, balance }
        }
        _ => return None,
    })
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
    Some(Claim::Copying { leader: id, height, cargo: cargo(block.body()), missing })
}

pub fn mining(leader: &Server) -> Option<Claim> {
    let mining = leader.mining()?;
    let cargo = cargo(mining.candidate().body());
    Some(Claim::Mining { leader: leader.id(), height: mining.height(), cargo })
}

/// Reports the oldest payment that is in flight to a server.
pub fn asked(cluster: &ClusterSummary) -> Option<Claim> {
    let asked = cluster.world.in_flight().filter_map(|(_, flight)| {
        let Endpoint::Server(to) = flight.to else { return None };
        let claim = match (&*flight.packet, flight.from) {
            (Packet::Request(request), _) => {
                let then = then(cluster.world, to);
                Claim::Request { payment: Payment::of(request)?, to, then }
            }
            (Packet::Relay { request, .. }, Endpoint::Server(from)) => {
                Claim::Relay { payment: Payment::of(request)?, from, to }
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

/// Looks up a request, if it is a payment that its client still remembers.
pub fn payment(world: &World, id: RequestId) -> Option<Payment> {
    let requests = world.client(id.client)?.requests();
    Payment::of(&requests.iter().find(|state| state.request.id == id)?.request)
}

fn since(world: &World, span: Span) -> Time {
    Time(world.now().0.saturating_sub(span.0))
}

impl Payment {
    fn of(request: &Request) -> Option<Self> {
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
