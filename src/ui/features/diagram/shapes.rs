//! Messages as SVG paths: all that look alike are one path, however many fly.

use super::geometry::Point;
use super::moving::{Dial, Mark, MarkKind, way};
use super::{Moving, Picture, Sizes, Standing};
use crate::trace::MessageId;
use crate::ui::model::queries::term_tint;
use crate::ui::text::decimal::tenths;
use std::fmt::Write as _;

/// How many tints, and colours of trails: those, votes, payments, heartbeats.
const TINTS: usize = 6;
const TRAILS: usize = TINTS + 3;

/// Two trails for each colour, one half as long as the other, then the heads.
const HEADS: usize = 2 * TRAILS;
const LOOKS: usize = HEADS + 2 * TINTS + 7;

/// What flies at one moment.
pub struct Shapes {
    /// One path for each look, the lowest first: all dimmed, then all in full. [`class`] tells what it looks like.
    pub paths: Vec<String>,
    /// The ring around a selected message.
    pub ring: String,
    /// The terms in blocks.
    pub terms: Digits,
    /// The indexes above blocks, and the terms of dimmed ones, which need dark text.
    pub numbers: Digits,
}

/// The text on blocks: one text, each character in its place.
#[derive(Default)]
pub struct Digits {
    pub text: String,
    pub x: String,
    pub y: String,
}

impl Default for Shapes {
    fn default() -> Self {
        let paths = vec![String::new(); 2 * LOOKS];
        Self { paths, ring: String::new(), terms: Digits::default(), numbers: Digits::default() }
    }
}

impl Shapes {
    /// Draws a moment in the place of the one before.
    pub fn draw(
        &mut self,
        picture: &Picture,
        standings: &[Standing],
        moving: &Moving,
        selected: Option<MessageId>,
    ) {
        let digits = [&mut self.terms, &mut self.numbers].into_iter();
        let digits = digits.flat_map(|Digits { text, x, y }| [text, x, y]);
        for text in self.paths.iter_mut().chain([&mut self.ring]).chain(digits) {
            text.clear();
        }
        let sizes = &picture.layout.sizes;
        let is_flying = |id: &MessageId| {
            moving.marks.iter().any(|it| it.message == *id && it.kind != MarkKind::Lost)
        };
        let spotlit = selected.filter(is_flying);
        for mark in &moving.marks {
            let Some((from, to)) = way(mark, picture, standings) else { continue };
            let at = from.towards(to, mark.part);
            let is_dimmed = spotlit.map_or_else(|| picture.dims(mark), |it| it != mark.message);
            let paths = &mut self.paths[if is_dimmed { 0 } else { LOOKS }..];
            trail(paths, mark.kind, from, at, sizes);
            shape(&mut paths[HEADS + head(mark.kind)], mark, at, sizes);
            if let MarkKind::Block(term) = mark.kind {
                let above = Point::new(at.x, at.y - 1.65 * sizes.message);
                self.numbers.add("", mark.number, above, sizes);
                let terms = if is_dimmed { &mut self.numbers } else { &mut self.terms };
                terms.add("t", term, at, sizes);
            }
            if selected == Some(mark.message) && mark.kind != MarkKind::Lost {
                circle(&mut self.ring, at, sizes.message * if mark.number > 0 { 2.5 } else { 1.9 });
            }
        }
    }
}

impl Dial {
    /// The dashes that show how much of a timer is left, and where they begin. A gap goes round a
    /// leader that looks for a block, a quarter of a turn for every thousand attempts.
    pub fn dashes(self, is_leader: bool) -> (String, String) {
        let (dashes, offset) = match self {
            Self::Timer(left) => (format!("{} 100", tenths(100.0 * left)), 0),
            Self::Mining(attempts) => ("88 12".to_owned(), attempts % 4000 / 40),
            Self::Still if is_leader => ("none".to_owned(), 0),
            Self::Still => ("0 100".to_owned(), 0),
        };
        (dashes, format!("-{offset}"))
    }
}

/// The colour of a kind's trail, by its place.
fn colour(kind: MarkKind) -> usize {
    match kind {
        MarkKind::Block(term) | MarkKind::Stored(term) => (term % TINTS as u64) as usize,
        MarkKind::VoteRequest | MarkKind::Vote => TINTS,
        MarkKind::Payment | MarkKind::PaymentReply => TINTS + 1,
        _ => TINTS + 2,
    }
}

/// The place of a kind's head among the heads.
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
        MarkKind::Lost => 6 + 2 * TINTS,
    }
}

/// The class of a look, by its place.
pub fn class(place: usize) -> String {
    look(place % LOOKS) + if place < LOOKS { " faint" } else { "" }
}

fn look(place: usize) -> String {
    let tint = |shape: &str, term: usize| format!("{shape} {}", term_tint(term as u64));
    if place < HEADS {
        return match place % TRAILS {
            TINTS => "trail open".to_owned(),
            7 => "trail money".to_owned(),
            8 => "trail".to_owned(),
            term => tint("trail t", term),
        };
    }
    let plain = match place - HEADS {
        0 => "m-beat",
        1 => "m-beat rep",
        place @ 2..8 => return tint("m-rep", place - 2),
        8 => "m-vote rep",
        9 => "m-pay rep",
        10 => "m-pay",
        11 => "m-vote",
        place @ 12..18 => return tint("m-blk", place - 12),
        _ => "lost",
    };
    plain.to_owned()
}

/// Adds to a path. Writing to a text never fails.
macro_rules! put {
    ($text:expr, $($what:tt)*) => { let _ = write!($text, $($what)*); };
}

/// The way that a message has come: a stroke that grows thin, twice, so that it fades.
fn trail(paths: &mut [String], kind: MarkKind, from: Point, at: Point, sizes: &Sizes) {
    let come = from.distance(at);
    if come < 2.0 || kind == MarkKind::Lost {
        return;
    }
    let wide =
        if matches!(kind, MarkKind::Heartbeat | MarkKind::HeartbeatReply) { 1.0 } else { 1.7 };
    let (x, y) = ((at.y - from.y) / come * wide, (from.x - at.x) / come * wide);
    for (place, long) in [2.6, 1.4].into_iter().enumerate() {
        let end = at.towards(from, (long * sizes.radius / come).min(1.0));
        let path = &mut paths[colour(kind) + place * TRAILS];
        put!(path, "M{} {}", tenths(end.x), tenths(end.y));
        put!(path, "L{} {}", tenths(at.x + x), tenths(at.y + y));
        put!(path, "L{} {}z", tenths(at.x - x), tenths(at.y - y));
    }
}

/// Half the width of a block with this term in it.
fn half(term: u64, sizes: &Sizes) -> f64 {
    let digits = term.checked_ilog10().unwrap_or(0) + 2;
    sizes.message.max(f64::from(digits) * sizes.message * 0.34 + 3.0)
}

fn shape(path: &mut String, mark: &Mark, at: Point, sizes: &Sizes) {
    let m = sizes.message;
    match mark.kind {
        MarkKind::Block(term) => square(path, at, half(term, sizes), m, m * 0.4),
        MarkKind::Stored(_) => square(path, at, m * 0.7, m * 0.7, m * 0.3),
        MarkKind::VoteRequest | MarkKind::Vote => {
            put!(
                path,
                "M{} {}l{m1} {h}h-{w}z",
                tenths(at.x),
                tenths(at.y - m),
                m1 = tenths(m),
                h = tenths(1.75 * m),
                w = tenths(2.0 * m)
            );
        }
        MarkKind::Payment | MarkKind::PaymentReply => {
            let r = tenths(if mark.kind == MarkKind::Payment { 1.35 * m } else { m });
            let top = at.y - if mark.kind == MarkKind::Payment { 1.35 * m } else { m };
            put!(path, "M{} {}l{r} {r}l-{r} {r}l-{r}-{r}z", tenths(at.x), tenths(top));
        }
        MarkKind::Heartbeat | MarkKind::HeartbeatReply => circle(path, at, 0.36 * m),
        MarkKind::Lost => {
            let (x, y) = (tenths(at.x - 0.5 * m), tenths(at.y - 0.5 * m));
            put!(path, "M{x} {y}l{m} {m}m0-{m}l-{m} {m}", m = tenths(m));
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
    // In whole tenths: half a circle that is wider than two radii would be drawn as an oval.
    let radius = (10.0 * radius).round() / 10.0;
    let (r, d) = (tenths(radius), tenths(2.0 * radius));
    put!(
        path,
        "M{} {}a{r} {r} 0 1 0 {d} 0a{r} {r} 0 1 0-{d} 0z",
        tenths(at.x - radius),
        tenths(at.y)
    );
}

impl Digits {
    fn add(&mut self, prefix: &str, number: u64, at: Point, sizes: &Sizes) {
        let begin = self.text.len();
        put!(self.text, "{prefix}{number}");
        let count = (self.text.len() - begin) as f64;
        let wide = sizes.message * 0.66;
        for digit in 0..self.text.len() - begin {
            put!(self.x, "{} ", tenths(at.x + (digit as f64 - (count - 1.0) / 2.0) * wide));
            put!(self.y, "{} ", tenths(at.y + sizes.message * 0.4));
        }
    }
}
