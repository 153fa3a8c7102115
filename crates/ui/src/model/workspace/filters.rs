//! The search and filter state of individual workspace views.

use raftbank_bank::bank::RequestId;
use raftbank_bank::base::ServerId;

/// The state of the block search in the Chain view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Search {
    pub(crate) text: String,
    /// The index of the selected block among the matches.
    pub(crate) place: usize,
    /// The result to show: `2 of 5`, or that there is no match.
    pub answer: String,
}

/// The request that the Follow view charts, and its zoom.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FollowState {
    /// The request that was selected last. `None` follows the longest-waiting one, or else the
    /// newest.
    pub request: Option<RequestId>,
    /// Whether the view is zoomed to the replication of the request's block.
    pub is_zoomed: bool,
}

/// The filter of the event log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Query {
    /// The words that a line must contain: see [`word_search`](crate::text::word_search).
    pub text: String,
    /// Whether routine events are shown too.
    pub everything: bool,
    /// The number of pages shown, counted back from the newest event.
    pub pages: usize,
}

impl Default for Query {
    fn default() -> Self {
        Self { text: String::new(), everything: false, pages: 1 }
    }
}

/// A change of one part of a [`Query`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum QueryEdit {
    Text(String),
    ToggleEverything,
    AddPage,
}

impl Query {
    /// The word that matches every event of a message.
    pub(crate) const CHANNEL: &str = "channel";

    /// Returns the query for the channel's log: each message that was sent, delivered or lost.
    pub(crate) fn channel() -> Self {
        Self::find(Self::CHANNEL)
    }

    /// Returns the query for a server's log, without routine events.
    pub(crate) fn server(id: ServerId) -> Self {
        Self { text: id.to_string(), ..Self::default() }
    }

    pub(crate) fn edit(&mut self, edit: QueryEdit) {
        // A changed filter starts again at the first page.
        self.pages = if matches!(edit, QueryEdit::AddPage) { self.pages + 1 } else { 1 };
        match edit {
            QueryEdit::Text(text) => self.text = text,
            QueryEdit::ToggleEverything => self.everything = !self.everything,
            QueryEdit::AddPage => {}
        }
    }

    /// Returns the query that searches all events, routine ones included, for a text.
    pub(crate) fn find(text: &str) -> Self {
        Self { text: text.trim().to_owned(), everything: true, ..Self::default() }
    }
}

/// The kinds of message that the Space-time view can hide. Each includes its replies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    Payment,
    Block,
    Vote,
    Heartbeat,
}

impl MessageKind {
    pub const ALL: [Self; 4] = [Self::Payment, Self::Block, Self::Vote, Self::Heartbeat];

    pub(crate) fn name(self) -> &'static str {
        ["Payments", "Blocks", "Votes", "Heartbeats"][self as usize]
    }

    /// Returns the names of one such message and of its reply.
    pub(crate) fn message_names(self) -> [&'static str; 2] {
        match self {
            Self::Payment => ["request", "answer"],
            Self::Block => ["block", "block acknowledgement"],
            Self::Vote => ["vote request", "vote reply"],
            Self::Heartbeat => ["heartbeat", "heartbeat acknowledgement"],
        }
    }
}
