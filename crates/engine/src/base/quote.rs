//! Texts of others, repeated in messages.

/// The longest text that is repeated whole, in letters.
const MAX_QUOTED: usize = 60;

/// A text that somebody else wrote, short enough to be repeated in a message.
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
    fn a_long_text_is_shortened_between_two_letters() {
        let longest = "é".repeat(MAX_QUOTED);
        assert_eq!(quote(&longest), longest);
        assert_eq!(quote(&format!("{longest}x")), format!("{longest}…"));
    }
}
