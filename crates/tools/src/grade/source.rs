//! One file or paste of links, as the page stores it.

use raftbank_grade::{Class, decode, encoding_note};
use raftbank_input::{Link, LinkOptions};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

const NOT_READ: &str = "the browser could not read it. If it is a folder, choose its files";
const NOT_STORED: &str = "the browser had no room to keep it over a reload. Add it again";

/// A file or a paste.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Source {
    pub name: String,
    /// The text, or the reason why there is none.
    content: Result<Rc<str>, String>,
    /// A sentence on the file's encoding, if that was guessed.
    pub note: Option<String>,
}

impl Source {
    pub(super) fn of_file(name: &str, bytes: Option<&[u8]>) -> Self {
        let Some(bytes) = bytes else { return Self::unreadable(name, NOT_READ) };
        Self {
            name: name.to_owned(),
            content: decode(bytes).map(Rc::from).map_err(|error| error.to_string()),
            note: encoding_note(bytes).map(str::to_owned),
        }
    }

    /// Reads a paste, unless it is blank. The plain text is preferred, because it has a
    /// spreadsheet's columns and the lines that the teacher sees.
    pub(super) fn of_paste(name: String, text: &str, html: &str) -> Option<Self> {
        let text = if hides_work(html, text) { html } else { text };
        (!text.trim().is_empty()).then(|| Self::of_file(&name, Some(text.as_bytes())))
    }

    /// Returns the stand-in for a source that did not fit into the storage.
    pub(super) fn not_stored(name: &str) -> Self {
        Self::unreadable(name, NOT_STORED)
    }

    fn unreadable(name: &str, why: &str) -> Self {
        Self { name: name.to_owned(), content: Err(why.to_owned()), note: None }
    }

    pub(super) fn size(&self) -> usize {
        self.content.as_ref().map_or(0, |text| text.len())
    }

    pub(super) fn add_to(&self, class: &mut Class) {
        match &self.content {
            Ok(text) => class.add(&self.name, text),
            Err(why) => class.add_unreadable(&self.name, why),
        }
    }
}

/// Whether an `href` holds a student's work that the plain text lacks, as when a mail shows "my
/// homework" or a shortened address.
fn hides_work(html: &str, text: &str) -> bool {
    let unwrapped = text.replace(|letter: char| letter.is_whitespace() || letter == '>', "");
    let addresses = html
        .split("href=")
        .skip(1)
        .filter_map(|rest| rest.trim_start_matches(['"', '\'']).split(['"', '\'', '>']).next());
    let mut codes = addresses.flat_map(|address| match Link::find(address) {
        Some(Link::Homework(code)) => [Some(code), None],
        _ => {
            let options = LinkOptions::find(address);
            [options.work, options.solution]
        }
    });
    codes.any(|code| code.is_some_and(|code| !unwrapped.contains(&code)))
}
