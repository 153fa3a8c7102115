//! One file, folder or paste of links.

use raftbank_grade::{Class, TextFile, hides_work, unpack};
use raftbank_input::CodePage;

const NOT_READ: &str = "the browser could not read it";

/// A file, a folder or a paste.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Source {
    pub name: String,
    pub content: Content,
    /// A sentence for the user, if its name may be garbled or its text incomplete.
    pub note: Option<String>,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Content {
    /// The text, and the encoding that was taken for it unless that is Unicode.
    Text(String, Option<CodePage>),
    /// The reason why there is no text.
    Unreadable(String),
    /// The files of a folder or a ZIP file.
    Files(Vec<Source>),
}

impl Source {
    /// Reads a file. `bytes` is `None` if the browser could not read it.
    pub(super) fn of_file(name: &str, bytes: Option<&[u8]>) -> Self {
        let Some(bytes) = bytes else { return Self::unreadable(name, NOT_READ) };
        let files = unpack(name, bytes).into_iter();
        let files = files.map(|TextFile { path, text, code_page, note }| match text {
            Ok(text) => Self { name: path, content: Content::Text(text, code_page), note },
            Err(why) => Self::unreadable(&path, &why.to_string()),
        });
        Self::of_files(name, files.collect())
    }

    pub(super) fn of_files(name: &str, mut files: Vec<Self>) -> Self {
        match files.as_slice() {
            [] => Self::unreadable(name, "it has no files"),
            [only] if only.name == name => files.remove(0),
            _ => Self { name: name.to_owned(), content: Content::Files(files), note: None },
        }
    }

    /// Reads a paste, unless it is blank. The plain text is preferred, because it has a
    /// spreadsheet's columns and the lines that the teacher sees.
    pub(super) fn of_paste(name: String, text: &str, html: &str) -> Option<Self> {
        let text = if hides_work(html, text) { html } else { text };
        (!text.trim().is_empty()).then(|| Self::of_file(&name, Some(text.as_bytes())))
    }

    pub(super) fn unreadable(name: &str, why: &str) -> Self {
        Self { name: name.to_owned(), content: Content::Unreadable(why.to_owned()), note: None }
    }

    /// Returns the bytes of text in it.
    pub(super) fn size(&self) -> usize {
        match &self.content {
            Content::Text(text, _) => text.len(),
            Content::Unreadable(_) => 0,
            Content::Files(files) => files.iter().map(Self::size).sum(),
        }
    }

    /// Returns the note on the first of its files that has one.
    pub(super) fn first_note(&self) -> Option<String> {
        match &self.content {
            Content::Files(files) => files.iter().find_map(Self::first_note),
            _ => Some(format!("{}: {}", self.name, self.note.as_ref()?)),
        }
    }

    pub(super) fn add_to(&self, class: &mut Class) {
        match &self.content {
            Content::Text(text, code_page) => class.add_file(&self.name, text, *code_page),
            Content::Unreadable(why) => class.add_unreadable(&self.name, why),
            Content::Files(files) => files.iter().for_each(|file| file.add_to(class)),
        }
    }
}
