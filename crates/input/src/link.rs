//! Links as they arrive by mail or chat: wrapped, quoted, percent-encoded, or inside a sentence.

use percent_encoding::percent_decode_str;

/// What the fragment of one of our links begins with.
const KEYS: [&str; 5] = ["run=", "lesson=", "view=", "with=", "theme="];

/// Where a link ends in a sentence. No code or name contains any of these.
const CLOSERS: [char; 13] = [')', ']', '>', '"', '\'', '”', '’', '»', '`', ',', ';', '!', '?'];

/// What a link opens.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Link {
    /// A run or a scenario, by its code.
    Run(String),
    /// A lesson of the library, by its name.
    Lesson(String),
}

impl Link {
    /// The first link in a text.
    pub fn find(text: &str) -> Option<Self> {
        let text = percent_decode_str(text).decode_utf8_lossy();
        text.split('#').skip(1).find_map(|fragment| {
            let fragment = repair_fragment(fragment);
            let value = |key| {
                fragment.split('&').find_map(|pair| pair.strip_prefix(key)).map(str::to_owned)
            };
            value("run=").map(Self::Run).or_else(|| value("lesson=").map(Self::Lesson))
        })
    }
}

/// Whether what follows a `#` is a link's fragment, and not the claim of a scenario.
pub(super) fn is_fragment(text: &str) -> bool {
    KEYS.iter().any(|key| text.starts_with(key))
}

/// Joins the lines of a fragment, up to a blank line or the punctuation that closes it.
pub fn repair_fragment(fragment: &str) -> String {
    let decoded = percent_decode_str(fragment).decode_utf8_lossy();
    let decoded = super::normalize(&decoded).replace("&amp;", "&");
    let lines = decoded.trim_start().lines().map(|line| line.trim_start_matches(['>', ' ', '\t']));
    let words = lines.take_while(|line| !line.is_empty()).flat_map(str::split_whitespace);
    let mut joined = String::new();
    // A browser turns the line breaks of a pasted link into blanks, and keeps the marks of a quotation.
    for word in words.map(|word| word.trim_start_matches('>')) {
        let end = word.find(CLOSERS);
        joined += &word[..end.unwrap_or(word.len())];
        // The only full stop within a link follows the digit that names its form.
        let ends_sentence = joined.ends_with('.') && !joined.ends_with("=2.");
        if end.is_some() || ends_sentence {
            break;
        }
    }
    joined.retain(|letter| !matches!(letter, '\u{ad}' | '\u{200b}'));
    joined.trim_end_matches(['.', ':']).to_owned()
}
