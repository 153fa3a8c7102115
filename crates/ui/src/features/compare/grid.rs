//! Lays out a chain and one branch beside it, with one column for each height.
//!
//! A card's parent is always in the column before it, and a longer chain always reaches further.
//! Where room is short, empty blocks get narrower and are then folded into one card. So is the past
//! before the latest payments. Payments in between are folded only if nothing else helps.

use super::card::{GridCard, PaymentLine};
use raftbank_bank::base::{ServerId, Set};
use raftbank_nakamoto::{BlockNumber, Record};
use raftbank_text::count;

/// The space between two columns, and the wider one in which a branch leaves the chain.
const GAP: f64 = 10.0;
const FORK_GAP: f64 = 22.0;
const TIGHT_GAP: f64 = 5.0;

/// The room that the card of a waiting payment needs, with the space before it.
const WAITING_WIDTH: f64 = 190.0;

/// The number of newest heights with payments that keep a column, even before a fork.
const RECENT_PAYMENTS: usize = 2;

/// The widest digit and the padding of a card that has only numbers.
const DIGIT: f64 = 7.5;
const PADDING: f64 = 16.0;

/// The amount of detail that a column has room for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Detail {
    /// The title, the state, the payment and a remark.
    Full,
    /// The title alone.
    Title,
    /// The height, and the payment's amount and receiver.
    Compact,
    /// The height alone.
    Number,
    /// The lowest and highest of several heights.
    Folded,
    /// Only a sign that heights are left out.
    Elided,
}

/// A way to draw the columns.
#[derive(Clone, Copy)]
struct Density {
    payment: Detail,
    empty: Detail,
    /// The detail for a stretch of heights, if they may share a column.
    fold: Option<Detail>,
}

/// The densities that show every recent payment, from the roomiest to the tightest.
const DENSITIES: [Density; 7] = [
    Density { payment: Detail::Full, empty: Detail::Full, fold: None },
    Density { payment: Detail::Full, empty: Detail::Title, fold: None },
    Density { payment: Detail::Full, empty: Detail::Number, fold: None },
    Density { payment: Detail::Full, empty: Detail::Number, fold: Some(Detail::Folded) },
    Density { payment: Detail::Compact, empty: Detail::Number, fold: None },
    Density { payment: Detail::Compact, empty: Detail::Number, fold: Some(Detail::Folded) },
    TIGHT,
];
const TIGHT: Density =
    Density { payment: Detail::Compact, empty: Detail::Number, fold: Some(Detail::Elided) };

/// The last resort, in which only the pinned height shows its payment.
const TIGHTEST: Density = Density { payment: Detail::Number, ..TIGHT };

/// The width below which cards are always compact.
const FULL_WIDTH_MIN: f64 = 480.0;

/// A picture of two rows of cards that share their columns.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Grid {
    pub columns: Vec<Column>,
    /// The branch, which may be empty, and the chain.
    pub rows: [Row; 2],
    /// The servers, which may take the place of an empty branch.
    pub groups: Vec<Group>,
}

/// Servers that can reach each other.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Group {
    pub label: String,
    pub servers: Vec<ServerMark>,
    /// Whether it is a minority, which the diagram tints too.
    pub is_tinted: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ServerMark {
    pub id: ServerId,
    pub is_running: bool,
    pub leads: bool,
}

/// A column for the heights from `low` to `high`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Column {
    pub low: u64,
    pub high: u64,
    pub detail: Detail,
    /// The width of its cards, and of the space before them, in pixels.
    pub width: f64,
    pub gap: f64,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Row {
    pub cells: Vec<Cell>,
    /// The words above the row, from the fork on: a bold part and a plain one.
    pub label: (String, String),
    /// Two sentences after the last card, if they have room.
    pub note: Option<(String, String)>,
    /// A payment that is in no block yet. It takes the place of a note.
    pub waiting: Option<PaymentLine>,
}

/// A card at its place in a row.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Cell {
    pub column: usize,
    /// The oldest and the newest of its blocks.
    pub first: BlockNumber,
    pub last: BlockNumber,
    /// "Block 7", or "Blocks 1–4".
    pub title: String,
    pub card: GridCard,
    /// The row of its parent, if the parent is in the column before.
    pub parent_row: Option<usize>,
}

/// The blocks to lay out, oldest first.
pub(crate) struct Chains<'a> {
    pub record: &'a Record,
    /// Blocks that the chain lacks, each the parent of the next.
    pub branch: &'a [BlockNumber],
    pub main: &'a [BlockNumber],
    /// A height that keeps a column of its own, besides the tips and the fork, which always do.
    pub pinned: Option<u64>,
}

impl Column {
    pub(crate) fn is_folded(&self) -> bool {
        matches!(self.detail, Detail::Folded | Detail::Elided)
    }
}

impl Grid {
    /// Lays out the chains in `width` pixels. `describe` builds the card of a block in a row. Row 0
    /// is the branch, and row 1 is the chain.
    pub(crate) fn of(
        chains: &Chains,
        width: f64,
        describe: impl Fn(BlockNumber, usize) -> GridCard,
    ) -> Self {
        let columns = chains.columns(width);
        let rows = [0, 1]
            .map(|row| Row { cells: chains.cells(row, &columns, &describe), ..Row::default() });
        Self { columns, rows, groups: Vec::new() }
    }

    /// Gives a row a note, if there is room for it after the row's last card.
    pub(crate) fn annotate(&mut self, row: usize, note: Option<(String, String)>, width: f64) {
        let room = self.room_after(row, width);
        self.rows[row].note = match note {
            Some(note) if room >= 230.0 => Some(note),
            Some((first, _)) if room >= 125.0 && !first.is_empty() => Some((first, String::new())),
            _ => None,
        };
    }

    /// Puts a waiting payment after a row's last card, if that place is free and wide enough.
    pub(super) fn add_waiting(&mut self, row: usize, payment: PaymentLine, width: f64) {
        if self.rows[row].note.is_none() && self.room_after(row, width) >= WAITING_WIDTH {
            self.rows[row].waiting.get_or_insert(payment);
        }
    }

    fn room_after(&self, row: usize, width: f64) -> f64 {
        let used = self.rows[row].cells.last().map_or(0, |cell| cell.column + 1);
        width - total_width(&self.columns[..used])
    }
}

fn total_width(columns: &[Column]) -> f64 {
    columns.iter().map(|column| column.gap + column.width).sum()
}

impl Chains<'_> {
    fn height(&self, number: BlockNumber) -> u64 {
        self.record.block(number).block.height().0
    }

    fn row(&self, row: usize) -> &[BlockNumber] {
        [self.branch, self.main][row]
    }

    /// Returns the blocks of a row whose heights are in this range.
    fn between(&self, row: usize, low: u64, high: u64) -> &[BlockNumber] {
        let blocks = self.row(row);
        let position = |height| blocks.partition_point(|number| self.height(*number) < height);
        &blocks[position(low)..position(high + 1)]
    }

    fn payments(&self, blocks: &[BlockNumber]) -> usize {
        blocks.iter().map(|number| self.record.block(*number).block.body().transactions.len()).sum()
    }

    fn has_payment(&self, height: u64) -> bool {
        [0, 1].into_iter().any(|row| self.payments(self.between(row, height, height)) > 0)
    }

    /// Returns the height of the branch's parent, if the chain has it.
    fn fork(&self) -> Option<u64> {
        let parent = self.record.block(*self.branch.first()?).parent?;
        self.main.binary_search(&parent).ok().map(|_| self.height(parent))
    }

    /// Returns the lowest and the highest height. Block 0 is left out unless something needs it.
    fn heights(&self) -> (u64, u64) {
        let ends = [self.branch, self.main].into_iter().flat_map(|row| [row.first(), row.last()]);
        let heights = ends.flatten().map(|number| self.height(*number));
        let (low, high) = (heights.clone().min().unwrap_or(0), heights.max().unwrap_or(0));
        let needs_genesis = self.main.len() == 1 || self.fork() == Some(0);
        (if needs_genesis { low } else { low.max(1) }, high)
    }

    /// Chooses the heights that get a column of their own, and how much detail fits into `width`.
    fn columns(&self, width: f64) -> Vec<Column> {
        let (low, high) = self.heights();

        // The tips, the fork and the pinned height always keep their columns.
        let ends = [self.branch.first(), self.branch.last(), self.main.last()];
        let ends = ends.into_iter().flatten().map(|number| self.height(*number));
        let fixed: Set<u64> = ends.chain(self.fork()).chain(self.pinned).collect();

        // No more columns than this can fit, so older heights need not be looked at.
        let most = (width / (PADDING + GAP)) as usize + 1;
        let newest_first = (low..=high).rev();
        let paid: Vec<u64> =
            newest_first.clone().filter(|height| self.has_payment(*height)).take(most).collect();
        // The part that should stay unfolded begins at the lowest fixed height or recent payment.
        let recent = paid.iter().take(RECENT_PAYMENTS).chain(&fixed).copied();
        let from = recent.min().unwrap_or(high);
        let (wanted, older) = paid.split_at(paid.partition_point(|height| *height >= from));

        // Take the roomiest density that shows the `wanted` payments, which are those from the
        // height `from` on. If none fits, show only the fixed heights.
        let fits = |shown: &Set<u64>, density| total_width(&self.lay_out(shown, density)) <= width;
        let suits = |density: &Density| density.payment != Detail::Full || width >= FULL_WIDTH_MIN;
        let candidates = DENSITIES.into_iter().filter(suits).map(|density| {
            let mut shown = fixed.clone();
            shown.extend(wanted.iter().copied());
            shown.extend((from..=high).filter(|_| density.fold.is_none()).take(most));
            (shown, density)
        });
        let (mut shown, density) = candidates
            .chain([(fixed.clone(), TIGHT)])
            .find(|(shown, density)| fits(shown, *density))
            .unwrap_or((fixed.clone(), TIGHTEST));

        // Fill the room that is left, with payments before empty blocks.
        let older = older.iter().filter(|_| density.fold.is_some());
        let with_payments: Vec<u64> = wanted.iter().chain(older).copied().collect();
        for heights in [with_payments, newest_first.take(most).collect()] {
            for height in heights {
                if shown.insert(height) && !fits(&shown, density) {
                    shown.remove(&height);
                    break;
                }
            }
        }
        self.lay_out(&shown, density)
    }

    /// Builds a column for each of these heights, and one for each stretch between them.
    fn lay_out(&self, shown: &Set<u64>, density: Density) -> Vec<Column> {
        let mut columns = Vec::new();
        let fork = self.fork();
        let fold = density.fold.unwrap_or(Detail::Folded);
        let mut add = |low: u64, high: u64, is_shown: bool| {
            let has_payment = low == high && self.has_payment(low);
            let detail = if low < high || (!is_shown && (has_payment || fold == Detail::Elided)) {
                fold
            } else if has_payment && self.pinned == Some(low) && density.payment != Detail::Full {
                Detail::Compact
            } else if has_payment {
                density.payment
            } else if density.empty == Detail::Full && Some(low) <= fork {
                Detail::Title
            } else {
                density.empty
            };

            // The width follows from the detail, and from the digits in the title.
            let digits = range_text(low, high).chars().count() as f64;
            let width = match detail {
                Detail::Full => 141.0 + DIGIT * digits,
                Detail::Title => 64.0 + DIGIT * digits,
                Detail::Compact => 64.0_f64.max(PADDING + DIGIT * digits),
                Detail::Number | Detail::Folded => PADDING + DIGIT * digits.max(1.5),
                Detail::Elided => PADDING,
            };
            let gap = match () {
                () if columns.is_empty() => 0.0,
                () if fork.is_some_and(|fork| fork + 1 == low) => FORK_GAP,
                () if fold == Detail::Elided => TIGHT_GAP,
                () => GAP,
            };
            columns.push(Column { low, high, detail, width, gap });
        };
        let mut next = self.heights().0;
        for &height in shown {
            if next < height {
                add(next, height - 1, false);
            }
            add(height, height, true);
            next = height + 1;
        }
        columns
    }

    /// Builds a row's cards. A folded card has the state of its newest block, and counts its
    /// payments.
    fn cells(
        &self,
        row: usize,
        columns: &[Column],
        describe: &impl Fn(BlockNumber, usize) -> GridCard,
    ) -> Vec<Cell> {
        let cells = columns.iter().enumerate().filter_map(|(position, column)| {
            let blocks = self.between(row, column.low, column.high);
            let (&first, &last) = blocks.first().zip(blocks.last())?;
            let mut card = describe(last, row);
            if column.is_folded() {
                let payments = self.payments(blocks);
                let remark = if payments > 0 { count(payments, "payment") } else { String::new() };
                card = GridCard { payment: None, remark, ..card };
            }

            // The parent is in the column before: in this row, or in the main row where the branch
            // forks.
            let parent = self.record.block(first).parent;
            let has_parent = |row: &usize| {
                let before = position.checked_sub(1).map(|before| columns[before]);
                let blocks = before.map(|column| self.between(*row, column.low, column.high));
                parent.is_some() && blocks.and_then(<[_]>::last) == parent.as_ref()
            };
            let noun = if first == last { "Block" } else { "Blocks" };
            let title = format!("{noun} {}", range_text(self.height(first), self.height(last)));
            let parent_row = [row, 1].into_iter().find(has_parent);
            Some(Cell { column: position, first, last, title, card, parent_row })
        });
        cells.collect()
    }
}

fn range_text(low: u64, high: u64) -> String {
    if low == high { low.to_string() } else { format!("{low}–{high}") }
}
