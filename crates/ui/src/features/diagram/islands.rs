//! The islands of a partition. The servers are drawn in a ring, and a *group* is a set of servers
//! that can reach each other. Its servers are neighbours ([`order`](super::order)), and share a
//! backdrop, called an *island*. A group without a majority is tinted.
//!
//! The largest island is convex. The others lie on top, each with a gap around it, and
//! [`split`](super::split) shapes them.

use super::geometry::{Point, distance, encloses, hull};
use super::sizes::LEADER;
use super::{ClusterDiagram, Layout};
use raftbank_text::list;
use std::cmp::Reverse;

impl ClusterDiagram {
    pub(crate) fn group_of(&self, server: usize) -> Option<usize> {
        self.groups.iter().position(|group| group.contains(&server))
    }

    /// Returns the islands in the order of drawing, the largest first. Each has its servers clockwise.
    pub(crate) fn islands(&self) -> Vec<Vec<usize>> {
        let clockwise = |group: &Vec<usize>| {
            // The ring closes, so an island may span its end. None spans a server of another group.
            let foreign = self.ring.iter().position(|server| !group.contains(server));
            let (before, after) = self.ring.split_at(foreign.unwrap_or_default());
            after.iter().chain(before).copied().filter(|server| group.contains(server)).collect()
        };
        let mut islands: Vec<Vec<usize>> = self.groups.iter().map(clockwise).collect();
        islands.sort_by_key(|island| Reverse(island.len()));
        islands
    }

    /// Returns a function that finds the group whose island is seen at a point.
    pub(crate) fn island_finder(&self) -> impl Fn(Point) -> Option<usize> {
        let islands = self.islands();
        let largest = islands.first().map(|island| outline(island, &self.layout));
        let smaller = self.split().map(|split| split.outlines).unwrap_or_default();
        move |at| {
            let padding = self.layout.sizes.backdrop_padding();
            let island = match smaller.iter().rposition(|outline| encloses(outline, at)) {
                Some(index) => &islands[1 + index],
                None if distance(largest.as_ref()?, at) < padding => &islands[0],
                None => return None,
            };
            self.group_of(island[0])
        }
    }

    /// Whether a server's group lacks a majority.
    pub(crate) fn is_tinted(&self, server: usize) -> bool {
        self.tinted.contains(&server)
    }

    /// Returns a server's caption and the rest of its group, for screen readers.
    pub(crate) fn description(&self, server: usize) -> String {
        let caption = self.servers[server].caption.iter().map(|caption| caption.words.clone());
        let group = self.group_of(server).map(|group| &self.groups[group]);
        let company = group.filter(|group| self.groups.len() > 1 && group.len() > 1).map(|group| {
            let others = group.iter().filter(|other| **other != server);
            format!("in a group with {}", list(others.map(|other| &self.servers[*other].label)))
        });
        caption.chain(company).collect::<Vec<_>>().join(", ")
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
