//! Renders the static part of the diagram as SVG markup, in pixels. The diagram's stylesheet
//! supplies the colours.
//!
//! Servers and clients are drawn relative to their own origin, so their markup stays the same when
//! they move.
//!
//! A *moat* is the gap around an island that lies on another.

use super::geometry::{Point, Rect};
use super::islands::outline;
use super::layout::{Spot, disk};
use super::motion::{ASIDE, Dial};
use super::sizes::{CANDIDATE, DISC, DISK_PADDING, LEADER};
use super::split::{MOAT, Segment, Split};
use super::{
    BlockMark, BlockState, Caption, ClusterDiagram, LinkState, Placement, ServerMark, Sizes, Tone,
};
use crate::model::queries::Condition;
use crate::text::decimal::{hundredths, tenths};
use crate::text::markup::escaped;
use crate::widgets::entry::{index_text, term_text, term_tint};
use std::fmt::Write as _;

/// Returns the corners of a pointy-top hexagon.
fn hexagon(radius: f64) -> String {
    let (x, y) = (tenths(radius * 0.866), tenths(radius / 2.0));
    let radius = tenths(radius);
    format!("0,-{radius} {x},-{y} {x},{y} 0,{radius} -{x},{y} -{x},-{y}")
}

/// Returns SVG path data through the points.
fn path(places: &[Point]) -> String {
    let mut text = String::new();
    for (position, at) in places.iter().enumerate() {
        put!(text, "{}{} {}", if position == 0 { 'M' } else { 'L' }, tenths(at.x), tenths(at.y));
    }
    text
}

fn line(class: &str, from: Point, to: Point) -> String {
    format!("<path class=\"{class}\" d=\"{}\"/>", path(&[from, to]))
}

/// Draws the background layer: islands, links, votes and the cut between two groups.
pub(crate) fn background(diagram: &ClusterDiagram, placements: &[Placement]) -> String {
    let (sizes, layout) = (&diagram.layout.sizes, &diagram.layout);
    let mut text = String::new();

    // The largest island's stroke rounds its corners. Each other island's stroke is its moat.
    let (islands, split) = (diagram.islands(), diagram.split());
    let mut backdrop = |class: &str, island: &[usize], stroke: f64, outline: &[Point]| {
        let tint = if diagram.is_tinted(island[0]) { " tinted" } else { "" };
        let (stroke, outline) = (tenths(stroke), path(outline));
        put!(text, "<path class=\"{class}{tint}\" stroke-width=\"{stroke}\" d=\"{outline}Z\"/>");
    };
    if let Some((largest, smaller)) = islands.split_first() {
        backdrop("backdrop", largest, 2.0 * sizes.backdrop_padding(), &outline(largest, layout));
        for (island, outline) in smaller.iter().zip(split.iter().flat_map(|split| &split.outlines))
        {
            backdrop("backdrop moat", island, MOAT, outline);
        }
    }

    // The lines between servers lie on the islands, and the cut lies on top.
    for (one, other) in diagram.wires() {
        let is_dimmed = diagram.servers[one].is_dimmed || diagram.servers[other].is_dimmed;
        let class = if is_dimmed { "wire faint" } else { "wire" };
        text += &line(class, placements[one].spot.at, placements[other].spot.at);
    }
    for (voter, candidate) in &diagram.votes {
        text += &line("tie", placements[*voter].spot.at, placements[*candidate].spot.at);
    }
    let rim = sizes.radius * CANDIDATE;
    for mark in &diagram.links {
        let ends = [placements[mark.ends.0].spot.at, placements[mark.ends.1].spot.at];
        text += &link(ends, [rim; 2], mark.directions, mark.is_selected);
    }
    for mark in &diagram.client_links {
        let Some([card, server]) = diagram.client_link_ends(mark, placements) else { continue };
        text += &link([card, server], [3.0, rim], mark.directions, false);
        text.extend(
            diagram.client_scissors(mark, placements).map(|segment| scissors(segment, sizes)),
        );
    }
    text.extend(split.filter(|_| diagram.has_cut()).map(|split| cut(&split, sizes)));
    text
}

/// Draws a faulty or selected link. A selected link shows both directions; otherwise each fault is
/// drawn on the receiver's half. An arrow stops short of each end by that end's `rims`.
fn link(ends: [Point; 2], rims: [f64; 2], directions: [LinkState; 2], is_selected: bool) -> String {
    let length = ends[0].distance(ends[1]).max(1.0);
    let mut text = String::new();
    for (position, direction) in directions.into_iter().enumerate() {
        let (from, to) = (ends[position], ends[1 - position]);

        // (x, y) is the unit vector along this direction, and (−y, x) points to its side.
        let (x, y) = ((to.x - from.x) / length, (to.y - from.y) / length);
        let aside = if is_selected { ASIDE } else { 0.0 };
        let at = |part: f64| {
            let at = from.towards(to, part);
            Point::new(at.x - y * aside, at.y + x * aside)
        };
        let class = match direction {
            LinkState::Cut => "off",
            LinkState::Own => "own",
            LinkState::Open => "",
        };
        let begin = at(if is_selected { rims[position] / length } else { 0.5 });
        let end = at(1.0 - rims[1 - position] / length);
        if is_selected || direction == LinkState::Cut {
            let head = |side: f64| {
                Point::new(end.x - 12.0 * x + 6.0 * side * y, end.y - 12.0 * y - 6.0 * side * x)
            };
            text += &line(&format!("link-line {class}"), begin, end);
            let head = path(&[head(1.0), end, head(-1.0)]);
            put!(text, "<path class=\"link-arrow {class}\" d=\"{head}\"/>");
        } else {
            text += &line(&format!("wire {class}"), at(0.5), to);
        }
    }
    text
}

/// Draws the cut between two groups, with its scissors.
fn cut(split: &Split, sizes: &Sizes) -> String {
    // Segments that join are drawn as one line, so that its dashes are even.
    let mut lines = String::new();
    for joined in split.cut.chunk_by(|one, next| one.1 == next.0) {
        let ends = joined.iter().map(|(_, to)| *to);
        lines += &path(&[joined[0].0].into_iter().chain(ends).collect::<Vec<_>>());
    }
    let scissors = split.scissors.map(|segment| scissors(segment, sizes)).unwrap_or_default();
    format!("<path class=\"gap cut-line\" d=\"{lines}\"/>{scissors}")
}

/// Draws scissors at the start of a segment, pointing along it.
fn scissors((at, to): Segment, sizes: &Sizes) -> String {
    let long = at.distance(to).max(1.0);
    let (cosine, sine) = ((to.x - at.x) / long, (to.y - at.y) / long);
    let size = sizes.scissors_scale();
    let (x, y) = (hundredths(size * cosine), hundredths(size * sine));
    let back = hundredths(-size * sine);
    format!(
        "<circle class=\"cut-mark\" cx=\"{cx}\" cy=\"{cy}\" r=\"{}\"/>\
         <g class=\"snip-sign\" transform=\"matrix({x} {y} {back} {x} {cx} {cy}) translate(-9.5 -9)\">\
         <circle cx=\"4.3\" cy=\"4.6\" r=\"2.5\"/><circle cx=\"4.3\" cy=\"13.4\" r=\"2.5\"/>\
         <path d=\"M6.4 6.1 17 13.2M6.4 11.9 17 4.8\"/></g>",
        tenths(17.0 * size),
        cx = tenths(at.x),
        cy = tenths(at.y),
    )
}

/// Draws a server's caption, in the colour of its tone.
fn words(caption: &Caption, y: f64, sizes: &Sizes) -> String {
    let tone = match caption.tone {
        Tone::Plain => "",
        Tone::Open => " no",
        Tone::Goal => " yours",
        Tone::Broken => " bad",
    };
    text(&format!("role{tone}"), caption.aside, y, sizes.caption, &caption.words)
}

pub(super) fn text(class: &str, x: f64, y: f64, size: f64, words: &str) -> String {
    let (x, y, size, words) = (tenths(x), tenths(y), tenths(size), escaped(words));
    format!(
        "<text aria-hidden=\"true\" class=\"{class}\" x=\"{x}\" y=\"{y}\" font-size=\"{size}\">{words}</text>"
    )
}

/// Returns the CSS classes of a server's element.
pub(crate) fn server_class(mark: &ServerMark) -> String {
    let role = match mark.condition {
        Condition::Leader => "leader",
        Condition::Unknown => "unknown",
        condition if !condition.is_up() => "down",
        _ => "follower",
    };
    let on = if mark.is_selected { " on" } else { "" };
    let faint = faint(mark.is_dimmed && !mark.is_selected);
    format!("server {} {role}{on}{faint}", term_tint(mark.term))
}

/// Returns the CSS classes of the server at a position, with those that depend on the diagram.
pub(super) fn server_class_in(diagram: &ClusterDiagram, position: usize) -> String {
    let island = if diagram.is_tinted(position) { " on-tint" } else { "" };
    let fixed = if diagram.page.forbids_drag { " is-fixed" } else { "" };
    server_class(&diagram.servers[position]) + island + fixed
}

pub(super) fn faint(is_dimmed: bool) -> &'static str {
    if is_dimmed { " faint" } else { "" }
}

/// Returns the offset from a server's centre to the line below its name.
pub(crate) fn second_line(sizes: &Sizes) -> f64 {
    if sizes.radius < 28.0 { sizes.term * 1.02 } else { sizes.term * 1.25 }
}

/// Draws a server around the origin. With `up`, its disk is above it.
pub fn server(mark: &ServerMark, up: bool, dial: Dial, sizes: &Sizes) -> String {
    let radius = sizes.radius;
    let mut svg = String::new();
    let hexagon_of = |class: &str, part: f64, thick: f64, more: &str| {
        let (corners, thick) = (hexagon(radius * part), tenths(radius * thick));
        format!("<polygon class=\"{class}\" stroke-width=\"{thick}\" points=\"{corners}\"{more}/>")
    };
    let length = " pathLength=\"100\"";
    let (dashes, offset) = dial.dashes(mark.condition == Condition::Leader);
    let dial = format!("{length} stroke-dasharray=\"{dashes}\" stroke-dashoffset=\"{offset}\"");
    let circle = |class: &str, part: f64, thick: f64, more: &str| {
        let (radius, thick) = (tenths(radius * part), tenths(radius * thick));
        format!("<circle class=\"{class}\" r=\"{radius}\" stroke-width=\"{thick}\"{more}/>")
    };

    // The shape shows the role. Its ring is the dial, for the election timeout or for mining. A
    // server that a challenge (a puzzle for the user) wants as leader has an extra hexagon around
    // it.
    if let Some(reached) = mark.goal {
        let part = if mark.condition == Condition::Leader { 1.48 } else { CANDIDATE };
        svg += &hexagon_of(if reached { "goal won" } else { "goal" }, part, 0.08, "");
    }
    if mark.condition == Condition::Leader {
        svg += &hexagon_of("hex-ring", LEADER, 0.1, &dial);
        svg += &hexagon_of("hex", 0.98, 0.12, "");
        svg += &hexagon_of("focus-ring", 1.38, 0.06, "");
    } else {
        svg += &circle("disc", 1.0, 0.05, "");
        svg += &circle("ring", DISC, 0.13, "");
        svg += &circle("arc", DISC, 0.13, &format!("{dial} transform=\"rotate(-90)\""));
        let is_wide = mark.won.is_some() || mark.goal.is_some();
        svg += &circle("focus-ring", if is_wide { 1.4 } else { 1.18 }, 0.06, "");
    }

    // A candidate's outline fills in as its votes arrive.
    if let Some(won) = mark.won {
        let got = format!("{length} stroke-dasharray=\"{} 200\"", tenths(100.0 * won));
        svg += &hexagon_of("candidate-ring", CANDIDATE, 0.06, "");
        svg += &hexagon_of("candidate-ring got", CANDIDATE, 0.13, &got);
    }

    // The name goes inside the shape, and moves up to make room for a note.
    let (name, term) = (sizes.name, sizes.term);
    let y = if mark.note.is_some() { second_line(sizes) - 1.15 * term } else { 0.36 * name };
    svg += &text("name", 0.0, y, name, &mark.label);
    if let Some(note) = &mark.note {
        svg += &text("term", 0.0, second_line(sizes), term, note);
    }

    // The disk, the caption and the badge go around the shape.
    let spot = Spot { at: Point::default(), up };
    svg += &disk_with_blocks(&mark.blocks, &disk(spot, sizes), sizes);
    if let Some(caption) = &mark.caption {
        let bounds = caption.bounds(spot, sizes);
        svg += &words(caption, bounds.y + sizes.caption, sizes);
        // Assistive tools press the middle of an element. An unpainted mirror image of a shifted
        // caption keeps that on the shape.
        if caption.aside != 0.0 {
            let (x, width) = (tenths(-bounds.right()), tenths(bounds.width));
            put!(svg, "<rect x=\"{x}\" width=\"{width}\" height=\"1\" fill=\"none\"/>");
        }
    }
    if mark.differs {
        let y = if up { -0.86 } else { 0.86 };
        svg += &difference_badge(Point::new(radius * 0.86, radius * y));
    }
    svg
}

/// Draws a disk with its blocks, from the left. Its name is written where there is room.
fn disk_with_blocks(blocks: &[BlockMark], at: &Rect, sizes: &Sizes) -> String {
    if at.width == 0.0 {
        return String::new();
    }
    let [x, y, width, height] = [at.x, at.y, at.width, at.height].map(tenths);
    let mut svg = format!(
        "<rect class=\"tray\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" rx=\"6\"/>"
    );
    for (slot, mark) in blocks.iter().enumerate() {
        let place = block_box(at, slot, sizes);
        svg += &block(mark, place.x, place.y, sizes);
    }
    let Rect { x: left, y: top, .. } = block_box(at, blocks.len(), sizes);
    if at.right() - left > 3.0 * sizes.number {
        let baseline = top + sizes.block.1 / 2.0 + 0.36 * sizes.number;
        svg += &text("tray-name", at.right() - 7.0, baseline, sizes.number, "disk");
    }
    svg
}

/// Returns the box of a disk's slot, counted from the left.
pub(super) fn block_box(disk: &Rect, slot: usize, sizes: &Sizes) -> Rect {
    let (width, height) = sizes.block;
    let left = disk.x + DISK_PADDING + slot as f64 * (width + sizes.gap);
    Rect::new(left, disk.bottom() - DISK_PADDING - height, width, height)
}

/// Draws one block of a disk, with its index inside, or with its term inside and its index above.
fn block(mark: &BlockMark, x: f64, y: f64, sizes: &Sizes) -> String {
    let (width, height) = sizes.block;
    let state = match mark.state {
        BlockState::Committed => "",
        BlockState::Compacted => " kept",
        BlockState::Open => " p",
        BlockState::Missing => " e",
        BlockState::Tampered => " tampered",
    };

    // Only a block that the server has can be pressed, to tamper with it.
    let stored = match mark.state {
        BlockState::Missing => String::new(),
        _ => format!(" data-block=\"{}\"", mark.height),
    };
    let selected = if mark.is_selected { " sel" } else { "" };
    let broken = if mark.is_broken { " x" } else { "" };
    let [left, top, wide, high, corner] = [x, y, width, height, height * 0.2].map(tenths);
    let mut svg = format!(
        "<g class=\"{}\"{stored}><rect class=\"blk{state}{selected}{broken}\" x=\"{left}\" \
         y=\"{top}\" width=\"{wide}\" height=\"{high}\" rx=\"{corner}\"/>",
        term_tint(mark.term),
    );

    // A block that is missing, or replaced by a snapshot, has no term of its own to show.
    let (middle, size) = (x + width / 2.0, sizes.number);
    let inside = y + height / 2.0 + size * 0.36;
    if sizes.shows_terms {
        svg += &index_text(mark.height, middle, y - 0.3 * size, size, mark.is_selected);
        if matches!(mark.state, BlockState::Committed | BlockState::Open | BlockState::Tampered) {
            svg += &term_text(mark.term, middle, inside, size);
        }
    } else if mark.state != BlockState::Missing {
        svg += &text("blk-n", middle, inside, size, &mark.height.to_string());
    }
    svg + "</g>"
}

/// Draws the "≠" badge that marks a difference from the compared branch.
pub(super) fn difference_badge(at: Point) -> String {
    group("unlike", at, "<circle r=\"11\"/><path d=\"M-4.5-2.2h9m-9 4.4h9M2.6-5.5l-5.2 11\"/>")
}

/// Puts markup that was drawn around the origin at a point.
pub(super) fn group(class: &str, at: Point, inside: &str) -> String {
    let (x, y) = (tenths(at.x), tenths(at.y));
    format!("<g class=\"{class}\" transform=\"translate({x} {y})\">{inside}</g>")
}
