//! Finds the leader that can do what a caller needs.

use super::awaited::{Awaited, members_in_reach};
use super::{Headline, can_extend};
use raftbank_bank::base::ServerId;
use raftbank_bank::server::Server;
use raftbank_sim::sim::World;
use raftbank_view::{ClusterView, Tally};

/// What a caller needs of a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Needs {
    /// It has the role, in the latest term that has a leader. It may be paused or cut off.
    Role,
    /// It exchanges messages with a quorum that is in no later term.
    CanCommit,
    /// It has committed a block of its own term, and a quorum is still in that term. Raft then
    /// guarantees that its chain has every acknowledged payment, even if it is cut off by now.
    Established,
    /// It can commit and is established, no voter is about to depose it, and a quorum can store its
    /// next block. This is what "the bank works" means.
    Working,
    /// It can commit, nothing is [`Awaited`], and every member in reach has its chain, which ends in
    /// a block of its term. `except` is a liar, whose chain does not count.
    Settled { except: Option<ServerId> },
    /// It is settled, and no member is absent.
    AllMembers { except: Option<ServerId> },
}

impl Needs {
    pub(crate) const SETTLED: Self = Self::Settled { except: None };
}

/// Returns the leader that meets these needs. Of several, it is the one with the latest term.
pub(crate) fn leader(world: &World, needs: Needs) -> Option<&Server> {
    leader_in(world, &world.view(), needs)
}

pub(crate) fn leader_id(world: &World, needs: Needs) -> Option<ServerId> {
    leader(world, needs).map(Server::id)
}

/// Like [`leader()`], for a caller that already has the world's view.
pub(crate) fn leader_in<'a>(
    world: &'a World,
    view: &ClusterView,
    needs: Needs,
) -> Option<&'a Server> {
    let suitable = world.leaders().filter(|leader| meets(world, view, leader, needs));
    suitable.max_by_key(|leader| leader.raft().term())
}

fn meets(world: &World, view: &ClusterView, leader: &Server, needs: Needs) -> bool {
    let (id, raft) = (leader.id(), leader.raft());
    let also = |needs| meets(world, view, leader, needs);
    match needs {
        Needs::Role => true,
        Needs::CanCommit => view.can_commit(id),
        Needs::Established => {
            let is_in_term =
                |id| world.server(id).is_some_and(|server| server.raft().term() == raft.term());
            leader.block_at(raft.commit()).is_some_and(|block| block.term() == raft.term())
                && Tally::of(raft.membership(), is_in_term).is_quorum()
        }
        Needs::Working => {
            let supporters = view.authority(id).map(|authority| authority.supporters);
            also(Needs::CanCommit)
                && also(Needs::Established)
                && supporters == view.reach(id)
                && can_extend(world, view, leader, raft.membership())
        }
        Needs::Settled { except } => {
            let tip = leader.tip();
            let agrees =
                |server: &Server| server.tip() == tip && server.raft().term() == tip.term();
            also(Needs::CanCommit)
                && Awaited::ignoring(world, except).is_none()
                && members_in_reach(world, view, leader, except).all(agrees)
        }
        Needs::AllMembers { except } => {
            also(Needs::Settled { except }) && Headline::in_view(world, view).absent.is_empty()
        }
    }
}
