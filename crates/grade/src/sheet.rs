//! Lays the rows out as a table.

/// The rows as the terminal prints them.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Table {
    pub heading: Vec<String>,
    /// A line of cells for each row, as long as the heading.
    pub cells: Vec<Vec<String>>,
}
