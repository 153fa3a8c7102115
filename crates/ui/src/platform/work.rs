//! The store for what a visitor writes: answers, scripts, lesson drafts and the lab's logs.
//!
//! Like the saved bank, these texts survive a killed browser, and another page that clears
//! `localStorage`. `www/js/work.js` does that for both of the page's WebAssembly modules.
//!
//! If two texts for one key were written without sight of each other, the store merges them. A
//! list then has the lines of both, and the older draft joins the earlier ones as a JSON string.

/// The key of the progress in the course.
pub(crate) const PROGRESS_KEY: &str = "raftbank-lessons";

/// Texts by their keys, which all tabs share. To delete a text, store an empty one.
pub trait WorkStore {
    fn get(&self, key: &str) -> Option<String>;

    /// Returns whether the text was stored.
    fn set(&self, key: &str, text: &str) -> bool;
}

/// Deletes a key's text, and returns whether it is gone.
pub(crate) fn clear(store: &dyn WorkStore, key: &str) -> bool {
    !has_text(store, key) || store.set(key, "")
}

pub(crate) fn has_text(store: &dyn WorkStore, key: &str) -> bool {
    store.get(key).is_some_and(|text| !text.is_empty())
}
