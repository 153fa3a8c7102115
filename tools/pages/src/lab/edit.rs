//! Keyboard editing of the lab's cells, independent of when the browser renders.
//!
//! A key such as Space moves the focus to a field that may not be rendered yet. On a slow machine
//! the next keys still arrive in the old field. While such a move is pending, a [`Caret`] records
//! where those keys belong, and the old field's text is ignored.

use super::{Cell, Cells};
use raftbank_lab::MAX_ENTRIES;

/// An input event in the grid of logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Edit {
    /// The browser changed the text of a cell's field to `value`.
    Input {
        cell: Cell,
        value: String,
        kind: InputKind,
    },
    /// A key was pressed in a cell's field.
    Key(Cell, Key),
    /// A click or Tab moved the focus, which cancels a pending move.
    Refocus,
    /// Adds an entry to this row.
    Append(usize),
    AddServer,
    RemoveServer,
}

/// The change made by an input event, independent of the field's other text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum InputKind {
    Inserted(String),
    /// The full text of an IME composition so far.
    Composed(String),
    Deleted,
    /// Any other change, such as undo.
    Other,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Key {
    NextEntry,
    NextLog,
    Left,
    Right,
    Up,
    Down,
    /// Backspace or Delete.
    Erase,
}

/// The cell to focus after the next render. In an empty row, the add button gets the focus.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Caret {
    pub cell: Cell,
    /// Whether the cell's text is selected, so that the next character replaces it.
    pub is_selected: bool,
}

impl Cells {
    /// Applies an edit, and returns the focus move that is pending afterwards.
    pub(crate) fn edit(&mut self, edit: Edit, pending: Option<Caret>) -> Option<Caret> {
        match (edit, pending) {
            // While a move is pending, only the change counts, and it applies to the caret's cell.
            (Edit::Input { kind: InputKind::Inserted(letters), .. }, Some(caret)) => {
                let kept = if caret.is_selected { "" } else { self.text(caret.cell).unwrap_or("") };
                Some(self.write(caret.cell, &format!("{kept}{letters}")))
            }
            (Edit::Input { kind: InputKind::Composed(text), .. }, Some(caret)) => {
                Some(self.write(caret.cell, &text))
            }
            (Edit::Input { kind: InputKind::Deleted, .. }, Some(caret)) => {
                Some(self.press(caret, Key::Erase))
            }
            (Edit::Input { cell, value, .. }, _) => {
                // The focus has to move only if the text has spilled into another cell.
                Some(self.write(cell, &value)).filter(|caret| caret.cell != cell)
            }
            (Edit::Key(cell, key), _) => {
                Some(self.press(pending.unwrap_or(Caret { cell, is_selected: false }), key))
            }
            (Edit::Refocus, _) => None,
            (Edit::Append(row), _) => {
                let has_room = self.rows().get(row)?.len() < MAX_ENTRIES;
                has_room.then(|| Caret { cell: self.append(row), is_selected: true })
            }
            (Edit::AddServer, _) => {
                self.resize(self.rows().len() + 1);
                None
            }
            (Edit::RemoveServer, _) => {
                self.resize(self.rows().len().saturating_sub(1));
                None
            }
        }
    }

    /// Returns a cell's text, or `None` if an earlier event has removed the cell.
    fn text(&self, (row, column): Cell) -> Option<&str> {
        self.rows().get(row)?.get(column).map(String::as_str)
    }

    /// Sets a cell's text, unless the cell is gone, and returns the caret afterwards.
    fn write(&mut self, cell: Cell, text: &str) -> Caret {
        let next = if self.text(cell).is_some() { self.type_into(cell, text) } else { cell };
        Caret { cell: next, is_selected: next != cell }
    }

    /// Applies a key at the caret, and returns the caret afterwards.
    fn press(&mut self, caret: Caret, key: Key) -> Caret {
        let cell @ (row, column) = caret.cell;
        let Some(mut text) = self.text(cell).map(str::to_owned) else {
            // Space and Enter press the button of an empty row.
            let is_empty = self.rows().get(row).is_some_and(Vec::is_empty);
            if is_empty && matches!(key, Key::NextEntry | Key::NextLog) {
                return Caret { cell: self.append(row), is_selected: true };
            }
            return caret;
        };
        let rows = self.rows().len();
        let (row, column) = match key {
            Key::NextEntry => self.next(cell),
            Key::NextLog => ((row + 1) % rows, 0),
            Key::Left => (row, column.saturating_sub(1)),
            Key::Right => (row, column + 1),
            Key::Up => (row.saturating_sub(1), column),
            Key::Down => ((row + 1).min(rows - 1), column),
            Key::Erase if text.is_empty() => {
                self.remove(cell);
                (row, column.saturating_sub(1))
            }
            Key::Erase => {
                text.pop();
                return self.write(cell, if caret.is_selected { "" } else { &text });
            }
        };
        let last = self.rows()[row].len().saturating_sub(1);
        Caret { cell: (row, column.min(last)), is_selected: true }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    /// Types keys into the first cell of `1; 1`, simulating a browser that renders only after the
    /// keys for which `renders` is true. `<` is Backspace, and `^` and `v` are the up and down
    /// arrows.
    fn typed(keys: &str, renders: impl Fn(usize) -> bool) -> Cells {
        let mut cells = Cells::from_code("1-1");
        let mut pending = None;
        let mut field = Caret { cell: (0, 0), is_selected: true };
        let mut value = "1".to_owned();
        for (count, key) in keys.chars().enumerate() {
            let cell = field.cell;
            let edit = match key {
                ' ' => Edit::Key(cell, Key::NextEntry),
                '\n' => Edit::Key(cell, Key::NextLog),
                '^' => Edit::Key(cell, Key::Up),
                'v' => Edit::Key(cell, Key::Down),
                '<' if value.is_empty() => Edit::Key(cell, Key::Erase),
                _ => {
                    if std::mem::take(&mut field.is_selected) {
                        value.clear();
                    }
                    let kind = if key == '<' {
                        value.pop();
                        InputKind::Deleted
                    } else {
                        value.push(key);
                        InputKind::Inserted(key.to_string())
                    };
                    Edit::Input { cell, value: value.clone(), kind }
                }
            };
            pending = cells.edit(edit, pending);
            // An empty row's add button is not a field, so a move to it stays pending.
            let next = pending.unwrap_or(field);
            if let Some(text) = cells.text(next.cell).filter(|_| renders(count)) {
                field = next;
                value = text.to_owned();
                pending = None;
            }
        }
        cells
    }

    #[test]
    fn keys_reach_cells_that_are_not_rendered_yet() {
        let cells = typed("1 1 2 2 13<2 <<3\n4 5", |_| false);
        assert_eq!(cells.logs().unwrap().to_code(), "1.1.2.2.3-4.5");
    }

    #[test]
    fn an_edit_of_a_removed_cell_changes_nothing() {
        let mut cells = Cells::from_code("1");
        let input = Edit::Input { cell: (0, 1), value: "2".to_owned(), kind: InputKind::Other };
        for edit in [input, Edit::Key((1, 0), Key::Erase), Edit::Append(1), Edit::RemoveServer] {
            cells.edit(edit, None);
            assert_eq!(cells.rows(), [["1"]]);
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn the_result_does_not_depend_on_render_timing(
            keys in "[12x  <\n^v]{0,60}",
            renders in any::<u64>(),
        ) {
            prop_assert_eq!(typed(&keys, |count| renders >> count & 1 == 1), typed(&keys, |_| true));
        }
    }
}
