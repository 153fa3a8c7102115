//! What the user has chosen to see within a view.

use crate::bank::RequestId;

/// What somebody looked for, and what came of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Search {
    pub(crate) text: String,
    /// The place of the shown block among those that were found.
    pub(crate) place: usize,
    /// `2 of 5`, or that nothing was found.
    pub answer: String,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FollowState {
    /// The request that was selected last; `None` follows the one that waits longest, else the newest.
    pub request: Option<RequestId>,
    /// True if only the time is shown in which copies of its block were made.
    pub is_zoomed: bool,
}

/// What somebody wants to see of the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Query {
    /// The words that must stand in a line, see [`Wanted`](crate::ui::text::word_search::Wanted).
    pub text: String,
    /// True if every event is shown, not only what matters to somebody who watches.
    pub everything: bool,
    /// How many pages are shown, the newest at the end.
    pub pages: usize,
}

impl Default for Query {
    fn default() -> Self {
        Self { text: String::new(), everything: false, pages: 1 }
    }
}

/// A change of one part of a [`Query`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QueryEdit {
    Text(String),
    ToggleEverything,
    AddPage,
}

impl Query {
    pub fn edit(&mut self, edit: QueryEdit) {
        match edit {
            QueryEdit::Text(text) => (self.text, self.pages) = (text, 1),
            QueryEdit::ToggleEverything => (self.everything, self.pages) = (!self.everything, 1),
            QueryEdit::AddPage => self.pages += 1,
        }
    }

    pub fn find(text: &str) -> Self {
        Self { text: text.trim().to_owned(), everything: true, ..Self::default() }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    Payment,
    Block,
    Vote,
    Heartbeat,
}

impl MessageKind {
    pub const ALL: [Self; 4] = [Self::Payment, Self::Block, Self::Vote, Self::Heartbeat];

    pub fn name(self) -> &'static str {
        ["Payments", "Blocks", "Votes", "Heartbeats"][self as usize]
    }

    /// What one of them is, and what an answer to it.
    pub(crate) fn each(self) -> [&'static str; 2] {
        match self {
            Self::Payment => ["request", "answer"],
            Self::Block => ["block", "answer to a block"],
            Self::Vote => ["request for a vote", "answer to a candidate"],
            Self::Heartbeat => ["heartbeat", "answer to a heartbeat"],
        }
    }
}
