//! The place of each student's workbook in the [`WorkStore`].
//!
//! A workbook is a few keys that end in its id, such as `raftbank-work/3fa04c1d`. The keys without
//! an id hold the one workbook that releases up to 0.8.0 had, so that needs no migration.

use super::workbook::{self, Workbook};
use crate::model::hand_in::WorkbookId;
use crate::platform::work::{self, PROGRESS_KEY, WorkStore};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The key of the workbooks' ids, one on each line, with the one that was used last at the top.
const LIST_KEY: &str = "raftbank-workbooks";

const NAME_KEY: &str = "raftbank-student";

/// The texts that the store has refused, by their keys. They last for this visit.
#[derive(Default)]
pub(crate) struct Unsaved(RefCell<BTreeMap<String, String>>);

impl Unsaved {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.borrow().is_empty()
    }
}

/// All workbooks of a browser.
#[derive(Clone, Copy)]
pub(crate) struct Workbooks<'a> {
    /// `None` in an embed, which neither reads nor stores anybody's work.
    pub store: Option<&'a dyn WorkStore>,
    pub unsaved: &'a Unsaved,
}

/// The part of the store that holds one workbook.
pub(crate) struct WorkbookStore<'a> {
    all: Workbooks<'a>,
    pub id: WorkbookId,
}

impl<'a> Workbooks<'a> {
    pub(crate) fn open(self, id: &WorkbookId) -> WorkbookStore<'a> {
        WorkbookStore { all: self, id: id.clone() }
    }

    /// Iterates over the workbooks that have work, beginning with the one that was used last.
    pub(crate) fn with_work(self) -> impl Iterator<Item = WorkbookStore<'a>> {
        let mut ids = self.ids();
        if !ids.contains(&WorkbookId::default()) {
            ids.push(WorkbookId::default());
        }
        ids.into_iter().map(move |id| self.open(&id)).filter(WorkbookStore::has_work)
    }

    /// Lists a workbook as the one that was used last.
    pub(crate) fn put_first(self, id: &WorkbookId) {
        let ids = self.ids();
        if ids.first() != Some(id) {
            let others = ids.iter().filter(|other| *other != id);
            let lines: Vec<&str> = [id].into_iter().chain(others).map(WorkbookId::as_str).collect();
            self.set(LIST_KEY, &lines.join("\n"));
        }
    }

    /// Offers the store once more what it has refused.
    pub(crate) fn save_unsaved(self) {
        let keys: Vec<String> = self.unsaved.0.borrow().keys().cloned().collect();
        for key in keys {
            self.set(&key, &self.get(&key).unwrap_or_default());
        }
    }

    fn ids(self) -> Vec<WorkbookId> {
        self.get(LIST_KEY).unwrap_or_default().lines().map(WorkbookId::new).collect()
    }
}

impl WorkStore for Workbooks<'_> {
    fn get(&self, key: &str) -> Option<String> {
        let stored = self.store.and_then(|store| store.get(key));
        let Some(unsaved) = self.unsaved.0.borrow().get(key).cloned() else { return stored };
        // Every key but the name is a list, to which another tab may have added.
        let stored = stored.filter(|_| !key.starts_with(NAME_KEY)).unwrap_or_default();
        let added = stored.lines().filter(|line| !unsaved.lines().any(|own| own == *line));
        Some(unsaved.lines().chain(added).collect::<Vec<_>>().join("\n"))
    }

    fn set(&self, key: &str, text: &str) -> bool {
        let is_stored = self.store.is_some_and(|store| store.set(key, text));
        let mut unsaved = self.unsaved.0.borrow_mut();
        if is_stored {
            unsaved.remove(key);
        } else {
            unsaved.insert(key.to_owned(), text.to_owned());
        }
        is_stored
    }
}

impl WorkbookStore<'_> {
    /// Returns the owner's name, which is empty until they have given one.
    pub(crate) fn name(&self) -> String {
        self.get(NAME_KEY).unwrap_or_default().trim().to_owned()
    }

    pub(crate) fn set_name(&self, name: &str) {
        if name.trim() != self.name() {
            self.set(NAME_KEY, name.trim());
        }
    }

    /// Whether it has a name, an answer or a solution. A position in a lesson alone is nobody's work.
    pub(crate) fn has_work(&self) -> bool {
        !self.name().is_empty()
            || Workbook::KEYS.into_iter().any(|key| work::has_text(self, key))
            || !Workbook::load(self).records().is_empty()
    }

    /// Deletes the workbook, and returns whether it is gone.
    pub(crate) fn delete(&self) -> bool {
        // The name is last, so that a deletion which fails midway leaves no answers without it.
        let keys = Workbook::KEYS.into_iter().chain([PROGRESS_KEY, NAME_KEY]);
        keys.map(|key| self.key(key)).all(|key| {
            let is_gone = self.all.store.is_none_or(|store| work::clear(store, &key));
            if is_gone {
                self.all.unsaved.0.borrow_mut().remove(&key);
            }
            is_gone
        })
    }

    /// Returns the whole key under which its answers are written.
    pub(crate) fn answers_key(&self) -> String {
        self.key(workbook::KEY)
    }

    fn key(&self, key: &str) -> String {
        if self.id == WorkbookId::default() {
            return key.to_owned();
        }
        format!("{key}/{}", self.id.as_str())
    }
}

impl WorkStore for WorkbookStore<'_> {
    fn get(&self, key: &str) -> Option<String> {
        self.all.get(&self.key(key))
    }

    fn set(&self, key: &str, text: &str) -> bool {
        self.all.set(&self.key(key), text)
    }
}
