//! Places the labels of messages. A label travels beside its message, but only along the stretch of
//! the path where it covers no server and no card.

use super::geometry::{Point, Rect};
use super::motion::{Mark, MarkKind, endpoints};
use super::text_width::tight_width;
use super::{ClusterDiagram, Motion, Placement};

/// The number of equal parts of a path at whose ends a label is tried.
const PARTS: usize = 12;

/// Returns each label that has room, with its bounding box.
pub fn place<'a>(
    diagram: &ClusterDiagram,
    placements: &[Placement],
    motion: &'a Motion,
) -> Vec<(&'a str, Rect)> {
    let path = |mark: &Mark| endpoints(mark, diagram, placements);
    let size = 2.0 * diagram.layout.sizes.message;
    // In a picture that stands still, labels also avoid the blocks in flight. In a moving one they
    // would jump each time that a block passes.
    let blocks = motion
        .marks
        .iter()
        .filter(|mark| motion.is_still && matches!(mark.kind, MarkKind::Block(_)));
    let blocks = blocks.filter_map(|mark| path(mark).map(|(from, to)| from.towards(to, mark.part)));
    let mut taken: Vec<Rect> = blocks.map(|at| Rect::around(at, size, size)).collect();
    let mut placed = Vec::new();
    for (message, text) in &motion.labels {
        let Some(mark) = motion.marks.iter().find(|mark| mark.message == *message) else {
            continue;
        };
        let Some(path) = path(mark).filter(|_| !diagram.dims(mark)) else { continue };
        let mut sides = [1.0, -1.0].map(|side| beside(path, mark.part, side, text, diagram));
        if sides[1].map(|(_, free)| free) > sides[0].map(|(_, free)| free) {
            sides.reverse();
        }
        let mut boxes = sides.into_iter().flatten().map(|(at, _)| at);
        if let Some(at) = boxes.find(|at| !taken.iter().any(|other| at.is_near(other, 0.0))) {
            taken.push(at);
            placed.push((text.as_str(), at));
        }
    }
    placed
}

/// Returns the box of a label on one side of a path, as near to `part` as is free, and the number of
/// free places on that stretch.
fn beside(
    (from, to): (Point, Point),
    part: f64,
    side: f64,
    text: &str,
    diagram: &ClusterDiagram,
) -> Option<(Rect, usize)> {
    let layout = &diagram.layout;
    let (width, height) = (tight_width(text, layout.sizes.caption), 1.25 * layout.sizes.caption);
    let length = from.distance(to).max(1.0);
    // The first side is below the path.
    let side = if to.x < from.x { -side } else { side };
    let normal = Point::new(side * (from.y - to.y) / length, side * (to.x - from.x) / length);
    let away =
        1.4 * layout.sizes.message + (normal.x.abs() * width + normal.y.abs() * height) / 2.0;
    let box_at = |part: f64| {
        let on_path = from.towards(to, part);
        Rect::around(
            Point::new(on_path.x + normal.x * away, on_path.y + normal.y * away),
            width,
            height,
        )
    };
    let is_free = |step: &usize| {
        let at = box_at(*step as f64 / PARTS as f64);
        at.is_within(&layout.cards.area) && !diagram.covers_server(&at)
    };
    let free: Vec<usize> = (0..=PARTS).filter(is_free).collect();
    let stretch =
        free.chunk_by(|one, next| one + 1 == *next).max_by_key(|stretch| stretch.len())?;
    let (first, last) = (*stretch.first()? as f64, *stretch.last()? as f64);
    Some((box_at(part.clamp(first / PARTS as f64, last / PARTS as f64)), stretch.len()))
}
