//! Reconnects a server that is cut off.

use raftbank_bank::base::{Endpoint, ServerId, Set};
use raftbank_bank::channel::Groups;
use raftbank_sim::sim::{Action, World};

/// Returns the actions that reconnect a server. Other isolated servers stay isolated, unless there
/// is no other server to join.
pub(crate) fn rejoin(world: &World, id: ServerId) -> Vec<Action> {
    let peers = peers(world, id);
    let mut actions = restore_links(world, id, &peers);
    actions.extend(regroup(world, Endpoint::Server(id), &peers));
    actions
}

/// Returns the actions that restore the cut links between a server and its peers, in both
/// directions.
pub(crate) fn restore_links(world: &World, id: ServerId, peers: &[Endpoint]) -> Vec<Action> {
    let own = Endpoint::Server(id);
    let links = peers.iter().flat_map(|peer| [(own, *peer), (*peer, own)]);
    let cuts = links.filter(|(from, to)| world.channel().is_cut(*from, *to));
    cuts.map(|(from, to)| Action::Mend { from, to }).collect()
}

fn others(world: &World, id: ServerId) -> impl Iterator<Item = ServerId> {
    world.nodes().map(|(other, _)| other).filter(move |other| *other != id)
}

/// Returns the servers to reconnect `id` to: those that still have a working link. If every link is
/// cut, only the action history shows which servers were isolated on purpose.
fn peers(world: &World, id: ServerId) -> Vec<Endpoint> {
    let is_cut = |from, to| world.channel().is_cut(Endpoint::Server(from), Endpoint::Server(to));
    let has_link = |peer: &ServerId| {
        others(world, *peer).any(|server| !is_cut(*peer, server) && !is_cut(server, *peer))
    };
    let mut peers: Vec<ServerId> = others(world, id).filter(has_link).collect();

    // Without any working link, the server joins those that were not isolated on purpose, or else
    // any one server.
    if peers.is_empty() {
        peers.extend(others(world, id).filter(|peer| !was_isolated(world, *peer)));
    }
    if peers.is_empty() {
        peers.extend(others(world, id).next());
    }
    peers.into_iter().map(Endpoint::Server).collect()
}

/// Whether a server was isolated, and none of its links has been restored since.
fn was_isolated(world: &World, id: ServerId) -> bool {
    let own = Endpoint::Server(id);
    let last = world.actions().iter().rev().find_map(|stamped| match stamped.action {
        Action::Isolate { server } if server == id => Some(true),
        Action::Mend { from, to } if from == own || to == own => Some(false),
        Action::Heal => Some(false),
        _ => None,
    });
    last == Some(true)
}

/// If a partition separates a server from all its peers, moves it into the group with most of them.
fn regroup(world: &World, own: Endpoint, peers: &[Endpoint]) -> Option<Action> {
    let partition = world.channel().groups()?;
    if peers.iter().any(|peer| partition.connect(own, *peer)) {
        return None;
    }
    let mut groups: Vec<Set<Endpoint>> = partition.iter().cloned().collect();
    // A server that the partition does not name is a group of its own.
    let servers = world.nodes().map(|(id, _)| Endpoint::Server(id));
    let unnamed = servers.filter(|server| partition.group_of(*server).is_none());
    groups.extend(unnamed.map(|server| Set::from([server])));

    // Take the server's group out, and find the group with most of its peers. In a tie, the first
    // one wins.
    let mut moved = groups.swap_remove(groups.iter().position(|group| group.contains(&own))?);
    let count = |group: &Set<Endpoint>| peers.iter().filter(|peer| group.contains(peer)).count();
    let joined = groups.iter_mut().rev().max_by_key(|group| count(group))?;
    // Its clients move with it. Other servers of its group stay behind, still cut off.
    let is_left = |member: &Endpoint| matches!(member, Endpoint::Server(_)) && *member != own;
    joined.extend(moved.iter().copied().filter(|member| !is_left(member)));
    moved.retain(is_left);
    groups.extend((!moved.is_empty()).then_some(moved));
    match groups.len() {
        1 => Some(Action::Unite),
        _ => Groups::new(groups).ok().map(|groups| Action::Partition { groups }),
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::testing::{act, fresh};

    #[test]
    fn rejoining_one_server_leaves_the_others_cut_off() {
        // Cluster size, faults, the servers that rejoin in order, and those still cut off
        // afterwards.
        let cases: [(u8, &str, &[u8], &[u8]); 12] = [
            (5, "isolate S4", &[], &[4]),
            (5, "isolate S4, isolate S5", &[4], &[5]),
            (5, "isolate S4, isolate S5", &[4, 5], &[]),
            (3, "isolate S1, isolate S3", &[3], &[1]),
            (3, "isolate S1, isolate S3", &[3, 1], &[]),
            (3, "isolate S1, isolate S2, isolate S3", &[2], &[3]),
            (2, "isolate S1, isolate S2", &[2], &[]),
            (1, "isolate S1", &[], &[]),
            (5, "partition S1-S2-S3;S4;S5", &[4], &[5]),
            (5, "partition S1-S2-S3", &[4, 5], &[]),
            (5, "partition S1-S2;S3-S4-S5, isolate S2", &[2], &[]),
            (5, "partition S1-S2-S3;S4-S5, isolate S5", &[4], &[5]),
        ];
        for (servers, faults, rejoining, expected) in cases {
            let mut simulation = fresh(servers);
            faults.split(", ").for_each(|fault| act(&mut simulation, fault));
            for id in rejoining.iter().filter_map(|number| ServerId::new(*number)) {
                assert!(simulation.world().view().is_cut_off(id), "{faults}: {id}");
                for action in rejoin(simulation.world(), id) {
                    simulation.act(action).expect("it is possible");
                }
            }
            let world = simulation.world();
            let cut_off = ServerId::first(servers).filter(|id| world.view().is_cut_off(*id));
            assert_eq!(cut_off.map(ServerId::number).collect::<Vec<_>>(), expected, "{faults}");
            if expected.is_empty() {
                assert_eq!(world.channel().cuts().count(), 0, "{faults}: no cut is left over");
            }
        }
    }
}
