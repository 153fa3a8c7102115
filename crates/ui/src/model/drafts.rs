//! The texts that a visitor has written in one editor: scripts, lessons, or the lab's logs.
//!
//! An edit changes only the text that it continues. If another one is stored as the last edit,
//! because the visitor has opened a link, pasted over it or used a second tab, that one moves to the
//! list of earlier texts first. Only [`Drafts::delete`] removes a text.

use crate::platform::deletion;
use crate::platform::work::WorkStore;
use std::marker::PhantomData;
use std::rc::Rc;

/// The way in which one editor's texts are stored.
pub trait Format {
    /// The key of the text that was edited last.
    const LAST_KEY: &str;
    /// The key of the earlier texts, newest first, with a line for each.
    const EARLIER_KEY: &str;
    /// The text of an editor in which nobody has written.
    const TEMPLATE: &str;
    const BYTES_MAX: usize = usize::MAX;

    fn to_line(text: &str) -> String {
        serde_json::to_string(text).expect("a string can be written as JSON")
    }

    fn from_line(line: &str) -> Option<String> {
        serde_json::from_str(line).ok()
    }

    /// Whether the page can give this text back anyway.
    fn is_built_in(text: &str) -> bool {
        text == Self::TEMPLATE
    }

    /// Reads the earlier texts of a release that kept them under other keys, newest first.
    fn former_texts(_: &dyn WorkStore) -> Vec<String> {
        Vec::new()
    }
}

/// The visitor's texts. The stored ones are read anew each time, since another tab may write.
#[derive(Default)]
pub struct Drafts<F, S> {
    store: S,
    /// The texts that could not be stored, newest first.
    unsaved: Vec<Rc<str>>,
    format: PhantomData<F>,
}

impl<F: Format, S: WorkStore> Drafts<F, S> {
    pub fn new(store: S) -> Self {
        Self { store, unsaved: Vec::new(), format: PhantomData }
    }

    /// Returns the text that was edited last.
    pub fn last(&self) -> Option<Rc<str>> {
        self.unsaved.first().cloned().or_else(|| self.store.get(F::LAST_KEY).map(Rc::from))
    }

    /// Lists the texts that hold work of the visitor's, newest first.
    pub fn all(&self) -> Vec<Rc<str>> {
        let earlier = self.earlier_lines().into_iter().filter_map(|line| F::from_line(&line));
        let stored = self.store.get(F::LAST_KEY).into_iter().chain(earlier).map(Rc::from);
        let mut texts = Vec::new();
        for text in self.unsaved.iter().cloned().chain(stored) {
            if Self::holds_work(&text) && !texts.contains(&text) {
                texts.push(text);
            }
        }
        texts
    }

    /// Returns the text that was written before this one, or else the newest other one. Asking
    /// again and again goes through them all.
    pub fn previous(&self, shown: &str) -> Option<Rc<str>> {
        let all = self.all();
        let older = all.iter().skip_while(|text| ***text != *shown);
        older.chain(&all).find(|text| ***text != *shown).cloned()
    }

    /// Whether the visitor has written this text.
    pub fn has(&self, text: &str) -> bool {
        self.last().iter().chain(&self.all()).any(|own| **own == *text)
    }

    pub fn is_unsaved(&self, text: &str) -> bool {
        self.unsaved.iter().any(|unsaved| **unsaved == *text)
    }

    /// Records that typing or pasting has turned `before` into `after`.
    pub fn edit(&mut self, before: &str, after: &str) {
        self.keep(after, is_continued(before, after).then_some(before));
    }

    /// Keeps a text as the last edit, in place of the one that it continues, if any.
    pub fn keep(&mut self, text: &str, continued: Option<&str>) {
        self.unsaved.retain(|unsaved| Some(&**unsaved) != continued && **unsaved != *text);
        if !self.write(text, continued) {
            self.unsaved.insert(0, text.into());
        }
    }

    /// Deletes a text. The page says so if that fails.
    pub fn delete(&mut self, text: &str) {
        deletion::report(self.remove(text));
    }

    /// Returns whether the text is gone.
    pub(crate) fn remove(&mut self, text: &str) -> bool {
        self.unsaved.retain(|unsaved| **unsaved != *text);
        self.remove_earlier(text);
        if self.store.get(F::LAST_KEY).as_deref() == Some(text) {
            self.store.set(F::LAST_KEY, F::TEMPLATE);
        }
        !self.all().iter().any(|kept| **kept == *text)
    }

    /// Adds the [former texts](Format::former_texts) that the list of earlier ones lacks, so that
    /// nothing is stored out of the visitor's reach.
    pub(crate) fn list_former_texts(&self) {
        let mut unlisted = F::former_texts(&self.store);
        unlisted.retain(|text| Self::holds_work(text) && !self.has(text));
        if !unlisted.is_empty() {
            let mut lines = self.earlier_lines();
            lines.extend(unlisted.iter().map(|text| F::to_line(text)));
            self.store.set(F::EARLIER_KEY, &lines.join("\n"));
        }
    }

    pub(crate) fn store(&self) -> &S {
        &self.store
    }

    /// Returns whether the text was stored. The writes are ordered so that nothing is lost if the
    /// browser refuses one.
    fn write(&self, text: &str, continued: Option<&str>) -> bool {
        if text.len() > F::BYTES_MAX {
            return false;
        }
        let other = self.store.get(F::LAST_KEY).filter(|last| Some(last.as_str()) != continued);
        if let Some(other) = other.filter(|other| Self::holds_work(other)) {
            let mut lines = self.earlier_lines();
            let line = F::to_line(&other);
            lines.retain(|earlier| *earlier != line);
            lines.insert(0, line);
            if !self.store.set(F::EARLIER_KEY, &lines.join("\n")) {
                return false;
            }
        }
        let is_stored = self.store.set(F::LAST_KEY, text);
        if is_stored && let Some(continued) = continued {
            self.remove_earlier(continued);
        }
        is_stored
    }

    fn earlier_lines(&self) -> Vec<String> {
        match self.store.get(F::EARLIER_KEY) {
            Some(lines) => lines.lines().map(str::to_owned).collect(),
            None => F::former_texts(&self.store).iter().map(|text| F::to_line(text)).collect(),
        }
    }

    fn remove_earlier(&self, text: &str) {
        let mut lines = self.earlier_lines();
        let count = lines.len();
        lines.retain(|line| F::from_line(line).as_deref() != Some(text));
        if lines.len() < count {
            self.store.set(F::EARLIER_KEY, &lines.join("\n"));
        }
    }

    fn holds_work(text: &str) -> bool {
        !text.trim().is_empty() && !F::is_built_in(text)
    }
}

/// Whether an edit works on a text instead of replacing it. It replaces the text if it removes many
/// lines or most of it at once, or puts other lines in the place of several, as pasting another
/// version does.
fn is_continued(before: &str, after: &str) -> bool {
    const REMOVED_LINES_MAX: usize = 10;
    let (before, after) = (before.as_bytes(), after.as_bytes());
    let is_equal = |(old, new): &(&u8, &u8)| old == new;
    let start = before.iter().zip(after).take_while(is_equal).count();
    let (before, after) = (&before[start..], &after[start..]);
    let end = before.iter().rev().zip(after.iter().rev()).take_while(is_equal).count();
    let changed_lines = |text: &[u8]| text[..text.len() - end].split(|byte| *byte == b'\n').count();
    let (removed, added) = (changed_lines(before), changed_lines(after));
    let keeps_most = before.len() - end <= (start + end).max(1);
    keeps_most && (removed == 1 || added == 1 && removed <= REMOVED_LINES_MAX)
}
