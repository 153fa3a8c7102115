//! The inspector: what is selected, or what somebody asked the reason of.
//!
//! It stands in the column and always has the same order: the cause in one sentence or two, facts,
//! what can be done, how it came to this, what happens next. One [`Inspector`] serves for a server,
//! a link, a message, a client, a block, a payment and an answer to 'Why?'; each fills in the parts
//! that it has. In a lesson only the name and the facts are shown, in a small card; a message opens in
//! the column even then.
//!
//! What is offered can be done at this moment: each [`ActionButton`] was checked against the world.

#[cfg(target_arch = "wasm32")]
pub mod component;
pub mod json;
pub mod paper;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod paper_tests;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod stuck_tests;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod view_model;

#[cfg(target_arch = "wasm32")]
pub use component::{InspectorView, facts_card, in_lesson};

pub use crate::ui::model::queries::isolation::rejoin;
pub use crate::ui::model::queries::membership::take_out;

use crate::bank::RequestId;
use crate::base::{Endpoint, ServerId};
use crate::channel::LinkSettings;
use crate::sim::Action;
use crate::ui::model::command::Command;
use crate::why::{Leg, Question};
use std::sync::Arc;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Inspector {
    pub kind: &'static str,
    /// Its name: `S2`.
    pub name: String,
    /// The cause, in one sentence or two.
    pub say: String,
    pub ask: Option<Question>,
    pub facts: Vec<Fact>,
    /// The same facts of two blocks that differ: the blocks' names, then the rows.
    pub contrast: Option<Contrast>,
    pub edit: Option<Edit>,
    pub copies: Option<Copies>,
    /// How it came to this, the earliest first.
    pub causes: Vec<Cause>,
    pub next: Option<String>,
    pub deeds: Vec<ActionButton>,
    pub tricks: Vec<TrickChoice>,
    pub way: Vec<Leg>,
    pub directions: Vec<Direction>,
    pub chain: Option<Chain>,
    pub paper: Option<paper::InPaper>,
    pub disk: Option<(ServerId, Vec<File>)>,
    /// A client's requests, the newest first.
    pub requests: Vec<Item>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    pub event: u64,
    /// Its time in seconds: `2.418`.
    pub when: String,
}

/// A fact, perhaps with the moment since which it is so.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact {
    pub what: &'static str,
    pub at: Option<Moment>,
    pub value: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contrast {
    pub names: [String; 2],
    pub rows: Vec<(&'static str, [String; 2])>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    pub payments: Vec<EditedPayment>,
    /// What no longer fits, a sentence each.
    pub broken: Vec<String>,
    pub hiding: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditedPayment {
    /// `Bob pays Carol`.
    pub words: String,
    pub typed: String,
    pub was: u64,
    pub problem: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Copies {
    pub height: u64,
    pub term: u64,
    pub servers: Vec<(ServerId, bool)>,
    /// How many there are, and how many it takes: `2 of 5, needs 3`.
    pub count: String,
    pub is_enough: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    pub at: Option<Moment>,
    pub text: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ActionButton {
    /// What its button says: `Crash`.
    pub words: String,
    /// Its name, where the words alone do not say to whom: `Crash S2`.
    pub name: String,
    pub key: Option<&'static str>,
    /// One after the other.
    pub does: Vec<Command>,
    /// True if it answers the sentence. One deed at most does.
    pub is_best: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TrickChoice {
    pub name: &'static str,
    pub about: &'static str,
    pub is_told: bool,
    pub does: Vec<Command>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Direction {
    pub from: Endpoint,
    pub to: Endpoint,
    pub is_cut: bool,
    /// True if the two are in different groups: to mend the link alone would change nothing.
    pub is_apart: bool,
    pub settings: LinkSettings,
    /// True if mending it answers the sentence.
    pub is_best: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chain {
    pub server: ServerId,
    pub blocks: Vec<Cell>,
    /// The newest height of the blocks before these, if there are any.
    pub earlier: Option<u64>,
    /// True if no later block is left out.
    pub is_newest: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    pub height: u64,
    pub term: u64,
    pub state: CellState,
    pub is_selected: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellState {
    Committed,
    Pending,
    /// The leader has it, this server has not.
    Missing,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    pub name: String,
    /// `28 bytes`, `4.3 KB`.
    pub size: String,
    pub texts: Vec<Arc<str>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Item {
    pub id: RequestId,
    /// `Pay Bob 10`.
    pub what: String,
    /// How it stands: `committed at height 8`.
    pub stands: String,
    /// The same in a word: `pending`, `done` or `refused`.
    pub state: &'static str,
}

impl Inspector {
    /// True if it takes the column even from a lesson, because a card has no room for it.
    pub fn needs_column(&self) -> bool {
        self.kind == "Message"
    }

    /// The same with only those deeds that are allowed.
    pub fn allowed(mut self, allows: impl Fn(&[Action]) -> bool) -> Self {
        let action = |command: &Command| match command {
            Command::Act(action) => Some(action.clone()),
            _ => None,
        };
        self.deeds.retain(|deed| allows(&deed.does.iter().filter_map(action).collect::<Vec<_>>()));
        if let Some((server, _)) = self.disk
            && !allows(&[Action::Lie { server, trick: None }])
        {
            self.tricks.clear();
        }
        self.directions.retain(|Direction { from, to, is_cut, .. }| {
            let (from, to) = (*from, *to);
            allows(&[if *is_cut { Action::Mend { from, to } } else { Action::Cut { from, to } }])
        });
        self
    }

    /// About something of which there is nothing to tell but this.
    fn only(kind: &'static str, name: impl Into<String>, say: impl Into<String>) -> Self {
        Self { kind, name: name.into(), say: say.into(), ..Self::default() }
    }
}

impl ActionButton {
    fn act(words: impl Into<String>, actions: Vec<Action>) -> Self {
        Self::show(words, actions.into_iter().map(Command::Act).collect())
    }

    fn show(words: impl Into<String>, does: Vec<Command>) -> Self {
        let words = words.into();
        Self { name: words.clone(), words, key: None, does, is_best: false }
    }

    fn named(self, name: impl Into<String>) -> Self {
        Self { name: name.into(), ..self }
    }

    fn with_key(self, key: &'static str) -> Self {
        Self { key: Some(key), ..self }
    }

    fn best(self) -> Self {
        Self { is_best: true, ..self }
    }
}
