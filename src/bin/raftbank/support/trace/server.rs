//! The `server` field of a JSON trace line: a server's state after a simulation step.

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
pub(super) struct State {
    server: ServerId,
    role: &'static str,
    /// The term and the vote on disk, which a restart would recover.
    durable_term: u64,
    durable_vote: Option<ServerId>,
    #[serde(flatten)]
    raft: Option<Raft>,
}

/// The volatile Raft state, which a server that is down does not have.
#[derive(Serialize)]
struct Raft {
    term: u64,
    vote: Option<ServerId>,
    log_length: u64,
    last_term: u64,
    /// The last log index that is synced to disk.
    durable: u64,
    commit: u64,
    applied: u64,
    /// The last index that the snapshot covers, or 0.
    snapshot: u64,
    configuration: Configuration,
}

/// The cluster membership in this server's log.
#[derive(Serialize)]
struct Configuration {
    voters: Set<ServerId>,
    /// The old voters during a change by joint consensus.
    outgoing: Set<ServerId>,
    learners: Set<ServerId>,
}

pub(super) fn state(id: ServerId, simulation: &Simulation) -> State {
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
