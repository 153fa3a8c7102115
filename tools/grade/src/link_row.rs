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
    /// Whether a mail has the link only in a quote.
    pub is_quoted: bool,
    /// The documents that came with its mail, and could not be searched for further links.
    pub unread_attachments: Vec<String>,
}

/// The name in a link.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Name<'a> {
    /// The [`names::loose_key`], in which its spellings are equal.
    Written(String),
    /// A link without a name matches only its own copies.
    Missing(Option<&'a Link>),
}

impl LinkRow {
    pub(crate) fn has_work(&self) -> bool {
        self.link.as_ref().is_some_and(Link::has_work)
    }

    /// Returns the link's name, unless too little of the link could be read to tell.
    pub(crate) fn name(&self) -> Option<Name<'_>> {
        match names::loose_key(&self.row.name) {
            key if !key.is_empty() => Some(Name::Written(key)),
            _ => (!self.row.lessons().is_empty()).then_some(Name::Missing(self.link.as_ref())),
        }
    }
}
