//! Summaries of two branches of a run (alternative continuations of a common past), for showing
//! them side by side.

use crate::check::Committed;
use crate::sim::{Node, Simulation};
use raftbank_bank::base::{AccountId, Index, Map, ServerId, Term, Time};
use raftbank_raft::Role;

/// The state of a run at one moment: its leader, committed chain, balances and servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchSummary {
    pub at: Time,
    /// The leader and its term. Among several leaders, it is the one with the highest term.
    pub leader: Option<(ServerId, Term)>,
    /// The index of the last committed block.
    pub committed: Index,
    /// The balances after that block.
    pub balances: Map<AccountId, u64>,
    pub servers: Vec<ServerStanding>,
}

/// The Raft state of one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerStanding {
    pub id: ServerId,
    /// The role, or `None` if the server is down.
    pub role: Option<Role>,
    pub term: Term,
    /// The commit index.
    pub commit: Index,
    /// The last log index.
    pub last: Index,
}

/// The summaries of two runs, and their common committed prefix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    pub left: BranchSummary,
    pub right: BranchSummary,
    /// The index up to which their committed chains are equal, or `None` if they diverge before the
    /// blocks that are still retained.
    pub common: Option<Index>,
}

impl BranchSummary {
    /// Summarizes the current state of a simulation.
    pub fn of(simulation: &Simulation) -> Self {
        let world = simulation.world();
        let committed = simulation.checkers().committed();
        Self {
            at: world.now(),
            leader: world.view().leader().and_then(|leader| Some((leader.id, leader.term?))),
            committed: committed.height(),
            balances: committed.balances().iter().copied().collect(),
            servers: world.nodes().map(|(id, node)| server(id, node)).collect(),
        }
    }
}

fn server(id: ServerId, node: &Node) -> ServerStanding {
    let raft = node.server().map(|server| server.raft());
    ServerStanding {
        id,
        role: raft.map(|raft| raft.role()),
        term: raft.map_or_default(|raft| raft.term()),
        commit: raft.map_or_default(|raft| raft.commit()),
        last: raft.map_or_default(|raft| raft.last_index()),
    }
}

impl Comparison {
    /// Compares the current states of two simulations.
    pub fn of(left: &Simulation, right: &Simulation) -> Self {
        let common = common(left.checkers().committed(), right.checkers().committed());
        Self { left: BranchSummary::of(left), right: BranchSummary::of(right), common }
    }
}

/// Finds the last index at which two chains agree. Chains that agree at an index agree below it.
fn common(left: &Committed, right: &Committed) -> Option<Index> {
    let (low, high) = (left.base().max(right.base()), left.height().min(right.height()));
    let same = |height: u64| left.block(Index(height)) == right.block(Index(height));
    (low.0..=high.0).rev().find(|height| same(*height)).map(Index)
}
