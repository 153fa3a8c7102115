//! Shortens untrusted text so that an error message can quote it.

/// The longest text that is quoted in full, in characters.
const MAX_QUOTED: usize = 60;

/// Truncates a text to 60 characters, and marks a truncation with an ellipsis.
pub fn quote(text: &str) -> String {
    match text.char_indices().nth(MAX_QUOTED) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_text_is_truncated_on_a_character_boundary() {
        let longest = "é".repeat(MAX_QUOTED);
        assert_eq!(quote(&longest), longest);
        assert_eq!(quote(&format!("{longest}x")), format!("{longest}…"));
    }
}
