//! Where a server stands at a moment, and how far it and what belongs to it reach.

use super::geometry::Point;
use super::layout::{CANDIDATE, DISC, LEADER, Spot};
use super::{Layout, Picture, ServerMark, Sizes};
use crate::base::ServerId;
use crate::ui::model::queries::Condition;

/// A server's place while groups drift: between an old layout and a new one.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Standing {
    pub spot: Spot,
    /// How far its blocks and its caption reach from its middle.
    pub reach: f64,
}

impl Standing {
    /// The place that lies `part` (0 to 1) of the way to another one.
    pub fn towards(self, other: Self, part: f64) -> Self {
        let at = self.spot.at.towards(other.spot.at, part);
        let reach = self.reach + (other.reach - self.reach) * part;
        Self { spot: Spot { at, up: other.spot.up }, reach }
    }
}

impl ServerMark {
    /// How far its shape reaches, in radii.
    pub fn shape(&self) -> f64 {
        match (self.condition, self.won, self.goal) {
            (Condition::Leader, _, Some(_)) => 1.58,
            (Condition::Leader, ..) => LEADER,
            (_, Some(_), _) | (_, _, Some(_)) => CANDIDATE,
            _ => DISC,
        }
    }

    /// How far its blocks and its caption reach.
    pub fn reach(&self, sizes: &Sizes) -> f64 {
        let caption = if self.caption.is_some() { 1.5 * sizes.caption } else { 0.0 };
        sizes.tail_from(self.shape()) + sizes.tail_height() + caption
    }
}

impl Picture {
    /// Where all servers stand once nothing drifts.
    pub fn standings(&self) -> Vec<Standing> {
        let all = self.servers.iter().zip(&self.layout.servers);
        all.map(|(mark, spot)| Standing { spot: *spot, reach: mark.reach(&self.layout.sizes) })
            .collect()
    }
}

impl Layout {
    /// Where a client's payments leave from: its card's edge.
    pub fn door(&self, client: usize) -> Option<Point> {
        let card = (*self.cards.places.get(client)?)?;
        Some(match self.cards.is_narrow {
            true => Point::new(card.middle().x, card.y),
            false => Point::new(card.right(), card.middle().y),
        })
    }
}

impl Picture {
    /// The link that lies nearest to a place, if one is within reach, by its ends. In a crowd links
    /// are not drawn, and none is found but the selected one.
    pub fn link_at(
        &self,
        at: Point,
        reach: f64,
        standings: &[Standing],
    ) -> Option<(ServerId, ServerId)> {
        let drawn = self.links.iter().map(|link| link.ends).chain(self.wires());
        let far = |(one, other): (usize, usize)| {
            let (one, other) = (standings[one].spot.at, standings[other].spot.at);
            at.to_segment(one, other).0
        };
        let near = drawn.map(|ends| (ends, far(ends))).filter(|(_, far)| *far <= reach);
        let ((one, other), _) = near.min_by(|one, other| one.1.total_cmp(&other.1))?;
        Some((self.servers[one].id, self.servers[other].id))
    }

    /// The links that are like all others: between servers that are up and can reach each other. In a
    /// crowd they say nothing.
    pub fn wires(&self) -> Vec<(usize, usize)> {
        let mut wires = Vec::new();
        if !self.layout.sizes.all {
            return wires;
        }
        for group in &self.groups {
            for (place, one) in group.iter().enumerate() {
                for other in &group[place + 1..] {
                    let ends = (*one.min(other), *one.max(other));
                    let is_up = |place: usize| self.servers[place].condition.is_up();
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
