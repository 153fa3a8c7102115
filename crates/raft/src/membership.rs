//! Membership changes by joint consensus (paper §6; dissertation §4.3).
//!
//! A server uses a membership as soon as its entry is in the log, committed or not. If the entry is
//! truncated, the previous membership applies again. A change of voters goes through a joint
//! membership, which needs both the old and the new majority, so that the two can never decide
//! independently. Learners are added and removed in one step.
//!
//! Only one change runs at a time, and only after the leader has committed an entry of its own
//! term. Otherwise a leader could miss a predecessor's pending change, and two disjoint majorities
//! could form. So at most the last membership in a log is uncommitted, and only the last two
//! matter.

use super::log::Log;
use super::message::{AppendEntries, Message};
use super::progress::Progress;
use super::{ChangeRefused, Entry, NotLeader, Raft, Role, State};
use crate::base::{Index, Membership, ServerId, Time};

/// The memberships in a log, from its base on. There is always at least one.
#[derive(Clone, Debug)]
pub(super) struct Memberships {
    /// Each membership with the index at which it begins. The first is in effect at the log's base.
    history: Vec<(Index, Membership)>,
}

impl Memberships {
    /// Collects the memberships of a log that has `first` in effect at its base.
    pub(crate) fn new<E: Entry>(first: Membership, log: &Log<E>) -> Self {
        let mut memberships = Self { history: vec![(log.base().index, first)] };
        for (index, entry) in log.iter() {
            memberships.note(index, entry);
        }
        memberships
    }

    /// Records the membership of a newly appended entry, if it has one.
    pub(crate) fn note<E: Entry>(&mut self, index: Index, entry: &E) {
        if let Some(membership) = entry.membership() {
            self.history.push((index, membership.clone()));
        }
    }

    /// Drops the memberships of the entries from `from` on.
    pub(crate) fn truncate(&mut self, from: Index) {
        let keep = self.history.partition_point(|(index, _)| *index < from);
        self.history.truncate(keep.max(1));
    }

    /// Drops the memberships that were superseded at or before `base`.
    pub(crate) fn compact(&mut self, base: Index) {
        let settled = self.history.partition_point(|(index, _)| *index <= base);
        self.history.drain(..settled.saturating_sub(1));
    }

    /// Returns the membership in effect at an index, and the index at which it began.
    pub(crate) fn at(&self, index: Index) -> (Index, &Membership) {
        let count = self.history.partition_point(|(begin, _)| *begin <= index);
        let (begin, membership) = &self.history[count.saturating_sub(1)];
        (*begin, membership)
    }

    /// Returns the current membership.
    pub(crate) fn latest(&self) -> &Membership {
        &self.last().1
    }

    /// Returns the index at which the current membership began.
    pub(crate) fn latest_index(&self) -> Index {
        self.last().0
    }

    /// Iterates over the memberships and their first indexes, latest first.
    pub(crate) fn latest_first(&self) -> impl Iterator<Item = &(Index, Membership)> {
        self.history.iter().rev()
    }

    /// Iterates over the memberships that may be in effect: the latest and, while that is above
    /// `commit`, the one before it.
    pub(crate) fn possibly_in_effect(&self, commit: Index) -> impl Iterator<Item = &Membership> {
        let count = if self.latest_index() > commit { 2 } else { 1 };
        self.history.iter().rev().take(count).map(|(_, membership)| membership)
    }

    fn last(&self) -> &(Index, Membership) {
        self.history.last().expect("there is always a membership")
    }
}

impl<E: Entry> Raft<E> {
    /// Returns the membership that the next entry must carry in order to reach `target`: the target
    /// itself or, if the voters change, the joint membership that leads to it.
    ///
    /// # Errors
    /// If the membership cannot be changed to `target` now.
    pub fn plan_change(&self, target: &Membership) -> Result<Membership, ChangeRefused> {
        let current = self.membership();
        let latest = self.memberships.latest_index();
        if self.role() != Role::Leader {
            return Err(ChangeRefused::NotLeader(NotLeader { leader: self.leader() }));
        }
        if target.is_joint() {
            return Err(ChangeRefused::Joint);
        }

        // One change at a time: the previous one must be complete and committed.
        if latest > self.commit || current.is_joint() {
            return Err(ChangeRefused::UnderWay(latest));
        }

        // A predecessor may have begun a change that this log lacks. Committing an entry of this
        // term ensures that such a change can never be committed.
        if !self.has_committed_in_own_term() {
            return Err(ChangeRefused::TooEarly);
        }
        if target == current {
            return Err(ChangeRefused::Unchanged);
        }

        // If the voters stay the same, so do the quorums. Otherwise an old and a new majority could
        // be disjoint, and the joint membership requires both (paper §6). A simulation can switch
        // `joint_consensus` off to show that.
        let in_one_step = target.voters() == current.voters() || !self.switches.joint_consensus;
        Ok(if in_one_step { target.clone() } else { current.joint_with(target) })
    }

    /// Returns the membership that completes a change, once this leader has committed the joint
    /// membership. The caller must then propose an entry that carries it.
    pub fn due_membership(&self) -> Option<Membership> {
        let current = self.membership();
        let due = self.role() == Role::Leader
            && self.transferee().is_none()
            && current.is_joint()
            && self.memberships.latest_index() <= self.commit;
        due.then(|| current.settled())
    }

    /// Checks that a proposed membership is a valid next step.
    pub(super) fn check_change(&self, proposed: &Membership) -> Result<(), ChangeRefused> {
        if self.due_membership().as_ref() == Some(proposed) {
            return Ok(());
        }
        let planned = self.plan_change(&proposed.settled())?;
        if planned == *proposed { Ok(()) } else { Err(ChangeRefused::NotTheNextStep) }
    }

    /// Whether this server may start an election: it is a voter in the latest membership, or in the
    /// previous one while the latest is not known to be committed.
    ///
    /// A server that is being removed must be able to lead until its removal is committed, because
    /// it may hold the only copy of that entry (dissertation §4.2.2 and figure 4.6).
    pub(super) fn may_campaign(&self) -> bool {
        let mut possibly_in_effect = self.memberships.possibly_in_effect(self.commit);
        !self.is_abstaining() && possibly_in_effect.any(|members| members.is_voter(self.config.id))
    }

    /// Ends the campaign of a server that has learned that its removal is committed. As a leader it
    /// would never step down, because it does that when it commits its removal.
    pub(super) fn withdraw_if_removed(&mut self) {
        if let State::PreCandidate(campaign) | State::Candidate(campaign) = &self.state
            && self.switches.removal_ends_campaign
            && !self.may_campaign()
        {
            // The start of the campaign stands in for the present time.
            self.become_follower(None, campaign.election_timer.armed);
        }
    }

    /// Makes a leader start replicating to new members, and send a final message to removed ones.
    pub(super) fn update_peers(&mut self) {
        let last_index = self.last_index();
        let State::Leader(leader) = &mut self.state else { return };
        // The start of the heartbeat timer stands in for the present time. A new member counts as
        // heard from then, so that CheckQuorum gives it time to reply.
        let listening_since = leader.heartbeat_timer.armed;

        // A server that is being removed is still sent entries until its removal is committed.
        let mut members: Vec<ServerId> =
            self.memberships.possibly_in_effect(self.commit).flat_map(Membership::all).collect();
        members.retain(|member| *member != self.config.id);
        for member in &members {
            leader
                .progress
                .entry(*member)
                .or_insert_with(|| Progress::new(last_index, listening_since));
        }

        // After that it gets one more message, which tells it so.
        let gone: Vec<ServerId> =
            leader.progress.keys().copied().filter(|peer| !members.contains(peer)).collect();
        leader.progress.retain(|peer, _| members.contains(peer));
        for peer in gone {
            self.announce_membership_commit(peer);
        }
        self.abandon_transfer_to_non_voter();
    }

    /// Tells a peer that the latest membership is committed, so that a removed server stops
    /// campaigning. If the message is lost, that server keeps campaigning without success.
    pub(super) fn announce_membership_commit(&mut self, peer: ServerId) {
        let State::Leader(leader) = &self.state else { return };
        let index = self.memberships.latest_index();
        let prev_log = self.log.position_at(index).expect("the latest membership is in the log");
        let announcement = AppendEntries {
            term: self.hard_state.term,
            prev_log,
            entries: Vec::new(),
            leader_commit: self.commit.min(index),
            round: leader.round,
        };
        self.messages.push((peer, Message::AppendEntries(announcement)));
    }

    /// Makes a leader step down once a membership in which it does not vote is committed
    /// (dissertation §4.2.2).
    pub(super) fn leave_if_removed(&mut self, now: Time) {
        let State::Leader(leader) = &self.state else { return };
        let is_committed = self.memberships.latest_index() <= self.commit;
        if !is_committed || self.membership().is_voter(self.config.id) {
            return;
        }

        // Before it goes, the leader announces the commit and names a successor. That spares the
        // cluster an election timeout without a leader.
        let peers: Vec<ServerId> = leader.progress.keys().copied().collect();
        let successor = self.most_up_to_date_voter();
        peers.into_iter().for_each(|peer| self.announce_membership_commit(peer));
        if let Some(successor) = successor {
            self.send_timeout_now(successor);
        }
        self.become_follower(None, now);
    }
}
