//! Reads what earlier releases left in the browser.

pub(crate) mod attacks;
pub(crate) mod homework;
pub(crate) mod replacement;
pub(crate) mod screen;

use crate::platform::work::WorkStore;

/// Reads the lesson drafts of release 0.5.0, newest first.
pub(crate) fn lesson_drafts(store: &dyn WorkStore) -> Vec<String> {
    keyed_lesson_drafts(store).into_iter().rev().map(|(_, text)| text).collect()
}

/// Deletes a lesson from the drafts of release 0.5.0, and returns whether it is gone from them.
pub(crate) fn delete_lesson_draft(store: &dyn WorkStore, lesson: &str) -> bool {
    let drafts = keyed_lesson_drafts(store);
    drafts.iter().filter(|(_, text)| text == lesson).all(|(key, _)| store.set(key, ""))
}

/// Lists the keys and the texts of those drafts, oldest first.
fn keyed_lesson_drafts(store: &dyn WorkStore) -> Vec<(String, String)> {
    const OLDEST_KEY: &str = "raftbank-draft-before";
    let read = |key: String| store.get(&key).map(|text| (key, text));
    let later = (2..).map_while(|number| read(format!("{OLDEST_KEY}-{number}")));
    read(OLDEST_KEY.to_owned()).into_iter().chain(later).collect()
}
