//! Extracts client operations from the trace, with their request, linearization and response times.
//! The *linearization point* is the moment at which an operation took effect: for a payment, the
//! commit of its block.

use crate::model::workspace::axis::Window;
use crate::model::workspace::requests::{OUTCOME_UNKNOWN, RequestStatus, refused};
use raftbank_bank::bank::{Operation, RequestId, Verdict, refusals};
use raftbank_bank::base::{Index, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::client::{Event as ClientEvent, Status};
use raftbank_bank::server::Fact;
use raftbank_sim::sim::Simulation;
use raftbank_sim::trace::{Event, EventKind};

/// Number of events before the window that are scanned for operations that overlap it.
const LOOK_BACK_EVENTS: usize = 4_000;

/// Number of events after the window that are scanned for responses.
const LOOK_AHEAD_EVENTS: usize = 3_000;

/// A client operation. Fields are `None` if their events lie outside the scanned part of the trace.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TracedOperation {
    pub id: RequestId,
    operation: Option<Operation>,
    /// The time of submission.
    pub asked: Option<Time>,
    /// The linearization point.
    pub effect: Option<Time>,
    pub answered: Option<(Time, Verdict)>,
    /// The reason for a refusal, from the answer or else from the committed block.
    pub refusal: Option<&'static str>,
}

impl TracedOperation {
    /// Describes the operation and its result. `pay` is the verb for a transfer: `pay` or `pays`.
    /// A refused transfer has no verb, and starts with its amount.
    pub(crate) fn describe(&self, pay: &str) -> String {
        let text = match (self.operation, self.answered) {
            (Some(Operation::Transfer { to, amount }), _) if self.is_refused() => {
                format!("{amount} to {to}")
            }
            (Some(Operation::Transfer { to, amount }), _) => format!("{pay} {to} {amount}"),
            (_, Some((_, Verdict::Balance { committed, .. }))) => format!("balance: {committed}"),
            (Some(Operation::Balance), _) => "balance".to_owned(),
            (None, _) => format!("request {}", self.id.seq),
        };
        match self.status() {
            RequestStatus::Pending => text + ", pending",
            RequestStatus::Refused(reason) => format!("{text}, {}", refused(reason)),
            RequestStatus::Unknown => format!("{text}, {OUTCOME_UNKNOWN}"),
            RequestStatus::Paid | RequestStatus::Read => text,
        }
    }

    fn status(&self) -> RequestStatus {
        self.answered.map_or(RequestStatus::Pending, |(_, reply)| RequestStatus::of_verdict(reply))
    }

    /// Whether the client was told that the request is refused.
    pub(crate) fn is_refused(&self) -> bool {
        self.status().is_refused()
    }

    /// Whether the client was told that the outcome is unknown.
    pub(crate) fn is_unknown(&self) -> bool {
        self.status() == RequestStatus::Unknown
    }

    /// Returns the texts for a refusal's label, from the longest to the shortest.
    pub(crate) fn refusal_labels(&self) -> Vec<String> {
        let mut labels = vec![self.describe("pay")];
        if let (Some(Operation::Transfer { amount, .. }), Some(reason)) =
            (self.operation, self.refusal)
        {
            labels.extend([format!("{amount} {}", refused(reason)), format!("{amount} refused")]);
        }
        labels
    }

    /// Returns the log index that the response refers to.
    pub(crate) fn height(&self) -> Option<Index> {
        match self.answered?.1 {
            Verdict::Committed { height: index }
            | Verdict::Refused { height: index, .. }
            | Verdict::Balance { height: index, .. } => Some(index),
            _ => None,
        }
    }
}

/// Returns the operations in and near a window: one list per client, sorted by sequence number.
pub(crate) fn find(simulation: &Simulation, window: &Window) -> Vec<Vec<TracedOperation>> {
    let clients = simulation.world().clients().count();
    let mut search = Search { found: vec![Vec::new(); clients], commits: Vec::new() };

    // Scan the window, and a bounded number of events on either side of it.
    let trace = simulation.trace();
    let earlier: Vec<&Event> = trace.before(window.from).rev().take(LOOK_BACK_EVENTS).collect();
    earlier.into_iter().rev().for_each(|event| search.record(event));
    let mut beyond = 0;
    for event in trace.since(window.from) {
        beyond += usize::from(event.at > window.to);
        if beyond > LOOK_AHEAD_EVENTS {
            break;
        }
        search.record(event);
    }
    // Add pending requests, which may be older than the scanned events.
    let requests = simulation.world().clients().flat_map(|client| client.requests());
    let pending = requests.filter(|state| state.status == Status::Pending);
    for state in pending.filter(|state| state.submitted_at <= window.to) {
        search.asked(state.request.id, state.request.operation, state.submitted_at);
    }
    search.linearize_reads();
    search.found
}

/// A scan of the trace that collects each client's operations.
struct Search {
    found: Vec<Vec<TracedOperation>>,
    /// The time at which each index was first applied.
    commits: Vec<(Index, Time)>,
}

impl Search {
    /// Returns the client's operations, and the result of a binary search for `id` among them.
    fn locate(&mut self, id: RequestId) -> (&mut Vec<TracedOperation>, Result<usize, usize>) {
        let own = &mut self.found[usize::from(id.client.number() - 1)];
        let position = own.binary_search_by_key(&id.seq, |traced| traced.id.seq);
        (own, position)
    }

    /// Returns the operation with this id, and adds it if it is new.
    fn of(&mut self, id: RequestId) -> &mut TracedOperation {
        let (own, position) = self.locate(id);
        let position = position.unwrap_or_else(|position| {
            let new = TracedOperation {
                id,
                operation: None,
                asked: None,
                effect: None,
                answered: None,
                refusal: None,
            };
            own.insert(position, new);
            position
        });
        &mut own[position]
    }

    fn asked(&mut self, id: RequestId, operation: Operation, at: Time) {
        let traced = self.of(id);
        traced.operation = Some(operation);
        traced.asked = traced.asked.or(Some(at));
    }

    fn record(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Client(_, ClientEvent::Submitted { request, .. }) => {
                self.asked(request.id, request.operation, event.at);
            }
            EventKind::Client(_, ClientEvent::Answered { id, verdict, .. }) => {
                let traced = self.of(*id);
                traced.answered = Some((event.at, *verdict));
                traced.refusal = refusals::of_verdict(*verdict);
            }
            EventKind::Server(_, Fact::Applied { block, .. }) => self.applied(block, event.at),
            _ => {}
        }
    }

    /// Records a commit the first time any server applies the block. Other servers and restarts
    /// apply it again later, which is ignored.
    fn applied(&mut self, block: &Block, at: Time) {
        let index = block.height();
        if self.commits.last().is_some_and(|(known, _)| *known >= index) {
            return;
        }
        self.commits.push((index, at));
        for (transaction, outcome) in block.receipts() {
            let (own, position) = self.locate(transaction.id);
            let Ok(position) = position else { continue };
            let traced = &mut own[position];
            let is_own = traced.operation == Some(transaction.to_request().operation);
            // If the operation is already answered, this is an old block being applied again.
            if is_own && traced.answered.is_none() && traced.effect.is_none() {
                traced.effect = Some(at);
                traced.refusal = refusals::of_outcome(outcome);
            }
        }
    }

    /// Assigns each read a linearization point: the middle of the interval in which it was pending
    /// and the index that it saw was the latest. A stale read has no such interval and gets none.
    fn linearize_reads(&mut self) {
        let Self { found, commits } = self;
        for traced in found.iter_mut().flatten() {
            let Some((end, Verdict::Balance { height: index, .. })) = traced.answered else {
                continue;
            };
            let Some(begin) = traced.asked else { continue };

            // The index was the latest from its own commit until the next one.
            let position = commits.partition_point(|(known, _)| *known < index);
            let own = commits.get(position).filter(|(known, _)| *known == index);
            let next = commits[position..].iter().find(|(known, _)| *known > index);
            let from = own.map_or(begin, |(_, at)| begin.max(*at));
            let to = next.map_or(end, |(_, at)| end.min(*at));
            if from <= to {
                traced.effect = Some(Time(from.0.midpoint(to.0)));
            }
        }
    }
}
