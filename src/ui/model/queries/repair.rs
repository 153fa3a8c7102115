//! Decides which servers the page offers to repair, and describes a repair's progress.

use crate::base::ServerId;
use crate::sim::view::status;
use crate::sim::{RepairStage, World};
use crate::view::Status;

/// The label of the repair action.
pub const REPAIR: &str = "Repair from the others";

/// Whether a server needs a repair to work again, and none has been requested yet.
pub fn needs_repair(world: &World, id: ServerId) -> bool {
    let is_damaged = world.node(id).is_some_and(|node| match node.server() {
        Some(server) => server.has_foreign_chain(),
        None => matches!(status(node), Status::Unreadable(_)),
    });
    is_damaged && world.can_repair(id)
}

/// Describes the current stage of a repair.
pub fn repair_sentence(server: ServerId, stage: RepairStage) -> String {
    match stage {
        RepairStage::Leaving => {
            format!(
                "{server} has lost its term and vote. Its repair first removes it from the cluster."
            )
        }
        RepairStage::Learning => {
            format!("{server} must catch up. It copies the chain as a learner, without a vote.")
        }
        RepairStage::Promoting => format!("{server} has caught up, and gets its vote back."),
        _ => format!(
            "{server} waits for its repair. That takes a leader and a majority of healthy servers."
        ),
    }
}
