//! The store for what a visitor writes: answers, scripts, lesson drafts and the lab's logs.
//!
//! Like the saved bank, these texts survive a killed browser, and another page that clears
//! `localStorage`. `www/js/work.js` does that for both of the page's WebAssembly modules.

/// The key of the progress in the course.
pub(crate) const PROGRESS_KEY: &str = "raftbank-lessons";

/// Texts by their keys, which all tabs share. To delete a text, store an empty one.
pub trait WorkStore {
    fn get(&self, key: &str) -> Option<String>;

    /// Returns whether the text was stored.
    fn set(&self, key: &str, text: &str) -> bool;
}
