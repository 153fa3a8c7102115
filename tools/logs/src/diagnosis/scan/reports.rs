//! The part of the scan that collects the servers' reports about peers, members and disks.
//!
//! A `Detail` is what a line says besides its Raft event.

use super::{Life, Scan};
use crate::context::Failure;
use crate::diagnosis::history::{Size, Warning, WarningKind};
use crate::read::time::SECOND_US;
use crate::{Context, Detail, Format, Server, Servers};

/// A server that starts prints its former configurations within this time.
const REPLAY_US: u64 = 2 * SECOND_US;

impl Scan<'_> {
    /// Records a detail. Most become warnings; the others update the state and return early.
    pub(super) fn observe_detail(&mut self, at: usize, server: Server, detail: Detail) {
        let kind = match detail {
            Detail::Members(voters) if !voters.is_empty() => {
                return self.configure(at, server, voters);
            }
            Detail::Quorum(quorum @ 1..) => {
                let quorum = usize::from(quorum);
                // Unless the known size has this quorum, assume an odd number of voters.
                let known = self.history.size.filter(|size| size.quorum == quorum);
                return self.history.size = known.or(Some(Size { quorum, blocking: quorum }));
            }
            Detail::Reachable { peer } => {
                // The peer is reachable, so the connections that closed since its last line did not
                // mean that it had died, whatever the clocks say.
                let member = self.member(peer);
                let closed = &mut member.closed_connections;
                closed.truncate(closed.partition_point(|event| Some(*event) < member.last_event));
                member.sightings.push(at);
                self.state(server).connected.insert(peer);
                return self.member(server).unreachable.set(peer, false);
            }
            Detail::Unreachable { peer } if peer != server => {
                // Ignore an old error that etcd repeats after the peer is back, and the connections
                // that a stopping server closes itself.
                let failure = self.log.contexts()[at].failure;
                let is_stale = matches!(failure, Some(Failure::Repeated { .. }))
                    && self.state(server).connected.contains(peer);
                if is_stale || self.member(server).stopped.is_some() {
                    return;
                }
                self.state(server).connected.set(peer, false);
                if let Some(Failure::Refused | Failure::Repeated { is_refused: true }) = failure {
                    self.member(peer).last_refusal = Some(at);
                }
                if is_closed_connection(&self.log.contexts()[at]) {
                    self.member(peer).closed_connections.push(at);
                }
                self.member(server).unreachable.insert(peer);
                WarningKind::Unreachable(peer)
            }
            Detail::Slow => WarningKind::Slow,
            Detail::ClockDrift { .. } => WarningKind::ClockDifference,
            Detail::SnapshotFailed { .. } => WarningKind::SnapshotFailed,
            Detail::SlowDisk => WarningKind::SlowDisk,
            Detail::SlowApply => WarningKind::SlowApply,
            Detail::SlowRead => WarningKind::SlowRead,
            Detail::DiskFull => WarningKind::DiskFull,
            Detail::QuotaExceeded => WarningKind::QuotaExceeded,
            Detail::QuotaCleared => WarningKind::QuotaCleared,
            Detail::StorageFailure | Detail::CorruptionAlarm => WarningKind::StorageFailure,
            Detail::Panic => WarningKind::Fatal,
            Detail::MemberAdded { member } => WarningKind::Added(member),
            Detail::MemberRemoved { member } => WarningKind::Removed(member),
            Detail::Removed => WarningKind::Removed(server),
            Detail::ShutdownBegan => return self.state(server).shutdown = Some(at),
            Detail::ElectionTimeout { ms } => {
                return self.member(server).election_timeout = Some((u64::from(ms) * 1000, at));
            }
            Detail::DataLoss => WarningKind::DataLoss,
            Detail::ClusterMismatch => WarningKind::ClusterMismatch,
            Detail::NotAVoter => WarningKind::NotAVoter,
            _ => return,
        };
        self.history.warnings.push(Warning { kind, server, event: at });
    }

    /// Whether a server that prints no term had received entries before its start at `at`.
    pub(super) fn had_entries(&self, at: usize, server: Server) -> bool {
        if self.history.format != Format::HashiCorp {
            return false;
        }
        let member = self.history.member(server);
        let born = member.life_at(at).map_or(at, Life::first);
        let shows_entries = |at: &usize| match self.log.contexts()[*at].detail {
            Some(Detail::Members(voters)) => !voters.is_empty(),
            detail => matches!(detail, Some(Detail::LogEnd(_) | Detail::LostLeader { .. })),
        };
        let former = born.checked_sub(1).and_then(|before| member.life_at(before));
        former.is_some_and(|life| {
            member.sightings.iter().any(|sighting| (life.first()..born).contains(sighting))
                || life.events.iter().any(shows_entries)
        })
    }

    /// Marks the latest restart as a loss of state if the server's log is now empty. Vault rejoins
    /// with a configuration from its leader, so its start does not show that.
    pub(super) fn find_wipe(&mut self, at: usize, server: Server) {
        if self.had_entries(at, server)
            && let Some(restart) =
                self.history.restarts.iter_mut().rfind(|restart| restart.server == server)
        {
            restart.lost.get_or_insert((0, at));
        }
    }

    /// Records a list of voters, unless a starting server is only replaying an old one.
    fn configure(&mut self, at: usize, server: Server, voters: Servers) {
        let life = self.history.member(server).life_at(at).filter(|life| life.is_new);
        let start = life.map(|life| life.start.unwrap_or(at));
        let at_us = |event: usize| self.log.events[event].at_us;
        let is_replay =
            start.is_some_and(|start| at_us(at).saturating_sub(at_us(start)) < REPLAY_US);
        let is_leader = self.state(server).leading.is_some();
        let known = &mut self.history.configurations;
        match known.last_mut() {
            Some((_, current)) if *current == voters => {}
            // An old list only counts if it shows more voters than are known, before any change.
            Some((since, current)) if is_replay && !is_leader => {
                if self.has_reconfigured || !current.is_subset(voters) {
                    return;
                }
                let is_same_replay = start.is_some_and(|start| start <= *since);
                if self.history.leaderships.is_empty() || is_same_replay {
                    *current = voters;
                } else {
                    known.push((at, voters));
                }
            }
            last => {
                self.has_reconfigured |= last.is_some();
                known.push((at, voters));
            }
        }
        self.history.size = Some(Size::of(voters.len()));
    }
}

/// Whether the event reports that a peer closed or refused a connection, which a paused one does
/// not.
pub(in crate::diagnosis) fn is_closed_connection(context: &Context) -> bool {
    matches!(context.failure, Some(Failure::Closed | Failure::Refused))
}
