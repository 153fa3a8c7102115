//! The state of the workspace, the tabbed area of detailed views, and the commands that change it.
//! Any feature may use these; `features::workspace` draws the views.

pub mod axis;
mod filters;
pub mod heights;
pub(crate) mod requests;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub(crate) use filters::QueryEdit;
pub use filters::{FollowState, MessageKind, Query, Search};

use heights::{BlocksPane, Position};

/// The views, in the order of their tabs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Tab {
    #[default]
    Logs,
    Chain,
    Follow,
    SpaceTime,
    History,
    Charts,
    Links,
    Events,
    Safety,
}

impl Tab {
    /// Each view with its label, its name in the DOM and the browser's storage, and a short description.
    pub(crate) const ENTRIES: [(Self, &str, &str, &str); 9] = [
        (Self::Logs, "Logs", "ledger", "every server's log, side by side"),
        (Self::Chain, "Chain", "chain", "the agreed blocks, their forks and hashes"),
        (Self::Follow, "Follow", "follow", "one payment's path, step by step"),
        (Self::SpaceTime, "Space-time", "spacetime", "every message on a time axis"),
        (Self::History, "History", "history", "what clients asked and were told"),
        (Self::Charts, "Charts", "charts", "latency, throughput, messages"),
        (Self::Links, "Links", "links", "cut, slow or lossy, one by one"),
        (Self::Events, "Events", "log", "what happened, one line per event"),
        (Self::Safety, "Safety", "safety", "the invariants, and whether they hold"),
    ];

    pub(crate) fn all() -> impl Iterator<Item = Self> {
        Self::ENTRIES.into_iter().map(|(tab, ..)| tab)
    }

    pub(crate) fn name(self) -> &'static str {
        Self::ENTRIES[self as usize].2
    }

    /// Whether the view has a time axis, which can be panned.
    pub(crate) fn is_along_time(self) -> bool {
        matches!(self, Self::SpaceTime | Self::History | Self::Charts)
    }
}

/// The one or two open views, with the most recently opened last.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OpenViews {
    tabs: Vec<Tab>,
    /// The number of views that fit side by side.
    pub room: usize,
}

impl Default for OpenViews {
    fn default() -> Self {
        Self { tabs: vec![Tab::default()], room: 2 }
    }
}

impl OpenViews {
    /// Parses the output of [`names`](Self::names).
    pub(crate) fn named(names: &str) -> Self {
        let mut open = Self { tabs: Vec::new(), ..Self::default() };
        for name in names.split(' ') {
            Tab::all().filter(|tab| tab.name() == name).for_each(|tab| open.show(tab));
        }
        if open.tabs.is_empty() { Self::default() } else { open }
    }

    /// Returns the names of the open views, as they are stored in the browser.
    pub(crate) fn names(&self) -> String {
        self.tabs.iter().map(|tab| tab.name()).collect::<Vec<_>>().join(" ")
    }

    /// Returns the open views that fit on the screen, in tab order.
    pub(crate) fn shown(&self) -> Vec<Tab> {
        let mut shown = self.tabs[self.tabs.len().saturating_sub(self.room)..].to_vec();
        shown.sort_by_key(|tab| *tab as usize);
        shown
    }

    /// Opens a view. A third view replaces the older of the two.
    pub(crate) fn show(&mut self, tab: Tab) {
        self.tabs.retain(|open| *open != tab);
        self.tabs.push(tab);
        if self.tabs.len() > 2 {
            self.tabs.remove(0);
        }
    }

    /// Opens a view, or closes it if another one stays open.
    pub(crate) fn toggle(&mut self, tab: Tab) {
        let shown = self.shown();
        if shown.contains(&tab) && shown.len() > 1 {
            self.tabs.retain(|open| *open != tab);
        } else {
            self.show(tab);
        }
    }
}

/// The open views, and the scroll position and filters of each view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct WorkspaceState {
    pub open: OpenViews,
    pub logs: BlocksPane,
    pub chain: BlocksPane,
    pub search: Search,
    pub follow: FollowState,
    /// The time range that all views with a time axis share.
    pub axis: axis::View,
    /// The kinds of messages that Space-time hides.
    pub hidden_messages: [bool; MessageKind::ALL.len()],
    pub query: Query,
}

impl WorkspaceState {
    /// Keeps the layout and the log query, and resets the rest, for when another run is shown.
    pub(crate) fn for_new_run(self) -> Self {
        let query = Query { pages: 1, ..self.query };
        // Keep the size, because a view is measured only when its size changes.
        let rewound = |pane: BlocksPane| BlocksPane { size: pane.size, ..BlocksPane::default() };
        let (logs, chain) = (rewound(self.logs), rewound(self.chain));
        Self { open: self.open, logs, chain, query, ..Self::default() }
    }
}

/// A command for the workspace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WorkspaceCommand {
    Open(Tab),
    Toggle(Tab),
    /// Scrolls the Logs or the Chain view to a position.
    Show(Tab, Position),
    /// Reports the new size of the Logs or Chain pane, in CSS pixels.
    Resize(Tab, (u32, u32)),
    /// Selects the newest block that matches a text. Repeating it selects the next older match.
    Find(String),
    /// Changes the request or the zoom of the Follow view.
    Follow(FollowState),
    /// Seeks to an event, without scrolling to the diagram.
    Jump(u64),
    /// Pans or zooms the time axis, or selects something on it.
    Axis(axis::AxisCommand),
    /// Hides or shows a kind of message in Space-time.
    ToggleMessages(MessageKind),
    Query(QueryEdit),
}
