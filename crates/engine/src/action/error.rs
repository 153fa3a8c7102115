//! What is wrong with a text, and where.

/// What is wrong with a text, and where: it cannot be read, or does not come true.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}, column {column}: {message}")]
pub struct TextError {
    /// The line, from 1 on.
    pub line: usize,
    /// The column, from 1 on, in characters.
    pub column: usize,
    /// What was expected there, and what was found.
    pub message: String,
}
