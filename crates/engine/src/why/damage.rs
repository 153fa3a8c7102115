//! Explains damaged disks: who abstains from elections, and what a repair waits for.

use super::scene::Scene;
use super::words::{end, list};
use super::{Reason, Remedy};
use crate::base::{Index, ServerId};
use crate::server::Server;
use crate::sim::{Action, RepairStage};

/// Why a server that is up neither votes nor campaigns, if it lost blocks.
pub fn abstains(server: &Server) -> Option<Reason> {
    let (id, raft) = (server.id(), server.raft());
    let lost = raft.lost_end()?;
    let until = match lost.index {
        _ if server.has_foreign_chain() => {
            return Some(Reason::new(format!(
                "The disk of {id} holds other blocks than those that it saved. It neither votes \
                 nor campaigns until it is repaired."
            )));
        }
        Index::ZERO => format!("a block of term {} or later", lost.term),
        _ => format!("the log up to {}, or a block of a later term", end(lost)),
    };
    Some(Reason::new(format!(
        "{id} lost blocks that it may have acknowledged. It neither votes nor campaigns until a \
         leader has sent it {until}."
    )))
}

/// What the repair of a server is doing, if there is one.
pub fn repair_stage(scene: &Scene<'_>, id: ServerId) -> Option<Reason> {
    Some(Reason::new(match scene.world.repair_stage(id)? {
        RepairStage::NeedsLeader => format!(
            "The repair of {id} waits for a leader. Its disk stays as it is until then, since it \
             may hold the last copy of a block."
        ),
        RepairStage::Leaving => format!(
            "{id} lost its term and vote. Its repair begins when the others have removed it from \
             the members."
        ),
        RepairStage::Learning => {
            format!("{id} is being repaired: it catches up as a learner before it votes again.")
        }
        RepairStage::Promoting => format!("{id} is repaired, and is becoming a voter again."),
    }))
}

/// Asks for a repair, unless there is one or the run's engine has none.
pub fn remedy(scene: &Scene<'_>, id: ServerId) -> Option<Remedy> {
    let remedy = || Remedy::new(format!("Repair {id} from the others."), Action::repair(id));
    scene.world.can_repair(id).then(remedy)
}

/// Why damage prevents an election, as the end of a sentence with its reasons; `None` if it does not.
pub fn no_election(scene: &Scene<'_>) -> Option<(String, Vec<Reason>)> {
    let sound = scene.view.sound_voters()?;
    let damaged = sound.absent();
    let abstaining = scene.view.blocking_abstainers();
    let text = if !sound.is_quorum() {
        let disks = if damaged.len() == 1 { "has a damaged disk" } else { "have damaged disks" };
        format!("{} {disks}, and too few sound copies remain to elect one.", list(&damaged))
    } else if !abstaining.is_empty() {
        format!("{} lost blocks and may not vote, and too few others can.", list(&abstaining))
    } else {
        return None;
    };
    let voters = sound.members.all().filter(|id| sound.members.is_voter(*id));
    let reasons = voters.flat_map(|id| {
        let state = scene.halted(id).or_else(|| scene.server(id).and_then(abstains));
        state.into_iter().chain(repair_stage(scene, id))
    });
    let counted = Reason::new(format!(
        "The sound servers are {}",
        super::leader::shares(&sound.members, &sound.counted)
    ));
    Some((text, reasons.chain((!sound.is_quorum()).then_some(counted)).collect()))
}
