//! The repair of a damaged disk as engine revision 2 made it.
//!
//! It is unsafe: it takes the membership from any server that believes that it leads, and keeps
//! asking later leaders for that whole list. `sim::repair` has the current algorithm.

use crate::sim::repair::{Repair, RepairStage, contradicts};
use crate::sim::{Action, World};
use crate::trace::EventId;
use raftbank_bank::base::{Membership, ServerId};
use raftbank_bank::disk::order::{Order, Seat, Step};
use raftbank_bank::server::Server;
use raftbank_bank::server::repair::Damage;
use raftbank_raft::ChangeRefused;

impl World {
    /// Returns the stage of a server's repair, which any leader can advance.
    pub(crate) fn unsafe_repair_stage(&self, id: ServerId) -> Option<RepairStage> {
        let repair = self.repairs.get(&id)?;
        let leader = self.leader().map(|leader| self.running_server(leader));
        let is_voter = leader.is_some_and(|leader| leader.raft().membership().is_voter(id));
        match (repair.order.step, &repair.damage, repair.order.rejoin) {
            (Step::Requested, Some(Damage::StateLost), _) if leader.is_some() => {
                Some(RepairStage::Leaving)
            }
            (Step::Requested, ..) => Some(RepairStage::NeedsLeader),
            (.., None) => None,
            _ if is_voter => Some(RepairStage::Promoting),
            _ => Some(RepairStage::Learning),
        }
    }

    /// Updates the repair state from a server's disk. A server that starts replaces any order.
    pub(crate) fn sync_unsafe_repair_state(&mut self, id: ServerId, cause: Option<EventId>) {
        let order = self.active_order(id);
        let order =
            if self.server(id).is_some() { order.and_then(Order::after_start) } else { order };
        self.track_repair(id, order, cause);
    }

    /// Takes the next step of each repair that can proceed.
    pub(crate) fn advance_unsafe_repairs(&mut self) {
        for id in self.repairs.keys().copied().collect::<Vec<_>>() {
            let Repair { order, cause, .. } = self.repairs[&id];
            let actions = match (order.step, order.rejoin) {
                (Step::Requested, _) => self.rebuild(id, order),
                (Step::Rejoin, Some(seat)) => self.rejoin(id, seat, cause).into_iter().collect(),
                _ => Vec::new(),
            };
            for action in actions {
                // A disk that has no room for its order ends the repair.
                if self.repairs.contains_key(&id) {
                    self.act_internally(action, cause);
                }
            }
        }
    }

    /// Returns the next actions for a server that is down.
    fn rebuild(&self, id: ServerId, order: Order) -> Vec<Action> {
        let leader = self.leader().map(|leader| self.running_server(leader));
        let step = match (&self.repairs[&id].damage, leader) {
            (Some(Damage::StateLost), Some(leader)) => return self.reset(id, order, leader),
            (Some(Damage::ChainReplaced), Some(_)) => Step::Discard,
            // Damaged blocks may be removed only under a leader whose term is high enough to
            // replace them. `None`, for a disk that needs no leader, is below every term.
            (Some(Damage::Salvageable { blocks, needs_leader_of, .. }), leader)
                if *needs_leader_of <= leader.map(|leader| leader.raft().term()) =>
            {
                let is_forged = leader.is_some_and(|leader| contradicts(blocks, leader));
                if is_forged { Step::Discard } else { Step::Salvage }
            }
            _ => return Vec::new(),
        };
        start(id, Order { step, ..order })
    }

    /// Returns the next actions for a server that lost its term and vote. While it is a member, its
    /// seat is noted and its removal requested. After that it starts with a wiped disk.
    fn reset(&self, id: ServerId, order: Order, leader: &Server) -> Vec<Action> {
        let Some(members) = self.settled_members(leader) else { return Vec::new() };
        if members.contains(id) {
            let seat = members.is_voter(id).then_some(Seat::Voter).or(order.rejoin);
            let noted = Order { rejoin: seat.or(Some(Seat::Learner)), ..order };
            let note =
                (noted != order).then_some(Action::RepairStep { server: id, order: Some(noted) });
            return note.into_iter().chain(with_seat(members, id, Seat::Outsider)).collect();
        }
        let step = self.reset_step(id, leader);
        start(id, Order { step, rejoin: order.rejoin.or(Some(Seat::Outsider)) })
    }

    /// Returns the next membership change for a server that is up again. It joins as a learner, and
    /// becomes a voter once it has caught up. Ends the repair if no change is left.
    fn rejoin(&mut self, id: ServerId, seat: Seat, cause: Option<EventId>) -> Option<Action> {
        let server = self.server(id).filter(|_| !self.nodes[&id].is_paused())?;
        let leader = self.running_server(self.leader()?);
        let members = self.settled_members(leader)?;
        let abstains = server.raft().is_abstaining();
        if members.contains(id) {
            if abstains || server.applied() < leader.raft().membership_index() {
                return None;
            }
            if seat != Seat::Learner && !members.is_voter(id) {
                return with_seat(members, id, seat);
            }
        } else if abstains || seat != Seat::Outsider {
            return with_seat(members, id, Seat::Learner);
        }
        self.repairs.remove(&id);
        let now = self.local(id);
        self.running_server_mut(id).end_repair(now);
        self.after_server(id, cause);
        None
    }

    /// Returns a leader's membership, if it is committed and no change is pending.
    fn settled_members<'a>(&self, leader: &'a Server) -> Option<&'a Membership> {
        let members = leader.raft().membership();
        let is_wanted = self.requested_members.is_none() && !leader.is_changing_membership();
        let is_committed = leader.raft().plan_change(members) == Err(ChangeRefused::Unchanged);
        (is_wanted && is_committed).then_some(members)
    }
}

fn start(server: ServerId, order: Order) -> Vec<Action> {
    vec![Action::RepairStep { server, order: Some(order) }, Action::Restart { server }]
}

/// Builds the request for a membership that differs only in one server's seat.
fn with_seat(members: &Membership, id: ServerId, seat: Seat) -> Option<Action> {
    seat.given_to(id, members).map(|membership| Action::Members { membership })
}
