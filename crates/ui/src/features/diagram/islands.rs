//! The islands of a partition. The servers are drawn in a ring, and a *group* is a set of servers
//! that can reach each other. Neighbours in the ring that are in one group share a backdrop, called
//! an *island*. Servers are referred to by their position in the ring.
//!
//! Of two groups, the smaller is tinted and the larger has a single backdrop; [`split`](super::split)
//! adds the cut between them. With more groups, each server wears its group's letter instead.

use super::geometry::{Point, hull};
use super::sizes::LEADER;
use super::{ClusterDiagram, Layout};

impl ClusterDiagram {
    pub(crate) fn group_of(&self, server: usize) -> Option<usize> {
        self.groups.iter().position(|group| group.contains(&server))
    }

    /// Returns the servers of each island, in the order of the ring.
    pub(crate) fn islands(&self) -> Vec<Vec<usize>> {
        let servers = (0..self.servers.len()).filter(|server| self.group_of(*server).is_some());
        let servers: Vec<usize> = servers.collect();
        let are_together =
            |one: &usize, other: &usize| self.group_of(*one) == self.group_of(*other);
        let mut islands: Vec<Vec<usize>> =
            servers.chunk_by(are_together).map(<[_]>::to_vec).collect();
        // The ring closes, so its last island may be part of its first.
        if let [first, .., last] = islands.as_mut_slice()
            && are_together(&first[0], &last[0])
        {
            last.append(first);
            islands.remove(0);
        }
        islands
    }

    /// Returns the servers of the smaller and of the larger group, if there are exactly two groups.
    /// Of two equal groups, the second counts as smaller.
    pub(super) fn smaller_and_larger(&self) -> Option<(&[usize], &[usize])> {
        let [first, second] = &self.groups[..] else { return None };
        let (first, second) = (first.as_slice(), second.as_slice());
        Some(if first.len() < second.len() { (first, second) } else { (second, first) })
    }

    /// Whether a server is in the smaller of two groups.
    pub(crate) fn is_tinted(&self, server: usize) -> bool {
        self.smaller_and_larger().is_some_and(|(smaller, _)| smaller.contains(&server))
    }

    pub(super) fn tinted_islands(&self) -> Vec<Vec<usize>> {
        let mut islands = self.islands();
        islands.retain(|island| self.is_tinted(island[0]));
        islands
    }

    /// Returns the servers of each backdrop that is not tinted, in the order of drawing. In a tight
    /// ring they can touch, so the smaller ones lie on top.
    pub(super) fn backdrops(&self) -> Vec<Vec<usize>> {
        if let Some((_, larger)) = self.smaller_and_larger() {
            return vec![larger.to_vec()];
        }
        let mut islands = self.islands();
        islands.sort_by_key(|island| usize::MAX - island.len());
        islands
    }

    /// Gives each server its group's letter, if there are three or more groups.
    pub(super) fn assign_letters(&mut self) {
        let has_letters = self.groups.len() > 2;
        for server in 0..self.servers.len() {
            let group = if has_letters { self.group_of(server) } else { None };
            self.servers[server].letter = group.and_then(|group| ('A'..='Z').nth(group));
        }
    }
}

/// Returns the convex outline of an island. The drawn island extends
/// [`Sizes::backdrop_padding`](super::Sizes::backdrop_padding) beyond it.
pub(crate) fn outline(servers: &[usize], layout: &Layout) -> Vec<Point> {
    let sizes = &layout.sizes;
    // The outline is drawn with a thick stroke, which rounds its corners. It is therefore inset by
    // as much as that stroke would add beyond the margin.
    let inset = sizes.backdrop_padding() - sizes.margin();
    let wide = (sizes.half_width() + sizes.margin() - inset).max(0.0);
    let body = (sizes.radius * LEADER - inset).max(0.0);
    let far = sizes.reach() - inset - 2.0;
    // Each server adds a trapezium: as wide as its disk on that side, and as its shape on the
    // other.
    let corners = servers.iter().flat_map(|server| {
        let spot = layout.servers[*server];
        let outward = if spot.up { -1.0 } else { 1.0 };
        let corner = |x: f64, y: f64| Point::new(spot.at.x + x, spot.at.y + outward * y);
        [corner(-wide, far), corner(wide, far), corner(-body, -body), corner(body, -body)]
    });
    hull(corners.collect())
}
