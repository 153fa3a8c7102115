//! Geometry queries on a diagram: each server's position and extent, where a client's messages
//! start, and which link is under the pointer.

use super::geometry::Point;
use super::layout::Spot;
use super::sizes::{CANDIDATE, DISC, LEADER};
use super::{ClusterDiagram, Layout, ServerMark, Sizes};
use crate::base::ServerId;
use crate::model::queries::Condition;

/// A server's position and extent, which are interpolated while the layout is animated.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Placement {
    pub spot: Spot,
    /// Distance from its centre that the backdrop is padded from.
    pub reach: f64,
}

impl Placement {
    /// Interpolates towards `other` by `part`, from 0 to 1.
    pub fn towards(self, other: Self, part: f64) -> Self {
        let at = self.spot.at.towards(other.spot.at, part);
        let reach = self.reach + (other.reach - self.reach) * part;
        Self { spot: Spot { at, up: other.spot.up }, reach }
    }
}

impl ServerMark {
    /// Returns the extent of its shape, in radii.
    pub fn shape(&self) -> f64 {
        match (self.condition, self.won, self.goal) {
            (Condition::Leader, _, Some(_)) => 1.58,
            (Condition::Leader, ..) => LEADER,
            (_, Some(_), _) | (_, _, Some(_)) => CANDIDATE,
            _ => DISC,
        }
    }

    /// Returns the distance from its centre that the backdrop is padded from.
    pub fn reach(&self, sizes: &Sizes) -> f64 {
        sizes.padded_from(self.shape(), self.caption.is_some())
    }
}

impl ClusterDiagram {
    /// Returns every server's placement at the end of any animation.
    pub fn placements(&self) -> Vec<Placement> {
        let all = self.servers.iter().zip(&self.layout.servers);
        all.map(|(mark, spot)| Placement { spot: *spot, reach: mark.reach(&self.layout.sizes) })
            .collect()
    }
}

impl Layout {
    /// Returns the point on a client's card where its messages start and end.
    pub fn card_anchor(&self, client: usize) -> Option<Point> {
        let card = (*self.cards.places.get(client)?)?;
        Some(match self.cards.is_narrow {
            true => Point::new(card.middle().x, card.y),
            false => Point::new(card.right(), card.middle().y),
        })
    }
}

impl ClusterDiagram {
    /// Returns the ends of the link nearest to a point, if one is within `reach`. A crowded diagram
    /// draws no ordinary links, so those are not found.
    pub fn link_at(
        &self,
        at: Point,
        reach: f64,
        placements: &[Placement],
    ) -> Option<(ServerId, ServerId)> {
        let drawn = self.links.iter().map(|link| link.ends).chain(self.wires());
        let far = |(one, other): (usize, usize)| {
            let (one, other) = (placements[one].spot.at, placements[other].spot.at);
            at.to_segment(one, other).0
        };
        let near = drawn.map(|ends| (ends, far(ends))).filter(|(_, far)| *far <= reach);
        let ((one, other), _) = near.min_by(|one, other| one.1.total_cmp(&other.1))?;
        Some((self.servers[one].id, self.servers[other].id))
    }

    /// Returns the ordinary links: those between servers that are up and can reach each other. A
    /// crowded diagram has none.
    pub fn wires(&self) -> Vec<(usize, usize)> {
        let mut wires = Vec::new();
        if !self.layout.sizes.all {
            return wires;
        }
        for group in &self.groups {
            for (position, one) in group.iter().enumerate() {
                for other in &group[position + 1..] {
                    let ends = (*one.min(other), *one.max(other));
                    let is_up = |position: usize| self.servers[position].condition.is_up();
                    let is_odd = self.links.iter().any(|link| link.ends == ends);
                    if is_up(ends.0) && is_up(ends.1) && !is_odd {
                        wires.push(ends);
                    }
                }
            }
        }
        wires
    }
}
