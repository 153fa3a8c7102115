//! Undoes the curling of quotation marks by a forum, a chat or a word processor.

use std::borrow::Cow;

const DOUBLE: [char; 8] = ['“', '”', '„', '‟', '«', '»', '″', '＂'];
const SINGLE: [char; 4] = ['‘', '’', '‚', '‛'];

/// Replaces typographic quotation marks by ASCII ones. Double ones inside a pair of straight quotes
/// are that string's content, and stay.
pub(crate) fn straighten(line: Cow<'_, str>) -> Cow<'_, str> {
    if line.is_ascii() || !(line.contains(DOUBLE) || line.contains(SINGLE)) {
        return line;
    }
    // With an odd number of straight quotes, one end of a string was curled.
    let is_balanced = characters(&line).last().is_some_and(|(_, is_inside)| !is_inside);
    let straightened = characters(&line).map(|(character, is_inside)| {
        let is_content = is_inside && is_balanced && DOUBLE.contains(&character);
        if is_content { character } else { straight(character) }
    });
    straightened.collect()
}

/// Returns the ASCII form of a quotation mark, and any other character unchanged.
pub(crate) fn straight(character: char) -> char {
    if DOUBLE.contains(&character) {
        '"'
    } else if SINGLE.contains(&character) {
        '\''
    } else {
        character
    }
}

/// Returns each character, and whether a straight quote is open after it.
fn characters(line: &str) -> impl Iterator<Item = (char, bool)> {
    let mut is_inside = false;
    let mut is_escaped = false;
    line.chars().map(move |character| {
        is_inside ^= character == '"' && !is_escaped;
        is_escaped = character == '\\' && !is_escaped;
        (character, is_inside)
    })
}
