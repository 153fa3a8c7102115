//! Draws the log viewer's cluster diagram, reusing the bank's shapes. Unknown state is hatched.
//!
//! If there is space, servers are arranged in rows of two, each with a [`Card`] on its outer side.
//! Large clusters and phones get the bank's ring layout with short captions.

use super::LoadedLog;
use super::cards::Card;
use raftbank_bank::base::ServerId;
use raftbank_logs::{Moment, Position};
use raftbank_ui::features::diagram::{ClusterDiagram, LinkMark, LinkState, Motion, figure};
use raftbank_ui::model::queries::Condition;
use raftbank_ui::model::selection::{DiagramState, Emphasis, Pane};
use raftbank_ui::text::decimal::tenths;
use raftbank_ui::text::markup::escaped;
use raftbank_ui::widgets::entry::{index_text, term_text, term_tint};
use raftbank_ui::widgets::geometry::Point;
use raftbank_view::LogView;
use std::f64::consts::PI;

/// Minimum pane width and row height for showing cards, in pixels.
const WIDTH_MIN: f64 = 600.0;
const ROW_MIN: f64 = 52.0;

/// Heights in pixels of a card's text line and of its last log entry.
const LINE: f64 = 18.0;
const ENTRY: f64 = 38.0;

/// The margin of the pane, and the least room above and below a card together, in pixels.
const EDGE: f64 = 12.0;
const CARD_MARGIN: f64 = 6.0;

/// Limits in pixels: of a row's height, a circle's radius, and a font's size.
const ROW_MAX: f64 = 210.0;
const RADIUS_MAX: f64 = 40.0;
const FONT_MIN: f64 = 12.0;

/// The most that a server stands off the middle, and the width that it leaves for its card, in
/// pixels.
const SPREAD_MAX: f64 = 190.0;
const CARD_ROOM: f64 = 330.0;

// Lengths in radii of a server's circle.
const ROW_RADII: f64 = 2.9;
const NAME_FONT_RADII: f64 = 0.5;
const NOTE_FONT_RADII: f64 = 0.32;
/// The most that a label's font size, times its number of letters, may be.
const LABEL_RADII: f64 = 2.6;
/// The width of the widest note that fits into a circle.
const NOTE_RADII: f64 = 1.7;
/// The distances from a server's centre: to its card, to the end of a line, and at least to the
/// middle of the pane.
const CARD_GAP_RADII: f64 = 1.45;
const LINE_GAP_RADII: f64 = 1.2;
const SPREAD_MIN_RADII: f64 = 1.6;

/// The width of a note's letter, as a part of its font size.
const LETTER_WIDTH: f64 = 0.5;

/// The rendered cluster diagram.
pub(crate) struct Cluster {
    pub svg: String,
    /// A description of each server for screen readers.
    pub summaries: Vec<String>,
    pub has_unknowns: bool,
}

impl LoadedLog {
    pub(crate) fn cluster(&self, pane: Pane) -> Cluster {
        let (log, moment) = (self.log(), self.moment());
        let names = self.names();
        let cards: Vec<Card> =
            names.iter().enumerate().map(|(at, name)| Card::of(log, &moment, at, name)).collect();
        let mut diagram = lay_out(&moment, pane);
        let row = arrange(&mut diagram, pane);

        // Shrink the labels' font until the longest one fits into a circle.
        let longest = self.labels.iter().map(|label| label.chars().count()).max().unwrap_or(1);
        let sizes = &mut diagram.layout.sizes;
        sizes.name = sizes.name.min(LABEL_RADII * sizes.radius / longest as f64);

        // The lines of requests are drawn first, so that the servers cover them. The cards go
        // beside the servers.
        let mut svg = requests(&moment, &diagram);
        svg += &figure::inside(&diagram, &Motion::draw(&moment.view.messages, &diagram));
        let has_entries = cards.iter().any(|card| card.log_end.is_some());
        if let Some(row) = row {
            for (card, spot) in cards.iter().zip(&diagram.layout.servers) {
                let gap = CARD_GAP_RADII * diagram.layout.sizes.radius + EDGE;
                svg += &draw_card(card, spot.at, (gap, row), f64::from(pane.width), has_entries);
            }
        }
        let lacks_entry =
            row.is_some() && has_entries && cards.iter().any(|card| card.log_end.is_none());
        let lacks_status = moment.view.servers.iter().any(|server| server.status.is_none());
        let summaries = cards.iter().zip(&self.labels).map(|(card, label)| card.summary(label));
        Cluster { svg, summaries: summaries.collect(), has_unknowns: lacks_entry || lacks_status }
    }
}

/// Lays out the servers without their log entries. The cards and the Logs view show those,
/// because they can mark an entry as unknown.
fn lay_out(moment: &Moment, pane: Pane) -> ClusterDiagram {
    let mut view = moment.view.clone();
    for server in &mut view.servers {
        server.log = LogView::default();
        server.commit = None;
    }
    let state = DiagramState { pane, ..DiagramState::default() };
    let mut diagram = ClusterDiagram::draw(&view, None, &state, &Emphasis::default(), None);
    // A group's background would claim that its servers reach each other, which logs cannot prove.
    diagram.groups.clear();
    for (position, (server, facts)) in view.servers.iter().zip(&moment.facts).enumerate() {
        let mark = &mut diagram.servers[position];
        // A candidate's progress towards a majority is measured by the quorum that its log states.
        if let (Some(won), Some(quorum)) = (&mut mark.won, facts.quorum) {
            *won = (server.votes.len() as f64 / quorum.max(1) as f64).min(1.0);
        }
        mark.note = Some(match server.term {
            _ if mark.condition == Condition::Down => "stopped".to_owned(),
            Some(term) if term.0 > 999 => format!("t{term}"),
            Some(term) => format!("term {term}"),
            None => "term ?".to_owned(),
        });
        let cut = facts.unreachable.iter().chain(&facts.cut).map(|peer| (peer, LinkState::Cut));
        // `LinkState::Own` is a link with its own delay or loss, which is how a degraded one is
        // drawn.
        let faulty = cut.chain(facts.degraded.iter().map(|peer| (peer, LinkState::Own)));
        diagram.links.extend(faulty.map(|(peer, direction)| LinkMark {
            ends: (position, place_of(*peer)),
            directions: [direction, LinkState::Open],
            is_selected: false,
        }));
    }
    diagram
}

fn place_of(id: ServerId) -> usize {
    usize::from(id.number()) - 1
}

/// Arranges the servers clockwise in rows and returns the row height, or `None` if cards do not
/// fit.
fn arrange(diagram: &mut ClusterDiagram, pane: Pane) -> Option<f64> {
    let (width, height) = (f64::from(pane.width), f64::from(pane.height) - 2.0 * EDGE);
    let count = diagram.servers.len();
    let rows = count.div_ceil(2);
    let row = (height / rows as f64).min(ROW_MAX);
    let has_cards = width >= WIDTH_MIN && row >= ROW_MIN;

    // Size the circles for the rows, and drop any note that does not fit into its circle.
    let sizes = &mut diagram.layout.sizes;
    if has_cards {
        sizes.radius = (row / ROW_RADII).min(RADIUS_MAX);
        sizes.name = (sizes.radius * NAME_FONT_RADII).max(FONT_MIN);
        sizes.term = (sizes.radius * NOTE_FONT_RADII).max(FONT_MIN);
        diagram.servers.iter_mut().for_each(|mark| mark.caption = None);
    }
    for mark in &mut diagram.servers {
        mark.note.take_if(|note| {
            note.len() as f64 * sizes.term * LETTER_WIDTH > NOTE_RADII * sizes.radius
        });
    }
    if !has_cards {
        return None;
    }

    // Go down the right side and up the left. A sine bends the two columns into a ring, and an odd
    // number of servers puts the first one at the top centre.
    let spread = (width / 2.0 - CARD_ROOM).clamp(2.0 * sizes.radius, SPREAD_MAX);
    let (top, odd) = (EDGE + (height - row * rows as f64) / 2.0, count % 2);
    for (position, spot) in diagram.layout.servers.iter_mut().enumerate() {
        let (side, level) =
            if position < rows { (1.0, position) } else { (-1.0, count - 1 + odd - position) };
        // `turn` is the server's angle from the top, as a fraction of the circle. Its sine is how
        // far out the server stands.
        let turn = (level as f64 + 0.5 * (1 - odd) as f64) / count as f64;
        let out = (2.0 * PI * turn).sin();
        let x = if out < 0.01 {
            0.0
        } else {
            side * (spread * out).max(SPREAD_MIN_RADII * sizes.radius)
        };
        spot.at = Point::new(width / 2.0 + x, top + (level as f64 + 0.5) * row);
    }
    Some(row)
}

/// Draws a dotted line for each unanswered vote request, and a line up to the arrow of each faulty
/// link.
fn requests(moment: &Moment, diagram: &ClusterDiagram) -> String {
    let (spots, rim) = (&diagram.layout.servers, LINE_GAP_RADII * diagram.layout.sizes.radius);
    let asked = moment.facts.iter().enumerate().flat_map(|(position, facts)| {
        let open = facts.asked.iter().filter(|peer| !facts.unreachable.contains(peer));
        let faulty = facts.unreachable.iter().chain(&facts.cut).chain(&facts.degraded);
        let peers = open.map(|peer| (peer, false)).chain(faulty.map(|peer| (peer, true)));
        peers.map(move |(peer, is_cut)| (spots[position].at, spots[place_of(*peer)].at, is_cut))
    });
    let line = |(from, to, is_cut): (Point, Point, bool)| {
        let part = rim / from.distance(to).max(2.0 * rim);
        let (from, to) =
            (from.towards(to, part), to.towards(from, if is_cut { 0.5 } else { part }));
        format!("M{} {}L{} {}", tenths(from.x), tenths(from.y), tenths(to.x), tenths(to.y))
    };
    format!("<path class=\"asked\" d=\"{}\"/>", asked.map(line).collect::<String>())
}

/// Draws a card at distance `gap` from its server, with as many lines as fit into the row.
fn draw_card(
    card: &Card,
    at: Point,
    (gap, row): (f64, f64),
    width: f64,
    has_entry: bool,
) -> String {
    let is_left = at.x < width / 2.0 - 1.0;
    let x = if is_left { at.x - gap } else { at.x + gap };
    let max_width = if is_left { x } else { width - x } - EDGE;
    let caption = if card.is_open { "caption open" } else { "caption" };

    // Each line has its class, its text and the width of a letter in pixels. The first lines matter
    // most, and the last entry is drawn only if there is room left.
    let lines = [
        (caption, Some(&card.caption), 8.2),
        ("remark", card.remark.as_ref(), 6.4),
        ("full-name", card.name.as_ref(), 7.3),
        ("file-name", card.file.as_ref(), 6.4),
    ];
    let lines = lines.into_iter().filter_map(|(class, text, letter)| Some((class, text?, letter)));
    let lines: Vec<_> = lines.take(((row - CARD_MARGIN) / LINE) as usize).collect();
    let text_height = lines.len() as f64 * LINE;
    let has_entry = has_entry && text_height + ENTRY + CARD_MARGIN <= row;
    let top = at.y - (text_height + if has_entry { ENTRY } else { 0.0 }) / 2.0;

    let class = if is_left { "beside left" } else { "beside" };
    let (x, top) = (tenths(x), tenths(top));
    let mut svg = format!("<g class=\"{class}\" transform=\"translate({x} {top})\">");
    for (position, (class, text, letter)) in lines.into_iter().enumerate() {
        let y = 13 + position * LINE as usize;
        let text = truncate(text, (max_width / letter) as usize);
        svg += &format!("<text class=\"{class}\" y=\"{y}\">{}</text>", escaped(&text));
    }
    if has_entry {
        svg += &last_entry(card.log_end, is_left, text_height);
    }
    svg + "</g>"
}

fn truncate(text: &str, length: usize) -> String {
    if text.chars().count() > length {
        text.chars().take(length.saturating_sub(1)).chain(['…']).collect()
    } else {
        text.to_owned()
    }
}

/// Draws a server's last log entry, aligned to the card's left or right edge.
fn last_entry(end: Option<Position>, is_left: bool, y: f64) -> String {
    const LABEL: f64 = 64.0;

    // The entry's box follows the label, and widens for a term of many digits.
    let digits = end.map_or(0, |end| end.term.checked_ilog10().unwrap_or(0) + 1);
    let width = (f64::from(digits) * 7.5 + 16.0).max(38.0);
    let middle = LABEL + width / 2.0;
    let text_at = |y: u8, text: &str| {
        format!("<text class=\"entry-t\" x=\"{}\" y=\"{y}\">{text}</text>", tenths(middle))
    };
    let entry = |class: &str| {
        let width = tenths(width);
        format!(r#"<rect class="{class}" x="64" y="15" width="{width}" height="22" rx="5"/>"#)
    };
    let index = |index| index_text(index, middle, 11.0, 12.0, false);

    // Term 0 at index 0 is an empty log. Elsewhere it is an unknown term, and the box is hatched.
    let inside = match end {
        Some(Position { index: 0, term: 0 }) => text_at(30, "none"),
        Some(end @ Position { term: 0, .. }) => {
            entry("hatched") + &text_at(30, "t?") + &index(end.index)
        }
        Some(end) => {
            let term = end.term.into();
            let class = format!("last {}", term_tint(term));
            entry(&class) + &term_text(term, middle, 30.0, 12.0) + &index(end.index)
        }
        None => entry("hatched") + &text_at(30, "t?") + &text_at(11, "?"),
    };
    let (x, y) = (tenths(if is_left { -LABEL - width } else { 0.0 }), tenths(y));
    format!("<g transform=\"translate({x} {y})\"><text y=\"30\">last entry</text>{inside}</g>")
}
