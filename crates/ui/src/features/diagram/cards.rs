//! Lays out the client cards, the open card and the legend, and leaves the remaining area to the
//! servers.
//!
//! Cards get lower before they get narrower, and keep a row for a request as long as possible.

use super::geometry::Rect;
use super::layout::LayoutInput;

/// Pane width below which the cards go under the servers, unless the pane is also low.
const NARROW: f64 = 600.0;

/// Smallest pane, as width and height, that has room for cards.
const PANE_MIN: (f64, f64) = (200.0, 100.0);

/// Width of a card in a single column, and in a narrow pane or one of several columns.
const WIDE: f64 = 204.0;
const SLIM: f64 = 150.0;

/// Smallest width at which a refusal's reason fits a card.
const WIDTH_MIN: f64 = 104.0;

/// Heights of a card with room for three, two and one row of requests, and for none.
const FULL: f64 = 106.0;
const MEDIUM: f64 = 70.0;
const LOW: f64 = 42.0;
const SINGLE_LINE: f64 = 26.0;

/// The heights that a column tries in turn, each with the gap between two cards.
const COLUMN_STEPS: [(f64, f64); 6] =
    [(FULL, 12.0), (88.0, 8.0), (MEDIUM, 8.0), (MEDIUM, 4.0), (48.0, 6.0), (LOW, 4.0)];

/// Gap between the cards of a grid.
const GAP: f64 = 6.0;

/// Smallest margin above and below the cards.
const EDGE: f64 = 6.0;

/// Height below a column that is kept for the legend, if the cards do not need it.
const LEGEND: f64 = 56.0;

/// Height that rows of cards leave to the servers, before the cards shrink to single lines.
const SERVERS_MIN: f64 = 170.0;

/// The open card's largest width, and its largest, comfortable and smallest height.
const OPEN_WIDTH: f64 = 352.0;
const OPEN_MAX: f64 = 400.0;
const OPEN_ENOUGH: f64 = 320.0;
const OPEN_MIN: f64 = 220.0;

/// The layout of the client cards.
#[derive(Clone, Debug, PartialEq)]
pub struct Cards {
    /// One rectangle per client; `None` for a card that is hidden to make room for the open one.
    pub places: Vec<Option<Rect>>,
    /// The open card, with the payment form and the statement.
    pub form: Option<Rect>,
    /// Whether each card is a single line with name and balance.
    pub lines: bool,
    /// Whether the cards are below the servers rather than beside them.
    pub is_narrow: bool,
    /// The area left for the servers.
    pub area: Rect,
    /// Height available for the legend, at the bottom left below the cards.
    pub key: f64,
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

/// Lays out the cards beside or below the servers, depending on the pane's shape.
pub fn place(input: &LayoutInput) -> Cards {
    let pane = Rect::new(0.0, 0.0, f64::from(input.pane.width), f64::from(input.pane.height));
    let is_tiny = pane.width < PANE_MIN.0 || pane.height < PANE_MIN.1;
    let paying = input.paying.filter(|paying| *paying < input.clients);
    if input.clients == 0 || (is_tiny && paying.is_none()) {
        let key = if is_tiny { 0.0 } else { pane.height - LEGEND };
        let places = vec![None; input.clients];
        return Cards { places, form: None, lines: false, is_narrow: true, area: pane, key };
    }
    let is_low = pane.width >= 480.0 && pane.width > 1.8 * pane.height;
    // A column beside the servers would leave a tall pane half empty.
    if (pane.width < NARROW && !is_low) || pane.height > 1.1 * pane.width {
        return below(input, paying, pane);
    }
    let x = match input.pane.is_far {
        // Aligns with the first letter of the projector's caption.
        true => pane.width / 30.0,
        false if pane.width < NARROW => 12.0,
        false if pane.width < 1000.0 => 24.0,
        false => 32.0,
    };
    let places = match paying {
        Some(paying) => open_column(input.clients, paying, x, pane),
        None => columns(input.clients, x, pane),
    };
    let extent = |of: fn(&Rect) -> f64| places.iter().flatten().map(of).fold(0.0, f64::max);
    let left = extent(Rect::right) + 10.0;
    Cards {
        form: paying.and_then(|paying| places[paying]),
        lines: extent(|card| card.height) < LOW,
        is_narrow: false,
        area: Rect::new(left, 0.0, pane.width - left - 4.0, pane.height),
        key: pane.height - extent(Rect::bottom) - 14.0,
        places,
    }
}

/// Returns the top of a column that is centred above the legend.
fn column_top(height: f64, pane: Rect) -> f64 {
    let spare = pane.height - height;
    ((spare - LEGEND) / 2.0).max((spare / 2.0).min(12.0)).max(0.0).round()
}

/// Lays out closed cards at the left: in one column if they fit, or else in several.
fn columns(count: usize, x: f64, pane: Rect) -> Vec<Option<Rect>> {
    let grid = |columns, width, (height, gap)| Grid { count, columns, card: (width, height), gap };
    let width = if pane.width < 760.0 { SLIM } else { WIDE };
    let one = COLUMN_STEPS.map(|step| grid(1, width, step));
    let several = [(2, SLIM), (2, WIDTH_MIN + 8.0), (3, WIDTH_MIN + 8.0)]
        .into_iter()
        .flat_map(|(columns, width)| COLUMN_STEPS.map(|step| grid(columns, width, step)));
    let lines = [1, 2, 3].map(|columns| grid(columns, WIDTH_MIN, (SINGLE_LINE, 3.0)));
    let fits = |grid: &Grid| {
        grid.height() <= pane.height - 2.0 * EDGE && x + grid.width() <= 0.42 * pane.width
    };
    let grid = one.into_iter().chain(several).chain(lines).find(fits).unwrap_or(lines[2]);
    grid.places(x, column_top(grid.height(), pane))
}

/// Lays out a column in which one card is open. The others stay above and below it if there is
/// room, or else gather under it, or are hidden until it closes.
fn open_column(count: usize, paying: usize, x: f64, pane: Rect) -> Vec<Option<Rect>> {
    let width = (0.4 * pane.width).clamp(288.0, OPEN_WIDTH).floor();
    let (others, room) = (count - 1, pane.height - 2.0 * EDGE);
    let left_by = |grid: &Grid| room - grid.height() - grid.gap;
    let stacked = COLUMN_STEPS.map(|(height, gap)| Grid {
        count: others,
        columns: 1,
        card: (WIDE, height),
        gap,
    });
    let gathered = [(LOW, WIDTH_MIN), (SINGLE_LINE, 80.0)]
        .map(|(height, least)| Grid::across(others, width, least, height));
    let stacked = stacked.into_iter().find(|grid| left_by(grid) >= OPEN_ENOUGH);
    let Some(grid) = stacked.or(gathered.into_iter().find(|grid| left_by(grid) >= OPEN_MIN)) else {
        let open = Rect::new(x, EDGE, width, room.min(OPEN_MAX));
        return (0..count).map(|client| (client == paying).then_some(open)).collect();
    };
    let height = left_by(&grid).min(OPEN_MAX);
    let top = column_top(height + grid.gap + grid.height(), pane);
    let above = if stacked.is_some() { paying } else { 0 };
    let mut places = grid.places(x, top);
    for card in places[above..].iter_mut().flatten() {
        card.y += height + grid.gap;
    }
    let y = top + above as f64 * (grid.card.1 + grid.gap);
    places.insert(paying, Some(Rect::new(x, y, width, height)));
    places
}

/// Lays out rows below the servers. On a phone the open card covers the sheet, so nothing moves.
/// Elsewhere it takes the place of the rows.
fn below(input: &LayoutInput, paying: Option<usize>, pane: Rect) -> Cards {
    let room = pane.width - 24.0;
    let grid = |least, height| Grid::across(input.clients, room, least, height);
    let fits = |grid: &Grid| grid.height() <= (pane.height - SERVERS_MIN).max(LOW);
    let roomy = Some(grid(WIDTH_MIN, MEDIUM)).filter(|it| it.height() <= 0.3 * pane.height);
    let grid = roomy.or(Some(grid(WIDTH_MIN, LOW)).filter(fits)).unwrap_or(grid(76.0, SINGLE_LINE));
    let mut top = pane.height - grid.height() - 10.0;
    let mut places = grid.places(((pane.width - grid.width()) / 2.0).round(), top);
    let mut form = paying.map(|_| Rect::new(12.0, top, room, grid.height()));
    if let Some(paying) = paying.filter(|_| !input.is_phone) {
        let height = (0.45 * pane.height).clamp(190.0, OPEN_MAX).min(pane.height - 10.0).floor();
        let width = room.min(1.25 * OPEN_WIDTH);
        top = pane.height - height - 10.0;
        form = Some(Rect::new(((pane.width - width) / 2.0).round(), top, width, height));
        places = (0..input.clients).map(|client| form.filter(|_| client == paying)).collect();
    }
    let area = Rect::new(0.0, 0.0, pane.width, top);
    Cards { places, form, lines: grid.card.1 < LOW, is_narrow: true, area, key: 0.0 }
}
