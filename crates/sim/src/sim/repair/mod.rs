//! Repairs a server's damaged disk from the other servers, as an administrator would. Each step is
//! an action in the trace.
//!
//! The state of a repair is an [`Order`], a record on the server's disk, so the repair continues
//! after a power cut. The order also names the *seat* that the server returns to: voter, learner or
//! non-member. This file takes requests and reports the stage; [`steps`] decides what comes next.
//!
//! # Only a confirmed leader counts
//!
//! A server that was paused or isolated may still believe that it leads, with old members and an
//! old log. So the repair acts only on a leader that has committed a block of its own term, and
//! whose term and committed log a quorum of undamaged servers has right now
//! ([`World::confirmed_leader`]). As with a read (dissertation §6.4), that leader knows everything
//! that is committed. The repair decides and erases in the same instant, so the confirmation cannot
//! go stale in between.
//!
//! # A server that has its term and vote
//!
//! What cannot be read is removed, and the server starts. It then knows that it lost blocks, and
//! abstains until a leader has sent them again; the Raft crate's `refill` module says why that is
//! safe.
//!
//! Without a confirmed leader nothing is removed, since a damaged block may be the last copy. But
//! if a running server's log reaches the damaged one's recorded end, the damaged server starts from
//! what it can read, and may elect that server. The other keys stay until a leader is confirmed, or
//! its log is complete again.
//!
//! # A server that lost its term and vote
//!
//! It may have voted in a term that it no longer knows, or acknowledged any block. So it must not
//! come back as the same voter:
//!
//! 1. The others remove it from the cluster. That takes a quorum of undamaged servers; without one
//!    the repair waits, and the disk stays as it is.
//! 2. Its disk is emptied. It starts in the highest term that any other disk holds, and votes for
//!    nobody until it has the leader's log, the removal included.
//! 3. It joins as a learner, and becomes a voter once it has caught up. One that was no member
//!    stays out.
//!
//! Each of these changes one seat of the committed membership. A change that is lost with its
//! leader is never repeated, but worked out again from what the next leader has committed.
//!
//! The removal is committed by a quorum without it, after the loss. Every election or commit that
//! it was part of has therefore either ended up in the log of that leader, or can no longer
//! succeed. Its term makes it refuse older leaders, and abstaining keeps it out of elections among
//! servers that still count on an older membership. If another disk is in a later term than the
//! leader, that leader may be deposed; the server then starts one term above all of them, and waits
//! for a block of that term or a later one.
//!
//! **With signatures on**, the server always starts one term above, so that its new signatures and
//! its old ones never prove a lie. In that term or a later one it can have signed only votes for
//! itself, since no other disk has got that far. They have elected nobody, so no certificate has them.
//! From now on it acknowledges no block of an earlier term, and votes only in later ones, for logs
//! that end in its new term or later. This needs other servers whose disks have their true term.
//!
//! # A disk that was never used
//!
//! Its server has voted for nobody and acknowledged nothing, so it starts as a new one. That is
//! known only in a run that began with all disks empty.
//!
//! # The administrator's request wins
//!
//! A requested membership change sets the seat in which each repair ends, and repairs wait until it
//! is done ([`staging`]). A cancelled repair keeps its seat for the next repair, until the
//! administrator requests a membership.
//!
//! Skip each early return for [`Change::SafeRepair`]: it replays the unsafe repair of an old run.

mod fitness;
mod staging;
mod steps;

pub use fitness::Fitness;

use super::{ActError, Action, World};
use crate::trace::{EventId, EventKind};
use raftbank_bank::base::{Change, Index, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::disk::Write;
use raftbank_bank::disk::order::{ORDER_KEY, Order, Seat, Step};
use raftbank_bank::server::Server;
use raftbank_bank::server::repair::{Damage, order_on, writes_for};

/// A repair in progress.
#[derive(Clone, Debug)]
pub(crate) struct Repair {
    pub order: Order,
    /// The damage on the disk, until the next step is decided.
    pub damage: Option<Damage>,
    /// The event that requested the repair, or that found its order at the start of the run.
    pub cause: Option<EventId>,
}

/// The stage of a repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RepairStage {
    /// The repair waits for a leader with a quorum of undamaged servers. The disk is untouched.
    NeedsLeader,
    /// The server lost its term and vote, and the others are removing it from the members.
    Leaving,
    /// The server has an empty disk, and is joining or catching up as a learner.
    Learning,
    /// The server has caught up, and is becoming a voter again.
    Promoting,
}

impl World {
    /// Returns the stage of a server's repair, if there is one. A server that only lacks blocks
    /// needs none once it is up: see [`Raft::is_abstaining`](raftbank_raft::Raft::is_abstaining).
    pub fn repair_stage(&self, id: ServerId) -> Option<RepairStage> {
        if self.config().rules.predates(Change::SafeRepair) {
            return self.unsafe_repair_stage(id);
        }
        let repair = self.repairs.get(&id)?;
        let leader = self.leader().map(|leader| self.running_server(leader));
        let is_voter = leader.is_some_and(|leader| leader.raft().membership().is_voter(id));
        match (repair.order.step, &repair.damage, repair.order.rejoin) {
            (Step::Requested, Some(Damage::StateLost), _) if self.confirmed_leader().is_some() => {
                Some(RepairStage::Leaving)
            }
            (Step::Requested, ..) => Some(RepairStage::NeedsLeader),
            // Without a seat to return to, nothing is left to do once the server has started.
            (.., None | Some(Seat::Outsider)) => None,
            _ if is_voter => Some(RepairStage::Promoting),
            _ => Some(RepairStage::Learning),
        }
    }

    /// Whether this run's engine revision (the version of the behaviour that it replays with)
    /// supports repairs, and no request for this server is waiting.
    pub fn can_repair(&self, id: ServerId) -> bool {
        let is_waiting =
            self.repairs.get(&id).is_some_and(|repair| repair.order.step == Step::Requested);
        !is_waiting && self.check_repair(id).is_ok()
    }

    /// Returns the orders of all repairs in progress, and of the cancelled ones.
    pub(super) fn repair_orders(&self) -> impl Iterator<Item = (ServerId, Order)> {
        self.nodes.keys().filter_map(|id| {
            let running = self.repairs.get(id).map(|repair| repair.order);
            Some((*id, running.or_else(|| self.cancelled_order(*id))?))
        })
    }

    /// Returns the order that a cancelled repair has left on a server's disk, if any.
    pub fn cancelled_order(&self, id: ServerId) -> Option<Order> {
        let order = order_on(self.setup(), self.nodes[&id].disk().image());
        order.filter(|order| order.step == Step::Cancelled)
    }

    pub(super) fn check_repair(&self, id: ServerId) -> Result<(), ActError> {
        self.check_server(id)?;
        if self.config().rules.predates(Change::RecordLogEnd) {
            return Err(ActError::TooOldToRepair);
        }
        Ok(())
    }

    pub(super) fn check_cancel_repair(&self, id: ServerId) -> Result<(), ActError> {
        self.check_server(id)?;
        if self.config().rules.predates(Change::SafeRepair) {
            return Err(ActError::TooOldToCancelRepair);
        }
        match self.repair_stage(id) {
            Some(_) => Ok(()),
            None => Err(ActError::NoRepair(id)),
        }
    }

    /// Crashes the server and writes the request to its disk. It keeps the seat to return to, since
    /// an earlier repair may have removed the server from the cluster.
    pub(super) fn request_repair(&mut self, id: ServerId, cause: EventId) {
        self.act_internally(Action::Crash { server: id }, Some(cause));
        let earlier = self.repairs.remove(&id).map(|repair| repair.order);
        let rejoin = earlier.or(self.cancelled_order(id)).and_then(|order| order.rejoin);
        self.write_order(id, Some(Order { rejoin, ..Order::REQUEST }), cause);
        self.restage_requested_members(cause);
    }

    /// Ends a repair, and leaves on the disk only what a later start or repair needs.
    pub(super) fn cancel_repair(&mut self, id: ServerId, cause: EventId) {
        let keeps_seat = self.config().rules.has(Change::KeepCancelledSeat);
        let left = match self.repairs[&id].order {
            // A server that is running with unreadable keys on its disk needs its order to start
            // again.
            Order { step: Step::Refill, .. } => Some(Order { step: Step::Refill, rejoin: None }),
            // The seat is kept for the next repair. Runs from before `KeepCancelledSeat` forget it.
            Order { rejoin: rejoin @ Some(_), .. } if keeps_seat => {
                Some(Order { step: Step::Cancelled, rejoin })
            }
            _ => None,
        };
        self.take_step(id, left, Some(cause));
    }

    /// Records a step and executes it, even while the server is up. A step replaces the order on
    /// the disk, and `None` ends the repair by removing it.
    fn take_step(&mut self, id: ServerId, order: Option<Order>, cause: Option<EventId>) {
        // A disk that has nothing else keeps an order that says that the repair has ended.
        let order = order.or(self.has_only_order(id).then_some(Order::ENDED));
        let event = self.record_step(id, order, cause);
        self.write_order(id, order, event);
    }

    fn record_step(
        &mut self,
        server: ServerId,
        order: Option<Order>,
        cause: Option<EventId>,
    ) -> EventId {
        self.record(cause, EventKind::Acted(Action::RepairStep { server, order }.into()))
    }

    /// Whether a disk would be empty without its order, and so look like a new one after a power
    /// cut.
    fn has_only_order(&self, id: ServerId) -> bool {
        self.nodes[&id].disk().image().keys().all(|key| &**key == ORDER_KEY)
    }

    /// Replaces the order on a disk, and immediately erases whatever the order says to erase.
    pub(super) fn write_order(&mut self, id: ServerId, order: Option<Order>, cause: EventId) {
        let put = |order: Order| Write::put(ORDER_KEY, order.to_string());
        let write = order.map_or(Write::remove(ORDER_KEY), put);
        if self.config().rules.predates(Change::SafeRepair) {
            return self.edit(id, &[write], cause);
        }
        let image = self.nodes[&id].disk().image();
        let erasure = order.filter(|order| order.step.erases());
        let writes = erasure.and_then(|order| writes_for(self.setup(), image, order).ok());
        self.edit(id, &writes.unwrap_or(vec![write]), cause);
    }

    /// Updates the repair state from a server's disk, after an edit or an attempt to start.
    pub(super) fn sync_repair_state(&mut self, id: ServerId, cause: Option<EventId>) {
        if self.config().rules.predates(Change::SafeRepair) {
            return self.sync_unsafe_repair_state(id, cause);
        }
        // A server that starts with an order to erase executes and replaces it by itself, so only
        // the rest of that order remains.
        let order = match self.active_order(id) {
            Some(order) if self.server(id).is_some() && order.step.erases() => order.after_start(),
            order => order,
        };
        // Without a cause, a step would look like an administrator's request in the trace.
        self.track_repair(id, order, cause.or(Some(self.last_event)));
    }

    /// Returns the order on a server's disk, unless its repair was cancelled.
    pub(crate) fn active_order(&self, id: ServerId) -> Option<Order> {
        let order = order_on(self.setup(), self.nodes[&id].disk().image());
        order.filter(|order| order.step != Step::Cancelled)
    }

    /// Begins, continues or ends a server's repair, according to its order.
    pub(crate) fn track_repair(
        &mut self,
        id: ServerId,
        order: Option<Order>,
        cause: Option<EventId>,
    ) {
        // A new request needs a diagnosis of the disk, from which its first step follows.
        let requested = order.filter(|order| order.step == Step::Requested);
        let damage = requested.map(|_| Damage::of(self.setup(), self.nodes[&id].disk().image()));

        // A repair that continues keeps the cause that it began with.
        let cause = self.repairs.remove(&id).map_or(cause, |repair| repair.cause);
        self.repairs.extend(order.map(|order| (id, Repair { order, damage, cause })));
    }
}

/// Whether a server has a different block with the same index and term. Raft would never replace
/// it.
pub(crate) fn contradicts(blocks: &[Block], server: &Server) -> bool {
    let sees_retained = server.setup().rules.has(Change::CompareRetainedBlocks);
    let log = if sees_retained { server.raft().retained_log() } else { server.raft().log() };

    // Of a compacted block, its successor still has the hash.
    let hash_at = |height: Index| match server.block_at(height) {
        Some(block) => Some(block.hash()),
        None => Some(log.get(height.next())?.header().parent),
    };
    blocks.iter().any(|block| {
        log.term_at(block.height()) == Some(block.term())
            && hash_at(block.height()) != Some(block.hash())
    })
}
