//! The scripts that the visitor has written in Change Raft, as they are stored.

use raftbank_change::{FIGURE_2, MAX_SCRIPT_BYTES, SUGGESTIONS, link_code, script_of_link};
use raftbank_ui::model::drafts::{self, Format};

pub(crate) type Drafts<S> = drafts::Drafts<Scripts, S>;

#[derive(Default)]
pub(crate) struct Scripts;

impl Format for Scripts {
    const LAST_KEY: &str = "raftbank-change-draft";
    const EARLIER_KEY: &str = "raftbank-change-earlier";
    const TEMPLATE: &str = FIGURE_2;
    const BYTES_MAX: usize = MAX_SCRIPT_BYTES;

    /// Returns a link's code, which holds only the changed lines, because the saved bank needs most
    /// of the storage.
    fn to_line(script: &str) -> String {
        link_code(script)
    }

    /// Reads a link's code, or the JSON string that the store adds when it merges two drafts.
    fn from_line(line: &str) -> Option<String> {
        serde_json::from_str(line).ok().or_else(|| script_of_link(line).ok())
    }

    fn is_built_in(script: &str) -> bool {
        script == FIGURE_2 || SUGGESTIONS.iter().any(|suggestion| suggestion.script() == script)
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
pub(crate) mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use raftbank_ui::platform::work::WorkStore;
    use std::cell::{Cell, RefCell};
    use std::collections::BTreeMap;
    use std::rc::Rc;

    /// A storage that tabs can share, and that can refuse the writes to one key.
    #[derive(Clone, Default)]
    pub(crate) struct Shared {
        values: Rc<RefCell<BTreeMap<String, String>>>,
        refused: Rc<Cell<&'static str>>,
    }

    impl WorkStore for Shared {
        fn get(&self, key: &str) -> Option<String> {
            self.values.borrow().get(key).cloned()
        }

        fn set(&self, key: &str, text: &str) -> bool {
            let is_taken = self.refused.get() != key;
            if is_taken {
                self.values.borrow_mut().insert(key.to_owned(), text.to_owned());
            }
            is_taken
        }
    }

    fn tab(storage: &Shared) -> Drafts<Shared> {
        Drafts::new(storage.clone())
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
        drafts.keep(&script("a"), None);
        assert_eq!(drafts.all(), [script("a"), script("b")]);
    }

    #[test]
    fn a_script_that_the_store_has_displaced_is_listed_and_can_be_deleted() {
        let storage = Shared::default();
        storage.set(Scripts::EARLIER_KEY, &serde_json::to_string(&*script("a")).unwrap());
        assert_eq!(tab(&storage).all(), [script("a")]);
        tab(&storage).delete(&script("a"));
        assert_eq!(storage.get(Scripts::EARLIER_KEY).unwrap(), "");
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
                storage.refused.set([Scripts::LAST_KEY, Scripts::EARLIER_KEY].get(refusal).unwrap_or(&""));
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
