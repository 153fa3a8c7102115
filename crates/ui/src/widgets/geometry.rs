//! Points, rectangles and convex polygons, in the diagram's pixel coordinates.

use std::f64::consts::TAU;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

impl Point {
    pub fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    /// Interpolates linearly towards `other`; `part` goes from 0 to 1.
    pub fn towards(self, other: Self, part: f64) -> Self {
        Self::new(self.x + (other.x - self.x) * part, self.y + (other.y - self.y) * part)
    }

    /// Returns the point that is `length` away in the direction of a unit vector.
    pub(crate) fn moved(self, direction: Self, length: f64) -> Self {
        Self::new(self.x + direction.x * length, self.y + direction.y * length)
    }

    pub fn distance(self, other: Self) -> f64 {
        (self.x - other.x).hypot(self.y - other.y)
    }

    /// Returns the distance to a line segment, and the nearest point on it.
    pub(crate) fn to_segment(self, one: Self, other: Self) -> (f64, Self) {
        let (x, y) = (other.x - one.x, other.y - one.y);
        let square = x * x + y * y;
        let part = if square > 0.0 {
            (((self.x - one.x) * x + (self.y - one.y) * y) / square).clamp(0.0, 1.0)
        } else {
            0.0
        };
        let nearest = one.towards(other, part);
        (self.distance(nearest), nearest)
    }
}

/// An axis-aligned rectangle, given by its top left corner and its size.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    pub(crate) fn new(x: f64, y: f64, width: f64, height: f64) -> Self {
        Self { x, y, width, height }
    }

    /// Creates a rectangle that is centred on a point.
    pub(crate) fn around(middle: Point, width: f64, height: f64) -> Self {
        Self::new(middle.x - width / 2.0, middle.y - height / 2.0, width, height)
    }

    /// Creates the smallest rectangle that contains the points. There must be at least one.
    pub(crate) fn enclosing(points: &[Point]) -> Self {
        let (mut least, mut most) = (points[0], points[0]);
        for at in points {
            least = Point::new(least.x.min(at.x), least.y.min(at.y));
            most = Point::new(most.x.max(at.x), most.y.max(at.y));
        }
        Self::new(least.x, least.y, most.x - least.x, most.y - least.y)
    }

    /// Returns this rectangle with a margin of `x` at its sides, and of `y` above and below.
    pub(crate) fn grown(&self, x: f64, y: f64) -> Self {
        Self::new(self.x - x, self.y - y, self.width + 2.0 * x, self.height + 2.0 * y)
    }

    /// Returns this rectangle, moved as little as possible to lie within `other`.
    pub(crate) fn moved_into(&self, other: &Self) -> Self {
        let x = self.x.min(other.right() - self.width).max(other.x);
        let y = self.y.min(other.bottom() - self.height).max(other.y);
        Self { x, y, ..*self }
    }

    pub(crate) fn corners(&self) -> [Point; 4] {
        let (right, bottom) = (self.right(), self.bottom());
        [(self.x, self.y), (right, self.y), (right, bottom), (self.x, bottom)]
            .map(|(x, y)| Point::new(x, y))
    }

    pub(crate) fn right(&self) -> f64 {
        self.x + self.width
    }

    pub(crate) fn bottom(&self) -> f64 {
        self.y + self.height
    }

    pub(crate) fn middle(&self) -> Point {
        Point::new(self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    /// Whether the two rectangles are less than `gap` apart.
    pub(crate) fn is_near(&self, other: &Self, gap: f64) -> bool {
        self.x < other.right() + gap
            && other.x < self.right() + gap
            && self.y < other.bottom() + gap
            && other.y < self.bottom() + gap
    }

    /// Returns the distance to a point, or 0 if the point is inside.
    pub(crate) fn distance(&self, at: Point) -> f64 {
        let x = (self.x - at.x).max(at.x - self.right()).max(0.0);
        let y = (self.y - at.y).max(at.y - self.bottom()).max(0.0);
        x.hypot(y)
    }

    /// Whether this rectangle lies entirely inside `other`.
    pub(crate) fn is_within(&self, other: &Self) -> bool {
        self.x >= other.x
            && self.y >= other.y
            && self.right() <= other.right()
            && self.bottom() <= other.bottom()
    }
}

/// Computes the convex hull (Andrew's monotone chain).
pub(crate) fn hull(mut points: Vec<Point>) -> Vec<Point> {
    if points.len() < 2 {
        return points;
    }
    points.sort_by(|a, b| a.x.total_cmp(&b.x).then(a.y.total_cmp(&b.y)));
    let mut polygon: Vec<Point> = Vec::with_capacity(points.len() + 1);

    // Each pass builds one half of the hull. It drops every point at which the outline would not
    // turn the same way, and leaves out its last point, with which the other half begins.
    for backwards in [false, true] {
        let begin = polygon.len();
        for index in 0..points.len() {
            let next = points[if backwards { points.len() - 1 - index } else { index }];
            while let [.., before, last] = polygon[begin..]
                && cross_product(before, last, next) <= 0.0
            {
                polygon.pop();
            }
            polygon.push(next);
        }
        polygon.pop();
    }
    polygon
}

/// Returns twice the signed area of a triangle. The sign gives its orientation.
pub(crate) fn cross_product(a: Point, b: Point, c: Point) -> f64 {
    (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x)
}

/// Whether a point lies inside a convex polygon.
pub(crate) fn is_inside(polygon: &[Point], at: Point) -> bool {
    polygon.len() > 2 && sides(polygon).all(|(one, other)| cross_product(one, other, at) >= 0.0)
}

/// Whether a point is inside a polygon, which need not be convex: a ray from it then crosses an odd
/// number of sides.
pub(crate) fn encloses(polygon: &[Point], at: Point) -> bool {
    let crosses_ray = |(from, to): &(Point, Point)| {
        (from.y > at.y) != (to.y > at.y)
            && at.x < from.x + (to.x - from.x) * (at.y - from.y) / (to.y - from.y)
    };
    !sides(polygon).filter(crosses_ray).count().is_multiple_of(2)
}

/// Returns the edges of a polygon.
pub(crate) fn sides(polygon: &[Point]) -> impl Iterator<Item = (Point, Point)> + '_ {
    (0..polygon.len()).map(|corner| (polygon[corner], polygon[(corner + 1) % polygon.len()]))
}

/// Returns the distance from a point to a convex polygon, or 0 if the point is inside.
pub(crate) fn distance(polygon: &[Point], at: Point) -> f64 {
    if is_inside(polygon, at) {
        return 0.0;
    }
    sides(polygon).map(|(a, b)| at.to_segment(a, b).0).fold(f64::MAX, f64::min)
}

/// Returns the closest pair of points on two convex polygons, or `None` if they overlap.
pub(crate) fn between(one: &[Point], other: &[Point]) -> Option<(Point, Point)> {
    let overlap = one.iter().any(|at| is_inside(other, *at))
        || other.iter().any(|at| is_inside(one, *at))
        || sides(one).any(|(a, b)| sides(other).any(|(c, d)| segments_cross(a, b, c, d)));
    if overlap {
        return None;
    }

    // The shortest connection always has a corner of one polygon at one of its ends.
    let mut shortest = f64::MAX;
    let mut ends = (Point::default(), Point::default());
    for (from, to, swapped) in [(one, other, false), (other, one, true)] {
        for corner in from {
            for (a, b) in sides(to) {
                let (length, nearest) = corner.to_segment(a, b);
                if length < shortest {
                    shortest = length;
                    ends = if swapped { (nearest, *corner) } else { (*corner, nearest) };
                }
            }
        }
    }
    Some(ends)
}

fn segments_cross(a: Point, b: Point, c: Point, d: Point) -> bool {
    cross_product(a, b, c) * cross_product(a, b, d) < 0.0
        && cross_product(c, d, a) * cross_product(c, d, b) < 0.0
}

/// Returns the unit vector for an angle, given as a fraction of a full turn.
pub(crate) fn direction(part: f64) -> Point {
    let angle = TAU * part;
    // The browser has these functions already. Rust's own would add to the download.
    #[cfg(target_arch = "wasm32")]
    let (sine, cosine) = (js_sys::Math::sin(angle), js_sys::Math::cos(angle));
    #[cfg(not(target_arch = "wasm32"))]
    let (sine, cosine) = angle.sin_cos();
    Point::new(cosine, sine)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn square(x: f64, y: f64) -> Vec<Point> {
        let corners = [(0.0, 0.0), (10.0, 0.0), (10.0, 10.0), (0.0, 10.0), (5.0, 5.0)];
        hull(corners.map(|(dx, dy)| Point::new(x + dx, y + dy)).to_vec())
    }

    #[test]
    fn hulls_contain_their_points_and_measure_distances() {
        let one = square(0.0, 0.0);
        assert_eq!(one.len(), 4);
        assert_eq!(distance(&one, Point::new(5.0, 5.0)), 0.0);
        assert_eq!(distance(&one, Point::new(13.0, 14.0)), 5.0);
        let (here, there) = between(&one, &square(13.0, 14.0)).expect("they lie apart");
        assert_eq!((here, there), (Point::new(10.0, 10.0), Point::new(13.0, 14.0)));
        assert_eq!(between(&one, &square(5.0, 5.0)), None);
        assert_eq!(hull(vec![Point::new(1.0, 1.0)]), [Point::new(1.0, 1.0)]);
        let line = hull(vec![Point::new(0.0, 0.0), Point::new(4.0, 0.0), Point::new(2.0, 0.0)]);
        assert_eq!(line.len(), 2);
    }
}
