//! A server's role or outage as one value with a short label, for shapes and accessible names.
//!
//! [`Condition`] is a coarse projection of the engine's [`ServerStatus`], which does the classifying.

use raftbank_bank::base::ServerId;
use raftbank_bank::disk::order::Seat;
use raftbank_sim::sim::view::stored_term;
use raftbank_sim::sim::{Node, World};
use raftbank_view::{ClusterView, ServerView};
use raftbank_why::server_state::{Activity, Outage, ServerStatus};
use std::fmt;

/// A server's role, or the reason why it is down. A pre-candidate counts as a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    Leader,
    Candidate,
    Follower,
    Learner,
    /// Not a member of the cluster.
    Outsider,
    /// Crashed or shut down.
    Down,
    DiskFull,
    /// Down because its disk is damaged.
    Unreadable,
    /// A parsed log does not tell.
    Unknown,
}

impl Condition {
    pub(crate) fn from_status(status: &ServerStatus) -> Self {
        match (&status.activity, status.seat) {
            (Activity::Down(outage), _) => Self::from_outage(outage),
            (Activity::Unknown, _) => Self::Unknown,
            (Activity::Candidate { .. }, _) => Self::Candidate,
            (activity, _) if activity.is_leader() => Self::Leader,
            (_, Seat::Outsider) => Self::Outsider,
            (_, Seat::Learner) => Self::Learner,
            _ => Self::Follower,
        }
    }

    /// Returns a server's condition in a `ClusterView`, which may come from a simulation or from
    /// log files.
    pub(crate) fn in_view(view: &ClusterView, server: &ServerView) -> Self {
        Self::from_status(&ServerStatus::in_view(view, server))
    }

    pub(crate) fn of(world: &World, id: ServerId, node: &Node) -> Self {
        let view = world.view();
        view.server(id).map_or(Self::stopped(node), |server| Self::in_view(&view, server))
    }

    /// Returns the condition of a node that is down.
    pub(crate) fn stopped(node: &Node) -> Self {
        node.down().map_or(Self::Unknown, |down| Self::from_outage(&Outage::of(down)))
    }

    fn from_outage(outage: &Outage) -> Self {
        match outage {
            Outage::DiskFull { .. } => Self::DiskFull,
            Outage::Unreadable { .. } => Self::Unreadable,
            _ => Self::Down,
        }
    }

    pub(crate) fn is_up(self) -> bool {
        !matches!(self, Self::Down | Self::DiskFull | Self::Unreadable)
    }

    pub fn word(self) -> &'static str {
        match self {
            Self::Leader => "leader",
            Self::Candidate => "candidate",
            Self::Follower => "follower",
            Self::Learner => "learner",
            Self::Outsider => "not a member",
            Self::Down => "down",
            Self::DiskFull => "disk full",
            Self::Unreadable => "unreadable",
            Self::Unknown => "role unknown",
        }
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.word())
    }
}

/// Returns a server's term and commit index. For a server that is down, these are the term on its
/// disk and 0.
pub fn term_and_commit(node: &Node) -> (u64, u64) {
    match node.server() {
        Some(server) => (server.raft().term().0, server.raft().commit().0),
        None => (stored_term(node).unwrap_or_default().0, 0),
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::testing::{act, new_simulation, run_ms};
    use raftbank_sim::sim::{Config, Simulation};

    #[test]
    fn non_members_and_learners_are_distinguished_from_voters() {
        let mut simulation =
            new_simulation(Config { servers: 4, spares: 1, ..Config::default() }, 1);
        let words = |simulation: &Simulation| {
            let world = simulation.world();
            let word = |(id, node): (ServerId, &Node)| Condition::of(world, id, node).word();
            world.nodes().map(word).collect::<Vec<_>>()
        };
        run_ms(&mut simulation, 2_000);
        let before = words(&simulation);
        assert_eq!(before[3], "not a member");
        assert!(before[..3].contains(&"leader"), "{before:?}");
        act(&mut simulation, "members S1-S2-S3 learners S4");
        run_ms(&mut simulation, 2_000);
        assert_eq!(words(&simulation)[3], "learner");
    }
}
