//! Lays out the client cards, the open payment form and the legend, and leaves the remaining area
//! to the servers.

use super::geometry::Rect;
use super::layout::LayoutInput;

/// Number of clients from which each card shrinks to one line.
pub const SINGLE_LINE_FROM: usize = 5;

/// Pane width below which the cards go under the servers.
const NARROW: f64 = 600.0;

/// Height reserved below the cards, including the legend's first row (the sample log entry).
const LEGEND_MARGIN: f64 = 56.0;

/// Smallest pane, as width and height, that has room for cards.
const PANE_MIN: (f64, f64) = (200.0, 130.0);

/// Height of the form when it is below its card, and the extra height per further row of payees.
const FORM: f64 = 176.0;
const ROW: f64 = 32.0;

/// The same two heights when the form is beside its card.
const FORM_BESIDE: f64 = 128.0;
const ROW_BESIDE: f64 = 44.0;

/// Payees per row of the form, below and beside its card.
pub const PAYEES_PER_ROW: usize = 3;
pub const PAYEES_PER_ROW_BESIDE: usize = 4;

/// The layout of the client cards.
#[derive(Clone, Debug, PartialEq)]
pub struct Cards {
    /// One rectangle per client; `None` for a card that is hidden to make room for the form.
    pub places: Vec<Option<Rect>>,
    /// The open payment form.
    pub form: Option<Rect>,
    /// Whether each card is a single line with name and balance.
    pub lines: bool,
    /// Whether the cards are too narrow to show the pending balance.
    pub is_narrow: bool,
    /// The area left for the servers.
    pub area: Rect,
    /// Height available for the legend, at the bottom left below the cards.
    pub key: f64,
}

/// Lays out the cards in a column or in rows, depending on the pane's shape.
pub fn place(input: &LayoutInput) -> Cards {
    let pane = Rect::new(0.0, 0.0, f64::from(input.pane.width), f64::from(input.pane.height));
    let is_tiny = pane.width < PANE_MIN.0 || pane.height < PANE_MIN.1;
    if input.clients == 0 || (is_tiny && input.paying.is_none()) {
        let key = if is_tiny { 0.0 } else { pane.height - LEGEND_MARGIN };
        return Cards {
            places: vec![None; input.clients],
            form: None,
            lines: false,
            is_narrow: true,
            area: pane,
            key,
        };
    }
    // A column beside the servers would leave a tall pane half empty.
    let is_high = pane.height > 1.1 * pane.width;
    if pane.width < NARROW || is_high { rows(input, pane) } else { column(input, pane) }
}

/// Returns how many rows of payees follow the first, with `names` per row.
fn more_rows(input: &LayoutInput, names: usize) -> f64 {
    input.clients.saturating_sub(1).div_ceil(names).saturating_sub(1) as f64
}

/// Lays out a column at the left: full cards if they fit, otherwise single lines. The other cards
/// move aside for an open form, or are hidden until it closes if there is no room.
fn column(input: &LayoutInput, pane: Rect) -> Cards {
    let (x, width) = match input.pane.is_far {
        // Aligns with the first letter of the projector's caption.
        true => (pane.width / 30.0, 120.0),
        false if pane.width < 1000.0 => (24.0, 120.0),
        false => (32.0, 128.0),
    };
    let room = pane.height - 24.0;
    let form = input.paying.map_or(0.0, |_| FORM + ROW * more_rows(input, PAYEES_PER_ROW) + 10.0);
    let count = input.clients as f64;
    let high = |height: f64, gap: f64| count * (height + gap) - gap + form;
    let cards =
        [(64.0, 24.0), (60.0, 16.0), (56.0, 12.0)].map(|(height, gap)| (height, gap, false));
    let lines = [(38.0, 8.0), (32.0, 5.0), (27.0, 4.0)].map(|(height, gap)| (height, gap, true));
    let low = if pane.height < 700.0 { 1 } else { 0 };
    let first = if input.clients < SINGLE_LINE_FROM { low } else { cards.len() };
    let mut steps = cards.into_iter().chain(lines).skip(first);
    let fit = steps.find(|(height, gap, _)| high(*height, *gap) <= room);
    let (height, gap, lines, alone) = match fit {
        Some((height, gap, lines)) => (height, gap, lines, false),
        None => (32.0, 8.0, true, form > 0.0),
    };
    let wide = if input.paying.is_some() { 168.0 } else { width };
    let whole = if alone { height + form } else { high(height, gap) };
    let mut y = ((pane.height - whole) / 2.0).max(4.0).round();
    let mut open = None;
    let mut places = Vec::with_capacity(input.clients);
    for client in 0..input.clients {
        let pays = input.paying == Some(client);
        if alone && !pays {
            places.push(None);
            continue;
        }
        places.push(Some(Rect::new(x, y, wide, height)));
        y += height;
        if pays {
            open = Some(Rect::new(x, y + 10.0, wide, form - 10.0));
            y += form;
        }
        y += gap;
    }
    let left = x + (width + 24.0).max(wide + 4.0);
    let area = Rect::new(left, 0.0, pane.width - left - 10.0, pane.height);
    Cards {
        places,
        form: open,
        lines,
        is_narrow: false,
        area,
        key: pane.height - (y - gap) - LEGEND_MARGIN,
    }
}

/// Lays out rows below the servers, as on a phone. An open form goes beside its card.
fn rows(input: &LayoutInput, pane: Rect) -> Cards {
    let lines = input.clients >= SINGLE_LINE_FROM;
    let in_row = if lines { input.clients.div_ceil(2) } else { input.clients.max(1) };
    let (height, gap) = match lines {
        true => (36.0, 6.0),
        false if pane.width < 500.0 => (50.0, 8.0),
        false => (60.0, 16.0),
    };
    let room = pane.width - 32.0;
    let width = ((room - gap * (in_row as f64 - 1.0)) / in_row as f64).min(150.0).floor();
    let mut places = vec![None; input.clients];
    if let Some(pays) = input.paying.filter(|pays| *pays < input.clients) {
        let high = FORM_BESIDE + ROW_BESIDE * more_rows(input, PAYEES_PER_ROW_BESIDE);
        let y = pane.height - high - 12.0;
        places[pays] = Some(Rect::new(16.0, y, 104.0, 50.0));
        let form = Some(Rect::new(128.0, y, (room - 112.0).min(300.0), high));
        let area = Rect::new(0.0, 0.0, pane.width, y);
        return Cards { places, form, lines: false, is_narrow: true, area, key: 0.0 };
    }
    let rows = input.clients.div_ceil(in_row) as f64;
    let top = pane.height - 12.0 - rows * (height + gap) + gap;
    for (client, place) in places.iter_mut().enumerate() {
        let (row, column) = ((client / in_row) as f64, (client % in_row) as f64);
        let beside = in_row.min(input.clients) as f64 * (width + gap) - gap;
        let x = (pane.width - beside) / 2.0 + column * (width + gap);
        *place = Some(Rect::new(x.round(), top + row * (height + gap), width, height));
    }
    let area = Rect::new(0.0, 0.0, pane.width, top);
    Cards { places, form: None, lines, is_narrow: true, area, key: 0.0 }
}
