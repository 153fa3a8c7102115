//! The parts of the diagram that other things must keep clear of. Those things are the labels of
//! messages, and a partition's cut with its scissors symbol.

use super::geometry::{Point, Rect, between, hull, sides};
use super::layout::disk;
use super::sizes::CANDIDATE;
use super::{ClusterDiagram, Layout};

/// Something that is drawn, and must not be covered.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Obstacle {
    /// A centre and a radius.
    Circle(Point, f64),
    Rectangle(Rect),
    /// A link, given by its ends.
    Link(Point, Point),
}

impl Obstacle {
    pub(crate) fn touches(&self, other: &Rect) -> bool {
        match self {
            Self::Circle(centre, radius) => other.distance(*centre) <= *radius,
            Self::Rectangle(bounds) => bounds.is_near(other, 0.0),
            Self::Link(from, to) => between(&other.corners(), &[*from, *to]).is_none(),
        }
    }
}

/// Returns the distance from a point to the nearest obstacle. Inside one, it is 0 or less.
pub(crate) fn clearance(obstacles: &[Obstacle], at: Point) -> f64 {
    let distance = |obstacle: &Obstacle| match obstacle {
        Obstacle::Circle(centre, radius) => centre.distance(at) - radius,
        Obstacle::Rectangle(bounds) => bounds.distance(at),
        Obstacle::Link(from, to) => at.to_segment(*from, *to).0,
    };
    obstacles.iter().map(distance).fold(f64::MAX, f64::min)
}

/// Returns the outermost links of the chosen groups, which enclose their other links. A
/// link counts even while it is not drawn, so that a change of leader moves nothing.
pub(super) fn outer_links(
    groups: &[Vec<usize>],
    is_chosen: &dyn Fn(&[usize]) -> bool,
    layout: &Layout,
) -> Vec<Obstacle> {
    let mut links = Vec::new();
    for group in groups.iter().filter(|group| group.len() > 1 && is_chosen(group)) {
        let corners = hull(group.iter().map(|server| layout.servers[*server].at).collect());
        links.extend(sides(&corners).map(|(from, to)| Obstacle::Link(from, to)));
    }
    links
}

impl ClusterDiagram {
    /// Returns the shapes, disks, captions and buttons of the chosen servers. A shape counts as
    /// large as a candidate's, so that a change of role moves nothing.
    pub(super) fn obstacles(&self, is_chosen: &dyn Fn(usize) -> bool) -> Vec<Obstacle> {
        let sizes = &self.layout.sizes;
        let mut obstacles = Vec::new();
        for (position, (mark, spot)) in self.servers.iter().zip(&self.layout.servers).enumerate() {
            if is_chosen(position) {
                let disk = Some(disk(*spot, sizes)).filter(|disk| disk.width > 0.0);
                let caption = mark.caption.as_ref().map(|caption| caption.bounds(*spot, sizes));
                let rectangles = [disk, caption, mark.button].into_iter().flatten();
                obstacles.push(Obstacle::Circle(spot.at, sizes.radius * CANDIDATE));
                obstacles.extend(rectangles.map(Obstacle::Rectangle));
            }
        }
        obstacles
    }
}
