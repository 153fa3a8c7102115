//! The command palette: searches actions, lessons and views by keywords in any order.
//!
//! Text that parses as a scenario action, such as `crash S1` or `S1 S2; S3`, is offered first, as are
//! a payment and a cluster's size in plain words. The Raft paper's terms lead to their lessons and to
//! the glossary.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
mod controls;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod tools;
mod typed;
mod view_model;
mod views;

use crate::model::command::Command;
use crate::model::selection::Panel;
use crate::model::server_actions::ServerAction;
use crate::text::word_search::{SearchTerms, Word};
use crate::widgets::Icon;
use raftbank_bank::base::ServerId;
use raftbank_sim::sim::World;
use view_model::entries;

/// The state of the open palette: the query, its results and the highlighted one.
pub(crate) struct Search {
    /// The world as it was when the palette opened, so that the list does not change under the
    /// user.
    world: World,
    server_actions: Vec<ServerAction>,
    pub typed: String,
    pub found: Vec<Found>,
    pub chosen: usize,
}

impl Search {
    #[cfg(test)]
    pub(crate) fn new(world: World) -> Self {
        Self::offering(world.clone(), &|server| {
            crate::model::server_actions::unrestricted(&world, server)
        })
    }

    /// Starts a search with the actions that the page has for each server.
    pub(crate) fn offering(
        world: World,
        actions_of: &dyn Fn(ServerId) -> Vec<ServerAction>,
    ) -> Self {
        let server_actions: Vec<_> = world.nodes().flat_map(|(id, _)| actions_of(id)).collect();
        let found = search(&entries(&world, &server_actions, ""), "");
        Self { world, server_actions, typed: String::new(), found, chosen: 0 }
    }

    /// Replaces the query, and highlights the best match.
    pub(crate) fn set_text(&mut self, typed: String) {
        self.found = search(&entries(&self.world, &self.server_actions, &typed), &typed);
        self.chosen = best_match(&self.found, &typed);
        self.typed = typed;
    }

    /// Moves the highlight down or up. It wraps around at the ends.
    pub(crate) fn move_by(&mut self, lines: isize) {
        let count = self.found.len().max(1) as isize;
        self.chosen = (self.chosen as isize + lines).rem_euclid(count) as usize;
    }
}

/// The sections of the result list, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Group {
    Do,
    Learn,
    Show,
    Events,
}

impl Group {
    pub(crate) const ALL: [Self; 4] = [Self::Do, Self::Learn, Self::Show, Self::Events];

    pub(crate) fn name(self) -> &'static str {
        ["Do", "Learn", "Show", "Events"][self as usize]
    }

    /// Returns the most results that the group shows.
    fn limit(self) -> usize {
        [5, 4, 4, 1][self as usize]
    }
}

/// Something that the palette can find, with the command that choosing it sends.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Entry {
    pub group: Group,
    pub icon: Icon,
    pub name: String,
    pub about: String,
    /// Further search keywords.
    pub also: &'static str,
    pub key: Option<&'static str>,
    /// Whether the entry was made for this query, such as a typed glossary term. These rank first.
    pub is_on_term: bool,
    pub command: Command,
}

impl Entry {
    /// Returns the texts that a query is matched against, the most important first.
    fn texts(&self) -> [&str; 3] {
        [&self.name, &self.about, self.also]
    }
}

/// An entry that matches the query.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Found {
    pub entry: Entry,
    /// The name in segments, each with whether it matches the query.
    pub name: Vec<(String, bool)>,
    pub about: Vec<(String, bool)>,
}

/// Returns the best entries of each group that contain every word of the query. Matches in the name
/// rank first. An empty query matches everything.
fn search(entries: &[Entry], text: &str) -> Vec<Found> {
    let terms = SearchTerms::new(text);
    let mut found = Vec::new();
    for group in Group::ALL {
        let in_group = entries.iter().filter(|entry| entry.group == group);
        let ranked = in_group.filter_map(|entry| {
            let rank = if entry.is_on_term { 0 } else { rank(entry.texts(), &terms)? + 1 };
            Some((rank, entry))
        });
        let mut ranked: Vec<(usize, &Entry)> = ranked.collect();
        ranked.sort_by_key(|(rank, _)| *rank);
        found.extend(ranked.into_iter().take(group.limit()).map(|(_, entry)| Found {
            name: marked(&entry.name, &terms),
            about: marked(&entry.about, &terms),
            entry: entry.clone(),
        }));
    }
    found
}

/// Returns the position of the entry with exactly the typed name, or else of the first. A lesson
/// that only mentions the words, or a definition, gives way to a view that matches them as well.
fn best_match(found: &[Found], typed: &str) -> usize {
    let entries = || found.iter().map(|found| &found.entry);
    let is_named =
        |entry: &Entry| !entry.is_on_term && entry.name.eq_ignore_ascii_case(typed.trim());
    if let Some(position) = entries().position(is_named) {
        return position;
    }
    let is_definition = |entry: &Entry| {
        entry.is_on_term && matches!(entry.command, Command::Show(Some(Panel::Glossary)))
    };
    let only_mentions = |entry: &Entry| entry.group == Group::Learn && !entry.is_on_term;
    if !entries().next().is_some_and(|first| only_mentions(first) || is_definition(first)) {
        return 0;
    }
    let terms = SearchTerms::new(typed);
    // The best rank wins, and on a tie anything but a lesson. A definition and the entry that
    // searches the events quote the query, so they would always match.
    let ranks = entries()
        .enumerate()
        .filter(|(_, entry)| entry.group != Group::Events && !is_definition(entry));
    let ranks = ranks.filter_map(|(position, entry)| {
        Some((rank(entry.texts(), &terms)?, entry.group == Group::Learn, position))
    });
    ranks.min().map_or(0, |(.., position)| position)
}

/// Ranks an item by where the query's words occur in its name, description and keywords. 0 is best;
/// `None` means that a word is missing.
pub(crate) fn rank(texts: [&str; 3], terms: &SearchTerms) -> Option<usize> {
    let rank_of = |word| texts.iter().position(|text| Word::find(word, text).is_some());
    terms.words().iter().map(rank_of).sum()
}

/// Splits a text into segments, each with whether it matches the query.
fn marked(text: &str, terms: &SearchTerms) -> Vec<(String, bool)> {
    let mut ranges: Vec<_> = terms.words().iter().filter_map(|word| word.find(text)).collect();
    ranges.sort_by_key(|range| range.start);
    let mut parts = Vec::new();
    let mut done = 0;
    for range in ranges {
        if range.start < done {
            continue;
        }
        parts.push((text[done..range.start].to_owned(), false));
        done = range.end;
        parts.push((text[range].to_owned(), true));
    }
    parts.push((text[done..].to_owned(), false));
    parts.retain(|(part, _)| !part.is_empty());
    parts
}
