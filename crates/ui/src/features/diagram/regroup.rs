//! Finds the group that a dragged server would join, and previews the move.
//!
//! A server is referred to by its position in the diagram.

use super::geometry::{Point, distance};
use super::islands::outline;
use super::layout::{Spot, footprint, reserved};
use super::{ClusterDiagram, Placement};
use crate::model::queries::regroup::{Destination, move_server};
use raftbank_sim::sim::{Action, World};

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
    pub(crate) fn next_group(&self, server: usize, forward: bool) -> Option<Destination> {
        let count = self.groups.len();
        let own = self.group_of(server)?;
        let next = (own + if forward { 1 } else { count - 1 }) % count;
        (next != own).then_some(Destination::To(next))
    }

    /// Returns the actions that move a server to a destination; none if it is already there.
    pub(crate) fn regroup(
        &self,
        world: &World,
        server: usize,
        destination: Destination,
    ) -> Vec<Action> {
        let id = |position: &usize| self.servers[*position].id;
        let groups = self.groups.iter().map(|group| group.iter().map(id).collect()).collect();
        move_server(world, groups, id(&server), destination)
    }
}
