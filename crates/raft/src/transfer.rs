//! Leadership transfer to a chosen server (dissertation §3.10).
//!
//! The leader accepts no proposals while it catches the successor up, and then sends it
//! `TimeoutNow`. The successor starts an election without a pre-vote, and voters consider its
//! requests even though they still hear from a leader. If the transfer has not succeeded after an
//! election timeout, the leader accepts proposals again. Reads continue throughout. They stay
//! linearizable, since each is confirmed by a quorum that knows of no later leader.

use super::message::{Message, TimeoutNow};
use super::{Entry, NotLeader, Raft, State, Timer, TransferRefused};
use crate::base::{ServerId, Time};

/// A leadership transfer in progress.
#[derive(Clone, Copy, Debug)]
pub(super) struct Transfer {
    pub to: ServerId,
    /// Abandons the transfer when it expires.
    pub timer: Timer,
    /// The time at which `TimeoutNow` was sent.
    timeout_now_sent: Option<Time>,
}

impl Transfer {
    /// Returns the time since which the leader has waited for the successor to catch up or
    /// campaign.
    pub(crate) fn last_step(self) -> Time {
        self.timeout_now_sent.unwrap_or(self.timer.armed)
    }
}

impl<E: Entry> Raft<E> {
    /// Starts transferring leadership to `to`. This replaces a transfer to another server;
    /// repeating the same request has no effect.
    ///
    /// # Errors
    /// If this server is not the leader, or `to` is not another voter.
    pub fn transfer_leadership(&mut self, to: ServerId, now: Time) -> Result<(), TransferRefused> {
        let leader = self.leader();
        let is_voter = self.membership().voters().contains(&to);
        let State::Leader(leading) = &mut self.state else {
            return Err(TransferRefused::NotLeader(NotLeader { leader }));
        };
        if to == self.config.id {
            return Err(TransferRefused::ToItself);
        }
        if !is_voter {
            return Err(TransferRefused::NotVoter(to));
        }
        if leading.transfer.is_none_or(|transfer| transfer.to != to) {
            let timer = Timer::new(now, self.config.election_timeout_max);
            leading.transfer = Some(Transfer { to, timer, timeout_now_sent: None });
        }
        self.continue_transfer(now);
        Ok(())
    }

    /// Returns the target of this leader's transfer, if one is in progress.
    pub fn transferee(&self) -> Option<ServerId> {
        match &self.state {
            State::Leader(leader) => leader.transfer.map(|transfer| transfer.to),
            _ => None,
        }
    }

    /// Sends `TimeoutNow` once the successor's log has caught up. No voter's log is then more up to
    /// date than the successor's, unless a later leader exists.
    pub(super) fn continue_transfer(&mut self, now: Time) {
        let last_index = self.log.last_index();
        let State::Leader(leader) = &mut self.state else { return };
        let Some(transfer) = &mut leader.transfer else { return };
        let progress = leader.progress.get(&transfer.to);
        let is_complete = progress.is_some_and(|progress| progress.match_index() == last_index);
        if is_complete && transfer.timeout_now_sent.is_none() {
            transfer.timeout_now_sent = Some(now);
            let to = transfer.to;
            self.send_timeout_now(to);
        }
    }

    /// Abandons a transfer to a server that no longer votes.
    pub(super) fn abandon_transfer_to_non_voter(&mut self) {
        let State::Leader(leader) = &mut self.state else { return };
        let voters = self.memberships.latest().voters();
        leader.transfer.take_if(|transfer| !voters.contains(&transfer.to));
    }

    pub(super) fn send_timeout_now(&mut self, to: ServerId) {
        self.messages.push((to, Message::TimeoutNow(TimeoutNow { term: self.hard_state.term })));
    }

    /// Returns the voter with the highest match index, other than this leader.
    pub(super) fn most_up_to_date_voter(&self) -> Option<ServerId> {
        let State::Leader(leader) = &self.state else { return None };
        let voters = self.memberships.latest().voters().iter();
        let known =
            voters.filter_map(|voter| Some((leader.progress.get(voter)?.match_index(), *voter)));
        known.max().map(|(_, voter)| voter)
    }

    /// Handles the leader's request, in the current term, to start an election at once.
    pub(super) fn handle_timeout_now(&mut self, from: ServerId, now: Time) {
        let State::Follower(follower) = &self.state else { return };
        let from_leader = follower.leader.is_none_or(|leader| leader == from);
        if from_leader && self.may_campaign() {
            self.become_candidate(true, now);
        }
    }
}
