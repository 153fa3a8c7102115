//! The sidebar's claims and suggestions while disks are damaged or being repaired.

use super::Suggestion;
use super::claim::Claim;
use super::cluster_summary::ClusterSummary;
use crate::base::ServerId;
use crate::sim::{Action, RepairStage};
use crate::ui::model::command::Command;
use crate::ui::model::queries::repair::{REPAIR, needs_repair};
use crate::ui::widgets::Icon;
use crate::view::Status;
use raftbank_text::{list_or_nobody, plural};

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

pub fn too_damaged(servers: &[ServerId]) -> String {
    let disks = plural(servers.len(), "has a damaged disk", "have damaged disks");
    format!(
        "{} {disks}. Too few servers can vote, so the bank stays closed.",
        list_or_nobody(servers)
    )
}

pub fn abstain(servers: &[ServerId]) -> String {
    let have = plural(servers.len(), "has", "have");
    format!(
        "{} {have} lost blocks, and no candidate can get enough votes.",
        list_or_nobody(servers)
    )
}

/// Suggests a repair, or a new bank if nothing else can recover this one.
pub fn suggestion(cluster: &ClusterSummary, claim: &Claim) -> Option<Suggestion> {
    let world = cluster.world;
    let ids = world.nodes().map(|(id, _)| id);
    let damaged: Vec<ServerId> = ids.filter(|id| needs_repair(world, *id)).collect();
    // A voter that is merely down may have the complete copy.
    let may_open = cluster.view.servers.iter().any(|it| {
        it.status == Some(Status::Down)
            && cluster.members.is_voter(it.id)
            && world.repair_stage(it.id).is_none()
    });
    if damaged.is_empty() && !may_open && matches!(claim, Claim::TooDamaged { .. }) {
        let reset = Command::Reset { seed: world.seed() };
        return Some(Suggestion::new(
            Icon::Restart,
            "Start a new bank",
            "you can undo that",
            reset,
        ));
    }
    // The banner offers the repair of a server that is down.
    let server = damaged.into_iter().find(|id| world.server(*id).is_some())?;
    let command = Command::Act(Action::repair(server));
    Some(Suggestion::new(
        Icon::Restart,
        REPAIR,
        format!("and give {server} the real chain"),
        command,
    ))
}
