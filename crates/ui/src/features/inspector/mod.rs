//! The inspector: a sidebar panel with details of the selected object, or the answer to a "Why?"
//! question.
//!
//! Its sections always come in the same order: an explanation in one or two sentences, facts,
//! actions, history, and what happens next. One [`Inspector`] type serves for servers, links,
//! messages, clients, blocks, payments and answers; each fills in the sections that apply. During a
//! lesson, a small card shows only the name and the facts, but a message still opens in the
//! sidebar.
//!
//! Every [`ActionButton`] has been checked against the world, so it can be performed now.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod extension_tests;
pub(crate) mod json;
pub(crate) mod paper;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod paper_tests;
pub(crate) mod saved_state;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod stuck_tests;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod view_model;

#[cfg(target_arch = "wasm32")]
pub(crate) use component::in_lesson;
#[cfg(target_arch = "wasm32")]
pub(crate) use component::{InspectorView, facts_card};

use crate::model::command::Command;
use crate::model::further_reading::FurtherReading;
use crate::model::workspace::requests::RequestSummary;
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::channel::LinkSettings;
use raftbank_sim::sim::Action;
use raftbank_why::decision::{Decision, Tense, Wording};
use raftbank_why::{Leg, Question};
use std::sync::Arc;

/// The view model of the inspector. Sections that do not apply are empty.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Inspector {
    pub subject: Subject,
    /// The object's name: `S2`.
    pub name: String,
    /// The explanation, in one or two sentences.
    pub explanation: String,
    /// The decisions that a message carries or leads to, or a server's latest ones.
    pub decisions: Vec<Explained>,
    /// The sentences that name a hindrance, or the extensions of Raft, behind the answer to "Why?".
    pub remarks: Vec<String>,
    /// The question behind the "Why?" button.
    pub question: Option<Question>,
    /// The request that this is about, with its status.
    pub request: Option<RequestSummary>,
    pub facts: Vec<Fact>,
    /// A side-by-side comparison of two conflicting blocks.
    pub contrast: Option<Contrast>,
    pub copies: Option<Copies>,
    /// The events that led here, earliest first.
    pub causes: Vec<Cause>,
    /// A prediction of what happens next.
    pub next: Option<String>,
    pub actions: Vec<ActionButton>,
    /// The lies that a server can be made to tell.
    pub tricks: Vec<TrickChoice>,
    /// A request's latency, by stage.
    pub latency: Vec<Leg>,
    /// A link's two directions.
    pub directions: Vec<Direction>,
    pub chain: Option<Chain>,
    /// The state or the message under the Raft paper's names.
    pub paper: Option<paper::InPaper>,
    /// A server's stored records. Only a server's inspector has them.
    pub disk: Option<(ServerId, Vec<File>)>,
    pub saved: Option<saved_state::SavedState>,
    /// The links that open a log in the workspace.
    pub logs: Vec<ActionButton>,
    /// A client's requests, the newest first.
    pub requests: Vec<Item>,
}

/// A decision with its reason.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Explained {
    pub statement: String,
    pub reason: String,
    pub reading: FurtherReading,
}

impl Explained {
    pub(crate) fn of(decision: &Decision, tense: Tense) -> Self {
        let Wording { statement, reason, .. } = decision.wording(tense);
        Self { statement, reason, reading: FurtherReading::of(decision) }
    }
}

/// The kind of object that is inspected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Subject {
    #[default]
    Server,
    Link,
    Message,
    Client,
    Payment,
    Block,
    Invariant,
    Moment,
    BalanceCheck,
    Answer,
}

impl Subject {
    pub(crate) fn title(self) -> &'static str {
        match self {
            Self::Server => "Server",
            Self::Link => "Link",
            Self::Message => "Message",
            Self::Client => "Client",
            Self::Payment => "Payment",
            Self::Block => "Block",
            Self::Invariant => "Invariant",
            Self::Moment => "Moment",
            Self::BalanceCheck => "Balance check",
            Self::Answer => "Why?",
        }
    }
}

/// A link to a trace event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Moment {
    pub event: u64,
    /// Its time in seconds: `2.418`.
    pub when: String,
}

/// A labelled value, optionally with the moment since which it holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fact {
    pub label: &'static str,
    pub at: Option<Moment>,
    pub value: String,
    /// Whether the value is a hash, which gets a fixed-width font.
    pub is_hash: bool,
}

/// A table of two conflicting blocks: a name for each, and labelled rows with both values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Contrast {
    pub names: [String; 2],
    pub rows: Vec<(&'static str, [String; 2])>,
}

/// The voters, each with whether it has the block at `height`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Copies {
    pub height: u64,
    pub term: u64,
    pub servers: Vec<(ServerId, bool)>,
    /// The number of copies and the number needed: `2 of 5, needs 3`.
    pub count: String,
    pub is_enough: bool,
}

/// A line in the list of what led here.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Cause {
    pub at: Option<Moment>,
    pub text: String,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ActionButton {
    /// The visible label: `Crash`.
    pub label: String,
    /// The accessible name, which adds the target if the label lacks it: `Crash S2`.
    pub name: String,
    pub key: Option<&'static str>,
    /// The commands to send, in order.
    pub commands: Vec<Command>,
    /// Whether this is the primary button. At most one is.
    pub is_best: bool,
}

/// A lie that a server can be made to tell, as a button that sends `commands`.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TrickChoice {
    pub name: &'static str,
    pub about: &'static str,
    /// Whether the server currently tells this lie.
    pub is_told: bool,
    pub commands: Vec<Command>,
}

/// One direction of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Direction {
    pub from: Endpoint,
    pub to: Endpoint,
    pub is_cut: bool,
    /// Whether a partition separates the two ends, so that restoring the link alone would change
    /// nothing.
    pub is_apart: bool,
    pub settings: LinkSettings,
    /// Whether restoring this direction is the primary action.
    pub is_best: bool,
}

/// A few consecutive blocks of a server's chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Chain {
    pub server: ServerId,
    pub blocks: Vec<Cell>,
    /// The index of the block before the first one shown, if there is one.
    pub earlier: Option<u64>,
    /// Whether the newest block is among those shown.
    pub is_newest: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cell {
    pub height: u64,
    pub term: u64,
    pub state: CellState,
    pub is_selected: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CellState {
    Committed,
    Pending,
    /// The leader has the block, but this server does not.
    Missing,
}

/// An entry in the list of a server's disk: one record, or several blocks together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct File {
    pub name: String,
    /// `28 bytes`, `43 KB`.
    pub size: String,
    pub texts: Vec<Arc<str>>,
}

/// A row in a client's list of requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Item {
    pub id: RequestId,
    /// `Pay Bob 10`.
    pub text: String,
    /// The request's status: `committed in block 8`.
    pub status: String,
    /// The status as a CSS class: `pending`, `done`, `refused` or `unknown`.
    pub state: &'static str,
}

impl Inspector {
    /// Returns the server that is inspected, if the subject is one.
    pub(crate) fn server(&self) -> Option<ServerId> {
        self.disk.as_ref().map(|(server, _)| *server)
    }

    /// Removes the actions that `allows` rejects.
    pub(crate) fn allowed(mut self, allows: impl Fn(&[Action]) -> bool) -> Self {
        let action = |command: &Command| match command {
            Command::Act(action) => Some(action.clone()),
            _ => None,
        };
        self.actions.retain(|button| {
            allows(&button.commands.iter().filter_map(action).collect::<Vec<_>>())
        });
        // One action stands for all lies: either the server may be made to lie, or not.
        if let Some((server, _)) = self.disk
            && !allows(&[Action::Lie { server, trick: None }])
        {
            self.tricks.clear();
        }
        self.directions.retain(|&Direction { from, to, is_cut, .. }| {
            allows(&[if is_cut { Action::Mend { from, to } } else { Action::Cut { from, to } }])
        });
        self
    }

    /// Creates an inspector with only a title and an explanation.
    fn only(subject: Subject, name: impl Into<String>, explanation: impl Into<String>) -> Self {
        Self { subject, name: name.into(), explanation: explanation.into(), ..Self::default() }
    }
}

impl ActionButton {
    fn act(words: impl Into<String>, actions: Vec<Action>) -> Self {
        Self::show(words, actions.into_iter().map(Command::Act).collect())
    }

    /// Creates a button for commands of the page. `act` creates one for actions on the simulation.
    fn show(label: impl Into<String>, commands: Vec<Command>) -> Self {
        let label = label.into();
        Self { name: label.clone(), label, key: None, commands, is_best: false }
    }

    fn named(self, name: impl Into<String>) -> Self {
        Self { name: name.into(), ..self }
    }

    fn best(self) -> Self {
        Self { is_best: true, ..self }
    }
}
