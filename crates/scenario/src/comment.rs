//! Separates a line's statement from its comment.
//!
//! A comment begins with a `#` at the start of a word, outside quotes. After a statement, `#` and a
//! digit are a number instead, as in `Alice #1`.

use super::statement::statements;
use raftbank_sim::action::cursor::Cursor;

/// Returns a line without its comment and trailing spaces. The rest keeps its columns.
pub(super) fn strip(line: &str) -> &str {
    if line.trim_start().starts_with('#') {
        return "";
    }
    // A key on a disk may begin with `#`, so a line with a key has no comment if it parses whole.
    let has_key = matches!(line.split_whitespace().next(), Some("edit" | "change"));
    let start = start(line).filter(|_| !has_key || statements(0, line).is_err());
    line[..start.unwrap_or(line.len())].trim_end()
}

/// Finds the byte offset of a comment after a statement.
fn start(line: &str) -> Option<usize> {
    let mut cursor = Cursor::new(0, line);
    loop {
        if cursor.at_quote() {
            cursor.quoted("").ok()?;
            continue;
        }
        let word = cursor.word("").ok()?;
        if let Some(rest) = word.text.strip_prefix('#')
            && !rest.starts_with(|first: char| first.is_ascii_digit())
        {
            return Some(word.at);
        }
    }
}

#[cfg(test)]
#[path = "comment_tests.rs"]
mod tests;
