//! The exercises that the student has typed or pasted, which are kept as their links' fragments.

use raftbank_ui::model::drafts::{Drafts, Format};
use raftbank_ui::platform::work::WorkStore;
use std::rc::Rc;

#[derive(Default)]
pub(crate) struct Exercises;

impl Format for Exercises {
    const LAST_KEY: &str = "raftbank-lab-draft";
    const EARLIER_KEY: &str = "raftbank-lab-earlier";
    const TEMPLATE: &str = "";
}

#[derive(Default)]
pub(crate) struct OwnLogs<S> {
    drafts: Drafts<Exercises, S>,
    /// The exercise on the screen, as it last was while its logs were valid.
    shown: String,
}

impl<S: WorkStore> OwnLogs<S> {
    /// Notes that another exercise has taken the place of the one that was shown.
    pub(crate) fn open(&mut self, fragment: Option<String>) {
        self.shown = fragment.unwrap_or_default();
    }

    /// Follows a change of the shown exercise. Entering logs makes it one of the student's.
    pub(crate) fn change(&mut self, fragment: String, is_entered: bool) {
        if fragment != self.shown && (is_entered || self.is_shown()) {
            self.drafts.keep(&fragment, Some(&self.shown));
        }
        self.shown = fragment;
    }

    pub(crate) fn keep_shown(&mut self) {
        self.drafts.keep(&self.shown, None);
    }

    /// Whether the shown exercise is one of the student's.
    pub(crate) fn is_shown(&self) -> bool {
        !self.shown.is_empty() && self.drafts.has(&self.shown)
    }

    pub(crate) fn is_unsaved(&self) -> bool {
        self.drafts.is_unsaved(&self.shown)
    }

    pub(crate) fn previous(&self) -> Option<Rc<str>> {
        self.drafts.previous(&self.shown)
    }

    /// Deletes the shown exercise from the store. It stays on the screen.
    pub(crate) fn delete(&mut self) {
        self.drafts.delete(&self.shown);
    }
}
