//! Serializes a [`Drawing`] as SVG: inline with the page's theme, or as a standalone file with the
//! light theme.

use super::drawing::{Drawing, Words};
use super::style::{Ink, Style};
use crate::ui::text::decimal::tenths;
use crate::ui::text::words::escaped;
use std::fmt::{Result, Write};

type Colour = fn(Ink) -> &'static str;

pub fn svg(drawing: &Drawing, title: &str) -> String {
    let (width, height) = (tenths(drawing.width), tenths(drawing.height));
    let title = escaped(title);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" \
         height=\"{height}\" font-family=\"system-ui, sans-serif\">\n<title>{title}</title>\n\
         <rect width=\"100%\" height=\"100%\" fill=\"{}\"/>\n{}</svg>\n",
        Ink::SURFACE.1,
        inside(drawing, |ink| ink.1),
    )
}

/// Serializes a drawing's elements for use inside the page, with colours as CSS variables.
pub fn on_page(drawing: &Drawing) -> String {
    inside(drawing, |ink| ink.0)
}

fn inside(drawing: &Drawing, colour: Colour) -> String {
    let mut text = String::new();
    let paths = drawing.paths.iter().try_for_each(|(it, d)| write_path(&mut text, it, d, colour));
    let words = drawing.words.iter().try_for_each(|it| write_words(&mut text, it, colour));
    paths.and(words).expect("a String takes any text");
    text
}

fn write_path(text: &mut String, style: &Style, path: &str, colour: Colour) -> Result {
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
    writeln!(text, " d=\"{path}\"/>")
}

fn write_words(text: &mut String, words: &Words, colour: Colour) -> Result {
    let Words { x, y, size, .. } = *words;
    let (x, y, size) = (tenths(x), tenths(y), tenths(size));
    let (anchor, ink) = (words.align.anchor(), colour(words.ink));
    write!(
        text,
        "<text x=\"{x}\" y=\"{y}\" font-size=\"{size}\" text-anchor=\"{anchor}\" fill=\"{ink}\""
    )?;
    if words.is_bold {
        write!(text, " font-weight=\"600\"")?;
    }
    if words.has_halo {
        let ground = colour(Ink::SURFACE);
        write!(text, " stroke=\"{ground}\" stroke-width=\"4\" paint-order=\"stroke\"")?;
    }
    writeln!(text, ">{}</text>", escaped(&words.text))
}
