//! Markup in lesson text: asterisks mark a technical term where it is introduced, as in `S1 sends a
//! *heartbeat*.`

/// Splits a sentence into parts, each with a flag that is true for a marked term.
pub fn parts(sentence: &str) -> impl Iterator<Item = (&str, bool)> {
    let (mut parts, mut rest) = (Vec::new(), sentence);
    while let Some((open, close)) = find_term(rest) {
        parts.extend([(&rest[..open], false), (&rest[open + 1..close], true)]);
        rest = &rest[close + 1..];
    }
    parts.push((rest, false));
    parts.into_iter().filter(|(part, _)| !part.is_empty())
}

/// Finds the first pair of asterisks that encloses whole words. Any other asterisk is literal, as
/// in `2*3*4`.
fn find_term(text: &str) -> Option<(usize, usize)> {
    let marks = || text.match_indices('*').map(|(at, _)| at);
    marks().zip(marks().skip(1)).find(|&(open, close)| {
        let term = &text[open + 1..close];
        !text[..open].ends_with(|last: char| last.is_alphanumeric() || matches!(last, ')' | '*'))
            && term.starts_with(char::is_alphabetic)
            && !term.ends_with(char::is_whitespace)
            && !text[close + 1..].starts_with(char::is_alphanumeric)
    })
}

/// Returns a sentence without its markup.
pub fn plain(sentence: &str) -> String {
    parts(sentence).map(|(part, _)| part).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn asterisks_mark_terms() {
        let sentence = "Raft calls it *committed*.";
        let expected = [("Raft calls it ", false), ("committed", true), (".", false)];
        assert_eq!(parts(sentence).collect::<Vec<_>>(), expected);
        assert_eq!(plain(sentence), "Raft calls it committed.");
        for text in ["2 * 3", "2*3*4", "2 * 3 * 4", "a*b*c", "*.txt and *.json", "**", "*p = *q"] {
            assert_eq!(plain(text), text);
        }
    }
}
