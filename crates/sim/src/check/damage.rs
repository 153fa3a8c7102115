//! Adapts the checkers to edited disks and repairs, in runs where servers can detect lost blocks.
//!
//! A damaged server is not blamed for the edit. It counts as down until it takes part in an
//! election based on its remaining log. From then on, every invariant applies to it.

use super::Checkers;
use super::replica::Role;
use crate::action::Action;
use crate::trace::{DiskRecord, EventKind};
use raftbank_bank::base::{ServerId, Set, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::disk::layout::ServerKey;
use raftbank_bank::disk::order::{ORDER_KEY, Order, Step};
use raftbank_bank::server::Fact;

impl Checkers {
    /// Enables this handling. Call it before the first event. `damaged` are the servers that start
    /// with lost blocks, and `repairs` are the repair orders on the disks.
    pub(crate) fn allow_damage(
        &mut self,
        damaged: impl Iterator<Item = ServerId>,
        repairs: impl Iterator<Item = (ServerId, Order)>,
    ) {
        self.allows_damage = true;
        damaged.for_each(|server| self.disks.damaged(server));
        repairs.for_each(|(server, order)| self.members.inherit_repair(server, order.rejoin));
        if let Some(accountability) = &mut self.accountability {
            accountability.edits = Some(Edits::default());
        }
    }

    /// Tells the other checks of a disk edit or a repair, so that they do not blame the server for
    /// it.
    pub(super) fn observe_damage(&mut self, action: &Action) {
        match *action {
            _ if !self.allows_damage => {}
            Action::Edit { server, ref key, ref value } => {
                let value = value.as_deref();
                self.erasures.edited(&self.disks, server, key, value);
                self.disks.damaged(server);
                // Whoever writes an order by hand asks for the seat that it names.
                if key == ORDER_KEY
                    && let Some(order) = value.and_then(Order::parse)
                {
                    self.members.inherit_repair(server, order.rejoin);
                }
            }
            Action::Repair { server } => self.members.repair_requested(server),
            Action::RepairStep { server, order } => {
                self.members.order_changed(server, order.is_some());
                if let Some(order) = order
                    && self.replica(server).role == Role::Down
                {
                    self.observe_step(server, order.step);
                }
            }
            _ => {}
        }
    }

    /// Applies a repair's step to the copy of a disk whose server is down.
    fn observe_step(&mut self, server: ServerId, step: Step) {
        if step.erases() {
            self.erasures.erases(&self.disks, server);
        }
        // `Refill` erases nothing, but the server starts without the blocks that it cannot read.
        if step.erases() || step == Step::Refill {
            self.disks.damaged(server);
        }
        // `Reset` wipes the disk, the term and the vote included.
        if let Step::Reset(..) = step {
            self.disks.forget(server);
            self.replica(server).sent_vote = None;
        }
    }

    /// Checks a damaged server's vote. It may vote for a log that is ahead of its own and contains
    /// all committed blocks. Any other vote relies on its own log, so its missing blocks count from
    /// then on.
    pub(super) fn observe_vote(&mut self, voter: ServerId, term: Term, candidate: ServerId) {
        let end = |block: &Block| (block.term(), block.height());
        let own = end(&self.replica(voter).log.tip().block);
        let committed = self.committed.block(self.committed.height()).map(end);
        let is_for_longer_log = match self.elections.log_end(candidate, term) {
            Some(theirs) => theirs > own && Some(theirs) >= committed,
            // The candidate has gone on to a later term, so this vote elects nobody.
            None => true,
        };
        if voter == candidate || !is_for_longer_log {
            self.disks.votes(&mut self.violations, &self.committed, voter);
        }
    }
}

/// Finds servers that have lost data to a disk edit without being able to detect it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Edits {
    /// Servers that have written their `state` key in this run. Beside the term and the vote, it
    /// records where the log ends, which is how a server detects lost blocks.
    recording: Set<ServerId>,
    /// Servers whose `state` was edited, or that were edited while their log's end may be
    /// unrecorded.
    suspects: Set<ServerId>,
}

impl Edits {
    /// Records an event. If it is the start of a server that may have lost data without noticing,
    /// returns that server.
    pub(super) fn observe(&mut self, kind: &EventKind) -> Option<ServerId> {
        match kind {
            EventKind::Persisted(server, writes) => {
                let has_state =
                    writes.iter().any(|write| matches!(write, DiskRecord::State { .. }));
                self.recording.extend(has_state.then_some(*server));
            }
            EventKind::Acted(action) => match **action {
                Action::Edit { server, ref key, .. }
                    if key.parse() == Ok(ServerKey::State) || !self.recording.contains(&server) =>
                {
                    self.suspects.insert(server);
                }
                Action::RepairStep { server, order: Some(Order { step: Step::Reset(..), .. }) } => {
                    self.suspects.remove(&server);
                }
                _ => {}
            },
            EventKind::Server(server, Fact::Recovered { .. }) => {
                return self.suspects.remove(server).then_some(*server);
            }
            _ => {}
        }
        None
    }
}
