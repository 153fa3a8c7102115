//! The Events view: a searchable list of the run's events, one line each.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::model::workspace::Query;

use crate::model::queries::event_text;
use crate::model::selection::Selection;
use crate::model::ui_state::UiState;
use crate::model::workspace::requests::refused_requests;
use crate::text::time::format_seconds;
use crate::text::word_search::SearchTerms;
use raftbank_bank::bank::{Operation, RequestId, refusals};
use raftbank_bank::base::{Endpoint, Hash, ServerId, Set};
use raftbank_bank::chain::Block;
use raftbank_bank::client;
use raftbank_bank::server::Fact;
use raftbank_sim::sim::{Action, Simulation};
use raftbank_sim::trace::{Event, EventKind};
use raftbank_why as why;
use raftbank_why::decision::{Decision, Decisions, Kind, Tense};
use std::ops::Range;

/// Lines per page, and the maximum number of events scanned to fill a page.
const PAGE_LINES: usize = 80;
const PAGE_EVENTS_MAX: usize = 5_000;

/// View model of the Events view.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Events {
    /// Matching events, oldest first.
    pub lines: Vec<Line>,
    pub before: Before,
    pub query: Query,
    pub servers: Vec<ServerId>,
}

/// Availability of events older than the first line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Before {
    #[default]
    Nothing,
    /// Another page may hold more lines.
    Older,
    /// Older events are no longer in memory.
    Forgotten,
}

#[derive(Debug, PartialEq)]
pub(crate) struct Line {
    pub event: u64,
    /// Time in seconds, such as `2.310`.
    pub time: String,
    pub source: String,
    pub text: String,
    /// Whether the line is highlighted as an election or network change.
    pub is_open: bool,
    /// Whether the line is a decision, whose reason must not be cut off.
    pub is_decision: bool,
    /// Whether the line reports a refusal.
    pub is_refusal: bool,
    /// The bytes of `what` that are struck out: the amount of a payment that was refused later.
    pub struck: Option<Range<usize>>,
    pub is_selected: bool,
    /// Whether the user jumped to this event.
    pub is_here: bool,
}

/// Builds the list of the newest events that match the query.
pub(crate) fn events(simulation: &Simulation, state: &UiState) -> Events {
    let (trace, query) = (simulation.trace(), &state.workspace.query);
    let wanted = SearchTerms::new(&query.text);
    let selection = state.layers.selection();

    // A selected block is recognised in the events by its hash.
    let place = selection.and_then(Selection::block);
    let block =
        place.and_then(|(server, index)| simulation.world().server(server)?.block_at(index));
    let hash = block.map(Block::hash);
    let is_here = |event: &Event| state.jumped == Some(event.id.0);
    let mut log = Events {
        before: if trace.forgotten() > 0 { Before::Forgotten } else { Before::Nothing },
        query: query.clone(),
        servers: simulation.world().nodes().map(|(id, _)| id).collect(),
        ..Events::default()
    };
    let refused = refused_requests(simulation.world());
    let mut refused: Set<RequestId> = refused.iter().map(|(_, state)| state.request.id).collect();

    // Go back through the trace until the pages are full, or the search has taken long enough.
    let decisions = Decisions::new(simulation.world(), trace);
    let shown = trace.iter().rev().filter_map(|event| {
        let decision = decisions.at(event);
        let is_listed = decision.is_some() || is_notable(event);
        (query.everything || is_listed || is_here(event)).then_some((event, decision))
    });
    for (searched, (event, decision)) in shown.enumerate() {
        let is_full = log.lines.len() == PAGE_LINES * query.pages;
        if is_full || searched == PAGE_EVENTS_MAX * query.pages {
            log.before = Before::Older;
            break;
        }
        let (source, text) = decision.as_ref().map_or_else(|| event_text::describe(event), columns);
        // Clients remember only their newest requests, so older refusals are learned from the
        // trace. The scan runs backwards, and thus meets a refusal before its request.
        let refusal = refused_by(&event.kind);
        refused.extend(refusal);
        // An event about a message also matches the search word for the channel.
        let channel = event.kind.envelope().map_or("", |_| Query::CHANNEL);
        if is_here(event) || wanted.is_in(&format!("{source} {text} {channel}")) {
            log.lines.push(Line {
                event: event.id.0,
                time: format_seconds(event.at),
                is_decision: decision.is_some(),
                is_refusal: refusal.is_some(),
                struck: refused_amount(&event.kind, &text, &refused),
                source,
                text,
                is_open: is_open(&event.kind, decision.as_ref()),
                is_selected: selection
                    .is_some_and(|selection| is_about(simulation, event, selection, hash)),
                is_here: is_here(event),
            });
        }
    }
    log.lines.reverse();
    log
}

/// Splits a decision with its reason into the two columns: who has decided, and the rest.
fn columns(decision: &Decision) -> (String, String) {
    let text = decision.wording(Tense::Past).text();
    let who = match (&decision.kind, &decision.servers[..]) {
        (Kind::Retries { id, .. }, _) => id.client.to_string(),
        (_, servers) => raftbank_text::list(servers),
    };
    let rest = text.strip_prefix(&format!("{who} ")).unwrap_or(&text).to_owned();
    (who, rest)
}

/// Returns the request that an event's reply refuses, if any.
fn refused_by(what: &EventKind) -> Option<RequestId> {
    let (id, verdict) = match what {
        EventKind::Client(_, client::Event::Answered { id, verdict, .. }) => (*id, *verdict),
        EventKind::Server(_, Fact::Replied(reply)) => (reply.id, reply.verdict),
        _ => return None,
    };
    refusals::of_verdict(verdict).map(|_| id)
}

/// Locates the amount in the description of a submitted payment, if that payment is `refused`.
fn refused_amount(what: &EventKind, text: &str, refused: &Set<RequestId>) -> Option<Range<usize>> {
    let EventKind::Client(_, client::Event::Submitted { request, .. }) = what else { return None };
    let Operation::Transfer { amount, .. } = request.operation else { return None };
    let start = text.find(&format!(" {amount} "))? + 1;
    refused.contains(&request.id).then(|| start..start + amount.to_string().len())
}

/// Whether an event involves the selection. `selected` is the selected block's hash, if any.
fn is_about(
    simulation: &Simulation,
    event: &Event,
    selection: Selection,
    selected: Option<Hash>,
) -> bool {
    let what = &event.kind;
    let block = match what {
        EventKind::Server(
            _,
            Fact::Mined { block, .. } | Fact::Appended(block) | Fact::Applied { block, .. },
        ) => Some(block),
        _ => None,
    };
    match selection {
        Selection::Server(id) => concerns(what, Endpoint::Server(id)),
        Selection::Client(id) => concerns(what, Endpoint::Client(id)),
        Selection::Link(one, other) => concerns(what, one) && concerns(what, other),
        Selection::Message(id) => what.envelope().is_some_and(|envelope| envelope.message == id),
        Selection::Request(id) => match block {
            Some(block) => why::holds_request(simulation.world(), block, id),
            None => why::is_about(event, id),
        },
        Selection::Block(..) => block.is_some_and(|block| Some(block.hash()) == selected),
        Selection::Invariant(_) | Selection::Moment(_) => false,
    }
}

/// Whether an endpoint is the event's actor, sender or receiver.
fn concerns(what: &EventKind, end: Endpoint) -> bool {
    if let EventKind::Client(client, _) = what {
        return Endpoint::Client(*client) == end;
    }
    let is_actor = what.server().map(Endpoint::Server) == Some(end);
    is_actor || what.envelope().is_some_and(|envelope| envelope.from == end || envelope.to == end)
}

/// Whether an event that is no decision is listed while "Every event" is off.
fn is_notable(event: &Event) -> bool {
    match &event.kind {
        // A submission is already listed as the client's event.
        EventKind::Acted(action) => !matches!(**action, Action::Submit { .. }),
        EventKind::Tampered(_) | EventKind::Crashed { .. } => true,
        EventKind::Server(_, fact) => matches!(
            fact,
            Fact::Recovered { .. }
                | Fact::MembershipChanged(_)
                | Fact::TransferBegan(_)
                | Fact::TransferGivenUp(_)
        ),
        EventKind::Client(_, client_event) => {
            !matches!(client_event, client::Event::Ignored { .. })
        }
        _ => false,
    }
}

/// Whether an event is part of an election, or changes the network.
fn is_open(what: &EventKind, decision: Option<&Decision>) -> bool {
    match (what, decision) {
        (EventKind::Acted(action), _) => action.changes_network(),
        (_, Some(decision)) => matches!(decision.kind, Kind::Campaigns { .. } | Kind::Votes { .. }),
        _ => false,
    }
}
