//! Plain words for the column: numbers, names, blocks.

use crate::base::{Index, Membership, Time, majority};
use crate::ui::text::time::clock;

/// Keeps a number on the line of its word.
pub const NBSP: char = '\u{a0}';

/// A small number as a word, a larger one in figures.
pub fn number(number: usize) -> String {
    const WORDS: [&str; 10] =
        ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    WORDS.get(number).map_or_else(|| number.to_string(), |word| (*word).to_owned())
}

/// A count with its noun: `one payment`, `three payments`, `12 payments`.
pub fn count(of: usize, noun: &str) -> String {
    let s = if of == 1 { "" } else { "s" };
    format!("{}{}{noun}{s}", number(of), if of > 9 { NBSP } else { ' ' })
}

/// What it takes to decide: `three`, or `two majorities` while the members change.
pub fn needed(members: &Membership) -> String {
    match members.is_joint() {
        true => "two majorities".to_owned(),
        false => number(majority(members.voters().len())),
    }
}

/// `one more copy`, `three more copies`.
pub fn more_copies(missing: usize) -> String {
    format!("{} more {}", number(missing), by(missing, "copy", "copies"))
}

/// `three of five`.
pub fn share(some: usize, all: usize) -> String {
    format!("{} of {}", number(some), number(all))
}

/// `block 8`.
pub fn block(height: Index) -> String {
    format!("block{NBSP}{height}")
}

/// A moment, no longer than it must be: `1.9 s`, `2.418 s`.
pub fn moment(time: Time) -> String {
    let text = clock(time);
    let short = text.strip_suffix(" s").map(|it| it.trim_end_matches('0').trim_end_matches('.'));
    short.map_or_else(|| text.replace(' ', "\u{a0}"), |short| format!("{short}{NBSP}s"))
}

pub fn by<'a>(number: usize, one: &'a str, more: &'a str) -> &'a str {
    if number == 1 { one } else { more }
}
