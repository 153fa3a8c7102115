//! The latest decisions, as the sidebar shows them beside the bank's standing.
//!
//! While the bank plays, they are a short list below the headline, so that nothing flickers. While it is
//! paused, the latest one has the headline, with its reason. [`raftbank_why::decision`] derives and words
//! them. [`Latest`] follows the run, and puts the visitor's actions between them.

mod action;
#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
mod latest;

pub(crate) use latest::Latest;

use crate::model::explanation::Explanation;
use crate::model::further_reading::FurtherReading;
use crate::model::queries::event_text;
use crate::model::standing::{Claim, Headline};
use crate::text::time::format_seconds;
use latest::{Entry, Happening};
use raftbank_sim::sim::Simulation;
use raftbank_sim::trace::EventId;
use raftbank_why::decision::{Kind, Tense};

/// The view model of the decisions.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct DecisionList {
    /// The one that has the headline.
    pub current: Option<Current>,
    /// The others, newest first.
    pub lines: Vec<Line>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Current {
    pub explanation: Explanation,
    pub reading: FurtherReading,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Line {
    /// The time in seconds: `5.553`.
    pub time: String,
    pub text: String,
    /// The event to which a press goes back.
    pub event: u64,
}

/// The reason why a decision, or something in its place, has the headline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Focus {
    /// The clock is paused, so the latest decision has it.
    Latest,
    /// The visitor has gone back to this event.
    Chosen(EventId),
    /// A step has waited for a decision in vain.
    NoDecision,
    /// A step has ended with this event, which is no decision.
    Event(EventId),
}

impl DecisionList {
    /// Lists at most `room` decisions. With a `focus`, another one has the headline.
    pub(crate) fn of(
        latest: &Latest,
        simulation: &Simulation,
        focus: Option<Focus>,
        room: usize,
    ) -> Self {
        let newest_first = || latest.entries().iter().rev();
        let chosen = match focus {
            Some(Focus::Chosen(event)) => newest_first().find(|entry| entry.has(event)),
            _ => None,
        };
        let in_headline = match focus {
            Some(Focus::Latest | Focus::Chosen(_)) => chosen.or(newest_first().next()),
            _ => None,
        };
        let current = match (in_headline, focus) {
            (Some(entry), _) => Some(explain(entry, simulation)),
            (_, Some(Focus::NoDecision)) => Some(no_decision(simulation)),
            (_, Some(Focus::Event(event))) => simulation
                .trace()
                .get(event)
                .map(|event| plain(&event_text::sentence(event), "That event needs no decision.")),
            _ => None,
        };
        let others = newest_first()
            .filter(|entry| Some(*entry) != in_headline && !is_outdated(entry, latest));
        Self { current, lines: others.take(room).map(line).collect() }
    }
}

fn explain(entry: &Entry, simulation: &Simulation) -> Current {
    match &entry.happening {
        Happening::Decided(decision) => Current {
            reading: FurtherReading::of(decision),
            explanation: decision.wording(Tense::Present).into(),
        },
        Happening::Requested(text) => {
            plain(text, "The request travels to a server like any other message, and can be lost.")
        }
        Happening::Acted { text, .. } => with_standing(text, simulation),
    }
}

fn no_decision(simulation: &Simulation) -> Current {
    const STATEMENT: &str = "Nothing was decided in that step.";
    match Headline::of(simulation.world()).leadership {
        Claim::Leads(leader) => plain(
            STATEMENT,
            &format!(
                "{leader} leads, and has nothing to commit. Make a payment, or cause a fault."
            ),
        ),
        _ => with_standing(STATEMENT, simulation),
    }
}

/// Whether an entry says that a block cannot be committed yet, and a later one has committed it.
fn is_outdated(entry: &Entry, latest: &Latest) -> bool {
    let Some(Kind::Waits { block, .. }) = entry.kind() else { return false };
    let mut kinds = latest.entries().iter().filter_map(Entry::kind);
    kinds.any(|kind| matches!(kind, Kind::Commits { index, .. } if *index >= block.index))
}

/// Gives a statement the reason for the bank's standing, which says what follows from it.
fn with_standing(statement: &str, simulation: &Simulation) -> Current {
    plain(statement, &Headline::of(simulation.world()).reason(simulation))
}

fn plain(statement: &str, reason: &str) -> Current {
    Current {
        explanation: Explanation::plain(statement, reason),
        reading: FurtherReading::default(),
    }
}

fn line(entry: &Entry) -> Line {
    let text = match &entry.happening {
        Happening::Decided(decision) => decision.wording(Tense::Past).statement,
        Happening::Requested(text) | Happening::Acted { text, .. } => text.clone(),
    };
    Line { time: format_seconds(entry.at), text, event: entry.last_stop().0 }
}
