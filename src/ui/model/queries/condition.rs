//! What a server is doing, as far as somebody who looks at it can tell.

use crate::base::ServerId;
use crate::raft::Role;
use crate::sim::view::{status, stored_term};
use crate::sim::{Node, World};
use crate::view::{ClusterView, ServerView, Status};
use std::fmt;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    Leader,
    Candidate,
    Follower,
    Learner,
    Outsider,
    Down,
    DiskFull,
    Unreadable,
    Unknown,
}

impl Condition {
    pub fn in_view(view: &ClusterView, server: &ServerView) -> Self {
        match (server.role, view.members()) {
            (None, _) => server.status.map_or(Self::Unknown, Self::without_role),
            (Some(Role::Leader), _) => Self::Leader,
            (Some(Role::Candidate), _) => Self::Candidate,
            (_, Some(members)) if !members.contains(server.id) => Self::Outsider,
            (_, Some(members)) if !members.is_voter(server.id) => Self::Learner,
            _ => Self::Follower,
        }
    }

    pub fn of(world: &World, id: ServerId, node: &Node) -> Self {
        let view = world.view();
        view.server(id).map_or(Self::stopped(node), |server| Self::in_view(&view, server))
    }

    pub fn stopped(node: &Node) -> Self {
        Self::without_role(status(node))
    }

    fn without_role(status: Status) -> Self {
        match status {
            Status::Down => Self::Down,
            Status::DiskFull => Self::DiskFull,
            Status::Unreadable(_) => Self::Unreadable,
            _ => Self::Unknown,
        }
    }

    pub fn is_up(self) -> bool {
        !matches!(self, Self::Down | Self::DiskFull | Self::Unreadable)
    }

    pub fn word(self) -> &'static str {
        match self {
            Self::Leader => "leader",
            Self::Candidate => "candidate",
            Self::Follower => "follower",
            Self::Learner => "learner",
            Self::Outsider => "no member",
            Self::Down => "down",
            Self::DiskFull => "disk full",
            Self::Unreadable => "unreadable",
            Self::Unknown => "role unknown",
        }
    }

    /// The word as the name of a style.
    pub fn class(self) -> &'static str {
        match self {
            Self::DiskFull => "disk-full",
            Self::Outsider => "outsider",
            other => other.word(),
        }
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.word())
    }
}

/// A server's term, and the height up to which it knows the chain to be committed. One that is down
/// has its term on its disk, and knows of no commit until it is back.
pub fn term_and_commit(node: &Node) -> (u64, u64) {
    match node.server() {
        Some(server) => (server.raft().term().0, server.raft().commit().0),
        None => (stored_term(node).unwrap_or_default().0, 0),
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::sim::{Config, Simulation};
    use crate::ui::testing::{act, begun, pass};

    #[test]
    fn who_has_no_vote_is_told_from_who_has() {
        let mut simulation = begun(Config { servers: 4, spares: 1, ..Config::default() }, 1);
        let words = |simulation: &Simulation| {
            let world = simulation.world();
            let word = |(id, node): (ServerId, &Node)| Condition::of(world, id, node).word();
            world.nodes().map(word).collect::<Vec<_>>()
        };
        pass(&mut simulation, 2_000);
        let before = words(&simulation);
        assert_eq!(before[3], "no member");
        assert!(before[..3].contains(&"leader"), "{before:?}");
        act(&mut simulation, "members S1-S2-S3 learners S4");
        pass(&mut simulation, 2_000);
        assert_eq!(words(&simulation)[3], "learner");
    }
}
