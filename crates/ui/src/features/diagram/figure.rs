//! Renders the whole diagram as one SVG string, optionally with a legend and a caption below it.
//!
//! The markup relies on the page's stylesheet for colours. Code that saves it as a file must inline
//! them.

use super::motion::MarkKind;
use super::shapes::{Digits, Shapes, class};
use super::symbols::{Sign, signs};
use super::text_width::width;
use super::{ClusterDiagram, Emphasis, Motion, draw};
use crate::features::diagram::client_card;
use crate::model::selection::{DiagramState, Pane};
use crate::model::standing::most_advanced;
use crate::text::decimal::tenths;
use crate::text::markup::escaped;
use crate::widgets::entry::term_tint;
use raftbank_sim::sim::Simulation;
use std::fmt::Write as _;

/// The legend's font size, line height, and gap between entries.
const LEGEND_FONT: f64 = 13.0;
const LEGEND_LINE: f64 = 24.0;
const LEGEND_GAP: f64 = 24.0;

/// The caption's font size and line height.
const CAPTION: f64 = 17.0;
const CAPTION_LINE: f64 = 24.0;

/// Margin between text and the figure's edges.
const EDGE: f64 = 24.0;

/// Options for rendering a figure.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Figure {
    /// The figure's size and the selection.
    pub state: DiagramState,
    /// The servers and clients to highlight.
    pub emphasis: Emphasis,
    /// Whether a legend is drawn.
    pub has_key: bool,
    /// No caption is drawn if this is empty.
    pub caption: String,
}

impl Figure {
    /// Renders the simulation's current moment.
    pub(crate) fn svg(&self, simulation: &Simulation) -> String {
        let (width_px, height_px) = (self.state.pane.width, self.state.pane.height);
        let (middle, room) = (f64::from(width_px) / 2.0, f64::from(width_px) - 2.0 * EDGE);

        // The legend lists what the diagram shows, and takes room from it. So the diagram is built
        // once to find the symbols, and again to fit the room that is left.
        let words = self.caption.split_whitespace().map(|word| (word, width(word, CAPTION)));
        let caption = lines(words, width(" ", CAPTION), room);
        let (mut diagram, mut motion) = self.diagram(simulation, 0.0);
        let signs =
            if self.has_key { signs(simulation.world(), &diagram, &motion) } else { Vec::new() };
        let key = lines(signs.iter().map(|sign| (*sign, sign_width(*sign))), LEGEND_GAP, room);
        let below = key.len() as f64 * LEGEND_LINE + caption.len() as f64 * CAPTION_LINE;
        if below > 0.0 {
            (diagram, motion) = self.diagram(simulation, below + EDGE / 2.0);
        }
        let mut svg = format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width_px} {height_px}\">{}",
            inside(&diagram, &motion)
        );

        // The legend's lines come first below the diagram, and then the caption's.
        let mut y = f64::from(height_px) - below - EDGE / 2.0 + LEGEND_LINE / 2.0;
        let tint =
            term_tint(most_advanced(simulation.world()).map_or(1, |server| server.raft().term().0));
        for line in &key {
            put!(svg, "<g class=\"legend-list {tint}\">{}</g>", legend_line(line, middle, y));
            y += LEGEND_LINE;
        }
        for line in &caption {
            let line: Vec<&str> = line.iter().map(|(word, _)| *word).collect();
            put!(
                svg,
                "<text class=\"role\" x=\"{}\" y=\"{}\" font-size=\"{CAPTION}\">{}</text>",
                tenths(middle),
                tenths(y + 0.35 * CAPTION),
                escaped(&line.join(" "))
            );
            y += CAPTION_LINE;
        }
        svg + "</svg>"
    }

    /// Builds the diagram and its messages, leaving `below` pixels free at the bottom. Crosses for
    /// lost messages are omitted, because they only make sense in an animation.
    fn diagram(&self, simulation: &Simulation, below: f64) -> (ClusterDiagram, Motion) {
        let pane = self.state.pane;
        let pane = Pane { height: pane.height.saturating_sub(below as u32), ..pane };
        let diagram_state = DiagramState { pane, ..self.state };
        let diagram = ClusterDiagram::of(simulation, &diagram_state, &self.emphasis, None);
        let mut motion = Motion::of(simulation, &diagram);
        motion.marks.retain(|mark| mark.kind != MarkKind::Lost);
        (diagram, motion)
    }
}

/// Renders all layers, in the same order as on the page.
pub fn inside(diagram: &ClusterDiagram, motion: &Motion) -> String {
    let (placements, sizes) = (diagram.placements(), &diagram.layout.sizes);
    let mut shapes = Shapes::default();
    shapes.draw(diagram, &placements, motion, None);
    let mut svg = draw::background(diagram, &placements);
    for (position, path) in shapes.paths.iter().enumerate().filter(|(_, path)| !path.is_empty()) {
        put!(svg, "<path class=\"{}\" d=\"{path}\"/>", class(position));
    }
    let size = tenths(sizes.message_font());
    let numbers = [("m-blk-n", &shapes.terms), ("m-blk-n above", &shapes.numbers)];
    for (class, Digits { text, x, y }) in numbers {
        if !text.is_empty() {
            let attributes = format!("class=\"{class}\" x=\"{x}\" y=\"{y}\" font-size=\"{size}\"");
            put!(svg, "<text {attributes}>{text}</text>");
        }
    }
    svg += &shapes.labels;
    for (position, (placement, dial)) in placements.iter().zip(&motion.dials).enumerate() {
        let server = draw::server(&diagram.servers[position], placement.spot.up, *dial, sizes);
        svg += &draw::group(&draw::server_class_in(diagram, position), placement.spot.at, &server);
    }
    svg + &client_card::clients(diagram)
}

fn sign_width(sign: Sign) -> f64 {
    20.0 + width(&sign.words(), LEGEND_FONT)
}

/// Wraps items of the given widths into lines.
fn lines<T>(things: impl Iterator<Item = (T, f64)>, gap: f64, room: f64) -> Vec<Vec<(T, f64)>> {
    let mut lines: Vec<Vec<(T, f64)>> = Vec::new();
    let mut left = 0.0;
    for (thing, width_px) in things {
        if lines.is_empty() || width_px > left {
            lines.push(Vec::new());
            left = room;
        }
        left -= width_px + gap;
        lines.last_mut().expect("a line was just pushed").push((thing, width_px));
    }
    lines
}

/// Renders one centred line of the legend.
fn legend_line(line: &[(Sign, f64)], middle: f64, y: f64) -> String {
    let whole: f64 =
        line.iter().map(|(_, width_px)| width_px + LEGEND_GAP).sum::<f64>() - LEGEND_GAP;
    let mut x = middle - whole / 2.0;
    let mut svg = String::new();
    for (sign, width_px) in line {
        put!(
            svg,
            "<g transform=\"translate({} {})\">{}</g><text class=\"means\" x=\"{}\" y=\"{}\" font-size=\"{LEGEND_FONT}\">{}</text>",
            tenths(x),
            tenths(y - 7.0),
            sign.drawing(),
            tenths(x + 20.0),
            tenths(y + 0.35 * LEGEND_FONT),
            escaped(&sign.words())
        );
        x += width_px + LEGEND_GAP;
    }
    svg
}
