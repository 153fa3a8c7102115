//! Decides the next step of a disk repair. The parent module explains the steps, and why each is
//! safe.
//!
//! A *confirmed* leader is one that provably knows everything that is committed.

use super::{Repair, contradicts};
use crate::sim::{Action, World};
use crate::trace::EventId;
use raftbank_bank::base::{Change, Index, Membership, ServerId, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::disk::Write;
use raftbank_bank::disk::order::{Order, Seat, Step};
use raftbank_bank::server::Server;
use raftbank_bank::server::repair::{Damage, term_on};
use raftbank_raft::{ChangeRefused, Position};

/// One step of a repair.
enum Next {
    /// Replace the order, or end the repair.
    SetOrder(Option<Order>),
    /// Execute this order, and start the server.
    Start(Order),
    /// Empty a disk that was never used, and start the server as a new one.
    StartAsNew,
    /// Remove the keys that a running server could not read.
    CleanUp,
    /// Ask the confirmed leader for its committed membership with one seat changed.
    ChangeMembership(ServerId, Membership),
}

impl World {
    /// Takes steps in each repair until it has to wait for the cluster.
    pub(in crate::sim) fn advance_repairs(&mut self) {
        if self.repairs.is_empty() {
            return;
        }
        if self.config().rules.predates(Change::SafeRepair) {
            return self.advance_unsafe_repairs();
        }
        for id in self.repairs.keys().copied().collect::<Vec<_>>() {
            // The loop ends, because every step changes the next one or leaves a leader busy.
            while let Some(repair) = self.repairs.get(&id) {
                let Repair { order, cause, .. } = *repair;
                match self.next_step(id, repair) {
                    Some(Next::SetOrder(order)) => self.take_step(id, order, cause),
                    Some(Next::CleanUp) => self.clean_up(id, order, cause),
                    Some(Next::StartAsNew) => self.start_as_new(id, cause),
                    Some(Next::Start(order)) => {
                        self.take_step(id, Some(order), cause);
                        self.act_internally(Action::Restart { server: id }, cause);
                        break;
                    }
                    Some(Next::ChangeMembership(leader, members)) => {
                        self.ask_leader(leader, members, cause);
                        break;
                    }
                    None => break,
                }
            }
        }
    }

    /// Returns a repair's next step, or `None` if it has to wait.
    fn next_step(&self, id: ServerId, repair: &Repair) -> Option<Next> {
        let order = repair.order;
        let node = &self.nodes[&id];
        match (order.step, node.server(), order.rejoin) {
            // The server was restarted, and its disk was readable after all.
            (Step::Requested, Some(_), _) => Some(Next::SetOrder(order.after_start())),
            (Step::Requested, None, _) => self.restore_disk(id, order, repair.damage.as_ref()?),
            // The server runs with unreadable keys on its disk. They may go once its log is
            // complete again, or a confirmed leader can complete it, and no write is pending.
            (Step::Refill, Some(server), _) => {
                let is_safe = !server.raft().is_abstaining() || self.confirmed_leader().is_some();
                (is_safe && node.batches.is_empty()).then_some(Next::CleanUp)
            }
            (Step::Rejoin, _, Some(seat)) => self.restore_seat(id, seat),
            // Nothing is left to do. The order stays while it is the only key, since an empty disk
            // would look like a new one.
            (Step::Rejoin, _, None) => (!self.has_only_order(id)).then_some(Next::SetOrder(None)),
            // The server executes these itself when it is started.
            (Step::Refill | Step::Salvage | Step::Discard | Step::Reset(..), ..) => None,
            (Step::Cancelled, ..) => None,
        }
    }

    /// Returns the next step for a server that is down with a damaged disk.
    fn restore_disk(&self, id: ServerId, order: Order, damage: &Damage) -> Option<Next> {
        let leader = self.confirmed_leader();
        let step = match (damage, leader) {
            (Damage::StateLost, _) if self.nodes[&id].is_unused => return Some(Next::StartAsNew),
            (Damage::StateLost, _) => return self.remove_and_reset(id, order),
            // Blocks are discarded only if a confirmed leader can supply the committed ones.
            (Damage::ChainReplaced, leader) => leader.map(|_| Step::Discard)?,
            (Damage::Salvageable { blocks, .. }, Some(leader)) if contradicts(blocks, leader) => {
                Step::Discard
            }
            // Damaged keys are removed under a leader whose term is high enough to replace them.
            // `None`, for a disk that needs no leader, is below every term.
            (Damage::Salvageable { needs_leader_of, .. }, leader)
                if *needs_leader_of <= leader.map(|leader| leader.raft().term()) =>
            {
                Step::Salvage
            }
            // Without such a leader nothing is removed, but the server may start from what it can
            // read.
            (Damage::Salvageable { blocks, refill_to, .. }, _) => {
                self.can_refill(blocks, (*refill_to)?).then_some(Step::Refill)?
            }
        };
        Some(Next::Start(Order { step, ..order }))
    }

    /// Whether some running server's log reaches `end`, and none contradicts these blocks.
    fn can_refill(&self, blocks: &[Block], end: Position) -> bool {
        let up = self.nodes.values().filter_map(|node| node.server());
        let mut undamaged = up.filter(|server| !server.raft().is_abstaining());
        undamaged.clone().any(|server| server.raft().log().last() >= end)
            && !undamaged.any(|server| contradicts(blocks, server))
    }

    /// Returns the next step for a server that lost its term and vote.
    fn remove_and_reset(&self, id: ServerId, order: Order) -> Option<Next> {
        let (leader, members) = self.committed_members()?;
        let seat = Seat::of(id, members);
        // Note its seat first, then have it removed, and only then empty its disk.
        Some(match (order.rejoin, seat) {
            (None, _) => Next::SetOrder(Some(Order { rejoin: Some(seat), ..order })),
            (_, Seat::Outsider) => {
                Next::Start(Order { step: self.reset_step(id, leader), ..order })
            }
            _ => Next::ChangeMembership(leader.id(), Seat::Outsider.given_to(id, members)?),
        })
    }

    /// Picks the term in which a removed server restarts, and the log that it must have before it
    /// votes.
    pub(crate) fn reset_step(&self, id: ServerId, leader: &Server) -> Step {
        let others = self.nodes().filter(|(other, _)| *other != id);
        let highest = others.filter_map(|(_, node)| term_on(node.disk().image())).max();
        let term = leader.raft().term();
        let highest = highest.unwrap_or(term).max(term);
        if highest == term && self.setup().keys.is_none() {
            return Step::Reset(term, leader.raft().last_index());
        }

        // Either another disk is in a later term, so the leader may be deposed, or signatures are
        // on, and the server must sign nothing that contradicts what it has signed and forgotten.
        // It starts above all terms, and any block of that term or a later one ends its wait.
        Step::Reset(Term(highest.0.saturating_add(1)), Index::ZERO)
    }

    /// Returns the next step towards the seat `wanted` for a server whose disk is intact again.
    fn restore_seat(&self, id: ServerId, wanted: Seat) -> Option<Next> {
        let (leader, members) = self.committed_members()?;
        let running = if self.nodes[&id].is_paused() { None } else { self.server(id) };
        let has_caught_up = running.is_some_and(|server| {
            !server.raft().is_abstaining() && server.applied() >= leader.raft().membership_index()
        });
        // A demotion needs no waiting. Otherwise the server joins as a learner, and gets its seat
        // once it has caught up.
        let next = match Seat::of(id, members) {
            seat if seat > wanted => wanted,
            Seat::Outsider if wanted == Seat::Outsider => return Some(Next::SetOrder(None)),
            Seat::Outsider => running.map(|_| Seat::Learner)?,
            _ if !has_caught_up => return None,
            seat if seat == wanted => return Some(Next::SetOrder(None)),
            _ => wanted,
        };
        Some(Next::ChangeMembership(leader.id(), next.given_to(id, members)?))
    }

    /// Returns the confirmed leader and its membership, if that is committed and no change is
    /// pending.
    fn committed_members(&self) -> Option<(&Server, &Membership)> {
        let leader = self.confirmed_leader()?;
        let members = leader.raft().membership();
        let is_committed = leader.raft().plan_change(members) == Err(ChangeRefused::Unchanged);
        let is_pending = self.requested_members.is_some() || leader.is_changing_membership();
        (is_committed && !is_pending).then_some((leader, members))
    }

    /// Empties a disk that no server has ever used, and starts the server as a new one.
    fn start_as_new(&mut self, id: ServerId, cause: Option<EventId>) {
        // In the trace this is a reset to term 0, and the end of the repair.
        let reset = Order { step: Step::Reset(Term(0), Index::ZERO), rejoin: None };
        self.record_step(id, Some(reset), cause);
        let event = self.record_step(id, None, cause);
        let keys = self.nodes[&id].disk().image().keys();
        let removals: Vec<Write> = keys.cloned().map(Write::remove).collect();
        self.edit(id, &removals, event);
        // Any term and vote on it came from an edit.
        self.machine(id).had_state = false;
        self.act_internally(Action::Restart { server: id }, cause);
    }

    /// Removes the keys that a running server could not read, and moves its order on.
    fn clean_up(&mut self, id: ServerId, order: Order, cause: Option<EventId>) {
        let leftovers = self.running_server(id).leftovers(self.nodes[&id].disk().image());
        let removals: Vec<Write> = leftovers.cloned().map(Write::remove).collect();
        for removal in &removals {
            self.machine(id).disk.apply_one(removal).expect("a removal needs no room");
        }
        self.take_step(id, order.after_start(), cause);
    }
}
