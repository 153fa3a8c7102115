//! The result of one link before it is joined with others, and what it says about its author.

use crate::work::Link;
use crate::{Row, names};

/// The result of one link, or the place of a link that is missing.
pub(crate) struct LinkRow {
    /// The result, without the notes that compare it with others.
    pub row: Row,
    pub link: Option<Link>,
    /// A number that the links of one submission share.
    pub submission: usize,
    pub has_one_author: bool,
    /// Whether a mail has the link only in a quote.
    pub is_quoted: bool,
    /// The documents that came with its mail, and could not be searched for further links.
    pub unread_attachments: Vec<String>,
}

/// The author of a row, as far as its links can tell.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Student<'a> {
    /// A key of the name, in which its spellings are equal.
    Named(String),
    Nameless(Option<&'a Link>),
}

impl<'a> Student<'a> {
    /// `key` is one of those in [`names`].
    pub(crate) fn of(key: String, link: Option<&'a Link>) -> Self {
        if key.is_empty() { Self::Nameless(link) } else { Self::Named(key) }
    }
}

impl LinkRow {
    pub(crate) fn has_work(&self) -> bool {
        self.link.as_ref().is_some_and(Link::has_work)
    }

    /// Returns the link's author, in any spelling. An unreadable link names none.
    pub(crate) fn student(&self) -> Option<Student<'_>> {
        let is_known = !self.row.name.is_empty() || !self.row.lessons().is_empty();
        is_known.then(|| Student::of(names::loose_key(&self.row.name), self.link.as_ref()))
    }
}
