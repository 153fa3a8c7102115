//! Geometry of a partition: the shaded backdrop behind each group of servers, and the lines drawn
//! between groups.

use super::geometry::{Point, Rect, between, distance, hull};
use super::layout::core;
use super::{Layout, Placement};

/// Maximum length of a partition line, in server radii, with two groups and with more.
const LONG: f64 = 18.0;
const SHORT: f64 = 6.0;

/// A line's clearance from a backdrop, and the step by which the line is extended.
const CLEAR: f64 = 8.0;
const STEP: f64 = 8.0;

/// Returns the convex outline of a group's backdrop. The drawn backdrop extends
/// [`Sizes::backdrop_padding`](super::Sizes::backdrop_padding) beyond it. Servers side by side get a level edge, even if
/// only one of them has a caption.
pub fn outline(members: &[usize], placements: &[Placement], layout: &Layout) -> Vec<Point> {
    let sizes = &layout.sizes;
    let places = members.iter().flat_map(|member| {
        let Placement { spot, .. } = placements[*member];
        let beside = members.iter().map(|other| &placements[*other]).filter(|other| {
            other.spot.up == spot.up && (other.spot.at.y - spot.at.y).abs() < sizes.radius / 2.0
        });
        let reach = beside.map(|other| other.reach).fold(0.0, f64::max);
        core(spot, reach, sizes.blocks_width(), sizes)
    });
    hull(places.collect())
}

/// The line drawn between two partitioned groups.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cut {
    pub from: Point,
    pub to: Point,
    /// The position of the scissors icon.
    pub at: Point,
}

/// Returns a line for each pair of groups that has no third group between them.
pub fn cuts(outlines: &[Vec<Point>], layout: &Layout) -> Vec<Cut> {
    let mut cuts = Vec::new();
    for (position, one) in outlines.iter().enumerate() {
        for (later, other) in outlines.iter().enumerate().skip(position + 1) {
            let Some((here, there)) = between(one, other) else { continue };
            let at = here.towards(there, 0.5);
            let gap = here.distance(there);
            let is_between = outlines.iter().enumerate().all(|(third, outline)| {
                third == position || third == later || distance(outline, at) > gap / 2.0
            });
            if gap > 1.0 && is_between {
                let along = Point::new((here.y - there.y) / gap, (there.x - here.x) / gap);
                let end = |sign: f64| end(at, sign * along.x, sign * along.y, outlines, layout);
                let (from, to) = (end(-1.0), end(1.0));
                let (from, to) = if from.x <= to.x { (from, to) } else { (to, from) };
                // Centre the scissors on the line, and cap the line's length.
                let at = from.towards(to, 0.5);
                let most = layout.sizes.radius * if outlines.len() > 2 { SHORT } else { LONG };
                let part = (most / from.distance(to).max(1.0)).min(1.0);
                let (from, to) = (at.towards(from, part), at.towards(to, part));
                cuts.push(Cut { from, to, at });
            }
        }
    }
    cuts
}

/// Extends a line in the direction (`x`, `y`) until it reaches the pane's edge or another backdrop.
fn end(at: Point, x: f64, y: f64, outlines: &[Vec<Point>], layout: &Layout) -> Point {
    let Rect { x: left, y: top, width, height } = layout.cards.area;
    let view = Rect::new(left + 8.0, top + 16.0, width - 16.0, height - 32.0);
    let most = layout.sizes.radius * LONG;
    let clear = layout.sizes.backdrop_padding() + CLEAR;
    let mut end = at;
    let mut far = STEP;
    while far <= most {
        let next = Point::new(at.x + x * far, at.y + y * far);
        let is_free = outlines.iter().all(|outline| distance(outline, next) > clear);
        if view.distance(next) > 0.0 || (outlines.len() > 2 && !is_free) {
            break;
        }
        end = next;
        far += STEP;
    }
    end
}
