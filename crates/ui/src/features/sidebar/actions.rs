//! The sidebar's three actions: pay, crash and partition, each in a fixed slot.
//!
//! A slot changes its action only in response to the user: Restart replaces Crash for as long as a
//! crashed server is down, even once another one leads, and Heal replaces Partition. Faults that the
//! user did not cause change no slot. An impossible action stays in its slot, disabled.

use super::claim::{Claim, DownReason};
use super::cluster_summary::ClusterSummary;
use super::commentary::down_reason;
use super::{Suggestion, repair, suggestions};
use crate::base::{Index, ServerId, shared_sort};
use crate::model::command::Command;
use crate::model::queries::actions::{self, can_afford, is_cut, minority_partition};
use crate::model::queries::repair::needs_repair;
use crate::sim::{Action, ActionKind, Chaos, World};
use crate::text::prose::{block, count_in_words, number};
use crate::trace::{EventKind, Trace};
use crate::widgets::Icon;
use raftbank_text::{list_or_nobody, plural};

const PARTITION: &str = "Partition the network";

/// The actions below the live commentary.
#[derive(Clone, Debug, PartialEq)]
pub struct Actions {
    pub slots: [Slot; 3],
    /// The hint that servers can be dragged.
    pub hint: Option<&'static str>,
    /// One more action, shown as a quiet link.
    pub extra: Option<Suggestion>,
}

/// An action in a fixed place.
#[derive(Clone, Debug, PartialEq)]
pub struct Slot {
    pub icon: Icon,
    pub name: String,
    /// The action's effect, or the reason why it is impossible.
    pub about: String,
    pub key: Option<&'static str>,
    /// `None` if the action is impossible.
    pub command: Option<Command>,
}

impl Actions {
    pub fn of(world: &World, trace: &Trace, claim: &Claim) -> Self {
        let cluster = &ClusterSummary::of(world);
        let mut actions = Self::of_cluster(cluster, world, trace);
        actions.extra = suggestions::extra(cluster, claim, actions.extra.take());
        actions
    }

    /// Returns the three actions alone.
    pub fn slots(world: &World, trace: &Trace) -> [Slot; 3] {
        Self::of_cluster(&ClusterSummary::of(world), world, trace).slots
    }

    /// The extra action is the one that a remedy has displaced, if any.
    fn of_cluster(cluster: &ClusterSummary, world: &World, trace: &Trace) -> Self {
        let mut remedies = remedies(cluster, trace).into_iter();
        let (second, crash) = match remedies.next() {
            Some(remedy) => (remedy, Some(crash(cluster))),
            None => (crash(cluster), None),
        };
        let displaced = remedies.chain(restarts(cluster, DownReason::DiskFull)).chain(crash);
        let displaced = displaced.filter_map(Slot::into_suggestion).next();
        let is_cutting = |kind: ActionKind| {
            use ActionKind::{Cut, Isolate, Partition};
            matches!(kind, Partition { .. } | Isolate { .. } | Cut { .. })
        };
        let third = match is_cut(world) && !is_random(world, trace, is_cutting) {
            true => heal(cluster),
            false => partition(world),
        };
        let hint = match world.channel().groups() {
            Some(_) => "Or drag the servers back together.",
            None => "Or drag the servers apart yourself.",
        };
        Self {
            slots: [pay(cluster), second, third],
            hint: (world.nodes().count() > 1).then_some(hint),
            extra: displaced,
        }
    }

    /// Returns the command of the slot that shows this key, unless it is disabled.
    pub fn command_for_key(&self, key: &str) -> Option<Command> {
        self.slots.iter().find(|slot| slot.key == Some(key))?.command.clone()
    }
}

impl Slot {
    fn new(icon: Icon, name: &str, key: &'static str, about: &str, action: Option<Action>) -> Self {
        let (name, about) = (name.to_owned(), about.to_owned());
        Self { icon, name, about, key: Some(key), command: action.map(Command::Act) }
    }

    /// Splits the name into the part that a phone shows, and the rest. A disabled action needs
    /// the room for its reason.
    pub fn split_name(&self) -> (&str, &str) {
        let end = self.name.find(' ').filter(|_| self.name == PARTITION || self.command.is_none());
        self.name.split_at(end.unwrap_or(self.name.len()))
    }

    /// Converts a possible action to a suggestion.
    pub fn into_suggestion(self) -> Option<Suggestion> {
        let Self { icon, name, about, key, command } = self;
        Some(Suggestion { key, ..Suggestion::new(icon, name, about, command?) })
    }
}

/// Whether random faults are on, and caused the latest action of a kind.
fn is_random(world: &World, trace: &Trace, is_of_kind: impl Fn(ActionKind) -> bool) -> bool {
    let mut causes = trace.iter().rev().filter_map(|event| match &event.what {
        EventKind::Acted(action) if is_of_kind(action.kind()) => Some(event.cause),
        _ => None,
    });
    world.chaos() != Chaos::Off && causes.next().flatten().is_some()
}

fn pay(cluster: &ClusterSummary) -> Slot {
    let world = cluster.world;
    let slot = |name: &str, about: &str, action| Slot::new(Icon::Pay, name, "P", about, action);
    let Some((name, action @ Action::Submit { client, .. })) = actions::pay(world) else {
        return slot("Pay", "only one client", None);
    };
    if world.client(client).is_some_and(|client| client.may_submit(None).is_err()) {
        return slot(&name, "too many pending", None);
    }
    let outlook = match cluster.leader {
        _ if !can_afford(world, client) => ", who can’t afford it",
        Some(leader) if cluster.can_commit(leader) => "",
        None if !cluster.view.connected_voters().is_empty() => "; it waits for a leader",
        _ => "; it waits for a majority",
    };
    slot(&name, &format!("from {client}{outlook}"), Some(action))
}

fn crash(cluster: &ClusterSummary) -> Slot {
    let slot = |about: &str, action| Slot::new(Icon::Crash, "Crash the leader", "C", about, action);
    let Some(leader) = cluster.leader else {
        let is_stuck = cluster.view.connected_voters().is_empty();
        return slot(if is_stuck { "no leader" } else { "no leader yet" }, None);
    };
    let server = leader.id();
    let about = if cluster.world.leaders().count() > 1 || !cluster.can_commit(leader) {
        &format!("{server}, the leader of term {}", leader.raft().term())
    } else if cluster.reachable_voters(server).len() < cluster.needed() {
        "and see the bank stop"
    } else {
        "and watch the election"
    };
    slot(about, Some(Action::Crash { server }))
}

/// Lists the actions that bring servers back, the simplest first.
fn remedies(cluster: &ClusterSummary, trace: &Trace) -> Vec<Slot> {
    let world = cluster.world;
    let ids = || world.nodes().map(|(id, _)| id);
    let is_users = |id: &ServerId| {
        use ActionKind::{Crash, Pause, Stop};
        !is_random(
            world,
            trace,
            |kind| matches!(kind, Crash { server } | Stop { server } | Pause { server } if server == *id),
        )
    };
    let down = [DownReason::Crashed, DownReason::Stopped].map(|why| down_for(cluster, why));
    let mut remedies: Vec<Slot> = down.concat().into_iter().filter(is_users).map(restart).collect();
    let is_paused = |id: &ServerId| world.server(*id).is_some() && !cluster.is_running(*id);
    remedies.extend(ids().filter(is_paused).filter(is_users).map(|server| {
        let (name, about) = (format!("Resume {server}"), "it continues where it stopped");
        Slot::new(Icon::Run, &name, "C", about, Some(Action::Resume { server }))
    }));
    remedies.extend(ids().filter(|id| needs_repair(world, *id)).map(|server| {
        let (name, about) = (format!("Repair {server}"), "from the other servers’ copies");
        Slot::new(Icon::Restart, &name, "C", about, Some(Action::repair(server)))
    }));
    if repair::is_beyond_repair(cluster) {
        remedies.push(Slot {
            icon: Icon::Restart,
            name: "Start a new bank".to_owned(),
            about: "this one stays in Your banks".to_owned(),
            // The key that crashes and restarts must never replace the bank.
            key: None,
            command: Some(Command::Reset { seed: world.seed() }),
        });
    }
    remedies
}

/// Returns the servers that are down for a reason.
fn down_for(cluster: &ClusterSummary, why: DownReason) -> Vec<ServerId> {
    let ids = cluster.world.nodes().filter(|(_, node)| node.server().is_none()).map(|(id, _)| id);
    ids.filter(|id| cluster.status(*id).as_ref().and_then(down_reason) == Some(why)).collect()
}

fn restarts(cluster: &ClusterSummary, why: DownReason) -> impl Iterator<Item = Slot> {
    down_for(cluster, why).into_iter().map(restart)
}

fn restart(server: ServerId) -> Slot {
    let (name, about) = (format!("Restart {server}"), "and see what its disk has kept");
    Slot::new(Icon::Restart, &name, "C", about, Some(Action::Restart { server }))
}

fn partition(world: &World) -> Slot {
    let slot = |about: &str, action| Slot::new(Icon::Cut, PARTITION, "X", about, action);
    let Some(groups) = minority_partition(world) else {
        return slot(if is_cut(world) { "already cut" } else { "only one server" }, None);
    };
    let mut sizes: Vec<usize> = groups.iter().map(|group| group.len()).collect();
    shared_sort::sort(&mut sizes);
    let [few, many] = [sizes.first(), sizes.last()].map(|size| size.copied().unwrap_or_default());
    let about = format!("into {} and {}", count_in_words(few, "server"), number(many));
    slot(&about, Some(Action::Partition { groups }))
}

fn heal(cluster: &ClusterSummary) -> Slot {
    let leader = cluster.leader.filter(|leader| cluster.can_commit(leader));
    let cut_off = leader.map(|leader| cluster.cut_off_from(leader.id())).unwrap_or_default();
    let about = match (first_fork(cluster), cut_off.len()) {
        (Some(index), _) => format!("and see which {} stays", block(index)),
        (None, count @ 1..=3) => {
            format!("{} {} up", list_or_nobody(&cut_off), plural(count, "catches", "catch"))
        }
        _ => "and restore every link".to_owned(),
    };
    Slot::new(Icon::Heal, "Heal the partition", "H", &about, Some(Action::Heal))
}

/// Returns the first index at which a server's uncommitted block differs from the leader's.
fn first_fork(cluster: &ClusterSummary) -> Option<Index> {
    let leader = cluster.leader?;
    let forks = cluster.up.iter().filter_map(|server| {
        let raft = server.raft();
        let open = raft.log().between(raft.commit(), raft.last_index());
        let mut forked = open.iter().filter(|block| {
            leader.block_at(block.height()).is_some_and(|other| other.hash() != block.hash())
        });
        forked.next().map(|block| block.height())
    });
    forks.min()
}
