//! Computes the diagram's layout, in the pane's real pixels.
//!
//! The pane is never scaled: text keeps its size and distances shrink. Clients go in a column at
//! the left, or in rows at the bottom on a phone. The servers form a ring that fills the remaining
//! area. During a partition, each group's members are adjacent and the groups are set apart. The
//! layout picks the largest server size at which nothing overlaps, and shows fewer blocks if even
//! small servers do not fit.
//!
//! Room for a caption is reserved beside every server, so that the ring does not move when a
//! caption appears.

use super::cards::{self, Cards};
use super::geometry::{Point, Rect, between, direction, hull};
use super::sizes::{CANDIDATE, CORNER, CROWDED_FROM, DISC, Sizes};
use super::text_width::width;
use crate::base::shared_sort;
use crate::model::selection::Pane;

/// Smallest server radius at which the name is legible.
const RADIUS_MIN: f64 = 12.0;

/// Margin at the pane's edges.
const EDGE: f64 = 4.0;

/// The inputs that determine a layout.
#[derive(Clone, Debug, PartialEq)]
pub struct LayoutInput {
    pub pane: Pane,
    /// The servers' positions in the list, by partition group. There is one group without a
    /// partition.
    pub groups: Vec<Vec<usize>>,
    pub clients: usize,
    /// The position of the client whose payment form is open.
    pub paying: Option<usize>,
    /// Length of the longest block index or term label, or 0 if there are no blocks.
    pub digits: usize,
    /// Whether a block shows its term, with its index above, rather than just its index.
    pub shows_terms: bool,
    /// Whether the open card covers the sheet below the pane, and so needs no room.
    pub is_phone: bool,
}

/// The position and size of everything in the diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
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
    /// Whether its blocks are drawn above it rather than below.
    pub up: bool,
}

/// Maximum number of blocks shown per server.
pub const MAX_BLOCKS: usize = 4;

/// Extent of the backdrop beyond a server's blocks, in radii.
const PAD: f64 = 0.45;

/// Returns the points that one server adds to its group's outline: at its centre, and at its
/// blocks, `reach` away. The backdrop extends [`Sizes::backdrop_padding`] beyond them.
pub fn core(spot: Spot, reach: f64, wide: f64, sizes: &Sizes) -> [Point; 4] {
    let backdrop_padding = sizes.backdrop_padding();
    let (narrow, up) = (sizes.radius * 0.2, if spot.up { -1.0 } else { 1.0 });
    let wide = (wide / 2.0 - backdrop_padding * CORNER).max(narrow);
    let y = spot.at.y + up * (reach + sizes.radius * PAD - backdrop_padding).max(0.0);
    [
        Point::new(spot.at.x - narrow, spot.at.y),
        Point::new(spot.at.x + narrow, spot.at.y),
        Point::new(spot.at.x - wide, y),
        Point::new(spot.at.x + wide, y),
    ]
}

impl Layout {
    pub fn new(input: LayoutInput) -> Self {
        let cards = cards::place(&input);
        let (mut sizes, servers, fits) = largest(&input, &cards);
        // Until there is a block, captions go close to their servers.
        if input.digits == 0 {
            sizes.blocks = 0;
        }
        Self { needs: input, sizes, servers, cards, fits }
    }
}

/// Finds the largest server size that fits. The flag is false if none does.
fn largest(input: &LayoutInput, cards: &Cards) -> (Sizes, Vec<Spot>, bool) {
    let servers: usize = input.groups.iter().map(Vec::len).sum();
    let area = cards.area;
    let crowd = if servers < CROWDED_FROM { 1.0 } else { 0.8 };
    let high = if input.pane.is_far { 0.09 * area.height } else { 14.0 + 0.042 * area.height };
    let most = high.min(area.width / 13.9).clamp(16.0, 43.0) * crowd;
    let usual = match servers {
        CROWDED_FROM.. => 2,
        _ if area.width < 500.0 => 3,
        _ => MAX_BLOCKS,
    };
    let steps = [(4, true), (3, true), (2, true), (0, true), (0, false)];
    let gaps = if input.groups.len() > 1 { &[0.75, 1.2][..] } else { &[0.0] };
    let mut last = None;
    for (blocks, captions) in steps.into_iter().filter(|(blocks, _)| *blocks <= usual) {
        let least = if blocks > 2 { 0.78 * most } else { RADIUS_MIN.min(most) };
        let mut radius = most;
        while radius >= least {
            let sizes = Sizes::of(radius, blocks, captions, input);
            for gap in gaps {
                let spots = ring(&input.groups, servers, *gap, &sizes, cards);
                if fits(&spots, input, &sizes, area) {
                    return (sizes, spots, true);
                }
                last = Some((sizes, spots));
            }
            radius *= 0.93;
        }
    }
    let (sizes, spots) = last.expect("at least one size was tried");
    (sizes, spots, false)
}

/// Returns each server's angle, as a fraction of a turn from the top. Each group takes one slot per
/// member, plus a gap if there are several groups. The ring is then rotated to move the servers as
/// little as possible.
fn turns(groups: &[Vec<usize>], servers: usize, gap: f64) -> Vec<f64> {
    let home = |server: usize| server as f64 / servers as f64;
    if groups.len() < 2 {
        return (0..servers).map(home).collect();
    }
    let mut groups: Vec<Vec<usize>> =
        groups.iter().map(|group| ring_order(group, servers)).collect();
    shared_sort::sort_by_key(&mut groups, |group| group[group.len() / 2]);
    let whole = servers as f64 + gap * groups.len() as f64;
    let mut at = vec![0.0; servers];
    let mut position = 0.0;
    for group in &groups {
        for server in group {
            at[*server] = position / whole;
            position += 1.0;
        }
        position += gap;
    }
    let away = |turn: f64| -> f64 {
        let far = at.iter().enumerate().map(|(server, at)| {
            let way = (at + turn - home(server) + 0.5).rem_euclid(1.0) - 0.5;
            way * way
        });
        far.sum()
    };
    let turns = (0..72).map(|step| f64::from(step) / 72.0);
    let best = turns.min_by(|one, other| away(*one).total_cmp(&away(*other))).unwrap_or(0.0);
    at.iter().map(|at| at + best).collect()
}

/// Orders a group's members around the ring, starting after the widest gap between them.
fn ring_order(group: &[usize], servers: usize) -> Vec<usize> {
    let count = group.len();
    let gap = |position: usize| {
        let before = group[(position + count - 1) % count];
        (group[position] + servers - before - 1) % servers
    };
    let first = (0..count).rev().max_by_key(|position| gap(*position)).unwrap_or(0);
    group.iter().cycle().skip(first).take(count).copied().collect()
}

/// Places the servers on a ring that fills the area.
fn ring(
    groups: &[Vec<usize>],
    servers: usize,
    gap: f64,
    sizes: &Sizes,
    cards: &Cards,
) -> Vec<Spot> {
    let area = cards.area;
    // Two servers go side by side.
    let begin = if servers == 2 { 0.5 } else { -0.25 };
    let units: Vec<Point> =
        turns(groups, servers, gap).into_iter().map(|turn| direction(turn + begin)).collect();
    let range = |of: fn(&Point) -> f64| {
        let least = units.iter().map(of).fold(f64::MAX, f64::min);
        (least, units.iter().map(of).fold(f64::MIN, f64::max) - least)
    };
    let ((left, across), (top, down)) = (range(|at| at.x), range(|at| at.y));
    let reach = sizes.padded_from(CANDIDATE, sizes.captions) + sizes.radius * PAD + EDGE;
    let flat = down < 0.01;
    let below = if flat { sizes.backdrop_padding() + EDGE } else { reach };
    let margin = if cards.is_narrow { area.width / 30.0 } else { sizes.radius / 2.0 };
    let beside = sizes.side() + margin.max(13.0);
    let (width, height) =
        ((area.width - 2.0 * beside).max(1.0), (area.height - reach - below).max(1.0));
    // Limit how flat or tall the ring can get.
    let spread = width.min((2.4 * height).max((6.0 + 3.0 * servers as f64) * sizes.radius));
    let rise = height.min(1.15 * width);
    let middle = area.middle().x;
    let level = area.y + reach + (height - rise) / 2.0;
    let spot = |unit: &Point| {
        let x = if across < 0.01 { 0.5 } else { (unit.x - left) / across };
        let y = if flat { 0.5 } else { (unit.y - top) / down };
        let at = Point::new(middle + (x - 0.5) * spread, level + y * rise);
        Spot { at, up: y < 0.52 }
    };
    let mut spots: Vec<Spot> = units.iter().map(spot).collect();
    level_out(&mut spots, 0.8 * sizes.radius);
    // A server above the rest of its group has its blocks above it, clear of its links.
    for group in groups.iter().filter(|group| group.len() > 1) {
        let mean = group.iter().map(|one| spots[*one].at.y).sum::<f64>() / group.len() as f64;
        for server in group {
            let spot = &mut spots[*server];
            spot.up |= spot.at.y < (level + 0.75 * rise).min(mean - sizes.radius);
        }
    }
    spots
}

/// Aligns servers that are at almost the same height, since a slight slant looks accidental.
fn level_out(spots: &mut [Spot], slack: f64) {
    for one in 0..spots.len() {
        for other in one + 1..spots.len() {
            let (here, there) = (spots[one].at.y, spots[other].at.y);
            if spots[one].up == spots[other].up && (here - there).abs() < slack {
                (spots[one].at.y, spots[other].at.y) = ((here + there) / 2.0, (here + there) / 2.0);
            }
        }
    }
}

/// Whether nothing overlaps and everything is inside the area.
fn fits(spots: &[Spot], input: &LayoutInput, sizes: &Sizes, area: Rect) -> bool {
    let block_boxes: Vec<Rect> = spots.iter().map(|spot| reserved(*spot, sizes)).collect();
    let body = sizes.radius * (CANDIDATE + 0.1);
    for (position, spot) in spots.iter().enumerate() {
        for (later, other) in spots.iter().enumerate().skip(position + 1) {
            if spot.at.distance(other.at) < 2.0 * body + 4.0
                || block_boxes[position].is_near(&block_boxes[later], 4.0)
                || block_boxes[position].distance(other.at) < body + 2.0
                || block_boxes[later].distance(spot.at) < body + 2.0
            {
                return false;
            }
        }
    }
    let backdrop_padding = sizes.backdrop_padding();
    let reach = sizes.padded_from(CANDIDATE, sizes.captions);
    let backdrops = input.groups.iter().map(|group| {
        let all = group
            .iter()
            .flat_map(|server| core(spots[*server], reach, sizes.blocks_width(), sizes));
        hull(all.collect())
    });
    let backdrops: Vec<Vec<Point>> = backdrops.collect();
    let is_seen = |at: &Point| {
        let bounds = Rect::around(*at, 2.0 * backdrop_padding, 2.0 * backdrop_padding);
        bounds.is_within(&area)
    };
    backdrops.iter().flatten().all(is_seen)
        && backdrops.iter().enumerate().all(|(position, one)| {
            backdrops[position + 1..].iter().all(|other| {
                between(one, other)
                    .is_some_and(|(a, b)| a.distance(b) > 2.0 * backdrop_padding + 14.0)
            })
        })
}

/// Returns the box reserved for a server's blocks and caption.
pub fn reserved(spot: Spot, sizes: &Sizes) -> Rect {
    let (near, far) = (sizes.blocks_offset(DISC), sizes.reach());
    let width = sizes.blocks_width().max(width("leader", sizes.caption));
    let y = if spot.up { spot.at.y - far } else { spot.at.y + near };
    Rect::new(spot.at.x - width / 2.0, y, width, far - near)
}
