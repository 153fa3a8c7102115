//! The built-in names that arguments take: those of rules, lessons and prepared runs.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use raftbank::base::{Rule, quote};
use raftbank::nakamoto::Example;
use raftbank::scenario::library::LIBRARY;

/// The fewest letters that are taken for the beginning of a name.
const PREFIX_MIN: usize = 4;

/// Returns the parser of a rule, with which clap lists, suggests and completes the names.
pub fn rule_parser() -> impl TypedValueParser<Value = Rule> {
    PossibleValuesParser::new(Rule::ALL.map(Rule::name)).try_map(|name| name.parse::<Rule>())
}

/// Returns the names of the lessons and of the prepared runs of `raftbank compare`.
pub fn playable() -> impl Iterator<Item = &'static str> + Clone {
    let lessons = LIBRARY.iter().map(|lesson| lesson.name);
    lessons.chain(Example::ALL.iter().map(|example| example.name))
}

/// Returns the known name that a misspelt or unfinished one most likely means.
pub fn closest(
    typed: &str,
    mut known: impl Iterator<Item = &'static str> + Clone,
) -> Option<&'static str> {
    let plain = |name: &str| name.to_lowercase().replace(['-', ' '], "_");
    // Comparing takes quadratic time, so pasted text is cut short.
    let typed = plain(&quote(typed));
    let distance = |name: &&str| strsim::osa_distance(&typed, &plain(name));
    let misspelt =
        known.clone().filter(|name| distance(name) <= name.len() / 3).min_by_key(distance);
    let is_begun = |name: &&str| typed.len() >= PREFIX_MIN && plain(name).starts_with(&typed);
    misspelt.or_else(|| known.find(is_begun))
}
