//! Geometry of a partition. Servers that are neighbours in the ring, and in one group, share an
//! island. Two islands get a line with scissors between them. If there are more, each server wears
//! its group's letter instead.

use super::geometry::{Point, Rect, between, hull};
use super::sizes::LEADER;
use super::{ClusterDiagram, Layout};

/// Maximum length of the line between two islands, in server radii.
const LENGTH_MAX: f64 = 16.0;

/// The size of the scissors.
const SCISSORS: f64 = 20.0;

/// The step by which that line is extended.
const STEP: f64 = 8.0;

/// The line between two islands.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cut {
    pub from: Point,
    pub to: Point,
    /// The position of the scissors icon.
    pub at: Point,
}

impl ClusterDiagram {
    pub fn group_of(&self, server: usize) -> Option<usize> {
        self.groups.iter().position(|group| group.contains(&server))
    }

    /// Returns the servers of each island.
    pub fn islands(&self) -> Vec<Vec<usize>> {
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
            first.append(last);
            islands.pop();
        }
        islands
    }

    /// Returns the line between the islands, if there are exactly two with a gap between them.
    pub fn cut(&self) -> Option<Cut> {
        let [one, other] = &self.islands()[..] else { return None };
        let layout = &self.layout;
        let (here, there) = between(&outline(one, layout), &outline(other, layout))?;
        let (middle, gap) = (here.towards(there, 0.5), here.distance(there));
        if gap < 2.0 * layout.sizes.backdrop_padding() {
            return None;
        }
        let along = Point::new((here.y - there.y) / gap, (there.x - here.x) / gap);
        let (from, to) = (end(middle, along, -1.0, layout), end(middle, along, 1.0, layout));
        let (from, to) = if from.x <= to.x { (from, to) } else { (to, from) };
        // Cap the line's length, and put the scissors near its middle.
        let at = from.towards(to, 0.5);
        let part = (layout.sizes.radius * LENGTH_MAX / from.distance(to).max(1.0)).min(1.0);
        let (from, to) = (at.towards(from, part), at.towards(to, part));
        let places = [0.5, 0.35, 0.65, 0.2, 0.8].map(|part| from.towards(to, part));
        let is_free = |at: &Point| !self.covers_server(&Rect::around(*at, SCISSORS, SCISSORS));
        Some(Cut { from, to, at: places.into_iter().find(is_free).unwrap_or(at) })
    }

    /// Gives each server its group's letter, unless a line shows the partition.
    pub(super) fn assign_letters(&mut self) {
        let has_letters = self.groups.len() > 1 && self.cut().is_none();
        for server in 0..self.servers.len() {
            let group = self.group_of(server).filter(|_| has_letters);
            self.servers[server].letter = group.and_then(|group| ('A'..='Z').nth(group));
        }
    }
}

/// Returns the convex outline of an island. The drawn island extends
/// [`Sizes::backdrop_padding`](super::Sizes::backdrop_padding) beyond it.
pub fn outline(servers: &[usize], layout: &Layout) -> Vec<Point> {
    let sizes = &layout.sizes;
    let inset = sizes.backdrop_padding() - sizes.margin();
    let wide = (sizes.half_width() + sizes.margin() - inset).max(0.0);
    let body = (sizes.radius * LEADER - inset).max(0.0);
    let far = sizes.reach() - inset - 2.0;
    let corners = servers.iter().flat_map(|server| {
        let spot = layout.servers[*server];
        let outward = if spot.up { -1.0 } else { 1.0 };
        let corner = |x: f64, y: f64| Point::new(spot.at.x + x, spot.at.y + outward * y);
        [corner(-wide, far), corner(wide, far), corner(-body, -body), corner(body, -body)]
    });
    hull(corners.collect())
}

/// Extends a line forwards (`sign` 1) or backwards (-1) until it reaches the edge of the area.
fn end(start: Point, along: Point, sign: f64, layout: &Layout) -> Point {
    let Rect { x, y, width, height } = layout.cards.area;
    let view = Rect::new(x + 8.0, y + 8.0, width - 16.0, height - 16.0);
    let steps = (0..=(layout.sizes.radius * LENGTH_MAX / STEP) as u32)
        .map(|step| sign * STEP * f64::from(step));
    let points = steps.map(|far| Point::new(start.x + along.x * far, start.y + along.y * far));
    points.take_while(|point| view.distance(*point) == 0.0).last().unwrap_or(start)
}
