//! Turns moving a server into network actions: it joins another group of a partition, or is alone.

use super::isolation::restore_links;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::channel::Groups;
use raftbank_sim::sim::{Action, World};

/// The destination of a moved server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Destination {
    /// The group at this position.
    To(usize),
    Alone,
}

/// Returns the actions that move a server out of its group; none if it is at the destination.
pub(crate) fn move_server(
    world: &World,
    mut groups: Vec<Vec<ServerId>>,
    moved: ServerId,
    destination: Destination,
) -> Vec<Action> {
    if matches!(destination, Destination::To(position) if position >= groups.len()) {
        return Vec::new();
    }

    // Nothing changes if the server is at its destination already.
    let own = groups.iter().position(|group| group.contains(&moved)).unwrap_or_default();
    if destination == Destination::To(own)
        || (destination == Destination::Alone && groups[own].len() == 1)
    {
        return Vec::new();
    }
    groups[own].retain(|member| *member != moved);
    let mut actions = Vec::new();
    match destination {
        Destination::To(position) => {
            // Cut links would keep it apart from the group that it joins.
            actions = restore_links(world, moved, &endpoints(&groups[position]));
            groups[position].push(moved);
        }
        Destination::Alone => groups.push(vec![moved]),
    }
    groups.retain(|group| !group.is_empty());
    // A single group is no partition at all, so `Unite` removes the one in effect.
    actions.push(match groups.len() {
        1 => Action::Unite,
        _ => match Groups::new(with_clients(world, &groups, moved)) {
            Ok(groups) => Action::Partition { groups },
            Err(_) => return Vec::new(),
        },
    });
    actions
}

fn endpoints(servers: &[ServerId]) -> Vec<Endpoint> {
    servers.iter().copied().map(Endpoint::Server).collect()
}

/// Adds each client that the current partition names to the new groups. It stays with the servers
/// that it could reach, and follows the `moved` one only if that was the only one.
fn with_clients(world: &World, groups: &[Vec<ServerId>], moved: ServerId) -> Vec<Vec<Endpoint>> {
    let named = world.channel().groups();
    let mut all: Vec<Vec<Endpoint>> = groups.iter().map(|group| endpoints(group)).collect();
    for client in world.clients().map(|client| Endpoint::Client(client.id())) {
        let Some(named) = named.filter(|named| named.group_of(client).is_some()) else { continue };
        let reached = |position: &usize| {
            groups[*position].iter().filter(|id| named.connect(client, Endpoint::Server(**id)))
        };
        // Cut links may divide its servers. It then stays with most of them.
        let candidates = (0..groups.len()).filter(|position| reached(position).next().is_some());
        let staying = |position: &usize| reached(position).filter(|id| **id != moved).count();
        match candidates.max_by_key(staying) {
            Some(position) => all[position].push(client),
            None => all.push(vec![client]),
        }
    }
    all
}
