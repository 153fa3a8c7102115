//! The range of block indexes that the logs and the chain show. A narrow pane shows fewer
//! blocks, not smaller ones.

/// The scroll position and the size of a view that shows blocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BlocksPane {
    pub position: Position,
    /// The pane's width and height in CSS pixels.
    pub size: (u32, u32),
}

impl Default for BlocksPane {
    fn default() -> Self {
        Self { position: Position::default(), size: (1032, 261) }
    }
}

/// The part of a chain that a view is scrolled to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Position {
    /// The newest blocks, scrolled back as far as needed to keep the selected one visible.
    #[default]
    NearSelected,
    /// The newest blocks, regardless of the selection.
    Newest,
    /// The blocks up to this index.
    UpTo(u64),
}

/// The visible range of block indexes, and the bounds of the whole chain.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct IndexRange {
    pub first: u64,
    /// Below `first` if there is no block yet.
    pub last: u64,
    /// The lowest index that can be shown.
    pub lowest: u64,
    pub newest: u64,
}

impl Position {
    /// Resolves this position to `count` indexes of a chain, which is given as `(lowest, newest)`.
    pub(crate) fn heights(
        self,
        chain: (u64, u64),
        count: u64,
        selected: Option<u64>,
    ) -> IndexRange {
        let (lowest, newest) = chain;
        let first_page_end = (lowest + count).saturating_sub(1).min(newest);
        let last = match self {
            Self::NearSelected => selected.map_or(newest, |index| index + count - 1),
            Self::Newest => newest,
            Self::UpTo(index) => index,
        };
        let last = last.clamp(first_page_end, newest);
        IndexRange { first: (last + 1).saturating_sub(count).max(lowest), last, lowest, newest }
    }
}

impl IndexRange {
    pub(crate) fn contains(&self, index: u64) -> bool {
        (self.first..=self.last).contains(&index)
    }

    pub fn iter(&self) -> impl Iterator<Item = u64> + use<> {
        self.first..=self.last
    }

    pub(crate) fn is_at_newest(&self) -> bool {
        self.last == self.newest
    }

    /// Returns the position to use once this block is selected. A visible block does not move.
    pub(crate) fn position_for(&self, index: u64) -> Position {
        let must_stay = self.contains(index) && !self.is_at_newest();
        if must_stay { Position::UpTo(self.last) } else { Position::NearSelected }
    }

    /// Returns the positions of the previous and the next page, where they exist.
    pub(crate) fn neighbours(&self) -> [Option<Position>; 2] {
        // The next page ends one page length after this one.
        let last = 2 * self.last + 1 - self.first;
        let later = if last < self.newest { Position::UpTo(last) } else { Position::Newest };
        let earlier = (self.first > self.lowest).then(|| Position::UpTo(self.first - 1));
        [earlier, (!self.is_at_newest()).then_some(later)]
    }
}

/// Returns the DOM id of a block in a row of a view.
pub(crate) fn block_id(view: &str, row: usize, index: u64) -> String {
    format!("{view}-{row}-{index}")
}

/// Parses a [`block_id`] into its row and block index.
pub(crate) fn block_at(id: &str) -> Option<(usize, u64)> {
    let (row, index) = id.split_once('-')?.1.split_once('-')?;
    Some((row.parse().ok()?, index.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_range_scrolls_back_to_the_selected_block() {
        let shown = |position: Position, newest, selected| {
            let heights = position.heights((1, newest), 10, selected);
            (heights.first, heights.last)
        };
        for (newest, selected, expected) in
            [(0, None, (1, 0)), (4, None, (1, 4)), (30, None, (21, 30)), (30, Some(8), (8, 17))]
        {
            assert_eq!(shown(Position::NearSelected, newest, selected), expected);
        }
        assert_eq!(shown(Position::Newest, 30, Some(8)), (21, 30));
        let up_to = [3, 15, 99].map(|at| shown(Position::UpTo(at), 30, None));
        assert_eq!(up_to, [(1, 10), (6, 15), (21, 30)]);
    }

    #[test]
    fn selecting_a_visible_block_does_not_scroll() {
        let heights = Position::UpTo(20).heights((1, 30), 10, None);
        assert_eq!(heights.position_for(15), Position::UpTo(20));
        assert_eq!(heights.position_for(3), Position::NearSelected);
        assert_eq!(heights.neighbours(), [Some(Position::UpTo(10)), Some(Position::Newest)]);
    }
}
