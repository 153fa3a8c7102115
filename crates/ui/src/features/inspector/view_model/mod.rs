//! Builds an [`Inspector`] from the world and its trace, with one submodule per kind of object.

mod actions;
mod answer;
mod block;
mod client;
mod invariant;
mod link;
mod message;
mod moment;
mod paper;
mod payment;
mod request_history;
mod server;

use super::paper::InPaper;
use super::{Cause, Fact, Inspector, Moment};
use crate::model::selection::Selection;
use crate::model::server_actions::ServerAction;
use crate::model::ui_state::UiState;
use crate::text::time::format_seconds;
use crate::text::typeset::typeset;
use raftbank_bank::base::ServerId;
use raftbank_sim::sim::Simulation;
use raftbank_sim::trace::{Event, EventId, Trace};

/// Reads the value that persistent storage holds under a full key.
type ReadStorage<'a> = &'a dyn Fn(&str) -> Option<String>;

impl Inspector {
    /// Builds the inspector outside any lesson.
    #[cfg(test)]
    pub(crate) fn of(
        simulation: &Simulation,
        ui_state: &UiState,
        stored: ReadStorage,
    ) -> Option<Self> {
        Self::offering(simulation, ui_state, stored, &|server| {
            crate::model::server_actions::unrestricted(simulation.world(), server)
        })
    }

    /// Builds the inspector for the current question or selection, if there is one, with the
    /// actions that the page has for a server.
    pub(crate) fn offering(
        simulation: &Simulation,
        ui_state: &UiState,
        stored: ReadStorage,
        actions_of: &dyn Fn(ServerId) -> Vec<ServerAction>,
    ) -> Option<Self> {
        if let Some(question) = ui_state.layers.question() {
            return Some(answer::of(simulation, question).typeset());
        }
        let selection = ui_state.layers.selection()?;
        let inspector = match selection {
            Selection::Server(id) => {
                server::of(simulation, id, ui_state.blocks_to, stored, &actions_of(id))
            }
            Selection::Link(one, other) => link::of(simulation.world(), one, other),
            Selection::Message(id) => message::of(simulation, id),
            Selection::Client(id) => client::of(simulation, id),
            Selection::Request(id) => payment::of(simulation, id),
            Selection::Block(server, index) => block::of(simulation, server, index, ui_state),
            // A promise is an invariant.
            Selection::Invariant(property) => invariant::of(simulation, property),
            // A moment needs the whole run's history: see `Inspector::of_moment`.
            Selection::Moment(_) => return None,
        };
        Some(inspector.typeset())
    }

    /// Applies typographic quotes and non-breaking spaces to all sentences.
    fn typeset(mut self) -> Self {
        let causes = self.causes.iter_mut().map(|cause| &mut cause.text);
        let facts = self.facts.iter_mut().map(|fact| &mut fact.value);
        let paper = self.paper.iter_mut().flat_map(InPaper::texts);
        let sentences = causes.chain(facts).chain(paper).chain(&mut self.remarks);
        let sentences = sentences.chain(&mut self.next).chain([&mut self.explanation]);
        sentences.for_each(|sentence| *sentence = typeset(sentence));
        self
    }
}

impl From<&Event> for Moment {
    fn from(event: &Event) -> Self {
        Self { event: event.id.0, when: format_seconds(event.at) }
    }
}

/// Returns a link to an event, unless the trace has forgotten it.
fn moment(trace: &Trace, event: EventId) -> Option<Moment> {
    trace.get(event).map(Moment::from)
}

fn fact(label: &'static str, value: impl Into<String>) -> Fact {
    Fact { label, at: None, value: value.into(), is_hash: false }
}

/// Creates a fact that links to the event since which it holds.
fn since(label: &'static str, at: &Event, value: impl Into<String>) -> Fact {
    Fact { label, at: Some(Moment::from(at)), value: value.into(), is_hash: false }
}

fn cause(at: &Event, text: impl Into<String>) -> Cause {
    Cause { at: Some(Moment::from(at)), text: text.into() }
}
