//! Administrative actions: membership changes, leadership transfers, graceful shutdowns and
//! snapshots.
//!
//! A server performs each of these through Raft, or rejects it. Nothing here assigns a role or
//! bypasses the log.
//!
//! A leader may fail before a majority has stored the membership change that it was asked for. So
//! the simulated administrator retries like a client: it asks each new leader until the cluster has
//! the requested membership, and accepts no other request meanwhile.
//!
//! A repair may itself change the membership.
//!
//! # Caveats
//!
//! - The pending request is not stored on any disk. If the whole cluster loses power, it must be
//!   made again.

use super::node::{Node, Shutdown};
use super::{ActError, Action, World};
use crate::trace::{EventId, EventKind, StopReason};
use raftbank_bank::base::{Change, Membership, Rule, ServerId, reached_by_quorum};
use raftbank_bank::server::Server;
use raftbank_raft::{ChangeRefused, Role};

impl World {
    /// Returns the running servers that are in the leader role. There may be several, of which all
    /// but one are stale.
    pub fn leaders(&self) -> impl Iterator<Item = &Server> {
        let servers = self.nodes.values().filter_map(|node| node.server());
        servers.filter(|server| server.raft().role() == Role::Leader)
    }

    /// Returns the server that an administrator would ask: the unpaused leader with the highest
    /// term. Runs depend on this choice. To describe the cluster's state, use [`World::view`].
    pub fn leader(&self) -> Option<ServerId> {
        self.leaders()
            .filter(|server| !self.nodes[&server.id()].is_paused())
            .max_by_key(|server| server.raft().term())
            .map(Server::id)
    }

    /// Returns the leader if it provably knows everything that is committed: it has committed a
    /// block of its own term, and a quorum of undamaged servers is in that term and has that block
    /// on disk.
    pub(super) fn confirmed_leader(&self) -> Option<&Server> {
        let leader = self.running_server(self.leader()?);
        let term = leader.raft().term();
        let commit = leader.raft().commit();
        let last = leader.block_at(commit).filter(|block| block.term() == term)?;

        // A server has that block if it is in its log, or if its snapshot reaches beyond it.
        let confirms = |id| {
            self.server(id).is_some_and(|server| {
                let has_last = server.base() > commit
                    || server.block_at(commit).is_some_and(|block| block.hash() == last.hash());
                let raft = server.raft();
                raft.term() == term && !raft.is_abstaining() && raft.durable() >= commit && has_last
            })
        };

        // During a change, both the committed membership and the latest one must confirm.
        let memberships = [leader.raft().membership_at(commit).1, leader.raft().membership()];
        memberships.iter().all(|members| reached_by_quorum(members, confirms)).then_some(leader)
    }

    /// Whether a planned stop, a repair or a membership change was requested and is not complete.
    pub(super) fn has_pending_administration(&self) -> bool {
        self.requested_members.is_some()
            || !self.repairs.is_empty()
            || self.leaders().any(Server::is_changing_membership)
            || self.nodes.values().any(Node::is_stopping)
    }

    /// Checks that no other change is pending, and that the leader would accept this one.
    pub(super) fn check_members(&self, membership: &Membership) -> Result<(), ActError> {
        membership.all().try_for_each(|member| self.check_server(member))?;
        if self.config().rules.predates(Change::SafeRepair) {
            return self.check_unstaged_members(membership);
        }
        let staged = self.staged_members(membership)?;
        if let Some(wanted) = self.requested_members.as_ref().filter(|wanted| **wanted != staged) {
            return Err(ActError::MembersUnderWay(wanted.clone()));
        }
        let leader = self.leader().ok_or(ActError::NoLeader)?;
        // During a repair, the leader's current or next membership may be only temporary. So the
        // request is accepted even if the leader is busy with a change, or has that membership
        // already.
        let overrules = !self.repairs.is_empty();
        match self.running_server(leader).raft().plan_change(membership) {
            Err(ChangeRefused::UnderWay(_) | ChangeRefused::Unchanged) if overrules => Ok(()),
            planned => planned.map(drop).map_err(ActError::Change),
        }
    }

    /// Asks the leader for a membership, and remembers the request for retries. Voters that cannot
    /// vote yet are requested as learners first (`repair::staging`).
    pub(super) fn change_members(
        &mut self,
        membership: &Membership,
        cause: EventId,
    ) -> Result<(), ActError> {
        let leader = self.leader().ok_or(ActError::NoLeader)?;
        if self.config().rules.predates(Change::SafeRepair) {
            return self.change_unstaged_members(leader, membership, cause);
        }
        let staged = self.staged_members(membership)?;
        let now = self.local(leader);
        self.update_repair_seats(membership, cause);
        // If the leader is busy with a repair's step, it is asked again afterwards.
        if staged == *membership && self.leader() == Some(leader) {
            let _ = self.running_server_mut(leader).change_membership(staged.clone(), now);
        }
        self.requested_members = Some(staged);

        // Updating a repair writes to a disk, which stops its server if that disk is full.
        if self.server(leader).is_some() {
            self.after_server(leader, Some(cause));
        }
        Ok(())
    }

    /// Retries a pending membership change that an earlier leader lost, if server `id` is the
    /// leader and can start one. Called after each input to a server.
    pub(super) fn retry_membership_change(&mut self, id: ServerId, cause: Option<EventId>) {
        let Some(wanted) = &self.requested_members else { return };
        if self.leader() != Some(id) || self.running_server(id).is_changing_membership() {
            return;
        }
        if self.config().rules.predates(Change::SafeRepair) {
            return self.retry_with_any_leader(id, wanted.clone(), cause);
        }
        // A deposed leader may still have the requested membership from an earlier time.
        let is_current = || self.confirmed_leader().is_some();
        // Without a cause, a repeated request would look like a new one in the trace.
        let cause = cause.or(Some(self.last_event));

        // The request is complete only when a leader finds nothing left to change.
        match self.running_server(id).raft().plan_change(wanted) {
            Ok(_) => self.ask_leader(id, wanted.clone(), cause),
            Err(ChangeRefused::Unchanged) if is_current() => self.requested_members = None,
            Err(ChangeRefused::TooEarly) => self.ask_to_open_term(id, cause),
            Err(_) => {}
        }
    }

    /// Has a leader mine the first block of its term, if it would wait for a transfer. It accepts no
    /// change of members before that block is committed.
    fn ask_to_open_term(&mut self, leader: ServerId, cause: Option<EventId>) {
        let rules = self.config().rules;
        let raft = self.running_server(leader).raft();
        let waits = !rules.is_on(Rule::OpeningBlock) && raft.last_term() < raft.term();
        if waits && rules.has(Change::OpenTermForChange) {
            let now = self.local(leader);
            self.running_server_mut(leader).mine_empty(now);
            let output = self.machine(leader).take_output(now);
            self.dispatch(leader, output, cause);
        }
    }

    /// Asks a leader once for a membership change. The leader's output does not lead back to
    /// [`Self::retry_membership_change`], so a leader that forgets the request is asked at most
    /// once per step.
    pub(crate) fn ask_leader(
        &mut self,
        leader: ServerId,
        membership: Membership,
        cause: Option<EventId>,
    ) {
        let action = Action::Members { membership: membership.clone() };
        let cause = self.record(cause, EventKind::Acted(action.into()));
        let now = self.local(leader);
        if self.running_server_mut(leader).change_membership(membership, now).is_ok() {
            let output = self.machine(leader).take_output(now);
            self.dispatch(leader, output, Some(cause));
        }
    }

    pub(super) fn check_transfer(&self, to: ServerId) -> Result<(), ActError> {
        self.check_server(to)?;
        let leader = self.leader().ok_or(ActError::NoLeader)?;
        // Only the leader can decide whether the transfer is possible, so ask a copy of it.
        let mut raft = self.running_server(leader).raft().clone();
        raft.transfer_leadership(to, self.local(leader)).map_err(ActError::Transfer)
    }

    pub(super) fn transfer_leadership(
        &mut self,
        to: ServerId,
        cause: EventId,
    ) -> Result<(), ActError> {
        let leader = self.leader().ok_or(ActError::NoLeader)?;
        let now = self.local(leader);
        self.running_server_mut(leader).transfer_leadership(to, now).map_err(ActError::Transfer)?;
        self.after_server(leader, Some(cause));
        Ok(())
    }

    /// Starts a graceful shutdown: a leader transfers its leadership first, and pending writes
    /// reach the disk.
    pub(super) fn shut_down(&mut self, id: ServerId, cause: EventId) {
        self.machine(id).shutdown.get_or_insert(Shutdown::HandingOver);
        if self.config().rules.predates(Change::LiveSuccessor) {
            return self.hand_over_to_longest_log(id, cause);
        }
        let now = self.local(id);
        self.running_server_mut(id).hand_over(now);
        self.after_server(id, Some(cause));
    }

    /// Completes a planned stop once the server has handed over, and what it had written by then is
    /// durable. That includes its vote for its successor.
    pub(super) fn finish_shutdown(&mut self, id: ServerId, cause: Option<EventId>) {
        let is_bounded = self.config().rules.has(Change::BoundedStop);
        let node = self.machine(id);
        let Some(stage) = node.shutdown else { return };
        if node.server().is_some_and(|server| server.raft().is_handing_over()) {
            node.shutdown = Some(Shutdown::HandingOver);
            return;
        }
        let last_awaited = match stage {
            Shutdown::HandingOver => node.batches.back().map_or(0, |batch| batch.ticket),
            Shutdown::Syncing(ticket) => ticket,
        };
        node.shutdown = Some(Shutdown::Syncing(last_awaited));

        // Under load the disk is never idle. The later blocks are given up, which is safe because
        // they are not acknowledged yet. A mere record of the commit index is still waited for.
        let has_only_later_work = node.batches.iter().all(|batch| batch.ticket > last_awaited)
            && node.batches.iter().any(|batch| batch.must_sync);
        if node.batches.is_empty() || (is_bounded && has_only_later_work) {
            self.stop(id, StopReason::Planned, cause);
        }
    }

    pub(super) fn take_snapshot(&mut self, id: ServerId, cause: EventId) {
        let now = self.local(id);
        self.running_server_mut(id).compact_now(now);
        self.after_server(id, Some(cause));
    }

    pub(crate) fn running_server(&self, id: ServerId) -> &Server {
        self.nodes[&id].server().expect("a leader is up")
    }
}
