//! Part of Valid Chain: the members change only as somebody asked.
//!
//! An administrator may ask for any members. A request that has a cause in the trace comes from a retry
//! or a repair, and is compared with the committed members. It may move a server to the seat that the
//! administrator gave it. A server under repair may also get a lower seat, and the one that it had.

use super::Property::ValidChain;
use super::committed::Committed;
use super::violations::Violations;
use crate::base::{Hash, MAX_SERVERS, Map, Membership, ServerId, Set};
use crate::chain::Block;
use crate::disk::order::Seat;
use std::collections::VecDeque;

/// The most requests, and the most blocks without one, that are remembered.
const REMEMBERED: usize = 256;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct MemberRequests {
    /// The justified requests that no later committed change has overtaken, oldest first.
    justified: VecDeque<Membership>,
    /// Blocks that were mined with other members.
    unasked: VecDeque<Hash>,
    /// The latest request of any kind.
    latest: Option<Membership>,
    /// The latest request without a cause.
    wanted: Option<Membership>,
    /// The highest seat to which each server has a claim, where that is known.
    claims: Map<ServerId, Seat>,
    /// The servers that have been under repair since that request.
    under_repair: Set<ServerId>,
    /// Those of them whose repair has ended.
    repaired: Set<ServerId>,
    /// Repairs of an earlier run. On revision 2 their requests look like an administrator's.
    inherited: Set<ServerId>,
}

impl MemberRequests {
    /// Records a repair that began before this run, and the seat that its order names.
    pub fn inherit_repair(&mut self, server: ServerId, seat: Option<Seat>) {
        self.under_repair.insert(server);
        self.inherited.insert(server);
        self.raise_claim(server, seat.unwrap_or(Seat::Learner));
    }

    /// Records that a new run goes on from the disks of this one. No request is retried across that.
    pub fn reloaded(&mut self) {
        self.latest = None;
        self.inherited = self.under_repair.difference(&self.repaired).copied().collect();
    }

    /// Records a request for a repair. Revision 2 refills even a server that is no member, as a learner.
    pub fn repair_requested(&mut self, server: ServerId) {
        self.order_changed(server, true);
        self.inherited.remove(&server);
        self.raise_claim(server, Seat::Learner);
    }

    /// Records that a repair has written its order, or removed it.
    pub fn order_changed(&mut self, server: ServerId, has_order: bool) {
        if has_order {
            self.under_repair.insert(server);
            self.repaired.remove(&server);
        } else {
            self.repaired.insert(server);
            self.inherited.remove(&server);
        }
    }

    /// Records a request for other members.
    pub fn requested(&mut self, committed: &Committed, members: &Membership, has_cause: bool) {
        let is_repeated = self.latest.replace(members.clone()).as_ref() == Some(members);
        if is_repeated && has_cause && self.justified.back() == Some(members) {
            return;
        }
        let may_be_a_repairs = has_cause || is_repeated || !self.inherited.is_empty();
        if !has_cause {
            self.note_wanted(members, may_be_a_repairs);
        }
        let now = committed.membership_at(committed.height());
        if !may_be_a_repairs || now.is_none_or(|now| self.is_justified(now, members)) {
            push_bounded(&mut self.justified, members.clone());
        }
    }

    /// Records an administrator's request. One that `may_be_a_repairs` takes no claim away.
    fn note_wanted(&mut self, members: &Membership, may_be_a_repairs: bool) {
        self.wanted = Some(members.clone());
        if !may_be_a_repairs {
            self.claims.clear();
        }
        for server in ServerId::first(MAX_SERVERS) {
            self.raise_claim(server, Seat::of(server, members));
            if self.repaired.remove(&server) {
                self.under_repair.remove(&server);
            }
        }
    }

    fn is_justified(&mut self, now: &Membership, next: &Membership) -> bool {
        ServerId::first(MAX_SERVERS).all(|server| {
            let (old, new) = (Seat::of(server, now), Seat::of(server, next));
            let is_under_repair = self.under_repair.contains(&server);
            if is_under_repair && new < old {
                // A repair that takes a seat away may give it back.
                self.raise_claim(server, old);
            }
            new == old
                || self.wanted.as_ref().is_some_and(|wanted| new == Seat::of(server, wanted))
                || (is_under_repair && Some(&new) <= self.claims.get(&server))
        })
    }

    /// Records a block that was mined on a log with the members `before`.
    pub fn mined(&mut self, block: &Block, before: &Membership) {
        let Some(members) = block.body().membership.as_ref().map(Membership::settled) else {
            return;
        };
        let completes_change = before.is_joint() && before.settled() == members;
        if !completes_change && !self.justified.contains(&members) {
            push_bounded(&mut self.unasked, block.hash());
        }
    }

    /// Checks a block that has just been committed.
    pub fn committed(&mut self, violations: &mut Violations, block: &Block) {
        let Some(members) = block.body().membership.as_ref().map(Membership::settled) else {
            return;
        };
        violations.check_with_excuse(
            ValidChain,
            !self.unasked.contains(&block.hash()),
            true,
            || {
                format!(
                    "block {} changes the members to {members}, which nobody asked for",
                    block.height()
                )
            },
        );
        let overtaken = self.justified.iter().position(|asked| *asked == members).unwrap_or(0);
        self.justified.drain(..overtaken);
    }

    fn raise_claim(&mut self, server: ServerId, seat: Seat) {
        let claim = self.claims.entry(server).or_insert(seat);
        *claim = seat.max(*claim);
    }
}

fn push_bounded<T>(queue: &mut VecDeque<T>, item: T) {
    if queue.len() == REMEMBERED {
        queue.pop_front();
    }
    queue.push_back(item);
}
