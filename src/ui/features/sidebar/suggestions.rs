//! Chooses the actions that the sidebar suggests. Each one is possible now and changes something.

use super::Suggestion;
use super::claim::{Claim, DownReason};
use super::cluster_summary::ClusterSummary;
use crate::base::{Endpoint, ServerId, Span, shared_sort};
use crate::raft::Role;
use crate::server::{PacketKind, Server};
use crate::sim::{Action, ActionKind, Chaos, LoadRate, World};
use crate::ui::model::command::Command;
use crate::ui::model::queries::actions::{is_cut, minority_partition, pay};
use crate::ui::text::prose::number;
use crate::ui::widgets::Icon;
use raftbank_text::{list_or_nobody, plural};
use std::cmp::Reverse;

pub const SUGGESTIONS_MAX: usize = 3;

/// Returns the suggestions that suit the current claim, the best first.
pub fn of(world: &World, claim: &Claim, looks_back: bool) -> Vec<Suggestion> {
    let cluster = ClusterSummary::of(world);
    let cluster = &cluster;
    let is_closed = matches!(
        claim,
        Claim::AllDown { .. }
            | Claim::FewUp { .. }
            | Claim::TooDamaged { .. }
            | Claim::Abstain { .. }
    );
    let mut suggestions: Vec<Suggestion> = hold_back(cluster, claim).into_iter().collect();
    suggestions.extend(super::repair::suggestion(cluster, claim));
    suggestions.extend(heal(cluster));
    suggestions.extend(restart(cluster).into_iter().take(if is_closed {
        SUGGESTIONS_MAX
    } else {
        1
    }));
    suggestions.extend(resume(cluster));
    let pay = pay_somebody(cluster, is_closed).filter(|_| !world.load().is_on());
    let crash = crash(cluster, claim);
    let cut = cut(world);
    let basics = match looks_back {
        true => [crash, cut, pay],
        false => [pay, crash, cut],
    };
    let (first, rest) = basics.split_at(2);
    suggestions.extend(first.iter().flatten().cloned());
    suggestions.extend(quiet(world));
    suggestions.extend(rest.iter().flatten().cloned());
    suggestions.extend(nudge(cluster, claim));
    suggestions.truncate(SUGGESTIONS_MAX);
    suggestions
}

fn suggestion(
    icon: Icon,
    name: impl Into<String>,
    about: impl Into<String>,
    action: Action,
) -> Suggestion {
    Suggestion::new(icon, name, about, Command::Act(action))
}

impl Suggestion {
    fn on_key(self, key: &'static str) -> Self {
        Self { key: Some(key), ..self }
    }
}

fn pay_somebody(cluster: &ClusterSummary, is_closed: bool) -> Option<Suggestion> {
    let (name, action) = pay(cluster.world)?;
    let ActionKind::Submit { client, via, .. } = action.kind() else { return None };
    cluster.world.client(client)?.may_submit(via).ok()?;
    let about = match cluster.leader {
        _ if is_closed => "and see it wait".to_owned(),
        None => "and see it wait for a leader".to_owned(),
        Some(leader) if !cluster.can_commit(leader) => "and see it wait".to_owned(),
        Some(_) => format!("from {client}"),
    };
    Some(suggestion(Icon::Pay, name, about, action).on_key("P"))
}

fn crash(cluster: &ClusterSummary, claim: &Claim) -> Option<Suggestion> {
    let leader = cluster.leader?;
    let server = leader.id();
    let left = cluster.reachable_voters(server).len();
    let about = match claim {
        Claim::Copying { height, .. } | Claim::Mining { height, .. } => {
            format!("before {} is committed", crate::ui::text::prose::block(*height))
        }
        _ if cluster.voters() == 1 || !cluster.can_commit(leader) => {
            "and restart it later".to_owned()
        }
        _ if left < cluster.needed() => "and see the bank stop".to_owned(),
        _ => "and see who takes over".to_owned(),
    };
    Some(suggestion(Icon::Crash, "Crash the leader", about, Action::Crash { server }).on_key("C"))
}

fn cut(world: &World) -> Option<Suggestion> {
    let groups = minority_partition(world)?;
    let mut sizes: Vec<usize> = groups.iter().map(|group| group.len()).collect();
    shared_sort::sort_by_key(&mut sizes, |size| Reverse(*size));
    let [many, few] = sizes.as_slice() else { return None };
    let about = format!(
        "into {} {} and {}",
        number(*many),
        plural(*many, "server", "servers"),
        number(*few)
    );
    Some(
        suggestion(Icon::Cut, "Partition the network", about, Action::Partition { groups })
            .on_key("X"),
    )
}

fn heal(cluster: &ClusterSummary) -> Option<Suggestion> {
    if !is_cut(cluster.world) {
        return None;
    }
    let cut_off =
        cluster.leader.map(|leader| cluster.cut_off_from(leader.id())).unwrap_or_default();
    let can_commit = cluster.leader.is_some_and(|leader| cluster.can_commit(leader));
    let about = match cut_off.len() {
        1..=3 if can_commit => {
            format!("{} {} up", list_or_nobody(&cut_off), plural(cut_off.len(), "catches", "catch"))
        }
        _ => "and see them agree again".to_owned(),
    };
    Some(suggestion(Icon::Heal, "Heal the network", about, Action::Heal).on_key("H"))
}

/// Suggests restarting each server that is down and can start.
fn restart(cluster: &ClusterSummary) -> Vec<Suggestion> {
    let is_readable = |id: &ServerId| {
        let reason = cluster.status(*id).as_ref().and_then(super::commentary::down_reason);
        reason.is_some_and(|reason| reason != DownReason::Unreadable)
    };
    let suggestions =
        cluster.down().into_iter().filter(is_readable).enumerate().map(|(position, server)| {
            let about = match cluster.leader {
                Some(leader) if cluster.can_commit(leader) => "it copies what it has missed",
                _ if cluster.up.is_empty() => "it comes back with what is on its disk",
                _ => "it can vote, too",
            };
            let name = format!("Restart {server}");
            let restart = suggestion(Icon::Restart, name, about, Action::Restart { server });
            // The shortcut restarts a server only while there is no leader to crash.
            if cluster.leader.is_none() && position == 0 { restart.on_key("C") } else { restart }
        });
    suggestions.collect()
}

fn resume(cluster: &ClusterSummary) -> Option<Suggestion> {
    let paused =
        cluster.world.nodes().find(|(_, node)| node.is_paused() && node.server().is_some());
    let (server, _) = paused?;
    let (name, about) = (format!("Resume {server}"), "it continues where it stopped");
    Some(suggestion(Icon::Run, name, about, Action::Resume { server }))
}

/// Suggests switching off the generated load or the random faults.
fn quiet(world: &World) -> Option<Suggestion> {
    let (load, chaos) = (world.load(), world.chaos());
    if load.is_on() {
        let rate = load.0.div_ceil(1000) as usize;
        let about = format!("{rate}\u{a0}{} a second", plural(rate, "payment", "payments"));
        let off = Action::Load { rate: LoadRate::OFF };
        return Some(suggestion(Icon::Load, "Stop the load", about, off));
    }
    let off = Action::Chaos { strength: Chaos::Off };
    let about = "no more automatic crashes or cuts";
    (chaos != Chaos::Off).then(|| suggestion(Icon::Load, "Stop the random faults", about, off))
}

/// While there is no candidate, suggests starting an election on a server that would not time out
/// first.
fn nudge(cluster: &ClusterSummary, claim: &Claim) -> Option<Suggestion> {
    let Claim::Timers { first, .. } = claim else { return None };
    let may = |server: ServerId| server != *first && cluster.is_running(server);
    let voting = cluster.up.iter().filter(|server| !server.raft().is_abstaining());
    let server = voting.map(|server| server.id()).find(|id| may(*id))?;
    let about = format!("before {first} times out");
    let name = format!("Start an election on {server}");
    Some(suggestion(Icon::Lead, name, about, Action::Nudge { server }))
}

/// While two candidates compete for one vote, suggests delaying the request that would arrive
/// first.
fn hold_back(cluster: &ClusterSummary, claim: &Claim) -> Option<Suggestion> {
    let Claim::Rivals { candidates, open: Some(voter), .. } = claim else { return None };
    let requests = cluster.world.in_flight().filter_map(|(message, flight)| {
        let asks = (flight.packet.kind(), flight.to);
        match flight.from {
            Endpoint::Server(from)
                if asks == (PacketKind::VoteRequest, Endpoint::Server(*voter))
                    && candidates.contains(&from) =>
            {
                Some((flight.arrives_at, message, from))
            }
            _ => None,
        }
    });
    let mut requests: Vec<_> = requests.collect();
    shared_sort::sort(&mut requests);
    let [(soon, message, first), .., (late, _, second)] = requests.as_slice() else { return None };
    let by = late.since(*soon) + MARGIN;
    let is_open = |server: &Server| server.raft().role() == Role::Candidate;
    (first != second && cluster.world.server(*first).is_some_and(is_open)).then(|| {
        let name = format!("Hold back {first}’s request");
        let about = format!("so that {second} reaches {voter} first");
        suggestion(Icon::Hold, name, about, Action::Delay { message: *message, by })
    })
}

/// Time by which a delayed message arrives after its rival.
const MARGIN: Span = Span::ms(5);
