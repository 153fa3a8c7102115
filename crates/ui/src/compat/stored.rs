//! Reads what earlier releases left in the browser.

pub(crate) mod attacks;
pub(crate) mod homework;
pub(crate) mod replacement;

use crate::platform::work::WorkStore;

/// Reads the lesson drafts of release 0.5.0, which has one key for each, oldest first.
pub(crate) fn lesson_drafts(store: &dyn WorkStore) -> Vec<String> {
    const OLDEST_KEY: &str = "raftbank-draft-before";
    let later = (2..).map_while(|number| store.get(&format!("{OLDEST_KEY}-{number}")));
    let mut texts: Vec<String> = store.get(OLDEST_KEY).into_iter().chain(later).collect();
    texts.reverse();
    texts
}
