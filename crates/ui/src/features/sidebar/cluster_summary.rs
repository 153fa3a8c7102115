//! The facts about a cluster that the sidebar needs: which servers are up, which one leads, and
//! which can reach each other.

use crate::base::{Membership, ServerId, majority};
use crate::model::queries;
use crate::server::Server;
use crate::sim::World;
use crate::view::ClusterView;
use crate::why::server_state::ServerStatus;

/// A world with the answers to the sidebar's most frequent queries.
pub struct ClusterSummary<'a> {
    pub world: &'a World,
    pub view: ClusterView,
    pub members: Membership,
    /// The voters that are up.
    pub up: Vec<&'a Server>,
    /// The leader of the latest term.
    pub leader: Option<&'a Server>,
}

impl<'a> ClusterSummary<'a> {
    pub fn of(world: &'a World) -> Self {
        let leader = queries::leader(world);
        Self {
            world,
            view: world.view(),
            members: queries::members(world),
            up: queries::voters_up(world),
            leader,
        }
    }

    pub fn status(&self, id: ServerId) -> Option<ServerStatus> {
        ServerStatus::in_world(self.world, &self.view, id)
    }

    pub fn voters(&self) -> usize {
        self.members.voters().len()
    }

    /// Returns the size of a majority of the voters.
    pub fn needed(&self) -> usize {
        majority(self.voters())
    }

    /// Whether a server is up and not paused.
    pub fn is_running(&self, id: ServerId) -> bool {
        self.view.is_running(id)
    }

    /// Whether messages pass between two servers in both directions.
    pub fn are_connected(&self, one: ServerId, other: ServerId) -> bool {
        !self.view.is_cut(one, other)
    }

    pub fn can_commit(&self, leader: &Server) -> bool {
        self.view.can_commit(leader.id())
    }

    /// Returns the other voters that a server reaches.
    pub fn reachable_voters(&self, id: ServerId) -> Vec<ServerId> {
        self.view.reach(id).map(|reach| reach.others(id)).unwrap_or_default()
    }

    /// Returns the members that are up but cut off from a server.
    pub fn cut_off_from(&self, id: ServerId) -> Vec<ServerId> {
        let up = self.members.all().filter(|other| self.world.server(*other).is_some());
        up.filter(|other| !self.are_connected(id, *other)).collect()
    }
}
