//! Aligns the cells of a table in the terminal.

/// Pads each cell to its column's width. A longer cell shifts the rest of its own line.
pub(crate) fn line(cells: &[impl AsRef<str>], widths: &[usize]) -> String {
    let padded = cells.iter().zip(widths).map(|(cell, width)| format!("{:<width$}", cell.as_ref()));
    padded.collect::<Vec<_>>().join("  ").trim_end().to_owned()
}
