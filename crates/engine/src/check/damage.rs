//! The checks' view of edited disks and repairs, where servers can notice that they lost blocks.
//!
//! Such a server is not blamed for the edit. It counts as down until it takes part in an election by
//! the log that it has left, and is held to every invariant from then on.

use super::Checkers;
use super::replica::Role;
use crate::action::ActionKind;
use crate::base::{ServerId, Set, Term};
use crate::chain::Block;
use crate::disk::layout::ServerKey;
use crate::disk::order::{Order, Step};
use crate::server::Fact;
use crate::trace::{DiskRecord, EventKind};

impl Checkers {
    /// Call this before the first event. `damaged` are the servers that begin with a loss, and
    /// `repairs` the orders on the disks.
    pub(crate) fn allow_damage(
        &mut self,
        damaged: impl Iterator<Item = ServerId>,
        repairs: impl Iterator<Item = (ServerId, Order)>,
    ) {
        self.allows_damage = true;
        damaged.for_each(|server| self.disks.damaged(server));
        repairs.for_each(|(server, order)| self.members.inherit_repair(server, order.rejoin));
        if let Some(trial) = &mut self.trial {
            trial.edits = Some(Edits::default());
        }
    }

    pub(super) fn observe_damage(&mut self, action: ActionKind<'_>) {
        match action {
            _ if !self.allows_damage => {}
            ActionKind::Edit { server, key, value } => {
                self.erasures.edited(&self.disks, server, key, value);
                self.disks.damaged(server);
            }
            ActionKind::Repair { server } => self.members.repair_requested(server),
            ActionKind::RepairStep { server, order } => {
                self.members.order_changed(server, order.is_some());
                if let Some(order) = order.filter(|_| self.replica(server).role == Role::Down) {
                    self.observe_step(server, order.step);
                }
            }
            _ => {}
        }
    }

    fn observe_step(&mut self, server: ServerId, step: Step) {
        if step.erases() {
            self.erasures.erases(&self.disks, server);
        }
        if step.erases() || step == Step::Refill {
            self.disks.damaged(server);
        }
        if let Step::Reset(..) = step {
            self.disks.forget(server);
            self.replica(server).vote_told = None;
        }
    }

    /// A damaged server may vote for a log that is ahead of its own and reaches what is committed.
    /// With any other vote it relies on its own log, so what that lacks counts from then on.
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

/// Finds the servers that an edit has made forget something without noticing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Edits {
    /// Those that have written their state in this run, so that it names their log's end.
    recording: Set<ServerId>,
    /// Those whose state was edited, or whose log's end may not be recorded.
    suspects: Set<ServerId>,
}

impl Edits {
    /// A server that starts from such a disk with this event.
    pub fn observe(&mut self, what: &EventKind) -> Option<ServerId> {
        match what {
            EventKind::Persisted(server, writes) => {
                let has_state =
                    writes.iter().any(|write| matches!(write, DiskRecord::State { .. }));
                self.recording.extend(has_state.then_some(*server));
            }
            EventKind::Acted(action) => match action.kind() {
                ActionKind::Edit { server, key, .. }
                    if key.parse() == Ok(ServerKey::State) || !self.recording.contains(&server) =>
                {
                    self.suspects.insert(server);
                }
                ActionKind::RepairStep {
                    server,
                    order: Some(Order { step: Step::Reset(..), .. }),
                } => {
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
