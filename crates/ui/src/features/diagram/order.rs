//! Orders the servers around the ring so that each group of a partition is a row of neighbours.
//!
//! The ring's places are fixed, and server `n` is at home in place `n`. As few servers as possible
//! leave home. But on the flat side of a ring, the link between a server's two neighbours runs
//! through that server, and no cut fits between them. A group avoids such places.
//!
//! The order depends only on the groups and the layout, so a seek or a link gives the same picture.

use super::Layout;
use super::geometry::between;
use super::layout::{Spot, disk};
use super::sizes::CANDIDATE;
use super::split::LINK_ROOM;

/// The price of an order. The first field decides, and the later ones break ties.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Cost {
    /// The sum of each group's [`missing_room`].
    missing_room: usize,
    servers_moved: usize,
    places_passed: usize,
}

/// A branch-and-bound search that lays the groups around the ring, one after the other.
struct Search<'a> {
    layout: &'a Layout,
    /// The server in each place, as far as the groups are laid.
    ring: Vec<usize>,
    best: Vec<usize>,
    best_cost: Cost,
}

/// Returns the server in each place of the ring. The groups hold the servers from 0 up, each once.
/// In `layout`, every server is at home.
pub(super) fn ring_order(groups: &[Vec<usize>], layout: &Layout) -> Vec<usize> {
    let groups: Vec<&[usize]> = groups.iter().map(Vec::as_slice).collect();
    let Some((first, rest)) = groups.split_first() else { return Vec::new() };
    let count = groups.iter().map(|group| group.len()).sum();
    let best_cost = Cost { missing_room: usize::MAX, ..Cost::default() };
    let mut search = Search { layout, ring: vec![0; count], best: Vec::new(), best_cost };
    for start in 0..count {
        search.extend(first, rest, start, Cost::default());
    }
    search.best
}

impl Search<'_> {
    /// Lays a group from the place `start` on, and tries each order of the `rest` after it.
    fn extend(&mut self, group: &[usize], rest: &[&[usize]], start: usize, cost: Cost) {
        let cost = self.lay(group, start, cost);
        if cost >= self.best_cost {
            return;
        }
        if rest.is_empty() {
            self.best.clone_from(&self.ring);
            self.best_cost = cost;
        }
        for index in 0..rest.len() {
            let mut later = rest.to_vec();
            let next = later.remove(index);
            self.extend(next, &later, start + group.len(), cost);
        }
    }

    /// Puts a group into the places from `start` on, and returns `cost` with its price added.
    fn lay(&mut self, group: &[usize], start: usize, mut cost: Cost) -> Cost {
        let count = self.ring.len();
        let places = || (start..start + group.len()).map(|place| place % count);

        // Those that are at home there stay, and the others fill the gaps.
        places().for_each(|place| self.ring[place] = place);
        let gaps = places().filter(|place| !group.contains(place));
        let movers = group.iter().filter(|server| places().all(|place| place != **server));
        for (place, server) in gaps.zip(movers) {
            self.ring[place] = *server;
            let one_way = place.abs_diff(*server);
            cost.servers_moved += 1;
            cost.places_passed += one_way.min(count - one_way);
        }
        cost.missing_room += missing_room(start, group.len(), self.layout);
        cost
    }
}

/// Returns by how many pixels the links within a row of places come too close to another server.
/// The ring is convex, so the link between the row's two ends comes closest.
fn missing_room(start: usize, length: usize, layout: &Layout) -> usize {
    if length < 2 {
        return 0;
    }
    let count = layout.servers.len();
    let sizes = &layout.sizes;
    let spot = |offset: usize| layout.servers[(start + offset) % count];
    let (from, to) = (spot(0).at, spot(length - 1).at);
    let room = |other: Spot| {
        let to_shape = other.at.to_segment(from, to).0 - sizes.radius * CANDIDATE;
        if sizes.blocks_width() == 0.0 {
            return to_shape;
        }
        let to_disk = between(&disk(other, sizes).corners(), &[from, to]);
        to_shape.min(to_disk.map_or(0.0, |(here, there)| here.distance(there)))
    };
    let least = (length..count).map(spot).map(room).fold(LINK_ROOM, f64::min);
    (LINK_ROOM - least).round() as usize
}
