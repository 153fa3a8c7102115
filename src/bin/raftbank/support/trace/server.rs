//! Servers after a step.

use raftbank::base::{Membership, ServerId, Set};
use raftbank::disk::Disk;
use raftbank::disk::layout::ServerKey;
use raftbank::raft::Role;
use raftbank::server::Server;
use raftbank::sim::Simulation;
use raftbank::trace::DiskRecord;
use serde::Serialize;

/// A server after the step.
#[derive(Serialize)]
pub struct State {
    server: ServerId,
    role: &'static str,
    /// The term and the vote on its disk: what it would come back with.
    durable_term: u64,
    durable_vote: Option<ServerId>,
    #[serde(flatten)]
    raft: Option<Raft>,
}

/// What Raft holds; a server that is down has only its disk.
#[derive(Serialize)]
struct Raft {
    term: u64,
    vote: Option<ServerId>,
    log_length: u64,
    last_term: u64,
    /// How far the log is on its disk.
    durable: u64,
    commit: u64,
    applied: u64,
    /// The height up to which a snapshot stands for the log; 0 without one.
    snapshot: u64,
    configuration: Configuration,
}

/// Who belongs to the cluster, as the server sees it.
#[derive(Serialize)]
struct Configuration {
    voters: Set<ServerId>,
    outgoing: Set<ServerId>,
    learners: Set<ServerId>,
}

pub fn state(id: ServerId, simulation: &Simulation) -> State {
    let server = simulation.world().server(id);
    let role = match server.map(|server| server.raft().role()) {
        None => "down",
        Some(Role::Follower) => "follower",
        Some(Role::PreCandidate) => "pre_candidate",
        Some(Role::Candidate) => "candidate",
        Some(Role::Leader) => "leader",
    };
    let (durable_term, durable_vote) = on_disk(id, simulation);
    State { server: id, role, durable_term, durable_vote, raft: server.map(raft) }
}

fn on_disk(id: ServerId, simulation: &Simulation) -> (u64, Option<ServerId>) {
    let node = simulation.world().node(id).expect("a server has a machine");
    let text = node.disk().read(&ServerKey::State.to_string()).ok().flatten();
    match text.and_then(|text| DiskRecord::read(ServerKey::State, &text)) {
        Some(DiskRecord::State { term, vote, .. }) => (term.0, vote),
        _ => (0, None),
    }
}

fn raft(server: &Server) -> Raft {
    let raft = server.raft();
    Raft {
        term: raft.term().0,
        vote: raft.vote(),
        log_length: raft.last_index().0,
        last_term: raft.last_term().0,
        durable: raft.durable().0,
        commit: raft.commit().0,
        applied: server.applied().0,
        snapshot: raft.snapshot().map_or(0, |snapshot| snapshot.last.index.0),
        configuration: configuration(raft.membership()),
    }
}

fn configuration(membership: &Membership) -> Configuration {
    Configuration {
        voters: membership.voters().clone(),
        outgoing: membership.outgoing().clone(),
        learners: membership.learners().clone(),
    }
}
