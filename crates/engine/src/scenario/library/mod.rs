//! The course: lessons in chapters, challenges, and the tour.
//!
//! Each is a scenario in a file of its own, in its chapter's folder beside this one. The page, the
//! command line and the tests share them. The page's engine knows only their names: it fetches the
//! texts once somebody wants one.

mod archive;
mod registry;

pub use archive::Group;
pub use registry::LIBRARY;

/// The name of the tour, for the first visit.
pub const TOUR: &str = "tour";

/// A lesson, a challenge or the tour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Its name in commands and links.
    pub name: &'static str,
    pub chapter: Chapter,
    pub title: &'static str,
    /// What it shows, in a sentence.
    pub summary: &'static str,
    /// Other words by which people look for it.
    pub words: &'static str,
    /// Where its file is, in the library's folder.
    pub file: &'static str,
    #[cfg(not(target_arch = "wasm32"))]
    text: &'static str,
}

#[cfg(not(target_arch = "wasm32"))]
impl Entry {
    /// The scenario.
    pub fn text(&self) -> &'static str {
        self.text
    }
}

/// The chapters of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Chapter {
    /// For the first visit.
    Tour,
    Idea,
    Elections,
    Agreement,
    Failures,
    Chain,
    /// What each rule is for: lessons in which it is switched off.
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

    /// What it is about, in a sentence.
    pub fn summary(self) -> &'static str {
        match self {
            Self::Tour => "The whole bank in two minutes.",
            Self::Idea => "One bank on five servers, and why that is hard.",
            Self::Elections => "How servers choose a leader without being told.",
            Self::Agreement => "How a payment becomes final, and stays so.",
            Self::Failures => "Crashes, cuts and slow disks, one at a time.",
            Self::Chain => "What proof of work adds, and what it doesn't.",
            Self::Rules => "Switch one off and watch what goes wrong.",
            Self::Challenges => "Elect S3. Stop the bank. Lose a block on purpose.",
        }
    }

    /// Its lessons, in reading order.
    pub fn lessons(self) -> impl Iterator<Item = &'static Entry> {
        LIBRARY.iter().filter(move |entry| entry.chapter == self)
    }
}

/// The entry with this name or title, in the course or from an earlier release.
pub fn find(name: &str) -> Option<&'static Entry> {
    LIBRARY.iter().chain(archive::ARCHIVE).find(|entry| entry.name == name || entry.title == name)
}
