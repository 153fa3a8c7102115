//! The guide's sentence on what to watch. It names what is in the picture, and promises no result
//! that the engine has yet to decide. Each fits three short lines on a phone.

use super::plan::Stage;
use super::{Kind, Plan};
use crate::model::queries::{leader, running};
use crate::model::standing::{self, Needs};
use crate::text::prose::{block, names};
use raftbank_bank::base::{Index, ServerId};
use raftbank_bank::server::Server;
use raftbank_sim::sim::{ActionKind, World};

/// Says what to watch at this moment of a plan.
pub(super) fn during(plan: &Plan, world: &World) -> String {
    let news = match (&plan.stage, plan.kind) {
        (Stage::Lying(liar), _) => Some(format!(
            "Watch {liar}’s disk. {liar} signs for the next block, but does not store it."
        )),
        (Stage::Watching, Kind::Lie) => liar_asked_to_lead(world),
        (Stage::Watching, Kind::Crash | Kind::Partition | Kind::PowerCut) => Some(election(world)),
        _ => None,
    };
    news.unwrap_or_else(|| (plan.kind.definition().preview)(world))
}

/// Explains the election that an attack has made necessary.
fn election(world: &World) -> String {
    match standing::leader(world, Needs::CanCommit) {
        Some(leader) => format!(
            "{} won a majority of the votes, and leads term {}. Watch it mine, and \
             fill the disks that it reaches.",
            leader.id(),
            leader.raft().term()
        ),
        None => "A server that hears no leader times out, and asks for votes. Watch who \
             gets a majority."
            .to_owned(),
    }
}

fn liar_asked_to_lead(world: &World) -> Option<String> {
    world.actions().iter().rev().find_map(|stamped| {
        let ActionKind::TransferLeadership { to } = stamped.action.kind() else { return None };
        Some(format!(
            "To expose {to}, the page has asked it to run for leader. Its signed \
             vote names its last block."
        ))
    })
}

pub(super) fn payment(_: &World) -> String {
    "Watch the disks. The leader mines the payment into a block, and commits \
     it once a majority has it."
        .to_owned()
}

pub(super) fn crash(_: &World) -> String {
    "Watch the followers’ rings, their election timeouts. Without a leader’s \
     heartbeats, they run out."
        .to_owned()
}

pub(super) fn partition(_: &World) -> String {
    "The leader will get a payment while it is cut off from the majority. \
     Watch the disks on both sides."
        .to_owned()
}

pub(super) fn heal(world: &World) -> String {
    match conflict(world) {
        Some((index, servers)) => format!(
            "Watch the dashed {} on {}. The new leader will replace it with its own.",
            block(index),
            names(&servers)
        ),
        None => "Watch the disks. The leader sends its chain to every server that it reaches."
            .to_owned(),
    }
}

/// Finds the first uncommitted block that differs from the leader's, and the servers that have one there.
fn conflict(world: &World) -> Option<(Index, Vec<ServerId>)> {
    let leader = leader(world)?;
    let first_conflict = |server: &Server| {
        let mut open = (server.raft().commit().0 + 1
            ..=server.raft().last_index().min(leader.raft().commit()).0)
            .map(Index);
        open.find(|index| {
            leader.block_at(*index).is_some_and(|block| server.block_at(*index) != Some(block))
        })
    };
    let index = running(world).filter_map(first_conflict).min()?;
    Some((
        index,
        running(world)
            .filter(|server| first_conflict(server) == Some(index))
            .map(Server::id)
            .collect(),
    ))
}

pub(super) fn power_cut(_: &World) -> String {
    "A power cut wipes every server’s memory. Watch them restart from their disks.".to_owned()
}

pub(super) fn forgery(_: &World) -> String {
    "Watch a block’s hash when its amount is changed, and then the server \
     that reads it from its disk."
        .to_owned()
}

pub(super) fn lie(_: &World) -> String {
    "Raft trusts its servers. Watch one claim a block that it has not stored.".to_owned()
}

pub(super) fn rule_off(_: &World) -> String {
    "Alice asks again if her reply is lost. Watch her balance in a bank that \
     does not recognize a retry."
        .to_owned()
}

pub(super) fn rule_on(_: &World) -> String {
    "Watch Alice’s balance when the same reply is lost, in a bank that \
     recognizes her retry."
        .to_owned()
}
