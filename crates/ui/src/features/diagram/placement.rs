//! Geometry queries on a diagram: each server's position, where a client's messages
//! start, and which link is under the pointer.

use super::geometry::{Point, Rect};
use super::layout::Spot;
use super::{ClusterDiagram, Layout};
use crate::model::queries::Condition;
use raftbank_bank::base::ServerId;

/// A server's position on the screen. It differs from the layout's while the server is dragged, and
/// while it moves to its place.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Placement {
    pub spot: Spot,
}

impl Placement {
    /// Interpolates towards `other` by `part`, from 0 to 1.
    pub(crate) fn towards(self, other: Self, part: f64) -> Self {
        Self { spot: Spot { at: self.spot.at.towards(other.spot.at, part), up: other.spot.up } }
    }
}

impl ClusterDiagram {
    /// Whether a box touches a server, or its disk, caption or button.
    pub(super) fn covers_server(&self, at: &Rect) -> bool {
        let layout = &self.layout;
        let mut extras = self.servers.iter().zip(&layout.servers).flat_map(|(server, spot)| {
            let caption = server.caption.iter().map(|caption| caption.bounds(*spot, &layout.sizes));
            caption.chain(server.button)
        });
        !layout.is_clear(at) || extras.any(|other| at.is_near(&other, 0.0))
    }

    /// Returns every server's placement at rest.
    pub(crate) fn placements(&self) -> Vec<Placement> {
        self.layout.servers.iter().map(|spot| Placement { spot: *spot }).collect()
    }

    /// Returns the ends of the link nearest to a point, if one is drawn within `reach`.
    pub(crate) fn link_at(
        &self,
        at: Point,
        reach: f64,
        placements: &[Placement],
    ) -> Option<(ServerId, ServerId)> {
        let drawn = self.links.iter().map(|link| link.ends).chain(self.wires());
        let centre = |server: usize| placements[server].spot.at;
        let measured = drawn.map(|ends| (ends, at.to_segment(centre(ends.0), centre(ends.1)).0));
        let near = measured.filter(|(_, distance)| *distance <= reach);
        let ((one, other), _) = near.min_by(|one, other| one.1.total_cmp(&other.1))?;
        Some((self.servers[one].id, self.servers[other].id))
    }

    /// Returns the ordinary links that are drawn: those between a leader and the servers of its
    /// group that are up, or all within a group if a challenge offers them.
    pub(crate) fn wires(&self) -> Vec<(usize, usize)> {
        let condition = |server: &usize| self.servers[*server].condition;
        let pairs = self.groups.iter().flat_map(|group| {
            group.iter().flat_map(move |one| {
                group.iter().filter(move |other| one < *other).map(move |other| (*one, *other))
            })
        });
        let is_drawn = |ends: &(usize, usize)| {
            let conditions = [condition(&ends.0), condition(&ends.1)];
            let is_in_use = conditions.contains(&Condition::Leader)
                && conditions.iter().all(|condition| condition.is_up());
            (is_in_use || self.page.offers_links)
                && !self.links.iter().any(|link| link.ends == *ends)
        };
        pairs.filter(is_drawn).collect()
    }
}

impl Layout {
    /// Returns the point on a client's card where its messages start and end.
    pub(crate) fn card_anchor(&self, client: usize) -> Option<Point> {
        let card = (*self.cards.places.get(client)?)?;
        let below = Point::new(card.middle().x, card.bottom());
        Some(if self.cards.is_narrow { below } else { Point::new(card.right(), card.middle().y) })
    }
}
