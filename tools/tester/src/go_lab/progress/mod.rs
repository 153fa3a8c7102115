//! Explains, from its recorded RPCs, how a failed test of a student's Raft ended: why nobody was
//! elected, or nothing was committed.
//!
//! Only the *final period* counts: the time since the test last changed a link or a server. And only
//! the servers count that could then reach a majority. So the test's faults are never a cause.

mod election;
mod refusals;
mod replication;
mod stale_entry;

use super::message::Kind;
use super::recording::{Call, EventId, EventKind};
use super::{Recording, Statement};
use crate::protocol::Node;
use raftbank_logs::Span;
use raftbank_text::{count, list};
use std::collections::{BTreeMap, BTreeSet};

/// A pause this long is remarkable: the course's tests expect an election within it.
const LONG_PAUSE_MS: u64 = 1000;

/// Fewer repetitions than this are usual.
const REPEATED: usize = 3;

const DEADLOCK: &str = "Look for a lock that is never released, or is held during Call or a send on \
    applyCh. With a short -timeout, Go prints where each goroutine waits.";

/// The final period of a test. `start` is the last change of a link or a server.
struct Period<'a> {
    recording: &'a Recording,
    start: EventId,
    /// The running servers that have links to and from a majority.
    connected: BTreeSet<Node>,
    is_reliable: bool,
    /// The calls between those servers that were sent in the period.
    calls: Vec<&'a Call>,
    /// The start of each running server.
    running: BTreeMap<Node, EventId>,
}

impl Recording {
    /// Describes the end of a failed test: first the state of the network, then what the servers did.
    pub fn explain(&self) -> Vec<Statement> {
        // A recording that reached its size limit lacks the end of the test.
        if self.is_full || self.events.is_empty() {
            return Vec::new();
        }
        let period = Period::last(self);
        let mut observations: Vec<_> = period.stuck_handlers().chain(period.strays()).collect();

        if observations.is_empty() && period.connected.len() > 1 {
            observations = period.progress();
        }
        observations.insert(0, period.network());
        observations
    }
}

impl<'a> Period<'a> {
    /// Replays the test's faults, to find when the last one happened and who was connected after
    /// it.
    fn last(recording: &'a Recording) -> Self {
        let mut links = BTreeSet::new();
        let mut running = BTreeMap::new();
        let mut start = 0;
        let mut is_reliable = true;
        for (id, event) in recording.events.iter().enumerate() {
            let is_change = match event.kind {
                EventKind::Start(node) => running.insert(node, id).is_none(),
                EventKind::Crash(node) => running.remove(&node).is_some(),
                EventKind::Link { from, to, is_up: true } => links.insert((from, to)),
                EventKind::Link { from, to, is_up: false } => links.remove(&(from, to)),
                EventKind::Reliable(yes) => std::mem::replace(&mut is_reliable, yes) != yes,
                EventKind::Call(..) => false,
            };
            start = if is_change { id } else { start };
        }
        let are_linked =
            |one, other| links.contains(&(one, other)) && links.contains(&(other, one));
        let reach = |node| 1 + running.keys().filter(|peer| are_linked(node, **peer)).count();
        let connected: BTreeSet<_> =
            running.keys().copied().filter(|node| reach(*node) >= recording.majority()).collect();
        let is_inside =
            |call: &&Call| connected.contains(&call.from) && connected.contains(&call.to);
        let calls =
            recording.calls.iter().filter(|call| call.sent > start).filter(is_inside).collect();
        Self { recording, start, connected, is_reliable, calls, running }
    }

    fn network(&self) -> Statement {
        let (time, all) = (self.since(self.start), self.recording.node_count);
        let servers = match self.connected.len() {
            0 => format!("no majority of the {all} servers was"),
            number if number == usize::from(all) => "all servers were".to_owned(),
            number => format!("{} ({number} of {all} servers) were", list(&self.connected)),
        };
        let loss = if self.is_reliable { "" } else { ", on an unreliable network" };
        let text = format!("For the last {time} of the test, {servers} up and connected{loss}.");
        self.recording.statement("network", text, None, [])
    }

    /// Reports each running server with a handler that began long ago and has not returned.
    fn stuck_handlers(&self) -> impl Iterator<Item = Statement> {
        self.running.iter().filter_map(|(node, start)| {
            let received = self.all_calls().filter(|call| call.to == *node && call.sent > *start);
            let open = received.filter(|call| call.answered.is_none());
            let arrivals: BTreeSet<_> = open.filter_map(|call| call.arrived).collect();
            let first = *arrivals.first().filter(|arrival| self.is_long_ago(**arrival))?;
            let (handlers, time) = (count(arrivals.len(), "RPC handler"), self.since(first));
            let text = format!(
                "{handlers} of {node} never returned; the first began {time} before the end."
            );
            Some(self.recording.statement("handler-stuck", text, Some(DEADLOCK), [first]))
        })
    }

    /// Reports killed servers that were still heard near the end, and so may have disturbed the rest.
    fn strays(&self) -> Option<Statement> {
        let strays = self.recording.strays.values().filter(|stray| stray.before > self.start);
        strays.clone().find(|stray| self.recording.end_ms - stray.at_ms < LONG_PAUSE_MS)?;
        let text =
            format!("In that time, {} arrived from killed servers.", count(strays.count(), "RPC"));
        let next = "End every loop that sends RPCs when killed() is true.";
        Some(self.recording.statement("killed-still-sends", text, Some(next), []))
    }

    /// Explains the period by its elections or, if they gave a leader, by that leader's appends.
    fn progress(&self) -> Vec<Statement> {
        let unknown = self.calls.iter().rfind(|call| matches!(call.request.kind, Kind::Unknown));
        if let Some(call) = unknown {
            let text =
                "Cannot tell what they did: this request has no positive term, or unknown fields.";
            let next = Some("Only fields whose names start with a capital letter are sent.");
            return vec![self.recording.statement("unknown-rpc", text.into(), next, [call.sent])];
        }
        let appends = self.calls.iter().filter(|call| call.request.is_append());
        let latest = appends.max_by_key(|call| call.request.term);
        let mut observations = Vec::from_iter(self.unstable_leaders());
        let failed_elections = self.failed_elections(latest.map(|call| call.request.term));
        match latest {
            Some(call) if failed_elections.is_none() => observations.extend(self.replication(call)),
            _ => observations.extend(failed_elections),
        }
        observations
    }

    /// Returns the calls of the whole test, also those before the period and of other servers.
    fn all_calls(&self) -> std::slice::Iter<'a, Call> {
        self.recording.calls.iter()
    }

    /// Returns the time from an event to the end of the test.
    fn since(&self, event: EventId) -> Span {
        Span(1000 * (self.recording.end_ms - self.recording.time_ms(event)))
    }

    fn is_long_ago(&self, event: EventId) -> bool {
        self.since(event).0 >= 1000 * LONG_PAUSE_MS
    }
}
