//! The result of one link before it is joined with others, and what it says about its author.

use crate::Row;
use crate::work::Link;
use raftbank_engine::scenario::HandIn;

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
}

/// The author of a row, as far as its links can tell.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Student<'a> {
    /// The name, without case and spacing.
    Named(String),
    Nameless(Option<&'a Link>),
}

impl<'a> Student<'a> {
    pub(crate) fn of(row: &Row, link: Option<&'a Link>) -> Self {
        match HandIn::comparable_name(&row.name) {
            name if name.is_empty() => Self::Nameless(link),
            name => Self::Named(name),
        }
    }
}

impl LinkRow {
    pub(crate) fn has_work(&self) -> bool {
        self.link.as_ref().is_some_and(Link::has_work)
    }

    /// Returns the link's author. An unreadable link names none.
    pub(crate) fn student(&self) -> Option<Student<'_>> {
        let is_known = !self.row.name.is_empty() || !self.row.lessons().is_empty();
        is_known.then(|| Student::of(&self.row, self.link.as_ref()))
    }
}
