//! The sidebar's claims while disks are damaged or being repaired.

use super::claim::Claim;
use super::cluster_summary::ClusterSummary;
use crate::base::ServerId;
use crate::model::queries::repair::needs_repair;
use crate::sim::RepairStage;
use crate::view::Status;

/// Detects that disk damage prevents an election.
pub fn no_election(cluster: &ClusterSummary) -> Option<Claim> {
    let sound = cluster.view.sound_voters().filter(|_| cluster.leader.is_none())?;
    if !sound.is_quorum() {
        return Some(Claim::TooDamaged { servers: sound.absent().into_iter().collect() });
    }
    let servers = cluster.view.blocking_abstainers();
    (!servers.is_empty()).then_some(Claim::Abstain { servers })
}

/// Reports the first repair that the leader is carrying out.
pub fn progress(cluster: &ClusterSummary, leader: ServerId) -> Option<Claim> {
    cluster.world.nodes().find_map(|(server, node)| {
        let is_reached = cluster.is_running(server) && cluster.are_connected(leader, server);
        match cluster.world.repair_stage(server) {
            Some(stage @ RepairStage::Leaving) => Some(Claim::Repair { server, stage }),
            Some(stage) if is_reached => Some(Claim::Repair { server, stage }),
            _ if needs_repair(cluster.world, server) || !cluster.members.contains(server) => None,
            _ => (is_reached && node.server()?.raft().is_abstaining())
                .then_some(Claim::Refill { server, leader }),
        }
    })
}

/// Whether damage has closed the bank for good: nothing can be repaired, and no voter that is down
/// can bring a complete copy.
pub fn is_beyond_repair(cluster: &ClusterSummary) -> bool {
    let world = cluster.world;
    let may_open = cluster.view.servers.iter().any(|it| {
        it.status == Some(Status::Down)
            && cluster.members.is_voter(it.id)
            && world.repair_stage(it.id).is_none()
    });
    !may_open
        && !world.nodes().any(|(id, _)| needs_repair(world, id))
        && matches!(no_election(cluster), Some(Claim::TooDamaged { .. }))
}
