//! The timelines of a run: when each server ran, and when the cluster could commit.
//!
//! A healthy production server prints nothing, and neither does a dead or a paused one, so silence
//! alone shows nothing. Each timeline has a third state, *unknown*, and an outage has a least and a
//! greatest length.
//!
//! 1. `servers` finds when each server was up or down.
//! 2. `contact` finds when each server had a leader, by its own lines.
//! 3. `unavailable` finds when no leader can have had a quorum. This is the lower bound.
//! 4. `outages` widens every sign of trouble to the last and the next evidence of a working leader.
//!    This is the upper bound.
//!
//! A diagnosis takes its durations from these timelines, so that it never counts silence as either
//! health or failure.
//!
//! # Caveats
//!
//! - Servers notice a failure only after an election timeout. A shorter one leaves no trace, and
//!   neither does a pause of all servers whose logs are given.
//! - If the log does not state the timeout, upper bounds assume the product's default.
//! - Times are compared across servers, so they are only as good as the clocks.

mod contact;
mod onset;
mod outages;
mod ranges;
mod servers;
mod timing;
mod unavailable;

pub(super) use contact::{Contact, Leaderless};
pub(super) use ranges::TimeRange;
pub(super) use servers::{Downtime, Presence};
pub(super) use timing::Timing;

use super::run_context::RunContext;
use crate::Server;
use ranges::Ranges;
use serde::{Deserialize, Serialize};

/// A stretch of a timeline, on the axis of [`Event::at_us`](crate::Event::at_us).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Interval<S> {
    pub state: S,
    pub from_us: u64,
    pub until_us: u64,
    /// The evidence, as positions in [`Log::events`](crate::Log::events). Empty if the state is
    /// unknown.
    pub events: Vec<usize>,
}

/// The states of one server, without gaps from the run's first event to its last.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServerTimeline {
    pub server: Server,
    pub intervals: Vec<Interval<ServerState>>,
}

/// The state of a server's process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ServerState {
    #[default]
    Unknown,
    /// The same process printed lines before and after. It may have been paused or cut off.
    Up,
    /// The server said that it stopped, or its log broke off and it restarted or refused connections.
    Down,
}

/// The ability of a cluster to commit entries.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ClusterState {
    #[default]
    Unknown,
    /// A leader had a quorum.
    Available,
    /// No leader had a quorum.
    Unavailable,
}

/// A window of time in which the cluster could not commit, or may not have been able to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outage {
    pub from_us: u64,
    pub until_us: u64,
    /// The total time in the window for which no leader had a quorum, which need not be one
    /// stretch. 0 if the outage is only possible.
    pub least_us: u64,
    /// The greatest possible length. `None` if the log begins or ends during the outage.
    pub most_us: Option<u64>,
    /// Whether the log ends before it shows a working leader again.
    pub is_ongoing: bool,
    /// Whether the outage is just a leadership transfer.
    pub is_planned: bool,
    /// The evidence, as positions in [`Log::events`](crate::Log::events).
    pub events: Vec<usize>,
}

impl ServerState {
    /// Returns the identifier used in JSON output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Unknown => "unknown",
            Self::Up => "up",
            Self::Down => "down",
        }
    }
}

impl ClusterState {
    /// Returns the identifier used in JSON output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Unknown => "unknown",
            Self::Available => "available",
            Self::Unavailable => "unavailable",
        }
    }
}

/// The timelines of one run.
#[derive(Default)]
pub(super) struct Timelines {
    pub timing: Timing,
    presences: Vec<Presence>,
    contacts: Vec<Contact>,
    pub unavailable: Ranges,
    pub available: Ranges,
    pub outages: Vec<Outage>,
    /// The time from which the last leader may have been paused, and replaced without knowing it.
    pub possible_pause_us: Option<u64>,
}

/// Fills in `cx.timelines`. Each step reads the results of those before it.
pub(super) fn build(cx: &mut RunContext) {
    let servers = (0..).map(Server).take(cx.history.members.len());
    cx.timelines.timing = Timing::of(cx);
    cx.timelines.presences = servers.clone().map(|server| Presence::of(cx, server)).collect();
    cx.timelines.contacts = servers.map(|server| Contact::of(cx, server)).collect();
    cx.timelines.unavailable = unavailable::find(cx);
    cx.timelines.possible_pause_us = onset::possible_pause_us(cx);
    (cx.timelines.outages, cx.timelines.available) = outages::find(cx);
}

impl RunContext<'_> {
    pub(super) fn presence(&self, server: Server) -> &Presence {
        &self.timelines.presences[server.index()]
    }

    pub(super) fn contact(&self, server: Server) -> &Contact {
        &self.timelines.contacts[server.index()]
    }

    /// Returns the contact with leaders of each server that printed lines.
    pub(super) fn contacts(&self) -> impl Iterator<Item = &Contact> {
        self.run.speakers.iter().map(move |server| self.contact(server))
    }
}

impl Timelines {
    pub(super) fn ongoing_outage(&self) -> Option<&Outage> {
        self.outages.last().filter(|outage| outage.is_ongoing)
    }

    /// Returns the outage whose window contains this time.
    pub(super) fn outage_at(&self, at_us: u64) -> Option<&Outage> {
        let position = self.outages.partition_point(|outage| outage.until_us < at_us);
        self.outages.get(position).filter(|outage| outage.from_us <= at_us)
    }

    /// Returns the total length of the gaps in the log since `since_us`: the times at which no
    /// server is known to have been up, and which no outage covers.
    pub(super) fn unobserved_us(&self, since_us: u64) -> u64 {
        let up = self.presences.iter().flat_map(|presence| presence.up.since(since_us));
        let outages = self.outages.iter().map(|outage| TimeRange {
            from_us: outage.from_us,
            until_us: outage.until_us,
            events: [outage.events[0]; 2],
        });
        let observed: Ranges = up.chain(outages).collect();
        let neighbours = observed.iter().zip(observed.iter().skip(1));
        neighbours.map(|(range, next)| next.from_us - range.until_us).sum()
    }
}

/// Returns the public timeline of each server. A log without times has none.
pub(super) fn of_servers(cx: &RunContext) -> Vec<ServerTimeline> {
    let timeline = |server| {
        let Presence { up, down, .. } = cx.presence(server);
        let intervals = intervals(cx, [(ServerState::Up, up), (ServerState::Down, down)]);
        ServerTimeline { server, intervals }
    };
    cx.run.servers.iter().map(timeline).collect()
}

pub(super) fn of_cluster(cx: &RunContext) -> Vec<Interval<ClusterState>> {
    let Timelines { available, unavailable, .. } = &cx.timelines;
    intervals(cx, [(ClusterState::Available, available), (ClusterState::Unavailable, unavailable)])
}

/// Merges the ranges of the two known states, and fills the gaps with the unknown state.
fn intervals<S: Copy + Default>(cx: &RunContext, known: [(S, &Ranges); 2]) -> Vec<Interval<S>> {
    if !cx.history.shows.times {
        return Vec::new();
    }
    let known = known.iter().flat_map(|(state, ranges)| ranges.iter().map(|range| (range, *state)));
    let mut known: Vec<_> = known.collect();
    known.sort_by_key(|(range, _)| range.from_us);
    let TimeRange { mut from_us, until_us: end_us, .. } = cx.whole_run();
    let mut intervals = Vec::new();
    let mut extend = |state, until_us: u64, events| {
        let until_us = until_us.min(end_us);
        if from_us < until_us {
            intervals.push(Interval { state, from_us, until_us, events });
            from_us = until_us;
        }
    };
    for (range, state) in known.into_iter().filter(|(range, _)| range.length_us() > 0) {
        extend(S::default(), range.from_us, Vec::new());
        extend(state, range.until_us, range.evidence());
    }
    extend(S::default(), end_us, Vec::new());
    intervals
}
