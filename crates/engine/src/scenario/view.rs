//! The `show ledger` and `show chain` lines, which open a view of the workspace during a lesson
//! step.
//!
//! Such a line does not affect the run and is not a [`Statement`](super::Statement). It stays in
//! its block's source, where `Scenario::views` finds it.

use super::ScenarioError;
use crate::action::cursor::Cursor;

/// A view of the workspace that a step can open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum View {
    /// Every server's log, side by side.
    Ledger,
    /// The blocks with their hashes.
    Chain,
}

/// Parses a `show` line; `None` if the line is something else.
pub(super) fn show(line: usize, text: &str) -> Result<Option<View>, ScenarioError> {
    let mut cursor = Cursor::new(line, text);
    if !cursor.take("show") {
        return Ok(None);
    }
    let view = if cursor.take("ledger") {
        View::Ledger
    } else if cursor.take("chain") {
        View::Chain
    } else {
        return Err(cursor.unexpected("'ledger' or 'chain'"));
    };
    cursor.end()?;
    Ok(Some(view))
}
