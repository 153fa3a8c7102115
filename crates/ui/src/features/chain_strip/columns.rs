//! Chooses the columns of the blockchain strip, the row of block cards under the diagram. A block
//! without payments has a slim column, so that more of the blocks with payments stay in view.

use super::layout::Layout;
use crate::model::workspace::heights::IndexRange;
use std::ops::Range;

/// The width that each digit of an index adds to a slim card, beyond the first two.
const DIGIT: u32 = 8;

/// A column, which the main row and the fork's row share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Column {
    pub is_slim: bool,
    /// Its width in CSS pixels, before the columns are stretched to fill the strip.
    pub width: u32,
}

impl Column {
    pub(crate) fn full(layout: Layout) -> Self {
        Self { is_slim: false, width: layout.widths.card }
    }

    fn slim(layout: Layout, index: u64) -> Self {
        let further_digits = index.max(10).ilog10() - 1;
        Self { is_slim: true, width: layout.widths.slim + DIGIT * further_digits }
    }
}

/// Gives each visible index a column, and extends `indexes` by the further blocks that slim columns
/// leave room for, the older ones first. At the start, `indexes` must fit even if all cards are
/// full.
///
/// The first column is full if `starts_full` says so, whichever block it gets.
pub(crate) fn fit(
    indexes: &mut IndexRange,
    layout: Layout,
    starts_full: bool,
    is_slim: &dyn Fn(u64) -> bool,
) -> Vec<Column> {
    let columns_of = |indexes: IndexRange| -> Vec<Column> {
        let column = |index: u64| {
            let is_full = !is_slim(index) || (starts_full && index == indexes.first);
            if is_full { Column::full(layout) } else { Column::slim(layout, index) }
        };
        indexes.iter().map(column).collect()
    };

    // Widen the range by one block at a time while it fits. If newer blocks stay hidden, the chip
    // that pages to them needs room too.
    let fits = |indexes: IndexRange| {
        let newer_chip = if indexes.is_at_newest() { 0 } else { layout.widths.chip };
        width(&columns_of(indexes), layout) + newer_chip <= layout.room
    };
    while indexes.first > indexes.lowest
        && fits(IndexRange { first: indexes.first - 1, ..*indexes })
    {
        indexes.first -= 1;
    }
    while indexes.last < indexes.newest && fits(IndexRange { last: indexes.last + 1, ..*indexes }) {
        indexes.last += 1;
    }

    // Empty columns keep the cards of a short chain from filling the whole strip.
    let mut columns = columns_of(*indexes);
    let full = layout.widths.card + layout.widths.gap;
    while (columns.len() as u64) < layout.cards || width(&columns, layout) + full <= layout.room {
        columns.push(Column::full(layout));
    }
    columns
}

/// Returns the width of some columns, with their gaps.
pub(crate) fn width(columns: &[Column], layout: Layout) -> u32 {
    columns.iter().map(|column| column.width + layout.widths.gap).sum()
}

/// Finds columns for a text beside the `taken` ones: all to their right, or else the nearest to their
/// left. Returns `None` if neither side is as wide as a card.
pub(crate) fn beside(
    columns: &[Column],
    taken: Range<usize>,
    layout: Layout,
) -> Option<Range<usize>> {
    let right = std::iter::once(taken.end..columns.len());
    let left = (0..taken.start).rev().map(|start| start..taken.start);
    let full = layout.widths.card + layout.widths.gap;
    right.chain(left).find(|free| width(&columns[free.clone()], layout) >= full)
}
