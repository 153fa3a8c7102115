//! Words the faults that have no event of their own for the transcript, such as a partition.

use raftbank_bank::base::random::percent;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::channel::Groups;
use raftbank_sim::action::ActionKind;

/// Returns the line for an action that begins or ends a fault, in a cluster of these servers.
pub(super) fn describe(
    action: ActionKind,
    servers: impl Iterator<Item = ServerId>,
) -> Option<String> {
    Some(match action {
        ActionKind::Partition { groups } => {
            format!("the network is partitioned: {}", sides(groups, servers))
        }
        ActionKind::Isolate { server } => format!("{server} is partitioned from the other servers"),
        ActionKind::Heal => "the network heals".to_owned(),
        ActionKind::Unite => "the partition heals".to_owned(),
        ActionKind::Cut { from, to } => format!("the link {from} → {to} is cut"),
        ActionKind::Mend { from, to } => format!("the link {from} → {to} is mended"),
        ActionKind::Network { settings } => format!("the network now has {settings}"),
        ActionKind::Link { from, to, settings: Some(settings) } => {
            format!("the link {from} → {to} now has {settings}")
        }
        ActionKind::Link { from, to, settings: None } => {
            format!("the link {from} → {to} is like the others again")
        }
        ActionKind::Pause { server } => format!("{server} pauses"),
        ActionKind::Resume { server } => format!("{server} resumes"),
        ActionKind::Clock { server, rate } => {
            format!("{server}'s clock now runs at {}", percent(rate))
        }
        ActionKind::DiskSync { server, sync } => format!("{server}'s disk now syncs in {sync}"),
        ActionKind::Edit { server, key, value: Some(_) } => {
            format!("{key:?} is edited on {server}'s disk")
        }
        ActionKind::Edit { server, key, value: None } => {
            format!("{key:?} is removed from {server}'s disk")
        }
        ActionKind::Lie { server, trick: Some(trick) } => {
            format!("{server} begins to lie: {trick}")
        }
        ActionKind::Lie { server, trick: None } => format!("{server} no longer lies"),
        _ => return None,
    })
}

/// Formats a partition as `S1 S2 | S3`. A server in no group is alone.
fn sides(groups: &Groups, servers: impl Iterator<Item = ServerId>) -> String {
    let named = groups
        .iter()
        .map(|group| group.iter().map(ToString::to_string).collect::<Vec<_>>().join(" "));
    let alone = servers.filter(|server| groups.group_of(Endpoint::Server(*server)).is_none());
    named.chain(alone.map(|server| server.to_string())).collect::<Vec<_>>().join(" | ")
}
