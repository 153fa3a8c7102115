//! Time series of a run, for charts: commit latency, throughput, leadership, messages, mining time
//! and disk usage.
//!
//! [`Metrics`] observes every event once, as the checkers do. Its size is bounded, however long a
//! run is: time is divided into at most [`BUCKETS_MAX`] *buckets* of equal width, and when there
//! are too many, pairs are merged and the width doubles. So a day takes as much memory as a minute,
//! but is coarser. A width is always [`WIDTH_LEAST`] times a power of two.
//!
//! Latencies are kept as a [`Histogram`] for each bucket, because the percentiles of merged buckets
//! cannot be computed from the percentiles of each.
//!
//! A finished bucket never changes, so all checkpoints of the run (the copies kept for time travel)
//! share it.
//!
//! # Caveats
//!
//! - Requests from before a reload count as unanswered, but their latencies are unknown.
//! - The leader is taken from the servers' own events, so a paused leader still counts as one.

mod bucket;
mod histogram;
#[cfg(test)]
mod tests;

pub use bucket::{Bucket, FaultFlags, Sort};
pub use histogram::Histogram;

use super::World;
use crate::trace::{Event, EventKind};
use raftbank_bank::bank::{RequestId, Verdict};
use raftbank_bank::base::{MAX_SERVERS, ServerId, Span, Term, Time};
use raftbank_bank::client;
use raftbank_bank::server::Fact;
use std::sync::Arc;

/// The maximum number of buckets of a run.
pub(crate) const BUCKETS_MAX: usize = 512;

/// The initial and smallest width of a bucket.
pub(crate) const WIDTH_LEAST: Span = Span::ms(100);

/// The metrics of one run.
#[derive(Clone, Debug, PartialEq)]
pub struct Metrics {
    width: Span,
    /// The finished buckets, in order.
    finished: Vec<Arc<Bucket>>,
    /// The bucket that is still being filled.
    current: Bucket,
    /// Unanswered requests, each with the time at which it was sent, if that is known.
    waiting: Vec<(RequestId, Option<Time>)>,
    servers: [ServerState; MAX_SERVERS as usize],
}

/// The state of a server, as far as its events show it.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct ServerState {
    /// The term in which it is leader, if it is.
    leads: Option<Term>,
    /// The time at which it started mining its current block.
    mines_since: Option<Time>,
    is_down: bool,
}

impl Default for Metrics {
    fn default() -> Self {
        Self {
            width: WIDTH_LEAST,
            finished: Vec::new(),
            current: Bucket::default(),
            waiting: Vec::new(),
            servers: Default::default(),
        }
    }
}

impl Metrics {
    /// Counts an event. `world` is the state after the event's step.
    pub fn observe(&mut self, event: &Event, world: &World) {
        self.advance_to(event.at);
        match &event.kind {
            EventKind::Sent(envelope) => self.current.send(envelope.packet.kind()),
            EventKind::Dropped(..) => self.current.dropped += 1,
            EventKind::Server(server, fact) => self.observe_server(*server, fact, event.at, world),
            EventKind::Client(_, client_event) => self.observe_client(client_event, event.at),
            EventKind::Persisted(server, _) => self.update_disk_usage(*server, world),
            EventKind::Crashed { server, .. } => {
                self.mark_down(*server);
                self.update_disk_usage(*server, world);
            }
            EventKind::Stopped(server, _) => self.mark_down(*server),
            EventKind::Acted(_) => self.observe_action(world),
            EventKind::Arrived(_)
            | EventKind::Duplicated(_)
            | EventKind::Tampered(_)
            | EventKind::Timer(_) => {}
        }
    }

    /// Counts elections and mining, and keeps track of who leads.
    fn observe_server(&mut self, server: ServerId, fact: &Fact, at: Time, world: &World) {
        match fact {
            Fact::BecameLeader(term) => {
                self.current.elections += 1;
                self.state_of(server).leads = Some(*term);
                self.current.term = self.current.term.max(*term);
                self.update_leader();
            }
            Fact::Recovered { .. } => {
                *self.state_of(server) = ServerState::default();
                self.set_fault(FaultFlags::DOWN, self.servers.iter().any(|state| state.is_down));
                self.update_disk_usage(server, world);
                self.update_leader();
            }
            Fact::EnteredTerm(term) => {
                self.current.term = self.current.term.max(*term);
                self.resign(server);
            }
            Fact::BecameFollower(..) | Fact::BecameCandidate(_) | Fact::BecamePreCandidate(_) => {
                self.resign(server);
            }
            Fact::MiningBegan { .. } => self.state_of(server).mines_since = Some(at),
            Fact::MiningDropped { .. } => self.state_of(server).mines_since = None,
            Fact::Mined { attempts, .. } => {
                let since = self.state_of(server).mines_since.take();
                self.current.mined += 1;
                self.current.attempts += attempts;
                let took = at.since(since.unwrap_or(at));
                self.current.mining = self.current.mining + took;
            }
            _ => {}
        }
    }

    fn observe_client(&mut self, event: &client::Event, at: Time) {
        match event {
            client::Event::Submitted { request, .. } => {
                self.current.asked += 1;
                self.wait_for(request.id, Some(at));
            }
            client::Event::Resent { id, .. } => {
                if !self.waiting.iter().any(|(waits, _)| waits == id) {
                    self.wait_for(*id, None);
                }
            }
            client::Event::Answered { id, verdict, .. } => self.answer(*id, *verdict, at),
            client::Event::Busy { .. } | client::Event::Ignored { .. } => {}
        }
    }

    /// Tracks an unanswered request. Clients bound their number, so the list is bounded too.
    fn wait_for(&mut self, id: RequestId, since: Option<Time>) {
        self.waiting.push((id, since));
        let waiting = u32::try_from(self.waiting.len()).unwrap_or(u32::MAX);
        self.current.waiting = self.current.waiting.max(waiting);
    }

    fn answer(&mut self, id: RequestId, verdict: Verdict, at: Time) {
        let place = self.waiting.iter().position(|(waits, _)| *waits == id);
        let since = place.and_then(|place| self.waiting.swap_remove(place).1);
        match verdict {
            Verdict::Committed { .. } => self.current.committed += 1,
            Verdict::Refused { .. } | Verdict::Invalid { .. } => self.current.refused += 1,
            Verdict::Balance { .. } => self.current.read += 1,
            // An unknown outcome is neither a payment nor a refusal.
            Verdict::Stale { .. } | Verdict::Busy => {}
        }

        // The latency is that of a commit, so only a transfer that got into the chain counts.
        let is_in_chain = matches!(verdict, Verdict::Committed { .. } | Verdict::Refused { .. });
        if is_in_chain && let Some(since) = since {
            self.current.latency.add(at.since(since));
        }
    }

    fn state_of(&mut self, server: ServerId) -> &mut ServerState {
        &mut self.servers[place(server)]
    }

    fn resign(&mut self, server: ServerId) {
        if self.state_of(server).leads.take().is_some() {
            self.update_leader();
        }
    }

    fn mark_down(&mut self, server: ServerId) {
        *self.state_of(server) = ServerState { is_down: true, ..ServerState::default() };
        self.set_fault(FaultFlags::DOWN, true);
        self.update_leader();
    }

    /// Updates the current leader: the one with the highest term.
    fn update_leader(&mut self) {
        let all = ServerId::first(MAX_SERVERS).zip(&self.servers);
        let leading = all.filter_map(|(id, seen)| Some((seen.leads?, id)));
        self.current.leader = leading.max().map(|(_, id)| id);
        self.current.leaderless |= self.current.leader.is_none();
    }

    /// Updates the fault flags and disk usage, which an action may have changed.
    fn observe_action(&mut self, world: &World) {
        let channel = world.channel();
        let is_cut = channel.groups().is_some() || channel.cuts().next().is_some();
        let is_worse = *channel.settings() != world.config().network || channel.has_own_links();
        self.set_fault(FaultFlags::CUT, is_cut);
        self.set_fault(FaultFlags::SLOW, is_worse);
        self.set_fault(FaultFlags::PAUSED, world.nodes().any(|(_, node)| node.is_paused()));
        world.nodes().for_each(|(id, _)| self.update_disk_usage(id, world));
    }

    fn set_fault(&mut self, flag: FaultFlags, is_present: bool) {
        self.current.faults.0 |= if is_present { flag.0 } else { 0 };
        self.current.faults_at_end.0 &= !flag.0;
        self.current.faults_at_end.0 |= if is_present { flag.0 } else { 0 };
    }

    fn update_disk_usage(&mut self, server: ServerId, world: &World) {
        if let Some(node) = world.node(server) {
            self.current.disk[place(server)] =
                u32::try_from(node.disk().used()).unwrap_or(u32::MAX);
        }
    }

    /// Finishes buckets until the current one contains `time`.
    fn advance_to(&mut self, time: Time) {
        while time.0 >= (self.finished.len() as u64 + 1).saturating_mul(self.width.0) {
            let waiting = u32::try_from(self.waiting.len()).unwrap_or(u32::MAX);
            let next = self.current.next(waiting);
            self.finished.push(Arc::new(std::mem::replace(&mut self.current, next)));
            if self.finished.len() == BUCKETS_MAX {
                self.coarsen();
            }
        }
    }

    /// Halves the number of buckets by merging each pair.
    fn coarsen(&mut self) {
        let (pairs, _) = self.finished.as_chunks();
        self.finished =
            pairs.iter().map(|[first, second]| Arc::new(Bucket::both(first, second))).collect();
        self.width = self.width.times(2);
    }

    /// Returns the width of each bucket.
    pub fn width(&self) -> Span {
        self.width
    }

    /// Returns the buckets, oldest first. The last one is not finished.
    pub fn buckets(&self) -> impl ExactSizeIterator<Item = &Bucket> {
        (0..self.finished.len() + 1)
            .map(|at| self.finished.get(at).map_or(&self.current, |bucket| &**bucket))
    }
}

fn place(server: ServerId) -> usize {
    usize::from(server.number() - 1)
}
