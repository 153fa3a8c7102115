//! The built-in names that arguments take: those of rules, lessons, prepared runs and changes.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use raftbank::base::Rule;
use raftbank::nakamoto::Example;
use raftbank::scenario::library::LIBRARY;
use raftbank_change::SUGGESTIONS;
use raftbank_text::spelling::{self, normalize};

/// The fewest letters that are taken for the beginning of a name.
const PREFIX_MIN: usize = 4;

/// Returns the parser of a rule, with which clap lists, suggests and completes the names.
pub(crate) fn rule_parser() -> impl TypedValueParser<Value = Rule> {
    PossibleValuesParser::new(Rule::ALL.map(Rule::name)).try_map(|name| name.parse::<Rule>())
}

/// Returns the names of the lessons and of the prepared runs of `raftbank compare`.
pub(crate) fn playable() -> impl Iterator<Item = &'static str> + Clone {
    let lessons = LIBRARY.iter().map(|lesson| lesson.name);
    lessons.chain(Example::ALL.iter().map(|example| example.name))
}

/// Returns the names of the suggested changes of `raftbank change`.
pub(crate) fn changes() -> impl Iterator<Item = &'static str> + Clone {
    SUGGESTIONS.iter().map(|change| change.name)
}

/// Returns the known name that a misspelt or unfinished one most likely means.
pub(crate) fn closest(
    typed: &str,
    mut known: impl Iterator<Item = &'static str> + Clone,
) -> Option<&'static str> {
    let typed = normalize(typed);
    let is_begun = |name: &&str| typed.len() >= PREFIX_MIN && normalize(name).starts_with(&typed);
    spelling::closest(&typed, known.clone(), usize::MAX).or_else(|| known.find(is_begun))
}
