//! The exercises that the student has typed or pasted, which are kept as their links' fragments, and
//! the texts of the Paste form that have not become an exercise.
//!
//! An edit replaces the exercise that it continues. One that removes entries leaves the exercise with
//! those entries among the earlier ones.

use super::{Cells, Lab};
use raftbank_ui::model::drafts::{Drafts, Format};
use raftbank_ui::platform::work::WorkStore;
use std::rc::Rc;

/// The start of a draft that is the text of the Paste form.
const FORM: &str = "text=";

#[derive(Default)]
pub(crate) struct Exercises;

impl Format for Exercises {
    const LAST_KEY: &str = "raftbank-lab-draft";
    const EARLIER_KEY: &str = "raftbank-lab-earlier";
    const TEMPLATE: &str = "";
    /// The saved bank needs most of the storage, and the form takes any paste.
    const BYTES_MAX: usize = 64_000;

    fn is_built_in(draft: &str) -> bool {
        form_text(draft).is_some_and(|text| text.trim().is_empty())
    }
}

pub(crate) fn form_draft(text: &str) -> String {
    format!("{FORM}{text}")
}

/// Returns the text for the Paste form, unless the draft is an exercise.
pub(crate) fn form_text(draft: &str) -> Option<&str> {
    draft.strip_prefix(FORM)
}

pub(crate) struct OwnLogs<S> {
    drafts: Drafts<Exercises, S>,
    shown: Version,
    /// The exercise as it was before the latest edits, if those only took entries away. A run of
    /// them, as from a held Backspace, leaves one earlier exercise.
    whole: Version,
    /// Whether the edits have arrived at another saved exercise, which the next one must not replace.
    is_passing: bool,
}

#[derive(Clone)]
struct Version {
    fragment: String,
    cells: Cells,
}

impl Version {
    fn of(lab: &Lab) -> Self {
        Self { fragment: lab.fragment(), cells: lab.cells.clone() }
    }
}

impl<S: WorkStore> OwnLogs<S> {
    pub(crate) fn new(store: S, lab: &Lab) -> Self {
        let shown = Version::of(lab);
        Self { drafts: Drafts::new(store), whole: shown.clone(), shown, is_passing: false }
    }

    /// Notes that another exercise has taken the place of the one that was shown.
    pub(crate) fn open(&mut self, lab: &Lab) {
        self.shown = Version::of(lab);
        self.whole = self.shown.clone();
        self.is_passing = false;
    }

    /// Follows a change of the shown exercise. Entering logs makes it one of the student's.
    pub(crate) fn change(&mut self, lab: &Lab, is_entered: bool) {
        let before = std::mem::replace(&mut self.shown, Version::of(lab));
        let Version { fragment, cells } = &self.shown;
        let has_changed = *fragment != before.fragment;
        // An emptied cell is about to get another term. Its entry is removed only with the cell.
        let has_removed = cells.count() < before.cells.count()
            && cells.filled_count() < self.whole.cells.filled_count();

        if has_removed || has_changed && (is_entered || self.drafts.has(&before.fragment)) {
            let mut continued = (!self.is_passing).then_some(before.fragment.as_str());
            self.is_passing = if has_changed { self.drafts.has(fragment) } else { self.is_passing };
            if has_removed {
                self.drafts.keep(&self.whole.fragment, continued.take());
            }
            self.drafts.keep(fragment, continued);
        }
        if has_changed && !has_removed && cells.filled_count() >= before.cells.filled_count() {
            self.whole = self.shown.clone();
        }
    }

    /// Follows a change of the Paste form's text.
    pub(crate) fn edit_form(&mut self, before: &str, after: &str) {
        self.drafts.edit(&form_draft(before), &form_draft(after));
    }

    /// Keeps the shown exercise, in place of the text from which it was read.
    pub(crate) fn keep_pasted(&mut self, text: &str) {
        self.drafts.keep(&self.shown.fragment, Some(&form_draft(text)));
    }

    /// Whether the latest edits have removed entries, which an earlier exercise still has.
    pub(crate) fn has_kept_removed_entries(&self) -> bool {
        self.whole.fragment != self.shown.fragment && self.has(&self.whole.fragment)
    }

    /// Whether a draft is one of the student's.
    pub(crate) fn has(&self, draft: &str) -> bool {
        self.drafts.all().iter().any(|own| **own == *draft)
    }

    pub(crate) fn is_unsaved(&self, draft: &str) -> bool {
        self.drafts.is_unsaved(draft)
    }

    pub(crate) fn previous(&self, draft: &str) -> Option<Rc<str>> {
        self.drafts.previous(draft)
    }

    /// Deletes a draft from the store. It stays on the screen.
    pub(crate) fn delete(&mut self, draft: &str) {
        self.drafts.delete(draft);
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::change::drafts::tests::Shared;
    use crate::lab::{Caret, Change, Edit, InputKind, Key};

    /// A tab with the lab, which edits as the page does.
    struct Tab {
        lab: Lab,
        own_logs: OwnLogs<Shared>,
    }

    impl Tab {
        fn open(storage: &Shared, code: &str) -> Self {
            let lab = Lab::open(&format!("lab={code}"));
            Self { own_logs: OwnLogs::new(storage.clone(), &lab), lab }
        }

        fn edit(&mut self, edit: Edit) -> Option<Caret> {
            let mut cells = self.lab.cells.clone();
            let caret = cells.edit(edit, None);
            self.lab.apply(Change::Logs(cells));
            self.own_logs.change(&self.lab, true);
            caret
        }

        fn write(&mut self, cell: (usize, usize), text: &str) {
            self.edit(Edit::Input { cell, value: text.to_owned(), kind: InputKind::Other });
        }

        /// Presses Backspace twice.
        fn erase(&mut self, cell: (usize, usize)) {
            self.write(cell, "");
            self.edit(Edit::Key(cell, Key::Erase));
        }
    }

    /// Returns what a later visit finds, newest first.
    fn saved(storage: &Shared) -> Vec<String> {
        let drafts = Drafts::<Exercises, _>::new(storage.clone()).all();
        drafts.iter().map(|draft| draft.replace("lab=", "").replace("&ask=election", "")).collect()
    }

    #[test]
    fn removed_servers_stay_in_one_earlier_exercise() {
        let storage = Shared::default();
        let mut tab = Tab::open(&storage, "1-1.2-1.3");
        tab.write((2, 1), "4");
        tab.edit(Edit::RemoveServer);
        tab.edit(Edit::RemoveServer);
        assert!(tab.own_logs.has_kept_removed_entries());
        tab.write((0, 0), "5");
        assert!(!tab.own_logs.has_kept_removed_entries());
        assert_eq!(saved(&storage), ["5", "1-1.2-1.4"]);
    }

    #[test]
    fn erased_entries_stay_in_one_earlier_exercise() {
        for (columns, left) in [(&[3, 2, 1][..], "1"), (&[2, 1], "1.5")] {
            let storage = Shared::default();
            let mut tab = Tab::open(&storage, "1.2.3.4");
            tab.write((0, 3), "5");
            columns.iter().for_each(|column| tab.erase((0, *column)));
            assert_eq!(saved(&storage), [left, "1.2.3.5"]);
        }
    }

    #[test]
    fn a_correction_and_an_empty_cell_or_server_leave_no_earlier_exercise() {
        let storage = Shared::default();
        let mut tab = Tab::open(&storage, "1.2");
        ["x", "", "3"].into_iter().for_each(|text| tab.write((0, 1), text));
        tab.edit(Edit::Key((0, 1), Key::NextEntry));
        tab.edit(Edit::Key((0, 2), Key::Erase));
        tab.edit(Edit::AddServer);
        tab.edit(Edit::RemoveServer);
        assert_eq!(saved(&storage), ["1.3"]);
    }

    #[test]
    fn edits_beside_a_cell_that_cannot_be_read_are_saved() {
        let storage = Shared::default();
        let mut tab = Tab::open(&storage, "1.1-1.1");
        tab.write((0, 0), "x");
        tab.write((0, 1), "7");
        tab.write((1, 1), "8");
        assert_eq!(saved(&storage), ["x.7-1.8"]);
    }

    #[test]
    fn typing_through_a_saved_exercise_leaves_it_saved() {
        let storage = Shared::default();
        Tab::open(&storage, "1").write((0, 0), "2");
        let mut tab = Tab::open(&storage, "1");
        ["3", "2", "23"].into_iter().for_each(|text| tab.write((0, 0), text));
        assert_eq!(saved(&storage), ["23", "2"]);
    }

    #[test]
    fn two_tabs_keep_their_own_edits_of_one_exercise() {
        let storage = Shared::default();
        Tab::open(&storage, "1-1").write((1, 0), "2");
        let [mut one, mut other] = [(); 2].map(|()| Tab::open(&storage, "1-2"));
        one.write((0, 0), "3");
        other.edit(Edit::RemoveServer);
        one.write((0, 0), "4");
        assert_eq!(saved(&storage), ["4-2", "1", "1-2"]);
    }

    #[test]
    fn the_forms_text_is_kept_until_it_becomes_an_exercise() {
        let storage = Shared::default();
        let mut own_logs = Tab::open(&storage, "1").own_logs;
        for (before, after) in [("", "1 2 2"), ("1 2 2", "1 2 2\n1"), ("1 2 2\n1", "5 6 7; 5 6")] {
            own_logs.edit_form(before, after);
        }
        own_logs.open(&Lab::open("lab=5.6.7-5.6"));
        own_logs.keep_pasted("5 6 7; 5 6");
        assert_eq!(saved(&storage), ["5.6.7-5.6", "text=1 2 2\n1"]);
    }
}
