//! Lays out the client cards and the open card, and leaves the remaining area to the servers.
//!
//! That area does not depend on which card is open, so the servers stay where they are. The *open
//! card* is that of the client whose payment form is shown.

use super::geometry::Rect;
use super::layout::LayoutInput;

/// Pane width below which the cards go above the servers, unless the pane is also low.
const NARROW: f64 = 600.0;

/// Smallest pane, as width and height, that has room for cards.
const PANE_MIN: (f64, f64) = (200.0, 100.0);

/// Width of a full card and of the open one, and the least width of a card with two buttons.
const WIDE: f64 = 204.0;
const SLIM: f64 = 104.0;

/// Heights of a full card, of one that has a single line of text, and of one without buttons.
const FULL: f64 = 128.0;
const COMPACT: f64 = 92.0;
const LINE: f64 = 28.0;

/// Height of a compact card on a projector (`Pane::is_far`), where it has no buttons.
const FAR: f64 = 56.0;

/// Gap between the cards of a grid, and their margin above and below.
const GAP: f64 = 6.0;
const EDGE: f64 = 8.0;

/// The open card's largest height, and its smallest without the servers' balances.
const OPEN_MAX: f64 = 480.0;
const OPEN_MIN: f64 = 230.0;

/// The height of a row of servers' balances on the open card, and the number that it holds.
const BALANCES_ROW: f64 = 34.0;
const BALANCES_PER_ROW: usize = 5;

/// The layout of the client cards.
#[derive(Clone, Debug, PartialEq)]
pub struct Cards {
    /// One rectangle per client; `None` for a card that is hidden to make room for the open one.
    pub(crate) places: Vec<Option<Rect>>,
    /// The open card, with the payment form and the statement.
    pub(crate) form: Option<Rect>,
    /// Whether the cards are above the servers rather than beside them.
    pub(crate) is_narrow: bool,
    /// The area left for the servers.
    pub(crate) area: Rect,
}

/// The amount of detail that a card has room for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CardSize {
    /// The balance with its block, a line about the latest request, and two buttons.
    Full,
    /// The same, but the line about a request takes the place of the balance's block.
    Compact,
    /// Only name and balance. A press opens the card.
    Line,
}

impl CardSize {
    pub(crate) fn of(card: &Rect) -> Self {
        match card.height {
            FULL.. => Self::Full,
            FAR.. => Self::Compact,
            _ => Self::Line,
        }
    }
}

/// A grid of equal cards, filled row by row.
#[derive(Clone, Copy)]
struct Grid {
    count: usize,
    columns: usize,
    /// The width and height of one card.
    card: (f64, f64),
    gap: f64,
}

impl Grid {
    /// Returns the grid of this width that has the fewest rows, with cards at least `least` wide.
    fn across(count: usize, width: f64, least: f64, height: f64) -> Self {
        // The most cards per row give the fewest rows, over which the cards are then spread evenly.
        let most = (((width + GAP) / (least + GAP)) as usize).max(1);
        let columns = count.div_ceil(count.div_ceil(most).max(1)).max(1);
        let card = (((width + GAP) / columns as f64 - GAP).min(WIDE).floor(), height);
        Self { count, columns, card, gap: GAP }
    }

    fn width(&self) -> f64 {
        self.columns as f64 * (self.card.0 + self.gap) - self.gap
    }

    fn height(&self) -> f64 {
        self.count.div_ceil(self.columns) as f64 * (self.card.1 + self.gap) - self.gap
    }

    fn places(self, x: f64, y: f64) -> Vec<Option<Rect>> {
        let Self { count, columns, card: (width, height), gap } = self;
        let place = |position: usize| {
            let (row, column) = ((position / columns) as f64, (position % columns) as f64);
            Some(Rect::new(x + column * (width + gap), y + row * (height + gap), width, height))
        };
        (0..count).map(place).collect()
    }
}

/// Lays out the cards beside or above the servers, depending on the pane's shape.
pub(crate) fn place(input: &LayoutInput) -> Cards {
    let pane = Rect::new(0.0, 0.0, f64::from(input.pane.width), f64::from(input.pane.height));
    let is_tiny = pane.width < PANE_MIN.0 || pane.height < PANE_MIN.1;
    let paying = input.paying.filter(|paying| *paying < input.clients);
    let is_low = pane.width >= 480.0 && pane.width > 1.8 * pane.height;
    // A column beside the servers would leave a tall pane half empty.
    let is_narrow = (pane.width < NARROW && !is_low) || pane.height > 1.1 * pane.width;
    let overlay =
        Rect::new(12.0, 0.0, (pane.width - 24.0).min(1.5 * WIDE), pane.height.min(OPEN_MAX));
    if input.clients == 0 || is_tiny {
        let form = paying.map(|_| overlay);
        return Cards { places: vec![None; input.clients], form, is_narrow: true, area: pane };
    }
    if is_narrow {
        Cards { form: paying.map(|_| overlay), ..above(input.clients, pane) }
    } else {
        beside(input, paying, pane)
    }
}

/// Lays out the cards at the left of the servers.
fn beside(input: &LayoutInput, paying: Option<usize>, pane: Rect) -> Cards {
    let x = if input.pane.is_far {
        // This aligns with the first letter of the projector's caption.
        pane.width / 30.0
    } else if pane.width < NARROW {
        12.0
    } else {
        24.0
    };

    // Take the most detailed grid that fits the height and about a third of the width.
    let grid = |columns, card, gap| Grid { count: input.clients, columns, card, gap };
    let with_buttons = [
        grid(1, (WIDE, FULL), 10.0),
        grid(1, (WIDE, COMPACT), GAP),
        grid(1, (SLIM + 16.0, COMPACT), GAP),
        grid(2, (SLIM + 8.0, COMPACT), GAP),
    ];
    let without_buttons = [grid(1, (WIDE, FAR), 4.0)];
    let detailed = if input.pane.is_far { &without_buttons[..] } else { &with_buttons };
    let lines = [
        grid(1, (SLIM + 16.0, LINE), 4.0),
        grid(2, (SLIM - 4.0, LINE), 4.0),
        grid(3, (SLIM - 20.0, LINE), 4.0),
    ];
    let fits = |grid: &Grid| {
        grid.height() <= pane.height - 2.0 * EDGE && x + grid.width() <= 0.36 * pane.width
    };
    let grid = detailed.iter().copied().chain(lines).find(fits).unwrap_or(lines[2]);
    // Where there is room, the column is as wide as the open card, which then covers no server.
    let column = if x + WIDE <= 0.36 * pane.width { grid.width().max(WIDE) } else { grid.width() };
    let left = x + column + 10.0;
    let room_to_open = Rect::new(x, EDGE, column.max(WIDE), pane.height - 2.0 * EDGE);
    let places = match paying {
        Some(paying) => open_column(input, paying, room_to_open),
        None => grid.places(x, EDGE),
    };
    Cards {
        form: paying.and_then(|paying| places[paying]),
        places,
        is_narrow: false,
        area: Rect::new(left, 0.0, pane.width - left - 4.0, pane.height),
    }
}

/// Lays out a column in which one card is open. The others shrink to lines below it, or are hidden
/// until it closes.
fn open_column(input: &LayoutInput, paying: usize, column: Rect) -> Vec<Option<Rect>> {
    let count = input.clients;
    let others = Grid::across(count - 1, column.width, SLIM - 8.0, LINE);
    let left = column.height - others.height() - GAP;
    let balance_rows = input.servers.div_ceil(BALANCES_PER_ROW);
    let has_room = left >= OPEN_MIN + balance_rows as f64 * BALANCES_ROW;
    let open = Rect { height: if has_room { left } else { column.height }.min(OPEN_MAX), ..column };
    let mut places =
        if has_room { others.places(column.x, open.bottom() + GAP) } else { vec![None; count - 1] };
    places.insert(paying, Some(open));
    places
}

/// Lays out rows above the servers.
fn above(count: usize, pane: Rect) -> Cards {
    let room = pane.width - 24.0;
    let compact = Grid::across(count, room, SLIM, COMPACT);
    let has_room = compact.height() <= 0.34 * pane.height;
    let grid = if has_room { compact } else { Grid::across(count, room, 78.0, LINE + 4.0) };
    let places = grid.places(((pane.width - grid.width()) / 2.0).round(), 4.0);
    let top = grid.height() + 4.0 + GAP;
    let area = Rect::new(0.0, top, pane.width, pane.height - top);
    Cards { places, form: None, is_narrow: true, area }
}
