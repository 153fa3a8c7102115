//! Explains damaged disks: who abstains from elections, and what a repair waits for.

use super::facts::DiskFact;
use super::scene::Scene;
use super::words::shares;
use super::{Reason, Remedy};
use crate::base::ServerId;
use crate::raft::Position;
use crate::server::Server;
use crate::sim::{Action, Down};
use crate::trace::StopReason;
use crate::view::Tally;

/// True if lost blocks keep a server from voting for a candidate whose log ends at `_log`.
pub fn withholds_vote(voter: &Server, _log: Position) -> bool {
    voter.raft().is_abstaining()
}

/// The voters with sound disks, if damaged disks keep the bank closed whatever else is healed.
fn closure(scene: &Scene<'_>) -> Option<Tally> {
    let sound = Tally::of(&scene.members(), |id| find(scene, id).is_none());
    (!sound.is_quorum()).then_some(sound)
}

/// Finds the damage of a server's disk. A server that is down need not have noticed it yet.
fn find(scene: &Scene<'_>, id: ServerId) -> Option<DiskFact<'static>> {
    match scene.world.node(id)?.server() {
        Some(server) if server.has_foreign_chain() => Some(DiskFact::ForeignChain { server: id }),
        Some(server) => {
            Some(DiskFact::Abstains { server: id, lost_end: server.raft().lost_end()? })
        }
        None => match scene.world.recover(id) {
            Ok(it) => it.raft().is_abstaining().then_some(DiskFact::LacksBlocks { server: id }),
            Err(error) => Some(DiskFact::CannotStart { server: id, error }),
        },
    }
}

/// Describes the damage of a server's disk, unless its failure to start has said the same.
pub fn damage(scene: &Scene<'_>, id: ServerId) -> Option<Reason> {
    let fact = find(scene, id)?;
    let is_told = match (&fact, scene.world.node(id)?.down()) {
        (
            DiskFact::CannotStart { error, .. },
            Some(Down::Stopped(StopReason::Unreadable(told))),
        ) => error == told,
        _ => false,
    };
    (!is_told).then(|| scene.state(fact))
}

/// Describes the stage of a server's repair, if there is one.
pub fn repair_stage(scene: &Scene<'_>, server: ServerId) -> Option<Reason> {
    Some(scene.state(DiskFact::Repairing { server, stage: scene.world.repair_stage(server)? }))
}

/// Asks for a repair, unless there is one or the run's engine has none.
pub fn remedy(scene: &Scene<'_>, id: ServerId) -> Option<Remedy> {
    let remedy = || Remedy::new(format!("Repair {id} from the others."), Action::repair(id));
    scene.world.can_repair(id).then(remedy)
}

/// Why damage prevents an election, as the end of a sentence with its reasons; `None` if it does not.
pub fn no_election(scene: &Scene<'_>) -> Option<(String, Vec<Reason>)> {
    let (fact, counted) = match (closure(scene), scene.view.blocking_abstainers()) {
        (Some(sound), _) => {
            let text = format!("The sound servers are {}", shares(&sound.members, &sound.counted));
            (DiskFact::Closed { sound }, Some(Reason::new(text)))
        }
        (None, servers) if servers.is_empty() => return None,
        (None, servers) => (DiskFact::BlockedByAbstainers { servers }, None),
    };
    let members = scene.members();
    let voters = members.all().filter(|id| members.is_voter(*id));
    let reasons =
        voters.flat_map(|id| [scene.halted(id), damage(scene, id), repair_stage(scene, id)]);
    Some((scene.state(fact).text, reasons.flatten().chain(counted).collect()))
}
