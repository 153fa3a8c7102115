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
    pub kind: TextErrorKind,
}

/// The kind of a [`TextError`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextErrorKind {
    /// The line lacks what its syntax needs at this position, so an example would help.
    Unexpected,
    /// Anything else, such as a limit that is exceeded or a statement that failed.
    Other,
}

impl TextError {
    /// Creates an error about a whole line.
    pub fn of_line(line: usize, message: String) -> Self {
        Self { line, column: 1, message, kind: TextErrorKind::Other }
    }
}
