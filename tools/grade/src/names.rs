//! Decides whether two ways of writing a name are one student's.
//!
//! The less else ties two links together, the closer their names must be:
//!
//! | the links are | these are one name | function |
//! |---|---|---|
//! | from one workbook, or from the student's own sender | `Dev O'Hara`, `dev o’hara` | [`key`] |
//! | from one workbook, and from one account or own sender | `Chloé Nguyễn`, `Nguyen, Chloe` | [`loose_key`] |

use raftbank_scenario::HandIn;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

/// Returns a name without what a reader does not notice: case, spacing, punctuation, and the way in
/// which Unicode composes a letter. Accents stay, since Hùng and Hưng are two names.
pub(crate) fn key(name: &str) -> String {
    // An acute accent that is typed for an apostrophe would decompose into a combining one.
    let letters = name.chars().filter(|letter| is_of_word(*letter)).nfkd();
    let letters: String = letters.collect();
    // A name without letters, such as an emoji, is still a name.
    HandIn::comparable_name(if letters.is_empty() { name } else { &letters })
}

/// Like [`key`], but also without accents, and without the order of the words.
pub(crate) fn loose_key(name: &str) -> String {
    let mut words = words(name);
    words.sort_unstable();
    if words.is_empty() { key(name) } else { words.concat() }
}

/// Whether a name is the whole name of a folder's owner, whom Canvas writes like `oharadev`. A part
/// is not enough, since a group may be named after its members.
pub(crate) fn is_name_of(name: &str, owner: &str) -> bool {
    let (words, owners_letters) = (words(name), words(owner).concat());
    let mut surname_first = (0..words.len()).map(|at| words[at..].concat() + &words[..at].concat());
    surname_first.any(|letters| letters == owners_letters)
        || (!name.is_empty() && loose_key(name) == loose_key(owner))
}

/// Returns a name with each accent joined to its letter, so that it has its usual width.
pub(crate) fn composed(name: &str) -> String {
    name.nfc().collect()
}

fn words(name: &str) -> Vec<String> {
    // Other scripts need their marks, which are often vowels.
    let is_accent = |letter: &char| ('\u{300}'..='\u{36f}').contains(letter);
    let plain: String = name.nfkd().filter(|letter| !is_accent(letter)).collect();
    let words = plain.split(|letter: char| letter.is_whitespace() || matches!(letter, ',' | '_'));
    let words = words.filter(|word| word.contains(is_of_word));
    words.map(key).collect()
}

fn is_of_word(letter: char) -> bool {
    // Unicode counts these two apostrophes as letters.
    let is_apostrophe = matches!(letter, 'ʼ' | 'ʻ');
    (letter.is_alphanumeric() || is_combining_mark(letter)) && !is_apostrophe
}
