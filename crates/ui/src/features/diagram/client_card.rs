//! Draws a client's card as SVG: its name and balance, and as many of its lines as fit.

use super::ClientMark;
use super::draw::{difference_badge, faint};
use super::geometry::{Point, Rect};
use super::text_width::{DIGIT, TEXT_MIN, tight_width};
use crate::bank::Operation;
use crate::features::clients::Line;
use crate::text::decimal::tenths;
use crate::widgets::Glyph;

/// Width of a glyph with the gap after it.
const INDENT: f64 = 17.0;

/// The measures of a card, in pixels, which follow from its size.
struct Metrics {
    padding: f64,
    /// The baseline of the name and the balance.
    header: f64,
    name: f64,
    balance: f64,
    /// The font size, height and number of the rows below the header.
    font: f64,
    row: f64,
    rows: usize,
    /// The width inside the padding.
    room: f64,
}

/// A row of text below the header.
struct Row {
    glyph: Option<Glyph>,
    class: &'static str,
    /// The start of the text, which is emphasized, or struck if `is_struck` is set.
    first: String,
    second: String,
    is_struck: bool,
}

/// Returns the CSS classes of a client's element.
pub fn client_class(mark: &ClientMark) -> String {
    let on = if mark.is_selected { " on" } else { "" };
    let is_poorer = mark.balance.zip(mark.was).is_some_and(|(balance, was)| balance < was);
    let lost = if is_poorer { " lost-money" } else { "" };
    format!("client{on}{lost}{}", faint(mark.is_dimmed && !mark.is_selected))
}

/// Draws a client's card from its top-left corner. With `is_line`, it has only its header.
pub fn client(mark: &ClientMark, card: &Rect, is_line: bool) -> String {
    let metrics = Metrics::of(card, is_line);
    let Metrics { padding, header, font, room, .. } = metrics;
    let (width, height) = (tenths(card.width), tenths(card.height));
    let corner = if card.height < 50.0 { 9 } else { 12 };
    let mut svg = format!("<rect width=\"{width}\" height=\"{height}\" rx=\"{corner}\"/>");
    let (rows, shown) = metrics.rows_of(&mark.lines);
    svg += &metrics.draw_header(mark, &mark.lines[shown..]);
    for (position, row) in rows.iter().enumerate() {
        let y = header
            + metrics.row * (position + 1) as f64
            + if card.height < 60.0 { 0.0 } else { 3.0 };
        svg.extend(row.glyph.map(|it| glyph(it, padding, y)));
        // A card too narrow for an indented row starts it at the edge.
        let is_flush = row.glyph.is_none() && (room < 150.0 || row.width(font) > room - INDENT);
        let indent = if is_flush { 0.0 } else { INDENT };
        let Row { class, first, second, .. } = row;
        let first = match row.is_struck {
            true => format!(
                "<tspan class=\"is-refused\" text-decoration=\"line-through\">\
                 <tspan class=\"is-done\">{first}</tspan></tspan>"
            ),
            false => format!("<tspan class=\"lead\">{first}</tspan>"),
        };
        let at = Point::new(padding + indent, y);
        let squeezed = Some(room - indent).filter(|room| row.width(font) > *room + padding / 2.0);
        svg += &text(class, at, font, squeezed, format!("{first} {second}").trim_end());
    }
    if mark.differs {
        svg += &difference_badge(Point::new(card.width - 2.0, 2.0));
    }
    svg
}

impl Metrics {
    fn of(card: &Rect, is_line: bool) -> Self {
        let is_wide = card.width >= 170.0;
        let padding = if is_wide { 12.0 } else { (card.width / 15.0).clamp(5.0, 10.0).floor() };
        let (font, row) = if is_wide { (13.0, 18.0) } else { (TEXT_MIN, 17.0) };
        let (header, name, balance, row, rows) = match card.height {
            height if is_line || height < 40.0 => (height / 2.0 + 4.5, font, 14.0, row, 0),
            ..60.0 => (card.height / 2.0 - 3.0, 13.0, 15.0, 16.0, 1),
            ..80.0 => (23.0, 13.0, 18.0, 17.0, 2),
            ..100.0 => (30.0, 15.0, 22.0, row, 2),
            _ => (32.0, 15.0, 24.0, 19.0, 3),
        };
        Self { padding, header, name, balance, font, row, rows, room: card.width - 2.0 * padding }
    }

    /// Draws the name and the balance. A glyph between them stands for a pending request or a
    /// warning among the `hidden` lines.
    fn draw_header(&self, mark: &ClientMark, hidden: &[Line]) -> String {
        let Self { padding, header, room, .. } = *self;
        let name = mark.id.to_string();
        let balance = mark.balance.map_or("–".to_owned(), |balance| balance.to_string());
        let is_urgent = |line: &&Line| matches!(line.glyph(), Glyph::Pending | Glyph::Alert);
        let refusal = hidden.first().filter(|it| self.rows == 0 && it.glyph() == Glyph::Refused);
        let sign = hidden.iter().find(is_urgent).or(refusal);
        let name_width = tight_width(&name, self.name) + 3.0;
        let left = room - name_width - sign.map_or(2.0, |_| 13.0);
        let digits = balance.chars().count() as f64 * DIGIT * 0.92;
        let size = self.balance.min(left / digits).max(TEXT_MIN);
        let squeezed = Some(left.max(TEXT_MIN)).filter(|left| size * digits > *left + 1.0);
        let mut svg = text("client-name", Point::new(padding, header), self.name, None, &name);
        svg.extend(sign.map(|line| glyph(line.glyph(), padding + name_width, header)));
        svg + &text("bal", Point::new(padding + room, header), size, squeezed, &balance)
    }

    /// Breaks lines into rows until the card is full. Returns the rows and the number of lines.
    fn rows_of(&self, lines: &[Line]) -> (Vec<Row>, usize) {
        let (mut rows, mut shown) = (Vec::new(), 0);
        for line in lines {
            let left = self.rows - rows.len();
            if left == 0 {
                break;
            }
            rows.extend(self.break_line(*line, left > 1));
            shown += 1;
        }
        (rows, shown)
    }

    /// Returns the fullest form of a line that fits the card's width, on one row or two.
    fn break_line(&self, line: Line, has_two_rows: bool) -> Vec<Row> {
        let (glyph, class, (first, second)) = (Some(line.glyph()), line.class(), line.parts());
        let row = |glyph, first: &str, second: &str| {
            let (first, second) = (first.to_owned(), second.to_owned());
            Row { glyph, class, first, second, is_struck: false }
        };
        let fits = |row: &Row| row.width(self.font) <= self.room + self.padding / 2.0 - INDENT;
        let whole = row(glyph, &first, &second);
        if let Line::Refused(Operation::Transfer { to, amount }, reason) = line {
            let struck =
                |rest: &str| Row { is_struck: true, ..row(glyph, &amount.to_string(), rest) };
            if has_two_rows && fits(&whole) {
                let request = Row { class: "is-done", ..struck(&format!("to {to}")) };
                return vec![request, Row { glyph: None, ..whole }];
            } else if has_two_rows {
                return vec![struck("refused:"), row(None, "", reason)];
            } else if fits(&struck(reason)) {
                return vec![struck(reason)];
            }
        }
        if fits(&whole) {
            return vec![whole];
        } else if has_two_rows && !second.is_empty() {
            return vec![row(glyph, &first, ""), row(None, "", &second)];
        }
        let brief = row(glyph, &line.brief(), "");
        vec![if fits(&brief) { brief } else { Row { glyph: None, ..brief } }]
    }
}

impl Row {
    fn width(&self, font: f64) -> f64 {
        let space = if self.first.is_empty() || self.second.is_empty() { "" } else { " " };
        [&self.first, space, &self.second].iter().map(|text| tight_width(text, font)).sum()
    }
}

/// Draws a glyph on a baseline.
fn glyph(glyph: Glyph, x: f64, baseline: f64) -> String {
    let (x, y) = (tenths(x), tenths(baseline - 10.5));
    format!("<g transform=\"translate({x} {y})\">{}</g>", glyph.path())
}

/// Draws markup that holds only names and numbers, squeezed to a width if one is given.
fn text(class: &str, at: Point, size: f64, squeezed: Option<f64>, markup: &str) -> String {
    let (x, y, size) = (tenths(at.x), tenths(at.y), tenths(size));
    let length = squeezed.map_or(String::new(), |width| {
        format!(" textLength=\"{}\" lengthAdjust=\"spacingAndGlyphs\"", tenths(width))
    });
    format!(
        "<text aria-hidden=\"true\" class=\"{class}\" x=\"{x}\" y=\"{y}\" font-size=\"{size}\"{length}>{markup}</text>"
    )
}
