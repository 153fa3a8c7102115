//! Serializes a [`Drawing`] as SVG: inline with the page's theme, or as a standalone file with the
//! light theme.

use super::drawing::{Drawing, Label};
use super::style::{Colour, Style};
use crate::text::decimal::tenths;
use crate::text::markup::escaped;
use std::fmt::{Result, Write};

/// Picks either the CSS variable or the literal value of a colour.
type ResolveColour = fn(Colour) -> &'static str;

/// Serializes a drawing as a standalone SVG document.
pub fn svg(drawing: &Drawing, title: &str) -> String {
    let (width, height) = (tenths(drawing.width), tenths(drawing.height));
    let title = escaped(title);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" \
         height=\"{height}\" font-family=\"system-ui, sans-serif\">\n<title>{title}</title>\n\
         <rect width=\"100%\" height=\"100%\" fill=\"{}\"/>\n{}</svg>\n",
        Colour::SURFACE.1,
        elements(drawing, |ink| ink.1),
    )
}

/// Serializes a drawing's elements for use inside the page, with colours as CSS variables.
#[cfg(test)]
pub(crate) fn inline_svg(drawing: &Drawing) -> String {
    elements(drawing, |ink| ink.0)
}

/// Serializes a drawing for the page. The paths and the labels are separate, so that a new path
/// does not change the positions of the labels in the document.
#[cfg(target_arch = "wasm32")]
pub(super) fn inline_layers(drawing: &Drawing) -> [String; 2] {
    layers(drawing, |ink| ink.0, "")
}

fn elements(drawing: &Drawing, colour: ResolveColour) -> String {
    layers(drawing, colour, "\n").concat()
}

/// Serializes the paths and the labels, with `ending` after each element.
fn layers(drawing: &Drawing, colour: ResolveColour, ending: &str) -> [String; 2] {
    let (mut paths, mut labels) = (String::new(), String::new());
    for (style, path) in drawing.paths.iter() {
        write_path(&mut paths, style, path, colour).expect("writing to a String cannot fail");
        paths += ending;
    }
    for label in &drawing.words {
        write_label(&mut labels, label, colour).expect("writing to a String cannot fail");
        labels += ending;
    }
    [paths, labels]
}

fn write_path(text: &mut String, style: &Style, path: &str, colour: ResolveColour) -> Result {
    let Style { fill, stroke, width, dash, opacity } = *style;
    write!(text, "<path fill=\"{}\"", fill.map_or("none", colour))?;
    if let Some(ink) = stroke {
        write!(text, " stroke=\"{}\" stroke-width=\"{}\"", colour(ink), tenths(width))?;
    }
    if !dash.is_empty() {
        write!(text, " stroke-dasharray=\"{dash}\"")?;
    }
    if opacity < 1.0 {
        write!(text, " opacity=\"{}\"", tenths(opacity))?;
    }
    write!(text, " d=\"{path}\"/>")
}

fn write_label(text: &mut String, label: &Label, colour: ResolveColour) -> Result {
    let [x, y, size] = [label.x, label.y, label.size].map(tenths);
    let (anchor, ink) = (label.align.anchor(), colour(label.ink));
    write!(
        text,
        "<text x=\"{x}\" y=\"{y}\" font-size=\"{size}\" text-anchor=\"{anchor}\" fill=\"{ink}\""
    )?;
    if label.is_bold {
        write!(text, " font-weight=\"600\"")?;
    }
    if label.has_halo {
        let background = colour(Colour::SURFACE);
        write!(text, " stroke=\"{background}\" stroke-width=\"4\" paint-order=\"stroke\"")?;
    }
    let is_struck = |character: char| label.is_amount_struck && character.is_ascii_digit();
    let rest = label.text.trim_start_matches(is_struck);
    text.push('>');
    if let Some(amount) = label.text.strip_suffix(rest).filter(|amount| !amount.is_empty()) {
        // A halo around the line would hide the digits.
        write!(text, "<tspan stroke=\"none\" text-decoration=\"line-through\">{amount}</tspan>")?;
    }
    write!(text, "{}</text>", escaped(rest))
}
