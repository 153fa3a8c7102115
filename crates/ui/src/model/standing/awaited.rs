//! The work that a cluster has left.

use super::repair::is_repairing;
use raftbank_bank::bank::Operation;
use raftbank_bank::base::{Rule, ServerId};
use raftbank_bank::client::Status;
use raftbank_bank::server::Server;
use raftbank_raft::Role;
use raftbank_sim::sim::World;
use raftbank_view::ClusterView;

/// Something that needs time to finish. If there are several, the first variant wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Awaited {
    Payment,
    BalanceCheck,
    Repair,
    /// A leader can be elected, or check-quorum will depose one that cannot commit.
    Election,
    /// A block is not mined yet, or a server that the leader reaches has not committed it.
    Block,
}

impl Awaited {
    /// Returns what the cluster has left to do, or `None` if time would bring nothing new.
    pub(crate) fn of(world: &World) -> Option<Self> {
        Self::ignoring(world, None)
    }

    /// Like [`Self::of`], but does not wait for the server `except`.
    pub(super) fn ignoring(world: &World, except: Option<ServerId>) -> Option<Self> {
        let requests = world.clients().flat_map(|client| client.requests());
        let pending = requests.filter(|state| state.status == Status::Pending);
        let request = pending.map(|state| match state.request.operation {
            Operation::Transfer { .. } => Self::Payment,
            Operation::Balance => Self::BalanceCheck,
        });
        let repair = is_repairing(world).then_some(Self::Repair);
        request.min().or(repair).or_else(|| Self::of_raft(world, except))
    }

    pub(crate) fn is_request(self) -> bool {
        matches!(self, Self::Payment | Self::BalanceCheck)
    }

    /// Returns the election or the block that is awaited, apart from any request or repair.
    fn of_raft(world: &World, except: Option<ServerId>) -> Option<Self> {
        // Without check-quorum, a leader that is cut off stays one for ever.
        let view = world.view();
        let running_leaders = || world.leaders().filter(|leader| view.is_running(leader.id()));
        let is_stuck = |leader: &&Server| !view.can_commit(leader.id());
        let checks_quorum = world.config().rules.is_on(Rule::CheckQuorum);
        if checks_quorum && running_leaders().any(|leader| is_stuck(&leader)) {
            return Some(Self::Election);
        }
        let Some(leader) = running_leaders().find(|leader| !is_stuck(leader)) else {
            return (!view.connected_voters().is_empty()).then_some(Self::Election);
        };

        let reached = || members_in_reach(world, &view, leader, except);
        let campaigns =
            |server: &Server| matches!(server.raft().role(), Role::PreCandidate | Role::Candidate);
        if reached().any(campaigns) {
            return Some(Self::Election);
        }
        let is_behind = |server: &Server| server.raft().commit() < leader.raft().last_index();
        let has_work = leader.mining().is_some() || leader.is_changing_membership();
        (has_work || reached().any(is_behind)).then_some(Self::Block)
    }
}

/// Iterates over the members that a leader can wait for, including itself. One that is down or cut
/// off catches up only after its fault.
pub(super) fn members_in_reach<'a>(
    world: &'a World,
    view: &ClusterView,
    leader: &Server,
    except: Option<ServerId>,
) -> impl Iterator<Item = &'a Server> {
    let members = leader.raft().membership().all().filter(move |id| Some(*id) != except);
    let reached = members.filter(|id| view.is_running(*id) && !view.is_cut(leader.id(), *id));
    reached.filter_map(|id| world.server(id))
}
