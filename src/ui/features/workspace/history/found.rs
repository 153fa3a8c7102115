//! Extracts client operations from the trace, with their request, linearization and response times.

use crate::bank::{Operation, RequestId, Verdict};
use crate::base::{Index, Time};
use crate::chain::Block;
use crate::client::{Event as Told, Status};
use crate::server::Fact;
use crate::sim::Simulation;
use crate::trace::{Event, EventKind};
use crate::ui::features::workspace::axis::Window;

/// Number of events before the window that are scanned for operations that overlap it.
const LOOKED_BACK: usize = 4_000;

/// Number of events after the window that are scanned for responses.
const LOOKED_AHEAD: usize = 3_000;

#[derive(Clone, Copy, Debug)]
pub struct Found {
    pub id: RequestId,
    operation: Option<Operation>,
    pub asked: Option<Time>,
    pub effect: Option<Time>,
    pub answered: Option<(Time, Verdict)>,
}

impl Found {
    /// Describes the operation and its result. `pay` is the verb for a transfer: `pay` or `pays`.
    pub fn words(&self, pay: &str) -> String {
        let words = match (self.operation, self.answered) {
            (Some(Operation::Transfer { to, amount }), _) => format!("{pay} {to} {amount}"),
            (_, Some((_, Verdict::Balance { committed, .. }))) => format!("balance: {committed}"),
            (Some(Operation::Balance), _) => "balance".to_owned(),
            (None, _) => format!("request {}", self.id.seq),
        };
        words
            + match self.answered {
                None => ", no answer yet",
                Some((_, Verdict::Refused { .. } | Verdict::Invalid { .. })) => ", refused",
                Some(_) => "",
            }
    }

    pub fn height(&self) -> Option<Index> {
        match self.answered?.1 {
            Verdict::Committed { height }
            | Verdict::Refused { height, .. }
            | Verdict::Balance { height, .. } => Some(height),
            _ => None,
        }
    }
}

/// Returns the operations in and near a window: one list per client, sorted by sequence number.
pub fn find(simulation: &Simulation, window: &Window) -> Vec<Vec<Found>> {
    let clients = simulation.world().clients().count();
    let mut search = Search { found: vec![Vec::new(); clients], commits: Vec::new() };
    let trace = simulation.trace();
    let earlier: Vec<&Event> = trace.before(window.from).rev().take(LOOKED_BACK).collect();
    earlier.into_iter().rev().for_each(|event| search.hear(event));
    let mut beyond = 0;
    for event in trace.since(window.from) {
        beyond += usize::from(event.at > window.to);
        if beyond > LOOKED_AHEAD {
            break;
        }
        search.hear(event);
    }
    // Add pending requests, which may be older than the scanned events.
    let waiting = simulation.world().clients().flat_map(|client| client.requests());
    for state in waiting.filter(|it| it.status == Status::Pending && it.submitted_at <= window.to) {
        search.asked(state.request.id, state.request.operation, state.submitted_at);
    }
    search.place_reads();
    search.found
}

struct Search {
    found: Vec<Vec<Found>>,
    /// The time at which each index was first applied.
    commits: Vec<(Index, Time)>,
}

impl Search {
    /// Returns the client's operations, and the result of a binary search for `id` among them.
    fn place(&mut self, id: RequestId) -> (&mut Vec<Found>, Result<usize, usize>) {
        let own = &mut self.found[usize::from(id.client.number() - 1)];
        let place = own.binary_search_by_key(&id.seq, |one| one.id.seq);
        (own, place)
    }

    fn of(&mut self, id: RequestId) -> &mut Found {
        let (own, place) = self.place(id);
        let place = place.unwrap_or_else(|place| {
            let (operation, asked, effect, answered) = (None, None, None, None);
            own.insert(place, Found { id, operation, asked, effect, answered });
            place
        });
        &mut own[place]
    }

    fn asked(&mut self, id: RequestId, operation: Operation, at: Time) {
        let one = self.of(id);
        (one.operation, one.asked) = (Some(operation), one.asked.or(Some(at)));
    }

    fn hear(&mut self, event: &Event) {
        match &event.what {
            EventKind::Client(_, Told::Submitted { request, .. }) => {
                self.asked(request.id, request.operation, event.at);
            }
            EventKind::Client(_, Told::Answered { id, verdict, .. }) => {
                self.of(*id).answered = Some((event.at, *verdict));
            }
            EventKind::Server(_, Fact::Applied { block, .. }) => self.applied(block, event.at),
            _ => {}
        }
    }

    /// Records a commit the first time any server applies the block. Other servers and restarts
    /// apply it again later, which is ignored.
    fn applied(&mut self, block: &Block, at: Time) {
        let height = block.height();
        if self.commits.last().is_some_and(|(known, _)| *known >= height) {
            return;
        }
        self.commits.push((height, at));
        for transaction in &block.body().transactions {
            let (own, place) = self.place(transaction.id);
            let one = place.ok().map(|place| &mut own[place]);
            // If the operation is already answered, this is an old block being applied again.
            if let Some(one) = one.filter(|one| one.answered.is_none()) {
                one.effect = one.effect.or(Some(at));
            }
        }
    }

    /// Assigns each read a linearization point: the middle of the interval in which it was pending
    /// and the index that it saw was the latest. A stale read has no such interval and gets none.
    fn place_reads(&mut self) {
        let Self { found, commits } = self;
        for one in found.iter_mut().flatten() {
            let Some((end, Verdict::Balance { height, .. })) = one.answered else { continue };
            let Some(begin) = one.asked else { continue };
            let place = commits.partition_point(|(known, _)| *known < height);
            let own = commits.get(place).filter(|(known, _)| *known == height);
            let next = commits[place..].iter().find(|(known, _)| *known > height);
            let from = own.map_or(begin, |(_, at)| begin.max(*at));
            let to = next.map_or(end, |(_, at)| end.min(*at));
            if from <= to {
                one.effect = Some(Time(from.0.midpoint(to.0)));
            }
        }
    }
}
