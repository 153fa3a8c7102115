//! CheckQuorum: leaders step down without a quorum, and voters stay loyal to a leader that they
//! hear (dissertation §6.2 and §4.2.3).
//!
//! A leader without a quorum can commit nothing and only keeps clients waiting, so it steps down
//! when no quorum has answered within the longest election timeout. In turn, a voter that has heard
//! from its leader within the least election timeout votes for nobody else: otherwise, a server
//! that was cut off, or removed without knowing it, could depose the leader again and again. The
//! two rules belong together: voters may only be loyal to a leader that still has a quorum.
//!
//! A loyal voter still answers every message of a lower term with its own term. So a server whose
//! term is ahead makes the leader step down by its answers, and is stuck for no longer than a
//! heartbeat.

use super::{Entry, Leader, Raft, State, Timer};
use crate::base::{Rule, Time, reached_by_quorum};

impl<E: Entry> Raft<E> {
    fn checks_quorum(&self) -> bool {
        self.config.rules.is_on(Rule::CheckQuorum)
    }

    /// True if this server votes for nobody because it has heard from a leader recently, or leads
    /// itself and has heard from a quorum.
    pub(super) fn sticks_to_leader(&self, now: Time) -> bool {
        let heard = match &self.state {
            State::Follower(follower) if follower.leader.is_some() => follower.heard,
            State::Leader(leader) => self.quorum_heard(leader, now),
            _ => return false,
        };
        self.checks_quorum() && now < heard + self.config.election_timeout_min
    }

    /// If this server leads: the latest time since which a quorum has answered. It counts itself.
    fn quorum_heard(&self, leader: &Leader<E>, now: Time) -> Time {
        let heard = |server| match leader.progress.get(&server) {
            Some(progress) => progress.heard(),
            None if server == self.config.id => now,
            None => Time::ZERO,
        };
        reached_by_quorum(self.memberships.latest(), heard)
    }

    /// If this server leads and the check is due: steps down unless a quorum has answered.
    pub(super) fn check_quorum(&mut self, now: Time) {
        let State::Leader(leader) = &self.state else { return };
        if now < leader.quorum_timer.deadline {
            return;
        }
        let heard = self.quorum_heard(leader, now);
        let timer = Timer::new(heard, self.config.election_timeout_max);
        if timer.deadline <= now && self.checks_quorum() {
            self.follow(None, now);
        } else if let State::Leader(leader) = &mut self.state {
            let later = Timer::new(now, self.config.election_timeout_max);
            leader.quorum_timer = if timer.deadline > now { timer } else { later };
        }
    }
}
