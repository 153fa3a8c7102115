//! The built-in course: the tour, the lessons by chapter, and the challenges.
//!
//! Each is a scenario file in its chapter's folder, shared by the page, the command line and the
//! tests. The WebAssembly build contains only the metadata; the page fetches a text when it is
//! opened.

mod archive;
mod core_path;
mod registry;

pub use core_path::core_path;
pub use registry::LIBRARY;

/// The name of the introductory tour.
pub const TOUR: &str = "tour";

/// The name of the challenge *Try to make the bank lose money*.
pub const LOSE_MONEY: &str = "lose_money";

/// A lesson, a challenge or the tour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The name used in commands and links.
    pub name: &'static str,
    pub chapter: Chapter,
    pub title: &'static str,
    /// A one-sentence summary, equal to the scenario's first line.
    pub summary: &'static str,
    /// Additional search keywords.
    pub words: &'static str,
    /// The path of the file, relative to the library's folder.
    pub file: &'static str,
    #[cfg(not(target_arch = "wasm32"))]
    text: &'static str,
}

/// The lessons that the page does not list, because they mostly repeat another one. They are still
/// reached from links, from the search, and from the switches that turn Raft's rules off.
const UNLISTED: [&str; 7] = [
    "persistent_vote",
    "exactly_once",
    "commit_current_term",
    "read_confirmation",
    "who_signed_what",
    "to_forget_is_to_lie",
    "what_nobody_can_prove",
];

impl Entry {
    /// Whether the page's Learn panel lists it in its chapter.
    pub fn is_listed(&self) -> bool {
        !UNLISTED.contains(&self.name)
    }

    /// Returns the scenario's text.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn text(&self) -> &'static str {
        self.text
    }
}

/// The chapters of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Chapter {
    /// The introductory tour.
    Tour,
    Idea,
    Elections,
    Agreement,
    Failures,
    Chain,
    /// Lessons that show the purpose of each rule by switching it off.
    Rules,
    /// Tasks for the reader.
    Challenges,
}

impl Chapter {
    /// All chapters, in reading order.
    pub const ALL: [Self; 8] = [
        Self::Tour,
        Self::Idea,
        Self::Elections,
        Self::Agreement,
        Self::Failures,
        Self::Chain,
        Self::Rules,
        Self::Challenges,
    ];

    pub fn name(self) -> &'static str {
        match self {
            Self::Tour => "Tour",
            Self::Idea => "The idea",
            Self::Elections => "Elections",
            Self::Agreement => "Agreement",
            Self::Failures => "When things break",
            Self::Chain => "The chain",
            Self::Rules => "Rules and what they are for",
            Self::Challenges => "Challenges",
        }
    }

    /// Returns a one-sentence summary of the chapter.
    pub fn summary(self) -> &'static str {
        match self {
            Self::Tour => "The whole bank in two minutes.",
            Self::Idea => "One bank on five servers, and why that is hard.",
            Self::Elections => "How servers choose a leader without being told.",
            Self::Agreement => "How a payment is committed, and stays committed.",
            Self::Failures => "Crashes, partitions and slow disks, one at a time.",
            Self::Chain => "Hashes, mining and forks, under Raft and in Bitcoin.",
            Self::Rules => "Switch one off and watch what goes wrong.",
            Self::Challenges => "Make the bank lose money. Elect S3. Stop the bank.",
        }
    }

    /// Iterates over the chapter's lessons in reading order.
    pub fn lessons(self) -> impl Iterator<Item = &'static Entry> {
        LIBRARY.iter().filter(move |entry| entry.chapter == self)
    }
}

/// Finds an entry by name or title, including those of earlier releases.
pub fn find(name: &str) -> Option<&'static Entry> {
    let name = crate::legacy::lesson_with_former_title(name).unwrap_or(name);
    LIBRARY.iter().chain(archive::ARCHIVE).find(|entry| entry.name == name || entry.title == name)
}
