//! Geometry of a partition: the islands that lie on top of the largest one, and the cut. The *cut*
//! is the dashed line between exactly two groups, which carries a scissors symbol.
//!
//! The cut is a straight line if one fits between the groups. Otherwise it follows the smaller
//! island's outline, along the sides that face the larger group.
//!
//! In a tight ring, a convex island would cover parts of other servers, or the links between them.
//! Its outline is therefore dented wherever one comes close.

use super::geometry::{Point, Rect, between, cross_product, direction, distance, hull, sides};
use super::islands::outline;
use super::obstacles::{Obstacle, clearance, outer_links};
use super::{ClusterDiagram, Sizes};

/// The width of the gap around an island that lies on another one.
pub(crate) const MOAT: f64 = 8.0;

/// The distance that an outline keeps from servers, where there is room.
const CLEARANCE: f64 = 8.0;

/// The room that the cut needs between a group's link and a server of another group.
pub(super) const LINK_ROOM: f64 = 12.0;

/// The distance between two points of an outline or of a straight cut.
const STEP: f64 = 6.0;

/// The number of points on the circle that rounds a corner.
const CIRCLE_POINTS: u32 = 24;

/// A line segment, given by its ends.
pub(crate) type Segment = (Point, Point);

/// The picture of a partition.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Split {
    /// The outline of each island but the largest. It runs along the middle of the moat.
    pub outlines: Vec<Vec<Point>>,
    pub cut: Vec<Segment>,
    /// The segment of the cut at whose start the scissors are. A tiny pane may have no room for them.
    pub scissors: Option<Segment>,
}

/// A point of an island's outline.
#[derive(Clone, Copy)]
struct BorderPoint {
    at: Point,
    /// Whether the cut passes through it, unless the cut is straight.
    is_on_cut: bool,
}

impl Sizes {
    /// Returns the factor by which the drawing of the scissors is scaled.
    pub(super) fn scissors_scale(&self) -> f64 {
        (self.radius / 38.0).clamp(0.6, 1.1)
    }

    pub(super) fn scissors_radius(&self) -> f64 {
        11.0 * self.scissors_scale()
    }
}

impl ClusterDiagram {
    /// Returns the smaller islands and the cut, if there is a partition.
    pub(super) fn split(&self) -> Option<Split> {
        let islands = self.islands();
        let (largest, smaller) = islands.split_first().filter(|_| islands.len() > 1)?;
        let mut split = Split::default();
        for island in smaller {
            let convex = self.convex_border(island);
            let border = self.dented_border(island, &convex, largest);
            split.outlines.push(border.iter().map(|point| point.at).collect());
            if self.has_cut() {
                let obstacles = self.parts_of_groups(&|_| true);
                let straight = self.straight_cut(&convex, largest, &obstacles);
                split.cut = straight.unwrap_or_else(|| self.cut_along(&border));
                split.scissors = self.place_scissors(&split.cut, &obstacles);
            }
        }
        Some(split)
    }

    /// Whether a cut is drawn. Between more than two islands, the lines would be a tangle.
    pub(super) fn has_cut(&self) -> bool {
        self.groups.len() == 2
    }

    /// Returns the cut's scissors, without shaping any island if there is no cut.
    pub(super) fn scissors(&self) -> Option<Segment> {
        if self.has_cut() { self.split()?.scissors } else { None }
    }

    /// Returns the obstacles of the chosen servers, which are whole groups, and of their links.
    fn parts_of_groups(&self, is_chosen: &dyn Fn(usize) -> bool) -> Vec<Obstacle> {
        let mut parts = self.obstacles(is_chosen);
        parts.extend(outer_links(&self.groups, &|group| is_chosen(group[0]), &self.layout));
        parts
    }

    /// Returns the part of a border that is in view, and faces the larger group.
    fn cut_along(&self, border: &[BorderPoint]) -> Vec<Segment> {
        let is_in_view = |at: Point| self.layout.cards.area.distance(at) == 0.0;
        let sides = border.iter().zip(border.iter().cycle().skip(1));
        let facing = sides.filter(|(from, to)| from.is_on_cut || to.is_on_cut);
        let segments = facing.map(|(from, to)| (from.at, to.at));
        segments.filter(|(from, to)| is_in_view(*from) && is_in_view(*to)).collect()
    }

    /// Returns a convex polygon around an island's backdrop, and around its captions and buttons,
    /// which may stand out from the backdrop.
    fn convex_border(&self, island: &[usize]) -> Vec<Point> {
        let radius = self.layout.sizes.backdrop_padding() + MOAT / 2.0;
        let mut points = Vec::new();
        for corner in outline(island, &self.layout) {
            let turns = (0..CIRCLE_POINTS).map(|step| f64::from(step) / f64::from(CIRCLE_POINTS));
            points.extend(turns.map(|turn| corner.moved(direction(turn), radius)));
        }
        for obstacle in self.obstacles(&|server| island.contains(&server)) {
            if let Obstacle::Rectangle(bounds) = obstacle {
                // A wider and a higher rectangle together have bevelled corners.
                points.extend(bounds.grown(CLEARANCE, 3.0).corners());
                points.extend(bounds.grown(3.0, CLEARANCE).corners());
            }
        }
        hull(points)
    }

    /// Divides a convex border into short sides, and pulls it back from the parts of other islands.
    fn dented_border(
        &self,
        island: &[usize],
        convex: &[Point],
        larger: &[usize],
    ) -> Vec<BorderPoint> {
        let centre = |server: &usize| self.layout.servers[*server].at;
        let core = hull(island.iter().map(centre).collect());
        let own = self.parts_of_groups(&|server| island.contains(&server));
        let mut foreign = self.parts_of_groups(&|server| !island.contains(&server));
        let surroundings = Rect::enclosing(convex).grown(CLEARANCE, CLEARANCE);
        foreign.retain(|obstacle| obstacle.touches(&surroundings));

        let mut border = Vec::new();
        for (from, to) in sides(convex) {
            let faces_larger =
                larger.iter().any(|server| cross_product(from, to, centre(server)) < 0.0);
            let steps = (from.distance(to) / STEP).ceil() as u32;
            for step in 0..steps {
                // Walk from the island's outermost links out to the convex border, and
                // stop near the first foreign obstacle. The outline thus encloses none.
                let goal = from.towards(to, f64::from(step) / f64::from(steps));
                let dent = first_contact((nearest_on(&core, goal), goal), &own, &foreign);
                let is_on_cut = faces_larger || dent.is_some();
                border.push(BorderPoint { at: dent.unwrap_or(goal), is_on_cut });
            }
        }
        border
    }

    /// Returns a line through the middle of the gap between an island and the larger group, if there
    /// is such a gap and no caption or button stands in it.
    fn straight_cut(
        &self,
        convex: &[Point],
        larger: &[usize],
        obstacles: &[Obstacle],
    ) -> Option<Vec<Segment>> {
        let (layout, padding) = (&self.layout, self.layout.sizes.backdrop_padding());

        // The line is perpendicular to the shortest way between the two outlines.
        let (here, there) = between(convex, &outline(larger, layout))?;
        let apart = here.distance(there);
        let gap = apart - padding;
        if gap < MOAT {
            return None;
        }
        let middle = here.towards(there, gap / 2.0 / apart);
        let along = Point::new((here.y - there.y) / apart, (there.x - here.x) / apart);

        // The line ends a little beyond the backdrop that the whole cluster would have.
        let all: Vec<usize> = (0..self.servers.len()).collect();
        let cluster = outline(&all, layout);
        let is_near_cluster = |at: &Point| {
            layout.cards.area.distance(*at) == 0.0
                && distance(&cluster, *at) <= padding + 2.0 * MOAT
        };
        let ray = |sign: f64| {
            let points =
                (1_u32..).map(move |step| middle.moved(along, sign * STEP * f64::from(step)));
            points.take_while(is_near_cluster)
        };
        let mut points: Vec<Point> = ray(-1.0).collect();
        points.reverse();
        points.push(middle);
        points.extend(ray(1.0));
        let is_clear = points.iter().all(|at| clearance(obstacles, *at) >= MOAT / 2.0);
        is_clear.then(|| points.array_windows().map(|&[from, to]| (from, to)).collect())
    }

    /// Chooses the most central of the places that have room for the scissors, or else the roomiest.
    fn place_scissors(&self, cut: &[Segment], obstacles: &[Obstacle]) -> Option<Segment> {
        let (area, radius) = (self.layout.cards.area, self.layout.sizes.scissors_radius());
        // The scissors lie along their segment, so it needs a direction.
        let is_possible = |(from, to): &&Segment| {
            from.distance(*to) >= 1.0
                && Rect::around(*from, 2.0 * radius, 2.0 * radius).is_within(&area)
        };
        let rank = |at: Point| {
            let room = clearance(obstacles, at).min(radius + 2.0);
            (room, -at.distance(area.middle()))
        };
        let ranked = cut.iter().filter(is_possible).map(|segment| (rank(segment.0), *segment));
        let best = ranked.reduce(|best, next| if next.0 > best.0 { next } else { best });
        best.map(|(_, segment)| segment)
    }
}

/// Returns the point of a polygon's sides that is nearest to `at`. It has at least one corner.
fn nearest_on(points: &[Point], at: Point) -> Point {
    let mut nearest = (at.distance(points[0]), points[0]);
    for (from, to) in sides(points) {
        let candidate = at.to_segment(from, to);
        if candidate.0 < nearest.0 {
            nearest = candidate;
        }
    }
    nearest.1
}

/// Returns the first point of a segment that is too close to a foreign obstacle: within
/// [`CLEARANCE`] of it, and also nearer to it than to the island's own.
fn first_contact((from, to): Segment, own: &[Obstacle], foreign: &[Obstacle]) -> Option<Point> {
    let length = from.distance(to);
    let mut travelled = 0.0;
    while travelled < length {
        let at = from.towards(to, travelled / length);
        let to_foreign = clearance(foreign, at);
        // No contact can be nearer than `room`, so the search skips that far.
        let room = if to_foreign >= CLEARANCE {
            to_foreign - CLEARANCE
        } else {
            (to_foreign - clearance(own, at)) / 2.0
        };
        if room < 0.0 {
            return Some(at);
        }
        travelled += room.max(1.0);
    }
    None
}
