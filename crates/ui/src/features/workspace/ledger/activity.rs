//! The words beside a server's name in the Ledger.

use crate::model::queries::Condition;
use raftbank_bank::base::ServerId;
use raftbank_raft::Role;
use raftbank_sim::sim::World;
use raftbank_view::{ClusterView, ServerView, Status};

/// Describes a server's state in two or three words.
pub(crate) fn role(world: &World, id: ServerId) -> String {
    let view = world.view();
    view.server(id).map(|server| activity(&view, server)).unwrap_or_default()
}

/// Words a server's role or its trouble, such as `leads term 3` or `cut off`.
pub(super) fn activity(view: &ClusterView, server: &ServerView) -> String {
    let is_apart = view.leader().is_some_and(|leader| view.is_cut(server.id, leader.id));
    let text = match (Condition::in_view(view, server), server.term) {
        (Condition::Leader, Some(term)) => return format!("leads term {term}"),
        (Condition::Candidate, _) => "asks for votes",
        (Condition::Down, _) => "crashed",
        _ if server.status == Some(Status::Paused) => "paused",
        (Condition::Follower | Condition::Learner, _) if view.is_cut_off(server.id) => "cut off",
        (Condition::Follower, _) if is_apart && has_linked_leader(view, server) => "has old leader",
        (Condition::Follower | Condition::Learner, _) if is_apart => "no link to leader",
        (Condition::Follower, _) if server.leader == Some(None) => "has no leader",
        (Condition::Follower, _) => "follows",
        (Condition::Learner, _) => "learns",
        (condition, _) => condition.word(),
    };
    text.to_owned()
}

/// Whether a server has a working link to the server that it follows, which still takes itself for
/// the leader.
fn has_linked_leader(view: &ClusterView, server: &ServerView) -> bool {
    let followed = server.leader.flatten().and_then(|id| view.server(id));
    followed.is_some_and(|leader| {
        leader.role == Some(Role::Leader) && !view.is_cut(server.id, leader.id)
    })
}
