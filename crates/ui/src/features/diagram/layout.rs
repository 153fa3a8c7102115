//! Computes the diagram's layout.
//!
//! Text keeps its size in a small pane, and distances shrink. Clients go in a column at the left, or
//! in rows at the top on a phone. The servers form a ring that fills the remaining area. The layout
//! picks the largest server size at which nothing overlaps, and smaller disks if even small servers
//! do not fit. Before it gives up the disks, it spreads the ring into two bowed rows.
//!
//! The ring's places depend only on the pane and on the numbers of servers and clients. Room for a
//! server's disk and caption is always reserved, so the eye can stay on it through elections and
//! crashes. Only a partition makes servers change places.

use super::captions::BUTTON;
use super::cards::{self, Cards};
use super::geometry::{Point, Rect, direction};
use super::order::ring_order;
use super::sizes::{CANDIDATE, Sizes};
use crate::model::selection::Pane;

/// The largest server radius.
const RADIUS_MAX: f64 = 32.0;

/// The shape in which the servers stand, clockwise. Both are convex.
#[derive(Clone, Copy)]
enum Arrangement {
    Ring,
    TwoRows,
}

/// The levels of detail in the order in which they are tried: the arrangement, the slots of a disk,
/// whether captions have room beyond the disks, and the smallest radius.
const STEPS: [(Arrangement, usize, bool, f64); 10] = [
    (Arrangement::Ring, MAX_BLOCKS, true, 24.0),
    (Arrangement::Ring, 4, true, 24.0),
    (Arrangement::Ring, 3, true, 17.0),
    (Arrangement::Ring, MAX_BLOCKS, false, 24.0),
    (Arrangement::Ring, 4, false, 24.0),
    (Arrangement::Ring, 3, false, 17.0),
    (Arrangement::Ring, 3, false, 12.0),
    (Arrangement::TwoRows, 3, false, 12.0),
    (Arrangement::TwoRows, 2, false, 12.0),
    (Arrangement::Ring, 0, false, 12.0),
];

/// The part of the two rows' height by which each row's ends bend towards the other.
const BOW: f64 = 0.1;

/// The least height of the servers' area at which captions get room beyond the disks. In a lower
/// area, that room would flatten the ring.
const CAPTIONS_HEIGHT_MIN: f64 = 320.0;

/// Maximum number of blocks shown per server.
pub(crate) const MAX_BLOCKS: usize = 6;

/// The inputs that determine a layout.
#[derive(Clone, Debug, PartialEq)]
pub struct LayoutInput {
    pub pane: Pane,
    pub servers: usize,
    pub clients: usize,
    /// The position of the client whose payment form is open.
    pub paying: Option<usize>,
    /// Length of the longest block index or term label, or 0 if no disks are drawn.
    pub digits: usize,
    /// Whether a block shows its term, with its index above, rather than just its index.
    pub shows_terms: bool,
}

/// The position and size of everything in the diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    /// The inputs that this layout was computed for.
    pub needs: LayoutInput,
    pub sizes: Sizes,
    pub servers: Vec<Spot>,
    pub cards: Cards,
    /// False if even the smallest servers overlap.
    pub fits: bool,
}

/// A server's position.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Spot {
    pub at: Point,
    /// Whether its disk is drawn above it rather than below.
    pub(crate) up: bool,
}

impl Layout {
    pub(crate) fn new(input: LayoutInput) -> Self {
        let cards = cards::place(&input);
        let (sizes, servers, fits) = largest(&input, cards.area);
        Self { needs: input, sizes, servers, cards, fits }
    }

    /// Lays out a ring in which each group is a row of neighbours. Also returns the server in each
    /// place.
    pub(super) fn of_groups(input: LayoutInput, groups: &[Vec<usize>]) -> (Self, Vec<usize>) {
        let mut layout = Self::new(input);
        let ring = ring_order(groups, &layout);
        for (server, place) in ring.iter().zip(layout.servers.clone()) {
            layout.servers[*server] = place;
        }
        (layout, ring)
    }

    /// Whether a box is clear of all servers, and of the room for their disks and captions.
    pub(crate) fn is_clear(&self, at: &Rect) -> bool {
        let sizes = &self.sizes;
        self.servers.iter().all(|spot| {
            at.distance(spot.at) > sizes.radius * CANDIDATE
                && !at.is_near(&reserved(*spot, sizes), 1.0)
        })
    }
}

/// Finds the largest server size that fits. The flag is false if none does.
fn largest(input: &LayoutInput, area: Rect) -> (Sizes, Vec<Spot>, bool) {
    let most = (area.width / 18.5).min(area.height / 9.0).clamp(17.0, RADIUS_MAX);

    // At each level of detail, shrink the servers in steps of 5% before giving that level up.
    let mut last = None;
    let allows_captions = area.height >= CAPTIONS_HEIGHT_MIN;
    let steps = STEPS.into_iter().filter(|(_, _, captions, _)| allows_captions || !captions);
    for (arrangement, slots, captions, least) in steps {
        let mut radius = most;
        while radius >= least {
            let sizes =
                Sizes::of(radius, if input.digits == 0 { 0 } else { slots }, captions, input);
            let (spots, is_roomy) = match arrangement {
                Arrangement::Ring => (ring(input.servers, &sizes, area), true),
                Arrangement::TwoRows => {
                    let spots = two_rows(input.servers, &sizes, area);
                    let is_roomy = has_room_between_rows(&spots, &sizes);
                    (spots, is_roomy)
                }
            };
            if is_roomy && fits(&spots, &sizes, area) {
                return (sizes, spots, true);
            }
            last = Some((sizes, spots));
            radius *= 0.95;
        }
    }
    let (sizes, spots) = last.expect("at least one size was tried");
    (sizes, spots, false)
}

/// Places the servers on a ring that fills the area.
fn ring(servers: usize, sizes: &Sizes, area: Rect) -> Vec<Spot> {
    // Angles are in turns. The first server is at the top, except that two servers go side by side.
    let begin = if servers == 2 { 0.5 } else { -0.25 };
    let units: Vec<Point> =
        (0..servers).map(|server| direction(server as f64 / servers as f64 + begin)).collect();
    stretch(&units, sizes, area)
}

/// Places the servers in two bowed rows. Unlike a flat ring, these are not crowded at their ends.
fn two_rows(servers: usize, sizes: &Sizes, area: Rect) -> Vec<Spot> {
    let row = |count: usize, sign: f64| {
        (0..count).map(move |place| {
            let x = if count == 1 { 0.0 } else { 2.0 * place as f64 / (count - 1) as f64 - 1.0 };
            Point::new(sign * x, sign * (BOW * x * x - 0.5))
        })
    };
    let upper = servers.div_ceil(2);
    let mut units: Vec<Point> = row(upper, 1.0).chain(row(servers - upper, -1.0)).collect();
    // The first server is at the top, as in a ring.
    units.rotate_left(upper / 2);
    stretch(&units, sizes, area)
}

/// Whether a Restart button fits between the two rows, even at their ends.
fn has_room_between_rows(spots: &[Spot], sizes: &Sizes) -> bool {
    let needed = 2.0 * sizes.radius * CANDIDATE + BUTTON.1;
    let row = |up: bool| spots.iter().filter(move |spot| spot.up == up);
    row(true).all(|upper| row(false).all(|lower| lower.at.y - upper.at.y >= needed))
}

/// Stretches a shape, which has a point for each server, to fill the area.
fn stretch(units: &[Point], sizes: &Sizes, area: Rect) -> Vec<Spot> {
    let range = |of: fn(&Point) -> f64| {
        let least = units.iter().map(of).fold(f64::MAX, f64::min);
        (least, units.iter().map(of).fold(f64::MIN, f64::max) - least)
    };
    let ((left, across), (top, down)) = (range(|at| at.x), range(|at| at.y));
    let is_flat = down < 0.01;

    // Keep room at the edges for the disks and captions.
    let above = sizes.reach() + sizes.margin() + 2.0;
    // In a single row, every disk is above its server, and a Restart button below.
    let below = if is_flat { sizes.radius * CANDIDATE + 2.0 * sizes.margin() } else { above };
    let beside = sizes.half_width() + sizes.margin() + area.width / 45.0;
    let width = (area.width - 2.0 * beside).max(1.0);
    let height = (area.height - above - below).max(1.0);
    // Limit how flat or tall the ring can get.
    let spread = width.min((2.4 * height).max((6.0 + 3.0 * units.len() as f64) * sizes.radius));
    let rise = height.min(1.15 * width);
    let level = area.y + above + (height - rise) / 2.0;
    let spot = |unit: &Point| {
        let x = if across < 0.01 { 0.5 } else { (unit.x - left) / across };
        let y = if is_flat { 0.5 } else { (unit.y - top) / down };
        let at = Point::new(area.middle().x + (x - 0.5) * spread, level + y * rise);
        // A disk faces away from the ring's centre. At half height, it goes above its server.
        Spot { at, up: y < 0.52 }
    };
    units.iter().map(spot).collect()
}

/// Whether nothing overlaps and everything is inside the area.
fn fits(spots: &[Spot], sizes: &Sizes, area: Rect) -> bool {
    let body = sizes.radius * CANDIDATE;
    let are_apart = |one: &Spot, other: &Spot| {
        one.at.distance(other.at) >= 2.0 * body + 8.0
            && !reserved(*one, sizes).is_near(&reserved(*other, sizes), 6.0)
            && reserved(*one, sizes).distance(other.at) >= body + 4.0
            && reserved(*other, sizes).distance(one.at) >= body + 4.0
    };
    spots.iter().enumerate().all(|(position, spot)| {
        reserved(*spot, sizes).is_within(&area)
            && Rect::around(spot.at, 2.0 * body, 2.0 * body).is_within(&area)
            && spots[position + 1..].iter().all(|other| are_apart(spot, other))
    })
}

/// Returns the box reserved for a server's disk and caption.
pub(crate) fn reserved(spot: Spot, sizes: &Sizes) -> Rect {
    beyond(spot, sizes.blocks_offset(CANDIDATE), sizes.reach(), 2.0 * sizes.half_width())
}

/// Returns the box around a server and the room that is reserved for it.
pub(super) fn footprint(spot: Spot, sizes: &Sizes) -> Rect {
    beyond(spot, -sizes.radius * CANDIDATE, sizes.reach(), 2.0 * sizes.half_width())
}

/// Returns the box of a server's disk, with the indexes above its blocks if there are any.
pub(crate) fn disk(spot: Spot, sizes: &Sizes) -> Rect {
    let near = sizes.blocks_offset(CANDIDATE);
    beyond(spot, near, near + sizes.blocks_height(), sizes.blocks_width())
}

/// Returns the box between two distances from a server's centre, on the side of its disk.
pub(crate) fn beyond(spot: Spot, near: f64, far: f64, width: f64) -> Rect {
    let y = if spot.up { spot.at.y - far } else { spot.at.y + near };
    Rect::new(spot.at.x - width / 2.0, y, width, far - near)
}
