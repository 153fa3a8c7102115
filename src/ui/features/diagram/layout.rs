//! Where everything stands, in real pixels of the picture's pane.
//!
//! Text keeps its size and distances give: a pane is never scaled. Clients stand in a column at the
//! left, or in rows below on a phone. What is left is the servers': they stand on a ring that fills
//! it. While the network is divided, the members of a group stand next to each other and the groups
//! apart. The largest servers are taken for which nothing touches anything else; where there is no
//! room even for small ones, they show fewer blocks.
//!
//! Room for a caption is kept beside each server, whether it has one or not, so that the ring stays
//! where it is when somebody begins to speak.

use super::cards::{self, Cards};
use super::geometry::{Point, Rect, between, direction, hull};
use crate::base::shared_sort;
use crate::ui::model::selection::Pane;

/// From how many servers on there is a crowd, which shows less of each.
pub const CROWD: usize = 7;

/// The smallest server whose name can be read.
const RADIUS_MIN: f64 = 12.0;

/// How far text and shapes keep from the pane's edges.
const EDGE: f64 = 5.0;

/// What must have room.
#[derive(Clone, Debug, PartialEq)]
pub struct Needs {
    pub pane: Pane,
    /// The servers by their places in the list, in their groups: one group while all can talk.
    pub groups: Vec<Vec<usize>>,
    pub clients: usize,
    /// The client whose form is open, by its place.
    pub paying: Option<usize>,
    /// How many characters the longest index or term of a block has; 0 if there is no block.
    pub digits: usize,
}

/// Where everything stands, and how large it is.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    pub needs: Needs,
    pub sizes: Sizes,
    pub servers: Vec<Spot>,
    pub cards: Cards,
    /// False if there is no room even for the smallest servers.
    pub fits: bool,
}

/// Where a server stands.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Spot {
    pub at: Point,
    /// True if its blocks stand above it, else below.
    pub up: bool,
}

/// How large a server and what belongs to it are. All but the radius are of a few sizes, which a
/// pane decides.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sizes {
    pub radius: f64,
    /// A block's width and height, and the gap between two.
    pub block: (f64, f64),
    pub gap: f64,
    /// How many blocks a server shows.
    pub blocks: usize,
    /// True if there is room for captions beside servers.
    pub captions: bool,
    /// True if links and the terms of followers are shown: there is no crowd.
    pub all: bool,
    pub name: f64,
    pub term: f64,
    pub number: f64,
    pub caption: f64,
    /// Half the side of a block on its way.
    pub message: f64,
}

impl Sizes {
    fn of(radius: f64, blocks: usize, captions: bool, needs: &Needs) -> Self {
        // From a phone's 28 to a desk's 43 pixels, and a little on in both directions.
        let part = (radius - 28.0) / 15.0;
        let size = |phone: f64, desk: f64| phone + (desk - phone) * part;
        let number = size(11.5, 13.0).max(10.0);
        // What is read from afar never has less than the text of a desk.
        let at_least =
            |least: f64, size: f64| if needs.pane.is_far { size.max(least) } else { size };
        let number = at_least(14.0, number);
        let width = size(21.0, 28.0).max(number * DIGIT * needs.digits as f64 + 5.0);
        Self {
            radius,
            block: (width.round(), size(17.0, 23.0).round()),
            gap: if part < 0.3 { 2.0 } else { 3.0 },
            blocks,
            captions,
            all: needs.groups.iter().map(Vec::len).sum::<usize>() < CROWD,
            name: at_least(20.0, size(15.0, 20.0).clamp(12.0, 20.0)),
            term: at_least(13.0, size(11.0, 13.0).max(10.5)),
            number,
            caption: at_least(14.0, size(12.0, 13.0).clamp(11.0, 13.0)),
            message: at_least(11.6, size(8.5, 12.0).clamp(7.0, 12.0)),
        }
    }

    /// How wide a server's blocks are.
    pub fn tail(&self) -> f64 {
        (self.blocks as f64 * (self.block.0 + self.gap) - self.gap).max(0.0)
    }

    /// How high a server's blocks are, with their indexes above them.
    pub fn tail_height(&self) -> f64 {
        if self.blocks > 0 { self.block.1 + (1.1 * self.number).round() } else { 0.0 }
    }

    /// How far the blocks' near edge is from the middle of a shape that reaches so far, in radii.
    pub fn tail_from(&self, shape: f64) -> f64 {
        self.radius * (shape + 0.26)
    }

    /// How far a server, its blocks and its caption reach at most.
    pub fn reach(&self) -> f64 {
        let caption = if self.captions { 1.5 * self.caption } else { 0.0 };
        self.tail_from(CANDIDATE) + self.tail_height() + caption
    }

    /// How far the ground reaches around the places that it is drawn through.
    pub fn soft(&self) -> f64 {
        self.radius * 1.75
    }

    /// How far a server's ground reaches sideways.
    fn side(&self) -> f64 {
        (self.radius * 0.2).max(self.tail() / 2.0 - self.soft() * 0.62) + self.soft()
    }
}

/// How far a follower's shape reaches, a leader's, and a candidate's, in radii.
pub const DISC: f64 = 1.07;
pub const LEADER: f64 = 1.3;
pub const CANDIDATE: f64 = 1.42;

/// The most blocks that stand beside a server.
pub const MAX_BLOCKS: usize = 4;

/// How far the ground reaches beyond a server's blocks or caption, in radii.
const PAD: f64 = 0.45;

/// How wide a digit is, and a letter of a caption on average, in parts of the text's size. Fonts
/// differ: that is a good sixth more than most need.
pub const DIGIT: f64 = 0.62;
pub const LETTER: f64 = 0.55;

/// How wide a text is at most.
pub fn width(text: &str, size: f64) -> f64 {
    text.chars().count() as f64 * size * LETTER
}

/// The places through which a server's ground is drawn: its middle, and its blocks as far as `reach`
/// tells. Around them the ground reaches [`Sizes::soft`] further.
pub fn core(spot: Spot, reach: f64, wide: f64, sizes: &Sizes) -> [Point; 4] {
    let soft = sizes.soft();
    let (narrow, up) = (sizes.radius * 0.2, if spot.up { -1.0 } else { 1.0 });
    let wide = (wide / 2.0 - soft * 0.62).max(narrow);
    let y = spot.at.y + up * (reach + sizes.radius * PAD - soft).max(0.0);
    [
        Point::new(spot.at.x - narrow, spot.at.y),
        Point::new(spot.at.x + narrow, spot.at.y),
        Point::new(spot.at.x - wide, y),
        Point::new(spot.at.x + wide, y),
    ]
}

impl Layout {
    /// Lays everything out.
    pub fn new(needs: Needs) -> Self {
        let cards = cards::place(&needs);
        let (mut sizes, servers, fits) = largest(&needs, &cards);
        // Until there is a block, captions stand close to their servers.
        if needs.digits == 0 {
            sizes.blocks = 0;
        }
        Self { needs, sizes, servers, cards, fits }
    }
}

/// The largest servers for which there is room, and whether there is any.
fn largest(needs: &Needs, cards: &Cards) -> (Sizes, Vec<Spot>, bool) {
    let servers: usize = needs.groups.iter().map(Vec::len).sum();
    let area = cards.area;
    let crowd = if servers < CROWD { 1.0 } else { 0.8 };
    let high = if needs.pane.is_far { 0.09 * area.height } else { 12.0 + 0.042 * area.height };
    let most = high.min(area.width / 13.9).clamp(16.0, 43.0) * crowd;
    let usual = match servers {
        CROWD.. => 2,
        _ if area.width < 500.0 => 3,
        _ => MAX_BLOCKS,
    };
    let steps = [(4, true), (3, true), (2, true), (0, true), (0, false)];
    let gaps = if needs.groups.len() > 1 { &[0.75, 1.2][..] } else { &[0.0] };
    let mut last = None;
    for (blocks, captions) in steps.into_iter().filter(|(blocks, _)| *blocks <= usual) {
        let least = if blocks > 2 { 0.78 * most } else { RADIUS_MIN.min(most) };
        let mut radius = most;
        while radius >= least {
            let sizes = Sizes::of(radius, blocks, captions, needs);
            for gap in gaps {
                let spots = ring(&needs.groups, servers, *gap, &sizes, cards);
                if fits(&spots, needs, &sizes, area) {
                    return (sizes, spots, true);
                }
                last = Some((sizes, spots));
            }
            radius *= 0.93;
        }
    }
    let (sizes, spots) = last.expect("some were tried");
    (sizes, spots, false)
}

/// Which part of a turn from the top each server stands at. Each group takes one place a member, and
/// a gap if there are several; all turn so that they go as little as they can.
fn turns(groups: &[Vec<usize>], servers: usize, gap: f64) -> Vec<f64> {
    let home = |server: usize| server as f64 / servers as f64;
    if groups.len() < 2 {
        return (0..servers).map(home).collect();
    }
    let mut groups: Vec<Vec<usize>> = groups.iter().map(|group| in_turn(group, servers)).collect();
    shared_sort::sort_by_key(&mut groups, |group| group[group.len() / 2]);
    let whole = servers as f64 + gap * groups.len() as f64;
    let mut at = vec![0.0; servers];
    let mut place = 0.0;
    for group in &groups {
        for server in group {
            at[*server] = place / whole;
            place += 1.0;
        }
        place += gap;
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

/// The members of a group as they follow each other on the ring, after its widest gap.
fn in_turn(group: &[usize], servers: usize) -> Vec<usize> {
    let count = group.len();
    let gap = |place: usize| {
        let before = group[(place + count - 1) % count];
        (group[place] + servers - before - 1) % servers
    };
    let first = (0..count).rev().max_by_key(|place| gap(*place)).unwrap_or(0);
    group.iter().cycle().skip(first).take(count).copied().collect()
}

/// The servers on their ring, which fills the area.
fn ring(
    groups: &[Vec<usize>],
    servers: usize,
    gap: f64,
    sizes: &Sizes,
    cards: &Cards,
) -> Vec<Spot> {
    let area = cards.area;
    // Two stand side by side.
    let begin = if servers == 2 { 0.5 } else { -0.25 };
    let units: Vec<Point> =
        turns(groups, servers, gap).into_iter().map(|turn| direction(turn + begin)).collect();
    let range = |of: fn(&Point) -> f64| {
        let least = units.iter().map(of).fold(f64::MAX, f64::min);
        (least, units.iter().map(of).fold(f64::MIN, f64::max) - least)
    };
    let ((left, across), (top, down)) = (range(|at| at.x), range(|at| at.y));
    let reach = sizes.reach() + sizes.radius * PAD + EDGE;
    let flat = down < 0.01;
    let below = if flat { sizes.soft() + EDGE } else { reach };
    let margin = if cards.is_narrow { area.width / 24.0 } else { sizes.radius };
    let beside = sizes.side() + margin.max(EDGE);
    let (width, height) =
        ((area.width - 2.0 * beside).max(1.0), (area.height - reach - below).max(1.0));
    // Neither a flat ring nor a steep one says more than a round one.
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
    // Who stands above the others of its group has its blocks above too: below are its links.
    for group in groups.iter().filter(|group| group.len() > 1) {
        let mean = group.iter().map(|one| spots[*one].at.y).sum::<f64>() / group.len() as f64;
        for server in group {
            let spot = &mut spots[*server];
            spot.up |= spot.at.y < (level + 0.75 * rise).min(mean - sizes.radius);
        }
    }
    spots
}

/// Those who stand almost at one height stand at one height: a slant that small says nothing.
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

/// True if nothing touches anything else, and all of it is in view.
fn fits(spots: &[Spot], needs: &Needs, sizes: &Sizes, area: Rect) -> bool {
    let tails: Vec<Rect> = spots.iter().map(|spot| reserved(*spot, sizes)).collect();
    let body = sizes.radius * (CANDIDATE + 0.1);
    for (place, spot) in spots.iter().enumerate() {
        for (later, other) in spots.iter().enumerate().skip(place + 1) {
            if spot.at.distance(other.at) < 2.0 * body + 4.0
                || tails[place].is_near(&tails[later], 4.0)
                || tails[place].distance(other.at) < body + 2.0
                || tails[later].distance(spot.at) < body + 2.0
            {
                return false;
            }
        }
    }
    let soft = sizes.soft();
    let grounds = needs.groups.iter().map(|group| {
        let all = group
            .iter()
            .flat_map(|server| core(spots[*server], sizes.reach(), sizes.tail(), sizes));
        hull(all.collect())
    });
    let grounds: Vec<Vec<Point>> = grounds.collect();
    let is_seen = |at: &Point| {
        let box_of_it = Rect::around(*at, 2.0 * soft, 2.0 * soft);
        box_of_it.is_within(&area)
    };
    grounds.iter().flatten().all(is_seen)
        && grounds.iter().enumerate().all(|(place, one)| {
            grounds[place + 1..].iter().all(|other| {
                between(one, other).is_some_and(|(a, b)| a.distance(b) > 2.0 * soft + 14.0)
            })
        })
}

/// The box that is kept for a server's blocks and its caption.
fn reserved(spot: Spot, sizes: &Sizes) -> Rect {
    let (near, far) = (sizes.tail_from(DISC), sizes.reach());
    let width = sizes.tail().max(width("leader", sizes.caption));
    let y = if spot.up { spot.at.y - far } else { spot.at.y + near };
    Rect::new(spot.at.x - width / 2.0, y, width, far - near)
}
