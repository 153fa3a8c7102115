//! Finds names that may be a slip for another. Such a name would pay from an account of its own.

use super::accounts::{self, Name, is_number};
use super::unicode;
use strsim::{levenshtein, osa_distance};

/// The length from which a name is not compared letter by letter, which takes quadratic time.
const LONG_NAME: usize = 64;

/// Iterates over the names that `name` may stand for. Two that pay each other are two people.
pub(super) fn meant<'a>(name: &'a Name, names: &'a [Name]) -> impl Iterator<Item = &'a str> {
    let is_meant = |other: &&Name| {
        let is_rarer = name.parties.len() <= other.parties.len() || other.is_of_bank;
        let is_initial = name.key.len() == 1 && other.key.starts_with(&name.key);
        let is_slip = if name.is_of_bank {
            is_initial && !other.is_of_bank && !is_number(&name.key)
        } else {
            (is_rarer && (is_respelling(name, other) || is_garbled(name, other)))
                || is_typing_error(name, other)
        };
        is_slip && other.key != name.key && !name.parties.contains(&other.key)
    };
    // `Craol` is no name, even in a file without Carol. `Carl` is one.
    let is_swapped = |of_bank: &&str| {
        let of_bank = of_bank.to_lowercase();
        osa_distance(&name.key, &of_bank) == 1 && levenshtein(&name.key, &of_bank) == 2
    };
    let of_bank = accounts::all().map(|account| account.name()).filter(is_swapped);
    names.iter().filter(is_meant).map(|other| &*other.written).chain(of_bank)
}

/// Whether two names differ only in accents, punctuation or the order of their words, or one is a
/// part of the other, as `Ann` is of `Ann Lee`.
fn is_respelling(one: &Name, other: &Name) -> bool {
    let words = |name: &Name| -> Vec<String> {
        let is_accent = |letter: char| ('\u{300}'..='\u{36f}').contains(&letter);
        let plain = unicode::decomposed(&name.key).replace(is_accent, "");
        let words = plain.split(|letter: char| letter.is_ascii() && !letter.is_alphanumeric());
        words.filter(|word| !word.is_empty()).take(LONG_NAME).map(str::to_owned).collect()
    };
    let is_within = |part: &[String], whole: &[String]| {
        part.iter().all(|word| whole.contains(word))
            && !whole.last().is_some_and(|word| is_number(word))
    };
    let (one, other) = (words(one), words(other));
    one.concat() == other.concat() || is_within(&one, &other) || is_within(&other, &one)
}

/// Whether two names in Latin letters differ only outside ASCII, as `JosÃ©` and `José` do. That is one
/// name in a file with two encodings.
fn is_garbled(one: &Name, other: &Name) -> bool {
    let ascii = |name: &Name| name.key.replace(|letter: char| !letter.is_ascii(), "");
    let is_latin = |name: &Name| {
        2 * name.key.matches(|letter: char| letter.is_ascii_alphabetic()).count()
            >= name.key.chars().count()
    };
    !one.key.is_ascii()
        && !other.key.is_ascii()
        && ascii(one) == ascii(other)
        && (is_latin(one) || is_latin(other))
}

/// Whether a name occurs once, and is one edit or swap from another.
fn is_typing_error(name: &Name, other: &Name) -> bool {
    // `C1` and `C2`, or `Team A` and `Team B`, differ on purpose.
    let stem = |name: &Name| {
        let stem = name.written.replace(char::is_numeric, "");
        let without_letter = stem.strip_suffix(char::is_uppercase);
        let without_letter = without_letter.filter(|rest| !rest.ends_with(char::is_uppercase));
        Some(without_letter.unwrap_or(&stem).to_lowercase()).filter(|stem| *stem != name.key)
    };
    // So do many Chinese and Korean names, which have three characters and no case.
    let has_case = name.key != name.written.to_uppercase();
    name.parties.len() == 1
        && (has_case || other.parties.len() > 1)
        && (3..LONG_NAME).contains(&name.key.chars().count().max(other.key.chars().count()))
        && (stem(name).is_none() || stem(name) != stem(other))
        && osa_distance(&name.key, &other.key) == 1
}
