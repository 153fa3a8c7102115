//! The text in the lesson editor, and the visitor's other lessons.

use super::TEMPLATE;
use crate::legacy;
use crate::model::drafts::{Drafts, Format};
use crate::platform::deletion;
use crate::platform::work::WorkStore;
use std::rc::Rc;

pub(crate) struct Lessons;

impl Format for Lessons {
    const LAST_KEY: &str = "raftbank-draft";
    const EARLIER_KEY: &str = "raftbank-draft-earlier";
    const TEMPLATE: &str = TEMPLATE;

    fn former_texts(store: &dyn WorkStore) -> Vec<String> {
        legacy::lesson_drafts(store)
    }
}

/// The texts to delete.
#[derive(Clone, Copy)]
pub(crate) enum Deletion {
    Shown,
    All,
}

pub(crate) struct Document<S> {
    /// The text that is shown. It is nobody's work until it is edited.
    pub text: Rc<str>,
    pub drafts: Drafts<Lessons, S>,
    /// The run or the lesson that was last opened as text.
    opened: Option<Rc<str>>,
}

impl<S: WorkStore> Document<S> {
    pub(crate) fn load(store: S) -> Self {
        let drafts = Drafts::new(store);
        drafts.list_former_texts();
        Self { text: drafts.last().unwrap_or(TEMPLATE.into()), drafts, opened: None }
    }

    pub(crate) fn edit(&mut self, text: &str) {
        // An opened lesson may be one that was shared, which stays beside its new version.
        if self.opened.as_ref().is_some_and(|opened| Rc::ptr_eq(opened, &self.text)) {
            self.drafts.keep(text, None);
        } else {
            self.drafts.edit(&self.text, text);
        }
        self.text = text.into();
    }

    /// Shows a text, once for each request, so that a return to the editor keeps the edits.
    pub(crate) fn open(&mut self, text: &Rc<str>) {
        if !self.opened.replace(text.clone()).is_some_and(|before| Rc::ptr_eq(&before, text)) {
            self.text = text.clone();
        }
    }

    /// Deletes texts from the store and from the editor. The page says so if that fails.
    pub(crate) fn delete(&mut self, which: Deletion) {
        let texts = match which {
            Deletion::Shown => vec![self.text.clone()],
            Deletion::All => self.drafts.all(),
        };
        let mut are_all_gone = true;
        for text in texts {
            let is_gone = legacy::delete_lesson_draft(self.drafts.store(), &text)
                && self.drafts.remove(&text);
            if is_gone && text == self.text {
                self.text = TEMPLATE.into();
            }
            are_all_gone &= is_gone;
        }
        deletion::report(are_all_gone);
    }

    pub(crate) fn restore(&mut self) {
        if let Some(previous) = self.drafts.previous(&self.text) {
            self.text = previous;
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use std::cell::RefCell;
    use std::collections::BTreeMap;

    #[derive(Default)]
    struct Store(RefCell<BTreeMap<String, String>>);

    impl WorkStore for &Store {
        fn get(&self, key: &str) -> Option<String> {
            self.0.borrow().get(key).cloned()
        }

        fn set(&self, key: &str, text: &str) -> bool {
            self.0.borrow_mut().insert(key.to_owned(), text.to_owned());
            true
        }
    }

    /// Returns the texts that presses of *Restore the previous text* go through after a reload.
    fn restored(store: &Store, presses: usize) -> Vec<String> {
        let mut document = Document::load(store);
        let press = |_| {
            document.restore();
            document.text.to_string()
        };
        (0..presses).map(press).collect()
    }

    #[test]
    fn the_texts_of_release_0_5_0_stay_beside_new_ones() {
        let store = &Store::default();
        for (suffix, text) in [("-before", "A"), ("-before-2", "B"), ("", "C")] {
            store.set(&format!("raftbank-draft{suffix}"), text);
        }
        let mut document = Document::load(store);
        document.open(&"run".into());
        document.edit("run!");
        assert_eq!(restored(store, 5), ["C", "B", "A", "run!", "C"]);
    }

    #[test]
    fn a_deleted_lesson_is_left_under_no_key_of_any_release() {
        let store = &Store::default();
        for (suffix, text) in [
            ("-before", "secret A"),
            ("-before-2", "secret B"),
            ("-earlier", "\"secret B\""),
            ("", "secret C"),
        ] {
            store.set(&format!("raftbank-draft{suffix}"), text);
        }
        let is_stored = |words| store.0.borrow().values().any(|text| text.contains(words));
        let mut document = Document::load(store);
        document.restore();
        document.delete(Deletion::Shown);
        assert_eq!(&*document.text, TEMPLATE);
        assert!(!is_stored("secret B"));
        assert_eq!(restored(store, 2), ["secret A", "secret C"]);

        document.delete(Deletion::All);
        assert!(!is_stored("secret"));
    }

    #[test]
    fn a_lesson_of_any_length_that_is_pasted_over_or_cleared_is_kept() {
        let written =
            ["title \"Mine\"", "cluster servers=3\nrun 1s\n", &TEMPLATE.replace('4', "5")];
        for lesson in written {
            for replacement in ["", "x", &TEMPLATE.replace('4', "6")] {
                let store = &Store::default();
                let mut document = Document::load(store);
                document.edit(lesson);
                document.edit(replacement);
                assert_eq!(restored(store, 1), [lesson], "{replacement}");
            }
        }
    }

    #[test]
    fn a_return_to_the_editor_keeps_the_edits_of_a_run() {
        let (store, run) = (&Store::default(), "run".into());
        let mut document = Document::load(store);
        document.open(&run);
        document.edit("run!");
        document.edit("run!!");
        document.open(&run);
        assert_eq!(document.drafts.all(), [document.text], "typing keeps one text");
    }
}
