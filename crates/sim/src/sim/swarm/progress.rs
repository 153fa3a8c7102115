//! The invariants of progress, which the swarm checks after every step and action.
//!
//! A stall may need several more faults to show, and healing often hides it. So these checks look
//! for its causes ([`Breach`]). Unlike the checkers of safety, they read the servers' state as well
//! as the trace. What they remember of a server outlasts its restarts and a page reload.

use super::super::{Action, World};
use crate::trace::{DiskRecord, Event, EventKind};
use raftbank_bank::base::{Change, Index, Map, ServerId, Set, Time};
use raftbank_bank::server::{Fact, Limits, Server};
use raftbank_raft::Role;

/// The longest election timeouts that a stop may take: two to find a successor, one for the
/// transfer, and one to notice that these have passed.
const STOP_TIMEOUTS: u64 = 4;

/// The syncs that it may take after that: the one in progress, that of the waiting writes, and that
/// of the commit record. A fast clock counts each of them twice.
const STOP_SYNCS: u64 = 6;

/// The number of blocks beyond a further interval by which a snapshot may be late, in revisions
/// whose servers can lack the certificate of their commit index.
const LATE_BLOCKS_MAX: u64 = 32;

/// A violation of an invariant of progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::sim) enum Breach {
    /// A server's certificate does not prove its commit index.
    UnprovedCommit(Disruption),
    /// A server refused a block or a snapshot of an honest leader. If that leader's commit index is
    /// unproved, this has the cause.
    HonestLeaderRefused(Option<Disruption>),
    RemovedServerLeads,
    EndlessStop,
    UnboundedLog,
}

/// The last thing that happened to a server's log, apart from growing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::sim) enum Disruption {
    #[default]
    None,
    Restart,
    /// A restart with no known commit beyond the snapshot.
    RestartFromSnapshot,
    Truncation,
    Installation,
    Compaction,
}

/// The checks' memory of one server.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Watched {
    pub disruption: Disruption,
    /// The disruption since which its commit index is unproved, if it is.
    pub unproved_since: Option<Disruption>,
    /// Whether a block was written to its disk by hand, and its log has not been whole since.
    pub is_forged: bool,
    due_snapshot: Option<DueSnapshot>,
}

/// A server's indexes at the moment when its next snapshot became due.
#[derive(Clone, Copy, Debug)]
struct DueSnapshot {
    base: Index,
    commit: Index,
}

#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct ProgressChecks {
    /// The breaches that do not fail the run, so that a search can look for their consequences.
    pub tolerated: Set<Breach>,
    /// The first other breach, with its description.
    first: Option<(Breach, String)>,
    /// Whether any server's chain was forged.
    pub has_forgery: bool,
    servers: Map<ServerId, Watched>,
    /// The stops in progress, each with the time on its server's clock since which no action has
    /// delayed it.
    stops: Map<ServerId, Time>,
}

impl ProgressChecks {
    pub(crate) fn first_breach(&self) -> Option<&(Breach, String)> {
        self.first.as_ref()
    }

    pub(super) fn watched(&self, id: ServerId) -> Watched {
        self.servers.get(&id).copied().unwrap_or_default()
    }

    /// Checks the events of one step or action, and the world after it. `is_trusted` says whether
    /// no lie can have affected what a server sends.
    pub(super) fn observe<'a>(
        &mut self,
        world: &World,
        events: impl Iterator<Item = &'a Event>,
        is_trusted: impl Fn(ServerId) -> bool,
    ) {
        let mut is_tampered = false;
        let mut changed = Set::new();
        for event in events {
            match &event.kind {
                EventKind::Tampered(_) => is_tampered = true,
                EventKind::Acted(action) => self.observe_action(world, action),
                // A leader may pass on a liar's change of members. It cannot check that block's
                // certificate if its snapshot covers the change before it, but its followers can.
                EventKind::Server(_, Fact::BlockRefused { from, height, .. })
                    if maker_of(world, *from, *height).is_some_and(|maker| !is_trusted(maker)) => {}
                EventKind::Server(
                    id,
                    Fact::BlockRefused { from, why, .. } | Fact::SnapshotRefused { from, why, .. },
                ) if !is_tampered && is_trusted(*from) && !self.watched(*id).is_forged => {
                    self.report_refusal(*id, *from, why);
                }
                EventKind::Server(id, fact) => {
                    self.observe_fact(world, *id, fact);
                    changed.insert(*id);
                }
                _ => {}
            }
        }

        // A server reports every change of its role, log and commit index as a fact.
        for server in changed.iter().filter_map(|id| world.server(*id)) {
            self.servers.entry(server.id()).or_default().is_forged &= server.raft().is_abstaining();
            self.check_certificate(server);
            self.check_leadership(server);
            self.check_log_length(server);
        }
        self.check_stops(world);
    }

    fn observe_action(&mut self, world: &World, action: &Action) {
        let mut restart_timer = |id| _ = self.stops.insert(id, world.local_time(id));
        match *action {
            Action::Stop { server }
            | Action::Resume { server }
            | Action::DiskSync { server, .. } => restart_timer(server),
            Action::TransferLeadership { .. } => {
                world.leaders().map(Server::id).for_each(restart_timer);
            }
            _ if let Some((server, _)) = DiskRecord::forged_block(action) => {
                self.servers.entry(server).or_default().is_forged = true;
                self.has_forgery = true;
            }
            _ => {}
        }
    }

    fn observe_fact(&mut self, world: &World, id: ServerId, fact: &Fact) {
        let is_at_snapshot = |server: &Server| server.raft().commit() == server.base();
        let disruption = match fact {
            Fact::Recovered { term, .. } if term.0 == 0 => Disruption::None,
            Fact::Recovered { snapshot: Some(_), .. }
                if world.server(id).is_some_and(is_at_snapshot) =>
            {
                Disruption::RestartFromSnapshot
            }
            Fact::Recovered { .. } => Disruption::Restart,
            Fact::Truncated(_) => Disruption::Truncation,
            Fact::SnapshotInstalled { .. } => Disruption::Installation,
            Fact::SnapshotTaken(_) => Disruption::Compaction,
            _ => return,
        };
        self.servers.entry(id).or_default().disruption = disruption;
    }

    fn report_refusal(&mut self, id: ServerId, leader: ServerId, why: &str) {
        let cause = self.watched(leader).unproved_since;
        self.report(Breach::HonestLeaderRefused(cause), || {
            let unproved = cause.map_or(String::new(), |cause| {
                format!(", whose commit index is unproved {}", cause.when())
            });
            format!("{id} refuses the honest leader {leader}{unproved}: {why}")
        });
    }

    fn check_certificate(&mut self, server: &Server) {
        let watched = self.servers.entry(server.id()).or_default();
        if server.proves_commit() {
            watched.unproved_since = None;
            return;
        }
        let cause = *watched.unproved_since.get_or_insert(watched.disruption);
        self.report(Breach::UnprovedCommit(cause), || {
            format!(
                "the certificate of {} does not prove its commit index {} {}",
                server.id(),
                server.raft().commit(),
                cause.when()
            )
        });
    }

    fn check_leadership(&mut self, server: &Server) {
        let raft = server.raft();
        let is_removed =
            !raft.membership().is_voter(server.id()) && raft.membership_index() <= raft.commit();
        if raft.role() == Role::Leader && is_removed {
            self.report(Breach::RemovedServerLeads, || {
                format!("{} leads, although it knows that its removal is committed", server.id())
            });
        }
    }

    /// Checks that a snapshot which is due gets taken. The limit counts from the commit index,
    /// because a signing server that catches up has no certificate for the blocks below it.
    fn check_log_length(&mut self, server: &Server) {
        let Limits { compact_after, keep_behind, .. } = server.setup().limits;
        let base = server.base();
        let commit = server.raft().commit();
        let due = &mut self.servers.entry(server.id()).or_default().due_snapshot;

        // A snapshot stays due until it is taken, or the disk has lost the commits that made it due.
        due.take_if(|due| due.base != base || commit.0 - base.0 < compact_after);
        let applied_blocks = server.applied().0 - base.0;
        if applied_blocks < compact_after {
            return;
        }
        let due = due.get_or_insert(DueSnapshot { base, commit });
        let is_punctual = server.setup().rules.has(Change::SingleBlockCertificates);
        let late_blocks = if is_punctual { 0 } else { compact_after + LATE_BLOCKS_MAX };
        if server.applied().0 > due.commit.0 + keep_behind + late_blocks {
            self.report(Breach::UnboundedLog, || {
                format!(
                    "{} has applied {applied_blocks} blocks without a snapshot, and should take \
                     one every {compact_after}",
                    server.id()
                )
            });
        }
    }

    fn check_stops(&mut self, world: &World) {
        self.stops.retain(|id, _| world.nodes[id].is_stopping() && !world.nodes[id].is_paused());
        let handover = world.config().election_timeout_max.times(STOP_TIMEOUTS);
        let overdue = self.stops.iter().find_map(|(id, since)| {
            let limit = handover + world.disk_sync(*id).times(STOP_SYNCS);
            (world.local_time(*id).since(*since) > limit).then_some((*id, limit))
        });
        if let Some((id, limit)) = overdue {
            self.report(Breach::EndlessStop, || {
                format!("{id} is still up {limit} after it was asked to stop")
            });
        }
    }

    fn report(&mut self, breach: Breach, describe: impl FnOnce() -> String) {
        if !self.tolerated.contains(&breach) {
            self.first.get_or_insert_with(|| (breach, describe()));
        }
    }
}

/// Returns the leader that signed a block in a running server's log.
fn maker_of(world: &World, server: ServerId, height: Index) -> Option<ServerId> {
    Some(world.server(server)?.block_at(height)?.proof()?.leader)
}

impl Disruption {
    /// Completes a sentence about the server.
    fn when(self) -> &'static str {
        match self {
            Self::None => "without any fault",
            Self::Restart => "after a restart",
            Self::RestartFromSnapshot => "after a restart from its snapshot",
            Self::Truncation => "after a block was overwritten",
            Self::Installation => "after it installed a snapshot",
            Self::Compaction => "after it took a snapshot",
        }
    }
}

#[cfg(test)]
#[path = "progress_tests.rs"]
mod tests;
