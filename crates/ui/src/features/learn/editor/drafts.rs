//! The editor's text and the texts that it has replaced, and their keys in the browser's storage.
//!
//! A replaced text gets a key of its own, which is never overwritten. The draft's key is written
//! only once all of those are stored, so a full storage loses nothing that it held.

use super::TEMPLATE;
use std::rc::Rc;

const DRAFT_KEY: &str = "raftbank-draft";

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Drafts {
    pub text: String,
    /// The texts that were replaced, oldest first.
    earlier: Vec<String>,
    /// The number of earlier texts that the storage holds.
    stored: usize,
    /// The draft that the storage held when this tab last read or wrote it.
    stored_text: String,
    /// The run that was last shown as text. It is nobody's work until it is edited.
    run_text: Option<Rc<str>>,
}

impl Drafts {
    /// Reads the drafts from a storage. Without any, the text is the template.
    pub(crate) fn load(read: &dyn Fn(&str) -> Option<String>) -> Self {
        let earlier: Vec<String> = (0..).map_while(|place| read(&earlier_key(place))).collect();
        let text = read(DRAFT_KEY).unwrap_or_else(|| TEMPLATE.to_owned());
        Self { stored_text: text.clone(), text, stored: earlier.len(), earlier, run_text: None }
    }

    /// Takes in what another tab has stored meanwhile. Its draft becomes an earlier text, so that
    /// saving does not overwrite it.
    pub(crate) fn catch_up(&mut self, read: &dyn Fn(&str) -> Option<String>) {
        let theirs = Self::load(read);
        let unstored = self.earlier.split_off(self.stored);
        self.earlier = theirs.earlier;
        self.stored = theirs.stored;
        unstored.into_iter().for_each(|text| self.keep(text));
        if theirs.text != self.stored_text {
            self.keep(theirs.text);
            self.stored_text = theirs.stored_text;
        }
    }

    /// Writes what the storage lacks, until `write` refuses. Returns whether all is stored.
    pub(crate) fn save(&mut self, write: &mut dyn FnMut(&str, &str) -> bool) -> bool {
        while let Some(text) = self.earlier.get(self.stored) {
            if !write(&earlier_key(self.stored), text) {
                return false;
            }
            self.stored += 1;
        }
        let is_stored = write(DRAFT_KEY, &self.text);
        if is_stored {
            self.stored_text.clone_from(&self.text);
        }
        is_stored
    }

    /// Shows a run as text, once for each request, so that a return to the editor keeps the edits.
    /// Returns whether the request was new.
    pub(crate) fn show_run(&mut self, text: &Rc<str>) -> bool {
        if self.run_text.as_ref().is_some_and(|shown| Rc::ptr_eq(shown, text)) {
            return false;
        }
        self.replace(text.to_string());
        self.run_text = Some(text.clone());
        true
    }

    /// Returns the text that [`Self::restore`] would show: the one before this, or else the newest.
    pub(crate) fn previous(&self) -> Option<&String> {
        let place = self.earlier.iter().position(|text| *text == self.text).unwrap_or(0);
        self.earlier[..place].last().or(self.earlier.last()).filter(|text| **text != self.text)
    }

    pub(crate) fn restore(&mut self) {
        if let Some(previous) = self.previous() {
            self.replace(previous.clone());
        }
    }

    fn replace(&mut self, text: String) {
        if text != self.text {
            let old = std::mem::replace(&mut self.text, text);
            self.keep(old);
        }
    }

    /// Adds a text to the earlier ones, if somebody wrote it and it is nowhere else.
    fn keep(&mut self, old: String) {
        let is_work = !old.trim().is_empty()
            && old != TEMPLATE
            && Some(old.as_str()) != self.run_text.as_deref();
        if is_work && !self.earlier.contains(&old) {
            self.earlier.push(old);
        }
    }
}

/// Returns the key of an earlier text: `raftbank-draft-before`, then `raftbank-draft-before-2`.
fn earlier_key(place: usize) -> String {
    match place {
        0 => format!("{DRAFT_KEY}-before"),
        _ => format!("{DRAFT_KEY}-before-{}", place + 1),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank_bank::base::Map;

    type Storage = Map<String, String>;

    fn load(storage: &Storage) -> Drafts {
        Drafts::load(&|key| storage.get(&key.to_owned()).cloned())
    }

    /// Saves into a storage that has room for this many keys.
    fn save(drafts: &mut Drafts, storage: &mut Storage, room: usize) -> bool {
        drafts.save(&mut |key, text| {
            let fits = storage.contains_key(&key.to_owned()) || storage.len() < room;
            if fits {
                storage.insert(key.to_owned(), text.to_owned());
            }
            fits
        })
    }

    /// Returns the texts that presses of *Restore the previous text* go through.
    fn restored(mut drafts: Drafts, presses: usize) -> Vec<String> {
        let press = |_| {
            drafts.restore();
            drafts.text.clone()
        };
        (0..presses).map(press).collect()
    }

    #[test]
    fn every_written_text_can_be_restored_after_a_reload() {
        let stored = [(DRAFT_KEY, "B"), ("raftbank-draft-before", "A")];
        let mut storage = Storage::from(stored.map(|(key, text)| (key.into(), text.into())));
        let mut drafts = load(&storage);
        drafts.show_run(&"run 1".into());
        drafts.show_run(&"run 2".into());
        drafts.text = "C".to_owned();
        assert!(save(&mut drafts, &mut storage, 9));
        assert_eq!(restored(load(&storage), 4), ["B", "A", "C", "B"]);
    }

    #[test]
    fn a_full_storage_keeps_the_draft_that_it_has() {
        let mut storage = Storage::from([(DRAFT_KEY.to_owned(), "A".to_owned())]);
        let mut drafts = load(&storage);
        drafts.show_run(&"run".into());
        drafts.text.push('!');
        assert!(!save(&mut drafts, &mut storage, 1));
        assert_eq!(load(&storage).text, "A");
        assert!(save(&mut drafts, &mut storage, 2));
        assert_eq!(restored(load(&storage), 2), ["A", "run!"]);
    }

    #[test]
    fn two_tabs_do_not_overwrite_each_other() {
        let mut storage = Storage::new();
        let mut tabs = [load(&storage), load(&storage)];
        for (tab, text) in [(0, "A"), (1, "B"), (1, "BB"), (0, "AA")] {
            tabs[tab].catch_up(&|key| storage.get(&key.to_owned()).cloned());
            tabs[tab].text = text.to_owned();
            assert!(save(&mut tabs[tab], &mut storage, 9));
        }
        assert_eq!(restored(load(&storage), 3), ["BB", "A", "AA"]);
    }

    #[test]
    fn a_return_to_the_editor_keeps_the_edits_of_a_run() {
        let (mut drafts, run) = (load(&Storage::new()), "run".into());
        drafts.show_run(&run);
        assert_eq!(drafts.previous(), None, "the template is nobody's work");
        drafts.text.push('!');
        drafts.show_run(&run);
        assert_eq!(drafts.text, "run!");
    }
}
