//! Decides which servers are damaged, and which of them the page offers to repair, that is, to restore from the other servers'
//! copies. A server needs that if its disk is unreadable, or its chain was replaced by a different
//! one.

use super::members;
use raftbank_bank::base::ServerId;
use raftbank_sim::sim::World;
use raftbank_sim::sim::view::status;
use raftbank_view::Status;

/// The label of the repair action.
pub(crate) const REPAIR: &str = "Repair from the others";

/// Whether a server needs a repair to work again, none has been requested yet, and another member is
/// left to copy from.
pub(crate) fn needs_repair(world: &World, id: ServerId) -> bool {
    is_damaged(world, id)
        && world.can_repair(id)
        && members(world).all().any(|other| may_be_whole(world, other))
}

pub(crate) fn is_damaged(world: &World, id: ServerId) -> bool {
    world.node(id).is_some_and(|node| match node.server() {
        Some(server) => server.has_foreign_chain(),
        None => matches!(status(node), Status::Unreadable(_)),
    })
}

/// Whether a server is not known to be damaged, or to have lost blocks.
pub(crate) fn may_be_whole(world: &World, id: ServerId) -> bool {
    !is_damaged(world, id) && world.server(id).is_none_or(|server| !server.raft().is_abstaining())
}

/// Whether every server is damaged or has lost blocks, so that none can vouch for the chain.
pub(crate) fn is_ruined(world: &World) -> bool {
    !world.nodes().any(|(id, _)| may_be_whole(world, id))
}

/// Whether any server is being repaired.
pub(crate) fn is_repairing(world: &World) -> bool {
    world.nodes().any(|(id, _)| world.repair_stage(id).is_some())
}
