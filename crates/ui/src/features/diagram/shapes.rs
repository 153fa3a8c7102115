//! The shapes of messages: their SVG paths, and which one is at a point. All messages of one style
//! share one path, however many there are.

use super::geometry::{Point, Rect};
use super::motion::{Dial, Mark, MarkKind, endpoints};
use super::{ClusterDiagram, Motion, Placement, Sizes, draw, labels};
use crate::text::decimal::tenths;
use crate::widgets::entry::term_tint;
use raftbank_bank::base::MessageId;
use std::fmt::Write as _;

/// Number of term colours, and of trail colours: the terms', then votes, payments and heartbeats.
const TINTS: usize = 6;
const TRAILS: usize = TINTS + 3;

/// The styles are ordered: a long and a short trail per colour, then the message shapes ("heads").
const HEADS: usize = 2 * TRAILS;
/// The heads are a block and an acknowledgement in each term colour, and eight without one.
const STYLES: usize = HEADS + 2 * TINTS + 8;

/// The SVG paths and labels of all messages at one moment.
pub(crate) struct Shapes {
    /// One path per style, in drawing order: all dimmed styles, then all normal ones. [`class`]
    /// gives each path's CSS classes.
    pub paths: Vec<String>,
    /// The ring around a selected message.
    pub ring: String,
    /// The labels inside blocks: their indexes, or their terms.
    pub terms: Digits,
    /// The indexes above blocks, and the labels of dimmed ones, which need dark text.
    pub numbers: Digits,
    /// The markup of the words beside messages.
    pub labels: String,
}

/// Labels merged into one SVG `text` element, with coordinates for each character.
#[derive(Default)]
pub(crate) struct Digits {
    pub text: String,
    pub x: String,
    pub y: String,
}

impl Default for Shapes {
    fn default() -> Self {
        let paths = vec![String::new(); 2 * STYLES];
        let (ring, labels) = (String::new(), String::new());
        Self { paths, ring, terms: Digits::default(), numbers: Digits::default(), labels }
    }
}

impl Shapes {
    /// Replaces the contents with the given moment, reusing the buffers.
    pub(crate) fn draw(
        &mut self,
        diagram: &ClusterDiagram,
        placements: &[Placement],
        motion: &Motion,
        selected: Option<MessageId>,
    ) {
        let digits = [&mut self.terms, &mut self.numbers].into_iter();
        let digits = digits.flat_map(|Digits { text, x, y }| [text, x, y]);
        for text in self.paths.iter_mut().chain([&mut self.ring, &mut self.labels]).chain(digits) {
            text.clear();
        }
        let sizes = &diagram.layout.sizes;
        for (text, at) in labels::place(diagram, placements, motion) {
            self.labels +=
                &draw::text("tag", at.middle().x, at.y + sizes.caption, sizes.caption, text);
        }

        // Each message adds a trail and a head to the paths of its style. A block also gets its
        // number, where that has room.
        let mut numbered: Vec<Rect> = Vec::new();
        for Placed { mark, from, at, is_dimmed } in place(diagram, placements, motion, selected) {
            let paths = &mut self.paths[if is_dimmed { 0 } else { STYLES }..];
            trail(paths, mark.kind, from, at, sizes);
            let path = &mut paths[HEADS + head(mark.kind)];
            Outline::of(mark, sizes).draw(path, at);
            if let MarkKind::VoteRefused | MarkKind::Rejection = mark.kind {
                // A triangle is widest below its middle.
                let below =
                    if mark.kind == MarkKind::VoteRefused { 0.25 * sizes.message } else { 0.0 };
                Outline::Cross(0.33 * sizes.message).draw(path, Point::new(at.x, at.y + below));
            }
            if let MarkKind::Block(term) = mark.kind
                && claim_room(&mut numbered, at, half(label(term, mark, sizes), sizes), diagram)
            {
                if sizes.shows_terms {
                    let above = Point::new(at.x, at.y - sizes.message - 0.6 * sizes.message_font());
                    self.numbers.add("", mark.number, above, sizes);
                }
                let (prefix, number) = label(term, mark, sizes);
                let labels = if is_dimmed { &mut self.numbers } else { &mut self.terms };
                labels.add(prefix, number, at, sizes);
            }
            if selected == Some(mark.message) && mark.kind != MarkKind::Lost {
                circle(&mut self.ring, at, sizes.message * if mark.number > 0 { 2.5 } else { 1.9 });
            }
        }
    }
}

/// Whether the number of a block in flight has room, which it then takes. Blocks leave their leader
/// together, and may pass under a disk.
fn claim_room(taken: &mut Vec<Rect>, at: Point, half_width: f64, diagram: &ClusterDiagram) -> bool {
    let sizes = &diagram.layout.sizes;
    let above = if sizes.shows_terms { 1.3 * sizes.message_font() } else { 0.0 };
    let height = sizes.message_font() + 2.0;
    let top = at.y - height / 2.0 - above;
    let text = Rect::new(at.x - half_width + 2.0, top, 2.0 * half_width - 4.0, height + above);
    let is_free =
        !diagram.covers_server(&text) && !taken.iter().any(|other| text.is_near(other, 0.0));
    taken.extend(is_free.then_some(text));
    is_free
}

/// A message's start and current position in the diagram.
struct Placed<'a> {
    mark: &'a Mark,
    from: Point,
    at: Point,
    is_dimmed: bool,
}

/// Positions each message on its path. A selected one that is still in flight dims all others.
fn place<'a>(
    diagram: &'a ClusterDiagram,
    placements: &'a [Placement],
    motion: &'a Motion,
    selected: Option<MessageId>,
) -> impl Iterator<Item = Placed<'a>> {
    let is_flying = |id: &MessageId| {
        motion.marks.iter().any(|mark| mark.message == *id && mark.kind != MarkKind::Lost)
    };
    let spotlit = selected.filter(is_flying);
    motion.marks.iter().filter_map(move |mark| {
        let (from, to) = endpoints(mark, diagram, placements)?;
        let is_dimmed = spotlit.map_or_else(|| diagram.dims(mark), |id| id != mark.message);
        Some(Placed { mark, from, at: from.towards(to, mark.part), is_dimmed })
    })
}

/// Returns the message that a press selects: the one drawn on top at that point, or else the nearest
/// within `reach`.
pub(crate) fn message_at(
    point: Point,
    reach: f64,
    diagram: &ClusterDiagram,
    placements: &[Placement],
    motion: &Motion,
    selected: Option<MessageId>,
) -> Option<MessageId> {
    // Messages of one style share a path, so the distance decides between them.
    let rank =
        |placed: &Placed| (!placed.is_dimmed, head(placed.mark.kind), -placed.at.distance(point));
    place(diagram, placements, motion, selected)
        .filter(|placed| Outline::of(placed.mark, &diagram.layout.sizes).contains(placed.at, point))
        .reduce(|top, next| if rank(&next) > rank(&top) { next } else { top })
        .map(|top| top.mark.message)
        .or_else(|| motion.nearest(point, reach, diagram, placements))
}

impl Dial {
    /// Returns the ring's dash array and dash offset. A timer shows its remaining fraction. While
    /// mining, a gap circles the leader, a quarter turn per thousand hashes.
    pub(crate) fn dashes(self, is_leader: bool) -> (String, String) {
        let (dashes, offset) = match self {
            Self::Timer(left) => (format!("{} 100", tenths(100.0 * left)), 0),
            Self::Mining(attempts) => ("88 12".to_owned(), attempts % 4000 / 40),
            Self::Still if is_leader => ("none".to_owned(), 0),
            Self::Still => ("0 100".to_owned(), 0),
        };
        (dashes, format!("-{offset}"))
    }
}

/// Returns the index of a message kind's trail colour.
fn colour(kind: MarkKind) -> usize {
    match kind {
        MarkKind::Block(term) | MarkKind::Stored(term) => (term % TINTS as u64) as usize,
        MarkKind::VoteRequest | MarkKind::Vote | MarkKind::VoteRefused => TINTS,
        MarkKind::Payment | MarkKind::PaymentReply => TINTS + 1,
        _ => TINTS + 2,
    }
}

/// Returns the index of a message kind's shape among the heads.
fn head(kind: MarkKind) -> usize {
    match kind {
        MarkKind::Heartbeat => 0,
        MarkKind::HeartbeatReply => 1,
        MarkKind::Stored(_) => 2 + colour(kind),
        MarkKind::Vote => 2 + TINTS,
        MarkKind::PaymentReply => 3 + TINTS,
        MarkKind::Payment => 4 + TINTS,
        MarkKind::VoteRequest => 5 + TINTS,
        MarkKind::Block(_) => 6 + TINTS + colour(kind),
        MarkKind::VoteRefused | MarkKind::Rejection => 6 + 2 * TINTS,
        MarkKind::Lost => 7 + 2 * TINTS,
    }
}

/// Returns the CSS classes of the style at an index.
pub(crate) fn class(position: usize) -> String {
    style(position % STYLES) + if position < STYLES { " faint" } else { "" }
}

/// Returns the CSS classes of a style that is not dimmed. The numbers are those of [`colour`] and
/// [`head`].
fn style(position: usize) -> String {
    let tint = |shape: &str, term: usize| format!("{shape} {}", term_tint(term as u64));
    if position < HEADS {
        return match position % TRAILS {
            TINTS => "trail open".to_owned(),
            7 => "trail money".to_owned(),
            8 => "trail".to_owned(),
            term => tint("trail t", term),
        };
    }
    let plain = match position - HEADS {
        0 => "m-beat",
        1 => "m-beat rep",
        position @ 2..8 => return tint("m-rep", position - 2),
        8 => "m-vote rep",
        9 => "m-pay rep",
        10 => "m-pay",
        11 => "m-vote",
        position @ 12..18 => return tint("m-blk", position - 12),
        18 => "m-refusal",
        _ => "lost",
    };
    plain.to_owned()
}

/// Draws a message's trail as two tapering strokes of different length, so that it fades.
fn trail(paths: &mut [String], kind: MarkKind, from: Point, at: Point, sizes: &Sizes) {
    let travelled = from.distance(at);
    if travelled < 2.0 || kind == MarkKind::Lost {
        return;
    }
    let wide =
        if matches!(kind, MarkKind::Heartbeat | MarkKind::HeartbeatReply) { 1.0 } else { 1.7 };
    let (x, y) = ((at.y - from.y) / travelled * wide, (from.x - at.x) / travelled * wide);
    for (position, long) in [2.6, 1.4].into_iter().enumerate() {
        let end = at.towards(from, (long * sizes.radius / travelled).min(1.0));
        let path = &mut paths[colour(kind) + position * TRAILS];
        put!(path, "M{} {}", tenths(end.x), tenths(end.y));
        put!(path, "L{} {}", tenths(at.x + x), tenths(at.y + y));
        put!(path, "L{} {}z", tenths(at.x - x), tenths(at.y - y));
    }
}

/// Returns the prefix and the number inside a block in flight.
fn label(term: u64, mark: &Mark, sizes: &Sizes) -> (&'static str, u64) {
    if sizes.shows_terms { ("t", term) } else { ("", mark.number) }
}

/// Returns half the width of a block with this label.
fn half((prefix, number): (&str, u64), sizes: &Sizes) -> f64 {
    let length = prefix.len() as f64 + f64::from(number.checked_ilog10().unwrap_or(0) + 1);
    sizes.message.max(length * sizes.message_font() * 0.3 + 3.0)
}

impl Mark {
    /// Returns the bounding box of the message when it is at `at`, with the index above a block.
    pub(crate) fn bounds(&self, at: Point, sizes: &Sizes) -> Rect {
        let (wide, high) = match Outline::of(self, sizes) {
            Outline::Rectangle { wide, high, .. } => (wide, high),
            Outline::Triangle(size)
            | Outline::Diamond(size)
            | Outline::Circle(size)
            | Outline::Cross(size) => (size, size),
        };
        let has_index = sizes.shows_terms && matches!(self.kind, MarkKind::Block(_));
        let above = if has_index { 1.2 * sizes.message_font() } else { 0.0 };
        Rect::new(at.x - wide, at.y - high - above, 2.0 * wide, 2.0 * high + above)
    }
}

/// A message's shape. Lengths are measured from its centre.
#[derive(Clone, Copy)]
enum Outline {
    Rectangle { wide: f64, high: f64, corner: f64 },
    Triangle(f64),
    Diamond(f64),
    Circle(f64),
    Cross(f64),
}

/// A triangle's height, relative to half its width.
const TRIANGLE_HEIGHT: f64 = 1.75;

impl Outline {
    fn of(mark: &Mark, sizes: &Sizes) -> Self {
        let size = sizes.message;
        match mark.kind {
            MarkKind::Block(term) => {
                let wide = half(label(term, mark, sizes), sizes);
                Self::Rectangle { wide, high: size, corner: size * 0.4 }
            }
            MarkKind::Stored(_) | MarkKind::Rejection => {
                Self::Rectangle { wide: size * 0.7, high: size * 0.7, corner: size * 0.3 }
            }
            MarkKind::VoteRequest | MarkKind::Vote => Self::Triangle(size),
            MarkKind::VoteRefused => Self::Triangle(1.2 * size),
            MarkKind::Payment => Self::Diamond(1.35 * size),
            MarkKind::PaymentReply => Self::Diamond(size),
            MarkKind::Heartbeat | MarkKind::HeartbeatReply => Self::Circle(0.36 * size),
            MarkKind::Lost => Self::Cross(0.5 * size),
        }
    }

    /// Returns whether the shape covers a point when its centre is `at`. A cross covers nothing.
    fn contains(self, at: Point, point: Point) -> bool {
        let (x, y) = ((point.x - at.x).abs(), point.y - at.y);
        match self {
            Self::Rectangle { wide, high, .. } => x <= wide && y.abs() <= high,
            Self::Triangle(size) => (x..=size).contains(&((y + size) / TRIANGLE_HEIGHT)),
            Self::Diamond(radius) => x + y.abs() <= radius,
            Self::Circle(radius) => at.distance(point) <= radius,
            Self::Cross(_) => false,
        }
    }

    fn draw(self, path: &mut String, at: Point) {
        match self {
            Self::Rectangle { wide, high, corner } => square(path, at, wide, high, corner),
            Self::Triangle(size) => {
                let (x, y) = (tenths(at.x), tenths(at.y - size));
                let (w, h) = (tenths(2.0 * size), tenths(TRIANGLE_HEIGHT * size));
                put!(path, "M{x} {y}l{} {h}h-{w}z", tenths(size));
            }
            Self::Diamond(radius) => {
                let (x, y, r) = (tenths(at.x), tenths(at.y - radius), tenths(radius));
                put!(path, "M{x} {y}l{r} {r}l-{r} {r}l-{r}-{r}z");
            }
            Self::Circle(radius) => circle(path, at, radius),
            Self::Cross(size) => {
                let (x, y, w) = (tenths(at.x - size), tenths(at.y - size), tenths(2.0 * size));
                put!(path, "M{x} {y}l{w} {w}m0-{w}l-{w} {w}");
            }
        }
    }
}

fn square(path: &mut String, at: Point, wide: f64, high: f64, corner: f64) {
    let (x, y) = (tenths(at.x - wide + corner), tenths(at.y - high));
    let (w, h, r) = (tenths(2.0 * (wide - corner)), tenths(2.0 * (high - corner)), tenths(corner));
    put!(
        path,
        "M{x} {y}h{w}q{r} 0 {r} {r}v{h}q0 {r}-{r} {r}h-{w}q-{r} 0-{r}-{r}v-{h}q0-{r} {r}-{r}z"
    );
}

fn circle(path: &mut String, at: Point, radius: f64) {
    // Round to tenths first: an arc wider than twice its radius would be drawn as an oval.
    let radius = (10.0 * radius).round() / 10.0;
    let (r, d) = (tenths(radius), tenths(2.0 * radius));
    let (x, y) = (tenths(at.x - radius), tenths(at.y));
    put!(path, "M{x} {y}a{r} {r} 0 1 0 {d} 0a{r} {r} 0 1 0-{d} 0z");
}

impl Digits {
    /// Adds a label that is centred on a point.
    fn add(&mut self, prefix: &str, number: u64, at: Point, sizes: &Sizes) {
        let begin = self.text.len();
        put!(self.text, "{prefix}{number}");
        let count = (self.text.len() - begin) as f64;
        let wide = sizes.message_font() * 0.59;
        for digit in 0..self.text.len() - begin {
            put!(self.x, "{} ", tenths(at.x + (digit as f64 - (count - 1.0) / 2.0) * wide));
            put!(self.y, "{} ", tenths(at.y + sizes.message_font() * 0.36));
        }
    }
}
