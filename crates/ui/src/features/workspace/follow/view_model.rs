//! Builds the Follow view's model from the simulation's trace. [`follow()`] divides a request's
//! path into phases, called *legs*, and this file turns each leg into a row of bars on one time
//! axis.

use super::{Activity, Bar, Follow, FollowState, RequestItem, Row, Waterfall};
use crate::model::queries::is_refused_in;
use crate::model::standing::members;
use crate::model::workspace::axis::{Window, round_step};
use crate::model::workspace::requests::{RequestStatus, RequestSummary, is_refused_at_once};
use crate::text::prose::{number, out_of};
use crate::text::time::format_time;
use raftbank_bank::bank::{Operation, RequestId};
use raftbank_bank::base::{Endpoint, Map, ServerId, Span, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::channel::DropReason;
use raftbank_bank::client::{Event as ClientEvent, RequestState, Status};
use raftbank_bank::server::Fact;
use raftbank_sim::sim::{Simulation, World};
use raftbank_sim::trace::{EventId, EventKind, Trace};
use raftbank_text::thousands;
use raftbank_view::Tally;
use raftbank_why::{BlockCopy, Leg, LegKind, RequestPath, follow, took};

/// Number of most recent requests that are listed.
const REQUESTS_MAX: usize = 24;

/// Maximum number of axis ticks, not counting the one at zero.
const TICKS_MAX: u32 = 7;

/// Builds the view model for the chosen request, else the oldest pending one, else the newest.
pub(crate) fn view(simulation: &Simulation, state: FollowState) -> Follow {
    let now = simulation.world().now();

    // List all clients' requests, newest first, and choose the one to follow.
    let all = simulation.world().clients().flat_map(|client| client.requests());
    let by_age: Map<(Time, RequestId), &RequestState> =
        all.map(|state| ((state.submitted_at, state.request.id), state)).collect();
    let requests: Vec<&RequestState> = by_age.into_values().rev().collect();
    let chosen = requests.iter().position(|request| Some(request.request.id) == state.request);
    let longest = || requests.iter().rposition(|request| request.status == Status::Pending);
    let followed = chosen.or_else(longest).unwrap_or(0);
    let list_entry = |(index, request): (usize, &&RequestState)| {
        let waits = request.status == Status::Pending;
        let time = took(end(request, now).since(request.submitted_at));
        let summary = RequestSummary::of(request);
        RequestItem {
            id: request.request.id,
            summary,
            operation: match request.request.operation {
                _ if summary.status.is_refused() || summary.status == RequestStatus::Unknown => {
                    summary.text()
                }
                Operation::Transfer { to, amount } => format!("pays {to} {amount}"),
                Operation::Balance => "checks the balance".to_owned(),
            },
            took: match (waits, index == followed) {
                (false, _) => time,
                (true, true) => format!("{time} so far"),
                // A running time in every row would have the whole list laid out in each refresh.
                (true, false) => format!("at {}", format_time(request.submitted_at)),
            },
            waits,
            is_followed: index == followed,
        }
    };
    // The followed request stays in the list, however old it is.
    let listed = requests.iter().enumerate();
    let listed = listed.filter(|(index, _)| *index < REQUESTS_MAX || *index == followed);
    let request = requests.get(followed);
    Follow {
        requests: listed.map(list_entry).collect(),
        waterfall: request.and_then(|request| waterfall(simulation, request, state.is_zoomed)),
        state: FollowState { request: chosen.and(state.request), ..state },
    }
}

/// Returns the time of a request's answer, or `now` while it is pending.
fn end(request: &RequestState, now: Time) -> Time {
    let end = match request.status {
        Status::Pending => now,
        Status::Done { at, .. } => at,
    };
    end.max(request.submitted_at)
}

/// Builds the chart of a request. Returns `None` if its path cannot be followed.
fn waterfall(
    simulation: &Simulation,
    request: &RequestState,
    is_zoomed: bool,
) -> Option<Waterfall> {
    let (world, trace) = (simulation.world(), simulation.trace());
    let id = request.request.id;
    let (zero, end) = (request.submitted_at, end(request, world.now()));
    let followed = &follow(world, trace, id)?;
    let copying = followed.legs.iter().find(|leg| leg.kind == LegKind::Replication);

    // The axis starts as the request's own duration, which `time_range` then widens or narrows.
    let window = Window { from: zero, to: end };
    let summary = RequestSummary::of(request);
    let builder = WaterfallBuilder { world, trace, id, followed, copying, window };
    let builder = WaterfallBuilder { window: builder.time_range(is_zoomed), ..builder };
    let noun = match request.request.operation {
        Operation::Transfer { .. } => "payment",
        Operation::Balance => "balance check",
    };
    let committed = builder.committed().filter(|(at, _)| builder.window.holds(*at));
    Some(Waterfall {
        title: format!("Where the {} of {}’s {noun} went", took(end.since(zero)), id.client),
        summary,
        is_refused_at_once: is_refused_at_once(request),
        is_refused_in_block: builder.is_refused_in_block(),
        ticks: builder.ticks(zero),
        rows: builder.rows(),
        committed: committed.map(|(at, by)| (builder.position(at), by)),
        now: (request.status == Status::Pending).then(|| builder.position(world.now())),
        term: builder.mined().map_or(0, |(block, _)| block.term().0),
        index: builder.mined().map(|(block, _)| block.height().0),
    })
}

/// Formats a tick's time without trailing zeros.
fn tick_label(span: Span) -> String {
    if span == Span::ZERO { "0".to_owned() } else { took(span) }
}

/// Turns the phases (legs) of a followed request into rows of bars.
struct WaterfallBuilder<'a> {
    world: &'a World,
    trace: &'a Trace,
    id: RequestId,
    followed: &'a RequestPath,
    /// The replication phase, which starts when the block is mined.
    copying: Option<&'a Leg>,
    /// The time range of the axis.
    window: Window,
}

impl WaterfallBuilder<'_> {
    /// Returns the time range to show: from submission to the reply or the last acknowledgement, or
    /// only the replication phase if zoomed.
    fn time_range(&self, is_zoomed: bool) -> Window {
        let Window { from: zero, to: end } = self.window;
        let acknowledged =
            self.followed.copies.iter().filter_map(|copy| copy.heard.or(copy.durable));
        // Ignore a much later acknowledgement, which would squeeze all other bars.
        let latest = end + end.since(zero);
        let copied = acknowledged.map(|(_, at)| at).filter(|at| *at <= latest).max();
        let mined = self.copying.and_then(|leg| self.time(leg, 0));
        let (from, to) = match (mined, copied) {
            (Some(mined), Some(copied)) if is_zoomed => (mined, copied),
            (_, copied) => (zero, copied.map_or(end, |copied| copied.max(end))),
        };
        Window { from, to: to.max(from + Span::us(1)) }
    }

    /// Returns a time's position on the axis. Four decimals are finer than any screen, and the same
    /// on every machine.
    fn position(&self, at: Time) -> f64 {
        (self.window.place(at).clamp(0.0, 1.0) * 1e4).round() / 1e4
    }

    /// Builds a bar if it overlaps the axis. A bar without an end extends to the current time.
    fn bar(&self, activity: Activity, from: Time, to: Option<Time>) -> Option<Bar> {
        let to = to.unwrap_or(self.world.now()).max(from);
        let is_there = from < self.window.to && to > self.window.from;
        is_there.then(|| Bar { activity, from: self.position(from), to: self.position(to) })
    }

    fn ticks(&self, zero: Time) -> Vec<(f64, String)> {
        let Window { from, to } = self.window;
        let step = round_step(to.since(from), TICKS_MAX).0;
        let numbers = from.since(zero).0.div_ceil(step)..=to.since(zero).0 / step;
        let ticks = numbers.map(|number| Span::us(number * step));
        ticks.map(|after| (self.position(zero + after), tick_label(after))).collect()
    }

    /// Builds a row for each phase. Replication has one for each server.
    fn rows(&self) -> Vec<Row> {
        let mut rows = Vec::new();
        for leg in &self.followed.legs {
            match leg.kind {
                LegKind::Replication => {
                    rows.extend(self.followed.copies.iter().map(|copy| self.replication_row(copy)));
                    rows.extend(self.missing_row(leg));
                }
                LegKind::Held => {}
                _ if leg.took == Span::ZERO && !leg.under_way => {}
                _ => rows.extend(self.phase_row(leg)),
            }
        }
        rows
    }

    /// Returns the sender of the message whose arrival ended a leg, or caused its last event.
    fn last_sender(&self, leg: &Leg) -> Option<Endpoint> {
        let last = self.trace.get(*leg.moments.get(1)?)?;
        let cause = || self.trace.get(last.cause?)?.kind.envelope();
        Some(last.kind.envelope().or_else(cause)?.from)
    }

    /// Returns the event that starts (0) or ends (1) a phase.
    fn event_kind(&self, leg: &Leg, index: usize) -> Option<&EventKind> {
        self.trace.get(*leg.moments.get(index)?).map(|event| &event.kind)
    }

    /// Returns the time at which a phase starts (0) or ends (1).
    fn time(&self, leg: &Leg, index: usize) -> Option<Time> {
        self.trace.get(*leg.moments.get(index)?).map(|event| event.at)
    }

    /// Returns the request's block, and the number of hashes it took to mine.
    fn mined(&self) -> Option<(&Block, u64)> {
        match self.event_kind(self.copying?, 0)? {
            EventKind::Server(_, Fact::Mined { block, attempts }) => Some((block, *attempts)),
            _ => None,
        }
    }

    fn is_refused_in_block(&self) -> bool {
        self.mined().is_some_and(|(block, _)| is_refused_in(block, self.id))
    }

    /// Builds the row of a phase other than replication, unless its bar is outside the axis.
    fn phase_row(&self, leg: &Leg) -> Option<Row> {
        let client = self.id.client;
        let (first, last) = (self.event_kind(leg, 0), self.event_kind(leg, 1));

        // A phase is named after the server at which its event happened, or else the one that the
        // client asked.
        let asked = match first {
            Some(EventKind::Client(_, ClientEvent::Submitted { to, .. })) => Some(*to),
            _ => None,
        };
        let server_of = |event_kind: Option<&EventKind>| {
            let server = event_kind.and_then(EventKind::server).or(asked);
            server.map_or("a server".to_owned(), |id| id.to_string())
        };
        let (kind, name, note) = match leg.kind {
            LegKind::Channel => {
                let is_relayed = matches!(self.last_sender(leg), Some(Endpoint::Server(_)));
                let through = is_relayed.then(|| leg.text.clone());
                (Activity::Asked, format!("{client} to {}", server_of(last)), through)
            }
            LegKind::Mempool => {
                (Activity::Waiting, format!("queued at {}", server_of(first)), None)
            }
            LegKind::Mining => {
                let height = match first {
                    Some(EventKind::Server(_, Fact::MiningBegan { height, .. })) => {
                        format!(" block {height}")
                    }
                    _ => String::new(),
                };
                let hashes =
                    self.mined().map(|(_, hashes)| format!("{} hashes", thousands(hashes)));
                (Activity::Mining, format!("{} mines{height}", server_of(first)), hashes)
            }
            LegKind::Confirmation => (Activity::Sent, "confirms leadership".to_owned(), None),
            LegKind::Reply => {
                let is_refusal = match first {
                    Some(EventKind::Server(_, Fact::Replied(reply))) => {
                        RequestStatus::of_verdict(reply.verdict).is_refused()
                    }
                    _ => self.is_refused_in_block(),
                };
                let kind = if is_refusal { Activity::Refused } else { Activity::Answered };
                (kind, format!("{} to {client}", server_of(first)), None)
            }
            _ => (Activity::Waiting, format!("{client} waits"), Some(leg.text.clone())),
        };
        let from = self.time(leg, 0);
        // A phase of zero length has only one event.
        let to = if leg.under_way { None } else { self.time(leg, 1).or(from) };
        Some(Row {
            name,
            took: Some(took(leg.took)),
            bars: vec![self.bar(kind, from?, to)?],
            note,
            event: leg.moments.first().map(|event| event.0),
            ..Row::default()
        })
    }

    /// Builds the row for replication to one server: AppendEntries, disk write and acknowledgement.
    fn replication_row(&self, copy: &BlockCopy) -> Row {
        let is_miner = self.followed.block.is_some_and(|(miner, ..)| miner == copy.server);
        let at = |moment: Option<(EventId, Time)>| moment.map(|(_, at)| at);
        let [arrived, durable, acknowledged] = [copy.arrived, copy.durable, copy.heard].map(at);
        let lost = copy.lost.filter(|_| arrived.is_none());

        // Each bar runs from one moment of the copy to the next. The miner has its block already,
        // and sends itself nothing.
        let steps = [
            (Activity::Lost, copy.lost.map(|lost| lost.sent.1), copy.lost.map(|lost| lost.at)),
            (Activity::Sent, at(copy.sent).filter(|_| lost.is_none() && !is_miner), arrived),
            (Activity::Disk, arrived, durable),
            (Activity::Stored, durable.filter(|_| !is_miner), acknowledged),
        ];
        let bars = steps.into_iter().filter_map(|(kind, from, to)| self.bar(kind, from?, to));
        let begins = copy.lost.map(|lost| lost.sent).or(copy.sent).or(copy.arrived);
        let ends = if is_miner { durable } else { acknowledged };
        let does = if durable.is_some() { " stores it" } else { "" };
        Row {
            name: format!("{}{does}", copy.server),
            took: begins.zip(ends).map(|((_, from), to)| took(to.since(from.min(to)))),
            bars: bars.collect(),
            note: lost.map(|lost| why_lost(lost.reason).to_owned()),
            is_lost: lost.is_some(),
            event: begins.map(|(event, _)| event.0),
        }
    }

    /// Returns, for each voter, when the leader learned that it stores the block.
    fn acknowledgements(&self) -> Map<ServerId, Time> {
        let voters = members(self.world);
        let miner = self.followed.block.map(|(miner, ..)| miner);
        let copies = self.followed.copies.iter().filter(|copy| voters.is_voter(copy.server));
        let known = copies.filter_map(|copy| {
            let (_, at) = if miner == Some(copy.server) { copy.durable } else { copy.heard }?;
            Some((copy.server, at))
        });
        known.collect()
    }

    /// Builds a row that shows how many acknowledgements are missing, while the block lacks a
    /// majority.
    fn missing_row(&self, leg: &Leg) -> Option<Row> {
        let counted = self.acknowledgements();
        let missing = Tally::of(&members(self.world), |id| counted.contains_key(&id)).missing();
        if !leg.under_way || missing == 0 {
            return None;
        }
        let since = counted.into_values().max().or_else(|| self.time(leg, 0))?;
        Some(Row {
            name: format!("needs {} more", number(missing)),
            took: Some(took(self.world.now().since(since))),
            bars: self.bar(Activity::Waiting, since, None).into_iter().collect(),
            ..Row::default()
        })
    }

    /// Returns when the leader learned that a majority stores the block, and a label for that
    /// moment.
    fn committed(&self) -> Option<(Time, String)> {
        let at = self.time(self.copying.filter(|leg| !leg.under_way)?, 1)?;
        let copies = self.acknowledgements().into_values().filter(|known| *known <= at).count();
        let voters = Tally::of(&members(self.world), |_| true).counted.len();
        let what = if self.is_refused_in_block() { "refusal committed" } else { "committed" };
        Some((at, format!("{what}: {}", out_of(copies, voters))))
    }
}

fn why_lost(reason: DropReason) -> &'static str {
    match reason {
        DropReason::Cut | DropReason::Partition => "cut off",
        DropReason::TargetDown => "down",
        DropReason::Backlog => "paused",
        DropReason::Corrupted => "corrupted",
        DropReason::Loss | DropReason::Removed => "lost",
    }
}
