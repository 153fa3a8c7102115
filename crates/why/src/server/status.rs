//! Classifies the state of a server, so that every part of the product describes it alike.
//!
//! A [`ServerStatus`] can be built from three amounts of knowledge: a [`ClusterView`] alone, which
//! is all that the log files of a real cluster yield; a simulated world; or a world with its trace.
//! More knowledge adds detail and never changes the classification. The `wording` module turns a
//! status into a caption or a sentence.

use super::election::{ElectionCause, ElectionWin, election_cause};
use super::seat::{SeatChange, seat};
use crate::context::ExplainContext;
use raftbank_bank::base::{Index, ServerId, Term};
use raftbank_bank::disk::order::Seat;
use raftbank_raft::Role;
use raftbank_sim::sim::{Down, RepairStage, World};
use raftbank_sim::trace::{StopReason, Trace};
use raftbank_view::{ClusterView, Obstacle, ServerView, Status, Tally};

/// The state of one server at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerStatus {
    pub id: ServerId,
    pub activity: Activity,
    /// A condition that matters more than its activity.
    pub impairment: Option<Impairment>,
    /// Its place in the cluster, whatever its own log says.
    pub seat: Seat,
    /// What there is to explain about that place. It comes from the world.
    pub seat_change: Option<SeatChange>,
    /// A leader's supporters, or a candidate's votes.
    pub tally: Option<Tally>,
}

/// A server's Raft role, refined by how well it can fulfil that role.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Activity {
    Down(Outage),
    /// A leader that can commit, as far as is known. `win` comes from the trace.
    Leader {
        term: Term,
        win: Option<ElectionWin>,
    },
    /// A leader that is transferring leadership.
    Transferring {
        successor: ServerId,
    },
    /// A leader that cannot commit, because it is paused.
    PausedLeader {
        term: Term,
    },
    /// A leader that has not heard that `by` leads the later `term`.
    ReplacedLeader {
        by: ServerId,
        term: Term,
    },
    /// A leader that reaches only the voters in `reach`, which are no quorum.
    IsolatedLeader {
        reach: Tally,
    },
    /// A leader that reaches a quorum, too much of which is in a later term.
    OutdatedLeader,
    /// `cause` comes from the trace.
    Candidate {
        votes: Option<Tally>,
        cause: Option<ElectionCause>,
    },
    PreCandidate {
        cause: Option<ElectionCause>,
    },
    /// A follower or learner that takes `leader` for the leader of its term.
    Follower {
        leader: ServerId,
        link: LeaderLink,
        may_campaign: bool,
    },
    /// A follower that knows no leader, although `leader` leads its term or a later one.
    UnawareOfLeader {
        leader: ServerId,
        is_cut: bool,
    },
    /// A follower that has voted and knows no leader yet.
    Voted {
        candidate: ServerId,
    },
    /// A follower that knows no leader and has voted for no other server.
    Leaderless {
        may_campaign: bool,
    },
    /// A follower that is no member, and is not in its own membership either.
    NonMember,
    /// A follower about which a real cluster's log files tell no more.
    PlainFollower,
    Unknown,
}

/// The reason why a server is down. A key names the disk record at fault, if that is known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outage {
    Crashed,
    ShutDown,
    DiskFull {
        key: Option<String>,
    },
    Unreadable {
        key: Option<String>,
    },
    /// Crashed or shut down; a view does not tell which.
    Unknown,
}

/// The true state of the leader that a follower believes in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaderLink {
    LeaderDown,
    LeaderSteppedDown,
    LeaderPaused,
    Cut,
    /// Both logs end in the same entry.
    UpToDate,
    /// The follower lacks the entries from `first` to `last`.
    Behind {
        first: Index,
        last: Index,
    },
    /// Nothing is known against the link, but the logs are unknown or differ.
    Connected,
}

/// A condition that keeps a server from taking its normal part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Impairment {
    Paused,
    Repair(RepairStage),
    /// Its disk holds other blocks than it saved.
    ForeignChain,
    /// It lost blocks. With `may_vote`, it still votes for a log that covers the loss.
    LostBlocks {
        may_vote: bool,
    },
}

impl ServerStatus {
    /// Classifies a server of any cluster from a view alone.
    pub fn in_view(view: &ClusterView, server: &ServerView) -> Self {
        let id = server.id;
        let (activity, tally) = match server.role {
            None => (without_role(server), None),
            Some(Role::Leader) => leader(view, server),
            Some(Role::Candidate) => {
                let votes = view.votes(id);
                (Activity::Candidate { votes: votes.clone(), cause: None }, votes)
            }
            Some(Role::PreCandidate) => (Activity::PreCandidate { cause: None }, None),
            Some(Role::Follower) => (follower(view, server), None),
        };
        let impairment = if server.status == Some(Status::Paused) {
            Some(Impairment::Paused)
        } else {
            let may_vote = server.vote_threshold.is_some();
            (server.abstains || may_vote).then_some(Impairment::LostBlocks { may_vote })
        };
        Self { id, activity, impairment, seat: seat(view, id), seat_change: None, tally }
    }

    /// Classifies a server of a simulated world. `view` must be a view of `world`.
    ///
    /// Returns `None` if there is no such server.
    pub fn in_world(world: &World, view: &ClusterView, id: ServerId) -> Option<Self> {
        let node = world.node(id)?;
        let mut status = Self::in_view(view, view.server(id)?);
        let repair = world.repair_stage(id).map(Impairment::Repair);
        let Some(server) = node.server() else {
            status.activity = Activity::Down(node.down().map_or(Outage::Unknown, Outage::of));
            // A server that is down shows its repair only while no new one can be requested.
            status.impairment = repair.filter(|_| !world.can_repair(id));
            return Some(status);
        };

        // The server itself knows more than a view shows: a transfer, and whether its timer runs.
        let raft = server.raft();
        match (&mut status.activity, raft.transferee()) {
            (activity @ Activity::Leader { .. }, Some(successor)) => {
                *activity = Activity::Transferring { successor };
            }
            (
                Activity::Leaderless { may_campaign } | Activity::Follower { may_campaign, .. },
                _,
            ) => {
                *may_campaign = raft.election_timer().is_some();
            }
            _ => {}
        }

        status.seat_change = SeatChange::of(view, server);

        // A pause outranks a repair, which outranks the damage that it repairs.
        if !node.is_paused() {
            let is_foreign = raft.is_abstaining() && server.has_foreign_chain();
            status.impairment = repair
                .filter(|_| raft.role() == Role::Follower)
                .or(is_foreign.then_some(Impairment::ForeignChain))
                .or(status.impairment);
        }
        Some(status)
    }

    /// Like [`in_world`](Self::in_world), and adds from the trace how an election began or was won.
    pub fn with_history(world: &World, trace: &Trace, id: ServerId) -> Option<Self> {
        Self::in_context(&ExplainContext::new(world, trace, &world.view()), id)
    }

    pub(super) fn in_context(context: &ExplainContext<'_>, id: ServerId) -> Option<Self> {
        let mut status = Self::in_world(context.world, context.view, id)?;
        match &mut status.activity {
            Activity::Leader { term, win } => *win = ElectionWin::in_context(context, id, *term),
            Activity::Candidate { cause, .. } | Activity::PreCandidate { cause } => {
                *cause = election_cause(context, id);
            }
            _ => {}
        }
        Some(status)
    }
}

impl Activity {
    /// Whether the server is in the leader's role, even if it cannot commit.
    pub fn is_leader(&self) -> bool {
        self.is_blocked_leader() || matches!(self, Self::Leader { .. } | Self::Transferring { .. })
    }

    /// Whether the server is in the leader's role and known to be unable to commit.
    pub fn is_blocked_leader(&self) -> bool {
        matches!(
            self,
            Self::PausedLeader { .. }
                | Self::ReplacedLeader { .. }
                | Self::IsolatedLeader { .. }
                | Self::OutdatedLeader
        )
    }
}

impl Outage {
    pub fn of(down: &Down) -> Self {
        match down {
            Down::Crashed => Self::Crashed,
            Down::Stopped(reason) => Self::stopped(reason),
        }
    }

    pub(crate) fn stopped(reason: &StopReason) -> Self {
        match reason {
            StopReason::Planned => Self::ShutDown,
            StopReason::DiskFull { key } => {
                Self::DiskFull { key: Some(key.as_deref().unwrap_or("the next write").to_owned()) }
            }
            StopReason::Unreadable(damage) => {
                Self::Unreadable { key: Some(damage.key.to_string()) }
            }
        }
    }
}

fn without_role(server: &ServerView) -> Activity {
    match server.status {
        Some(Status::Down) => Activity::Down(Outage::Unknown),
        Some(Status::DiskFull) => Activity::Down(Outage::DiskFull { key: None }),
        Some(Status::Unreadable(_)) => Activity::Down(Outage::Unreadable { key: None }),
        _ => Activity::Unknown,
    }
}

/// Classifies a server in the leader's role, and returns its supporters too.
fn leader(view: &ClusterView, server: &ServerView) -> (Activity, Option<Tally>) {
    let term = server.term.unwrap_or_default();
    let authority = view.authority(server.id);
    let obstacle = authority.as_ref().and_then(|authority| authority.obstacle);
    let activity = match (obstacle, view.reach(server.id)) {
        (Some(Obstacle::Paused), _) => Activity::PausedLeader { term },
        (Some(Obstacle::Replaced(by, term)), _) => Activity::ReplacedLeader { by, term },
        (Some(Obstacle::Outdated), _) => Activity::OutdatedLeader,
        (Some(_), Some(reach)) => Activity::IsolatedLeader { reach },
        _ => Activity::Leader { term, win: None },
    };
    (activity, authority.map(|authority| authority.supporters))
}

fn follower(view: &ClusterView, server: &ServerView) -> Activity {
    let id = server.id;
    let members = server.members.as_ref();
    if members.is_some_and(|members| !members.contains(id)) && !view.is_member(id) {
        return Activity::NonMember;
    }
    let may_campaign = members.is_none_or(|members| members.is_voter(id)) && !server.abstains;
    // The outer `None` means that the view does not tell whom it follows.
    let Some(followed) = server.leader else { return Activity::PlainFollower };
    if let Some(leader) = followed {
        let link = view.server(leader).map(|leader| leader_link(view, server, leader));
        let link = link.unwrap_or(LeaderLink::Connected);
        return Activity::Follower { leader, link, may_campaign };
    }
    if let Some(leader) = view.leader().filter(|leader| leader.term >= server.term) {
        return Activity::UnawareOfLeader { leader: leader.id, is_cut: view.is_cut(id, leader.id) };
    }
    match server.vote.filter(|candidate| *candidate != id) {
        Some(candidate) => Activity::Voted { candidate },
        None => Activity::Leaderless { may_campaign },
    }
}

/// Compares a follower with the leader that it believes in. The first arm that fits decides, and a
/// leader of unknown status counts as connected.
fn leader_link(view: &ClusterView, follower: &ServerView, leader: &ServerView) -> LeaderLink {
    let same_last_term = follower.log.last_term == leader.log.last_term;
    match (leader.status, follower.log.last.zip(leader.log.last)) {
        (None, _) => LeaderLink::Connected,
        _ if !leader.is_up() => LeaderLink::LeaderDown,
        _ if leader.role != Some(Role::Leader) || leader.term != follower.term => {
            LeaderLink::LeaderSteppedDown
        }
        (Some(Status::Paused), _) => LeaderLink::LeaderPaused,
        _ if view.is_cut(follower.id, leader.id) => LeaderLink::Cut,
        (_, Some((own, last))) if own < last => LeaderLink::Behind { first: own.next(), last },
        (_, Some((own, last))) if own == last && same_last_term && !follower.abstains => {
            LeaderLink::UpToDate
        }
        _ => LeaderLink::Connected,
    }
}
