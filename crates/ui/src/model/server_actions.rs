//! The one list of what can be done to a server. Its menu, its inspector, the palette and the keys
//! each offer a part of that list.

use super::queries::actions::remedy;
use super::queries::can_talk;
use super::queries::isolation::rejoin;
use super::queries::regroup::{Destination, move_server};
use super::standing::repair::needs_repair;
use crate::model::command::Command;
use crate::model::standing::{Needs, leader};
use raftbank_bank::base::{ServerId, Span};
use raftbank_bank::disk::order::Seat;
use raftbank_bank::server::Server;
use raftbank_raft::Role;
use raftbank_sim::sim::{Action, World};
use raftbank_view::ClusterView;

/// The sync time of a slow disk, unless all disks take more than half of that.
const SLOW_SYNC: Span = Span::ms(800);

/// Something that the world would accept for a server now.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ServerAction {
    pub server: ServerId,
    pub verb: Verb,
    pub actions: Vec<Action>,
    /// Whether it is the way to bring back a server that is down, paused or damaged.
    pub is_remedy: bool,
    /// False if a challenge forbids it. Only a key then tries it, and is told why it fails.
    pub is_allowed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Verb {
    Repair,
    Crash,
    Restart,
    CancelRepair,
    CutOff,
    /// Ends the isolation of a server that reaches no other.
    Rejoin,
    /// Moves it into the group of these servers.
    Join(Vec<ServerId>),
    TakeLead,
    HandOver,
    TimeOut,
    ShutDown,
    Snapshot,
    /// Changes its membership, in these words.
    Membership(&'static str),
    SlowDisk,
    RestoreDisk,
    Pause,
    Resume,
}

impl Verb {
    pub(crate) fn label(&self) -> String {
        String::from(match self {
            Self::Repair => "Repair",
            Self::Crash => "Crash",
            Self::Restart => "Restart",
            Self::CancelRepair => "Cancel the repair",
            Self::CutOff => "Cut off",
            Self::Rejoin => "Rejoin",
            Self::Join(group) => return format!("Join {}", raftbank_text::list(group)),
            Self::TakeLead => "Transfer leadership here",
            Self::HandOver => "Transfer leadership",
            Self::TimeOut => "Time out now",
            Self::ShutDown => "Shut down",
            Self::Snapshot => "Take a snapshot",
            Self::Membership(words) => words,
            Self::SlowDisk => "Slow down its disk",
            Self::RestoreDisk => "Restore disk speed",
            Self::Pause => "Pause",
            Self::Resume => "Resume",
        })
    }
}

impl ServerAction {
    pub(crate) fn command(&self) -> Command {
        match &self.actions[..] {
            // A challenge refuses this command as a whole.
            _ if self.verb == Verb::Rejoin => Command::Rejoin(self.server),
            [action] => Command::Act(action.clone()),
            several => Command::All(several.iter().cloned().map(Command::Act).collect()),
        }
    }
}

/// Lists a server's actions, the most common first. `view` has the servers that the page shows.
pub(crate) fn list(
    world: &World,
    view: &ClusterView,
    server: ServerId,
    allows: &dyn Fn(&[Action]) -> bool,
) -> Vec<ServerAction> {
    let remedy = remedy(world, server).map(|remedy| remedy.action);
    let mut all = candidates(world, view, server);
    all.retain(|(_, actions)| actions.first().is_some_and(|first| world.check(first).is_ok()));

    // Candidates with the same verb are alternatives, of which a challenge may allow only one.
    let choose = |alternatives: &[Candidate]| {
        let allowed = alternatives.iter().find(|(_, actions)| allows(actions));
        let (verb, actions) = allowed.unwrap_or(&alternatives[0]).clone();
        let is_remedy = actions == remedy.as_slice();
        ServerAction { server, verb, actions, is_remedy, is_allowed: allowed.is_some() }
    };
    all.chunk_by(|(one, _), (next, _)| one == next).map(choose).collect()
}

/// Lists a server's actions outside any lesson.
#[cfg(test)]
pub(crate) fn unrestricted(world: &World, server: ServerId) -> Vec<ServerAction> {
    list(world, &world.view(), server, &|_| true)
}

/// Returns the action of the key C: the one that brings the server back, or else its crash.
pub(crate) fn power(all: &[ServerAction]) -> Option<&ServerAction> {
    let switch = all.iter().find(|action| matches!(action.verb, Verb::Crash | Verb::Restart));
    all.iter().find(|action| action.is_remedy).or(switch)
}

/// Returns the action of the key I.
pub(crate) fn isolation(all: &[ServerAction]) -> Option<&ServerAction> {
    all.iter().find(|action| matches!(action.verb, Verb::CutOff | Verb::Rejoin))
}

type Candidate = (Verb, Vec<Action>);

fn candidates(world: &World, view: &ClusterView, server: ServerId) -> Vec<Candidate> {
    let Some(node) = world.node(server) else { return Vec::new() };
    let power = [
        needs_repair(world, server).then_some((Verb::Repair, Action::Repair { server })),
        Some(match node.server() {
            Some(_) => (Verb::Crash, Action::Crash { server }),
            None => (Verb::Restart, Action::Restart { server }),
        }),
        Some((Verb::CancelRepair, Action::CancelRepair { server })),
    ];
    let has_new_blocks = node.server().is_some_and(|running| running.applied() > running.base());
    let [first_change, second_change] = membership(world, server);
    let others = [
        node.server().is_some_and(has_timer).then_some((Verb::TimeOut, Action::Nudge { server })),
        node.server().and_then(|running| leadership(world, running)),
        Some((Verb::ShutDown, Action::Stop { server })),
        has_new_blocks.then_some((Verb::Snapshot, Action::Snapshot { server })),
        first_change,
        second_change,
        Some(disk_speed(world, server)),
        Some(if node.is_paused() {
            (Verb::Resume, Action::Resume { server })
        } else {
            (Verb::Pause, Action::Pause { server })
        }),
    ];
    let single = |(verb, action)| (verb, vec![action]);
    let common = power.into_iter().flatten().map(single).chain(moves(world, view, server));
    common.chain(others.into_iter().flatten().map(single)).collect()
}

/// Lists the moves between the groups of a partition, which are those of a drag.
fn moves(world: &World, view: &ClusterView, server: ServerId) -> Vec<Candidate> {
    let groups = view.groups();
    if !groups.iter().any(|group| group.contains(&server)) {
        return Vec::new();
    }
    let move_to = |destination| move_server(world, groups.clone(), server, destination);
    let mut all =
        Vec::from_iter(view.is_cut_off(server).then(|| (Verb::Rejoin, rejoin(world, server))));
    let partition = move_to(Destination::Alone);
    if !partition.is_empty() {
        all.extend(
            [partition, vec![Action::Isolate { server }]].map(|actions| (Verb::CutOff, actions)),
        );
    }
    for (position, group) in groups.iter().enumerate() {
        let join = move_to(Destination::To(position));
        let heal = restores_everything(world, &join).then(|| vec![Action::Heal]);
        all.extend(
            heal.into_iter().chain([join]).map(|actions| (Verb::Join(group.clone()), actions)),
        );
    }
    all
}

/// Whether the actions of a move end the partition, and leave no link that is cut, slow or lossy.
fn restores_everything(world: &World, actions: &[Action]) -> bool {
    !world.channel().has_own_links()
        && actions.split_last().is_some_and(|(last, mends)| {
            matches!(*last, Action::Unite) && mends.len() == world.channel().cuts().count()
        })
}

/// Whether a server has an election timer. A leader has none, nor one that may not campaign.
fn has_timer(server: &Server) -> bool {
    server.raft().election_timer().is_some()
}

fn disk_speed(world: &World, id: ServerId) -> (Verb, Action) {
    let usual = world.config().disk_sync;
    if world.disk_sync(id) == usual {
        let slow = usual.times(2).max(SLOW_SYNC);
        (Verb::SlowDisk, Action::DiskSync { server: id, sync: slow })
    } else {
        (Verb::RestoreDisk, Action::DiskSync { server: id, sync: usual })
    }
}

/// Returns the action that makes this server lead, or, if it leads, makes it hand over.
fn leadership(world: &World, server: &Server) -> Option<(Verb, Action)> {
    let id = server.id();
    // A server that still lacks entries which it once had never campaigns.
    if server.raft().is_abstaining() {
        return None;
    }
    let hand_to = |to: ServerId| Action::TransferLeadership { to };
    if server.raft().role() != Role::Leader {
        return leader(world, Needs::Role).map(|_| (Verb::TakeLead, hand_to(id)));
    }

    // A leader hands over to the reachable voter whose log matches its own furthest.
    let matched =
        |peer: ServerId| server.raft().progress(peer).map(|progress| progress.match_index());
    let voters = server.raft().membership().voters().iter().copied();
    let successors = voters.filter(|peer| *peer != id && can_talk(world, id, *peer));
    let successors = successors.filter(|peer| {
        world.server(*peer).is_some_and(|successor| !successor.raft().is_abstaining())
    });
    let successor = successors.max_by_key(|peer| (matched(*peer), std::cmp::Reverse(*peer)))?;
    Some((Verb::HandOver, hand_to(successor)))
}

/// Returns the two changes of membership that suit the server. They need a leader.
fn membership(world: &World, id: ServerId) -> [Option<(Verb, Action)>; 2] {
    let Some(leader) = leader(world, Needs::Role) else { return [None, None] };
    let members = leader.raft().membership();

    // Each change has its label, whether the server is then a voter, and whether it is a learner.
    let out = ("Remove from cluster", Seat::Outsider);
    let changes = match (members.contains(id), members.is_voter(id)) {
        (false, _) => [("Add to cluster", Seat::Voter), ("Add as learner", Seat::Learner)],
        (true, true) => [out, ("Make non-voting", Seat::Learner)],
        (true, false) => [out, ("Promote to voter", Seat::Voter)],
    };
    changes.map(|(words, seat)| {
        let membership = seat.given_to(id, members)?;
        Some((Verb::Membership(words), Action::Members { membership }))
    })
}
