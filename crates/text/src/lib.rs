//! Small helpers for writing English sentences, shared by all Raftbank crates.

pub mod spelling;
pub mod time;

use std::fmt::Display;

/// Picks the singular or the plural form for `number`.
///
/// ```
/// assert_eq!(raftbank_text::plural(1, "has", "have"), "has");
/// assert_eq!(raftbank_text::plural(0, "has", "have"), "have");
/// ```
pub fn plural<'a>(number: usize, one: &'a str, many: &'a str) -> &'a str {
    if number == 1 { one } else { many }
}

/// Writes a number with a noun whose plural ends in `s`.
///
/// ```
/// assert_eq!(raftbank_text::count(1, "block"), "1 block");
/// assert_eq!(raftbank_text::count(2, "block"), "2 blocks");
/// ```
pub fn count(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", plural(number, "", "s"))
}

/// Writes a number with a noun whose plural is irregular.
///
/// ```
/// assert_eq!(raftbank_text::count_irregular(2, "entry", "entries"), "2 entries");
/// ```
pub fn count_irregular(number: usize, one: &str, many: &str) -> String {
    format!("{number} {}", plural(number, one, many))
}

/// Joins items with commas and a final "and". An empty list gives an empty string.
///
/// ```
/// assert_eq!(raftbank_text::list(["S1", "S2", "S3"]), "S1, S2 and S3");
/// assert_eq!(raftbank_text::list(["S1"]), "S1");
/// assert_eq!(raftbank_text::list([""; 0]), "");
/// ```
pub fn list<T: Display>(items: impl IntoIterator<Item = T>) -> String {
    list_with(items, "and")
}

/// Joins names like [`list`], but writes "nobody" if there are none.
///
/// ```
/// assert_eq!(raftbank_text::list_or_nobody([""; 0]), "nobody");
/// assert_eq!(raftbank_text::list_or_nobody(["S1", "S2"]), "S1 and S2");
/// ```
pub fn list_or_nobody<T: Display>(names: impl IntoIterator<Item = T>) -> String {
    let text = list(names);
    if text.is_empty() { "nobody".to_owned() } else { text }
}

/// Joins items with commas, and with `conjunction` before the last one.
///
/// ```
/// assert_eq!(raftbank_text::list_with([1, 2, 3], "or"), "1, 2 or 3");
/// ```
pub fn list_with<T: Display>(items: impl IntoIterator<Item = T>, conjunction: &str) -> String {
    // The generic part stays small, because the WebAssembly of the web page holds a copy of it for
    // each iterator type.
    join(&mut items.into_iter().map(|member| member.to_string()), conjunction)
}

fn join(items: &mut dyn Iterator<Item = String>, conjunction: &str) -> String {
    let mut items: Vec<String> = items.collect();
    match items.pop() {
        Some(last) if !items.is_empty() => format!("{} {conjunction} {last}", items.join(", ")),
        last => last.unwrap_or_default(),
    }
}

/// Makes the first letter upper-case, if it is ASCII.
///
/// ```
/// assert_eq!(raftbank_text::capitalize("the leader"), "The leader");
/// assert_eq!(raftbank_text::capitalize("µs"), "µs");
/// ```
pub fn capitalize(text: &str) -> String {
    let mut letters = text.chars();
    let first = letters.next().map(|letter| letter.to_ascii_uppercase());
    first.into_iter().chain(letters).collect()
}

/// Turns a message into a sentence, with a capital and one full stop.
///
/// ```
/// assert_eq!(raftbank_text::sentence("there is no server 'S9'"), "There is no server 'S9'.");
/// assert_eq!(raftbank_text::sentence("Done."), "Done.");
/// ```
pub fn sentence(message: &str) -> String {
    capitalize(message.trim_end_matches('.')) + "."
}

/// Writes a number with thousands separators.
///
/// ```
/// let written = [0, 999, 4_096, 1_234_567].map(raftbank_text::thousands);
/// assert_eq!(written, ["0", "999", "4,096", "1,234,567"]);
/// ```
pub fn thousands(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}
