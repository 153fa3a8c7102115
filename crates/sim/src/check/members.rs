//! Checks part of Valid Chain: the membership changes only on request.
//!
//! An administrator may request any membership. A request whose event has a cause in the trace
//! comes from a retry or from the repair of a damaged disk, and is compared with the committed
//! membership. It may give a server the [`Seat`] (voter, learner or none) that the administrator
//! chose. A server under repair may also be demoted, and later restored.
//!
//! A block is compared with the justified requests when it is mined, but is a violation only once
//! it is committed.

use super::Property::ValidChain;
use super::committed::Committed;
use super::violations::Violations;
use raftbank_bank::base::{Hash, MAX_SERVERS, Map, Membership, ServerId, Set};
use raftbank_bank::chain::Block;
use raftbank_bank::disk::order::Seat;
use std::collections::VecDeque;

/// Maximum number of requests kept, and of unrequested blocks.
const MAX_KEPT: usize = 256;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct MemberRequests {
    /// The justified requests that no later committed change has superseded, oldest first.
    justified: VecDeque<Membership>,
    /// Blocks that were mined with a membership that no justified request named.
    unrequested: VecDeque<Hash>,
    /// The latest request of any kind.
    latest: Option<Membership>,
    /// The latest request without a cause, which is the administrator's.
    wanted: Option<Membership>,
    /// The highest seat that each server is entitled to, if known.
    claims: Map<ServerId, Seat>,
    /// The servers that have been under repair since that request.
    under_repair: Set<ServerId>,
    /// Those among them whose repair has ended.
    repaired: Set<ServerId>,
    /// Repairs from an earlier run. In runs of engine revision 2 (an older behaviour, kept so that
    /// they replay), their requests have no cause, and so look like an administrator's.
    inherited: Set<ServerId>,
}

impl MemberRequests {
    /// Records a repair that began before this run, and the seat that its order names.
    pub(super) fn inherit_repair(&mut self, server: ServerId, seat: Option<Seat>) {
        self.under_repair.insert(server);
        self.inherited.insert(server);
        self.raise_claim(server, seat.unwrap_or(Seat::Learner));
    }

    /// Records a reload, where a new run continues from this run's disks. No request is retried
    /// across it.
    pub(super) fn reloaded(&mut self) {
        self.latest = None;
        self.inherited = self.under_repair.difference(&self.repaired).copied().collect();
    }

    /// Records a repair request. Runs of engine revision 2 make even a non-member a learner in
    /// order to send it the log, so the server is entitled to that seat.
    pub(super) fn repair_requested(&mut self, server: ServerId) {
        self.order_changed(server, true);
        self.inherited.remove(&server);
        self.raise_claim(server, Seat::Learner);
    }

    /// Records that a repair has written its order, or removed it.
    pub(super) fn order_changed(&mut self, server: ServerId, has_order: bool) {
        if has_order {
            self.under_repair.insert(server);
            self.repaired.remove(&server);
        } else {
            self.repaired.insert(server);
            self.inherited.remove(&server);
        }
    }

    /// Records a request for a membership change.
    pub(super) fn requested(
        &mut self,
        committed: &Committed,
        members: &Membership,
        has_cause: bool,
    ) {
        // A retry of the latest justified request needs no new justification.
        let is_repeated = self.latest.replace(members.clone()).as_ref() == Some(members);
        if is_repeated && has_cause && self.justified.back() == Some(members) {
            return;
        }

        // The administrator may ask for anything. Any other request must follow from an earlier
        // one.
        let may_be_from_repair = has_cause || is_repeated || !self.inherited.is_empty();
        if !has_cause {
            self.record_wanted(members, may_be_from_repair);
        }
        let now = committed.membership_at(committed.height());
        if !may_be_from_repair || now.is_none_or(|now| self.is_justified(now, members)) {
            push_bounded(&mut self.justified, members.clone());
        }
    }

    /// Records an administrator's request. If it `may_be_from_repair`, existing entitlements are
    /// kept.
    fn record_wanted(&mut self, members: &Membership, may_be_from_repair: bool) {
        self.wanted = Some(members.clone());
        if !may_be_from_repair {
            self.claims.clear();
        }
        for server in ServerId::first(MAX_SERVERS) {
            self.raise_claim(server, Seat::of(server, members));
            if self.repaired.remove(&server) {
                self.under_repair.remove(&server);
            }
        }
    }

    /// Whether each server keeps its seat, gets the one that the administrator chose, or is under
    /// repair and gets no more than it is entitled to.
    fn is_justified(&mut self, now: &Membership, next: &Membership) -> bool {
        ServerId::first(MAX_SERVERS).all(|server| {
            let (old, new) = (Seat::of(server, now), Seat::of(server, next));
            let is_under_repair = self.under_repair.contains(&server);
            if is_under_repair && new < old {
                // A repair that demotes a server may restore it.
                self.raise_claim(server, old);
            }
            new == old
                || self.wanted.as_ref().is_some_and(|wanted| new == Seat::of(server, wanted))
                || (is_under_repair && Some(&new) <= self.claims.get(&server))
        })
    }

    /// Records a block that was mined on a log whose membership was `before`.
    pub(super) fn mined(&mut self, block: &Block, before: &Membership) {
        let Some(members) = block.body().membership.as_ref().map(Membership::settled) else {
            return;
        };
        let completes_change = before.is_joint() && before.settled() == members;
        if !completes_change && !self.justified.contains(&members) {
            push_bounded(&mut self.unrequested, block.hash());
        }
    }

    /// Checks a block that has just been committed.
    pub(super) fn committed(&mut self, violations: &mut Violations, block: &Block) {
        let Some(members) = block.body().membership.as_ref().map(Membership::settled) else {
            return;
        };
        let is_requested = !self.unrequested.contains(&block.hash());
        // Unlike most of Valid Chain, this can be excused by a lie (`true`).
        violations.check_with_excuse(ValidChain, is_requested, true, || {
            let height = block.height();
            format!("block {height} changes the membership to {members}, which nobody requested")
        });
        // The requests from before the committed one justify no later change.
        let superseded = self.justified.iter().position(|asked| *asked == members).unwrap_or(0);
        self.justified.drain(..superseded);
    }

    fn raise_claim(&mut self, server: ServerId, seat: Seat) {
        let claim = self.claims.entry(server).or_insert(seat);
        *claim = seat.max(*claim);
    }
}

fn push_bounded<T>(queue: &mut VecDeque<T>, newest: T) {
    if queue.len() == MAX_KEPT {
        queue.pop_front();
    }
    queue.push_back(newest);
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank_bank::bank::Ledger;
    use raftbank_bank::base::AccountId;
    use raftbank_bank::chain;

    /// The administrator's request is lost in the reload. A repair then demotes the same server,
    /// and may restore it. Without the reload, its request would be a retry of the administrator's.
    #[test]
    fn a_request_after_a_reload_is_no_retry() {
        let opening = Ledger::open(&AccountId::first(1).zip([1]).collect()).unwrap();
        let committed = |members| Committed::new(&opening, &chain::genesis(&opening), members);
        let server = ServerId::new(3).unwrap();
        let all = Membership::of(ServerId::first(3));
        let demoted = Seat::Learner.given_to(server, &all).unwrap();
        for reloads in [false, true] {
            let mut requests = MemberRequests::default();
            requests.requested(&committed(&all), &demoted, false);
            if reloads {
                requests.reloaded();
            }
            requests.repair_requested(server);
            requests.requested(&committed(&all), &demoted, true);
            requests.requested(&committed(&demoted), &all, true);
            assert_eq!(requests.justified.contains(&all), reloads);
        }
    }
}
