//! Follows the user's newest pending payment: where it is, or what it waits for.

use super::claim::{Claim, Payment};
use super::cluster_summary::ClusterSummary;
use super::leader_work;
use crate::bank::{RequestId, Verdict};
use crate::base::{ServerId, Time};
use crate::chain::Body;
use crate::client::{RequestState, Status};
use crate::server::{Packet, Server};
use crate::sim::{ActionKind, Simulation, World};

/// Returns the requests that the sidebar follows: all, or under load only the user's own.
pub fn watched(world: &World) -> Vec<&RequestState> {
    let requests = world.clients().flat_map(|client| client.requests());
    requests.filter(|state| !world.load().is_on() || is_users(world, state)).collect()
}

fn is_users(world: &World, state: &RequestState) -> bool {
    let actions = world.actions();
    let later = &actions[actions.partition_point(|it| it.at < state.submitted_at)..];
    later.iter().take_while(|it| it.at == state.submitted_at).any(|it| {
        matches!(it.action.kind(), ActionKind::Submit { client, operation, .. }
            if client == state.request.id.client && operation == state.request.operation)
    })
}

/// Looks up a request, if it is a payment that its client still remembers.
pub fn find(world: &World, id: RequestId) -> Option<Payment> {
    let requests = world.client(id.client)?.requests();
    Payment::of(&requests.iter().find(|state| state.request.id == id)?.request)
}

/// Returns a request's answer and its time, once it is on its way to the client or has arrived.
pub fn answer(world: &World, state: &RequestState) -> Option<(Time, Verdict)> {
    if let Status::Done { verdict, at } = state.status {
        return Some((at, verdict));
    }
    world.in_flight().find_map(|(_, flight)| match &*flight.packet {
        Packet::Reply(reply, _) if reply.id == state.request.id && reply.verdict.is_final() => {
            Some((flight.sent_at, reply.verdict))
        }
        _ => None,
    })
}

/// Reports the newest of `requests` that is a payment without an answer. `state` has the claims
/// about the cluster, the most important first.
pub fn pending(
    simulation: &Simulation,
    cluster: &ClusterSummary,
    requests: &[&RequestState],
    state: &[Claim],
) -> Option<Claim> {
    let open = requests.iter().filter(|it| it.status == Status::Pending);
    let open = open.filter(|it| answer(cluster.world, it).is_none());
    let payments = open.filter_map(|it| Some((*it, Payment::of(&it.request)?)));
    let (request, payment) = payments.max_by_key(|(it, _)| it.submitted_at)?;
    let during = |claim: Option<&Claim>| {
        Some(Claim::Pending { payment, during: claim.cloned().map(Box::new) })
    };
    let Some(leader) = cluster.leader.filter(|leader| cluster.can_commit(leader)) else {
        // A blocked leader is the reason, whatever elections begin meanwhile.
        let is_election = |claim: &&Claim| {
            use Claim::{Asks, Candidate, Rivals, SplitVote};
            matches!(claim, Asks { .. } | Candidate { .. } | Rivals { .. } | SplitVote { .. })
        };
        return during(state.iter().find(|it| cluster.leader.is_none() || !is_election(it)));
    };
    let (mining, copying) =
        (leader_work::mining(cluster, leader), leader_work::copying(simulation, cluster, leader));
    if leader.mining().is_some_and(|it| holds(it.candidate().body(), payment.id)) {
        return mining;
    }
    if let Some(Claim::Copying { height, .. }) = &copying
        && leader.block_at(*height).is_some_and(|block| holds(block.body(), payment.id))
    {
        return copying;
    }
    if !has_request(leader, payment.id) {
        let is_near = |to| cluster.are_connected(leader.id(), to);
        let sent = leader_work::asked(cluster, |it, to| it == payment && is_near(to));
        let stuck = request.last_target.and_then(|target| minority(cluster, leader, target));
        let stuck = stuck.map(|server| Claim::InMinority { payment, server, leader: leader.id() });
        if let Some(claim) = sent.or(stuck) {
            return Some(claim);
        }
    }
    let change =
        state.iter().find(|it| matches!(it, Claim::HandsOver { .. } | Claim::Elected { .. }));
    during(change.or(copying.as_ref()).or(mining.as_ref()))
}

fn holds(body: &Body, id: RequestId) -> bool {
    body.transactions.iter().any(|transaction| transaction.id == id)
}

/// Whether a server has a request in its mempool or in an uncommitted block.
fn has_request(server: &Server, id: RequestId) -> bool {
    let raft = server.raft();
    let open = raft.log().between(raft.commit(), raft.last_index());
    server.mempool().iter().any(|request| request.id == id)
        || open.iter().any(|block| holds(block.body(), id))
}

/// Returns the server that handles requests sent to `target`, if neither reaches the leader or a
/// majority.
fn minority(cluster: &ClusterSummary, leader: &Server, target: ServerId) -> Option<ServerId> {
    let is_apart = |id: &ServerId| {
        cluster.is_running(*id)
            && !cluster.are_connected(leader.id(), *id)
            && cluster.view.reach(*id).is_some_and(|reach| !reach.is_quorum())
    };
    let followed = cluster.world.server(target)?.raft().leader();
    is_apart(&target).then(|| followed.filter(is_apart).unwrap_or(target))
}
