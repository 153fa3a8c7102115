//! Reconstructs the cluster at any moment of a run as a [`ClusterView`], for the log viewer.
//!
//! A view shows what each server last printed about itself, until that becomes stale: see
//! [`ServerFacts::silent_since`]. The end of a file is never treated as a crash.

mod in_flight;
mod state;
#[cfg(test)]
mod tests;

use crate::{Log, Position, Report, Server, Servers};
use raftbank_raft::base::{MAX_MEMBERS, ServerId};
use raftbank_view::ClusterView;
use serde::{Deserialize, Serialize};
use state::{Cluster, State};
use std::ops::Range;

/// The number of events between checkpoints, and so the most that are replayed for one moment.
const CHECKPOINT_EVENTS: usize = 4096;

/// Servers report the same change within this time of each other, so a shorter silence is
/// insignificant.
const SILENCE_US: u64 = 2_000_000;

/// Random access to the moments of one run, each in a time that does not grow with the log.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Replay {
    events: Range<usize>,
    /// The servers of the views, with their names.
    servers: Vec<(Server, String)>,
    /// The cluster before each [`CHECKPOINT_EVENTS`]-th event.
    checkpoints: Vec<Cluster>,
    /// For each file, the position of its last event in this run.
    file_ends: Vec<usize>,
    /// For each server, the position of its last event in this run.
    server_ends: Vec<Option<usize>>,
}

/// The state of the cluster at one point of a run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Moment {
    pub view: ClusterView,
    /// One element for each of the view's servers.
    pub facts: Vec<ServerFacts>,
}

/// Facts about a server that a [`ClusterView`] cannot hold. Events are positions in
/// [`Log::events`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServerFacts {
    /// The server's latest event so far.
    pub latest: Option<usize>,
    /// The server's last event in the run, if it printed any line.
    pub last: Option<usize>,
    /// The event at which the server stopped, while it is down.
    pub stopped: Option<usize>,
    /// The event after which the server's state is unknown: it has printed nothing while the others
    /// moved on or failed to reach it, or a student's file ends there.
    pub silent_since: Option<usize>,
    /// Whether the server is asking for pre-votes. The view shows it as a candidate.
    pub is_pre_candidate: bool,
    /// The number of votes needed to win, if the log shows it.
    pub quorum: Option<usize>,
    /// The number of elections that the server has started since it last had a leader or a reply.
    pub unanswered_rounds: u32,
    /// The servers that it asked for votes in those elections.
    pub asked: Vec<ServerId>,
    /// The servers that it reports as unreachable. The state of its other links is unknown.
    pub unreachable: Vec<ServerId>,
    /// The servers to which `raftbank test` has cut this server's link, and those to which it has
    /// degraded it.
    pub cut: Vec<ServerId>,
    pub degraded: Vec<ServerId>,
    /// The server's latest client request or reply.
    pub client_event: Option<usize>,
    /// The end of the server's log, if it printed that. The term is 0 if it gave none.
    pub log_end: Option<Position>,
}

impl Replay {
    /// Indexes the run at this position of [`Log::runs`] in one pass. If it has more than 25
    /// servers, those that printed lines are preferred.
    pub fn new(log: &Log, run: usize) -> Self {
        let run = &log.runs()[run];
        let mut servers: Vec<Server> = run.servers.iter().collect();
        servers.sort_by_key(|server| !run.speakers.contains(*server));
        servers.truncate(MAX_MEMBERS.into());
        servers.sort();
        let named = servers.into_iter().map(|server| (server, log.name_in(run, server).to_owned()));
        Self::of(log, run.events.clone(), named.collect())
    }

    fn of(log: &Log, events: Range<usize>, servers: Vec<(Server, String)>) -> Self {
        let mut cluster = Cluster::default();
        let mut checkpoints = Vec::new();
        let mut file_ends = vec![0; log.files().len()];
        for position in events.clone() {
            if (position - events.start).is_multiple_of(CHECKPOINT_EVENTS) {
                checkpoints.push(cluster.clone());
            }
            cluster.apply(log, position);
            if let Some(end) = file_ends.get_mut(file_of(log, position)) {
                *end = position;
            }
        }
        let last = |(server, _): &(Server, _)| cluster.state(*server)?.latest;
        let server_ends = servers.iter().map(last).collect();
        Self { events, servers, checkpoints, file_ends, server_ends }
    }

    /// Returns the servers in the order of the views.
    pub fn servers(&self) -> impl Iterator<Item = Server> + '_ {
        self.servers.iter().map(|(server, _)| *server)
    }

    /// Returns the cluster at `at_us`, after the events before position `end`. Both are needed
    /// because several events may have the same time. `log` must be the one given to [`Self::new`].
    pub fn moment(&self, log: &Log, end: usize, at_us: u64) -> Moment {
        let end = end.clamp(self.events.start, self.events.end);

        // Replay from the last checkpoint before `end`.
        let checkpoint = (end - self.events.start).saturating_sub(1) / CHECKPOINT_EVENTS;
        let mut cluster = self.checkpoints.get(checkpoint).cloned().unwrap_or_default();
        for position in self.events.start + checkpoint * CHECKPOINT_EVENTS..end {
            cluster.apply(log, position);
        }

        // A server that has been silent for too long is shown as unknown, not in its last state.
        let mut moment = Moment::default();
        let unknown = State::default();
        for ((server, name), last) in self.servers.iter().zip(&self.server_ends) {
            let Some(id) = self.id(*server) else { break };
            let state = cluster.state(*server).unwrap_or(&unknown);
            let is_silent = |latest: &usize| self.is_silent(log, &cluster, *latest, *last, at_us);
            let silent_since =
                if state.stopped.is_some() { None } else { state.latest.filter(is_silent) };
            let known = if silent_since.is_some() { &unknown } else { state };
            moment.view.servers.push(known.view(id, name.clone(), self));
            moment.facts.push(ServerFacts {
                latest: state.latest,
                last: *last,
                silent_since,
                ..known.facts(self)
            });
        }
        moment.view.messages = in_flight::at(self, log, end, at_us);
        moment
    }

    /// Whether a server's `latest` event so far is too old for its state to be shown. `last` is its
    /// last event in the whole run.
    fn is_silent(
        &self,
        log: &Log,
        cluster: &Cluster,
        latest: usize,
        last: Option<usize>,
        at_us: u64,
    ) -> bool {
        let is_old =
            |position: usize| at_us.saturating_sub(log.events[position].at_us) > SILENCE_US;
        // A healthy production server prints nothing, but it does print each change of term.
        if log.contexts()[latest].format.is_production() {
            let server = log.events[latest].server;
            let is_abandoned = last == Some(latest) && cluster.is_challenged(server);
            return is_old(latest) && (is_abandoned || cluster.has_left_behind(server));
        }
        // A student's server is unknown once it has printed its last line and its file has ended.
        let file_end = self.file_ends.get(file_of(log, latest));
        last == Some(latest) && file_end.is_some_and(|end| is_old(*end))
    }

    fn id(&self, server: Server) -> Option<ServerId> {
        let position = self.servers().position(|known| known == server)?;
        ServerId::member(u8::try_from(position + 1).ok()?)
    }

    fn ids(&self, servers: Servers) -> impl Iterator<Item = ServerId> + '_ {
        servers.iter().filter_map(|server| self.id(server))
    }
}

fn file_of(log: &Log, position: usize) -> usize {
    log.files().partition_point(|file| file.lines.end <= log.events[position].line)
}

impl Report {
    /// Returns the cluster after all events up to `at_us`. Whatever the log does not state is
    /// unknown, which always includes links. Each call reads the whole run; for many moments, use a
    /// [`Replay`].
    pub fn view_at(&self, at_us: u64) -> ClusterView {
        let log = &self.log;
        let end = log.events.partition_point(|event| event.at_us <= at_us);
        let run = end.checked_sub(1).map(|last| log.run_of(last));
        let names = run.map_or(&log.servers[..], |run| log.names_in(run));
        let servers = (0..MAX_MEMBERS).map(Server).zip(names.iter().cloned()).collect();
        let events = run.map_or(0..0, |run| run.events.clone());
        Replay::of(log, events, servers).moment(log, end, at_us).view
    }
}
