//! The liveness phase, which ends a run of the swarm (randomized testing): heals all faults, then
//! requires recovery within time limits.
//!
//! First the cluster must recover: every request is answered, and all members hold the same
//! committed log. That may take a while, since the clients' retry timeouts have grown. From then on
//! there are no faults, so the settings alone determine the time limits ([`Bounds`]) for these
//! checks:
//!
//! - Every member answers a request in time, or has the leader answer it.
//! - A leadership transfer and a membership change are accepted, and complete.
//! - If the leader crashes, another one is elected.
//! - Every disk records the commit index.
//! - Nothing leaks: no server keeps a request that nobody waits for, no disk holds anything but its
//!   server's log, and each client's saved record equals its state.
//!
//! Nothing here is random, so that a shrunk run ends in the same way.

use super::super::{Action, Chaos, Config, Down, LoadRate, Node, TRUE_RATE};
use super::bounds::Bounds;
use super::{FailureKind, FailureReason, SwarmRun};
use crate::trace::{DiskRecord, StopReason};
use raftbank_bank::bank::Operation;
use raftbank_bank::base::{
    AccountId, Change, ClientId, Index, Membership, ServerId, Set, Span, Term,
};
use raftbank_bank::channel::Settings;
use raftbank_bank::disk::layout::ServerKey;
use raftbank_bank::disk::order::ORDER_KEY;
use raftbank_bank::disk::record;
use raftbank_bank::server::Server;

/// The time that a healed cluster has to recover.
const RECOVERY_TIMEOUT: Span = Span::secs(120);

/// The interval at which recovery is checked.
const POLL_INTERVAL: Span = Span::ms(50);

impl SwarmRun {
    /// Heals all faults, and checks that the cluster recovers and then works within its time
    /// limits.
    pub(crate) fn heal_and_check_liveness(&mut self) -> Result<(), FailureReason> {
        self.healed_at = Some(self.now());
        self.heal_all();
        // A bank that has lost too many disks need not recover, but must still stay safe. That
        // excuse does not hold if it can elect nobody although no damage was enough to cause that.
        if !self.repair_all() && !self.closure.is_without_cause(self.simulation.world()) {
            return self.run_until(self.now() + self.bounds().election());
        }

        // Recovery has a generous timeout. The checks after it have tight ones.
        self.repair_forgeries()?;
        self.wait("every request is answered", Self::all_answered)?;
        self.wait("all members' logs agree and are committed", Self::is_settled)?;
        if self.bounds().is_steady() {
            self.drop_delayed_messages();
            // Let the servers that were cut off get a heartbeat before their election timeout.
            self.run_until(self.now() + self.bounds().drain_time())?;
            // Without pre-vote, a timeout that came first has cost an election.
            self.wait("all members' logs agree and are committed", Self::is_settled)?;
            self.check_requests()?;
            self.check_leadership_transfer()?;
            self.check_membership_change()?;
            self.check_failover()?;
        }

        // Let everything come to rest, so that whatever is left over is a leak.
        self.wait("the disks record the commit index", Self::are_commits_recorded)?;
        self.run_until(self.now() + self.bounds().drain_time())?;
        self.find_leak()
            .map_or(Ok(()), |why| Err(FailureReason { kind: FailureKind::LeftOver, why }))
    }

    /// Ends load, chaos and the faults of the network and the machines. Damaged disks stay as they
    /// are.
    pub(super) fn heal_all(&mut self) {
        let network = self.config().network;
        let calm = Settings { loss: 0, duplication: 0, corruption: 0, ..network };

        // First stop what could cause new faults or requests, and then repair the network.
        if self.world().load().is_on() {
            self.act(Action::Load { rate: LoadRate::OFF });
        }
        if self.world().chaos() != Chaos::Off {
            self.act(Action::Chaos { strength: Chaos::Off });
        }
        self.act(Action::Heal);
        self.act(Action::Network { settings: calm });

        // Give each server a true clock and a disk of the usual speed, and get it running.
        let servers: Vec<ServerId> = self.config().server_ids().collect();
        for server in servers {
            let node = self.simulation.world().node(server).expect("the server is in the cluster");
            let rate = node.clock().rate();
            if rate != TRUE_RATE {
                self.act(Action::Clock { server, rate: TRUE_RATE });
            }
            let usual = self.config().disk_sync;
            if self.simulation.world().disk_sync(server) != usual {
                self.act(Action::DiskSync { server, sync: usual });
            }
            self.revive(server);
        }
    }

    /// Resumes a server that is paused, or restarts one that is down.
    pub(super) fn revive(&mut self, server: ServerId) {
        if !self.act(Action::Resume { server }) {
            self.act(Action::Restart { server });
        }
    }

    /// Drops the messages that were delayed for long, so that everything in flight from here on has
    /// the normal network delay.
    fn drop_delayed_messages(&mut self) {
        let latest = self.now() + self.config().network.delay_max;
        let in_flight = self.simulation.world().in_flight();
        let late = in_flight.filter(|(_, flight)| flight.arrives_at > latest);
        for message in late.map(|(message, _)| message).collect::<Vec<_>>() {
            self.act(Action::Drop { message });
        }
    }

    /// Has every client pay the next one and read its balance, each request through another member,
    /// followers first. The number of transfers is limited to a mempool's capacity.
    fn check_requests(&mut self) -> Result<(), FailureReason> {
        let leader = self.settled_leader();
        let members: Vec<ServerId> = leader.raft().membership().all().collect();
        let first = members.iter().position(|member| *member > leader.id()).unwrap_or(0);
        let mut asked = members.into_iter().cycle().skip(first);
        let Config { clients, mempool_capacity, .. } = *self.config();
        for client in ClientId::first(clients) {
            let to = AccountId::new(client.number() % clients + 1);
            let to = to.expect("there are as many accounts as clients");
            if u64::from(client.number()) <= mempool_capacity {
                let operation = Operation::Transfer { to, amount: 1 };
                self.act(Action::Submit { client, operation, via: asked.next() });
            }
            self.act(Action::Submit { client, operation: Operation::Balance, via: asked.next() });
        }
        let bound = self.bounds().answers(clients.into());
        self.within(bound, "new requests are answered", Self::all_answered)?;
        self.settle()
    }

    /// Checks a leadership transfer to the next voter.
    fn check_leadership_transfer(&mut self) -> Result<(), FailureReason> {
        let leader = self.settled_leader();
        let voters = leader.raft().membership().voters();
        let mut others = voters.iter().filter(|voter| **voter != leader.id());
        let next = others.clone().find(|voter| **voter > leader.id()).or_else(|| others.next());
        let Some(to) = next.copied() else { return Ok(()) };
        self.act_or_fail(Action::TransferLeadership { to })?;
        let leads = |driver: &Self| driver.simulation.world().leader() == Some(to);
        self.within(self.bounds().transfer(), &format!("{to} leads, as it was asked to"), leads)?;
        self.settle()
    }

    /// Checks a membership change that makes all servers voters or, if they already are, removes
    /// the leader.
    fn check_membership_change(&mut self) -> Result<(), FailureReason> {
        let leader = self.settled_leader();
        let all = Membership::of(self.config().server_ids());
        let id = leader.id();
        let (height, term) = (leader.raft().last_index(), leader.raft().term());
        let others = self.config().server_ids().filter(|server| *server != id);
        let has_all = *leader.raft().membership() == all;
        if has_all && self.config().servers == 1 {
            return Ok(());
        }
        let membership = if has_all { Membership::of(others) } else { all };
        self.act_or_fail(Action::Members { membership: membership.clone() })?;
        let has_changed = |driver: &Self| {
            let members = driver.leader().map(|leader| leader.raft().membership());
            members == Some(&membership) && driver.is_settled()
        };
        // A server with an emptied disk joins as a learner first, which may cost an election.
        let staged = self.simulation.world().repair_orders().count() as u64;
        let (change, election) = (self.bounds().change(height, term), self.bounds().election());
        let bound = change + (change + election).times(staged);
        self.within(bound, &format!("the members are {membership}, as asked"), has_changed)
    }

    /// Crashes the leader and checks that another is elected, if the others form a quorum.
    fn check_failover(&mut self) -> Result<(), FailureReason> {
        let leader = self.settled_leader();
        let server = leader.id();
        if leader.raft().membership().voters().len() > 2 {
            self.act(Action::Crash { server });
            let leads = |driver: &Self| driver.simulation.world().leader().is_some();
            self.within(self.bounds().election(), "there is another leader", leads)?;
            self.act(Action::Restart { server });
        }
        self.wait("all members' logs agree and are committed", Self::is_settled)
    }

    /// Executes an action that a healthy cluster must accept.
    fn act_or_fail(&mut self, action: Action) -> Result<(), FailureReason> {
        let text = action.to_string();
        self.simulation.act(action).map_err(|why| FailureReason {
            kind: FailureKind::Stuck,
            why: format!("a healthy cluster rejected '{text}': {why}"),
        })?;
        self.observe_events();
        Ok(())
    }

    fn settle(&mut self) -> Result<(), FailureReason> {
        let bound = self.bounds().answers(1);
        self.within(bound, "all members' logs agree and are committed", Self::is_settled)
    }

    /// Steps until `done` holds, and fails as [`FailureKind::Late`] if that takes longer than
    /// `bound`.
    fn within(
        &mut self,
        bound: Span,
        description: &str,
        done: impl Fn(&Self) -> bool,
    ) -> Result<(), FailureReason> {
        // Healing does not cancel a `tamper` action that still waits for an append on its link.
        // Each spoils one append, which has to be sent again.
        let armed = self.simulation.world().network.tampers.iter().count() as u64;
        let bound = bound + self.bounds().drain_time().times(armed);
        let limit = self.now() + bound;
        while !done(self) {
            if !self.step(limit) {
                self.verdict()?;
                let why = format!(
                    "a healthy cluster did not reach this state within {bound}: {description}"
                );
                return Err(FailureReason { kind: FailureKind::Late, why });
            }
        }
        self.verdict()
    }

    pub(super) fn wait(
        &mut self,
        description: &str,
        done: fn(&Self) -> bool,
    ) -> Result<(), FailureReason> {
        self.wait_with(description, done, Self::restart_stopped)
    }

    /// Runs until `done` holds, and fails as [`FailureKind::Stuck`] after [`RECOVERY_TIMEOUT`].
    /// Calls `heal` at short intervals meanwhile.
    pub(super) fn wait_with(
        &mut self,
        description: &str,
        done: impl Fn(&Self) -> bool,
        heal: impl Fn(&mut Self),
    ) -> Result<(), FailureReason> {
        let deadline = self.now() + RECOVERY_TIMEOUT;
        while !done(self) {
            if self.now() >= deadline {
                let why =
                    format!("not reached within {RECOVERY_TIMEOUT} of healing: {description}");
                return Err(FailureReason { kind: FailureKind::Stuck, why });
            }
            self.run_until(self.now() + POLL_INTERVAL)?;
            heal(self);
        }
        Ok(())
    }

    /// Restarts the servers whose graceful shutdown completed only after the healing.
    fn restart_stopped(&mut self) {
        let planned = Down::Stopped(StopReason::Planned);
        let nodes = self.simulation.world().nodes();
        let stopped = nodes.filter(|(_, node)| node.down() == Some(&planned)).map(|(id, _)| id);
        for server in stopped.collect::<Vec<_>>() {
            self.act(Action::Restart { server });
        }
    }

    fn all_answered(&self) -> bool {
        self.simulation.world().clients().all(|client| client.unanswered() == 0)
    }

    /// Whether a voter leads, and all members of its membership follow it and have applied its
    /// whole log. Servers outside that membership may lag.
    ///
    /// A pending shutdown or membership change would take a server away from the checks that
    /// follow.
    fn is_settled(&self) -> bool {
        let world = self.simulation.world();
        let Some(leader) = self.leader() else { return false };
        let (tip, members) = (leader.tip().hash(), leader.raft().membership());
        !world.has_pending_administration()
            && !members.is_joint()
            && members.is_voter(leader.id())
            && leader.raft().last_term() == leader.raft().term()
            && leader.raft().transferee().is_none()
            && members.all().all(|member| {
                world.server(member).is_some_and(|server| {
                    let settled = server.applied() == server.raft().last_index();
                    let follows = server.raft().leader() == Some(leader.id());
                    settled && follows && server.tip().hash() == tip
                })
            })
    }

    /// Whether every server that has committed all its blocks has that commit index on its disk. A
    /// disk may lag only while more blocks are to come. Runs from before [`Change::DurableCommit`]
    /// do not write the commit index.
    fn are_commits_recorded(&self) -> bool {
        let is_recorded = |node: &Node| {
            let at_rest =
                node.server().map(Server::raft).filter(|raft| raft.commit() == raft.last_index());
            at_rest.is_none_or(|raft| records_commit(node, raft.commit()))
        };
        self.config().rules.predates(Change::DurableCommit)
            || self.simulation.world().nodes().all(|(_, node)| is_recorded(node))
    }

    /// Describes a leaked request, disk key or client record, if there is one.
    fn find_leak(&self) -> Option<String> {
        let world = self.simulation.world();
        let at_server = world.nodes().find_map(|(id, node)| {
            let keeps_seat = world.cancelled_order(id).is_some();
            let description =
                leaked_request(node.server()?).or_else(|| leaked_key(node, keeps_seat))?;
            Some(format!("at the end of the run, {id} still has {description}"))
        });
        let mut clients = world.clients().filter(|client| {
            let record = world.client_record(client.id());
            record.is_none_or(|kept| **kept != record::write(&client.saved()))
        });
        at_server.or_else(|| {
            let client = clients.next()?.id();
            Some(format!("the saved record of {client} differs from its state"))
        })
    }

    fn leader(&self) -> Option<&Server> {
        let world = self.simulation.world();
        world.leader().and_then(|leader| world.server(leader))
    }

    fn settled_leader(&self) -> &Server {
        self.leader().expect("each check leaves a settled cluster")
    }

    fn config(&self) -> &Config {
        self.simulation.world().config()
    }

    fn bounds(&self) -> Bounds {
        Bounds::of(self.config())
    }
}

/// Describes a request that a server still holds, if there is one.
fn leaked_request(server: &Server) -> Option<String> {
    let read = server.waiting_reads().next().map(|(_, id)| format!("a balance check, {id}"));
    let is_member = server.raft().membership().all().any(|member| member == server.id());
    // A removed server may wait for a leader that never comes.
    let mut transfers = server.mempool().iter().filter(|_| is_member);
    let unconfirmed = server.raft().unconfirmed_reads();
    read.or_else(|| transfers.next().map(|request| format!("a request, {}", request.id)))
        .or_else(|| (unconfirmed > 0).then(|| format!("{unconfirmed} reads that wait for a round")))
}

/// Whether the commit record or the snapshot on a disk says that this index is committed.
fn records_commit(node: &Node, height: Index) -> bool {
    let read = |key: ServerKey| DiskRecord::read(key, node.disk().image().get(&*key.to_string())?);
    let recorded = |key| match read(key) {
        Some(
            DiskRecord::State { committed: Some((height, _)), .. }
            | DiskRecord::Snapshot { height, .. },
        ) => height,
        _ => Index::ZERO,
    };
    recorded(ServerKey::State) >= height || recorded(ServerKey::Snapshot) >= height
}

/// Describes a key on a disk that does not belong to the server's log, or one that is missing. With
/// `keeps_seat`, the record that a cancelled repair has left is expected too.
fn leaked_key(node: &Node, keeps_seat: bool) -> Option<String> {
    let server = node.server()?;
    let (base, last) = (server.base(), server.raft().last_index());
    let blocks = (base.0 + 1..=last.0).map(|height| ServerKey::Block(Index(height)));
    let snapshot = server.checkpoint().map(|_| ServerKey::Snapshot);
    // A spare that has never received a message has had nothing to write.
    let state = (server.raft().term() > Term(0)).then_some(ServerKey::State);
    let expected = blocks.chain(snapshot).chain(state).map(|key| key.to_string());
    let expected: Set<String> = expected.chain(keeps_seat.then(|| ORDER_KEY.to_owned())).collect();
    let found: Set<String> = node.disk().image().keys().map(|key| key.to_string()).collect();
    let unexpected = found.difference(&expected).next();
    let missing = expected.difference(&found).next();
    unexpected
        .map(|key| format!("'{key}' on its disk, where its log goes from {base} to {last}"))
        .or_else(|| missing.map(|key| format!("no '{key}' on its disk")))
}

#[cfg(test)]
#[path = "liveness_tests.rs"]
mod tests;
