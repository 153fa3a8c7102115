//! Places the labels of messages. A label travels beside its message, and covers no server, card,
//! scissors, message or other label. If something is in its way, it waits or goes ahead a little,
//! and then changes sides. It is never nearer to a message of another kind than to its own. If no
//! side has room, it is left out. The scissors are the symbol on the line between two groups of a
//! partition.

use super::geometry::{Point, Rect, cross_product};
use super::motion::{MarkKind, endpoints};
use super::obstacles::Obstacle;
use super::text_width::tight_width;
use super::{ClusterDiagram, Motion, Placement};

/// The sides of a message on which its label can be, as the signs of its offset.
const SIDES: [(f64, f64); 8] = [
    (0.0, 1.0),
    (0.0, -1.0),
    (1.0, 1.0),
    (-1.0, 1.0),
    (1.0, -1.0),
    (-1.0, -1.0),
    (1.0, 0.0),
    (-1.0, 0.0),
];

/// The distance between the stops on a path at which a label can wait, and the stops that it tries,
/// counted from the one nearest to its message.
const STOP_SPACING: f64 = 6.0;
const STOPS: [f64; 8] = [1.0, -1.0, 2.0, -2.0, 3.0, -3.0, 4.0, -4.0];

/// The number of equal parts of a path at whose ends a side is judged.
const PARTS: u32 = 6;

/// The gap between a label and a caption beside it, so that they do not read as one phrase.
const CAPTION_GAP: f64 = 12.0;

/// Returns each label that has room, with its bounding box.
pub(crate) fn place<'a>(
    diagram: &ClusterDiagram,
    placements: &[Placement],
    motion: &'a Motion,
) -> Vec<(&'a str, Rect)> {
    if motion.labels.is_empty() {
        return Vec::new();
    }
    let (sizes, room) = (&diagram.layout.sizes, Room::of(diagram));

    // Heartbeats are tiny and frequent. While time runs, they pass under a label, which would
    // otherwise jump aside for each.
    let mut taken: Vec<Rect> = Vec::new();
    let mut messages: Vec<(MarkKind, Rect)> = Vec::new();
    for mark in &motion.marks {
        if (motion.is_still || !mark.kind.is_heartbeat())
            && let Some((from, to)) = endpoints(mark, diagram, placements)
        {
            let bounds = mark.bounds(from.towards(to, mark.part), sizes);
            taken.push(bounds);
            messages.push((mark.kind, bounds));
        }
    }

    // Each label that is placed takes room from the later ones.
    let mut placed = Vec::new();
    for (message, text) in &motion.labels {
        if let Some(mark) = motion.marks.iter().find(|mark| mark.message == *message)
            && !diagram.dims(mark)
            && let Some((from, to)) = endpoints(mark, diagram, placements)
        {
            let label = Label {
                from,
                to,
                message: mark.bounds(Point::default(), sizes),
                width: tight_width(text, sizes.caption),
                height: 1.25 * sizes.caption,
            };
            let own = mark.bounds(from.towards(to, mark.part), sizes);
            taken.push(own);
            let is_free = |bounds: &Rect| {
                let misleads = |(kind, other): &(MarkKind, Rect)| {
                    !kind.looks_like(mark.kind) && gap(bounds, other) < gap(bounds, &own)
                };
                !taken.iter().any(|other| bounds.is_near(other, 0.0))
                    && !messages.iter().any(misleads)
            };
            if let Some(bounds) = label.place(mark.part, &room, &is_free) {
                taken.push(bounds);
                placed.push((text.as_str(), bounds));
            }
        }
    }
    placed
}

/// Returns the distance from a label to the edge of a message, which is taken to be round.
fn gap(label: &Rect, message: &Rect) -> f64 {
    label.distance(message.middle()) - message.width / 2.0
}

impl MarkKind {
    fn is_heartbeat(self) -> bool {
        matches!(self, Self::Heartbeat | Self::HeartbeatReply)
    }

    /// Whether two messages are drawn alike, so that one label serves both.
    pub(crate) fn looks_like(self, other: Self) -> bool {
        self == other || (self.is_heartbeat() && other.is_heartbeat())
    }
}

/// The pane, and everything in it that does not move.
struct Room {
    pane: Rect,
    obstacles: Vec<Obstacle>,
}

impl Room {
    fn of(diagram: &ClusterDiagram) -> Self {
        let layout = &diagram.layout;
        let mut obstacles = diagram.obstacles(&|_| true);
        for (mark, spot) in diagram.servers.iter().zip(&layout.servers) {
            let caption = mark.caption.as_ref().map(|caption| caption.bounds(*spot, &layout.sizes));
            obstacles.extend(caption.map(|at| Obstacle::Rectangle(at.grown(CAPTION_GAP, 0.0))));
        }
        let cards = layout.cards.places.iter().flatten().chain(&layout.cards.form);
        let buttons = diagram.link_buttons.iter().map(|button| &button.place);
        obstacles.extend(cards.chain(buttons).copied().map(Obstacle::Rectangle));
        let placements = diagram.placements();
        let of_clients = diagram.client_links.iter();
        let of_clients = of_clients.filter_map(|link| diagram.client_scissors(link, &placements));
        for (at, _) in of_clients.chain(diagram.scissors()) {
            obstacles.push(Obstacle::Circle(at, layout.sizes.scissors_radius()));
        }
        let (width, height) = (layout.needs.pane.width, layout.needs.pane.height);
        Self { pane: Rect::new(0.0, 0.0, f64::from(width), f64::from(height)), obstacles }
    }

    fn is_free(&self, bounds: &Rect) -> bool {
        bounds.is_within(&self.pane)
            && !self.obstacles.iter().any(|obstacle| obstacle.touches(bounds))
    }
}

/// A label's size, and the path of its message.
struct Label {
    from: Point,
    to: Point,
    /// The message's bounding box, relative to its position.
    message: Rect,
    width: f64,
    height: f64,
}

impl Label {
    /// Returns a free place beside a message that has travelled `part` of its path.
    fn place(&self, part: f64, room: &Room, is_free: &dyn Fn(&Rect) -> bool) -> Option<Rect> {
        // The order of the sides is the same for the whole flight, so the label seldom changes sides.
        let mut sides = SIDES.map(|side| (self.drawbacks(side, room), side));
        sides.sort_by_key(|(drawbacks, _)| *drawbacks);

        // The stops are fixed points of the path, so a label that waits at one stands still.
        let spacing = STOP_SPACING / self.from.distance(self.to).max(1.0);
        let stops = STOPS.map(|stop| ((part / spacing).round() + stop) * spacing);
        let is_free = |bounds: &Rect| room.is_free(bounds) && is_free(bounds);
        sides.into_iter().find_map(|(_, side)| {
            [part].into_iter().chain(stops).map(|part| self.bounds(side, part)).find(is_free)
        })
    }

    /// Returns whether the label would lie on its own path on this side, and at how many points of
    /// that path it would have no room.
    fn drawbacks(&self, side: (f64, f64), room: &Room) -> (bool, usize) {
        let corners = self.bounds(side, 0.0).corners();
        let is_left = corners.map(|corner| cross_product(self.from, self.to, corner) < 0.0);
        let parts = (0..=PARTS).map(|step| f64::from(step) / f64::from(PARTS));
        let blocked = parts.filter(|part| !room.is_free(&self.bounds(side, *part)));
        (is_left.contains(&true) && is_left.contains(&false), blocked.count())
    }

    /// Returns the label's box on one side of the place where its message is at `part` of the path.
    fn bounds(&self, (across, down): (f64, f64), part: f64) -> Rect {
        // The corners of a message's box are empty, so a label can come closer there.
        let gap = if across == 0.0 || down == 0.0 { 3.0 } else { 1.0 };
        let (at, centre) = (self.from.towards(self.to, part), self.message.middle());
        let x = at.x + centre.x + across * (gap + (self.message.width + self.width) / 2.0);
        let y = at.y + centre.y + down * (gap + (self.message.height + self.height) / 2.0);
        Rect::around(Point::new(x, y), self.width, self.height)
    }
}
