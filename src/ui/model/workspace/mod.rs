//! The state of the workspace and the commands that change it. Any feature may use these; `dock` draws
//! the views.

pub mod axis;
mod filters;
pub mod heights;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub use filters::{FollowState, MessageKind, Query, QueryEdit, Search};

use crate::base::shared_sort;
use heights::{BlocksPane, Position};

/// The views, in the order of their tabs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tab {
    #[default]
    Ledger,
    Chain,
    Follow,
    SpaceTime,
    History,
    Charts,
    Links,
    Log,
    Safety,
}

impl Tab {
    /// Each view with its label, its name in the document, and what it is good for.
    pub const ENTRIES: [(Self, &str, &str, &str); 9] = [
        (Self::Ledger, "Ledger", "ledger", "every server's log, side by side"),
        (Self::Chain, "Chain", "chain", "the agreed blocks, their forks and hashes"),
        (Self::Follow, "Follow", "follow", "one payment's way, step by step"),
        (Self::SpaceTime, "Space-time", "spacetime", "every message on a scale of time"),
        (Self::History, "History", "history", "what clients asked and were told"),
        (Self::Charts, "Charts", "charts", "latency, throughput, messages"),
        (Self::Links, "Links", "links", "cut, slow or lossy, one by one"),
        (Self::Log, "Log", "log", "what happened, a line an event"),
        (Self::Safety, "Safety", "safety", "the promises, and whether they hold"),
    ];

    pub fn all() -> impl Iterator<Item = Self> {
        Self::ENTRIES.into_iter().map(|(tab, ..)| tab)
    }

    pub fn name(self) -> &'static str {
        Self::ENTRIES[self as usize].2
    }

    /// True if it shows a stretch of time, which can be panned.
    pub fn is_along_time(self) -> bool {
        matches!(self, Self::SpaceTime | Self::History | Self::Charts)
    }
}

/// The views that are open: one or two, the one that was opened last at the end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Open {
    tabs: Vec<Tab>,
    /// How many have room side by side.
    pub room: usize,
}

impl Default for Open {
    fn default() -> Self {
        Self { tabs: vec![Tab::default()], room: 2 }
    }
}

impl Open {
    /// The views with these names, as [`names`](Self::names) tells them.
    pub fn named(names: &str) -> Self {
        let mut open = Self { tabs: Vec::new(), ..Self::default() };
        for name in names.split(' ') {
            Tab::all().filter(|tab| tab.name() == name).for_each(|tab| open.show(tab));
        }
        if open.tabs.is_empty() { Self::default() } else { open }
    }

    /// Their names, as the browser keeps them.
    pub fn names(&self) -> String {
        self.tabs.iter().map(|tab| tab.name()).collect::<Vec<_>>().join(" ")
    }

    /// The views that have room, in the order of their tabs, which is where they stand.
    pub fn shown(&self) -> Vec<Tab> {
        let mut shown = self.tabs[self.tabs.len().saturating_sub(self.room)..].to_vec();
        shared_sort::sort_by_key(&mut shown, |tab| *tab as usize);
        shown
    }

    /// Opens a view. A third one takes the place of the older.
    pub fn show(&mut self, tab: Tab) {
        self.tabs.retain(|open| *open != tab);
        self.tabs.push(tab);
        if self.tabs.len() > 2 {
            self.tabs.remove(0);
        }
    }

    /// Opens a view, or closes it if another one stays open.
    pub fn toggle(&mut self, tab: Tab) {
        let shown = self.shown();
        match shown.contains(&tab) && shown.len() > 1 {
            true => self.tabs.retain(|open| *open != tab),
            false => self.show(tab),
        }
    }
}

/// What somebody looks at in the workspace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Watch {
    pub open: Open,
    pub ledger: BlocksPane,
    pub chain: BlocksPane,
    pub search: Search,
    pub follow: FollowState,
    /// The stretch of time that the views along time show.
    pub axis: axis::View,
    /// The kinds of messages that Space-time hides.
    pub hidden_messages: [bool; MessageKind::ALL.len()],
    pub query: Query,
}

impl Watch {
    /// The same place to look from, at another run.
    pub fn anew(self) -> Self {
        let query = Query { pages: 1, ..self.query };
        // A view is measured only when its size changes.
        let rewound = |pane: BlocksPane| BlocksPane { size: pane.size, ..BlocksPane::default() };
        let (ledger, chain) = (rewound(self.ledger), rewound(self.chain));
        Self { open: self.open, ledger, chain, query, ..Self::default() }
    }
}

/// What is asked of the workspace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ask {
    Open(Tab),
    Toggle(Tab),
    Show(Tab, Position),
    /// The pane of Ledger or Chain has this size now, in CSS pixels.
    Resize(Tab, (u32, u32)),
    /// Selects the newest block of the chain that fits a text; asked again, the one before.
    Find(String),
    /// Follows another request, or in another way.
    Follow(FollowState),
    /// Goes to the moment of an event, and stays where it is asked for.
    Jump(u64),
    /// Shows another stretch of time, or selects something on it.
    Axis(axis::AxisCommand),
    /// Hides a kind of messages in Space-time, or shows it again.
    ToggleMessages(MessageKind),
    Query(QueryEdit),
}
