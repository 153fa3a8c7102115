//! Turns moving a server into network actions: it joins another partition group, or is isolated.
//!
//! A server is referred to by its position in the diagram.

use super::geometry::{Point, distance};
use super::islands::outline;
use super::layout::{Spot, footprint, reserved};
use super::{ClusterDiagram, Placement};
use crate::model::queries::isolation::restore_links;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::channel::Groups;
use raftbank_sim::sim::{Action, World};

/// The destination of a moved server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    /// The group at this position.
    To(usize),
    Alone,
}

impl ClusterDiagram {
    /// Returns the destination of a server dropped at a point: the group of the server or the island
    /// there, if any. Dropped near its own place, it stays in its group.
    pub(crate) fn drop_destination(
        &self,
        server: usize,
        at: Point,
        _placements: &[Placement],
    ) -> Destination {
        let (layout, sizes) = (&self.layout, &self.layout.sizes);
        let is_on = |other: &usize| {
            let spot = layout.servers[*other];
            let is_on_disk = *other != server && reserved(spot, sizes).distance(at) == 0.0;
            is_on_disk || spot.at.distance(at) < 1.5 * sizes.radius
        };
        // Its own island counts only as far as the other servers of its group hold it up.
        let on_island = || {
            let group = self.island_finder()(at)?;
            let mut others = self.groups[group].clone();
            others.retain(|member| *member != server);
            let is_held = self.group_of(server) != Some(group)
                || distance(&outline(&others, layout), at) < sizes.backdrop_padding();
            is_held.then_some(group)
        };
        let on_server = (0..self.servers.len()).find(is_on).and_then(|other| self.group_of(other));
        on_server.or_else(on_island).map_or(Destination::Alone, Destination::To)
    }

    /// Returns the place nearest to the pointer at which a dragged server is whole, with its disk.
    pub(super) fn dragged_spot(&self, server: usize, at: Point) -> Spot {
        let (sizes, spot) = (&self.layout.sizes, Spot { at, ..self.layout.servers[server] });
        let whole = footprint(spot, sizes);
        let inside = whole.moved_into(&self.layout.cards.area);
        Spot { at: Point::new(at.x + inside.x - whole.x, at.y + inside.y - whole.y), ..spot }
    }

    /// Returns a preview for a drag, with the server at the pointer, on the island that it would
    /// join if dropped there. The others keep their places until then.
    pub(crate) fn drag_preview(&self, server: usize, at: Point, placements: &[Placement]) -> Self {
        let destination = self.drop_destination(server, at, placements);
        let mut diagram = self.clone();
        for group in &mut diagram.groups {
            group.retain(|member| *member != server);
        }
        match destination {
            Destination::To(position) => diagram.groups[position].push(server),
            Destination::Alone => diagram.groups.push(vec![server]),
        }
        diagram.groups.retain(|group| !group.is_empty());
        diagram.groups.iter_mut().for_each(|group| group.sort());
        diagram.groups.sort();
        diagram.layout.servers[server] = self.dragged_spot(server, at);
        diagram.servers[server].button = None;

        // A diagram does not know who votes, so a preview counts every server.
        if diagram.groups != self.groups {
            let is_minority = |group: &&Vec<usize>| 2 * group.len() <= self.servers.len();
            diagram.tinted = diagram.groups.iter().filter(is_minority).flatten().copied().collect();
        }
        diagram
    }

    /// Returns the group after or before a server's own, or `None` if there is only one.
    pub fn next_group(&self, server: usize, forward: bool) -> Option<Destination> {
        let count = self.groups.len();
        let own = self.group_of(server)?;
        let next = (own + if forward { 1 } else { count - 1 }) % count;
        (next != own).then_some(Destination::To(next))
    }

    /// Returns the actions that move a server to a destination; none if it is already there.
    pub fn regroup(&self, world: &World, server: usize, destination: Destination) -> Vec<Action> {
        let id = |position: &usize| self.servers[*position].id;
        let groups = self.groups.iter().map(|group| group.iter().map(id).collect()).collect();
        move_server(world, groups, id(&server), destination)
    }
}

/// Returns the actions that move a server out of its group; none if it is at the destination.
pub(super) fn move_server(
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
