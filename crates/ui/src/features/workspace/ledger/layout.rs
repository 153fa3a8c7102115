//! The dimensions of the Ledger view's grid, which has a row of blocks for each server's log. They
//! are chosen for the pane's size and the number of servers.

/// Pane width in pixels below which each server's status goes above its blocks.
const NARROW_WIDTH: u32 = 560;

/// Dimensions of the grid in pixels.
pub(crate) struct Layout {
    /// The x of the first block. The servers' names are to its left.
    pub left: u64,
    /// Horizontal distance between the left edges of neighbouring blocks.
    pub step: u64,
    /// A block's width and height.
    pub block: (u64, u64),
    /// The y of the first row. The indexes are above it.
    pub top: u64,
    /// Vertical distance between rows.
    pub row: u64,
    /// Positions of a server's role and commit index relative to its name.
    pub status: [(i64, i64); 2],
}

const ROOMY: Layout =
    Layout { left: 176, step: 59, block: (54, 32), top: 28, row: 65, status: [(33, -3), (33, 12)] };
const DENSE: Layout =
    Layout { left: 140, step: 52, block: (47, 24), top: 22, row: 49, status: [(24, -3), (24, 12)] };
const LOW: Layout = Layout { top: 20, row: 36, ..DENSE };
const ONE_LINE: Layout =
    Layout { left: 232, block: (47, 16), row: 21, status: [(24, 4), (120, 4)], ..LOW };
const PHONE: Layout = Layout {
    left: 54,
    step: 50,
    block: (46, 30),
    top: 38,
    row: 49,
    status: [(37, -19), (140, -19)],
};

impl Layout {
    /// Chooses the roomiest layout in which this many rows fit the pane.
    pub(crate) fn of((width, height): (u32, u32), rows: usize) -> &'static Self {
        // The last row's bottom padding may be cut off.
        let has_room = |of: &&Self| u64::from(height) + 12 >= of.top + of.row * rows as u64;
        if width < NARROW_WIDTH {
            return &PHONE;
        }
        [&ROOMY, &DENSE, &LOW].into_iter().find(has_room).unwrap_or(&ONE_LINE)
    }

    /// Whether this is the layout of a phone, where the diagram may be out of view.
    pub(crate) fn is_narrow(&self) -> bool {
        self.left == PHONE.left
    }

    /// Returns how many blocks fit into a pane of this width.
    pub(crate) fn columns(&self, width: u32) -> u64 {
        // Leave space after the newest block for the nextIndex arrow.
        let next = self.step * 3 / 4;
        (u64::from(width) + 4).saturating_sub(self.left + next).max(self.step) / self.step
    }

    /// Returns the SVG path of the largest leader's hexagon that fits a row.
    pub(crate) fn hexagon(&self) -> &'static str {
        match self.row {
            40.. => "M0-18l15.6 9v18L0 18l-15.6-9v-18z",
            30.. => "M0-15l13 7.5v15L0 15l-13-7.5v-15z",
            _ => "M0-12l12 6v12L0 12l-12-6v-12z",
        }
    }
}
