//! What an administrator can ask of the cluster: other members, another leader, a planned stop, a
//! snapshot.
//!
//! A server does each of these by consensus, or refuses. Nothing here gives a server a role or
//! bypasses the log.
//!
//! A leader that was asked for other members may fall before a majority has heard of it. So an
//! administrator does what a client does: he asks the next leader again, until the cluster has the
//! members that he wants. Meanwhile he asks for no others.
//!
//! # Caveats
//!
//! - What he wants is not kept on any disk. If the whole cluster loses its power, he must ask
//!   again.

use super::node::Down;
use super::{ActError, Action, World};
use crate::base::{Change, Membership, ServerId, reached_by_quorum};
use crate::raft::{ChangeRefused, Role};
use crate::server::Server;
use crate::trace::{EventId, EventKind, StopReason};

impl World {
    /// The servers that are up and believe that they lead. There may be several, of which all but
    /// one are mistaken.
    pub fn leaders(&self) -> impl Iterator<Item = &Server> {
        let servers = self.nodes.values().filter_map(|node| node.server());
        servers.filter(|server| server.raft().role() == Role::Leader)
    }

    /// The server that an administrator would ask: the leader of the latest term among those that are
    /// not paused. Runs depend on this choice. To describe a moment, use [`World::view`].
    pub fn leader(&self) -> Option<ServerId> {
        self.leaders()
            .filter(|server| !self.nodes[&server.id()].is_paused())
            .max_by_key(|server| server.raft().term())
            .map(Server::id)
    }

    /// The leader, if it provably knows all that is committed: it has committed a block of its own
    /// term, and a quorum of sound servers is in that term and has that much on disk.
    pub(super) fn confirmed_leader(&self) -> Option<&Server> {
        let leader = self.up_ref(self.leader()?);
        let (term, commit) = (leader.raft().term(), leader.raft().commit());
        let last = leader.block_at(commit).filter(|block| block.term() == term)?;
        let confirms = |id| {
            self.server(id).is_some_and(|server| {
                let has_last = server.base() > commit
                    || server.block_at(commit).is_some_and(|block| block.hash() == last.hash());
                let raft = server.raft();
                raft.term() == term && !raft.is_abstaining() && raft.durable() >= commit && has_last
            })
        };
        let memberships = [leader.raft().membership_at(commit).1, leader.raft().membership()];
        memberships.iter().all(|members| reached_by_quorum(members, confirms)).then_some(leader)
    }

    /// Whether a planned stop, a repair or a membership change was requested and is not complete.
    pub(super) fn has_pending_administration(&self) -> bool {
        self.wanted_members.is_some()
            || !self.repairs.is_empty()
            || self.leaders().any(Server::is_changing_membership)
            || self.nodes.values().any(|node| node.is_stopping)
    }

    pub(super) fn check_members(&self, membership: &Membership) -> Result<(), ActError> {
        membership.all().try_for_each(|member| self.check_server(member))?;
        let staged = self.staged_members(membership)?;
        if let Some(wanted) = self.wanted_members.as_ref().filter(|wanted| **wanted != staged) {
            return Err(ActError::MembersUnderWay(wanted.clone()));
        }
        let leader = self.leader().ok_or(ActError::NoLeader)?;
        // During a repair, the members that the leader has or is changing to may be only temporary.
        let overrules = self.has_safe_repair() && !self.repairs.is_empty();
        match self.up_ref(leader).raft().plan_change(membership) {
            Err(ChangeRefused::UnderWay(_) | ChangeRefused::Unchanged) if overrules => Ok(()),
            planned => planned.map(drop).map_err(ActError::Change),
        }
    }

    pub(super) fn change_members(
        &mut self,
        membership: &Membership,
        cause: EventId,
    ) -> Result<(), ActError> {
        let leader = self.leader().ok_or(ActError::NoLeader)?;
        let (staged, now) = (self.staged_members(membership)?, self.local(leader));
        if self.has_safe_repair() {
            self.note_wanted_seats(membership, cause);
            // If the leader is busy with a repair's step, it is asked again afterwards.
            if staged == *membership && self.leader() == Some(leader) {
                let _ = self.up(leader).change_membership(staged.clone(), now);
            }
        } else {
            self.up(leader).change_membership(staged.clone(), now).map_err(ActError::Change)?;
        }
        self.wanted_members =
            self.config().rules.has(Change::RetryReconfiguration).then_some(staged);
        if self.server(leader).is_some() {
            self.after_server(leader, Some(cause));
        }
        Ok(())
    }

    /// A server has done something. If it leads, and an earlier leader was asked for other members
    /// in vain, it is asked now, as soon as it can change them.
    pub(super) fn pursue_members(&mut self, id: ServerId, cause: Option<EventId>) {
        let Some(wanted) = &self.wanted_members else { return };
        if self.leader() != Some(id) || self.up_ref(id).is_changing_membership() {
            return;
        }
        // A deposed leader may still have the wanted members from an earlier time.
        let is_current = || !self.has_safe_repair() || self.confirmed_leader().is_some();
        // Without a cause, a repeated request would look like a new one in the trace.
        let cause = cause.or(self.has_safe_repair().then_some(self.last_event));
        match self.up_ref(id).raft().plan_change(wanted) {
            Ok(_) => self.ask_leader(id, wanted.clone(), cause),
            Err(ChangeRefused::Unchanged) if is_current() => self.wanted_members = None,
            Err(_) => {}
        }
    }

    /// Asks a leader once for other members. Its output does not lead back to
    /// [`Self::pursue_members`], so a leader that forgets the request is asked once a step at most.
    pub(super) fn ask_leader(
        &mut self,
        leader: ServerId,
        membership: Membership,
        cause: Option<EventId>,
    ) {
        let action = Action::Members { membership: membership.clone() };
        let cause = self.record(cause, EventKind::Acted(action.into()));
        let now = self.local(leader);
        if self.up(leader).change_membership(membership, now).is_ok() {
            let output = self.machine(leader).take_output(now);
            self.dispatch(leader, output, Some(cause));
        }
    }

    pub(super) fn check_transfer(&self, to: ServerId) -> Result<(), ActError> {
        self.check_server(to)?;
        let leader = self.leader().ok_or(ActError::NoLeader)?;
        // The leader decides whether it can hand over. Asking a copy of it changes nothing.
        let mut raft = self.up_ref(leader).raft().clone();
        raft.transfer_leadership(to, self.local(leader)).map_err(ActError::Transfer)
    }

    pub(super) fn transfer_leadership(
        &mut self,
        to: ServerId,
        cause: EventId,
    ) -> Result<(), ActError> {
        let leader = self.leader().ok_or(ActError::NoLeader)?;
        let now = self.local(leader);
        self.up(leader).transfer_leadership(to, now).map_err(ActError::Transfer)?;
        self.after_server(leader, Some(cause));
        Ok(())
    }

    /// Stops a server in order: a leader hands over first, and the writes under way reach the disk.
    pub(super) fn stop_in_order(&mut self, id: ServerId, cause: EventId) {
        self.nodes.get_mut(&id).expect("the server was checked").is_stopping = true;
        let now = self.local(id);
        if self.config().rules.has(Change::LiveSuccessor) {
            self.up(id).hand_over(now);
        } else if let Some(successor) = self.successor(id) {
            // If the leader refuses, there is nobody to hand over to, and it stops as it is.
            let _ = self.up(id).transfer_leadership(successor, now);
        }
        self.after_server(id, Some(cause));
    }

    /// The successor before [`Change::LiveSuccessor`]: the voter whose log is closest to the
    /// leader's, whether it answers or not.
    fn successor(&self, leader: ServerId) -> Option<ServerId> {
        let raft = self.up_ref(leader).raft();
        let others = raft.membership().voters().iter().filter(|voter| **voter != leader);
        others
            .filter_map(|voter| Some((raft.progress(*voter)?.match_index(), *voter)))
            .max_by_key(|(matched, _)| *matched)
            .map(|(_, voter)| voter)
    }

    /// Completes a planned stop once the server has handed over and its disk is idle.
    pub(super) fn stop_if_done(&mut self, id: ServerId, cause: Option<EventId>) {
        let node = &self.nodes[&id];
        let Some(server) = node.server().filter(|_| node.is_stopping) else { return };
        if !server.raft().is_handing_over() && node.batches.is_empty() {
            let node = self.nodes.get_mut(&id).expect("the server was just seen");
            node.end_life(Down::Stopped(StopReason::Planned));
            self.release_waiting(id);
            self.record(cause, EventKind::Stopped(id, StopReason::Planned));
        }
    }

    pub(super) fn take_snapshot(&mut self, id: ServerId, cause: EventId) {
        let now = self.local(id);
        self.up(id).compact_now(now);
        self.after_server(id, Some(cause));
    }

    pub(super) fn up_ref(&self, id: ServerId) -> &Server {
        self.nodes[&id].server().expect("a leader is up")
    }
}
