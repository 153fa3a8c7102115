//! The error type for action and scenario text.

/// An error at a position in a text: a syntax error, or a scenario statement that failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}, column {column}: {message}")]
pub struct TextError {
    /// The 1-based line number.
    pub line: usize,
    /// The 1-based column, in characters.
    pub column: usize,
    /// The description, usually "expected …, found …".
    pub message: String,
}
