//! The History view: the clients' operations over time, and whether they are linearizable.
//!
//! Each operation is a bar from request to response, with a marker at its linearization point. For
//! a payment that is the commit of its block; for a read, a moment at which the returned balance
//! was current. The history is linearizable if every bar contains such a point.

mod draw;
pub(crate) mod operations;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::features::workspace::faults::Faults;
use crate::model::selection::Selection;
use crate::model::ui_state::UiState;
use crate::model::workspace::axis::{Axis, TimeBounds, Window, source};
use operations::{TracedOperation, find};
use raftbank_bank::bank::{RequestId, Verdict as Answer};
use raftbank_bank::base::{Span, Time};
use raftbank_sim::check::Property;
use raftbank_sim::sim::history::Branches;
use raftbank_sim::sim::{Simulation, World};
use raftbank_text::sentence;

/// The least time range, and the number of latest requests, that are shown before the user zooms.
const DEFAULT_SPAN: Span = Span::secs(1);
const LATEST_REQUESTS: usize = 10;

/// Maximum number of concurrent operations drawn per client.
const ROWS_MAX: usize = 6;

/// View model of the History view.
pub(crate) struct History {
    pub axis: Axis,
    pub verdict: Verdict,
    pub clients: Vec<Client>,
    pub faults: Faults,
    pub selected: Option<Selection>,
}

/// The linearizability checker's result so far.
#[derive(Debug)]
pub(crate) enum Verdict {
    /// There is no response yet, or the checker cannot tell.
    Untested,
    /// All responses so far fit one sequential order. Holds their number.
    Linearizable(u64),
    /// The first response that fits no sequential order.
    Broken { what: String, event: u64, request: Option<RequestId> },
}

pub(crate) struct Client {
    pub name: String,
    /// Number of rows needed to draw its concurrent operations without overlap.
    pub rows: usize,
    pub operations: Vec<Operation>,
}

/// An operation with its position in the drawing.
#[derive(Debug)]
pub(crate) struct Operation {
    pub found: TracedOperation,
    pub row: usize,
    pub asked: Time,
    /// Time of the response, or the end of the run if there is none.
    pub ends: Time,
    pub kind: Kind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Paid,
    Read,
    Refused,
    Unanswered,
    /// The first response that violates linearizability.
    Wrong,
    /// Evidence of the violation: it completed before the wrong operation began, yet saw a later
    /// block.
    Witness,
}

/// Builds the view model for the visible time range.
pub(crate) fn history(branches: &Branches, state: &UiState) -> History {
    // This is usually the end of the run, so that events after a past moment are visible too.
    let simulation = source(branches);
    let axis = Axis::new(
        state.workspace.axis,
        TimeBounds::of(branches),
        Some(usual_span(simulation.world())),
    );

    // A violation singles out two operations: the wrong one, and one that proves it wrong.
    let found = find(simulation, &axis.window);
    let verdict = verdict(simulation);
    let wrong = match &verdict {
        Verdict::Broken { request, .. } => *request,
        _ => None,
    };
    let witness = wrong.and_then(|wrong| witness(&found, wrong));
    let kind = |found: &TracedOperation| match found.answered {
        _ if wrong == Some(found.id) => Kind::Wrong,
        _ if witness == Some(found.id) => Kind::Witness,
        None => Kind::Unanswered,
        Some((_, Answer::Balance { .. })) => Kind::Read,
        Some(_) if found.is_refused() => Kind::Refused,
        Some(_) => Kind::Paid,
    };
    let clients = simulation.world().clients().zip(&found).map(|(client, own)| {
        let operations = lay_out(own, &axis.window, axis.horizon.end, &kind);
        let rows = operations.iter().map(|operation| operation.row + 1).max().unwrap_or(1);
        Client { name: client.id().to_string(), rows, operations }
    });
    History {
        verdict,
        clients: clients.collect(),
        faults: Faults::of(branches, &axis.window),
        axis,
        selected: state.layers.selection(),
    }
}

/// Returns a time range that includes the latest requests, however long ago they were made.
fn usual_span(world: &World) -> Span {
    let requests = world.clients().flat_map(|client| client.requests());
    let mut ages: Vec<Span> = requests.map(|state| world.now().since(state.submitted_at)).collect();
    ages.sort();
    let oldest = ages.into_iter().take(LATEST_REQUESTS).next_back().unwrap_or_default();
    // A twentieth is added as a margin before the oldest request.
    DEFAULT_SPAN.max(Span(oldest.0 + oldest.0 / 20))
}

/// Lays out one client's visible operations, each in the first row that is free when it starts.
fn lay_out(
    own: &[TracedOperation],
    window: &Window,
    end: Time,
    kind: &dyn Fn(&TracedOperation) -> Kind,
) -> Vec<Operation> {
    let mut free_from = [Time::ZERO; ROWS_MAX];
    let mut operations = Vec::new();
    for found in own {
        let asked = found.asked.unwrap_or_default();
        let ends = found.answered.map_or(end, |(at, _)| at);
        let row = free_from.iter().position(|free| *free <= asked);
        if let Some(row) = row.filter(|_| window.sees(asked, ends)) {
            free_from[row] = ends;
            operations.push(Operation { found: *found, row, asked, ends, kind: kind(found) });
        }
    }
    operations
}

/// Reads the checker's verdict, and counts the responses that it covers.
fn verdict(simulation: &Simulation) -> Verdict {
    let mut verdicts = simulation.checkers().verdicts();
    let result = verdicts.find(|verdict| verdict.property == Property::Linearizability);
    if let Some(first) = result.and_then(|result| result.violation) {
        let what = sentence(&first.text);
        return Verdict::Broken { what, event: first.event.0, request: first.request };
    }
    let buckets = simulation.metrics().buckets();
    let answers =
        buckets.map(|bucket| [bucket.committed, bucket.refused, bucket.read].map(u64::from));
    match answers.flatten().sum::<u64>() {
        0 => Verdict::Untested,
        _ if simulation.checkers().is_undecided(Property::Linearizability) => Verdict::Untested,
        answers => Verdict::Linearizable(answers),
    }
}

/// Finds an operation that proves `wrong` stale: one that was answered from a higher index before
/// `wrong` was submitted.
fn witness(found: &[Vec<TracedOperation>], wrong: RequestId) -> Option<RequestId> {
    let all = || found.iter().flatten();
    let wrong = all().find(|operation| operation.id == wrong)?;
    let (asked, index) = (wrong.asked?, wrong.height()?);
    let earlier = all().filter(|operation| operation.answered.is_some_and(|(at, _)| at <= asked));
    let known = earlier.filter_map(|operation| Some((operation.height()?, operation.id)));
    known.filter(|(seen, _)| *seen > index).max().map(|(_, id)| id)
}
