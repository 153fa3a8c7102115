//! The scripts that the visitor has written in Change Raft, and their place in `localStorage`.
//!
//! Typing changes only the script on the screen. If another one is stored as the last edit, because
//! the visitor has opened a link, pressed *Reset* or used a second tab, that one moves to the list
//! of earlier scripts first. Only [`Drafts::delete`] removes a script.

use raftbank_change::{FIGURE_2, MAX_SCRIPT_BYTES, SUGGESTIONS, link_code, script_of_link};
use std::rc::Rc;

/// The key of the script as the visitor last edited it.
const LAST_KEY: &str = "raftbank-change-draft";

/// The key of the earlier scripts, newest first. Each line is a link's code, which holds only the
/// changed lines, because the saved bank needs most of the storage.
const EARLIER_KEY: &str = "raftbank-change-earlier";

/// The browser's `localStorage`, or a test's.
pub(crate) trait Storage {
    fn get(&self, key: &str) -> Option<String>;
    /// Returns whether the text was stored.
    fn set(&mut self, key: &str, text: &str) -> bool;
}

/// The visitor's scripts. The stored ones are read anew each time, since another tab may write.
#[derive(Default)]
pub(crate) struct Drafts<S> {
    storage: S,
    /// The scripts that could not be stored, newest first.
    unsaved: Vec<Rc<str>>,
}

impl<S: Storage> Drafts<S> {
    /// Returns the script that was edited last.
    pub(crate) fn last(&self) -> Option<Rc<str>> {
        self.unsaved.first().cloned().or_else(|| self.storage.get(LAST_KEY).map(Rc::from))
    }

    /// Lists the scripts that hold work of the visitor's, newest first.
    pub(crate) fn all(&self) -> Vec<Rc<str>> {
        let earlier =
            self.earlier_codes().into_iter().filter_map(|code| script_of_link(&code).ok());
        let stored = self.storage.get(LAST_KEY).into_iter().chain(earlier).map(Rc::from);
        let mut scripts = Vec::new();
        for script in self.unsaved.iter().cloned().chain(stored) {
            if holds_work(&script) && !scripts.contains(&script) {
                scripts.push(script);
            }
        }
        scripts
    }

    /// Whether the visitor has typed this script.
    pub(crate) fn has(&self, script: &str) -> bool {
        self.last().iter().chain(&self.all()).any(|own| **own == *script)
    }

    pub(crate) fn is_unsaved(&self, script: &str) -> bool {
        self.unsaved.iter().any(|unsaved| **unsaved == *script)
    }

    /// Records an edit that has turned `before` into `after`.
    pub(crate) fn edit(&mut self, before: &str, after: &str) {
        // To select everything and paste is to begin another script.
        let continued = is_continued(before, after).then_some(before);
        self.unsaved.retain(|script| Some(&**script) != continued && **script != *after);
        if !self.store(after, continued) {
            self.unsaved.insert(0, after.into());
        }
    }

    /// Adds a script that was deleted by mistake.
    pub(crate) fn restore(&mut self, script: &str) {
        if !self.store(script, None) {
            self.unsaved.insert(0, script.into());
        }
    }

    pub(crate) fn delete(&mut self, script: &str) {
        self.unsaved.retain(|unsaved| **unsaved != *script);
        self.remove_earlier(script);
        if self.storage.get(LAST_KEY).as_deref() == Some(script) {
            self.storage.set(LAST_KEY, FIGURE_2);
        }
    }

    /// Stores a script as the last edit, in place of the one that it continues. The writes are
    /// ordered so that nothing is lost if the browser refuses one.
    fn store(&mut self, script: &str, continued: Option<&str>) -> bool {
        if script.len() > MAX_SCRIPT_BYTES {
            return false;
        }
        let other = self.storage.get(LAST_KEY).filter(|last| Some(last.as_str()) != continued);
        if let Some(other) = other.filter(|other| holds_work(other)) {
            let mut codes = self.earlier_codes();
            let code = link_code(&other);
            codes.retain(|earlier| *earlier != code);
            codes.insert(0, code);
            if !self.storage.set(EARLIER_KEY, &codes.join("\n")) {
                return false;
            }
        }
        let is_stored = self.storage.set(LAST_KEY, script);
        if is_stored && let Some(continued) = continued {
            self.remove_earlier(continued);
        }
        is_stored
    }

    fn earlier_codes(&self) -> Vec<String> {
        self.storage.get(EARLIER_KEY).unwrap_or_default().lines().map(str::to_owned).collect()
    }

    fn remove_earlier(&mut self, script: &str) {
        let mut codes = self.earlier_codes();
        let count = codes.len();
        codes.retain(|code| script_of_link(code).as_deref() != Ok(script));
        if codes.len() < count {
            self.storage.set(EARLIER_KEY, &codes.join("\n"));
        }
    }
}

/// Whether a script is more than what the page can give back anyway.
fn holds_work(script: &str) -> bool {
    let is_suggested = || SUGGESTIONS.iter().any(|suggestion| suggestion.script() == script);
    !script.trim().is_empty() && script != FIGURE_2 && !is_suggested()
}

/// Whether an edit works on a script instead of replacing it. It replaces the script if it removes
/// many lines at once, or puts other lines in the place of several, as pasting another version does.
fn is_continued(before: &str, after: &str) -> bool {
    const MAX_REMOVED_LINES: usize = 10;
    let (before, after) = (before.as_bytes(), after.as_bytes());
    let is_equal = |(old, new): &(&u8, &u8)| old == new;
    let start = before.iter().zip(after).take_while(is_equal).count();
    let (before, after) = (&before[start..], &after[start..]);
    let end = before.iter().rev().zip(after.iter().rev()).take_while(is_equal).count();
    let changed_lines = |text: &[u8]| text[..text.len() - end].split(|byte| *byte == b'\n').count();
    let (removed, added) = (changed_lines(before), changed_lines(after));
    removed == 1 || added == 1 && removed <= MAX_REMOVED_LINES
}

#[cfg(all(test, not(target_arch = "wasm32")))]
pub(super) mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use std::cell::{Cell, RefCell};
    use std::collections::BTreeMap;

    /// A storage that tabs can share, and that can refuse the writes to one key.
    #[derive(Clone, Default)]
    pub(crate) struct Shared {
        values: Rc<RefCell<BTreeMap<String, String>>>,
        refused: Rc<Cell<&'static str>>,
    }

    impl Storage for Shared {
        fn get(&self, key: &str) -> Option<String> {
            self.values.borrow().get(key).cloned()
        }

        fn set(&mut self, key: &str, text: &str) -> bool {
            let is_taken = self.refused.get() != key;
            if is_taken {
                self.values.borrow_mut().insert(key.to_owned(), text.to_owned());
            }
            is_taken
        }
    }

    fn tab(storage: &Shared) -> Drafts<Shared> {
        Drafts { storage: storage.clone(), unsaved: Vec::new() }
    }

    /// Returns the drafts of a visitor who has typed these scripts.
    pub(crate) fn typed(scripts: &[&str]) -> Drafts<Shared> {
        let mut drafts = Drafts::default();
        scripts.iter().for_each(|script| drafts.edit(FIGURE_2, script));
        drafts
    }

    fn script(note: &str) -> Rc<str> {
        format!("{FIGURE_2}// {note}").into()
    }

    #[test]
    fn typing_keeps_one_draft_and_typing_in_another_script_keeps_both() {
        let storage = Shared::default();
        let mut drafts = tab(&storage);
        drafts.edit(FIGURE_2, &script("a"));
        drafts.edit(&script("a"), &script("ab"));
        assert_eq!(drafts.all(), [script("ab")]);

        let suggested = SUGGESTIONS[0].script();
        let second: Rc<str> = format!("{suggested} ").into();
        drafts.edit(&suggested, &second);
        assert_eq!(tab(&storage).all(), [second.clone(), script("ab")]);

        drafts.edit(&script("ab"), &script("abc"));
        assert_eq!(tab(&storage).all(), [script("abc"), second]);
    }

    #[test]
    fn a_script_that_is_pasted_over_or_cleared_is_kept() {
        for replacement in ["", "x", &SUGGESTIONS[0].script()] {
            let mut drafts = tab(&Shared::default());
            drafts.edit(FIGURE_2, &script("a"));
            drafts.edit(&script("a"), replacement);
            assert_eq!(drafts.last().as_deref(), Some(replacement));
            assert!(drafts.all().contains(&script("a")), "{replacement}");
        }
    }

    #[test]
    fn only_the_deleted_script_is_gone_and_it_can_be_restored() {
        let mut drafts = tab(&Shared::default());
        for note in ["a", "b", "c"] {
            drafts.edit(FIGURE_2, &script(note));
        }
        drafts.delete(&script("c"));
        drafts.delete(&script("a"));
        assert_eq!(drafts.all(), [script("b")]);
        drafts.restore(&script("a"));
        assert_eq!(drafts.all(), [script("a"), script("b")]);
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

        /// Two tabs type in three scripts, while the browser refuses some writes.
        #[test]
        fn no_script_is_lost(edits in prop::collection::vec((0..2_usize, 0..3_usize, 0..5_usize), 1..12)) {
            let storage = Shared::default();
            let mut tabs = [tab(&storage), tab(&storage)];
            let mut notes = ["a", "b", "c"].map(str::to_owned);
            let mut saved = BTreeMap::new();
            for (in_tab, number, refusal) in edits {
                storage.refused.set([LAST_KEY, EARLIER_KEY].get(refusal).unwrap_or(&""));
                let before = script(&notes[number]);
                notes[number].push('x');
                let after = script(&notes[number]);
                tabs[in_tab].edit(&before, &after);
                prop_assert!(tabs[in_tab].all().contains(&after));
                if !tabs[in_tab].is_unsaved(&after) {
                    saved.insert(number, after);
                }
                let reloaded = tab(&storage).all();
                prop_assert!(saved.values().all(|script| reloaded.contains(script)));
            }
        }
    }
}
