//! *Grade homework*: a teacher pastes links or drops files, and gets the table and the CSV of
//! `raftbank grade`.
//!
//! `raftbank-grade` reads and grades the links. This module keeps what the teacher has added, as a
//! list of [`Source`]s, and draws the results.
//!
//! # Caveats
//!
//! - A class is other people's data, so it stays in memory, and a reload drops it. Even
//!   `sessionStorage` is written to disk, and comes back when somebody restores the browser's tabs.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
mod legacy;
mod source;
mod status;
#[cfg(test)]
mod tests;

use raftbank_grade::Class;
use source::Source;

/// The name of a paste in the list of sources, before its number.
const PASTE: &str = "paste";

/// The mark without which Excel reads a CSV file in a legacy encoding, and garbles names.
const BYTE_ORDER_MARK: char = '\u{feff}';

/// The files and pastes that a teacher has added, and their grades so far.
#[derive(Default)]
pub(crate) struct Gradebook {
    sources: Vec<Source>,
    /// The sources that were removed last, each with its position, for Undo.
    removed: Vec<(usize, Source)>,
    class: Class,
}

/// The refusal of a file whose name and content are in the list. Each of its links would be marked
/// as a copy of itself.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct AlreadyAdded;

impl Gradebook {
    /// Grades the one link with which the page was opened.
    pub(crate) fn of_link(link: &str) -> Self {
        let mut gradebook = Self::default();
        gradebook.class.add_link("this link", link);
        gradebook
    }

    /// Adds the text of a paste or a drop. `html` is its formatted form, or empty.
    pub(crate) fn add_paste(&mut self, text: &str, html: &str) {
        let numbers = self
            .all_sources()
            .filter_map(|source| source.name.strip_prefix(PASTE)?.trim_start().parse::<u32>().ok());
        let name = format!("{PASTE} {}", numbers.max().unwrap_or(0).saturating_add(1));
        if let Some(source) = Source::of_paste(name, text, html) {
            self.add(source);
        }
    }

    /// Adds a file or a folder.
    pub(crate) fn add_file(&mut self, source: Source) -> Result<(), AlreadyAdded> {
        if self.sources.contains(&source) {
            return Err(AlreadyAdded);
        }
        self.add(source);
        Ok(())
    }

    fn add(&mut self, source: Source) {
        source.add_to(&mut self.class);
        self.sources.push(source);
    }

    /// Removes the source at this position.
    pub(crate) fn remove(&mut self, position: usize) {
        if position < self.sources.len() {
            self.removed = vec![(position, self.sources.remove(position))];
            self.grade_again();
        }
    }

    pub(crate) fn clear(&mut self) {
        self.removed = self.sources.drain(..).enumerate().collect();
        self.grade_again();
    }

    /// Brings back the sources that were removed last, and keeps any that were added since.
    pub(crate) fn undo(&mut self) {
        for (position, source) in self.removed.drain(..) {
            if !self.sources.contains(&source) {
                self.sources.insert(position.min(self.sources.len()), source);
            }
        }
        self.grade_again();
    }

    fn all_sources(&self) -> impl Iterator<Item = &Source> {
        self.sources.iter().chain(self.removed.iter().map(|(_, source)| source))
    }

    /// Starts from the first link, because a row's notes depend on all other rows.
    fn grade_again(&mut self) {
        self.class = Class::default();
        self.sources.iter().for_each(|source| source.add_to(&mut self.class));
    }

    /// Returns the file that *Download CSV* saves.
    pub(crate) fn csv(&self) -> String {
        format!("{BYTE_ORDER_MARK}{}", self.class.csv())
    }
}
