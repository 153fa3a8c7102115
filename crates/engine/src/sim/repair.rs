//! Repairs a server from the others, as an administrator would. Each step is an action in the trace.
//!
//! # A server that has its term and vote
//!
//! What cannot be read is removed, and the server starts. It then knows that it lost blocks, and
//! abstains until a leader has refilled it; the Raft crate's `refill` module says why that is safe.
//! Nothing is removed before there is a leader that can replace it, since a damaged block may be the
//! last copy.
//!
//! # A server that lost them
//!
//! It may have voted in a term that it no longer knows, or acknowledged any block. So it must not
//! come back as the same voter:
//!
//! 1. The others remove it from the members. That takes a quorum of sound servers; without one the
//!    repair waits, and the disk stays as it is.
//! 2. Its disk is emptied. It starts in the highest term that any other disk holds, and abstains
//!    until it has the leader's log, the removal included.
//! 3. It joins as a learner, and becomes a voter once it has caught up. One that was no member
//!    leaves again instead: it must not still abstain when somebody makes it a voter.
//!
//! The removal is committed by a quorum without it, after the loss. Every election or commit that
//! it was part of has therefore either ended up in the log of that leader, or can no longer succeed.
//! Its term makes it refuse older leaders, and abstaining keeps it out of elections among servers
//! that still count on an older membership. If another disk is in a later term than the leader, that
//! leader may be deposed; the server then starts one term above all of them, and waits for a block
//! of that term or a later one.
//!
//! **Where servers sign**, it always does so, and is never convicted. A voter enters the term of
//! whoever asks for a pre-vote, so a server campaigns at most one term above what a quorum has on
//! disk. Everything that it signed is thus of its new term or an earlier one. From now on it answers
//! for no block of an earlier term, and votes only in later ones, for logs that end in its new term
//! or later. This bound needs the pre-vote rule, and voters that tell the truth about their term.

use super::{ActError, Action, World};
use crate::base::{Change, Index, Membership, ServerId, Set, Term};
use crate::chain::Block;
use crate::disk::order::{ORDER_KEY, Order, Seat, Step};
use crate::raft::ChangeRefused;
use crate::server::Server;
use crate::server::repair::{Damage, order_on, term_on};
use crate::trace::EventId;

/// A repair that is not complete.
#[derive(Clone, Debug)]
pub(super) struct Repair {
    order: Order,
    /// What is wrong with the disk, until the next step is decided.
    damage: Option<Damage>,
    /// The event that asked for it, unless that was before this run.
    cause: Option<EventId>,
}

/// What a repair is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RepairStage {
    /// It waits for a leader among the others, and the disk is untouched.
    NeedsLeader,
    /// The server lost its term and vote, and the others are removing it from the members.
    Leaving,
    /// It has an empty disk, and is joining or catching up as a learner.
    Learning,
    /// It has caught up, and is becoming a voter again.
    Promoting,
}

impl World {
    /// What the repair of a server is doing, if there is one. A server that only lacks blocks needs
    /// none once it is up: see [`Raft::is_abstaining`](crate::raft::Raft::is_abstaining).
    pub fn repair_stage(&self, id: ServerId) -> Option<RepairStage> {
        let repair = self.repairs.get(&id)?;
        let leader = self.leader().map(|leader| self.up_ref(leader));
        let is_voter = leader.is_some_and(|leader| leader.raft().membership().is_voter(id));
        match (repair.order.step, &repair.damage, leader) {
            (Step::Requested, Some(Damage::StateLost), Some(_)) => Some(RepairStage::Leaving),
            (Step::Requested, ..) => Some(RepairStage::NeedsLeader),
            _ if repair.order.rejoin.is_none() => None,
            _ if is_voter => Some(RepairStage::Promoting),
            _ => Some(RepairStage::Learning),
        }
    }

    /// True if this run's engine repairs servers, and no request for this one is waiting.
    pub fn can_repair(&self, id: ServerId) -> bool {
        let is_waiting = self.repairs.get(&id).is_some_and(|it| it.order.step == Step::Requested);
        !is_waiting && self.check_repair(id).is_ok()
    }

    pub(super) fn check_repair(&self, id: ServerId) -> Result<(), ActError> {
        self.check_server(id)?;
        if !self.config().rules.has(Change::RecordLogEnd) {
            let why = "an older engine wrote this run, and it cannot repair servers";
            return Err(ActError::Network(why.to_owned()));
        }
        Ok(())
    }

    /// Writes the request to the server's disk. An earlier repair may have removed it from the members.
    pub(super) fn request_repair(&mut self, id: ServerId, cause: EventId) {
        self.act_by_itself(Action::Crash { server: id }, Some(cause));
        let rejoin = self.repairs.get(&id).and_then(|repair| repair.order.rejoin);
        self.repairs.remove(&id);
        let order = Order { step: Step::Requested, rejoin }.to_string();
        self.edit(id, ORDER_KEY, Some(&order), cause);
    }

    /// Reads the order of a server whose disk was edited, or that has tried to start.
    pub(super) fn note_order(&mut self, id: ServerId, cause: Option<EventId>) {
        let node = &self.nodes[&id];
        let order = order_on(self.setup(), node.disk().image());
        let order =
            if node.server().is_some() { order.and_then(Order::after_start) } else { order };
        let requested = order.filter(|order| order.step == Step::Requested);
        let damage = requested.map(|_| Damage::of(self.setup(), node.disk().image()));
        let cause = self.repairs.remove(&id).map_or(cause, |repair| repair.cause);
        self.repairs.extend(order.map(|order| (id, Repair { order, damage, cause })));
    }

    /// Takes the next step of each repair that can go on.
    pub(super) fn pursue_repairs(&mut self) {
        if self.repairs.is_empty() {
            return;
        }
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
                    self.act_by_itself(action, cause);
                }
            }
        }
    }

    /// The next actions for a server that is down.
    fn rebuild(&self, id: ServerId, order: Order) -> Vec<Action> {
        let leader = self.leader().map(|leader| self.up_ref(leader));
        let step = match (&self.repairs[&id].damage, leader) {
            (Some(Damage::StateLost), Some(leader)) => return self.reset(id, order, leader),
            (Some(Damage::ChainReplaced), Some(_)) => Step::Discard,
            (Some(Damage::Salvageable { blocks, needs_leader_of }), leader)
                if *needs_leader_of <= leader.map(|leader| leader.raft().term()) =>
            {
                let is_forged = leader.is_some_and(|leader| contradicts(blocks, leader));
                if is_forged { Step::Discard } else { Step::Salvage }
            }
            _ => return Vec::new(),
        };
        start(id, Order { step, ..order })
    }

    /// The next actions for a server that lost its term and vote.
    fn reset(&self, id: ServerId, order: Order, leader: &Server) -> Vec<Action> {
        let Some(members) = self.settled_members(leader) else { return Vec::new() };
        if members.contains(id) {
            let seat = members.is_voter(id).then_some(Seat::Voter).or(order.rejoin);
            let noted = Order { rejoin: seat.or(Some(Seat::Learner)), ..order };
            let note = (noted != order).then(|| noted.to_action(id));
            return note.into_iter().chain(with_seat(members, id, Seat::Outsider)).collect();
        }
        let others = self.nodes().filter(|(other, _)| *other != id);
        let highest = others.filter_map(|(_, node)| term_on(node.disk().image())).max();
        let (term, last) = (leader.raft().term(), leader.raft().last_index());
        let highest = highest.unwrap_or(term).max(term);
        let step = match highest == term && self.setup().keys.is_none() {
            true => Step::Reset(term, last),
            false => Step::Reset(Term(highest.0.saturating_add(1)), Index::ZERO),
        };
        start(id, Order { step, rejoin: order.rejoin.or(Some(Seat::Outsider)) })
    }

    /// The next change of members for a server that is up again. Ends the repair if none is left.
    fn rejoin(&mut self, id: ServerId, seat: Seat, cause: Option<EventId>) -> Option<Action> {
        let server = self.server(id).filter(|_| !self.nodes[&id].is_paused())?;
        let leader = self.up_ref(self.leader()?);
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
        self.up(id).end_repair(now);
        self.after_server(id, cause);
        None
    }

    /// A leader's members, if it has committed them and nobody has asked for others.
    fn settled_members<'a>(&self, leader: &'a Server) -> Option<&'a Membership> {
        let members = leader.raft().membership();
        let is_wanted = self.wanted_members.is_none() && !leader.is_changing_membership();
        let is_committed = leader.raft().plan_change(members) == Err(ChangeRefused::Unchanged);
        (is_wanted && is_committed).then_some(members)
    }
}

fn start(server: ServerId, order: Order) -> Vec<Action> {
    vec![order.to_action(server), Action::Restart { server }]
}

/// True if a leader has another block of the same term at some height. Raft would never replace it.
fn contradicts(blocks: &[Block], leader: &Server) -> bool {
    blocks.iter().any(|block| {
        let theirs = leader.block_at(block.height());
        theirs.is_some_and(|it| it.term() == block.term() && it.hash() != block.hash())
    })
}

/// Asks for the same members, but with this seat for one server. `None` if no voter would be left.
fn with_seat(members: &Membership, id: ServerId, seat: Seat) -> Option<Action> {
    let seated = |servers: &Set<ServerId>, kind| {
        let others = servers.iter().copied().filter(|server| *server != id);
        others.chain((seat == kind).then_some(id)).collect()
    };
    let voters = seated(members.voters(), Seat::Voter);
    let membership = Membership::new(voters, seated(members.learners(), Seat::Learner)).ok()?;
    Some(Action::Members { membership })
}
