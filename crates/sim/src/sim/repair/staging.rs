//! Keeps a requested membership from depending on a server that cannot vote.
//!
//! Such a server needs a leader before it can vote, so a quorum that needed its vote could never
//! elect that leader. It is *staged*: it becomes a learner first, and its repair order promotes it
//! once it has caught up. So only damage can leave a bank without a leader for good, and no request
//! can.
//!
//! A saved run replays with the behaviour of the engine revision that made it. In a run from before
//! [`Change::StageDamagedVoters`], a server is staged only if it must catch up after a repair, and
//! only at the moment of the request.

use super::Fitness;
use crate::sim::{ActError, World};
use crate::trace::EventId;
use raftbank_bank::base::{Change, Membership, ServerId, Set, reached_by_quorum};
use raftbank_bank::disk::order::{Order, Seat, Step};
use raftbank_bank::server::Server;
use raftbank_bank::server::repair::awaits_first_log;

impl World {
    /// Returns the membership to request first on the way to `wanted`: voters that cannot vote yet
    /// start as learners. Fails if no voter is left.
    pub(in crate::sim) fn staged_members(
        &self,
        wanted: &Membership,
    ) -> Result<Membership, ActError> {
        self.unready_voters(wanted).iter().try_fold(wanted.clone(), |members, id| {
            Seat::Learner.given_to(*id, &members).ok_or(ActError::NoReadyVoter(*id))
        })
    }

    /// Makes every repair end in the seat that the administrator has asked for.
    pub(in crate::sim) fn update_repair_seats(&mut self, wanted: &Membership, cause: EventId) {
        let unready = self.unready_voters(wanted);
        for id in self.config().server_ids().collect::<Vec<_>>() {
            if self.has_seat(id) || unready.contains(&id) {
                self.set_seat(id, Seat::of(id, wanted), cause);
            } else if self.cancelled_order(id).is_some() {
                // The request overrides the seat that a cancelled repair has kept, so that order is
                // removed (`None`).
                self.take_step(id, None, Some(cause));
            }
        }
    }

    /// Stages the pending membership request again, after damage has come to light. A change that
    /// is already in a leader's log cannot be taken back.
    pub(in crate::sim) fn restage_requested_members(&mut self, cause: EventId) {
        if self.config().rules.predates(Change::StageDamagedVoters) {
            return;
        }
        let Some(requested) = self.requested_members.clone() else { return };
        let unready = self.unready_voters(&requested);
        if unready.is_empty() {
            return;
        }
        // If none of its voters is left, the request is dropped.
        self.requested_members = self.staged_members(&requested).ok();
        if self.requested_members.is_some() {
            unready.iter().for_each(|id| self.set_seat(*id, Seat::Voter, cause));
        }

        // A leader may still be working towards the old request.
        let asked = self.leaders().filter(|leader| leader.is_changing_membership());
        let reachable = asked.map(Server::id).filter(|id| !self.nodes[id].is_paused());
        for leader in reachable.collect::<Vec<_>>() {
            let now = self.local(leader);
            self.running_server_mut(leader).withdraw_membership_change(now);
            self.after_server(leader, Some(cause));
        }
    }

    /// Returns the voters of `wanted` that must be staged.
    fn unready_voters(&self, wanted: &Membership) -> Set<ServerId> {
        let voters = || wanted.voters().iter().copied();
        let mut unready: Set<ServerId> = voters().filter(|id| self.must_catch_up(*id)).collect();
        if self.config().rules.predates(Change::StageDamagedVoters) {
            return unready;
        }
        // A voter whose disk is too damaged to vote, and that no repair has moved yet, stays a
        // voter if the others are a quorum without it. Otherwise it is staged too.
        let rest: Set<ServerId> = voters().filter(|id| !unready.contains(id)).collect();
        let is_unfit = |id: &ServerId| matches!(self.fitness(*id), Fitness::Unfit);
        let unfit: Set<ServerId> = rest.iter().copied().filter(is_unfit).collect();
        if !unfit.is_empty() && !reached_by_quorum(&Membership::of(rest), |id| !unfit.contains(&id))
        {
            unready.extend(unfit);
        }
        unready
    }

    /// Whether a repair has emptied the server's disk or is about to, and no leader has refilled
    /// it.
    fn must_catch_up(&self, id: ServerId) -> bool {
        let has_seat = self.has_seat(id);
        let leader = self.leader().map(|leader| self.running_server(leader));
        let is_voter = leader.is_some_and(|leader| leader.raft().membership().is_voter(id));
        match self.server(id).map(Server::raft) {
            // A current voter whose repair has not begun to move it is left to `unready_voters`.
            _ if is_voter && !has_seat => false,
            // A running server must catch up if it lacks blocks, and has no threshold: a log end
            // from which on it would still grant votes.
            Some(raft) => raft.is_abstaining() && raft.vote_threshold().is_none(),
            // The server is down. Either its repair has noted a seat, or its disk shows that it
            // still waits for a log.
            None => has_seat || awaits_first_log(self.nodes[&id].disk().image()),
        }
    }

    /// Whether a repair in progress has noted the seat that the server returns to.
    fn has_seat(&self, id: ServerId) -> bool {
        self.repairs.get(&id).is_some_and(|repair| repair.order.rejoin.is_some())
    }

    /// Writes the seat into the server's order. Without a repair in progress, it starts one that
    /// only has to give the server that seat.
    fn set_seat(&mut self, id: ServerId, seat: Seat, cause: EventId) {
        let old = self.repairs.get(&id).map(|repair| repair.order);
        let step = old.map_or(Step::Rejoin, |order| order.step);
        let new = Some(Order { step, rejoin: Some(seat) });
        if new != old {
            self.take_step(id, new, Some(cause));
        }
    }
}
