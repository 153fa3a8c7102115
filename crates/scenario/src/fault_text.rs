//! Words the faults that have no event of their own for the transcript, such as a partition.

use raftbank_bank::base::random::percent;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::channel::Groups;
use raftbank_sim::action::Action;
use raftbank_sim::sim::World;
use raftbank_text::list;

/// Returns the line for an action that begins or ends a fault. `world` is the one after it.
pub(super) fn describe(action: &Action, world: &World, was_partitioned: bool) -> Option<String> {
    let servers = world.nodes().map(|(id, _)| id);
    Some(match *action {
        Action::Partition { ref groups } => {
            format!("the network is partitioned: {}", sides(groups, servers))
        }
        Action::Isolate { server } => format!("{server}'s links to the other servers are cut"),
        Action::Heal => match world.channel().settings().loss {
            0 => "the network heals".to_owned(),
            loss => format!("the network heals, but still loses {} of the messages", percent(loss)),
        },
        Action::Unite => {
            let what =
                if was_partitioned { "the partition ends" } else { "there is no partition to end" };
            match cut_links(world) {
                Some(links) => format!("{what}, and {links} cut"),
                None if was_partitioned => "the partition heals".to_owned(),
                None => what.to_owned(),
            }
        }
        Action::Cut { from, to } => format!("the link {from} → {to} is cut"),
        Action::Mend { from, to } if world.channel().passes(from, to).is_err() => {
            format!("the link {from} → {to} is mended, but the partition still blocks it")
        }
        Action::Mend { from, to } => format!("the link {from} → {to} is mended"),
        Action::Network { settings } => format!("the network now has {settings}"),
        Action::Link { from, to, settings: Some(settings) } => {
            format!("the link {from} → {to} now has {settings}")
        }
        Action::Link { from, to, settings: None } => {
            format!("the link {from} → {to} is like the others again")
        }
        Action::Pause { server } => format!("{server} pauses"),
        Action::Resume { server } => format!("{server} resumes"),
        Action::Clock { server, rate } => {
            format!("{server}'s clock now runs at {}", percent(rate))
        }
        Action::DiskSync { server, sync } => format!("{server}'s disk now syncs in {sync}"),
        Action::Edit { server, ref key, value: Some(_) } => {
            format!("{key:?} is edited on {server}'s disk")
        }
        Action::Edit { server, ref key, value: None } => {
            format!("{key:?} is removed from {server}'s disk")
        }
        Action::Lie { server, trick: Some(trick) } => {
            format!("{server} begins to lie: {trick}")
        }
        Action::Lie { server, trick: None } => format!("{server} no longer lies"),
        _ => return None,
    })
}

/// Names the links that are cut, with a verb: `the link S1 → S2 stays`.
fn cut_links(world: &World) -> Option<String> {
    let links: Vec<_> = world.channel().cuts().map(|(from, to)| format!("{from} → {to}")).collect();
    match links.len() {
        0 => None,
        1 => Some(format!("the link {} stays", links[0])),
        2..=4 => Some(format!("the links {} stay", list(links))),
        count => Some(format!("{count} links stay")),
    }
}

/// Formats a partition as `S1 S2 | S3`. A server in no group is alone.
fn sides(groups: &Groups, servers: impl Iterator<Item = ServerId>) -> String {
    let named = groups
        .iter()
        .map(|group| group.iter().map(ToString::to_string).collect::<Vec<_>>().join(" "));
    let alone = servers.filter(|server| groups.group_of(Endpoint::Server(*server)).is_none());
    named.chain(alone.map(|server| server.to_string())).collect::<Vec<_>>().join(" | ")
}
